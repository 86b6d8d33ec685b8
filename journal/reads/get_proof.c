#include "journal/reads/get_proof.h"

#include "journal/facts/epochs.h"

static int put_hashes(const struct merkle_proof *proof, struct arena *arena,
    ProtobufCBinaryData **list, size_t *count)
{
    uint8_t *hashes = arena_alloc(arena, proof->count * SHA256_SIZE);
    *list = arena_alloc(arena, proof->count * sizeof **list);
    if (hashes == NULL || *list == NULL) {
        return STATUS_NO_MEMORY;
    }
    for (size_t i = 0; i < proof->count; i++) {
        (*list)[i] = (ProtobufCBinaryData){.data = hashes + i * SHA256_SIZE, .len = SHA256_SIZE};
        memcpy((*list)[i].data, proof->hashes[i], SHA256_SIZE);
    }
    *count = proof->count;
    return STATUS_OK;
}

static int put_proofs(const struct merkle_tree *tree, const Zhurnal__V1__GetProofRequest *request,
    struct get_proof *answer)
{
    Zhurnal__V1__GetProofResponse *reply = &answer->reply;
    struct merkle_proof proof;
    int status = STATUS_OK;
    if (request->old_size > 0 && request->old_size < tree->size) {
        status = merkle_prove_consistency(tree, request->old_size, &proof);
        if (status == STATUS_OK) {
            status = put_hashes(&proof, answer->arena, &reply->consistency, &reply->n_consistency);
        }
    }
    if (status == STATUS_OK && request->school_index > 0 && request->school_index <= tree->size) {
        status = merkle_prove_inclusion(tree, request->school_index - 1, &proof);
        if (status == STATUS_OK) {
            status = put_hashes(&proof, answer->arena, &reply->inclusion, &reply->n_inclusion);
        }
    }
    return status;
}

static int put_leaves(const struct tree *tree, uint64_t from, struct get_proof *answer)
{
    if (from == 0 || from > tree->tail->size) {
        return STATUS_OK;
    }
    uint64_t rest = tree->tail->size - (from - 1);
    size_t count = rest < GET_PROOF_LEAVES_MAX ? (size_t)rest : GET_PROOF_LEAVES_MAX;
    uint8_t *leaves = arena_alloc(answer->arena, count * SHA256_SIZE);
    if (leaves == NULL) {
        return STATUS_NO_MEMORY;
    }
    tree_copy_leaves(tree, from - 1, count, leaves);
    answer->reply.leaves = (ProtobufCBinaryData){.data = leaves, .len = count * SHA256_SIZE};
    return STATUS_OK;
}

static int put_recoveries(
    const struct tree *tree, struct checked_table state, struct get_proof *answer)
{
    size_t count;
    const struct epochs_recovery *found =
        epochs_list(tree->txn, state, answer->checkpoint.epoch, answer->arena, &count);
    Zhurnal__V1__Recovery *recoveries = arena_alloc(answer->arena, count * sizeof *recoveries);
    Zhurnal__V1__Recovery **list =
        arena_alloc(answer->arena, count * sizeof(Zhurnal__V1__Recovery *));
    if (found == NULL || recoveries == NULL || list == NULL) {
        return STATUS_NO_MEMORY;
    }
    for (size_t i = 0; i < count; i++) {
        list[i] = &recoveries[i];
        zhurnal__v1__recovery__init(list[i]);
        list[i]->epoch = found[i].epoch;
        list[i]->kept = tree_size_at(tree, found[i].certain);
    }
    answer->reply.recoveries = list;
    answer->reply.n_recoveries = count;
    return STATUS_OK;
}

/* Lists only the schools with facts, because any writer can leave refused entries under any id. The
 * key of each row of facts begins with its school, so one search finds the next school. */
static int put_schools(struct txn *txn, struct checked_table facts, struct get_proof *answer)
{
    Zhurnal__V1__GetProofResponse *reply = &answer->reply;
    struct checked_walk walk;
    struct bytes key;
    struct bytes value;
    uint8_t from[sizeof(uint64_t)] = {0};
    size_t room = 0;
    int status = STATUS_OK;
    checked_walk_begin(&walk, txn, facts, bytes_of(from, 0));
    for (uint64_t id = 0; id < UINT64_MAX;) {
        put_u64_be(from, id + 1);
        checked_walk_seek(&walk, bytes_of(from, sizeof from));
        if (!checked_walk_next(&walk, &key, &value) || key.size < sizeof from) {
            break;
        }
        id = get_u64_be(key.data);
        reply->schools =
            arena_grow(answer->arena, reply->schools, reply->n_schools, sizeof id, &room);
        if (reply->schools == NULL) {
            status = STATUS_NO_MEMORY;
            break;
        }
        reply->schools[reply->n_schools++] = id;
    }
    checked_walk_close(&walk);
    return status;
}

/* No proof is given until the first record of the node's epoch is applied. Before that, the views
 * may end in records that a recovery has kept, and nothing marks these as uncertain yet. */
int get_proof_answer(struct txn *txn, struct journal *journal,
    const Zhurnal__V1__GetProofRequest *request, struct get_proof *answer)
{
    const struct journal_progress progress = journal_progress(txn, journal);
    if (txn->status == STATUS_OK && progress.epoch != answer->checkpoint.epoch) {
        return error_set(answer->err, STATUS_UNAVAILABLE,
            "this node has not yet applied the first record of its epoch: use another node, or try "
            "again soon");
    }
    struct school_row row = {.school = request->school};
    schools_read(txn, journal->schools.table, &row);
    struct tree tree = {
        .txn = txn, .table = journal->tree, .school = request->school, .tail = &row.tree};
    const struct merkle_tree merkle = tree_merkle(&tree);
    zhurnal__v1__get_proof_response__init(&answer->reply);
    answer->reply.index = progress.index;
    answer->checkpoint.school = request->school;
    answer->checkpoint.size = merkle.size;
    if (request->old_size > 0 && request->old_size <= merkle.size) {
        answer->reply.old_index = tree_log_index(&tree, request->old_size - 1);
    }
    int status = merkle_root(&merkle, answer->checkpoint.root);
    if (status == STATUS_OK) {
        status = put_proofs(&merkle, request, answer);
    }
    if (status == STATUS_OK) {
        status = put_leaves(&tree, request->leaves_from, answer);
    }
    if (status == STATUS_OK) {
        status = put_recoveries(&tree, journal->state, answer);
    }
    if (status == STATUS_OK && request->school == 0) {
        status = put_schools(txn, journal->facts, answer);
    }
    return txn->status != STATUS_OK ? txn->status : status;
}

int get_proof_in_checkpoint(struct txn *txn, struct journal *journal,
    const struct checkpoint *earlier, uint64_t school_index, struct merkle_proof *proof)
{
    uint8_t root[SHA256_SIZE];
    struct school_row row = {.school = earlier->school};
    schools_read(txn, journal->schools.table, &row);
    struct tree tree = {
        .txn = txn, .table = journal->tree, .school = earlier->school, .tail = &row.tree};
    struct merkle_tree merkle = tree_merkle(&tree);
    int status = STATUS_NOT_FOUND;
    if (school_index <= earlier->size && earlier->size <= merkle.size) {
        merkle.size = earlier->size;
        if (merkle_root(&merkle, root) == STATUS_OK &&
            memcmp(root, earlier->root, sizeof root) == 0) {
            status = merkle_prove_inclusion(&merkle, school_index - 1, proof);
        }
    }
    return txn->status != STATUS_OK ? txn->status : status;
}
