/* The rows of a school in which persons were merged, as they are shown (merges.h). */
#include "journal/facts/merges.h"
#include "journal/rules/event_table.h"
#include "proto/short_names.h"

static struct fact_list list_of(const struct merges_list *list)
{
    return (struct fact_list){.at = list->at, .count = list->count};
}

static void append_all(struct facts *facts, struct merges_list *list, struct fact_list more)
{
    FOR_EACH_FACT_WITH_HISTORY (fact, more) {
        merges_append(facts, list, fact);
    }
}

static bool names_a_merged_id(struct facts *facts, const struct fact *fact)
{
    struct fact copy = *fact;
    uint64_t *fields[EVENT_PERSONS_MAX];
    for (size_t i = event_table_persons(&copy, fields); i > 0; i--) {
        if (merges_name(facts, *fields[i - 1])) {
            return true;
        }
    }
    return false;
}

static bool is_touched(struct facts *facts, struct fact_list list)
{
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (names_a_merged_id(facts, fact)) {
            return true;
        }
    }
    return false;
}

/* ---- guardians ---- */

static bool is_link_before(
    const struct facts *facts, const struct fact *fact, const struct fact *merge)
{
    return (fact->kind == KIND(GUARDIAN_LINKED) || fact->kind == KIND(GUARDIAN_UNLINKED)) &&
        fact_stood_at(fact, facts->merges.as_of) &&
        (fact->index < merge->index || (fact->index == merge->index && fact->event < merge->event));
}

/* The last facts about a guardian and a pupil before a merge. */
struct link_state {
    const struct fact *last, *last_link;
};

static struct link_state state_of(const struct facts *facts, const struct merges_list *list,
    const struct fact *merge, uint64_t guardian, uint64_t pupil)
{
    struct link_state state = {0};
    for (size_t i = 0; i < list->count; i++) {
        const struct fact *fact = &list->at[i];
        if (!is_link_before(facts, fact, merge) || fact->guardian.guardian != guardian ||
            fact->guardian.pupil != pupil) {
            continue;
        }
        if (state.last == NULL || fact->day >= state.last->day) {
            state.last = fact;
        }
        if (fact->kind == KIND(GUARDIAN_LINKED) &&
            (state.last_link == NULL || fact->day >= state.last_link->day)) {
            state.last_link = fact;
        }
    }
    return state;
}

static uint64_t other_id(const struct fact *merge, uint64_t id)
{
    return id == merge->merge.person ? merge->merge.dropped
        : id == merge->merge.dropped ? merge->merge.person
                                     : id;
}

/* If the same guardian and pupil were linked under both ids, a restriction of either link wins, and
 * the end of one link does not end the other. Events after the merge apply as usual. */
static void settle_links(struct facts *facts, struct merges_list *list, const struct fact *merge)
{
    for (size_t i = 0; i < list->count; i++) {
        struct fact *fact = &list->at[i];
        uint64_t guardian = other_id(merge, fact->guardian.guardian);
        uint64_t pupil = other_id(merge, fact->guardian.pupil);
        if (!is_link_before(facts, fact, merge) ||
            (guardian == fact->guardian.guardian && pupil == fact->guardian.pupil)) {
            continue;
        }
        const struct link_state twin = state_of(facts, list, merge, guardian, pupil);
        if (twin.last_link == NULL) {
            continue;
        }
        if (fact->kind == KIND(GUARDIAN_LINKED)) {
            fact->guardian.restricted |= twin.last_link->guardian.restricted;
        } else if (twin.last == twin.last_link) {
            fact->gone_index = merge->index;
            fact->gone_event = merge->event;
        }
    }
}

static void rename_once(struct fact *fact, const struct fact *merge)
{
    uint64_t *fields[EVENT_PERSONS_MAX];
    for (size_t k = event_table_persons(fact, fields); k > 0; k--) {
        if (*fields[k - 1] == merge->merge.dropped) {
            *fields[k - 1] = merge->merge.person;
        }
    }
}

/* Applies one merge after the other, because each resolves the links as they were at its time. */
static void merge_links(struct facts *facts, struct merges_list *list)
{
    for (size_t m = 0; m < facts->merges.count; m++) {
        const struct fact *merge = &facts->merges.at[m];
        if (!fact_stood_at(merge, facts->merges.as_of)) {
            continue;
        }
        settle_links(facts, list, merge);
        for (size_t i = 0; i < list->count; i++) {
            rename_once(&list->at[i], merge);
        }
    }
}

/* ---- rows of one person ---- */

