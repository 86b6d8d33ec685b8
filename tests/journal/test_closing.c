/* A school is closed, and reopened. */
#include "base/civil_day.h"
#include "tests/lib/random.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/cluster.pb-c.h>

#define TIMELINESS(name) ZHURNAL__V1__TIMELINESS__TIMELINESS_##name

enum { NEXT_MONDAY = 20261130, THURSDAY_AFTER = 20261203, FRIDAY_AFTER = 20261204 };

static enum rule close_for(struct rules_fixture *f, uint32_t day, const char *reason)
{
    struct school_draft *draft = ledger_begin(&f->ledger, day);
    Zhurnal__V1__SchoolClosed *closed = DRAFT_ADD(draft, school_closed, SCHOOL_CLOSED);
    closed->reason = draft_text(draft, reason);
    return rules_end_as(f, &ledger_founder);
}

static enum rule close_on(struct rules_fixture *f, uint32_t day)
{
    return close_for(f, day, "Приказ № 41");
}

static enum rule reopen(struct rules_fixture *f)
{
    (void)DRAFT_ADD(ledger_begin(&f->ledger, MONDAY), school_reopened, SCHOOL_REOPENED);
    return rules_end_as(f, &ledger_founder);
}

static enum rule hold(struct rules_fixture *f, uint32_t day, int slot)
{
    static int lesson = LESSON + 1;
    return story_try(f, TEACHER, day, STORY_LESSON, lesson++, PAGE, slot);
}

static enum rule move(struct rules_fixture *f, uint32_t day, uint32_t to_day)
{
    return story_try(f, DEPUTY, day,
        "{'lesson_moved': {'page': %d, 'slot': 1, 'to_day': %u, 'to_slot': 5}}", PAGE, to_day);
}

static const Zhurnal__V1__GetTimetableResponse *timetable(struct rules_fixture *f)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_CLASS_ID;
    request.class_id = CLASS;
    request.from_day = MONDAY;
    request.to_day = FRIDAY_AFTER;
    return views_read_as(f, HEAD, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
}

/* How many lessons of this date the report names. */
static unsigned missing_on(struct rules_fixture *f, const char *date)
{
    const struct report_call gaps = {
        .name = "gaps", .arguments = {{"from", MONDAY}, {"to", FRIDAY_AFTER}}};
    return report_count(report_run(f, &gaps), date);
}

static bool is_anybody_late(struct rules_fixture *f, uint32_t day)
{
    const struct report_call call = {
        .name = "timeliness", .arguments = {{"from", day}, {"to", day}}};
    return report_count(report_run(f, &call), "Магомадов") > 0;
}

static void the_day_of_closing_is_the_last_one_with_lessons(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(8, 0));
    assert_int_equal(close_on(f, MONDAY), 0);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    const struct rules_event mark = STORY(f, TEACHER, MONDAY, STORY_MARK, ANNA, LESSON, 4);

    rules_wait_until(f, TUESDAY, AT(9, 0));
    assert_int_equal(hold(f, TUESDAY, 1), RULE_SCHOOL_CLOSED);
    assert_int_equal(story_try(f, TEACHER, TUESDAY, STORY_MARK, VERA, LESSON, 5), RULE_OTHER_DAY);
    assert_int_equal(hold(f, MONDAY, 2), 0);
    STORY(f, TEACHER, MONDAY, STORY_MARK, BORIS, LESSON, 5);
    STORY(f, TEACHER, TUESDAY, STORY_FINAL, BORIS, QUARTER, 5);
    assert_string_equal(story_diary(f, GUARDIAN, ANNA), " 4 = 400");
    assert_int_equal(story_void(f, TEACHER, MONDAY, mark), 0);
}

static void a_closing_needs_a_day_and_a_reason_and_hides_no_lesson(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, WEDNESDAY, AT(9, 0));
    assert_int_equal(reopen(f), RULE_NOTHING_TO_END);
    assert_int_equal(close_on(f, 0), RULE_DAY_MISSING);
    assert_int_equal(close_for(f, MONDAY, ""), RULE_VALUE_MISSING);
    const struct rules_event held = STORY(f, TEACHER, TUESDAY, STORY_LESSON, LESSON, PAGE, 1);
    assert_int_equal(close_on(f, MONDAY), RULE_LATER_LESSONS);
    assert_int_equal(close_on(f, 20251231), RULE_LATER_LESSONS);
    assert_int_equal(story_void(f, TEACHER, TUESDAY, held), 0);
    assert_int_equal(close_on(f, MONDAY), 0);
    assert_int_equal(story_void(f, HEAD, MONDAY, rules_event(f, 1)), RULE_NOT_VOIDED);
}

