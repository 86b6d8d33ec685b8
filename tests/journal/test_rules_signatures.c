/* A signature binds all who record marks of a period, and the register shows what it cannot bind.
 */
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <inttypes.h>

enum { WHOLE_YEAR = 102, FIRST_QUARTER, OVERALL, NEWCOMER = 44, JUNE = 20270610 };

#define PERIOD                                                                         \
    "{'period_defined': {'period': %d, 'year': 100, 'period_kind': 'PERIOD_KIND_%s', " \
    "'number': 1, 'first_day': %d, 'last_day': %d}}"
#define BROUGHT                                                                                \
    "'marks_brought': {'pupil': %d, 'subject': 120, 'period': %d, 'marks': [{'mark_kind': 1, " \
    "'number': 5}, {'mark_kind': 1, 'number': %d}]}"
#define LEAVE "{'pupil_left': {'pupil': %d, 'class_id': 110}}"
/* ANNA is taught at home. */
#define OWN_PLAN    "{'individual_plan_set': {'pupil': 41, 'subject': 120, 'from_day': %d}}"
#define OWN_PAGE    "{'page_opened': {'page': 139, 'pupil': 41, 'subject': 120, 'year': 100}}"
#define OWN_TEACHER "{'teaching_assigned': {'teacher': %d, 'page': 139, 'from_day': 20261124}}"
#define OWN_FINAL                                                                            \
    "{'final_mark_set': {'pupil': 41, 'page': 139, 'period': 101, 'mark': {'mark_kind': 1, " \
    "'number': 5}}}"

/* Returns the event that defines the first quarter. */
static struct rules_event reach_june(struct rules_fixture *f)
{
    const struct rules_event first = STORY(f, DEPUTY, SET_UP_DAY, PERIOD ", " PERIOD ", " PERIOD,
        FIRST_QUARTER, "QUARTER", SET_UP_DAY, 20261024, WHOLE_YEAR, "YEAR", SET_UP_DAY, 20270526,
        OVERALL, "OVERALL", 20270525, 20270620);
    rules_wait_until(f, JUNE, AT(10, 0));
    return first;
}

static enum rule bring(struct rules_fixture *f, int pupil, int period)
{
    return story_try(f, SECRETARY, MONDAY, "{" BROUGHT "}", pupil, period, 4);
}

static void sign_year(struct rules_fixture *f, int page)
{
    STORY(f, HEAD, JUNE,
        "{'page_signed_off': {'page': %d, 'period': %d, 'seen_index': %" PRIu64 "}}", page,
        WHOLE_YEAR, f->ledger.last);
}

static void close_year(struct rules_fixture *f)
{
    sign_year(f, PAGE);
    sign_year(f, OTHER_PAGE);
    STORY(f, HEAD, JUNE, "{'year_closed': {'year': 100}}");
}

static void marks_are_not_brought_into_a_signed_result(void **state)
{
    struct rules_fixture *f = *state;
    reach_june(f);
    const struct rules_event brought =
        STORY(f, SECRETARY, MONDAY, "{" BROUGHT "}", ANNA, QUARTER, 3);
    story_sign_off(f, PAGE, QUARTER);
    assert_int_equal(bring(f, BORIS, QUARTER), RULE_PAGE_LOCKED);
    assert_int_equal(story_try(f, SECRETARY, MONDAY, "{'replaces': %s, " BROUGHT "}",
                         story_ref(brought), ANNA, QUARTER, 5),
        RULE_PAGE_LOCKED);
    assert_int_equal(story_void(f, SECRETARY, MONDAY, brought), RULE_PAGE_LOCKED);
    assert_int_equal(story_void(f, HEAD, MONDAY, brought), RULE_PAGE_LOCKED);
    assert_int_equal(bring(f, BORIS, FIRST_QUARTER), 0);
    story_unlock(f, PAGE, QUARTER, JUNE);
    assert_int_equal(bring(f, BORIS, QUARTER), 0);
}

static void a_newcomer_brings_the_quarters_before_he_came(void **state)
{
    struct rules_fixture *f = *state;
    reach_june(f);
    story_sign_off(f, PAGE, QUARTER);
    STORY(f, SECRETARY, 20270115, STORY_PERSON ", " STORY_ENROL, NEWCOMER, NEWCOMER, CLASS);
    assert_int_equal(bring(f, NEWCOMER, QUARTER), 0);
    sign_year(f, PAGE);
    assert_int_equal(bring(f, NEWCOMER, FIRST_QUARTER), RULE_PAGE_LOCKED);
}

