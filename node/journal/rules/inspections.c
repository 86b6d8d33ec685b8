/* How the office controls the journal: inspections, sign-offs, unlocks, limits that are moved, and
 * the end of the year. */
#include "node/journal/entry/kind.h"
#include "node/journal/facts/people.h"
#include "node/journal/rules/deadlines.h"
#include "node/journal/rules/families.h"
#include "node/journal/rules/known.h"
#include "node/journal/rules/locks.h"
#include "node/journal/rules/page_changed.h"
#include "node/journal/rules/rights.h"
#include "node/journal/rules/rules.h"
#include "proto/base/civil_day.h"
#include "proto/base/sha256.h"

/* Enumerators by the generated names. */
#define PERIOD(name) ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_##name

enum {
    INSPECTED_MAX = 1000, /* Pages, and remarks, of one inspection. */
    UNLOCK_DAYS = 3,
};

static bool is_head(const struct judgement *j)
{
    return (int)j->entry->draft->actor->role == ZHURNAL__V1__ROLE__ROLE_HEAD;
}

/* ---- inspections ---- */

static bool is_inspected(const Zhurnal__V1__InspectionRecorded *inspection, uint64_t page)
{
    for (size_t i = 0; i < inspection->n_pages; i++) {
        if (inspection->pages[i] == page) {
            return true;
        }
    }
    return false;
}

static const struct fact *find_remark(struct judgement *j, uint64_t remark)
{
    return people_in_force(facts_of(j->facts, ROW_REMARK, remark, 0), KIND(INSPECTION_RECORDED));
}

