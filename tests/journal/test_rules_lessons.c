/* What is recorded at a lesson: who may, what must stand first, and when it is late. */
#include "proto/short_names.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"

#define IN_TIME(name) ZHURNAL__V1__TIMELINESS__TIMELINESS_##name

static struct school_draft *begin(struct rules_fixture *f)
{
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
}

static void assert_timeliness(struct rules_fixture *f, int expected)
{
    assert_int_equal(f->verdict.count, 1);
    assert_int_equal(f->verdict.events[0].timeliness, expected);
}

/* R44 */
static void a_lesson_mark_is_due_on_the_lessons_day(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(begin(f), ANNA, 5);
    assert_int_equal(rules_end_at(f, MONDAY, AT(24, 0) - 1), 0);
    assert_timeliness(f, IN_TIME(ON_TIME));
    rules_add_mark(begin(f), BORIS, 4);
    assert_int_equal(rules_end_at(f, TUESDAY, 0), 0);
    assert_timeliness(f, IN_TIME(GRACE));
    rules_add_mark(begin(f), VERA, 3);
    assert_int_equal(rules_end_at(f, TUESDAY, AT(12, 0)), 0);
    assert_timeliness(f, IN_TIME(LATE));
}

/* R39 */
static void only_the_pages_teacher_writes(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(rules_begin(f, OTHER_TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), ANNA, 5);
    assert_int_equal(rules_end(f), RULE_NOT_OWN_PAGE);
    rules_add_mark(rules_begin(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), MONDAY), ANNA, 5);
    assert_int_equal(rules_end(f), RULE_ROLE_MAY_NOT);
    rules_add_mark(rules_begin(f, DEPUTY, ROLE(SUBJECT_TEACHER), MONDAY), ANNA, 5);
    assert_int_equal(rules_end(f), RULE_ROLE_NOT_HELD);
}

static void a_second_mark_names_the_first(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(begin(f), ANNA, 5);
    assert_int_equal(rules_end(f), 0);
    uint64_t first = f->ledger.last;
    rules_add_mark(begin(f), ANNA, 4);
    assert_int_equal(rules_end(f), RULE_STANDS_ALREADY);
    assert_int_equal(f->verdict.first_index, first);
}

static enum rule hold(struct rules_fixture *f, uint64_t lesson, uint32_t day, uint32_t slot)
{
    Zhurnal__V1__LessonHeld *held =
        DRAFT_ADD(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), day), lesson_held, LESSON_HELD);
    held->lesson = lesson;
    held->page = PAGE;
    held->slot = slot;
    return rules_end(f);
}

static void a_page_has_one_lesson_at_a_bell(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    uint64_t first = f->ledger.last;
    assert_int_equal(hold(f, LESSON + 1, MONDAY, 1), RULE_STANDS_ALREADY);
    assert_int_equal(f->verdict.first_index, first);
    assert_int_equal(hold(f, LESSON, MONDAY, 2), RULE_STANDS_ALREADY); /* The id is taken. */
    assert_int_equal(f->verdict.first_index, first);
    assert_int_equal(hold(f, LESSON + 1, MONDAY, 256), RULE_SLOT_MISSING);
    assert_int_equal(hold(f, LESSON + 1, MONDAY, 255), 0);
}

/* It was held after all. */
static void a_cancelled_lesson_may_be_recorded(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__LessonCancelled *cancelled =
        DRAFT_ADD(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), lesson_cancelled, LESSON_CANCELLED);
    cancelled->page = PAGE;
    cancelled->slot = 1;
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
    assert_int_equal(hold(f, LESSON, MONDAY, 1), 0);
}

static void a_lesson_to_come_is_not_recorded(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(24, 0) - 1);
    assert_int_equal(hold(f, LESSON, TUESDAY, 1), RULE_IN_FUTURE);
    assert_int_equal(hold(f, LESSON, TUESDAY, 1), 0);
}

static void lessons_are_held_from_the_years_first_day_to_its_last(void **state)
{
    enum { LAST_DAY = 20270531 };
    struct rules_fixture *f = *state;
    assert_int_equal(hold(f, LESSON, 0, 1), RULE_DAY_MISSING);
    assert_int_equal(hold(f, LESSON, SET_UP_DAY, 1), 0);
    rules_wait_until(f, LAST_DAY + 70, AT(9, 0)); /* 1 June */
    assert_int_equal(hold(f, LESSON + 1, LAST_DAY, 1), 0);
    assert_int_equal(hold(f, LESSON + 2, LAST_DAY + 70, 1), RULE_OUTSIDE_YEAR);
}

static void the_roll_is_called_once(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    for (int i = 0; i < 2; i++) {
        DRAFT_ADD(begin(f), attendance_taken, ATTENDANCE_TAKEN);
        f->ledger.draft->events[0]->attendance_taken->lesson = LESSON;
        assert_int_equal(rules_end(f), i == 0 ? 0 : RULE_STANDS_ALREADY);
    }
}

static void homework_is_for_pupils_of_the_page(void **state)
{
    static uint64_t pupils[] = {ANNA, GUARDIAN};
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    for (size_t count = 1; count <= 2; count++) {
        Zhurnal__V1__HomeworkSet *set = DRAFT_ADD(begin(f), homework_set, HOMEWORK_SET);
        set->lesson = LESSON;
        set->text_part =
            draft_part(f->ledger.draft, ANNA, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Доклад");
        set->pupils = pupils;
        set->n_pupils = count;
        assert_int_equal(rules_end(f), count == 1 ? 0 : RULE_PUPIL_NOT_ON_PAGE);
    }
    assert_int_equal(f->verdict.about, GUARDIAN);
}

static void a_refused_event_takes_the_whole_entry_along(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct school_draft *draft = begin(f);
    rules_add_mark(draft, ANNA, 5);
    rules_add_mark(draft, BORIS, 6);
    assert_int_equal(rules_end(f), RULE_NOT_ON_SCALE);
    assert_int_equal(f->verdict.event, 2);
    rules_add_mark(begin(f), ANNA, 4);
    assert_int_equal(rules_end(f), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_lesson_mark_is_due_on_the_lessons_day),
        TEST(only_the_pages_teacher_writes),
        TEST(a_second_mark_names_the_first),
        TEST(a_page_has_one_lesson_at_a_bell),
        TEST(a_cancelled_lesson_may_be_recorded),
        TEST(a_lesson_to_come_is_not_recorded),
        TEST(lessons_are_held_from_the_years_first_day_to_its_last),
        TEST(the_roll_is_called_once),
        TEST(homework_is_for_pupils_of_the_page),
        TEST(a_refused_event_takes_the_whole_entry_along),
    };
    return cmocka_run_group_tests_name("journal/rules/lessons", tests, NULL, NULL);
}
