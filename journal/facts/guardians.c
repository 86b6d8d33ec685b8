#include "journal/facts/guardians.h"

#include "journal/entry/kind.h"

static bool is_between(const struct fact *fact, uint64_t guardian, uint64_t pupil)
{
    return (fact->kind == KIND(GUARDIAN_LINKED) || fact->kind == KIND(GUARDIAN_UNLINKED)) &&
        fact->guardian.guardian == guardian && fact->guardian.pupil == pupil;
}

enum link_state guardians_state_of(const struct fact *fact)
{
    if (fact->kind != KIND(GUARDIAN_LINKED)) {
        return LINK_ENDED;
    }
    return fact->guardian.restricted ? LINK_RESTRICTED : LINK_OPEN;
}

/* What was said for the latest day holds. Of two for one day, the later one holds. */
struct guardian_link guardians_link_as_of(
    struct facts *facts, uint64_t person, uint64_t pupil, uint32_t day, uint64_t index)
{
    struct guardian_link link = {.guardian = person, .pupil = pupil};
    FOR_EACH_FACT_WITH_HISTORY (fact, facts_with_history(facts, ROW_PERSON, pupil, 0)) {
        if (!is_between(fact, person, pupil) || fact->day > day ||
            (index != 0 && fact->index > index)) {
            continue;
        }
        if (!fact_stood_at(fact, index)) {
            link.state = link.fact == NULL ? LINK_VOIDED : link.state;
        } else if (link.fact == NULL || fact->day >= link.fact->day) {
            link.fact = fact;
            link.state = guardians_state_of(fact);
        }
    }
    return link;
}

struct guardian_link guardians_link(
    struct facts *facts, uint64_t person, uint64_t pupil, uint32_t day)
{
    return guardians_link_as_of(facts, person, pupil, day, facts->as_of);
}

bool guardians_is(struct facts *facts, uint64_t person, uint64_t pupil, uint32_t today)
{
    return guardians_link(facts, person, pupil, today).state == LINK_OPEN;
}

struct guardian_link guardians_link_by_fact(
    struct facts *facts, const struct fact *fact, uint64_t person, uint32_t day)
{
    return fact->kind == KIND(GUARDIAN_LINKED) && fact->guardian.pupil != 0
        ? guardians_link(facts, person, fact->guardian.pupil, day)
        : (struct guardian_link){0};
}

/* ---- the loops ---- */

struct guardians_walk guardians_walk_begin(
    struct facts *facts, uint64_t person, uint32_t day, unsigned flags)
{
    return (struct guardians_walk){.facts = facts,
        .row = facts_with_history(facts, ROW_PERSON, person, 0),
        .person = person,
        .day = day,
        .flags = flags};
}

/* A link may have many facts. The loop gives it at the one that holds, or else at its first. */
static bool is_place_of(
    const struct guardians_walk *walk, const struct fact *fact, const struct guardian_link *link)
{
    if (guardians_is_listed(*link)) {
        return link->fact->index == fact->index && link->fact->event == fact->event;
    }
    const struct fact *first = walk->row.at;
    while (
        first->kind != KIND(GUARDIAN_LINKED) || !is_between(first, link->guardian, link->pupil)) {
        first++;
    }
    return first == fact;
}

bool guardians_walk_next(struct guardians_walk *walk, struct guardian_link *link)
{
    const bool is_pupil = (walk->flags & WALK_TO_GUARDIANS) != 0;
    while (walk->next < walk->row.count) {
        const struct fact *fact = &walk->row.at[walk->next++];
        if (fact->kind != KIND(GUARDIAN_LINKED) ||
            walk->person != (is_pupil ? fact->guardian.pupil : fact->guardian.guardian)) {
            continue;
        }
        *link =
            guardians_link(walk->facts, fact->guardian.guardian, fact->guardian.pupil, walk->day);
        if ((link->state == LINK_OPEN || (walk->flags & WALK_IN_ANY_STATE) != 0) &&
            is_place_of(walk, fact, link)) {
            return true;
        }
    }
    return false;
}
