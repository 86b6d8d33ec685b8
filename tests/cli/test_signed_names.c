/* Names that change after a signing: on the staff's papers, on the family's, in the register of
 * corrections and in the archive. */
#include "base/hex.h"
#include "cli/audit/archive/tables_check.h"
#include "documents/printout/printout.h"
#include "journal/reads/calls.h"
#include "proto/short_names.h"
#include "tests/lib/archive_fixture.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <malloc.h>
#include <stdlib.h>

#define CHANGED "Изменена после подписи"
#define HIDDEN  "имя изменено"
#define SIGN    "{'page_signed_off': {'page': %d, 'period': %d, 'seen_index': %" PRIu64 "}}"
#define BLOCK \
    "{'texts_blocked': {'person': %d, 'categories': [1], 'reason': 2, 'before_index': %" PRIu64 "}}"

enum { WHOLE_YEAR = 105, EXAM = 106, JUNE = 20270601 };

static const enum printout_kind OF_STAFF[] = {PRINTOUT_PAGE, PRINTOUT_SHEET, PRINTOUT_JOURNAL};
enum { STAFF_KINDS = sizeof OF_STAFF / sizeof *OF_STAFF };

static struct archive_fixture maker;
static struct printout *printed;
static struct rules_event physics; /* It defines «Физика». */

/* Returns its text, until the next paper is made. */
static const char *print_for(uint64_t person, struct printout_options options)
{
    options.school = LEDGER_SCHOOL;
    options.now_ms = maker.f->ledger.clock_ms;
    options.person = maker.person = person;
    if (options.id == 0) {
        options.id = options.kind == PRINTOUT_PAGE ? PAGE
            : options.kind == PRINTOUT_CARD        ? ANNA
                                                   : CLASS;
    }
    printout_free(printed);
    printed = printout_create(&options);
    if (archive_fixture_answer(&maker, printout_calls(printed)) != STATUS_OK) {
        fail_msg("the paper cannot be made: %s", maker.err.text);
    }
    return (const char *)printout_text(printed).data;
}

static const char *print(enum printout_kind kind, uint64_t period)
{
    return print_for(HEAD, (struct printout_options){.kind = kind, .period = period});
}

static void expect_text(const char *in, const char *text, bool is_there)
{
    if ((strstr(in, text) != NULL) != is_there) {
        fail_msg("«%s» must %sstand in %s", text, is_there ? "" : "not ", in);
    }
}

static void expect_on_staff_printouts(uint64_t period, const char *text, bool is_there)
{
    for (size_t i = 0; i < STAFF_KINDS; i++) {
        expect_text(print(OF_STAFF[i], period), text, is_there);
    }
}

static const char *corrections(struct rules_fixture *f)
{
    return report_run(f,
        &(struct report_call){
            .name = "corrections", .arguments = {{"from", SET_UP_DAY}, {"to", 20270831}}});
}

/* The archive agrees with its own entries. Returns whether one of its files has the text. */
static bool archive_has(const char *text)
{
    struct tables_check check;
    struct error err;
    bool has = false;
    maker.person = HEAD;
    struct year_archive *made = archive_fixture_make(&maker, YEAR);
    assert_non_null(made);
    const struct archive_files files = year_archive_files(made);
    assert_int_equal(tables_check_run(files, year_archive_findings(made), false, &check, &err), 0);
    assert_int_equal(check.outcome, TABLES_AGREE);
    for (size_t i = 0; i < files.count; i++) {
        has = has || memmem(files.at[i].bytes.data, files.at[i].bytes.size, text, strlen(text));
    }
    tables_check_deinit(&check);
    year_archive_free(made);
    return has;
}

/* ---- the story ---- */

static void add_name(
    struct school_draft *d, uint64_t person, const char *surname, const char *given)
{
    Zhurnal__V1__PersonUpdated *updated = DRAFT_ADD(d, person_updated, PERSON_UPDATED);
    updated->person = person;
    updated->surname_part = draft_part(d, person, ZHURNAL__V1__BASIS__BASIS_LAW, surname);
    updated->given_name_part =
        given != NULL ? draft_part(d, person, ZHURNAL__V1__BASIS__BASIS_LAW, given) : 0;
}

