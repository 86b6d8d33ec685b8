/* How long a written work may be checked: what the report of gaps names, and until when a
 * substitute may give its marks. */
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

static struct school_draft *begin(struct rules_fixture *f, uint32_t day)
{
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), day);
}

static struct school_draft *begin_office(struct rules_fixture *f, uint32_t day)
{
    return rules_begin(f, DEPUTY, ROLE(DEPUTY), day);
}

static void set_work(struct rules_fixture *f, uint64_t work, Zhurnal__V1__WorkKind kind)
{
    Zhurnal__V1__WorkSet *set = DRAFT_ADD(begin(f, MONDAY), work_set, WORK_SET);
    set->work = work;
    set->lesson = LESSON;
    set->work_kind = kind;
    assert_int_equal(rules_end(f), 0);
}

static void finish_checking(struct rules_fixture *f, uint64_t work, uint32_t day)
{
    Zhurnal__V1__WrittenWorkChecked *checked =
        DRAFT_ADD(begin(f, MONDAY), written_work_checked, WRITTEN_WORK_CHECKED);
    checked->work = work;
    checked->finished_day = day;
    assert_int_equal(rules_end(f), 0);
}

/* R45: seven days. Of three tests one is checked in time, one late, and one not at all. An answer
 * is marked at once. */
static void works_that_wait_too_long_are_listed(void **state)
{
    enum { IN_TIME = LESSON + 10, LATE, NEVER, ANSWER, LIMIT = 20261130, DECEMBER = 20261201 };
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "gaps", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    for (uint64_t work = IN_TIME; work <= NEVER; work++) {
        set_work(f, work, ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST);
    }
    set_work(f, ANSWER, ZHURNAL__V1__WORK_KIND__WORK_KIND_ANSWER);
    rules_wait_until(f, LIMIT, AT(23, 0));
    finish_checking(f, IN_TIME, LIMIT);
    assert_int_equal(report_count(report_run(f, &call), "работа"), 0);
    rules_wait_until(f, DECEMBER, AT(8, 0));
    finish_checking(f, LATE, DECEMBER);
    const char *rows = report_run(f, &call);
    assert_int_equal(report_count(rows, "работа проверена поздно"), 1);
    assert_int_equal(report_count(rows, "работа не проверена"), 1);
}

enum { WRITTEN = LESSON + 10, TOO_LATE = 20261201 };

static struct school_draft *begin_mark(struct rules_fixture *f, uint64_t pupil, uint32_t number)
{
    struct school_draft *draft = begin(f, MONDAY);
    Zhurnal__V1__MarkSet *mark = rules_add_mark(draft, pupil, number);
    mark->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK;
    mark->work = WRITTEN;
    return draft;
}

static void give_mark(struct rules_fixture *f, uint64_t pupil)
{
    (void)begin_mark(f, pupil, 4);
    assert_int_equal(rules_end(f), 0);
}

/* Anna and Vera write it, and Boris is absent. */
static void write_test(struct rules_fixture *f)
{
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    views_call_roll(begin(f, MONDAY), BORIS);
    assert_int_equal(rules_end(f), 0);
    set_work(f, WRITTEN, ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST);
}

