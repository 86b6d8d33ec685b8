/* Persons, their roles, and the assignments of teachers. */
#include "journal/facts/people.h"

#include "journal/facts/derive.h"
#include "journal/rules/known.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

static bool check_end(struct validation *j, uint32_t last_day)
{
    return last_day != 0 || validator_refuse(j, RULE_DAY_MISSING);
}

/* ---- persons ---- */

/* The person may have been granted a role before the registration. */
static bool rule_person_registered(struct validation *j)
{
    uint64_t person = j->event->person_registered->person;
    const struct fact *holder = facts_newest(j->facts, ROW_PERSON, person, KIND(PERSON_REGISTERED));
    if (person == 0) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    return (holder == NULL || validator_replaces(j, holder) || validator_refuse_clash(j, holder)) &&
        known_as_free(j, person);
}

static void derive_person_registered(struct derivation *d)
{
    const Zhurnal__V1__PersonRegistered *e = d->event->person_registered;
    d->fact.person.person = e->person;
    d->fact.person.surname = e->surname_part;
    d->fact.person.given_name = e->given_name_part;
    d->fact.person.patronymic = e->patronymic_part;
    d->fact.person.birth_date = e->birth_date_part;
    d->fact.person.phone = e->phone_part;
    derive_add(d);
}

static void rows_of_person(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PERSON, fact->person.person, 0);
}

static struct event_scope scope_of_person(const struct fact *fact)
{
    return (struct event_scope){.person = fact->person.person};
}

/* Whether the person ever had a class, role or other tie. Even if voided, he may have written. */
static bool was_somebody(struct validation *j, const struct fact *registered)
{
    uint64_t person = registered->person.person;
    if (facts_with_history(j->facts, ROW_PUPIL, person, 0).count > 0) {
        return true;
    }
    const struct fact_list list = facts_with_history(j->facts, ROW_PERSON, person, 0);
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (fact->kind != KIND(PERSON_REGISTERED) && fact->kind != KIND(PERSON_UPDATED)) {
            return true;
        }
    }
    return false;
}

const struct event_row event_person_registered = {
    .kind = KIND(PERSON_REGISTERED),
    .level = 1,
    .by = BY_OFFICE,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_ORDER, PERSON_AT(person.person)},
    .texts = TEXTS_OF_NAME,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning = "a person: pupil, parent or member of the staff",
    .russian = "Личная карточка",
    .rule = rule_person_registered,
    .derive = derive_person_registered,
    .stored_in = rows_of_person,
    .scope = scope_of_person,
    .same_key = event_key_is_row,
    .is_referred_to = was_somebody,
};

static bool rule_person_updated(struct validation *j)
{
    return known_person(j, j->event->person_updated->person) != NULL;
}

static void derive_person_updated(struct derivation *d)
{
    const Zhurnal__V1__PersonUpdated *e = d->event->person_updated;
    d->fact.person.person = e->person;
    d->fact.person.surname = e->surname_part;
    d->fact.person.given_name = e->given_name_part;
    d->fact.person.patronymic = e->patronymic_part;
    d->fact.person.birth_date = e->birth_date_part;
    d->fact.person.phone = e->phone_part;
    derive_add(d);
}

const struct event_row event_person_updated = {
    .kind = KIND(PERSON_UPDATED),
    .level = 1,
    .by = BY_OFFICE,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_ORDER, PERSON_AT(person.person)},
    .texts = TEXTS_OF_NAME,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the person",
    .meaning = "changes a person's names or other details; parts left at 0 stay as they were",
    .russian = "Изменение личной карточки",
    .rule = rule_person_updated,
    .derive = derive_person_updated,
    .stored_in = rows_of_person,
    .scope = scope_of_person,
    .same_key = event_key_is_row,
};

/* ---- roles ---- */

/* The founder appoints heads; the head appoints the office. */
static bool check_granter(struct validation *j, uint32_t role)
{
    bool is_founder =
        (int)j->entry->principal->kind == ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FOUNDER;
    switch (role) {
    case ROLE(HEAD):
        return is_founder || validator_refuse(j, RULE_FOUNDER_ONLY);
    case ROLE(DEPUTY):
    case ROLE(SECRETARY):
    case ROLE(TECH):
        return !is_founder || validator_refuse(j, RULE_ROLE_MAY_NOT);
    default:
        return event_table_giving(role) != 0
            ? validator_refuse_about(j, RULE_ROLE_FOLLOWS, event_table_giving(role))
            : validator_refuse(j, RULE_VALUE_MISSING);
    }
}

