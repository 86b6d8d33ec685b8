/* Means, debts, absences and final marks, in the diary, on the page and at a glance of the class.
 */
#include "proto/short_names.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#define MARK(name) ZHURNAL__V1__MARK_KIND__MARK_KIND_##name

enum {
    NEW_PAGE = 140,
    GROUP = 141,
    GROUP_PAGE = 142,
    OWN_PAGE = 143,
    GROUP_SUBJECT = 144,
    WORK = 145,
    FIRST_QUARTER = 146,
    WHOLE_YEAR = 147,
    EXAM = 148
};

static struct school_draft *begin(struct rules_fixture *f)
{
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
}

static const Zhurnal__V1__GetClassResponse *read_class(struct rules_fixture *f, uint64_t person)
{
    Zhurnal__V1__GetClassRequest request = ZHURNAL__V1__GET_CLASS_REQUEST__INIT;
    request.class_id = CLASS;
    return views_read_as(f, person, 0, VIEWS_CALL(get_class, reads_get_class), &request);
}

static const Zhurnal__V1__GetPageResponse *read_page(struct rules_fixture *f, uint64_t page)
{
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.page = page;
    return views_read_as(f, HEAD, 0, VIEWS_CALL(get_page, reads_get_page), &request);
}

static const Zhurnal__V1__SubjectResult *result_of(
    const Zhurnal__V1__GetClassResponse *class, uint64_t pupil, uint64_t subject)
{
    for (size_t i = 0; i < class->n_results; i++) {
        if (class->results[i]->pupil == pupil && class->results[i]->subject == subject) {
            return class->results[i];
        }
    }
    return NULL;
}

static void brings_marks(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__MarksBrought *brought = DRAFT_ADD(draft, marks_brought, MARKS_BROUGHT);
    brought->pupil = ANNA;
    brought->subject = SUBJECT;
    brought->period = QUARTER;
    brought->n_marks = 1;
    brought->marks = draft_alloc(draft, sizeof *brought->marks);
    brought->marks[0] = rules_number(draft, 2);
    assert_int_equal(rules_end(f), 0);
}

/* R40: the class teacher sees means, debts and absences. Weights count, and so do marks that a
 * pupil brought from another school. */
static void a_class_is_shown_at_a_glance(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct school_draft *draft = begin(f);
    rules_add_mark(draft, ANNA, 5)->weight = 3;
    rules_add_mark(draft, BORIS, 0)->mark->mark_kind = MARK(DEBT);
    views_call_roll(draft, VERA);
    assert_int_equal(rules_end(f), 0);
    brings_marks(f);

    const Zhurnal__V1__GetClassResponse *class = read_class(f, CLASS_TEACHER);
    assert_int_equal(class->n_pupils, 3);
    assert_string_equal(class->pupils[0]->name, "Алиева");
    assert_int_equal(class->n_pages, 2);
    assert_int_equal(class->n_results, 3);
    const Zhurnal__V1__SubjectResult *anna = result_of(class, ANNA, SUBJECT);
    assert_int_equal(anna->period, QUARTER);
    assert_int_equal(anna->mean, 425); /* (5 · 3 + 2) : 4 */
    assert_int_equal(anna->marks, 2);
    assert_int_equal(result_of(class, BORIS, SUBJECT)->debts, 1);
    assert_int_equal(result_of(class, BORIS, SUBJECT)->mean, 0);
    assert_int_equal(result_of(class, VERA, SUBJECT)->absences, 1);
}

static void open_page(
    struct school_draft *draft, uint64_t page, uint64_t class_id, uint64_t group, uint64_t pupil)
{
    Zhurnal__V1__PageOpened *opened = DRAFT_ADD(draft, page_opened, PAGE_OPENED);
    opened->page = page;
    opened->year = YEAR;
    opened->subject = SUBJECT;
    if (class_id != 0) {
        opened->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID;
        opened->class_id = class_id;
    } else if (group != 0) {
        opened->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP;
        opened->group = group;
        opened->subject = GROUP_SUBJECT;
    } else {
        opened->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL;
        opened->pupil = pupil;
    }
    rules_assign(draft, TEACHER, page, MONDAY);
}

