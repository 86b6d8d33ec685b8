#include "node/common/store.h"

#include "journal/reports/table_files.h"
#include "node/common/logline.h"
#include "storage/bad_page.h"
#include "storage/disk/damage.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <linux/magic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

/* This compares the owner, because file permissions would not stop root in another's directory. */
int store_check_owner(const char *path, struct error *err)
{
    struct stat st;
    if (stat(path, &st) != 0 || st.st_uid == geteuid()) {
        return STATUS_OK; /* A missing directory is reported later. */
    }
    return error_set(err, STATUS_DENIED,
        "%s belongs to the user with the id %u, and this process runs as %u: start it as the owner "
        "of the directory",
        path, (unsigned)st.st_uid, (unsigned)geteuid());
}

int store_lock(struct store *store, const char *path, struct error *err)
{
    *store = (struct store){.state.fd = -1};
    (void)snprintf(store->path, sizeof store->path, "%s", path);
    int status = store_check_owner(path, err);
    return status == STATUS_OK ? lock_take(&store->lock, path, err) : status;
}

/* ---- is the directory complete? ---- */

int store_refuse_empty(const char *path, struct error *err)
{
    bool is_missing = access(path, F_OK) != 0 && errno == ENOENT;
    return error_set(err, STATUS_PRECONDITION,
        "%s %s its "
        "id cannot be used again: zhurnalctl member replace puts a node with a new id in its "
        "place. A new node of a running cluster needs join = HOST:PORT in its configuration. Only "
        "for a new cluster: zhurnalctl init --data %s --founding FILE --node ID",
        path,
        is_missing ? "does not exist: check the path, and that its disk is mounted. If a member's "
                     "data is really gone,"
                   : "holds no node's data. If it has a disk of its own: is it mounted? If a "
                     "member's data is really gone,",
        is_missing ? "DIR" : path);
}

static bool has(const struct store *store, const char *name)
{
    char path[DIRECTORY_PATH_SIZE];
    struct stat st;
    return directory_join(path, store->path, name) == STATUS_OK && stat(path, &st) == 0;
}

static int check_whole(const struct store *store, struct error *err)
{
    bool state = has(store, "state");
    bool log = has(store, "log/data.mdb");
    return state || log ? STATUS_OK : store_refuse_empty(store->path, err);
}

/* ---- opening ---- */

static int open_state(struct store *store, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    if (directory_join(path, store->path, "state") != STATUS_OK) {
        return error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", store->path);
    }
    int status = state_open(&store->state, path, err);
    if (status == STATUS_NOT_FOUND) {
        status = error_set(err, STATUS_PRECONDITION,
            "%s has a log but no state. The votes that this node gave are lost, so it may not take "
            "part. %s",
            store->path, DAMAGED_LOG_ADVICE);
    }
    if ((status == STATUS_PRECONDITION || status == STATUS_CORRUPT) && store_forget(store)) {
        log_warn("%s", err->text);
        status = state_open(&store->state, path, err);
    }
    if (status == STATUS_OK && store->state.identity.group == 0) {
        state_close(&store->state);
        return error_set(err, STATUS_CORRUPT, "%s is damaged: it lists no Raft group", path);
    }
    return status;
}

/* The record at index 1 names the cluster of the log. */
static int check_founding(struct store *store, struct log_reader *reader, struct error *err)
{
    struct record record;
    bool found = log_read(reader, 1, &record);
    if (log_reader_status(reader) != STATUS_OK) {
        return log_explain(&store->log, 1, log_reader_status(reader), err);
    }
    if (!found || record.kind != RECORD_MEMBERSHIP) {
        return error_set(err, STATUS_CORRUPT,
            "the log in %s is damaged: its first record does not name the members. %s", store->path,
            DAMAGED_LOG_ADVICE);
    }
    Zhurnal__Peer__V1__Membership *membership =
        zhurnal__peer__v1__membership__unpack(NULL, record.payload.size, record.payload.data);
    bool ours = membership != NULL && membership->cluster.len == UUID_SIZE &&
        memcmp(membership->cluster.data, store->state.identity.cluster, UUID_SIZE) == 0;
    zhurnal__peer__v1__membership__free_unpacked(membership, NULL);
    return ours ? STATUS_OK
                : error_set(err, STATUS_CORRUPT,
                      "log and state in %s belong to different clusters: one of them was "
                      "copied there. Put back the files of this node",
                      store->path);
}

