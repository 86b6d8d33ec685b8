/* A work is announced for a day. It belongs to no lesson, so no time limit applies to it. */
#include "base/civil_day.h"
#include "journal/rules/closing.h"
#include "journal/rules/known.h"
#include "journal/rules/lessons.h"
#include "journal/rules/locks.h"
#include "journal/rules/rights.h"
#include "proto/short_names.h"

/* The page's teacher may change all its planned works, whoever has planned them. A teacher who has
 * the page only on that day may do so until the day is over. */
static bool check_right(struct validation *j, uint64_t page, uint32_t day)
{
    struct rights_grant grant = {0};
    if (!rights_to_lesson(j, &(struct rights_place){.page = page, .day = day}, &grant)) {
        return false;
    }
    if (grant.until_limit && day < j->today) {
        return validator_refuse(j, RULE_RIGHT_ENDED);
    }
    return locks_of_day(j, page, day) != LOCK_SHUT ||
        validator_refuse_about(j, RULE_PAGE_LOCKED, page);
}

static bool may_change(struct validation *j)
{
    const uint64_t page = j->replaced->planned.page;
    return known_page(j, page) != NULL && check_right(j, page, j->replaced->planned.due_day);
}

static const struct fact *find_same(struct validation *j, const Zhurnal__V1__WorkPlanned *work)
{
    FOR_EACH_FACT (fact, j->facts, ROW_PLANNED, work->page, ANY_KIND) {
        if (fact->planned.due_day == work->due_day && fact->planned.work_kind == work->work_kind) {
            return fact;
        }
    }
    return NULL;
}

/* The due day may be in the past, because an offline browser may have sent the entry late. */
static bool check_days(struct validation *j, uint64_t year, uint32_t due_day)
{
    return known_day(j) && (civil_day_exists(due_day) || validator_refuse(j, RULE_DAY_MISSING)) &&
        (j->event->day <= j->today || validator_refuse(j, RULE_IN_FUTURE)) &&
        known_days(j, j->event->day, due_day) && closing_check_day(j, due_day) &&
        (lessons_is_in_year(j, year, due_day) ||
            validator_refuse_about(j, RULE_OUTSIDE_YEAR, year));
}

static bool rule_work_planned(struct validation *j)
{
    const Zhurnal__V1__WorkPlanned *work = j->event->work_planned;
    const struct fact *page = known_page(j, work->page);
    const bool has_kind =
        work->work_kind > 0 && work->work_kind <= ZHURNAL__V1__WORK_KIND__WORK_KIND_INDEPENDENT;
    return page != NULL && known_value(j, has_kind && work->weight <= UINT8_MAX) &&
        check_days(j, page->page.year, work->due_day) &&
        check_right(j, work->page, work->due_day) && (j->replaced == NULL || may_change(j)) &&
        known_unheld(j, find_same(j, work));
}

static void derive_work_planned(struct derivation *d)
{
    const Zhurnal__V1__WorkPlanned *e = d->event->work_planned;
    d->fact.planned.page = e->page;
    d->fact.planned.due_day = e->due_day;
    d->fact.planned.work_kind = derive_byte((uint32_t)e->work_kind);
    d->fact.planned.weight = derive_byte(e->weight);
    derive_add(d);
}

static void rows_of_planned(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PLANNED, fact->planned.page, 0);
}

static struct event_scope scope_of_planned(const struct fact *fact)
{
    return (struct event_scope){.page = fact->planned.page, .is_for_page = true};
}

const struct event_row event_work_planned = {
    .kind = KIND(WORK_PLANNED),
    .level = LEVEL_OF_SIGNATURES,
    .by = BY_TEACHER,
    .flags = EVENT_IS_OF_LESSON | EVENT_ANY_WRITER_CORRECTS | EVENT_HAS_NO_LIMIT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetPage GetTimetable GetDiary ListOtherWorks",
    .needs = "the page, and its teacher of today or of `due_day`",
    .meaning = "a work such as a test (контрольная) is announced for `due_day`; correcting the "
               "event moves the work, and voiding it cancels the work",
    .russian = "Объявленная работа",
    .rule = rule_work_planned,
    .derive = derive_work_planned,
    .stored_in = rows_of_planned,
    .scope = scope_of_planned,
    .same_key = event_key_is_row,
    .may_void = may_change,
};
