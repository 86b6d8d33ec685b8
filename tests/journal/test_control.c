/* What the office and a page's teacher read about control: GetControl. */
#include "proto/short_names.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#define CONTROL VIEWS_CALL(get_control, reads_get_control)

enum { REMARK = 700, JANUARY = 20270112 };

static uint32_t add_text(struct school_draft *draft, const char *text)
{
    return draft_part(draft, TEACHER, ZHURNAL__V1__BASIS__BASIS_SERVICE, text);
}

static struct school_draft *as_deputy(struct rules_fixture *f, uint32_t day)
{
    return rules_begin(f, DEPUTY, ROLE(DEPUTY), day);
}

static void inspect(struct rules_fixture *f)
{
    struct school_draft *draft = as_deputy(f, MONDAY);
    Zhurnal__V1__InspectionRecorded *inspection =
        DRAFT_ADD(draft, inspection_recorded, INSPECTION_RECORDED);
    inspection->pages = draft_alloc(draft, 2 * sizeof *inspection->pages);
    inspection->pages[inspection->n_pages++] = PAGE;
    inspection->pages[inspection->n_pages++] = OTHER_PAGE;
    Zhurnal__V1__Remark *remark = draft_message(draft, &zhurnal__v1__remark__descriptor);
    remark->remark = REMARK;
    remark->page = PAGE;
    remark->due_day = TUESDAY;
    remark->text_part = add_text(draft, "Нет тем за 16 ноября");
    inspection->remarks = draft_alloc(draft, sizeof(void *));
    inspection->remarks[inspection->n_remarks++] = remark;
    assert_int_equal(rules_end_at(f, MONDAY, AT(15, 0)), 0);
}

static const Zhurnal__V1__GetControlResponse *read_as(struct rules_fixture *f, uint64_t person)
{
    Zhurnal__V1__GetControlRequest request = ZHURNAL__V1__GET_CONTROL_REQUEST__INIT;
    return views_read_as(f, person, 0, CONTROL, &request);
}

/* R34 */
static void a_remark_is_read_by_whom_it_is_for_until_it_is_closed(void **state)
{
    struct rules_fixture *f = *state;
    inspect(f);
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    Zhurnal__V1__RemarkAnswered *answered = DRAFT_ADD(draft, remark_answered, REMARK_ANSWERED);
    answered->remark = REMARK;
    answered->text_part = add_text(draft, "Записала");
    assert_int_equal(rules_end(f), 0);

    const Zhurnal__V1__GetControlResponse *control = read_as(f, TEACHER);
    assert_int_equal(control->n_pages, 1);
    assert_int_equal(control->pages[0]->page->page, PAGE);
    assert_int_equal(control->pages[0]->n_remarks, 1);
    const Zhurnal__V1__OpenRemark *remark = control->pages[0]->remarks[0];
    assert_int_equal(remark->remark, REMARK);
    assert_int_equal(remark->due_day, TUESDAY);
    assert_string_equal(remark->text, "Нет тем за 16 ноября");
    assert_int_equal(remark->n_answers, 1);
    assert_string_equal(remark->answers[0]->text, "Записала");
    assert_string_equal(remark->answers[0]->author_name, "Магомадов");

    control = read_as(f, OTHER_TEACHER);
    assert_int_equal(control->n_pages, 1);
    assert_int_equal(control->pages[0]->n_remarks, 0);
    assert_int_equal(read_as(f, CLASS_TEACHER)->n_pages, 0);
    assert_int_equal(read_as(f, DEPUTY)->n_pages, 2);

    Zhurnal__V1__RemarkClosed *closed =
        DRAFT_ADD(as_deputy(f, MONDAY), remark_closed, REMARK_CLOSED);
    closed->remark = REMARK;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_as(f, TEACHER)->pages[0]->n_remarks, 0);
}

/* R37 */
static void sign_off(struct rules_fixture *f, struct school_draft *draft, uint64_t period)
{
    Zhurnal__V1__PageSignedOff *signed_off = DRAFT_ADD(draft, page_signed_off, PAGE_SIGNED_OFF);
    signed_off->page = PAGE;
    signed_off->period = period;
    signed_off->seen_index = f->ledger.last;
    assert_int_equal(rules_end(f), 0);
}