static size_t count_gaps(struct rules_fixture *f, const char *text)
{
    const struct report_call call = {
        .name = "gaps", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    return report_count(report_run(f, &call), text);
}

static void a_work_is_checked_with_its_last_mark(void **state)
{
    struct rules_fixture *f = *state;
    write_test(f);
    give_mark(f, ANNA);
    rules_wait_until(f, TOO_LATE, AT(8, 0));
    rules_hold_lesson(f, LESSON + 1, MONDAY, 2);
    assert_int_equal(count_gaps(f, "работа не проверена"), 1);
    give_mark(f, VERA);
    assert_int_equal(count_gaps(f, "работа не проверена"), 0);
    assert_int_equal(count_gaps(f, "работа проверена поздно"), 1);
}

static void corrections_and_absent_pupils_do_not_make_the_checking_late(void **state)
{
    struct rules_fixture *f = *state;
    write_test(f);
    give_mark(f, ANNA);
    const struct rules_event annas = rules_event(f, 1);
    give_mark(f, VERA);
    const struct rules_event veras = rules_event(f, 1);
    rules_wait_until(f, TOO_LATE, AT(8, 0));
    give_mark(f, BORIS);
    rules_replace(
        begin_mark(f, ANNA, 5), &annas, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(count_gaps(f, "работа"), 0);
    rules_void(begin(f, MONDAY), &veras, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(count_gaps(f, "работа не проверена"), 1);
}

enum { SENIOR = LESSON + 50 };

/* A class and a group of one pupil, each with a page of the same number. */
static void form_tenth_grade(struct rules_fixture *f, uint64_t class_id, uint64_t group)
{
    struct school_draft *draft = begin_office(f, MONDAY);
    Zhurnal__V1__ClassFormed *formed = DRAFT_ADD(draft, class_formed, CLASS_FORMED);
    formed->class_id = class_id;
    formed->year = YEAR;
    formed->grade = 10;
    Zhurnal__V1__GroupFormed *formed_group = DRAFT_ADD(draft, group_formed, GROUP_FORMED);
    formed_group->group = group;
    formed_group->year = YEAR;
    Zhurnal__V1__PersonRegistered *pupil = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    pupil->person = SENIOR;
    Zhurnal__V1__PupilEnrolled *enrolled = DRAFT_ADD(draft, pupil_enrolled, PUPIL_ENROLLED);
    enrolled->pupil = SENIOR;
    enrolled->class_id = class_id;
    enrolled->order_number = draft_text(draft, "13");
    Zhurnal__V1__GroupJoined *joined = DRAFT_ADD(draft, group_joined, GROUP_JOINED);
    joined->group = group;
    joined->pupil = SENIOR;
    rules_open_page(draft, class_id, class_id, SUBJECT);
    Zhurnal__V1__PageOpened *opened = rules_open_page(draft, group, 0, SUBJECT);
    opened->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP;
    opened->group = group;
    rules_assign(draft, TEACHER, class_id, SET_UP_DAY);
    rules_assign(draft, TEACHER, group, SET_UP_DAY);
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
}

/* The lesson has the id of the work. */
static void set_composition(struct rules_fixture *f, uint64_t work, uint64_t page, uint32_t slot)
{
    struct school_draft *draft = begin(f, MONDAY);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = work;
    held->page = page;
    held->slot = slot;
    Zhurnal__V1__WorkSet *set = DRAFT_ADD(draft, work_set, WORK_SET);
    set->work = work;
    set->lesson = work;
    set->work_kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_COMPOSITION;
    assert_int_equal(rules_end(f), 0);
}

/* Compositions of Monday: in a class of grade 10, in a group of its pupil, and in grade 5. */
enum { TENTH = LESSON + 10, GROUP, FIFTH, DECEMBER_3 = 20261203 };

static void set_compositions(struct rules_fixture *f)
{
    form_tenth_grade(f, TENTH, GROUP);
    set_composition(f, TENTH, TENTH, 1);
    set_composition(f, GROUP, GROUP, 2);
    set_composition(f, FIFTH, PAGE, 3);
}

/* R46: ten days instead of seven. */
static void compositions_have_more_time_from_the_tenth_grade_on(void **state)
{
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "gaps", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    set_compositions(f);
    rules_wait_until(f, DECEMBER_3, AT(8, 0));
    rules_hold_lesson(f, LESSON, MONDAY, 4);
    assert_int_equal(report_count(report_run(f, &call), "работа не проверена"), 1);
    rules_wait_until(f, DECEMBER_3 + 1, AT(8, 0));
    rules_hold_lesson(f, LESSON + 1, MONDAY, 5);
    assert_int_equal(report_count(report_run(f, &call), "работа не проверена"), 3);
}

static enum rule finish_as_substitute(struct rules_fixture *f, uint64_t work, uint32_t day)
{
    Zhurnal__V1__WrittenWorkChecked *checked =
        DRAFT_ADD(rules_begin(f, OTHER_TEACHER, ROLE(SUBSTITUTE), MONDAY), written_work_checked,
            WRITTEN_WORK_CHECKED);
    checked->work = work;
    checked->finished_day = day;
    return rules_end(f);
}

static void call_substitute(struct rules_fixture *f)
{
    (void)rules_substitute(begin_office(f, MONDAY), TEACHER, OTHER_TEACHER, MONDAY);
    assert_int_equal(rules_end(f), 0);
}

static void a_substitute_has_ten_days_for_a_composition_in_grades_10_and_11_only(void **state)
{
    struct rules_fixture *f = *state;
    set_compositions(f);
    call_substitute(f);
    rules_wait_until(f, 20261201, 0);
    assert_int_equal(finish_as_substitute(f, FIFTH, 20261201), RULE_RIGHT_ENDED);
    rules_wait_until(f, DECEMBER_3, AT(23, 59));
    assert_int_equal(finish_as_substitute(f, TENTH, DECEMBER_3), 0);
    assert_int_equal(finish_as_substitute(f, GROUP, DECEMBER_3), 0);
}

static void at_level_9_a_composition_has_ten_days_in_every_grade(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_PRESENCE);
    set_compositions(f);
    call_substitute(f);
    rules_wait_until(f, DECEMBER_3, AT(23, 59));
    assert_int_equal(finish_as_substitute(f, FIFTH, DECEMBER_3), 0);
    rules_wait_until(f, DECEMBER_3 + 1, 0);
    assert_int_equal(finish_as_substitute(f, TENTH, DECEMBER_3), RULE_RIGHT_ENDED);
}

/* The group's only pupil was in grade 5 on the day of the composition. */
static void a_group_has_the_grade_of_those_who_are_in_it_on_the_day(void **state)
{
    struct rules_fixture *f = *state;
    set_compositions(f);
    call_substitute(f);
    Zhurnal__V1__PupilMoved *moved = DRAFT_ADD(begin_office(f, MONDAY), pupil_moved, PUPIL_MOVED);
    moved->pupil = SENIOR;
    moved->from_class = TENTH;
    moved->to_class = CLASS;
    assert_int_equal(rules_end(f), 0);
    rules_wait_until(f, 20261201, 0);
    assert_int_equal(finish_as_substitute(f, GROUP, 20261201), RULE_RIGHT_ENDED);
}

static void the_own_page_of_a_pupil_has_his_grade(void **state)
{
    enum { OWN = LESSON + 20 };
    struct rules_fixture *f = *state;
    const uint64_t pupils[] = {ANNA, SENIOR};
    form_tenth_grade(f, TENTH, GROUP);
    for (uint32_t i = 0; i < 2; i++) {
        struct school_draft *draft = begin_office(f, MONDAY);
        Zhurnal__V1__PageOpened *opened = rules_open_page(draft, OWN + i, 0, SUBJECT);
        opened->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL;
        opened->pupil = pupils[i];
        rules_assign(draft, TEACHER, OWN + i, SET_UP_DAY);
        assert_int_equal(rules_end(f), 0);
        set_composition(f, OWN + i, OWN + i, i + 1);
    }
    call_substitute(f);
    rules_wait_until(f, DECEMBER_3, 0);
    assert_int_equal(finish_as_substitute(f, OWN, DECEMBER_3), RULE_RIGHT_ENDED);
    assert_int_equal(finish_as_substitute(f, OWN + 1, DECEMBER_3), 0);
}

static void a_policy_gives_more_time_for_checking(void **state)
{
    enum { WORK = LESSON + 10, DECEMBER = 20261210 };
    struct rules_fixture *f = *state;
    const struct report_call call = {
        .name = "gaps", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    Zhurnal__V1__PolicyAdopted *policy =
        DRAFT_ADD(rules_begin(f, HEAD, ROLE(HEAD), MONDAY), policy_adopted, POLICY_ADOPTED);
    policy->checking_days = 17;
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    set_work(f, WORK, ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST);
    rules_wait_until(f, DECEMBER, AT(8, 0));
    rules_hold_lesson(f, LESSON + 1, MONDAY, 2);
    assert_int_equal(report_count(report_run(f, &call), "работа"), 0);
    rules_wait_until(f, DECEMBER + 1, AT(8, 0));
    rules_hold_lesson(f, LESSON + 2, MONDAY, 3);
    assert_int_equal(report_count(report_run(f, &call), "работа не проверена"), 1);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(works_that_wait_too_long_are_listed),
        TEST(a_work_is_checked_with_its_last_mark),
        TEST(corrections_and_absent_pupils_do_not_make_the_checking_late),
        TEST(compositions_have_more_time_from_the_tenth_grade_on),
        TEST(a_substitute_has_ten_days_for_a_composition_in_grades_10_and_11_only),
        cmocka_unit_test_setup_teardown(at_level_9_a_composition_has_ten_days_in_every_grade,
            rules_set_up_at_level_4, rules_tear_down),
        TEST(a_group_has_the_grade_of_those_who_are_in_it_on_the_day),
        TEST(the_own_page_of_a_pupil_has_his_grade),
        TEST(a_policy_gives_more_time_for_checking),
    };
    return cmocka_run_group_tests_name("journal/reports/checking", tests, NULL, NULL);
}
