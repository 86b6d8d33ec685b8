/* ListMessages, and what WatchChanges tells of an entry. */
#include "journal/reads/watch_changes.h"
#include "proto/short_names.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#include <stdio.h>

enum { OTHER_GUARDIAN = 61 };

static Zhurnal__V1__MessageSent *begin_message(
    struct rules_fixture *f, uint64_t author, Zhurnal__V1__Role role, const char *text)
{
    struct school_draft *draft = rules_begin(f, author, role, MONDAY);
    Zhurnal__V1__MessageSent *sent = DRAFT_ADD(draft, message_sent, MESSAGE_SENT);
    sent->text_part = draft_part(draft, author, ZHURNAL__V1__BASIS__BASIS_SERVICE, text);
    return sent;
}

static const Zhurnal__V1__ListMessagesResponse *read_messages(
    struct rules_fixture *f, uint64_t person)
{
    Zhurnal__V1__ListMessagesRequest request = ZHURNAL__V1__LIST_MESSAGES_REQUEST__INIT;
    return views_read_as(f, person, 0, VIEWS_CALL(list_messages, reads_list_messages), &request);
}

/* Of a pupil in the other class. */
static void add_other_family(struct rules_fixture *f)
{
    enum { OTHER_PUPIL = 62 };
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY);
    DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    draft->events[0]->person_registered->person = OTHER_GUARDIAN;
    DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    draft->events[1]->person_registered->person = OTHER_PUPIL;
    Zhurnal__V1__PupilEnrolled *enrolled = DRAFT_ADD(draft, pupil_enrolled, PUPIL_ENROLLED);
    enrolled->pupil = OTHER_PUPIL;
    enrolled->class_id = OTHER_CLASS;
    enrolled->order_number = draft_text(draft, "13 от 28.08.2026");
    Zhurnal__V1__GuardianLinked *linked = DRAFT_ADD(draft, guardian_linked, GUARDIAN_LINKED);
    linked->guardian = OTHER_GUARDIAN;
    linked->pupil = OTHER_PUPIL;
    linked->guardian_kind = ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_PARENT;
    assert_int_equal(rules_end(f), 0);
}

/* R18: a message to a class reaches every guardian of it, and nobody of another class. */
static void a_message_to_a_class_reaches_its_guardians(void **state)
{
    struct rules_fixture *f = *state;
    add_other_family(f);
    begin_message(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), "Собрание в среду")->class_id = CLASS;
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    const Zhurnal__V1__ListMessagesResponse *inbox = read_messages(f, GUARDIAN);
    assert_int_equal(inbox->n_messages, 1);
    assert_string_equal(inbox->messages[0]->text, "Собрание в среду");
    assert_string_equal(inbox->messages[0]->author_name, "Попова");
    assert_int_equal(inbox->messages[0]->n_pupils, 1);
    assert_int_equal(inbox->messages[0]->pupils[0], ANNA);
    assert_int_equal(read_messages(f, CLASS_TEACHER)->n_messages, 1);
    assert_int_equal(read_messages(f, OTHER_GUARDIAN)->n_messages, 0);
    assert_int_equal(read_messages(f, ANNA)->n_messages, 0);
}

/* By a court's order, for example. */
static void a_restricted_guardian_hears_nothing_of_the_child(void **state)
{
    enum { RESTRICTED = 5200 };
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY);
    DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    draft->events[0]->person_registered->person = RESTRICTED;
    Zhurnal__V1__GuardianLinked *linked = DRAFT_ADD(draft, guardian_linked, GUARDIAN_LINKED);
    linked->guardian = RESTRICTED;
    linked->pupil = ANNA;
    linked->guardian_kind = ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_PARENT;
    linked->restricted = true;
    assert_int_equal(rules_end(f), 0);
    begin_message(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), "Собрание в среду")->class_id = CLASS;
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    assert_int_equal(read_messages(f, GUARDIAN)->n_messages, 1);
    assert_int_equal(read_messages(f, RESTRICTED)->n_messages, 0);
}

