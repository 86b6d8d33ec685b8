/* An entry names its session, so a teacher finds what somebody did with her password. */
#include "journal/entry/entry.h"
#include "proto/proof/erased.h"
#include "proto/proof/tree_leaf.h"
#include "proto/short_names.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <stdlib.h>

#define LIST   VIEWS_CALL(list_sessions, reads_list_sessions)
#define DISOWN "{'entries_disowned': {'session': %d, 'from_index': %" PRIu64 "}}"

enum { HERS = 501, HIS = 502, THIRD = 503, LOGIN = 7 };

typedef Zhurnal__V1__ListSessionsRequest Request;
typedef Zhurnal__V1__ListSessionsResponse Response;
typedef Zhurnal__V1__SessionSummary Summary;

static enum rule sign_in(struct rules_fixture *f, uint64_t session, const char *device, bool draws)
{
    struct school_draft *draft = rules_begin(f, 0, ROLE(SYSTEM), MONDAY);
    Zhurnal__V1__SessionBegun *begun = DRAFT_ADD(draft, session_begun, SESSION_BEGUN);
    begun->person = TEACHER;
    begun->session = f->ledger.session = session;
    begun->device = draft_text(draft, device);
    begun->draws_code = draws;
    return rules_end(f);
}

static void sign_out(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, 0, ROLE(SYSTEM), MONDAY);
    Zhurnal__V1__SessionEnded *ended = DRAFT_ADD(draft, session_ended, SESSION_ENDED);
    ended->person = TEACHER;
    ended->session = f->ledger.session;
    assert_int_equal(rules_end(f), 0);
}

/* The teacher gives a 2. Somebody else makes it a 4, adds a 5, and signs out. */
static struct rules_event forge(struct rules_fixture *f)
{
    rules_wait_until(f, MONDAY, AT(8, 0));
    story_give_code(f, TEACHER, LOGIN);
    assert_int_equal(sign_in(f, HERS, "Windows, Firefox", false), 0);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    const struct rules_event two = STORY(f, TEACHER, MONDAY, STORY_MARK, BORIS, LESSON, 2);
    assert_int_equal(sign_in(f, HIS, "Android, Chrome", false), 0);
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    (void)rules_add_mark(draft, BORIS, 4);
    rules_replace(draft, &two, (Zhurnal__V1__CorrectionReason)1);
    assert_int_equal(rules_end(f), 0);
    STORY(f, TEACHER, MONDAY, STORY_MARK, ANNA, LESSON, 5);
    sign_out(f);
    f->ledger.session = HERS;
    return two;
}

static const Response *list(struct rules_fixture *f, uint64_t reader)
{
    Request request = ZHURNAL__V1__LIST_SESSIONS_REQUEST__INIT;
    request.person = TEACHER;
    return views_read_as(f, reader, 0, LIST, &request);
}

static int try_list(struct rules_fixture *f, uint64_t reader, int role, uint64_t person)
{
    Request request = ZHURNAL__V1__LIST_SESSIONS_REQUEST__INIT;
    request.person = person;
    return views_try_as(f, reader, (Zhurnal__V1__Role)role, LIST, &request);
}

static const Response *events(
    struct rules_fixture *f, uint64_t reader, uint64_t session, uint64_t from_index)
{
    Request request = ZHURNAL__V1__LIST_SESSIONS_REQUEST__INIT;
    request.person = TEACHER;
    request.events_of_case = ZHURNAL__V1__LIST_SESSIONS_REQUEST__EVENTS_OF_SESSION;
    request.session = session;
    request.from_index = from_index;
    return views_read_as(f, reader, 0, LIST, &request);
}

