/* The pupils for whom homework was set by name. An EntryCorrected gives only the new text, and the
 * validator has no log in which it could look them up.
 *
 * Table `facts`, key: school u64 ‖ ROW_HOMEWORK_PUPILS u8 ‖ index u64 ‖ offset u64, of the
 * HomeworkSet; value: the pupils, u64 each.
 *
 * They are not stored as facts, because facts count against an entry's memory limit, and that count
 * must not change for feature levels 1 to 9. Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_HOMEWORK_H
#define JOURNAL_FACTS_HOMEWORK_H

#include "journal/facts/facts.h"
#include <zhurnal/v1/entry.pb-c.h>

/* Stores the pupils of an accepted HomeworkSet, which must name some. It takes no memory from the
 * arena, and writes at once. */
void homework_put_pupils(
    struct facts *facts, uint64_t index, uint32_t offset, const Zhurnal__V1__HomeworkSet *set);

/* Sets the pupils in `set` to those of this fact's homework. The list is in the facts' arena. The
 * HomeworkSet must be in an earlier entry. */
void homework_get_pupils(
    struct facts *facts, const struct fact *fact, Zhurnal__V1__HomeworkSet *set);

#endif
