#include "journal/tree.h"

#include <assert.h>

enum {
    KEY_SIZE = 8 + 8,
    LEAVES_SIZE = TREE_ROW_LEAVES * SHA256_SIZE,
    ROW_MAX = TREE_TAIL_MAX + (MERKLE_LEVELS - TREE_ROW_LEVEL) * SHA256_SIZE,
};

/* ---- rows ---- */

static uint8_t *put_indexes(uint8_t *at, const uint64_t *indexes, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        at = row_put_number(at, indexes[i] - (i > 0 ? indexes[i - 1] : 0));
    }
    return at;
}

static void get_indexes(struct row_reader *row, uint64_t *indexes, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        indexes[i] = row_get_number(row) + (i > 0 ? indexes[i - 1] : 0);
    }
}

static size_t tail_count(const struct tree_tail *tail)
{
    return (size_t)(tail->size % TREE_ROW_LEAVES);
}

uint8_t *tree_put_tail(uint8_t *at, const struct tree_tail *tail)
{
    at = row_put(at, tail->leaves, tail_count(tail) * SHA256_SIZE);
    return put_indexes(at, tail->indexes, tail_count(tail));
}

void tree_get_tail(struct row_reader *row, struct tree_tail *tail)
{
    row_get_bytes(row, tail->leaves, tail_count(tail) * SHA256_SIZE);
    get_indexes(row, tail->indexes, tail_count(tail));
}

static uint64_t whole_rows(const struct tree *tree)
{
    return tree->tail->size / TREE_ROW_LEAVES;
}

/* Returns how many complete subtrees of 16 or more leaves end with the last leaf of this row. */
static size_t roots_in(uint64_t number)
{
    return (size_t)__builtin_ctzll(number + 1) + 1;
}

static struct bytes key_of(const struct tree *tree, uint64_t number, uint8_t key[KEY_SIZE])
{
    (void)row_put_u64(row_put_u64(key, tree->school), number);
    return bytes_of(key, KEY_SIZE);
}

/* A whole row, borrowed from the transaction until it next writes. */
struct stored_row {
    const uint8_t *leaves, *roots;
    struct bytes indexes;
};

static bool read_row(const struct tree *tree, uint64_t number, struct stored_row *row)
{
    uint8_t key[KEY_SIZE];
    struct bytes value;
    size_t hashes = LEAVES_SIZE + roots_in(number) * SHA256_SIZE;
    if (!checked_get(tree->txn, tree->table, key_of(tree, number, key), &value) ||
        value.size < hashes + TREE_ROW_LEAVES) {
        checked_fail(tree->txn, tree->table);
        return false;
    }
    *row = (struct stored_row){.leaves = value.data,
        .roots = value.data + LEAVES_SIZE,
        .indexes = bytes_of(value.data + hashes, value.size - hashes)};
    return true;
}

/* ---- hashes ---- */

/* Computes the root of 2^level consecutive leaves of one row. */
static void fold(const uint8_t *leaves, unsigned level, uint8_t out[SHA256_SIZE])
{
    assert(level <= TREE_ROW_LEVEL);

    uint8_t hashes[TREE_ROW_LEAVES][SHA256_SIZE];
    memcpy(hashes, leaves, (size_t)SHA256_SIZE << level);
    for (size_t count = (size_t)1 << level; count > 1; count /= 2) {
        for (size_t i = 0; i < count / 2; i++) {
            merkle_parent(hashes[2 * i], hashes[2 * i + 1], hashes[i]);
        }
    }
    memcpy(out, hashes[0], SHA256_SIZE);
}

/* The leaves of a whole row, or of the tail. NULL: the transaction has failed. */
static const uint8_t *leaves_in(const struct tree *tree, uint64_t number)
{
    struct stored_row row;
    if (number == whole_rows(tree)) {
        return (const uint8_t *)tree->tail->leaves;
    }
    return read_row(tree, number, &row) ? row.leaves : NULL;
}

static int read_subtree(const struct tree *tree, unsigned level, uint64_t n, uint8_t *out)
{
    struct stored_row row;
    uint64_t last = ((n + 1) << level) - 1;
    assert(last < tree->tail->size);
    memset(out, 0, SHA256_SIZE);
    if (level < TREE_ROW_LEVEL) {
        const uint8_t *leaves = leaves_in(tree, last / TREE_ROW_LEAVES);
        if (leaves != NULL) {
            fold(leaves + (n << level) % TREE_ROW_LEAVES * SHA256_SIZE, level, out);
        }
    } else if (read_row(tree, last / TREE_ROW_LEAVES, &row)) {
        memcpy(out, row.roots + (size_t)(level - TREE_ROW_LEVEL) * SHA256_SIZE, SHA256_SIZE);
    }
    return tree->txn->status;
}

