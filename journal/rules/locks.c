#include "journal/rules/locks.h"

#include "journal/facts/days.h"
#include "journal/facts/people.h"
#include "journal/rules/half_years.h"
#include "journal/rules/imports.h"
#include "proto/short_names.h"

const struct fact *locks_find_period(struct facts *facts, uint64_t period)
{
    FOR_EACH_FACT_BACKWARDS (fact, facts, ROW_YEARS, 0, KIND(PERIOD_DEFINED)) {
        if (fact->period.period == period) {
            return fact;
        }
    }
    return NULL;
}

bool locks_has_lessons(const struct fact *period)
{
    return period->period.period_kind <= ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR;
}

/* Whether the page's lessons of that day count in the period. */
static bool has_lessons_on(
    struct facts *facts, uint64_t page, const struct fact *period, uint32_t day)
{
    return period != NULL && locks_has_lessons(period) && day <= period->period.last_day &&
        (period->period.first_day <= day || half_years_first_day_on(facts, period, page) <= day);
}

const struct fact *locks_find_closing(struct facts *facts, uint64_t year)
{
    FOR_EACH_FACT (closing, facts, ROW_YEARS, 0, KIND(YEAR_CLOSED)) {
        if (closing->closing.of == year) {
            return closing;
        }
    }
    return NULL;
}

/* Returns the closing of the page's year. It locks all periods, even those not signed off. */
static const struct fact *find_closing(struct validation *j, uint64_t page)
{
    const struct fact *opened = j->level >= LEVEL_OF_YEARS
        ? facts_newest(j->facts, ROW_PAGE, page, KIND(PAGE_OPENED))
        : NULL;
    const struct fact *closing =
        opened != NULL ? locks_find_closing(j->facts, opened->page.year) : NULL;
    return closing != NULL && (!j->is_import || imports_is_taught(j->facts, page, 0, j->today))
        ? closing
        : NULL;
}

/* Whether the sign-off blocks this event. It does, except for an import into a period in which no
 * teacher has recorded a lesson on the page: it protects only what teachers recorded. */
static bool binds(struct validation *j, uint64_t page, const struct fact *sign_off)
{
    const struct fact *period =
        j->is_import ? locks_find_period(j->facts, sign_off->control.period) : NULL;
    return period == NULL ||
        imports_is_taught(j->facts, page, period->period.first_day, period->period.last_day);
}

/* Returns the lock of `day`, or of `period` if `day` is 0. Then an unlock of `part` counts too. */
static enum lock find_lock(
    struct validation *j, uint64_t page, uint64_t period, uint64_t part, uint32_t day)
{
    const struct fact *closing = find_closing(j, page);
    enum lock lock = closing != NULL ? LOCK_SHUT : LOCK_NONE;
    FOR_EACH_FACT (fact, j->facts, ROW_PAGE, page, KIND(PAGE_SIGNED_OFF), KIND(UNLOCK_GRANTED)) {
        if (closing != NULL && fact->index < closing->index) {
            continue; /* An unlock from before the closing of the year no longer counts. */
        }
        bool is_sign_off = fact->kind == KIND(PAGE_SIGNED_OFF);

        bool concerns = day != 0
            ? has_lessons_on(j->facts, page, locks_find_period(j->facts, fact->control.period), day)
            : fact->control.period == period || (!is_sign_off && fact->control.period == part);
        if (concerns && is_sign_off) {
            lock = binds(j, page, fact) ? LOCK_SHUT : lock;
        } else if (concerns && lock == LOCK_SHUT && j->today <= fact->control.to_day) {
            lock = LOCK_OPENED;
        }
    }
    return lock;
}

enum lock locks_of_day(struct validation *j, uint64_t page, uint32_t day)
{
    return find_lock(j, page, 0, 0, day);
}

bool locks_is_day_signed(struct facts *facts, uint64_t page, uint32_t day)
{
    struct validation j = {.facts = facts, .level = JOURNAL_LEVEL_MAX};
    return locks_of_day(&j, page, day) != LOCK_NONE;
}

bool locks_is_unlocked(struct validation *j, uint64_t page, uint32_t day)
{
    FOR_EACH_FACT (fact, j->facts, ROW_PAGE, page, KIND(UNLOCK_GRANTED)) {
        if (j->today <= fact->control.to_day &&
            has_lessons_on(
                j->facts, page, locks_find_period(j->facts, fact->control.period), day)) {
            return true;
        }
    }
    return false;
}

