#include "journal/rules/locks.h"

#include "journal/entry/kind.h"
#include "journal/facts/people.h"
#include "journal/rules/imports.h"

const struct fact *locks_find_period(struct facts *facts, uint64_t period)
{
    const struct fact_list list = facts_of(facts, ROW_YEARS, 0, 0);
    for (size_t i = list.count; i > 0; i--) {
        const struct fact *fact = &list.at[i - 1];
        if (fact->kind == KIND(PERIOD_DEFINED) && fact->gone_index == 0 &&
            fact->period.period == period) {
            return fact;
        }
    }
    return NULL;
}

/* Exams and overall marks have no lessons of their own. */
static bool has_lessons_on(const struct fact *period, uint32_t day)
{
    return period != NULL &&
        period->period.period_kind <= ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR &&
        period->period.first_day <= day && day <= period->period.last_day;
}

const struct fact *locks_find_closing(struct facts *facts, uint64_t year)
{
    const struct fact_list list = facts_of(facts, ROW_YEARS, 0, 0);
    for (size_t i = 0; i < list.count; i++) {
        if (list.at[i].kind == KIND(YEAR_CLOSED) && list.at[i].closing.of == year) {
            return &list.at[i];
        }
    }
    return NULL;
}

/* The end of the page's year: it locks all periods, also those that nobody signed off. */
static const struct fact *find_closing(struct judgement *j, uint64_t page)
{
    const struct fact *opened = j->level >= LEVEL_OF_YEARS
        ? people_in_force(facts_of(j->facts, ROW_PAGE, page, 0), KIND(PAGE_OPENED))
        : NULL;
    const struct fact *closing =
        opened != NULL ? locks_find_closing(j->facts, opened->page.year) : NULL;
    return closing != NULL && (!j->is_import || imports_is_taught(j->facts, page, 0, j->today))
        ? closing
        : NULL;
}

/* A sign-off protects what teachers have kept here. It does not stop an import into a period in
 * which the page has no lesson of a teacher. */
static bool binds(struct judgement *j, uint64_t page, const struct fact *sign_off)
{
    const struct fact *period =
        j->is_import ? locks_find_period(j->facts, sign_off->control.period) : NULL;
    return period == NULL ||
        imports_is_taught(j->facts, page, period->period.first_day, period->period.last_day);
}

/* day 0: the period alone counts. */
static enum lock find_lock(struct judgement *j, uint64_t page, uint64_t period, uint32_t day)
{
    const struct fact *closing = find_closing(j, page);
    const struct fact_list list = facts_of(j->facts, ROW_PAGE, page, 0);
    enum lock lock = closing != NULL ? LOCK_SHUT : LOCK_NONE;
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        if (closing != NULL && fact->index < closing->index) {
            continue; /* No unlock outlasts the year's end. */
        }
        bool is_sign_off = fact->kind == KIND(PAGE_SIGNED_OFF);
        if (fact->gone_index != 0 || (!is_sign_off && fact->kind != KIND(UNLOCK_GRANTED))) {
            continue;
        }
        bool concerns = day != 0
            ? has_lessons_on(locks_find_period(j->facts, fact->control.period), day)
            : fact->control.period == period;
        if (concerns && is_sign_off) {
            lock = binds(j, page, fact) ? LOCK_SHUT : lock;
        } else if (concerns && lock == LOCK_SHUT && j->today <= fact->control.to_day) {
            lock = LOCK_OPENED;
        }
    }
    return lock;
}

enum lock locks_of_day(struct judgement *j, uint64_t page, uint32_t day)
{
    return find_lock(j, page, 0, day);
}

bool locks_is_unlocked(struct judgement *j, uint64_t page, uint32_t day)
{
    const struct fact_list list = facts_of(j->facts, ROW_PAGE, page, 0);
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        if (fact->kind == KIND(UNLOCK_GRANTED) && fact->gone_index == 0 &&
            j->today <= fact->control.to_day &&
            has_lessons_on(locks_find_period(j->facts, fact->control.period), day)) {
            return true;
        }
    }
    return false;
}

enum lock locks_of_period(struct judgement *j, uint64_t page, uint64_t period)
{
    return find_lock(j, page, period, 0);
}
