/* What every feature level validates first: the entry comes from a principal in its scope, has not
 * been recorded before, and has only events that the level knows. Level 1, "The journal runs",
 * validates nothing else, and its timeliness is NA; validator.h goes on from level 2.
 *
 * Pure. The same facts and the same entry give the same verdict on every node and in every later
 * version. Therefore the kind of an event is read from the draft's bytes: a newer schema decodes
 * kinds that an older one skips. */
#ifndef JOURNAL_RULES_DECIDE_H
#define JOURNAL_RULES_DECIDE_H

#include "journal/entry/entry.h"
#include "journal/rules/verdict.h"
#include "proto/feature_levels.h"

/* What decide() needs to know beside the entry itself. */
struct decide_state {
    uint32_t level;
    uint64_t first_index; /* The index of the school's first entry with this entry id; 0: none. */
    /* The draft is known to be in plain form (proto/codec/decode.h): every field is known and
     * occurs once. That allows a faster check. */
    bool is_plain;
    bool same_draft; /* The entry at first_index has the same bytes in its draft. */
};

/* True if this principal may write this draft. Otherwise verdict names the rule that forbids it. */
bool decide_may_write(const Zhurnal__V1__Draft *draft, const Zhurnal__V1__Principal *principal,
    struct verdict *verdict);

/* Fills in the verdict, except for its school, school_index and school_chain. verdict->events is in
 * the arena. Returns STATUS_OK, or the arena's status if it has failed. */
int decide(const struct decide_state *state, struct bytes slice, const Zhurnal__V1__Draft *draft,
    const Zhurnal__V1__Principal *principal, struct arena *arena, struct verdict *verdict);

#endif
