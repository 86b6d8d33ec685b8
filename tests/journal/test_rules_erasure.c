/* The rules of requests, answers, blocks and acts of destruction, and the calls that list them. */
#include "journal/reads/watch_changes.h"
#include "journal/rules/legal_days.h"
#include "proto/short_names.h"
#include "tests/lib/clock_reset.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#define BLOCK   "{'texts_blocked': {'person': %d, 'categories': [%s], 'reason': 1}}"
#define ERASE   "{'texts_erased': {'blocked': %s, 'act_number': '7'}}"
#define ASK     "{'data_requested': {'person': %d, 'request_kind': %d, 'text_part': 1}}"
#define ANSWER  "{'request_answered': {'request': %s, 'outcome': %d, 'text_part': %d}}"
#define LEAVE   "{'pupil_left': {'pupil': %d, 'class_id': 110}}"
#define NAME    "1"
#define CONTACT "2"
#define NOTE    "3"

enum { SEE = 1, TO_ERASE = 2, DONE = 1, REFUSED = 2 };
enum { FATHER = 32, TWIN = 44, THURSDAY = 20261126, NEXT_MONDAY = 20261130 };

static int set_up(void **state)
{
    int status = rules_set_up(state);
    rules_wait_until(*state, MONDAY, AT(9, 0));
    return status;
}

static enum rule erase(struct rules_fixture *f, struct rules_event block)
{
    return story_try(f, HEAD, MONDAY, ERASE, story_ref(block));
}

static const Zhurnal__V1__ListErasuresResponse *erasures(struct rules_fixture *f, uint64_t before)
{
    Zhurnal__V1__ListErasuresRequest request = ZHURNAL__V1__LIST_ERASURES_REQUEST__INIT;
    request.before_index = before;
    return views_read_as(f, HEAD, 0, VIEWS_CALL(list_erasures, reads_list_erasures), &request);
}

static const Zhurnal__V1__ListRequestsResponse *requests(struct rules_fixture *f, uint64_t reader)
{
    Zhurnal__V1__ListRequestsRequest request = ZHURNAL__V1__LIST_REQUESTS_REQUEST__INIT;
    return views_read_as(f, reader, 0, VIEWS_CALL(list_requests, reads_list_requests), &request);
}

static int try_history(struct rules_fixture *f, uint64_t reader, struct rules_event event)
{
    Zhurnal__V1__GetHistoryRequest request = ZHURNAL__V1__GET_HISTORY_REQUEST__INIT;
    Zhurnal__V1__EventRef ref = ZHURNAL__V1__EVENT_REF__INIT;
    ref.entry_id = (ProtobufCBinaryData){.data = event.entry_id, .len = sizeof event.entry_id};
    ref.event = event.number;
    request.ref = &ref;
    return views_try_as(f, reader, 0, VIEWS_CALL(get_history, reads_get_history), &request);
}

/* ---- blocks and acts ---- */

static void a_block_says_what_it_is_for(void **state)
{
    static const struct {
        const char *fields;
        enum rule rule;
    } cases[] = {
        {"'person': 41, 'reason': 1", RULE_VALUE_MISSING},
        {"'person': 41, 'categories': [3]", RULE_VALUE_MISSING},
        {"'person': 41, 'categories': [3], 'reason': 4", RULE_VALUE_MISSING},
        {"'person': 41, 'categories': [3, 0], 'reason': 1", RULE_VALUE_MISSING},
        {"'person': 41, 'categories': [4], 'reason': 1", RULE_VALUE_MISSING},
        {"'entry_id': 'AAAA', 'categories': [3], 'reason': 1", RULE_VALUE_MISSING},
        {"'categories': [3], 'reason': 1", RULE_BLOCK_TOO_WIDE},
        {"'before_index': 5, 'categories': [1], 'reason': 2", RULE_BLOCK_TOO_WIDE},
        {"'person': 41, 'categories': [3], 'reason': 1, 'request': {'event': 1}",
            RULE_EVENT_UNKNOWN},
        {"'before_index': 5, 'categories': [2, 3], 'reason': 2", 0},
        {"'person': 41, 'categories': [2, 3], 'reason': 3", 0},
        {"'person': 999, 'categories': [1], 'reason': 3", 0},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        if (story_try(*state, HEAD, MONDAY, "{'texts_blocked': {%s}}", cases[i].fields) !=
            cases[i].rule) {
            fail_msg("%s", cases[i].fields);
        }
    }
}