static void unlock_quarter(struct rules_fixture *f)
{
    struct school_draft *draft = as_deputy(f, JANUARY);
    Zhurnal__V1__UnlockGranted *granted = DRAFT_ADD(draft, unlock_granted, UNLOCK_GRANTED);
    granted->page = PAGE;
    granted->period = QUARTER;
    granted->to_day = JANUARY + 1;
    granted->reason_part = add_text(draft, "Пересдача");
    assert_int_equal(rules_end(f), 0);
}

static void a_lock_says_who_signed_and_until_when_it_is_open(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, JANUARY, AT(9, 0));
    sign_off(f, as_deputy(f, JANUARY), QUARTER);
    const Zhurnal__V1__GetControlResponse *control = read_as(f, TEACHER);
    assert_int_equal(control->pages[0]->n_locks, 1);
    assert_int_equal(control->pages[0]->locks[0]->period, QUARTER);
    assert_int_equal(control->pages[0]->locks[0]->open_to_day, 0);

    unlock_quarter(f);
    control = read_as(f, TEACHER);
    assert_int_equal(control->pages[0]->locks[0]->open_to_day, JANUARY + 1);
    assert_string_equal(control->pages[0]->locks[0]->open_reason, "Пересдача");

    rules_wait_until(f, JANUARY + 2, AT(9, 0));
    assert_int_equal(read_as(f, TEACHER)->pages[0]->locks[0]->open_to_day, 0);
}

/* The year cannot be closed before that. */
static void after_any_unlock_the_year_is_signed_off_again(void **state)
{
    enum { WHOLE_YEAR = 102 };
    struct rules_fixture *f = *state;
    rules_wait_until(f, JANUARY, AT(9, 0));
    rules_define_period(as_deputy(f, JANUARY), WHOLE_YEAR,
        ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR, SET_UP_DAY, 20270526);
    assert_int_equal(rules_end(f), 0);
    sign_off(f, as_deputy(f, JANUARY), QUARTER);
    sign_off(f, rules_begin(f, HEAD, ROLE(HEAD), JANUARY), WHOLE_YEAR);
    assert_int_equal(read_as(f, HEAD)->pages[0]->n_locks, 2);
    unlock_quarter(f);
    rules_wait_until(f, JANUARY + 2, AT(9, 0));
    const Zhurnal__V1__GetControlResponse *control = read_as(f, HEAD);
    assert_int_equal(control->pages[0]->n_locks, 1);
    assert_int_equal(control->pages[0]->locks[0]->period, QUARTER);
    sign_off(f, rules_begin(f, HEAD, ROLE(HEAD), JANUARY), WHOLE_YEAR);
    assert_int_equal(read_as(f, HEAD)->pages[0]->n_locks, 2);
}

static const Zhurnal__V1__PeriodLock *compare(
    struct rules_fixture *f, uint64_t person, uint64_t period, uint64_t as_of)
{
    Zhurnal__V1__GetControlRequest request = ZHURNAL__V1__GET_CONTROL_REQUEST__INIT;
    request.page = PAGE;
    request.with_changes = true;
    request.period = period;
    request.as_of_index = as_of;
    const Zhurnal__V1__GetControlResponse *control = views_read_as(f, person, 0, CONTROL, &request);
    assert_int_equal(control->pages[0]->n_locks, 1);
    assert_int_equal(control->pages[0]->locks[0]->period, period);
    return control->pages[0]->locks[0];
}

static void a_late_order_shows_until_the_page_is_signed_anew(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, JANUARY, AT(9, 0));
    sign_off(f, as_deputy(f, JANUARY), QUARTER);
    const uint64_t signing = f->ledger.last;
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, JANUARY);
    assert_false(compare(f, HEAD, QUARTER, 0)->changed);
    assert_int_equal(compare(f, HEAD, QUARTER, 0)->index, signing);

    rules_move_pupil(f, BORIS, CLASS, OTHER_CLASS, MONDAY);
    const uint64_t order = f->ledger.last;
    assert_true(compare(f, HEAD, QUARTER, 0)->changed);
    assert_false(compare(f, HEAD, QUARTER, order - 1)->changed);
    assert_false(read_as(f, HEAD)->pages[0]->locks[0]->changed);

    sign_off(f, as_deputy(f, JANUARY), QUARTER);
    assert_false(compare(f, HEAD, QUARTER, 0)->changed);
    assert_int_equal(compare(f, HEAD, QUARTER, 0)->index, f->ledger.last);
    assert_true(compare(f, HEAD, QUARTER, order)->changed);
}

