#include "journal/reads/absence_sms.h"

#include "journal/facts/days.h"
#include "journal/model/pages.h"
#include "proto/short_names.h"

struct absences {
    struct fact **at;
    size_t n_at;
};

/* When an absence was first recorded, relative to the subscription and to its newest version. */
enum part { BEFORE_SUBSCRIPTION, BEFORE_NEWEST_VERSION, SINCE_NEWEST_VERSION, PARTS };

/* All absences of the pupil's day, including those that are no longer in force. */
struct missed_day {
    struct source *source;
    uint64_t pupil;
    const struct fact *subscription;
    struct absences parts[PARTS];
};

bool absence_sms_covers(const struct fact *fact)
{
    return fact->kind == KIND(ATTENDANCE_TAKEN) &&
        fact->attendance.code == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT;
}

/* Returns when the absence was first recorded. A corrected roll call repeats an absence, and the
 * new version then counts as old as the first. */
static enum part part_of(const struct missed_day *day, const struct fact *absence)
{
    for (enum part part = 0; part < PARTS; part++) {
        for (size_t i = 0; i < day->parts[part].n_at; i++) {
            const struct fact *older = day->parts[part].at[i];
            if (older->gone_index == absence->index && older->gone_event == absence->event) {
                return part;
            }
        }
    }
    if (absence->index <= day->subscription->subscription.since_index) {
        return BEFORE_SUBSCRIPTION;
    }
    return absence->index <= day->subscription->index ? BEFORE_NEWEST_VERSION
                                                      : SINCE_NEWEST_VERSION;
}

static bool collect(void *arg, const struct fact *fact)
{
    struct missed_day *day = arg;
    if (!absence_sms_covers(fact) || fact->attendance.pupil != day->pupil) {
        return true;
    }
    struct absences *part = &day->parts[part_of(day, fact)];
    struct fact *copy = arena_alloc(day->source->arena, sizeof *copy);
    if (copy != NULL) {
        *copy = *fact;
    }
    return SOURCE_ADD(day->source, part, at, copy);
}

static bool is_first(const struct absences *all, const struct fact *absence)
{
    for (size_t i = 0; i < all->n_at; i++) {
        const struct fact *other = all->at[i];
        const bool is_earlier = other->index != absence->index ? other->index < absence->index
                                                               : other->event < absence->event;
        if (is_earlier && (other->gone_index == 0 || other->gone_index >= absence->index)) {
            return false;
        }
    }
    return true;
}

/* Returns the absence that has triggered the day's newest SMS, or NULL. */
static const struct fact *find_trigger(const struct absences *all)
{
    const struct fact *told = NULL;
    for (size_t i = 0; i < all->n_at; i++) {
        if ((told == NULL || all->at[i]->index > told->index) && is_first(all, all->at[i])) {
            told = all->at[i];
        }
    }
    return told;
}

static bool is_last(const struct absences *all, const struct fact *absence)
{
    for (size_t i = 0; i < all->n_at; i++) {
        const struct fact *other = all->at[i];
        if (other->gone_index == 0 || other->gone_index > absence->gone_index ||
            (other->gone_index == absence->gone_index && other->gone_event > absence->gone_event)) {
            return false;
        }
    }
    return true;
}

/* Returns the absence if it is in force, or else one that followed it without a gap, or NULL. The
 * first may be corrected before a front end reads it, and later ones trigger no SMS. */
static const struct fact *find_in_force(const struct absences *all, const struct fact *absence)
{
    while (absence != NULL && absence->gone_index != 0) {
        const uint64_t index = absence->gone_index;
        absence = NULL;
        for (size_t i = 0; i < all->n_at && absence == NULL; i++) {
            absence = fact_stood_at(all->at[i], index) ? all->at[i] : NULL;
        }
    }
    return absence;
}

bool absence_sms_find(struct source *source, const struct fact *absence, bool is_gone,
    const struct fact *subscription, uint64_t *page)
{
    const uint32_t day = absence->day;
    struct missed_day all = {
        .source = source, .pupil = absence->attendance.pupil, .subscription = subscription};
    struct page_list pages = {0};
    bool ok = pages_of_marks(source, all.pupil, (struct day_span){day, day}, &pages);
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        ok = !pages_counts_absences(source, pages.at[i]->opened) ||
            days_results(&source->facts, pages.at[i]->opened->page.page, day, day, collect, &all);
    }
    const struct fact *told = NULL;
    const enum part part = part_of(&all, absence);
    const struct absences *own = &all.parts[part];
    if (ok && part != BEFORE_SUBSCRIPTION &&
        (is_gone ? is_last(own, absence) : is_first(own, absence))) {
        told = is_gone ? find_trigger(own) : find_in_force(own, absence);
    }
    *page = told != NULL ? told->attendance.page : 0;
    return ok;
}
