/* Decides when the portal claims new notifications, which makes it their only sender.
 *
 * A device that was offline sends its entries one by one. If each were claimed at once, a family
 * would get a message for each, and from several portals. So after a notification of a past day,
 * the portal waits for the rest. Pure; any thread. */
#ifndef PORTAL_NOTIFICATIONS_BACKLOG_H
#define PORTAL_NOTIFICATIONS_BACKLOG_H

#include <zhurnal/v1/notice.pb-c.h>

#include <stdbool.h>

enum {
    BACKLOG_QUIET_MS = 15000,     /* The wait ends after this long without news about a past day. */
    BACKLOG_WAIT_MAX_MS = 120000, /* The longest wait. It delays today's notifications too. */
    BACKLOG_NOTIFICATIONS_MAX = 10000,
};

/* The notifications that were found since the newest NoticeProgress. Zero it at first. */
struct backlog {
    size_t found;
    uint64_t progress_index;
    uint64_t first_ms, last_ms; /* When notifications of past days were found. 0: never. */
};

/* today is the school's day; 0: it is not known. now_ms is of the steady clock. */
void backlog_note(struct backlog *backlog, const Zhurnal__V1__ListNoticesResponse *reply,
    uint32_t today, uint64_t now_ms);
/* Whether to claim what was found. is_more: the journal has entries that were not read yet. The
 * wait for the next entry is at most quiet_ms. */
bool backlog_is_whole(
    const struct backlog *backlog, bool is_more, uint64_t now_ms, uint64_t quiet_ms);

#endif
