/* Entries on their way to the disk, and the commit marker that goes with them. */
#include "node/consensus/driver_private.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

/* ---- reading ---- */

void driver_fail_log(struct driver *d, uint64_t index, int status)
{
    struct error err;
    log_explain(d->log, index, status, &err);
    d->failed = true;
    /* After damage, restart: the next start checks whether the node can do without the record.
     * While lost data is being fetched it would not check that, as the log is then copied anew. */
    if (status == STATUS_CORRUPT && d->loss == 0) {
        d->hooks->restart(d->arg, err.text);
    } else {
        d->hooks->fatal(d->arg, status, err.text);
    }
}

static int find_term(const struct driver *d, uint64_t index, uint64_t *term)
{
    const struct tail_entry *entry = tail_find(&d->tail, index);
    if (entry != NULL) {
        *term = entry->term;
        return STATUS_OK;
    }
    struct log_reader reader;
    log_reader_open(&reader, d->log);
    *term = log_term(&reader, index);
    return log_reader_close(&reader);
}

uint64_t driver_term_of(struct driver *d, uint64_t index)
{
    uint64_t term;
    int status = find_term(d, index, &term);
    if (status != STATUS_OK) {
        driver_fail_log(d, index, status);
    }
    return term;
}

uint64_t driver_term_if_read(struct driver *d, uint64_t index)
{
    uint64_t term;
    int status = find_term(d, index, &term);
    if (status == STATUS_CORRUPT) {
        (void)driver_repair(d, index);
    } else if (status != STATUS_OK) {
        driver_fail_log(d, index, status);
    }
    return term;
}

void driver_fail_forked(struct driver *d, uint64_t index)
{
    struct error err;
    error_set(&err, STATUS_PRECONDITION,
        "the leader has another entry at index %" PRIu64 " than is committed here, so the other "
        "nodes have lost acknowledged entries. Keep the data of this node: it may have the only "
        "copy of them. See \"The logs contradict each other\" in docs/operating/backups.md",
        index);
    driver_fail(d, err.status, err.text);
}

bool driver_agrees(struct driver *d, uint64_t index, uint64_t term)
{
    uint64_t own = index > 0 ? driver_term_if_read(d, index) : 0;
    if (own != 0 && own != term) {
        driver_fail_forked(d, index);
    }
    return own == term;
}

enum raft_entry_type driver_type_of(enum record_kind kind)
{
    switch (kind) {
    case RECORD_BARRIER:
        return RAFT_BARRIER;
    case RECORD_MEMBERSHIP:
        return RAFT_CHANGE;
    case RECORD_COMMAND:
    case RECORD_ERASED:
        break;
    }
    return RAFT_COMMAND;
}

/* ---- writing ---- */

struct driver_write *driver_make_write(size_t count)
{
    struct driver_write *write = calloc(1, sizeof *write);
    struct record *records = calloc(count > 0 ? count : 1, sizeof *records);
    struct payload **payloads = calloc(count > 0 ? count : 1, sizeof(struct payload *));
    if (write == NULL || records == NULL || payloads == NULL) {
        free(write);
        free(records);
        free((void *)payloads);
        return NULL;
    }
    write->change.records = records;
    write->change.count = count;
    write->payloads = payloads;
    return write;
}

void driver_free_write(struct driver_write *write)
{
    for (size_t i = 0; i < write->change.count; i++) {
        payload_unref(write->payloads[i]);
    }
    free((void *)write->payloads);
    free((void *)write->change.records);
    free(write->repaired);
    free(write);
}

/* Adds the commit marker to a write, if it has moved. */
static void mark_committed(struct driver *d, struct driver_write *write, uint64_t committed)
{
    if (committed > d->marker_given) {
        write->change.committed = committed;
        write->change.membership_index = memberships_upto(&d->memberships, committed);
        d->marker_given = committed;
    }
    d->marker_due_ms = 0;
}

void driver_give_write(struct driver *d, struct driver_write *write)
{
    if (write->change.count > 0 || write->change.truncate_from > 0 || d->loss != 0) {
        write->change.write_term = d->raft.current_term;
    }
    if (d->queue_tail != NULL) {
        d->queue_tail->queued = write;
    } else {
        d->wrote_ms = d->hooks->now_ms(d->arg);
        d->queue_head = write;
        write->found_disk_idle = true;
    }
    d->queue_tail = write;
    d->hooks->write(d->arg, write);
}

