/* A school that records random events of all kinds, with corrections, voids, merges and absurd
 * values, at all feature levels. An event is a changed copy of its example in rights_events.json,
 * or of an accepted one. ZHURNAL_TRACE=1 prints each step. */
#ifndef TESTS_LIB_RANDOM_SCHOOL_H
#define TESTS_LIB_RANDOM_SCHOOL_H

#include "tests/lib/random_fields.h"

enum { ROUNDS = 4, ENTRIES_IN_ROUND = 250, SET_UP_EVENTS_MAX = 100, KINDS_MAX = 1024 };

struct recorded {
    Zhurnal__V1__Event *event;
    struct rules_event ref;
    uint64_t index, person;
    unsigned by; /* The number of a bit of enum event_by. */
    int named;   /* The kind of the event that it voids or corrects by a reference. */
};

struct random_school {
    struct rules_fixture *f;
    struct random_fields fields;
    struct arena arena;
    struct recorded accepted[SET_UP_EVENTS_MAX + ROUNDS * ENTRIES_IN_ROUND];
    unsigned count;
    unsigned round, first_rounds[KINDS_MAX]; /* By the number of the example. */
    bool has_kind[KINDS_MAX];
    uint32_t closed_day; /* 0: the school is open. */
    /* Set it to aim at signed pages: entries then have one event, which is seldom SIGNED_HARMLESS.
     * Half are dated around MONDAY, and most voids have the right day and author. */
    bool looks_back;
    int wanted_kind; /* If it is not 0, many entries try this kind of event. */
};

/* Of all schools so far. */
extern unsigned random_school_accepted[KINDS_MAX];
extern unsigned random_school_corrections;

void random_school_open(struct random_school *s, uint64_t seed);
/* After more was set up, before the first random entry: those events are corrected too. */
void random_school_note_set_up(struct random_school *s);
void random_school_close(struct random_school *s);
/* Tries so many entries on the school's day: at most ENTRIES_IN_ROUND in one round. */
void random_school_record(struct random_school *s, unsigned entries);
/* Some days pass, and the feature level may rise. */
void random_school_end_round(struct random_school *s);

/* Mostly an accepted event of this kind, if there is one. */
const struct recorded *random_school_choose(struct random_school *s, int kind);
/* Ends the program if the step runs away. `message` may be NULL. */
void random_school_begin_step(const char *name, const ProtobufCMessage *message);

#endif
