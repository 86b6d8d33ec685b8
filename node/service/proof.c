/* GetProof. The pool reads the tree. The loop signs the checkpoint, because the key is the loop's
 * and may change. */
#include "journal/reads/get_proof.h"
#include "node/service/access.h"
#include "node/service/limited.h"
#include "node/service/read.h"
#include "proto/codec/wire.h"
#include "proto/proof/receipt.h"

#include <inttypes.h>

struct proof_read {
    struct read read;
    struct get_proof answer;
    struct receipt receipt; /* school_index 0: none was asked for. */
    struct bytes added;
    struct cosignatures cosignatures; /* Empty, unless the request asks for them. */
};

/* The bytes after the draft name the session, and the persons of the texts. A portal lets everybody
 * who has signed in call GetProof, so only the entry's own actor gets them. */
static int find_added(struct proof_read *own, struct bytes payload, const Zhurnal__V1__Actor *asker)
{
    enum { ENTRY_DRAFT = 1, DRAFT_ACTOR = 3, ACTOR_PERSON = 1, ACTOR_ROLE = 2 };
    struct wire_reader reader = wire_reader_of(payload);
    struct wire_field draft;
    struct bytes actor = bytes_of("", 0);
    struct buffer bare = {0};
    const bool has_draft = wire_next(&reader, &draft) && draft.number == ENTRY_DRAFT;
    if (!has_draft || wire_slice(draft.bytes, DRAFT_ACTOR, &actor) != STATUS_OK || asker == NULL ||
        wire_scalar(actor, ACTOR_PERSON, 0) != asker->person) {
        return error_set(&own->read.err, STATUS_DENIED,
            "with_added is for the author of the entry: name the actor that its draft names");
    }
    const uint32_t roles = limited_roles(&own->read.caller);
    const uint64_t role = wire_scalar(actor, ACTOR_ROLE, 0);
    if (roles != 0 && (role >= READ_RIGHTS_ROLES || (roles >> role & 1) == 0)) {
        return error_set(&own->read.err, STATUS_DENIED,
            "the entry was recorded in a role that this certificate lacks: ask without with_added");
    }
    if (tree_leaf_erase(reader.rest, NULL, NULL, &bare) == STATUS_OK) {
        own->added = bytes_of(arena_copy(&own->read.arena, bare.bytes, bare.size), bare.size);
    }
    buffer_deinit(&bare);
    return own->added.data != NULL ? STATUS_OK : STATUS_NO_MEMORY;
}

/* Every index outside the school gets the same answer, so nothing is revealed of other schools. */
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
    return request->with_added ? find_added(own, record.payload, request->actor) : STATUS_OK;
}

static bool is_same_tree(const struct checkpoint *a, const struct checkpoint *b)
{
    return a->epoch == b->epoch && a->size == b->size &&
        memcmp(a->root, b->root, sizeof a->root) == 0;
}

static size_t count_cosigners(const struct cosignatures *all, const struct checkpoint *checkpoint)
{
    size_t count = 0;
    for (size_t i = 0; i < all->count; i++) {
        count += is_same_tree(&all->items[i].checkpoint, checkpoint);
    }
    return count;
}

/* Gives the receipt a checkpoint, and the proof that its entry is in it. The node signs the
 * checkpoint anew, so it takes a cosigned one only of its own epoch, with a root its tree had. */
