/* What a frame of the write-ahead file says: one change for each group that has changed, each
 * followed by its records, as in storage/record.h. Integers are little-endian:
 *
 *     offset  size  field
 *          0     4  group
 *          4     4  number of records
 *          8     8  truncate_from: remove this index and all above it. 0: none
 *         16     8  first_index: the first record has it, and the others follow without a gap
 *         24     8  committed
 *         32     8  membership_index
 *         40     8  last_stamp_ms
 *         48     8  write_term
 *         56     …  records
 *
 * The last four are the bounds after the change (storage/log_lmdb.c). */
#include "base/directory.h"
#include "base/integer.h"
#include "storage/disk/damage.h"
#include "storage/log_private.h"

#include <inttypes.h>
#include <stdlib.h>

enum {
    AT_GROUP = 0,
    AT_RECORDS = 4,
    AT_TRUNCATE = 8,
    AT_FIRST = 16,
    AT_COMMITTED = 24,
    AT_MEMBERSHIP = 32,
    AT_STAMP = 40,
    AT_WRITE_TERM = 48,
    HEAD_SIZE = 56,
    /* The offset of the payload's length in a record. */
    AT_LENGTH = 4,
};

/* ---- writing ---- */

static bool has_changed(const struct log_group *group)
{
    const struct log_bounds *a = &group->flushed.bounds;
    const struct log_bounds *b = &group->staged.bounds;
    return group->changed_from <= a->last_index || a->last_index != b->last_index ||
        a->committed != b->committed || a->membership_index != b->membership_index ||
        a->last_stamp_ms != b->last_stamp_ms || a->write_term != b->write_term;
}

size_t log_frame_size(const struct log_files *files)
{
    size_t size = 0;
    for (size_t i = 0; i < files->group_count; i++) {
        const struct log_group *group = files->groups[i];
        if (!has_changed(group)) {
            continue;
        }
        size += HEAD_SIZE;
        for (uint64_t at = group->changed_from; at <= group->staged.bounds.last_index; at++) {
            size += log_item_at(&group->staged, at)->size;
        }
    }
    return size;
}

static void put_change(struct write_ahead *ahead, const struct log_group *group)
{
    const struct log_bounds *bounds = &group->staged.bounds;
    uint64_t from = group->changed_from;
    uint8_t head[HEAD_SIZE];
    put_u32_le(head + AT_GROUP, group->log.group);
    put_u32_le(head + AT_RECORDS, (uint32_t)(bounds->last_index + 1 - from));
    put_u64_le(head + AT_TRUNCATE, from <= group->flushed.bounds.last_index ? from : 0);
    put_u64_le(head + AT_FIRST, from);
    put_u64_le(head + AT_COMMITTED, bounds->committed);
    put_u64_le(head + AT_MEMBERSHIP, bounds->membership_index);
    put_u64_le(head + AT_STAMP, (uint64_t)bounds->last_stamp_ms);
    put_u64_le(head + AT_WRITE_TERM, bounds->write_term);
    write_ahead_put(ahead, head, sizeof head);
    for (uint64_t at = from; at <= bounds->last_index; at++) {
        const struct log_item *item = log_item_at(&group->staged, at);
        write_ahead_put(ahead, item->data, item->size);
    }
}

int log_frame_write(struct log_files *files, size_t size)
{
    write_ahead_begin(&files->ahead, size);
    for (size_t i = 0; i < files->group_count; i++) {
        if (has_changed(files->groups[i])) {
            put_change(&files->ahead, files->groups[i]);
        }
    }
    return write_ahead_end(&files->ahead);
}

/* ---- groups ---- */

static void report_loaded(const struct log_files *files, const struct log_group *group)
{
    const struct log_bounds *bounds = &group->flushed.bounds;
    const struct log_found found = {.group = group->log.group,
        .first = 1,
        .last = bounds->last_index,
        .committed = bounds->committed};
    if (files->found != NULL) {
        files->found(files->found_arg, &found);
    }
}

