/* Fills GetPersonResponse.access_notes. Threads: any one, over read transactions. */
#ifndef JOURNAL_READS_ACCESS_NOTES_H
#define JOURNAL_READS_ACCESS_NOTES_H

#include "journal/model/reading.h"

enum { ACCESS_NOTES_DAYS = 30 };

/* Adds nothing unless out->person is the actor. False: no memory. */
bool access_notes_add(struct reading *reading, Zhurnal__V1__GetPersonResponse *out);

#endif
