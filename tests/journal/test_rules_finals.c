/* Final marks: one of a pupil, subject and period. */
#include "proto/short_names.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"

#define IN_TIME(name) ZHURNAL__V1__TIMELINESS__TIMELINESS_##name
#define MARK(name)    ZHURNAL__V1__MARK_KIND__MARK_KIND_##name
#define REASON(name)  ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_##name

enum {
    LAST_DAY = 20261230, /* Of QUARTER. */
    DAY_AFTER = 20261231,
    JANUARY = 20270111,
    HALF_YEAR = 3000,
};

static struct school_draft *begin(struct rules_fixture *f, uint32_t day)
{
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), day);
}

static struct school_draft *begin_office(struct rules_fixture *f, uint32_t day)
{
    return rules_begin(f, DEPUTY, ROLE(DEPUTY), day);
}

static void final_marks_are_due_on_the_periods_last_day(void **state)
{
    struct rules_fixture *f = *state;
    rules_add_final(begin(f, LAST_DAY), ANNA, 4);
    assert_int_equal(rules_end_at(f, LAST_DAY, AT(24, 0) - 1), 0);
    assert_int_equal(f->verdict.events[0].timeliness, IN_TIME(ON_TIME));
    rules_add_final(begin(f, LAST_DAY), BORIS, 4);
    assert_int_equal(rules_end_at(f, DAY_AFTER, 0), 0);
    assert_int_equal(f->verdict.events[0].timeliness, IN_TIME(LATE));
}

/* The fixture's quarter begins on 5 November. */
static void a_final_mark_waits_for_its_period(void **state)
{
    struct rules_fixture *f = *state;
    enum { DAY_BEFORE = 20261104 };
    rules_add_final(begin(f, DAY_BEFORE), ANNA, 4);
    assert_int_equal(rules_end_at(f, DAY_BEFORE, AT(24, 0) - 1), RULE_IN_FUTURE);
    rules_add_final(begin(f, DAY_BEFORE), ANNA, 4);
    assert_int_equal(rules_end_at(f, DAY_BEFORE + 1, 0), 0);
}

/* The law keeps final marks for decades, and lessons for five years. */
static void final_marks_and_lessons_are_kept_apart(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, LAST_DAY, 1);
    struct school_draft *draft = begin(f, LAST_DAY);
    rules_add_mark(draft, ANNA, 4);
    rules_add_final(draft, ANNA, 4);
    assert_int_equal(rules_end(f), RULE_NOT_MIXED);
    assert_int_equal(f->verdict.event, 2);
}

static void a_pupil_has_one_final_mark_of_a_period(void **state)
{
    struct rules_fixture *f = *state;
    rules_add_final(begin(f, LAST_DAY), ANNA, 4);
    assert_int_equal(rules_end_at(f, LAST_DAY, AT(9, 0)), 0);
    struct rules_event first = rules_event(f, 1);
    uint64_t index = f->ledger.last;
    rules_add_final(begin(f, LAST_DAY), ANNA, 5);
    assert_int_equal(rules_end(f), RULE_STANDS_ALREADY);
    assert_int_equal(f->verdict.first_index, index);
    struct school_draft *draft = begin(f, LAST_DAY);
    rules_add_final(draft, ANNA, 5);
    rules_replace(draft, &first, REASON(UNSPECIFIED));
    assert_int_equal(rules_end(f), 0);
    struct rules_event second = rules_event(f, 1);
    rules_void(begin(f, LAST_DAY), &second, REASON(UNSPECIFIED));
    assert_int_equal(rules_end(f), 0);
    rules_add_final(begin(f, LAST_DAY), ANNA, 3);
    assert_int_equal(rules_end(f), 0);
}

/* The class is of the fifth grade. */
static void a_final_mark_is_of_a_period_of_the_grade(void **state)
{
    static const struct {
        uint32_t first_grade, last_grade;
        enum rule rule;
    } cases[] = {{6, 9, RULE_PERIOD_UNKNOWN}, {1, 4, RULE_PERIOD_UNKNOWN}, {5, 5, 0}};
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        Zhurnal__V1__PeriodDefined *half = rules_define_period(begin_office(f, MONDAY),
            HALF_YEAR + i, ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_HALF_YEAR, SET_UP_DAY, LAST_DAY);
        half->first_grade = cases[i].first_grade;
        half->last_grade = cases[i].last_grade;
        assert_int_equal(rules_end(f), 0);
        rules_add_final(begin(f, MONDAY), ANNA, 4)->period = HALF_YEAR + i;
        assert_int_equal(rules_end(f), cases[i].rule);
    }
}

static void leave(struct rules_fixture *f, uint64_t pupil, uint32_t last_day)
{
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), last_day);
    Zhurnal__V1__PupilLeft *left = DRAFT_ADD(draft, pupil_left, PUPIL_LEFT);
    left->pupil = pupil;
    left->class_id = CLASS;
    assert_int_equal(rules_end(f), 0);
}

