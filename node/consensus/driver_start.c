/* Starts the core from what is on disk, and ends it. */
#include "base/links.h"
#include "node/consensus/driver_private.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { LIBRAFT_VERSION = 2201, ADDRESS_SIZE = 32, INSTALL_ELECTIONS = 3 };

static void set_defaults(struct driver_options *options)
{
    const struct links_timers *timers = links_timers(options->slow_links);
    options->election_timeout_ms =
        options->election_timeout_ms > 0 ? options->election_timeout_ms : timers->election_ms;
    options->outbox.flight_bytes =
        options->outbox.flight_bytes > 0 ? options->outbox.flight_bytes : timers->flight_bytes;
    options->heartbeat_ms =
        options->heartbeat_ms > 0 ? options->heartbeat_ms : timers->heartbeat_ms;
    options->inflight_entries =
        options->inflight_entries > 0 ? options->inflight_entries : DRIVER_INFLIGHT_ENTRIES;
    options->snapshot_each =
        options->snapshot_each > 0 ? options->snapshot_each : DRIVER_SNAPSHOT_EACH;
    options->tail_bytes = options->tail_bytes > 0 ? options->tail_bytes : DRIVER_TAIL_BYTES;
}

static int init_core(struct driver *d, struct error *err)
{
    char address[ADDRESS_SIZE];
    snprintf(address, sizeof address, "%016" PRIx64, d->options.node);
    if (raft_version_number() != LIBRAFT_VERSION) {
        return error_set(err, STATUS_INTERNAL, "built with libraft %d, but %d is required",
            raft_version_number(), LIBRAFT_VERSION);
    }
    if (raft_init(&d->raft, NULL, NULL, d->options.node, address) != 0) {
        return error_set(err, STATUS_NO_MEMORY, "consensus does not start: out of memory");
    }
    d->raft.tracer = NULL; /* Otherwise the core formats messages in each step, and drops them. */
    raft_seed(&d->raft, d->options.seed);
    raft_set_election_timeout(&d->raft, d->options.election_timeout_ms);
    raft_set_heartbeat_timeout(&d->raft, d->options.heartbeat_ms);
    /* After this time without an answer the leader tells the follower again to install. A follower
     * that is still installing ignores that. */
    raft_set_install_snapshot_timeout(&d->raft, INSTALL_ELECTIONS * d->options.election_timeout_ms);
    raft_set_pre_vote(&d->raft, true);
    raft_set_max_inflight_entries(&d->raft, d->options.inflight_entries);
    return STATUS_OK;
}

/* The newest part of the log, for the core: terms, kinds, and the payloads of memberships. */
struct loaded {
    struct raft_entry *entries;
    size_t count;
    uint64_t start_index;
};

static void unload(struct loaded *loaded)
{
    for (size_t i = 0; i < loaded->count; i++) {
        raft_free(loaded->entries[i].buf.base);
    }
    free(loaded->entries);
}

static int load_entry(struct driver *d, const struct record *record, struct raft_entry *entry)
{
    *entry = (struct raft_entry){.term = record->term, .type = driver_type_of(record->kind)};
    if (record->kind != RECORD_MEMBERSHIP) {
        return STATUS_OK;
    }
    int status = membership_encode(record->payload, &entry->buf);
    if (status == STATUS_OK && record->index > d->memberships.marked) {
        status = memberships_add(&d->memberships, record->index);
    }
    return status;
}

static int load(struct driver *d, struct log_reader *reader, uint64_t last, struct loaded *loaded,
    struct error *err)
{
    size_t count = (size_t)(last + 1 - loaded->start_index);
    loaded->entries = calloc(count > 0 ? count : 1, sizeof *loaded->entries);
    if (loaded->entries == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "out of memory for the newest part of the log");
    }
    for (size_t i = 0; i < count; i++) {
        struct record record;
        uint64_t index = loaded->start_index + i;
        if (!log_read(reader, index, &record)) {
            int failed = log_reader_status(reader); /* A missing record is damage too. */
            return log_explain(d->log, index, failed != STATUS_OK ? failed : STATUS_CORRUPT, err);
        }
        int status = load_entry(d, &record, &loaded->entries[i]);
        loaded->count = i + 1;
        if (status != STATUS_OK) {
            return log_explain(d->log, index, status, err);
        }
    }
    return STATUS_OK;
}

/* The core does not need old entries. So if one is damaged on disk, loading begins after it. */
static int load_readable(
    struct driver *d, const struct log_bounds *bounds, struct loaded *loaded, struct error *err)
{
    for (;;) {
        struct log_reader reader;
        log_reader_open(&reader, d->log);
        int status = load(d, &reader, bounds->last_index, loaded, err);
        (void)log_reader_close(&reader);
        uint64_t damaged = loaded->start_index + loaded->count;
        if (status != STATUS_CORRUPT || damaged >= bounds->committed) {
            return status;
        }
        unload(loaded);
        *loaded = (struct loaded){.start_index = damaged + 1};
    }
}

