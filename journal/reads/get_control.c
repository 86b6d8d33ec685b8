/* GetControl: remarks with their answers, sign-offs and unlocks, page by page. */
#include "journal/model/results.h"
#include "journal/model/signed_page.h"
#include "journal/reads/calls.h"
#include "journal/reads/renamed.h"
#include "journal/rules/locks.h"
#include "proto/short_names.h"

struct response {
    struct reading *reading;
    struct source *source;
    const Zhurnal__V1__GetControlRequest *asked;
    bool with_texts;                /* The actor may read remarks, and why a page was unlocked. */
    Zhurnal__V1__PageControl *page; /* The page that is being read. */
    uint32_t day;                   /* The pages name the teachers of this day. */
};

/* ---- remarks ---- */

static bool add_answer(
    struct response *r, Zhurnal__V1__OpenRemark *remark, const struct fact *answered)
{
    Zhurnal__V1__RemarkAnswer *answer =
        source_new(r->source, &zhurnal__v1__remark_answer__descriptor);
    const Zhurnal__V1__Event *event = source_event(r->source, answered);
    if (!SOURCE_ADD(r->source, remark, answers, answer)) {
        return false;
    }
    answer->recorded_at_ms = answered->recorded_at_ms;
    answer->author_name = source_person_name(r->source, answered->author);
    if (event->kind_case == KIND(REMARK_ANSWERED)) {
        answer->text = source_stated_part(
            r->source, answered, event->remark_answered->text_part, &answer->text_state);
    }
    return answer->author_name != NULL && answer->text != NULL;
}

/* Returns the number of the text part of one remark. An inspection has many remarks. */
static uint32_t text_part(const Zhurnal__V1__Event *event, uint64_t remark)
{
    if (event->kind_case != KIND(INSPECTION_RECORDED)) {
        return 0; /* source_event() could not read the event, and gave an empty one. */
    }
    for (size_t i = 0; i < event->inspection_recorded->n_remarks; i++) {
        if (event->inspection_recorded->remarks[i]->remark == remark) {
            return event->inspection_recorded->remarks[i]->text_part;
        }
    }
    return 0;
}

/* An inspection that found nothing on the page has a fact without a remark. */
static bool add_remark(struct response *r, const struct fact *made)
{
    const struct fact_list list =
        facts_with_history(&r->source->facts, ROW_REMARK, made->remark.remark, 0);
    if (made->remark.remark == 0 ||
        facts_newest_in(&r->source->facts, list, KIND(REMARK_CLOSED)) != NULL) {
        return true;
    }
    Zhurnal__V1__OpenRemark *remark = source_new(r->source, &zhurnal__v1__open_remark__descriptor);
    if (!SOURCE_ADD(r->source, r->page, remarks, remark)) {
        return false;
    }
    remark->remark = made->remark.remark;
    remark->due_day = made->remark.due_day;
    remark->recorded_at_ms = made->recorded_at_ms;
    remark->author_name = source_person_name(r->source, made->author);
    remark->text = source_stated_part(r->source, made,
        text_part(source_event(r->source, made), made->remark.remark), &remark->text_state);
    bool ok = remark->author_name != NULL && remark->text != NULL;
    FOR_EACH_FACT_IN (fact, &r->source->facts, list, KIND(REMARK_ANSWERED)) {
        ok = ok && add_answer(r, remark, fact);
    }
    return ok;
}

/* ---- sign-offs ---- */

static Zhurnal__V1__PeriodLock *find_lock(const struct response *r, uint64_t period)
{
    for (size_t i = 0; i < r->page->n_locks; i++) {
        if (r->page->locks[i]->period == period) {
            return r->page->locks[i];
        }
    }
    return NULL;
}

/* Records a sign-off. If the page was unlocked and signed again, the new one replaces the old. */
static bool sign_off(struct response *r, const struct fact *fact, uint64_t period)
{
    Zhurnal__V1__PeriodLock *lock = find_lock(r, period);
    if (lock == NULL) {
        lock = source_new(r->source, &zhurnal__v1__period_lock__descriptor);
        if (!SOURCE_ADD(r->source, r->page, locks, lock)) {
            return false;
        }
    }
    lock->period = period;
    lock->recorded_at_ms = fact->recorded_at_ms;
    lock->author = fact->author;
    lock->author_name = source_person_name(r->source, fact->author);
    lock->open_to_day = 0;
    return lock->author_name != NULL;
}

