#include "journal/rules/known.h"

#include "journal/facts/days.h"
#include "journal/facts/people.h"
#include "journal/rules/locks.h"
#include "proto/short_names.h"

static const struct fact *find(struct validation *j, enum fact_row_kind row, uint64_t id,
    uint16_t fact_kind, enum rule missing)
{
    const struct fact *fact = id != 0 ? facts_newest(j->facts, row, id, fact_kind) : NULL;
    if (fact == NULL) {
        (void)validator_refuse_about(j, missing, id);
    }
    return fact;
}

/* ---- people ---- */

const struct fact *known_person(struct validation *j, uint64_t person)
{
    return find(j, ROW_PERSON, person, KIND(PERSON_REGISTERED), RULE_PERSON_UNKNOWN);
}

const struct fact *known_pupil(struct validation *j, uint64_t pupil)
{
    const struct fact *person = known_person(j, pupil);
    if (person == NULL) {
        return NULL;
    }
    if (facts_newest(j->facts, ROW_PUPIL, pupil, KIND(PUPIL_ENROLLED)) == NULL) {
        (void)validator_refuse_about(j, RULE_NOT_IN_CLASS, pupil);
        return NULL;
    }
    return person;
}

/* ---- years ---- */

const struct fact *known_year(struct validation *j, uint64_t year)
{
    const struct fact *opened = days_find_year(j->facts, year);
    if (opened == NULL) {
        (void)validator_refuse_about(j, RULE_YEAR_UNKNOWN, year);
    }
    return opened;
}

const struct fact *known_period(struct validation *j, uint64_t period)
{
    const struct fact *defined = locks_find_period(j->facts, period);
    if (defined == NULL) {
        (void)validator_refuse_about(j, RULE_PERIOD_UNKNOWN, period);
    }
    return defined;
}

/* ---- classes, groups, subjects, pages ---- */

const struct fact *known_class(struct validation *j, uint64_t class_id, uint32_t day)
{
    const struct fact *formed =
        find(j, ROW_CLASS, class_id, KIND(CLASS_FORMED), RULE_CLASS_UNKNOWN);
    if (formed == NULL) {
        return NULL;
    }
    const struct fact *closed = facts_newest(j->facts, ROW_CLASS, class_id, KIND(CLASS_CLOSED));
    if (closed != NULL && closed->day < day) {
        (void)validator_refuse_about(j, RULE_CLASS_UNKNOWN, class_id);
        return NULL;
    }
    return formed;
}

const struct fact *known_group(struct validation *j, uint64_t group)
{
    return find(j, ROW_GROUP, group, KIND(GROUP_FORMED), RULE_GROUP_UNKNOWN);
}

const struct fact *known_subject(struct validation *j, uint64_t subject)
{
    return find(j, ROW_SUBJECT, subject, KIND(SUBJECT_DEFINED), RULE_SUBJECT_UNKNOWN);
}

const struct fact *known_page(struct validation *j, uint64_t page)
{
    return find(j, ROW_PAGE, page, KIND(PAGE_OPENED), RULE_PAGE_UNKNOWN);
}

bool known_as_class_or_group(struct validation *j, uint64_t id)
{
    return facts_newest(j->facts, ROW_CLASS, id, KIND(CLASS_FORMED)) != NULL ||
        facts_newest(j->facts, ROW_GROUP, id, KIND(GROUP_FORMED)) != NULL;
}

bool known_as_free(struct validation *j, uint64_t id)
{
    if (j->level < LEVEL_OF_PRESENCE || j->replaced != NULL) {
        return true; /* A correction repeats the id that the corrected event has taken. */
    }
    bool is_taken = facts_newest(j->facts, ROW_PERSON, id, KIND(PERSON_REGISTERED)) != NULL ||
        known_as_class_or_group(j, id);
    return !is_taken || validator_refuse_about(j, RULE_ID_TAKEN, id);
}

bool known_unheld(struct validation *j, const struct fact *holder)
{
    return holder == NULL || validator_replaces(j, holder) || validator_refuse_clash(j, holder);
}

bool known_to_end(struct validation *j, const struct fact *fact, uint64_t about)
{
    return fact != NULL || j->replaced != NULL ||
        validator_refuse_about(j, RULE_NOTHING_TO_END, about);
}

/* ---- days ---- */

bool known_day(struct validation *j)
{
    return j->event->day != 0 || validator_refuse(j, RULE_DAY_MISSING);
}

bool known_days(struct validation *j, uint32_t from_day, uint32_t to_day)
{
    return to_day == 0 || from_day <= to_day || validator_refuse(j, RULE_DAYS_REVERSED);
}

bool known_as_employed(struct validation *j, uint64_t person, uint32_t from_day, uint32_t to_day)
{
    /* No actor means the founder's certificate, which a dismissal by the school does not bind. */
    if (j->replaced != NULL || j->entry->draft->actor == NULL) {
        return true;
    }
    for (const struct fact *at = dismissals_next(j->facts, person, NULL); at != NULL;
         at = dismissals_next(j->facts, person, at)) {
        const uint32_t last_day = at->dismissal.last_day;
        if ((at->dismissal.back_day == 0 || from_day < at->dismissal.back_day) &&
            (to_day == 0 || to_day > last_day) && (from_day > last_day || j->today > last_day)) {
            return validator_refuse_about(j, RULE_PERSON_DISMISSED, person);
        }
    }
    return true;
}
