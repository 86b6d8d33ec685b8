/* Writes the log, in batches of changes. */
#include "storage/log_private.h"

#include <assert.h>

enum {
    /* Records move to LMDB when this many bytes wait. That is rare, and delays a write little. */
    FILL_BYTES = 1 << 20,
    /* LMDB also writes the pages above those with records, and the list of free pages. */
    FILL_MORE = 256 << 10,
    /* An upper bound for what a write-ahead frame needs in addition to its records. */
    FRAME_MORE = 4 << 10,
};

/* ---- sizes ---- */

enum { PAGE = 4096, NODE_MAX = PAGE / 2 - 16, NODE_OVERHEAD = 32 };

/* Returns the space that a record takes on disk. LMDB stores small records together on a page, and
 * gives a large one pages of its own. */
static size_t room_of(const struct record *record)
{
    size_t size = RECORD_HEADER_SIZE + record->payload.size + NODE_OVERHEAD;
    return size < NODE_MAX ? size : (size + PAGE - 1) / PAGE * PAGE + NODE_OVERHEAD;
}

size_t log_room(const struct log_write *write)
{
    size_t size = 0;
    for (size_t i = 0; i < write->count; i++) {
        size += room_of(&write->records[i]);
    }
    return size;
}

/* ---- filling LMDB ---- */

static int make_ahead(struct log_files *files)
{
    if (files->no_ahead || write_ahead_is_open(&files->ahead)) {
        return STATUS_OK;
    }
    int status;
    if (files->ahead_io != NULL) {
        status = write_ahead_open_io(&files->ahead, files->ahead_io, files->ahead_size);
    } else {
        char path[DIRECTORY_PATH_SIZE];
        log_file_path(files, "ahead", path);
        status = write_ahead_create(&files->ahead, path, files->ahead_size, files->no_flush);
    }
    if (status == STATUS_OK) {
        status = write_ahead_format(&files->ahead);
    }
    if (status != STATUS_OK) {
        write_ahead_close(&files->ahead);
    }
    return status;
}

static void publish(struct log_files *files)
{
    (void)pthread_mutex_lock(&files->lock);
    log_publish(files);
    (void)pthread_mutex_unlock(&files->lock);
}

static int fill(struct log_files *files)
{
    int status = log_fill(files, files->ahead.next);
    if (status == STATUS_OK) {
        publish(files);
    }
    return status;
}

int log_settle(struct log_files *files)
{
    int status = files->ahead.is_uncertain ? STATUS_PRECONDITION : make_ahead(files);
    if (status == STATUS_OK && atomic_load(&files->scrubbed) == 0) {
        status = log_scrubbed_delete(files);
    }
    if (status == STATUS_OK) {
        write_ahead_skip(&files->ahead);
    }
    while (files->fills_due > 0 && status == STATUS_OK) {
        status = fill(files);
        files->fills_due -= status == STATUS_OK;
    }
    if (status == STATUS_OK && write_ahead_is_open(&files->ahead)) {
        status = write_ahead_blank(&files->ahead);
    }
    if (status != STATUS_OK) {
        files->fills_due = LOG_FILLS_AT_START; /* So the next write calls this again. */
    }
    return status;
}

int log_begin_ahead(struct log_files *files, uint64_t next)
{
    assert(files->no_ahead && !write_ahead_is_open(&files->ahead));

    files->no_ahead = false;
    int status = make_ahead(files);
    files->ahead.next = next;
    for (unsigned i = 0; i < LOG_FILLS_AT_START && status == STATUS_OK; i++) {
        status = fill(files);
    }
    return status;
}

int log_renew(struct log *log)
{
    return log->files->fills_due > 0 ? log_settle(log->files) : STATUS_OK;
}

int log_resume(struct log *log, struct state *state)
{
    if (log_is_uncertain(log) && state_begin_uncertainty(state) != STATUS_OK) {
        return STATUS_IO; /* Never STATUS_FULL: the contents of `state` are now unknown. */
    }
    log->files->ahead.is_uncertain = false;
    return log_renew(log);
}

/* ---- batches ---- */

/* A quarter of the write-ahead ring. Frames go to LMDB when they fill a quarter, and a new frame
 * takes at most another; a single change may take half, if none waits. So the older half is still
 * there if LMDB goes back by one transaction. */
static uint64_t quarter(const struct log_files *files)
{
    return files->ahead.blocks / WRITE_AHEAD_COPIES / 4;
}

static uint64_t frame_blocks(size_t room)
{
    return write_ahead_blocks(room + FRAME_MORE);
}

int log_batch_begin(struct log_batch *batch, struct log_files *files)
{
    assert(files->recovered);

    *batch = (struct log_batch){.files = files};
    if (files->reserve.fd >= 0) {
        int status = reserve_extend(&files->reserve, env_used(&files->log_env));
        if (status != STATUS_OK) {
            return status;
        }
    }
    if (files->fills_due > 0) {
        return log_settle(files);
    }
    bool much = files->waiting >= FILL_BYTES || files->ahead.next - files->filled > quarter(files);
    return much ? fill(files) : STATUS_OK;
}

/* Makes room in the write-ahead ring for a batch's first change, by moving frames to LMDB. */
static int make_space(struct log_files *files, size_t room)
{
    if (!write_ahead_is_open(&files->ahead) || frame_blocks(room) <= quarter(files)) {
        return STATUS_OK;
    }
    return frame_blocks(room) <= 2 * quarter(files) ? fill(files) : STATUS_TOO_LARGE;
}

bool log_batch_add(struct log_batch *batch, const struct log *log, const struct log_write *write)
{
    struct log_files *files = batch->files;
    assert(files == log->files);

    size_t size = batch->size + log_room(write);
    if (batch->size > 0 && (size > LOG_BATCH_BYTES || frame_blocks(size) > quarter(files))) {
        return false;
    }
    if (batch->size == 0 && batch->status == STATUS_OK) {
        batch->status = make_space(files, size);
    }
    if (batch->status == STATUS_OK) {
        batch->status = log_stage(log->state, write);
    }
    batch->size = size;
    return true;
}

/* Whether LMDB has room for the waiting frames and `more` bytes. Only then is a frame written. */
static bool has_room(struct log_files *files, size_t more)
{
    uint64_t room = 2 * (uint64_t)(files->waiting + more) + FILL_MORE;
    return env_used(&files->log_env) + room <= files->log_env.options.map_size;
}

static int write_batch(const struct log_batch *batch)
{
    struct log_files *files = batch->files;
    size_t size = log_frame_size(files);
    if (size == 0) {
        return STATUS_OK;
    }
    if (!write_ahead_is_open(&files->ahead)) {
        return log_fill(files, 0);
    }
    if (!has_room(files, batch->size)) {
        return STATUS_MAP_FULL;
    }
    files->waiting += batch->size;
    return log_frame_write(files, size);
}

int log_batch_commit(struct log_batch *batch)
{
    int status = batch->status == STATUS_OK ? write_batch(batch) : batch->status;
    if (status == STATUS_OK) {
        publish(batch->files);
    } else {
        log_unstage(batch->files);
    }
    return status;
}

int log_write(const struct log *log, const struct log_write *write)
{
    struct log_batch batch;
    int status = log_batch_begin(&batch, log->files);
    if (status != STATUS_OK) {
        return status;
    }
    (void)log_batch_add(&batch, log, write);
    return log_batch_commit(&batch);
}
