#include "portal/notifications/spool.h"

#include "base/directory.h"
#include "base/file.h"
#include "base/hex.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { LINE_SIZE = COURIER_ID_SIZE + COURIER_PROVIDER_ID_SIZE + 16 };

/* ---- the directory ---- */

/* Saving the signed settings waits for an flock() on what may be the same directory. So this uses
 * fcntl(). A directory allows only a shared lock, so the portal checks for a second holder. */
static bool is_only_user(int directory)
{
    struct flock own = {.l_type = F_RDLCK, .l_whence = SEEK_SET};
    struct flock other = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    return fcntl(directory, F_OFD_SETLK, &own) == 0 && fcntl(directory, F_OFD_GETLK, &other) == 0 &&
        other.l_type == F_UNLCK;
}

int spool_open(struct spool *spool, const char *path, struct error *err)
{
    (void)directory_make_one(path, NULL); /* If this fails, open() reports the error. */
    spool->directory = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (spool->directory < 0) {
        return error_set(err, STATUS_INVALID,
            "cannot open the directory %s (spool under "
            "[notices]): %s",
            path, strerrordesc_np(errno));
    }
    if (!is_only_user(spool->directory)) {
        spool_close(spool);
        return error_set(err, STATUS_BUSY,
            "another portal uses the directory %s: give each its own spool under [notices]", path);
    }
    return STATUS_OK;
}

void spool_close(struct spool *spool)
{
    if (spool->directory >= 0) {
        (void)close(spool->directory);
        spool->directory = -1;
    }
}

/* ---- a batch: its file is named [digests-HOUR-|days-]FROM-THROUGH-DAY-DELIVERER-ENTRY ---- */

static const char DIGESTS[] = "digests-";
static const char DAYS[] = "days-";

static int open_file(const struct spool_batch *batch, int flags)
{
    return openat(
        batch->directory, batch->name, O_RDWR | O_APPEND | O_CLOEXEC | flags, S_IRUSR | S_IWUSR);
}

bool spool_create(struct spool *spool, struct spool_batch *batch)
{
    char id[2 * UUID_SIZE + 1];
    char hour[sizeof DIGESTS + sizeof "4294967295"] = "";
    if (batch->digest_hour != 0) {
        snprintf(hour, sizeof hour, "%s%" PRIu32 "-", DIGESTS, batch->digest_hour);
    }
    snprintf(batch->name, sizeof batch->name,
        "%s%" PRIu64 "-%" PRIu64 "-%" PRIu32 "-%" PRIu64 "-%s", batch->is_of_days ? DAYS : hour,
        batch->from_index, batch->through_index, batch->day, batch->deliverer,
        hex_encode(batch->entry_id, UUID_SIZE, id));
    batch->directory = spool->directory;
    int file = open_file(batch, O_CREAT | O_EXCL);
    return file >= 0 && close(file) == 0 && directory_sync_fd(spool->directory) == STATUS_OK;
}

bool spool_add(const struct spool_batch *batch, const struct spool_line *const *lines, size_t count)
{
    char *text = calloc(count, LINE_SIZE);
    size_t size = 0;
    if (text == NULL) {
        return false;
    }
    for (size_t i = 0; i < count; i++) {
        size += (size_t)snprintf(text + size, LINE_SIZE, "%s %c %u %s\n", lines[i]->id,
            lines[i]->has_failed ? 'f' : 'd', lines[i]->code, lines[i]->provider_id);
    }
    int file = open_file(batch, 0);
    bool is_written = file >= 0 && file_write_and_flush(file, bytes_of(text, size));
    if (file >= 0) {
        (void)close(file);
    }
    free(text);
    return is_written;
}

void spool_remove(const struct spool_batch *batch)
{
    (void)unlinkat(batch->directory, batch->name, 0);
}

/* ---- after a start ---- */

/* Reads the next number of a file's name, and skips the hyphen that must follow it. */
static bool read_number(const char **at, uint64_t *number)
{
    enum { DECIMAL = 10 };
    char *end;
    *number = strtoull(*at, &end, DECIMAL);
    bool is_there = end != *at && *end == '-';
    *at = end + is_there;
    return is_there;
}

static bool read_name(const char *name, struct spool_batch *batch)
{
    uint64_t day = 0;
    uint64_t hour = 0;
    const bool is_of_digests = strncmp(name, DIGESTS, strlen(DIGESTS)) == 0;
    batch->is_of_days = strncmp(name, DAYS, strlen(DAYS)) == 0;
    const char *at = name +
        (is_of_digests              ? strlen(DIGESTS)
                : batch->is_of_days ? strlen(DAYS)
                                    : 0);
    bool is_ours = (!is_of_digests || read_number(&at, &hour)) &&
        read_number(&at, &batch->from_index) && read_number(&at, &batch->through_index) &&
        read_number(&at, &day) && read_number(&at, &batch->deliverer) &&
        hex_decode(at, batch->entry_id, UUID_SIZE);
    batch->day = (uint32_t)day;
    batch->digest_hour = (uint32_t)hour;
    snprintf(batch->name, sizeof batch->name, "%s", name);
    return is_ours;
}

void spool_each(
    struct spool *spool, void (*each)(void *arg, const struct spool_batch *batch), void *arg)
{
    struct dirent **entries = NULL;
    int count = scandirat(spool->directory, ".", &entries, NULL, NULL);
    for (int i = 0; i < count; i++) {
        struct spool_batch batch = {.directory = spool->directory};
        if (read_name(entries[i]->d_name, &batch)) {
            each(arg, &batch);
        }
        free(entries[i]);
    }
    free(entries);
}

/* Parses a line of a batch's file, such as "ID d 250 PROVIDER_ID". */
static bool read_line(char *text, struct spool_line *line)
{
    enum { RESULT = COURIER_ID_SIZE, CODE = RESULT + 2, DECIMAL = 10 };
    size_t size = strcspn(text, "\n");
    if (text[size] != '\n' || size <= CODE) {
        return false; /* An incomplete line is ignored, so its notification is sent again. */
    }
    char *end;
    text[size] = '\0';
    memcpy(line->id, text, COURIER_ID_SIZE - 1);
    line->has_failed = text[RESULT] == 'f';
    line->code = (unsigned)strtoul(text + CODE, &end, DECIMAL);
    snprintf(line->provider_id, sizeof line->provider_id, "%s", *end == ' ' ? end + 1 : "");
    return true;
}

void spool_read(const struct spool_batch *batch,
    void (*each)(void *arg, const struct spool_line *line), void *arg)
{
    int descriptor = open_file(batch, 0);
    FILE *file = descriptor >= 0 ? fdopen(descriptor, "r") : NULL;
    char text[LINE_SIZE];
    if (file == NULL) {
        return;
    }
    while (fgets(text, sizeof text, file) != NULL) {
        struct spool_line line = {0};
        if (read_line(text, &line)) {
            each(arg, &line);
        }
    }
    (void)fclose(file);
}
