/* What refers to nothing is refused, and the refusal says in one sentence, in English and in
 * Russian, which event it is and what is missing. */
#include "proto/short_names.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"

enum { MISSING = 99, UNMARKED_SUBJECT = 5000, FIRST_GRADE, PUPIL, WORK };

static struct school_draft *begin(struct rules_fixture *f)
{
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
}

static struct school_draft *begin_office(struct rules_fixture *f)
{
    return rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
}

static void assert_refused(
    struct rules_fixture *f, enum rule rule, const char *english, const char *russian)
{
    char text[VERDICT_SENTENCE_SIZE];
    assert_int_equal(rules_end(f), rule);
    assert_string_equal(f->sentence, english);
    assert_string_equal(verdict_sentence(&f->verdict, VERDICT_RUSSIAN, text), russian);
}

/* ---- what is missing ---- */

static void a_lesson_that_nobody_recorded(void **state)
{
    struct rules_fixture *f = *state;
    DRAFT_ADD(begin(f), homework_set, HOMEWORK_SET);
    f->ledger.draft->events[0]->homework_set->lesson = MISSING;
    f->ledger.draft->events[0]->homework_set->text = draft_text(f->ledger.draft, "§ 14");
    assert_refused(f, RULE_LESSON_UNKNOWN,
        "event 1, HomeworkSet: the lesson 99 does not exist: record the lesson first",
        "Домашнее задание: урок не записан: сначала запишите урок");
}

static void a_work_that_nobody_recorded(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__MarkSet *set = rules_add_mark(begin(f), ANNA, 4);
    set->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK;
    set->work = MISSING;
    assert_refused(f, RULE_WORK_UNKNOWN,
        "event 1, MarkSet: the work 99 does not exist: record the work first",
        "Отметка: такой работы нет: сначала запишите работу");
}

static void a_group_that_nobody_formed(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__GroupJoined *joined = DRAFT_ADD(begin_office(f), group_joined, GROUP_JOINED);
    joined->group = MISSING;
    joined->pupil = ANNA;
    assert_refused(f, RULE_GROUP_UNKNOWN,
        "event 1, GroupJoined: the group 99 does not exist: form it first",
        "Зачисление в группу: такой группы нет: сначала создайте её");
}

static void a_period_that_nobody_defined(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    Zhurnal__V1__FinalMarkSet *set = DRAFT_ADD(begin(f), final_mark_set, FINAL_MARK_SET);
    set->pupil = ANNA;
    set->page = PAGE;
    set->period = MISSING;
    set->mark = rules_number(f->ledger.draft, 4);
    assert_refused(f, RULE_PERIOD_UNKNOWN,
        "event 1, FinalMarkSet: the period 99 does not exist in this year and grade: define it "
        "first",
        "Итоговая отметка: учебный период не задан для этого года и класса");
}

static void a_lesson_without_its_bell(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(begin(f), lesson_held, LESSON_HELD);
    held->lesson = LESSON;
    held->page = PAGE;
    assert_refused(f, RULE_SLOT_MISSING,
        "event 1, LessonHeld: the lesson has no number in the day's timetable: set slot, from 1 to "
        "255",
        "Урок: не указан номер урока в расписании");
}

static void another_day_than_the_lessons(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), TUESDAY), ANNA, 4);
    assert_refused(f, RULE_OTHER_DAY,
        "event 1, MarkSet: Event.day differs from that of the lesson, or of the event that is "
        "voided",
        "Отметка: день не совпадает с днём урока или отменяемой записи");
}

/* ---- where nobody gets a mark ---- */

