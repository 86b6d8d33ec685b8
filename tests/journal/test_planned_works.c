/* Planned works: their rule, the answers that show them, and the homework of older levels. */
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <string.h>

/* The pages have lessons on Mondays. */
enum { SECOND = 20261130, THIRD = 20261207, FOURTH = 20261214, LAST = 20261230 };

#define WORK     "'work_planned': {'page': %d, 'due_day': %d, 'work_kind': 2, 'title': 'Дроби'}"
#define PLAN     "{" WORK "}"
#define MOVE     "{'replaces': %s, " WORK "}"
#define HOMEWORK "{'homework_set': {'lesson': 1000, 'due_day': %d, 'text': '%s'}}"
#define LESSON_MOVED \
    "{'lesson_moved': {'page': 130, 'slot': 1, 'to_day': %d, 'to_slot': 1, 'reason_part': 1}}"

/* Page, day and slot, kind and title of each. Valid until the next call. */
static const char *text_of(Zhurnal__V1__PlannedWork **works, size_t count)
{
    static char text[512];
    text[0] = '\0';
    for (size_t i = 0; i < count; i++) {
        const size_t used = strlen(text);
        (void)snprintf(text + used, sizeof text - used, "%d %u/%u %d%s;", (int)works[i]->page,
            works[i]->day, works[i]->slot, (int)works[i]->work_kind, works[i]->title);
    }
    return text;
}

static const Zhurnal__V1__GetDiaryResponse *diary(
    struct rules_fixture *f, uint32_t from, uint32_t to)
{
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = ANNA;
    request.from_day = from;
    request.to_day = to;
    request.with_hours = true;
    return views_read_as(f, GUARDIAN, 0, VIEWS_CALL(get_diary, reads_get_diary), &request);
}

/* The page and the diary must say the same. */
static void expect_works(struct rules_fixture *f, uint32_t from, uint32_t to, const char *wanted)
{
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.page = PAGE;
    request.from_day = from;
    request.to_day = to;
    const Zhurnal__V1__GetPageResponse *page =
        views_read_as(f, TEACHER, 0, VIEWS_CALL(get_page, reads_get_page), &request);
    assert_string_equal(text_of(page->planned_works, page->n_planned_works), wanted);
    const Zhurnal__V1__GetDiaryResponse *days = diary(f, from, to);
    assert_string_equal(text_of(days->planned_works, days->n_planned_works), wanted);
}

/* The family awaits homework exactly while the teacher is reminded of it. */
static void expect_awaited(struct rules_fixture *f, bool is_awaited)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.from_day = request.to_day = MONDAY;
    request.with_gaps = true;
    const Zhurnal__V1__GetTimetableResponse *week =
        views_read_as(f, TEACHER, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
    bool has_gap = false;
    for (size_t i = 0; i < week->lessons[0]->n_gaps; i++) {
        has_gap |= week->lessons[0]->gaps[i]->gap_kind == ZHURNAL__V1__GAP_KIND__GAP_KIND_HOMEWORK;
    }
    assert_int_equal(has_gap, is_awaited);
    assert_int_equal(diary(f, SECOND, SECOND)->hours[0]->homework_awaited, is_awaited);
}

static const char *schedule(struct rules_fixture *f)
{
    const struct report_call call = {.name = "tests", .arguments = {{"period", QUARTER}}};
    return report_run(f, &call);
}

static struct rules_fixture *after_monday(void **state)
{
    report_set_timetable(*state, PAGE, SET_UP_DAY, 1);
    rules_hold_lesson(*state, LESSON, MONDAY, 1);
    return *state;
}

