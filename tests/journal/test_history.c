/* What stood in the journal before: GetHistory, and reading as of an index. */
#include "base/sha256.h"
#include "proto/short_names.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#define REASON(name) ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_##name
#define HISTORY      VIEWS_CALL(get_history, reads_get_history)

static struct school_draft *begin(struct rules_fixture *f)
{
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
}

static struct rules_event record(struct rules_fixture *f)
{
    assert_int_equal(rules_end(f), 0);
    return rules_event(f, 1);
}

/* ANNA got a 3, which became a 4 with a reason. */
static struct rules_event correct_a_mark(struct rules_fixture *f, struct rules_event *first)
{
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(begin(f), ANNA, 3);
    *first = record(f);
    struct school_draft *draft = begin(f);
    rules_add_mark(draft, ANNA, 4);
    rules_replace(draft, first, REASON(REASSESSED));
    draft->events[0]->correction_reason_part =
        draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_LAW, "пересчитано");
    return record(f);
}

static Zhurnal__V1__GetHistoryRequest request_for(
    struct rules_event *event, Zhurnal__V1__EventRef *ref)
{
    Zhurnal__V1__GetHistoryRequest request = ZHURNAL__V1__GET_HISTORY_REQUEST__INIT;
    zhurnal__v1__event_ref__init(ref);
    ref->entry_id.data = event->entry_id;
    ref->entry_id.len = sizeof event->entry_id;
    ref->event = event->number;
    request.ref = ref;
    return request;
}

/* R14, R15: a correction leaves the old value legible, with who, when and why; the family sees it
 * too, and no other family. */
static void a_correction_leaves_the_old_mark_legible(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event first;
    struct rules_event second = correct_a_mark(f, &first);
    struct rules_event *const events[] = {&first, &second};
    Zhurnal__V1__EventRef ref;
    for (size_t i = 0; i < 2; i++) {
        Zhurnal__V1__GetHistoryRequest request = request_for(events[i], &ref);
        const Zhurnal__V1__GetHistoryResponse *history =
            views_read_as(f, GUARDIAN, ROLE(GUARDIAN), HISTORY, &request);
        assert_int_equal(history->n_versions, 2);
        assert_int_equal(history->versions[0]->fact->event->mark_set->mark->number, 3);
        assert_int_equal(history->versions[1]->fact->event->mark_set->mark->number, 4);
        assert_int_equal(history->versions[1]->author, TEACHER);
        assert_string_equal(history->versions[1]->author_name, "Магомадов");
        assert_true(history->versions[1]->recorded_at_ms > history->versions[0]->recorded_at_ms);
        assert_string_equal(history->versions[1]->fact->parts[0], "пересчитано");
    }
    Zhurnal__V1__GetHistoryRequest request = request_for(&first, &ref);
    assert_int_equal(views_try_as(f, BORIS, ROLE(PUPIL), HISTORY, &request), STATUS_DENIED);
}

static void the_last_version_of_a_voided_mark_is_the_void(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event first;
    struct rules_event second = correct_a_mark(f, &first);
    rules_void(begin(f), &second, REASON(SLIP));
    struct rules_event third = record(f);
    Zhurnal__V1__EventRef ref;
    Zhurnal__V1__GetHistoryRequest request = request_for(&third, &ref);
    const Zhurnal__V1__GetHistoryResponse *history =
        views_read_as(f, TEACHER, 0, HISTORY, &request);
    assert_int_equal(history->n_versions, 3);
    assert_int_equal(
        history->versions[2]->fact->event->kind_case, ZHURNAL__V1__EVENT__KIND_ENTRY_VOIDED);
    assert_int_equal(history->versions[2]->author, TEACHER);
}

