/* A father of two is restricted for his daughter, after conversations have begun. ANNA is in CLASS,
 * and her brother in OTHER_CLASS. CLASS_TEACHER teaches only her, and TEACHER teaches both.
 * test_message_readers.c tries random orders of such events, and test_ended_rights.c all calls. */
#include "journal/person/export_person.h"
#include "journal/reads/watch_changes.h"
#include "proto/short_names.h"
#include "tests/lib/every_request.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

enum { FATHER = 32, AUNT = 33, FATHER_AGAIN = 34, SON = 44, SONS_PAGE = 135 };

#define TO_STAFF            "{'message_sent': {'staff': [%d], 'about': %d, 'text_part': 1}}"
#define TO_PARENT           "{'message_sent': {'guardians': [%d], 'about': %d, 'text_part': 1}}"
#define TO_FAMILY           "{'message_sent': {'pupils': [41], 'text_part': 1}}"
#define TO_CLASS            "{'message_sent': {'class_id': 110, 'text_part': 1}}"
#define REPLY               "{'message_sent': {'reply_to': %s, 'about': %d, 'text_part': 1}}"
#define HAS_READ            "{'message_read': {'ref': %s}}"
#define UNLINK              "{'guardian_unlinked': {'guardian': 32, 'pupil': 41}}"
#define TRY(f, person, ...) story_try((f), (person), MONDAY, __VA_ARGS__)

static int add_family(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, SET_UP_DAY, STORY_PERSON "," STORY_PERSON "," STORY_PERSON "," STORY_ENROL,
        FATHER, AUNT, SON, SON, OTHER_CLASS);
    STORY(f, SECRETARY, SET_UP_DAY, STORY_LINK "," STORY_LINK, FATHER, ANNA, "false", FATHER, SON,
        "false");
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), SET_UP_DAY);
    rules_open_page(draft, SONS_PAGE, OTHER_CLASS, SUBJECT);
    rules_assign(draft, TEACHER, SONS_PAGE, SET_UP_DAY);
    assert_int_equal(rules_end(f), 0);
    rules_wait_until(f, MONDAY, AT(9, 0));
    return 0;
}

static int set_up(void **state)
{
    return rules_set_up(state) || add_family(state);
}

static int set_up_at_level_12(void **state)
{
    assert_int_equal(rules_set_up_at_level_4(state), 0);
    rules_raise_level(*state, LEVEL_OF_SIGNATURES);
    return add_family(state);
}

static void restrict_father(struct rules_fixture *f, bool is_restricted)
{
    STORY(f, SECRETARY, MONDAY, STORY_LINK, FATHER, ANNA, is_restricted ? "true" : "false");
}

/* NULL: the person's list lacks it. */
static const Zhurnal__V1__Message *find(
    struct rules_fixture *f, uint64_t person, struct rules_event sent)
{
    const Zhurnal__V1__ListMessagesResponse *all = story_messages(f, person, false);
    for (size_t i = 0; i < all->n_messages; i++) {
        if (memcmp(all->messages[i]->ref->entry_id.data, sent.entry_id, SCHOOL_ENTRY_ID_SIZE) ==
            0) {
            return all->messages[i];
        }
    }
    return NULL;
}

static const Zhurnal__V1__Message *seen(
    struct rules_fixture *f, uint64_t person, struct rules_event sent, bool has_text)
{
    const Zhurnal__V1__Message *message = find(f, person, sent);
    assert_non_null(message);
    assert_string_equal(message->text, has_text ? "Текст" : "Текст скрыт");
    assert_int_equal(message->text_withheld, !has_text);
    return message;
}

