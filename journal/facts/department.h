/* Whether a school is the district's department. The newest DepartmentNamed or DepartmentWithdrawn
 * says it. Both stand in the school's own entries, so its archive is judged without any other.
 *
 * Pure; threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_DEPARTMENT_H
#define JOURNAL_FACTS_DEPARTMENT_H

#include "journal/facts/facts.h"

/* The DepartmentNamed that holds; NULL: this is an ordinary school. */
const struct fact *department_find_naming(struct facts *facts);
/* Whether an enrolment is in force, also one of a pupil who has left since. */
bool department_finds_pupils(struct facts *facts);

#endif
