/* From LEVEL_OF_FAMILIES on, a signed section shows the journal as of its last signing. So no later
 * entry of any kind can change a word of it.
 *
 * A section that says «Изменена после подписи» shows the current data, and so does one that is not
 * wholly signed. Exams and overall marks are always current: they come after the year is signed. */
#include "documents/printout/job.h"
#include "proto/feature_levels.h"
#include "proto/short_names.h"

/* ---- the signatures of a section ---- */

bool signed_state_note(struct printout *printout, const Zhurnal__V1__PeriodLock *lock)
{
    struct signed_state *state = &printout->signed_state;
    if (printout->level < LEVEL_OF_FAMILIES) {
        return true;
    }
    state->is_open = state->is_open || lock->changed;
    if (lock->index > state->index) {
        state->index = lock->index;
        state->at_ms = lock->recorded_at_ms;
    }
    for (size_t i = 0; i < lock->n_renamed; i++) {
        state->renamed = arena_grow(&printout->replies, state->renamed, state->renamed_count,
            sizeof *state->renamed, &state->renamed_room);
        if (state->renamed == NULL) {
            return false;
        }
        state->renamed[state->renamed_count++] = lock->renamed[i];
    }
    return true;
}

/* The closing of a year is no proof: a page may have been opened after it. */
bool signed_state_was_signed(
    const Zhurnal__V1__GetControlResponse *control, const Zhurnal__V1__PeriodLock *lock)
{
    bool was_signed = false;
    for (size_t i = 0; lock != NULL && i < control->pages[0]->n_locks; i++) {
        const Zhurnal__V1__PeriodLock *other = control->pages[0]->locks[i];
        was_signed = was_signed || (!other->by_closing && other->index <= lock->index);
    }
    return was_signed;
}

void signed_state_require(struct printout *printout, const Zhurnal__V1__GetControlResponse *control,
    const Zhurnal__V1__PeriodLock *lock)
{
    printout->signed_state.is_open |= !signed_state_was_signed(control, lock);
}

/* ---- the school as of the signing ---- */

static bool comes_after_year(const Zhurnal__V1__Event *event)
{
    return event->kind_case == KIND(YEAR_CLOSED) ||
        (event->kind_case == KIND(PERIOD_DEFINED) &&
            event->period_defined->period_kind > PERIOD(YEAR));
}

static int take_school(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    struct signed_state *state = &printout->signed_state;
    const Zhurnal__V1__GetSchoolResponse *then = (const void *)reply;
    const Zhurnal__V1__GetSchoolResponse *now = printout->school;
    Zhurnal__V1__GetSchoolResponse *both = arena_alloc(&printout->replies, sizeof *both);
    Zhurnal__V1__Fact **facts =
        arena_alloc(&printout->replies, (then->n_facts + now->n_facts + 1) * sizeof *facts);
    if (both == NULL || facts == NULL) {
        return STATUS_NO_MEMORY;
    }
    *both = *then;
    both->facts = facts;
    both->n_facts = 0;
    for (size_t i = 0; i < then->n_facts; i++) {
        if (!comes_after_year(then->facts[i]->event)) {
            facts[both->n_facts++] = then->facts[i];
        }
    }
    for (size_t i = 0; i < now->n_facts; i++) {
        if (comes_after_year(now->facts[i]->event)) {
            facts[both->n_facts++] = now->facts[i];
        }
    }
    printout->school = both;
    const Zhurnal__V1__PeriodDefined *period = printout->period != NULL
        ? printout_school_find_period(printout, printout->period->period)
        : NULL;
    if (period == NULL && printout->period != NULL) { /* The period was added after the closing. */
        printout->school = now;
        return state->then(printout, err);
    }
    state->drawn_at = state->index;
    state->present_school = now;
    state->present_period = printout->period;
    printout->period = period;
    return state->then(printout, err);
}