static void a_conversation_closes_in_both_directions_and_the_teacher_sees_why(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event asked = STORY(f, FATHER, MONDAY, TO_STAFF, CLASS_TEACHER, 0);
    const struct rules_event answer = STORY(f, CLASS_TEACHER, MONDAY, REPLY, story_ref(asked), 0);
    const struct rules_event letter = STORY(f, CLASS_TEACHER, MONDAY, TO_FAMILY);
    assert_false(seen(f, FATHER, answer, true)->closed);
    restrict_father(f, true);
    for (int about = 0; about <= SON; about += about == 0 ? ANNA : SON - ANNA) {
        assert_int_equal(TRY(f, FATHER, REPLY, story_ref(answer), about), RULE_CONVERSATION_CLOSED);
        assert_int_equal(TRY(f, FATHER, REPLY, story_ref(letter), about), RULE_CONVERSATION_CLOSED);
        assert_int_equal(
            TRY(f, CLASS_TEACHER, REPLY, story_ref(asked), about), RULE_CONVERSATION_CLOSED);
        const enum rule rule = about == SON ? RULE_NO_RECIPIENT : RULE_CONVERSATION_CLOSED;
        assert_int_equal(TRY(f, FATHER, TO_STAFF, CLASS_TEACHER, about), rule);
        assert_int_equal(TRY(f, CLASS_TEACHER, TO_PARENT, FATHER, about), rule);
    }
    assert_int_equal(TRY(f, FATHER, HAS_READ, story_ref(answer)), RULE_CONVERSATION_CLOSED);

    const Zhurnal__V1__Message *message = seen(f, FATHER, answer, false);
    assert_true(message->closed && !message->may_answer && !message->looks_on);
    assert_int_equal(message->n_about + message->n_pupils, 0);
    assert_int_equal(message->n_readers + message->n_closed_links, 0);
    assert_true(seen(f, FATHER, asked, true)->closed);
    assert_null(find(f, FATHER, letter));
    assert_int_equal(story_messages(f, FATHER, true)->n_messages, 0);

    assert_true(seen(f, CLASS_TEACHER, answer, true)->closed);
    message = seen(f, CLASS_TEACHER, asked, true);
    assert_true(message->closed && !message->may_answer);
    assert_true(message->n_about == 1 && message->about[0]->pupil == ANNA);
    assert_int_equal(message->n_closed_links, 1);
    assert_true(message->closed_links[0]->pupil == ANNA && message->closed_links[0]->restricted);
    assert_int_equal(message->closed_links[0]->since_day, MONDAY);

    restrict_father(f, false);
    assert_true(seen(f, FATHER, answer, true)->may_answer);
    STORY(f, FATHER, MONDAY, REPLY, story_ref(answer), 0);
}

/* A reading_cb. */
static int watch_last_entry(struct reading *reading, const void *request, void *reply)
{
    return reads_watch_changes(reading, request, source_index(&reading->source), reply);
}

static void his_open_screen_learns_that_his_link_has_closed(void **state)
{
    struct rules_fixture *f = *state;
    const struct reading_call *call = VIEWS_CALL(watch_changes, watch_last_entry);
    Zhurnal__V1__WatchChangesRequest request = ZHURNAL__V1__WATCH_CHANGES_REQUEST__INIT;
    restrict_father(f, true);
    const Zhurnal__V1__WatchChangesResponse *heard = views_read_as(f, FATHER, 0, call, &request);
    assert_true(heard->n_changes == 1 && heard->changes[0]->pupil == 0);
    STORY(f, SECRETARY, MONDAY, STORY_LINK, AUNT, ANNA, "false");
    heard = views_read_as(f, FATHER, 0, call, &request);
    assert_int_equal(heard->n_changes, 0);
}

static void a_link_that_ends_on_a_later_day_closes_it_on_that_day(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event asked = STORY(f, FATHER, MONDAY, TO_STAFF, TEACHER, ANNA);
    STORY(f, SECRETARY, TUESDAY, UNLINK);
    const struct rules_event answer = STORY(f, TEACHER, MONDAY, REPLY, story_ref(asked), 0);
    rules_wait_until(f, TUESDAY, AT(0, 1));
    assert_int_equal(TRY(f, TEACHER, REPLY, story_ref(asked), 0), RULE_CONVERSATION_CLOSED);
    (void)seen(f, FATHER, answer, false);
    const Zhurnal__V1__ClosedLink *link = seen(f, TEACHER, asked, true)->closed_links[0];
    assert_true(!link->restricted && link->since_day == TUESDAY);
}

