/* A guardian reports that a child is absent. reads/list_absences.c decides who may see what. */
#include "base/civil_day.h"
#include "journal/facts/derive.h"
#include "journal/facts/guardians.h"
#include "journal/rules/known.h"
#include "journal/rules/lessons.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

static bool check_guardian(struct validation *j, uint64_t pupil)
{
    const uint64_t actor = j->entry->draft->actor->person;
    if (!guardians_is(j->facts, actor, pupil, j->today)) {
        return validator_refuse_about(j, RULE_NOT_OWN_PUPIL, pupil);
    }
    /* Another guardian may not read the report's text, so only its author may correct it. */
    return j->replaced == NULL || j->replaced->author == actor ||
        validator_refuse(j, RULE_NOT_AUTHOR);
}

static bool rule_absence_reported(struct validation *j)
{
    const Zhurnal__V1__AbsenceReported *e = j->event->absence_reported;
    const uint32_t day = j->event->day;
    if (!check_guardian(j, e->pupil)) {
        return false;
    }
    /* A guardian cannot record an EntryVoided, so a correction without days withdraws a report. */
    if (j->replaced != NULL && e->from_day == 0 && e->to_day == 0) {
        return true;
    }
    if (!civil_day_exists(day) || !civil_day_exists(e->from_day) || !civil_day_exists(e->to_day)) {
        return validator_refuse(j, RULE_DAY_MISSING);
    }
    if (day > j->today) {
        return validator_refuse(j, RULE_IN_FUTURE);
    }
    return known_days(j, e->from_day, e->to_day) &&
        known_value(j,
            civil_day_number(day) - civil_day_number(e->from_day) <= ABSENCES_BACK_DAYS &&
                civil_day_number(e->to_day) - civil_day_number(day) <= ABSENCES_AHEAD_DAYS &&
                (e->absence_reason == ZHURNAL__V1__ABSENCE_REASON__ABSENCE_REASON_ILLNESS ||
                    e->absence_reason == ZHURNAL__V1__ABSENCE_REASON__ABSENCE_REASON_VALID));
}

static void derive_absence_reported(struct derivation *d)
{
    const Zhurnal__V1__AbsenceReported *e = d->event->absence_reported;
    d->fact.excuse.pupil = e->pupil;
    d->fact.excuse.from_day = e->from_day;
    d->fact.excuse.to_day = e->to_day;
    d->fact.excuse.reason = derive_byte((uint32_t)e->absence_reason);
    derive_add(d);
}

/* Reports are not stored in the pupil's main row: a family could fill it, and block the office. */
static void rows_of_report(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_MESSAGES, fact->excuse.pupil, fact_month(fact->day));
}

static_assert(offsetof(struct fact, excuse.pupil) == offsetof(struct fact, message.of),
    "WatchChanges finds the family of a report as it finds that of a message");

static struct event_scope scope_of_report(const struct fact *fact)
{
    return (struct event_scope){.person = fact->excuse.pupil, .is_message = true};
}

const struct event_row event_absence_reported = {
    .kind = KIND(ABSENCE_REPORTED),
    .level = LEVEL_OF_SECOND_YEAR,
    .by = BY_GUARDIAN,
    .flags = EVENT_IS_OF_LESSON | EVENT_IS_KEPT,
    .persons = {PERSONS_RECORD, PERSON_AT(excuse.pupil), PERSON_AT(author)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetDiary ListAbsences",
    .needs = "the pupil is the guardian's child",
    .meaning =
        "a guardian reports the child's absence (сообщение о болезни); an AbsenceExcused confirms "
        "it. Its reason is ILLNESS or VALID. A correction without days withdraws the report",
    .russian = "Сообщение семьи о пропуске",
    .rule = rule_absence_reported,
    .derive = derive_absence_reported,
    .stored_in = rows_of_report,
    .scope = scope_of_report,
    .same_key = event_key_is_row,
};