static void a_work_is_moved_and_cancelled_without_limit_or_reason(void **state)
{
    struct rules_fixture *f = after_monday(state);
    const struct report_call corrections = {
        .name = "corrections", .arguments = {{"from", MONDAY}, {"to", LAST}}};
    const struct rules_event first = STORY(f, TEACHER, MONDAY, PLAN, PAGE, SECOND);
    expect_works(f, MONDAY, LAST, "130 20261130/1 2Дроби;");
    expect_awaited(f, true);
    rules_wait_until(f, THIRD, AT(9, 0));
    const struct rules_event moved =
        STORY(f, TEACHER, MONDAY, MOVE, story_ref(first), PAGE, FOURTH);
    expect_works(f, MONDAY, THIRD, "");
    expect_works(f, FOURTH, FOURTH, "130 20261214/1 2Дроби;");
    assert_int_equal(story_void(f, OTHER_TEACHER, MONDAY, moved), RULE_NOT_OWN_PAGE);
    STORY(f, TEACHER, MONDAY, "{'entry_voided': {'ref': %s}}", story_ref(moved));
    expect_works(f, MONDAY, LAST, "");
    assert_string_equal(strchr(report_run(f, &corrections), '\n'), "\n");
}

static void a_wrong_plan_is_refused(void **state)
{
    static const struct {
        uint64_t person;
        int page, due_day;
        enum rule rule;
    } cases[] = {
        {TEACHER, 999, THIRD, RULE_PAGE_UNKNOWN},
        {OTHER_TEACHER, PAGE, THIRD, RULE_NOT_OWN_PAGE},
        {TEACHER, PAGE, 0, RULE_DAY_MISSING},
        {TEACHER, PAGE, MONDAY - 1, RULE_DAYS_REVERSED},
        {TEACHER, PAGE, 20271130, RULE_OUTSIDE_YEAR},
        {TEACHER, PAGE, SECOND, RULE_STANDS_ALREADY},
    };
    struct rules_fixture *f = after_monday(state);
    STORY(f, TEACHER, MONDAY, PLAN, PAGE, SECOND);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_int_equal(
            story_try(f, cases[i].person, MONDAY, PLAN, cases[i].page, cases[i].due_day),
            cases[i].rule);
    }
    assert_int_equal(
        story_try(f, TEACHER, MONDAY, "{'work_planned': {'page': 130, 'due_day': %d}}", THIRD),
        RULE_VALUE_MISSING);
}

static void a_work_follows_a_moved_lesson_and_outlives_a_cancelled_one(void **state)
{
    struct rules_fixture *f = after_monday(state);
    STORY(f, TEACHER, MONDAY, PLAN "," PLAN, PAGE, SECOND, PAGE, FOURTH);
    STORY(f, DEPUTY, SECOND, LESSON_MOVED, THIRD + 1);
    STORY(f, DEPUTY, THIRD + 1, LESSON_MOVED, THIRD + 3);
    STORY(f, DEPUTY, FOURTH, "{'lesson_cancelled': {'page': 130, 'slot': 1, 'reason_part': 1}}");
    expect_works(f, MONDAY, THIRD + 2, "");
    expect_works(f, THIRD + 3, LAST, "130 20261210/1 2Дроби;130 20261214/0 2Дроби;");
    assert_int_equal(report_count(schedule(f), "10.12.2026 | 1"), 1);
    assert_int_equal(report_count(schedule(f), "урока нет"), 1);
}

static void only_homework_of_older_levels_announces_a_work(void **state)
{
    struct rules_fixture *f = after_monday(state);
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    assert_int_not_equal(story_try(f, TEACHER, MONDAY, PLAN, PAGE, SECOND), 0);
    STORY(f, TEACHER, MONDAY, HOMEWORK, SECOND, "Диктант");
    expect_awaited(f, true);
    rules_raise_level(f, LEVEL_OF_SIGNATURES);
    STORY(f, TEACHER, MONDAY, HOMEWORK, SECOND, "Сочинение");
    expect_awaited(f, false);
    expect_works(f, MONDAY, LAST, "130 20261130/1 3;");
    assert_int_equal(report_count(schedule(f), "Диктант"), 1);
    assert_int_equal(report_count(schedule(f), "Сочинение"), 0);
}

