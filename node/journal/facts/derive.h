/* From an accepted event to the facts that it leaves.
 *
 * The texts stay in the log. What an event leaves open, such as the page of a mark's lesson, is
 * looked up in the facts that stand already. Threads: those of the facts' transaction. */
#ifndef NODE_JOURNAL_FACTS_DERIVE_H
#define NODE_JOURNAL_FACTS_DERIVE_H

#include "node/journal/facts/facts.h"
#include <zhurnal/v1/entry.pb-c.h>

/* An event that another one refers to. */
struct derive_target {
    uint64_t index; /* 0: there is none. */
    uint32_t event;
    uint64_t author;
};

/* Called for each fact. */
typedef void (*derive_cb)(void *arg, const struct fact *fact);

/* head has all that does not depend on the kind: index, author, day and so on. target is what a
 * MessageRead or an answer refers to. */
void derive_facts(struct facts *facts, const struct fact *head, const Zhurnal__V1__Event *event,
    struct derive_target target, derive_cb add, void *arg);

/* The lesson's LessonHeld in force; NULL: there is none. */
const struct fact *derive_lesson(struct facts *facts, uint64_t lesson);
/* The work's WorkSet in force; NULL: there is none. */
const struct fact *derive_work(struct facts *facts, uint64_t work);

#endif