static struct rules_event rename_to(
    struct rules_fixture *f, uint64_t person, const char *surname, const char *given)
{
    add_name(rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY), person, surname, given);
    assert_int_equal(rules_end(f), 0);
    return rules_event(f, 1);
}

static void sign(struct rules_fixture *f, int period)
{
    for (int page = PAGE; page <= OTHER_PAGE + 1; page++) {
        STORY(f, HEAD, JUNE, SIGN, page, period, f->ledger.last);
    }
}

/* Anna has a 3 and Boris a 5, in the quarter and in the year. Nothing is signed. */
static struct rules_fixture *teach(struct rules_fixture *f)
{
    archive_fixture_init(&maker, f);
    STORY(f, DEPUTY, SET_UP_DAY,
        "{'period_defined': {'period': 105, 'year': 100, 'period_kind': 4, 'number': 1, "
        "'first_day': 20260901, 'last_day': 20270526}}");
    physics = STORY(f, DEPUTY, SET_UP_DAY,
        "{'subject_defined': {'subject': 122, 'name': 'Физика', 'scale': 1, 'marked': true}},"
        "{'page_opened': {'page': 132, 'class_id': 110, 'subject': 122, 'year': 100}}");
    rules_wait_until(f, MONDAY, AT(8, 0));
    rename_to(f, ANNA, "Ершова", "Анна");
    rename_to(f, BORIS, "Соседкин", "Борис");
    rename_to(f, HEAD, "Исаева", "Аминат");
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    STORY(f, TEACHER, MONDAY, STORY_MARK ", " STORY_MARK, ANNA, LESSON, 3, BORIS, LESSON, 5);
    STORY(f, TEACHER, MONDAY, STORY_FINAL ", " STORY_FINAL, ANNA, QUARTER, 3, BORIS, QUARTER, 5);
    rules_wait_until(f, 20270526, AT(8, 0));
    STORY(f, TEACHER, 20270526, STORY_FINAL ", " STORY_FINAL, ANNA, WHOLE_YEAR, 3, BORIS,
        WHOLE_YEAR, 5);
    rules_wait_until(f, JUNE, AT(8, 0));
    return f;
}

static struct rules_fixture *close_year(struct rules_fixture *f)
{
    sign(f, QUARTER);
    sign(f, WHOLE_YEAR);
    STORY(f, HEAD, JUNE, "{'year_closed': {'year': 100}}");
    return f;
}

static void rename_subject(struct rules_fixture *f)
{
    STORY(f, DEPUTY, SET_UP_DAY,
        "{'replaces': %s, 'subject_defined': {'subject': 122, 'name': 'Астрономия', "
        "'scale': 1, 'marked': true}}",
        story_ref(physics));
}

static uint64_t renamed_index(struct rules_fixture *f, uint64_t reader)
{
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    const struct reading_call *what = VIEWS_CALL(get_person, reads_get_person);
    const struct ledger_call call = {&ledger_front_end, what->reading, &request.base, what->reply};
    const ProtobufCMessage *reply;
    actor.person = reader;
    request.actor = &actor;
    request.school = LEDGER_SCHOOL;
    request.person = ANNA;
    assert_int_equal(ledger_read(&f->ledger, &f->journal, &call, &f->arena, &reply, NULL), 0);
    return ((const Zhurnal__V1__GetPersonResponse *)reply)->renamed_index;
}

/* ---- the cases ---- */

static void two_swapped_names_do_not_swap_the_marks(void **state)
{
    struct rules_fixture *f = close_year(teach(*state));
    assert_int_equal(report_count(corrections(f), "имя ученика"), 0);
    struct school_draft *d = rules_begin(f, SECRETARY, ROLE(SECRETARY), JUNE);
    add_name(d, ANNA, "Соседкин", "Борис");
    add_name(d, BORIS, "Ершова", "Анна");
    assert_int_equal(rules_end(f), 0);
    expect_text(print(PRINTOUT_SHEET, QUARTER), "Ершова Анна (ныне Соседкин Борис)\t\t3\t", true);
    expect_text(print(PRINTOUT_SHEET, QUARTER), "Соседкин Борис (ныне Ершова Анна)\t\t5\t", true);
    expect_on_staff_printouts(WHOLE_YEAR, "Ершова Анна (ныне Соседкин Борис)", true);
    expect_on_staff_printouts(WHOLE_YEAR, CHANGED, false);
    expect_text(corrections(f), "Ершова Анна | Соседкин Борис | ", true);
    assert_int_equal(report_count(corrections(f), "имя ученика"), 2);
    assert_int_equal(report_count(corrections(f), "5А | все предметы | да"), 2);
    assert_true(archive_has("Ершова Анна (ныне Соседкин Борис)"));
}

