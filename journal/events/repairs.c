/* Persons who were registered by mistake, or twice. */
#include "journal/facts/derive.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/rules/known.h"
#include "journal/rules/records.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

/* To merge two persons, they may have this many class moves together. More would be slow. */
enum { MOVES_MAX = 300 };

/* Whether the fact gives a staff role. At level 1 RoleGranted also made pupils and guardians. */
static bool is_wide_role(const struct fact *fact)
{
    return event_table_tie(fact) == PERSONS_ROLE &&
        (fact->kind != KIND(ROLE_GRANTED) ||
            (fact->role.role != ZHURNAL__V1__ROLE__ROLE_PUPIL &&
                fact->role.role != ZHURNAL__V1__ROLE__ROLE_GUARDIAN));
}

/* The journal must keep showing who wrote what. So a person can be removed, or merged into another,
 * only if his assignments are voided, and he has written nothing on their pages. */
static bool check_no_assignments(struct validation *j, uint64_t person)
{
    const struct fact_list list = facts_with_history(j->facts, ROW_PERSON, person, 0);
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (is_wide_role(fact) ||
            (event_table_tie(fact) == PERSONS_ASSIGNMENT && facts_in_force(j->facts, fact)) ||
            (fact->kind == KIND(TEACHING_ASSIGNED) &&
                records_has_written(j->facts, person, fact->assignment.of))) {
            return validator_refuse_about(j, RULE_HAS_POSTS, person);
        }
    }
    return true;
}

/* ---- removal ---- */

static bool stop(void *arg, const struct fact *fact)
{
    (void)arg;
    (void)fact;
    return false;
}

static bool has_messages(struct facts *facts, uint64_t person)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    facts_walk_open(&walk, facts, ROW_MESSAGES, person, 0);
    bool found = facts_walk_next(&walk, &row, &list);
    facts_walk_close(&walk);
    return found;
}

static bool has_records(struct facts *facts, uint64_t person)
{
    return records_keep_person(facts, person) || has_messages(facts, person) ||
        !records_of_periods(facts, person, stop, NULL) ||
        !records_of_lessons(facts, person, stop, NULL);
}

/* Refuses if this entry has marks or the like before this event: a search would not see them. */
static bool check_no_records_before(struct validation *j)
{
    for (size_t i = 0; i + 1 < j->number; i++) {
        const struct event_row *row =
            event_table_find((uint32_t)j->entry->draft->events[i]->kind_case);
        const bool is_record = row->persons.tie == PERSONS_RECORD &&
            (j->level >= LEVEL_OF_SIGNATURES || (row->flags & EVENT_IS_LASTING) == 0);
        if (is_record || (row->flags & EVENT_IS_IMPORTED) != 0) {
            return validator_refuse(j, RULE_NOT_MIXED);
        }
    }
    return true;
}

static bool rule_person_removed(struct validation *j)
{
    uint64_t person = j->event->person_removed->person;
    return known_person(j, person) != NULL && check_no_records_before(j) &&
        check_no_assignments(j, person) &&
        (!has_records(j->facts, person) || validator_refuse_about(j, RULE_HAS_RECORDS, person));
}

/* evolve.c retires the facts of the person. */
static void derive_person_removed(struct derivation *d)
{
    d->fact.person.person = d->event->person_removed->person;
    derive_add(d);
}

static void rows_of_removal(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PERSON, fact->person.person, 0);
}

static struct event_scope scope_of_removal(const struct fact *fact)
{
    return (struct event_scope){.person = fact->person.person};
}

const struct event_row event_person_removed = {
    .kind = KIND(PERSON_REMOVED),
    .level = 10,
    .by = BY_OFFICE,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_SHOWN,
    .shown_by = "*",
    .needs = "the person, without assignments and records",
    .meaning =
        "a person who was registered by mistake is removed (удаление), with enrolments, groups, "
        "links to guardians and codes",
    .russian = "Удаление личной карточки",
    .rule = rule_person_removed,
    .derive = derive_person_removed,
    .stored_in = rows_of_removal,
    .scope = scope_of_removal,
};

