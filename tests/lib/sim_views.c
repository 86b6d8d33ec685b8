#include "tests/lib/sim_views.h"

#include <assert.h>

void sim_views_clear(struct journal *journal)
{
    const struct table tables[] = {journal->state.table, journal->verdicts.table,
        journal->entries.table, journal->schools.table.table, journal->facts.table,
        journal->views.stamp};
    struct txn txn;
    txn_begin_write(&txn, &journal->views.env);
    for (size_t i = 0; i < sizeof tables / sizeof *tables; i++) {
        txn_clear(&txn, tables[i]);
    }
    int status = txn_commit(&txn);
    assert(status == STATUS_OK);
    (void)status;
    atomic_store(&journal->views.env.progress, 0);
}