/* R18: one to a pupil is for the guardians; the answer is for the author alone. */
static void a_guardian_answers_and_the_author_reads_it(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__MessageSent *sent =
        begin_message(f, TEACHER, ROLE(SUBJECT_TEACHER), "Анна забыла тетрадь");
    sent->n_pupils = 1;
    sent->pupils = draft_alloc(f->ledger.draft, sizeof *sent->pupils);
    sent->pupils[0] = ANNA;
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    const struct rules_event first = rules_event(f, 1);
    assert_int_equal(read_messages(f, ANNA)->n_messages, 0);
    assert_int_equal(read_messages(f, GUARDIAN)->messages[0]->read_at_ms, 0);

    struct school_draft *draft = rules_begin(f, GUARDIAN, ROLE(GUARDIAN), MONDAY);
    DRAFT_ADD(draft, message_read, MESSAGE_READ);
    draft->events[0]->message_read->ref = rules_ref(draft, &first);
    assert_int_equal(rules_end(f), 0);
    sent = begin_message(f, GUARDIAN, ROLE(GUARDIAN), "Принесёт завтра");
    sent->reply_to = rules_ref(f->ledger.draft, &first);
    assert_int_equal(rules_end(f), 0);

    const Zhurnal__V1__ListMessagesResponse *inbox = read_messages(f, TEACHER);
    assert_int_equal(inbox->n_messages, 2);
    assert_string_equal(inbox->messages[0]->text, "Принесёт завтра"); /* The newest first. */
    assert_memory_equal(
        inbox->messages[0]->reply_to->entry_id.data, first.entry_id, sizeof first.entry_id);
    assert_true(read_messages(f, GUARDIAN)->messages[1]->read_at_ms > 0);
    assert_int_equal(read_messages(f, OTHER_TEACHER)->n_messages, 0);
}

static void write_to_class_teacher(struct rules_fixture *f, uint64_t author, const char *text)
{
    Zhurnal__V1__MessageSent *sent = begin_message(f, author, ROLE(GUARDIAN), text);
    sent->n_staff = 1;
    sent->staff = draft_alloc(f->ledger.draft, sizeof *sent->staff);
    sent->staff[0] = CLASS_TEACHER;
    assert_int_equal(rules_end(f), 0);
}

static void answer_last(
    struct rules_fixture *f, uint64_t author, Zhurnal__V1__Role role, const char *text)
{
    const struct rules_event last = rules_event(f, 1);
    Zhurnal__V1__MessageSent *sent = begin_message(f, author, role, text);
    sent->reply_to = rules_ref(f->ledger.draft, &last);
    assert_int_equal(rules_end(f), 0);
}

static enum rule answer_as_class_teacher(
    struct rules_fixture *f, Zhurnal__V1__Role role, const struct rules_event *letter)
{
    Zhurnal__V1__MessageSent *sent = begin_message(f, CLASS_TEACHER, role, "Ответ");
    sent->reply_to = rules_ref(f->ledger.draft, letter);
    return rules_end(f);
}

static void letters_of_work_end_two_weeks_after_the_last_assignment(void **state)
{
    enum { LAST_OPEN_DAY = 20261207 };
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_PROMISES);
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY);
    Zhurnal__V1__GuardianLinked *linked = DRAFT_ADD(draft, guardian_linked, GUARDIAN_LINKED);
    linked->guardian = CLASS_TEACHER;
    linked->pupil = BORIS;
    linked->guardian_kind = ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_PARENT;
    assert_int_equal(rules_end(f), 0);
    write_to_class_teacher(f, GUARDIAN, "Анна больна");
    const struct rules_event letter = rules_event(f, 1);
    Zhurnal__V1__ClassTeacherEnded *ended = DRAFT_ADD(
        rules_begin(f, HEAD, ROLE(HEAD), MONDAY), class_teacher_ended, CLASS_TEACHER_ENDED);
    ended->teacher = CLASS_TEACHER;
    ended->class_id = CLASS;
    ended->last_day = MONDAY;
    assert_int_equal(rules_end(f), 0);
    begin_message(f, DEPUTY, ROLE(DEPUTY), "Собрание")->class_id = CLASS;
    assert_int_equal(rules_end_at(f, LAST_OPEN_DAY, AT(9, 0)), 0);
    const struct rules_event to_parents = rules_event(f, 1);
    assert_int_equal(read_messages(f, CLASS_TEACHER)->n_messages, 2);

    rules_wait_until(f, LAST_OPEN_DAY + 1, AT(9, 0));
    assert_int_equal(answer_as_class_teacher(f, ROLE(CLASS_TEACHER), &letter), 0);
    const struct rules_event answer = rules_event(f, 1);
    assert_int_equal(read_messages(f, CLASS_TEACHER)->n_messages, 1);
    assert_string_equal(read_messages(f, CLASS_TEACHER)->messages[0]->text, "Собрание");
    Zhurnal__V1__GetHistoryRequest history = ZHURNAL__V1__GET_HISTORY_REQUEST__INIT;
    history.ref = rules_ref(f->ledger.draft, &answer);
    assert_int_equal(
        views_try_as(f, CLASS_TEACHER, 0, VIEWS_CALL(get_history, reads_get_history), &history),
        STATUS_DENIED);

    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    assert_int_equal(answer_as_class_teacher(f, ROLE(CLASS_TEACHER), &letter), RULE_ROLE_NOT_HELD);
    assert_int_equal(answer_as_class_teacher(f, ROLE(GUARDIAN), &letter), RULE_NO_RECIPIENT);
    assert_int_equal(answer_as_class_teacher(f, ROLE(GUARDIAN), &to_parents), 0);
}