/* ---- merge ---- */

static bool are_linked(struct validation *j, uint64_t person, uint64_t other)
{
    FOR_EACH_FACT (fact, j->facts, ROW_PERSON, person, KIND(GUARDIAN_LINKED)) {
        if (fact->guardian.guardian == other || fact->guardian.pupil == other) {
            return true;
        }
    }
    return false;
}

static bool check_size(struct validation *j, uint64_t person, uint64_t dropped)
{
    size_t ids = merges_ids_of(j->facts, person).count + merges_ids_of(j->facts, dropped).count;
    size_t moves = facts_with_history(j->facts, ROW_PUPIL, person, 0).count +
        facts_with_history(j->facts, ROW_PUPIL, dropped, 0).count;
    return (ids <= MERGES_IDS_MAX && moves <= MOVES_MAX) || validator_refuse(j, RULE_ROW_FULL);
}

static bool refuse_final_mark(void *arg, const struct fact *fact)
{
    return validator_refuse_about(arg, RULE_TWO_FINAL_MARKS, fact->final.subject);
}

static bool refuse_locked(void *arg, const struct fact *opened, const struct fact *period)
{
    (void)period;
    return validator_refuse_about(arg, RULE_PAGE_LOCKED, opened->page.page);
}

/* Refuses a person who has the same id as a class or a group, which the first feature levels
 * allowed. A merge would move that class's pages and messages to the other person. */
static bool check_own_id(struct validation *j, uint64_t person)
{
    return j->level < LEVEL_OF_SECOND_YEAR || !known_as_class_or_group(j, person) ||
        validator_refuse_about(j, RULE_ID_TAKEN, person);
}

static bool rule_persons_merged(struct validation *j)
{
    uint64_t person = j->event->persons_merged->person;
    uint64_t dropped = j->event->persons_merged->dropped;
    if (known_person(j, person) == NULL || known_person(j, dropped) == NULL) {
        return false;
    }
    if (person == dropped || are_linked(j, person, dropped)) {
        return validator_refuse(j, RULE_NOT_ONE_PERSON);
    }
    return check_own_id(j, person) && check_own_id(j, dropped) && check_no_records_before(j) &&
        check_no_assignments(j, dropped) && check_size(j, person, dropped) &&
        records_clashing(j->facts, person, dropped, refuse_final_mark, j) &&
        records_locked(j, person, dropped, refuse_locked, j);
}

static void derive_persons_merged(struct derivation *d)
{
    d->fact.merge.person = d->event->persons_merged->person;
    d->fact.merge.dropped = d->event->persons_merged->dropped;
    derive_add(d);
}

/* The fact is in the rows of both persons, so that their registrations cannot be voided. */
static void rows_of_merge(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add_one(rows, ROW_MERGES);
    fact_rows_add(rows, ROW_PUPIL, fact->merge.person, 0);
    fact_rows_add(rows, ROW_PERSON, fact->merge.dropped, 0);
}

static struct event_scope scope_of_merge(const struct fact *fact)
{
    return (struct event_scope){.person = fact->merge.person};
}

static bool may_void_merge(struct validation *j)
{
    if (j->entry->draft->actor->role != ZHURNAL__V1__ROLE__ROLE_HEAD) {
        return validator_refuse(j, RULE_ROLE_MAY_NOT);
    }
    return records_locked(j, merges_kept(j->facts, j->replaced->merge.person),
        j->replaced->merge.dropped, refuse_locked, j);
}

const struct event_row event_persons_merged = {
    .kind = KIND(PERSONS_MERGED),
    .level = 10,
    .by = BY_OFFICE,
    .flags = EVENT_IS_ACTION,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_SHOWN,
    .shown_by = "*",
    .needs = "both persons; their signed-off pages are unlocked",
    .meaning = "two ids are merged into one person (объединение), who has the records of both. "
               "Only the head can void it",
    .russian = "Объединение личных карточек",
    .rule = rule_persons_merged,
    .derive = derive_persons_merged,
    .stored_in = rows_of_merge,
    .scope = scope_of_merge,
    .may_void = may_void_merge,
};
