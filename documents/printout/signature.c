/* Writes who has signed a page and when. Printouts show this from LEVEL_OF_SIGNATURES on.
 *
 * A check makes the printout again on a later day, and must get the same text. So nothing here
 * depends on whether an unlock is still running. */
#include "documents/printout/job.h"
#include "proto/feature_levels.h"
#include "proto/short_names.h"

static bool is_closed(const struct printout *printout, uint64_t year)
{
    for (size_t i = 0; i < printout->school->n_facts; i++) {
        const Zhurnal__V1__Event *event = printout->school->facts[i]->event;
        if (event->kind_case == KIND(YEAR_CLOSED) && event->year_closed->year == year) {
            return true;
        }
    }
    return false;
}

int signature_ask(struct printout *printout, uint64_t page, uint64_t period, job_take take)
{
    Zhurnal__V1__GetControlRequest *request = JOB_NEW(printout, get_control_request);
    if (request != NULL) {
        request->page = page;
        request->with_changes = printout->level >= LEVEL_OF_SIGNATURES;
        request->with_names = printout->level >= LEVEL_OF_FAMILIES;
        /* In a closed year, ask for the locks of all periods: signed_state_require() needs them. */
        const bool needs_all = request->with_names && is_closed(printout, printout->period->year);
        request->period = request->with_changes && !needs_all ? period : 0;
    }
    return job_call(printout, request, take);
}

/* Returns the lock (the signature) of the page for this period, or NULL. GetControl lists a lock
 * also while the page is unlocked. Such a lock is ignored if it is for a year that is not closed,
 * and always below LEVEL_OF_SIGNATURES. */
const Zhurnal__V1__PeriodLock *signature_find(const struct printout *printout,
    const Zhurnal__V1__GetControlResponse *control, const Zhurnal__V1__PeriodDefined *period)
{
    const bool ends_by_unlock = printout->level < LEVEL_OF_SIGNATURES ||
        (period->period_kind == PERIOD(YEAR) && !is_closed(printout, period->year));
    for (size_t i = 0; control->n_pages > 0 && i < control->pages[0]->n_locks; i++) {
        const Zhurnal__V1__PeriodLock *lock = control->pages[0]->locks[i];
        if (lock->period == period->period && !(ends_by_unlock && lock->open_to_day != 0)) {
            return lock;
        }
    }
    return NULL;
}

/* Writes a line such as «II четверть. Подписана: Исаева А. Р., 30.12.2026 14:05». For a changed
 * page the line is a heading, because a heading is easy to see in black and white too. */
static void write_lock(struct printout *printout, const Zhurnal__V1__PeriodDefined *period,
    const Zhurnal__V1__PeriodLock *lock)
{
    struct html *html = &printout->html;
    const char *tag = lock->changed ? "h2" : "p";
    char text[WORDS_NAME_SIZE];
    html_begin(html, tag, lock->changed ? NULL : "key");
    html_format(html, "%s. ", words_period(period, text));
    html_text(html, lock->changed ? "Изменена после подписи. " : "");
    html_text(html, lock->by_closing ? "Закрыта вместе с годом: " : "Подписана: ");
    names_put_signer(printout, lock);
    html_format(html, ", %s",
        words_moment(
            lock->recorded_at_ms, printout_school_offset(printout, lock->recorded_at_ms), text));
    html_end(html, tag);
}

/* The page is not drawn as of a closing that is older than all its signatures. So it must not name
 * that closing, unless it also says that it has changed since. */
static const Zhurnal__V1__PeriodLock *find_printable(const struct printout *printout,
    const Zhurnal__V1__GetControlResponse *control, const Zhurnal__V1__PeriodDefined *period)
{
    const Zhurnal__V1__PeriodLock *lock = signature_find(printout, control, period);
    const bool is_left_out = printout->level >= LEVEL_OF_FAMILIES && lock != NULL &&
        !lock->changed && !signed_state_was_signed(control, lock);
    return is_left_out ? NULL : lock;
}

/* A year's page shows all signatures. A term's page shows its own, or else that of the year.
 * Returns NULL if the event is not a period, or the page shows no signature for it. */
static const Zhurnal__V1__PeriodLock *find_shown(const struct printout *printout,
    const Zhurnal__V1__GetControlResponse *control, const Zhurnal__V1__Event *event)
{
    if (event->kind_case != KIND(PERIOD_DEFINED)) {
        return NULL;
    }
    const Zhurnal__V1__PeriodDefined *period = event->period_defined;
    const bool has_own = find_printable(printout, control, printout->period) != NULL;
    const bool is_shown = printout->period->period_kind == PERIOD(YEAR) ||
        (has_own ? period == printout->period : period->period_kind == PERIOD(YEAR));
    return is_shown ? find_printable(printout, control, period) : NULL;
}

bool signature_note(struct printout *printout, const Zhurnal__V1__GetControlResponse *control)
{
    const Zhurnal__V1__PeriodLock *covering = NULL;
    bool ok = true;
    for (size_t i = 0; ok && i < printout->school->n_facts; i++) {
        const Zhurnal__V1__Event *event = printout->school->facts[i]->event;
        const Zhurnal__V1__PeriodDefined *period = event->period_defined;
        const Zhurnal__V1__PeriodLock *lock = find_shown(printout, control, event);
        if (lock != NULL) {
            ok = signed_state_note(printout, lock);
            /* The year's signature does not cover its exams. */
            const bool covers = period == printout->period ||
                (period->period_kind == PERIOD(YEAR) &&
                    printout->period->period_kind < PERIOD(YEAR));
            covering = covers ? lock : covering;
        }
    }
    signed_state_require(printout, control, covering);
    return ok;
}

void signature_write(struct printout *printout, const Zhurnal__V1__GetControlResponse *control)
{
    for (size_t i = 0; i < printout->school->n_facts; i++) {
        const Zhurnal__V1__Event *event = printout->school->facts[i]->event;
        const Zhurnal__V1__PeriodLock *lock = find_shown(printout, control, event);
        if (lock != NULL) {
            write_lock(printout, event->period_defined, lock);
        }
    }
}
