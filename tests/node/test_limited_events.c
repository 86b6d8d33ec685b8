/* Which entries of a limited certificate reach the judge: every event, in every role. The judge
 * then decides as for any front end, and tests/journal/test_rights.c walks that. test_callers.c
 * walks the calls. */
#include "journal/rules/event_table.h"
#include "node/service/limited.h"
#include "proto/short_names.h"
#include "tests/lib/test.h"

#include <stdio.h>

enum { LEVEL = JOURNAL_LEVEL_MAX, REQUEST_SIZE = 256, EVENTS = 2 };

/* Written by hand, from docs/operating/security.md. */
static const char OF_ACCOUNTS[] = " CredentialSet SessionBegun SessionConfirmed SessionEnded "
                                  "EntriesDisowned ProtectionSet CardIssued SubscriptionSet "
                                  "SubscriptionEnded PushEnded CalendarAddressSet ";
static const char *const ROLES[] = {"", "head", "deputy", "subject_teacher", "class_teacher",
    "substitute", "secretary", "tech", "pupil", "guardian", "auditor", "system"};

static bool is_of_accounts(uint32_t kind)
{
    char word[sizeof OF_ACCOUNTS];
    (void)snprintf(word, sizeof word, " %s ", event_table_name(kind));
    return strstr(OF_ACCOUNTS, word) != NULL;
}

static struct identity key_of(const char *roles, const char *events)
{
    struct identity key = {.kind = IDENTITY_FRONTEND};
    (void)snprintf(key.limits.lists[IDENTITY_ROLES], IDENTITY_LIST_SIZE, "%s", roles);
    (void)snprintf(key.limits.lists[IDENTITY_EVENTS], IDENTITY_LIST_SIZE, "%s", events);
    return key;
}

struct attempt {
    int role;
    uint32_t kinds[EVENTS]; /* The second may be 0. */
    uint64_t session;
    uint32_t level; /* 0: the highest. */
};

/* The events are empty, because only their kinds count here. They are written as unknown fields,
 * so any number can be a kind. */
static int send_entry(const struct identity *key, struct attempt attempt)
{
    static uint8_t id[ENTRY_ID_SIZE], no_bytes[1];
    Zhurnal__V1__AppendRequest request = ZHURNAL__V1__APPEND_REQUEST__INIT;
    Zhurnal__V1__Draft draft = ZHURNAL__V1__DRAFT__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    Zhurnal__V1__Event events[EVENTS], *list[EVENTS];
    ProtobufCMessageUnknownField fields[EVENTS];
    uint8_t raw[REQUEST_SIZE];
    struct error err;
    for (size_t i = 0; i < EVENTS && attempt.kinds[i] != 0; i++) {
        fields[i] = (ProtobufCMessageUnknownField){
            attempt.kinds[i], PROTOBUF_C_WIRE_TYPE_LENGTH_PREFIXED, sizeof no_bytes, no_bytes};
        zhurnal__v1__event__init(&events[i]);
        events[i].base.n_unknown_fields = 1;
        events[i].base.unknown_fields = &fields[i];
        list[draft.n_events++] = &events[i];
    }
    actor.person = 1;
    actor.role = (Zhurnal__V1__Role)attempt.role;
    draft.actor = &actor;
    draft.entry_id = (ProtobufCBinaryData){sizeof id, id};
    draft.events = list;
    request.draft = &draft;
    request.session = attempt.session;
    const size_t size = zhurnal__v1__append_request__pack(&request, raw);
    return limited_check_append(
        key, bytes_of(raw, size), attempt.level != 0 ? attempt.level : LEVEL, &err);
}

static void expect(const struct identity *key, struct attempt attempt, bool passes)
{
    if (send_entry(key, attempt) != (passes ? STATUS_OK : STATUS_DENIED)) {
        fail_msg("%s in role %d is %s to a key with roles '%s' and events '%s'",
            event_table_name(attempt.kinds[0]), attempt.role, passes ? "closed" : "open",
            key->limits.lists[IDENTITY_ROLES], key->limits.lists[IDENTITY_EVENTS]);
    }
}

static void a_key_records_each_event_only_in_its_roles(void **state)
{
    (void)state;
    for (int own = ROLE(HEAD); own <= ROLE(SYSTEM); own++) {
        const struct identity key = key_of(ROLES[own], "");
        for (size_t i = 0; i < events_count; i++) {
            const uint32_t kind = events_table[i]->kind;
            for (int role = ROLE(HEAD); role <= ROLE(SYSTEM); role++) {
                expect(&key, (struct attempt){.role = role, .kinds = {kind}},
                    role == own && role <= ROLE(GUARDIAN) && !is_of_accounts(kind));
            }
        }
    }
}

static void a_key_records_only_the_events_that_it_names(void **state)
{
    (void)state;
    for (size_t i = 0; i < events_count; i++) {
        const uint32_t own = events_table[i]->kind;
        const struct identity key = key_of("", event_table_name(own));
        for (size_t k = 0; k < events_count; k++) {
            const uint32_t kind = events_table[k]->kind;
            const bool passes = kind == own && !is_of_accounts(kind);
            expect(&key, (struct attempt){.role = ROLE(HEAD), .kinds = {kind}}, passes);
            expect(&key, (struct attempt){.role = ROLE(HEAD), .kinds = {own, kind}}, passes);
        }
        expect(&key, (struct attempt){.role = ROLE(SYSTEM), .kinds = {own}}, false);
    }
}

/* Otherwise an EntryVoided could bring an old password back. */
static void an_event_of_accounts_is_never_voided_or_corrected(void **state)
{
    const uint32_t lasting = EVENT_IS_ACTION | EVENT_IS_KEPT;
    (void)state;
    for (size_t i = 0; i < events_count; i++) {
        const struct event_row *row = events_table[i];
        assert_true(!is_of_accounts(row->kind) || (row->flags & lasting) == lasting);
        assert_true((row->flags & EVENT_HAS_SECRET_PARTS) == 0 || is_of_accounts(row->kind));
    }
}

static void what_cannot_be_checked_is_not_passed_on(void **state)
{
    enum { NEW_KIND = 1023, MARK = ZHURNAL__V1__EVENT__KIND_MARK_SET };
    const struct identity key = key_of("head", "");
    struct error err;
    (void)state;
    expect(&key, (struct attempt){.role = ROLE(HEAD), .kinds = {NEW_KIND}}, false);
    expect(&key, (struct attempt){.role = ROLE(HEAD), .kinds = {MARK}, .session = 1}, false);
    expect(&key, (struct attempt){.role = ROLE(HEAD) + 32, .kinds = {MARK}}, false);
    expect(&key, (struct attempt){.role = -1, .kinds = {MARK}}, false);
    assert_int_equal(
        send_entry(&key, (struct attempt){.role = ROLE(HEAD), .kinds = {MARK}, .level = 1}),
        STATUS_UNAVAILABLE);
    assert_int_equal(limited_check_append(&key, bytes_of("\n", 1), LEVEL, &err), STATUS_MALFORMED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_key_records_each_event_only_in_its_roles),
        cmocka_unit_test(a_key_records_only_the_events_that_it_names),
        cmocka_unit_test(an_event_of_accounts_is_never_voided_or_corrected),
        cmocka_unit_test(what_cannot_be_checked_is_not_passed_on),
    };
    return cmocka_run_group_tests_name("node/limited_events", tests, NULL, NULL);
}
