#include "journal/rules/half_years.h"

#include "journal/rules/known.h"
#include "journal/rules/marks.h"
#include "proto/short_names.h"
#include "proto/words/quarters.h"

/* Empty below level 13, without a read: each row read counts against an entry's memory limit. */
static struct fact_list list_of(struct facts *facts, uint64_t year)
{
    const struct fact_list none = {0};
    return facts->until_level_12 ? none : facts_with_history(facts, ROW_HALF_YEARS, year, 0);
}

/* In the row, a fact without a subject begins a newer list, which replaces the older one. */
bool half_years_has(struct facts *facts, uint64_t year, uint8_t grade, uint64_t subject)
{
    bool has = false;
    FOR_EACH_FACT_IN (fact, facts, list_of(facts, year), ANY_KIND) {
        if (fact->course.grade == grade) {
            has = fact->course.subject != 0 && (has || fact->course.subject == subject);
        }
    }
    return has;
}

bool half_years_skips(
    struct facts *facts, const struct fact *period, uint8_t grade, uint64_t subject)
{
    return quarters_begins_half(period->period.period_kind, period->period.number) &&
        half_years_has(facts, period->period.year, grade, subject);
}

static bool ends_half(const struct fact *period)
{
    return quarters_ends_half(period->period.period_kind, period->period.number);
}

const struct fact *half_years_first_part(
    struct facts *facts, const struct fact *period, uint8_t grade, uint64_t subject)
{
    if (!ends_half(period) || !half_years_has(facts, period->period.year, grade, subject)) {
        return period;
    }
    FOR_EACH_FACT (before, facts, ROW_YEARS, 0, KIND(PERIOD_DEFINED)) {
        if (before->period.year == period->period.year &&
            before->period.period_kind == period->period.period_kind &&
            before->period.number + 1 == period->period.number &&
            before->period.first_day < period->period.first_day &&
            marks_period_serves(before, grade)) {
            return before;
        }
    }
    return period;
}

/* ---- pages ---- */

static bool is_class_of(struct facts *facts, uint64_t id, uint64_t year, uint8_t grade)
{
    const struct fact *formed =
        id != 0 ? facts_newest(facts, ROW_CLASS, id, KIND(CLASS_FORMED)) : NULL;
    return formed != NULL && formed->class_formed.year == year &&
        formed->class_formed.grade == grade;
}

static bool is_pupil_of(struct facts *facts, uint64_t pupil, uint64_t year, uint8_t grade)
{
    FOR_EACH_FACT (move, facts, ROW_PUPIL, pupil, KIND(PUPIL_ENROLLED), KIND(PUPIL_MOVED)) {
        if (is_class_of(facts, move->move.to, year, grade)) {
            return true;
        }
    }
    return false;
}

bool half_years_is_page_of(struct facts *facts, const struct fact *opened, uint8_t grade)
{
    const uint64_t year = opened->page.year;
    if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID) {
        return is_class_of(facts, opened->page.owner, year, grade);
    }
    if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
        return is_pupil_of(facts, opened->page.owner, year, grade);
    }
    FOR_EACH_FACT (joined, facts, ROW_GROUP, opened->page.owner, KIND(GROUP_JOINED)) {
        if (is_pupil_of(facts, joined->move.pupil, year, grade)) {
            return true;
        }
    }
    return false;
}

uint32_t half_years_first_day_on(struct facts *facts, const struct fact *period, uint64_t page)
{
    uint32_t first_day = period->period.first_day;
    const struct fact *opened = ends_half(period) && list_of(facts, period->period.year).count > 0
        ? facts_newest(facts, ROW_PAGE, page, KIND(PAGE_OPENED))
        : NULL;
    for (uint8_t grade = 1; opened != NULL && grade <= KNOWN_GRADE_MAX; grade++) {
        const uint32_t day =
            half_years_first_part(facts, period, grade, opened->page.subject)->period.first_day;
        if (day < first_day && half_years_is_page_of(facts, opened, grade)) {
            first_day = day;
        }
    }
    return first_day;
}