uint64_t driver_pulled_commit(const struct driver *d, uint64_t index)
{
    return d->loss != 0 && d->resync_committed < index ? d->resync_committed : index;
}

uint64_t driver_present_commit(const struct driver *d)
{
    if (d->install.active) {
        return driver_pulled_commit(d, d->install.position);
    }
    uint64_t last = tail_last(&d->tail);
    return d->raft.commit_index < last ? d->raft.commit_index : last;
}

int driver_write_marker(struct driver *d)
{
    struct driver_write *write = driver_make_write(0);
    if (write == NULL) {
        return STATUS_NO_MEMORY;
    }
    write->first = tail_last(&d->tail) + 1;
    write->last = tail_last(&d->tail);
    mark_committed(d, write, driver_present_commit(d));
    driver_give_write(d, write);
    return STATUS_OK;
}

uint64_t driver_flushed_upto(const struct driver *d)
{
    uint64_t upto = tail_last(&d->tail);
    for (const struct driver_write *w = d->queue_head; w != NULL; w = w->queued) {
        if (w->first - 1 < upto) {
            upto = w->first - 1;
        }
    }
    return upto;
}

uint64_t driver_written_top(const struct driver *d, const struct driver_write *write)
{
    uint64_t top = write->last;
    for (const struct driver_write *later = d->queue_head; later != NULL; later = later->queued) {
        bool stores = later->last >= later->first;
        if (stores && later->first <= top) {
            top = later->first - 1;
        }
    }
    return top;
}

/* ---- the update of a step ---- */

static int append_entry(struct driver *d, const struct driver_entry *source, uint64_t term,
    struct driver_write *write, size_t i)
{
    struct payload *payload =
        source != NULL ? payload_ref(source->payload) : payload_create(NULL, 0);
    if (payload == NULL) {
        return STATUS_NO_MEMORY;
    }
    enum record_kind kind = source != NULL ? source->kind : RECORD_BARRIER;
    const struct tail_entry entry = {.term = term, .kind = kind, .payload = payload};
    if (tail_append(&d->tail, &entry) != STATUS_OK) {
        payload_unref(payload);
        return STATUS_NO_MEMORY;
    }
    uint64_t index = tail_last(&d->tail);
    write->payloads[i] = payload_ref(payload);
    ((struct record *)write->change.records)[i] = (struct record){
        .index = index, .term = term, .kind = kind, .payload = payload_bytes(payload)};
    if (kind != RECORD_MEMBERSHIP) {
        return STATUS_OK;
    }
    d->present_is_old = true;
    return memberships_add(&d->memberships, index);
}

int driver_take_entries(
    struct driver *d, const struct raft_update *update, const struct driver_input *input)
{
    uint64_t first = update->entries.index;
    const struct raft_entry *entries = update->entries.batch;
    size_t count = update->entries.n;
    assert(count > 0 && first <= tail_last(&d->tail) + 1 && first > d->marker_given);

    raft_free(entries[0].batch); /* Only the core reads its copies of the payloads. */
    struct driver_write *write = driver_make_write(count);
    if (write == NULL) {
        return STATUS_NO_MEMORY;
    }
    if (first <= tail_last(&d->tail)) {
        write->change.truncate_from = first;
        tail_truncate(&d->tail, first);
        memberships_truncate(&d->memberships, first);
        d->present_is_old = true;
    }
    /* The new entries are either part of input->entries, or an empty entry that libraft made. */
    const struct driver_entry *sources = NULL;
    if (input->count > 0 && entries >= input->entries && entries < input->entries + input->count) {
        sources = input->sources + (entries - input->entries);
    }
    int status = STATUS_OK;
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        status = append_entry(d, sources != NULL ? &sources[i] : NULL, entries[i].term, write, i);
    }
    if (status != STATUS_OK) {
        driver_free_write(write);
        return status;
    }
    write->first = first;
    write->last = first + count - 1;
    mark_committed(d, write, driver_present_commit(d));
    driver_give_write(d, write);
    return STATUS_OK;
}

bool driver_entry_in_memory(const struct driver *d, uint64_t index, struct record *record)
{
    const struct tail_entry *entry = tail_find(&d->tail, index);
    if (entry == NULL) {
        return false;
    }
    *record = (struct record){.index = index,
        .term = entry->term,
        .kind = entry->kind,
        .payload = payload_bytes(entry->payload)};
    return true;
}
