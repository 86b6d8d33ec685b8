/* Whether a school is the district's department. The newest DepartmentNamed or DepartmentWithdrawn
 * decides. Both are in the school's own entries, so its archive can be validated alone.
 *
 * Pure; threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_DEPARTMENT_H
#define JOURNAL_FACTS_DEPARTMENT_H

#include "journal/facts/facts.h"

/* Returns the DepartmentNamed in force, or NULL for an ordinary school. */
const struct fact *department_find_naming(struct facts *facts);
/* Whether the school has an enrolment in force, even of a pupil who has left since. */
bool department_finds_pupils(struct facts *facts);

#endif
