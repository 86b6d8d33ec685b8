/* Conversations and announcements: their persons, receipts, reminders and withdrawals.
 * test_message_readers.c checks who reads them. */
#include "journal/person/export_person.h"
#include "journal/reads/read_objects.h"
#include "proto/short_names.h"
#include "tests/lib/every_request.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#define TO_CLASS "{'message_sent': {'class_id': 110, 'for_class_teacher': true, 'text_part': 1}}"
#define TO_ANNA  "{'message_sent': {'pupils': [41], 'for_pupils': %s, 'text_part': 1}}"
#define REPLY    "{'message_sent': {'reply_to': %s, 'text_part': 1}}"
#define HAS_READ "{'message_read': {'ref': %s}}"
#define WITHDRAW "{'message_withdrawn': {'ref': %s}}"
#define REMIND   "{'reminder_sent': {'ref': %s}}"

static const Zhurnal__V1__Message *newest(struct rules_fixture *f, uint64_t person)
{
    const Zhurnal__V1__ListMessagesResponse *all = story_messages(f, person, false);
    assert_true(all->n_messages > 0);
    return all->messages[0];
}

static enum rule anna_writes(struct rules_fixture *f, uint64_t teacher)
{
    struct school_draft *draft = rules_begin(f, ANNA, ROLE(PUPIL), MONDAY);
    Zhurnal__V1__MessageSent *sent = DRAFT_ADD(draft, message_sent, MESSAGE_SENT);
    sent->text_part = draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Текст");
    sent->staff = &teacher;
    sent->n_staff = 1;
    return rules_end(f);
}

/* The person's newest message is one between TEACHER and Anna's home. */
static void expect_talk(struct rules_fixture *f, uint64_t person, uint64_t other, bool looks_on)
{
    const Zhurnal__V1__Message *message = newest(f, person);
    assert_false(message->announcement);
    assert_int_equal(message->looks_on, looks_on);
    assert_int_equal(message->n_others, 1);
    assert_int_equal(message->others[0]->person, other);
    assert_int_equal(message->n_about, 1);
    assert_int_equal(message->about[0]->pupil, ANNA);
    assert_int_equal(message->about[0]->class_id, CLASS);
    assert_int_equal(message->about[0]->n_subject_names, 1);
    assert_int_equal(message->receipts != NULL, message->author == person);
    assert_int_equal(message->may_answer, message->author == other);
}

static void expect_annas_talk(struct rules_fixture *f)
{
    expect_talk(f, ANNA, TEACHER, false);
    expect_talk(f, TEACHER, ANNA, false);
    expect_talk(f, GUARDIAN, TEACHER, true);
}

static void a_pupil_talks_with_her_teacher_and_her_guardian_looks_on(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    assert_int_equal(anna_writes(f, DEPUTY), RULE_NO_RECIPIENT);
    assert_int_equal(anna_writes(f, BORIS), RULE_NO_RECIPIENT);
    assert_int_equal(anna_writes(f, TEACHER), 0);
    const struct rules_event asked = rules_event(f, 1);
    expect_annas_talk(f);
    assert_int_equal(story_try(f, GUARDIAN, MONDAY, REPLY, story_ref(asked)), RULE_NO_RECIPIENT);
    STORY(f, GUARDIAN, MONDAY, HAS_READ, story_ref(asked));
    assert_int_equal(newest(f, ANNA)->receipts->read, 0);
    STORY(f, TEACHER, MONDAY, HAS_READ, story_ref(asked));
    assert_int_equal(newest(f, ANNA)->receipts->read, 1);
    STORY(f, TEACHER, MONDAY, REPLY, story_ref(asked));
    expect_annas_talk(f);
    STORY(f, TEACHER, MONDAY, TO_ANNA, "true");
    expect_annas_talk(f);
}

