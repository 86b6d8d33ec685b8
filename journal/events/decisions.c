/* What the teachers' council decides about a pupil at the end of a school year. */
#include "journal/facts/derive.h"
#include "journal/facts/people.h"
#include "journal/rules/known.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"
#include "proto/words/promotion.h"

static bool was_in_year(struct validation *j, uint64_t pupil, uint64_t year)
{
    FOR_EACH_FACT (move, j->facts, ROW_PUPIL, pupil, KIND(PUPIL_ENROLLED), KIND(PUPIL_MOVED)) {
        const struct fact *formed =
            facts_first(j->facts, ROW_CLASS, move->move.to, KIND(CLASS_FORMED));
        if (formed != NULL && formed->class_formed.year == year) {
            return true;
        }
    }
    return false;
}

/* The council may decide whatever the marks are, and also after YearClosed, because a conditional
 * promotion is confirmed in autumn. */
static bool rule_year_decided(struct validation *j)
{
    const Zhurnal__V1__YearDecided *e = j->event->year_decided;
    if (!known_day(j) || known_pupil(j, e->pupil) == NULL || known_year(j, e->year) == NULL ||
        !known_value(j,
            e->decision >= YEAR_DECISION(PROMOTED) && e->decision <= YEAR_DECISION(NOT_ADMITTED)) ||
        !known_days(j, e->retake_day, e->commission_day)) {
        return false;
    }
    if (j->event->day > j->today) {
        return validator_refuse(j, RULE_IN_FUTURE);
    }
    return was_in_year(j, e->pupil, e->year) ||
        validator_refuse_about(j, RULE_NOT_IN_CLASS, e->pupil);
}

static void derive_year_decided(struct derivation *d)
{
    const Zhurnal__V1__YearDecided *e = d->event->year_decided;
    d->fact.decided.pupil = e->pupil;
    d->fact.decided.year = e->year;
    d->fact.decided.decision = derive_byte((uint32_t)e->decision);
    derive_add(d);
}

static void rows_of_decision(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PERSON, fact->decided.pupil, 0);
}

static struct event_scope scope_of_decision(const struct fact *fact)
{
    return (struct event_scope){.person = fact->decided.pupil, .is_private = true};
}

static bool is_same_year(const struct fact *a, const struct fact *b)
{
    return a->decided.year == b->decided.year;
}

const struct event_row event_year_decided = {
    .kind = KIND(YEAR_DECIDED),
    .level = LEVEL_OF_SECOND_YEAR,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS | EVENT_IS_LASTING,
    .persons = {PERSONS_RECORD, PERSON_AT(decided.pupil)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_REGISTERED,
    .shown_by = "*",
    .needs = "the pupil in a class of the year",
    .meaning = "the decision of the teachers' council (решение педсовета); the latest one applies. "
               "It does not move the pupil to another class",
    .russian = "Решение педсовета",
    .rule = rule_year_decided,
    .derive = derive_year_decided,
    .stored_in = rows_of_decision,
    .scope = scope_of_decision,
    .same_key = is_same_year,
};
