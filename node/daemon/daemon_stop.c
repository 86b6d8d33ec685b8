/* The orderly stop, in stages. Each stage waits for the one before, but only for a limited time. A
 * start that has failed is cleaned up in the same way: parts that do not exist are skipped. */
#include "base/links.h"
#include "base/systemd.h"
#include "node/daemon/daemon_private.h"

#include <assert.h>
#include <signal.h>
#include <unistd.h>

static void on_server_stopped(void *arg);
static void on_peers_stopped(void *arg);
static void on_writer_closed(void *arg);
static void on_applier_closed(void *arg);
static void on_patient_applier_closed(void *arg);

static void enter(struct daemon *d, enum daemon_stage stage, uint64_t most_ms)
{
    assert(stage > d->stage);
    d->stage = stage;
    d->stage_end_ms = uv_now(&d->loop) + most_ms;
}

static void close_calls(struct daemon *d)
{
    enter(d, DAEMON_CLOSING, 0);
    metrics_http_close(d->scrape);
    d->scrape = NULL;
    service_log_stop(&d->service);
    service_watch_stop(&d->service);
    if (d->server != NULL) {
        rpc_server_stop(d->server, DAEMON_GRACE_MS, on_server_stopped, d);
    } else {
        on_server_stopped(d);
    }
}

static void on_server_stopped(void *arg)
{
    struct daemon *d = arg;
    struct peers *peers = d->peers;
    d->peers = NULL;
    d->service.peers = NULL;
    if (peers != NULL) {
        peers_stop(peers, on_peers_stopped, d);
    } else {
        on_peers_stopped(d);
    }
}

static void on_peers_stopped(void *arg)
{
    struct daemon *d = arg;
    if (d->group != NULL) {
        group_note_commit(d->group);
    }
    readers_stop(d->service.readers);
    enter(d, DAEMON_DRAINING, DAEMON_DRAIN_MS);
}

/* The group must do nothing from now on, because the writer ends. */
static void end_threads(struct daemon *d)
{
    enter(d, DAEMON_ENDING, 0);
    (void)uv_prepare_stop(&d->turn);
    (void)uv_timer_stop(&d->timer);
    if (d->writer != NULL) {
        writer_stop(d->writer, on_writer_closed, d);
    } else {
        on_writer_closed(d);
    }
}

static void on_writer_closed(void *arg)
{
    struct daemon *d = arg;
    if (d->applier != NULL) {
        applier_stop(d->applier, on_applier_closed, d);
    } else {
        on_applier_closed(d);
    }
}

static void on_applier_closed(void *arg)
{
    struct daemon *d = arg;
    if (d->patient_applier != NULL) {
        applier_stop(d->patient_applier, on_patient_applier_closed, d);
    } else {
        on_patient_applier_closed(d);
    }
}

static void on_patient_applier_closed(void *arg)
{
    struct daemon *d = arg;
    enter(d, DAEMON_ENDED, 0);
    group_destroy(d->group);
    d->group = NULL;
    while (append_go_on(&d->service)) {
    }
    files_destroy(d->service.files);
    readers_destroy(d->service.readers);
    rpc_server_destroy(d->server);
    health_service_destroy(d->health);
    uv_handle_t *const handles[] = {(uv_handle_t *)&d->turn, (uv_handle_t *)&d->timer,
        (uv_handle_t *)&d->stop_timer, (uv_handle_t *)&d->terminate, (uv_handle_t *)&d->interrupt,
        (uv_handle_t *)&d->hangup, (uv_handle_t *)&d->memory.timer,
        (uv_handle_t *)&d->backups.timer};
    for (size_t i = 0; i < sizeof handles / sizeof *handles; i++) {
        uv_close(handles[i], NULL);
    }
}

/* The streams of other nodes never end by themselves, so they are closed here. */
static void part(struct daemon *d)
{
    bool done = d->service.forwards == 0 && d->service.writes.waiting == 0 &&
        (d->group == NULL || group_is_quiet(d->group));
    if (d->peers != NULL && !d->parted && done) {
        d->parted = true;
        peers_set_members(d->peers, NULL, 0);
    }
}

/* A school with many years of data is scanned in one piece, and on a slow disk that takes longer
 * than any other read. The same is true of its computed tables of reports, which also have a low
 * priority. The alarm still limits the time of the stop. */
static bool is_scanning_views(const struct daemon *d)
{
    return d->views_check.reads || d->pool.lanes[POOL_REPORTS].active > 0 ||
        !scan_has_checked_all(&d->store.journal);
}

static void on_stop_tick(uv_timer_t *timer)
{
    struct daemon *d = timer->data;
    bool late = uv_now(&d->loop) >= d->stage_end_ms;
    if (d->stage == DAEMON_RETIRING && (late || group_is_quiet(d->group))) {
        close_calls(d);
    } else if (d->stage == DAEMON_CLOSING) {
        part(d);
    } else if (d->stage == DAEMON_DRAINING) {
        bool idle = d->pool.running == 0;
        bool flushed = d->writer == NULL || writer_is_idle(d->writer) || late;
        if (late && !idle && !is_scanning_views(d)) {
            daemon_fatal(d, STATUS_INTERNAL, "a read of the disk did not end in time");
        }
        if (idle && flushed) {
            end_threads(d);
        }
    }
}

/* A signal handler: it may run at any moment and on any thread, so it may only write and exit. */
static void on_too_late(int number)
{
    static const char line[] = "error the node ends and must be started again: a disk did "
                               "not answer in time\n";
    (void)number;
    ssize_t written = write(STDERR_FILENO, line, sizeof line - 1);
    (void)written;
    _exit(DAEMON_FATAL);
}

/* A disk that hangs also stops the loop, for example while it saves a vote or closes a file. Then
 * no stage can end the process, so an alarm does. A full disk does not hang. */
static void limit_the_end(bool slow_links)
{
    const struct sigaction action = {.sa_handler = on_too_late};
    (void)sigaction(SIGALRM, &action, NULL);
    (void)alarm(slow_links ? DAEMON_SLOW_STOP_MAX_S : DAEMON_STOP_MAX_S);
}

void daemon_stop(struct daemon *d)
{
    assert(d->stage == DAEMON_RUNNING);

    limit_the_end(d->config->slow_links);
    systemd_notify("STOPPING=1");
    memory_stop(&d->memory);
    views_flush_stop(&d->views_flush);
    backup_schedule_stop(&d->backups);
    (void)uv_timer_start(&d->stop_timer, on_stop_tick, 0, DAEMON_STOP_TICK_MS);
    uint64_t election_ms = links_timers(d->config->slow_links)->election_ms;
    enter(d, DAEMON_RETIRING, 2 * election_ms + DAEMON_RETIRE_MS);
    if (d->group == NULL) {
        close_calls(d);
        return;
    }
    group_retire(d->group);
    d->woken = true;
}
