#include "storage/views.h"

#include "base/free_space.h"
#include "base/integer.h"
#include "storage/bad_page.h"
#include "storage/disk/crc32c.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    FORMAT = 1,
    AT_MAGIC = 0,
    AT_FORMAT = 8,
    AT_SCHEMA = 12,
    AT_DEVICE = 16,
    AT_INODE = 24,
    AT_CLEAN = 32,
    AT_BOOT_ID = 36,
    AT_CRC = AT_BOOT_ID + VIEWS_BOOT_ID_SIZE,
    STAMP_SIZE = AT_CRC + 4,
    /* The row in the table `stamp`: the applied log index, then its transaction's number. */
    ROW_AT_TXN = 8,
    ROW_SIZE = 16,
    /* Views go to disk in pieces of this size, so that a log flush waits for one piece at most. */
    WRITE_BACK_STEP = 16 << 20,
};

static const char DAMAGED[] = "they were damaged";
static const char OTHER_VERSION[] = "another version of zhurnald made them";
static const char WENT_DOWN[] = "the machine went down while they were open";
static const uint8_t magic[8] = "zhviews";
static const struct bytes index_key = {.data = (const uint8_t *)"index", .size = 5};

struct stamp {
    uint32_t schema;
    uint64_t device, inode;
    bool clean;
    char boot_id[VIEWS_BOOT_ID_SIZE];
};

/* ---- the stamp ---- */

/* Computes what the file `stamp` must say about the present database. False: there is none. */
static bool identify(const struct views *views, struct stamp *stamp)
{
    char path[DIRECTORY_PATH_SIZE];
    struct stat st;
    if (directory_join(path, views->path, "data.mdb") != STATUS_OK || stat(path, &st) != 0) {
        return false;
    }
    *stamp = (struct stamp){.schema = views->schema, .device = st.st_dev, .inode = st.st_ino};
    memcpy(stamp->boot_id, views->boot_id, sizeof stamp->boot_id);
    return true;
}

static void encode_stamp(const struct stamp *stamp, uint8_t out[STAMP_SIZE])
{
    memcpy(out + AT_MAGIC, magic, sizeof magic);
    put_u32_le(out + AT_FORMAT, FORMAT);
    put_u32_le(out + AT_SCHEMA, stamp->schema);
    put_u64_le(out + AT_DEVICE, stamp->device);
    put_u64_le(out + AT_INODE, stamp->inode);
    put_u32_le(out + AT_CLEAN, stamp->clean);
    memcpy(out + AT_BOOT_ID, stamp->boot_id, sizeof stamp->boot_id);
    put_u32_le(out + AT_CRC, crc32c(0, out, AT_CRC));
}

static bool decode_stamp(const uint8_t in[STAMP_SIZE], struct stamp *stamp)
{
    if (get_u32_le(in + AT_CRC) != crc32c(0, in, AT_CRC) ||
        memcmp(in + AT_MAGIC, magic, sizeof magic) != 0 || get_u32_le(in + AT_FORMAT) != FORMAT) {
        return false;
    }
    *stamp = (struct stamp){
        .schema = get_u32_le(in + AT_SCHEMA),
        .device = get_u64_le(in + AT_DEVICE),
        .inode = get_u64_le(in + AT_INODE),
        .clean = get_u32_le(in + AT_CLEAN) == 1,
    };
    memcpy(stamp->boot_id, in + AT_BOOT_ID, sizeof stamp->boot_id);
    return true;
}

static bool read_stamp(const struct views *views, struct stamp *stamp)
{
    char path[DIRECTORY_PATH_SIZE];
    if (directory_join(path, views->path, "stamp") != STATUS_OK) {
        return false;
    }
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }
    uint8_t bytes[STAMP_SIZE];
    ssize_t n = read(fd, bytes, sizeof bytes);
    (void)close(fd);
    return n == STAMP_SIZE && decode_stamp(bytes, stamp);
}