static void a_leaving_that_is_dated_back_frees_no_marks(void **state)
{
    struct rules_fixture *f = *state;
    reach_june(f);
    story_sign_off(f, PAGE, QUARTER);
    STORY(f, SECRETARY, TUESDAY, LEAVE, BORIS);
    assert_int_equal(bring(f, BORIS, QUARTER), RULE_PAGE_LOCKED);
    story_sign_off(f, PAGE, QUARTER);
    assert_int_equal(bring(f, BORIS, QUARTER), 0);
}

static void the_signature_of_the_year_binds_the_final_marks_of_its_quarters(void **state)
{
    struct rules_fixture *f = *state;
    reach_june(f);
    const struct rules_event set = STORY(f, TEACHER, JUNE, STORY_FINAL, ANNA, QUARTER, 4);
    sign_year(f, PAGE);
    assert_int_equal(story_try(f, TEACHER, JUNE, STORY_FINAL, BORIS, QUARTER, 4), RULE_PAGE_LOCKED);
    assert_int_equal(story_void(f, TEACHER, JUNE, set), RULE_PAGE_LOCKED);
    STORY(f, TEACHER, JUNE, STORY_FINAL, ANNA, OVERALL, 4);
    story_unlock(f, PAGE, QUARTER, JUNE);
    STORY(f, TEACHER, JUNE, STORY_FINAL, BORIS, QUARTER, 4);
    assert_int_equal(
        story_try(f, TEACHER, JUNE, STORY_FINAL, BORIS, FIRST_QUARTER, 4), RULE_PAGE_LOCKED);
}

static enum rule shorten(struct rules_fixture *f, struct rules_event first_quarter)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ZHURNAL__V1__ROLE__ROLE_DEPUTY, SET_UP_DAY);
    rules_define_period(
        draft, FIRST_QUARTER, ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER, SET_UP_DAY, 20261001);
    rules_replace(draft, &first_quarter, 0);
    return rules_end(f);
}

static void a_closed_year_keeps_its_periods_and_takes_no_marks(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event first_quarter = reach_june(f);
    close_year(f);
    assert_int_equal(shorten(f, first_quarter), RULE_SIGNED_OFF);
    assert_int_equal(bring(f, ANNA, FIRST_QUARTER), RULE_PAGE_LOCKED);
    assert_int_equal(bring(f, ANNA, WHOLE_YEAR), RULE_PAGE_LOCKED);
    STORY(f, SECRETARY, TUESDAY, LEAVE, BORIS);
}

static void no_overall_mark_is_brought(void **state)
{
    reach_june(*state);
    assert_int_equal(bring(*state, ANNA, OVERALL), RULE_OVERALL_NOT_BROUGHT);
    assert_int_equal(bring(*state, ANNA, WHOLE_YEAR), 0);
}

static void the_head_and_deputies_void_brought_marks(void **state)
{
    struct rules_fixture *f = *state;
    reach_june(f);
    STORY(f, HEAD, SET_UP_DAY, "{'journal_started': {}}");
    for (uint64_t person = HEAD; person <= DEPUTY; person++) {
        const struct rules_event brought =
            STORY(f, SECRETARY, MONDAY, "{" BROUGHT "}", ANNA, QUARTER, 3);
        assert_int_equal(story_void(f, TEACHER, MONDAY, brought), RULE_ROLE_MAY_NOT);
        assert_int_equal(
            story_try(f, person, MONDAY, "{'entry_voided': {'ref': %s}}", story_ref(brought)),
            RULE_REASON_MISSING);
        assert_int_equal(story_void(f, person, MONDAY, brought), 0);
    }
    assert_string_equal(story_page(f, PAGE, 0), "41:; 42:; 43:;");
}

/* Nobody could correct the mark afterwards, and it would still count. */
static void a_page_with_a_final_mark_is_not_voided(void **state)
{
    static const char *const pages[] = {
        OWN_PAGE, "{'page_opened': {'page': 139, 'class_id': 110, 'subject': 129, 'year': 100}}"};
    struct rules_fixture *f = *state;
    reach_june(f);
    STORY(f, DEPUTY, TUESDAY,
        "{'subject_defined': {'subject': 129, 'name': 'Труд', 'scale': 1, 'marked': true}}");
    for (size_t i = 0; i < sizeof pages / sizeof *pages; i++) {
        const struct rules_event page = STORY(f, DEPUTY, TUESDAY, "%s", pages[i]);
        struct rules_event assignment = STORY(f, DEPUTY, TUESDAY, OWN_TEACHER, TEACHER);
        const struct rules_event mark = STORY(f, TEACHER, JUNE, OWN_FINAL);
        assert_int_equal(story_void(f, DEPUTY, TUESDAY, assignment), 0);
        assert_int_equal(story_void(f, DEPUTY, TUESDAY, page), RULE_REFERRED_TO);
        assignment = STORY(f, DEPUTY, TUESDAY, OWN_TEACHER, TEACHER);
        assert_int_equal(story_void(f, TEACHER, JUNE, mark), 0);
        assert_int_equal(story_void(f, DEPUTY, TUESDAY, assignment), 0);
        assert_int_equal(story_void(f, DEPUTY, TUESDAY, page), 0);
    }
}

