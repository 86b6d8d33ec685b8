/* Decides how long a stored file is kept. No other code decides that. The validator does not use
 * this module, so the periods may change without a feature level.
 *
 * Threads: those of the source's transactions. Failures are recorded in the transactions. */
#ifndef JOURNAL_MODEL_FILE_KEEPING_H
#define JOURNAL_MODEL_FILE_KEEPING_H

#include "journal/files/file_rows.h"
#include "journal/model/source.h"

enum {
    /* How many days the files of the staff are kept. */
    FILE_KEEPING_UNUSED_DAYS = 30, /* After the last upload, and after the last homework is gone. */
    FILE_KEEPING_YEAR_DAYS = 366,  /* A file in use: after the end of its school year. */
    /* How many days the files of families are kept. */
    FILE_KEEPING_FAMILY_DAYS = 30,       /* After a message, or an unchecked work, is sent. */
    FILE_KEEPING_CHECKED_DAYS = 14,      /* A checked work: after its answer or mark. */
    FILE_KEEPING_FAMILY_UNUSED_DAYS = 2, /* After the upload, and after the work was replaced. */
    FILE_KEEPING_CROWDED_PERCENT = 90, /* Above this % of the quota, checked works expire early. */
};

/* Returns until when this event needs its files. `row` has its fact; a message needs no row. */
int64_t file_keeping_until_ms(struct source *source, struct fact_list row, const struct fact *fact);

struct file_need {
    int64_t until_ms;             /* The file expires when the log has an entry of this time. */
    uint32_t homeworks, messages; /* How many homeworks and messages in force have the file. */
    const struct fact *newest;    /* The newest such homework that is not hidden, or NULL. */
    bool is_erased;  /* The file is erased, and nothing else needs it. until_ms is 0. */
    bool is_checked; /* It is a family's file, and only checked works need it. */
};
/* Finds what needs the file, and until when. The source must be for the file's school. */
struct file_need file_keeping_need(struct source *source, const struct file_state *state);

/* Adds the files to delete early so that the school falls to FILE_KEEPING_CROWDED_PERCENT of the
 * quota: photos of checked works, the oldest first, and at most `most` of them. */
void file_keeping_choose_early(const struct journal_reader *reader, uint64_t school, uint64_t quota,
    size_t most, struct stored_files *chosen);

#endif