/* R10: the name of who corrected it is that of then, and later corrections had not come. */
static void a_history_is_shown_as_it_stood_at_an_index(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event first;
    struct rules_event second = correct_a_mark(f, &first);
    uint64_t corrected = f->ledger.last;
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__PersonUpdated *updated = DRAFT_ADD(draft, person_updated, PERSON_UPDATED);
    updated->person = TEACHER;
    updated->surname_part = draft_part(draft, TEACHER, ZHURNAL__V1__BASIS__BASIS_LAW, "Юнусов");
    assert_int_equal(rules_end(f), 0);
    rules_void(begin(f), &second, REASON(SLIP));
    struct rules_event third = record(f);
    Zhurnal__V1__EventRef ref;
    Zhurnal__V1__GetHistoryRequest request = request_for(&third, &ref);
    const struct {
        uint64_t as_of;
        size_t versions;
        const char *name;
    } cases[] = {{0, 3, "Юнусов"}, {corrected + 1, 2, "Юнусов"}, {corrected, 2, "Магомадов"},
        {corrected - 1, 1, "Магомадов"}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        request.as_of_index = cases[i].as_of;
        const Zhurnal__V1__GetHistoryResponse *history =
            views_read_as(f, HEAD, 0, HISTORY, &request);
        assert_int_equal(history->n_versions, cases[i].versions);
        assert_string_equal(history->versions[0]->author_name, cases[i].name);
    }
    request.as_of_index = corrected - 2;
    assert_int_equal(views_try_as(f, HEAD, 0, HISTORY, &request), STATUS_NOT_FOUND);
}

/* Whoever prints a page again asks what its entry has registered. */
static void a_printout_is_read_by_who_registered_it(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), MONDAY);
    Zhurnal__V1__PrintoutIssued *issued = DRAFT_ADD(draft, printout_issued, PRINTOUT_ISSUED);
    issued->of_case = ZHURNAL__V1__PRINTOUT_ISSUED__OF_PAGE;
    issued->page = PAGE;
    issued->printout_kind = ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_PAGE;
    issued->from_day = issued->to_day = MONDAY;
    issued->sha256.data = draft_alloc(draft, SHA256_SIZE);
    issued->sha256.len = SHA256_SIZE;
    struct rules_event event = record(f);
    Zhurnal__V1__EventRef ref;
    Zhurnal__V1__GetHistoryRequest request = request_for(&event, &ref);
    const Zhurnal__V1__GetHistoryResponse *history =
        views_read_as(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), HISTORY, &request);
    assert_int_equal(history->n_versions, 1);
    assert_int_equal(history->versions[0]->index, f->ledger.last);
    assert_int_equal(history->versions[0]->fact->event->printout_issued->page, PAGE);
    assert_int_equal(views_try_as(f, HEAD, 0, HISTORY, &request), STATUS_NOT_FOUND);
    assert_int_equal(views_try_as(f, TEACHER, 0, HISTORY, &request), STATUS_DENIED);
    ref.event = 2;
    assert_int_equal(views_try_as(f, CLASS_TEACHER, 0, HISTORY, &request), STATUS_DENIED);
}

/* The hash of a password would let a reader guess it. */
static void a_password_is_in_no_history(void **state)
{
    enum { LOGIN_SIZE = 32 };
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, ANNA, ROLE(PUPIL), MONDAY);
    Zhurnal__V1__CredentialSet *set = DRAFT_ADD(draft, credential_set, CREDENTIAL_SET);
    set->person = ANNA;
    set->login_hmac.len = LOGIN_SIZE;
    set->login_hmac.data = draft_alloc(draft, LOGIN_SIZE);
    set->secret_part = draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_SERVICE, "hash");
    struct rules_event event = record(f);
    Zhurnal__V1__EventRef ref;
    Zhurnal__V1__GetHistoryRequest request = request_for(&event, &ref);
    const Zhurnal__V1__GetHistoryResponse *history = views_read_as(f, HEAD, 0, HISTORY, &request);
    assert_int_equal(history->n_versions, 1);
    assert_int_equal(history->versions[0]->fact->n_parts, 0);
}

/* Nobody but the subscriber and the deliverer reads it. */
static void an_address_is_in_no_history(void **state)
{
    static Zhurnal__V1__NoticeTopic topics[] = {ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_MARK};
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, ANNA, ROLE(PUPIL), MONDAY);
    Zhurnal__V1__SubscriptionSet *set = DRAFT_ADD(draft, subscription_set, SUBSCRIPTION_SET);
    set->channel = ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL;
    set->n_topics = 1;
    set->topics = topics;
    set->address_part = draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_CONSENT, "a@b.example");
    struct rules_event event = record(f);
    Zhurnal__V1__EventRef ref;
    Zhurnal__V1__GetHistoryRequest request = request_for(&event, &ref);
    const Zhurnal__V1__GetHistoryResponse *history = views_read_as(f, HEAD, 0, HISTORY, &request);
    assert_int_equal(history->n_versions, 1);
    assert_int_equal(history->versions[0]->fact->n_parts, 0);
}

/* ---- as of an index ---- */