static void level_11_voids_a_page_with_a_final_mark(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    reach_june(f);
    const struct rules_event page = STORY(f, DEPUTY, TUESDAY, OWN_PAGE);
    const struct rules_event assignment = STORY(f, DEPUTY, TUESDAY, OWN_TEACHER, TEACHER);
    STORY(f, TEACHER, JUNE, OWN_FINAL);
    assert_int_equal(story_void(f, DEPUTY, TUESDAY, assignment), 0);
    assert_int_equal(story_void(f, DEPUTY, TUESDAY, page), 0);
}

static void a_leaving_stays_while_a_return_follows(void **state)
{
    struct rules_fixture *f = *state;
    reach_june(f);
    const struct rules_event left = STORY(f, SECRETARY, TUESDAY, LEAVE, BORIS);
    const struct rules_event back = STORY(f, SECRETARY, 20270115, STORY_ENROL, BORIS, CLASS);
    const struct rules_event corrected = STORY(f, SECRETARY, TUESDAY,
        "{'replaces': %s, 'pupil_left': {'pupil': 42, 'class_id': 110, 'order_number': '7'}}",
        story_ref(left));
    assert_int_equal(story_void(f, SECRETARY, TUESDAY, corrected), RULE_REFERRED_TO);
    assert_int_equal(story_void(f, SECRETARY, 20270115, back), 0);
    assert_int_equal(story_void(f, SECRETARY, TUESDAY, corrected), 0);
}

static void level_11_voids_a_leaving_before_a_return(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    reach_june(f);
    const struct rules_event left = STORY(f, SECRETARY, TUESDAY, LEAVE, BORIS);
    STORY(f, SECRETARY, 20270115, STORY_ENROL, BORIS, CLASS);
    assert_int_equal(story_void(f, SECRETARY, TUESDAY, left), 0);
}

static void level_11_keeps_its_verdicts(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    const struct rules_event first_quarter = reach_june(f);
    sign_year(f, PAGE);
    STORY(f, TEACHER, JUNE, STORY_FINAL, BORIS, QUARTER, 4);
    close_year(f);
    assert_int_equal(shorten(f, first_quarter), 0);
    const struct rules_event brought =
        STORY(f, SECRETARY, MONDAY, "{" BROUGHT "}", ANNA, OVERALL, 3);
    assert_int_equal(story_void(f, HEAD, MONDAY, brought), RULE_ROLE_MAY_NOT);
    assert_int_equal(story_void(f, SECRETARY, MONDAY, brought), 0);
}

/* ---- the register ---- */

static const char *read_register(struct rules_fixture *f)
{
    const struct report_call call = {
        .name = "corrections", .arguments = {{"from", SET_UP_DAY}, {"to", JUNE}}};
    return strchr(report_run(f, &call), '\n') + 1;
}

static void a_late_order_stays_in_the_register_after_its_void(void **state)
{
    struct rules_fixture *f = *state;
    reach_june(f);
    STORY(f, SECRETARY, MONDAY, LEAVE, VERA);
    story_sign_off(f, PAGE, QUARTER);
    STORY(f, SECRETARY, 20270115, LEAVE, ANNA);
    assert_string_equal(read_register(f), "");
    const struct rules_event moved = STORY(f, SECRETARY, TUESDAY,
        "{'pupil_moved': {'pupil': 42, 'from_class': 110, 'to_class': 111}}");
    assert_int_equal(story_void(f, DEPUTY, TUESDAY, moved), 0);
    assert_string_equal(read_register(f),
        "10.06.2027 10:00 | перевод |  | Бакаев |  | из 5А в 5Б с 24.11.2026 | Иванова |  |  | 5А "
        "| "
        "все предметы | да\n"
        "10.06.2027 10:00 | перевод |  | Бакаев |  | из 5А в 5Б с 24.11.2026 | Иванова |  |  | 5Б "
        "| "
        "все предметы | да\n"
        "10.06.2027 10:00 | перевод |  | Бакаев | из 5А в 5Б с 24.11.2026 | снято | Юсупова | "
        "описка | "
        "исправил не автор | 5А | все предметы | да\n"
        "10.06.2027 10:00 | перевод |  | Бакаев | из 5А в 5Б с 24.11.2026 | снято | Юсупова | "
        "описка | "
        "исправил не автор | 5Б | все предметы | да\n");
}