static void an_act_waits_for_72_hours(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event block = STORY(f, HEAD, MONDAY, BLOCK, ANNA, NOTE);
    const int64_t allowed_ms = erasures(f, 0)->erasures[0]->erasable_at_ms;
    rules_wait_until(f, THURSDAY, AT(9, 0) - 1);
    assert_int_equal(erase(f, block), RULE_BLOCK_TOO_YOUNG);
    f->ledger.clock_ms -= 999; /* The ledger adds a second. */
    assert_int_equal(
        story_try(f, HEAD, MONDAY, ERASE "," ERASE, story_ref(block), story_ref(block)),
        RULE_ERASED_ALREADY);
    assert_int_equal(f->verdict.event, 2);
    assert_int_equal(f->ledger.clock_ms, allowed_ms);
    assert_int_equal(
        story_try(f, HEAD, MONDAY, "{'texts_erased': {'blocked': %s}}", story_ref(block)),
        RULE_VALUE_MISSING);
    assert_int_equal(erase(f, block), 0);
}

static void a_block_from_the_future_counts_from_the_reset(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, 20280120, AT(9, 0));
    const struct rules_event block = STORY(f, HEAD, MONDAY, BLOCK, ANNA, NOTE);
    reset_clock_to(f, MONDAY, AT(10, 0));
    assert_int_equal(erasures(f, 0)->erasures[0]->erasable_at_ms, f->ledger.clock_ms + AT(72, 0));
    rules_wait_until(f, THURSDAY, AT(9, 59));
    assert_int_equal(erase(f, block), RULE_BLOCK_TOO_YOUNG);
    rules_wait_until(f, THURSDAY, AT(10, 0));
    assert_int_equal(erase(f, block), 0);
}

static void nothing_takes_an_act_back(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event lifted = STORY(f, HEAD, MONDAY, BLOCK, BORIS, NOTE);
    const struct rules_event block = STORY(f, HEAD, MONDAY, BLOCK, ANNA, NOTE);
    assert_int_equal(story_void(f, DEPUTY, MONDAY, lifted), RULE_ROLE_MAY_NOT);
    assert_int_equal(story_void(f, HEAD, MONDAY, lifted), 0);
    rules_wait_until(f, NEXT_MONDAY, AT(9, 0));
    assert_int_equal(erase(f, lifted), RULE_BLOCK_LIFTED);
    const struct rules_event act = STORY(f, HEAD, MONDAY, ERASE, story_ref(block));
    assert_int_equal(erase(f, act), RULE_EVENT_UNKNOWN);
    assert_int_equal(erase(f, block), RULE_ERASED_ALREADY);
    assert_int_equal(story_void(f, HEAD, MONDAY, act), RULE_NOT_VOIDED);
    assert_int_equal(story_void(f, HEAD, MONDAY, block), RULE_ERASED_ALREADY);
    assert_int_equal(story_try(f, HEAD, MONDAY,
                         "{'replaces': %s, 'texts_blocked': {'person': 42, 'categories': [3], "
                         "'reason': 1}}",
                         story_ref(block)),
        RULE_NOT_REPLACED);
    assert_int_not_equal(story_try(f, TEACHER, MONDAY,
                             "{'entry_corrected': {'ref': %s, 'text_part': 1}}", story_ref(block)),
        0);

    const Zhurnal__V1__ListErasuresResponse *list = erasures(f, 0);
    assert_int_equal(list->n_erasures, 2);
    assert_int_equal(list->erasures[0]->state, ZHURNAL__V1__ERASURE_STATE__ERASURE_STATE_ERASED);
    assert_int_equal(list->erasures[0]->number, 2);
    assert_string_equal(list->erasures[0]->act_number, "7");
    assert_string_equal(list->erasures[0]->person_name, "Алиева");
    assert_string_equal(list->erasures[0]->erased->author_name, "Дадаева");
    assert_int_equal(list->erasures[0]->erased->day, NEXT_MONDAY);
    assert_int_equal(list->erasures[1]->state, ZHURNAL__V1__ERASURE_STATE__ERASURE_STATE_LIFTED);
    assert_int_equal(list->erasures[1]->lifted->author, HEAD);
}

