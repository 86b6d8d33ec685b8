/* A pupil's timetable as a calendar, at an address that needs no session.
 *
 * The address names a person, a pupil and the time of their CalendarAddressSet, and has an HMAC of
 * these under the school's key. So each portal of the school accepts it, and no secret is stored.
 * At each request the journal says whether that entry is still in force. Threads: the loop's. */
#ifndef PORTAL_CALENDAR_CALENDAR_FEED_H
#define PORTAL_CALENDAR_CALENDAR_FEED_H

#include "portal/api/context.h"

#define CALENDAR_FEED_PATH "/calendar/"

/* GET /calendar/SECRET.ics */
void calendar_feed_take(struct portal *portal, struct http_request *request);
/* POST /api/calendar: the address that the session's person has for a pupil. */
void calendar_feed_take_address(struct portal *portal, struct http_request *request);

#endif