static void the_register_has_brought_marks_of_an_old_log(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    reach_june(f);
    assert_int_equal(bring(f, BORIS, QUARTER), 0);
    story_sign_off(f, PAGE, QUARTER);
    assert_int_equal(bring(f, ANNA, FIRST_QUARTER), 0);
    assert_int_equal(bring(f, ANNA, QUARTER), 0);
    assert_string_equal(read_register(f),
        "10.06.2027 10:00 | отметки из другой школы |  | Алиева |  | II четверть: 5 4 | Иванова | "
        " |  | 5А | Математика | да\n");
}

static void the_register_has_a_mark_that_an_unlock_let_in(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    reach_june(f);
    story_sign_off(f, PAGE, QUARTER);
    STORY(f, TEACHER, JUNE, STORY_FINAL, ANNA, FIRST_QUARTER, 4);
    story_unlock(f, PAGE, QUARTER, JUNE);
    STORY(f, TEACHER, MONDAY, STORY_MARK, ANNA, LESSON, 5);
    assert_string_equal(read_register(f),
        "10.06.2027 10:00 | отметка | 23.11.2026 | Алиева |  | 5 | Магомадов |  |  | 5А | "
        "Математика | да\n");
}

static void the_register_follows_a_pupil_whom_a_late_order_took_off_the_page(void **state)
{
    struct rules_fixture *f = *state;
    reach_june(f);
    story_sign_off(f, PAGE, QUARTER);
    STORY(f, SECRETARY, TUESDAY, LEAVE, BORIS);
    STORY(f, DEPUTY, TUESDAY, OWN_PLAN ", " OWN_PAGE, TUESDAY);
    STORY(f, DEPUTY, TUESDAY, OWN_TEACHER, TEACHER);
    assert_int_equal(story_try(f, TEACHER, JUNE, OWN_FINAL), RULE_PAGE_LOCKED);
    story_unlock(f, PAGE, QUARTER, JUNE);
    assert_int_equal(bring(f, BORIS, QUARTER), 0);
    STORY(f, TEACHER, JUNE, OWN_FINAL);
    story_sign_off(f, PAGE, QUARTER);
    assert_int_equal(bring(f, BORIS, QUARTER), 0);
    const char *rows = read_register(f) - 1;
    assert_int_equal(report_count(rows, "отметки из другой школы |  | Бакаев"), 1);
    assert_int_equal(report_count(rows, "итоговая отметка | "), 1);
    assert_int_equal(report_count(rows, " | да"), 4);
}

static void the_register_names_the_class_of_the_days_that_have_changed(void **state)
{
    struct rules_fixture *f = *state;
    reach_june(f);
    story_sign_off(f, PAGE, QUARTER);
    STORY(f, SECRETARY, 20270115,
        "{'pupil_moved': {'pupil': 41, 'from_class': 110, 'to_class': 111}}");
    story_unlock(f, PAGE, QUARTER, JUNE);
    STORY(f, SECRETARY, JUNE, "{" BROUGHT "}", ANNA, QUARTER, 3);
    STORY(f, DEPUTY, JUNE, OWN_PLAN, TUESDAY);
    assert_int_equal(report_count(read_register(f) - 1, "5А | Математика | да"), 2);
}

static void home_schooling_after_the_signed_period_is_not_in_the_register(void **state)
{
    struct rules_fixture *f = *state;
    reach_june(f);
    story_sign_off(f, PAGE, QUARTER);
    STORY(f, DEPUTY, 20270115, OWN_PLAN ", " OWN_PAGE, 20270115);
    assert_string_equal(read_register(f), "");
}

/* The page is printed with the days of the plan. */
static void a_signed_own_page_changes_with_the_days_of_its_plan(void **state)
{
    struct rules_fixture *f = *state;
    reach_june(f);
    const struct rules_event plan = STORY(f, DEPUTY, TUESDAY, OWN_PLAN ", " OWN_PAGE, MONDAY);
    story_sign_off(f, 139, QUARTER);
    STORY(f, DEPUTY, TUESDAY, OWN_PLAN, TUESDAY);
    assert_string_equal(read_register(f), "");
    assert_int_equal(story_void(f, DEPUTY, TUESDAY, plan), 0);
    assert_int_equal(report_count(read_register(f) - 1, "с 23.11.2026 | снято"), 1);
}

