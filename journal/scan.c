#include "journal/scan.h"

#include "base/integer.h"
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

size_t scan_count_unchecked(const struct journal *journal)
{
    size_t count = 0;
    for (unsigned table = 0; table < JOURNAL_SUMMED; table++) {
        count += atomic_load(&journal->sums[table].unchecked);
    }
    return count;
}

/* The keys of such a table begin with the school. */
static bool is_by_school(const struct sums *sums)
{
    return sums->shift == 0;
}

bool scan_has_checked_school(const struct journal *journal, uint64_t school)
{
    uint8_t key[sizeof school];
    put_u64_be(key, school);
    for (unsigned table = 0; table < JOURNAL_SUMMED; table++) {
        const struct sums *sums = &journal->sums[table];
        if (is_by_school(sums) && !sums_is_checked(sums, bytes_of(key, sizeof key))) {
            return false;
        }
    }
    return true;
}

void scan_school(struct journal *journal, uint64_t school)
{
    struct txn txn;
    uint8_t key[sizeof school];
    put_u64_be(key, school);
    const char *blamed = bad_page_blame(journal->views.path);
    txn_begin_read(&txn, &journal->views.env);
    for (unsigned table = 0; table < JOURNAL_SUMMED; table++) {
        if (is_by_school(&journal->sums[table])) {
            sums_check_first(&txn, &journal->sums[table], bytes_of(key, sizeof key));
        }
    }
    txn_abort(&txn);
    (void)bad_page_blame(blamed);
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
