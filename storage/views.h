/* The database of a group's views. Views are computed from the log, so they can be dropped and
 * rebuilt at any time. The file `stamp` beside the database says whether its content can be
 * trusted. It holds the version of the schema, the boot id of the machine, and the device and inode
 * of the database file.
 *
 * - After kill -9 everything that LMDB wrote is still in the page cache. All values are equal: the
 *   database is trusted.
 * - After a copy the inode differs. The database is dropped.
 * - After a power cut the boot id differs. The database is dropped, unless the stamp has the clean
 *   flag.
 *
 * The clean flag says that the disk holds a whole transaction, whenever the power fails. Views are
 * flushed or unflushed. Flushed views have the clean flag, and LMDB flushes each commit. Unflushed
 * views have neither.
 *
 *     become flushed    flush the database; before the next commit set the flag and let LMDB flush
 *     become unflushed  remove the clean flag and flush that; only then let LMDB stop flushing
 *
 * Flushing now and then would not do: LMDB soon uses the pages of the flushed state again. A clean
 * stop sets the clean flag too. After a flush that has failed nobody knows what is on the disk, and
 * a second one would report success. So the views are distrusted.
 *
 * Damaged pages can end the process inside LMDB. So the stamp is renamed while the database is
 * opened: if the process dies, the next start finds no stamp and drops the views. For the same
 * reason the stamp is a file of its own. The index up to which the views have applied the log is in
 * the database, in the table `stamp`.
 *
 *     data.mdb, lock.mdb   the database
 *     free.sum             the checksum of its list of free pages (free_list.h)
 *     stamp                "zhviews" and a NUL, then little-endian: format u32 = 1, schema u32,
 *                          device u64, inode u64, clean u32, boot id 40 bytes, CRC-32C u32
 *     stamp.damaged        the stamp of views in which damage was found; it is never read
 *
 * Threads: the apply thread writes; any thread reads. Any thread may call views_make_flushed(),
 * views_hurry(), views_are_flushed() and views_distrust() meanwhile. */
#ifndef STORAGE_VIEWS_H
#define STORAGE_VIEWS_H

#include "base/directory.h"
#include "storage/env.h"

#include <pthread.h>
#include <sys/queue.h>

enum {
    VIEWS_BOOT_ID_SIZE = 40,
    VIEWS_AHEAD = 32 << 20, /* Disk space that is kept allocated after the database's end. */
    VIEWS_LITTLE_ROOM = 1 << 30,
    /* What may be written during a scan if space is short, in txn.takes: about forty entries. */
    VIEWS_SCAN_ROOM = 4 << 20,
};

/* The read transaction of a background scan. */
struct views_scan {
    struct txn txn;
    uint64_t taken; /* views.taken when the scan began. All fields but txn are private. */
    const char *blamed;
    TAILQ_ENTRY(views_scan) link;
};

struct views {
    struct env env;
    struct env_table stamp;
    char path[DIRECTORY_PATH_SIZE];
    uint32_t schema;
    char boot_id[VIEWS_BOOT_ID_SIZE]; /* Empty if the machine has no boot id. */
    /* Held during a commit, and while the file `stamp` or the next four fields change. */
    pthread_mutex_t lock;
    bool may_be_clean;  /* The file `stamp` may say, even after a power cut, that all is flushed. */
    bool flushes;       /* LMDB flushes each commit. */
    bool is_distrusted; /* The next start must drop the views: `stamp` is not written again. */
    atomic_bool is_flushed; /* The file `stamp` on disk surely says that all is flushed. */
    /* Stop flushing commits. views_hurry() sets it, and views_make_flushed() clears it. */
    atomic_bool hurries;
    const char *why_dropped; /* Why views_open() dropped the views (static text), or NULL. */
    _Atomic uint64_t taken;  /* An upper bound for the file's growth: the sum of all txn.takes. */
    atomic_bool awaits_scan; /* views_begin_write() is waiting for a scan to end. */
    /* The owner sets this while it writes much, so that background work can pause. */
    atomic_bool is_under_load;
    pthread_mutex_t scans_lock;
    pthread_cond_t scan_ended;
    TAILQ_HEAD(, views_scan) scans; /* The open scans, oldest first. */
};

struct views_options {
    size_t map_size; /* The maximum size of the database. 0 means 64 GiB. */
    /* Views with another schema number are dropped. Change it when tables or rows change. */
    uint32_t schema;
    unsigned tables_max; /* The number of the caller's tables. */
    const char *boot_id; /* Replaces the machine's boot id in tests. Otherwise NULL. */
};

/* Opens the views if they can be trusted, and otherwise drops them and makes an empty database.
 * *index: the last index that they have applied; 0 for an empty database. */
int views_open(struct views *views, const char *path, const struct views_options *options,
    uint64_t *index, struct error *err);

/* True if views_open() dropped the views for an upgrade, or a power cut while they were unflushed.
 * Every other cause may be damage, or somebody who has deleted or copied files. */
bool views_dropped_harmlessly(const struct views *views);

/* While a scan is open, LMDB reuses no page, so the file grows for good. If the disk or the map has
 * less than VIEWS_LITTLE_ROOM left, a write therefore waits for each scan during which over
 * VIEWS_SCAN_ROOM bytes were written. A crash inside a scan counts as damage (bad_page.h). */
void views_begin_scan(struct views_scan *scan, struct views *views);
void views_end_scan(struct views_scan *scan, struct views *views);
void views_begin_write(struct txn *txn, struct views *views);

/* Use it in place of txn_commit(). index is the last log index that txn applies. If commits are not
 * being flushed, it first removes the flag that lets the views be trusted after a power cut. */
int views_commit(struct txn *txn, struct views *views, uint64_t index);

/* Flushes the views, and each commit from then on, so that they survive a power cut. Newly opened
 * views do not flush. It may take long, but holds up commits only at its end. STATUS_VIEWS_DAMAGED:
 * the flush has failed, and the views must not be used any more. After other failures they stay
 * unflushed: views_hurry() was called meanwhile, or the file `stamp` has no room. */
int views_make_flushed(struct views *views);

/* Stops the flushing of commits, from the next one on, for speed. It does not wait for the disk. */
void views_hurry(struct views *views);

bool views_are_flushed(const struct views *views);

/* Whether the disk or the map has less than VIEWS_LITTLE_ROOM left. For the writing thread. */
bool views_have_little_room(struct views *views);

/* Makes the next views_open() drop the views as damaged. Until then they can still be read. */
void views_distrust(struct views *views);

/* Flushes the views, marks them as trusted, and closes them. broken: the next open drops them. */
void views_close(struct views *views, bool broken);

#endif
