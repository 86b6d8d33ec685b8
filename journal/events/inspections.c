/* How the office controls the journal: inspections, sign-offs, unlocks, limits that are moved, and
 * the end of the year. */
#include "base/civil_day.h"
#include "base/numbers.h"
#include "base/sha256.h"
#include "journal/facts/derive.h"
#include "journal/facts/people.h"
#include "journal/rules/corrections.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/known.h"
#include "journal/rules/locks.h"
#include "journal/rules/marks.h"
#include "journal/rules/page_changed.h"
#include "journal/rules/rights.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

enum {
    INSPECTED_MAX = 1000, /* The most pages, and the most remarks, in one inspection. */
    UNLOCK_DAYS = 3,
};

static bool is_head(const struct validation *j)
{
    return (int)j->entry->draft->actor->role == ZHURNAL__V1__ROLE__ROLE_HEAD;
}

/* ---- inspections ---- */

static const struct fact *find_remark(struct validation *j, uint64_t remark)
{
    return facts_newest(j->facts, ROW_REMARK, remark, KIND(INSPECTION_RECORDED));
}

static bool check_remark(struct validation *j, size_t i)
{
    const Zhurnal__V1__InspectionRecorded *inspection = j->event->inspection_recorded;
    const Zhurnal__V1__Remark *remark = inspection->remarks[i];
    if (remark->remark == 0 || remark->text_part == 0 ||
        !numbers_have(inspection->pages, inspection->n_pages, remark->page)) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    if (remark->due_day < j->event->day) {
        return validator_refuse(j, remark->due_day == 0 ? RULE_DAY_MISSING : RULE_DAYS_REVERSED);
    }
    for (size_t k = 0; k < i; k++) {
        if (inspection->remarks[k]->remark == remark->remark) {
            return validator_refuse(j, RULE_VALUE_MISSING);
        }
    }
    const struct fact *holder = find_remark(j, remark->remark);
    return holder == NULL || validator_replaces(j, holder) || validator_refuse_clash(j, holder);
}