static void texts_of_a_closed_school_are_erased(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, TUESDAY, AT(9, 0));
    assert_int_equal(close_on(f, MONDAY), 0);
    const struct rules_event block = STORY(f, HEAD, TUESDAY,
        "{'texts_blocked': {'person': 41, 'categories': [%d], 'reason': %d}}",
        ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_NOTE,
        ZHURNAL__V1__ERASURE_REASON__ERASURE_REASON_WITHDRAWN);
    rules_wait_until(f, FRIDAY_AFTER, AT(9, 0));
    STORY(f, HEAD, FRIDAY_AFTER, "{'texts_erased': {'blocked': %s, 'act_number': '1'}}",
        story_ref(block));
}

static void copied_lessons_count_too(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, NEXT_MONDAY, AT(9, 0));
    STORY(f, HEAD, NEXT_MONDAY, "{'journal_started': {}}");
    STORY(f, SECRETARY, TUESDAY, STORY_LESSON, LESSON, PAGE, 1);
    assert_int_equal(close_on(f, MONDAY), RULE_LATER_LESSONS);
    assert_int_equal(close_on(f, TUESDAY), 0);
    assert_int_equal(
        story_try(f, SECRETARY, WEDNESDAY, STORY_LESSON, LESSON + 1, PAGE, 1), RULE_SCHOOL_CLOSED);
}

static void no_lesson_is_moved_behind_the_closing(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 1);
    rules_wait_until(f, MONDAY, AT(7, 0));
    assert_int_equal(move(f, NEXT_MONDAY, THURSDAY_AFTER), 0);
    assert_int_equal(timetable(f)->n_lessons, 3);
    assert_int_equal(close_on(f, TUESDAY), 0);
    assert_int_equal(timetable(f)->n_lessons, 1);
    assert_int_equal(move(f, MONDAY, WEDNESDAY), RULE_SCHOOL_CLOSED);
    assert_int_equal(move(f, MONDAY, TUESDAY), 0);
}

static size_t hours_in_diary(struct rules_fixture *f, uint32_t day)
{
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = ANNA;
    request.from_day = request.to_day = day;
    request.with_hours = true;
    const Zhurnal__V1__GetDiaryResponse *diary =
        views_read_as(f, GUARDIAN, 0, VIEWS_CALL(get_diary, reads_get_diary), &request);
    return diary->n_hours;
}

static void later_lessons_are_missed_only_after_a_reopening(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 2);
    rules_wait_until(f, THURSDAY_AFTER, AT(9, 0));
    STORY(f, GUARDIAN, MONDAY, "{'diary_acknowledged': {'pupil': 41}}");
    assert_int_equal(missing_on(f, "30.11.2026"), 2);
    assert_true(is_anybody_late(f, NEXT_MONDAY));
    assert_int_equal(hours_in_diary(f, NEXT_MONDAY), 2);

    assert_int_equal(close_on(f, MONDAY), 0);
    assert_int_equal(timetable(f)->n_lessons, 2);
    assert_int_equal(missing_on(f, "23.11.2026"), 2);
    assert_int_equal(missing_on(f, "30.11.2026"), 0);
    assert_false(is_anybody_late(f, NEXT_MONDAY));
    assert_int_equal(hours_in_diary(f, MONDAY), 2);
    assert_int_equal(hours_in_diary(f, NEXT_MONDAY), 0);
    report_check_export(f);

    assert_int_equal(reopen(f), 0);
    assert_int_equal(missing_on(f, "30.11.2026"), 2);
    assert_int_equal(hours_in_diary(f, NEXT_MONDAY), 2);
    report_check_export(f);
}

static void nobody_is_late_for_days_that_were_closed(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 1);
    rules_wait_until(f, MONDAY, AT(9, 0));
    assert_int_equal(close_on(f, MONDAY), 0);
    rules_wait_until(f, THURSDAY_AFTER, AT(9, 0));
    assert_int_equal(reopen(f), 0);
    assert_false(is_anybody_late(f, NEXT_MONDAY));
    const int64_t due_at_ms = timetable(f)->lessons[1]->due_at_ms;

    rules_wait_until(f, FRIDAY_AFTER, AT(11, 59));
    assert_int_equal(hold(f, NEXT_MONDAY, 1), 0);
    assert_int_equal(f->verdict.events[0].timeliness, TIMELINESS(EXTENDED));
    assert_int_equal(f->verdict.events[0].due_at_ms, due_at_ms);
    assert_int_equal(hold(f, MONDAY, 1), 0);
    assert_int_equal(f->verdict.events[0].timeliness, TIMELINESS(LATE));
    rules_wait_until(f, FRIDAY_AFTER, AT(12, 0));
    assert_int_equal(hold(f, NEXT_MONDAY, 2), 0);
    assert_int_equal(f->verdict.events[0].timeliness, TIMELINESS(LATE));
}

