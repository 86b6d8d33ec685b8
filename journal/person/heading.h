/* The heading before the items of an export: whom it is about, what article 14 of FZ-152 asks the
 * school to state, and what the export leaves out. Threads: the source's. */
#ifndef JOURNAL_PERSON_HEADING_H
#define JOURNAL_PERSON_HEADING_H

#include "journal/person/whom.h"
#include <zhurnal/v1/report.pb-c.h>

/* Returns the heading in the source's arena, or NULL if memory is lacking. */
Zhurnal__V1__PersonHeading *heading_of(struct source *source, const struct whom *whom);

#endif
