#include "tests/lib/archive_fixture.h"

#include "journal/erasure/coverage.h"
#include "proto/codec/encode.h"
#include "proto/proof/tree_leaf.h"
#include "proto/words/words.h"
#include "tests/lib/read_calls.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/log.pb-c.h>

#include <inttypes.h>

struct making {
    struct archive_fixture *x;
    const struct document_calls *calls;
    struct arena arena; /* Of one call. */
    bool has_broken;
};

void archive_fixture_init(struct archive_fixture *x, struct rules_fixture *f)
{
    static const uint8_t cluster[UUID_SIZE];
    char name[CHECKPOINT_KEY_NAME_SIZE];
    *x = (struct archive_fixture){.f = f};
    checkpoint_key_name(cluster, name);
    assert_int_equal(note_signer_make(&x->log_key, name, NOTE_KEY_LOG, &x->err), 0);
    assert_int_equal(note_signer_make(&x->witness_key, "college", NOTE_KEY_WITNESS, &x->err), 0);
}

void archive_fixture_read_proof(
    struct rules_fixture *f, struct arena *arena, struct get_proof *proof)
{
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    struct txn txn;
    request.school = LEDGER_SCHOOL;
    request.leaves_from = 1;
    *proof =
        (struct get_proof){.arena = arena, .checkpoint.epoch = ledger_state(&f->journal).epoch};
    txn_begin_read(&txn, &f->journal.views.env);
    assert_int_equal(get_proof_answer(&txn, &f->journal, &request, proof), 0);
    txn_abort(&txn);
}

static int give(struct making *m, const ProtobufCMessage *message)
{
    struct bytes encoded;
    assert_true(encode_message(message, &m->arena, &encoded));
    return m->calls->take(m->calls->arg, encoded, &m->x->err);
}

static int answer_proof(struct making *m)
{
    struct archive_fixture *x = m->x;
    char keys[2][NOTE_KEY_TEXT_SIZE];
    char *listed = note_key_text(&x->log_key.key, keys[0]);
    struct get_proof proof;
    struct buffer note = {0};
    Zhurnal__V1__WitnessStatement statement = ZHURNAL__V1__WITNESS_STATEMENT__INIT;
    Zhurnal__V1__WitnessStatement *statements = &statement;
    archive_fixture_read_proof(x->f, &m->arena, &proof);
    assert_int_equal(checkpoint_sign(&proof.checkpoint, &x->log_key, &note), 0);
    proof.reply.checkpoint = arena_copy(&m->arena, note.bytes, note.size);
    assert_int_equal(signed_note_cosign(&note, &x->witness_key, 1), 0);
    statement.cosigned = arena_copy(&m->arena, note.bytes, note.size);
    statement.key = note_key_text(&x->witness_key.key, keys[1]);
    proof.reply.keys = &listed;
    proof.reply.witnesses = &statements;
    proof.reply.n_keys = proof.reply.n_witnesses = 1;
    buffer_deinit(&note);
    x->proofs++;
    return give(m, &proof.reply.base);
}

/* As a node, it erases what is blocked. */
static bool is_open(void *parts, size_t part)
{
    return coverage_of_part(parts, part) == COVERAGE_OPEN;
}

static int give_record(
    struct making *m, struct txn *txn, const struct record *record, const struct verdict *verdict)
{
    Zhurnal__V1__ReplayResponse sent = ZHURNAL__V1__REPLAY_RESPONSE__INIT;
    struct coverage_parts parts;
    struct buffer payload = {0};
    assert_int_equal(coverage_of_record(txn, &m->x->f->journal, record, &m->arena, &parts), 0);
    assert_int_equal(tree_leaf_erase(record->payload, is_open, &parts, &payload), 0);
    sent.index = record->index;
    sent.entry = (ProtobufCBinaryData){payload.size, payload.bytes};
    sent.verdict = verdict_to_message(verdict, &m->arena);
    const int status = give(m, &sent.base);
    buffer_deinit(&payload);
    return status;
}