/* A phone that stays signed in has only this role, and may be lost. */
static void a_teacher_who_reads_as_a_parent_gets_no_letters_of_her_work(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__ListMessagesRequest request = ZHURNAL__V1__LIST_MESSAGES_REQUEST__INIT;
    Zhurnal__V1__GuardianLinked *linked = DRAFT_ADD(
        rules_begin(f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY), guardian_linked, GUARDIAN_LINKED);
    linked->guardian = CLASS_TEACHER;
    linked->pupil = BORIS;
    linked->guardian_kind = ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_PARENT;
    assert_int_equal(rules_end(f), 0);
    begin_message(f, DEPUTY, ROLE(DEPUTY), "Собрание")->class_id = CLASS;
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    answer_last(f, CLASS_TEACHER, ROLE(GUARDIAN), "Приду");
    answer_last(f, DEPUTY, ROLE(DEPUTY), "Ждём");
    write_to_class_teacher(f, GUARDIAN, "Анна больна");
    answer_last(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), "Пусть выздоравливает");
    answer_last(f, GUARDIAN, ROLE(GUARDIAN), "Спасибо");
    assert_int_equal(read_messages(f, CLASS_TEACHER)->n_messages, 6);
    const Zhurnal__V1__ListMessagesResponse *inbox = views_read_as(
        f, CLASS_TEACHER, ROLE(GUARDIAN), VIEWS_CALL(list_messages, reads_list_messages), &request);
    assert_int_equal(inbox->n_messages, 3);
    assert_string_equal(inbox->messages[0]->text, "Ждём");
}

static void messages_come_in_portions(void **state)
{
    struct rules_fixture *f = *state;
    enum { COUNT = 5, LIMIT = 2 };
    for (unsigned i = 0; i < COUNT; i++) {
        begin_message(f, DEPUTY, ROLE(DEPUTY), "!")->class_id = CLASS;
        assert_int_equal(rules_end(f), 0);
    }
    char token[32] = "";
    size_t seen = 0;
    do {
        Zhurnal__V1__ListMessagesRequest request = ZHURNAL__V1__LIST_MESSAGES_REQUEST__INIT;
        request.limit = LIMIT;
        request.token = token;
        const Zhurnal__V1__ListMessagesResponse *part =
            views_read_as(f, DEPUTY, 0, VIEWS_CALL(list_messages, reads_list_messages), &request);
        seen += part->n_messages;
        (void)snprintf(token, sizeof token, "%s", part->next_token);
    } while (token[0] != 0 && seen <= COUNT);
    assert_int_equal(seen, COUNT);
}

/* ---- changes ---- */

struct changes {
    size_t count;
    Zhurnal__V1__Change first;
};

