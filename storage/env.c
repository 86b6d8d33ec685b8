#include "storage/env.h"

#include "base/directory.h"
#include "base/free_space.h"
#include "base/integer.h"
#include "storage/bad_page.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <unistd.h>

enum {
    ROOM_MIN = 1 << 20, /* A disk with less free space counts as full. */
    /* LMDB never changes a page that readers may see. So a change takes a new page for the row, one
     * for the page above it, and one more if the row does not fit. The pages higher up, and the
     * list of free pages, fit into the reserve. */
    CHANGE_PAGES = 3,
    /* A commit updates the checksum of the free list only if the list has at most this many pages.
     * Otherwise that would take longer than an unflushed commit, and env_close() does it. */
    NOTED_PAGES_MAX = 8,
    TABLE_OF_TABLES = 1, /* The MDB_dbi of LMDB's table that lists all tables. */
    FIRST_TABLE = 2,     /* LMDB numbers the named ones from here on, as they are opened. */
};

static int status_from_mdb(int rc)
{
    switch (rc) {
    case MDB_SUCCESS:
        return STATUS_OK;
    case MDB_NOTFOUND:
        return STATUS_NOT_FOUND;
    case MDB_KEYEXIST:
        return STATUS_EXISTS;
    case MDB_MAP_FULL:
        return STATUS_MAP_FULL;
    case ENOSPC:
    case EDQUOT:
        return STATUS_FULL;
    case MDB_TXN_FULL:
        return STATUS_TOO_LARGE;
    case MDB_CORRUPTED:
    case MDB_PAGE_NOTFOUND:
    case MDB_INVALID:
    case MDB_VERSION_MISMATCH:
    case MDB_INCOMPATIBLE:
    /* Our calls cannot cause these errors unless the file is damaged. */
    case MDB_BAD_TXN:
    case MDB_BAD_VALSIZE:
    case MDB_PAGE_FULL:
    case MDB_CURSOR_FULL:
        return STATUS_CORRUPT;
    case ENOMEM:
        return STATUS_NO_MEMORY;
    default:
        return STATUS_IO;
    }
}

static int ask_fault(const struct env *env, enum env_op op)
{
    return env->options.fault != NULL ? env->options.fault(env->options.fault_arg, op) : STATUS_OK;
}

static MDB_val val_of(struct bytes bytes)
{
    return (MDB_val){.mv_size = bytes.size, .mv_data = (void *)bytes.data};
}

static struct bytes bytes_of_val(MDB_val val)
{
    return bytes_of(val.mv_data, val.mv_size);
}

/* ---- the environment ---- */

/* Refuses to create LMDB's lock file on a full disk. LMDB writes it through a memory map, which
 * would end the process with SIGBUS. */
static int check_room(const char *path, struct error *err)
{
    char file[DIRECTORY_PATH_SIZE];
    struct stat st;
    if (directory_join(file, path, "lock.mdb") != STATUS_OK || stat(file, &st) == 0 ||
        free_space_at_path(path) >= ROOM_MIN) {
        return STATUS_OK;
    }
    return error_set(
        err, STATUS_FULL, "cannot open the database %s: %s", path, status_text(STATUS_FULL));
}

/* Whether the file may be written through the map. Such a write to a page without disk space causes
 * SIGBUS. So it is safe only where a page keeps the space that was allocated for it. Other
 * filesystems copy data on each write, or cannot allocate ahead. */
static bool keeps_space(int fd)
{
    struct statfs fs;
    return fstatfs(fd, &fs) == 0 && (fs.f_type == EXT4_SUPER_MAGIC || fs.f_type == TMPFS_MAGIC) &&
        fallocate(fd, FALLOC_FL_KEEP_SIZE, 0, 1) == 0;
}

/* Returns the size of the database file, or 0 if it is new. This runs before LMDB opens the file,
 * because LMDB extends a file that is written through the map to the size of the map. */
static uint64_t examine_file(struct env *env, const char *path)
{
    char file[DIRECTORY_PATH_SIZE];
    struct stat st = {0};
    int fd = directory_join(file, path, "data.mdb") == STATUS_OK
        ? open(file, O_RDWR | O_CREAT | O_CLOEXEC, 0600)
        : -1;
    if (fd < 0 || fstat(fd, &st) != 0) {
        st.st_size = 0; /* LMDB will report the error. */
    }
    env->reserve.is_mapped = env->options.ahead > 0 && fd >= 0 && keeps_space(fd);
    if (fd >= 0) {
        (void)close(fd);
    }
    return (uint64_t)st.st_size;
}