/* The person need not be registered yet: somebody must get the right to register people first. */
static bool rule_role_granted(struct validation *j)
{
    const Zhurnal__V1__RoleGranted *granted = j->event->role_granted;
    uint32_t role = (uint32_t)granted->role;
    if (j->level >= LEVEL_OF_PROMISES && event_table_is_idle(j->event)) {
        return true;
    }
    if (!check_granter(j, role) || !known_days(j, granted->from_day, granted->to_day) ||
        !known_as_employed(j, granted->person, granted->from_day, granted->to_day)) {
        return false;
    }
    if (granted->person == 0 || granted->class_id != 0) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    uint32_t day = granted->from_day != 0 ? granted->from_day : j->today;
    const struct fact *holder = people_role(j->facts, granted->person, role, day);
    return holder == NULL || holder->kind != KIND(ROLE_GRANTED) || validator_replaces(j, holder) ||
        validator_refuse_clash(j, holder);
}

static void derive_role_granted(struct derivation *d)
{
    const Zhurnal__V1__RoleGranted *e = d->event->role_granted;
    d->fact.role.person = e->person;
    d->fact.role.role = derive_byte((uint32_t)e->role);
    d->fact.role.class_id = e->class_id;
    d->fact.role.from_day = e->from_day;
    d->fact.role.to_day = e->to_day;
    derive_add(d);
}

static void rows_of_role(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PERSON, fact->role.person, 0);
}

static struct event_scope scope_of_role(const struct fact *fact)
{
    return (struct event_scope){.person = fact->role.person};
}

static bool is_same_role(const struct fact *a, const struct fact *b)
{
    return a->role.role == b->role.role && a->role.class_id == b->role.class_id;
}

const struct event_row event_role_granted = {
    .kind = KIND(ROLE_GRANTED),
    .level = 1,
    .by = BY_HEAD | BY_FOUNDER,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_ROLE},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning = "grants a role (роль). The founder grants HEAD; the head grants DEPUTY, SECRETARY "
               "and TECH. All other roles follow from events, and granting them changes nothing",
    .russian = "Роль",
    .rule = rule_role_granted,
    .derive = derive_role_granted,
    .stored_in = rows_of_role,
    .scope = scope_of_role,
    .same_key = is_same_role,
};

static bool rule_role_revoked(struct validation *j)
{
    const Zhurnal__V1__RoleRevoked *revoked = j->event->role_revoked;
    uint32_t role = (uint32_t)revoked->role;
    return check_granter(j, role) && check_end(j, revoked->last_day) &&
        known_to_end(
            j, people_role(j->facts, revoked->person, role, revoked->last_day), revoked->person);
}

static void derive_role_revoked(struct derivation *d)
{
    const Zhurnal__V1__RoleRevoked *e = d->event->role_revoked;
    d->fact.role.person = e->person;
    d->fact.role.role = derive_byte((uint32_t)e->role);
    d->fact.role.class_id = e->class_id;
    d->fact.role.from_day = d->facts->until_level_8 ? 0 : e->last_day;
    d->fact.role.to_day = e->last_day;
    derive_add(d);
}

static bool ends_role(const struct fact *fact, const struct fact *begun)
{
    return begun->kind == KIND(ROLE_GRANTED) && people_revokes(fact, begun);
}

const struct event_row event_role_revoked = {
    .kind = KIND(ROLE_REVOKED),
    .level = 1,
    .by = BY_HEAD | BY_FOUNDER,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the role",
    .meaning = "sets the last day of the role; a role that begins later is not affected",
    .russian = "Снятие роли",
    .rule = rule_role_revoked,
    .derive = derive_role_revoked,
    .stored_in = rows_of_role,
    .scope = scope_of_role,
    .same_key = is_same_role,
    .ends = ends_role,
};

/* An acting head may not appoint one, or he could extend his own term for ever. Neither may a head
 * whom the founder has dismissed from a later day on: he could appoint himself. */
static bool prolongs_himself(struct validation *j)
{
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    if (actor == NULL) {
        return false;
    }
    const struct fact *head = people_role(j->facts, actor->person, ROLE(HEAD), j->today);
    return (head != NULL && head->kind == KIND(ACTING_HEAD_APPOINTED)) ||
        (j->level >= LEVEL_OF_LEAVERS && actor->person == j->event->acting_head_appointed->person);
}