int signed_state_enter(struct printout *printout, uint64_t year,
    int (*then)(struct printout *printout, struct error *err), struct error *err)
{
    struct signed_state *state = &printout->signed_state;
    if (state->index == 0 || state->is_open) {
        return then(printout, err);
    }
    Zhurnal__V1__GetSchoolRequest *request = JOB_NEW(printout, get_school_request);
    if (request != NULL) {
        request->year = year;
        request->as_of_index = state->index;
    }
    state->then = then;
    return job_call(printout, request, take_school);
}

void signed_state_leave(struct printout *printout)
{
    if (printout->signed_state.drawn_at != 0) {
        printout->school = printout->signed_state.present_school;
        printout->period = printout->signed_state.present_period;
    }
    printout->signed_state = (struct signed_state){0};
}

/* ---- the answers as of the signing ---- */

bool signed_state_is_later(
    const struct printout *printout, const Zhurnal__V1__SubjectResult *result)
{
    const Zhurnal__V1__PeriodDefined *period =
        printout_school_find_period(printout, result->period);
    return period != printout->period && (period == NULL || period->period_kind > PERIOD(YEAR));
}

static bool has_page(const Zhurnal__V1__GetClassResponse *class, uint64_t page)
{
    for (size_t i = 0; i < class->n_pages; i++) {
        if (class->pages[i]->page == page) {
            return true;
        }
    }
    return false;
}

static bool has_later_mark(
    const struct printout *printout, const Zhurnal__V1__GetClassResponse *now, uint64_t subject)
{
    for (size_t i = 0; i < now->n_results; i++) {
        const Zhurnal__V1__SubjectResult *result = now->results[i];
        if (result->subject == subject && result->final_mark != NULL &&
            signed_state_is_later(printout, result)) {
            return true;
        }
    }
    return false;
}

/* Joins the class's pages at the signing (`then`) and today (`now`). A single pupil's pages follow
 * `now`, because below level 12 GetClass lists them in every period. A group's page can join the
 * class later, by a late school order. It is added only if an exam or an overall mark needs it. */
static void join_pages(const struct printout *printout, const Zhurnal__V1__GetClassResponse *then,
    const Zhurnal__V1__GetClassResponse *now, Zhurnal__V1__GetClassResponse *both)
{
    for (size_t i = 0; i < then->n_pages; i++) {
        if (then->pages[i]->pupil == 0 || has_page(now, then->pages[i]->page)) {
            both->pages[both->n_pages++] = then->pages[i];
        }
    }
    for (size_t i = 0; i < now->n_pages; i++) {
        const Zhurnal__V1__PageSummary *page = now->pages[i];
        if (!has_page(then, page->page) &&
            (page->pupil != 0 || has_later_mark(printout, now, page->subject))) {
            both->pages[both->n_pages++] = now->pages[i];
        }
    }
}

const Zhurnal__V1__GetClassResponse *signed_state_class(struct printout *printout,
    const Zhurnal__V1__GetClassResponse *then, const Zhurnal__V1__GetClassResponse *now)
{
    Zhurnal__V1__GetClassResponse *both = arena_alloc(&printout->replies, sizeof *both);
    if (both == NULL) {
        return NULL;
    }
    *both = *then;
    both->n_pages = both->n_results = 0;
    both->pages =
        arena_alloc(&printout->replies, (then->n_pages + now->n_pages + 1) * sizeof(void *));
    both->results =
        arena_alloc(&printout->replies, (then->n_results + now->n_results + 1) * sizeof(void *));
    if (both->pages == NULL || both->results == NULL) {
        return NULL;
    }
    names_place_hidden(printout, both->pupils, both->n_pupils);
    join_pages(printout, then, now, both);
    for (size_t i = 0; i < then->n_results; i++) {
        if (!signed_state_is_later(printout, then->results[i])) {
            both->results[both->n_results++] = then->results[i];
        }
    }
    for (size_t i = 0; i < now->n_results; i++) {
        if (signed_state_is_later(printout, now->results[i])) {
            both->results[both->n_results++] = now->results[i];
        }
    }
    return both;
}
