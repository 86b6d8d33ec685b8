/* The file has a day and its size for each day, and then the CRC-32C of all that. Each of these is
 * a big-endian u64. */
#include "node/access_log/day_sizes.h"

#include "base/array.h"
#include "base/civil_day.h"
#include "base/file.h"
#include "base/integer.h"
#include "node/access_log/day_file.h"
#include "storage/disk/crc32c.h"

#include <stdlib.h>

#define NAME "sizes"

enum { NUMBER = 8, ROW = 2 * NUMBER, FILE_MAX = 1 << 20 };

/* False: no memory. */
static bool add(struct day_sizes *sizes, uint32_t day, int64_t size)
{
    size_t i = sizes->count;
    while (i > 0 && sizes->at[i - 1].day > day) {
        i--;
    }
    if (i > 0 && sizes->at[i - 1].day == day) {
        sizes->at[i - 1].size = size > sizes->at[i - 1].size ? size : sizes->at[i - 1].size;
        return true;
    }
    struct day_size *at = array_grow(sizes->at, sizes->count + 1, sizeof *at, &sizes->room);
    if (at == NULL) {
        return false;
    }
    memmove(at + i + 1, at + i, (sizes->count++ - i) * sizeof *at);
    at[i] = (struct day_size){day, size};
    sizes->at = at;
    return true;
}

static bool add_noted(struct day_sizes *sizes, const char *folder)
{
    char path[DIRECTORY_PATH_SIZE];
    struct buffer file = {0};
    bool ok = true;
    const bool is_whole = directory_join(path, folder, NAME) == STATUS_OK &&
        file_read(path, FILE_MAX, &file, NULL) == STATUS_OK && file.size % ROW == NUMBER &&
        get_u64_be(file.bytes + file.size - NUMBER) == crc32c(1, file.bytes, file.size - NUMBER);
    for (size_t at = 0; ok && is_whole && at + ROW < file.size; at += ROW) {
        const uint32_t day = (uint32_t)get_u64_be(file.bytes + at);
        ok = !civil_day_exists(day) ||
            add(sizes, day, (int64_t)get_u64_be(file.bytes + at + NUMBER));
    }
    buffer_deinit(&file);
    return ok;
}

int day_sizes_add(struct day_sizes *sizes, const char *folder, struct error *err)
{
    struct day_files days;
    const int status = day_files_list(folder, &days, err);
    bool ok = add_noted(sizes, folder);
    for (size_t i = 0; ok && i < days.count; i++) {
        ok = add(sizes, days.at[i], day_file_size(folder, days.at[i]));
    }
    free(days.at);
    return ok ? status : error_set(err, STATUS_NO_MEMORY, "out of memory");
}

int day_sizes_save(
    const struct day_sizes *sizes, size_t skipped, const char *folder, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    if (directory_join(path, folder, NAME) != STATUS_OK) {
        return error_set(err, STATUS_TOO_LARGE, "the path %s is too long", folder);
    }
    uint8_t *file = calloc(sizes->count + 1, ROW);
    size_t size = 0;
    if (file == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "out of memory");
    }
    for (size_t i = skipped; i < sizes->count; i++, size += ROW) {
        put_u64_be(file + size, sizes->at[i].day);
        put_u64_be(file + size + NUMBER, (uint64_t)sizes->at[i].size);
    }
    put_u64_be(file + size, crc32c(1, file, size));
    const int status =
        file_replace_if_changed(path, bytes_of(file, size + NUMBER), FILE_PRIVATE, err);
    free(file);
    return status;
}