static const Zhurnal__V1__ListedSchool *listed_at(struct rules_fixture *f, uint32_t day, int64_t ms)
{
    const Zhurnal__V1__ListSchoolsRequest request = ZHURNAL__V1__LIST_SCHOOLS_REQUEST__INIT;
    const struct ledger_call call = {&ledger_operator, reads_list_schools, &request.base,
        &zhurnal__v1__list_schools_response__descriptor};
    const ProtobufCMessage *reply;
    struct error err;
    rules_wait_until(f, day, ms);
    STORY(f, GUARDIAN, MONDAY, "{'diary_acknowledged': {'pupil': 41}}");
    assert_int_equal(ledger_read(&f->ledger, &f->journal, &call, &f->arena, &reply, &err), 0);
    const Zhurnal__V1__ListSchoolsResponse *all = (const void *)reply;
    assert_int_equal(all->n_schools, 1);
    return all->schools[0];
}

static void the_list_says_closed_from_midnight_of_the_school(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__GetSchoolRequest request = ZHURNAL__V1__GET_SCHOOL_REQUEST__INIT;
    assert_int_equal(close_on(f, TUESDAY), 0);
    const Zhurnal__V1__GetSchoolResponse *about =
        views_read_as(f, GUARDIAN, 0, VIEWS_CALL(get_school, reads_get_school), &request);
    assert_int_equal(about->closed_day, TUESDAY);
    const Zhurnal__V1__ListedSchool *school = listed_at(f, MONDAY, AT(23, 59));
    assert_false(school->closed);
    assert_int_equal(school->closed_day, TUESDAY);
    assert_string_equal(school->closed_reason, "Приказ № 41");
    school = listed_at(f, TUESDAY, AT(0, 0));
    assert_true(school->closed);
    assert_int_equal(school->today, TUESDAY);
    assert_int_equal(reopen(f), 0);
    school = listed_at(f, TUESDAY, AT(0, 1));
    assert_false(school->closed);
    assert_int_equal(school->closed_day, 0);
}

/* Whatever the order is, no lesson stands after the closing that holds. */
static void random_closings_and_lessons_agree_with_a_model(void **state)
{
    enum { STEPS = 600, STEPS_A_DAY = 10, NEAR = 7 };
    struct rules_fixture *f = *state;
    struct random_stream random = {43};
    uint32_t closed_day = 0, last_held = 0;
    unsigned late_lessons = 0, early_closings = 0;
    for (int step = 0; step < STEPS; step++) {
        const int64_t today = civil_day_number(MONDAY) + step / STEPS_A_DAY;
        const int64_t back = random_below(&random, NEAR);
        const unsigned choice = random_below(&random, 8);
        const uint32_t day = civil_day_of_number(today - back + (choice < 2 ? NEAR / 2 : 0));
        rules_wait_until(f, civil_day_of_number(today), AT(9, step % STEPS_A_DAY));
        if (choice < 2) {
            assert_int_equal(close_on(f, day), last_held > day ? RULE_LATER_LESSONS : 0);
            early_closings += last_held > day;
            closed_day = last_held > day ? closed_day : day;
        } else if (choice == 2) {
            assert_int_equal(reopen(f), closed_day == 0 ? RULE_NOTHING_TO_END : 0);
            closed_day = 0;
        } else {
            const bool is_late = closed_day != 0 && day > closed_day;
            assert_int_equal(
                hold(f, day, 1 + step % (NEAR * STEPS_A_DAY)), is_late ? RULE_SCHOOL_CLOSED : 0);
            late_lessons += is_late;
            last_held = !is_late && day > last_held ? day : last_held;
        }
    }
    assert_true(late_lessons > 0 && early_closings > 0);
}

static void level_10_knows_no_closing(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR - 1);
    rules_wait_until(f, TUESDAY, AT(9, 0));
    assert_int_equal(close_on(f, TUESDAY), RULE_KIND_UNKNOWN);
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    assert_int_equal(close_on(f, TUESDAY), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_day_of_closing_is_the_last_one_with_lessons),
        TEST(a_closing_needs_a_day_and_a_reason_and_hides_no_lesson),
        TEST(texts_of_a_closed_school_are_erased),
        TEST(copied_lessons_count_too),
        TEST(no_lesson_is_moved_behind_the_closing),
        TEST(later_lessons_are_missed_only_after_a_reopening),
        TEST(nobody_is_late_for_days_that_were_closed),
        TEST(the_list_says_closed_from_midnight_of_the_school),
        TEST(random_closings_and_lessons_agree_with_a_model),
        cmocka_unit_test_setup_teardown(
            level_10_knows_no_closing, rules_set_up_at_level_4, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
