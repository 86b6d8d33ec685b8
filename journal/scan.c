#include "journal/scan.h"

#include "base/integer.h"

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
    struct views_scan reading;
    uint8_t key[sizeof school];
    put_u64_be(key, school);
    views_begin_scan(&reading, &journal->views);
    for (unsigned table = 0; table < JOURNAL_SUMMED; table++) {
        if (is_by_school(&journal->sums[table])) {
            sums_check_first(&reading.txn, &journal->sums[table], bytes_of(key, sizeof key));
        }
    }
    views_end_scan(&reading, &journal->views);
}

/* Checks the next part of a table for damage; with `scan` NULL, the first part not checked yet. */
static uint64_t scan_part(struct journal *journal, unsigned table, struct scan *scan)
{
    struct views_scan reading;
    struct sums *sums = &journal->sums[table];
    views_begin_scan(&reading, &journal->views);
    uint64_t bytes = scan != NULL ? sums_scan(&reading.txn, sums, &scan->part, scan->reads_ahead)
                                  : sums_scan_unchecked(&reading.txn, sums);
    views_end_scan(&reading, &journal->views);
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
