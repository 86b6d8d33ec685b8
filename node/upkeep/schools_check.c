#include "node/upkeep/schools_check.h"

#include "base/steady_clock.h"
#include "journal/facts/protection.h"
#include "journal/reads/overdue_notifications.h"
#include "journal/rules/deadlines.h"
#include "journal/scan.h"
#include "node/service/read.h"
#include "proto/short_names.h"
#include "storage/crash_note.h"

enum {
    PAUSE_MS = 1000,
    PAUSE_MAX_MS = 30000,
    REST_PER_WORK = 100,
    /* A notification is reported after being overdue for this long. So after a start or a jump of
     * the clocks, the portals have time to send it. */
    CONFIRM_MS = 5000,
};

struct checked_school {
    Zhurnal__V1__SchoolStatus status; /* Must be the first member. */
    uint64_t settled_index;
    uint64_t overdue_since_ms; /* Since when a notification is overdue (steady clock). 0: none. */
};

static struct checked_school as_before(const struct schools_check *check, uint64_t id)
{
    const Zhurnal__V1__SchoolsStatus *shown = &check->both[check->shown].status;
    struct checked_school school = {.status = ZHURNAL__V1__SCHOOL_STATUS__INIT};
    for (size_t i = 0; i < shown->n_schools; i++) {
        if (shown->schools[i]->school == id) {
            return *(const struct checked_school *)shown->schools[i];
        }
    }
    school.status.school = id;
    return school;
}

static void read_school(struct source *source, struct checked_school *school)
{
    const uint64_t now_ms = steady_clock_ms();
    const int64_t due_ms = overdue_notifications_find(source, &school->settled_index);
    if (due_ms == 0 || school->overdue_since_ms == 0) {
        school->overdue_since_ms = due_ms != 0 ? now_ms : 0;
    }
    school->status.overdue_ms = now_ms - school->overdue_since_ms >= CONFIRM_MS ? due_ms : 0;
    school->status.has_protection =
        protection_holds(&source->facts, deadlines_day_at(&source->facts, source->reader->now_ms));
}

/* Adds nothing if no school was ever registered under this id. False: out of memory. */
static bool add_school(struct schools_check *check, struct source *source, size_t *room)
{
    struct checked_schools *next = &check->both[!check->shown];
    Zhurnal__V1__SchoolsStatus *all = &next->status;
    if (facts_newest(&source->facts, ROW_SCHOOL, 0, KIND(SCHOOL_REGISTERED)) == NULL) {
        return true;
    }
    struct checked_school *school = arena_alloc(&next->arena, sizeof *school);
    all->schools = arena_grow(
        &next->arena, all->schools, all->n_schools, sizeof(Zhurnal__V1__SchoolStatus *), room);
    if (school == NULL || all->schools == NULL) {
        return false;
    }
    *school = as_before(check, source->facts.school);
    read_school(source, school);
    all->schools[all->n_schools++] = &school->status;
    return true;
}

static void read_schools(struct pool_job *job, const struct journal_reader *reader)
{
    struct schools_check *check = (struct schools_check *)job;
    struct arena arena;
    size_t room = 0;
    bool ok = true;
    arena_init(&arena, READING_ARENA_LIMIT);
    for (uint64_t id = 0; ok && journal_next_school(reader->views, reader->journal, &id);) {
        struct source source;
        struct crash_work work;
        if (crash_note_begin(&work, job->kind, id, NULL) == STATUS_OK) {
            source_init(&source, reader, id, 0, &arena);
            ok = add_school(check, &source, &room) && source_status(&source) == STATUS_OK;
        }
        crash_note_end(&work);
        arena_reset(&arena);
    }
    check->is_whole = ok && reader->views->status == STATUS_OK;
}

static void run(struct pool_job *job)
{
    struct schools_check *check = (struct schools_check *)job;
    const uint64_t began_ms = steady_clock_ms();
    read_for_node(check->service, check->clock_ms, read_schools, job);
    check->took_ms = steady_clock_ms() - began_ms;
}

static void done(struct pool_job *job)
{
    struct schools_check *check = (struct schools_check *)job;
    const uint64_t pause_ms = PAUSE_MS + check->took_ms * REST_PER_WORK;
    check->shown = check->is_whole ? !check->shown : check->shown;
    check->service->schools = check->is_whole ? &check->both[check->shown].status : NULL;
    check->works = false;
    check->next_ms =
        uv_now(check->service->loop) + (pause_ms < PAUSE_MAX_MS ? pause_ms : PAUSE_MAX_MS);
}

void schools_check_poll(struct schools_check *check, struct service *service)
{
    if (check->works || uv_now(service->loop) < check->next_ms ||
        read_check_views(service, NULL) != STATUS_OK ||
        !scan_has_checked_all(&service->store->journal)) {
        return;
    }
    const struct group_status status = group_status(service->group);
    struct checked_schools *next = &check->both[!check->shown];
    arena_reset(&next->arena);
    arena_init(&next->arena, READING_ARENA_LIMIT);
    zhurnal__v1__schools_status__init(&next->status);
    next->status.index = status.applied.index;
    check->works = true;
    check->service = service;
    check->clock_ms = status.clock_ms;
    check->job = (struct pool_job){
        .run = run, .done = done, .kind = "the check of schools", .caller = check};
    pool_give(service->pool, &check->job);
}

void schools_check_deinit(struct schools_check *check)
{
    arena_reset(&check->both[0].arena);
    arena_reset(&check->both[1].arena);
}