static bool rule_inspection_recorded(struct validation *j)
{
    const Zhurnal__V1__InspectionRecorded *inspection = j->event->inspection_recorded;
    if (inspection->n_pages == 0 || inspection->n_pages > INSPECTED_MAX ||
        inspection->n_remarks > INSPECTED_MAX) {
        return validator_refuse(j, RULE_VALUE_MISSING);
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

/* Each inspected page gets one fact without a remark, even if nothing was found on it. */
static void derive_inspection_recorded(struct derivation *d)
{
    const Zhurnal__V1__InspectionRecorded *e = d->event->inspection_recorded;
    for (size_t i = 0; i < e->n_pages; i++) {
        d->fact.remark.page = e->pages[i];
        derive_add(d);
    }
    for (size_t i = 0; i < e->n_remarks; i++) {
        d->fact.remark.remark = e->remarks[i]->remark;
        d->fact.remark.page = e->remarks[i]->page;
        d->fact.remark.due_day = e->remarks[i]->due_day;
        derive_add(d);
    }
}

static void rows_of_remark(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_REMARK, fact->remark.remark, 0);
    fact_rows_add(rows, ROW_PAGE, fact->remark.page, 0);
}

static struct event_scope scope_of_remark(const struct fact *fact)
{
    return (struct event_scope){.page = fact->remark.page};
}

const struct event_row event_inspection_recorded = {
    .kind = KIND(INSPECTION_RECORDED),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS | EVENT_IS_KEPT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetControl",
    .needs = "the pages",
    .meaning = "an inspection (проверка журнала) with its remarks",
    .russian = "Проверка журнала",
    .rule = rule_inspection_recorded,
    .derive = derive_inspection_recorded,
    .stored_in = rows_of_remark,
    .scope = scope_of_remark,
    .same_key = event_key_is_row,
};

/* Refuses the entry and returns NULL if the remark does not exist, or is closed. */
static const struct fact *open_remark(struct validation *j, uint64_t remark)
{
    const struct fact *recorded = find_remark(j, remark);
    if (recorded == NULL ||
        facts_newest(j->facts, ROW_REMARK, remark, KIND(REMARK_CLOSED)) != NULL) {
        (void)validator_refuse_about(j, RULE_REMARK_UNKNOWN, remark);
        return NULL;
    }
    return recorded;
}

static bool rule_remark_answered(struct validation *j)
{
    const Zhurnal__V1__RemarkAnswered *answered = j->event->remark_answered;
    uint64_t person = j->entry->draft->actor->person;
    const struct fact *remark = open_remark(j, answered->remark);
    if (remark == NULL) {
        return false;
    }
    const struct fact *holds = people_teaching(j->facts, person, remark->remark.page, j->today);
    if (holds == NULL) {
        return validator_refuse_about(j, RULE_NOT_OWN_PAGE, remark->remark.page);
    }
    if (answered->text_part == 0) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    const struct deadline_question question = {.limit = j->row->limit,
        .day = remark->remark.due_day,
        .page = remark->remark.page,
        .author = person,
        .recorded_at_ms = j->entry->recorded_at_ms,
        .possible_since_ms = rights_since_ms(j, holds, j->today)};
    deadlines_validate(j->facts, &question, j->result);
    return true;
}

static void add_to_remark(struct derivation *d, uint64_t remark)
{
    const struct fact *recorded =
        facts_newest(d->facts, ROW_REMARK, remark, KIND(INSPECTION_RECORDED));
    d->fact.remark.remark = remark;
    d->fact.remark.page = recorded != NULL ? recorded->remark.page : 0;
    derive_add(d);
}

static void derive_remark_answered(struct derivation *d)
{
    add_to_remark(d, d->event->remark_answered->remark);
}

/* Only its author may void an answer. */
static bool may_void_answer(struct validation *j)
{
    return corrections_may_change(j, false, false);
}

const struct event_row event_remark_answered = {
    .kind = KIND(REMARK_ANSWERED),
    .level = 2,
    .by = BY_SUBJECT_TEACHER,
    .limit = LIMIT_REMARK,
    .flags = EVENT_IS_ACTION,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetControl",
    .needs = "the remark, open",
    .meaning = "the teacher's answer to a remark",
    .russian = "Ответ на замечание",
    .rule = rule_remark_answered,
    .derive = derive_remark_answered,
    .stored_in = rows_of_remark,
    .scope = scope_of_remark,
    .may_void = may_void_answer,
};

static bool rule_remark_closed(struct validation *j)
{
    return open_remark(j, j->event->remark_closed->remark) != NULL;
}

static void derive_remark_closed(struct derivation *d)
{
    add_to_remark(d, d->event->remark_closed->remark);
}

const struct event_row event_remark_closed = {
    .kind = KIND(REMARK_CLOSED),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_IS_ACTION | EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetControl",
    .needs = "the remark, open",
    .meaning = "the remark is settled",
    .russian = "Снятие замечания",
    .rule = rule_remark_closed,
    .derive = derive_remark_closed,
    .stored_in = rows_of_remark,
    .scope = scope_of_remark,
};

/* ---- pages and periods ---- */

/* Refuses the entry and returns NULL if the page does not exist, or its year lacks the period. */
static const struct fact *period_of_page(struct validation *j, uint64_t page, uint64_t period)
{
    const struct fact *opened = known_page(j, page);
    const struct fact *defined = opened != NULL ? known_period(j, period) : NULL;
    if (defined != NULL && defined->period.year != opened->page.year) {
        (void)validator_refuse_about(j, RULE_PERIOD_UNKNOWN, period);
        return NULL;
    }
    return defined;
}

/* A sign-off confirms the page as the signer saw it. */
static bool rule_page_signed_off(struct validation *j)
{
    const Zhurnal__V1__PageSignedOff *signed_off = j->event->page_signed_off;
    const struct fact *period = period_of_page(j, signed_off->page, signed_off->period);
    if (period == NULL) {
        return false;
    }
    if (period->period.period_kind == PERIOD(YEAR) && !is_head(j)) {
        return validator_refuse(j, RULE_ROLE_MAY_NOT);
    }
    if (j->today < period->period.first_day) {
        return validator_refuse(j, RULE_IN_FUTURE);
    }
    if (signed_off->seen_index == 0 || signed_off->seen_index >= j->index) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    return !page_changed(j->facts, signed_off->page, period, signed_off->seen_index) ||
        validator_refuse_about(j, RULE_PAGE_CHANGED, signed_off->page);
}

static void derive_page_signed_off(struct derivation *d)
{
    const Zhurnal__V1__PageSignedOff *e = d->event->page_signed_off;
    d->fact.control.page = e->page;
    d->fact.control.period = e->period;
    derive_add(d);
}

static void rows_of_lock(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PAGE, fact->control.page, 0);
}

static struct event_scope scope_of_lock(const struct fact *fact)
{
    return (struct event_scope){.page = fact->control.page};
}

