/* Papers of a page that a late order changes after it was signed: in today's form, and in that of
 * release 0.3.0. */
#include "base/hex.h"
#include "cli/audit/archive/archive_directory.h"
#include "cli/audit/archive/tables_check.h"
#include "documents/printout/printout.h"
#include "proto/short_names.h"
#include "tests/lib/archive_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <stdlib.h>

#define CHANGED    "Изменена после подписи"
#define LEFT       "{'pupil_left': {'pupil': %d, 'class_id': 110, 'order_number': '9'}}"
#define OWN_PAGE   "{'page_opened': {'page': 139, 'pupil': %d, 'subject': 120, 'year': 100}}"
#define OWN_PLAN   "{'individual_plan_set': {'pupil': %d, 'subject': 120, 'from_day': %d}}"
#define UNSIGNED   "ещё не подписаны: История, Математика"
#define NO_LESSONS "Уроков в этом периоде не записано"

enum { WHOLE_YEAR = 105, THURSDAY = 20261126, FRIDAY = 20261127 };

static struct archive_fixture maker;
static struct printout *printed;

/* Returns its markup, until the next paper is made. The head makes it, unless it names a person. */
static const char *print_with(struct printout_options options)
{
    options.school = LEDGER_SCHOOL;
    options.now_ms = maker.f->ledger.clock_ms;
    options.person = maker.person = options.person != 0 ? options.person : HEAD;
    printout_free(printed);
    printed = printout_create(&options);
    if (archive_fixture_answer(&maker, printout_calls(printed)) != STATUS_OK) {
        fail_msg("the paper cannot be made: %s", maker.err.text);
    }
    return printout_markup(printed);
}

static uint64_t id_of(enum printout_kind kind)
{
    return kind == PRINTOUT_PAGE ? PAGE : CLASS;
}

static const char *print(enum printout_kind kind, uint64_t period)
{
    return print_with((struct printout_options){.kind = kind, .id = id_of(kind), .period = period});
}

/* As «Проверить распечатку» makes it from the QR code. */
static const char *print_again(enum printout_kind kind, uint64_t period, uint64_t index)
{
    struct printout_options options = {0};
    printout_options_of_name(&options,
        &(struct printout_name){.kind = kind,
            .id = id_of(kind),
            .when = period,
            .index = index,
            .epoch = ledger_state(&maker.f->journal).epoch,
            .size = 1});
    return print_with(options);
}

static const char *hash_of(const char *markup)
{
    static char digits[2 * SHA256_SIZE + 1];
    uint8_t hash[SHA256_SIZE];
    sha256_of(bytes_of(markup, strlen(markup)), hash);
    return hex_encode(hash, sizeof hash, digits);
}

static void expect_text(const char *markup, const char *text, bool is_there)
{
    if ((strstr(markup, text) != NULL) != is_there) {
        fail_msg("«%s» must %sstand in %s", text, is_there ? "" : "not ", markup);
    }
}

/* Lessons from Monday to Thursday. Vera is away on Tuesday and Wednesday. The page is signed. */
static struct rules_fixture *teach_and_sign(struct rules_fixture *f)
{
    archive_fixture_init(&maker, f);
    rules_wait_until(f, MONDAY, AT(8, 0));
    STORY(f, DEPUTY, MONDAY,
        "{'period_defined': {'period': 105, 'year': 100, 'period_kind': 4, 'number': 1, "
        "'first_day': 20260901, 'last_day': 20270526}}");
    STORY(f, SECRETARY, MONDAY, LEFT, VERA);
    STORY(f, SECRETARY, THURSDAY, STORY_ENROL, VERA, CLASS);
    for (uint32_t day = MONDAY; day <= THURSDAY; day++) {
        rules_hold_lesson(f, LESSON + day - MONDAY, day, 1);
        STORY(f, TEACHER, day, STORY_MARK, day == WEDNESDAY ? BORIS : ANNA,
            (int)(LESSON + day - MONDAY), day == WEDNESDAY ? 4 : 5);
    }
    story_sign_off(f, PAGE, QUARTER);
    return f;
}

/* The order says afterwards that Boris has been in the other class since Tuesday. */
static void move_late(struct rules_fixture *f)
{
    rules_wait_until(f, FRIDAY, AT(9, 0));
    rules_move_pupil(f, BORIS, CLASS, OTHER_CLASS, TUESDAY);
}