static enum rule block_name(struct rules_fixture *f, int person)
{
    return story_try(f, HEAD, MONDAY, BLOCK, person, NAME "," CONTACT);
}

static void a_name_stays_while_the_school_needs_it(void **state)
{
    struct rules_fixture *f = *state;
    static const int present[] = {HEAD, SECRETARY, TEACHER, CLASS_TEACHER, GUARDIAN, ANNA};
    for (size_t i = 0; i < sizeof present / sizeof *present; i++) {
        assert_int_equal(block_name(f, present[i]), RULE_STILL_IN_SCHOOL);
    }
    STORY(f, SECRETARY, MONDAY, LEAVE, ANNA);
    assert_int_equal(block_name(f, ANNA), RULE_STILL_IN_SCHOOL); /* It is her last day. */
    rules_wait_until(f, TUESDAY, AT(9, 0));
    assert_int_equal(block_name(f, GUARDIAN), 0);
    const struct rules_event of_mother = rules_event(f, 1);
    assert_int_equal(block_name(f, ANNA), 0);
    const struct rules_event of_anna = rules_event(f, 1);

    const struct rules_event back = STORY(f, SECRETARY, 20261214, STORY_ENROL, ANNA, CLASS);
    rules_wait_until(f, NEXT_MONDAY, AT(9, 0));
    assert_int_equal(erase(f, of_anna), RULE_STILL_IN_SCHOOL);
    assert_int_equal(erase(f, of_mother), RULE_STILL_IN_SCHOOL);
    assert_int_equal(story_void(f, SECRETARY, 20261214, back), 0);
    assert_int_equal(erase(f, of_anna), 0);
    assert_int_equal(erase(f, of_mother), 0);
}

/* Few schools record the end of each post, or the leaving of each graduate. */
static void a_past_year_keeps_nobody(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, HEAD, MONDAY,
        "{'school_year_opened': {'year': 5000, 'first_day': 20270901, 'last_day': 20280525, "
        "'week_days': 5}}");
    rules_wait_until(f, 20270831, AT(9, 0));
    assert_int_equal(block_name(f, BORIS), RULE_STILL_IN_SCHOOL);
    assert_int_equal(block_name(f, TEACHER), RULE_STILL_IN_SCHOOL);
    rules_wait_until(f, 20270901, AT(9, 0));
    assert_int_equal(block_name(f, BORIS), 0);
    assert_int_equal(block_name(f, TEACHER), 0);
    assert_int_equal(block_name(f, CLASS_TEACHER), 0);
    assert_int_equal(block_name(f, SECRETARY), RULE_STILL_IN_SCHOOL);
}

static void an_act_needs_the_ids_of_its_block(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, MONDAY, STORY_PERSON, TWIN);
    const struct rules_event alone = STORY(f, HEAD, MONDAY, BLOCK, ANNA, NOTE);
    const struct rules_event merge = STORY(f, HEAD, MONDAY, STORY_MERGE, ANNA, TWIN);
    assert_int_equal(story_try(f, HEAD, MONDAY, BLOCK, TWIN, NOTE), RULE_PERSON_MERGED);
    const struct rules_event merged = STORY(f, HEAD, MONDAY, BLOCK, ANNA, NOTE);
    assert_int_equal(erasures(f, 0)->n_erasures, 2);
    rules_wait_until(f, NEXT_MONDAY, AT(9, 0));
    assert_int_equal(erase(f, alone), RULE_BLOCK_OUTDATED);
    assert_int_equal(story_void(f, HEAD, MONDAY, merge), 0);
    assert_int_equal(erase(f, merged), RULE_BLOCK_OUTDATED);
    assert_int_equal(erase(f, alone), 0);
}

