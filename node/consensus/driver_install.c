/* How a follower that is far behind catches up. A snapshot here is nothing but an index, its term
 * and the membership. Every node takes one now and then. A follower that lacks entries before the
 * leader's snapshot is told to install it. It then fetches the missing entries from any peer, in
 * order, compares them with those on its disk, and writes the others. When the last is on disk it
 * reports the snapshot persisted. The core cannot call an installation off; after a restart it
 * begins again from what is on disk. */
#include "node/consensus/driver_private.h"

#include <assert.h>

void driver_begin_install(struct driver *d, const struct raft_update *update)
{
    assert(!d->install.active);

    driver_stop_repairing(d);
    d->install.committed = driver_present_commit(d);
    d->install.active = true;
    d->install.metadata = update->snapshot.metadata;
    d->install.position = d->marker;
    d->install.compared = false;
    d->install.asked = false;
    d->install.writing = false;
    d->install.retry_ms = d->hooks->now_ms(d->arg);
    memberships_drop_unconfirmed(&d->memberships);
    raft_free(update->snapshot.chunk.base);
}

/* ---- after a write ---- */

void driver_take_snapshot(struct driver *d)
{
    if (d->install.active || d->marker < d->raft.trail.snapshot.index + d->options.snapshot_each ||
        d->marker <= d->raft.trail.offset) {
        return;
    }
    struct raft_event event = {.type = RAFT_SNAPSHOT};
    uint64_t membership = memberships_upto(&d->memberships, d->marker);
    event.snapshot.metadata.index = d->marker;
    event.snapshot.metadata.term = driver_term_of(d, d->marker);
    event.snapshot.metadata.configuration_index = membership;
    event.snapshot.trailing = d->options.snapshot_each;
    if (d->failed) {
        return;
    }
    int status = driver_membership_at(d, membership, &event.snapshot.metadata.configuration);
    if (status == STATUS_CORRUPT && driver_repair(d, membership)) {
        return; /* The snapshot is tried again after the next write. */
    }
    if (status != STATUS_OK) {
        driver_fail_log(d, membership, status);
        return;
    }
    driver_step(d, &event, &(struct driver_input){0});
}

static void finish_install(struct driver *d)
{
    struct raft_event event = {.type = RAFT_PERSISTED_SNAPSHOT};
    event.persisted_snapshot.metadata = d->install.metadata;
    event.persisted_snapshot.last = true;
    memberships_reset(&d->memberships, d->install.metadata.configuration_index);
    d->install.active = false;
    d->present_is_old = true;
    driver_step(d, &event, &(struct driver_input){0});
}

void driver_pulled_piece_written(struct driver *d, const struct driver_write *write)
{
    d->install.writing = false;
    d->install.position = write->last;
    d->install.compared = true;
    if (d->install.position == d->install.metadata.index) {
        if (d->loss != 0) {
            driver_finish_resync(d);
        } else {
            finish_install(d);
        }
        return;
    }
    d->hooks->moved(d->arg);
}

/* ---- fetching entries ---- */

/* Returns the first index to fetch. The first request includes one entry that is committed here, to
 * check that the leader's log continues this node's log. */
static uint64_t first_wanted(const struct driver *d)
{
    bool compares = !d->install.compared && d->install.position > 0;
    return compares ? d->install.position : d->install.position + 1;
}

void driver_pursue_install(struct driver *d)
{
    if (!d->install.active || d->install.asked || d->queue_head != NULL ||
        d->hooks->now_ms(d->arg) < d->install.retry_ms) {
        return;
    }
    /* No write is pending, so the log on disk is complete, and entries in memory are not needed. */
    if (d->install.position < d->marker && d->loss == 0) {
        d->install.position = d->marker;
    }
    tail_restart(&d->tail, tail_last(&d->tail) + 1);
    d->install.asked = true;
    d->hooks->pull(d->arg, first_wanted(d), d->install.metadata.index, d->install.metadata.term);
}

uint64_t driver_wants_pull(const struct driver *d)
{
    if (!d->install.active) {
        return d->repair.writing ? 0 : d->repair.next;
    }
    return d->install.asked && !d->install.writing ? first_wanted(d) : 0;
}

