/* What the `derive` function of an event (rules/event_table.h) works with, when it turns an
 * accepted event into facts.
 *
 * The texts stay in the log. What an event leaves open, such as the page of a mark's lesson, is
 * looked up in the existing facts. Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_DERIVE_H
#define JOURNAL_FACTS_DERIVE_H

#include "journal/facts/facts.h"
#include <zhurnal/v1/entry.pb-c.h>

/* The event that the current event refers to, and the actor of the current event. */
struct derive_target {
    uint64_t index; /* The index of the entry referred to. 0: there is none. */
    uint32_t event;
    uint32_t role; /* The actor's zhurnal.v1.Role. It is set even if no event is referred to. */
    uint64_t author;
    const struct fact *fact; /* The target's first fact, or NULL. Borrowed until derive_add(). */
};

typedef void (*derive_cb)(void *arg, const struct fact *fact);

struct derivation {
    struct facts *facts;
    const Zhurnal__V1__Event *event;
    struct derive_target target; /* The earlier event that `event` refers to, if any. */
    /* The fact being built. Its common fields, such as index, are set; its union is zeroed. */
    struct fact fact;
    derive_cb add;
    void *arg;
};

/* Adds d->fact as it is now. To store several facts, change d->fact and call this again. */
static inline void derive_add(struct derivation *d)
{
    d->add(d->arg, &d->fact);
}

/* Converts a number for a field of one byte. A number above 255 becomes 255. */
static inline uint8_t derive_byte(uint32_t value)
{
    return value < UINT8_MAX ? (uint8_t)value : UINT8_MAX;
}

/* The lesson's LessonHeld in force; NULL: there is none. */
const struct fact *derive_lesson(struct facts *facts, uint64_t lesson);
/* The work's WorkSet in force; NULL: there is none. */
const struct fact *derive_work(struct facts *facts, uint64_t work);

/* In the next two functions, `held` is a result of derive_lesson(). Only feature level 1 accepts an
 * event of an unknown lesson, or with another day than its lesson. */
static inline uint64_t derive_page_of(const struct fact *held)
{
    return held != NULL ? held->lesson.page : 0;
}
static inline bool derive_is_other_day(const struct derivation *d, const struct fact *held)
{
    return held != NULL && held->day != d->fact.day;
}

#endif