static void many_blocks_come_in_pages(void **state)
{
    enum { ENTRIES = 6, IN_ENTRY = 110 };
    static Zhurnal__V1__TextCategory notes[] = {ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_NOTE};
    struct rules_fixture *f = *state;
    for (unsigned k = 0; k < ENTRIES; k++) {
        struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), MONDAY);
        for (unsigned i = 0; i < IN_ENTRY; i++) {
            Zhurnal__V1__TextsBlocked *blocked = DRAFT_ADD(draft, texts_blocked, TEXTS_BLOCKED);
            blocked->person = 9000 - k * IN_ENTRY - i;
            blocked->categories = notes;
            blocked->n_categories = 1;
            blocked->reason = ZHURNAL__V1__ERASURE_REASON__ERASURE_REASON_EXPIRED;
        }
        assert_int_equal(rules_end(f), 0);
    }
    uint32_t expected = ENTRIES * IN_ENTRY, answers = 0;
    uint64_t before = 0;
    do {
        const Zhurnal__V1__ListErasuresResponse *list = erasures(f, before);
        for (size_t i = 0; i < list->n_erasures; i++) {
            assert_int_equal(list->erasures[i]->number, expected--);
        }
        before = list->next_before_index;
        answers++;
    } while (before != 0);
    assert_int_equal(expected, 0);
    assert_int_equal(answers, 2);
}

static void only_the_head_and_the_district_read_blocks(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event block = STORY(f, HEAD, MONDAY, BLOCK, ANNA, NOTE);
    Zhurnal__V1__ListErasuresRequest request = ZHURNAL__V1__LIST_ERASURES_REQUEST__INIT;
    Zhurnal__V1__CountTextsRequest count = ZHURNAL__V1__COUNT_TEXTS_REQUEST__INIT;
    static const uint64_t others[] = {DEPUTY, SECRETARY, CLASS_TEACHER, GUARDIAN, ANNA};
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        assert_int_equal(
            views_try_as(f, others[i], 0, VIEWS_CALL(list_erasures, reads_list_erasures), &request),
            STATUS_DENIED);
        assert_int_equal(
            views_try_as(f, others[i], 0, VIEWS_CALL(count_texts, reads_count_texts), &count),
            STATUS_DENIED);
        assert_int_equal(try_history(f, others[i], block), STATUS_DENIED);
    }
    assert_int_equal(try_history(f, HEAD, block), STATUS_OK);

    const Zhurnal__V1__ListErasuresRequest all = ZHURNAL__V1__LIST_ERASURES_REQUEST__INIT;
    const struct ledger_call call = {&ledger_operator, reads_list_erasures, &all.base,
        &zhurnal__v1__list_erasures_response__descriptor};
    const ProtobufCMessage *reply;
    assert_int_equal(
        ledger_read(&f->ledger, &f->journal, &call, &f->arena, &reply, NULL), STATUS_OK);
    const Zhurnal__V1__ListErasuresResponse *list = (const void *)reply;
    assert_int_equal(list->n_erasures, 1);
    assert_int_equal(list->erasures[0]->school, LEDGER_SCHOOL);
    assert_string_equal(list->erasures[0]->person_name, "");
    assert_string_equal(list->erasures[0]->blocked->author_name, "");
}

/* ---- requests ---- */

static void only_a_guardian_in_force_asks(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, MONDAY, STORY_PERSON "," STORY_LINK, FATHER, FATHER, ANNA, "true");
    assert_int_equal(story_try(f, FATHER, MONDAY, ASK, ANNA, SEE), RULE_MAY_NOT_ASK);
    assert_int_equal(story_try(f, FATHER, MONDAY, ASK, FATHER, SEE), RULE_MAY_NOT_ASK);
    assert_int_equal(story_try(f, GUARDIAN, MONDAY, ASK, BORIS, SEE), RULE_MAY_NOT_ASK);
    assert_int_equal(story_try(f, GUARDIAN, MONDAY, ASK, ANNA, 3), RULE_VALUE_MISSING);
    assert_int_equal(story_try(f, HEAD, MONDAY,
                         "{'data_requested': {'person': 41, 'request_kind': 1, 'requester': 32}}"),
        RULE_MAY_NOT_ASK);
    assert_int_equal(story_try(f, GUARDIAN, MONDAY,
                         "{'data_requested': {'person': 41, 'request_kind': 1, 'requester': 32}}"),
        RULE_MAY_NOT_ASK);
    Zhurnal__V1__ListRequestsRequest request = ZHURNAL__V1__LIST_REQUESTS_REQUEST__INIT;
    static const uint64_t others[] = {FATHER, DEPUTY, CLASS_TEACHER, ANNA};
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        assert_int_equal(
            views_try_as(f, others[i], 0, VIEWS_CALL(list_requests, reads_list_requests), &request),
            STATUS_DENIED);
    }

    STORY(f, SECRETARY, MONDAY,
        "{'guardian_linked': {'guardian': 42, 'pupil': 42, 'guardian_kind': 3}}");
    STORY(f, BORIS, MONDAY, ASK, BORIS, SEE); /* He is of age. */
    STORY(f, SECRETARY, MONDAY, LEAVE, ANNA);
    rules_wait_until(f, TUESDAY, AT(9, 0));
    STORY(f, GUARDIAN, TUESDAY, ASK "," ASK, ANNA, TO_ERASE, GUARDIAN, TO_ERASE);
    assert_int_equal(requests(f, GUARDIAN)->n_children, 1);
    STORY(f, SECRETARY, TUESDAY, "{'guardian_unlinked': {'guardian': 31, 'pupil': 41}}");
    assert_int_equal(story_try(f, GUARDIAN, TUESDAY, ASK, ANNA, SEE), RULE_MAY_NOT_ASK);
}