/* Fails if the log has a newer term than the state file, which is always flushed first. */
static int check_promises(
    const struct store *store, const struct log_bounds *bounds, struct error *err)
{
    if (bounds->last_term <= store->state.term) {
        return STATUS_OK;
    }
    return error_set(err, STATUS_PRECONDITION,
        "the state in %s is older than its log: one of them was copied or restored. Put back the "
        "files of this node if you have them. %s",
        store->path, DAMAGED_LOG_ADVICE);
}

static int read_bounds(struct store *store, struct log_bounds *bounds, struct error *err)
{
    struct log_reader reader;
    log_reader_open(&reader, &store->log);
    *bounds = log_bounds(&reader);
    int status = log_reader_status(&reader);
    status = status == STATUS_OK ? check_founding(store, &reader, err)
                                 : log_explain(&store->log, 0, status, err);
    (void)log_reader_close(&reader);
    return status == STATUS_OK ? check_promises(store, bounds, err) : status;
}

static bool can_be_read(const char *path)
{
    static uint8_t piece[1 << 20];
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    ssize_t size = fd >= 0 ? 1 : -1;
    while (size > 0) {
        size = read(fd, piece, sizeof piece);
    }
    if (fd >= 0) {
        (void)close(fd);
    }
    return size == 0;
}

/* The previous process crashed on a page of the log (storage/bad_page.h). The disk or the memory
 * may have failed only for a moment, so the log is tried once more. */
static int check_last_end(const struct store *store, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    char bad_page[DIRECTORY_PATH_SIZE];
    char tried[DIRECTORY_PATH_SIZE];
    if (!has(store, "log/" BAD_PAGE_FILE) ||
        directory_join(path, store->path, "log/data.mdb") != STATUS_OK ||
        directory_join(bad_page, store->path, "log/" BAD_PAGE_FILE) != STATUS_OK ||
        directory_join(tried, store->path, "log/" BAD_PAGE_TRIED) != STATUS_OK) {
        return STATUS_OK;
    }
    if (has(store, "log/" BAD_PAGE_TRIED)) {
        return error_set(err, STATUS_CORRUPT,
            "%s is damaged: the node has crashed twice in a row while using it. %s", path,
            DAMAGED_LOG_ADVICE);
    }
    if (!can_be_read(path)) {
        return error_set(err, STATUS_CORRUPT, "%s can no longer be read from the disk. %s", path,
            DAMAGED_LOG_ADVICE);
    }
    return rename(bad_page, tried) == 0
        ? STATUS_OK
        : error_set(err, STATUS_IO, "cannot rename %s: %s", bad_page, strerrordesc_np(errno));
}

/* Forgets an earlier crash on a page of the log, because this start has written to LMDB. */
static void forget_last_end(const struct store *store)
{
    char tried[DIRECTORY_PATH_SIZE];
    if (directory_join(tried, store->path, "log/" BAD_PAGE_TRIED) == STATUS_OK &&
        unlink(tried) == 0) {
        (void)directory_sync_parent(tried);
    }
}

