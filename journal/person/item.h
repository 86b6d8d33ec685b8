/* Describes one event in words for the export, as far as it is about the person (concern.h).
 *
 * Threads: the sources'. */
#ifndef JOURNAL_PERSON_ITEM_H
#define JOURNAL_PERSON_ITEM_H

#include "journal/person/said.h"
#include "journal/person/whom.h"
#include <zhurnal/v1/report.pb-c.h>

struct item_sources {
    struct source *answer; /* The item is allocated in its arena, and names are read through it. */
    struct source *brief;  /* The short-lived source in which the event was read. */
};

/* NULL: no memory. verdict is that of the event's entry. */
Zhurnal__V1__PersonItem *item_of(const struct item_sources *sources, const struct whom *whom,
    struct said *said, const struct verdict *verdict);

/* Adds a copy of both texts to a list. False: no memory. */
bool item_add_detail(struct source *source, Zhurnal__V1__PersonDetail ***details, size_t *count,
    const char *label, const char *text);

/* Returns a moment in the school's time, such as «17.12.2026 10:43». NULL: no memory. */
char *item_moment(struct source *source, int64_t ms);

#endif
