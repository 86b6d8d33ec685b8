/* The newest part of the logs in memory. The writer stages a change, writes it to a file, and then
 * publishes it to readers. */
#include "base/numbers.h"
#include "storage/log_private.h"

#include <assert.h>
#include <string.h>

/* Records that fit into a tail. They usually move to LMDB before it is full and must be copied. */
enum { TAIL_ROOM = 4096 };

const struct log_item *log_item_at(const struct log_view *view, uint64_t index)
{
    assert(index >= view->first && index <= view->bounds.last_index);
    return view->tail->items[index - view->first];
}

static size_t count_of(const struct log_view *view)
{
    return (size_t)(view->bounds.last_index + 1 - view->first);
}

static uint64_t last_after(const struct log_view *view, const struct log_write *write)
{
    uint64_t last = view->bounds.last_index;
    uint64_t from = write->truncate_from;
    return (from > 0 && from <= last ? from - 1 : last) + write->count;
}

bool log_fits(const struct log_group *group, const struct log_write *write)
{
    const struct log_bounds *bounds = &group->staged.bounds;
    if (write->truncate_from > 0 && write->truncate_from <= bounds->committed) {
        return false;
    }
    uint64_t last = last_after(&group->staged, write);
    uint64_t committed = max_u64(write->committed, bounds->committed);
    uint64_t term = write->truncate_from > 0 ? 0 : bounds->last_term;
    for (size_t i = 0; i < write->count; i++) {
        const struct record *record = &write->records[i];
        if (record->index != last - write->count + i + 1 || record->term < term) {
            return false;
        }
        term = record->term;
    }
    return committed <= last &&
        max_u64(write->membership_index, bounds->membership_index) <= committed;
}

/* ---- staging ---- */

static int find_term(const struct log_group *group, uint64_t index, uint64_t *term)
{
    struct log_reader reader = {.log = &group->log, .view = group->staged};
    txn_begin_read(&reader.txn, &group->log.files->log_env);
    *term = log_term(&reader, index);
    txn_abort(&reader.txn);
    return reader.txn.status;
}

/* Removes the records from index `from` on. If readers share them in memory, it works on a copy. */
static int truncate(struct log_group *group, uint64_t from)
{
    struct log_view *view = &group->staged;
    uint64_t term;
    int status = find_term(group, from - 1, &term);
    if (status != STATUS_OK) {
        return status;
    }
    size_t kept = from > view->first ? (size_t)(from - view->first) : 0;
    bool shared = view->tail == group->flushed.tail && from <= group->flushed.bounds.last_index;
    if (view->tail != NULL && shared) {
        struct log_tail *copy = log_tail_copy(view->tail, kept, TAIL_ROOM);
        if (copy == NULL) {
            return STATUS_NO_MEMORY;
        }
        log_tail_unref(view->tail);
        view->tail = copy;
    } else if (view->tail != NULL) {
        log_tail_cut(view->tail, kept);
    }
    view->first = from < view->first ? from : view->first;
    view->bounds.last_index = from - 1;
    view->bounds.last_term = term;
    group->changed_from = from < group->changed_from ? from : group->changed_from;
    return STATUS_OK;
}

static int make_room(struct log_view *view, size_t count)
{
    size_t present = count_of(view);
    if (view->tail != NULL && present + count <= view->tail->room) {
        return STATUS_OK;
    }
    struct log_tail *copy = log_tail_copy(view->tail, present, count + present + TAIL_ROOM);
    if (copy == NULL) {
        return STATUS_NO_MEMORY;
    }
    log_tail_unref(view->tail);
    view->tail = copy;
    return STATUS_OK;
}

static int append(struct log_group *group, const struct record *record)
{
    struct log_view *view = &group->staged;
    struct bytes payload = record->payload;
    struct log_item *item = log_tail_push(view->tail, RECORD_HEADER_SIZE + payload.size);
    if (item == NULL) {
        return STATUS_NO_MEMORY;
    }
    record_encode_header(record, group->log.group, item->data);
    if (payload.size > 0) {
        memcpy(item->data + RECORD_HEADER_SIZE, payload.data, payload.size);
    }
    view->bounds.last_index = record->index;
    view->bounds.last_term = record->term;
    return STATUS_OK;
}

int log_stage(struct log_group *group, const struct log_write *write)
{
    assert(log_fits(group, write));

    struct log_bounds *bounds = &group->staged.bounds;
    int status = STATUS_OK;
    if (write->truncate_from > 0 && write->truncate_from <= bounds->last_index) {
        status = truncate(group, write->truncate_from);
    }
    if (status == STATUS_OK && write->count > 0) {
        status = make_room(&group->staged, write->count);
    }
    for (size_t i = 0; i < write->count && status == STATUS_OK; i++) {
        assert(write->records[i].term >= bounds->last_term);
        status = append(group, &write->records[i]);
    }
    if (status != STATUS_OK) {
        return status;
    }
    bounds->committed = max_u64(bounds->committed, write->committed);
    bounds->membership_index = max_u64(bounds->membership_index, write->membership_index);
    bounds->write_term = max_u64(bounds->write_term, write->write_term);
    if (write->last_stamp_ms > bounds->last_stamp_ms) {
        bounds->last_stamp_ms = write->last_stamp_ms;
    }
    return STATUS_OK;
}

/* ---- publishing ---- */

void log_unstage(struct log_files *files)
{
    for (size_t i = 0; i < files->group_count; i++) {
        struct log_group *group = files->groups[i];
        log_tail_ref(group->flushed.tail);
        log_tail_unref(group->staged.tail);
        group->staged = group->flushed;
        group->changed_from = group->staged.bounds.last_index + 1;
        if (group->staged.tail != NULL) {
            log_tail_cut(group->staged.tail, count_of(&group->staged));
        }
    }
}

void log_publish(struct log_files *files)
{
    for (size_t i = 0; i < files->group_count; i++) {
        struct log_group *group = files->groups[i];
        log_tail_ref(group->staged.tail);
        log_tail_unref(group->flushed.tail);
        group->flushed = group->staged;
        group->changed_from = group->staged.bounds.last_index + 1;
    }
}
