#include "journal/model/debts.h"

#include "journal/rules/marks.h"
#include "proto/short_names.h"

static struct day_span days_of(const struct debts_year *year)
{
    return (struct day_span){year->opened->year.first_day, year->opened->year.last_day};
}

static const struct fact *find_mark(struct source *source, struct fact_list list, uint64_t period)
{
    FOR_EACH_FACT_IN (fact, &source->facts, list, ANY_KIND) {
        if (fact->final.period == period && fact_is_final_mark(fact)) {
            return fact;
        }
    }
    return NULL;
}

static Zhurnal__V1__Mark *mark_of(struct source *source, const struct fact *fact)
{
    Zhurnal__V1__Mark *mark = source_new(source, &zhurnal__v1__mark__descriptor);
    if (mark != NULL) {
        mark->mark_kind = (Zhurnal__V1__MarkKind)fact->final.mark_kind;
        mark->number = fact->final.number;
    }
    return mark;
}

/* ---- retakes ---- */

static const struct fact *corrected_by(struct fact_list list, const struct fact *fact)
{
    FOR_EACH_FACT_WITH_HISTORY (before, list) {
        if (before->gone_index == fact->index && before->gone_event == fact->event &&
            fact_is_final_mark(before)) {
            return before;
        }
    }
    return NULL;
}

/* Returns the failing mark that was retaken to get this one, or NULL if this is no retake. *retake
 * is set to the retake's mark as first recorded, before any correction of a typing error. */
static const struct fact *attempt_before(struct source *source, struct fact_list list,
    const struct fact *fact, const struct fact **retake)
{
    for (const struct fact *before = corrected_by(list, fact); before != NULL;
         fact = before, before = corrected_by(list, fact)) {
        if (marks_is_failing(before) &&
            source_event(source, fact)->correction_reason ==
                ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_REASSESSED) {
            *retake = fact;
            return before;
        }
    }
    return NULL;
}

static bool add_attempts(struct source *source, struct fact_list list, const struct fact *fact,
    Zhurnal__V1__AcademicDebt *debt)
{
    const struct fact *recorded = fact;
    for (const struct fact *before = attempt_before(source, list, fact, &recorded); before != NULL;
         fact = before, before = attempt_before(source, list, fact, &recorded)) {
        Zhurnal__V1__Retake *retake = source_new(source, &zhurnal__v1__retake__descriptor);
        if (!SOURCE_ADD(source, debt, retakes, retake)) {
            return false;
        }
        memmove(debt->retakes + 1, debt->retakes, (debt->n_retakes - 1) * sizeof *debt->retakes);
        debt->retakes[0] = retake;
        retake->mark = mark_of(source, fact);
        retake->recorded_at_ms = recorded->recorded_at_ms;
        retake->author_name = source_person_name(source, recorded->author);
    }
    debt->mark = mark_of(source, fact);
    debt->author_name = source_person_name(source, fact->author);
    return source->arena->status == STATUS_OK;
}

/* Whether the mark differs from that at the year's closing. A failed retake is no change. */
static bool has_changed(struct fact_list list, const struct fact *mark, const struct fact *closed)
{
    const struct fact *then = mark;
    while (then != NULL && then->index > closed->index) {
        then = corrected_by(list, then);
    }
    return then == NULL || then->final.mark_kind != mark->final.mark_kind ||
        then->final.number != mark->final.number;
}

/* ---- debts ---- */

static uint32_t open_to_day(const struct debts_year *year, const struct fact *mark)
{
    struct source *source = &year->reading->source;
    uint32_t day = 0;
    FOR_EACH_FACT (fact, &source->facts, ROW_PAGE, mark->final.page, KIND(PAGE_SIGNED_OFF),
        KIND(UNLOCK_GRANTED)) {
        if (fact->control.period != mark->final.period ||
            (year->closed != NULL && fact->index < year->closed->index)) {
            continue;
        }
        if (fact->kind == KIND(PAGE_SIGNED_OFF)) {
            day = 0;
        } else if (fact->control.to_day > day) {
            day = fact->control.to_day;
        }
    }
    return day >= year->reading->access.today ? day : 0;
}

static Zhurnal__V1__PageSummary *page_of(struct reading *reading, const struct fact *mark)
{
    struct source *source = &reading->source;
    const struct fact *opened = pages_find(source, mark->final.page);
    const uint32_t today = reading->access.today;
    if (opened != NULL) {
        return pages_summary(source, opened, (struct day_span){today, today});
    }
    Zhurnal__V1__PageSummary *page = source_new(source, &zhurnal__v1__page_summary__descriptor);
    if (page != NULL) {
        page->subject = mark->final.subject;
        page->subject_name = source_subject_name(source, mark->final.subject);
    }
    return page;
}

/* Sorts the periods by their days, because a corrected period comes last in its row. */
static bool find_periods(
    const struct debts_year *year, const Zhurnal__V1__PupilYear *row, struct period_list *periods)
{
    bool ok = results_periods(&year->reading->source, (struct day_span){0, READING_LAST_DAY},
        year->opened->year.year, (uint8_t)row->grade, periods);
    for (size_t i = 1; ok && i < periods->n_at; i++) {
        const struct fact *period = periods->at[i];
        size_t k = i;
        for (; k > 0 && periods->at[k - 1]->period.last_day > period->period.last_day; k--) {
            periods->at[k] = periods->at[k - 1];
        }
        periods->at[k] = period;
    }
    return ok;
}