/* What a diary of release 0.3.0 shows: the `due` of each line, and then that of each hour. */
static const char *due_in(struct rules_fixture *f, Zhurnal__V1__GetDiaryRequest request)
{
    static char text[1024];
    request.pupil = ANNA;
    const Zhurnal__V1__GetDiaryResponse *days =
        views_read_as(f, GUARDIAN, 0, VIEWS_CALL(get_diary, reads_get_diary), &request);
    FILE *out = fmemopen(text, sizeof text, "w");
    for (size_t i = 0; i < days->n_lessons; i++) {
        const Zhurnal__V1__DiaryLesson *line = days->lessons[i];
        (void)fprintf(out, "%u", line->lesson->day % 10000);
        for (size_t k = 0; k < line->n_due; k++) {
            assert_int_equal(line->due[k]->due_day, line->lesson->day);
            assert_true(line->due[k]->ref != NULL && line->due[k]->recorded_at_ms != 0);
            (void)fprintf(
                out, " %s%s", line->due[k]->text, line->due[k]->is_announcement ? "!" : "");
        }
        (void)fputs(";", out);
    }
    for (size_t i = 0; i < days->n_hours; i++) {
        const Zhurnal__V1__DiaryHour *hour = days->hours[i];
        (void)fprintf(
            out, " %u/%u=%u,%u", hour->day % 10000, hour->slot, hour->line, hour->due_line);
        for (size_t k = 0; k < hour->n_carried; k++) {
            (void)fprintf(out, "+%s", hour->carried[k]->text);
        }
    }
    (void)fputc('\0', out);
    assert_int_equal(fclose(out), 0);
    return text;
}

static Zhurnal__V1__GetDiaryRequest request_for(uint32_t from, uint32_t to, bool with_hours)
{
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.from_day = from;
    request.to_day = to;
    request.with_hours = with_hours;
    return request;
}

static void an_old_diary_gets_a_work_as_homework(void **state)
{
    struct rules_fixture *f = after_monday(state);
    const struct rules_event first = STORY(f, TEACHER, MONDAY, PLAN, PAGE, SECOND);
    STORY(f, TEACHER, MONDAY, HOMEWORK, THIRD, "№ 5");
    STORY(f, TEACHER, MONDAY,
        PLAN ", {'work_planned': {'page': 130, 'due_day': %d, 'work_kind': 5}}", PAGE, THIRD,
        THIRD);
    assert_string_equal(due_in(f, request_for(MONDAY, THIRD, true)),
        "1123;1130 Контрольная работа!;1207 Контрольная работа! Сочинение! № 5;"
        " 1123/1=1,0 1130/1=0,2 1207/1=0,3");
    /* The lines of one week come from the cache. */
    assert_string_equal(
        due_in(f, request_for(THIRD, THIRD, false)), "1207 Контрольная работа! Сочинение! № 5;");

    Zhurnal__V1__GetDiaryRequest newer = request_for(MONDAY, THIRD, true);
    newer.with_planned_works = true;
    assert_string_equal(due_in(f, newer), "1123;1207 № 5; 1123/1=1,0 1130/1=0,0 1207/1=0,2");

    rules_wait_until(f, SECOND, AT(9, 0));
    rules_hold_lesson(f, LESSON + 1, SECOND, 1);
    assert_string_equal(
        due_in(f, request_for(SECOND, SECOND, true)), "1130 Контрольная работа!; 1130/1=1,1");
    STORY(f, TEACHER, MONDAY, "{'entry_voided': {'ref': %s}}", story_ref(first));
    assert_string_equal(due_in(f, request_for(SECOND, SECOND, true)), "1130; 1130/1=1,0");
}

