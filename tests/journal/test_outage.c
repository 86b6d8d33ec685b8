/* After an outage: the report that finds its days, and pages after the extension. */
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#include <string.h>

static Zhurnal__V1__DeadlineExtended *begin_extension(
    struct rules_fixture *f, uint32_t day, uint32_t due_day)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), day);
    Zhurnal__V1__DeadlineExtended *extended =
        DRAFT_ADD(draft, deadline_extended, DEADLINE_EXTENDED);
    extended->from_day = extended->to_day = day;
    extended->due_day = due_day;
    extended->reason_part =
        draft_part(draft, DEPUTY, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Не было связи");
    return extended;
}

static struct school_draft *begin_teacher(struct rules_fixture *f)
{
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
}

static const Zhurnal__V1__GetPageResponse *read_page(struct rules_fixture *f, uint64_t as_of)
{
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.page = PAGE;
    request.as_of_index = as_of;
    return views_read_as(f, TEACHER, 0, VIEWS_CALL(get_page, reads_get_page), &request);
}

/* How many events the page does not show as late any more. Its late marks keep the verdict. */
static int extended_on_page(struct rules_fixture *f, uint64_t as_of)
{
    const Zhurnal__V1__PageLesson *lesson = read_page(f, as_of)->lessons[0];
    int count = lesson->extended_later + lesson->attendance_extended_later;
    int late = 0;
    for (size_t i = 0; i < lesson->n_marks; i++) {
        count += lesson->marks[i]->extended_later;
        late += lesson->marks[i]->timeliness == ZHURNAL__V1__TIMELINESS__TIMELINESS_LATE;
    }
    assert_int_equal(late, 2);
    return count;
}

/* A mark and the roll call come before 12:00 of the next day. Another mark comes in the last moment
 * that the extensions allow, and a third one just after it. */
static void a_page_and_the_report_count_the_same_as_extended(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "timeliness", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    const struct {
        uint32_t day;
        int extended;
        uint64_t page, teacher;
        const char *row;
    } cases[] = {{TUESDAY, 0, OTHER_PAGE, 0, "| 5 | 1 | 2 | 0 | 0 | 2 |"},
        {TUESDAY, 0, 0, OTHER_TEACHER, "| 5 | 1 | 2 | 0 | 0 | 2 |"},
        {WEDNESDAY, 0, 0, 0, "| 5 | 1 | 2 | 0 | 0 | 2 |"},
        {TUESDAY, 1, PAGE, TEACHER, "| 5 | 1 | 2 | 1 | 0 | 1 |"},
        {MONDAY, 3, 0, 0, "| 5 | 1 | 0 | 3 | 0 | 1 |"}};
    struct rules_event last = {0};
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct school_draft *draft = begin_teacher(f);
    rules_add_mark(draft, ANNA, 5);
    views_call_roll(draft, 0);
    assert_int_equal(rules_end_at(f, TUESDAY, AT(9, 0)), 0);
    rules_add_mark(begin_teacher(f), VERA, 3);
    assert_int_equal(rules_end_at(f, WEDNESDAY, AT(24, 0) - 1), 0);
    rules_add_mark(begin_teacher(f), BORIS, 4);
    assert_int_equal(rules_end_at(f, WEDNESDAY + 1, 0), 0);
    const uint64_t before = read_page(f, 0)->index;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        Zhurnal__V1__DeadlineExtended *extended = begin_extension(f, cases[i].day, WEDNESDAY);
        extended->page = cases[i].page;
        extended->teacher = cases[i].teacher;
        assert_int_equal(rules_end(f), 0);
        last = rules_event(f, 1);
        assert_int_equal(report_count(report_run(f, &call), cases[i].row), 1);
        assert_int_equal(extended_on_page(f, 0), cases[i].extended);
    }
    assert_int_equal(extended_on_page(f, before), 0);
    rules_void(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), &last,
        ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(extended_on_page(f, 0), 1);
}

/* Only the mark for an answer is due on the lesson's own day, which the extension covers. */
static void a_mark_is_extended_by_the_kind_that_its_work_had_then(void **state)
{
    enum { WORK = 1100 };
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "timeliness", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    const struct rules_event test = STORY(f, TEACHER, MONDAY,
        "{'work_set': {'work': %d, 'lesson': %d, 'work_kind': 'WORK_KIND_TEST'}}", WORK, LESSON);
    STORY(f, TEACHER, MONDAY,
        "{'work_set': {'work': %d, 'lesson': %d, 'work_kind': 'WORK_KIND_ANSWER'}, 'replaces': %s}",
        WORK, LESSON, story_ref(test));
    rules_wait_until(f, TUESDAY, AT(9, 0));
    STORY(f, TEACHER, MONDAY,
        "{'mark_set': {'pupil': %d, 'work': %d, 'mark': {'mark_kind': 1, 'number': 5}}}", ANNA,
        WORK);
    begin_extension(f, MONDAY, WEDNESDAY);
    assert_int_equal(rules_end(f), 0);
    const Zhurnal__V1__PageMark *mark = read_page(f, 0)->lessons[0]->marks[0];
    assert_int_equal(mark->timeliness, ZHURNAL__V1__TIMELINESS__TIMELINESS_GRACE);
    assert_true(mark->extended_later);
    assert_string_equal(strchr(report_run(f, &call), '\n') + 1,
        "Магомадов | 3 | 2 | 0 | 1 | 0 | 0 | 0,00 | 0 | 0\n");
}

/* Nothing is recorded on the two Mondays after the first lesson. One lesson arrives afterwards. */
static void days_without_a_recorded_lesson_are_listed_with_their_extension(void **state)
{
    enum { SECOND = 20261130, THIRD = 20261207, FOURTH = 20261214 };
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "silent_days", .arguments = {{"from", SET_UP_DAY}, {"to", FOURTH}}};
    report_set_timetable(f, PAGE, SET_UP_DAY, 2);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_hold_lesson(f, LESSON + 1, FOURTH, 1);
    rules_hold_lesson(f, LESSON + 2, SECOND, 1);
    begin_extension(f, THIRD, FOURTH);
    assert_int_equal(rules_end(f), 0);
    assert_string_equal(strchr(report_run(f, &call), '\n') + 1,
        "30.11.2026 | 2 | 1 | 07.12.2026 | \n07.12.2026 | 2 | 0 | 14.12.2026 | 14.12.2026\n");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_page_and_the_report_count_the_same_as_extended),
        TEST(a_mark_is_extended_by_the_kind_that_its_work_had_then),
        TEST(days_without_a_recorded_lesson_are_listed_with_their_extension),
    };
    return cmocka_run_group_tests_name("journal/outage", tests, NULL, NULL);
}
