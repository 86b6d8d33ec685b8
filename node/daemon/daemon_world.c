/* The surroundings of the group (struct group_world): state file, writer, apply, peers and
 * clocks. */
#include "base/steady_clock.h"
#include "base/uuid.h"
#include "base/wall_clock.h"
#include "node/daemon/daemon_private.h"

#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

/* Ends the process, which systemd starts again. */
static _Noreturn void start_again(const char *why)
{
    log_warn("the node exits in order to be restarted: %s", why);
    _exit(DAEMON_FATAL);
}

void daemon_fatal(void *arg, int status, const char *why)
{
    struct daemon *d = arg;
    if (status == STATUS_CORRUPT && d != NULL &&
        store_lose(&d->store, STATE_LOG_LOST | STATE_LOG_DAMAGED)) {
        start_again(why);
    }
    if (status == STATUS_CORRUPT || status == STATUS_UNIMPLEMENTED ||
        status == STATUS_PRECONDITION) {
        log_error("the node ends, and a new start would not help: %s", why);
        _exit(DAEMON_REFUSED);
    }
    log_error("the node ends and must be started again: %s", why);
    _exit(DAEMON_FATAL);
}

/* A fault of the memory may have damaged the views, so they are rebuilt. If this process has itself
 * computed them from the first entry on, that does not help, and the node stays stopped. The logs
 * may then differ: this comparison can come before a leader's first message shows that. */
void daemon_differs(struct daemon *d, uint64_t index)
{
    if (d->store.applied == 0) {
        log_error("most members have computed different results from the log up to index %" PRIu64
                  ", also after the views were rebuilt. This node stays stopped: test the memory "
                  "of this machine, and compare the versions of all nodes. Keep its data: the "
                  "other nodes may have lost entries. See \"The logs contradict each other\" in "
                  "docs/operating/backups.md",
            index);
        _exit(DAEMON_REFUSED);
    }
    journal_distrust(&d->store.journal);
    log_error(
        "most members have computed different results from the log up to index %" PRIu64, index);
    start_again("the next start rebuilds the views from the log");
}

/* The node keeps running even without a repair, because it may never need the record. */
void daemon_log_damaged(void *arg, uint64_t index, int status)
{
    struct daemon *d = arg;
    bool repairs = status == STATUS_CORRUPT && driver_repair(group_driver(d->group), index);
    if (index != d->logged.damaged_index) {
        log_error("the log cannot be read at index %" PRIu64 ", so the disk may be failing: %s",
            index,
            repairs
                ? "the record is copied from another member"
                : "no backup can be made until the record is repaired from an older backup, with "
                  "zhurnalctl backup mend");
        d->logged.damaged_index = index;
    }
}

/* ---- time and random numbers ---- */

static struct clock_reading on_clock(void *arg)
{
    (void)arg;
    return (struct clock_reading){
        .wall_ms = wall_clock_ms(), .boot_ms = (int64_t)steady_clock_boot_ms()};
}

static uint64_t on_now(void *arg)
{
    (void)arg;
    return steady_clock_ms();
}

static int64_t on_wall_clock(void *arg)
{
    (void)arg;
    return wall_clock_ms();
}

static uint64_t on_boot(void *arg)
{
    /* After a crash the data may be older than the boot. The offset keeps its time above 0. */
    const uint64_t decades_us = 1ULL << 50;
    const struct daemon *d = arg;
    return steady_clock_boot_us() + (d->has_crashed ? decades_us : 0);
}

static void on_random(void *arg, void *out, size_t size)
{
    (void)arg;
    random_bytes(out, size);
}

/* ---- the disk ---- */

static int on_save(void *arg, uint64_t term, uint64_t vote)
{
    struct daemon *d = arg;
    uint64_t began_ms = on_now(d);
    int status = state_save(&d->store.state, term, vote);
    daemon_note_flush(d, on_now(d) - began_ms);
    return status;
}

static int on_mark(void *arg, unsigned loss)
{
    struct daemon *d = arg;
    return state_mark(&d->store.state, loss);
}

static int on_end_uncertainty(void *arg)
{
    struct daemon *d = arg;
    log_info("the end of the log is no longer uncertain: this node votes as usual");
    return state_end_uncertainty(&d->store.state);
}

static void on_restart(void *arg, const char *why)
{
    (void)arg;
    start_again(why);
}

static void on_write(void *arg, struct driver_write *write)
{
    struct daemon *d = arg;
    writer_give(d->writer, write);
}

static void on_written(void *arg, struct driver_write *write)
{
    struct daemon *d = arg;
    if (write->repaired_count > 0) {
        log_warn("the damaged record was copied from another member: index=%" PRIu64
                 " upto=%" PRIu64,
            write->repaired->index, write->repaired[write->repaired_count - 1].index);
        d->service.repaired++;
    }
    driver_written(group_driver(d->group), write);
    if (d->peers != NULL && driver_wants_pull(group_driver(d->group)) > 0) {
        peers_pull_on(d->peers);
    }
    d->woken = true;
}

static void on_full(void *arg, int status)
{
    struct daemon *d = arg;
    if (status != STATUS_OK) {
        log_error("the log cannot grow, writes are refused: data=%s reason=\"%s\"", d->store.path,
            status_text(status));
    } else {
        log_info("the log can grow again, writes are accepted");
    }
    group_set_full(d->group, status);
    d->woken = true;
}

