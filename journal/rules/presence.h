/* Whether a person still belongs to the school. Such a person's name cannot be blocked or erased,
 * because pages and diaries need it. Verdicts depend on this. Threads: those of the facts'
 * transaction. */
#ifndef JOURNAL_RULES_PRESENCE_H
#define JOURNAL_RULES_PRESENCE_H

#include "journal/facts/facts.h"

/* True if, today or on a later day, the person has a class, a role, an assignment, a substitution,
 * or a child who has a class. A class or a page counts until a later school year has begun, also if
 * nobody has recorded its end. */
bool presence_in_school(struct facts *facts, uint64_t person, uint32_t today);

#endif
