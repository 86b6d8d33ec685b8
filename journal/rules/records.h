/* What the journal holds about one person: for removing a person, for merging two, and for the
 * preview of a merge. Threads: those of the facts' transaction. */
#ifndef JOURNAL_RULES_RECORDS_H
#define JOURNAL_RULES_RECORDS_H

#include "journal/rules/validator.h"

/* The next three functions call each() for facts in force, and return false as soon as it does. */

/* The pupil's marks, absences and comments, on the pages of every class and group that the pupil
 * was ever in. */
bool records_of_lessons(struct facts *facts, uint64_t pupil, facts_each_cb each, void *arg);
/* Lists the pupil's final marks, and the marks that were brought from another school. */
bool records_of_periods(struct facts *facts, uint64_t pupil, facts_each_cb each, void *arg);
/* The final marks of `dropped` for whose subject and period `person` has one too. */
bool records_clashing(
    struct facts *facts, uint64_t person, uint64_t dropped, facts_each_cb each, void *arg);

/* Whether the pupil had a mark of any kind when the entry at this index had been applied. 0: now.
 */
bool records_has_marks(struct facts *facts, uint64_t pupil, uint64_t index);

/* Whether the person was merged, has chosen a password, or has an excused absence or an own page.
 */
bool records_keep_person(struct facts *facts, uint64_t person);
/* Whether the person has written on the page: a lesson, anything at a lesson, a plan or a final
 * mark. */
bool records_has_written(struct facts *facts, uint64_t person, uint64_t page);

/* Calls each() for the pages of both ids that are locked for a period in which `dropped` was a
 * pupil, whether or not the two are merged yet. j needs only its facts, level and today. */
typedef bool (*records_locked_cb)(void *arg, const struct fact *opened, const struct fact *period);
bool records_locked(
    struct validation *j, uint64_t person, uint64_t dropped, records_locked_cb each, void *arg);

#endif
