/* How long each day of a folder must be. A file that was cut or removed looks like a quiet day, so
 * the node notes the sizes in the folder's file `sizes`.
 *
 * Threads: any, but only one saves. All of it waits for the disk, so not the loop. */
#ifndef NODE_ACCESS_LOG_DAY_SIZES_H
#define NODE_ACCESS_LOG_DAY_SIZES_H

#include "base/status.h"

#include <stddef.h>
#include <stdint.h>

struct day_size {
    uint32_t day;
    int64_t size;
};

/* In ascending order of days. Zero it at first, and free `at`. */
struct day_sizes {
    struct day_size *at;
    size_t count, room;
};

/* Adds the days that the folder has or has noted. Each gets the greatest size that is known. A
 * note that is missing or damaged adds nothing. */
int day_sizes_add(struct day_sizes *sizes, const char *folder, struct error *err);

/* Notes the days in the folder, without the first `skipped` ones. */
int day_sizes_save(
    const struct day_sizes *sizes, size_t skipped, const char *folder, struct error *err);

#endif
