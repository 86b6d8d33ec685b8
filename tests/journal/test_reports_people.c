/* Reports about people whom the school has placed late, and pupils in groups or with plans.
 */
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

/* The substitute was named two days after the lesson. No deputy has moved a limit. */
static void who_could_not_write_before_has_no_extension(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "timeliness", .arguments = {{"from", MONDAY}, {"to", WEDNESDAY}}};
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_substitute(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), TEACHER, OTHER_TEACHER, MONDAY);
    assert_int_equal(rules_end_at(f, WEDNESDAY, AT(9, 0)), 0);
    rules_add_mark(rules_begin(f, OTHER_TEACHER, ROLE(SUBSTITUTE), MONDAY), ANNA, 4);
    assert_int_equal(rules_end_at(f, WEDNESDAY, AT(13, 0)), 0);
    assert_int_equal(
        report_count(report_run(f, &call), " | 1 | 0 | 0 | 0 | 1 | 0 | 0,00 | 0 | 0"), 1);
}

/* Late entries and lessons that are not recorded count together. Исаева is before Магомадов by
 * name.
 */
static void who_is_most_behind_comes_first(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "timeliness", .arguments = {{"from", MONDAY}, {"to", WEDNESDAY}}};
    report_set_timetable(f, OTHER_PAGE, SET_UP_DAY, 1);
    rules_wait_until(f, WEDNESDAY, AT(9, 0));
    rules_hold_lesson(f, LESSON, MONDAY, 5);
    const char *rows = report_run(f, &call);
    assert_non_null(strstr(rows, "\nИсаева | 0 | 0 | 0 | 0 | 0 | 0 |  | 1 | 0\nМагомадов | 1 | "));
    rules_hold_lesson(f, LESSON + 1, MONDAY, 6);
    rows = report_run(f, &call);
    assert_non_null(
        strstr(rows, "\nМагомадов | 2 | 0 | 0 | 0 | 0 | 2 | 100,00 | 0 | 0\nИсаева | "));
}

/* ---- groups and plans ---- */

enum { GROUP = 2000, GROUP_PAGE, ENGLISH, OWN_PAGE, LAST_DAY = 20270531 };

/* ANNA and another pupil learn a subject in a group. other 0: she is alone. */
static void open_group(struct school_draft *draft, uint64_t subject, uint64_t other)
{
    const uint64_t pupils[] = {ANNA, other};
    rules_form_group(draft, GROUP, GROUP_PAGE)->subject = subject;
    for (size_t i = 0; i < 2 && pupils[i] != 0; i++) {
        Zhurnal__V1__GroupJoined *joined = DRAFT_ADD(draft, group_joined, GROUP_JOINED);
        joined->group = GROUP;
        joined->pupil = pupils[i];
    }
}

static void form_group(struct rules_fixture *f, uint64_t other)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__SubjectDefined *subject = DRAFT_ADD(draft, subject_defined, SUBJECT_DEFINED);
    subject->subject = ENGLISH;
    subject->name = draft_text(draft, "Английский язык");
    subject->scale = ZHURNAL__V1__SCALE__SCALE_FIVE;
    subject->marked = true;
    open_group(draft, ENGLISH, other);
    assert_int_equal(rules_end(f), 0);
}

static void exempt(struct rules_fixture *f, uint32_t from_day, uint32_t to_day)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__ExemptionSet *set = DRAFT_ADD(draft, exemption_set, EXEMPTION_SET);
    set->pupil = BORIS;
    set->subject = ENGLISH;
    set->from_day = from_day;
    set->to_day = to_day;
    assert_int_equal(rules_end(f), 0);
}

static void a_pupil_without_a_group_is_a_gap_unless_he_is_exempt(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "gaps", .arguments = {{"from", MONDAY}, {"to", WEDNESDAY}}};
    rules_wait_until(f, MONDAY, AT(9, 0));
    form_group(f, VERA);
    exempt(f, 20260907, 20260920);
    const char *rows = report_run(f, &call);
    assert_int_equal(report_count(rows, "не в группе"), 1);
    assert_int_equal(report_count(rows, "ученик не в группе | Бакаев"), 1);
    exempt(f, MONDAY, MONDAY);
    assert_int_equal(report_count(report_run(f, &call), "не в группе"), 0);
}

/* The office records only that he left the school, and that he returned. */
static void who_has_left_is_on_no_page_and_returns_to_no_group(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call closing = {.name = "closing", .arguments = {{"period", QUARTER}}};
    const struct report_call gaps = {
        .name = "gaps", .arguments = {{"from", MONDAY}, {"to", WEDNESDAY}}};
    rules_wait_until(f, MONDAY, AT(9, 0));
    form_group(f, BORIS);
    assert_int_equal(report_count(report_run(f, &closing), "Английский язык |  | 2 | "), 1);
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__PupilLeft *left = DRAFT_ADD(draft, pupil_left, PUPIL_LEFT);
    left->pupil = BORIS;
    left->class_id = CLASS;
    assert_int_equal(rules_end(f), 0);
    const char *rows = report_run(f, &closing);
    assert_int_equal(report_count(rows, "Английский язык |  | 1 | "), 1);
    assert_int_equal(report_count(rows, "Математика | Магомадов | 2 | "), 1);
    draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), TUESDAY);
    Zhurnal__V1__PupilEnrolled *enrolled = DRAFT_ADD(draft, pupil_enrolled, PUPIL_ENROLLED);
    enrolled->pupil = BORIS;
    enrolled->class_id = CLASS;
    assert_int_equal(rules_end_at(f, TUESDAY, AT(9, 0)), 0);
    rows = report_run(f, &closing);
    assert_int_equal(report_count(rows, "Английский язык |  | 1 | "), 1);
    assert_int_equal(report_count(rows, "Математика | Магомадов | 3 | "), 1);
    assert_int_equal(report_count(report_run(f, &gaps), "ученик не в группе | Бакаев"), 1);
}

