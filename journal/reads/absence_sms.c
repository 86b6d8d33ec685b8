#include "journal/reads/absence_sms.h"

#include "journal/entry/kind.h"
#include "journal/facts/days.h"
#include "journal/reads/shared/pages.h"

/* All absences of the pupil's day, also those that stand no more. */
struct absences {
    struct source *source;
    uint64_t pupil, since_index;
    /* The last one found that is older than the subscription, or repeats such a one. */
    struct fact untold;
    struct fact **at;
    size_t n_at;
};

bool absence_sms_covers(const struct fact *fact)
{
    return fact->kind == KIND(ATTENDANCE_TAKEN) &&
        fact->attendance.code == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT;
}

/* Of facts_each_cb. */
static bool collect(void *arg, const struct fact *fact)
{
    struct absences *all = arg;
    if (!absence_sms_covers(fact) || fact->attendance.pupil != all->pupil) {
        return true;
    }
    if (fact->index <= all->since_index ||
        (fact->index == all->untold.gone_index && fact->event == all->untold.gone_event)) {
        all->untold = *fact;
        return true;
    }
    struct fact *copy = arena_alloc(all->source->arena, sizeof *copy);
    if (copy != NULL) {
        *copy = *fact;
    }
    return SOURCE_ADD(all->source, all, at, copy);
}

static bool is_first(const struct absences *all, const struct fact *absence)
{
    bool counts = false;
    for (size_t i = 0; i < all->n_at; i++) {
        const struct fact *other = all->at[i];
        const bool is_earlier = other->index != absence->index ? other->index < absence->index
                                                               : other->event < absence->event;
        if (is_earlier && (other->gone_index == 0 || other->gone_index >= absence->index)) {
            return false;
        }
        counts = counts || (other->index == absence->index && other->event == absence->event);
    }
    return counts;
}

/* The absence that has brought the day's newest SMS. NULL: none has. */
static const struct fact *find_told(const struct absences *all)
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

/* The first absence may be corrected before a front end has read it. The later ones are silent, so
 * it speaks for one that has followed it without a gap. NULL: no such one stands. */
static const struct fact *find_standing(const struct absences *all, const struct fact *absence)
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
    uint64_t since_index, uint64_t *page)
{
    const uint32_t day = absence->day;
    struct absences all = {
        .source = source, .pupil = absence->attendance.pupil, .since_index = since_index};
    struct page_list pages = {0};
    bool ok = pages_of_marks(source, all.pupil, (struct day_span){day, day}, &pages);
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        ok = days_results(&source->facts, pages.at[i]->opened->page.page, day, day, collect, &all);
    }
    const struct fact *told = NULL;
    if (ok && (is_gone ? is_last(&all, absence) : is_first(&all, absence))) {
        told = is_gone ? find_told(&all) : find_standing(&all, absence);
    }
    *page = told != NULL ? told->attendance.page : 0;
    return ok;
}