static void a_new_surname_needs_no_new_signature(void **state)
{
    struct rules_fixture *f = close_year(teach(*state));
    char *as_signed = strdup(print(PRINTOUT_JOURNAL, WHOLE_YEAR));
    rename_to(f, ANNA, "Сидорова", NULL);
    rename_to(f, ANNA, "Петрова", NULL);
    expect_on_staff_printouts(QUARTER, "Ершова (ныне Петрова) Анна", true);
    expect_on_staff_printouts(QUARTER, "Сидорова", false);
    expect_on_staff_printouts(QUARTER, CHANGED, false);
    const struct printout_options card = {.kind = PRINTOUT_CARD, .period = QUARTER};
    expect_text(print_for(GUARDIAN, card), "Петрова Анна", true);
    expect_text(print_for(GUARDIAN, card), "Ершова", false);
    expect_text(print_for(HEAD, card), "Ершова", false);

    rename_to(f, ANNA, "Петрова", "Анна"); /* It says the same again. */
    assert_int_equal(report_count(corrections(f), "имя ученика"), 2);
    rename_to(f, ANNA, "Ершова", NULL);
    assert_string_equal(print(PRINTOUT_JOURNAL, WHOLE_YEAR), as_signed);
    free(as_signed);
}

static void a_void_of_a_name_is_a_new_name(void **state)
{
    struct rules_fixture *f = teach(*state);
    const struct rules_event renaming = rename_to(f, ANNA, "Петрова", NULL);
    sign(f, QUARTER);
    assert_int_equal(story_void(f, SECRETARY, MONDAY, renaming), 0);
    expect_on_staff_printouts(QUARTER, "Петрова (ныне Ершова) Анна", true);
    assert_int_equal(report_count(corrections(f), "Петрова Анна | Ершова Анна | "), 1);
}

/* The year is not signed, but its papers show the marks and the signature of the quarter. */
static void a_name_of_any_signing_stays_on_the_printout(void **state)
{
    struct rules_fixture *f = teach(*state);
    STORY(f, HEAD, JUNE, SIGN, PAGE, QUARTER, f->ledger.last);
    rename_to(f, ANNA, "Петрова", NULL);
    expect_on_staff_printouts(WHOLE_YEAR, "Ершова (ныне Петрова)", true);
    STORY(f, HEAD, JUNE, SIGN, OTHER_PAGE, QUARTER, f->ledger.last);
    STORY(f, HEAD, JUNE, SIGN, OTHER_PAGE + 1, QUARTER, f->ledger.last);
    expect_on_staff_printouts(QUARTER, "Ершова (ныне Петрова)", true);
    rules_move_pupil(f, BORIS, CLASS, OTHER_CLASS, TUESDAY);
    expect_on_staff_printouts(QUARTER, CHANGED, true);
    expect_on_staff_printouts(QUARTER, "Ершова (ныне Петрова)", true);
    sign(f, QUARTER);
    expect_on_staff_printouts(QUARTER, "Ершова", false);
}

/* A late order takes Boris, who has a mark, and Vera off the page for the whole year. */
static void a_pupil_whom_the_page_does_not_name_gets_no_new_name(void **state)
{
    struct rules_fixture *f = teach(*state);
    STORY(f, TEACHER, MONDAY,
        "{'homework_set': {'lesson': %d, 'text_part': 1, 'pupils': [%d, %d]}}", LESSON, BORIS,
        VERA);
    rules_move_pupil(f, BORIS, CLASS, OTHER_CLASS, SET_UP_DAY);
    rules_move_pupil(f, VERA, CLASS, OTHER_CLASS, SET_UP_DAY);
    sign(f, QUARTER);
    char *as_signed = strdup(print(PRINTOUT_PAGE, QUARTER));
    expect_text(as_signed, "\tВне списка\t", true);
    expect_text(as_signed, "(только Вне списка, выбывший ученик)", true);
    rename_to(f, BORIS, "Петров", NULL);
    rename_to(f, VERA, "Петрова", NULL);
    assert_string_equal(print(PRINTOUT_PAGE, QUARTER), as_signed);
    free(as_signed);
}