static bool rule_acting_head_appointed(struct validation *j)
{
    const Zhurnal__V1__ActingHeadAppointed *appointed = j->event->acting_head_appointed;
    if (prolongs_himself(j)) {
        return validator_refuse(j, RULE_FOUNDER_ONLY);
    }
    if (appointed->person == 0) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    if (appointed->from_day == 0 || appointed->to_day == 0) {
        return validator_refuse(j, RULE_DAY_MISSING);
    }
    return known_days(j, appointed->from_day, appointed->to_day) &&
        known_as_employed(j, appointed->person, appointed->from_day, appointed->to_day);
}

static void derive_acting_head_appointed(struct derivation *d)
{
    const Zhurnal__V1__ActingHeadAppointed *e = d->event->acting_head_appointed;
    d->fact.role.person = e->person;
    d->fact.role.role = ROLE(HEAD);
    d->fact.role.from_day = e->from_day;
    d->fact.role.to_day = e->to_day;
    derive_add(d);
}

const struct event_row event_acting_head_appointed = {
    .kind = KIND(ACTING_HEAD_APPOINTED),
    .level = 2,
    .by = BY_HEAD | BY_FOUNDER,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_ROLE},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning = "an acting head (исполняющий обязанности) for some days",
    .russian = "Исполнение обязанностей директора",
    .rule = rule_acting_head_appointed,
    .derive = derive_acting_head_appointed,
    .stored_in = rows_of_role,
    .scope = scope_of_role,
    .same_key = is_same_role,
};

/* ---- assignments ---- */

static bool rule_teaching_assigned(struct validation *j)
{
    const Zhurnal__V1__TeachingAssigned *assigned = j->event->teaching_assigned;
    return known_person(j, assigned->teacher) != NULL && known_page(j, assigned->page) != NULL &&
        known_days(j, assigned->from_day, assigned->to_day) &&
        known_as_employed(j, assigned->teacher, assigned->from_day, assigned->to_day) &&
        known_unheld(
            j, people_teaching(j->facts, assigned->teacher, assigned->page, assigned->from_day));
}

static void derive_teaching_assigned(struct derivation *d)
{
    const Zhurnal__V1__TeachingAssigned *e = d->event->teaching_assigned;
    d->fact.assignment.person = e->teacher;
    d->fact.assignment.of = e->page;
    d->fact.assignment.from_day = e->from_day;
    d->fact.assignment.to_day = e->to_day;
    derive_add(d);
}

static struct event_scope scope_of_teaching(const struct fact *fact)
{
    return (struct event_scope){
        .person = fact->assignment.person, .also_page = fact->assignment.of};
}

static void rows_of_teaching(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PAGE, fact->assignment.of, 0);
    fact_rows_add(rows, ROW_PERSON, fact->assignment.person, 0);
}

static struct event_scope scope_of_assignment(const struct fact *fact)
{
    return (struct event_scope){.person = fact->assignment.person};
}

static bool is_same_assignment(const struct fact *a, const struct fact *b)
{
    return a->assignment.person == b->assignment.person;
}

const struct event_row event_teaching_assigned = {
    .kind = KIND(TEACHING_ASSIGNED),
    .level = 1,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_ASSIGNMENT},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the person and the page",
    .meaning = "a teacher is assigned to the page (нагрузка); gives the role SUBJECT_TEACHER; "
               "to_day 0 means no end date",
    .russian = "Нагрузка",
    .rule = rule_teaching_assigned,
    .derive = derive_teaching_assigned,
    .stored_in = rows_of_teaching,
    .scope = scope_of_teaching,
    .same_key = is_same_assignment,
};

static bool rule_teaching_ended(struct validation *j)
{
    const Zhurnal__V1__TeachingEnded *ended = j->event->teaching_ended;
    return known_page(j, ended->page) != NULL && check_end(j, ended->last_day) &&
        known_to_end(j, people_teaching(j->facts, ended->teacher, ended->page, ended->last_day),
            ended->teacher);
}

static void derive_teaching_ended(struct derivation *d)
{
    const Zhurnal__V1__TeachingEnded *e = d->event->teaching_ended;
    d->fact.assignment.person = e->teacher;
    d->fact.assignment.of = e->page;
    d->fact.assignment.to_day = e->last_day;
    derive_add(d);
}

