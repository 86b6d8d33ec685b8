/* Each printout, archive, export and answer that bears the school's name has that of its time. */
#include "cli/audit/archive/tables_check.h"
#include "documents/export/school_export.h"
#include "documents/printout/job.h"
#include "tests/lib/archive_fixture.h"
#include "tests/lib/person_fixture.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/cluster.pb-c.h>

#include <stdlib.h>
#include <zip.h>

enum name { OF_WEEK, OF_QUARTER, OF_YEAR, OF_TODAY, PLANNED, MISTYPED, NAME_COUNT };
enum { WHOLE_YEAR = 105, QUARTER_END = 20261230, NEXT_AUTUMN = 20270910 };

static const char *const NAMES[NAME_COUNT] = {
    "Прогимназия", "Гимназия", "Лицей", "Академия", "Колледж", "Лецей"};

static struct archive_fixture maker;

static void rename_from(uint32_t day, enum name name)
{
    STORY(maker.f, HEAD, day, "{'school_renamed': {'name': '%s'}}", NAMES[name]);
}

static void expect_in(const char *what, struct bytes text, enum name name)
{
    for (size_t i = 0; i < NAME_COUNT; i++) {
        if ((memmem(text.data, text.size, NAMES[i], strlen(NAMES[i])) != NULL) != (i == name)) {
            fail_msg("«%s» must %sstand in %s", NAMES[i], i == name ? "" : "not ", what);
        }
    }
}

static void expect_name(const char *what, const char *text, enum name name)
{
    expect_in(what, bytes_of(text, strlen(text)), name);
}

/* Returns what its first QR code names, if it has one. */
static struct printout_name expect_printout(struct printout_options options, enum name name)
{
    options.school = LEDGER_SCHOOL;
    options.now_ms = maker.f->ledger.clock_ms;
    options.person = HEAD;
    struct printout *printout = printout_create(&options);
    if (archive_fixture_answer(&maker, printout_calls(printout)) != STATUS_OK) {
        fail_msg("%s cannot be made: %s", printout_kind_name(options.kind), maker.err.text);
    }
    expect_name(printout_kind_name(options.kind), printout_markup(printout), name);
    struct printout_name coded = {0};
    char *text = NULL;
    size_t size = 0;
    FILE *out = open_memstream(&text, &size);
    assert_non_null(out);
    assert_true(printout->checkpoint == NULL || redraw_write_code(printout, 0, out));
    assert_int_equal(fclose(out), 0);
    assert_int_equal(printout_name_find(bytes_of(text, size), &coded), size > 0);
    free(text);
    printout_free(printout);
    return coded;
}

/* The documents are about MONDAY, its quarter or its year. None has a name after today's. */
static void expect_printouts(enum name today)
{
    static const struct {
        uint64_t id, period;
        enum name name;
    } printouts[PRINTOUT_KINDS] = {
        [PRINTOUT_PAGE] = {PAGE, QUARTER, OF_QUARTER},
        [PRINTOUT_DIARY] = {ANNA, 0, OF_WEEK},
        [PRINTOUT_DIARIES] = {CLASS, 0, OF_WEEK},
        [PRINTOUT_ASKED] = {LEDGER_SCHOOL, 0, OF_WEEK},
        [PRINTOUT_LIST] = {CLASS, 0, OF_YEAR},
        [PRINTOUT_SHEET] = {CLASS, QUARTER, OF_QUARTER},
        [PRINTOUT_JOURNAL] = {CLASS, QUARTER, OF_QUARTER},
        [PRINTOUT_CARD] = {ANNA, QUARTER, OF_YEAR},
        [PRINTOUT_CARDS] = {CLASS, QUARTER, OF_YEAR},
        [PRINTOUT_LEAVER] = {VERA, QUARTER, OF_WEEK},
        [PRINTOUT_COUNCIL] = {YEAR, 0, OF_YEAR},
    };
    for (enum printout_kind kind = 0; kind < PRINTOUT_KINDS; kind++) {
        if (kind == PRINTOUT_FOUNDER) {
            continue; /* It shows no past, and its code names no printout. */
        }
        assert_true(printouts[kind].id != 0); /* A new kind needs a row. */
        const struct printout_options options = {.kind = kind,
            .id = printouts[kind].id,
            .period = printouts[kind].period,
            .day = MONDAY};
        const enum name name = printouts[kind].name < today ? printouts[kind].name : today;
        const struct printout_name coded = expect_printout(options, name);
        struct printout_options named = {0};
        printout_options_of_name(&named, &coded);
        expect_printout(named, name);
    }
}

static void expect_archive(enum name name)
{
    struct tables_check check;
    struct year_archive *made = archive_fixture_make(&maker, YEAR);
    assert_non_null(made);
    const struct archive_files files = year_archive_files(made);
    for (size_t i = 0; i < files.count; i++) {
        if (strstr(files.at[i].name, ".html") != NULL) {
            expect_in(files.at[i].name, files.at[i].bytes, name);
        }
    }
    assert_int_equal(
        tables_check_run(files, year_archive_findings(made), false, &check, &maker.err), 0);
    assert_int_equal(check.outcome, TABLES_AGREE);
    tables_check_deinit(&check);
    year_archive_free(made);
}

