/* The heading of an export: whom it is about, what the school must state by article 14 of the law
 * on personal data (FZ-152), and what the export leaves out. Threads: the source's. */
#ifndef JOURNAL_PERSON_HEADING_H
#define JOURNAL_PERSON_HEADING_H

#include "journal/person/whom.h"
#include <zhurnal/v1/report.pb-c.h>

/* Returns the heading in the source's arena, or NULL if memory is lacking. */
Zhurnal__V1__PersonHeading *heading_of(struct source *source, const struct whom *whom);

#endif