static void plan(struct rules_fixture *f, uint32_t from_day, uint32_t to_day)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__IndividualPlanSet *set =
        DRAFT_ADD(draft, individual_plan_set, INDIVIDUAL_PLAN_SET);
    set->pupil = VERA;
    set->subject = SUBJECT;
    set->from_day = from_day;
    set->to_day = to_day;
    assert_int_equal(rules_end(f), 0);
}

/* VERA has plans for two times of the year. */
static void who_has_a_plan_of_his_own_is_not_on_the_page_of_the_class(void **state)
{
    struct rules_fixture *f = *state;
    const struct {
        uint32_t day;
        const char *count;
    } cases[] = {{20260930, "Математика | Магомадов | 3 | "},
        {20261001, "Математика | Магомадов | 2 | "}, {20261031, "Математика | Магомадов | 2 | "},
        {20261101, "Математика | Магомадов | 3 | "}, {20261130, "Математика | Магомадов | 3 | "},
        {20261201, "Математика | Магомадов | 2 | "}, {LAST_DAY, "Математика | Магомадов | 2 | "}};
    rules_wait_until(f, MONDAY, AT(9, 0));
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__PageOpened *page = rules_open_page(draft, OWN_PAGE, 0, SUBJECT);
    page->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL;
    page->pupil = VERA;
    assert_int_equal(rules_end(f), 0);
    plan(f, 20261001, 20261031);
    plan(f, 20261201, 0);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const struct report_call call = {
            .name = "marks", .arguments = {{"from", SET_UP_DAY}, {"to", cases[i].day}}};
        const char *rows = report_run(f, &call);
        assert_int_equal(report_count(rows, cases[i].count), 1);
        assert_int_equal(report_count(rows, "Висаитова | Математика |  | 1 | "), 1);
    }
}

/* ---- who has moved to another class ---- */

/* The order of Monday is recorded on Wednesday. Until then her old teacher has missed ANNA. */
static void who_had_moved_already_was_not_absent(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call calls[] = {
        {.name = "absences",
            .arguments = {{"class", CLASS}, {"from", SET_UP_DAY}, {"to", LAST_DAY}}},
        {.name = "absences",
            .arguments = {{"class", OTHER_CLASS}, {"from", SET_UP_DAY}, {"to", LAST_DAY}}}};
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    views_call_roll(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), ANNA);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(report_count(report_run(f, &calls[0]), "Алиева | 1 | 1 | "), 1);
    rules_wait_until(f, WEDNESDAY, AT(9, 0));
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, MONDAY);
    for (size_t i = 0; i < 2; i++) {
        assert_int_equal(report_count(report_run(f, &calls[i]), "Алиева | 0 | 0 | "), 1);
    }
}

static void bring_marks(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__MarksBrought *brought = DRAFT_ADD(draft, marks_brought, MARKS_BROUGHT);
    brought->pupil = ANNA;
    brought->subject = SUBJECT;
    brought->period = QUARTER;
    brought->marks = draft_alloc(draft, 2 * sizeof *brought->marks);
    while (brought->n_marks < 2) {
        brought->marks[brought->n_marks++] = rules_number(draft, 3);
    }
    assert_int_equal(rules_end(f), 0);
}

/* ANNA has a mark and a debt in 5А and two marks of another school, and moves to 5Б. There she
 * learns the subject in a group, too. */
static void marks_and_debts_move_with_the_pupil(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "marks", .arguments = {{"from", SET_UP_DAY}, {"to", LAST_DAY}}};
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_hold_lesson(f, LESSON + 1, MONDAY, 2);
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    rules_add_mark(draft, ANNA, 5);
    Zhurnal__V1__MarkSet *debt = rules_add_mark(draft, ANNA, 0);
    debt->lesson = LESSON + 1;
    debt->mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_DEBT;
    assert_int_equal(rules_end(f), 0);
    bring_marks(f);
    const char *rows = report_run(f, &call);
    assert_int_equal(report_count(rows, "Магомадов | 3 | 3 | 1,00 | 2 | 2 | 1"), 1);
    (void)rules_open_page(
        rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), OWN_PAGE, OTHER_CLASS, SUBJECT);
    assert_int_equal(rules_end(f), 0);
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, TUESDAY);
    rows = report_run(f, &call);
    assert_int_equal(report_count(rows, "Магомадов | 2 | 0 | 0,00 | 2 | 2 | 0"), 1);
    assert_int_equal(report_count(rows, "5Б | Математика |  | 1 | 3 | 3,00 | 0 | 0 | 1"), 1);
    open_group(rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY), SUBJECT, 0);
    assert_int_equal(rules_end(f), 0);
    rows = report_run(f, &call);
    assert_int_equal(report_count(rows, "Математика |  | 1 | 3 | 3,00 | 0 | 0 | 1"), 1);
    assert_int_equal(report_count(rows, "Математика |  | 1 | 0 | 0,00 | 1 | 1 | 0"), 1);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(who_could_not_write_before_has_no_extension),
        TEST(who_is_most_behind_comes_first),
        TEST(a_pupil_without_a_group_is_a_gap_unless_he_is_exempt),
        TEST(who_has_left_is_on_no_page_and_returns_to_no_group),
        TEST(who_has_a_plan_of_his_own_is_not_on_the_page_of_the_class),
        TEST(who_had_moved_already_was_not_absent),
        TEST(marks_and_debts_move_with_the_pupil),
    };
    return cmocka_run_group_tests_name("journal/reports/people", tests, NULL, NULL);
}