static void a_conversation_about_the_other_child_names_him_and_warns_the_teacher(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event unnamed = STORY(f, FATHER, MONDAY, TO_STAFF, TEACHER, 0);
    const struct rules_event asked = STORY(f, FATHER, MONDAY, TO_STAFF, TEACHER, SON);
    restrict_father(f, true);
    assert_true(seen(f, TEACHER, unnamed, true)->closed);
    assert_int_equal(TRY(f, FATHER, TO_STAFF, TEACHER, 0), RULE_CONVERSATION_CLOSED);
    assert_int_equal(TRY(f, TEACHER, REPLY, story_ref(asked), ANNA), RULE_CONVERSATION_CLOSED);
    const struct rules_event answer = STORY(f, TEACHER, MONDAY, REPLY, story_ref(asked), 0);
    const Zhurnal__V1__Message *message = seen(f, FATHER, answer, true);
    assert_true(message->may_answer && !message->closed && message->n_closed_links == 0);
    assert_true(message->n_about == 1 && message->about[0]->pupil == SON);
    message = seen(f, TEACHER, asked, true);
    assert_true(message->may_answer && !message->closed);
    assert_true(message->n_about == 1 && message->about[0]->pupil == SON);
    assert_true(message->n_closed_links == 1 && message->closed_links[0]->pupil == ANNA);
}

static void a_teacher_who_does_not_know_the_child_is_warned_without_its_name(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, MONDAY, STORY_LINK, FATHER, SON, "true");
    const struct rules_event asked = STORY(f, FATHER, MONDAY, TO_STAFF, CLASS_TEACHER, 0);
    const Zhurnal__V1__Message *message = seen(f, CLASS_TEACHER, asked, true);
    assert_true(!message->closed && message->n_closed_links == 1);
    const Zhurnal__V1__ClosedLink *link = message->closed_links[0];
    assert_true(link->restricted && link->pupil == 0 && link->since_day == 0);
    assert_string_equal(link->pupil_name, "");
}

static void about_must_fit_the_recipients(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event letter = STORY(f, TEACHER, MONDAY, TO_FAMILY);
    assert_int_equal(TRY(f, FATHER, REPLY, story_ref(letter), SON), RULE_ABOUT_ANOTHER_CHILD);
    assert_int_equal(TRY(f, TEACHER, TO_PARENT, GUARDIAN, SON), RULE_ABOUT_ANOTHER_CHILD);
    assert_int_equal(TRY(f, TEACHER, TO_STAFF, DEPUTY, ANNA), RULE_ABOUT_ANOTHER_CHILD);
    assert_int_equal(TRY(f, FATHER, TO_STAFF, TEACHER, VERA), RULE_ABOUT_ANOTHER_CHILD);
    assert_int_equal(
        TRY(f, TEACHER,
            "{'message_sent': {'guardians': [32], 'pupils': [42], 'about': 41, 'text_part': 1}}"),
        RULE_ABOUT_ANOTHER_CHILD);
    const struct rules_event news = STORY(f, TEACHER, MONDAY, TO_CLASS);
    assert_int_equal(TRY(f, FATHER, REPLY, story_ref(news), VERA), RULE_ABOUT_ANOTHER_CHILD);
    STORY(f, FATHER, MONDAY, REPLY, story_ref(news), ANNA);
    const struct rules_event hers = STORY(f, CLASS_TEACHER, MONDAY, TO_CLASS);
    assert_int_equal(TRY(f, FATHER, REPLY, story_ref(hers), SON), RULE_ABOUT_ANOTHER_CHILD);
    const struct rules_event his = STORY(f, FATHER, MONDAY, REPLY, story_ref(hers), 0);
    assert_int_equal(TRY(f, CLASS_TEACHER, REPLY, story_ref(his), SON), RULE_ABOUT_ANOTHER_CHILD);
    STORY(f, CLASS_TEACHER, MONDAY, REPLY, story_ref(his), ANNA);
    /* This deputy teaches only the daughter, and writes to the son's class. */
    STORY(f, HEAD, MONDAY, "{'teaching_assigned': {'teacher': 12, 'page': 130, 'from_day': %d}}",
        MONDAY);
    const struct rules_event other =
        STORY(f, DEPUTY, MONDAY, "{'message_sent': {'class_id': 111, 'text_part': 1}}");
    STORY(f, FATHER, MONDAY, REPLY, story_ref(other), SON);
    STORY(f, FATHER, MONDAY, REPLY, story_ref(letter), ANNA);
}

