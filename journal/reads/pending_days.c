#include "journal/reads/pending_days.h"

#include "base/integer.h"
#include "base/sha256.h"
#include "journal/entry/entry.h"
#include "journal/facts/clock_resets.h"
#include "journal/facts/notifications.h"
#include "journal/model/recorded.h"
#include "journal/reads/day_differences.h"
#include "journal/rules/event_table.h"
#include "proto/feature_levels.h"

#include <string.h>

enum { ENTRIES_MAX = 500, ARENA_MAX = 16 << 20 }; /* The limits of one answer. */

/* ---- entries that may change a day ---- */

/* A recorded_cb: whether the fact may change a pupil's day. By default a new kind of event may. */
static bool note_fact(void *arg, uint32_t k, const struct fact *fact)
{
    const struct event_row *row = event_table_find(fact->kind);
    bool *may_change = arg;
    (void)k;
    *may_change = *may_change ||
        ((row->flags & (EVENT_IS_AT_LESSON | EVENT_IS_UNWATCHED | EVENT_IS_OF_ACCOUNT)) == 0 &&
            (row->shown_by[0] == '*' || strstr(row->shown_by, "GetTimetable") != NULL));
    return true;
}

static void note_entry(struct source *source, uint64_t index, Zhurnal__V1__PendingDays *pending)
{
    const int64_t at_ms =
        clock_resets_cap(&source->facts, index, entry_recorded_at(source_payload(source, index)));
    pending->age_ms = source->reader->now_ms > at_ms ? source->reader->now_ms - at_ms : 0;
    pending->first_age_ms = pending->index == 0 ? pending->age_ms : pending->first_age_ms;
    pending->index = index;
}

static bool find_entries(
    struct source *source, uint64_t after, Zhurnal__V1__ListNoticesResponse *reply)
{
    const uint64_t progress = reply->pending_days->progress_index;
    struct recorded_entries entries;
    bool ok = true;
    reply->through_index = progress == 0 ? reply->index : after > progress ? after : progress;
    (void)recorded_entries_begin(&entries, source, reply->through_index);
    for (int i = 0; ok && i < ENTRIES_MAX && source->arena->used < ARENA_MAX; i++) {
        const uint64_t index = recorded_entries_next(&entries);
        bool may_change = false;
        reply->through_index = index != 0 ? index : reply->index;
        if (index == 0) {
            break;
        }
        ok = recorded_each(source, index, note_fact, &may_change);
        if (may_change) {
            note_entry(source, index, reply->pending_days);
        }
    }
    return ok;
}

/* ---- the hashes of a difference ---- */

static void mix(uint64_t *hash, uint64_t pupil, const Zhurnal__V1__PupilDay *day, size_t lessons)
{
    uint8_t digest[SHA256_SIZE];
    struct sha256 sha;
    sha256_init(&sha);
    sha256_update_u64(&sha, *hash);
    sha256_update_u64(&sha, pupil);
    sha256_update_u32(&sha, day->day);
    sha256_update_u32(&sha, (uint32_t)day->state);
    for (size_t i = 0; i < lessons; i++) {
        const Zhurnal__V1__DayLesson *lesson = day->lessons[i];
        const uint64_t numbers[] = {lesson->slot, lesson->from_minute, lesson->to_minute,
            lesson->subject, (uint64_t)lesson->cancelled};
        sha256_update(&sha, numbers, sizeof numbers);
        sha256_update(&sha, lesson->room, strlen(lesson->room) + 1);
    }
    sha256_final(&sha, digest);
    *hash = get_u64_be(digest) | 1;
}

static bool is_closed(const Zhurnal__V1__PupilDay *day)
{
    return day->is_day_off || day->state == DAY_STATE(DISTANT);
}

/* The day after the 14 notified days is hashed too. Otherwise its change would wait until midnight
 * brings that day into the 14, and would then be reported a second time. */
static bool hash_pupil(
    struct day_differences *all, uint64_t pupil, Zhurnal__V1__PendingDays *pending)
{
    struct pupil_difference found;
    const bool ok = day_differences_of(all, pupil, &found);
    for (int i = 0; ok && i < PUPIL_PLANS_DAYS; i++) {
        const Zhurnal__V1__PupilDay *before = found.days[i].before, *after = found.days[i].after;
        if (after == NULL) {
            continue;
        }
        mix(i == 0 ? &pending->today_hash : &pending->later_hash, pupil, after, after->n_lessons);
        if (before->state != after->state && (is_closed(before) || is_closed(after))) {
            mix(&pending->closing_hash, pupil, after, 0);
        }
    }
    return ok;
}

/* One answer has the whole school, so each class is read in an arena of its own. */
static bool hash_class(struct source *source, const Zhurnal__V1__ChangedDaysQuery *query,
    const struct class_pupils *pupils, size_t *at, Zhurnal__V1__PendingDays *pending)
{
    const uint64_t class_id = pupils->at[*at]->class_id;
    struct day_differences all;
    struct source own;
    struct arena arena;
    arena_init(&arena, READING_ARENA_LIMIT);
    source_init(&own, source->reader, source->facts.school, 0, &arena);
    bool ok = day_differences_open(&all, &own, query);
    for (; ok && *at < pupils->n_at && pupils->at[*at]->class_id == class_id; (*at)++) {
        ok = hash_pupil(&all, pupils->at[*at]->pupil, pending);
    }
    arena_reset(&arena);
    return ok;
}

static bool hash_difference(struct source *source, const Zhurnal__V1__ChangedDaysQuery *query,
    Zhurnal__V1__PendingDays *pending)
{
    struct day_differences all;
    struct class_pupils pupils;
    bool ok =
        day_differences_open(&all, source, query) && day_differences_list_pupils(&all, &pupils);
    for (size_t at = 0; ok && at < pupils.n_at;) {
        ok = hash_class(source, query, &pupils, &at, pending);
    }
    return ok;
}

bool pending_days_read(struct source *source, const Zhurnal__V1__ListNoticesRequest *asked,
    Zhurnal__V1__ListNoticesResponse *reply)
{
    if (source_level(source) < LEVEL_OF_FAMILIES) {
        return true;
    }
    reply->pending_days = source_new(source, &zhurnal__v1__pending_days__descriptor);
    if (reply->pending_days == NULL) {
        return false;
    }
    reply->pending_days->progress_index = notifications_days_through(&source->facts);
    return asked->changed_days != NULL
        ? hash_difference(source, asked->changed_days, reply->pending_days)
        : find_entries(source, asked->after_index, reply);
}
