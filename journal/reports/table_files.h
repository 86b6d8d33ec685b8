/* The files that hold the tables of reports, in the directory of the group's views:
 *
 *     reports-<school>        the tables, with SQLite's companions -wal, -shm and -journal
 *     reports-<school>-use    empty. Its time says when the tables were last asked for
 *     reports-<school>-made   when they were begun: milliseconds since 1970, u64 little-endian
 *     reports-<school>-busy   empty. Work that nobody has asked for has begun, and not ended
 *     reports-<school>-new    the tables that will replace the first file, while they are filled
 *
 * Whoever uses the tables holds a shared lock on the second file, and whoever deletes or replaces
 * them an exclusive one. So a query never finds other tables than those that its caller has filled.
 *
 * Threads: any. */
#ifndef JOURNAL_REPORTS_TABLE_FILES_H
#define JOURNAL_REPORTS_TABLE_FILES_H

#include "base/directory.h"

#include <stdbool.h>
#include <stdint.h>

/* Tables that were asked for within this time are kept, whatever the budget is. Otherwise two
 * schools could delete each other's tables piece by piece, and neither would get its report. */
enum { TABLE_FILES_IDLE_MS = 60 * 60 * 1000 };

struct table_file {
    char path[DIRECTORY_PATH_SIZE]; /* The path of the tables, which may not exist. */
    char new_path[DIRECTORY_PATH_SIZE];
    int lock;
};

/* Locks the tables and notes their use. Call table_file_release() if it returns STATUS_OK. */
int table_file_hold(struct table_file *file, const char *directory, uint64_t school, int64_t now_ms,
    struct error *err);
/* Locks the tables for background work, which does not count as a use. */
int table_file_hold_unasked(struct table_file *file, const char *directory, uint64_t school,
    int64_t now_ms, struct error *err);
void table_file_release(struct table_file *file);

void table_file_set_busy(const char *directory, uint64_t school, bool is_busy);
bool table_file_is_busy(const char *directory, uint64_t school);

bool table_file_exists(const char *directory, uint64_t school);
/* Returns when the tables were last begun, even if they were deleted since. 0: it is not known. */
int64_t table_file_made_ms(const char *directory, uint64_t school);
/* These forget when the tables were begun. Such tables still answer, and are renewed soon. */
void table_file_forget_made(const char *directory, uint64_t school);
void table_files_forget_made(const char *directory);

/* Makes an empty file at new_path, and notes the time. Only one thread may use that file. */
bool table_file_begin_new(
    const struct table_file *file, const char *directory, uint64_t school, int64_t now_ms);
bool table_file_has_new(const char *directory, uint64_t school);
/* Works like table_file_discard(), but the new tables replace the old ones. After a failure of the
 * disk, no tables are left. */
bool table_file_replace(struct table_file *file);

/* Deletes the tables, the new ones too. The caller has closed them, and may only release the file
 * afterwards. False: others still use them. */
bool table_file_discard(struct table_file *file);

/* Deletes idle tables, the longest unused first, until all together take at most `budget` bytes and
 * no more than is left free on their disk beside its last GiB. budget 0: only the latter counts. */
void table_files_evict(const char *directory, uint64_t budget, int64_t now_ms);

/* Whether background work may add tables. It leaves a fifth of the room free, so that tables are
 * not made and deleted in turns. */
bool table_files_have_room(const char *directory, uint64_t budget);

/* Deletes the files of all schools. Nobody may use them. */
void table_files_clear(const char *directory);

#endif