/* Returns the archive's file `drawn`, until the next call. */
static const char *expect_archive_to_verify(const char *keep_in)
{
    static char drawn[sizeof "format 1"];
    struct tables_check check;
    struct error err;
    struct year_archive *made = archive_fixture_make(&maker, YEAR);
    assert_non_null(made);
    const struct archive_files files = year_archive_files(made);
    assert_int_equal(tables_check_run(files, year_archive_findings(made), false, &check, &err), 0);
    assert_int_equal(check.outcome, TABLES_AGREE);
    memcpy(drawn, archive_files_find(files, ARCHIVE_DRAWN)->bytes.data, sizeof drawn - 1);
    assert_true(keep_in == NULL || archive_directory_write(keep_in, files, &err) == STATUS_OK);
    tables_check_deinit(&check);
    year_archive_free(made);
    return drawn;
}

static const char *print_for_leaver(void)
{
    return print_with((struct printout_options){.kind = PRINTOUT_LEAVER, .id = ANNA});
}

static void printouts_say_which_subjects_are_marked_by_half_years(void **state)
{
    struct rules_fixture *f = *state;
    const char *note =
        "Оценивание по полугодиям: Математика. За I и III четверти отметку не ставят";
    archive_fixture_init(&maker, f);
    STORY(f, DEPUTY, SET_UP_DAY,
        "{'period_defined': {'period': 104, 'year': 100, 'period_kind': 1, 'number': 1, "
        "'first_day': 20260901, 'last_day': 20261026}},"
        "{'period_defined': {'period': 105, 'year': 100, 'period_kind': 4, 'number': 1, "
        "'first_day': 20260901, 'last_day': 20270526}}");
    rules_hold_lesson(f, LESSON, 20261012, 1);
    STORY(f, TEACHER, 20261012, STORY_MARK, ANNA, LESSON, 4);
    rules_wait_until(f, MONDAY, AT(9, 0));
    const uint64_t before = f->ledger.last;
    STORY(
        f, DEPUTY, MONDAY, "{'half_year_marks_set': {'year': 100, 'grade': 5, 'subjects': [120]}}");
    expect_text(print_again(PRINTOUT_SHEET, 104, before), "по полугодиям", false);
    expect_text(print(PRINTOUT_SHEET, 104), note, true);
    expect_text(print(PRINTOUT_PAGE, 104), note, true);
    expect_text(print_with((struct printout_options){
                    .kind = PRINTOUT_PAGE, .id = OTHER_PAGE, .period = 104}),
        "по полугодиям", false);
    expect_text(print_for_leaver(), note, true);
    expect_text(print_for_leaver(), "Текущие отметки", true);
    STORY(f, TEACHER, MONDAY, STORY_FINAL, ANNA, QUARTER, 4);
    expect_text(print_for_leaver(), "Текущие отметки", false);
    (void)expect_archive_to_verify(NULL);
}

/* The hashes are those that this case gets at commit d136e7ea. With ZHURNAL_SAMPLE=DIR it has also
 * made the sample archive 0.3.0-late-move there. */
static void below_level_12_printouts_are_those_of_the_release(void **state)
{
    static const struct {
        enum printout_kind kind;
        uint64_t period;
        const char *hash;
    } printouts[] = {
        {PRINTOUT_PAGE, QUARTER,
            "d50a5a213f8c65a6acfa48f9262b945d7b625016bdaae713e37eab1dd49f524d"},
        {PRINTOUT_SHEET, QUARTER,
            "10d266199474d05aa76a076d1f89c582f167de0cea2d69fb759bc45d25f5047a"},
        {PRINTOUT_JOURNAL, WHOLE_YEAR,
            "db65a6ee1b278c1340cad61ff1c1b0fa4825f96fe13c660a6c78cd6a9d6e41a8"},
    };
    struct rules_fixture *f = *state;
    rules_raise_level(f, 11);
    move_late(teach_and_sign(f));
    const uint64_t index = f->ledger.last;
    for (size_t i = 0; i < sizeof printouts / sizeof *printouts; i++) {
        assert_string_equal(
            hash_of(print(printouts[i].kind, printouts[i].period)), printouts[i].hash);
    }
    const char *sample = getenv("ZHURNAL_SAMPLE"); // NOLINT(concurrency-mt-unsafe)
    assert_string_equal(expect_archive_to_verify(sample), "format 1");

    rules_raise_level(f, 12);
    expect_text(print(PRINTOUT_PAGE, QUARTER), CHANGED, false); /* It is as of the raising entry. */
    assert_string_equal(expect_archive_to_verify(NULL), "format 1");
    STORY(f, SECRETARY, FRIDAY, STORY_PERSON, 5000);
    expect_text(print(PRINTOUT_PAGE, QUARTER), CHANGED, true);
    for (size_t i = 0; i < sizeof printouts / sizeof *printouts; i++) {
        assert_string_equal(
            hash_of(print_again(printouts[i].kind, printouts[i].period, index)), printouts[i].hash);
    }
}