/* One sign for each version: ! if it is flagged. */
static const char *flags(struct rules_fixture *f, uint64_t reader, struct rules_event event)
{
    static char text[8];
    Zhurnal__V1__GetHistoryRequest request = ZHURNAL__V1__GET_HISTORY_REQUEST__INIT;
    Zhurnal__V1__EventRef ref = ZHURNAL__V1__EVENT_REF__INIT;
    ref.entry_id = (ProtobufCBinaryData){.data = event.entry_id, .len = sizeof event.entry_id};
    ref.event = event.number;
    request.ref = &ref;
    const Zhurnal__V1__GetHistoryResponse *history =
        views_read_as(f, reader, 0, VIEWS_CALL(get_history, reads_get_history), &request);
    memset(text, 0, sizeof text);
    for (size_t i = 0; i < history->n_versions; i++) {
        text[i] = history->versions[i]->disowned ? '!' : '.';
    }
    return text;
}

static void the_teacher_notices_marks_by_a_seen_password_after_his_sign_out(void **state)
{
    struct rules_fixture *f = *state;
    forge(f);
    const Response *answer = list(f, TEACHER);
    assert_int_equal(answer->n_sessions, 2);
    const Summary *his = answer->sessions[0], *hers = answer->sessions[1];
    assert_true(his->session == HIS && his->entries == 2 && his->ended_at_ms != 0);
    assert_string_equal(his->device, "Android, Chrome");
    assert_true(hers->session == HERS && hers->entries == 2 && hers->ended_at_ms == 0);

    answer = events(f, TEACHER, HIS, 0);
    assert_int_equal(answer->n_events, 2);
    const Zhurnal__V1__SessionEvent *changed = answer->events[0], *added = answer->events[1];
    assert_true(changed->corrects && changed->page == PAGE && changed->day == MONDAY);
    assert_string_equal(changed->class_name, "5А");
    assert_int_equal(changed->persons[0]->person, BORIS);
    assert_int_equal(changed->persons[0]->former_mark->number, 2);
    assert_int_equal(changed->persons[0]->mark->number, 4);
    assert_true(added->persons[0]->person == ANNA && added->persons[0]->former_mark == NULL);
    assert_true(events(f, TEACHER, HERS, 0)->events[1]->gone);
}

static void a_void_and_a_roll_call_say_what_stood_before(void **state)
{
    struct rules_fixture *f = *state;
    forge(f);
    const struct rules_event mark = STORY(f, TEACHER, MONDAY, STORY_MARK, VERA, LESSON, 2);
    (void)views_call_roll(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), BORIS);
    assert_int_equal(rules_end(f), 0);
    const struct rules_event roll = rules_event(f, 1);
    f->ledger.session = THIRD;
    assert_int_equal(story_void(f, TEACHER, MONDAY, mark), 0);
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    (void)views_call_roll(draft, 0);
    rules_replace(draft, &roll, (Zhurnal__V1__CorrectionReason)1);
    assert_int_equal(rules_end(f), 0);

    const Response *answer = events(f, TEACHER, THIRD, 0);
    const Zhurnal__V1__PersonChange *voided = answer->events[0]->persons[0];
    const Zhurnal__V1__PersonChange *absent = answer->events[1]->persons[0];
    assert_true(answer->events[0]->voids);
    assert_int_equal(answer->events[0]->kind, ZHURNAL__V1__EVENT__KIND_MARK_SET);
    assert_true(voided->person == VERA && voided->former_mark->number == 2 && voided->mark == NULL);
    assert_true(absent->person == BORIS && absent->former_code != 0 && absent->code == 0);
}