static bool check_remark(struct judgement *j, size_t i)
{
    const Zhurnal__V1__InspectionRecorded *inspection = j->event->inspection_recorded;
    const Zhurnal__V1__Remark *remark = inspection->remarks[i];
    if (remark->remark == 0 || remark->text_part == 0 || !is_inspected(inspection, remark->page)) {
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    if (remark->due_day < j->event->day) {
        return judge_refuse(j, remark->due_day == 0 ? RULE_DAY_MISSING : RULE_DAYS_REVERSED);
    }
    for (size_t k = 0; k < i; k++) {
        if (inspection->remarks[k]->remark == remark->remark) {
            return judge_refuse(j, RULE_VALUE_MISSING);
        }
    }
    const struct fact *holder = find_remark(j, remark->remark);
    return holder == NULL || judge_replaces(j, holder) || judge_refuse_clash(j, holder);
}

bool rule_inspection_recorded(struct judgement *j)
{
    const Zhurnal__V1__InspectionRecorded *inspection = j->event->inspection_recorded;
    if (inspection->n_pages == 0 || inspection->n_pages > INSPECTED_MAX ||
        inspection->n_remarks > INSPECTED_MAX) {
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    if (!known_day(j)) {
        return false;
    }
    for (size_t i = 0; i < inspection->n_pages; i++) {
        if (known_page(j, inspection->pages[i]) == NULL) {
            return false;
        }
    }
    for (size_t i = 0; i < inspection->n_remarks; i++) {
        if (!check_remark(j, i)) {
            return false;
        }
    }
    return true;
}

/* NULL, with the entry refused: there is no such remark, or it is closed. */
static const struct fact *open_remark(struct judgement *j, uint64_t remark)
{
    const struct fact *recorded = find_remark(j, remark);
    if (recorded == NULL ||
        people_in_force(facts_of(j->facts, ROW_REMARK, remark, 0), KIND(REMARK_CLOSED)) != NULL) {
        (void)judge_refuse_about(j, RULE_REMARK_UNKNOWN, remark);
        return NULL;
    }
    return recorded;
}

bool rule_remark_answered(struct judgement *j)
{
    const Zhurnal__V1__RemarkAnswered *answered = j->event->remark_answered;
    uint64_t person = j->entry->draft->actor->person;
    const struct fact *remark = open_remark(j, answered->remark);
    if (remark == NULL) {
        return false;
    }
    const struct fact *holds = people_teaching(j->facts, person, remark->remark.page, j->today);
    if (holds == NULL) {
        return judge_refuse_about(j, RULE_NOT_OWN_PAGE, remark->remark.page);
    }
    if (answered->text_part == 0) {
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    const struct deadline_question question = {.limit = j->row->limit,
        .day = remark->remark.due_day,
        .page = remark->remark.page,
        .author = person,
        .recorded_at_ms = j->entry->recorded_at_ms,
        .possible_since_ms = rights_since_ms(j, holds, j->today)};
    deadlines_judge(j->facts, &question, j->result);
    return true;
}

bool rule_remark_closed(struct judgement *j)
{
    return open_remark(j, j->event->remark_closed->remark) != NULL;
}

/* ---- pages and periods ---- */

/* NULL, with the entry refused: there is no such page, or its year has no such period. */
static const struct fact *period_of_page(struct judgement *j, uint64_t page, uint64_t period)
{
    const struct fact *opened = known_page(j, page);
    const struct fact *defined = opened != NULL ? known_period(j, period) : NULL;
    if (defined != NULL && defined->period.year != opened->page.year) {
        (void)judge_refuse_about(j, RULE_PERIOD_UNKNOWN, period);
        return NULL;
    }
    return defined;
}

/* What was signed is the page as the signer saw it. */
bool rule_page_signed_off(struct judgement *j)
{
    const Zhurnal__V1__PageSignedOff *signed_off = j->event->page_signed_off;
    const struct fact *period = period_of_page(j, signed_off->page, signed_off->period);
    if (period == NULL) {
        return false;
    }
    if (period->period.period_kind == PERIOD(YEAR) && !is_head(j)) {
        return judge_refuse(j, RULE_ROLE_MAY_NOT);
    }
    if (j->today < period->period.first_day) {
        return judge_refuse(j, RULE_IN_FUTURE);
    }
    if (signed_off->seen_index == 0 || signed_off->seen_index >= j->index) {
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    return !page_changed(j->facts, signed_off->page, period, signed_off->seen_index) ||
        judge_refuse_about(j, RULE_PAGE_CHANGED, signed_off->page);
}

bool rule_unlock_granted(struct judgement *j)
{
    const Zhurnal__V1__UnlockGranted *granted = j->event->unlock_granted;
    const struct fact *period = period_of_page(j, granted->page, granted->period);
    if (period == NULL) {
        return false;
    }
    if (locks_find_closing(j->facts, period->period.year) != NULL && !is_head(j)) {
        return judge_refuse(j, RULE_ROLE_MAY_NOT);
    }
    if (granted->reason_part == 0) {
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    if (granted->to_day < j->today) {
        return judge_refuse(j, granted->to_day == 0 ? RULE_DAY_MISSING : RULE_DAYS_REVERSED);
    }
    return civil_day_number(granted->to_day) <= civil_day_number(j->today) + UNLOCK_DAYS ||
        judge_refuse(j, RULE_UNLOCK_TOO_LONG);
}

bool rule_deadline_extended(struct judgement *j)
{
    const Zhurnal__V1__DeadlineExtended *extended = j->event->deadline_extended;
    if (extended->from_day == 0 || extended->to_day == 0 || extended->due_day == 0) {
        return judge_refuse(j, RULE_DAY_MISSING);
    }
    if (extended->to_day < extended->from_day || extended->due_day < extended->to_day) {
        return judge_refuse(j, RULE_DAYS_REVERSED);
    }
    if (extended->reason_part == 0) {
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    return (extended->page == 0 || known_page(j, extended->page) != NULL) &&
        (extended->teacher == 0 || known_person(j, extended->teacher) != NULL);
}

/* ---- the end of a period and of the year ---- */

/* The sheet itself lists pages that are not signed off. */
bool rule_summary_sheet_issued(struct judgement *j)
{
    const Zhurnal__V1__SummarySheetIssued *issued = j->event->summary_sheet_issued;
    const struct fact *formed = known_class(j, issued->class_id, 0);
    const struct fact *period = formed != NULL ? known_period(j, issued->period) : NULL;
    if (period == NULL) {
        return false;
    }
    if (period->period.year != formed->class_formed.year) {
        return judge_refuse_about(j, RULE_PERIOD_UNKNOWN, issued->period);
    }
    const struct fact_list list = facts_of(j->facts, ROW_CLASS, issued->class_id, 0);
    uint32_t revision = 0;
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        if (fact->kind == KIND(SUMMARY_SHEET_ISSUED) && fact->closing.period == issued->period) {
            if (fact->closing.revision == issued->revision) {
                return judge_refuse_clash(j, fact);
            }
            revision = fact->closing.revision;
        }
    }
    return (issued->revision == revision + 1 && issued->sha256.len == SHA256_SIZE) ||
        judge_refuse(j, RULE_VALUE_MISSING);
}

/* Signed off for the year, and not unlocked since. */
static bool is_settled(struct judgement *j, uint64_t page)
{
    const struct fact_list list = facts_of(j->facts, ROW_PAGE, page, 0);
    bool settled = false;
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        if (fact->gone_index == 0 && fact->kind == KIND(UNLOCK_GRANTED)) {
            settled = false;
        } else if (fact->kind == KIND(PAGE_SIGNED_OFF)) {
            const struct fact *period = locks_find_period(j->facts, fact->control.period);
            settled = settled || (period != NULL && period->period.period_kind == PERIOD(YEAR));
        }
    }
    return settled;
}

bool rule_year_closed(struct judgement *j)
{
    uint64_t year = j->event->year_closed->year;
    const struct fact *holder = locks_find_closing(j->facts, year);
    if (known_year(j, year) == NULL) {
        return false;
    }
    if (holder != NULL) {
        return judge_refuse_clash(j, holder);
    }
    const struct fact_list list = facts_of(j->facts, ROW_NAMED_BY, year, 0);
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        if (fact->kind == KIND(PAGE_OPENED) && fact->gone_index == 0 &&
            !is_settled(j, fact->page.page)) {
            return judge_refuse_about(j, RULE_NOT_SIGNED_OFF, fact->page.page);
        }
    }
    return true;
}

/* ---- paper ---- */

/* A class teacher prints what is of the own class. */
static bool check_own_class(struct judgement *j, uint64_t class_id)
{
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    return (int)actor->role != ZHURNAL__V1__ROLE__ROLE_CLASS_TEACHER ||
        people_class_teacher(j->facts, actor->person, class_id, j->today) != NULL ||
        judge_refuse_about(j, RULE_ROLE_MAY_NOT, class_id);
}

static bool check_printed(struct judgement *j)
{
    const Zhurnal__V1__PrintoutIssued *issued = j->event->printout_issued;
    switch ((int)issued->printout_kind) {
    case ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_PAGE:
        return known_page(j, issued->page) != NULL;
    case ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_DIARY:
        return known_pupil(j, issued->pupil) != NULL && families_check_pupil(j, issued->pupil);
    case ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_LIST:
    case ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_JOURNAL:
        return known_class(j, issued->class_id, 0) != NULL && check_own_class(j, issued->class_id);
    default:
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
}

bool rule_printout_issued(struct judgement *j)
{
    const Zhurnal__V1__PrintoutIssued *issued = j->event->printout_issued;
    if (issued->sha256.len != SHA256_SIZE) {
        return judge_refuse(j, RULE_VALUE_MISSING);
    }
    return known_days(j, issued->from_day, issued->to_day) && check_printed(j);
}