static void at_level_12_the_texts_are_accepted_and_withheld_for_good(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event asked = STORY(f, FATHER, MONDAY, TO_STAFF, CLASS_TEACHER, 0);
    const struct rules_event before = STORY(f, CLASS_TEACHER, MONDAY, REPLY, story_ref(asked), 0);
    restrict_father(f, true);
    const struct rules_event his = STORY(f, FATHER, MONDAY, REPLY, story_ref(before), 0);
    /* The author chooses an event's day, so an early one must open nothing. */
    const struct rules_event hers = STORY(f, CLASS_TEACHER, SET_UP_DAY, REPLY, story_ref(his), 0);
    const struct rules_event letter = STORY(f, CLASS_TEACHER, MONDAY, TO_FAMILY);
    const struct rules_event news = STORY(f, CLASS_TEACHER, MONDAY, TO_CLASS);
    for (int is_lifted = 0; is_lifted <= 1; is_lifted++) {
        (void)seen(f, FATHER, before, is_lifted);
        assert_false(seen(f, FATHER, hers, false)->may_answer);
        assert_int_equal(seen(f, CLASS_TEACHER, his, false)->closed, !is_lifted);
        assert_null(find(f, FATHER, letter));
        assert_null(find(f, FATHER, news));
        (void)seen(f, GUARDIAN, letter, true);
        restrict_father(f, false);
    }
    rules_raise_level(f, JOURNAL_LEVEL_MAX);
    assert_int_equal(TRY(f, FATHER, REPLY, story_ref(hers), 0), RULE_CONVERSATION_CLOSED);
    assert_int_equal(TRY(f, FATHER, HAS_READ, story_ref(news)), RULE_CONVERSATION_CLOSED);
}

static void a_link_that_was_a_mistake_closes_only_what_was_written_while_it_stood(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event before = STORY(f, TEACHER, MONDAY, TO_PARENT, GUARDIAN, 0);
    const struct rules_event link =
        STORY(f, SECRETARY, MONDAY, STORY_LINK, GUARDIAN, VERA, "false");
    const struct rules_event during = STORY(f, TEACHER, MONDAY, TO_PARENT, GUARDIAN, 0);
    assert_int_equal(story_void(f, SECRETARY, MONDAY, link), 0);
    const struct rules_event after = STORY(f, TEACHER, MONDAY, TO_PARENT, GUARDIAN, 0);
    assert_true(seen(f, GUARDIAN, before, true)->may_answer);
    (void)seen(f, GUARDIAN, during, false);
    (void)seen(f, GUARDIAN, after, true);
    assert_int_equal(seen(f, TEACHER, after, true)->n_closed_links, 0);
}

static void a_second_card_of_the_father_does_not_open_it(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, MONDAY, STORY_PERSON "," STORY_LINK, FATHER_AGAIN, FATHER_AGAIN, ANNA,
        "false");
    const struct rules_event asked = STORY(f, FATHER_AGAIN, MONDAY, TO_STAFF, TEACHER, ANNA);
    const struct rules_event answer = STORY(f, TEACHER, MONDAY, REPLY, story_ref(asked), 0);
    restrict_father(f, true);
    STORY(f, HEAD, MONDAY, STORY_MERGE, FATHER, FATHER_AGAIN);
    assert_int_equal(TRY(f, TEACHER, REPLY, story_ref(asked), 0), RULE_CONVERSATION_CLOSED);
    assert_int_equal(TRY(f, FATHER, REPLY, story_ref(answer), 0), RULE_CONVERSATION_CLOSED);
    (void)seen(f, FATHER, answer, false);
}

