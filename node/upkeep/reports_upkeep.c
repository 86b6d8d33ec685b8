#include "node/upkeep/reports_upkeep.h"

#include "base/steady_clock.h"
#include "journal/model/night.h"
#include "journal/scan.h"
#include "node/service/read.h"

/* The pause after a start lets the node catch up and check its views first. */
enum { START_PAUSE_MS = 10 * MS_IN_S, IDLE_PAUSE_MS = MS_IN_MINUTE };

static void step(struct pool_job *job, const struct journal_reader *reader)
{
    struct reports_upkeep *upkeep = (struct reports_upkeep *)job;
    const uint64_t began_ms = steady_clock_ms();
    upkeep->zone_minutes = night_zone_minutes(reader);
    upkeep->has_zone = reader->views->status == STATUS_OK;
    if (!upkeep->may_fill || !upkeep->has_zone || !scan_has_checked_all(reader->journal)) {
        upkeep->pause_ms = START_PAUSE_MS;
    } else if (rounds_step(
                   &upkeep->rounds, reader, night_is_at(reader->now_ms, upkeep->zone_minutes))) {
        upkeep->pause_ms = rounds_pause_ms(&upkeep->rounds, steady_clock_ms() - began_ms + 1);
    } else {
        upkeep->pause_ms = upkeep->rounds.is_first_done ? IDLE_PAUSE_MS : START_PAUSE_MS;
    }
}

static void run(struct pool_job *job)
{
    const struct reports_upkeep *upkeep = (const struct reports_upkeep *)job;
    read_for_node(upkeep->service, upkeep->clock_ms, step, job);
}

static void done(struct pool_job *job)
{
    struct reports_upkeep *upkeep = (struct reports_upkeep *)job;
    struct service *service = upkeep->service;
    service->has_zone = upkeep->has_zone;
    service->zone_minutes = upkeep->zone_minutes;
    if (upkeep->rounds.failed_school != 0) {
        failures_suspect_tables(service, upkeep->rounds.failed_school);
        upkeep->rounds.failed_school = 0;
    }
    upkeep->works = false;
    upkeep->may_fill = !service->is_read_only;
    upkeep->next_ms = uv_now(service->loop) + upkeep->pause_ms;
}

void reports_upkeep_poll(struct reports_upkeep *upkeep, struct service *service)
{
    if (upkeep->works || uv_now(service->loop) < upkeep->next_ms ||
        read_check_views(service, NULL) != STATUS_OK) {
        return;
    }
    upkeep->works = true;
    upkeep->service = service;
    upkeep->clock_ms = group_status(service->group).clock_ms;
    upkeep->rounds.disk_budget = service->config->reports_disk;
    upkeep->job = (struct pool_job){
        .run = run, .done = done, .kind = "the upkeep of report tables", .caller = &pool_reports};
    pool_give(service->pool, &upkeep->job);
}
