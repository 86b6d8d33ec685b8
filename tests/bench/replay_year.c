/* Replays the year of a village school with 550 pupils into all tables of a new journal, as a node
 * does when its views are rebuilt. Prints the processor time that this takes.
 *
 *     replay_year [RECORDS]
 *
 * RECORDS in one transaction, 1000 unless given. A node that takes writes has a few of them at a
 * time, and pays more for each.
 *
 * Exit: 0 done, 1 an entry was refused. */
#include "tests/lib/year.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

enum { RECORDS = 1000 };

static double processor_seconds(void)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

int main(int argc, char **argv)
{
    size_t records = argc > 1 ? strtoul(argv[1], NULL, 10) : RECORDS;
    const struct school_options options = {
        .seed = 1, .parallels = 2, .fill = 26, .day = 20260901, .utc_offset_minutes = 180};
    struct year *year = malloc(sizeof *year);
    struct journal journal;
    uint64_t counts[YEAR_TIMELINESS] = {0};
    if (year == NULL) {
        return EXIT_FAILURE;
    }
    year_write(year, &options, JOURNAL_LEVEL_MAX);
    (void)ledger_open_journal(&year->ledger, &journal, "views");
    double begun = processor_seconds();
    int status = ledger_apply(&year->ledger, &journal, year->ledger.last, records);
    double took = processor_seconds() - begun;
    uint64_t refused = status == STATUS_OK ? year_count(year, &journal, counts) : 0;
    printf("A school year of %" PRIu64 " entries and %" PRIu64
           " events is replayed in %.2f s of CPU.\n",
        year->ledger.last, year->events, took);
    if (refused != 0) {
        struct verdict verdict = ledger_verdict(&journal, refused);
        char sentence[VERDICT_SENTENCE_SIZE];
        fprintf(stderr, "entry %" PRIu64 " was refused: %s\n", refused,
            verdict_sentence(&verdict, VERDICT_ENGLISH, sentence));
    }
    journal_close(&journal, false);
    year_close(year);
    free(year);
    return status != STATUS_OK || refused != 0 ? EXIT_FAILURE : EXIT_SUCCESS;
}