static void a_second_card_of_the_child_does_not_open_it(void **state)
{
    enum { ANNA_AGAIN = 45 };
    struct rules_fixture *f = *state;
    const struct rules_event letter = STORY(f, TEACHER, MONDAY, TO_FAMILY);
    const struct rules_event asked = STORY(f, FATHER, MONDAY, REPLY, story_ref(letter), 0);
    STORY(f, HEAD, MONDAY, STORY_PERSON "," STORY_MERGE, ANNA_AGAIN, ANNA_AGAIN, ANNA);
    const struct rules_event answer =
        STORY(f, TEACHER, MONDAY, REPLY, story_ref(asked), ANNA_AGAIN);
    assert_int_equal(seen(f, TEACHER, asked, true)->about[0]->pupil, ANNA_AGAIN);
    STORY(f, SECRETARY, MONDAY, STORY_LINK, FATHER, ANNA_AGAIN, "true");
    assert_true(seen(f, TEACHER, asked, true)->closed);
    assert_int_equal(TRY(f, TEACHER, REPLY, story_ref(asked), 0), RULE_CONVERSATION_CLOSED);
    assert_int_equal(TRY(f, FATHER, REPLY, story_ref(letter), 0), RULE_CONVERSATION_CLOSED);
    (void)seen(f, FATHER, answer, false);
}

static void a_merge_closes_nothing_that_was_written_while_he_had_an_open_link(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, MONDAY, STORY_PERSON "," STORY_LINK, FATHER_AGAIN, FATHER_AGAIN, ANNA,
        "false");
    STORY(f, SECRETARY, MONDAY, "{'guardian_unlinked': {'guardian': 34, 'pupil': 41}}");
    const struct rules_event asked = STORY(f, FATHER, MONDAY, TO_STAFF, TEACHER, ANNA);
    const struct rules_event news = STORY(f, TEACHER, MONDAY, TO_CLASS);
    restrict_father(f, true);
    const struct rules_event hidden = STORY(f, TEACHER, MONDAY, TO_CLASS);
    STORY(f, HEAD, MONDAY, STORY_MERGE, FATHER, FATHER_AGAIN);
    assert_true(seen(f, TEACHER, asked, true)->closed);
    restrict_father(f, false);
    (void)seen(f, FATHER, news, true);
    assert_null(find(f, FATHER, hidden));
}

static void no_refusal_tells_a_mother_that_the_father_is_restricted(void **state)
{
    struct rules_fixture *f = *state;
    restrict_father(f, true);
    assert_int_equal(TRY(f, GUARDIAN, TO_PARENT, FATHER, ANNA), RULE_NO_RECIPIENT);
    assert_int_equal(TRY(f, GUARDIAN, TO_PARENT, FATHER, 0), RULE_NO_RECIPIENT);
    assert_int_equal(TRY(f, ANNA, TO_PARENT, FATHER, 0), RULE_NO_RECIPIENT);
}

/* ---- his own data ---- */

/* An every_value_cb. */
static void count_texts(
    void *counts, ProtobufCMessage *message, const ProtobufCFieldDescriptor *field, void *place)
{
    (void)message;
    if (field->type == PROTOBUF_C_TYPE_STRING) {
        ((unsigned *)counts)[0] += strcmp(*(char **)place, "Письмо") == 0;
        ((unsigned *)counts)[1] += strcmp(*(char **)place, "Текст скрыт") == 0;
    }
}