static struct rules_event set_work(
    struct rules_fixture *f, uint32_t weight, const struct rules_event *before)
{
    struct school_draft *draft = begin(f);
    Zhurnal__V1__WorkSet *work = DRAFT_ADD(draft, work_set, WORK_SET);
    work->work = WORK;
    work->lesson = LESSON;
    work->work_kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_DICTATION;
    work->weight = weight;
    if (before != NULL) {
        rules_replace(draft, before, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    }
    assert_int_equal(rules_end(f), 0);
    return rules_event(f, 1);
}

/* Marks keep the weight of their work, also when it is corrected after them. */
static void a_corrected_weight_counts_for_marks_that_stand(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct rules_event work = set_work(f, 1, NULL);
    struct school_draft *draft = begin(f);
    Zhurnal__V1__MarkSet *mark = rules_add_mark(draft, ANNA, 5);
    mark->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK;
    mark->work = WORK;
    rules_add_mark(draft, ANNA, 2);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(result_of(read_class(f, HEAD), ANNA, SUBJECT)->mean, 350);

    work = set_work(f, 2, &work);
    (void)set_work(f, 3, &work);
    assert_int_equal(
        result_of(read_class(f, HEAD), ANNA, SUBJECT)->mean, 425); /* (5 · 3 + 2) : 4 */
    const Zhurnal__V1__GetPageResponse *page = read_page(f, PAGE);
    assert_int_equal(page->lessons[0]->n_marks, 2);
    assert_int_equal(page->lessons[0]->marks[0]->weight, 3);
    assert_int_equal(page->results[0]->mean, 425);
}

/* Anna moves to another class, whose page shows what she brought along. */
static void marks_of_the_former_class_come_along(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(begin(f), ANNA, 4);
    assert_int_equal(rules_end(f), 0);
    brings_marks(f);
    open_page(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), NEW_PAGE, OTHER_CLASS, 0, 0);
    assert_int_equal(rules_end(f), 0);
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, TUESDAY);

    const Zhurnal__V1__GetPageResponse *page = read_page(f, NEW_PAGE);
    assert_int_equal(page->n_pupils, 1);
    assert_int_equal(page->pupils[0]->from_day, TUESDAY);
    assert_int_equal(page->pupils[0]->n_brought, 2);
    assert_int_equal(page->pupils[0]->brought[0]->day, MONDAY);
    assert_int_equal(page->pupils[0]->brought[0]->mark->number, 4);
    assert_int_equal(page->pupils[0]->brought[0]->period, QUARTER);
    assert_int_equal(page->pupils[0]->brought[0]->author, TEACHER);
    assert_string_equal(page->pupils[0]->brought[0]->author_name, "Магомадов");
    assert_true(page->pupils[0]->brought[0]->recorded_at_ms > 0);
    assert_int_equal(page->pupils[0]->brought[1]->day, 0);
    assert_int_equal(page->pupils[0]->brought[1]->mark->number, 2);
    assert_int_equal(page->n_results, 1);
    assert_int_equal(page->results[0]->mean, 300);

    page = read_page(f, PAGE);
    assert_int_equal(page->pupils[0]->person, ANNA);
    assert_int_equal(page->pupils[0]->to_day, MONDAY);
}

static const Zhurnal__V1__GetDiaryResponse *read_week_of_anna(struct rules_fixture *f)
{
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = ANNA;
    request.from_day = MONDAY;
    request.to_day = MONDAY + 6;
    return views_read_as(f, HEAD, 0, VIEWS_CALL(get_diary, reads_get_diary), &request);
}

