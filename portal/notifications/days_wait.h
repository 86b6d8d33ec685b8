/* Decides when the portal starts to notify families of changes to their children's school days.
 *
 * A timetable is entered in hundreds of entries, and a mistake is undone a moment later. So the
 * portal waits until the difference has stopped changing. Times are of a steady clock. They come
 * from the ages of the entries, so a portal that has just started does not wait anew. Pure; any
 * thread. */
#ifndef PORTAL_NOTIFICATIONS_DAYS_WAIT_H
#define PORTAL_NOTIFICATIONS_DAYS_WAIT_H

#include <zhurnal/v1/notice.pb-c.h>

#include <stdbool.h>

/* In minutes: how long changes of a day must be stable before they are sent; the longest wait. */
enum {
    DAYS_WAIT_TODAY = 1,
    DAYS_WAIT_TODAY_MAX = 5,
    DAYS_WAIT_LATER = 10,
    DAYS_WAIT_LATER_MAX = 120,
    /* After this many minutes, entries that change none of the coming days are marked as handled.
     * Otherwise a calendar that was entered in August would cause an SMS in October. */
    DAYS_WAIT_UNCHANGED = 360,
};

/* The changes of days that were found since the newest DaysProgress. Zero it at first. */
struct days_wait {
    uint64_t progress_index;
    uint64_t seen_index; /* The log index up to which the journal has been read. */
    uint64_t index;      /* The index of the newest entry that may change a school day. 0: none. */
    int64_t first_ms, last_ms; /* When the first and the newest day-changing entry were recorded. */
    uint64_t hashed_index;     /* The log index up to which the hashes below cover the changes. */
    uint32_t hashed_day;       /* The first day that the hashes below cover. */
    struct days_part {
        uint64_t hash;
        int64_t first_ms, last_ms; /* When `hash` became non-zero, and when it last changed. */
    } today, later, closing;
};

/* Returns false if another DaysProgress has restarted the wait. Then ask the journal again. */
bool days_wait_note_entries(
    struct days_wait *wait, const Zhurnal__V1__ListNoticesResponse *reply, int64_t now_ms);
/* Stores the node's hashes of the unsent changes. They cover the entries up to wait->index. */
void days_wait_note_hashes(
    struct days_wait *wait, const Zhurnal__V1__PendingDays *pending, uint32_t day);
bool days_wait_has_difference(const struct days_wait *wait);
bool days_wait_is_over(const struct days_wait *wait, int64_t now_ms, int64_t minute_ms);

#endif