/* The callback for mdb_env_set_assert(): LMDB has found a damaged page. */
static void on_damage(MDB_env *mdb, const char *text)
{
    char file[DIRECTORY_PATH_SIZE];
    const char *path = "";
    (void)text;
    (void)mdb_env_get_path(mdb, &path);
    bad_page_found(directory_join(file, path, "data.mdb") == STATUS_OK ? file : path);
}

static int open_mdb(struct env *env, const char *path)
{
    const struct env_options *options = &env->options;
    /* With read-ahead the kernel keeps the file in pieces of up to 2 MiB. If one page is changed
     * through the map, its whole piece is written to the disk. */
    unsigned mapped = env->reserve.is_mapped ? MDB_WRITEMAP | MDB_NORDAHEAD : 0U;
    unsigned flags = MDB_NOTLS | (options->sync ? 0U : MDB_NOSYNC) | mapped;
    MDB_stat stat;
    int rc = mdb_env_create(&env->mdb);
    if (rc == MDB_SUCCESS) {
        rc = mdb_env_set_assert(env->mdb, on_damage);
    }
    if (rc == MDB_SUCCESS) {
        rc = mdb_env_set_mapsize(env->mdb, options->map_size);
    }
    if (rc == MDB_SUCCESS) {
        rc = mdb_env_set_maxdbs(env->mdb, options->tables_max);
    }
    if (rc == MDB_SUCCESS) {
        rc = mdb_env_open(env->mdb, path, flags, 0600);
    }
    if (rc == MDB_SUCCESS) {
        /* Removes the readers of dead processes. They would keep old pages in use for ever. */
        int dead;
        rc = mdb_reader_check(env->mdb, &dead);
    }
    if (rc == MDB_SUCCESS) {
        rc = mdb_env_get_fd(env->mdb, &env->reserve.fd);
    }
    if (rc == MDB_SUCCESS) {
        rc = mdb_env_stat(env->mdb, &stat);
        env->page_size = stat.ms_psize;
        env->free_list.file =
            (struct pages_file){.fd = env->reserve.fd, .page_size = env->page_size};
    }
    if (rc == MDB_SUCCESS) {
        rc = mdb_env_get_path(env->mdb, &env->free_list.directory);
    }
    return rc;
}

/* ---- is the file whole? ---- */

static int check_free_list(struct env *env, uint64_t present, uint64_t *missing)
{
    MDB_txn *txn; /* Keeps the pages unchanged, in case another process is writing. */
    int status = status_from_mdb(mdb_txn_begin(env->mdb, NULL, MDB_RDONLY, &txn));
    if (status == STATUS_OK) {
        status = free_list_check(&env->free_list, mdb_txn_id(txn), present, missing);
        mdb_txn_abort(txn);
    }
    env->is_free_list_damaged = status == STATUS_CORRUPT;
    return env->is_free_list_damaged ? STATUS_OK : status;
}

/* Reading a page after the end of the file causes SIGBUS, and LMDB does not check the length. A
 * file may be shorter than LMDB's meta page says and still be whole: LMDB never writes a page that
 * was taken and freed in one transaction. So a short file is damaged only if pages that are in use
 * are missing.
 *
 * `length` is the file's size before it was opened, or 0 if it is new. The file is cut back to that
 * size, with at most one reserve: an earlier start may have failed and left it longer. */
static int check_file(struct env *env, uint64_t length)
{
    uint64_t used = env_used(env);
    uint64_t present = length / env->page_size;
    uint64_t free_pages = 0;
    int status = check_free_list(env, present, &free_pages);
    bool is_short = length > 0 && length < used;
    if (status == STATUS_OK && is_short &&
        (env->is_free_list_damaged || free_pages != used / env->page_size - present)) {
        status = STATUS_CORRUPT;
    }
    if (status == STATUS_OK && length < used) {
        length = used;
    } else if (length > used + env->options.ahead) {
        length = used + env->options.ahead;
    }
    bool changes = env->reserve.is_mapped || (is_short && status == STATUS_OK);
    return changes && ftruncate(env->reserve.fd, (off_t)length) != 0 ? STATUS_IO : status;
}

