/* The schools that the caller may read, with their names. Threads: one. */
#ifndef CLI_CLIENT_SCHOOL_NAMES_H
#define CLI_CLIENT_SCHOOL_NAMES_H

#include "cli/client/session.h"

#include <stdio.h>

enum { LOCAL_TIME_SIZE = 56 };

/* The list of schools with their time zone. A zeroed struct is an empty list with no zone. */
struct school_names {
    struct rpc_answer answer;
    Zhurnal__V1__ListedSchool *const *at; /* Sorted by ascending id. */
    size_t count;
    bool has_zone;
    int32_t zone_minutes; /* The first school's offset from UTC today. */
};

/* On failure returns false, and names->answer says why. Always call school_names_free(). */
bool school_names_read(struct school_names *names, struct cli_session *session);
void school_names_free(struct school_names *names);

/* Writes "«Лицей» (77)", or only the id of a school that is not listed. */
void school_names_write(const struct school_names *names, uint64_t school, FILE *out);
/* Returns the schools' offset from UTC in seconds, or else this machine's offset at that time. */
int64_t school_names_offset_s(const struct school_names *names, int64_t unix_s);
/* Formats a time like "17.12.2026 17:03 (UTC+03:00)". Returns `text`. */
const char *school_names_time(
    const struct school_names *names, int64_t unix_s, char text[LOCAL_TIME_SIZE]);

#endif
