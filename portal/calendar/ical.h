/* A pupil's timetable with homework as iCalendar (RFC 5545). Of a diary's lines it reads only the
 * homework that is due, so a calendar has no marks, absences or comments. It names no person,
 * because calendars are often kept by other companies. Pure; any thread. */
#ifndef PORTAL_CALENDAR_ICAL_H
#define PORTAL_CALENDAR_ICAL_H

#include <zhurnal/v1/page.pb-c.h>

struct ical_of {
    uint64_t school, pupil;
    int64_t now_ms; /* The current time, since 1970 UTC. */
};

/* Returns the calendar's text, to be freed, or NULL without memory. diary must include `hours`. */
char *ical_write(const Zhurnal__V1__GetDiaryResponse *diary, const struct ical_of *of);

#endif
