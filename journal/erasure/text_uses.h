/* Finds which personal parts an event names, their category, and whom they are about. coverage.h
 * depends on this, so the results for a released event must never change.
 *
 * Threads: those of the facts' transaction. Failures are the transaction's. */
#ifndef JOURNAL_ERASURE_TEXT_USES_H
#define JOURNAL_ERASURE_TEXT_USES_H

#include "journal/journal.h"

/* An event of the log, accepted or not. */
struct text_event {
    struct journal *journal;
    struct facts *facts; /* The facts of the entry's school. */
    uint64_t index;
    struct bytes payload; /* The entry's payload. Only text_uses_each() needs it. */
    struct bytes draft;
    const Zhurnal__V1__Event *event;
};

/* One field of an event that refers to a personal text by its number, `part`. */
struct text_use {
    uint32_t part;
    uint32_t kind; /* The kind of the event. */
    Zhurnal__V1__TextCategory category;
    /* Whom the event is about, under the ids that were recorded: the pupil of a comment or of a
     * corrected mark, the pupils of homework, the families that a message is for. Both lists may be
     * empty. */
    struct {
        const uint64_t *at;
        size_t count;
    } persons[2];
    /* Another person whom the text is about, or 0. Only a TextsBlocked of feature level 12 or later
     * uses this: an older one must cover what it always did, as its erasure is done and printed. */
    uint64_t since_level_12;
};

/* `use` is borrowed for the call. */
typedef void (*text_use_cb)(void *arg, const struct text_use *use);

void text_uses_each(const struct text_event *event, text_use_cb each, void *arg);

/* Calls `each` once, with part 0, if the event's lesson texts (entry/lesson_texts.h) are for single
 * pupils: the event is on a pupil's own page, or is about homework that names pupils. */
void text_uses_in_draft(const struct text_event *event, text_use_cb each, void *arg);

#endif