/* This is the same test as in people_ends_assignment() of facts/people.c. */
static bool is_end_of_assignment(const struct fact *fact, const struct fact *begun)
{
    return fact->assignment.person == begun->assignment.person &&
        fact->assignment.of == begun->assignment.of &&
        (fact->assignment.from_day == 0 || begun->assignment.from_day <= fact->assignment.to_day);
}

static bool ends_teaching(const struct fact *fact, const struct fact *begun)
{
    return begun->kind == KIND(TEACHING_ASSIGNED) && is_end_of_assignment(fact, begun);
}

const struct event_row event_teaching_ended = {
    .kind = KIND(TEACHING_ENDED),
    .level = 1,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_ASSIGNMENT},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the assignment",
    .meaning = "sets the last day of the teacher's assignment",
    .russian = "Конец нагрузки",
    .rule = rule_teaching_ended,
    .derive = derive_teaching_ended,
    .stored_in = rows_of_teaching,
    .scope = scope_of_teaching,
    .same_key = is_same_assignment,
    .ends = ends_teaching,
};

static bool rule_class_teacher_assigned(struct validation *j)
{
    const Zhurnal__V1__ClassTeacherAssigned *assigned = j->event->class_teacher_assigned;
    return known_person(j, assigned->teacher) != NULL &&
        known_class(j, assigned->class_id, assigned->from_day) != NULL &&
        known_days(j, assigned->from_day, assigned->to_day) &&
        known_as_employed(j, assigned->teacher, assigned->from_day, assigned->to_day) &&
        known_unheld(j,
            people_class_teacher(
                j->facts, assigned->teacher, assigned->class_id, assigned->from_day));
}

static void derive_class_teacher_assigned(struct derivation *d)
{
    const Zhurnal__V1__ClassTeacherAssigned *e = d->event->class_teacher_assigned;
    d->fact.assignment.person = e->teacher;
    d->fact.assignment.of = e->class_id;
    d->fact.assignment.from_day = e->from_day;
    d->fact.assignment.to_day = e->to_day;
    derive_add(d);
}

static void rows_of_class_teacher(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_CLASS, fact->assignment.of, 0);
    fact_rows_add(rows, ROW_PERSON, fact->assignment.person, 0);
}

const struct event_row event_class_teacher_assigned = {
    .kind = KIND(CLASS_TEACHER_ASSIGNED),
    .level = 1,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_ASSIGNMENT},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the person and the class",
    .meaning = "the class teacher (классный руководитель); gives the role CLASS_TEACHER",
    .russian = "Классное руководство",
    .rule = rule_class_teacher_assigned,
    .derive = derive_class_teacher_assigned,
    .stored_in = rows_of_class_teacher,
    .scope = scope_of_assignment,
    .same_key = is_same_assignment,
};

static bool rule_class_teacher_ended(struct validation *j)
{
    const Zhurnal__V1__ClassTeacherEnded *ended = j->event->class_teacher_ended;
    return known_class(j, ended->class_id, 0) != NULL && check_end(j, ended->last_day) &&
        known_to_end(j,
            people_class_teacher(j->facts, ended->teacher, ended->class_id, ended->last_day),
            ended->teacher);
}

static void derive_class_teacher_ended(struct derivation *d)
{
    const Zhurnal__V1__ClassTeacherEnded *e = d->event->class_teacher_ended;
    d->fact.assignment.person = e->teacher;
    d->fact.assignment.of = e->class_id;
    d->fact.assignment.to_day = e->last_day;
    derive_add(d);
}

static bool ends_class_teacher(const struct fact *fact, const struct fact *begun)
{
    return begun->kind == KIND(CLASS_TEACHER_ASSIGNED) && is_end_of_assignment(fact, begun);
}

const struct event_row event_class_teacher_ended = {
    .kind = KIND(CLASS_TEACHER_ENDED),
    .level = 1,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_ASSIGNMENT},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the assignment",
    .meaning = "sets the last day of the class teacher's assignment",
    .russian = "Конец классного руководства",
    .rule = rule_class_teacher_ended,
    .derive = derive_class_teacher_ended,
    .stored_in = rows_of_class_teacher,
    .scope = scope_of_assignment,
    .same_key = is_same_assignment,
    .ends = ends_class_teacher,
};