static void a_page_says_that_it_has_changed_until_it_is_signed_anew(void **state)
{
    struct rules_fixture *f = teach_and_sign(*state);
    expect_text(print(PRINTOUT_PAGE, QUARTER), "II четверть. Подписана: ", true);
    expect_text(print(PRINTOUT_PAGE, QUARTER), ", 26.11.2026 09:00", true);
    expect_text(print(PRINTOUT_JOURNAL, WHOLE_YEAR), CHANGED, false);
    expect_text(print(PRINTOUT_SHEET, QUARTER), CHANGED, false);
    move_late(f);
    expect_text(print(PRINTOUT_JOURNAL, WHOLE_YEAR), "II четверть. " CHANGED, true);
    expect_text(print(PRINTOUT_SHEET, WHOLE_YEAR), CHANGED, true);
    assert_string_equal(expect_archive_to_verify(NULL), "format 3");
    for (size_t i = 0; i < 2; i++) { /* The class teacher prints the same text as the head. */
        const enum printout_kind kind = i == 0 ? PRINTOUT_PAGE : PRINTOUT_SHEET;
        char *of_head = strdup(print(kind, QUARTER));
        expect_text(of_head, CHANGED, true);
        assert_string_equal(of_head,
            print_with((struct printout_options){.kind = kind,
                .id = id_of(kind),
                .period = QUARTER,
                .person = CLASS_TEACHER,
                .role = ROLE(CLASS_TEACHER)}));
        free(of_head);
    }
    story_sign_off(f, PAGE, QUARTER);
    expect_text(print(PRINTOUT_JOURNAL, WHOLE_YEAR), CHANGED, false);
    expect_text(print(PRINTOUT_PAGE, QUARTER), ", 27.11.2026 09:00", true);
}

static void days_away_are_shown_and_no_mark_is_lost(void **state)
{
    struct rules_fixture *f = teach_and_sign(*state);
    move_late(f);
    const char *page = print(PRINTOUT_PAGE, QUARTER);
    expect_text(page, "Висаитова<small> по 23.11, с 26.11</small>", true);
    expect_text(page, "Бакаев<small> по 23.11</small>", true);
    expect_text(
        page, "<td></td><td><small>×</small></td><td>4</td><td><small>×</small></td>", true);
    expect_text(print(PRINTOUT_JOURNAL, QUARTER), "Всего: 2, не считая", true);

    STORY(f, SECRETARY, 20261020, LEFT, ANNA); /* Before the quarter. */
    page = print(PRINTOUT_PAGE, QUARTER);
    expect_text(page, "Алиева<small> по 20.10</small>", true);
    expect_text(page, "<td>5</td><td>5</td><td><small>×</small></td><td>5</td>", true);
    (void)expect_archive_to_verify(NULL);
}

static void a_pupil_who_is_taught_at_home_has_not_left(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, 11);
    teach_and_sign(f);
    STORY(f, DEPUTY, THURSDAY, OWN_PLAN, ANNA, FRIDAY);
    expect_text(print(PRINTOUT_PAGE, QUARTER), "Алиева<small> по 26.11</small>", true);
    rules_raise_level(f, 12);
    STORY(f, SECRETARY, THURSDAY, STORY_PERSON, 5000);
    expect_text(
        print(PRINTOUT_PAGE, QUARTER), "Алиева<small> по 26.11 (на дому с 27.11)</small>", true);
    (void)expect_archive_to_verify(NULL);
}