/* Before it ends they are there, and after it they were. */
static void who_leaves_gets_the_final_mark_of_the_period(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    leave(f, ANNA, TUESDAY);
    rules_add_final(begin(f, MONDAY), ANNA, 4);
    assert_int_equal(rules_end(f), 0);
    rules_wait_until(f, JANUARY, AT(9, 0));
    leave(f, BORIS, DAY_AFTER);
    rules_add_final(begin(f, LAST_DAY), BORIS, 4);
    assert_int_equal(rules_end(f), 0);
}

static void only_final_marks_may_be_not_assessed(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, LAST_DAY, 1);
    rules_add_mark(begin(f, LAST_DAY), ANNA, 0)->mark->mark_kind = MARK(NOT_ASSESSED);
    assert_int_equal(rules_end(f), RULE_NOT_ON_SCALE);
    rules_add_final(begin(f, LAST_DAY), ANNA, 0)->mark->mark_kind = MARK(DEBT);
    assert_int_equal(rules_end(f), RULE_NOT_ON_SCALE);
    rules_add_final(begin(f, LAST_DAY), ANNA, 0)->mark->mark_kind = MARK(NOT_ASSESSED);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(f->verdict.events[0].warnings, 0);
    rules_add_final(begin(f, LAST_DAY), BORIS, 0)->mark->mark_kind = MARK(EXEMPT);
    assert_int_equal(rules_end(f), 0);
}

/* 3, 4 and 4 are 3.67: a 3 is farther away than 0.6, and a 4 is not. */
static void a_final_mark_far_from_the_mean_is_pointed_out(void **state)
{
    struct rules_fixture *f = *state;
    for (uint32_t i = 0; i < 3; i++) {
        rules_hold_lesson(f, LESSON + i, MONDAY, 1 + i);
        struct school_draft *draft = begin(f, MONDAY);
        rules_add_mark(draft, ANNA, i == 0 ? 3 : 4)->lesson = LESSON + i;
        if (i < 2) {
            rules_add_mark(draft, BORIS, 4)->lesson = LESSON + i;
        }
        assert_int_equal(rules_end(f), 0);
    }
    rules_add_final(begin(f, LAST_DAY), ANNA, 3);
    assert_int_equal(rules_end_at(f, LAST_DAY, AT(9, 0)), 0);
    assert_int_equal(f->verdict.events[0].warnings, WARNING_FAR_FROM_MEAN);
    struct rules_event first = rules_event(f, 1);
    struct school_draft *draft = begin(f, LAST_DAY);
    rules_add_final(draft, ANNA, 4);
    rules_replace(draft, &first, REASON(UNSPECIFIED));
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(f->verdict.events[0].warnings, 0);
    rules_add_final(begin(f, LAST_DAY), BORIS, 4);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(f->verdict.events[0].warnings, WARNING_FEW_MARKS);
}

/* 4, 4, 4, 5 and 5 are 4.4. */
static void six_tenths_are_not_far(void **state)
{
    static const uint32_t marks[] = {4, 4, 4, 5, 5};
    struct rules_fixture *f = *state;
    for (uint32_t i = 0; i < sizeof marks / sizeof *marks; i++) {
        rules_hold_lesson(f, LESSON + i, MONDAY, 1 + i);
        rules_add_mark(begin(f, MONDAY), ANNA, marks[i])->lesson = LESSON + i;
        assert_int_equal(rules_end(f), 0);
    }
    rules_add_final(begin(f, LAST_DAY), ANNA, 5);
    assert_int_equal(rules_end_at(f, LAST_DAY, AT(9, 0)), 0);
    assert_int_equal(f->verdict.events[0].warnings, 0);
}

/* Of a year the final marks of its periods are compared, and not those of lessons. */
static void a_years_mark_is_compared_with_its_periods(void **state)
{
    struct rules_fixture *f = *state;
    rules_define_period(begin_office(f, LAST_DAY), HALF_YEAR,
        ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR, SET_UP_DAY, 20270531);
    assert_int_equal(rules_end_at(f, LAST_DAY, AT(9, 0)), 0);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(begin(f, MONDAY), ANNA, 5);
    assert_int_equal(rules_end(f), 0);
    rules_add_final(begin(f, LAST_DAY), ANNA, 3);
    assert_int_equal(rules_end(f), 0);
    for (uint32_t number = 5; number >= 3; number -= 2) {
        rules_add_final(begin(f, LAST_DAY), ANNA, number)->period = HALF_YEAR;
        assert_int_equal(rules_end(f), 0);
        assert_int_equal(f->verdict.events[0].warnings, number == 5 ? WARNING_FAR_FROM_MEAN : 0);
        struct rules_event final = rules_event(f, 1);
        rules_void(begin(f, LAST_DAY), &final, REASON(SLIP));
        assert_int_equal(rules_end(f), 0);
    }
}

