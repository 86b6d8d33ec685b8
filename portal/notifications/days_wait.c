#include "portal/notifications/days_wait.h"

bool days_wait_note_entries(
    struct days_wait *wait, const Zhurnal__V1__ListNoticesResponse *reply, int64_t now_ms)
{
    const Zhurnal__V1__PendingDays *pending = reply->pending_days;
    if (wait->seen_index != 0 && wait->progress_index != pending->progress_index) {
        *wait = (struct days_wait){0};
        return false;
    }
    wait->progress_index = pending->progress_index;
    wait->seen_index = reply->through_index;
    if (pending->index != 0) {
        wait->first_ms = wait->index != 0 ? wait->first_ms : now_ms - pending->first_age_ms;
        wait->last_ms = now_ms - pending->age_ms;
        wait->index = pending->index;
    }
    return true;
}

static void note_hash(struct days_part *part, uint64_t hash, int64_t at_ms)
{
    if (hash != part->hash) {
        part->first_ms = part->hash != 0 ? part->first_ms : at_ms;
        part->last_ms = at_ms;
        part->hash = hash;
    }
}

void days_wait_note_hashes(
    struct days_wait *wait, const Zhurnal__V1__PendingDays *pending, uint32_t day)
{
    note_hash(&wait->today, pending->today_hash, wait->last_ms);
    note_hash(&wait->later, pending->later_hash, wait->last_ms);
    note_hash(&wait->closing, pending->closing_hash, wait->last_ms);
    wait->hashed_index = wait->index;
    wait->hashed_day = day;
}

bool days_wait_has_difference(const struct days_wait *wait)
{
    return wait->today.hash != 0 || wait->later.hash != 0;
}

static bool has_waited(
    const struct days_part *part, int64_t now_ms, int64_t stable_ms, int64_t max_ms)
{
    return part->hash != 0 &&
        (now_ms - part->last_ms >= stable_ms || now_ms - part->first_ms >= max_ms);
}

/* News that the school is closed does not wait for a deputy who is still editing other days. */
bool days_wait_is_over(const struct days_wait *wait, int64_t now_ms, int64_t minute_ms)
{
    if (!days_wait_has_difference(wait)) {
        return wait->index != 0 && now_ms - wait->first_ms >= DAYS_WAIT_UNCHANGED * minute_ms;
    }
    const int64_t later_ms = DAYS_WAIT_LATER * minute_ms;
    const int64_t later_max_ms = DAYS_WAIT_LATER_MAX * minute_ms;
    return has_waited(&wait->today, now_ms, DAYS_WAIT_TODAY * minute_ms,
               DAYS_WAIT_TODAY_MAX * minute_ms) ||
        has_waited(&wait->later, now_ms, later_ms, later_max_ms) ||
        has_waited(&wait->closing, now_ms, later_ms, later_max_ms);
}