/* An id that was merged away shows only its name, for its messages and for the merge itself. */
static struct fact_list show_dropped(struct facts *facts, struct fact_list stored)
{
    struct merges_list list = {0};
    FOR_EACH_FACT_WITH_HISTORY (fact, stored) {
        uint16_t kind = fact->kind;
        if (kind == KIND(PERSON_REGISTERED) || kind == KIND(PERSON_UPDATED)) {
            merges_append(facts, &list, fact);
        }
    }
    return list_of(&list);
}

/* The facts of the kept id come last, so its name wins. The other ids fill in what it lacks. */
static struct fact_list show_union(
    struct facts *facts, const struct fact_row *row, struct fact_list stored)
{
    const struct merges_ids ids = merges_ids_of(facts, row->a);
    struct merges_list list = {0};
    struct fact_row other = *row;
    for (size_t i = ids.count; i > 1; i--) {
        other.a = ids.at[i - 1];
        append_all(facts, &list, facts_stored(facts, &other));
    }
    append_all(facts, &list, stored);
    if (row->kind == ROW_PERSON) {
        merge_links(facts, &list);
    }
    list.count = merges_rename_all(facts, list.at, list.count);
    if (!fact_row_is_single(row->kind) || list.at == NULL) {
        return list_of(&list);
    }
    const struct fact *newest = &list.at[0];
    for (size_t i = 1; i < list.count; i++) {
        newest = list.at[i].index > newest->index ? &list.at[i] : newest;
    }
    return (struct fact_list){.at = newest, .count = 1};
}

static struct fact_list show_person(
    struct facts *facts, const struct fact_row *row, struct fact_list stored)
{
    if (merges_dropping(facts, row->a) != NULL) {
        return show_dropped(facts, stored);
    }
    if (row->kind == ROW_ACCOUNT || row->kind == ROW_SUBSCRIPTION ||
        (!merges_name(facts, row->a) && !is_touched(facts, stored))) {
        return stored;
    }
    return row->kind == ROW_PUPIL ? merges_moves_of(facts, row->a) : show_union(facts, row, stored);
}

bool merges_next_row(struct facts *facts, struct fact_row *row)
{
    const struct merges_ids ids = merges_ids_of(facts, row->a);
    uint64_t first = 0;
    bool is_found = false;
    for (size_t i = 0; i < ids.count; i++) {
        struct facts_walk walk;
        struct fact_row next = *row;
        next.a = ids.at[i];
        facts_walk_open(&walk, facts, next.kind, next.a, next.b);
        if (facts_walk_seek(&walk, &next) && (!is_found || next.b < first)) {
            first = next.b;
            is_found = true;
        }
        facts_walk_close(&walk);
    }
    row->b = first;
    return is_found;
}

/* ---- rows of many persons ---- */

static bool is_move_of(const struct fact *fact, uint64_t owner)
{
    return fact_is_move(fact) && (fact->move.to == owner || fact->move.from == owner);
}

static bool has_member(const struct merges_list *list, uint64_t owner, uint64_t pupil)
{
    for (size_t i = 0; i < list->count; i++) {
        if (is_move_of(&list->at[i], owner) && list->at[i].move.pupil == pupil) {
            return true;
        }
    }
    return false;
}

/* The row of a class or a group shows the same moves of a merged pupil as his own row does. */
static struct fact_list show_members(struct facts *facts, uint64_t owner, struct fact_list stored)
{
    struct merges_list list = {0};
    FOR_EACH_FACT_WITH_HISTORY (fact, stored) {
        if (!is_move_of(fact, owner) || !merges_name(facts, fact->move.pupil)) {
            merges_append(facts, &list, fact);
            continue;
        }
        uint64_t pupil = merges_kept(facts, fact->move.pupil);
        if (has_member(&list, owner, pupil)) {
            continue;
        }
        const struct fact_list moves = facts_with_history(facts, ROW_PUPIL, pupil, 0);
        FOR_EACH_FACT_WITH_HISTORY (other, moves) {
            if (is_move_of(other, owner)) {
                merges_append(facts, &list, other);
            }
        }
    }
    return list_of(&list);
}

static struct fact_list show_renamed(struct facts *facts, struct fact_list stored)
{
    struct merges_list list = {0};
    append_all(facts, &list, stored);
    list.count = merges_rename_all(facts, list.at, list.count);
    return list_of(&list);
}

struct fact_list merges_show(
    struct facts *facts, const struct fact_row *row, struct fact_list stored)
{
    switch ((int)row->kind) {
    case ROW_CLASS:
    case ROW_GROUP:
        return is_touched(facts, stored) ? show_members(facts, row->a, stored) : stored;
    case ROW_PAGE:
    case ROW_DAYS:
    case ROW_LESSON:
    case ROW_NAMED_BY:
    case ROW_ANSWERS:
        return is_touched(facts, stored) ? show_renamed(facts, stored) : stored;
    default:
        return show_person(facts, row, stored);
    }
}