static int refuse_open(const char *path, size_t map_size, int rc, struct error *err)
{
    enum { GIB_SHIFT = 30 };
    return rc != ENOMEM
        ? error_set(
              err, status_from_mdb(rc), "cannot open the database %s: %s", path, mdb_strerror(rc))
        : error_set(err, status_from_mdb(rc),
              "the system refuses the %zu GiB of address space that %s reserves. No data is "
              "damaged. Raise the limit (ulimit -v, LimitAS), or lower log_gib and views_gib under "
              "[limits]",
              map_size >> GIB_SHIFT, path);
}

int env_open(
    struct env *env, const char *path, const struct env_options *options, struct error *err)
{
    assert(options->map_size > 0);
    assert(options->tables_max > 0);

    *env =
        (struct env){.options = *options, .reserve.ahead = options->ahead, .free_list.note_fd = -1};
    int status = directory_make(path, err);
    if (status == STATUS_OK) {
        status = check_room(path, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    uint64_t length = examine_file(env, path);
    const char *blamed = bad_page_blame(path);
    int rc = open_mdb(env, path);
    (void)bad_page_blame(blamed);
    if (rc != MDB_SUCCESS) {
        env_close(env);
        return refuse_open(path, options->map_size, rc, err);
    }
    status = check_file(env, length);
    if (status != STATUS_OK) {
        env_close(env);
        return error_set(err, status, "the database %s %s", path,
            status == STATUS_CORRUPT ? "is cut short: it lacks pages that it uses"
                                     : "cannot be examined");
    }
    if (options->sync && directory_sync(path) != STATUS_OK) {
        env_close(env);
        return error_set(
            err, STATUS_IO, "cannot flush the directory %s: %s", path, strerrordesc_np(errno));
    }
    return STATUS_OK;
}

void env_close(struct env *env)
{
    if (env->mdb != NULL) {
        if (env->last_commit != 0 && !env->options.sync) {
            free_list_note(&env->free_list, env->last_commit, UINT64_MAX);
        }
        free_list_close(&env->free_list);
        mdb_env_close(env->mdb);
        env->mdb = NULL;
    }
}

/* Compares keys in LMDB's default order, so any program can read the file. It is faster than LMDB's
 * memcmp(), which is made for long strings; an entry needs over a hundred comparisons. */
static int compare_keys(const MDB_val *left, const MDB_val *right)
{
    const uint8_t *a = left->mv_data;
    const uint8_t *b = right->mv_data;
    size_t size = left->mv_size < right->mv_size ? left->mv_size : right->mv_size;
    size_t i = 0;
    for (; i + sizeof(uint64_t) <= size; i += sizeof(uint64_t)) {
        if (get_u64_be(a + i) != get_u64_be(b + i)) {
            return get_u64_be(a + i) < get_u64_be(b + i) ? -1 : 1;
        }
    }
    for (; i < size; i++) {
        if (a[i] != b[i]) {
            return a[i] - b[i];
        }
    }
    return (left->mv_size > size) - (right->mv_size > size);
}

static int open_table(struct env *env, const char *name, unsigned flags, struct env_table *table)
{
    struct txn txn;
    if (flags == 0) {
        txn_begin_read(&txn, env);
    } else {
        txn_begin_write(&txn, env);
    }
    if (txn.status == STATUS_OK) {
        txn_fail(&txn, status_from_mdb(mdb_dbi_open(txn.mdb, name, flags, &table->dbi)));
    }
    if (txn.status == STATUS_OK) {
        table->region = 0;
        txn_fail(&txn, status_from_mdb(mdb_set_compare(txn.mdb, table->dbi, compare_keys)));
    }
    /* Other transactions can use the handle only after this one has committed. */
    return txn_commit(&txn);
}

/* An existing table is opened without a write, so that this also works on a full disk. */
int env_table(struct env *env, const char *name, struct env_table *table, struct error *err)
{
    int status = open_table(env, name, 0, table);
    if (status == STATUS_NOT_FOUND && !env->options.tables_exist) {
        status = open_table(env, name, MDB_CREATE, table);
    }
    return status == STATUS_OK
        ? STATUS_OK
        : error_set(err, status, "cannot open table %s: %s", name, status_text(status));
}

int env_sync(struct env *env)
{
    assert(env->mdb != NULL);

    int status = ask_fault(env, ENV_OP_SYNC);
    return status == STATUS_OK ? status_from_mdb(mdb_env_sync(env->mdb, 1)) : status;
}

int env_write_back(struct env *env, uint64_t offset, uint64_t size)
{
    const unsigned how =
        SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER;
    /* Any other error means that the system does not support sync_file_range(). */
    bool has_failed = sync_file_range(env->reserve.fd, (off_t)offset, (off_t)size, how) != 0 &&
        (errno == EIO || errno == ENOSPC || errno == EDQUOT);
    return has_failed ? status_from_mdb(errno) : STATUS_OK;
}

void env_flush_commits(struct env *env, bool flushes)
{
    int rc = mdb_env_set_flags(env->mdb, MDB_NOSYNC, !flushes);
    assert(rc == MDB_SUCCESS);
    (void)rc;
}

uint64_t env_used(struct env *env)
{
    assert(env->mdb != NULL);

    MDB_envinfo info;
    int rc = mdb_env_info(env->mdb, &info);
    assert(rc == MDB_SUCCESS);
    return ((uint64_t)info.me_last_pgno + 1) * env->page_size;
}

/* ---- transactions ---- */

static void txn_begin(struct txn *txn, struct env *env, unsigned flags)
{
    assert(env->mdb != NULL);

    uint64_t progress = atomic_load(&env->progress);
    *txn = (struct txn){.env = env, .status = ask_fault(env, ENV_OP_BEGIN)};
    if (flags != MDB_RDONLY && env->is_free_list_damaged) {
        txn_fail(txn, STATUS_CORRUPT);
    }
    if (txn->status == STATUS_OK) {
        txn->status = status_from_mdb(mdb_txn_begin(env->mdb, NULL, flags, &txn->mdb));
    }
    txn->writes = txn->status == STATUS_OK && flags != MDB_RDONLY;
    if (txn->writes) {
        (void)bad_page_blame(env->free_list.directory);
    }
    if (txn->status == STATUS_OK && env->guard != NULL) {
        env->guard(env->guard_arg, txn, progress);
    }
}

void txn_begin_read(struct txn *txn, struct env *env)
{
    txn_begin(txn, env, MDB_RDONLY);
}

void txn_begin_write(struct txn *txn, struct env *env)
{
    txn_begin(txn, env, 0);
    if (txn->status == STATUS_OK && env->options.ahead > 0) {
        txn->used = env_used(env);
        txn->status = reserve_extend(&env->reserve, txn->used);
        reserve_warm(&env->reserve, txn->used);
    }
}

/* Calls options.fault, and makes room for a change with a value of `size` bytes. Returns false if
 * txn has failed. */
static bool may_write(struct txn *txn, size_t size)
{
    struct env *env = txn->env;
    if (txn->status == STATUS_OK) {
        txn->status = ask_fault(env, ENV_OP_PUT);
    }
    txn->takes += CHANGE_PAGES * env->page_size + size;
    if (txn->status == STATUS_OK && env->reserve.is_mapped) {
        txn->status = reserve_extend(&env->reserve, txn->used + txn->takes);
    }
    return txn->status == STATUS_OK;
}

/* Returns the slot in txn->kept for this table's cached cursor, or NULL if it has no slot. */
static MDB_cursor **kept_for(struct txn *txn, struct env_table table)
{
    assert(table.region < ENV_REGIONS);

    unsigned place = table.dbi - FIRST_TABLE;
    return place < ENV_TABLES_KEPT ? &txn->kept[place][table.region] : NULL;
}

/* Stores a row, and sets *value to the place where LMDB has put the value. */
static void put(
    struct txn *txn, struct env_table table, struct bytes key, MDB_val *value, unsigned flags)
{
    assert(key.size > 0 && key.size <= ENV_KEY_MAX);

    if (may_write(txn, value->mv_size)) {
        MDB_val k = val_of(key);
        MDB_cursor **kept = kept_for(txn, table);
        /* Do not append by the cached cursor: after reaching the end, it would use its own page. */
        int rc = kept != NULL && *kept != NULL && (flags & MDB_APPEND) == 0
            ? mdb_cursor_put(*kept, &k, value, flags)
            : mdb_put(txn->mdb, table.dbi, &k, value, flags);
        txn->status = status_from_mdb(rc);
    }
}

void txn_append(struct txn *txn, struct env_table table, struct bytes key, struct bytes value)
{
    MDB_val v = val_of(value);
    put(txn, table, key, &v, MDB_APPEND);
}

uint8_t *txn_append_room(struct txn *txn, struct env_table table, struct bytes key, size_t size)
{
    MDB_val v = {.mv_size = size};
    put(txn, table, key, &v, MDB_APPEND | MDB_RESERVE);
    return txn->status == STATUS_OK ? v.mv_data : NULL;
}

void txn_put(struct txn *txn, struct env_table table, struct bytes key, struct bytes value)
{
    MDB_val v = val_of(value);
    put(txn, table, key, &v, 0);
}

uint8_t *txn_put_room(struct txn *txn, struct env_table table, struct bytes key, size_t size)
{
    MDB_val v = {.mv_size = size};
    put(txn, table, key, &v, MDB_RESERVE);
    return txn->status == STATUS_OK ? v.mv_data : NULL;
}

void txn_delete(struct txn *txn, struct env_table table, struct bytes key)
{
    assert(key.size > 0 && key.size <= ENV_KEY_MAX);

    if (may_write(txn, 0)) {
        MDB_val k = val_of(key);
        int rc = mdb_del(txn->mdb, table.dbi, &k, NULL);
        txn->status = rc == MDB_NOTFOUND ? STATUS_OK : status_from_mdb(rc);
    }
}

void txn_clear(struct txn *txn, struct env_table table)
{
    if (may_write(txn, 0)) {
        txn->status = status_from_mdb(mdb_drop(txn->mdb, table.dbi, 0));
    }
}

bool txn_get(struct txn *txn, struct env_table table, struct bytes key, struct bytes *value)
{
    assert(key.size > 0 && key.size <= ENV_KEY_MAX);

    if (txn->status != STATUS_OK) {
        return false;
    }
    MDB_val k = val_of(key);
    MDB_val v;
    int rc = mdb_get(txn->mdb, table.dbi, &k, &v);
    if (rc == MDB_SUCCESS) {
        *value = bytes_of_val(v);
        return true;
    }
    if (rc != MDB_NOTFOUND) {
        txn->status = status_from_mdb(rc);
    }
    return false;
}

void txn_read_ahead(struct txn *txn, const char *name, struct bytes from, struct bytes to)
{
    const struct env_table tables = {.dbi = TABLE_OF_TABLES};
    struct bytes record;
    if (txn_get(txn, tables, bytes_of_text(name), &record) && record.size == PAGES_TREE_SIZE) {
        pages_read_ahead(txn->env->free_list.file, pages_tree_of(record.data), from, to);
    }
}

uint64_t txn_number(const struct txn *txn)
{
    return txn->mdb != NULL ? mdb_txn_id(txn->mdb) : 0;
}

uint64_t txn_count(struct txn *txn, struct env_table table)
{
    if (txn->status != STATUS_OK) {
        return 0;
    }
    MDB_stat stat = {0};
    txn->status = status_from_mdb(mdb_stat(txn->mdb, table.dbi, &stat));
    return stat.ms_entries;
}

void txn_fail(struct txn *txn, int status)
{
    if (txn->status == STATUS_OK) {
        txn->status = status;
    }
}

/* If the disk becomes full during a commit, LMDB reports EIO: only a part was written. */
static int status_of_commit(const struct env *env, int rc)
{
    mdb_filehandle_t fd;
    bool full = rc == EIO && mdb_env_get_fd(env->mdb, &fd) == MDB_SUCCESS &&
        free_space_at_file(fd) < ROOM_MIN;
    return full ? STATUS_FULL : status_from_mdb(rc);
}

static void forget_cursor(MDB_cursor **kept)
{
    if (*kept != NULL) {
        mdb_cursor_close(*kept);
        *kept = NULL;
    }
}

static void forget_cursors(struct txn *txn)
{
    for (size_t table = 0; table < ENV_TABLES_KEPT; table++) {
        for (size_t region = 0; region < ENV_REGIONS; region++) {
            forget_cursor(&txn->kept[table][region]);
        }
    }
}

static void txn_end(struct txn *txn)
{
    txn->mdb = NULL;
    if (txn->writes) {
        (void)bad_page_blame(NULL);
    }
}

/* LMDB gives no number to a commit that changes nothing, so this asks LMDB for the last number. */
static void note_commit(struct env *env)
{
    MDB_envinfo info;
    if (mdb_env_info(env->mdb, &info) == MDB_SUCCESS) {
        env->last_commit = info.me_last_txnid;
        free_list_note(
            &env->free_list, env->last_commit, env->options.sync ? UINT64_MAX : NOTED_PAGES_MAX);
    }
}

int txn_commit(struct txn *txn)
{
    if (txn->status == STATUS_OK) {
        txn->status = ask_fault(txn->env, ENV_OP_COMMIT);
    }
    if (txn->status != STATUS_OK) {
        txn_abort(txn);
        return txn->status;
    }
    assert(txn->mdb != NULL);
    forget_cursors(txn);
    txn->status = status_of_commit(txn->env, mdb_txn_commit(txn->mdb));
    txn_end(txn);
    if (txn->writes && txn->status == STATUS_OK) {
        note_commit(txn->env);
    }
    return txn->status;
}

void txn_abort(struct txn *txn)
{
    if (txn->mdb != NULL) {
        forget_cursors(txn);
        mdb_txn_abort(txn->mdb);
        txn_end(txn);
    }
}

/* ---- cursors ---- */

void cursor_open(struct cursor *cursor, struct txn *txn, struct env_table table)
{
    *cursor = (struct cursor){.txn = txn, .table = table};
    if (txn->status != STATUS_OK) {
        return;
    }
    MDB_cursor **kept = kept_for(txn, table);
    if (kept != NULL && *kept != NULL) {
        cursor->mdb = *kept;
        *kept = NULL;
    } else {
        txn->status = status_from_mdb(mdb_cursor_open(txn->mdb, table.dbi, &cursor->mdb));
    }
}

static bool cursor_get(
    struct cursor *cursor, MDB_cursor_op op, MDB_val *k, struct bytes *key, struct bytes *value)
{
    struct txn *txn = cursor->txn;
    if (txn->status != STATUS_OK) {
        return false;
    }
    MDB_val v;
    int rc = mdb_cursor_get(cursor->mdb, k, &v, op);
    cursor->is_placed = true;
    if (rc == MDB_SUCCESS) {
        *key = bytes_of_val(*k);
        *value = bytes_of_val(v);
        return true;
    }
    if (rc != MDB_NOTFOUND) {
        txn->status = status_from_mdb(rc);
    }
    return false;
}

bool cursor_seek(struct cursor *cursor, struct bytes from, struct bytes *key, struct bytes *value)
{
    assert(from.size > 0 && from.size <= ENV_KEY_MAX);

    MDB_val k = val_of(from);
    return cursor_get(cursor, MDB_SET_RANGE, &k, key, value);
}

bool cursor_next(struct cursor *cursor, struct bytes *key, struct bytes *value)
{
    MDB_val k;
    return cursor_get(cursor, cursor->is_placed ? MDB_NEXT : MDB_FIRST, &k, key, value);
}

bool cursor_previous(struct cursor *cursor, struct bytes *key, struct bytes *value)
{
    MDB_val k;
    return cursor_get(cursor, cursor->is_placed ? MDB_PREV : MDB_LAST, &k, key, value);
}

bool cursor_last(struct cursor *cursor, struct bytes *key, struct bytes *value)
{
    MDB_val k;
    return cursor_get(cursor, MDB_LAST, &k, key, value);
}

void cursor_delete(struct cursor *cursor)
{
    if (may_write(cursor->txn, 0)) {
        cursor->txn->status = status_from_mdb(mdb_cursor_del(cursor->mdb, 0));
    }
}

void cursor_close(struct cursor *cursor)
{
    MDB_cursor **kept = cursor->mdb != NULL ? kept_for(cursor->txn, cursor->table) : NULL;
    if (kept != NULL) {
        forget_cursor(kept);
        *kept = cursor->mdb;
        cursor->mdb = NULL;
    }
    forget_cursor(&cursor->mdb);
}
