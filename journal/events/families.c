/* Events between school and home: excused absences, and a guardian's signature in the diary. */
#include "journal/facts/derive.h"
#include "journal/facts/guardians.h"
#include "journal/rules/known.h"
#include "journal/rules/rights.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

/* ---- absences ---- */

static bool rule_absence_excused(struct validation *j)
{
    const Zhurnal__V1__AbsenceExcused *excused = j->event->absence_excused;
    if (known_pupil(j, excused->pupil) == NULL || !rights_to_pupil(j, excused->pupil)) {
        return false;
    }
    if (excused->from_day == 0) {
        return validator_refuse(j, RULE_DAY_MISSING);
    }
    if (excused->absence_reason < ZHURNAL__V1__ABSENCE_REASON__ABSENCE_REASON_VALID ||
        excused->absence_reason > ZHURNAL__V1__ABSENCE_REASON__ABSENCE_REASON_NOT_VALID) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    return known_days(j, excused->from_day, excused->to_day);
}

static void derive_absence_excused(struct derivation *d)
{
    const Zhurnal__V1__AbsenceExcused *e = d->event->absence_excused;
    d->fact.excuse.pupil = e->pupil;
    d->fact.excuse.from_day = e->from_day;
    d->fact.excuse.to_day = e->to_day;
    d->fact.excuse.reason = derive_byte((uint32_t)e->absence_reason);
    derive_add(d);
}

static void rows_of_excuse(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PERSON, fact->excuse.pupil, 0);
}

static struct event_scope scope_of_excuse(const struct fact *fact)
{
    return (struct event_scope){.person = fact->excuse.pupil, .is_private = true};
}

static bool may_void_excuse(struct validation *j)
{
    return rights_to_pupil(j, j->replaced->excuse.pupil);
}

const struct event_row event_absence_excused = {
    .kind = KIND(ABSENCE_EXCUSED),
    .level = 2,
    .by = BY_CLASS_TEACHER | BY_OFFICE,
    .flags =
        EVENT_ANY_WRITER_CORRECTS | EVENT_IS_OF_LESSON | EVENT_IS_IMPORTED | EVENT_WAS_NOT_OF_HEADS,
    .persons = {PERSONS_RECORD, PERSON_AT(excuse.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetPerson GetClass GetDiary ListAbsences",
    .needs = "the pupil",
    .meaning = "the reason for an absence: valid (УП), illness (Б) or not valid (НП). It does not "
               "change the attendance record",
    .russian = "Причина отсутствия",
    .rule = rule_absence_excused,
    .derive = derive_absence_excused,
    .stored_in = rows_of_excuse,
    .scope = scope_of_excuse,
    .same_key = event_key_is_row,
    .may_void = may_void_excuse,
};

/* ---- the signature in the diary ---- */

static bool rule_diary_acknowledged(struct validation *j)
{
    uint64_t pupil = j->event->diary_acknowledged->pupil;
    return known_day(j) &&
        (guardians_is(j->facts, j->entry->draft->actor->person, pupil, j->today) ||
            validator_refuse_about(j, RULE_NOT_OWN_PUPIL, pupil));
}

static void derive_diary_acknowledged(struct derivation *d)
{
    d->fact.message.of = d->event->diary_acknowledged->pupil;
    derive_add(d);
}

static void rows_of_signature(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_MESSAGES, fact->message.of, fact_month(fact->day));
}

static struct event_scope scope_of_signature(const struct fact *fact)
{
    return (struct event_scope){.person = fact->message.of, .is_private = true};
}

const struct event_row event_diary_acknowledged = {
    .kind = KIND(DIARY_ACKNOWLEDGED),
    .level = 2,
    .by = BY_GUARDIAN,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_NAMED, PERSON_AT(message.of), PERSON_AT(author)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetDiary",
    .needs = "the pupil",
    .meaning = "a parent signs the diary for the week that contains `day`",
    .russian = "Подпись в дневнике",
    .rule = rule_diary_acknowledged,
    .derive = derive_diary_acknowledged,
    .stored_in = rows_of_signature,
    .scope = scope_of_signature,
};
