/* The index of a day: struct head, then entries of 64 bits in ascending order. An entry is a key in
 * its upper half, and the offset of a line in its lower half. The upper bits of a key choose its
 * bucket, so a search reads one bucket for each key.
 *
 * The numbers are in this machine's byte order. An index can always be made again, and a search
 * does without one that it does not understand. */
#include "base/buffer.h"
#include "base/file.h"
#include "base/numbers.h"
#include "node/access_log/day_file.h"
#include "storage/disk/crc32c.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    BUCKET_BITS = 11,
    BUCKETS = 1 << BUCKET_BITS,
    HALF = 32,
    COVERED_MAX = 512 << 20, /* A larger file gets no index: an index is built in memory. */
};

#define MAGIC UINT64_C(0x7A68726561640002)

struct head {
    uint64_t magic;
    uint32_t covered;             /* The index knows the lines before this offset. */
    uint32_t starts[BUCKETS + 1]; /* The number of each bucket's first entry. */
    uint32_t crcs[BUCKETS];       /* The checksum of each bucket's entries. */
    uint32_t last_crc;            /* Checksum of the last covered bytes, to detect a new file. */
    uint32_t crc;                 /* The checksum of all the fields above. */
};

/* ---- keys ---- */

static uint32_t key_of(uint64_t what, uint64_t a, uint64_t b)
{
    return (uint32_t)read_line_mix(read_line_mix(what, a), b);
}

uint32_t day_key_of_object(uint64_t school, enum read_object_kind kind, uint64_t id)
{
    return key_of(read_line_mix(0, kind), school, id);
}

uint32_t day_key_of_person(uint64_t person)
{
    return key_of('P', person, 0);
}

uint32_t day_key_of_certificate(const char *certificate)
{
    return key_of('C', read_line_mix_word(0, read_line_name(certificate)), 0);
}

uint32_t day_key_of_gaps(void)
{
    return key_of('G', 0, 0);
}

/* Sorts the numbers in the buffer, and returns their count. */
static size_t sort(struct buffer *numbers)
{
    size_t count = numbers->size / sizeof(uint64_t);
    if (count > 1) {
        qsort(numbers->bytes, count, sizeof(uint64_t), numbers_compare_at);
    }
    return count;
}

/* ---- the head ---- */

static uint32_t last_crc_of(int file, uint32_t covered)
{
    uint8_t last[READ_LINE_SIZE];
    size_t size = covered < sizeof last ? covered : sizeof last;
    return pread(file, last, size, (off_t)(covered - size)) == (ssize_t)size ? crc32c(1, last, size)
                                                                             : 0;
}

/* Returns the open index, or -1 if there is none that fits the file. */
static int open_index(const char *folder, uint32_t day, int file, struct head *head)
{
    char path[DIRECTORY_PATH_SIZE];
    int fd =
        day_file_path(path, folder, day, DAY_INDEX_SUFFIX) ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (fd < 0) {
        return -1;
    }
    if (pread(fd, head, sizeof *head, 0) == (ssize_t)sizeof *head && head->magic == MAGIC &&
        head->crc == crc32c(0, head, offsetof(struct head, crc)) &&
        head->last_crc == last_crc_of(file, head->covered)) {
        return fd;
    }
    (void)close(fd);
    return -1;
}

/* Opens the file of a day. Sets *file to -1 if the day has no file. */
static int open_day(const char *folder, uint32_t day, int *file, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    *file = -1;
    if (!day_file_path(path, folder, day, "")) {
        return error_set(err, STATUS_TOO_LARGE, "the path %s is too long", folder);
    }
    *file = open(path, O_RDONLY | O_CLOEXEC);
    return *file >= 0 || errno == ENOENT
        ? STATUS_OK
        : error_set(err, STATUS_IO, "cannot open %s: %s", path, strerrordesc_np(errno));
}

static int fail_reading(struct error *err, int status, const char *folder, uint32_t day)
{
    return error_set(err, status, "cannot read %s/%u: %s", folder, day, status_text(status));
}

/* ---- building an index ---- */

struct making {
    struct buffer entries;
    bool has_failed;
};

static void add_entry(struct making *making, uint32_t key, uint64_t offset)
{
    const uint64_t entry = (uint64_t)key << HALF | (uint32_t)offset;
    making->has_failed |= buffer_append(&making->entries, &entry, sizeof entry) != STATUS_OK;
}

static void add_line(void *arg, const struct read_line *line, uint64_t offset)
{
    if (line == NULL) { /* Index a damaged line as a gap, because every search asks for gaps. */
        add_entry(arg, day_key_of_gaps(), offset);
        return;
    }
    add_entry(arg, day_key_of_certificate(line->certificate), offset);
    if (line->person != 0) {
        add_entry(arg, day_key_of_person(line->person), offset);
    }
    if (line->kind != READ_OBJECT_NONE) {
        add_entry(arg, day_key_of_object(line->school, line->kind, line->object), offset);
    }
    if (read_line_is_gap(line)) {
        add_entry(arg, day_key_of_gaps(), offset);
    }
}