const struct event_row event_page_signed_off = {
    .kind = KIND(PAGE_SIGNED_OFF),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetControl",
    .needs = "the page and the period",
    .meaning = "the page is signed off for the period, and locked; only the head signs off a year",
    .russian = "Сдача страницы",
    .rule = rule_page_signed_off,
    .derive = derive_page_signed_off,
    .stored_in = rows_of_lock,
    .scope = scope_of_lock,
};

static bool fails(struct validation *j, uint64_t pupil, const struct fact *opened, uint64_t period)
{
    FOR_EACH_FACT_OF_PAIR (mark, j->facts, ROW_FINALS, pupil, opened->page.subject, ANY_KIND) {
        if (mark->final.page == opened->page.page && mark->final.period == period &&
            marks_is_failing(mark)) {
            return true;
        }
    }
    return false;
}

/* From feature level 11 on, a deputy may unlock a closed year too, but only for the retake of an
 * academic debt. A pupil keeps the marks of an enrolment that was voided. */
static bool is_for_retake(struct validation *j, uint64_t page, const struct fact *period)
{
    const struct fact *opened = j->level >= LEVEL_OF_SECOND_YEAR && marks_period_has_debts(period)
        ? known_page(j, page)
        : NULL;
    if (opened == NULL) {
        return false;
    }
    if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
        return fails(j, opened->page.owner, opened, period->period.period);
    }
    bool is_group = opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP;
    const struct fact_list members =
        facts_with_history(j->facts, is_group ? ROW_GROUP : ROW_CLASS, opened->page.owner, 0);
    FOR_EACH_FACT_WITH_HISTORY (fact, members) {
        if (people_entered(fact) == opened->page.owner &&
            fails(j, fact->move.pupil, opened, period->period.period)) {
            return true;
        }
    }
    return false;
}

static bool rule_unlock_granted(struct validation *j)
{
    const Zhurnal__V1__UnlockGranted *granted = j->event->unlock_granted;
    const struct fact *period = period_of_page(j, granted->page, granted->period);
    if (period == NULL) {
        return false;
    }
    if (locks_find_closing(j->facts, period->period.year) != NULL && !is_head(j) &&
        !is_for_retake(j, granted->page, period)) {
        return validator_refuse(j, RULE_ROLE_MAY_NOT);
    }
    if (granted->reason_part == 0) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    if (granted->to_day < j->today) {
        return validator_refuse(j, granted->to_day == 0 ? RULE_DAY_MISSING : RULE_DAYS_REVERSED);
    }
    return civil_day_number(granted->to_day) <= civil_day_number(j->today) + UNLOCK_DAYS ||
        validator_refuse(j, RULE_UNLOCK_TOO_LONG);
}

static void derive_unlock_granted(struct derivation *d)
{
    const Zhurnal__V1__UnlockGranted *e = d->event->unlock_granted;
    d->fact.control.page = e->page;
    d->fact.control.period = e->period;
    d->fact.control.to_day = e->to_day;
    derive_add(d);
}

const struct event_row event_unlock_granted = {
    .kind = KIND(UNLOCK_GRANTED),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_IS_ACTION | EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetControl",
    .needs = "the page and the period",
    .meaning = "unlocks a signed-off page, for three days at most",
    .russian = "Открытие страницы",
    .rule = rule_unlock_granted,
    .derive = derive_unlock_granted,
    .stored_in = rows_of_lock,
    .scope = scope_of_lock,
};

static bool rule_deadline_extended(struct validation *j)
{
    const Zhurnal__V1__DeadlineExtended *extended = j->event->deadline_extended;
    if (extended->from_day == 0 || extended->to_day == 0 || extended->due_day == 0) {
        return validator_refuse(j, RULE_DAY_MISSING);
    }
    if (extended->to_day < extended->from_day || extended->due_day < extended->to_day) {
        return validator_refuse(j, RULE_DAYS_REVERSED);
    }
    if (extended->reason_part == 0) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    return (extended->page == 0 || known_page(j, extended->page) != NULL) &&
        (extended->teacher == 0 || known_person(j, extended->teacher) != NULL);
}

static void derive_deadline_extended(struct derivation *d)
{
    const Zhurnal__V1__DeadlineExtended *e = d->event->deadline_extended;
    d->fact.extension.page = e->page;
    d->fact.extension.teacher = e->teacher;
    d->fact.extension.from_day = e->from_day;
    d->fact.extension.to_day = e->to_day;
    d->fact.extension.due_day = e->due_day;
    derive_add(d);
}

static struct event_scope scope_of_extension(const struct fact *fact)
{
    return (struct event_scope){.also_page = fact->extension.page};
}