static void on_failed(void *arg, int status)
{
    struct daemon *d = arg;
    if (status == STATUS_CORRUPT || status == STATUS_UNIMPLEMENTED) {
        log_fail(&d->store.log, 0, status, daemon_fatal, d);
    }
    daemon_fatal(arg, status, "a write of the log, or its flush, failed");
}

const struct writer_hooks daemon_writer_hooks = {
    .done = on_written, .full = on_full, .failed = on_failed};

/* ---- reads for a peer that is behind what memory holds ---- */

struct cold_read {
    struct pool_job job;
    struct daemon *daemon;
    uint64_t node, first;
    size_t count, bytes_max;
    struct record *records;
    size_t found;
    int status;
};

static void run_cold_read(struct pool_job *job)
{
    struct cold_read *read = (struct cold_read *)job;
    read->status = log_read_from(&read->daemon->store.log, read->first, read->count,
        read->bytes_max, &read->records, &read->found);
}

static void cold_read_done(struct pool_job *job)
{
    struct cold_read *read = (struct cold_read *)job;
    if (read->status == STATUS_CORRUPT) {
        daemon_log_damaged(read->daemon, read->first, read->status);
    } else if (read->status != STATUS_OK) {
        log_fail(&read->daemon->store.log, read->first, read->status, daemon_fatal, read->daemon);
    }
    driver_read_done(group_driver(read->daemon->group), read->node, read->records, read->found);
    read->daemon->woken = true;
    free(read);
}

static void on_read(void *arg, uint64_t node, uint64_t first, size_t count, size_t bytes_max)
{
    struct daemon *d = arg;
    struct cold_read *read = malloc(sizeof *read);
    if (read == NULL) {
        daemon_fatal(d, STATUS_NO_MEMORY, "out of memory");
    }
    *read = (struct cold_read){.job.run = run_cold_read,
        .job.done = cold_read_done,
        .job.kind = "reading the log for a member",
        .daemon = d,
        .node = node,
        .first = first,
        .count = count,
        .bytes_max = bytes_max};
    pool_give(&d->pool, &read->job);
}

/* ---- the peers ---- */

static void on_ready(void *arg, uint64_t node)
{
    struct daemon *d = arg;
    if (d->peers != NULL) {
        peers_ready(d->peers, node);
    }
}

static void on_pull(void *arg, uint64_t from, uint64_t to, uint64_t to_term)
{
    struct daemon *d = arg;
    if (d->peers != NULL) {
        if (to_term > 0) { /* Otherwise the entries are damaged, which was already logged. */
            log_info("this node fetches the entries that it lacks: from=%" PRIu64 " to=%" PRIu64,
                from, to);
        }
        peers_pull(d->peers, from, to, to_term);
    }
}

/* ---- the group ---- */

static void on_wake(void *arg)
{
    struct daemon *d = arg;
    d->woken = true;
}

static void on_apply(void *arg, uint64_t from, uint64_t to, bool patient)
{
    struct daemon *d = arg;
    applier_give(patient ? d->patient_applier : d->applier, from, to);
}

static void on_validate(void *arg, const struct record *records, size_t count)
{
    struct daemon *d = arg;
    applier_give_early(d->applier, records, count);
    d->gave_early = true;
}

static void on_settle(void *arg, bool committed)
{
    struct daemon *d = arg;
    applier_settle(d->applier, committed);
}

/* A node that is stopping begins no flush here, because closing the views flushes them. */
static void on_flush_views(void *arg, bool flushes)
{
    struct daemon *d = arg;
    if (!flushes) {
        views_hurry(&d->store.journal.views);
    } else if (d->stage == DAEMON_RUNNING) {
        views_flush_begin(&d->views_flush, &d->pool, d->group);
    }
}

void daemon_check_views(struct daemon *d)
{
    if (journal_is_damaged(&d->store.journal)) {
        journal_distrust(&d->store.journal);
        daemon_fatal(d, STATUS_VIEWS_DAMAGED,
            "a row of the views is damaged, and the next start rebuilds them from the log");
    }
}

/* Damaged views are rebuilt by the next start. They are not removed here, because reads may still
 * use them. If the log caused the failure, the views are kept. */
void daemon_applied(void *arg, const struct apply_piece *piece, int status)
{
    struct daemon *d = arg;
    daemon_check_views(d);
    if (status != STATUS_OK && status != STATUS_NO_MEMORY && !apply_parks(status) &&
        !piece->log_failed) {
        log_error("the views are damaged, the next start rebuilds them: index=%" PRIu64
                  " reason=\"%s\"",
            piece->upto + 1, status_text(status));
        journal_distrust(&d->store.journal);
    }
    group_applied(d->group, piece, status);
}

const struct driver_hooks daemon_hooks = {
    .now_ms = on_now,
    .wall_clock_ms = on_wall_clock,
    .boot_us = on_boot,
    .save = on_save,
    .mark = on_mark,
    .end_uncertainty = on_end_uncertainty,
    .restart = on_restart,
    .write = on_write,
    .ready = on_ready,
    .read = on_read,
    .pull = on_pull,
    .moved = on_wake,
    .fatal = daemon_fatal,
};

struct group_world daemon_world(struct daemon *d)
{
    return (struct group_world){.hooks = &daemon_hooks,
        .clock = on_clock,
        .random = on_random,
        .wake = on_wake,
        .apply = on_apply,
        .validate = on_validate,
        .settle = on_settle,
        .flush_views = on_flush_views,
        .arg = d};
}