enum lock locks_of_period(struct validation *j, uint64_t page, uint64_t period)
{
    return find_lock(j, page, period, period, 0);
}

const struct fact *locks_find_signing(struct facts *facts, const struct fact *page, uint64_t period)
{
    FOR_EACH_FACT_BACKWARDS (fact, facts, ROW_PAGE, page->page.page, KIND(PAGE_SIGNED_OFF)) {
        if (fact->control.period == period) {
            return fact;
        }
    }
    return locks_find_closing(facts, page->page.year);
}

/* ---- a pupil's results ---- */

/* Whether marks of the period count in the other one: a quarter's count in its year. */
static bool counts_in(
    struct facts *facts, uint64_t page, const struct fact *period, const struct fact *other)
{
    if (period->period.period == other->period.period) {
        return true;
    }
    return locks_has_lessons(period) && other->period.year == period->period.year &&
        (other->period.period_kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR ||
            (has_lessons_on(facts, page, other, period->period.first_day) &&
                has_lessons_on(facts, page, other, period->period.last_day)));
}

/* Whether the pupil is on the page at the period's end, now or as of the sign-off (or a backdated
 * leaving would unlock his marks). For exams, which end after the year, the year's end is used. */
static bool ends_on(
    struct facts *facts, const struct fact *page, uint64_t pupil, const struct fact *period)
{
    const struct fact *year = days_find_year(facts, page->page.year);
    const uint32_t day = year != NULL && year->year.last_day < period->period.last_day
        ? year->year.last_day
        : period->period.last_day;
    if (people_on_page(facts, page, pupil, day) != NULL) {
        return true;
    }
    const struct fact *signing = locks_find_signing(facts, page, period->period.period);
    if (signing == NULL) {
        return false;
    }
    const uint64_t as_of = facts->as_of;
    facts->as_of = signing->index;
    const bool was = people_on_page(facts, page, pupil, day) != NULL;
    facts->as_of = as_of;
    return was;
}

/* A mark of a whole period. */
struct result {
    struct facts *facts;
    struct validation *j; /* If NULL, unlocks are ignored: a signed page counts as locked. */
    uint64_t pupil, subject;
    const struct fact *period;
};

static bool is_shut(const struct result *r, const struct fact *page, uint64_t period)
{
    return r->j != NULL
        ? find_lock(r->j, page->page.page, period, r->period->period.period, 0) == LOCK_SHUT
        : locks_find_signing(r->facts, page, period) != NULL;
}

static bool is_signed_on(const struct result *r, const struct fact *page)
{
    FOR_EACH_FACT (other, r->facts, ROW_YEARS, 0, KIND(PERIOD_DEFINED)) {
        if (counts_in(r->facts, page->page.page, r->period, other) &&
            is_shut(r, page, other->period.period) && ends_on(r->facts, page, r->pupil, other)) {
            return true;
        }
    }
    return false;
}

/* Returns NULL if the result is not signed on any page. */
static const struct fact *find_signed_page(const struct result *r)
{
    /* Try the pages of each class or group ever entered, even if voided, then the pupil's own. */
    const struct fact_list moves = facts_with_history(r->facts, ROW_PUPIL, r->pupil, 0);
    for (size_t i = 0; i <= moves.count; i++) {
        const uint64_t owner = i < moves.count ? people_entered(&moves.at[i]) : r->pupil;
        const struct fact_list pages = owner != 0
            ? facts_with_history(r->facts, ROW_PAGES_OF, owner, 0)
            : (struct fact_list){0};
        FOR_EACH_FACT_IN (page, r->facts, pages, ANY_KIND) {
            if (page->page.subject == r->subject && page->page.year == r->period->period.year &&
                is_signed_on(r, page)) {
                return page;
            }
        }
    }
    return NULL;
}

bool locks_check_result(
    struct validation *j, uint64_t pupil, uint64_t subject, const struct fact *period)
{
    const struct result result = {j->facts, j, pupil, subject, period};
    const struct fact *page = j->level >= LEVEL_OF_SIGNATURES ? find_signed_page(&result) : NULL;
    return page == NULL || validator_refuse_about(j, RULE_PAGE_LOCKED, page->page.page);
}

bool locks_is_result_signed(
    struct facts *facts, uint64_t pupil, uint64_t subject, const struct fact *period)
{
    return find_signed_page(&(struct result){facts, NULL, pupil, subject, period}) != NULL;
}
