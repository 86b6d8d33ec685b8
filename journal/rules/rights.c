#include "journal/rules/rights.h"

#include "journal/facts/people.h"
#include "journal/facts/protection.h"
#include "journal/rules/records.h"
#include "proto/short_names.h"

/* ---- roles ---- */

/* Whether the person has or had an assignment of this kind. Its page is checked for each event. */
static bool had_assignment(
    struct validation *j, struct fact_list list, uint16_t kind, uint64_t person)
{
    FOR_EACH_FACT_IN (fact, j->facts, list, kind) {
        if ((kind != KIND(SUBSTITUTION_SET) || fact->substitution.substitute == person) &&
            (kind != KIND(GUARDIAN_LINKED) || fact->guardian.guardian == person) &&
            dismissals_allow(j->facts, fact, j->today)) {
            return true;
        }
    }
    return false;
}

static bool holds_role(struct validation *j, uint64_t person, uint32_t role)
{
    /* Nearly all entries take this fast path. */
    if (role == ROLE(SUBJECT_TEACHER) && dismissals_next(j->facts, person, NULL) == NULL) {
        return facts_first(j->facts, ROW_PERSON, person, KIND(TEACHING_ASSIGNED)) != NULL;
    }
    const struct fact_list list = facts_with_history(j->facts, ROW_PERSON, person, 0);
    switch (role) {
    case ROLE(HEAD):
    case ROLE(DEPUTY):
    case ROLE(SECRETARY):
    case ROLE(TECH):
        return people_role(j->facts, person, role, j->today) != NULL;
    case ROLE(SUBJECT_TEACHER):
        return had_assignment(j, list, KIND(TEACHING_ASSIGNED), person);
    case ROLE(CLASS_TEACHER):
        return had_assignment(j, list, KIND(CLASS_TEACHER_ASSIGNED), person);
    case ROLE(SUBSTITUTE):
        return had_assignment(j, list, KIND(SUBSTITUTION_SET), person);
    case ROLE(PUPIL):
        return people_enrolment(j->facts, person, j->today) != NULL;
    case ROLE(GUARDIAN):
        return had_assignment(j, list, KIND(GUARDIAN_LINKED), person);
    case ROLE(SYSTEM):
        return person == 0;
    default:
        return false;
    }
}

/* From level 4 on, a front end records some events itself, in the role SYSTEM, without a person. */
static bool is_system(const struct validation *j, const Zhurnal__V1__Actor *actor)
{
    return j->level >= LEVEL_OF_SYSTEM && (int)actor->role == ROLE(SYSTEM);
}

/* Returns the enum event_by bit of the caller's certificate, or 0 if it writes for persons. */
static uint32_t bit_of(const struct validation *j)
{
    switch ((int)j->entry->principal->kind) {
    case ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FOUNDER:
        return BY_FOUNDER;
    case ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_OPERATOR:
        return BY_OPERATOR;
    case ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_NODE:
        return BY_NODE;
    default:
        return 0;
    }
}

bool rights_check_actor(struct validation *j)
{
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    if (bit_of(j) != 0) {
        return actor == NULL || validator_refuse(j, RULE_ACTOR_NOT_EXPECTED);
    }
    return (actor != NULL && (actor->person != 0 || is_system(j, actor)) && actor->role > 0 &&
               (int)actor->role <= ROLE(SYSTEM)) ||
        validator_refuse(j, RULE_ACTOR_MISSING);
}

bool rights_check_role(struct validation *j)
{
    uint32_t certificate = bit_of(j);
    if (certificate != 0) {
        return (j->row->by & certificate) != 0 || validator_refuse(j, RULE_ROLE_MAY_NOT);
    }
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    uint32_t role = (uint32_t)actor->role;
    if ((event_table_by(j->row, j->level) & 1U << role) == 0 && !j->is_import) {
        return validator_refuse(j, RULE_ROLE_MAY_NOT);
    }
    if (holds_role(j, actor->person, role)) {
        return true;
    }
    const bool is_gone =
        (BY_FAMILY & 1U << role) == 0 && dismissals_is_gone(j->facts, actor->person, j->today);
    return validator_refuse_about(
        j, is_gone ? RULE_ACTOR_DISMISSED : RULE_ROLE_NOT_HELD, actor->person);
}

bool rights_to_pupil(struct validation *j, uint64_t pupil)
{
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    const struct fact *enrolled = people_enrolment(j->facts, pupil, j->today);
    uint64_t class_id = enrolled != NULL ? enrolled->move.to : 0;
    return (int)actor->role != ROLE(CLASS_TEACHER) ||
        (class_id != 0 &&
            people_class_teacher(j->facts, actor->person, class_id, j->today) != NULL) ||
        validator_refuse_about(j, RULE_NOT_OWN_PUPIL, pupil);
}

/* ---- what only the head may do with two-factor sign-in on ---- */

static bool says_name(uint32_t surname, uint32_t given_name, uint32_t patronymic)
{
    return surname != 0 || given_name != 0 || patronymic != 0;
}

