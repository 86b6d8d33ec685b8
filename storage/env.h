/* An LMDB environment: one database file with named tables, and transactions over it.
 *
 * A transaction remembers its first failure. After it every further call on that transaction does
 * nothing, and txn_commit() aborts and returns the failure. So a function can make many changes in
 * a row and check once, at the end.
 *
 * The map, LMDB's limit for the size of the file, is fixed when the environment is opened. It is
 * never resized, because that would crash readers. An open read transaction keeps LMDB from using
 * old pages again, and the file grows meanwhile. So no read transaction may span a wait or a send:
 * to read much, copy at most 1 MiB, end the transaction, and continue at the next key. A process
 * opens an environment only once.
 *
 * A database whose list of free pages is damaged (free_list.h) can be read, but not written. A
 * crash inside a write transaction counts as damage of the file (bad_page.h).
 *
 * Threads: there is one write transaction at a time, which ends on the thread that has begun it. A
 * read transaction may be used on any one thread at a time (MDB_NOTLS). */
#ifndef STORAGE_ENV_H
#define STORAGE_ENV_H

#include "base/bytes.h"
#include "base/status.h"
#include "storage/disk/reserve.h"
#include "storage/free_list.h"

#include <lmdb.h>

#include <stdatomic.h>

enum env_op { ENV_OP_BEGIN, ENV_OP_PUT, ENV_OP_COMMIT, ENV_OP_SYNC };

enum { ENV_KEY_MAX = 511 }; /* The maximum size of a key in bytes. The minimum is 1. */

struct env_options {
    /* The largest size of the file. It takes address space at once, and disk space as it grows. */
    size_t map_size;
    unsigned tables_max; /* The largest number of tables. */
    bool sync;           /* Flush each commit. Without it a power cut may lose everything. */
    bool tables_exist;   /* env_table() makes no table, and returns STATUS_NOT_FOUND instead. */
    /* Disk space that txn_begin_write() keeps allocated ahead of the file. 0: the caller does. If
     * set, the file is written through the map where the filesystem allows, which is faster. */
    uint64_t ahead;
    /* For tests: called before each operation, which fails with the status that it returns. */
    int (*fault)(void *arg, enum env_op op);
    void *fault_arg;
};

struct txn;

struct env {
    MDB_env *mdb;
    struct env_options options;
    struct reserve reserve; /* Disk space allocated in advance, if options.ahead is not 0. */
    size_t page_size;
    struct free_list free_list; /* It also holds the path of the database's directory. */
    bool is_free_list_damaged;  /* txn_begin_write() fails with STATUS_CORRUPT. */
    uint64_t last_commit;       /* The number of this process's last commit. 0: none. */
    /* May be NULL. It is called for each new transaction before the caller gets it, and may make it
     * fail. `progress` is the value that the field `progress` had before the transaction began. */
    void (*guard)(void *arg, struct txn *txn, uint64_t progress);
    void *guard_arg;
    _Atomic uint64_t progress;
};

struct env_table {
    MDB_dbi dbi;
    /* Selects one of the table's ENV_REGIONS cached cursors (txn.kept). Code that alternates
     * between several key ranges gives each range its own number. This changes only the speed. */
    unsigned region;
};

/* Only the first ENV_TABLES_KEPT tables cache cursors. Others begin each search at the root. */
enum { ENV_TABLES_KEPT = 8, ENV_REGIONS = 4 };

struct txn {
    struct env *env;
    MDB_txn *mdb;
    bool writes;
    int status;     /* The first failure, or STATUS_OK. */
    bool glances;   /* Read facts without verifying checksums. journal/facts/checked.c sets it. */
    uint64_t used;  /* The value of env_used() when the write transaction began. */
    uint64_t takes; /* The most bytes by which its changes may extend the file. */
    /* The cursor that was used last in each table and region, or NULL. The next search is usually
     * near it, and then need not begin at the root. */
    MDB_cursor *kept[ENV_TABLES_KEPT][ENV_REGIONS];
};

/* Makes the directory (mode 0700) and the file if they are missing. STATUS_CORRUPT: the file is
 * not an LMDB database, or pages are missing at its end. STATUS_FULL: the disk has no space for a
 * new one. After a failure env is closed. */
