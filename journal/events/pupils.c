/* Pupils in classes and groups, their own plans, and their guardians. */
#include "journal/facts/department.h"
#include "journal/facts/derive.h"
#include "journal/facts/guardians.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/rules/known.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

/* ---- pupils in classes ---- */

/* From feature level 9 on, a pupil may leave before the day of a move that is already recorded. For
 * example, he leaves in August, before his move to the class of the new school year. */
static bool may_forestall(const struct validation *j, const struct fact *move)
{
    return j->level >= LEVEL_OF_PRESENCE && j->event->kind_case == KIND(PUPIL_LEFT) &&
        move->kind == KIND(PUPIL_MOVED);
}

/* Movements must be recorded in the order of their days. A movement that is dated before an
 * existing one would change the meaning of that one. */
static bool check_later_moves(struct validation *j, uint64_t pupil)
{
    if (j->replaced != NULL) {
        return true; /* A correction keeps the day. */
    }
    const struct fact_list list = facts_with_history(j->facts, ROW_PUPIL, pupil, 0);
    FOR_EACH_FACT_IN (
        fact, j->facts, list, KIND(PUPIL_ENROLLED), KIND(PUPIL_LEFT), KIND(PUPIL_MOVED)) {
        if (fact->day > j->event->day && !may_forestall(j, fact) &&
            !people_is_forestalled(j->facts, list, fact)) {
            return validator_refuse_clash(j, fact);
        }
    }
    return true;
}

static bool rule_pupil_enrolled(struct validation *j)
{
    const Zhurnal__V1__PupilEnrolled *enrolled = j->event->pupil_enrolled;
    uint32_t day = j->event->day;
    if (j->level >= LEVEL_OF_SECOND_YEAR && department_find_naming(j->facts) != NULL) {
        return validator_refuse(j, RULE_DEPARTMENT_ENROLS_NOBODY);
    }
    if (!known_day(j) || known_person(j, enrolled->pupil) == NULL ||
        known_class(j, enrolled->class_id, day) == NULL) {
        return false;
    }
    const struct fact *holder = people_enrolment(j->facts, enrolled->pupil, day);
    if (holder != NULL && j->replaced == NULL) {
        j->verdict->first_index = holder->index;
        return validator_refuse_about(j, RULE_ENROLLED_ELSEWHERE, enrolled->pupil);
    }
    return check_later_moves(j, enrolled->pupil);
}

static void derive_pupil_enrolled(struct derivation *d)
{
    const Zhurnal__V1__PupilEnrolled *e = d->event->pupil_enrolled;
    d->fact.move.pupil = e->pupil;
    d->fact.move.to = e->class_id;
    derive_add(d);
}

static void rows_of_class_move(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PUPIL, fact->move.pupil, 0);
    fact_rows_add(rows, ROW_CLASS, fact->move.from, 0);
    fact_rows_add(rows, ROW_CLASS, fact->move.to, 0);
}

static struct event_scope scope_of_move(const struct fact *fact)
{
    return (struct event_scope){.person = fact->move.pupil};
}

static bool is_same_move(const struct fact *a, const struct fact *b)
{
    return a->move.from == b->move.from && a->move.to == b->move.to;
}