/* Of the last entry. Returns the status. */
static int try_changes(struct rules_fixture *f, uint64_t person, struct changes *changes)
{
    struct txn txn;
    struct log_reader log;
    struct reading reading;
    struct error err;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    Zhurnal__V1__WatchChangesRequest request = ZHURNAL__V1__WATCH_CHANGES_REQUEST__INIT;
    Zhurnal__V1__WatchChangesResponse reply = ZHURNAL__V1__WATCH_CHANGES_RESPONSE__INIT;
    actor.person = person;
    request.actor = &actor;
    request.school = LEDGER_SCHOOL;
    txn_begin_read(&txn, &f->journal.views.env);
    log_reader_open(&log, &f->ledger.log);
    const struct journal_reader reader = {.views = &txn,
        .journal = &f->journal,
        .log = &log,
        .caller = &ledger_front_end,
        .now_ms = f->ledger.clock_ms};
    arena_reset(&f->arena);
    reading_begin(&reading, &reader, &request.base, &f->arena, &err);
    int status = reads_watch_changes(&reading, &request, f->ledger.last, &reply);
    *changes = (struct changes){.count = reply.n_changes};
    if (changes->count > 0) {
        changes->first = *reply.changes[0];
    }
    (void)log_reader_close(&log);
    txn_abort(&txn);
    return status;
}

static struct changes read_changes(struct rules_fixture *f, uint64_t person)
{
    struct changes changes;
    assert_int_equal(try_changes(f, person, &changes), STATUS_OK);
    return changes;
}

/* Each hears of what he may read: of a mark the teacher and the family, and no other family. */
static void a_change_is_told_to_those_who_may_read_it(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct changes changes = read_changes(f, BORIS);
    assert_int_equal(changes.count, 1);
    assert_int_equal(changes.first.pupil, BORIS);
    assert_int_equal(changes.first.kind, KIND(LESSON_HELD));
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    rules_add_mark(draft, ANNA, 5);
    assert_int_equal(rules_end(f), 0);
    const struct rules_event mark = rules_event(f, 1);

    changes = read_changes(f, GUARDIAN);
    assert_int_equal(changes.count, 1);
    assert_int_equal(changes.first.page, PAGE);
    assert_int_equal(changes.first.pupil, ANNA);
    assert_int_equal(changes.first.day, MONDAY);
    assert_int_equal(changes.first.kind, KIND(MARK_SET));
    assert_int_equal(read_changes(f, TEACHER).count, 1);
    assert_int_equal(read_changes(f, BORIS).count, 0);
    assert_int_equal(read_changes(f, OTHER_TEACHER).count, 0);

    rules_void(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), &mark,
        ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
    changes = read_changes(f, GUARDIAN);
    assert_int_equal(changes.count, 1);
    assert_int_equal(changes.first.kind, KIND(MARK_SET));
}

static void no_change_is_left_out_for_lack_of_memory(void **state)
{
    enum { STEP = 64 };
    struct rules_fixture *f = *state;
    struct changes changes = {0};
    const size_t usual = f->arena.limit;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    for (f->arena.limit = 0; changes.count == 0 && f->arena.limit < usual; f->arena.limit += STEP) {
        int status = try_changes(f, BORIS, &changes);
        assert_true(status != STATUS_OK || changes.count == 1);
    }
    f->arena.limit = usual;
    assert_int_equal(changes.count, 1);
}

static void homework_by_name_is_told_to_those_who_got_it(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    rules_set_homework(draft, "№ 420", VERA);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_changes(f, TEACHER).count, 1);
    assert_int_equal(read_changes(f, VERA).count, 1);
    assert_int_equal(read_changes(f, BORIS).count, 0);
    assert_int_equal(read_changes(f, GUARDIAN).count, 0);
}

/* GetPerson shows no excuse to a subject teacher either. */
static void an_excuse_is_told_to_class_teacher_and_family(void **state)
{
    struct rules_fixture *f = *state;
    rules_excuse(rules_begin(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), MONDAY), ANNA, MONDAY, MONDAY);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_changes(f, CLASS_TEACHER).count, 1);
    assert_int_equal(read_changes(f, GUARDIAN).count, 1);
    assert_int_equal(read_changes(f, TEACHER).count, 0);
}

static void a_refused_entry_changes_nothing(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    rules_add_mark(draft, ANNA, 5);
    assert_int_not_equal(rules_end(f), 0);
    assert_int_equal(read_changes(f, HEAD).count, 0);
}

/* Otherwise each mark would make all open diaries read twice. */
static void sending_notices_changes_nothing_for_readers(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, 0, ROLE(SYSTEM), MONDAY);
    Zhurnal__V1__NoticeProgress *progress = DRAFT_ADD(draft, notice_progress, NOTICE_PROGRESS);
    progress->deliverer = 7;
    progress->through_index = 1;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_changes(f, HEAD).count, 0);
    assert_int_equal(read_changes(f, GUARDIAN).count, 0);
}