static int find_membership(
    struct driver *d, uint64_t index, struct raft_configuration *configuration, struct error *err)
{
    int status = driver_membership_at(d, index, configuration);
    return status == STATUS_OK ? STATUS_OK : log_explain(d->log, index, status, err);
}

/* The core makes a sole voter leader at once, without a new term. After a restart it would lead a
 * second time in the same term, so the term is raised here. */
static int promote_sole_voter(
    struct driver *d, uint64_t last_index, uint64_t *term, uint64_t *vote, struct error *err)
{
    struct raft_configuration newest;
    int status = find_membership(d, memberships_upto(&d->memberships, last_index), &newest, err);
    if (status != STATUS_OK) {
        return status;
    }
    bool sole = driver_is_sole_voter(&newest, d->options.node);
    raft_configuration_close(&newest);
    if (!sole) {
        return STATUS_OK;
    }
    *term += 1;
    *vote = d->options.node;
    status = driver_save_vote(d, *term, *vote);
    return status == STATUS_OK
        ? STATUS_OK
        : error_set(err, status, "term and vote cannot be written: %s", status_text(status));
}

static int start_core(struct driver *d, const struct log_bounds *bounds, uint64_t term,
    uint64_t vote, struct error *err)
{
    struct raft_event event = {.type = RAFT_START};
    struct raft_snapshot_metadata metadata = {0};
    struct loaded loaded = {.start_index = 1};

    d->marker = d->marker_given = bounds->committed;
    d->memberships.marked = bounds->membership_index;
    d->present_is_old = true;
    tail_init(&d->tail, bounds->last_index + 1);
    /* Give libraft no snapshot at index 1: with it, it would never send entries to an empty
     * follower. Without one it finds by itself that index 1 is committed. */
    if (bounds->committed >= 2) {
        metadata.index = bounds->committed;
        metadata.configuration_index = bounds->membership_index;
        uint64_t trailing = d->options.snapshot_each;
        loaded.start_index = metadata.index + 1 > trailing ? metadata.index + 1 - trailing : 1;
    } else {
        d->memberships.marked = 0;
    }
    int status = load_readable(d, bounds, &loaded, err);
    if (status == STATUS_OK) {
        status = promote_sole_voter(d, bounds->last_index, &term, &vote, err);
    }
    if (status == STATUS_OK && metadata.index > 0) {
        metadata.term = loaded.entries[metadata.index - loaded.start_index].term;
        status = find_membership(d, bounds->membership_index, &metadata.configuration, err);
        event.start.metadata = &metadata;
    }
    if (status == STATUS_OK) {
        event.start.term = term;
        event.start.voted_for = vote;
        event.start.start_index = loaded.start_index;
        event.start.entries = loaded.count > 0 ? loaded.entries : NULL;
        event.start.n_entries = (unsigned)loaded.count;

        status = driver_step(d, &event, &(struct driver_input){0});
        if (status != STATUS_OK) {
            error_set(err, status, "%s", status_text(status));
        }
    }
    if (status == STATUS_OK) {
        driver_begin_asking(d, bounds);
    }
    unload(&loaded);
    return status;
}

int driver_create(struct driver **driver, const struct driver_options *options,
    const struct driver_world *world, struct error *err)
{
    assert(options->node > 0 && options->group == world->log->group);

    *driver = NULL;
    struct driver *d = calloc(1, sizeof *d);
    if (d == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "consensus does not start: out of memory");
    }
    d->options = *options;
    d->log = world->log;
    d->hooks = world->hooks;
    d->arg = world->arg;
    d->is_uncertain = world->is_uncertain;
    set_defaults(&d->options);
    tail_init(&d->tail, 1);
    int status = init_core(d, err);
    if (status != STATUS_OK) {
        free(d);
        return status;
    }
    struct log_bounds bounds;
    int flushed = log_flushed(d->log, &bounds);
    if (world->loss != 0) { /* The log may be damaged: it is copied anew. */
        status = driver_begin_resync(d, world, &bounds, err);
    } else if (flushed != STATUS_OK) {
        status = log_explain(d->log, 0, flushed, err);
    } else {
        status = start_core(d, &bounds, world->term, world->vote, err);
    }
    if (status != STATUS_OK) {
        driver_destroy(d);
        return error_wrap(err, status, "consensus does not start");
    }
    *driver = d;
    return STATUS_OK;
}

void driver_destroy(struct driver *d)
{
    if (d == NULL) {
        return;
    }
    while (d->queue_head != NULL) {
        struct driver_write *write = d->queue_head;
        d->queue_head = write->queued;
        driver_free_write(write);
    }
    for (unsigned i = 0; i < d->peer_count; i++) {
        outbox_deinit(&d->peers[i].outbox);
        free(d->peers[i].cold);
    }
    if (d->install.active) {
        raft_configuration_close(&d->install.metadata.configuration);
    }
    zhurnal__peer__v1__membership__free_unpacked(d->present, NULL);
    memberships_reset(&d->memberships, 0);
    tail_deinit(&d->tail);
    raft_close(&d->raft, NULL);
    free(d);
}