static const Zhurnal__V1__GetPageResponse *read_page(struct rules_fixture *f, uint64_t as_of)
{
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.page = PAGE;
    request.as_of_index = as_of;
    return views_read_as(f, HEAD, 0, VIEWS_CALL(get_page, reads_get_page), &request);
}

static const Zhurnal__V1__PageMark *mark_of(const Zhurnal__V1__GetPageResponse *page)
{
    assert_int_equal(page->n_lessons, 1);
    assert_int_equal(page->lessons[0]->n_marks, 1);
    return page->lessons[0]->marks[0];
}

/* R14: marks, names and class lists, each as it was. */
static void a_page_is_shown_as_it_stood_at_an_index(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event first;
    correct_a_mark(f, &first);
    uint64_t corrected = f->ledger.last;
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__PersonUpdated *updated = DRAFT_ADD(draft, person_updated, PERSON_UPDATED);
    updated->person = ANNA;
    updated->surname_part = draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_LAW, "Юнусова");
    assert_int_equal(rules_end(f), 0);
    draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY);
    Zhurnal__V1__PupilLeft *left = DRAFT_ADD(draft, pupil_left, PUPIL_LEFT);
    left->pupil = BORIS;
    left->class_id = CLASS;
    left->order_number = draft_text(draft, "82 от 23.11.2026");
    assert_int_equal(rules_end(f), 0);

    const Zhurnal__V1__GetPageResponse *page = read_page(f, 0);
    assert_int_equal(page->index, f->ledger.last);
    assert_int_equal(mark_of(page)->mark->number, 4);
    assert_int_equal(mark_of(page)->corrections, 1);
    assert_string_equal(page->pupils[2]->name, "Юнусова");
    assert_int_equal(page->pupils[0]->to_day, SET_UP_DAY);

    page = read_page(f, corrected - 1);
    assert_int_equal(page->index, corrected - 1);
    assert_int_equal(mark_of(page)->mark->number, 3);
    assert_int_equal(mark_of(page)->corrections, 0);
    assert_string_equal(page->pupils[0]->name, "Алиева");
    assert_int_equal(page->pupils[1]->to_day, 0);
}

/* Rights are those of today: nobody reads the past who may not read the present. */
static void the_past_opens_no_page(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    uint64_t before = f->ledger.last;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__TeachingEnded *ended = DRAFT_ADD(draft, teaching_ended, TEACHING_ENDED);
    ended->teacher = TEACHER;
    ended->page = PAGE;
    ended->last_day = SET_UP_DAY;
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
    request.page = PAGE;
    request.as_of_index = before;
    assert_int_equal(
        views_try_as(f, TEACHER, 0, VIEWS_CALL(get_page, reads_get_page), &request), STATUS_DENIED);
}

/* One event of each kind about ANNA or all of the page, and the same about BORIS. */
static void record_for_both(struct rules_fixture *f)
{
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct school_draft *draft = begin(f);
    for (uint64_t pupil = ANNA; pupil <= BORIS; pupil++) {
        rules_add_mark(draft, pupil, 4);
        Zhurnal__V1__CommentAdded *comment = DRAFT_ADD(draft, comment_added, COMMENT_ADDED);
        comment->lesson = LESSON;
        comment->pupil = pupil;
        comment->text_part = draft_part(draft, pupil, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Молодец");
        rules_set_homework(draft, "№ 412", pupil == ANNA ? 0 : BORIS);
    }
    Zhurnal__V1__NoteAdded *note = DRAFT_ADD(draft, note_added, NOTE_ADDED);
    note->lesson = LESSON;
    note->text = draft_text(draft, "Дистанционно");
    Zhurnal__V1__WorkSet *work = DRAFT_ADD(draft, work_set, WORK_SET);
    work->work = LESSON;
    work->lesson = LESSON;
    views_call_roll(draft, ANNA); /* Names whoever was absent. */
}

/* GUARDIAN is ANNA's. */
static void a_family_reads_no_history_of_other_children(void **state)
{
    static const char may[] = "+++---++-";
    struct rules_fixture *f = *state;
    record_for_both(f);
    struct rules_event event = record(f);
    for (event.number = 1; event.number < sizeof may; event.number++) {
        Zhurnal__V1__EventRef ref;
        Zhurnal__V1__GetHistoryRequest request = request_for(&event, &ref);
        int status = views_try_as(f, GUARDIAN, ROLE(GUARDIAN), HISTORY, &request);
        if (status != (may[event.number - 1] == '+' ? STATUS_OK : STATUS_DENIED)) {
            fail_msg("event %u: status %d", (unsigned)event.number, status);
        }
    }
}

static const Zhurnal__V1__GetSchoolResponse *read_school(struct rules_fixture *f, uint64_t as_of)
{
    Zhurnal__V1__GetSchoolRequest request = ZHURNAL__V1__GET_SCHOOL_REQUEST__INIT;
    request.as_of_index = as_of;
    return views_read_as(f, HEAD, 0, VIEWS_CALL(get_school, reads_get_school), &request);
}

/* The days of a period decide which lessons its pages show. */
static void a_school_is_shown_as_it_stood_at_an_index(void **state)
{
    struct rules_fixture *f = *state;
    rules_define_period(rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY), QUARTER + 1,
        ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER, 20270111, 20270320);
    assert_int_equal(rules_end(f), 0);
    size_t facts = read_school(f, 0)->n_facts;
    assert_int_equal(read_school(f, f->ledger.last - 1)->n_facts, facts - 1);
}

