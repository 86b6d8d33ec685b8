#include "tests/lib/ledger.h"

#include "proto/codec/encode.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

#include <assert.h>
#include <stdlib.h>

enum { LOG_MAP = 256 << 20, TERM = 3, NODE = 0xa1, PAYLOAD_MAX = 32 };

static uint64_t front_end_schools[] = {LEDGER_SCHOOL};
static char front_end_name[] = "portal";
static char founder_name[] = "district";
static char auditor_name[] = "archive";
static char operator_name[] = "duty";
static char node_name[] = "node";

#define PRINCIPAL(KIND, NAME, COUNT, SCHOOLS)                                       \
    {                                                                               \
        .base = PROTOBUF_C_MESSAGE_INIT(&zhurnal__v1__principal__descriptor),       \
        .kind = ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_##KIND, .name = (NAME), \
        .n_schools = (COUNT), .schools = (SCHOOLS)                                  \
    }

const Zhurnal__V1__Principal ledger_front_end =
    PRINCIPAL(FRONTEND, front_end_name, 1, front_end_schools);
const Zhurnal__V1__Principal ledger_founder = PRINCIPAL(FOUNDER, founder_name, 0, NULL);
const Zhurnal__V1__Principal ledger_auditor = PRINCIPAL(AUDITOR, auditor_name, 0, NULL);
const Zhurnal__V1__Principal ledger_operator = PRINCIPAL(OPERATOR, operator_name, 0, NULL);
const Zhurnal__V1__Principal ledger_node = PRINCIPAL(NODE, node_name, 0, NULL);

uint64_t ledger_ahead_size = 4 << 20;
struct bytes (*ledger_rewrite)(struct bytes request);

void ledger_open(struct ledger *ledger)
{
    *ledger = (struct ledger){.clock_ms = 1795467600000, .level = 1};
    tmpdir_make(&ledger->dir);
    const struct log_options options = {
        .map_size = LOG_MAP, .ahead_size = ledger_ahead_size, .no_flush = true};
    struct error err;
    int status = log_files_open(&ledger->files, tmpdir_path(&ledger->dir, "log"), &options, &err);
    assert(status == STATUS_OK);
    status = log_open(&ledger->log, &ledger->files, LEDGER_GROUP, &err);
    assert(status == STATUS_OK);
    (void)status;
    ledger->draft = calloc(1, sizeof *ledger->draft);
    assert(ledger->draft != NULL);
}

void ledger_close(struct ledger *ledger)
{
    log_files_close(&ledger->files);
    tmpdir_remove(&ledger->dir);
    free(ledger->draft);
}

struct school_draft *ledger_begin(struct ledger *ledger, uint32_t day)
{
    draft_begin(ledger->draft, LEDGER_SCHOOL, ledger->clock_ms, ++ledger->entropy);
    ledger->draft->day = day;
    ledger->draft->request.session = ledger->session;
    return ledger->draft;
}

uint64_t ledger_end(struct ledger *ledger)
{
    struct school_entry entry = {0};
    draft_end(ledger->draft, &entry);
    return ledger_append(ledger, entry.request, &ledger_front_end);
}

uint64_t ledger_append(
    struct ledger *ledger, struct bytes request, const Zhurnal__V1__Principal *principal)
{
    struct arena arena;
    arena_init(&arena, SUBMISSION_ARENA_LIMIT);
    struct submission submission;
    struct error err;
    request = ledger_rewrite != NULL ? ledger_rewrite(request) : request;
    int status = submission_decode(request, &arena, &submission, &err);
    assert(status == STATUS_OK);
    ledger->clock_ms += 1000;
    struct entry_stamp stamp = {.recorded_at_ms = ledger->clock_ms,
        .principal = principal,
        .received_by = NODE,
        .leader = NODE,
        .level = ledger->level};
    uint8_t *payload;
    size_t size;
    status = entry_encode(&submission, &stamp, &payload, &size);
    assert(status == STATUS_OK);
    (void)status;
    arena_reset(&arena);
    uint64_t index = ledger_append_record(ledger, RECORD_COMMAND, bytes_of(payload, size));
    free(payload);
    return index;
}

void ledger_found(struct ledger *ledger, uint32_t level)
{
    assert(ledger->last == 0);

    Zhurnal__Peer__V1__Membership membership = ZHURNAL__PEER__V1__MEMBERSHIP__INIT;
    uint8_t payload[PAYLOAD_MAX];
    ledger->level = level;
    membership.level = level;
    size_t size = zhurnal__peer__v1__membership__pack(&membership, payload);
    assert(size <= sizeof payload);
    ledger_append_record(ledger, RECORD_MEMBERSHIP, bytes_of(payload, size));
}

