/* The founder closes a school, or reopens it. rules/closing.h describes the effects. */
#include "journal/rules/closing.h"

#include "base/civil_day.h"
#include "journal/facts/derive.h"
#include "journal/rules/imports.h"
#include "journal/rules/known.h"
#include "proto/short_names.h"

/* A school cannot be closed from before a recorded lesson, as that would hide it or freeze its
 * marks. Lessons after today, left by a wrong clock, are ignored: closing today must always
 * work. */
static bool rule_school_closed(struct validation *j)
{
    const uint32_t day = j->event->day;
    if (!civil_day_exists(day)) {
        return validator_refuse(j, RULE_DAY_MISSING);
    }
    return known_value(j, known_is_text(j->event->school_closed->reason)) &&
        (day >= j->today || !imports_is_any_held(j->facts, day + 1, j->today) ||
            validator_refuse(j, RULE_LATER_LESSONS));
}

const struct event_row event_school_closed = {
    .kind = KIND(SCHOOL_CLOSED),
    .level = LEVEL_OF_SECOND_YEAR,
    .by = BY_FOUNDER,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "no lesson after `day`",
    .meaning = "the school closes on `day` (закрытие школы), and accepts no later lessons. The "
               "newest event applies",
    .russian = "Закрытие школы",
    .rule = rule_school_closed,
    .derive = derive_add,
    .stored_in = event_rows_of_school,
    .scope = event_scope_of_school,
};

static bool rule_school_reopened(struct validation *j)
{
    return known_to_end(j, closing_find(j->facts), j->facts->school);
}

const struct event_row event_school_reopened = {
    .kind = KIND(SCHOOL_REOPENED),
    .level = LEVEL_OF_SECOND_YEAR,
    .by = BY_FOUNDER,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "SchoolClosed",
    .meaning = "the closing of the school is undone (отмена закрытия)",
    .russian = "Отмена закрытия школы",
    .rule = rule_school_reopened,
    .derive = derive_add,
    .stored_in = event_rows_of_school,
    .scope = event_scope_of_school,
};
