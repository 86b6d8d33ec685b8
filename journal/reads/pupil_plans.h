/* The coming days of pupils as they were planned at one index, with their lessons. It does not look
 * at what teachers have recorded. Pupils of one class share their pages, so each page is resolved
 * once for a class, and those who have the same pages get the same plan.
 *
 * Threads: the source's. Functions that return bool return false where there is no memory. */
#ifndef JOURNAL_READS_PUPIL_PLANS_H
#define JOURNAL_READS_PUPIL_PLANS_H

#include "journal/model/pages.h"
#include "journal/reads/pupil_day.h"

/* One day more than notifications cover, so that no change is reported twice (pending_days.c). */
enum { PUPIL_PLANS_DAYS = DAY_NOTIFICATIONS_DAYS + 1 };

/* The plans of all pupils at one log index. The struct must not be moved in memory. */
struct pupil_plans {
    struct source source;
    /* The remaining fields are private. */
    struct bells bells;
    uint32_t dates[PUPIL_PLANS_DAYS];
    uint64_t class_id; /* The class whose `pages` and plans are cached here. */
    struct page_plan **pages;
    struct pupil_plan **made;
    size_t n_pages, n_made;
};

struct pupil_plan {
    struct page_list enrolments;
    struct pupil_plan_day {
        Zhurnal__V1__PupilDay value;
        bool is_enrolled, has_timetable;
    } days[PUPIL_PLANS_DAYS];
};

/* Opens the plans as of `index`, which is not 0. `now` gives the reader, school and arena. */
bool pupil_plans_open(
    struct pupil_plans *plans, const struct source *now, uint64_t index, uint32_t first_day);
struct day_span pupil_plans_days(const struct pupil_plans *plans);

/* Returns the pupil's plan, or NULL if there is no memory. If he has no pages at this index, he
 * gets those of `later`, which may be NULL. So a new pupil is compared with the days of his
 * class. */
struct pupil_plan *pupil_plans_read(
    struct pupil_plans *plans, uint64_t pupil, const struct pupil_plan *later);

#endif
