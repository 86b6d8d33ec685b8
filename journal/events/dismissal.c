/* A staff member leaves, and may be hired again. facts/people.h describes the effects. */
#include "base/civil_day.h"
#include "journal/facts/derive.h"
#include "journal/facts/people.h"
#include "journal/rules/known.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

/* Nobody may end or restore a role that he could not revoke, or decide on his own dismissal. But a
 * person whom the founder has since made the head may change his own old dismissal. */
static bool check_decider(struct validation *j, uint64_t person, uint32_t last_day)
{
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    const enum people_rank rank =
        people_rank_to_dismiss(j->facts, person, civil_day_add(last_day, 1));
    if (rank == RANK_OF_HEAD && j->replaced == NULL) {
        return validator_refuse(j, RULE_MAY_NOT_DISMISS);
    }
    const bool is_head = actor->role == ZHURNAL__V1__ROLE__ROLE_HEAD;
    return ((is_head || rank == RANK_OF_OTHERS) &&
               (actor->person != person || rank == RANK_OF_HEAD)) ||
        validator_refuse(j, RULE_MAY_NOT_DISMISS);
}

static bool may_change(struct validation *j)
{
    return check_decider(j, j->replaced->dismissal.person, j->replaced->dismissal.last_day);
}

/* Checks that the person was hired again between any two dismissals. */
static bool check_order(struct validation *j, const Zhurnal__V1__StaffDismissed *e)
{
    bool is_later = false;
    for (const struct fact *at = dismissals_next(j->facts, e->person, NULL); at != NULL;
         at = dismissals_next(j->facts, e->person, at)) {
        const uint32_t back_day = is_later ? e->back_day : at->dismissal.back_day;
        const uint32_t last_day = is_later ? at->dismissal.last_day : e->last_day;
        if (validator_replaces(j, at)) {
            is_later = true;
        } else if (back_day == 0 || last_day < back_day) {
            return validator_refuse_about(j, RULE_PERSON_DISMISSED, e->person);
        }
    }
    return true;
}

/* Below feature level 13 an assignment that was voided counts too. */
static bool check_staff(struct validation *j, uint64_t person)
{
    FOR_EACH_FACT_WITH_HISTORY (assignment, facts_with_history(j->facts, ROW_PERSON, person, 0)) {
        if (dismissals_holder(assignment) == person &&
            (j->level < LEVEL_OF_FAMILIES || facts_in_force(j->facts, assignment))) {
            return true;
        }
    }
    return known_to_end(j, NULL, person);
}

static bool rule_staff_dismissed(struct validation *j)
{
    const Zhurnal__V1__StaffDismissed *e = j->event->staff_dismissed;
    if (!civil_day_exists(e->last_day) || (e->back_day != 0 && !civil_day_exists(e->back_day))) {
        return validator_refuse(j, RULE_DAY_MISSING);
    }
    return known_days(j, e->last_day + 1, e->back_day) && known_person(j, e->person) != NULL &&
        check_staff(j, e->person) && check_decider(j, e->person, e->last_day) &&
        (j->replaced == NULL || may_change(j)) && check_order(j, e);
}

static void derive_staff_dismissed(struct derivation *d)
{
    const Zhurnal__V1__StaffDismissed *e = d->event->staff_dismissed;
    d->fact.dismissal.person = e->person;
    d->fact.dismissal.last_day = e->last_day;
    d->fact.dismissal.back_day = e->back_day;
    derive_add(d);
}

static void rows_of_dismissal(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PERSON, fact->dismissal.person, 0);
    fact_rows_add_one(rows, ROW_SCHOOL);
}

static struct event_scope scope_of_dismissal(const struct fact *fact)
{
    return (struct event_scope){.person = fact->dismissal.person, .is_private = true};
}

const struct event_row event_staff_dismissed = {
    .kind = KIND(STAFF_DISMISSED),
    .level = LEVEL_OF_SECOND_YEAR,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_ASSIGNMENT},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the person, who has or had an assignment",
    .meaning = "a dismissal (увольнение) ends all assignments, roles and substitutions",
    .russian = "Увольнение",
    .rule = rule_staff_dismissed,
    .derive = derive_staff_dismissed,
    .stored_in = rows_of_dismissal,
    .scope = scope_of_dismissal,
    .same_key = event_key_is_row,
    .may_void = may_change,
};