static void a_pupil_without_a_signed_result_is_not_in_the_register(void **state)
{
    struct rules_fixture *f = teach(*state);
    sign(f, QUARTER);
    STORY(f, SECRETARY, 20270520, STORY_PERSON ", " STORY_ENROL, 51, 51, CLASS);
    STORY(f, TEACHER, 20270526, STORY_FINAL, 51, WHOLE_YEAR, 4);
    rename_to(f, 51, "Новикова", NULL);
    rename_to(f, TEACHER, "Новикова", NULL);
    assert_int_equal(report_count(corrections(f), "имя ученика"), 0);
}

static void subjects_teachers_and_the_school_keep_their_signed_names(void **state)
{
    struct rules_fixture *f = teach(*state);
    rename_to(f, TEACHER, "Орлова", "Ольга");
    close_year(f);
    rename_subject(f);
    rename_to(f, HEAD, "Умарова", NULL);
    rename_to(f, TEACHER, "Зайцева", NULL);
    STORY(f, HEAD, MONDAY, "{'school_renamed': {'name': 'Лицей'}}");
    STORY(f, DEPUTY, MONDAY,
        "{'teaching_assigned': {'teacher': 12, 'page': 130, 'from_day': 20260901}}");
    expect_text(corrections(f), "| Физика | Астрономия |", true);
    expect_text(print(PRINTOUT_SHEET, QUARTER), "Физика (ныне Астрономия)", true);
    expect_text(
        print(PRINTOUT_JOURNAL, QUARTER), "5А, Физика (ныне Астрономия). II четверть", true);
    const char *page = print(PRINTOUT_PAGE, QUARTER);
    expect_text(page, "Подписана: Исаева (ныне Умарова)\u00a0А.", true);
    expect_text(page, "УчительОрлова (ныне Зайцева)\u00a0О.\nПроверил", true);
    expect_on_staff_printouts(WHOLE_YEAR, "Лицей", false);
    expect_on_staff_printouts(WHOLE_YEAR, CHANGED, false);
    const char *card =
        print_for(GUARDIAN, (struct printout_options){.kind = PRINTOUT_CARD, .period = QUARTER});
    expect_text(card, "Физика\t", true);
    expect_text(card, "Астрономия", false);
    expect_text(card, "Лицей", false);
    assert_true(archive_has("Физика (ныне Астрономия)"));
}

static void exams_come_into_the_printouts_of_a_signed_year(void **state)
{
    struct rules_fixture *f = teach(*state);
    sign(f, WHOLE_YEAR);
    STORY(f, DEPUTY, JUNE,
        "{'period_defined': {'period': 106, 'year': 100, 'period_kind': 5, 'number': 1, "
        "'first_day': 20270525, 'last_day': 20270620}}");
    STORY(f, TEACHER, JUNE, STORY_FINAL, ANNA, EXAM, 4);
    STORY(f, HEAD, MONDAY, "{'school_renamed': {'name': 'Лицей'}}");
    expect_text(print(PRINTOUT_PAGE, WHOLE_YEAR), "\t3\t4\t\n", true);
    expect_text(print(PRINTOUT_SHEET, WHOLE_YEAR), "\t\t4\t", true);
    expect_on_staff_printouts(WHOLE_YEAR, "Лицей", false);
    assert_false(archive_has(CHANGED));
}

static void a_page_opened_after_the_closing_shows_no_signature(void **state)
{
    const struct printout_options late = {.kind = PRINTOUT_PAGE, .id = 134, .period = WHOLE_YEAR};
    struct rules_fixture *f = close_year(teach(*state));
    STORY(f, DEPUTY, SET_UP_DAY,
        "{'page_opened': {'page': 134, 'pupil': %d, 'subject': 122, 'year': 100}}", ANNA);
    STORY(f, HEAD, MONDAY, "{'school_renamed': {'name': 'Лицей'}}");
    expect_text(print_for(HEAD, late), "Лицей", true);
    expect_text(print_for(HEAD, late), "Закрыта вместе с годом", false);
}