/* Any unlock cancels the signature of the year (events/inspections.c), so this removes the year's
 * lock from the answer. If the year itself is unlocked, its item stays, to say until when. */
static void undo_year(struct response *r, const struct fact *unlocked)
{
    Zhurnal__V1__PageControl *page = r->page;
    size_t kept = 0;
    for (size_t i = 0; i < page->n_locks; i++) {
        uint64_t id = page->locks[i]->period;
        const struct fact *period = locks_find_period(&r->source->facts, id);
        bool is_open = page->locks[i]->open_to_day != 0 ||
            (id == unlocked->control.period &&
                unlocked->control.to_day >= r->reading->access.today);
        if (is_open || period == NULL ||
            period->period.period_kind != ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR) {
            page->locks[kept++] = page->locks[i];
        }
    }
    page->n_locks = kept;
}

/* YearClosed locks unsigned periods too. This lists such a lock while an unlock of it lasts. */
static bool lock_by_closing(struct response *r, const struct fact *unlocked)
{
    const uint64_t id = unlocked->control.period;
    const struct fact *period = locks_find_period(&r->source->facts, id);
    const struct fact *closing =
        period != NULL ? locks_find_closing(&r->source->facts, period->period.year) : NULL;
    return closing == NULL || closing->index > unlocked->index ||
        unlocked->control.to_day < r->reading->access.today || find_lock(r, id) != NULL ||
        sign_off(r, closing, id);
}

static bool unlock(struct response *r, const struct fact *fact)
{
    undo_year(r, fact);
    Zhurnal__V1__PeriodLock *lock = find_lock(r, fact->control.period);
    if (lock == NULL || fact->control.to_day < r->reading->access.today) {
        return true;
    }
    const Zhurnal__V1__Event *event = source_event(r->source, fact);
    lock->open_to_day = fact->control.to_day;
    if (r->with_texts && event->kind_case == KIND(UNLOCK_GRANTED)) {
        lock->open_reason = source_part(r->source, fact, event->unlock_granted->reason_part);
    }
    return lock->open_reason != NULL;
}

/* ---- changes since the signing ---- */

/* Adds the locks of a closed year's periods. A period that was signed keeps its own signature, so
 * that closing the year hides no change made after the signing. */
static bool lock_closed_year(struct response *r, const struct fact *opened)
{
    const struct day_span always = {0, READING_LAST_DAY};
    struct period_list periods = {0};
    bool ok = locks_find_closing(&r->source->facts, opened->page.year) == NULL ||
        results_periods(
            r->source, always, opened->page.year, (uint8_t)r->page->page->grade, &periods);
    for (size_t i = 0; ok && i < periods.n_at; i++) {
        const uint64_t id = periods.at[i]->period.period;
        ok = find_lock(r, id) != NULL ||
            sign_off(r, locks_find_signing(&r->source->facts, opened, id), id);
    }
    return ok;
}

static bool add_changes(struct response *r, const struct fact *opened)
{
    bool ok = true;
    for (size_t i = 0; ok && i < r->page->n_locks; i++) {
        Zhurnal__V1__PeriodLock *lock = r->page->locks[i];
        const struct fact *signing = locks_find_signing(&r->source->facts, opened, lock->period);
        const struct fact *period = results_find_period(r->source, lock->period);
        bool differs = false;
        if (signing != NULL && period != NULL) {
            ok = signed_page_differs(r->source, opened, period, signing->index, &differs);
            lock->index = signing->index;
            lock->changed = differs;
            lock->by_closing = signing->kind == KIND(YEAR_CLOSED);
            ok = ok && (!r->asked->with_names || renamed_since_signing(r->source, opened, lock));
        }
    }
    return ok;
}

/* ---- pages ---- */

