/* What has become of the homework that a pupil has handed in. The rules, the reads and the expiry
 * of the photos all ask here.
 *
 * The last HomeworkHandedIn of a pupil for a work is in force, whoever of the family has sent it.
 * One without photos takes the work back. Its state follows from what the teacher has recorded last
 * after it: an answer, or a mark.
 *
 * `lesson` is always the row of the work's lesson. Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_HANDED_IN_H
#define JOURNAL_FACTS_HANDED_IN_H

#include "journal/facts/facts.h"
#include <zhurnal/v1/handed_in.pb-c.h>

#define HANDED_IN_STATE(name) ZHURNAL__V1__HANDED_IN_STATE__HANDED_IN_STATE_##name

enum {
    HANDED_IN_TIMES_MAX = 10, /* How often one pupil may hand in one work. */
    /* Nothing can be handed in at a lesson with this many facts, so its marks always have room. */
    HANDED_IN_ROW_MAX = FACTS_ROW_MAX / 2,
};

struct handed_in {
    Zhurnal__V1__HandedInState state; /* UNSPECIFIED: nothing is handed in. */
    const struct fact *fact;          /* The HomeworkHandedIn in force; NULL: there is none. */
    const struct fact *answer;        /* The newest answer to `fact`; NULL: there is none. */
    const struct fact *returned;      /* The newest answer that returned an earlier attempt. */
    const struct fact *mark;          /* The newest mark for the work; NULL: there is none. */
    const struct fact *checked;       /* The answer or the mark that gives the state, or NULL. */
    uint32_t times;                   /* How often the pupil has handed in this work. */
};

struct handed_in handed_in_find(
    const struct facts *facts, struct fact_list lesson, uint64_t work, uint64_t pupil);

struct handed_in_list {
    struct handed_in *at; /* In the facts' arena, by the ids of the pupils. */
    size_t count;
};

/* Finds the state of each pupil who has handed in the work, in two passes. False: no memory. */
bool handed_in_find_all(
    struct facts *facts, struct fact_list lesson, uint64_t work, struct handed_in_list *all);

/* The HomeworkSet in force that wants photos for this work; NULL: there is none. */
const struct fact *handed_in_homework(
    const struct facts *facts, struct fact_list lesson, uint64_t work);
/* Whether the homework is for all pupils of its page, or names this one. */
bool handed_in_is_given_to(struct facts *facts, const struct fact *homework, uint64_t pupil);

/* Whether the fact is a CommentAdded that only accepts a work. Readers see it as no comment. */
bool handed_in_is_silent_answer(const struct fact *fact);

#endif
