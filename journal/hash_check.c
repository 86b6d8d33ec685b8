#include "journal/hash_check.h"

#include "base/integer.h"
#include "journal/entry/leaf.h"
#include "proto/proof/tree_leaf.h"

/* Roots and proofs are made of the stored roots of subtrees. For each subtree whose last leaf is
 * leaf number `size`, this checks that its stored root is the hash of its two halves. */
static bool are_subtrees_right(struct tree *tree, uint64_t size)
{
    const struct merkle_tree merkle = tree_merkle(tree);
    for (unsigned level = TREE_ROW_LEVEL; level <= (unsigned)__builtin_ctzll(size); level++) {
        uint8_t left[SHA256_SIZE], right[SHA256_SIZE], root[SHA256_SIZE];
        const uint64_t n = (size >> level) - 1;
        (void)merkle.subtree(merkle.context, level - 1, 2 * n, left);
        (void)merkle.subtree(merkle.context, level - 1, 2 * n + 1, right);
        (void)merkle.subtree(merkle.context, level, n, root);
        merkle_parent(left, right, left);
        if (memcmp(left, root, SHA256_SIZE) != 0) {
            return false;
        }
    }
    return true;
}

static bool is_in_tree(struct txn *txn, struct journal *journal, const struct verdict *verdict,
    uint64_t index, const uint8_t leaf[SHA256_SIZE])
{
    uint8_t stored[SHA256_SIZE] = {0};
    struct school_row row = {.school = verdict->school};
    struct tree tree = {
        .txn = txn, .table = journal->tree, .school = row.school, .tail = &row.tree};
    const uint64_t position = verdict->school_index - 1;
    schools_read(txn, journal->schools.table, &row);
    if (position >= row.tree.size) {
        return false;
    }
    tree_copy_leaves(&tree, position, 1, stored);
    return memcmp(stored, leaf, SHA256_SIZE) == 0 && tree_log_index(&tree, position) == index &&
        are_subtrees_right(&tree, position + 1);
}

/* Returns false, after checking the sum of `schools`: a stale row there looks like a difference,
 * but is damage, which a rebuild repairs. The other rows read here are written only once. */
static bool differs(struct txn *txn, struct journal *journal)
{
    uint64_t part = 0;
    (void)sums_scan(txn, journal->schools.table.sums, &part, false);
    return false;
}

/* Reads and hashes the record's verdict. *verdict gets no events, and is set only for an entry. */
static void hash_verdict(struct txn *txn, struct journal *journal, const struct record *record,
    struct verdict *verdict, uint8_t hash[SHA256_SIZE])
{
    struct arena arena;
    struct arena_start start;
    arena_init_in(&arena, JOURNAL_ARENA_LIMIT, &start);
    if (record_is_entry(record->kind) &&
        journal_verdict(txn, journal, record->index, &arena, verdict)) {
        verdict_hash(verdict, hash);
    } else {
        sha256_of(bytes_of("", 0), hash);
    }
    verdict->events = NULL;
    arena_reset(&arena);
}

bool hash_check_record(
    struct hash_check *check, struct txn *txn, struct journal *journal, const struct record *record)
{
    struct verdict verdict = {0};
    uint8_t hash[SHA256_SIZE], leaf[SHA256_SIZE], bare_leaf[SHA256_SIZE] = {0};
    hash_verdict(txn, journal, record, &verdict, hash);
    leaf_hash(journal->group, record, hash, leaf);
    if (verdict.school_index != 0) {
        const struct tree_entry entry = {.group = journal->group,
            .index = record->index,
            .payload = record->payload,
            .verdict_hash = hash};
        const bool is_bare = tree_leaf_is_bare(entry.payload);
        if (!is_bare) {
            tree_leaf_of(&entry, bare_leaf);
        }
        if (!is_in_tree(txn, journal, &verdict, record->index, is_bare ? leaf : bare_leaf)) {
            return differs(txn, journal);
        }
    }
    if (txn->status == STATUS_OK && record->index == check->index + 1) {
        check->index++;
        check->leaves += verdict.school_index != 0;
        digest_extend(check->digest, leaf);
    }
    return txn->status == STATUS_OK;
}

static uint64_t count_leaves(struct txn *txn, struct journal *journal)
{
    const uint8_t first[sizeof(uint64_t)] = {0};
    struct checked_walk walk;
    struct bytes key, value;
    uint64_t count = 0;
    checked_walk_open(&walk, txn, journal->schools.table, bytes_of(first, sizeof first), 0);
    while (checked_walk_next(&walk, &key, &value) && key.size == sizeof first) {
        struct school_row row = {.school = get_u64_be(key.data)};
        schools_read(txn, journal->schools.table, &row);
        count += row.tree.size;
    }
    checked_walk_close(&walk);
    return count;
}

bool hash_check_end(const struct hash_check *check, struct txn *txn, struct journal *journal)
{
    const struct journal_progress progress = journal_progress(txn, journal);
    if (check->index == progress.index &&
        (memcmp(check->digest, progress.digest, SHA256_SIZE) != 0 ||
            check->leaves != count_leaves(txn, journal))) {
        return differs(txn, journal);
    }
    return txn->status == STATUS_OK;
}