static void the_head_notices_a_disowning_which_flags_and_voids_nothing(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event two = forge(f);
    assert_int_equal(try_list(f, HEAD, 0, TEACHER), STATUS_DENIED);
    STORY(f, TEACHER, MONDAY, DISOWN, HIS, UINT64_C(0));
    assert_string_equal(story_page(f, PAGE, 0), "41: 5 = 500; 42: 4 = 400; 43:;");
    assert_string_equal(flags(f, TEACHER, two), ".!");
    assert_string_equal(flags(f, DEPUTY, two), ".!");

    Request request = ZHURNAL__V1__LIST_SESSIONS_REQUEST__INIT;
    const Response *answer = views_read_as(f, HEAD, 0, LIST, &request);
    assert_int_equal(answer->n_disownings, 1);
    const Zhurnal__V1__Disowning *said = answer->disownings[0];
    assert_true(said->person == TEACHER && said->session == HIS && said->by_session == HERS);
    assert_int_equal(said->credential_at_ms, 0);
    assert_true(events(f, HEAD, HIS, 0)->events[1]->disowned);

    story_give_code(f, TEACHER, LOGIN);
    assert_int_not_equal(list(f, HEAD)->disownings[0]->credential_at_ms, 0);
    answer = views_read_as(f, OTHER_TEACHER, 0, LIST, &request);
    assert_int_equal(answer->n_disownings + answer->n_sessions, 0);
    assert_int_equal(try_list(f, OTHER_TEACHER, 0, TEACHER), STATUS_DENIED);
    assert_int_equal(try_list(f, SECRETARY, 0, TEACHER), STATUS_DENIED);
    assert_int_equal(try_list(f, GUARDIAN, 0, 0), STATUS_DENIED);
    assert_int_equal(try_list(f, TEACHER, ROLE(GUARDIAN), 0), STATUS_DENIED);
}

static void teacher_and_head_notice_a_forger_who_disowns_her_session(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event two = forge(f);
    f->ledger.session = HIS;
    const struct rules_event said = STORY(f, TEACHER, MONDAY, DISOWN, HERS, UINT64_C(0));
    assert_int_not_equal(story_void(f, TEACHER, MONDAY, said), 0);
    for (int i = 1; i < 30; i++) {
        STORY(f, TEACHER, MONDAY, DISOWN, HIS + i, UINT64_C(0));
    }
    assert_int_equal(
        story_try(f, TEACHER, MONDAY, DISOWN, HERS, UINT64_C(0)), RULE_TOO_MANY_DISOWNINGS);
    assert_string_equal(flags(f, HEAD, two), "!.");
    assert_int_equal(list(f, HEAD)->disownings[29]->by_session, HIS);
    assert_int_equal(events(f, HEAD, HIS, 0)->events[0]->persons[0]->mark->number, 4);
    assert_int_equal(list(f, TEACHER)->sessions[0]->entries, 32);
}

static void a_disowning_ends_the_session_and_flags_only_its_part(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event two = forge(f);
    rules_hold_lesson(f, LESSON + 1, MONDAY, 2);
    const struct rules_event late = STORY(f, TEACHER, MONDAY, STORY_MARK, ANNA, LESSON + 1, 5);
    const uint64_t index = f->ledger.last;
    f->ledger.session = THIRD;
    STORY(f, TEACHER, MONDAY, DISOWN, HERS, index);
    assert_string_equal(flags(f, TEACHER, two), "..");
    assert_string_equal(flags(f, TEACHER, late), "!");
    assert_string_equal(flags(f, GUARDIAN, late), ".");

    uint8_t hmac[32];
    Zhurnal__V1__GetCredentialRequest request = ZHURNAL__V1__GET_CREDENTIAL_REQUEST__INIT;
    const ProtobufCMessage *reply;
    request.school = LEDGER_SCHOOL;
    request.login_hmac = (ProtobufCBinaryData){sizeof hmac, memset(hmac, LOGIN, sizeof hmac)};
    const struct ledger_call call = {&ledger_front_end, reads_get_credential, &request.base,
        &zhurnal__v1__get_credential_response__descriptor};
    assert_int_equal(ledger_read(&f->ledger, &f->journal, &call, &f->arena, &reply, NULL), 0);
    const Zhurnal__V1__GetCredentialResponse *credential = (const void *)reply;
    assert_true(credential->n_ended_sessions == 2 && credential->ended_sessions[0] == HERS);
}