static void a_sheet_names_an_own_page_only_from_level_12_on(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, 11);
    teach_and_sign(f);
    STORY(f, DEPUTY, THURSDAY, OWN_PLAN "," OWN_PAGE, ANNA, FRIDAY, ANNA);
    const uint64_t index = f->ledger.last;
    rules_raise_level(f, 12);
    STORY(f, SECRETARY, THURSDAY, STORY_PERSON, 5000);
    expect_text(print(PRINTOUT_SHEET, QUARTER), UNSIGNED " (на дому)", true);
    const char *earlier = print_again(PRINTOUT_SHEET, QUARTER, index);
    expect_text(earlier, UNSIGNED, true);
    expect_text(earlier, "(на дому)", false);
    (void)expect_archive_to_verify(NULL);
}

/* The school has no period for the whole year, so its archive has the papers of the quarter. */
static void an_own_page_is_not_printed_before_its_plan(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, 11);
    archive_fixture_init(&maker, f);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    STORY(f, OTHER_TEACHER, MONDAY, STORY_LESSON, LESSON + 1, OTHER_PAGE, 2);
    story_sign_off(f, PAGE, QUARTER);
    STORY(f, DEPUTY, MONDAY, OWN_PLAN "," OWN_PAGE, ANNA, 20270201, ANNA);
    rules_raise_level(f, 12);
    const uint64_t index = f->ledger.last;
    assert_string_equal(expect_archive_to_verify(NULL), "format 1");

    /* The log goes on, but the school has no accepted entry of the new level. */
    assert_int_not_equal(story_try(f, DEPUTY, MONDAY, OWN_PAGE, ANNA), 0);
    expect_text(print(PRINTOUT_SHEET, QUARTER), UNSIGNED, false);
    expect_text(print(PRINTOUT_JOURNAL, QUARTER), NO_LESSONS, false);
    expect_text(print_again(PRINTOUT_SHEET, QUARTER, index), UNSIGNED, true);
    expect_text(print_again(PRINTOUT_JOURNAL, QUARTER, index), NO_LESSONS, true);
    assert_string_equal(expect_archive_to_verify(NULL), "format 2");
}

static void a_printout_is_made_again_after_later_changes(void **state)
{
    static const enum printout_kind kinds[] = {PRINTOUT_PAGE, PRINTOUT_SHEET, PRINTOUT_JOURNAL};
    enum { KINDS = sizeof kinds / sizeof *kinds, PRINTOUTS = 2 * KINDS };
    struct rules_fixture *f = teach_and_sign(*state);
    char *then[PRINTOUTS];
    STORY(f, HEAD, THURSDAY,
        "{'page_signed_off': {'page': 130, 'period': 105, 'seen_index': %" PRIu64 "}}",
        f->ledger.last);
    move_late(f);
    STORY(f, HEAD, FRIDAY,
        "{'unlock_granted': {'page': 130, 'period': 105, 'to_day': 20261128, 'reason_part': 1}}");
    story_unlock(f, PAGE, QUARTER, FRIDAY + 1);
    const uint64_t index = f->ledger.last;
    for (size_t i = 0; i < PRINTOUTS; i++) {
        then[i] = strdup(print(kinds[i % KINDS], i < KINDS ? QUARTER : WHOLE_YEAR));
    }
    rules_wait_until(f, 20261207, AT(9, 0)); /* The unlocks have ended. */
    story_sign_off(f, PAGE, QUARTER);
    STORY(f, SECRETARY, MONDAY, LEFT, ANNA);
    for (size_t i = 0; i < PRINTOUTS; i++) {
        assert_string_equal(
            print_again(kinds[i % KINDS], i < KINDS ? QUARTER : WHOLE_YEAR, index), then[i]);
        free(then[i]);
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(printouts_say_which_subjects_are_marked_by_half_years),
        cmocka_unit_test_setup_teardown(below_level_12_printouts_are_those_of_the_release,
            rules_set_up_at_level_4, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_pupil_who_is_taught_at_home_has_not_left, rules_set_up_at_level_4, rules_tear_down),
        cmocka_unit_test_setup_teardown(a_sheet_names_an_own_page_only_from_level_12_on,
            rules_set_up_at_level_4, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            an_own_page_is_not_printed_before_its_plan, rules_set_up_at_level_4, rules_tear_down),
        TEST(a_page_says_that_it_has_changed_until_it_is_signed_anew),
        TEST(days_away_are_shown_and_no_mark_is_lost),
        TEST(a_printout_is_made_again_after_later_changes),
    };
    const int failed = cmocka_run_group_tests(tests, NULL, NULL);
    printout_free(printed);
    return failed;
}
