/* Finds whether a pupil's absence on a day is excused or reported. Threads: the source's. */
#ifndef JOURNAL_MODEL_EXCUSES_H
#define JOURNAL_MODEL_EXCUSES_H

#include "journal/model/source.h"

/* Returns the AbsenceReason of the newest AbsenceExcused for that day, as in reports, or 0. */
uint8_t excuses_reason(struct source *source, uint64_t pupil, uint32_t day);

/* Whether `author` has recorded an AbsenceReported for that day. 0: anybody of the family. */
bool excuses_is_reported(struct source *source, uint64_t pupil, uint32_t day, uint64_t author);

#endif