/* The head makes the export of the person for FATHER, from the entries after this index. */
static void expect_export(
    struct rules_fixture *f, uint64_t person, uint64_t after, unsigned texts, unsigned hidden)
{
    Zhurnal__V1__ExportPersonRequest request = ZHURNAL__V1__EXPORT_PERSON_REQUEST__INIT;
    unsigned counts[2] = {0};
    request.person = person;
    request.guardian = FATHER;
    request.after_index = after;
    every_value(views_read_as(f, HEAD, 0, VIEWS_CALL(export_person, reads_export_person), &request),
        count_texts, counts);
    assert_int_equal(counts[0], texts);
    assert_int_equal(counts[1], hidden);
}

static enum rule write_own_text(
    struct rules_fixture *f, uint64_t author, uint64_t to, uint64_t about)
{
    const bool is_father = author == FATHER;
    struct school_draft *draft =
        rules_begin(f, author, is_father ? ROLE(GUARDIAN) : ROLE(SUBJECT_TEACHER), MONDAY);
    Zhurnal__V1__MessageSent *sent = DRAFT_ADD(draft, message_sent, MESSAGE_SENT);
    sent->text_part = draft_part(draft, FATHER, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Письмо");
    sent->staff = sent->guardians = &to;
    *(is_father ? &sent->n_staff : &sent->n_guardians) = 1;
    sent->about = about;
    return rules_end(f);
}

static void his_export_has_his_own_texts_and_not_those_that_are_closed(void **state)
{
    struct rules_fixture *f = *state;
    const uint64_t after = f->ledger.last;
    assert_int_equal(write_own_text(f, FATHER, TEACHER, ANNA), 0);
    assert_int_equal(write_own_text(f, TEACHER, FATHER, ANNA), 0);
    assert_int_equal(write_own_text(f, TEACHER, FATHER, SON), 0);
    expect_export(f, FATHER, after, 3, 0);
    expect_export(f, ANNA, after, 2, 0);
    restrict_father(f, true);
    expect_export(f, FATHER, after, 2, 1);
    expect_export(f, SON, after, 1, 0);
    /* The export also lists refused entries, such as a letter that had waited for the network. */
    assert_int_equal(write_own_text(f, TEACHER, FATHER, ANNA), RULE_CONVERSATION_CLOSED);
    assert_int_equal(write_own_text(f, FATHER, TEACHER, ANNA), RULE_CONVERSATION_CLOSED);
    expect_export(f, FATHER, after, 3, 2);
    restrict_father(f, false);
    expect_export(f, FATHER, after, 4, 1);
    expect_export(f, ANNA, after, 3, 1);
}

static void the_head_can_still_answer_a_request_about_his_own_data(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event before = STORY(f, HEAD, MONDAY, TO_PARENT, FATHER, 0);
    restrict_father(f, true);
    assert_int_equal(TRY(f, HEAD, TO_PARENT, FATHER, 0), RULE_CONVERSATION_CLOSED);
    const struct rules_event request =
        STORY(f, FATHER, MONDAY, "{'data_requested': {'person': 32, 'request_kind': 1}}");
    STORY(f, SECRETARY, MONDAY, STORY_LINK, FATHER, SON, "true");
    STORY(
        f, HEAD, MONDAY, "{'request_answered': {'request': %s, 'outcome': 1}}", story_ref(request));
    const struct rules_event letter = STORY(f, HEAD, MONDAY, TO_PARENT, FATHER, 0);
    assert_false(seen(f, FATHER, letter, true)->may_answer);
    assert_false(seen(f, FATHER, letter, true)->closed);
    assert_int_equal(seen(f, HEAD, letter, true)->n_about, 0);
    (void)seen(f, FATHER, before, false);
    assert_int_equal(TRY(f, FATHER, REPLY, story_ref(letter), 0), RULE_CONVERSATION_CLOSED);
    assert_int_equal(TRY(f, HEAD, TO_PARENT, FATHER, ANNA), RULE_CONVERSATION_CLOSED);
    assert_int_equal(TRY(f, DEPUTY, TO_PARENT, FATHER, 0), RULE_CONVERSATION_CLOSED);
    assert_int_equal(
        TRY(f, HEAD, "{'message_sent': {'guardians': [32], 'pupils': [41], 'text_part': 1}}"),
        RULE_CONVERSATION_CLOSED);
    rules_wait_until(f, WEDNESDAY, AT(9, 0));
    assert_int_equal(TRY(f, HEAD, TO_PARENT, FATHER, 0), RULE_CONVERSATION_CLOSED);
    (void)seen(f, FATHER, letter, true);
}

static void a_block_of_the_childs_notes_covers_a_letter_that_names_her(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(write_own_text(f, TEACHER, FATHER, ANNA), 0);
    const struct rules_event hers = rules_event(f, 1);
    assert_int_equal(write_own_text(f, TEACHER, FATHER, SON), 0);
    const struct rules_event his = rules_event(f, 1);
    STORY(f, HEAD, MONDAY, "{'texts_blocked': {'person': 41, 'categories': [3], 'reason': 1}}");
    assert_int_equal(
        find(f, FATHER, hers)->text_state, ZHURNAL__V1__TEXT_STATE__TEXT_STATE_BLOCKED);
    assert_string_equal(find(f, FATHER, his)->text, "Письмо");
}

/* ---- readers ---- */

static void expect_readers(
    struct rules_fixture *f, uint64_t person, struct rules_event sent, const uint64_t *ids)
{
    const Zhurnal__V1__Message *message = seen(f, person, sent, true);
    size_t count = 0;
    for (; ids[count] != 0; count++) {
        assert_true(count < message->n_readers);
        assert_int_equal(message->readers[count]->person, ids[count]);
    }
    assert_int_equal(message->n_readers, count);
    assert_int_equal(message->announcement, count == 0);
}

#define IDS(...) ((const uint64_t[]){__VA_ARGS__, 0})

static void a_text_says_who_else_got_it(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, MONDAY, STORY_LINK, AUNT, ANNA, "false");
    const struct rules_event to_all = STORY(f, TEACHER, MONDAY,
        "{'message_sent': {'pupils': [41], 'for_pupils': true, 'text_part': 1}}");
    const struct rules_event to_two = STORY(f, TEACHER, MONDAY,
        "{'message_sent': {'guardians': [31, 33], 'about': 41, 'text_part': 1}}");
    const struct rules_event to_one = STORY(f, TEACHER, MONDAY, TO_PARENT, GUARDIAN, ANNA);
    const struct rules_event to_families =
        STORY(f, TEACHER, MONDAY, "{'message_sent': {'guardians': [31, 33], 'text_part': 1}}");
    assert_null(find(f, FATHER, to_one));
    assert_null(find(f, ANNA, to_one));
    restrict_father(f, true);
    const struct rules_event later = STORY(f, TEACHER, MONDAY, TO_FAMILY);
    expect_readers(f, GUARDIAN, to_all, IDS(GUARDIAN, AUNT, FATHER, ANNA));
    expect_readers(f, GUARDIAN, to_two, IDS(GUARDIAN, AUNT));
    expect_readers(f, TEACHER, to_two, IDS(GUARDIAN, AUNT));
    expect_readers(f, GUARDIAN, to_one, IDS(GUARDIAN));
    expect_readers(f, GUARDIAN, to_families, IDS(0));
    expect_readers(f, GUARDIAN, later, IDS(GUARDIAN, AUNT));
    assert_int_equal(find(f, GUARDIAN, to_all)->n_closed_links, 0);
}

