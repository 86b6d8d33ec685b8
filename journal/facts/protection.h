/* Whether two-factor sign-in (ProtectionSet) is on. Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_PROTECTION_H
#define JOURNAL_FACTS_PROTECTION_H

#include "journal/facts/facts.h"

/* Below feature level 11 it is never on, and no row is read. */
bool protection_holds(struct facts *facts, uint32_t day);

/* Whether two-factor sign-in is on, since which day, and on which day that changes next. */
struct protection {
    bool on;
    uint32_t since_day, changes_day;
};
struct protection protection_find(struct facts *facts, uint32_t day);

/* Whether the person is the head on that day, and not only an acting one. */
bool protection_is_head(struct facts *facts, uint64_t person, uint32_t day);

#endif
