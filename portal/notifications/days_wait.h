/* Decides when changed days are claimed.
 *
 * A timetable is entered in hundreds of entries, and a mistake is undone a moment later. So the
 * portal waits until the difference has stopped changing. Times are of a steady clock. They come
 * from the ages of the entries, so a portal that has just started does not wait anew. Pure; any
 * thread. */
#ifndef PORTAL_NOTIFICATIONS_DAYS_WAIT_H
#define PORTAL_NOTIFICATIONS_DAYS_WAIT_H

#include <zhurnal/v1/notice.pb-c.h>

#include <stdbool.h>

/* In minutes: how long a difference must stay the same, and how long it may wait at most. */
enum {
    DAYS_WAIT_TODAY = 1,
    DAYS_WAIT_TODAY_MAX = 5,
    DAYS_WAIT_LATER = 10,
    DAYS_WAIT_LATER_MAX = 120,
    /* Entries that change none of the coming days are claimed too. Otherwise a calendar that was
     * entered in August would cause an SMS in October. */
    DAYS_WAIT_UNCHANGED = 360,
};

/* The changes of days that were found since the newest DaysProgress. Zero it at first. */
struct days_wait {
    uint64_t progress_index;
    uint64_t seen_index;       /* The journal is read up to here. */
    uint64_t index;            /* The newest entry that may change a day. 0: there is none. */
    int64_t first_ms, last_ms; /* When the first such entry was recorded, and the newest one. */
    uint64_t hashed_index;     /* The parts are of this index, */
    uint32_t hashed_day;       /* and of the days from this one on. */
    struct days_part {
        uint64_t hash;
        int64_t first_ms, last_ms; /* When the part first differed, and when it last changed. */
    } today, later, closing;
};

/* Returns false if another DaysProgress has restarted the wait. Then ask the journal again. */
bool days_wait_note_entries(
    struct days_wait *wait, const Zhurnal__V1__ListNoticesResponse *reply, int64_t now_ms);
/* Notes the hashes of the difference up to wait->index. */
void days_wait_note_hashes(
    struct days_wait *wait, const Zhurnal__V1__PendingDays *pending, uint32_t day);
bool days_wait_has_difference(const struct days_wait *wait);
bool days_wait_is_over(const struct days_wait *wait, int64_t now_ms, int64_t minute_ms);

#endif