/* The second signature replaces the only one that was older than the closing. */
static void a_page_signed_again_in_a_closed_year_keeps_the_name_of_the_school(void **state)
{
    struct rules_fixture *f = teach(*state);
    sign(f, WHOLE_YEAR);
    STORY(f, HEAD, JUNE, "{'year_closed': {'year': 100}}");
    expect_text(print(PRINTOUT_PAGE, QUARTER), "Закрыта вместе с годом", true);
    struct school_draft *d = rules_begin(f, HEAD, ROLE(HEAD), JUNE);
    Zhurnal__V1__UnlockGranted *granted = DRAFT_ADD(d, unlock_granted, UNLOCK_GRANTED);
    granted->page = PAGE;
    granted->period = WHOLE_YEAR;
    granted->to_day = JUNE;
    granted->reason_part = draft_part(d, HEAD, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Пересдача");
    assert_int_equal(rules_end(f), 0);
    STORY(f, HEAD, JUNE, SIGN, PAGE, WHOLE_YEAR, f->ledger.last);
    STORY(f, HEAD, MONDAY, "{'school_renamed': {'name': 'Лицей'}}");
    expect_text(print(PRINTOUT_PAGE, QUARTER), "Лицей", false);
    expect_text(print(PRINTOUT_PAGE, QUARTER), "год. Подписана: ", true);
}

static void form_group_of(struct rules_fixture *f, int group, int pupil, uint64_t subject)
{
    struct school_draft *d = rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY);
    rules_form_group(d, (uint64_t)group, (uint64_t)group + 1)->subject = subject;
    assert_int_equal(rules_end(f), 0);
    STORY(f, DEPUTY, SET_UP_DAY, "{'group_joined': {'group': %d, 'pupil': %d}}", group, pupil);
}

static void move_with_group(struct rules_fixture *f, int pupil, int group)
{
    rules_move_pupil(f, (uint64_t)pupil, CLASS, OTHER_CLASS, MONDAY);
    STORY(f, DEPUTY, MONDAY, "{'group_joined': {'group': %d, 'pupil': %d}}", group, pupil);
}

/* Anna changes her class and stays in her group, so the late order changes no signed page. */
static void a_late_move_adds_no_column_to_a_signed_sheet(void **state)
{
    enum { OF_ANNA = 140, OF_BORIS = 150, CHEMISTRY = 160, BIOLOGY = 161 };
    const struct printout_options sheet = {
        .kind = PRINTOUT_SHEET, .id = OTHER_CLASS, .period = WHOLE_YEAR};
    struct rules_fixture *f = teach(*state);
    STORY(f, DEPUTY, SET_UP_DAY,
        "{'subject_defined': {'subject': %d, 'name': 'Химия', 'scale': 1, 'marked': true}},"
        "{'subject_defined': {'subject': %d, 'name': 'Биология', 'scale': 1, 'marked': true}}",
        CHEMISTRY, BIOLOGY);
    form_group_of(f, OF_ANNA, ANNA, CHEMISTRY);
    form_group_of(f, OF_BORIS, BORIS, BIOLOGY);
    move_with_group(f, BORIS, OF_BORIS);
    STORY(f, HEAD, JUNE, SIGN, OF_ANNA + 1, WHOLE_YEAR, f->ledger.last);
    STORY(f, HEAD, JUNE, SIGN, OF_BORIS + 1, WHOLE_YEAR, f->ledger.last);
    char *as_signed = strdup(print_for(HEAD, sheet));
    expect_text(as_signed, "Биология", true);
    move_with_group(f, ANNA, OF_ANNA);
    assert_string_equal(print_for(HEAD, sheet), as_signed);
    free(as_signed);
}

