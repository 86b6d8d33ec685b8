/* The database of a group's views. Views are computed from the log, so they are not flushed, and
 * can be dropped and rebuilt at any time. The file `stamp` beside the database says whether its
 * content can be trusted. It holds the version of the schema, the boot id of the machine, and the
 * device and inode of the database file.
 *
 * - After kill -9 everything that LMDB wrote is still in the page cache. All values are equal: the
 *   database is trusted.
 * - After a power cut the boot id differs, and after a copy the inode. The database is dropped.
 * - A clean stop flushes the database and then sets the clean mark in the stamp. With it the boot
 *   id may differ. The mark is removed, and its removal flushed, before the next write.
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
 * Threads: the apply thread writes; any thread reads. */
#ifndef STORAGE_VIEWS_H
#define STORAGE_VIEWS_H

#include "storage/disk/directory.h"
#include "storage/env.h"

enum {
    VIEWS_BOOT_ID_SIZE = 40,
    VIEWS_AHEAD = 32 << 20, /* Disk space kept ahead of the database. */
};

struct views {
    struct env env;
    struct env_table stamp;
    char path[DIRECTORY_PATH_SIZE];
    uint32_t schema;
    char boot_id[VIEWS_BOOT_ID_SIZE]; /* Empty if the machine has no boot id. */
    bool marked;                      /* The stamp has the clean mark. */
    const char *why_dropped; /* By views_open(), for the log. Static text. NULL: none were. */
};

struct views_options {
    size_t map_size; /* 0: 64 GiB. */
    /* Views with another schema are dropped. Change it with the tables or their rows. */
    uint32_t schema;
    unsigned tables_max; /* The number of the caller's tables. */
    const char *boot_id; /* NULL: the machine's. For tests. */
};

/* Opens the views if they can be trusted, and otherwise drops them and makes an empty database.
 * *index: the last index that they have applied; 0 for an empty database. */
int views_open(struct views *views, const char *path, const struct views_options *options,
    uint64_t *index, struct error *err);

/* To call last in each write transaction, with the last index that it applies. Removes the clean
 * mark. */
void views_stamp(struct txn *txn, struct views *views, uint64_t index);

/* Makes the next views_open() drop them as damaged. Until then they can still be read. */
void views_distrust(struct views *views);

/* Flushes the views and sets the clean mark. broken: the next views_open() drops them instead. */
void views_close(struct views *views, bool broken);

#endif