int log_group_get(struct log_files *files, uint32_t number, bool may_create,
    struct log_group **group, struct error *err)
{
    for (size_t i = 0; i < files->group_count; i++) {
        if (files->groups[i]->log.group == number) {
            *group = files->groups[i];
            return STATUS_OK;
        }
    }
    struct log_group *loaded =
        files->group_count < LOG_GROUPS_MAX ? calloc(1, sizeof *loaded) : NULL;
    if (loaded == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "cannot open log %" PRIu32 ": %s", number,
            status_text(STATUS_NO_MEMORY));
    }
    loaded->log = (struct log){.files = files, .group = number, .state = loaded};
    int status = log_load(loaded, err);
    loaded->is_new = status == STATUS_NOT_FOUND && may_create;
    if (status != STATUS_OK && !loaded->is_new) {
        free(loaded);
        return status;
    }
    files->groups[files->group_count++] = loaded;
    report_loaded(files, loaded);
    *group = loaded;
    return STATUS_OK;
}

/* ---- recovery ---- */

/* Decodes the records behind the head of a change. Returns their size. 0: they are not whole. */
static size_t decode_records(
    struct bytes bytes, uint32_t group, uint64_t first, struct record *records, size_t count)
{
    size_t used = 0;
    for (size_t i = 0; i < count; i++) {
        size_t left = bytes.size - used;
        if (left < RECORD_HEADER_SIZE) {
            return 0;
        }
        size_t payload = get_u32_le(bytes.data + used + AT_LENGTH);
        if (payload > left - RECORD_HEADER_SIZE ||
            record_decode(bytes_of(bytes.data + used, RECORD_HEADER_SIZE + payload), group,
                first + i, &records[i]) != STATUS_OK) {
            return 0;
        }
        used += RECORD_HEADER_SIZE + payload;
    }
    return used;
}

/* Sets err for an unreadable frame. For damage, it names the index after which the damage is. */
static int refuse_frame(const struct log_files *files, int status, struct error *err)
{
    const struct log_group *group = files->group_count > 0 ? files->groups[0] : NULL;
    switch (status) {
    case STATUS_CORRUPT:
        return error_set(err, status,
            "log %" PRIu32 " is damaged after index %" PRIu64
            ": its write-ahead file does not verify. %s",
            group != NULL ? group->log.group : 0,
            group != NULL ? group->flushed.bounds.last_index : 0, DAMAGED_LOG_ADVICE);
    case STATUS_UNIMPLEMENTED:
        return error_set(err, status,
            "the write-ahead file of the log was written by a newer zhurnald: install that");
    default:
        return error_set(
            err, status, "cannot read the write-ahead file of the log: %s", status_text(status));
    }
}

/* Decodes the change at the start of *bytes and moves *bytes behind it. The caller frees
 * write->records. */
static int decode_change(struct bytes *bytes, uint32_t *group, struct log_write *write)
{
    const uint8_t *at = bytes->data;
    size_t count = bytes->size >= HEAD_SIZE ? get_u32_le(at + AT_RECORDS) : 0;
    if (bytes->size < HEAD_SIZE || count > bytes->size / RECORD_HEADER_SIZE) {
        return STATUS_CORRUPT;
    }
    struct record *records = calloc(count > 0 ? count : 1, sizeof *records);
    if (records == NULL) {
        return STATUS_NO_MEMORY;
    }
    *group = get_u32_le(at + AT_GROUP);
    *write = (struct log_write){.truncate_from = get_u64_le(at + AT_TRUNCATE),
        .records = records,
        .count = count,
        .committed = get_u64_le(at + AT_COMMITTED),
        .membership_index = get_u64_le(at + AT_MEMBERSHIP),
        .last_stamp_ms = (int64_t)get_u64_le(at + AT_STAMP),
        .write_term = get_u64_le(at + AT_WRITE_TERM)};
    struct bytes rest = bytes_of(at + HEAD_SIZE, bytes->size - HEAD_SIZE);
    size_t used = decode_records(rest, *group, get_u64_le(at + AT_FIRST), records, count);
    *bytes = bytes_of(rest.data + used, rest.size - used);
    return count > 0 && used == 0 ? STATUS_CORRUPT : STATUS_OK;
}