static void only_the_teacher_sees_which_parent_has_read_her_letter(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event sent = STORY(f, TEACHER, MONDAY, TO_FAMILY);
    STORY(f, FATHER, MONDAY, HAS_READ, story_ref(sent));
    expect_readers(f, TEACHER, sent, IDS(GUARDIAN, FATHER));
    assert_false(find(f, TEACHER, sent)->readers[0]->has_read);
    assert_true(find(f, TEACHER, sent)->readers[1]->has_read);
    assert_false(find(f, GUARDIAN, sent)->readers[1]->has_read);
}

static const Zhurnal__V1__ListReadersResponse *readers(
    struct rules_fixture *f, uint64_t person, uint64_t pupil)
{
    Zhurnal__V1__ListReadersRequest request = ZHURNAL__V1__LIST_READERS_REQUEST__INIT;
    request.pupil = pupil;
    return views_read_as(f, person, 0, VIEWS_CALL(list_readers, reads_list_readers), &request);
}

static void the_form_gets_the_readers_and_only_the_staff_learns_of_a_restriction(void **state)
{
    struct rules_fixture *f = *state;
    restrict_father(f, true);
    const Zhurnal__V1__ListReadersResponse *list = readers(f, TEACHER, ANNA);
    assert_true(list->n_readers == 2 && list->n_restricted == 1);
    assert_true(list->readers[0]->person == GUARDIAN && list->readers[0]->never_signed_in);
    assert_true(list->readers[1]->person == ANNA && list->readers[1]->role == ROLE(PUPIL));
    assert_int_equal(list->restricted[0]->person, FATHER);
    assert_int_equal(list->restricted[0]->closed_links[0]->since_day, MONDAY);
    list = readers(f, TEACHER, SON);
    assert_true(list->n_restricted == 0 && list->readers[0]->person == FATHER);
    assert_int_equal(list->readers[0]->closed_links[0]->pupil, ANNA);
    list = readers(f, ANNA, ANNA);
    assert_true(list->n_readers == 2 && list->n_restricted == 0);
    assert_false(list->readers[0]->never_signed_in);
    assert_int_equal(readers(f, SON, SON)->readers[0]->n_closed_links, 0);
    STORY(f, SECRETARY, MONDAY,
        "{'guardian_linked': {'guardian': 41, 'pupil': 41, 'guardian_kind': 3}}");
    list = readers(f, TEACHER, ANNA);
    assert_true(list->n_readers == 2 && list->readers[1]->role == ROLE(GUARDIAN));
}

