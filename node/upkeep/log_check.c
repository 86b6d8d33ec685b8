#include "node/upkeep/log_check.h"

#include "base/file.h"
#include "base/integer.h"
#include "base/wall_clock.h"
#include "node/common/logline.h"
#include "storage/crash_note.h"
#include "storage/disk/crc32c.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#define WORK "the check of the log"

enum { TRIES = 10 }; /* Another member usually has the record, and it is copied at once. */
enum { PAUSE_MS = 1000, PIECE_BYTES = 1 << 20, PIECE_RECORDS = 4000 };

static int read_one(const struct log *log, uint64_t index)
{
    struct record *record;
    size_t found;
    int status = log_read_from(log, index, 1, 0, &record, &found);
    free(record);
    return status;
}

/* ---- the saved position ---- */

enum { INDEX_AT = 8, LEAVES_AT = 16, DIGEST_AT = 24, BEGAN_AT = 56, COMPARED_AT = 64 };
enum { CRC_AT = 72, PLACE_SIZE = 76 };

static int open_place(const struct log_check *check, int flags)
{
    char path[DIRECTORY_PATH_SIZE];
    return directory_join(path, check->store->path, "log/checked") == STATUS_OK
        ? open(path, flags | O_CLOEXEC, 0600)
        : -1;
}

static void load_place(struct log_check *check)
{
    uint8_t place[PLACE_SIZE];
    const int fd = open_place(check, O_RDONLY);
    check->next = 1;
    if (fd < 0) {
        return;
    }
    if (read(fd, place, sizeof place) == PLACE_SIZE &&
        get_u32_le(place + CRC_AT) == crc32c(0, place, CRC_AT) && get_u64_le(place) > 0) {
        check->next = get_u64_le(place);
        check->began_ms = (int64_t)get_u64_le(place + BEGAN_AT);
        check->compared_now_ms = (int64_t)get_u64_le(place + COMPARED_AT);
        check->hashes.index = get_u64_le(place + INDEX_AT);
        check->hashes.leaves = get_u64_le(place + LEAVES_AT);
        memcpy(check->hashes.digest, place + DIGEST_AT, SHA256_SIZE);
    }
    if (check->next > 1) {
        log_info("the background scan of the log resumes: index=%" PRIu64, check->next);
    }
    (void)close(fd);
}

/* The file is not flushed. With an old position, or none, some records are only read again. */
static void save_place(const struct log_check *check)
{
    uint8_t place[PLACE_SIZE];
    put_u64_le(place, check->next);
    put_u64_le(place + INDEX_AT, check->hashes.index);
    put_u64_le(place + LEAVES_AT, check->hashes.leaves);
    memcpy(place + DIGEST_AT, check->hashes.digest, SHA256_SIZE);
    put_u64_le(place + BEGAN_AT, (uint64_t)check->began_ms);
    put_u64_le(place + COMPARED_AT, (uint64_t)check->compared_now_ms);
    put_u32_le(place + CRC_AT, crc32c(0, place, CRC_AT));
    const int fd = open_place(check, O_WRONLY | O_CREAT);
    if (fd >= 0) {
        (void)file_write_all(fd, bytes_of(place, sizeof place));
        (void)close(fd);
    }
}

/* ---- one piece ---- */

/* Checks the next records. Returns the first index whose hash differs, or 0. log_read_from() gives
 * the records before a damaged one singly. The views are read before the log, so the records that
 * they have applied are in the log and cannot change. */
static uint64_t read_piece(struct log_check *check, struct txn *views)
{
    struct journal *journal = &check->store->journal;
    const uint64_t applied = check->compares ? journal_progress(views, journal).index : 0;
    uint64_t differs_at = 0;
    size_t bytes = 0;
    size_t found = 1;
    for (size_t n = 0; n < PIECE_RECORDS && bytes < PIECE_BYTES && found > 0; n += found) {
        struct record *records = NULL;
        check->status = log_read_from(&check->store->log, check->next, PIECE_RECORDS - n,
            PIECE_BYTES - bytes, &records, &found);
        if (check->status != STATUS_OK) {
            return differs_at;
        }
        for (size_t i = 0; i < found; i++) {
            const struct record *record = &records[i];
            bytes += record->payload.size;
            if (differs_at == 0 && record->index <= applied &&
                !hash_check_record(&check->hashes, views, journal, record)) {
                differs_at = record->index;
            }
        }
        check->next += found;
        free(records);
    }
    if (differs_at == 0 && !hash_check_end(&check->hashes, views, journal)) {
        differs_at = applied;
    }
    if (found > 0 && check->next > applied + 1) { /* Not compared: the views are being rebuilt. */
        check->began_ms = 0;
    }
    if (found == 0) { /* This was the end of the log. */
        check->next = 1;
        check->hashes = (struct hash_check){0};
    }
    return differs_at;
}

static void run(struct pool_job *job)
{
    struct log_check *check = (struct log_check *)job;
    struct store *store = check->store;
    struct views_scan scan;
    if (check->next == 0) {
        load_place(check);
    }
    const uint64_t first = check->next;
    if (first == 1) {
        check->began_ms = wall_clock_ms();
    }
    check->repaired_now = log_repaired(&store->log);
    check->status_again =
        check->damaged_index > 0 ? read_one(&store->log, check->damaged_index) : STATUS_OK;
    views_begin_scan(&scan, &store->journal.views);
    const uint64_t differs_at = read_piece(check, &scan.txn);
    const bool differs = differs_at > 0 && scan.txn.status == STATUS_OK;
    if (!check->compares || check->status != STATUS_OK || scan.txn.status != STATUS_OK) {
        check->began_ms = 0;
    }
    if (check->next == 1 && check->began_ms != 0) {
        check->compared_now_ms = check->began_ms;
    }
    views_end_scan(&scan, &store->journal.views);
    if (differs) {
        log_differs_note(check->differs, differs_at);
    }
    log_differs_save(check->differs);
    if (check->next != first) {
        save_place(check);
    }
}

static void done(struct pool_job *job)
{
    struct log_check *check = (struct log_check *)job;
    check->reads = false;
    check->repaired = check->repaired_now;
    check->compared_ms = check->compared_now_ms;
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

void log_check_poll(struct log_check *check, struct pool *pool, uint64_t now_ms)
{
    if (check->reads || now_ms < check->next_ms) {
        return;
    }
    check->next_ms = now_ms + PAUSE_MS;
    if (crash_note_refuses(WORK, 0)) {
        return;
    }
    check->reads = true;
    /* Compare only a log without losses: one being copied may still have uncommitted entries. */
    check->compares = check->store->state.loss == STATE_WHOLE;
    check->job = (struct pool_job){.run = run, .done = done, .kind = WORK, .is_optional = true};
    pool_give(pool, &check->job);
}