static void the_head_hides_a_former_name(void **state)
{
    struct rules_fixture *f = close_year(teach(*state));
    rename_to(f, ANNA, "Петрова", NULL);
    const uint64_t partly = f->ledger.last;
    assert_int_equal(story_try(f, HEAD, JUNE, BLOCK, ANNA, partly), RULE_STILL_IN_SCHOOL);
    rename_to(f, ANNA, "Петрова", "Мария");
    const uint64_t wholly = f->ledger.last;
    assert_int_equal(renamed_index(f, HEAD), wholly);
    assert_int_equal(renamed_index(f, GUARDIAN), 0);
    assert_int_equal(story_try(f, HEAD, JUNE, BLOCK, ANNA, wholly + 1), RULE_STILL_IN_SCHOOL);
    assert_int_not_equal(story_try(f, SECRETARY, JUNE, BLOCK, ANNA, wholly), 0);
    const struct rules_event block = STORY(f, HEAD, JUNE, BLOCK, ANNA, wholly);
    assert_int_equal(renamed_index(f, HEAD), 0);
    expect_on_staff_printouts(QUARTER, "Петрова Мария (" HIDDEN ")", true);
    expect_on_staff_printouts(QUARTER, "Ершова", false);
    expect_on_staff_printouts(QUARTER, CHANGED, false);
    expect_text(print(PRINTOUT_CARD, QUARTER), HIDDEN, false);
    expect_text(corrections(f), "Ершова", false);
    assert_int_equal(report_count(corrections(f), "имя ученика"), 2);
    assert_true(archive_has(HIDDEN));
    assert_false(archive_has("Ершова"));

    assert_int_equal(story_void(f, HEAD, JUNE, block), 0);
    expect_on_staff_printouts(QUARTER, "Ершова Анна (ныне Петрова Мария)", true);
}

static void a_former_name_can_be_erased(void **state)
{
    struct rules_fixture *f = close_year(teach(*state));
    rename_to(f, ANNA, "Петрова", "Мария");
    const uint64_t renamed = f->ledger.last;
    const struct rules_event block = STORY(f, HEAD, JUNE, BLOCK, ANNA, renamed);
    rules_wait_until(f, JUNE + 4, AT(9, 0));
    STORY(f, HEAD, JUNE + 4, "{'texts_erased': {'blocked': %s, 'act_number': '1'}}",
        story_ref(block));
    expect_on_staff_printouts(QUARTER, "Петрова Мария (" HIDDEN ")", true);
    assert_false(archive_has("Ершова"));
}

static void a_pupil_with_a_hidden_name_stands_in_the_alphabet(void **state)
{
    struct rules_fixture *f = close_year(teach(*state));
    rename_to(f, ANNA, "Яшина", "Мария");
    STORY(f, HEAD, JUNE, BLOCK, ANNA, f->ledger.last);
    for (size_t i = 0; i < STAFF_KINDS; i++) {
        const char *text = print(OF_STAFF[i], QUARTER);
        expect_text(text, "Соседкин", true);
        assert_true(strstr(text, "Соседкин") < strstr(text, "Яшина"));
    }
}

/* 0 ends that. */
static void overwrite_freed_memory(int byte)
{
    /* The test has one thread. NOLINTNEXTLINE(concurrency-mt-unsafe) */
    (void)mallopt(M_PERTURB, byte);
}

/* The school of the signing is freed before a caller asks for this. */
static void the_card_of_a_signed_year_is_described_by_its_year(void **state)
{
    struct printout_description before, after;
    struct rules_fixture *f = teach(*state);
    (void)print(PRINTOUT_CARD, QUARTER);
    printout_describe(printed, &before);
    (void)close_year(f);
    overwrite_freed_memory('?');
    (void)print(PRINTOUT_CARD, QUARTER);
    printout_describe(printed, &after);
    overwrite_freed_memory(0);
    assert_string_equal(after.period, before.period);
}

static void the_name_of_a_younger_merged_card_is_a_former_name(void **state)
{
    struct rules_fixture *f = teach(*state);
    STORY(f, SECRETARY, JUNE, STORY_PERSON, 51);
    const uint64_t registered = f->ledger.last;
    STORY(f, HEAD, JUNE, STORY_MERGE, ANNA, 51);
    assert_int_equal(renamed_index(f, HEAD), registered + 1);
}

static void a_blocked_person_has_neither_name(void **state)
{
    struct rules_fixture *f = close_year(teach(*state));
    rename_to(f, BORIS, "Петров", NULL);
    STORY(f, SECRETARY, 20270531,
        "{'pupil_left': {'pupil': %d, 'class_id': 110, 'order_number': '9'}}", BORIS);
    STORY(f, HEAD, JUNE, BLOCK, BORIS, (uint64_t)0);
    expect_on_staff_printouts(QUARTER, "Данные\u00a0скрыты", true);
    expect_on_staff_printouts(QUARTER, "ныне", false);
    expect_on_staff_printouts(QUARTER, HIDDEN, false);
    assert_false(archive_has("Соседкин"));
    assert_false(archive_has("Петров"));
}