static int stage_change(
    struct log_files *files, uint32_t number, const struct log_write *write, struct error *err)
{
    struct log_group *group = NULL;
    int status = log_group_get(files, number, false, &group, err);
    if (status != STATUS_OK && status != STATUS_NOT_FOUND) {
        return status;
    }
    if (group == NULL || !log_fits(group, write)) {
        return refuse_frame(files, STATUS_CORRUPT, err);
    }
    files->waiting += log_room(write);
    status = log_stage(group, write);
    return status == STATUS_OK ? STATUS_OK : refuse_frame(files, status, err);
}

static void report_change(
    const struct log_files *files, uint64_t frame, uint32_t group, const struct log_write *write)
{
    uint64_t first = write->count > 0 ? write->records[0].index : 1;
    const struct log_found found = {.group = group,
        .frame = frame,
        .truncate_from = write->truncate_from,
        .first = first,
        .last = first + write->count - 1,
        .committed = write->committed};
    if (files->found != NULL) {
        files->found(files->found_arg, &found);
    }
}

static int stage_frame(
    struct log_files *files, uint64_t number, struct bytes bytes, struct error *err)
{
    int status = STATUS_OK;
    while (status == STATUS_OK && bytes.size > 0) {
        uint32_t group = 0;
        struct log_write write = {0};
        status = decode_change(&bytes, &group, &write);
        if (status == STATUS_OK) {
            report_change(files, number, group, &write);
        }
        status = status == STATUS_OK ? stage_change(files, group, &write, err)
                                     : refuse_frame(files, status, err);
        free((void *)write.records);
    }
    return status;
}

static int read_frames(struct log_files *files, struct error *err)
{
    for (;;) {
        uint8_t *data;
        struct bytes bytes;
        uint64_t number = files->ahead.next;
        int status = write_ahead_read(&files->ahead, &data, &bytes);
        if (status == STATUS_NOT_FOUND) {
            return STATUS_OK;
        }
        status = status == STATUS_OK ? stage_frame(files, number, bytes, err)
                                     : refuse_frame(files, status, err);
        free(data);
        if (status != STATUS_OK) {
            return status;
        }
        log_publish(files);
    }
}

static int open_ahead(struct log_files *files, struct error *err)
{
    if (files->ahead_io != NULL) {
        return write_ahead_open_io(&files->ahead, files->ahead_io, files->ahead_size);
    }
    char path[DIRECTORY_PATH_SIZE];
    log_file_path(files, "ahead", path);
    int status = write_ahead_open(&files->ahead, path, files->ahead_size, files->no_flush);
    switch (status) {
    case STATUS_OK:
        return STATUS_OK;
    case STATUS_NOT_FOUND:
        return error_set(err, STATUS_CORRUPT,
            "%s is missing. It has the newest entries of this node. %s", path, DAMAGED_LOG_ADVICE);
    case STATUS_CORRUPT:
        return error_set(err, status, "%s is damaged: it does not have its full size. %s", path,
            DAMAGED_LOG_ADVICE);
    case STATUS_DENIED:
        return error_set(err, STATUS_IO,
            "cannot open %s: Permission denied. Give it to the user who runs the node, with chown, "
            "and let that user read and write it",
            path);
    default:
        return error_set(err, status, "cannot open %s: %s", path, status_text(status));
    }
}

int log_recover(struct log_files *files, uint32_t group, struct error *err)
{
    struct txn txn;
    txn_begin_read(&txn, &files->log_env);
    files->filled = 0;
    unsigned copies = 0;
    bool found = log_find_next(&txn, files, &files->filled, &copies);
    txn_abort(&txn);
    if (txn.status == STATUS_UNIMPLEMENTED) {
        return refuse_frame(files, txn.status, err);
    }
    if (txn.status != STATUS_OK) {
        return error_set(err, txn.status,
            "the log does not say where its write-ahead file begins: %s. %s",
            status_text(txn.status), DAMAGED_LOG_ADVICE);
    }
    /* The group is loaded first, so that a message about damage can name the index. */
    struct log_group *first;
    int status = log_group_get(files, group, false, &first, err);
    if (status != STATUS_OK && status != STATUS_NOT_FOUND) {
        return status;
    }
    status = found ? open_ahead(files, err) : STATUS_OK;
    if (status != STATUS_OK || !found) {
        return status;
    }
    files->ahead.next = files->filled;
    files->ahead.copies = copies;
    return read_frames(files, err);
}