/* The call's answer must have this mean of Anna in the quarter. */
static void expect_mean(Zhurnal__V1__SubjectResult *const *results, size_t count, uint32_t mean)
{
    for (size_t i = 0; i < count; i++) {
        if (results[i]->pupil == ANNA && results[i]->subject == SUBJECT &&
            results[i]->period == QUARTER) {
            assert_int_equal(results[i]->mean, mean);
            return;
        }
    }
    fail_msg("there is no result of Anna");
}

/* The order comes after the mark, and says from which day on Anna was in the other class. */
static void has_one_mean_if_moved_from(struct rules_fixture *f, uint32_t day)
{
    Zhurnal__V1__GetClassRequest request = ZHURNAL__V1__GET_CLASS_REQUEST__INIT;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(begin(f), ANNA, 4);
    assert_int_equal(rules_end(f), 0);
    open_page(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), NEW_PAGE, OTHER_CLASS, 0, 0);
    assert_int_equal(rules_end(f), 0);
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, day);

    const Zhurnal__V1__GetPageResponse *page = read_page(f, NEW_PAGE);
    assert_int_equal(page->pupils[0]->n_brought, 1);
    expect_mean(page->results, page->n_results, 400);
    const Zhurnal__V1__GetDiaryResponse *diary = read_week_of_anna(f);
    expect_mean(diary->results, diary->n_results, 400);
    assert_int_equal(diary->n_lessons, 1);
    request.class_id = OTHER_CLASS;
    const Zhurnal__V1__GetClassResponse *class =
        views_read_as(f, HEAD, 0, VIEWS_CALL(get_class, reads_get_class), &request);
    expect_mean(class->results, class->n_results, 400);
}

static void the_mean_is_the_same_though_she_left_before_the_quarter(void **state)
{
    has_one_mean_if_moved_from(*state, 20261030);
}

static void marks_count_though_she_was_never_in_the_class(void **state)
{
    has_one_mean_if_moved_from(*state, SET_UP_DAY);
}

/* For the summary sheet of a year: Anna comes in the third quarter. */
static void a_year_has_what_was_before_the_pupil_came(void **state)
{
    enum { THIRD = 102, JANUARY = 20270118 };
    struct rules_fixture *f = *state;
    Zhurnal__V1__GetClassRequest request = ZHURNAL__V1__GET_CLASS_REQUEST__INIT;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    rules_define_period(
        draft, THIRD, ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER, 20270111, 20270320)
        ->number = 3;
    assert_int_equal(rules_end(f), 0);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(begin(f), ANNA, 4);
    assert_int_equal(rules_end(f), 0);
    rules_wait_until(f, JANUARY, AT(9, 0));
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, JANUARY);

    request.class_id = OTHER_CLASS;
    request.period = THIRD;
    const Zhurnal__V1__GetClassResponse *class =
        views_read_as(f, HEAD, 0, VIEWS_CALL(get_class, reads_get_class), &request);
    assert_int_equal(class->n_pupils, 1);
    assert_int_equal(class->n_results, 0);
    request.all_periods = true;
    class = views_read_as(f, HEAD, 0, VIEWS_CALL(get_class, reads_get_class), &request);
    expect_mean(class->results, class->n_results, 400);
}

/* Anna sits in the other class from Monday on, and the order is recorded on Wednesday. Until then
 * her old teacher notes that she is missing, and gives her a mark for a work. */