static int prove_entry(struct proof_read *own, const struct journal_reader *reader)
{
    struct receipt *receipt = &own->receipt;
    const struct checkpoint *present = &own->answer.checkpoint;
    size_t most = 0;
    receipt->checkpoint = *present;
    int status = get_proof_in_checkpoint(
        reader->views, reader->journal, present, receipt->school_index, &receipt->proof);
    for (size_t i = 0; status == STATUS_OK && i < own->cosignatures.count; i++) {
        struct merkle_proof proof;
        const struct checkpoint *cosigned = &own->cosignatures.items[i].checkpoint;
        const size_t count = count_cosigners(&own->cosignatures, cosigned);
        const bool is_better =
            count > most || (count == most && cosigned->size > receipt->checkpoint.size);
        if (is_better && cosigned->epoch == present->epoch &&
            get_proof_in_checkpoint(reader->views, reader->journal, cosigned, receipt->school_index,
                &proof) == STATUS_OK) {
            most = count;
            receipt->checkpoint = *cosigned;
            receipt->proof = proof;
        }
        status = reader->views->status;
    }
    return status;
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
    if (status == STATUS_OK) {
        status = get_proof_answer(reader->views, reader->journal, &request, &own->answer);
        own->answer.reply.clock_ms = request.with_clock ? read->now_ms : 0;
    }
    return status == STATUS_OK && request.receipt_of != 0 ? prove_entry(own, reader) : status;
}

static bool put_receipt(struct proof_read *own, const struct note_signer *signer)
{
    Zhurnal__V1__GetProofResponse *reply = &own->answer.reply;
    struct receipt *receipt = &own->receipt;
    struct buffer note = {0};
    struct buffer text = {0};
    if (receipt->school_index == 0) {
        return true;
    }
    int status = checkpoint_sign(&receipt->checkpoint, signer, &note);
    for (size_t i = 0; status == STATUS_OK && i < own->cosignatures.count; i++) {
        const struct cosignature *each = &own->cosignatures.items[i];
        if (is_same_tree(&each->checkpoint, &receipt->checkpoint)) {
            status = buffer_append(&note, each->line.data, each->line.size);
        }
    }
    receipt->note = buffer_bytes(&note);
    reply->receipt = status == STATUS_OK && receipt_write(receipt, &text) == STATUS_OK
        ? arena_copy(&own->read.arena, text.bytes, text.size)
        : NULL;
    /* The cast is safe: the message is only encoded. */
    reply->added = (ProtobufCBinaryData){own->added.size, (uint8_t *)(uintptr_t)own->added.data};
    buffer_deinit(&note);
    buffer_deinit(&text);
    return reply->receipt != NULL;
}

/* Adds the public keys to the answer. The key that signs now comes last. */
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

/* Two encoded messages of one type, when concatenated, are one message with the fields of both. */
static bool encode(const struct service *service, struct proof_read *own, struct buffer *out)
{
    struct get_proof *answer = &own->answer;
    const struct log_keys *key = &service->signing.key;
    struct buffer note = {0};
    uint8_t *room = NULL;
    if (checkpoint_sign(&answer->checkpoint, &key->signer, &note) == STATUS_OK &&
        buffer_append(&note, "", 1) == STATUS_OK && put_keys(key, answer)) {
        answer->reply.checkpoint = (char *)note.bytes + note.begin;
        room = put_receipt(own, &key->signer)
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

static int check_caller(
    const struct identity *caller, const Zhurnal__V1__GetProofRequest *request, struct error *err)
{
    const int status = access_read_proofs(caller, request->school, err);
    return status == STATUS_OK && request->with_added && caller->kind != IDENTITY_FRONTEND
        ? error_set(err, STATUS_DENIED,
              "with_added is for the front end that has the draft. An auditor reads the whole "
              "entry by Replay")
        : status;
}

static void on_get(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    const struct service *service = rpc_call_context(call);
    const Zhurnal__V1__GetProofRequest *request = (const void *)message;
    struct error err;
    (void)encoded;
    if (check_caller(rpc_call_identity(call), request, &err) != STATUS_OK ||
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
        /* Without memory the receipt gets no cosignatures, but is still valid. */
        if (request->with_cosignatures &&
            statements_copy_cosignatures(&service->statements, service->settings_store->settings,
                request->school, &own->read.arena, &own->cosignatures) != STATUS_OK) {
            own->cosignatures.count = 0;
        }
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