static void add_brought(struct school_draft *draft, bool with_final)
{
    enum { MARKS = 3 };
    Zhurnal__V1__MarksBrought *brought = DRAFT_ADD(draft, marks_brought, MARKS_BROUGHT);
    brought->pupil = ANNA;
    brought->subject = SUBJECT;
    brought->period = QUARTER;
    brought->marks = draft_alloc(draft, MARKS * sizeof(void *));
    for (uint32_t i = 0; i < MARKS; i++) {
        brought->marks[brought->n_marks++] = rules_number(draft, 5);
    }
    brought->final_mark = with_final ? rules_number(draft, 5) : NULL;
}

static void marks_brought_count_like_the_pages_own(void **state)
{
    struct rules_fixture *f = *state;
    add_brought(rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY), false);
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    rules_add_final(begin(f, LAST_DAY), ANNA, 4);
    assert_int_equal(rules_end_at(f, LAST_DAY, AT(9, 0)), 0);
    assert_int_equal(f->verdict.events[0].warnings, WARNING_FAR_FROM_MEAN);
    add_brought(rules_begin(f, SECRETARY, ROLE(SECRETARY), LAST_DAY), true);
    assert_int_equal(rules_end(f), RULE_STANDS_ALREADY);
}

/* Worked case 6: the marks of 7А count in 7Б. */
static void former_marks_count_on_the_new_page(void **state)
{
    enum { NEW_PAGE = 3200, DECEMBER = 20261201 };
    struct rules_fixture *f = *state;
    for (uint32_t i = 0; i < 3; i++) {
        rules_hold_lesson(f, LESSON + i, MONDAY, 1 + i);
        rules_add_mark(begin(f, MONDAY), ANNA, 5)->lesson = LESSON + i;
        assert_int_equal(rules_end(f), 0);
    }
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, DECEMBER);
    struct school_draft *draft = begin_office(f, DECEMBER);
    rules_open_page(draft, NEW_PAGE, OTHER_CLASS, SUBJECT);
    rules_assign(draft, OTHER_TEACHER, NEW_PAGE, SET_UP_DAY);
    assert_int_equal(rules_end(f), 0);
    rules_add_final(begin(f, LAST_DAY), ANNA, 4);
    assert_int_equal(rules_end_at(f, LAST_DAY, AT(9, 0)), RULE_PUPIL_NOT_ON_PAGE);
    rules_add_final(rules_begin(f, OTHER_TEACHER, ROLE(SUBJECT_TEACHER), LAST_DAY), ANNA, 4)->page =
        NEW_PAGE;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(f->verdict.events[0].warnings, WARNING_FAR_FROM_MEAN);
}

/* With two marks there are too few, and four would be enough. */
static void marks_of_a_class_that_a_pupil_comes_back_to_count_once(void **state)
{
    struct rules_fixture *f = *state;
    for (uint32_t i = 0; i < 2; i++) {
        rules_hold_lesson(f, LESSON + i, MONDAY, 1 + i);
        rules_add_mark(begin(f, MONDAY), ANNA, 5)->lesson = LESSON + i;
        assert_int_equal(rules_end(f), 0);
    }
    for (uint32_t day = TUESDAY; day < TUESDAY + 4; day += 2) {
        rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, day);
        rules_move_pupil(f, ANNA, OTHER_CLASS, CLASS, day + 1);
    }
    rules_add_final(begin(f, LAST_DAY), ANNA, 5);
    assert_int_equal(rules_end_at(f, LAST_DAY, AT(9, 0)), 0);
    assert_int_equal(f->verdict.events[0].warnings, WARNING_FEW_MARKS);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(final_marks_are_due_on_the_periods_last_day),
        TEST(a_final_mark_waits_for_its_period),
        TEST(final_marks_and_lessons_are_kept_apart),
        TEST(a_pupil_has_one_final_mark_of_a_period),
        TEST(a_final_mark_is_of_a_period_of_the_grade),
        TEST(who_leaves_gets_the_final_mark_of_the_period),
        TEST(only_final_marks_may_be_not_assessed),
        TEST(a_final_mark_far_from_the_mean_is_pointed_out),
        TEST(six_tenths_are_not_far),
        TEST(a_years_mark_is_compared_with_its_periods),
        TEST(marks_brought_count_like_the_pages_own),
        TEST(former_marks_count_on_the_new_page),
        TEST(marks_of_a_class_that_a_pupil_comes_back_to_count_once),
    };
    return cmocka_run_group_tests_name("journal/rules/finals", tests, NULL, NULL);
}