static int on_subtree(void *context, unsigned level, uint64_t n, uint8_t out[SHA256_SIZE])
{
    return read_subtree(context, level, n, out);
}

struct merkle_tree tree_merkle(struct tree *tree)
{
    return (struct merkle_tree){.size = tree->tail->size, .subtree = on_subtree, .context = tree};
}

/* ---- adding ---- */

/* Stores a full tail of 16 leaves as a row. The tree's size already counts them. */
static void store_tail(const struct tree *tree)
{
    uint8_t key[KEY_SIZE];
    uint8_t value[ROW_MAX];
    uint8_t root[SHA256_SIZE];
    uint8_t left[SHA256_SIZE];
    uint64_t number = whole_rows(tree) - 1;
    uint8_t *at = row_put(value, tree->tail->leaves, LEAVES_SIZE);
    fold(value, TREE_ROW_LEVEL, root);
    at = row_put(at, root, SHA256_SIZE);
    for (unsigned up = 0; up + 1 < roots_in(number); up++) {
        (void)read_subtree(tree, TREE_ROW_LEVEL + up, (number >> up) - 1, left);
        merkle_parent(left, root, root);
        at = row_put(at, root, SHA256_SIZE);
    }
    at = put_indexes(at, tree->tail->indexes, TREE_ROW_LEAVES);
    checked_put(
        tree->txn, tree->table, key_of(tree, number, key), bytes_of(value, (size_t)(at - value)));
}

void tree_add(const struct tree *tree, uint64_t index, const uint8_t leaf[SHA256_SIZE])
{
    struct tree_tail *tail = tree->tail;
    memcpy(tail->leaves[tail_count(tail)], leaf, SHA256_SIZE);
    tail->indexes[tail_count(tail)] = index;
    tail->size++;
    if (tail_count(tail) == 0) {
        store_tail(tree);
    }
}

/* ---- reading ---- */

void tree_copy_leaves(const struct tree *tree, uint64_t position, size_t count, uint8_t *out)
{
    assert(count <= tree->tail->size && position <= tree->tail->size - count);

    while (count > 0) {
        const uint8_t *leaves = leaves_in(tree, position / TREE_ROW_LEAVES);
        size_t first = (size_t)(position % TREE_ROW_LEAVES);
        size_t some = count < TREE_ROW_LEAVES - first ? count : TREE_ROW_LEAVES - first;
        if (leaves == NULL) {
            return;
        }
        out = row_put(out, leaves + first * SHA256_SIZE, some * SHA256_SIZE);
        position += some;
        count -= some;
    }
}

uint64_t tree_log_index(const struct tree *tree, uint64_t position)
{
    assert(position < tree->tail->size);

    struct stored_row row;
    uint64_t stored[TREE_ROW_LEAVES] = {0};
    uint64_t number = position / TREE_ROW_LEAVES;
    if (number == whole_rows(tree)) {
        return tree->tail->indexes[position % TREE_ROW_LEAVES];
    }
    if (read_row(tree, number, &row)) {
        struct row_reader reader = row_reader_of(row.indexes);
        get_indexes(&reader, stored, TREE_ROW_LEAVES);
    }
    return stored[position % TREE_ROW_LEAVES];
}

/* How many leaves of a whole row, or of the tail, have a log index up to this one. */
static size_t count_up_to(const struct tree *tree, uint64_t number, uint64_t index)
{
    struct stored_row row;
    uint64_t stored[TREE_ROW_LEAVES] = {0};
    bool is_tail = number == whole_rows(tree);
    if (!is_tail && read_row(tree, number, &row)) {
        struct row_reader reader = row_reader_of(row.indexes);
        get_indexes(&reader, stored, TREE_ROW_LEAVES);
    }
    const uint64_t *indexes = is_tail ? tree->tail->indexes : stored;
    size_t all = is_tail ? tail_count(tree->tail) : TREE_ROW_LEAVES;
    size_t count = 0;
    while (count < all && indexes[count] <= index) {
        count++;
    }
    return count;
}

/* A binary search for the first row of 16 leaves with an entry after `index`, or else the tail. */
uint64_t tree_size_at(const struct tree *tree, uint64_t index)
{
    uint64_t low = 0;
    for (uint64_t high = whole_rows(tree); low < high;) {
        uint64_t middle = low + (high - low) / 2;
        if (count_up_to(tree, middle, index) == TREE_ROW_LEAVES) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low * TREE_ROW_LEAVES + count_up_to(tree, low, index);
}