static void a_class_teacher_reads_a_guardians_card_until_his_link_ends(void **state)
{
    struct rules_fixture *f = *state;
    const struct reading_call *call = VIEWS_CALL(get_person, reads_get_person);
    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    request.person = FATHER;
    restrict_father(f, true);
    assert_int_equal(views_try_as(f, CLASS_TEACHER, 0, call, &request), STATUS_OK);
    STORY(f, SECRETARY, MONDAY, UNLINK);
    assert_int_equal(views_try_as(f, CLASS_TEACHER, 0, call, &request), STATUS_DENIED);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_conversation_closes_in_both_directions_and_the_teacher_sees_why),
        TEST(his_open_screen_learns_that_his_link_has_closed),
        TEST(a_link_that_ends_on_a_later_day_closes_it_on_that_day),
        TEST(a_conversation_about_the_other_child_names_him_and_warns_the_teacher),
        TEST(a_teacher_who_does_not_know_the_child_is_warned_without_its_name),
        TEST(about_must_fit_the_recipients),
        cmocka_unit_test_setup_teardown(at_level_12_the_texts_are_accepted_and_withheld_for_good,
            set_up_at_level_12, rules_tear_down),
        TEST(a_link_that_was_a_mistake_closes_only_what_was_written_while_it_stood),
        TEST(a_second_card_of_the_father_does_not_open_it),
        TEST(a_second_card_of_the_child_does_not_open_it),
        TEST(a_merge_closes_nothing_that_was_written_while_he_had_an_open_link),
        TEST(no_refusal_tells_a_mother_that_the_father_is_restricted),
        TEST(his_export_has_his_own_texts_and_not_those_that_are_closed),
        TEST(the_head_can_still_answer_a_request_about_his_own_data),
        TEST(a_block_of_the_childs_notes_covers_a_letter_that_names_her),
        TEST(a_text_says_who_else_got_it),
        TEST(only_the_teacher_sees_which_parent_has_read_her_letter),
        TEST(the_form_gets_the_readers_and_only_the_staff_learns_of_a_restriction),
        TEST(a_class_teacher_reads_a_guardians_card_until_his_link_ends),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
