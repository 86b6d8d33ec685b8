/* Takes the place of the schools' trees in zhurnald-without-tree, so that the benchmark can tell
 * what they cost. The linker takes these functions, and leaves those of the product out. The node
 * still counts the entries of each school. It cannot answer GetProof, erase texts, compare its log
 * with the hashes, find overdue notifications, or fill the tables of reports. */
#include "journal/hash_check.h"
#include "journal/reports/rounds.h"
#include "journal/tree.h"
#include "proto/proof/tree_leaf.h"

#include <stdlib.h>

// NOLINTBEGIN(misc-unused-parameters, readability-non-const-parameter): the headers give the types
#pragma GCC diagnostic ignored "-Wunused-parameter"

uint8_t *tree_put_tail(uint8_t *at, const struct tree_tail *tail)
{
    return at;
}

void tree_get_tail(struct row_reader *row, struct tree_tail *tail)
{
}

void tree_add(const struct tree *tree, uint64_t index, const uint8_t leaf[SHA256_SIZE])
{
    tree->tail->size++;
}

/* Background work asks for a school's new entries. These two answer that there are none. */
uint64_t tree_size_at(const struct tree *tree, uint64_t index)
{
    return tree->tail->size;
}

uint64_t tree_log_index(const struct tree *tree, uint64_t position)
{
    return 0;
}

bool tree_leaf_is_bare(struct bytes payload)
{
    return true;
}

bool hash_check_record(
    struct hash_check *check, struct txn *txn, struct journal *journal, const struct record *record)
{
    return true;
}

bool hash_check_end(const struct hash_check *check, struct txn *txn, struct journal *journal)
{
    return true;
}

bool rounds_step(struct report_rounds *rounds, const struct journal_reader *reader, bool is_night)
{
    return false;
}

uint64_t rounds_pause_ms(const struct report_rounds *rounds, uint64_t took_ms)
{
    abort();
}

struct merkle_tree tree_merkle(struct tree *tree)
{
    abort();
}

void tree_copy_leaves(const struct tree *tree, uint64_t position, size_t count, uint8_t *out)
{
    abort();
}

enum tree_part tree_leaf_part(struct bytes field)
{
    abort();
}

int tree_leaf_erase(struct bytes payload, bool (*keeps)(void *context, size_t part), void *context,
    struct buffer *out)
{
    abort();
}

void tree_leaf_data(const struct tree_entry *entry, uint8_t data[TREE_LEAF_DATA_SIZE])
{
    abort();
}

void tree_leaf_of(const struct tree_entry *entry, uint8_t leaf[SHA256_SIZE])
{
    abort();
}

void tree_leaf_after(
    struct tree_head *head, const struct tree_entry *entry, uint8_t leaf[SHA256_SIZE])
{
    abort();
}
// NOLINTEND(misc-unused-parameters, readability-non-const-parameter)