static int write_file(const char *path, const uint8_t *data, size_t size)
{
    int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (fd < 0) {
        return errno == ENOSPC || errno == EDQUOT ? STATUS_FULL : STATUS_IO;
    }
    int status = STATUS_OK;
    ssize_t n = write(fd, data, size);
    if (n < 0 || (size_t)n != size || fsync(fd) != 0) {
        status = errno == ENOSPC || errno == EDQUOT ? STATUS_FULL : STATUS_IO;
    }
    (void)close(fd);
    return status;
}

/* Replaces the file `stamp` atomically, and flushes it. `clean`: the views survive a power cut. */
static int write_stamp(struct views *views, bool clean)
{
    char path[DIRECTORY_PATH_SIZE];
    char fresh[DIRECTORY_PATH_SIZE];
    struct stamp stamp;
    if (directory_join(path, views->path, "stamp") != STATUS_OK ||
        directory_join(fresh, views->path, "stamp.new") != STATUS_OK) {
        return STATUS_TOO_LARGE;
    }
    if (views->is_distrusted || !identify(views, &stamp)) {
        return STATUS_IO;
    }
    stamp.clean = clean;
    uint8_t bytes[STAMP_SIZE];
    encode_stamp(&stamp, bytes);
    int status = write_file(fresh, bytes, sizeof bytes);
    if (status == STATUS_OK && rename(fresh, path) != 0) {
        status = STATUS_IO;
    }
    if (status == STATUS_OK) {
        views->may_be_clean |= clean; /* If the flush fails, either file may be on disk. */
        status = directory_sync(views->path);
    }
    if (status == STATUS_OK) {
        views->may_be_clean = clean;
    }
    return status;
}

/* Returns why the views cannot be trusted, or NULL if they can. Sets views->may_be_clean. */
static const char *why_untrusted(struct views *views, const struct stamp *now)
{
    struct stamp found;
    char path[DIRECTORY_PATH_SIZE];
    if (!read_stamp(views, &found)) {
        bool were_damaged = directory_join(path, views->path, "stamp.damaged") == STATUS_OK &&
            access(path, F_OK) == 0;
        /* The file `stamp` is also missing if the process was killed while opening the views. */
        return were_damaged ? DAMAGED : "they were left in an unknown state";
    }
    if (found.device != now->device || found.inode != now->inode) {
        return "they were copied";
    }
    if (found.schema != now->schema) {
        return OTHER_VERSION;
    }
    views->may_be_clean = found.clean;
    bool same_boot =
        now->boot_id[0] != 0 && memcmp(found.boot_id, now->boot_id, sizeof now->boot_id) == 0;
    return found.clean || same_boot ? NULL : WENT_DOWN;
}

bool views_dropped_harmlessly(const struct views *views)
{
    return views->why_dropped == OTHER_VERSION || views->why_dropped == WENT_DOWN;
}

static void read_boot_id(char out[VIEWS_BOOT_ID_SIZE])
{
    memset(out, 0, VIEWS_BOOT_ID_SIZE);
    int fd = open("/proc/sys/kernel/random/boot_id", O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return;
    }
    enum { DIGITS = 36 };
    if (read(fd, out, DIGITS) != DIGITS) {
        memset(out, 0, VIEWS_BOOT_ID_SIZE);
    }
    (void)close(fd);
}

/* ---- opening ---- */

static int drop(struct views *views, struct error *err)
{
    static const char *const names[] = {"stamp", "stamp.new", "stamp.aside", "stamp.damaged",
        "data.mdb", "lock.mdb", FREE_LIST_NOTE};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        char path[DIRECTORY_PATH_SIZE];
        int status = directory_join(path, views->path, names[i]);
        if (status != STATUS_OK) {
            return error_set(err, status, "the path is too long: %s", views->path);
        }
        if (unlink(path) != 0 && errno != ENOENT) {
            return error_set(err, STATUS_IO, "cannot remove %s: %s", path, strerrordesc_np(errno));
        }
    }
    views->may_be_clean = false;
    return STATUS_OK;
}

/* The row also has the number of its transaction. If that is not the last one, the disk has lost a
 * write of the page that names all tables. The tables may look sound, but use freed pages. */