static void expect_export(enum name name)
{
    static const char *const members[] = {"orgs.csv", "README.txt"};
    FILE *file;
    struct school_export *x = school_export_create(&(struct school_export_options){
        .school = LEDGER_SCHOOL, .person = HEAD, .now_ms = maker.f->ledger.clock_ms});
    assert_int_equal(archive_fixture_answer(&maker, school_export_calls(x)), STATUS_OK);
    assert_int_equal(school_export_finish(x, &file, &maker.err), STATUS_OK);
    zip_t *zip = zip_open_from_source(zip_source_filep_create(file, 0, -1, NULL), ZIP_RDONLY, NULL);
    assert_non_null(zip);
    for (size_t i = 0; i < sizeof members / sizeof *members; i++) {
        char text[BUFSIZ] = "";
        zip_file_t *member = zip_fopen(zip, members[i], 0);
        assert_non_null(member);
        assert_true(zip_fread(member, text, sizeof text - 1) > 0);
        assert_int_equal(zip_fclose(member), 0);
        expect_name(members[i], text, name);
    }
    zip_discard(zip);
    school_export_free(x);
}

static void expect_answers(struct rules_fixture *f, enum name today)
{
    Zhurnal__V1__GetPageRequest of_page = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    Zhurnal__V1__ListErasuresRequest of_erasures = ZHURNAL__V1__LIST_ERASURES_REQUEST__INIT;
    Zhurnal__V1__ListSchoolsRequest of_schools = ZHURNAL__V1__LIST_SCHOOLS_REQUEST__INIT;
    of_page.page = PAGE;
    const Zhurnal__V1__GetPageResponse *page =
        views_read_as(f, HEAD, 0, VIEWS_CALL(get_page, reads_get_page), &of_page);
    expect_name("GetPage", page->school_name, today < OF_YEAR ? today : OF_YEAR);
    const Zhurnal__V1__ListErasuresResponse *erasures =
        views_read_as(f, HEAD, 0, VIEWS_CALL(list_erasures, reads_list_erasures), &of_erasures);
    expect_name("an erasure record", erasures->erasures[0]->school_name, OF_WEEK);
    expect_name("a person's export",
        person_text(f, (struct person_asked){.actor = HEAD, .person = ANNA}), today);
    const struct ledger_call call = {&ledger_operator, reads_list_schools, &of_schools.base,
        &zhurnal__v1__list_schools_response__descriptor};
    const ProtobufCMessage *reply;
    assert_int_equal(ledger_read(&f->ledger, &f->journal, &call, &f->arena, &reply, &maker.err), 0);
    const Zhurnal__V1__ListSchoolsResponse *all = (const void *)reply;
    expect_name("ListSchools", all->schools[0]->name, today);
}

static void expect_all(enum name today)
{
    expect_printouts(today);
    expect_archive(today < OF_YEAR ? today : OF_YEAR);
    expect_export(today);
    expect_answers(maker.f, today);
}

/* Nothing is signed: a signed paper keeps its name, as test_signed_names.c shows. */
static void teach(struct rules_fixture *f)
{
    archive_fixture_init(&maker, f);
    maker.person = HEAD;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    STORY(f, DEPUTY, MONDAY,
        "{'period_defined': {'period': %d, 'year': 100, 'period_kind': 4, 'number': 1, "
        "'first_day': 20260901, 'last_day': 20270526}}",
        WHOLE_YEAR);
    STORY(f, TEACHER, MONDAY, STORY_MARK, ANNA, LESSON, 5);
    STORY(f, SECRETARY, MONDAY, "{'pupil_left': {'pupil': %d, 'class_id': 110}}", VERA);
    STORY(f, GUARDIAN, MONDAY, "{'printout_requested': {'pupil': %d, 'weekly': true}}", ANNA);
    STORY(f, HEAD, MONDAY, "{'texts_blocked': {'person': 42, 'categories': [3], 'reason': 1}}");
}

static void each_document_has_the_name_of_its_time(void **state)
{
    struct rules_fixture *f = *state;
    teach(f);
    rename_from(MONDAY, OF_WEEK);
    rename_from(QUARTER_END, OF_QUARTER);
    rename_from(20270301, MISTYPED); /* Its day is wrong too. */
    rename_from(QUARTER_END + 1, OF_YEAR);
    rename_from(NEXT_AUTUMN, OF_TODAY);
    rename_from(NEXT_AUTUMN + 1, PLANNED);
    expect_all(OF_WEEK);
    rules_wait_until(f, NEXT_AUTUMN, AT(9, 0));
    STORY(f, DEPUTY, NEXT_AUTUMN,
        "{'school_year_opened': {'year': 5000, 'first_day': 20270901, 'last_day': 20280526, "
        "'week_days': 5}}");
    expect_all(OF_TODAY);
}

static void a_printout_is_checked_with_the_name_that_it_has(void **state)
{
    struct rules_fixture *f = *state;
    struct printout_options named = {0};
    teach(f);
    rename_from(MONDAY, MISTYPED);
    printout_options_of_name(&named,
        &(struct printout_name){.kind = PRINTOUT_PAGE,
            .id = PAGE,
            .when = QUARTER,
            .index = f->ledger.last,
            .epoch = ledger_state(&f->journal).epoch,
            .size = 1});
    rename_from(MONDAY, OF_WEEK);
    expect_printout(named, MISTYPED);
    expect_printouts(OF_WEEK);
}

static void a_planned_name_is_checked_before_the_first_entry_of_its_day(void **state)
{
    struct rules_fixture *f = *state;
    teach(f);
    rename_from(MONDAY, OF_WEEK);
    rename_from(QUARTER_END, OF_QUARTER);
    rules_wait_until(f, QUARTER_END, AT(7, 0));
    expect_printouts(OF_QUARTER);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(each_document_has_the_name_of_its_time),
        TEST(a_printout_is_checked_with_the_name_that_it_has),
        TEST(a_planned_name_is_checked_before_the_first_entry_of_its_day),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