static void an_old_diary_shows_a_work_once_and_on_its_real_day(void **state)
{
    struct rules_fixture *f = after_monday(state);
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    STORY(f, TEACHER, MONDAY, HOMEWORK, THIRD, "Диктант");
    rules_raise_level(f, LEVEL_OF_SIGNATURES);
    STORY(f, TEACHER, MONDAY, PLAN "," PLAN, PAGE, SECOND, PAGE, FOURTH);
    STORY(f, DEPUTY, SECOND, LESSON_MOVED, THIRD + 1);
    STORY(f, DEPUTY, FOURTH, "{'lesson_cancelled': {'page': 130, 'slot': 1, 'reason_part': 1}}");
    assert_string_equal(due_in(f, request_for(SECOND, FOURTH + 7, true)),
        "1207 Диктант!;1208 Контрольная работа!;1214 Контрольная работа!;"
        " 1130/1=0,0 1207/1=0,1 1208/1=0,2 1214/1=0,0 1214/0=0,3 1221/1=0,0");
    assert_string_equal(
        due_in(f, request_for(THIRD, THIRD + 1, false)), "1207 Диктант!;1208 Контрольная работа!;");
}

static void teacher_and_deputy_see_the_works_that_share_a_pupil(void **state)
{
    enum { GROUP = 140, GROUP_PAGE = 150 };
    struct rules_fixture *f = after_monday(state);
    const struct reading_call *call = VIEWS_CALL(list_other_works, reads_list_other_works);
    Zhurnal__V1__ListOtherWorksRequest request = ZHURNAL__V1__LIST_OTHER_WORKS_REQUEST__INIT;
    for (int i = 0; i < 2; i++) {
        struct school_draft *draft = rules_begin(f, DEPUTY, ZHURNAL__V1__ROLE__ROLE_DEPUTY, MONDAY);
        rules_form_group(draft, GROUP + (uint64_t)i, GROUP_PAGE + (uint64_t)i);
        rules_assign(draft, OTHER_TEACHER, GROUP_PAGE + (uint64_t)i, MONDAY);
        assert_int_equal(rules_end(f), 0);
        STORY(
            f, DEPUTY, MONDAY, "{'group_joined': {'group': %d, 'pupil': %d}}", GROUP + i, ANNA + i);
        STORY(f, OTHER_TEACHER, MONDAY, PLAN, GROUP_PAGE + i, SECOND);
    }
    assert_int_equal(report_count(schedule(f), "5А | 30.11.2026"), 2);
    assert_int_equal(report_count(schedule(f), "не одна"), 0);
    STORY(f, TEACHER, MONDAY,
        "{'work_planned': {'page': 130, 'due_day': %d, 'work_kind': 3, 'title': '\\'Муму\\''}}",
        SECOND);
    assert_int_equal(report_count(schedule(f), "не одна"), 3);
    assert_int_equal(report_count(schedule(f), "Диктант | \"Муму\""), 1);

    request.page = PAGE;
    const Zhurnal__V1__ListOtherWorksResponse *list = views_read_as(f, TEACHER, 0, call, &request);
    assert_string_equal(text_of(list->works, list->n_works), "150 20261130/0 2;151 20261130/0 2;");
    request.page = GROUP_PAGE;
    list = views_read_as(f, OTHER_TEACHER, 0, call, &request);
    assert_string_equal(text_of(list->works, list->n_works), "130 20261130/1 3;");
    assert_int_not_equal(views_try_as(f, TEACHER, 0, call, &request), STATUS_OK);
    assert_int_not_equal(views_try_as(f, GUARDIAN, 0, call, &request), STATUS_OK);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_work_is_moved_and_cancelled_without_limit_or_reason),
        TEST(a_wrong_plan_is_refused),
        TEST(a_work_follows_a_moved_lesson_and_outlives_a_cancelled_one),
        cmocka_unit_test_setup_teardown(only_homework_of_older_levels_announces_a_work,
            rules_set_up_at_level_4, rules_tear_down),
        TEST(an_old_diary_gets_a_work_as_homework),
        cmocka_unit_test_setup_teardown(an_old_diary_shows_a_work_once_and_on_its_real_day,
            rules_set_up_at_level_4, rules_tear_down),
        TEST(teacher_and_deputy_see_the_works_that_share_a_pupil),
    };
    return cmocka_run_group_tests_name("journal/planned_works", tests, NULL, NULL);
}
