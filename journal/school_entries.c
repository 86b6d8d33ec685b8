#include "journal/school_entries.h"

void school_entries_go_to(struct school_entries *entries, uint64_t position)
{
    uint64_t index =
        position < entries->row.tree.size ? tree_log_index(&entries->tree, position) : 0;
    entries->position = position;
    entries->next = index != 0 ? index : SCHOOL_ENTRIES_END;
}

void school_entries_open(struct school_entries *entries, struct txn *txn, struct journal *journal,
    uint64_t school, uint64_t after)
{
    *entries = (struct school_entries){.row = {.school = school}};
    schools_read(txn, journal->schools.table, &entries->row);
    entries->tree = (struct tree){
        .txn = txn, .table = journal->tree, .school = school, .tail = &entries->row.tree};
    school_entries_go_to(entries, tree_size_at(&entries->tree, after));
}

uint64_t school_entries_next(const struct school_entries *all, size_t count)
{
    uint64_t next = SCHOOL_ENTRIES_END;
    for (size_t i = 0; i < count; i++) {
        next = all[i].next < next ? all[i].next : next;
    }
    return next;
}

/* All cursors at that index are moved, because a school may be in the list twice. */
void school_entries_pass(struct school_entries *all, size_t count)
{
    uint64_t next = school_entries_next(all, count);
    for (size_t i = 0; i < count && next != SCHOOL_ENTRIES_END; i++) {
        if (all[i].next == next) {
            school_entries_go_to(&all[i], all[i].position + 1);
        }
    }
}

void school_entries_root(struct school_entries *entries, uint8_t root[SHA256_SIZE])
{
    struct merkle_tree tree = tree_merkle(&entries->tree);
    tree.size = entries->position;
    (void)merkle_root(&tree, root); /* Its failure is that of the transaction. */
}