static void the_register_has_a_final_mark_that_is_brought_in_place_of_the_teachers(void **state)
{
#define BROUGHT_FINAL                                                                            \
    "{'marks_brought': {'pupil': %d, 'subject': 120, 'period': %d, 'final_mark': {'mark_kind': " \
    "1, 'number': 5}}}"
    struct rules_fixture *f = *state;
    reach_june(f);
    STORY(f, SECRETARY, 20270115, STORY_PERSON ", " STORY_ENROL, NEWCOMER, NEWCOMER, CLASS);
    STORY(f, SECRETARY, 20270115, BROUGHT_FINAL, NEWCOMER, QUARTER);
    STORY(f, SECRETARY, MONDAY, BROUGHT_FINAL, ANNA, QUARTER);
    assert_string_equal(read_register(f),
        "10.06.2027 10:00 | отметки из другой школы |  | Алиева |  | II четверть: (итоговая 5) | "
        "Иванова |  |  | 5А | Математика | \n");
}

static void the_register_has_a_change_of_the_councils_decision(void **state)
{
#define DECIDED "'year_decided': {'pupil': 41, 'year': 100, 'decision': %d, 'protocol_number': '7'}"
    struct rules_fixture *f = *state;
    reach_june(f);
    close_year(f);
    const struct rules_event decided = STORY(f, DEPUTY, 20270526, "{" DECIDED "}", 1);
    assert_string_equal(read_register(f), "");
    STORY(f, DEPUTY, 20270526, "{'replaces': %s, " DECIDED "}", story_ref(decided), 3);
    assert_int_equal(
        report_count(read_register(f) - 1, "решение педсовета |  | Алиева | переведён | оставлен"),
        1);
}

/* The corrected year has none of the quarter's days, so no pupil's days are compared. */
static void the_register_has_an_order_that_only_hides_an_absence(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(10, 0));
    STORY(f, TEACHER, MONDAY,
        STORY_LESSON
        ", {'attendance_taken': {'lesson': %d, 'exceptions': [{'pupil': 41, 'code': 1}]}}",
        LESSON, PAGE, 1, LESSON);
    reach_june(f);
    story_sign_off(f, PAGE, QUARTER);
    STORY(f, DEPUTY, SET_UP_DAY,
        "{'replaces': %s, 'correction_reason': 1, 'school_year_opened': {'year': 100, "
        "'first_day': 20270111, 'last_day': 20270531, 'week_days': 5}}",
        story_ref(f->year_opened));
    assert_null(strstr(read_register(f), "Алиева"));
    STORY(f, DEPUTY, MONDAY, OWN_PLAN, MONDAY);
    assert_non_null(strstr(read_register(f), "Алиева"));
}

#define CASE(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)
#define OLD_CASE(name) \
    cmocka_unit_test_setup_teardown(name, rules_set_up_at_level_4, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(marks_are_not_brought_into_a_signed_result),
        CASE(the_register_has_an_order_that_only_hides_an_absence),
        CASE(a_newcomer_brings_the_quarters_before_he_came),
        CASE(a_leaving_that_is_dated_back_frees_no_marks),
        CASE(the_signature_of_the_year_binds_the_final_marks_of_its_quarters),
        CASE(a_closed_year_keeps_its_periods_and_takes_no_marks),
        CASE(no_overall_mark_is_brought),
        CASE(the_head_and_deputies_void_brought_marks),
        CASE(a_page_with_a_final_mark_is_not_voided),
        OLD_CASE(level_11_voids_a_page_with_a_final_mark),
        CASE(a_leaving_stays_while_a_return_follows),
        OLD_CASE(level_11_voids_a_leaving_before_a_return),
        OLD_CASE(level_11_keeps_its_verdicts),
        CASE(a_late_order_stays_in_the_register_after_its_void),
        OLD_CASE(the_register_has_brought_marks_of_an_old_log),
        CASE(the_register_has_a_mark_that_an_unlock_let_in),
        CASE(the_register_follows_a_pupil_whom_a_late_order_took_off_the_page),
        CASE(the_register_names_the_class_of_the_days_that_have_changed),
        CASE(home_schooling_after_the_signed_period_is_not_in_the_register),
        CASE(a_signed_own_page_changes_with_the_days_of_its_plan),
        CASE(the_register_has_a_final_mark_that_is_brought_in_place_of_the_teachers),
        CASE(the_register_has_a_change_of_the_councils_decision),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