static void a_request_has_one_answer(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event asked = STORY(f, GUARDIAN, MONDAY, ASK, ANNA, TO_ERASE);
    assert_int_equal(story_try(f, GUARDIAN, MONDAY, ASK, ANNA, TO_ERASE), RULE_REQUEST_OPEN);
    assert_int_equal(story_void(f, HEAD, MONDAY, asked), RULE_NOT_VOIDED);
    assert_int_equal(
        story_try(f, HEAD, MONDAY, ANSWER, story_ref(asked), 0, 1), RULE_VALUE_MISSING);
    assert_int_equal(
        story_try(f, HEAD, MONDAY, ANSWER, story_ref(asked), REFUSED, 0), RULE_REFUSAL_UNEXPLAINED);
    const struct rules_event refusal = STORY(f, HEAD, MONDAY, ANSWER, story_ref(asked), REFUSED, 1);
    assert_int_equal(
        story_try(f, HEAD, MONDAY, ANSWER, story_ref(asked), DONE, 0), RULE_ANSWERED_ALREADY);
    assert_int_equal(
        story_try(f, HEAD, MONDAY, ANSWER, story_ref(refusal), DONE, 0), RULE_EVENT_UNKNOWN);
    assert_string_equal(requests(f, GUARDIAN)->requests[0]->answer_text, "Текст");
    assert_int_equal(story_void(f, HEAD, MONDAY, refusal), 0);
    assert_null(requests(f, GUARDIAN)->requests[0]->answered);

    const struct rules_event block = STORY(f, HEAD, MONDAY,
        "{'texts_blocked': {'person': 31, 'categories': [2], 'reason': 1, 'request': %s}}",
        story_ref(asked));
    assert_int_equal(requests(f, HEAD)->requests[0]->n_blocks, 1);
#define DONE_BY "{'request_answered': {'request': %s, 'outcome': 1, 'blocked': %s}}"
    assert_int_equal(story_try(f, HEAD, MONDAY, DONE_BY, story_ref(asked), story_ref(asked)),
        RULE_EVENT_UNKNOWN);
    STORY(f, HEAD, MONDAY, DONE_BY, story_ref(asked), story_ref(block));
    const Zhurnal__V1__DataRequest *request = requests(f, HEAD)->requests[0];
    assert_int_equal(request->outcome, DONE);
    assert_int_equal(request->n_blocks, 1);
    assert_memory_equal(request->blocks[0]->entry_id.data, block.entry_id, sizeof block.entry_id);
    STORY(f, GUARDIAN, MONDAY, ASK, ANNA, TO_ERASE);
}

static int watch_last(struct reading *reading, const void *request, void *reply)
{
    return reads_watch_changes(reading, request, source_index(&reading->source), reply);
}

static size_t changes_for(struct rules_fixture *f, uint64_t reader)
{
    Zhurnal__V1__WatchChangesRequest request = ZHURNAL__V1__WATCH_CHANGES_REQUEST__INIT;
    const Zhurnal__V1__WatchChangesResponse *reply =
        views_read_as(f, reader, 0, VIEWS_CALL(watch_changes, watch_last), &request);
    return reply->n_changes;
}