uint64_t ledger_append_record(struct ledger *ledger, enum record_kind kind, struct bytes payload)
{
    struct log_bounds bounds; /* A restored log has a later term. */
    (void)log_flushed(&ledger->log, &bounds);
    struct record record = {.index = ledger->last + 1,
        .term = bounds.last_term > TERM ? bounds.last_term : TERM,
        .kind = kind,
        .payload = payload};
    struct log_write write = {.records = &record,
        .count = 1,
        .committed = record.index,
        .last_stamp_ms = ledger->clock_ms};
    int status = log_write(&ledger->log, &write);
    assert(status == STATUS_OK);
    (void)status;
    return ++ledger->last;
}

uint64_t ledger_open_journal(struct ledger *ledger, struct journal *journal, const char *name)
{
    const struct journal_options options = {.map_size = LOG_MAP, .boot_id = "one boot"};
    struct error err;
    uint64_t index;
    int status = journal_open(
        journal, tmpdir_path(&ledger->dir, name), LEDGER_GROUP, &options, &index, &err);
    assert(status == STATUS_OK);
    (void)status;
    return index;
}

static int apply_batch(
    struct ledger *ledger, struct journal *journal, uint64_t from, uint64_t count)
{
    struct log_reader reader;
    struct txn txn;
    struct arena arena;
    int status = STATUS_OK;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    log_reader_open(&reader, &ledger->log);
    journal_begin(&txn, journal);
    for (uint64_t i = from; status == STATUS_OK && i < from + count; i++) {
        struct record record;
        struct verdict verdict;
        bool found = log_read(&reader, i, &record);
        assert(found);
        (void)found;
        status = journal_apply(&txn, journal, &record, &arena, &verdict);
        arena_reuse(&arena);
    }
    arena_reset(&arena);
    int committed = journal_commit(&txn, journal);
    (void)log_reader_close(&reader);
    return status != STATUS_OK ? status : committed;
}

int ledger_apply(struct ledger *ledger, struct journal *journal, uint64_t to, uint64_t batch)
{
    int status = STATUS_OK;
    uint64_t next = ledger_state(journal).index + 1;
    while (status == STATUS_OK && next <= to) {
        uint64_t count = to - next + 1 < batch ? to - next + 1 : batch;
        status = apply_batch(ledger, journal, next, count);
        next += count;
    }
    return status;
}

struct verdict ledger_verdict(struct journal *journal, uint64_t index)
{
    struct arena arena;
    struct txn txn;
    struct verdict verdict = {0};
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    txn_begin_read(&txn, &journal->views.env);
    bool found = journal_verdict(&txn, journal, index, &arena, &verdict);
    assert(found);
    (void)found;
    txn_abort(&txn);
    arena_reset(&arena);
    verdict.events = NULL;
    return verdict;
}

struct journal_progress ledger_state(struct journal *journal)
{
    struct txn txn;
    txn_begin_read(&txn, &journal->views.env);
    struct journal_progress state = journal_progress(&txn, journal);
    assert(txn.status == STATUS_OK);
    txn_abort(&txn);
    return state;
}

const ProtobufCMessage *ledger_as_received(const ProtobufCMessage *reply, struct arena *arena)
{
    struct bytes encoded;
    bool is_encoded = encode_message(reply, arena, &encoded);
    assert(is_encoded);
    (void)is_encoded;
    const ProtobufCMessage *received =
        protobuf_c_message_unpack(reply->descriptor, &arena->allocator, encoded.size, encoded.data);
    assert(received != NULL);
    return received;
}

int ledger_read(struct ledger *ledger, struct journal *journal, const struct ledger_call *call,
    struct arena *arena, const ProtobufCMessage **reply, struct error *err)
{
    struct txn views;
    struct log_reader log;
    struct error ignored;
    txn_begin_read(&views, &journal->views.env);
    log_reader_open(&log, &ledger->log);
    const struct journal_reader reader = {.views = &views,
        .journal = journal,
        .log = &log,
        .caller = call->caller,
        .now_ms = ledger->clock_ms};
    const struct reading_call reading = {call->reading, call->reply};
    int status = reading_answer(
        &reader, &reading, call->request, arena, reply, err != NULL ? err : &ignored);
    if (status == STATUS_OK) {
        *reply = ledger_as_received(*reply, arena);
    }
    (void)log_reader_close(&log);
    txn_abort(&views);
    return status;
}

int ledger_page(struct ledger *ledger, struct journal *journal,
    const Zhurnal__V1__GetPageRequest *request, struct arena *arena,
    Zhurnal__V1__GetPageResponse **page)
{
    const struct ledger_call call = {.caller = &ledger_auditor,
        .reading = reads_get_page,
        .request = &request->base,
        .reply = &zhurnal__v1__get_page_response__descriptor};
    const ProtobufCMessage *reply = NULL;
    int status = ledger_read(ledger, journal, &call, arena, &reply, NULL);
    *page = (Zhurnal__V1__GetPageResponse *)(uintptr_t)reply;
    return status;
}