static const Zhurnal__V1__GetAccessResponse *sum_changes(
    struct rules_fixture *f, uint64_t person, uint64_t after)
{
    Zhurnal__V1__GetAccessRequest request = ZHURNAL__V1__GET_ACCESS_REQUEST__INIT;
    request.changes_after = after;
    return views_read_as(f, person, 0, VIEWS_CALL(get_access, reads_get_access), &request);
}

static void access_tells_each_change_after_an_index_once(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    const uint64_t before = f->ledger.last;
    rules_add_mark(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), ANNA, 5);
    assert_int_equal(rules_end(f), 0);
    const struct rules_event mark = rules_event(f, 1);
    rules_void(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), &mark,
        ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);

    const Zhurnal__V1__GetAccessResponse *access = sum_changes(f, GUARDIAN, before);
    assert_true(access->knows_changes);
    assert_int_equal(access->n_changes, 1);
    assert_int_equal(access->changes[0]->kind, KIND(MARK_SET));
    assert_int_equal(access->changes[0]->index, f->ledger.last);
    assert_int_equal(sum_changes(f, GUARDIAN, before - 1)->n_changes, 2);
    assert_int_equal(sum_changes(f, BORIS, before)->n_changes, 0);
    assert_int_equal(sum_changes(f, OTHER_TEACHER, before)->n_changes, 0);
    assert_int_equal(sum_changes(f, TEACHER, f->ledger.last)->n_changes, 0);
    assert_int_equal(sum_changes(f, TEACHER, UINT64_MAX)->n_changes, 0);
    assert_false(sum_changes(f, TEACHER, 0)->knows_changes);
}

static void access_does_not_sum_up_too_many_entries(void **state)
{
    enum { ENTRIES_MAX = 1000 };
    struct rules_fixture *f = *state;
    const uint64_t before = f->ledger.last;
    for (size_t i = 0; i <= ENTRIES_MAX; i++) {
        rules_add_mark(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), ANNA, 5);
        assert_int_not_equal(rules_end(f), 0);
    }
    assert_false(sum_changes(f, TEACHER, before)->knows_changes);
    assert_true(sum_changes(f, TEACHER, before + 1)->knows_changes);
}

static void access_tells_a_teacher_that_a_pupil_has_left_but_not_who(void **state)
{
    struct rules_fixture *f = *state;
    const uint64_t before = f->ledger.last;
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY);
    Zhurnal__V1__PupilLeft *left = DRAFT_ADD(draft, pupil_left, PUPIL_LEFT);
    left->pupil = BORIS;
    left->class_id = CLASS;
    left->order_number = draft_text(draft, "14 от 01.09.2026");
    assert_int_equal(rules_end(f), 0);
    rules_wait_until(f, MONDAY, AT(7, 0));
    const Zhurnal__V1__GetAccessResponse *access = sum_changes(f, TEACHER, before);
    assert_int_equal(access->n_changes, 1);
    assert_int_equal(access->changes[0]->pupil, 0);
    assert_int_equal(sum_changes(f, GUARDIAN, before)->n_changes, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            a_message_to_a_class_reaches_its_guardians, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_restricted_guardian_hears_nothing_of_the_child, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_guardian_answers_and_the_author_reads_it, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(letters_of_work_end_two_weeks_after_the_last_assignment,
            rules_set_up_at_level_4, rules_tear_down),
        cmocka_unit_test_setup_teardown(messages_come_in_portions, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_change_is_told_to_those_who_may_read_it, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            no_change_is_left_out_for_lack_of_memory, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            homework_by_name_is_told_to_those_who_got_it, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            an_excuse_is_told_to_class_teacher_and_family, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(a_teacher_who_reads_as_a_parent_gets_no_letters_of_her_work,
            rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_refused_entry_changes_nothing, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            sending_notices_changes_nothing_for_readers, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            access_tells_each_change_after_an_index_once, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            access_does_not_sum_up_too_many_entries, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(access_tells_a_teacher_that_a_pupil_has_left_but_not_who,
            rules_set_up, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