static void a_pupil_learns_who_her_class_teacher_is(void **state)
{
    Zhurnal__V1__ListPagesRequest request = ZHURNAL__V1__LIST_PAGES_REQUEST__INIT;
    request.of_case = ZHURNAL__V1__LIST_PAGES_REQUEST__OF_PUPIL;
    request.pupil = ANNA;
    const Zhurnal__V1__ListPagesResponse *pages =
        views_read_as(*state, ANNA, 0, VIEWS_CALL(list_pages, reads_list_pages), &request);
    assert_int_equal(pages->n_class_teachers, 1);
    assert_int_equal(pages->class_teachers[0]->person, CLASS_TEACHER);
}

static void an_answer_to_an_announcement_opens_a_conversation(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    struct rules_event sent = STORY(f, TEACHER, MONDAY, TO_CLASS);
    assert_true(newest(f, CLASS_TEACHER)->looks_on);
    assert_false(newest(f, GUARDIAN)->looks_on);
    assert_true(newest(f, GUARDIAN)->announcement);
    for (int i = 0; i < 2; i++) {
        sent = STORY(f, i == 0 ? GUARDIAN : TEACHER, MONDAY, REPLY, story_ref(sent));
        expect_talk(f, GUARDIAN, TEACHER, false);
        expect_talk(f, TEACHER, GUARDIAN, false);
    }
    assert_int_equal(
        story_try(f, TEACHER, MONDAY,
            "{'message_sent': {'guardians': [31], 'for_pupils': true, 'text_part': 1}}"),
        RULE_NO_RECIPIENT);
}