/* Adds what the teachers' council needs to decide on a debt: period marks and absences. */
static bool add_grounds(const struct debts_year *year, const struct period_list *periods,
    const struct fact *mark, Zhurnal__V1__AcademicDebt *debt)
{
    struct source *source = &year->reading->source;
    struct page_list pages = {0};
    struct result_list results = {0};
    bool ok = pages_of_marks(source, mark->final.pupil, days_of(year), &pages) &&
        results_add(source, mark->final.pupil, mark->final.subject, &pages, periods, &results);
    for (size_t i = 0; ok && i < results.n_at; i++) {
        const Zhurnal__V1__SubjectResult *result = results.at[i];
        const struct fact *period = results_find_period(source, result->period);
        if (period == NULL || period->period.period_kind == PERIOD(YEAR)) {
            debt->absences = result->absences;
        } else if (period->period.period_kind < PERIOD(YEAR) && result->final_mark != NULL) {
            ok = SOURCE_ADD(source, debt, period_marks, result->final_mark);
        }
    }
    return ok;
}

static bool add_of_subject(struct debts_year *year, const struct period_list *periods,
    struct fact_list list, Zhurnal__V1__PupilYear *row, bool own_pages)
{
    struct source *source = &year->reading->source;
    bool ok = true;
    for (size_t i = 0; ok && i < periods->n_at; i++) {
        const struct fact *period = periods->at[i];
        const struct fact *mark = find_mark(source, list, period->period.period);
        const struct fact *retake;
        if (mark == NULL) {
            continue;
        }
        year->changed_marks +=
            year->closed != NULL && has_changed(list, mark, year->closed) ? 1 : 0;
        if (!marks_period_has_debts(period) ||
            (!marks_is_failing(mark) && attempt_before(source, list, mark, &retake) == NULL) ||
            (own_pages &&
                !read_rights_to_page(
                    &year->reading->access, pages_find(source, mark->final.page)))) {
            continue;
        }
        Zhurnal__V1__AcademicDebt *debt =
            source_new(source, &zhurnal__v1__academic_debt__descriptor);
        if (!SOURCE_ADD(source, row, debts, debt)) {
            return false;
        }
        debt->page = page_of(year->reading, mark);
        debt->period = period->period.period;
        debt->period_kind = (Zhurnal__V1__PeriodKind)period->period.period_kind;
        debt->settled = !marks_is_failing(mark);
        debt->ref = source_ref(source, mark);
        debt->day = mark->day;
        debt->open_to_day = open_to_day(year, mark);
        ok = add_attempts(source, list, mark, debt) && add_grounds(year, periods, mark, debt);
    }
    return ok;
}

bool debts_add(struct debts_year *year, Zhurnal__V1__PupilYear *row, bool own_pages)
{
    struct period_list periods = {0};
    struct facts_walk walk;
    struct fact_row key;
    struct fact_list list;
    bool ok = find_periods(year, row, &periods);
    facts_walk_open(&walk, &year->reading->source.facts, ROW_FINALS, row->pupil, 0);
    while (ok && facts_walk_next(&walk, &key, &list)) {
        ok = add_of_subject(year, &periods, list, row, own_pages);
    }
    facts_walk_close(&walk);
    return ok;
}

/* ---- missing marks ---- */

static bool is_due(struct source *source, uint64_t pupil, uint64_t subject, uint32_t day)
{
    const struct fact *defined =
        facts_newest(&source->facts, ROW_SUBJECT, subject, KIND(SUBJECT_DEFINED));
    FOR_EACH_FACT (fact, &source->facts, ROW_PERSON, pupil, KIND(EXEMPTION_SET)) {
        if (fact->plan.subject == subject && fact->plan.from_day <= day &&
            (fact->plan.to_day == 0 || day <= fact->plan.to_day)) {
            return false;
        }
    }
    return defined != NULL && defined->subject.marked;
}

bool debts_add_missing(const struct debts_year *year, Zhurnal__V1__PupilYear *row)
{
    struct source *source = &year->reading->source;
    struct period_list periods = {0};
    struct page_list pages = {0};
    const struct fact *period = NULL;
    bool ok = find_periods(year, row, &periods);
    for (size_t i = 0; ok && i < periods.n_at; i++) {
        period = periods.at[i]->period.period_kind == PERIOD(YEAR) ? periods.at[i] : period;
    }
    if (period == NULL || row->grade == 1) {
        return ok;
    }
    const struct day_span last = {period->period.last_day, period->period.last_day};
    ok = pages_of_pupil(source, row->pupil, last, &pages);
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        const struct fact *opened = pages.at[i]->opened;
        const struct fact_list marks =
            facts_with_history(&source->facts, ROW_FINALS, row->pupil, opened->page.subject);
        if (find_mark(source, marks, period->period.period) == NULL &&
            is_due(source, row->pupil, opened->page.subject, last.to)) {
            Zhurnal__V1__PageSummary *page = pages_summary(source, opened, last);
            ok = SOURCE_ADD(source, row, missing, page);
        }
    }
    pages_sort(row->missing, ok ? row->n_missing : 0);
    return ok;
}
