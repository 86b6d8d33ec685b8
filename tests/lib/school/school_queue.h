/* The actions that people of the realistic school will enter, ordered by time. A heap. */
#ifndef TESTS_LIB_SCHOOL_SCHOOL_QUEUE_H
#define TESTS_LIB_SCHOOL_SCHOOL_QUEUE_H

#include "tests/lib/school/school.h"

enum action_kind {
    ACTION_LESSON,      /* Topic and attendance, and mostly everything else too. */
    ACTION_LESSON_REST, /* Homework and marks, if they are entered separately. */
    ACTION_WORK_MARKS,  /* A written work has been checked. */
    ACTION_CORRECT_MARK,
    ACTION_VOID_MARK,
    ACTION_CORRECT_HOMEWORK,
    ACTION_CORRECT_ATTENDANCE, /* A pupil was present after all. */
    ACTION_MESSAGE,
    ACTION_LETTER, /* A message of school_family.c. */
    ACTION_READ_LETTER,
    ACTION_CLUB, /* `page` is the number of the club. */
    ACTION_MOVE, /* To another class, or out of the school. */
    /* Of school_terms.c. */
    ACTION_REGROUP, /* A pupil who has moved joins the groups of the new class. */
    ACTION_SUBSTITUTE,
    ACTION_EXCUSE,
    ACTION_FINAL_MARKS,
    ACTION_SIGN_OFF, /* Some pages, for a period. */
    ACTION_SHEETS,
    ACTION_CLOSE_YEAR,
    ACTION_INSPECT,
    ACTION_ANSWER_REMARK,
    ACTION_CLOSE_REMARK,
};

struct school_action {
    int64_t at_ms;
    uint64_t order; /* Keeps the order of actions at the same time. Set by queue_add(). */
    enum action_kind kind;
    uint32_t day;
    unsigned page; /* For ACTION_MESSAGE, ACTION_MOVE and ACTION_REGROUP: the class. */
    int to_class;  /* For ACTION_MOVE. -1: leaves the school. */
    unsigned slot;
    unsigned number; /* The number of the lesson on its page. */
    uint64_t lesson;
    uint64_t work;
    unsigned work_kind;
    uint64_t present, absent, late; /* Masks of the page's pupils. Who is late is also present. */
    uint64_t seed;
    bool split;
    /* For corrections: the event that is corrected. */
    uint8_t ref_entry[SCHOOL_ENTRY_ID_SIZE];
    unsigned ref_event;
    unsigned pupil; /* The pupil's number on the page; for ACTION_MOVE, in the school. */
    unsigned mark_slot;
    unsigned mark_number; /* 0: there is no valid numeric mark. */
    unsigned corrections;
    unsigned
        substitute; /* Number of the teacher who holds this lesson instead, from 1. 0: nobody. */
    unsigned period;
    uint32_t due_day;
};

struct school_queue {
    struct school_action *actions;
    size_t count;
    size_t capacity;
    uint64_t added;
};

/* Returns false when out of memory. */
bool queue_init(struct school_queue *queue, size_t capacity);
void queue_deinit(struct school_queue *queue);

/* The queue must have room: a full one fails an assertion. */
void queue_add(struct school_queue *queue, const struct school_action *action);

/* Returns the earliest action, or NULL. Borrowed until the queue changes. */
const struct school_action *queue_first(const struct school_queue *queue);
struct school_action queue_take(struct school_queue *queue);

#endif
