#include "journal/facts/guardians.h"

#include "journal/facts/merges.h"
#include "proto/short_names.h"

bool guardians_is_link_of(const struct fact *fact, uint64_t guardian)
{
    return (fact->kind == KIND(GUARDIAN_LINKED) || fact->kind == KIND(GUARDIAN_UNLINKED)) &&
        fact->guardian.guardian == guardian;
}

static bool is_between(const struct fact *fact, uint64_t guardian, uint64_t pupil)
{
    return guardians_is_link_of(fact, guardian) && fact->guardian.pupil == pupil;
}

enum link_state guardians_state_of(const struct fact *fact)
{
    if (fact->kind != KIND(GUARDIAN_LINKED)) {
        return LINK_ENDED;
    }
    return fact->guardian.restricted ? LINK_RESTRICTED : LINK_OPEN;
}

/* The fact with the latest day wins. Of two for the same day, the one recorded later wins. */
static struct guardian_link find_link(
    struct fact_list row, uint64_t person, uint64_t pupil, uint32_t day, uint64_t index)
{
    struct guardian_link link = {.guardian = person, .pupil = pupil};
    FOR_EACH_FACT_WITH_HISTORY (fact, row) {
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

struct guardian_link guardians_link_as_of(
    struct facts *facts, uint64_t person, uint64_t pupil, uint32_t day, uint64_t index)
{
    return find_link(facts_with_history(facts, ROW_PERSON, pupil, 0), person, pupil, day, index);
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

/* ---- before a merge ---- */

static bool is_merged_after(struct facts *facts, struct merges_ids ids, uint64_t index)
{
    for (size_t i = 0; i < ids.count; i++) {
        const struct fact *merge = merges_dropping(facts, ids.at[i]);
        if (merge != NULL && merge->index > index) {
            return true;
        }
    }
    return false;
}

/* A merge joins the links of two ids as they are at its own time, so the joined row does not show
 * their past. Before the merge, a restriction under either id wins, and the end of one link does
 * not end the other. */
enum link_state guardians_state_then(
    struct facts *facts, uint64_t person, uint64_t pupil, uint32_t day, uint64_t index)
{
    static const unsigned rank[] = {[LINK_NONE] = 0,
        [LINK_VOIDED] = 1,
        [LINK_ENDED] = 2,
        [LINK_OPEN] = 3,
        [LINK_RESTRICTED] = 4};
    const struct merges_ids persons = merges_ids_of(facts, person);
    const struct merges_ids pupils = merges_ids_of(facts, pupil);
    if (!is_merged_after(facts, persons, index) && !is_merged_after(facts, pupils, index)) {
        return guardians_link_as_of(facts, person, pupil, day, index).state;
    }
    enum link_state state = LINK_NONE;
    for (size_t k = 0; k < pupils.count; k++) {
        const struct fact_row row = {
            .school = facts->school, .kind = ROW_PERSON, .a = pupils.at[k]};
        for (size_t i = 0; i < persons.count; i++) {
            const enum link_state one =
                find_link(facts_stored(facts, &row), persons.at[i], row.a, day, index).state;
            state = rank[one] > rank[state] ? one : state;
        }
    }
    return state;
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

/* Whether the loop yields the link at this fact. A link may have many facts, but is yielded once:
 * at the fact in force, or else at its first. */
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