/* The hashes are those that this case gets at commit df373487. */
static void below_level_13_printouts_have_the_present_names(void **state)
{
    static const char *const hashes[STAFF_KINDS] = {
        "931e0c0d468540e4bc825af747763bc8f09264488bf69f247062f726db046568",
        "8a97334aa3d1e73ff50a2bf4b08ddca1f36fd9162bd110c4b0d9b93697425323",
        "be9be077c7ac4dd35ca922054a55a9508cfce168f43e4910c2faf86caf0a30f7"};
    struct rules_fixture *f = *state;
    char digits[2 * SHA256_SIZE + 1];
    uint8_t hash[SHA256_SIZE];
    rules_raise_level(f, LEVEL_OF_SIGNATURES);
    close_year(teach(f));
    rename_subject(f);
    rename_to(f, ANNA, "Петрова", "Анна");
    const uint64_t renamed = f->ledger.last;
    assert_int_equal(story_try(f, HEAD, JUNE, BLOCK, ANNA, renamed), RULE_STILL_IN_SCHOOL);
    assert_false(archive_has("ныне"));
    assert_true(archive_has("format 2\n"));

    rules_raise_level(f, LEVEL_OF_FAMILIES);
    STORY(f, SECRETARY, JUNE, STORY_PERSON, 5000);
    expect_on_staff_printouts(WHOLE_YEAR, "Ершова (ныне Петрова)", true);
    assert_true(archive_has("Ершова (ныне Петрова)"));
    for (size_t i = 0; i < STAFF_KINDS; i++) {
        const char *text = print_for(HEAD,
            (struct printout_options){.kind = OF_STAFF[i], .period = WHOLE_YEAR, .as_of = renamed});
        sha256_of(bytes_of(text, strlen(text)), hash);
        assert_string_equal(hex_encode(hash, sizeof hash, digits), hashes[i]);
    }
}

/* «Проверить распечатку» names the index of the paper, and that is not the one of its signing. */
static void a_signed_printout_is_made_again_from_its_code(void **state)
{
    struct rules_fixture *f = close_year(teach(*state));
    rename_to(f, ANNA, "Петрова", NULL);
    const uint64_t index = f->ledger.last;
    char *then = strdup(print(PRINTOUT_JOURNAL, WHOLE_YEAR));
    struct printout_options options = {0};
    rename_to(f, ANNA, "Сидорова", NULL);
    printout_options_of_name(&options,
        &(struct printout_name){.kind = PRINTOUT_JOURNAL,
            .id = CLASS,
            .when = WHOLE_YEAR,
            .index = index,
            .epoch = ledger_state(&f->journal).epoch,
            .size = 1});
    assert_string_equal(print_for(HEAD, options), then);
    free(then);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(two_swapped_names_do_not_swap_the_marks),
        TEST(a_new_surname_needs_no_new_signature),
        TEST(a_pupil_with_a_hidden_name_stands_in_the_alphabet),
        TEST(the_card_of_a_signed_year_is_described_by_its_year),
        TEST(a_void_of_a_name_is_a_new_name),
        TEST(a_name_of_any_signing_stays_on_the_printout),
        TEST(a_pupil_whom_the_page_does_not_name_gets_no_new_name),
        TEST(a_pupil_without_a_signed_result_is_not_in_the_register),
        TEST(subjects_teachers_and_the_school_keep_their_signed_names),
        TEST(exams_come_into_the_printouts_of_a_signed_year),
        TEST(a_page_opened_after_the_closing_shows_no_signature),
        TEST(a_page_signed_again_in_a_closed_year_keeps_the_name_of_the_school),
        TEST(a_late_move_adds_no_column_to_a_signed_sheet),
        TEST(the_head_hides_a_former_name),
        TEST(a_former_name_can_be_erased),
        TEST(the_name_of_a_younger_merged_card_is_a_former_name),
        TEST(a_blocked_person_has_neither_name),
        cmocka_unit_test_setup_teardown(below_level_13_printouts_have_the_present_names,
            rules_set_up_at_level_4, rules_tear_down),
        TEST(a_signed_printout_is_made_again_from_its_code),
    };
    const int failed = cmocka_run_group_tests(tests, NULL, NULL);
    printout_free(printed);
    return failed;
}