static void who_had_moved_already_was_not_absent(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct school_draft *draft = begin(f);
    views_call_roll(draft, ANNA);
    assert_int_equal(rules_end(f), 0);
    rules_hold_lesson(f, LESSON + 1, MONDAY, 2);
    rules_add_mark(begin(f), ANNA, 4)->lesson = LESSON + 1;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(result_of(read_class(f, HEAD), ANNA, SUBJECT)->absences, 1);
    assert_int_equal(read_week_of_anna(f)->n_lessons, 2);
    rules_wait_until(f, WEDNESDAY, AT(9, 0));
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, MONDAY);

    const Zhurnal__V1__SubjectResult *anna = result_of(read_class(f, HEAD), ANNA, SUBJECT);
    assert_int_equal(anna->absences, 0);
    assert_int_equal(anna->mean, 400);
    const Zhurnal__V1__GetPageResponse *page = read_page(f, PAGE);
    assert_int_equal(page->pupils[0]->person, ANNA);
    assert_int_equal(page->pupils[0]->to_day, MONDAY - 1); /* Whatever marks she got later. */
    assert_int_equal(page->results[0]->pupil, ANNA);
    assert_int_equal(page->results[0]->absences, 0);
    assert_true(page->lessons[0]->attendance_taken);
    assert_int_equal(page->lessons[0]->n_attendance, 0);
    const Zhurnal__V1__GetDiaryResponse *diary = read_week_of_anna(f);
    assert_int_equal(diary->n_lessons, 1);
    assert_int_equal(diary->lessons[0]->lesson->lesson, LESSON + 1);
    assert_int_equal(diary->lessons[0]->lesson->n_marks, 1);
}

/* R36, R37, R38: Anna is in a group, and Boris has a page of his own instead of the class's. */
static void set_up_pages(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__SubjectDefined *defined = DRAFT_ADD(draft, subject_defined, SUBJECT_DEFINED);
    defined->subject = GROUP_SUBJECT;
    defined->name = draft_text(draft, "Английский язык");
    defined->scale = ZHURNAL__V1__SCALE__SCALE_FIVE;
    defined->marked = true;
    Zhurnal__V1__GroupFormed *formed = DRAFT_ADD(draft, group_formed, GROUP_FORMED);
    formed->group = GROUP;
    formed->year = YEAR;
    formed->name = draft_text(draft, "5А, первая");
    Zhurnal__V1__GroupJoined *joined = DRAFT_ADD(draft, group_joined, GROUP_JOINED);
    joined->group = GROUP;
    joined->pupil = ANNA;
    open_page(draft, GROUP_PAGE, 0, GROUP, 0);
    Zhurnal__V1__IndividualPlanSet *plan =
        DRAFT_ADD(draft, individual_plan_set, INDIVIDUAL_PLAN_SET);
    plan->pupil = BORIS;
    plan->subject = SUBJECT;
    plan->from_day = MONDAY;
    open_page(draft, OWN_PAGE, 0, 0, BORIS);
    assert_int_equal(rules_end(f), 0);
}

static void pages_of_groups_and_single_pupils_belong_to_the_class(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(8, 0));
    set_up_pages(f);
    struct school_draft *draft = begin(f);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = LESSON;
    held->page = OWN_PAGE;
    held->slot = 1;
    rules_add_mark(draft, BORIS, 5);
    assert_int_equal(rules_end(f), 0);

    /* R41 */
    const Zhurnal__V1__GetClassResponse *class = read_class(f, CLASS_TEACHER);
    assert_int_equal(class->n_pages, 4);
    assert_string_equal(class->pages[0]->subject_name, "Английский язык");
    assert_string_equal(class->pages[0]->class_name, "5А, первая");
    for (size_t i = 0; i < class->n_pages; i++) { /* Whatever their names say. */
        assert_int_equal(class->pages[i]->grade, 5);
    }
    assert_int_equal(result_of(class, BORIS, SUBJECT)->mean, 500);

    const Zhurnal__V1__GetPageResponse *page = read_page(f, GROUP_PAGE);
    assert_int_equal(page->n_pupils, 1);
    assert_int_equal(page->pupils[0]->person, ANNA);
    page = read_page(f, OWN_PAGE);
    assert_int_equal(page->n_pupils, 1);
    assert_int_equal(page->pupils[0]->person, BORIS);
    assert_int_equal(page->grade, 5);
    page = read_page(f, PAGE);
    assert_int_equal(page->n_pupils, 3); /* Boris until the plan began. */
    assert_int_equal(page->pupils[1]->person, BORIS);
    assert_int_equal(page->pupils[1]->to_day, MONDAY - 1);
}