/* Whose name the event changes; 0: nobody's. The validator reads no text, so a part counts even if
 * it says the same as before. */
static uint64_t renamed_by(const struct validation *j)
{
    const struct fact *old = j->replaced;
    const Zhurnal__V1__PersonUpdated *e = j->event->person_updated;
    if (j->event->kind_case == KIND(PERSON_UPDATED) &&
        says_name(e->surname_part, e->given_name_part, e->patronymic_part)) {
        return e->person;
    }
    const bool ends_name = old != NULL &&
        (old->kind == KIND(PERSON_REGISTERED) ||
            says_name(old->person.surname, old->person.given_name, old->person.patronymic));
    return ends_name ? old->person.person : 0;
}

static bool check_not_of_office(struct validation *j, uint64_t person, enum rule rule)
{
    return people_rank_from(j->facts, person, j->today) == RANK_OF_OTHERS ||
        validator_refuse_about(j, rule, person);
}

/* Refuses what only the head may do. Others may end a role or guardian link, but not undo that. */
static bool check_not_heads_action(struct validation *j, uint32_t kind)
{
    const struct fact *old = j->replaced;
    uint64_t pupil;
    switch (kind) {
    case KIND(ROLE_GRANTED):
    case KIND(ACTING_HEAD_APPOINTED):
        return event_table_is_idle(j->event) || validator_refuse(j, RULE_HEAD_APPOINTS);
    case KIND(ROLE_REVOKED):
        return old == NULL || validator_refuse(j, RULE_HEAD_APPOINTS);
    case KIND(STAFF_DISMISSED):
        return old == NULL || check_not_of_office(j, old->dismissal.person, RULE_HEAD_APPOINTS);
    case KIND(PERSONS_MERGED):
        return validator_refuse(j, RULE_HEAD_MERGES);
    case KIND(PERSON_REGISTERED):
    case KIND(PERSON_UPDATED):
        pupil = renamed_by(j);
        return pupil == 0 || !records_has_marks(j->facts, pupil, 0) ||
            validator_refuse_about(j, RULE_HEAD_RENAMES, pupil);
    case KIND(GUARDIAN_LINKED):
        return check_not_of_office(j,
            old != NULL ? old->guardian.guardian : j->event->guardian_linked->guardian,
            RULE_HEAD_LINKS);
    case KIND(GUARDIAN_UNLINKED):
        return old == NULL || check_not_of_office(j, old->guardian.guardian, RULE_HEAD_LINKS);
    default:
        return true;
    }
}

bool rights_check_protection(struct validation *j)
{
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    /* Only BY_OFFICE records head-only events, so for other roles no facts are read here. */
    if (actor == NULL || (BY_OFFICE & 1U << actor->role) == 0 ||
        !protection_holds(j->facts, j->today) ||
        protection_is_head(j->facts, actor->person, j->today)) {
        return true;
    }
    return check_not_heads_action(
        j, j->replaced != NULL ? j->replaced->kind : (uint32_t)j->event->kind_case);
}

/* ---- since when a right is recorded ---- */

static bool held_of(const struct fact *fact, uint32_t day)
{
    switch (fact->kind) {
    case KIND(TEACHING_ASSIGNED):
        return fact->assignment.from_day <= day;
    case KIND(SUBSTITUTION_SET):
        return fact->substitution.from_day <= day;
    default:
        return true; /* Other kinds have one day, which a correction cannot change. */
    }
}

int64_t rights_since_ms(struct validation *j, const struct fact *fact, uint32_t day)
{
    const struct fact_list list = event_table_first_row(j->facts, fact);
    for (size_t i = list.count; i > 0; i--) {
        const struct fact *before = &list.at[i - 1];
        if (before->gone_index == fact->index && before->gone_event == fact->event &&
            before->kind == fact->kind && held_of(before, day)) {
            fact = before;
        }
    }
    return fact->recorded_at_ms;
}

/* ---- lessons ---- */

bool rights_to_lesson(
    struct validation *j, const struct rights_place *place, struct rights_grant *grant)
{
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    bool holds_page = false;
    const struct fact *right;
    if ((int)actor->role == ROLE(SUBSTITUTE)) {
        right = people_substitution(j->facts, actor->person, place->page, place->day, place->slot);
    } else {
        /* Today's teacher of the page may write to all its lessons, also those of earlier
         * teachers. */
        holds_page = people_teaching(j->facts, actor->person, place->page, j->today) != NULL;
        right = people_teaching(j->facts, actor->person, place->page, place->day);
    }
    if (!holds_page && (right == NULL || !dismissals_allow(j->facts, right, j->today))) {
        return validator_refuse_about(j, RULE_NOT_OWN_PAGE, place->page);
    }
    grant->until_limit = !holds_page &&
        !(j->level >= LEVEL_OF_SIGNATURES && right->kind == KIND(TEACHING_ASSIGNED) &&
            people_keeps_page(j->facts, actor->person, place->page, j->today));
    grant->since_ms = right != NULL ? rights_since_ms(j, right, place->day) : 0;
    return true;
}