static int answer_replay(struct making *m)
{
    const Zhurnal__V1__ReplayRequest *request = (const void *)m->calls->next.request;
    struct rules_fixture *f = m->x->f;
    uint64_t left = m->has_broken ? request->limit : 2;
    struct txn txn;
    struct log_reader log;
    int status = STATUS_OK;
    txn_begin_read(&txn, &f->journal.views.env);
    log_reader_open(&log, &f->ledger.log);
    for (uint64_t i = request->from_index; status == STATUS_OK && i <= f->ledger.last && left > 0;
         i++) {
        struct record record;
        struct verdict verdict;
        assert_true(log_read(&log, i, &record));
        if (record_is_entry(record.kind) &&
            journal_verdict(&txn, &f->journal, i, &m->arena, &verdict) &&
            verdict.school == LEDGER_SCHOOL) {
            status = give_record(m, &txn, &record, &verdict);
            left--;
        }
        arena_reuse(&m->arena);
    }
    assert_int_equal(log_reader_close(&log), STATUS_OK);
    txn_abort(&txn);
    const bool ends = m->has_broken;
    m->has_broken = true;
    return status == STATUS_OK && ends ? m->calls->end_stream(m->calls->arg, &m->x->err) : status;
}

static void *field_of(const ProtobufCMessage *message, unsigned number)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field(message->descriptor, number);
    return field != NULL ? (char *)(uintptr_t)message + field->offset : NULL;
}

static int answer_read(struct making *m)
{
    enum { NEW_FIELD = 165 }; /* as_of_index in requests, and known_level in GetRoster's answer. */
    struct archive_fixture *x = m->x;
    const ProtobufCMessage *request = m->calls->next.request;
    const ProtobufCMessage *reply;
    size_t k = 0;
    while (read_calls[k].request != request->descriptor) {
        assert_true(++k < READ_CALLS);
    }
    if (x->is_old_node && field_of(request, NEW_FIELD) != NULL) {
        *(uint64_t *)field_of(request, NEW_FIELD) = 0;
    }
    const struct ledger_call read = {x->person != 0 ? &ledger_front_end : &ledger_auditor,
        read_calls[k].reading, request, read_calls[k].reply};
    const int status =
        ledger_read(&x->f->ledger, &x->f->journal, &read, &m->arena, &reply, &x->err);
    if (status == STATUS_OK && x->is_old_node && read.reading == reads_get_roster) {
        *(uint32_t *)field_of(reply, NEW_FIELD) = 0;
    }
    return status == STATUS_OK ? give(m, reply) : status;
}

int archive_fixture_answer(struct archive_fixture *x, const struct document_calls *calls)
{
    struct making m = {.x = x, .calls = calls};
    int status = STATUS_OK;
    arena_init(&m.arena, JOURNAL_ARENA_LIMIT);
    x->proofs = 0;
    while (status == STATUS_OK && m.calls->next.request != NULL) {
        if (x->before_call != NULL) {
            x->before_call(x, &m.calls->next);
        }
        status = m.calls->next.is_stream ? answer_replay(&m)
            : strstr(m.calls->next.request->descriptor->short_name, "GetProof") != NULL
            ? answer_proof(&m)
            : answer_read(&m);
        arena_reuse(&m.arena);
    }
    arena_reset(&m.arena);
    return status;
}

struct year_archive *archive_fixture_make(struct archive_fixture *x, uint64_t year)
{
    char id[WORDS_SIZE];
    (void)snprintf(id, sizeof id, "%" PRIu64, year);
    struct year_archive *a = year_archive_create(&(struct year_archive_options){
        .school = LEDGER_SCHOOL, .person = x->person, .year = id, .now_ms = x->f->ledger.clock_ms});
    if (archive_fixture_answer(x, year_archive_calls(a)) != STATUS_OK ||
        year_archive_finish(a, &x->err) != STATUS_OK) {
        year_archive_free(a);
        return NULL;
    }
    return a;
}