static int read_index(struct views *views, uint64_t *index, struct error *err)
{
    struct txn txn;
    struct bytes value;
    *index = 0;
    txn_begin_read(&txn, &views->env);
    if (txn_get(&txn, views->stamp, index_key, &value)) {
        if (value.size == ROW_SIZE && get_u64_le(value.data + ROW_AT_TXN) == txn_number(&txn)) {
            *index = get_u64_le(value.data);
        } else {
            txn_fail(&txn, STATUS_CORRUPT);
        }
    }
    int status = txn.status;
    txn_abort(&txn);
    return status == STATUS_OK
        ? STATUS_OK
        : error_set(err, status, "cannot read which index the views in %s have applied: %s",
              views->path, status_text(status));
}

static int open_env(struct views *views, const struct views_options *options, bool is_new,
    uint64_t *index, struct error *err)
{
    static const size_t map_size_default = (size_t)64 << 30;
    struct env_options env_options = {
        .map_size = options->map_size > 0 ? options->map_size : map_size_default,
        .tables_max = options->tables_max + 1,
        .tables_exist = !is_new,
        .ahead = VIEWS_AHEAD,
    };
    int status = env_open(&views->env, views->path, &env_options, err);
    if (status == STATUS_OK && views->env.is_free_list_damaged) {
        status =
            error_set(err, STATUS_CORRUPT, "the list of free pages in %s is damaged", views->path);
    }
    if (status == STATUS_OK) {
        status = env_table(&views->env, "stamp", &views->stamp, err);
    }
    if (status == STATUS_OK) {
        status = read_index(views, index, err);
    }
    if (status != STATUS_OK) {
        env_close(&views->env);
    }
    /* Once an entry is applied, all tables exist. So a missing table means damage. */
    views->env.options.tables_exist = status == STATUS_OK && *index > 0;
    return status;
}

static int set_path(struct views *views, const char *path, struct error *err)
{
    size_t size = strlen(path) + 1;
    if (size > sizeof views->path) {
        return error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", path);
    }
    memcpy(views->path, path, size);
    return STATUS_OK;
}

static void set_boot_id(struct views *views, const char *boot_id)
{
    if (boot_id == NULL) {
        read_boot_id(views->boot_id);
        return;
    }
    size_t size = strlen(boot_id);
    assert(size < sizeof views->boot_id);
    memcpy(views->boot_id, boot_id, size);
}

static int rename_stamp(
    const struct views *views, const char *from, const char *to, struct error *err)
{
    char here[DIRECTORY_PATH_SIZE];
    char there[DIRECTORY_PATH_SIZE];
    if (directory_join(here, views->path, from) != STATUS_OK ||
        directory_join(there, views->path, to) != STATUS_OK) {
        return error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", views->path);
    }
    return rename(here, there) == 0
        ? STATUS_OK
        : error_set(err, STATUS_IO, "cannot rename %s: %s", here, strerrordesc_np(errno));
}

/* Renames the file `stamp` back, and flushes the directory. A killed process may have removed the
 * file's clean flag without a flush, and the disk would then still have the flag. */
static int put_stamp_back(const struct views *views, struct error *err)
{
    int status = rename_stamp(views, "stamp.aside", "stamp", err);
    return status != STATUS_OK || directory_sync(views->path) == STATUS_OK
        ? status
        : error_set(err, STATUS_IO, "cannot flush the directory %s: %s", views->path,
              strerrordesc_np(errno));
}

/* Opens the database while its file `stamp` is renamed away. If damage crashes LMDB, or the power
 * fails, the next start finds no such file and rebuilds the views. */
static int open_trusted(
    struct views *views, const struct views_options *options, uint64_t *index, struct error *err)
{
    int status = rename_stamp(views, "stamp", "stamp.aside", err);
    if (status != STATUS_OK) {
        return status;
    }
    status = open_env(views, options, false, index, err);
    status = status == STATUS_NOT_FOUND ? STATUS_CORRUPT : status;
    if (status == STATUS_OK) {
        status = put_stamp_back(views, err);
        if (status != STATUS_OK) {
            env_close(&views->env);
        }
    } else if (status != STATUS_CORRUPT) {
        (void)rename_stamp(views, "stamp.aside", "stamp", NULL);
    }
    return status;
}

