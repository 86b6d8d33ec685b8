/* The founder marks a school as the district's department, or withdraws that. */
#include "journal/facts/department.h"

#include "journal/facts/derive.h"
#include "journal/rules/known.h"
#include "proto/short_names.h"

/* The department's office reads names. With pupils of its own, it would see more than counts. */
static bool rule_department_named(struct validation *j)
{
    return !department_finds_pupils(j->facts) || validator_refuse(j, RULE_SCHOOL_HAS_PUPILS);
}

const struct event_row event_department_named = {
    .kind = KIND(DEPARTMENT_NAMED),
    .level = LEVEL_OF_SECOND_YEAR,
    .by = BY_FOUNDER,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "no pupils",
    .meaning = "this school is the district's education department (управление образования): its "
               "office may call GetTotals",
    .russian = "Назначение управления образования",
    .rule = rule_department_named,
    .derive = derive_add,
    .stored_in = event_rows_of_school,
    .scope = event_scope_of_school,
};

static bool rule_department_withdrawn(struct validation *j)
{
    return known_to_end(j, department_find_naming(j->facts), j->facts->school);
}

const struct event_row event_department_withdrawn = {
    .kind = KIND(DEPARTMENT_WITHDRAWN),
    .level = LEVEL_OF_SECOND_YEAR,
    .by = BY_FOUNDER,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "DepartmentNamed",
    .meaning = "this school is no longer the education department",
    .russian = "Отмена назначения управления образования",
    .rule = rule_department_withdrawn,
    .derive = derive_add,
    .stored_in = event_rows_of_school,
    .scope = event_scope_of_school,
};