static bool is_same_extension(const struct fact *a, const struct fact *b)
{
    return a->extension.page == b->extension.page && a->extension.teacher == b->extension.teacher;
}

const struct event_row event_deadline_extended = {
    .kind = KIND(DEADLINE_EXTENDED),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "",
    .meaning = "extends the time limits that fall on the given days, after an outage or an illness",
    .russian = "Продление срока",
    .rule = rule_deadline_extended,
    .derive = derive_deadline_extended,
    .stored_in = event_rows_of_school,
    .scope = scope_of_extension,
    .same_key = is_same_extension,
};

/* ---- the end of a period and of the year ---- */

/* Pages need not be signed off, because the summary sheet lists those that are not. */
static bool rule_summary_sheet_issued(struct validation *j)
{
    const Zhurnal__V1__SummarySheetIssued *issued = j->event->summary_sheet_issued;
    const struct fact *formed = known_class(j, issued->class_id, 0);
    const struct fact *period = formed != NULL ? known_period(j, issued->period) : NULL;
    if (period == NULL) {
        return false;
    }
    if (period->period.year != formed->class_formed.year) {
        return validator_refuse_about(j, RULE_PERIOD_UNKNOWN, issued->period);
    }
    uint32_t revision = 0;
    FOR_EACH_FACT (fact, j->facts, ROW_CLASS, issued->class_id, KIND(SUMMARY_SHEET_ISSUED)) {
        if (fact->closing.period == issued->period) {
            if (fact->closing.revision == issued->revision) {
                return validator_refuse_clash(j, fact);
            }
            revision = fact->closing.revision;
        }
    }
    return (issued->revision == revision + 1 && issued->sha256.len == SHA256_SIZE) ||
        validator_refuse(j, RULE_VALUE_MISSING);
}

static void derive_summary_sheet_issued(struct derivation *d)
{
    const Zhurnal__V1__SummarySheetIssued *e = d->event->summary_sheet_issued;
    d->fact.closing.of = e->class_id;
    d->fact.closing.period = e->period;
    d->fact.closing.revision = e->revision;
    derive_add(d);
}

static void rows_of_sheet(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_CLASS, fact->closing.of, 0);
}

const struct event_row event_summary_sheet_issued = {
    .kind = KIND(SUMMARY_SHEET_ISSUED),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_LASTING,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "the class and the period",
    .meaning = "the summary sheet (сводная ведомость) was issued, with its hash",
    .russian = "Сводная ведомость",
    .rule = rule_summary_sheet_issued,
    .derive = derive_summary_sheet_issued,
    .stored_in = rows_of_sheet,
    .scope = event_scope_of_school,
};

/* Whether the page is signed off for the year, and was not unlocked since. */
static bool is_settled(struct validation *j, uint64_t page)
{
    bool settled = false;
    FOR_EACH_FACT (fact, j->facts, ROW_PAGE, page, KIND(UNLOCK_GRANTED), KIND(PAGE_SIGNED_OFF)) {
        if (fact->kind == KIND(UNLOCK_GRANTED)) {
            settled = false;
        } else {
            const struct fact *period = locks_find_period(j->facts, fact->control.period);
            settled = settled || (period != NULL && period->period.period_kind == PERIOD(YEAR));
        }
    }
    return settled;
}

static bool rule_year_closed(struct validation *j)
{
    uint64_t year = j->event->year_closed->year;
    const struct fact *holder = locks_find_closing(j->facts, year);
    if (known_year(j, year) == NULL) {
        return false;
    }
    if (holder != NULL) {
        return validator_refuse_clash(j, holder);
    }
    FOR_EACH_FACT (fact, j->facts, ROW_NAMED_BY, year, KIND(PAGE_OPENED)) {
        if (!is_settled(j, fact->page.page)) {
            return validator_refuse_about(j, RULE_NOT_SIGNED_OFF, fact->page.page);
        }
    }
    return true;
}

static void derive_year_closed(struct derivation *d)
{
    d->fact.closing.of = d->event->year_closed->year;
    derive_add(d);
}

const struct event_row event_year_closed = {
    .kind = KIND(YEAR_CLOSED),
    .level = 2,
    .by = BY_HEAD,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the year, all its pages signed off",
    .meaning = "the year is closed: from then on only the head can unlock a page, or a deputy for "
               "a retake",
    .russian = "Закрытие года",
    .rule = rule_year_closed,
    .derive = derive_year_closed,
    .stored_in = event_rows_of_years,
    .scope = event_scope_of_school,
};