/* If `bounds` is NULL, the log need not exist: it will be copied from the other members. */
static int open_log(
    struct store *store, size_t map_size, struct log_bounds *bounds, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    const struct log_options options = {
        .map_size = map_size, .must_exist = bounds != NULL, .ahead = RESERVE_AHEAD};
    if (directory_join(path, store->path, "log") != STATUS_OK) {
        return error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", store->path);
    }
    int status = check_last_end(store, err);
    if (status == STATUS_OK) {
        status = log_files_open(&store->log_files, path, &options, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    status = log_files_check_writable(&store->log_files, err);
    if (status == STATUS_OK) {
        status = log_open(&store->log, &store->log_files, store->state.identity.group, err);
    }
    if (status == STATUS_OK && bounds != NULL) {
        status = read_bounds(store, bounds, err);
    }
    if (status != STATUS_OK) {
        log_files_close(&store->log_files);
    }
    return status;
}

static int open_views(struct store *store, size_t map_size, struct error *err)
{
    char name[32];
    char path[DIRECTORY_PATH_SIZE];
    uint32_t group = store->state.identity.group;
    const struct journal_options options = {.map_size = map_size};
    snprintf(name, sizeof name, "views/%" PRIu32, group);
    if (directory_join(path, store->path, name) != STATUS_OK) {
        return error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", store->path);
    }
    int status = directory_make(path, err);
    if (status == STATUS_OK) {
        status = journal_open(&store->journal, path, group, &options, &store->applied, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    /* A second power cut often follows. So mark the views as flushed now, to survive it: before the
     * first write, which could otherwise clear that mark, and at the start of a rebuild. */
    struct views *views = &store->journal.views;
    if ((views->may_be_clean || store->applied == 0) &&
        views_make_flushed(views) == STATUS_VIEWS_DAMAGED) {
        journal_close(&store->journal, true);
        return error_set(err, STATUS_IO,
            "cannot flush the views in %s. Check the disk: the next start rebuilds them", path);
    }
    if (views_dropped_harmlessly(&store->journal.views)) {
        table_files_forget_made(path);
    } else if (store->applied == 0) {
        /* The fault that destroyed the views may have damaged the tables of reports too. */
        table_files_clear(path);
    }
    return STATUS_OK;
}

static void close_data(struct store *store, bool broken)
{
    journal_close(&store->journal, broken);
    log_files_close(&store->log_files);
}

/* Fails if the views have applied an index that the log lacks. A node applies only flushed entries,
 * so the log has lost it. For example, a flipped bit in LMDB's newer meta page undoes the newest
 * transaction, and nothing else shows it. The views stay as they are, so that the next start finds
 * the same. */
static int check_applied(
    const struct store *store, const struct log_bounds *bounds, struct error *err)
{
    if (store->applied <= bounds->last_index) {
        return STATUS_OK;
    }
    return error_set(err, STATUS_CORRUPT,
        "the log in %s ends at index %" PRIu64 ", but this node has applied index %" PRIu64
        ": the log is damaged, or an old copy. %s",
        store->path, bounds->last_index, store->applied, DAMAGED_LOG_ADVICE);
}

/* Makes the first writes to the log and the state. A full disk does not prevent the start: the node
 * still answers reads, and hands over the lead. */
static int renew(struct store *store, struct error *err)
{
    int status = log_resume(&store->log, &store->state);
    const char *what = "log";
    if (status == STATUS_CORRUPT) {
        return log_explain(&store->log, 0, status, err);
    }
    if (status == STATUS_OK) {
        forget_last_end(store);
    }
    if (status == STATUS_OK || status == STATUS_FULL || status == STATUS_MAP_FULL) {
        status = state_renew(&store->state);
        what = "state";
    }
    return status == STATUS_OK
        ? STATUS_OK
        : error_set(err, status, "cannot write %s/%s: %s. Restart the node when the disk works",
              store->path, what, status_text(status));
}

static void warn_of_memory_disk(const char *path)
{
    struct statfs disk;
    if (statfs(path, &disk) == 0 && (disk.f_type == TMPFS_MAGIC || disk.f_type == RAMFS_MAGIC)) {
        log_warn("the journal is on tmpfs, so a reboot or a power cut loses all of it. Give the "
                 "node a directory on a disk: data=%s",
            path);
    }
}

/* Writes `state` last, when everything else is checked. Apparent damage may be only a read error
 * that does not happen again. */
static int open_data(struct store *store, const struct store_options *options, struct error *err)
{
    struct log_bounds bounds = {0};
    if (!has(store, "log/data.mdb")) {
        return error_set(err, STATUS_PRECONDITION,
            "%s has a state but no log. The entries that this node confirmed are lost, so it may "
            "not take part. %s",
            store->path, DAMAGED_LOG_ADVICE);
    }
    warn_of_memory_disk(store->path);
    int status = open_log(store, options->log_map, &bounds, err);
    if (status != STATUS_OK) {
        return status;
    }
    status = open_views(store, options->views_map, err);
    if (status != STATUS_OK) {
        log_files_close(&store->log_files);
        return status;
    }
    status = store_check_end(store, err);
    if (status == STATUS_OK) {
        status = check_applied(store, &bounds, err);
    }
    if (status == STATUS_OK) {
        status = renew(store, err);
    }
    if (status != STATUS_OK) {
        close_data(store, false);
    }
    if (store->rebuild_to < bounds.committed) { /* A joining node may have set a later one. */
        store->rebuild_to = bounds.committed;
    }
    return status;
}

int store_reopen_log(struct store *store, struct error *err)
{
    struct log_bounds bounds = {0};
    int status = open_log(store, store->log_map, &bounds, err);
    if (status == STATUS_OK) {
        status = store_check_end(store, err);
    }
    if (status == STATUS_OK) {
        status = check_applied(store, &bounds, err);
    }
    return status == STATUS_OK ? renew(store, err) : status;
}

/* Returns which data is lost, given the status of a failed start. STATE_WHOLE: none. */
static unsigned loss_of(const struct store *store, int status)
{
    if (!has(store, "log/data.mdb")) {
        return STATE_LOG_LOST;
    }
    if (status == STATUS_CORRUPT) {
        return STATE_LOG_LOST | STATE_LOG_DAMAGED;
    }
    /* STATUS_PRECONDITION comes from check_promises(). */
    return status == STATUS_PRECONDITION ? STATE_LOG_LOST | STATE_PROMISES_LOST : STATE_WHOLE;
}

/* A node that is unsure of its log's end must enter a term above all that it has been in. A node
 * that has lost its term and vote knows no such term, so this marks its log as lost. */
static int lose_end(struct store *store, struct error *err)
{
    int status = state_mark(&store->state, store->state.loss | STATE_LOG_LOST);
    return status == STATUS_OK
        ? renew(store, err)
        : error_set(err, status, "cannot write %s/state: %s. Restart the node when the disk works",
              store->path, status_text(status));
}

/* Opens a log that may be empty or incomplete. None of its records is known to be right. */
static int open_incomplete(
    struct store *store, const struct store_options *options, struct error *err)
{
    int status = store_set_log_aside(store, err);
    if (status == STATUS_OK) {
        status = open_log(store, options->log_map, NULL, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    status = log_is_uncertain(&store->log) ? lose_end(store, err) : STATUS_OK;
    if (status == STATUS_OK) {
        status = open_views(store, options->views_map, err);
    }
    if (status != STATUS_OK) {
        log_files_close(&store->log_files);
    }
    return status;
}

static int open_or_resync(
    struct store *store, const struct store_options *options, struct error *err)
{
    int status = STATUS_OK;
    if (store->state.loss == STATE_WHOLE) {
        status = open_data(store, options, err);
        if (status == STATUS_OK || !store_lose(store, loss_of(store, status))) {
            return status;
        }
        log_warn("%s", err->text);
    }
    status = open_incomplete(store, options, err);
    if (status == STATUS_CORRUPT && store_lose(store, STATE_LOG_DAMAGED)) {
        status = open_incomplete(store, options, err); /* The log was damaged during the resync. */
    }
    return status;
}

int store_open(struct store *store, const struct store_options *options, struct error *err)
{
    assert(store->lock.held && !store->open);

    int status = check_whole(store, err);
    if (status == STATUS_OK) {
        status = open_state(store, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    status = open_or_resync(store, options, err);
    if (status != STATUS_OK) {
        state_close(&store->state);
        return status;
    }
    store_note_identity(store);
    store->log_map = options->log_map;
    store->open = true;
    return STATUS_OK;
}

void store_close(struct store *store, bool broken)
{
    if (store->open) {
        close_data(store, broken);
        free(store->members.payload);
        store->members.payload = NULL;
        state_close(&store->state);
        store->open = false;
    }
    lock_release(&store->lock);
}