static void set_final(struct school_draft *draft, uint64_t period, uint32_t number)
{
    Zhurnal__V1__FinalMarkSet *set = DRAFT_ADD(draft, final_mark_set, FINAL_MARK_SET);
    set->pupil = ANNA;
    set->page = PAGE;
    set->period = period;
    set->mark = rules_number(draft, number);
}

/* One final mark of a pupil, subject and period. */
static void a_final_mark_stands_with_the_results(void **state)
{
    struct rules_fixture *f = *state;
    set_final(begin(f), QUARTER, 4);
    rules_wait_until(f, MONDAY, AT(9, 0));
    assert_int_equal(rules_end(f), 0);
    const Zhurnal__V1__SubjectResult *anna = result_of(read_class(f, HEAD), ANNA, SUBJECT);
    assert_non_null(anna);
    assert_int_equal(anna->final_mark->number, 4);
    assert_int_equal(anna->ref->event, 1);
    assert_int_equal(anna->day, MONDAY);
    assert_int_equal(anna->marks, 0);
}

/* The mean with which the journal compares a year's mark, not that of all its lessons. */
static void a_year_has_the_mean_of_its_final_marks(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), MONDAY);
    rules_define_period(draft, FIRST_QUARTER, PERIOD(QUARTER), 20260901, 20261026);
    rules_define_period(draft, WHOLE_YEAR, PERIOD(YEAR), 20260901, 20270526);
    rules_define_period(draft, EXAM, PERIOD(EXAM), 20270527, 20270620);
    assert_int_equal(rules_end(f), 0);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(begin(f), ANNA, 2);
    assert_int_equal(rules_end(f), 0);
    set_final(begin(f), FIRST_QUARTER, 5);
    assert_int_equal(rules_end(f), 0);
    set_final(begin(f), QUARTER, 4);
    assert_int_equal(rules_end(f), 0);
    rules_wait_until(f, 20270601, AT(9, 0));
    set_final(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), 20270601), EXAM, 3);
    assert_int_equal(rules_end(f), 0);

    assert_int_equal(read_class(f, HEAD)->results[0]->period, QUARTER); /* Exams have no means. */
    const Zhurnal__V1__GetPageResponse *page = read_page(f, PAGE);
    assert_int_equal(page->n_results, 4); /* The exam too, which comes after the last lesson. */
    for (size_t i = 0; i < page->n_results; i++) {
        const Zhurnal__V1__SubjectResult *result = page->results[i];
        assert_int_equal(result->mean,
            result->period == WHOLE_YEAR    ? 450
                : result->period == QUARTER ? 200
                                            : 0);
    }
}

/* As for somebody who came from another school with his quarters' marks. */
static void final_marks_alone_have_a_mean(void **state)
{
    struct rules_fixture *f = *state;
    rules_define_period(
        rules_begin(f, HEAD, ROLE(HEAD), MONDAY), WHOLE_YEAR, PERIOD(YEAR), 20260901, 20270526);
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    set_final(begin(f), QUARTER, 4);
    assert_int_equal(rules_end(f), 0);
    const Zhurnal__V1__GetPageResponse *page = read_page(f, PAGE);
    assert_int_equal(page->n_results, 2);
    assert_int_equal(page->results[0]->mean + page->results[1]->mean, 400);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_class_is_shown_at_a_glance),
        TEST(a_corrected_weight_counts_for_marks_that_stand),
        TEST(marks_of_the_former_class_come_along),
        TEST(the_mean_is_the_same_though_she_left_before_the_quarter),
        TEST(marks_count_though_she_was_never_in_the_class),
        TEST(a_year_has_what_was_before_the_pupil_came),
        TEST(who_had_moved_already_was_not_absent),
        TEST(pages_of_groups_and_single_pupils_belong_to_the_class),
        TEST(a_final_mark_stands_with_the_results),
        TEST(a_year_has_the_mean_of_its_final_marks),
        TEST(final_marks_alone_have_a_mean),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