static void entries_without_a_session_stand_by_day(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    const struct rules_event mark = STORY(f, TEACHER, MONDAY, STORY_MARK, BORIS, LESSON, 5);
    const uint64_t index = f->ledger.last;
    rules_hold_lesson(f, LESSON + 1, TUESDAY, 1);
    assert_int_equal(story_try(f, TEACHER, TUESDAY, DISOWN, 0, index), RULE_VALUE_MISSING);
    STORY(f, TEACHER, TUESDAY,
        "{'entries_disowned': {'from_index': %" PRIu64 ", 'to_index': %" PRIu64 "}}", index, index);
    const Response *answer = list(f, TEACHER);
    assert_int_equal(answer->n_sessions, 2);
    assert_true(answer->sessions[1]->disowned && !answer->sessions[0]->disowned);
    assert_string_equal(answer->sessions[1]->front_end, ledger_front_end.name);
    assert_string_equal(flags(f, HEAD, mark), "!");
}

/* The colleague's row stands next to the place of hers. */
static void a_first_entry_brings_none_of_a_colleague_into_her_list(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, CLASS_TEACHER, MONDAY, DISOWN, THIRD, (uint64_t)0);
    STORY(f, OTHER_TEACHER, MONDAY, DISOWN, HIS, (uint64_t)0);
    Request request = ZHURNAL__V1__LIST_SESSIONS_REQUEST__INIT;
    const Response *answer = views_read_as(f, OTHER_TEACHER, 0, LIST, &request);
    assert_int_equal(answer->n_sessions, 1);
    assert_int_equal(answer->sessions[0]->entries, 1);
}

static void the_teacher_notices_a_right_password_without_its_code(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(8, 0));
    STORY(f, HEAD, MONDAY,
        "{'card_issued': {'person': 11, 'nonce': 1}}, {'card_issued': {'person': 21, 'nonce': 2}}");
    STORY(f, HEAD, MONDAY, "{'protection_set': {'on': true}}");
    assert_int_equal(sign_in(f, HERS, "", true), 0);
    Zhurnal__V1__SessionConfirmed *confirmed =
        DRAFT_ADD(rules_begin(f, 0, ROLE(SYSTEM), MONDAY), session_confirmed, SESSION_CONFIRMED);
    confirmed->person = TEACHER;
    confirmed->session = HERS;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(sign_in(f, HIS, "", true), 0);
    const Response *answer = list(f, TEACHER);
    assert_true(answer->sessions[0]->unfinished && !answer->sessions[1]->unfinished);
    assert_int_equal(sign_in(f, THIRD, "Очень длинное название устройства и браузера", false),
        RULE_DEVICE_TOO_LONG);
}

static void many_entries_come_in_portions_and_are_listed_for_30_days(void **state)
{
    enum { ENTRIES = 600 };
    struct rules_fixture *f = *state;
    f->ledger.session = HERS;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    for (int i = 1; i < ENTRIES; i++) {
        STORY(f, TEACHER, MONDAY, "{'note_added': {'lesson': %d, 'text': 'x'}}", LESSON);
    }
    assert_int_equal(list(f, TEACHER)->sessions[0]->entries, ENTRIES);
    const Response *first = events(f, TEACHER, HERS, 0);
    const size_t count = first->n_events;
    const Response *rest = events(f, TEACHER, HERS, first->next_index);
    assert_true(count < ENTRIES && count + rest->n_events == ENTRIES && rest->next_index == 0);
    rules_wait_until(f, 20261223, AT(8, 0));
    assert_int_equal(list(f, TEACHER)->n_sessions, 1);
    rules_wait_until(f, 20261223, AT(10, 0));
    assert_int_equal(list(f, TEACHER)->n_sessions, 0);
}

/* ---- the entry ---- */

struct sent_entry {
    struct submission submission;
    struct bytes payload;
};

/* Sends the ledger's draft again. All of the result is in f->arena. */
static struct sent_entry encode(struct rules_fixture *f, uint64_t session, uint32_t level)
{
    struct sent_entry sent;
    struct school_entry entry = {0};
    uint8_t *payload;
    const struct entry_stamp stamp = {.principal = &ledger_front_end, .level = level};
    f->ledger.draft->request.session = session;
    draft_end(f->ledger.draft, &entry);
    assert_int_equal(
        submission_decode(entry.request, &f->arena, &sent.submission, NULL), STATUS_OK);
    assert_int_equal(
        entry_encode(&sent.submission, &stamp, &payload, &sent.payload.size), STATUS_OK);
    sent.payload.data =
        memcpy(arena_alloc(&f->arena, sent.payload.size), payload, sent.payload.size);
    free(payload);
    return sent;
}

