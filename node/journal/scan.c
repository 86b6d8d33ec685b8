#include "node/journal/scan.h"

#include "storage/bad_page.h"

static unsigned first_unchecked(const struct journal *journal)
{
    unsigned table = 0;
    while (table < JOURNAL_SUMMED && atomic_load(&journal->sums[table].unchecked) == 0) {
        table++;
    }
    return table;
}

bool scan_has_checked_all(const struct journal *journal)
{
    return first_unchecked(journal) == JOURNAL_SUMMED;
}

/* scan NULL: the first part that is unchecked. A transaction reads a page when it begins, so that
 * is a step of the scan too. */
static uint64_t scan_part(struct journal *journal, unsigned table, struct scan *scan)
{
    struct txn txn;
    struct sums *sums = &journal->sums[table];
    const char *blamed = bad_page_blame(journal->views.path);
    txn_begin_read(&txn, &journal->views.env);
    uint64_t bytes = scan != NULL ? sums_scan(&txn, sums, &scan->part, scan->reads_ahead)
                                  : sums_scan_unchecked(&txn, sums);
    txn_abort(&txn);
    (void)bad_page_blame(blamed);
    return bytes;
}

uint64_t scan_unchecked(struct journal *journal)
{
    unsigned table = first_unchecked(journal);
    return table < JOURNAL_SUMMED ? scan_part(journal, table, NULL) : 0;
}

uint64_t scan_next(struct scan *scan, struct journal *journal)
{
    uint64_t bytes = scan_part(journal, scan->table, scan);
    if (scan->part == 0) {
        scan->table = (scan->table + 1) % JOURNAL_SUMMED;
        scan->rounds += scan->table == 0;
    }
    return bytes;
}

bool scan_all(struct journal *journal)
{
    struct scan scan = {0};
    while (scan.rounds == 0) {
        (void)scan_next(&scan, journal);
    }
    return !journal_is_damaged(journal);
}