static void a_closed_year_hides_no_change_and_signs_the_other_periods(void **state)
{
    enum { WHOLE_YEAR = 102, FIRST_QUARTER, JUNE = 20270610 };
    struct rules_fixture *f = *state;
    rules_wait_until(f, JUNE, AT(9, 0));
    struct school_draft *draft = as_deputy(f, JUNE);
    rules_define_period(
        draft, WHOLE_YEAR, ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR, SET_UP_DAY, 20270526);
    rules_define_period(
        draft, FIRST_QUARTER, ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER, SET_UP_DAY, 20261024);
    assert_int_equal(rules_end(f), 0);
    sign_off(f, as_deputy(f, JUNE), QUARTER);
    rules_move_pupil(f, BORIS, CLASS, OTHER_CLASS, MONDAY);
    draft = rules_begin(f, HEAD, ROLE(HEAD), JUNE);
    for (uint64_t page = PAGE; page <= OTHER_PAGE; page++) {
        Zhurnal__V1__PageSignedOff *off = DRAFT_ADD(draft, page_signed_off, PAGE_SIGNED_OFF);
        off->page = page;
        off->period = WHOLE_YEAR;
        off->seen_index = f->ledger.last;
    }
    Zhurnal__V1__YearClosed *closed = DRAFT_ADD(draft, year_closed, YEAR_CLOSED);
    closed->year = YEAR;
    assert_int_equal(rules_end(f), 0);
    assert_true(compare(f, HEAD, QUARTER, 0)->changed);
    assert_false(compare(f, HEAD, QUARTER, 0)->by_closing);
    assert_true(compare(f, HEAD, FIRST_QUARTER, 0)->by_closing);
    assert_false(compare(f, HEAD, FIRST_QUARTER, 0)->changed);

    rules_move_pupil(f, VERA, CLASS, OTHER_CLASS, 20261001);
    assert_true(compare(f, HEAD, FIRST_QUARTER, 0)->changed);
    sign_off(f, as_deputy(f, JUNE), FIRST_QUARTER);
    assert_false(compare(f, HEAD, FIRST_QUARTER, 0)->changed);
    assert_true(compare(f, HEAD, WHOLE_YEAR, 0)->changed);
}

static void a_class_teacher_learns_of_changes_and_of_no_text(void **state)
{
    struct rules_fixture *f = *state;
    inspect(f);
    rules_wait_until(f, JANUARY, AT(9, 0));
    sign_off(f, as_deputy(f, JANUARY), QUARTER);
    unlock_quarter(f);
    assert_string_equal(compare(f, TEACHER, QUARTER, 0)->open_reason, "Пересдача");
    assert_string_equal(compare(f, CLASS_TEACHER, QUARTER, 0)->open_reason, "");
    Zhurnal__V1__GetControlRequest request = ZHURNAL__V1__GET_CONTROL_REQUEST__INIT;
    request.page = PAGE;
    assert_int_equal(views_try_as(f, CLASS_TEACHER, 0, CONTROL, &request), STATUS_DENIED);
    request.with_changes = true;
    const Zhurnal__V1__GetControlResponse *control =
        views_read_as(f, CLASS_TEACHER, 0, CONTROL, &request);
    assert_int_equal(control->pages[0]->n_remarks, 0);
    assert_int_equal(views_try_as(f, GUARDIAN, 0, CONTROL, &request), STATUS_DENIED);
    assert_int_equal(views_try_as(f, OTHER_TEACHER, 0, CONTROL, &request), STATUS_DENIED);
}

static void families_read_no_control(void **state)
{
    Zhurnal__V1__GetControlRequest request = ZHURNAL__V1__GET_CONTROL_REQUEST__INIT;
    assert_int_equal(views_try_as(*state, GUARDIAN, 0, CONTROL, &request), STATUS_DENIED);
    request.page = PAGE;
    assert_int_equal(views_try_as(*state, GUARDIAN, 0, CONTROL, &request), STATUS_DENIED);
    assert_int_equal(views_try_as(*state, OTHER_TEACHER, 0, CONTROL, &request), STATUS_DENIED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            a_remark_is_read_by_whom_it_is_for_until_it_is_closed, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_lock_says_who_signed_and_until_when_it_is_open, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            after_any_unlock_the_year_is_signed_off_again, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_late_order_shows_until_the_page_is_signed_anew, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(a_closed_year_hides_no_change_and_signs_the_other_periods,
            rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_class_teacher_learns_of_changes_and_of_no_text, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(families_read_no_control, rules_set_up, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