int env_open(
    struct env *env, const char *path, const struct env_options *options, struct error *err);

/* Does nothing if env is closed. No transaction may be open. */
void env_close(struct env *env);

/* Makes the table if there is none, unless options.tables_exist. No transaction of this
 * environment may be open. */
int env_table(struct env *env, const char *name, struct env_table *table, struct error *err);

/* Flushes the commits of an environment that does not flush each one. */
int env_sync(struct env *env);

/* Writes the changes in this range of the file to the disk and waits, so that the next env_sync()
 * has less to do. Treat a failure as a failure of env_sync(), which will not report it again. */
int env_write_back(struct env *env, uint64_t offset, uint64_t size);

/* Sets whether commits are flushed, overriding options.sync. No commit may be running. */
void env_flush_commits(struct env *env, bool flushes);

/* Returns the size of the part of the file that LMDB uses. */
uint64_t env_used(struct env *env);

void txn_begin_read(struct txn *txn, struct env *env);
/* txn fails with STATUS_FULL if the disk has no space for options.ahead. */
void txn_begin_write(struct txn *txn, struct env *env);

/* Appends a row, and leaves no free space in pages (MDB_APPEND). The key must be greater than all
 * others in the table, or txn fails with STATUS_EXISTS. */
void txn_append(struct txn *txn, struct env_table table, struct bytes key, struct bytes value);
/* Like txn_append(), for a value of `size` bytes. The caller writes them to the returned address,
 * before its next call on txn. Returns NULL if txn failed. */
uint8_t *txn_append_room(struct txn *txn, struct env_table table, struct bytes key, size_t size);
/* Stores a row, and replaces any earlier value of the key. */
void txn_put(struct txn *txn, struct env_table table, struct bytes key, struct bytes value);
/* Like txn_put(), with a value that the caller writes in place, as for txn_append_room(). */
uint8_t *txn_put_room(struct txn *txn, struct env_table table, struct bytes key, size_t size);
/* Deletes the row with this key. Does nothing if there is no such key. */
void txn_delete(struct txn *txn, struct env_table table, struct bytes key);
void txn_clear(struct txn *txn, struct env_table table);

/* Finds the value of a key. Returns false if there is no such key, or txn failed. *value points
 * into the map: it is valid until the transaction ends or writes. */
bool txn_get(struct txn *txn, struct env_table table, struct bytes key, struct bytes *value);

/* Asks the kernel to read the pages with the keys from `from` up to `to` in the table of this name,
 * and does not wait for them. An empty `to` is the end of the table. */
void txn_read_ahead(struct txn *txn, const char *name, struct bytes from, struct bytes to);

/* Write transactions are numbered. A read transaction has the number of the last write that it
 * sees. Returns 0 if the transaction failed to begin. */
uint64_t txn_number(const struct txn *txn);

uint64_t txn_count(struct txn *txn, struct env_table table);

/* Makes txn fail with status. Does nothing if txn failed before. */
void txn_fail(struct txn *txn, int status);

/* Both end the transaction. It is ended even if the commit fails. */
int txn_commit(struct txn *txn);
void txn_abort(struct txn *txn);

/* Reads a table in the order of its keys. *key and *value are valid as long as those of txn_get().
 * Close the cursor before the transaction ends; closing twice is harmless. */
struct cursor {
    struct txn *txn;
    MDB_cursor *mdb;
    struct env_table table;
    bool is_placed; /* If false, the cursor is before the first row. */
};
void cursor_open(struct cursor *cursor, struct txn *txn, struct env_table table);
/* Goes to the first key that is not less than `from`. False if there is none. */
bool cursor_seek(struct cursor *cursor, struct bytes from, struct bytes *key, struct bytes *value);
bool cursor_next(struct cursor *cursor, struct bytes *key, struct bytes *value);
bool cursor_previous(struct cursor *cursor, struct bytes *key, struct bytes *value);
bool cursor_last(struct cursor *cursor, struct bytes *key, struct bytes *value);
/* Deletes the row that the cursor is at. cursor_next() then gives the row after it. */
void cursor_delete(struct cursor *cursor);
void cursor_close(struct cursor *cursor);

#endif