void driver_pull_failed(struct driver *d)
{
    driver_stop_repairing(d);
    if (d->install.active) {
        d->install.asked = false;
        d->install.retry_ms = d->hooks->now_ms(d->arg) + d->options.heartbeat_ms;
    }
}

bool driver_is_whole(const struct record *record)
{
    if (record->kind != RECORD_MEMBERSHIP) {
        return record_kind_is_known(record->kind);
    }
    return membership_is_valid(record->payload);
}

static bool pulled_is_sane(struct driver *d, const struct record *records, size_t count)
{
    uint64_t index = first_wanted(d);
    uint64_t term = index > d->install.position ? driver_term_of(d, d->install.position) : 0;
    for (size_t i = 0; i < count; i++, index++) {
        bool sane = records[i].index == index && records[i].term >= term &&
            records[i].term <= d->install.metadata.term && driver_is_whole(&records[i]);
        if (!sane || index > d->install.metadata.index) {
            return false;
        }
        term = records[i].term;
    }
    return index <= d->install.metadata.index || term == d->install.metadata.term;
}

/* Returns how many of the first records are on disk already. Records with the same index and term
 * are equal. They must stay, because an earlier majority may have counted these copies. */
static size_t pulled_known(struct driver *d, const struct record *records, size_t count)
{
    size_t n = 0;
    while (n < count && records[n].index <= tail_last(&d->tail) &&
        driver_term_of(d, records[n].index) == records[n].term) {
        n++;
    }
    return n;
}

static struct driver_write *make_pulled_write(const struct record *records, size_t count)
{
    struct driver_write *write = driver_make_write(count);
    for (size_t i = 0; write != NULL && i < count; i++) {
        struct record *record = &((struct record *)write->change.records)[i];
        *record = records[i];
        write->payloads[i] = payload_create(records[i].payload.data, records[i].payload.size);
        if (write->payloads[i] == NULL) {
            driver_free_write(write);
            return NULL;
        }
        record->payload = payload_bytes(write->payloads[i]);
    }
    return write;
}

/* Sets memberships.marked to the newest committed membership record among the fetched entries. */
static void note_memberships(
    struct driver *d, const struct record *records, size_t count, uint64_t committed)
{
    memberships_mark(&d->memberships, committed);
    for (size_t i = 0; i < count && records[i].index <= committed; i++) {
        if (records[i].kind == RECORD_MEMBERSHIP) {
            d->memberships.marked = records[i].index;
        }
    }
}

int driver_pulled(struct driver *d, const struct record *records, size_t count)
{
    if (driver_wants_pull(d) == 0 || count == 0) {
        return STATUS_OK;
    }
    if (!d->install.active) {
        return driver_take_repaired(d, records, count);
    }
    if (!pulled_is_sane(d, records, count)) {
        return STATUS_MALFORMED;
    }
    size_t known = pulled_known(d, records, count);
    if (!d->failed && known < count && records[known].index <= d->install.committed) {
        driver_fail_forked(d, records[known].index);
    }
    if (d->failed) {
        return STATUS_INTERNAL;
    }
    uint64_t last = records[count - 1].index;
    uint64_t log_last = tail_last(&d->tail);
    struct driver_write *write = make_pulled_write(records + known, count - known);
    if (write == NULL) {
        return STATUS_NO_MEMORY;
    }
    uint64_t committed = driver_pulled_commit(d, last);
    note_memberships(d, records, count, committed);
    write->pulled = true;
    write->first = last - (count - known) + 1;
    write->last = last;
    bool differs = known < count && write->first <= log_last;
    bool beyond = last == d->install.metadata.index && last < log_last;
    if (differs || beyond) {
        write->change.truncate_from = differs ? write->first : last + 1;
        log_last = write->change.truncate_from - 1;
        memberships_truncate(&d->memberships, write->change.truncate_from);
    }
    tail_restart(&d->tail, (last > log_last ? last : log_last) + 1);
    d->install.writing = true;
    if (committed > d->marker_given) {
        write->change.committed = committed;
        write->change.membership_index = d->memberships.marked;
        d->marker_given = committed;
    }
    driver_give_write(d, write);
    return STATUS_OK;
}
