/* GetProof. The pool reads the tree. The loop signs the checkpoint, because the key is the loop's
 * and may change. */
#include "journal/reads/get_proof.h"
#include "node/service/access.h"
#include "node/service/read.h"
#include "proto/proof/receipt.h"

#include <inttypes.h>

struct proof_read {
    struct read read;
    struct get_proof answer;
    struct receipt receipt; /* school_index 0: none was asked for. */
};

/* The answer is the same for every index that is not the school's, so it tells nothing of others.
 */
static int find_entry(struct proof_read *own, const struct journal_reader *reader,
    const Zhurnal__V1__GetProofRequest *request)
{
    struct record record;
    struct verdict verdict = {0};
    uint8_t of_verdict[SHA256_SIZE];
    const uint64_t index = request->receipt_of;
    const bool is_applied = index <= journal_progress(reader->views, reader->journal).index;
    if (is_applied && !log_read(reader->log, index, &record)) {
        return STATUS_CORRUPT;
    }
    if (is_applied && record_is_entry(record.kind)) {
        (void)journal_verdict(reader->views, reader->journal, index, &own->read.arena, &verdict);
    }
    if (reader->views->status != STATUS_OK) {
        return reader->views->status;
    }
    if (verdict.school_index == 0 || verdict.school != request->school) {
        return error_set(&own->read.err, STATUS_NOT_FOUND,
            "school %" PRIu64 " has no entry at index %" PRIu64, request->school, index);
    }
    verdict_hash(&verdict, of_verdict);
    tree_leaf_data(&(struct tree_entry){reader->journal->group, index, record.payload, of_verdict},
        own->receipt.leaf_data);
    own->receipt.school_index = verdict.school_index;
    return STATUS_OK;
}

static int run(struct read *read, const struct journal_reader *reader)
{
    struct proof_read *own = (struct proof_read *)read;
    Zhurnal__V1__GetProofRequest request = *(const Zhurnal__V1__GetProofRequest *)read->request;
    int status = STATUS_OK;
    if (request.receipt_of != 0) {
        status = find_entry(own, reader, &request);
        request.school_index = own->receipt.school_index;
    }
    return status == STATUS_OK
        ? get_proof_answer(reader->views, reader->journal, &request, &own->answer)
        : status;
}

static bool put_receipt(struct receipt *receipt, struct get_proof *answer)
{
    Zhurnal__V1__GetProofResponse *reply = &answer->reply;
    struct buffer text = {0};
    if (receipt->school_index == 0) {
        return true;
    }
    for (size_t i = 0; i < reply->n_inclusion; i++) {
        (void)merkle_proof_add(&receipt->proof, bytes_of(reply->inclusion[i].data, SHA256_SIZE));
    }
    receipt->note = bytes_of(reply->checkpoint, strlen(reply->checkpoint));
    reply->receipt = receipt_write(receipt, &text) == STATUS_OK
        ? arena_copy(answer->arena, text.bytes, text.size)
        : NULL;
    buffer_deinit(&text);
    return reply->receipt != NULL;
}

/* The key that signs comes last. */
static bool put_keys(const struct log_keys *key, struct get_proof *answer)
{
    const struct note_keys *keys = &key->keys;
    char *texts = arena_alloc(answer->arena, keys->count * NOTE_KEY_TEXT_SIZE);
    char **list = arena_alloc(answer->arena, keys->count * sizeof *list);
    if (texts == NULL || list == NULL) {
        return false;
    }
    size_t signer = log_key_place(keys, &key->signer.key);
    for (size_t i = 0; i < keys->count; i++) {
        size_t place = i == signer ? keys->count - 1 : i - (i > signer);
        list[place] = note_key_text(&keys->keys[i], texts + i * NOTE_KEY_TEXT_SIZE);
    }
    answer->reply.keys = list;
    answer->reply.n_keys = keys->count;
    return true;
}

/* Two encoded messages of one type, one after the other, are one message with the fields of both.
 */
static bool encode(const struct service *service, struct proof_read *own, struct buffer *out)
{
    struct get_proof *answer = &own->answer;
    const struct log_keys *key = &service->signing.key;
    struct buffer note = {0};
    uint8_t *room = NULL;
    if (checkpoint_sign(&answer->checkpoint, &key->signer, &note) == STATUS_OK &&
        buffer_append(&note, "", 1) == STATUS_OK && put_keys(key, answer)) {
        answer->reply.checkpoint = (char *)note.bytes + note.begin;
        room = put_receipt(&own->receipt, answer)
            ? buffer_reserve(out, zhurnal__v1__get_proof_response__get_packed_size(&answer->reply))
            : NULL;
    }
    if (room != NULL) {
        buffer_commit(out, zhurnal__v1__get_proof_response__pack(&answer->reply, room));
    }
    buffer_deinit(&note);
    return room != NULL &&
        statements_encode(&service->statements, answer->checkpoint.school, out) == STATUS_OK;
}

static void sign_and_send(struct read *read)
{
    static const struct error no_memory = {.status = STATUS_NO_MEMORY, .text = "out of memory"};
    struct rpc_call *call = read->call;
    struct buffer encoded = {0};
    if (!read->service->signing.has_key) {
        rpc_call_fail(call, &read->service->signing.failure);
    } else if (!encode(read->service, (struct proof_read *)read, &encoded)) {
        rpc_call_fail(call, &no_memory);
    } else if (rpc_call_send_encoded(call, buffer_bytes(&encoded)) == STATUS_OK) {
        rpc_call_finish(call, GRPC_OK, NULL, bytes_of(NULL, 0));
    }
    buffer_deinit(&encoded);
}

static const struct read_hooks hooks = {.run = run, .done = sign_and_send};

static void on_get(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    const struct service *service = rpc_call_context(call);
    const Zhurnal__V1__GetProofRequest *request = (const void *)message;
    struct error err;
    (void)encoded;
    if (access_read_proofs(rpc_call_identity(call), request->school, &err) != STATUS_OK ||
        read_check_views(service, &err) != STATUS_OK) {
        read_fail(call, message, &err);
        return;
    }
    struct proof_read *own = read_begin(call, message, &hooks, sizeof *own);
    if (own != NULL) {
        const struct state_identity *identity = &service->store->state.identity;
        memcpy(own->answer.checkpoint.cluster, identity->cluster, UUID_SIZE);
        own->answer.checkpoint.epoch = identity->epoch;
        own->answer.arena = &own->read.arena;
        own->answer.err = &own->read.err;
        read_start(&own->read, read_at_min_index);
    }
}

static const struct rpc_method method = {.path = "/zhurnal.v1.JournalService/GetProof",
    .kind = RPC_UNARY,
    .request_max = SERVICE_QUERY_MAX,
    .time_max_ms = READ_MAX_MS,
    .request = &zhurnal__v1__get_proof_request__descriptor,
    .on_message = on_get,
    .on_done = read_on_done};

int service_proof_register(struct service *service, struct rpc_server *server)
{
    return rpc_server_register(server, &method, 1, service);
}
