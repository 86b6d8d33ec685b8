/* What a teacher has yet to record for one lesson of the timetable, and until when. Threads: the
 * source's. */
#ifndef JOURNAL_MODEL_LESSON_GAPS_H
#define JOURNAL_MODEL_LESSON_GAPS_H

#include "journal/model/schedule.h"
#include <zhurnal/v1/journal.pb-c.h>

/* Fills in the lesson's topic, its gaps and its numbers of pupils. Its other fields must be set
 * already. Returns false if there is no memory. */
bool lesson_gaps_add(struct source *source, const struct schedule_holder *holder,
    Zhurnal__V1__PlannedLesson *lesson);

#endif
