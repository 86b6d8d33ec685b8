#include "node/upkeep/time_file.h"

#include "base/file.h"
#include "base/integer.h"
#include "base/steady_clock.h"
#include "base/time_units.h"
#include "storage/disk/crc32c.h"

#include <string.h>

#define NAME "time"

enum {
    BOOT_ID_AT = TRUSTED_TIME_SIZE,
    BOOT_MS_AT = BOOT_ID_AT + VIEWS_BOOT_ID_SIZE,
    CRC_AT = BOOT_MS_AT + sizeof(uint64_t),
    SAVE_MS = 5 * MS_IN_MINUTE, /* A reboot loses at most this much of the run time. */
};

static void load(struct time_file *file, const uint8_t bytes[TIME_FILE_SIZE])
{
    struct trusted_time time;
    const uint64_t boot_ms = get_u64_le(bytes + BOOT_MS_AT);
    if (get_u32_le(bytes + CRC_AT) != crc32c(1, bytes, CRC_AT) ||
        !trusted_time_decode(&time, bytes)) {
        return;
    }
    if (memcmp(bytes + BOOT_ID_AT, file->store->journal.views.boot_id, VIEWS_BOOT_ID_SIZE) != 0 ||
        steady_clock_boot_ms() < boot_ms) {
        trusted_time_reboot(&time, (int64_t)boot_ms, (int64_t)steady_clock_boot_ms());
    }
    file->time = time;
}

void time_file_open(struct time_file *file, const struct store *store)
{
    char path[DIRECTORY_PATH_SIZE];
    struct buffer found = {0};
    *file = (struct time_file){.store = store};
    if (directory_join(path, store->path, NAME) == STATUS_OK &&
        file_read(path, TIME_FILE_SIZE, &found, NULL) == STATUS_OK &&
        found.size == TIME_FILE_SIZE) {
        load(file, found.bytes);
    }
    buffer_deinit(&found);
}

/* Ignores errors: a disk that cannot write this file cannot write the log, which is reported. */
static void run(struct pool_job *job)
{
    const struct time_file *file = (const struct time_file *)job;
    char path[DIRECTORY_PATH_SIZE];
    if (directory_join(path, file->store->path, NAME) == STATUS_OK) {
        (void)file_replace(path, bytes_of(file->bytes, sizeof file->bytes), FILE_PRIVATE, NULL);
    }
}

static void done(struct pool_job *job)
{
    ((struct time_file *)job)->saves = false;
}

void time_file_poll(struct time_file *file, struct pool *pool, uint64_t now_ms)
{
    uint8_t time[TRUSTED_TIME_SIZE];
    trusted_time_encode(&file->time, time);
    if (file->saves || (now_ms < file->due_ms && memcmp(time, file->bytes, sizeof time) == 0)) {
        return;
    }
    memcpy(file->bytes, time, sizeof time);
    memcpy(file->bytes + BOOT_ID_AT, file->store->journal.views.boot_id, VIEWS_BOOT_ID_SIZE);
    put_u64_le(file->bytes + BOOT_MS_AT, steady_clock_boot_ms());
    put_u32_le(file->bytes + CRC_AT, crc32c(1, file->bytes, CRC_AT));
    file->saves = true;
    file->due_ms = now_ms + SAVE_MS;
    file->job = (struct pool_job){
        .run = run, .done = done, .kind = "saving the time", .what = "the data directory"};
    pool_give(pool, &file->job);
}