const struct event_row event_pupil_enrolled = {
    .kind = KIND(PUPIL_ENROLLED),
    .level = 1,
    .by = BY_OFFICE,
    .flags = EVENT_ANY_WRITER_CORRECTS | EVENT_IS_LASTING,
    .persons = {PERSONS_ORDER, PERSON_AT(move.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_SHOWN,
    .shown_by = "*",
    .needs = "the person and the class; the pupil is in no other class",
    .meaning = "the pupil is enrolled (зачислен) on `day`, by the school's order (приказ); gives "
               "the role PUPIL",
    .russian = "Зачисление",
    .rule = rule_pupil_enrolled,
    .derive = derive_pupil_enrolled,
    .stored_in = rows_of_class_move,
    .scope = scope_of_move,
    .same_key = is_same_move,
};

static bool check_in_class(struct validation *j, uint64_t pupil, uint64_t class_id)
{
    if (known_person(j, pupil) == NULL || known_class(j, class_id, 0) == NULL) {
        return false;
    }
    if (j->replaced != NULL) {
        return true; /* A correction keeps the class, which was checked for the original event. */
    }
    const struct fact *enrolled = people_enrolment(j->facts, pupil, j->event->day);
    return (enrolled != NULL && enrolled->move.to == class_id) ||
        validator_refuse_about(j, RULE_NOT_IN_CLASS, pupil);
}

/* At feature levels 9 to 11, a PupilLeft that is dated before the pupil's last move may name his
 * current class. Cards and reports then say that he left a class which he never attended. */
static bool has_moved_since(struct validation *j, const Zhurnal__V1__PupilLeft *left)
{
    const struct fact *now = people_enrolment(j->facts, left->pupil, j->today);
    return j->level >= LEVEL_OF_PRESENCE && j->level < LEVEL_OF_SIGNATURES && now != NULL &&
        now->move.to == left->class_id && now->day > j->event->day &&
        people_enrolment(j->facts, left->pupil, j->event->day) != NULL;
}

static bool rule_pupil_left(struct validation *j)
{
    const Zhurnal__V1__PupilLeft *left = j->event->pupil_left;
    const uint32_t last_reason = j->level >= LEVEL_OF_FAMILIES
        ? ZHURNAL__V1__LEAVING_REASON__LEAVING_REASON_FAMILY_EDUCATION
        : ZHURNAL__V1__LEAVING_REASON__LEAVING_REASON_OTHER;
    return known_day(j) && known_value(j, (uint32_t)left->leaving_reason <= last_reason) &&
        (has_moved_since(j, left) || check_in_class(j, left->pupil, left->class_id)) &&
        check_later_moves(j, left->pupil);
}

static void derive_pupil_left(struct derivation *d)
{
    const Zhurnal__V1__PupilLeft *e = d->event->pupil_left;
    d->fact.move.pupil = e->pupil;
    d->fact.move.from = e->class_id;
    d->fact.move.for_good = !d->facts->until_level_8;
    derive_add(d);
}

static bool ends_enrolment_in_class(const struct fact *fact, const struct fact *begun)
{
    return (begun->kind == KIND(PUPIL_ENROLLED) || begun->kind == KIND(PUPIL_MOVED)) &&
        fact->move.pupil == begun->move.pupil && fact->move.from == begun->move.to;
}

/* A PupilLeft cannot be voided if the pupil has returned, because he would be enrolled twice. */
static bool has_returned(struct validation *j, const struct fact *left)
{
    const uint64_t pupil = merges_kept(j->facts, left->move.pupil);
    FOR_EACH_FACT (fact, j->facts, ROW_PUPIL, pupil, KIND(PUPIL_ENROLLED)) {
        if (j->level >= LEVEL_OF_SIGNATURES && fact->day > left->day) {
            return true;
        }
    }
    return false;
}

const struct event_row event_pupil_left = {
    .kind = KIND(PUPIL_LEFT),
    .level = 1,
    .by = BY_OFFICE,
    .flags = EVENT_ANY_WRITER_CORRECTS | EVENT_IS_LASTING,
    .persons = {PERSONS_ORDER, PERSON_AT(move.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_SHOWN,
    .shown_by = "*",
    .needs = "the pupil in the class",
    .meaning = "the pupil has left (выбыл); `day` is the last day in the class. A move that was "
               "recorded for a later day then has no effect",
    .russian = "Выбытие",
    .rule = rule_pupil_left,
    .derive = derive_pupil_left,
    .stored_in = rows_of_class_move,
    .scope = scope_of_move,
    .same_key = is_same_move,
    .is_referred_to = has_returned,
    .ends = ends_enrolment_in_class,
};

static bool rule_pupil_moved(struct validation *j)
{
    const Zhurnal__V1__PupilMoved *moved = j->event->pupil_moved;
    if (!known_day(j) || !check_in_class(j, moved->pupil, moved->from_class) ||
        known_class(j, moved->to_class, j->event->day) == NULL) {
        return false;
    }
    if (moved->from_class == moved->to_class) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    return check_later_moves(j, moved->pupil);
}

static void derive_pupil_moved(struct derivation *d)
{
    const Zhurnal__V1__PupilMoved *e = d->event->pupil_moved;
    d->fact.move.pupil = e->pupil;
    d->fact.move.from = e->from_class;
    d->fact.move.to = e->to_class;
    derive_add(d);
}

const struct event_row event_pupil_moved = {
    .kind = KIND(PUPIL_MOVED),
    .level = 2,
    .by = BY_OFFICE,
    .flags = EVENT_ANY_WRITER_CORRECTS | EVENT_IS_LASTING,
    .persons = {PERSONS_ORDER, PERSON_AT(move.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_SHOWN,
    .shown_by = "*",
    .needs = "the pupil in the first class, and the second class",
    .meaning = "the pupil is moved (переведён) to another class, which may be in the next year; "
               "`day` is the first day there. The pupil leaves the groups of the former class, but "
               "not groups across classes",
    .russian = "Перевод",
    .rule = rule_pupil_moved,
    .derive = derive_pupil_moved,
    .stored_in = rows_of_class_move,
    .scope = scope_of_move,
    .same_key = is_same_move,
    .ends = ends_enrolment_in_class,
};

/* ---- groups ---- */

static bool rule_group_joined(struct validation *j)
{
    const Zhurnal__V1__GroupJoined *joined = j->event->group_joined;
    if (!known_day(j) || known_group(j, joined->group) == NULL ||
        known_pupil(j, joined->pupil) == NULL) {
        return false;
    }
    return known_unheld(j, people_in_group(j->facts, joined->group, joined->pupil, j->event->day));
}

static void derive_group_joined(struct derivation *d)
{
    const Zhurnal__V1__GroupJoined *e = d->event->group_joined;
    d->fact.move.pupil = e->pupil;
    d->fact.move.to = e->group;
    d->fact.move.is_from_level_13 = !d->facts->until_level_12;
    derive_add(d);
}

static void rows_of_group_move(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PUPIL, fact->move.pupil, 0);
    fact_rows_add(rows, ROW_GROUP, fact->move.to != 0 ? fact->move.to : fact->move.from, 0);
}

const struct event_row event_group_joined = {
    .kind = KIND(GROUP_JOINED),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_ORDER, PERSON_AT(move.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_SHOWN,
    .shown_by = "*",
    .needs = "the group and the pupil",
    .meaning = "a pupil is in the group from `day` on",
    .russian = "Зачисление в группу",
    .rule = rule_group_joined,
    .derive = derive_group_joined,
    .stored_in = rows_of_group_move,
    .scope = scope_of_move,
    .same_key = is_same_move,
};

static bool rule_group_left(struct validation *j)
{
    const Zhurnal__V1__GroupLeft *left = j->event->group_left;
    return known_day(j) && known_group(j, left->group) != NULL &&
        (j->replaced != NULL ||
            people_in_group(j->facts, left->group, left->pupil, j->event->day) != NULL ||
            validator_refuse_about(j, RULE_NOT_IN_CLASS, left->pupil));
}

static void derive_group_left(struct derivation *d)
{
    const Zhurnal__V1__GroupLeft *e = d->event->group_left;
    d->fact.move.pupil = e->pupil;
    d->fact.move.from = e->group;
    derive_add(d);
}

static bool ends_enrolment_in_group(const struct fact *fact, const struct fact *begun)
{
    return begun->kind == KIND(GROUP_JOINED) && fact->move.pupil == begun->move.pupil &&
        fact->move.from == begun->move.to;
}

const struct event_row event_group_left = {
    .kind = KIND(GROUP_LEFT),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_ORDER, PERSON_AT(move.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_SHOWN,
    .shown_by = "*",
    .needs = "the group and the pupil in it",
    .meaning = "`day` is the pupil's last day in the group",
    .russian = "Выход из группы",
    .rule = rule_group_left,
    .derive = derive_group_left,
    .stored_in = rows_of_group_move,
    .scope = scope_of_move,
    .same_key = is_same_move,
    .ends = ends_enrolment_in_group,
};

/* ---- plans and guardians ---- */

static bool rule_individual_plan_set(struct validation *j)
{
    const Zhurnal__V1__IndividualPlanSet *set = j->event->individual_plan_set;
    return known_pupil(j, set->pupil) != NULL && known_subject(j, set->subject) != NULL &&
        known_days(j, set->from_day, set->to_day);
}

static void derive_individual_plan_set(struct derivation *d)
{
    const Zhurnal__V1__IndividualPlanSet *e = d->event->individual_plan_set;
    d->fact.plan.pupil = e->pupil;
    d->fact.plan.subject = e->subject;
    d->fact.plan.from_day = e->from_day;
    d->fact.plan.to_day = e->to_day;
    derive_add(d);
}

static void rows_of_plan(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PUPIL, fact->plan.pupil, 0);
}

static struct event_scope scope_of_plan(const struct fact *fact)
{
    return (struct event_scope){.person = fact->plan.pupil};
}

static bool is_same_subject(const struct fact *a, const struct fact *b)
{
    return a->plan.subject == b->plan.subject;
}

const struct event_row event_individual_plan_set = {
    .kind = KIND(INDIVIDUAL_PLAN_SET),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_ORDER, PERSON_AT(plan.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_SHOWN,
    .shown_by = "*",
    .needs = "the pupil and the subject",
    .meaning = "an individual plan (индивидуальный учебный план): the pupil has a page of his own "
               "in the subject; to_day 0 is the end of the school year",
    .russian = "Индивидуальный план",
    .rule = rule_individual_plan_set,
    .derive = derive_individual_plan_set,
    .stored_in = rows_of_plan,
    .scope = scope_of_plan,
    .same_key = is_same_subject,
};

static bool rule_exemption_set(struct validation *j)
{
    const Zhurnal__V1__ExemptionSet *set = j->event->exemption_set;
    return known_pupil(j, set->pupil) != NULL && known_subject(j, set->subject) != NULL &&
        known_days(j, set->from_day, set->to_day);
}

static void derive_exemption_set(struct derivation *d)
{
    const Zhurnal__V1__ExemptionSet *e = d->event->exemption_set;
    d->fact.plan.pupil = e->pupil;
    d->fact.plan.subject = e->subject;
    d->fact.plan.from_day = e->from_day;
    d->fact.plan.to_day = e->to_day;
    derive_add(d);
}

static void rows_of_exemption(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PERSON, fact->plan.pupil, 0);
}

static struct event_scope scope_of_exemption(const struct fact *fact)
{
    return (struct event_scope){.person = fact->plan.pupil, .is_private = true};
}

const struct event_row event_exemption_set = {
    .kind = KIND(EXEMPTION_SET),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_ORDER, PERSON_AT(plan.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_REGISTERED,
    .shown_by = "*",
    .needs = "the pupil and the subject",
    .meaning = "the pupil is exempt (освобождён) from the subject, and needs no marks in it",
    .russian = "Освобождение",
    .rule = rule_exemption_set,
    .derive = derive_exemption_set,
    .stored_in = rows_of_exemption,
    .scope = scope_of_exemption,
    .same_key = is_same_subject,
};

/* Another GuardianLinked for the same pair replaces the link, with or without the right to read. */
static bool rule_guardian_linked(struct validation *j)
{
    const Zhurnal__V1__GuardianLinked *linked = j->event->guardian_linked;
    if (!known_day(j) || known_person(j, linked->guardian) == NULL ||
        known_person(j, linked->pupil) == NULL) {
        return false;
    }
    bool is_self = linked->guardian_kind == ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_SELF;
    bool is_kind = linked->guardian_kind >= ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_PARENT &&
        linked->guardian_kind <= ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_SELF;
    return (is_kind && is_self == (linked->guardian == linked->pupil)) ||
        validator_refuse(j, RULE_VALUE_MISSING);
}

static void derive_guardian_linked(struct derivation *d)
{
    const Zhurnal__V1__GuardianLinked *e = d->event->guardian_linked;
    d->fact.guardian.guardian = e->guardian;
    d->fact.guardian.pupil = e->pupil;
    d->fact.guardian.guardian_kind = derive_byte((uint32_t)e->guardian_kind);
    d->fact.guardian.restricted = e->restricted;
    derive_add(d);
}

static void rows_of_guardian(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PERSON, fact->guardian.pupil, 0);
    fact_rows_add(rows, ROW_PERSON, fact->guardian.guardian, 0);
}

static struct event_scope scope_of_guardian(const struct fact *fact)
{
    return (struct event_scope){.person = fact->guardian.pupil, .is_private = true};
}

static bool is_same_guardian(const struct fact *a, const struct fact *b)
{
    return a->guardian.guardian == b->guardian.guardian;
}

const struct event_row event_guardian_linked = {
    .kind = KIND(GUARDIAN_LINKED),
    .level = 1,
    .by = BY_OFFICE,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_ORDER, PERSON_AT(guardian.pupil), PERSON_AT(guardian.guardian)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "both persons",
    .meaning = "links a parent or other legal guardian (законный представитель) to a pupil; gives "
               "the role GUARDIAN. A restricted guardian may not read the pupil's data",
    .russian = "Законный представитель",
    .rule = rule_guardian_linked,
    .derive = derive_guardian_linked,
    .stored_in = rows_of_guardian,
    .scope = scope_of_guardian,
    .same_key = is_same_guardian,
};

static bool rule_guardian_unlinked(struct validation *j)
{
    const Zhurnal__V1__GuardianUnlinked *unlinked = j->event->guardian_unlinked;
    if (!known_day(j) || known_person(j, unlinked->pupil) == NULL) {
        return false;
    }
    const struct guardian_link link =
        guardians_link(j->facts, unlinked->guardian, unlinked->pupil, j->event->day);
    return known_to_end(j, guardians_is_listed(link) ? link.fact : NULL, unlinked->guardian);
}

static void derive_guardian_unlinked(struct derivation *d)
{
    const Zhurnal__V1__GuardianUnlinked *e = d->event->guardian_unlinked;
    d->fact.guardian.guardian = e->guardian;
    d->fact.guardian.pupil = e->pupil;
    derive_add(d);
}

static bool ends_link(const struct fact *fact, const struct fact *begun)
{
    return begun->kind == KIND(GUARDIAN_LINKED) &&
        fact->guardian.guardian == begun->guardian.guardian &&
        fact->guardian.pupil == begun->guardian.pupil;
}

const struct event_row event_guardian_unlinked = {
    .kind = KIND(GUARDIAN_UNLINKED),
    .level = 1,
    .by = BY_OFFICE,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_ORDER, PERSON_AT(guardian.pupil), PERSON_AT(guardian.guardian)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "GuardianLinked",
    .meaning = "`day` is the first day on which the person is no longer the pupil's guardian",
    .russian = "Снятие законного представителя",
    .rule = rule_guardian_unlinked,
    .derive = derive_guardian_unlinked,
    .stored_in = rows_of_guardian,
    .scope = scope_of_guardian,
    .same_key = is_same_guardian,
    .ends = ends_link,
};