static void an_index_that_is_not_applied_yet_is_out_of_range(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.page = PAGE;
    request.as_of_index = f->ledger.last + 1;
    assert_int_equal(views_try_as(f, HEAD, 0, VIEWS_CALL(get_page, reads_get_page), &request),
        STATUS_OUT_OF_RANGE);
}

/* Its mark shares the place of `text_part`, and is no number of a part. */
static void a_correction_of_level_1_has_its_history(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__EventRef ref;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(begin(f), ANNA, 3);
    struct rules_event first = record(f);
    struct school_draft *draft = begin(f);
    Zhurnal__V1__EntryCorrected *corrected = DRAFT_ADD(draft, entry_corrected, ENTRY_CORRECTED);
    corrected->ref = rules_ref(draft, &first);
    corrected->value_case = ZHURNAL__V1__ENTRY_CORRECTED__VALUE_MARK;
    corrected->mark = rules_number(draft, 4);
    (void)record(f);
    Zhurnal__V1__GetHistoryRequest request = request_for(&first, &ref);
    const Zhurnal__V1__GetHistoryResponse *history = views_read_as(f, HEAD, 0, HISTORY, &request);
    assert_int_equal(history->n_versions, 2);
    assert_int_equal(history->versions[1]->fact->n_parts, 0);
}

static void a_large_inspection_has_all_its_texts(void **state)
{
    enum { REMARKS = 100 };
    static uint64_t pages[] = {PAGE};
    struct rules_fixture *f = *state;
    Zhurnal__V1__EventRef ref;
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), MONDAY);
    Zhurnal__V1__InspectionRecorded *inspection =
        DRAFT_ADD(draft, inspection_recorded, INSPECTION_RECORDED);
    inspection->n_pages = 1;
    inspection->pages = pages;
    inspection->remarks = draft_alloc(draft, REMARKS * sizeof(void *));
    while (inspection->n_remarks < REMARKS) {
        Zhurnal__V1__Remark *remark = draft_message(draft, &zhurnal__v1__remark__descriptor);
        remark->remark = LESSON + inspection->n_remarks;
        remark->page = PAGE;
        remark->due_day = TUESDAY;
        remark->text_part = draft_part(draft, TEACHER, ZHURNAL__V1__BASIS__BASIS_LAW, "Нет темы");
        inspection->remarks[inspection->n_remarks++] = remark;
    }
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    struct rules_event event = rules_event(f, 1);
    Zhurnal__V1__GetHistoryRequest request = request_for(&event, &ref);
    const Zhurnal__V1__GetHistoryResponse *history = views_read_as(f, HEAD, 0, HISTORY, &request);
    assert_int_equal(history->versions[0]->fact->n_parts, REMARKS);
    assert_string_equal(history->versions[0]->fact->parts[REMARKS - 1], "Нет темы");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            a_correction_leaves_the_old_mark_legible, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            the_last_version_of_a_voided_mark_is_the_void, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_history_is_shown_as_it_stood_at_an_index, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_printout_is_read_by_who_registered_it, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(a_password_is_in_no_history, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(an_address_is_in_no_history, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_page_is_shown_as_it_stood_at_an_index, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(a_correction_of_level_1_has_its_history,
            rules_set_up_whole_at_level_1, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_large_inspection_has_all_its_texts, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(the_past_opens_no_page, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_family_reads_no_history_of_other_children, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_school_is_shown_as_it_stood_at_an_index, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            an_index_that_is_not_applied_yet_is_out_of_range, rules_set_up, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