static int open_anew(
    struct views *views, const struct views_options *options, uint64_t *index, struct error *err)
{
    int status = drop(views, err);
    return status == STATUS_OK ? open_env(views, options, true, index, err) : status;
}

int views_open(struct views *views, const char *path, const struct views_options *options,
    uint64_t *index, struct error *err)
{
    *views = (struct views){.schema = options->schema,
        .lock = PTHREAD_MUTEX_INITIALIZER,
        .scans_lock = PTHREAD_MUTEX_INITIALIZER,
        .scan_ended = PTHREAD_COND_INITIALIZER};
    TAILQ_INIT(&views->scans);
    set_boot_id(views, options->boot_id);
    int status = set_path(views, path, err);
    if (status != STATUS_OK) {
        return status;
    }
    struct stamp now;
    status = STATUS_CORRUPT;
    if (identify(views, &now) && (views->why_dropped = why_untrusted(views, &now)) == NULL) {
        status = open_trusted(views, options, index, err);
        views->why_dropped = status == STATUS_CORRUPT ? DAMAGED : NULL;
        if (status == STATUS_OK && *index == 0) { /* Rebuild: damage may make views look empty. */
            env_close(&views->env);
            status = STATUS_CORRUPT;
        }
    }
    if (status == STATUS_CORRUPT) {
        status = open_anew(views, options, index, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    /* A new database needs its file `stamp` before the caller makes its tables. */
    if (*index == 0) {
        status = write_stamp(views, false);
    }
    if (status != STATUS_OK) {
        env_close(&views->env);
        return error_set(err, status, "cannot write the stamp of the views in %s: %s", path,
            status_text(status));
    }
    return STATUS_OK;
}

/* ---- flushed and unflushed views ---- */

/* Makes the next start drop the views. This and the next two functions need the lock held. */
static void distrust(struct views *views)
{
    char path[DIRECTORY_PATH_SIZE];
    views->is_distrusted = true;
    atomic_store(&views->is_flushed, false);
    /* If a full disk stops the rename, delete the file. That loses only the reason for the drop. */
    if (rename_stamp(views, "stamp", "stamp.damaged", NULL) == STATUS_OK ||
        (directory_join(path, views->path, "stamp") == STATUS_OK && unlink(path) == 0)) {
        (void)directory_sync(views->path);
    }
}

/* Makes the views survive a power cut. `flushed` is the status of the caller's earlier flushes. */
static int become_flushed(struct views *views, int flushed)
{
    if (flushed != STATUS_OK || env_sync(&views->env) != STATUS_OK) {
        distrust(views);
        return STATUS_VIEWS_DAMAGED;
    }
    /* A clean flag that was found at the start is on the disk. It need not be written again. */
    bool has_clean_flag = views->may_be_clean && !views->flushes && !views->is_distrusted;
    int status = has_clean_flag ? STATUS_OK : write_stamp(views, true);
    /* Make LMDB flush each commit. Doing so this late is safe, as the lock has held up commits. */
    views->flushes = views->may_be_clean;
    env_flush_commits(&views->env, views->flushes);
    atomic_store(&views->is_flushed, status == STATUS_OK);
    return status;
}

/* Stops flushing each commit, unless the file `stamp` cannot be changed, as on a full disk. */
static int become_unflushed(struct views *views)
{
    atomic_store(&views->is_flushed, false);
    int status = write_stamp(views, false);
    if (status == STATUS_OK) {
        views->flushes = false;
        env_flush_commits(&views->env, false);
    }
    return views->flushes ? STATUS_OK : status;
}

int views_commit(struct txn *txn, struct views *views, uint64_t index)
{
    assert(txn->env == &views->env);

    uint8_t value[ROW_SIZE];
    put_u64_le(value, index);
    put_u64_le(value + ROW_AT_TXN, txn_number(txn));
    txn_put(txn, views->stamp, index_key, bytes_of(value, sizeof value));
    pthread_mutex_lock(&views->lock);
    bool stays_flushed = views->flushes && !atomic_load(&views->hurries);
    if (views->may_be_clean && !stays_flushed && txn->status == STATUS_OK) {
        txn_fail(txn, become_unflushed(views));
    }
    assert(txn->status != STATUS_OK || views->flushes == views->may_be_clean);
    int status = txn_commit(txn);
    pthread_mutex_unlock(&views->lock);
    atomic_fetch_add(&views->taken, txn->takes);
    return status;
}

int views_make_flushed(struct views *views)
{
    int status = STATUS_OK;
    atomic_store(&views->hurries, false);
    pthread_mutex_lock(&views->lock); /* A commit would change the size meanwhile. */
    const uint64_t size = views->may_be_clean ? 0 : env_used(&views->env);
    pthread_mutex_unlock(&views->lock);
    for (uint64_t at = 0; at < size && status == STATUS_OK; at += WRITE_BACK_STEP) {
        if (atomic_load(&views->hurries)) {
            return STATUS_BUSY;
        }
        status = env_write_back(&views->env, at, WRITE_BACK_STEP);
    }
    pthread_mutex_lock(&views->lock);
    status = become_flushed(views, status);
    pthread_mutex_unlock(&views->lock);
    return status;
}

void views_hurry(struct views *views)
{
    atomic_store(&views->hurries, true);
}

bool views_are_flushed(const struct views *views)
{
    return atomic_load(&views->is_flushed);
}

/* ---- the end ---- */

void views_distrust(struct views *views)
{
    pthread_mutex_lock(&views->lock);
    distrust(views);
    pthread_mutex_unlock(&views->lock);
}

void views_close(struct views *views, bool broken)
{
    if (views->env.mdb == NULL) {
        return;
    }
    pthread_mutex_lock(&views->lock);
    if (broken) {
        distrust(views);
    } else if (!views_are_flushed(views)) {
        /* If a full disk stops this, the views are only rebuilt after the next boot. */
        (void)become_flushed(views, STATUS_OK);
    }
    pthread_mutex_unlock(&views->lock);
    env_close(&views->env);
}

/* ---- scans ---- */

void views_begin_scan(struct views_scan *scan, struct views *views)
{
    pthread_mutex_lock(&views->scans_lock);
    scan->taken = atomic_load(&views->taken);
    TAILQ_INSERT_TAIL(&views->scans, scan, link);
    pthread_mutex_unlock(&views->scans_lock);
    scan->blamed = bad_page_blame(views->path); /* Even beginning a transaction reads a page. */
    txn_begin_read(&scan->txn, &views->env);
}

void views_end_scan(struct views_scan *scan, struct views *views)
{
    txn_abort(&scan->txn);
    (void)bad_page_blame(scan->blamed);
    pthread_mutex_lock(&views->scans_lock);
    TAILQ_REMOVE(&views->scans, scan, link);
    pthread_cond_broadcast(&views->scan_ended);
    pthread_mutex_unlock(&views->scans_lock);
}

bool views_have_little_room(struct views *views)
{
    return env_used(&views->env) + VIEWS_LITTLE_ROOM > views->env.options.map_size ||
        free_space_at_file(views->env.reserve.fd) < VIEWS_LITTLE_ROOM;
}

void views_begin_write(struct txn *txn, struct views *views)
{
    const uint64_t taken = atomic_load(&views->taken);
    pthread_mutex_lock(&views->scans_lock);
    while (!TAILQ_EMPTY(&views->scans) &&
        TAILQ_FIRST(&views->scans)->taken + VIEWS_SCAN_ROOM < taken &&
        views_have_little_room(views)) {
        atomic_store(&views->awaits_scan, true);
        pthread_cond_wait(&views->scan_ended, &views->scans_lock);
        atomic_store(&views->awaits_scan, false);
    }
    pthread_mutex_unlock(&views->scans_lock);
    txn_begin_write(txn, &views->env);
}