static void a_guardian_learns_nothing_of_the_other(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, MONDAY, STORY_PERSON "," STORY_LINK, FATHER, FATHER, ANNA, "false");
    const struct rules_event asked = STORY(f, GUARDIAN, 20260101, ASK, ANNA, SEE);
    assert_int_equal(requests(f, FATHER)->n_requests, 0);
    assert_int_equal(changes_for(f, FATHER) + changes_for(f, CLASS_TEACHER), 0);
    assert_int_equal(changes_for(f, GUARDIAN) + changes_for(f, HEAD), 2);
    assert_int_equal(try_history(f, FATHER, asked), STATUS_DENIED);
    assert_int_equal(try_history(f, CLASS_TEACHER, asked), STATUS_DENIED);
    assert_int_equal(try_history(f, GUARDIAN, asked), STATUS_OK);
#define PRINTOUT "{'data_requested': {'person': 41, 'request_kind': 2, 'requester': 32}}"
    assert_int_equal(story_try(f, HEAD, TUESDAY, PRINTOUT), RULE_IN_FUTURE);
    STORY(f, HEAD, 20261120, PRINTOUT);
    assert_int_equal(requests(f, FATHER)->n_requests, 1);

    const Zhurnal__V1__ListRequestsResponse *list = requests(f, HEAD);
    assert_int_equal(list->n_requests, 2);
    assert_int_equal(list->requests[0]->requester, FATHER);
    assert_int_equal(list->requests[0]->received_day, 20261120);
    assert_int_equal(list->requests[0]->due_day, 20261220);
    assert_int_equal(list->requests[1]->received_day, MONDAY); /* Not the day that she claims. */
    assert_int_equal(list->requests[1]->due_day, 20261207);
    assert_string_equal(list->requests[1]->class_name, "5А");
    assert_string_equal(list->requests[1]->text, "Текст");
}

static void the_law_counts_working_days(void **state)
{
    enum { WITHDRAWN = 1, UNLAWFUL = 3 };
    static const struct {
        uint32_t received, kind, reason, due, erasure_due;
    } cases[] = {
        {20261214, SEE, 0, 20261228, 0},
        {20261212, SEE, 0, 20261225, 0}, /* A Saturday. */
        {20261225, SEE, 0, 20270118, 0}, /* The days from 1 to 8 January are holidays. */
        {20270208, SEE, 0, 20270220, 0}, /* Decrees have made these two Saturdays working days. */
        {20251020, SEE, 0, 20251101, 0},
        {20261026, SEE, 0, 20261110, 0},
        {20261210, TO_ERASE, WITHDRAWN, 20270109, 20261222},
        {20261214, TO_ERASE, UNLAWFUL, 20261228, 20261217},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const struct legal_days days =
            legal_days_of(cases[i].received, cases[i].kind, cases[i].reason);
        assert_int_equal(days.due, cases[i].due);
        assert_int_equal(days.erasure_due, cases[i].erasure_due);
    }
}

static void level_9_knows_none_of_it(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, 9);
    assert_int_equal(story_try(f, HEAD, MONDAY, BLOCK, ANNA, NOTE), RULE_KIND_UNKNOWN);
    assert_int_equal(story_try(f, GUARDIAN, MONDAY, ASK, ANNA, SEE), RULE_KIND_UNKNOWN);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(a_block_says_what_it_is_for),
        TEST(an_act_waits_for_72_hours),
        TEST(a_block_from_the_future_counts_from_the_reset),
        TEST(nothing_takes_an_act_back),
        TEST(a_name_stays_while_the_school_needs_it),
        TEST(a_past_year_keeps_nobody),
        TEST(an_act_needs_the_ids_of_its_block),
        TEST(many_blocks_come_in_pages),
        TEST(only_the_head_and_the_district_read_blocks),
        TEST(only_a_guardian_in_force_asks),
        TEST(a_request_has_one_answer),
        TEST(a_guardian_learns_nothing_of_the_other),
        cmocka_unit_test(the_law_counts_working_days),
        cmocka_unit_test_setup_teardown(
            level_9_knows_none_of_it, rules_set_up_at_level_4, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
