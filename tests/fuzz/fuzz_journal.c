/* Entries from clients, in the small school of rules_fixture.h: each one that submission_parse()
 * accepts must apply. And calls that read what has become of them: each answer must be whole.
 *
 * Each part of the input begins with a byte. Below READ it is the caller, and an AppendRequest
 * follows. Otherwise it names a call, and its request follows. */
#include "journal/entry/entry.h"
#include "journal/entry/submission.h"
#include "journal/person/export_person.h"
#include "proto/codec/guard.h"
#include "tests/fuzz/input.h"
#include "tests/lib/rules_fixture.h"
#include <zhurnal/v1/account.pb-c.h>
#include <zhurnal/v1/file.pb-c.h>
#include <zhurnal/v1/notice.pb-c.h>
#include <zhurnal/v1/report.pb-c.h>

enum { PARTS_MAX = 200, AHEAD = 4 << 20, READ = 0x80, AUDITOR = 0x40, QUERY_MAX = 64 << 10 };

#define CALL(reading, message)                                    \
    {                                                             \
        (reading), &zhurnal__v1__##message##_request__descriptor, \
            &zhurnal__v1__##message##_response__descriptor        \
    }

/* tests/fuzz/seeds.py knows the order. */
static const struct {
    reading_cb reading;
    const ProtobufCMessageDescriptor *request, *reply;
} calls[] = {
    CALL(reads_get_class, get_class),
    CALL(reads_get_control, get_control),
    CALL(reads_get_credential, get_credential),
    CALL(reads_get_diary, get_diary),
    CALL(reads_get_access, get_access),
    CALL(reads_get_history, get_history),
    CALL(reads_list_messages, list_messages),
    CALL(reads_list_notices, list_notices),
    CALL(reads_get_page, get_page),
    CALL(reads_list_pages, list_pages),
    CALL(reads_get_person, get_person),
    CALL(reads_list_persons, list_persons),
    CALL(reads_get_school, get_school),
    CALL(reads_get_subscriptions, list_subscriptions),
    CALL(reads_get_timetable, get_timetable),
    CALL(reads_get_roster, get_roster),
    CALL(reads_sample_credentials, sample_credentials),
    CALL(reads_preview_merge, preview_merge),
    CALL(reads_list_witnesses, list_witnesses),
    CALL(reads_list_files, list_files),
    CALL(reads_list_requests, list_requests),
    CALL(reads_list_erasures, list_erasures),
    CALL(reads_count_texts, count_texts),
    CALL(reads_export_person, export_person),
};
enum { CALLS = sizeof calls / sizeof *calls };

static void append(
    struct ledger *ledger, struct journal *journal, uint8_t who, struct bytes request)
{
    static const Zhurnal__V1__Principal *const callers[] = {
        &ledger_front_end, &ledger_founder, &ledger_operator, &ledger_auditor, &ledger_node};
    struct arena arena;
    struct submission submission;
    struct error err;
    arena_init(&arena, SUBMISSION_ARENA_LIMIT);
    bool valid = submission_parse(request, &arena, &submission, &err) == STATUS_OK;
    arena_reset(&arena);
    if (valid) {
        uint64_t index = ledger_append(ledger, request, callers[who % 5]);
        expect(ledger_apply(ledger, journal, index, 1) == STATUS_OK);
    }
}

static void expect_whole(const ProtobufCMessage *reply)
{
    size_t size = protobuf_c_message_get_packed_size(reply);
    uint8_t *packed = malloc(size + 1);
    expect(packed != NULL && protobuf_c_message_pack(reply, packed) == size);
    free(packed);
}

static void answer(
    struct ledger *ledger, struct journal *journal, uint8_t what, struct bytes encoded)
{
    struct arena asked;
    struct arena arena;
    const ProtobufCMessage *reply = NULL;
    unsigned number = (what & 0x3fU) % CALLS;
    arena_init(&asked, guard_arena_limit(QUERY_MAX));
    arena_init(&arena, READING_ARENA_LIMIT);
    const struct ledger_call call = {
        .caller = (what & AUDITOR) != 0 ? &ledger_auditor : &ledger_front_end,
        .reading = calls[number].reading,
        .request = guard_decode(calls[number].request, encoded, &asked, NULL),
        .reply = calls[number].reply};
    if (call.request != NULL) {
        int status = ledger_read(ledger, journal, &call, &arena, &reply, NULL);
        expect(status == STATUS_OK || status == STATUS_NOT_FOUND || status == STATUS_INVALID ||
            status == STATUS_TOO_LARGE || status == STATUS_DENIED);
        if (status == STATUS_OK) {
            expect_whole(reply);
        }
    }
    arena_reset(&arena);
    arena_reset(&asked);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    void *state = NULL;
    struct input input = input_of(data, size);
    ledger_ahead_size = AHEAD;
    expect(rules_set_up(&state) == 0);
    struct rules_fixture *f = state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    for (int i = 0; i < PARTS_MAX && !input_is_over(&input); i++) {
        uint8_t what = input_byte(&input);
        size_t length;
        uint8_t *piece = input_piece(&input, &length);
        (what < READ ? append : answer)(&f->ledger, &f->journal, what, bytes_of(piece, length));
        free(piece);
    }
    return rules_tear_down(&state);
}
