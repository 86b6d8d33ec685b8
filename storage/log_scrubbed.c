/* The scrubbed index: the file `scrubbed` in the log's directory, little-endian.
 *
 *     offset  size  field
 *          0     4  format, 1
 *          4     8  the index of the newest erasure record that is carried out
 *         12     8  the next frame that the scrubbed database named at first
 *         20     4  CRC-32C over all before it
 *
 * Each start moves the next frame on, and so does the scrub before it copies. So a database from
 * before the scrub names a lower one, and the scrubbed index does not count for it.
 *
 * A scrubbed index that cannot be read counts as 0. That costs only one more scrub. */
#include "base/integer.h"
#include "storage/disk/crc32c.h"
#include "storage/log_private.h"
#include "storage/log_scrub.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

enum { FORMAT = 1, AT_INDEX = 4, AT_FRAME = 12, AT_CRC = 20, SIZE = 24 };

static uint64_t read_scrubbed_index(const char *path, uint64_t frame)
{
    uint8_t value[SIZE + 1];
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return 0;
    }
    bool is_whole = read(fd, value, sizeof value) == SIZE && get_u32_le(value) == FORMAT &&
        get_u32_le(value + AT_CRC) == crc32c(0, value, AT_CRC);
    (void)close(fd);
    return is_whole && get_u64_le(value + AT_FRAME) <= frame ? get_u64_le(value + AT_INDEX) : 0;
}

void log_scrubbed_load(struct log_files *files, uint64_t committed)
{
    char path[DIRECTORY_PATH_SIZE];
    log_file_path(files, LOG_SCRUBBED_FILE, path);
    uint64_t scrubbed = read_scrubbed_index(path, files->filled);
    atomic_store(&files->scrubbed, scrubbed <= committed ? scrubbed : 0);
}

int log_scrubbed_write(const struct log_files *files, uint64_t index, uint64_t frame)
{
    char path[DIRECTORY_PATH_SIZE];
    uint8_t value[SIZE];
    put_u32_le(value, FORMAT);
    put_u64_le(value + AT_INDEX, index);
    put_u64_le(value + AT_FRAME, frame);
    put_u32_le(value + AT_CRC, crc32c(0, value, AT_CRC));
    log_file_path(files, LOG_SCRUBBED_FILE, path);
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd < 0) {
        return STATUS_IO;
    }
    bool is_written = write(fd, value, SIZE) == SIZE && (files->no_flush || fsync(fd) == 0);
    (void)close(fd);
    return is_written ? STATUS_OK : STATUS_IO;
}

int log_scrubbed_delete(struct log_files *files)
{
    char path[DIRECTORY_PATH_SIZE];
    log_file_path(files, LOG_SCRUBBED_FILE, path);
    atomic_store(&files->scrubbed, 0);
    if (unlink(path) != 0) {
        return errno == ENOENT ? STATUS_OK : STATUS_IO;
    }
    return directory_sync_parent(path);
}

/* The file gets frame 0, as earlier states of this database lacked the erased texts too. The lock
 * is held during its flush: readers wait, and a repair deletes the file only afterwards. */
int log_scrub_note_clean(const struct log *log, uint64_t erasure_record)
{
    struct log_files *files = log->files;
    int status = log_repaired(log) == 0 ? log_scrubbed_delete(files) : STATUS_PRECONDITION;
    (void)pthread_mutex_lock(&files->lock);
    if (log->state->is_repaired || log->state->flushed.bounds.committed < erasure_record) {
        status = STATUS_PRECONDITION;
    }
    status = status == STATUS_OK ? log_scrubbed_write(files, erasure_record, 0) : status;
    if (status == STATUS_OK) {
        atomic_store(&files->scrubbed, erasure_record);
    }
    (void)pthread_mutex_unlock(&files->lock);
    return status;
}

uint64_t log_scrubbed(const struct log *log)
{
    return atomic_load(&log->files->scrubbed);
}