static bool add_fact(struct response *r, const struct fact *fact)
{
    switch (fact->kind) {
    case KIND(INSPECTION_RECORDED):
        return !r->with_texts || add_remark(r, fact);
    case KIND(PAGE_SIGNED_OFF):
        return sign_off(r, fact, fact->control.period);
    case KIND(UNLOCK_GRANTED):
        return lock_by_closing(r, fact) && unlock(r, fact);
    default:
        return true;
    }
}

/* Remarks are only for the office and the page's teachers. A class teacher may read the page, but
 * not its remarks. */
static bool may_read(const struct read_rights *access, uint64_t page)
{
    bool may = read_rights_to_all(access, READ_RIGHTS_PAGE);
    for (size_t i = 0; i < access->count && !may; i++) {
        may = access->grants[i]->page == page &&
            (access->role == 0 || access->role == (uint32_t)access->grants[i]->role);
    }
    return may;
}

static bool add_page(struct response *r, Zhurnal__V1__GetControlResponse *reply,
    const struct fact *opened, struct fact_list list)
{
    r->page = source_new(r->source, &zhurnal__v1__page_control__descriptor);
    if (!SOURCE_ADD(r->source, reply, pages, r->page)) {
        return false;
    }
    r->page->page = pages_summary(r->source, opened, (struct day_span){r->day, r->day});
    /* A pupil's own page has no teacher after his plan ends, so its former teachers are named. */
    if (r->page->page != NULL && r->page->page->pupil != 0 && r->page->page->n_teachers == 0) {
        r->page->page = pages_summary(r->source, opened, (struct day_span){0, r->day});
    }
    bool ok = r->page->page != NULL;
    FOR_EACH_FACT_IN (fact, &r->source->facts, list, ANY_KIND) {
        ok = ok && add_fact(r, fact);
    }
    ok = ok && (!r->asked->with_changes || lock_closed_year(r, opened));
    if (r->asked->period != 0 && r->page->n_locks > 0) {
        r->page->locks[0] = find_lock(r, r->asked->period);
        r->page->n_locks = r->page->locks[0] != NULL;
    }
    return ok && (!r->asked->with_changes || add_changes(r, opened));
}

static int add_pages(struct response *r, Zhurnal__V1__GetControlResponse *reply)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    const struct fact *found;
    int status = reading_find_year(r->reading, r->asked->year, &found);
    if (status != STATUS_OK) {
        return status;
    }
    uint64_t year = found != NULL ? found->year.year : 0;
    if (found != NULL && found->year.first_day > r->day) {
        r->day = found->year.first_day;
    }
    const struct fact *period = results_find_period(r->source, r->asked->period);
    bool ok = true;
    facts_walk_open(&walk, &r->source->facts, ROW_PAGE, 0, 0);
    while (ok && facts_walk_next(&walk, &row, &list)) {
        const struct fact *opened = facts_newest_in(&r->source->facts, list, KIND(PAGE_OPENED));
        const bool is_listed = opened != NULL && opened->page.year == year &&
            may_read(&r->reading->access, row.a) &&
            (period == NULL || signed_page_is_in_period(r->source, opened, period));
        ok = !is_listed || add_page(r, reply, opened, list);
    }
    facts_walk_close(&walk);
    return ok ? STATUS_OK : reading_no_memory(r->reading);
}

int reads_get_control(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__GetControlRequest *asked = request;
    struct response r = {.reading = reading,
        .source = &reading->source,
        .asked = asked,
        .with_texts = asked->page == 0 || may_read(&reading->access, asked->page),
        .day = reading->access.today};
    if (asked->page == 0) {
        return read_rights_to_anything(&reading->access, READ_RIGHTS_PAGE)
            ? add_pages(&r, reply)
            : reading_refuse(reading);
    }
    const struct fact *opened = pages_find(&reading->source, asked->page);
    if (opened == NULL ||
        !(r.with_texts || (asked->with_changes && read_rights_to_page(&reading->access, opened)))) {
        return reading_refuse(reading);
    }
    const struct fact_list list =
        facts_with_history(&reading->source.facts, ROW_PAGE, asked->page, 0);
    return add_page(&r, reply, opened, list) ? STATUS_OK : reading_no_memory(reading);
}
