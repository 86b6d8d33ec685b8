/* ExportPerson: all that the journal holds about one person. It is a read call (reading.h).
 *
 * The call reads the school's entries in the log, because the facts have neither refused entries
 * nor all events. Each answer covers a limited number of entries, so that no read transaction stays
 * open for long. */
#ifndef JOURNAL_PERSON_EXPORT_PERSON_H
#define JOURNAL_PERSON_EXPORT_PERSON_H

#include "journal/reads/calls.h"

enum {
    /* An answer ends after the entry that reaches one of these limits. */
    EXPORT_PERSON_EVENTS = 50000,
    EXPORT_PERSON_BYTES = 1 << 20,
};

#endif
