/* Persons who were merged. Only this module decides what a PersonsMerged means for the facts.
 *
 * A merge changes no stored fact: each keeps the id that its event named. facts.h shows the rows
 * through this module, so rules and readers see one person, under the id that was kept. They see
 * two again when the merge is voided, and when they read the journal as it was before it.
 *
 * The id that is kept may be dropped by a later merge. A dropped id is never merged again.
 *
 * Lists and copies live in the facts' arena. Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_MERGES_H
#define JOURNAL_FACTS_MERGES_H

#include "journal/facts/facts.h"
#include <zhurnal/v1/entry.pb-c.h>

enum { MERGES_IDS_MAX = 16 }; /* The most ids of one person. The validator checks it. */

/* ---- ids ---- */

/* The id under which this person is shown: the same one, unless a merge has dropped it. */
uint64_t merges_kept(struct facts *facts, uint64_t person);
/* Whether a merge in force has kept this id, or dropped it. */
bool merges_name(struct facts *facts, uint64_t person);
/* Like merges_name(), but a voided merge counts too. */
bool merges_ever_name(struct facts *facts, uint64_t person);
/* The merge in force that has dropped this id; NULL: there is none. */
const struct fact *merges_dropping(struct facts *facts, uint64_t person);

struct merges_ids {
    size_t count;
    uint64_t at[MERGES_IDS_MAX];
};
/* Returns this id first, and then all ids that were merged into it. To find all that the log says
 * about a person, use merges_ids_of(merges_kept(id)). */
struct merges_ids merges_ids_of(struct facts *facts, uint64_t person);

/* ---- facts and events ---- */

/* Returns the stored fact, or a copy in which dropped ids are replaced by kept ones. Takes NULL. */
const struct fact *merges_rename_fact(struct facts *facts, const struct fact *fact);
/* Replaces merged-away ids in an event. *kept, if not NULL, gets one of the replacing ids. */
const Zhurnal__V1__Event *merges_rename_event(
    struct facts *facts, const Zhurnal__V1__Event *event, uint64_t *kept);

/* The row ROW_PUPIL of this id with all that was merged into it, also if it is dropped itself.
 *
 * On each day the pupil is in the class of the kept id, or else in that of the dropped one. Groups
 * of the dropped id count while its class is the pupil's. Moves that are recorded after the merge
 * go on from there. */
struct fact_list merges_moves_of(struct facts *facts, uint64_t person);

/* ---- for facts.c and the files merged_*.c ---- */

void merges_read(struct facts *facts);

/* Whether the school has a merge in force. Below level 10 the validator reads no row for this. */
static inline bool merges_exist(struct facts *facts)
{
    if (!facts->merges.is_read) {
        merges_read(facts);
    }
    return facts->merges.has_any;
}

/* Whether the school's merges of persons may change how a row of this kind is shown. */
static inline bool merges_concern(struct facts *facts, enum fact_row_kind kind)
{
    const uint64_t kinds = 1U << ROW_CLASS | 1U << ROW_GROUP | 1U << ROW_PAGE | 1U << ROW_PAGES_OF |
        1U << ROW_PERSON | 1U << ROW_PUPIL | 1U << ROW_DAYS | 1U << ROW_LESSON | 1U << ROW_FINALS |
        1U << ROW_MESSAGES | 1U << ROW_NAMED_BY | 1U << ROW_ACCOUNT | 1U << ROW_SUBSCRIPTION |
        1U << ROW_PRINTOUT | UINT64_C(1) << ROW_ANSWERS;
    static_assert(ROW_KINDS <= 64, "each kind has a bit");
    return (kinds >> kind & 1) != 0 && merges_exist(facts);
}

/* Returns the row as rules and readers see it, with the merges applied. */
struct fact_list merges_show(
    struct facts *facts, const struct fact_row *row, struct fact_list stored);
/* Replaces merged-away ids in the facts of a lesson. Returns how many facts are left. */
size_t merges_rename_all(struct facts *facts, struct fact *list, size_t count);
/* Advances row->b to the next existing row, from row->b on, of the person row->a or of any id that
 * was merged with him. Returns false if there is none. */
bool merges_next_row(struct facts *facts, struct fact_row *row);

/* A growing list of facts. If memory runs out, the transaction fails and nothing is added. */
struct merges_list {
    struct fact *at;
    size_t count, room;
};
void merges_append(struct facts *facts, struct merges_list *list, const struct fact *fact);

#endif
