/* Whether a person is a child's guardian. No other code interprets the facts of a link, and
 * .ci/check enforces that: a link may be restricted, ended, voided, or of a later day.
 *
 * Ask guardians_is(), or loop with FOR_EACH_CHILD and FOR_EACH_GUARDIAN. They know only open links.
 * The rest is for code that shows a link, or says why it is closed. For a right, give the facts of
 * now and today. Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_GUARDIANS_H
#define JOURNAL_FACTS_GUARDIANS_H

#include "journal/facts/facts.h"

/* Whether the person is the pupil's guardian today, and is not restricted. */
bool guardians_is(struct facts *facts, uint64_t person, uint64_t pupil, uint32_t today);

enum link_state {
    LINK_NONE, /* There never was a link, or it begins on a later day. */
    LINK_OPEN,
    LINK_RESTRICTED,
    LINK_ENDED,
    LINK_VOIDED,
};

struct guardian_link {
    uint64_t guardian, pupil;
    enum link_state state;
    /* The GuardianLinked or GuardianUnlinked that gives the state. It is NULL if the state is
     * LINK_NONE or LINK_VOIDED. */
    const struct fact *fact;
};

struct guardian_link guardians_link(
    struct facts *facts, uint64_t person, uint64_t pupil, uint32_t day);
/* Returns the link as it was known after the entry at this index. */
struct guardian_link guardians_link_as_of(
    struct facts *facts, uint64_t person, uint64_t pupil, uint32_t day, uint64_t index);
/* Returns the link's state after the entry at this index, even if the persons were merged later. */
enum link_state guardians_state_then(
    struct facts *facts, uint64_t person, uint64_t pupil, uint32_t day, uint64_t index);

/* The state that a GuardianLinked or GuardianUnlinked gives, while nothing later has changed it. */
enum link_state guardians_state_of(const struct fact *fact);

/* Whether the fact begins, changes or ends a link of this guardian. */
bool guardians_is_link_of(const struct fact *fact, uint64_t guardian);

/* Whether the school lists the person as a guardian. That gives no right: he may be restricted. */
static inline bool guardians_is_listed(struct guardian_link link)
{
    return link.state == LINK_OPEN || link.state == LINK_RESTRICTED;
}

/* Whether the person was linked to the child, but may no longer know about the child. */
static inline bool guardians_is_closed(enum link_state state)
{
    return state != LINK_OPEN && state != LINK_NONE;
}

/* The zhurnal.v1.GuardianKind of a listed link. */
static inline uint8_t guardians_kind(struct guardian_link link)
{
    return link.fact->guardian.guardian_kind;
}

/* The body runs once for each open link. `link` is a struct guardian_link. */
#define FOR_EACH_CHILD(link, facts, guardian, today) \
    GUARDIANS_WALK (link, facts, guardian, today, WALK_TO_CHILDREN)
#define FOR_EACH_GUARDIAN(link, facts, pupil, today) \
    GUARDIANS_WALK (link, facts, pupil, today, WALK_TO_GUARDIANS)
/* These two loops run for each link that was ever recorded, in any state. */
#define FOR_EACH_CHILD_EVER(link, facts, guardian, day) \
    GUARDIANS_WALK (link, facts, guardian, day, WALK_TO_CHILDREN | WALK_IN_ANY_STATE)
#define FOR_EACH_GUARDIAN_EVER(link, facts, pupil, day) \
    GUARDIANS_WALK (link, facts, pupil, day, WALK_TO_GUARDIANS | WALK_IN_ANY_STATE)

/* Takes any fact of the person's ROW_PERSON. If the fact links somebody to a pupil, returns the
 * person's link to that pupil. It is for the rules of released feature levels: reads count against
 * an entry's memory limit, so those rules must keep reading the same rows in the same order. */
struct guardian_link guardians_link_by_fact(
    struct facts *facts, const struct fact *fact, uint64_t person, uint32_t day);

/* ---- the parts of the loops ---- */

enum { WALK_TO_CHILDREN = 0, WALK_TO_GUARDIANS = 1 << 0, WALK_IN_ANY_STATE = 1 << 1 };

struct guardians_walk {
    struct facts *facts;
    struct fact_list row;
    size_t next;
    uint64_t person;
    uint32_t day;
    unsigned flags;
};

struct guardians_walk guardians_walk_begin(
    struct facts *facts, uint64_t person, uint32_t day, unsigned flags);
bool guardians_walk_next(struct guardians_walk *walk, struct guardian_link *link);

/* The outer loop runs once. It only declares the walk, so `break` ends both. */
#define GUARDIANS_WALK(link, facts, person, day, flags)                                       \
    for (struct guardians_walk link##_walk = guardians_walk_begin(facts, person, day, flags), \
                               *link##_once = &link##_walk;                                   \
         link##_once != NULL; link##_once = NULL)                                             \
        for (struct guardian_link link; guardians_walk_next(&link##_walk, &(link));)

#endif
