#include "node/upkeep/log_check.h"

#include <stdlib.h>

enum { TRIES = 10 }; /* Another member mostly has the record, and it is copied at once. */
enum { PAUSE_MS = 1000, PIECE_BYTES = 1 << 20, PIECE_RECORDS = 4000 };

static int read_one(const struct log *log, uint64_t index)
{
    struct record *record;
    size_t found;
    int status = log_read_from(log, index, 1, 0, &record, &found);
    free(record);
    return status;
}

/* Where a record is damaged, log_read_from() gives those before it one by one. */
static void run(struct pool_job *job)
{
    struct log_check *check = (struct log_check *)job;
    size_t bytes = 0;
    size_t found = 1;
    check->status = STATUS_OK;
    check->mended_now = log_mended(check->log);
    check->status_again =
        check->damaged_index > 0 ? read_one(check->log, check->damaged_index) : STATUS_OK;
    for (size_t n = 0; n < PIECE_RECORDS && bytes < PIECE_BYTES && found > 0; n += found) {
        struct record *records = NULL;
        check->status = log_read_from(
            check->log, check->next, PIECE_RECORDS - n, PIECE_BYTES - bytes, &records, &found);
        if (check->status != STATUS_OK) {
            return;
        }
        for (size_t i = 0; i < found; i++) {
            bytes += records[i].payload.size;
        }
        check->next += found;
        free(records);
    }
    if (found == 0) {
        check->next = 1; /* This was the end of the log. */
    }
}

static void done(struct pool_job *job)
{
    struct log_check *check = (struct log_check *)job;
    check->reads = false;
    check->mended = check->mended_now;
    if (check->status_again != STATUS_OK) {
        check->damaged(check->arg, check->damaged_index, check->status_again);
        check->tries++;
    } else {
        check->damaged_index = 0;
        check->tries = 0;
    }
    check->lost_index = check->tries >= TRIES ? check->damaged_index : 0;
    if (check->status != STATUS_OK) {
        check->damaged(check->arg, check->next, check->status);
        check->damaged_index = check->damaged_index > 0 ? check->damaged_index : check->next;
        check->next++;
    }
}

void log_check_look(struct log_check *check, struct pool *pool, uint64_t now_ms)
{
    if (check->reads || now_ms < check->next_ms) {
        return;
    }
    check->reads = true;
    check->next_ms = now_ms + PAUSE_MS;
    check->next = check->next > 0 ? check->next : 1;
    check->job = (struct pool_job){.run = run, .done = done};
    pool_give(pool, &check->job);
}