static enum rule pupil_answers(struct rules_fixture *f, uint64_t pupil, struct rules_event message)
{
    struct school_draft *draft = rules_begin(f, pupil, ROLE(PUPIL), MONDAY);
    Zhurnal__V1__MessageSent *sent = DRAFT_ADD(draft, message_sent, MESSAGE_SENT);
    sent->text_part = draft_part(draft, pupil, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Ответ");
    sent->reply_to = rules_ref(draft, &message);
    return rules_end(f);
}

static void a_pupil_answers_for_her_family_and_reads_only_her_answer(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    const struct rules_event sent = STORY(f, TEACHER, MONDAY,
        "{'message_sent': {'pupils': [41], 'for_class_teacher': true, 'text_part': 1}}");
    assert_int_equal(pupil_answers(f, BORIS, sent), RULE_NO_RECIPIENT);
    assert_int_equal(pupil_answers(f, ANNA, sent), 0);
    assert_int_equal(story_messages(f, ANNA, false)->n_messages, 1);
    STORY(f, CLASS_TEACHER, MONDAY, REPLY, story_ref(sent));
}

static void the_author_sees_who_has_read_and_reminds_the_others(void **state)
{
    enum { MOTHER = 32, NEXT_MONTH = 20261201 };
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    STORY(f, SECRETARY, MONDAY, STORY_PERSON "," STORY_LINK, MOTHER, MOTHER, BORIS, "false");
    const struct rules_event letter =
        STORY(f, TEACHER, MONDAY, "{'message_sent': {'staff': [11], 'text_part': 1}}");
    const struct rules_event sent = STORY(f, TEACHER, MONDAY, TO_CLASS);
    assert_int_equal(story_try(f, TEACHER, MONDAY, REMIND, story_ref(letter)), RULE_NO_RECIPIENT);
    assert_int_equal(story_try(f, HEAD, MONDAY, REMIND, story_ref(sent)), RULE_NOT_OWN_MESSAGE);
    STORY(f, TEACHER, MONDAY, REMIND, story_ref(sent));
    assert_int_equal(story_try(f, TEACHER, MONDAY, REMIND, story_ref(sent)), RULE_REMINDED_ALREADY);
    rules_wait_until(f, NEXT_MONTH, AT(9, 0));
    STORY(f, GUARDIAN, NEXT_MONTH, HAS_READ, story_ref(sent));
    STORY(f, TEACHER, NEXT_MONTH, REMIND, story_ref(sent));
    assert_int_equal(newest(f, MOTHER)->reminded_at_ms, f->ledger.clock_ms);
    assert_int_equal(newest(f, GUARDIAN)->reminded_at_ms, 0);
    story_give_code(f, MOTHER, 1);
    const Zhurnal__V1__Receipts *receipts = newest(f, TEACHER)->receipts;
    assert_int_equal(receipts->addressees, 3);
    assert_int_equal(receipts->read, 1);
    assert_int_equal(receipts->n_unread, 2);
    assert_int_equal(receipts->unread[0]->pupil, BORIS);
    assert_true(receipts->unread[0]->never_signed_in);
    STORY(f, MOTHER, NEXT_MONTH,
        "{'credential_set': {'person': 32, 'secret_part': 1, 'login_hmac': "
        "'AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='}}");
    assert_false(newest(f, TEACHER)->receipts->unread[0]->never_signed_in);
}

static void a_message_is_withdrawn_for_24_hours(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    struct rules_event sent = STORY(f, TEACHER, MONDAY, TO_CLASS "," TO_CLASS);
    rules_wait_until(f, TUESDAY, AT(9, 0));
    STORY(f, TEACHER, TUESDAY, WITHDRAW, story_ref(sent));
    assert_int_equal(newest(f, TEACHER)->withdraw_until_ms, f->ledger.clock_ms);
    assert_int_equal(story_messages(f, GUARDIAN, true)->n_messages, 1);
    assert_int_equal(
        story_try(f, TEACHER, TUESDAY, REMIND, story_ref(sent)), RULE_MESSAGE_WITHDRAWN);
    STORY(f, GUARDIAN, TUESDAY, REPLY, story_ref(sent)); /* It has waited for the network. */
    sent.number = 2;
    assert_int_equal(
        story_try(f, TEACHER, TUESDAY, WITHDRAW, story_ref(sent)), RULE_TOO_LATE_TO_WITHDRAW);
    sent.entry_id[0] ^= 1;
    assert_int_equal(story_try(f, TEACHER, TUESDAY, WITHDRAW, story_ref(sent)), RULE_EVENT_UNKNOWN);
}

/* An every_value_cb. */
static void count_text(
    void *arg, ProtobufCMessage *message, const ProtobufCFieldDescriptor *field, void *place)
{
    (void)message;
    *(int *)arg += field->type == PROTOBUF_C_TYPE_STRING && strcmp(*(char **)place, "Текст") == 0;
}

static int texts_in_export(struct rules_fixture *f, uint64_t reader, uint64_t as_of)
{
    int count = 0;
    Zhurnal__V1__ExportPersonRequest request = ZHURNAL__V1__EXPORT_PERSON_REQUEST__INIT;
    request.person = ANNA;
    request.as_of_index = as_of;
    every_value(
        views_read_as(f, reader, 0, VIEWS_CALL(export_person, reads_export_person), &request),
        count_text, &count);
    return count;
}

static void count_in_history(void *arg, const struct answered *answered)
{
    if (answered->reply->descriptor == &zhurnal__v1__get_history_response__descriptor) {
        every_value(answered->reply, count_text, arg);
    }
}

static void the_head_and_auditors_keep_a_withdrawn_text(void **state)
{
    struct rules_fixture *f = *state;
    int audited = 0;
    rules_wait_until(f, MONDAY, AT(9, 0));
    const struct rules_event asked =
        STORY(f, GUARDIAN, MONDAY, "{'data_requested': {'person': 41, 'request_kind': 1}}");
    STORY(f, HEAD, MONDAY, "{'request_answered': {'request': %s, 'outcome': 1}}", story_ref(asked));
    const struct rules_event to_family = STORY(f, TEACHER, MONDAY, TO_ANNA, "false");
    const struct rules_event to_child = STORY(f, TEACHER, MONDAY, TO_ANNA, "true");
    const uint64_t before = f->ledger.last;
    assert_int_equal(texts_in_export(f, GUARDIAN, 0), 2);
    STORY(f, TEACHER, MONDAY, WITHDRAW "," WITHDRAW, story_ref(to_family), story_ref(to_child));
    assert_int_equal(texts_in_export(f, GUARDIAN, 0), 1);
    assert_int_equal(texts_in_export(f, GUARDIAN, before), 1);
    assert_int_equal(texts_in_export(f, HEAD, 0), 2);
    every_request_ask(&(struct every_request){
        .f = f, .refs = {to_family}, .check = count_in_history, .arg = &audited});
    assert_int_equal(audited, 1);
}

static void export_and_erasure_cover_a_pupils_conversation(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    assert_int_equal(anna_writes(f, TEACHER), 0);
    const struct rules_event asked = rules_event(f, 1);
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    Zhurnal__V1__MessageSent *sent = DRAFT_ADD(draft, message_sent, MESSAGE_SENT);
    sent->text_part = draft_part(draft, TEACHER, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Текст");
    sent->reply_to = rules_ref(draft, &asked);
    assert_int_equal(rules_end(f), 0);
    STORY(f, TEACHER, MONDAY, WITHDRAW, story_ref(rules_event(f, 1)));
    assert_int_equal(texts_in_export(f, HEAD, 0), 2);
    STORY(f, HEAD, MONDAY,
        "{'texts_blocked': {'person': 41, 'categories': ['TEXT_CATEGORY_NOTE'], 'reason': 1}}");
    int left = texts_in_export(f, HEAD, 0);
    every_value(&story_messages(f, GUARDIAN, false)->base, count_text, &left);
    assert_int_equal(left, 0);
}

static struct read_objects recorded;

/* A reading_cb. */
static int list_and_record(struct reading *reading, const void *request, void *reply)
{
    int status = reads_list_messages(reading, request, reply);
    recorded =
        *read_objects_of_answer(reading->source.reader, request, reply, reading->source.arena);
    return status;
}

static void the_record_of_reads_has_a_pupil_who_wrote_and_the_class_of_receipts(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__ListMessagesRequest request = ZHURNAL__V1__LIST_MESSAGES_REQUEST__INIT;
    rules_wait_until(f, MONDAY, AT(9, 0));
    STORY(f, TEACHER, MONDAY, TO_CLASS);
    assert_int_equal(anna_writes(f, TEACHER), 0);
    (void)views_read_as(f, TEACHER, 0, VIEWS_CALL(list_messages, list_and_record), &request);
    assert_int_equal(recorded.at[0].id, ANNA);
    request.with_persons = true;
    (void)views_read_as(f, TEACHER, 0, VIEWS_CALL(list_messages, list_and_record), &request);
    assert_int_equal(recorded.count, 4);
    assert_int_equal(recorded.at[1].id, CLASS);
    assert_int_equal(recorded.at[2].id, TEACHER);  /* The pupil's letter is to her. */
    assert_int_equal(recorded.at[3].id, GUARDIAN); /* She is named among its readers. */
}

static void level_11_gives_a_message_no_new_reader(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    rules_wait_until(f, MONDAY, AT(9, 0));
    assert_int_equal(anna_writes(f, TEACHER), RULE_NO_RECIPIENT);
    STORY(f, TEACHER, MONDAY, TO_ANNA, "false");
    assert_int_equal(newest(f, TEACHER)->withdraw_until_ms, 0);
    (void)story_try(f, TEACHER, MONDAY, TO_ANNA "," TO_CLASS, "true");
    rules_raise_level(f, JOURNAL_LEVEL_MAX);
    assert_int_equal(story_messages(f, ANNA, false)->n_messages, 0);
    assert_int_equal(story_messages(f, CLASS_TEACHER, false)->n_messages, 0);
}

#define CASE(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(a_pupil_talks_with_her_teacher_and_her_guardian_looks_on),
        CASE(a_pupil_learns_who_her_class_teacher_is),
        CASE(an_answer_to_an_announcement_opens_a_conversation),
        CASE(a_pupil_answers_for_her_family_and_reads_only_her_answer),
        CASE(the_author_sees_who_has_read_and_reminds_the_others),
        CASE(a_message_is_withdrawn_for_24_hours),
        CASE(the_head_and_auditors_keep_a_withdrawn_text),
        CASE(export_and_erasure_cover_a_pupils_conversation),
        CASE(the_record_of_reads_has_a_pupil_who_wrote_and_the_class_of_receipts),
        cmocka_unit_test_setup_teardown(
            level_11_gives_a_message_no_new_reader, rules_set_up_at_level_4, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
