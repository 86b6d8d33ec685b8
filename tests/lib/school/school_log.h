/* Writes a school's entries into the log of a stopped node, as its leaders would have recorded
 * them: each at its own time, and committed. The node judges them when it starts. One thread. */
#ifndef TESTS_LIB_SCHOOL_SCHOOL_LOG_H
#define TESTS_LIB_SCHOOL_SCHOOL_LOG_H

#include "base/arena.h"
#include "storage/log.h"
#include "tests/lib/random.h"
#include "tests/lib/school/school.h"

enum { SCHOOL_LOG_BATCH = 500 };

struct school_log {
    const struct log *log;
    uint32_t level;           /* The feature level of the entries. At first the highest. */
    struct log_bounds bounds; /* With the records that wait. */
    struct record records[SCHOOL_LOG_BATCH];
    uint8_t *payloads[SCHOOL_LOG_BATCH];
    size_t waiting;
    struct random_stream salts;
    struct arena arena;
};

int school_log_begin(struct school_log *writer, const struct log *log);
/* Reads request, sender, school and at_ms of the entry. Its time is never before that of the entry
 * before it. session is the actor's session in a portal, or 0. */
int school_log_add(struct school_log *writer, const struct school_entry *entry, uint64_t session);
/* Writes what still waits if status is STATUS_OK, and frees all. Returns the first failure. */
int school_log_end(struct school_log *writer, int status);

#endif
