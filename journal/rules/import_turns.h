/* The imports of a school's lists take turns, from feature level 11 on.
 *
 * An import compares its files with the journal, and records what is missing. Two that run at once
 * both find that the same people are new, and give them different ids. So each entry of an import
 * names the one before it, in Draft.last_load, and only one entry can follow that one. An entry
 * without this field is not part of an import. Threads: those of the facts' transaction. */
#ifndef JOURNAL_RULES_IMPORT_TURNS_H
#define JOURNAL_RULES_IMPORT_TURNS_H

#include "journal/rules/validator.h"

/* Gives the id of the school's last accepted entry of an import; zeros if there is none. */
void import_turns_last_entry(struct facts *facts, uint8_t id[ENTRY_ID_SIZE]);

/* Refuses an import's entry that does not follow the last one, or is not by one of BY_OFFICE. */
bool import_turns_check(struct validation *j);
/* Call this for each accepted entry, before facts_write(). */
void import_turns_note_entry(struct facts *facts, const Zhurnal__V1__Draft *draft, uint64_t index);

#endif