/* In the draft, the session would make the retry another entry under a taken id. */
static void a_retry_from_another_session_is_a_plain_duplicate(void **state)
{
    struct rules_fixture *f = *state;
    struct school_entry entry = {0};
    forge(f);
    (void)rules_add_mark(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), VERA, 3);
    assert_int_equal(rules_end(f), 0);
    const struct bytes first = encode(f, HERS, JOURNAL_LEVEL_MAX).payload;
    const struct sent_entry again = encode(f, THIRD, JOURNAL_LEVEL_MAX);
    assert_true(entry_same(&again.submission, first));

    draft_end(f->ledger.draft, &entry);
    const uint64_t index = ledger_append(&f->ledger, entry.request, &ledger_front_end);
    assert_int_equal(ledger_apply(&f->ledger, &f->journal, index, 1), STATUS_OK);
    assert_int_equal(ledger_verdict(&f->journal, index).outcome, VERDICT_DUPLICATE);
    assert_int_equal(events(f, TEACHER, THIRD, 0)->n_events, 0);
    assert_int_equal(events(f, TEACHER, HERS, 0)->n_events, 3);
}

static bool covers_all(void *context, size_t part)
{
    (void)context, (void)part;
    return true;
}

static void the_session_is_hashed_outlives_an_erasure_and_needs_level_11(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    (void)rules_add_mark(draft, ANNA, 5);
    (void)draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_LAW, "Текст");
    assert_true(bytes_equal(encode(f, HIS, 10).payload, encode(f, 0, 10).payload));

    const struct bytes his = encode(f, HIS, 11).payload;
    struct buffer erased = {0};
    size_t count;
    assert_int_equal(
        erased_make(&(struct erased_plan){.payload = his, .covers = covers_all}, &erased, &count),
        STATUS_OK);
    assert_int_equal(entry_session(buffer_bytes(&erased)), HIS);
    assert_true(erased_are_same(his, false, buffer_bytes(&erased), true));
    buffer_deinit(&erased);

    static const uint8_t verdict[SHA256_SIZE];
    uint8_t leaves[2][SHA256_SIZE];
    tree_leaf_of(&(struct tree_entry){.payload = his, .verdict_hash = verdict}, leaves[0]);
    tree_leaf_of(
        &(struct tree_entry){.payload = encode(f, HERS, 11).payload, .verdict_hash = verdict},
        leaves[1]);
    assert_memory_not_equal(leaves[0], leaves[1], SHA256_SIZE);

    struct submission submission;
    struct school_entry entry = {0};
    draft->request.session = SUBMISSION_ID_MAX + 1;
    draft_end(draft, &entry);
    assert_int_equal(
        submission_decode(entry.request, &f->arena, &submission, NULL), STATUS_INVALID);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_teacher_notices_marks_by_a_seen_password_after_his_sign_out),
        TEST(a_void_and_a_roll_call_say_what_stood_before),
        TEST(the_head_notices_a_disowning_which_flags_and_voids_nothing),
        TEST(teacher_and_head_notice_a_forger_who_disowns_her_session),
        TEST(a_disowning_ends_the_session_and_flags_only_its_part),
        TEST(entries_without_a_session_stand_by_day),
        TEST(a_first_entry_brings_none_of_a_colleague_into_her_list),
        TEST(the_teacher_notices_a_right_password_without_its_code),
        TEST(many_entries_come_in_portions_and_are_listed_for_30_days),
        TEST(a_retry_from_another_session_is_a_plain_duplicate),
        TEST(the_session_is_hashed_outlives_an_erasure_and_needs_level_11),
    };
    return cmocka_run_group_tests_name("journal/sessions", tests, NULL, NULL);
}
