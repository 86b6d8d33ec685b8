/* The classes and groups of a pupil who has several ids: merges_moves_of() of merges.h.
 *
 * The moves of two ids cannot simply be put together: a PupilLeft of the duplicate id would take
 * the pupil out of the school. So this goes through the days on which anything changes. It copies a
 * move of the dropped (merged-away) id wherever the pupil would be elsewhere without it. */
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "proto/short_names.h"

struct joining {
    struct facts *facts;
    const struct fact *merge;
    struct fact_list kept, dropped; /* The moves of each id before the merge. */
    struct merges_list *all;
};

/* A pupil who leaves is still there on the day of the event. */
static uint32_t first_day_of(const struct fact *move)
{
    return move->move.to == 0 ? fact_day_beside(move->day, 1) : move->day;
}

/* The first day from `from` on, and before `before`, on which a move of the list takes effect. */
static uint32_t next_change(
    const struct joining *j, struct fact_list list, uint32_t from, uint32_t before)
{
    FOR_EACH_FACT_IN (fact, j->facts, list, ANY_KIND) {
        if (fact_is_move(fact) && first_day_of(fact) >= from && first_day_of(fact) < before) {
            before = first_day_of(fact);
        }
    }
    return before;
}

static struct fact_list so_far(const struct joining *j)
{
    return (struct fact_list){.at = j->all->at, .count = j->all->count};
}

static void add_begin(struct joining *j, const struct fact *begin, uint32_t day)
{
    struct fact copy = *begin;
    copy.day = day;
    copy.move.pupil = j->merge->merge.person;
    merges_append(j->facts, j->all, &copy);
}

/* Adds a fact by which the pupil leaves the class or group `owner` before `day`. It refers to the
 * merged-away id's event for that leaving, or else to the merge. */
static void add_end(struct joining *j, uint16_t kind, uint64_t owner, uint32_t day)
{
    struct fact end = *j->merge;
    FOR_EACH_FACT_IN (fact, j->facts, j->dropped, kind) {
        if (fact->move.from == owner && first_day_of(fact) == day) {
            end = *fact;
        }
    }
    end.kind = kind;
    end.day = fact_day_beside(day, -1);
    end.move.pupil = j->merge->merge.person;
    end.move.from = owner;
    end.move.to = 0;
    end.move.for_good = false; /* It must not cancel the later moves of the kept id. */
    merges_append(j->facts, j->all, &end);
}

/* Adds the change of class that this day needs, if any. Returns whether the pupil is then in the
 * class of the id that was merged away. */
static bool settle_class(struct joining *j, uint32_t day)
{
    const struct fact *own = people_enrolment_in(j->facts, j->kept, day);
    const struct fact *other = people_enrolment_in(j->facts, j->dropped, day);
    const struct fact *shown = people_enrolment_in(j->facts, so_far(j), day);
    if (own != NULL) {
        return other != NULL && other->move.to == own->move.to;
    }
    if (other != NULL && (shown == NULL || shown->move.to != other->move.to)) {
        add_begin(j, other, day);
    } else if (other == NULL && shown != NULL) {
        add_end(j, KIND(PUPIL_LEFT), shown->move.to, day);
    }
    return other != NULL;
}

/* Does what people_in_group() does, in the list of one pupil's moves. */
static const struct fact *joining_of(
    const struct joining *j, struct fact_list list, uint64_t group, uint32_t day)
{
    const struct fact *last = NULL;
    FOR_EACH_FACT_IN (fact, j->facts, list, ANY_KIND) {
        bool concerns = fact->kind == KIND(PUPIL_LEFT) ||
            (fact_is_group_move(fact) && (fact->move.to == group || fact->move.from == group));
        if (concerns && first_day_of(fact) <= day &&
            (last == NULL || first_day_of(fact) > first_day_of(last) ||
                (first_day_of(fact) == first_day_of(last) && fact->move.to != 0)) &&
            !people_is_forestalled(j->facts, list, fact)) {
            last = fact;
        }
    }
    return last != NULL && last->move.to != 0 ? last : NULL;
}

static void settle_group(struct joining *j, uint64_t group, uint32_t day, bool is_same_class)
{
    const struct fact *wanted = joining_of(j, j->kept, group, day);
    if (wanted == NULL && is_same_class) {
        wanted = joining_of(j, j->dropped, group, day);
    }
    bool is_shown = joining_of(j, so_far(j), group, day) != NULL;
    if (wanted != NULL && !is_shown) {
        add_begin(j, wanted, day);
    } else if (wanted == NULL && is_shown) {
        add_end(j, KIND(GROUP_LEFT), group, day);
    }
}

static void settle_day(struct joining *j, uint32_t day)
{
    bool is_same_class = settle_class(j, day);
    FOR_EACH_FACT_IN (joined, j->facts, j->dropped, KIND(GROUP_JOINED)) {
        settle_group(j, joined->move.to, day, is_same_class);
    }
}

/* Copies the dropped id's individual plans. Also adds a copy of the merge for each class and group
 * of that id, because its marks there count even if the pupil is shown in another one. */
static void add_the_rest(struct joining *j)
{
    for (size_t i = 0; i < j->dropped.count; i++) {
        const struct fact *fact = &j->dropped.at[i];
        struct fact copy = *j->merge;
        copy.merge.owner = fact_is_move(fact)    ? fact->move.to
            : fact->kind == KIND(PERSONS_MERGED) ? fact->merge.owner
                                                 : 0;
        if (copy.merge.owner != 0 && facts_in_force(j->facts, fact)) {
            merges_append(j->facts, j->all, &copy);
        } else if (fact->kind == KIND(INDIVIDUAL_PLAN_SET)) {
            copy = *fact;
            copy.plan.pupil = j->merge->merge.person;
            merges_append(j->facts, j->all, &copy);
        }
    }
}

static void join(struct facts *facts, const struct fact *merge, struct merges_list *all)
{
    struct joining j = {.facts = facts,
        .merge = merge,
        .kept = {.at = all->at, .count = all->count},
        .dropped = merges_moves_of(facts, merge->merge.dropped),
        .all = all};
    for (uint32_t day = 0; facts->txn->status == STATUS_OK; day++) {
        day = next_change(&j, j.dropped, day, next_change(&j, j.kept, day, UINT32_MAX));
        if (day == UINT32_MAX) {
            break;
        }
        settle_day(&j, day);
    }
    add_the_rest(&j);
}

/* A merge is stored in the row of the surviving id, after the moves recorded before it. */
struct fact_list merges_moves_of(struct facts *facts, uint64_t person)
{
    const struct fact_row row = {.school = facts->school, .kind = ROW_PUPIL, .a = person};
    const struct fact_list stored = facts_stored(facts, &row);
    struct merges_list all = {0};
    uint64_t as_of = facts->as_of;
    facts->as_of = facts->merges.as_of;
    FOR_EACH_FACT_WITH_HISTORY (fact, stored) {
        if (fact->kind == KIND(PERSONS_MERGED) && facts_in_force(facts, fact)) {
            join(facts, fact, &all);
        }
        merges_append(facts, &all, fact);
    }
    facts->as_of = as_of;
    return (struct fact_list){.at = all.at, .count = all.count};
}