static void fill_head(struct head *head, struct buffer *entries)
{
    const size_t count = sort(entries);
    const uint64_t *at = (const void *)entries->bytes;
    size_t next = 0;
    for (size_t bucket = 0; bucket < BUCKETS; bucket++) {
        const size_t first = next;
        while (next < count && at[next] >> (2 * HALF - BUCKET_BITS) == bucket) {
            next++;
        }
        head->starts[bucket + 1] = (uint32_t)next;
        head->crcs[bucket] = next > first ? crc32c(1, at + first, (next - first) * sizeof *at) : 0;
    }
    head->crc = crc32c(0, head, offsetof(struct head, crc));
}

static int save_index(
    const char *path, const struct head *head, struct bytes entries, struct error *err)
{
    struct buffer file = {0};
    int status = buffer_append(&file, head, sizeof *head) == STATUS_OK &&
            buffer_append(&file, entries.data, entries.size) == STATUS_OK
        ? file_replace(path, buffer_bytes(&file), FILE_PRIVATE, err)
        : error_no_memory(err);
    buffer_deinit(&file);
    return status;
}

static int write_index(const char *folder, uint32_t day, int file, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    struct head head = {.magic = MAGIC};
    struct making making = {0};
    uint64_t end;
    int status = day_file_scan(file, 0, add_line, &making, &end);
    status = status == STATUS_OK && making.has_failed ? STATUS_NO_MEMORY : status;
    if (status == STATUS_OK &&
        (end > COVERED_MAX || !day_file_path(path, folder, day, DAY_INDEX_SUFFIX))) {
        status = STATUS_TOO_LARGE;
    }
    if (status == STATUS_OK) {
        head.covered = (uint32_t)end;
        head.last_crc = last_crc_of(file, head.covered);
        fill_head(&head, &making.entries);
        status = day_files_check_room(folder, making.entries.size, err);
        status = status == STATUS_OK ? save_index(path, &head, buffer_bytes(&making.entries), err)
                                     : status;
    } else {
        status = fail_reading(err, status, folder, day);
    }
    buffer_deinit(&making.entries);
    return status;
}

int day_index_make(const char *folder, uint32_t day, struct error *err)
{
    struct head head;
    struct stat found;
    int file;
    int status = open_day(folder, day, &file, err);
    if (file < 0) {
        return status;
    }
    if (fstat(file, &found) == 0 && found.st_size >= DAY_INDEX_FROM &&
        found.st_size <= COVERED_MAX) {
        int index = open_index(folder, day, file, &head);
        if (index < 0 || found.st_size - head.covered >= DAY_INDEX_FROM) {
            status = write_index(folder, day, file, err);
        }
        if (index >= 0) {
            (void)close(index);
        }
    }
    (void)close(file);
    return status;
}

/* ---- searching ---- */

/* Adds the offsets of the key's lines. False: the index is damaged, or there is no memory. */
static bool look_up(int index, const struct head *head, uint32_t key, struct buffer *offsets)
{
    const uint32_t bucket = key >> (HALF - BUCKET_BITS);
    const size_t count = head->starts[bucket + 1] - head->starts[bucket];
    const size_t size = count * sizeof(uint64_t);
    if (count == 0) {
        return true;
    }
    uint64_t *entries = (void *)buffer_reserve(offsets, size);
    const off_t at = (off_t)(sizeof *head + head->starts[bucket] * sizeof *entries);
    if (entries == NULL || pread(index, entries, size, at) != (ssize_t)size ||
        crc32c(1, entries, size) != head->crcs[bucket]) {
        return false;
    }
    size_t found = 0;
    for (size_t i = 0; i < count; i++) {
        if (entries[i] >> HALF == key) {
            entries[found++] = (uint32_t)entries[i];
        }
    }
    buffer_commit(offsets, found * sizeof *entries);
    return true;
}

static int read_lines(int file, struct buffer *offsets, const struct day_search *search)
{
    const size_t count = sort(offsets);
    const uint64_t *at = (const void *)offsets->bytes;
    for (size_t i = 0; i < count; i++) {
        uint8_t text[READ_LINE_SIZE];
        struct read_line line;
        if (i > 0 && at[i] == at[i - 1]) {
            continue;
        }
        ssize_t got = pread(file, text, sizeof text, (off_t)at[i]);
        if (got < 0) {
            return STATUS_IO;
        }
        const uint8_t *stop = memchr(text, '\n', (size_t)got);
        const bool is_line =
            stop != NULL && read_line_parse(bytes_of(text, (size_t)(stop - text)), &line);
        search->each(search->arg, is_line ? &line : NULL, at[i]);
    }
    return STATUS_OK;
}

int day_file_search(
    const char *folder, uint32_t day, const struct day_search *search, struct error *err)
{
    struct head head;
    struct buffer offsets = {0};
    uint64_t end;
    int file;
    int status = open_day(folder, day, &file, err);
    if (file < 0) {
        return status;
    }
    int index = open_index(folder, day, file, &head);
    bool is_usable = index >= 0;
    for (size_t i = 0; is_usable && i < search->key_count; i++) {
        is_usable = look_up(index, &head, search->keys[i], &offsets);
    }
    status = is_usable ? read_lines(file, &offsets, search) : STATUS_OK;
    if (status == STATUS_OK) {
        status = day_file_scan(file, is_usable ? head.covered : 0, search->each, search->arg, &end);
    }
    buffer_deinit(&offsets);
    if (index >= 0) {
        (void)close(index);
    }
    (void)close(file);
    return status == STATUS_OK ? STATUS_OK : fail_reading(err, status, folder, day);
}
