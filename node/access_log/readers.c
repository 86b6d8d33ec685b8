/* Start and stop, and the round of upkeep that follows each backup and comes each hour. */
#include "base/time_units.h"
#include "base/uuid.h"
#include "base/wall_clock.h"
#include "node/access_log/readers_private.h"
#include "node/common/logline.h"
#include "rpc/cluster/health/health.h"

#include <stdio.h>
#include <stdlib.h>

enum { DIRECTORY_BYTES = 4 }; /* The name of the copy has this much of the data directory's id. */

static int name_folders(struct readers *readers)
{
    const struct service *service = readers->service;
    const struct state_identity *own = &service->store->state.identity;
    const char *backups = service->config->backup.directory;
    struct reads_folders *folders = &readers->folders;
    char node[HEX_ID_SIZE];
    char directory[2 * DIRECTORY_BYTES + 1];
    char name[sizeof node + sizeof directory];
    (void)snprintf(readers->self, sizeof readers->self, "node/%s", hex_id(own->node, node));
    (void)snprintf(
        name, sizeof name, "%s-%s", node, hex_encode(own->directory, DIRECTORY_BYTES, directory));
    int status = directory_join(folders->own, service->store->path, DAY_FILES_FOLDER);
    /* A read-only restore must not touch the backups of the cluster. */
    if (status == STATUS_OK && backups[0] != '\0' && !service->is_read_only) {
        status = directory_join(folders->copies, backups, DAY_FILES_FOLDER);
        status =
            status == STATUS_OK ? directory_join(folders->copy, folders->copies, name) : status;
    }
    return status;
}

int readers_create(struct service *service, struct rpc_server *server, struct error *err)
{
    struct readers *readers = calloc(1, sizeof *readers);
    if (readers == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "out of memory for the access log");
    }
    readers->service = service;
    readers->started_ms = wall_clock_ms();
    readers->seen.seed = random_id();
    service->readers = readers;
    if (name_folders(readers) != STATUS_OK) {
        return error_set(
            err, STATUS_TOO_LARGE, "the path of the data or of the backups is too long");
    }
    return rpc_server_register(server, &readers_list_method, 1, service) == STATUS_OK &&
            rpc_server_register(server, &readers_scan_method, 1, service) == STATUS_OK
        ? STATUS_OK
        : error_set(err, STATUS_NO_MEMORY, "out of memory for the server");
}

/* ---- upkeep ---- */

static struct readers *readers_of(struct pool_job *job)
{
    return (void *)((char *)job - offsetof(struct readers, keeping.job));
}

static bool goes_on(void *arg)
{
    const struct readers *readers = arg;
    return !readers->stops;
}

static void keep(struct pool_job *job)
{
    struct readers *readers = readers_of(job);
    struct reads_keeping *keeping = &readers->keeping;
    keeping->err = (struct error){0};
    (void)reads_folders_keep(&readers->folders, &keeping->round, &keeping->err);
    const uint32_t lost = reads_folders_find_lost(&readers->folders, &keeping->round);
    if (lost != 0) {
        (void)error_set(&keeping->err, STATUS_CORRUPT,
            HEALTH_LOST_READS ": put back %u from another copy, or accept the loss by creating the "
                              "empty file %s/%u" READS_LOST_SUFFIX,
            lost, readers->folders.own, lost);
    }
}

static void kept(struct pool_job *job)
{
    struct readers *readers = readers_of(job);
    readers->keeping.is_running = false;
    readers->service->read_counts.keep_failure = readers->keeping.err;
    if (readers->keeping.err.status != STATUS_OK) {
        log_warn("the access log needs attention: %s", readers->keeping.err.text);
    }
}

static void begin_keeping(struct flush_waiter *waiter, bool is_stalled)
{
    struct readers *readers = (void *)((char *)waiter - offsetof(struct readers, keeping.waiter));
    struct reads_keeping *keeping = &readers->keeping;
    const int64_t agreed_ms = group_agreed_ms(readers->service->group);
    keeping->lacks_time = agreed_ms == 0;
    if (is_stalled || readers->stops) {
        keeping->is_running = false;
        return;
    }
    /* Make no copy while backups fail: if their disk is unmounted, it would fill another disk. */
    const char *failure = readers->service->backup_failure;
    const bool has_backups = keeping->backup_ms != 0 && (failure == NULL || failure[0] == '\0');
    const int64_t trusted_ms = group_trusted_for_old_ms(readers->service->group);
    keeping->round = (struct reads_round){
        .today = day_file_day(agreed_ms != 0 ? agreed_ms : readers_now_ms(readers)),
        .trusted_day = trusted_ms != 0 ? day_file_day(trusted_ms) : 0,
        .copies = has_backups,
        .wish = {goes_on, readers}};
    keeping->job = (struct pool_job){.run = keep,
        .done = kept,
        .kind = "the upkeep of the access log",
        .what = "the access log or its copy beside the backups",
        .caller = keeping};
    pool_give(readers->service->pool, &keeping->job);
}

/* A backup that the node saves by itself is a read of all schools too. */
static void note_backup(struct readers *readers)
{
    struct read_line line = {.time_ms = readers_now_ms(readers),
        .call = "SaveBackup",
        .kind = READ_OBJECT_SCHOOL,
        .index = group_status(readers->service->group).applied.index};
    memcpy(line.certificate, readers->self, sizeof line.certificate);
    readers_write(readers, &line);
}

void readers_turn(struct readers *readers)
{
    struct reads_keeping *keeping = &readers->keeping;
    const struct service *service = readers->service;
    if (readers->stops) {
        return;
    }
    if (service->backup_ms != keeping->backup_ms) {
        if (service->backup_ms != 0 &&
            (keeping->backup_ms != 0 || service->backup_ms >= readers->started_ms)) {
            note_backup(readers);
        }
        keeping->backup_ms = service->backup_ms;
        keeping->due_ms = 0;
    }
    readers_turn_writing(readers);
    readers_turn_listings(readers);
    if (!keeping->is_running &&
        (uv_now(service->loop) >= keeping->due_ms ||
            (keeping->lacks_time && group_agreed_ms(service->group) != 0))) {
        keeping->is_running = true;
        keeping->due_ms = uv_now(service->loop) + MS_IN_HOUR;
        keeping->waiter.flushed = begin_keeping;
        readers_await_flush(readers, &keeping->waiter);
    }
}

/* ---- the end ---- */

void readers_stop(struct readers *readers)
{
    if (readers != NULL) {
        readers->stops = true;
        readers_turn_writing(readers);
    }
}

void readers_destroy(struct readers *readers)
{
    if (readers != NULL) {
        assert(!readers->writing.is_running && !readers->keeping.is_running);
        buffer_deinit(&readers->writing.waiting);
        readers_forget(readers);
        readers->service->readers = NULL;
        free(readers);
    }
}
