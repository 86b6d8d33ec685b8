/* Entries from clients, in the small school of rules_fixture.h: each one that submission_parse()
 * accepts must apply. And calls that read what has become of them: each answer must be whole.
 *
 * Each part of the input begins with a byte. Below READ it is the caller, and an AppendRequest
 * follows. Otherwise it names a call, and its request follows. */
#include "journal/entry/entry.h"
#include "journal/entry/submission.h"
#include "proto/codec/guard.h"
#include "tests/fuzz/input.h"
#include "tests/lib/read_calls.h"
#include "tests/lib/rules_fixture.h"

enum { PARTS_MAX = 200, AHEAD = 4 << 20, READ = 0x80, AUDITOR = 0x40, QUERY_MAX = 64 << 10 };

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
    unsigned number = (what & 0x3fU) % READ_CALLS;
    arena_init(&asked, guard_arena_limit(QUERY_MAX));
    arena_init(&arena, READING_ARENA_LIMIT);
    const struct ledger_call call = {
        .caller = (what & AUDITOR) != 0 ? &ledger_auditor : &ledger_front_end,
        .reading = read_calls[number].reading,
        .request = guard_decode(read_calls[number].request, encoded, &asked, NULL),
        .reply = read_calls[number].reply};
    if (call.request != NULL) {
        int status = ledger_read(ledger, journal, &call, &arena, &reply, NULL);
        expect(status == STATUS_OK || status == STATUS_NOT_FOUND || status == STATUS_INVALID ||
            status == STATUS_TOO_LARGE || status == STATUS_DENIED || status == STATUS_PRECONDITION);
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
