/* The name and the time zone that a school had at some time, from the facts of GetSchool or
 * GetRoster. Results borrow from the facts. Pure; any thread. */
#ifndef PROTO_WORDS_SCHOOL_HISTORY_H
#define PROTO_WORDS_SCHOOL_HISTORY_H

#include <zhurnal/v1/journal.pb-c.h>

/* The facts are SchoolRegistered, and then SchoolRenamed and UtcOffsetSet in the order of the log.
 * Facts of other kinds may be between them. */
struct school_history {
    Zhurnal__V1__Fact *const *facts;
    size_t count;
};

struct school_history school_history_of(const Zhurnal__V1__GetSchoolResponse *school);
/* Returns the school's name on that day; for day 0, as registered. "": it is not registered. */
const char *school_history_name(struct school_history history, uint32_t day);
/* Returns the day whose school name a document shows: its last day, or today if that is earlier. */
uint32_t school_history_document_day(uint32_t last_day, uint32_t today);
/* Returns the school's offset from UTC at that time, in minutes. */
int32_t school_history_offset(struct school_history history, int64_t at_ms);

#endif
