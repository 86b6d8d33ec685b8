#include "cli/audit/backdated.h"

#include "base/array.h"
#include "base/time_units.h"
#include "journal/entry/entry.h"

#include <stdlib.h>

enum { PAYLOAD_BYTES_MAX = 32 << 20 };

static size_t count_of(const struct time_bounds *bounds)
{
    return bounds->all.size / sizeof(struct time_bound);
}

static int by_size(const void *left, const void *right)
{
    const struct time_bound *a = left;
    const struct time_bound *b = right;
    return (a->seen.size > b->seen.size) - (a->seen.size < b->seen.size);
}

static bool is_in_future(const struct backdated *found, struct time_bound bound)
{
    return bound.seen.time - BACKDATED_TOLERANCE_S > found->now_s;
}

int backdated_add_bounds(
    struct backdated *found, struct time_bounds *bounds, const struct evidence *piece)
{
    const struct witness_time *times = (const void *)piece->times.bytes;
    int status = STATUS_OK;
    for (size_t i = 0; i < piece->times.size / sizeof *times && status == STATUS_OK; i++) {
        const struct time_bound bound = {times[i], piece->file};
        found->future = is_in_future(found, bound) ? bound : found->future;
        status = buffer_append(&bounds->all, &bound, sizeof bound);
    }
    if (piece->times.size > 0 && status == STATUS_OK) {
        qsort(bounds->all.bytes, count_of(bounds), sizeof(struct time_bound), by_size);
    }
    return status;
}

static void raise_latest(struct backdated *found, struct time_bound bound)
{
    struct time_bound *latest = &found->latest[bound.seen.is_confirmed];
    *latest = bound.seen.time > latest->seen.time ? bound : *latest;
}

/* Old and restored clusters may run side by side, and a witness may call either. A second restore
 * may also bring back entries that the first one lacked. So a bound from another epoch counts as
 * confirmed only up to the time of the last entry before the recovery. */
void backdated_pass(struct backdated *found, struct time_bound bound)
{
    if (is_in_future(found, bound)) {
        found->future = bound;
        return;
    }
    if (bound.seen.epoch != found->epoch && bound.seen.time > found->recovered_s) {
        struct time_bound uncertain = bound;
        uncertain.seen.is_confirmed = false;
        raise_latest(found, uncertain);
        bound.seen.time = found->recovered_s;
    }
    raise_latest(found, bound);
}

void backdated_pass_size(struct backdated *found, struct time_bounds *bounds, uint64_t size)
{
    const struct time_bound *all = (const void *)bounds->all.bytes;
    while (bounds->passed < count_of(bounds) && all[bounds->passed].seen.size <= size) {
        backdated_pass(found, all[bounds->passed++]);
    }
}

static int add_step(struct backdated *found, struct clock_step step, struct bytes payload)
{
    struct clock_step *grown =
        array_grow(found->steps, found->step_count + 1, sizeof *grown, &found->step_room);
    if (grown == NULL) {
        return STATUS_NO_MEMORY;
    }
    found->steps = grown;
    step.from_s = found->previous_ms / MS_IN_S;
    grown[found->step_count++] = step;
    return payload.size > 0
        ? buffer_append(&grown[found->step_count - 1].payload, payload.data, payload.size)
        : STATUS_OK;
}

int backdated_begin_epoch(struct backdated *found, uint64_t epoch, struct bytes membership)
{
    const struct time_bound confirmed = found->latest[true];
    const bool is_recovery = found->epoch != 0;
    found->epoch = epoch;
    found->recovered_s = found->previous_ms / MS_IN_S;
    found->latest[true] = (struct time_bound){0};
    backdated_pass(found, confirmed);
    return is_recovery ? add_step(found, (struct clock_step){.epoch = epoch}, membership)
                       : STATUS_OK;
}

void backdated_pass_epoch(struct backdated *found, const struct time_bounds *bounds)
{
    const struct time_bound *all = (const void *)bounds->all.bytes;
    for (size_t i = 0; i < count_of(bounds); i++) {
        if (all[i].seen.epoch != 0 && all[i].seen.epoch < found->epoch) {
            backdated_pass(found, all[i]);
        }
    }
}

void backdated_uncertain_after(struct backdated *found, uint64_t index)
{
    for (size_t i = found->count; i > 0 && found->entries[i - 1].index > index; i--) {
        found->entries[i - 1].bound.seen.is_confirmed = false;
    }
}

static int add_entry(struct backdated *found, struct backdated_entry entry, struct bytes payload)
{
    struct backdated_entry *grown =
        array_grow(found->entries, found->count + 1, sizeof *grown, &found->room);
    if (grown == NULL) {
        return STATUS_NO_MEMORY;
    }
    found->entries = grown;
    grown[found->count++] = entry;
    size_t *bytes = &found->payload_bytes[entry.bound.seen.is_confirmed];
    *bytes += payload.size;
    return *bytes <= PAYLOAD_BYTES_MAX
        ? buffer_append(&grown[found->count - 1].payload, payload.data, payload.size)
        : STATUS_OK;
}

static bool is_before(int64_t time_s, struct time_bound bound)
{
    return bound.file != NULL && time_s < bound.seen.time - BACKDATED_TOLERANCE_S;
}

int backdated_take(
    struct backdated *found, const struct record *record, const struct verdict *verdict)
{
    if (verdict->outcome != VERDICT_ACCEPTED) {
        return STATUS_OK;
    }
    const int64_t time_ms = entry_recorded_at(record->payload);
    const int64_t time_s = time_ms / MS_IN_S;
    for (size_t i = found->step_count; i > 0 && found->steps[i - 1].to_s == 0; i--) {
        found->steps[i - 1].to_s = time_s;
    }
    const struct clock_step back = {
        .school = verdict->school, .index = record->index, .to_s = time_s};
    int status = time_ms < found->previous_ms ? add_step(found, back, record->payload) : STATUS_OK;
    found->previous_ms = time_ms;
    const struct time_bound bound = found->latest[is_before(time_s, found->latest[true])];
    if (status == STATUS_OK && is_before(time_s, bound)) {
        const struct backdated_entry entry = {
            .school = verdict->school, .index = record->index, .time_s = time_s, .bound = bound};
        status = add_entry(found, entry, record->payload);
    }
    return status;
}

size_t backdated_count(const struct backdated *found, bool is_confirmed)
{
    size_t count = 0;
    for (size_t i = 0; i < found->count; i++) {
        count += found->entries[i].bound.seen.is_confirmed == is_confirmed;
    }
    return count;
}

void backdated_free(struct backdated *found)
{
    for (size_t i = 0; i < found->count; i++) {
        buffer_deinit(&found->entries[i].payload);
    }
    for (size_t i = 0; i < found->step_count; i++) {
        buffer_deinit(&found->steps[i].payload);
    }
    free(found->entries);
    free(found->steps);
    *found = (struct backdated){0};
}