static void open_first_grade(struct rules_fixture *f)
{
    struct school_draft *draft = begin_office(f);
    Zhurnal__V1__ClassFormed *formed = DRAFT_ADD(draft, class_formed, CLASS_FORMED);
    formed->class_id = FIRST_GRADE;
    formed->year = YEAR;
    formed->grade = 1;
    rules_open_page(draft, FIRST_GRADE, FIRST_GRADE, SUBJECT);
    rules_assign(draft, TEACHER, FIRST_GRADE, SET_UP_DAY);
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
    draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    draft->events[0]->person_registered->person = PUPIL;
    Zhurnal__V1__PupilEnrolled *enrolled = DRAFT_ADD(draft, pupil_enrolled, PUPIL_ENROLLED);
    enrolled->pupil = PUPIL;
    enrolled->class_id = FIRST_GRADE;
    assert_int_equal(rules_end(f), 0);
}

static void a_pupil_of_grade_1_has_no_marks(void **state)
{
    struct rules_fixture *f = *state;
    open_first_grade(f);
    struct school_draft *draft = begin(f);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = LESSON;
    held->page = FIRST_GRADE;
    held->slot = 1;
    assert_int_equal(rules_end(f), 0);
    rules_add_mark(begin(f), PUPIL, 5);
    assert_refused(f, RULE_NOT_MARKED,
        "event 1, MarkSet: the subject has no marks, or the pupil is in grade 1",
        "Отметка: здесь отметки не ставят: безотметочный предмет или первый класс");
    Zhurnal__V1__FinalMarkSet *set = DRAFT_ADD(begin(f), final_mark_set, FINAL_MARK_SET);
    set->pupil = PUPIL;
    set->page = FIRST_GRADE;
    set->period = QUARTER;
    set->mark = rules_number(f->ledger.draft, 5);
    assert_int_equal(rules_end(f), RULE_NOT_MARKED);
}

static void a_mark_is_of_the_subjects_scale(void **state)
{
    struct rules_fixture *f = *state;
    const struct {
        int kind;
        uint32_t number;
        enum rule rule;
    } cases[] = {{ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER, 1, RULE_NOT_ON_SCALE},
        {ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER, 6, RULE_NOT_ON_SCALE},
        {ZHURNAL__V1__MARK_KIND__MARK_KIND_PASSED, 0, RULE_NOT_ON_SCALE},
        {ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER, 2, 0}};
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        rules_add_mark(begin(f), ANNA, cases[i].number)->mark->mark_kind =
            (Zhurnal__V1__MarkKind)cases[i].kind;
        assert_int_equal(rules_end(f), cases[i].rule);
    }
}

/* ---- corrections ---- */

/* An unlock is what opens a page that was signed off. */
static void a_sign_off_is_neither_corrected_nor_voided(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = begin_office(f);
    Zhurnal__V1__PageSignedOff *signed_off = DRAFT_ADD(draft, page_signed_off, PAGE_SIGNED_OFF);
    signed_off->page = PAGE;
    signed_off->period = QUARTER;
    signed_off->seen_index = f->ledger.last;
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    struct rules_event event = rules_event(f, 1);
    rules_void(begin_office(f), &event, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_refused(f, RULE_NOT_VOIDED,
        "event 1, EntryVoided: an event of this kind is never voided",
        "Отмена записи: такие записи не отменяют");
    draft = begin_office(f);
    signed_off = DRAFT_ADD(draft, page_signed_off, PAGE_SIGNED_OFF);
    signed_off->page = PAGE;
    signed_off->period = QUARTER;
    signed_off->seen_index = f->ledger.last;
    rules_replace(draft, &event, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), RULE_NOT_REPLACED);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_lesson_that_nobody_recorded),
        TEST(a_work_that_nobody_recorded),
        TEST(a_group_that_nobody_formed),
        TEST(a_period_that_nobody_defined),
        TEST(a_lesson_without_its_bell),
        TEST(another_day_than_the_lessons),
        TEST(a_pupil_of_grade_1_has_no_marks),
        TEST(a_mark_is_of_the_subjects_scale),
        TEST(a_sign_off_is_neither_corrected_nor_voided),
    };
    return cmocka_run_group_tests_name("journal/rules/refusals", tests, NULL, NULL);
}
