/* An event of the log, accepted or refused, with what the export must know around it: who said it,
 * which other event it refers to, and whom its parts are about.
 *
 * All that is returned lives in the source's arena. Threads: the source's. */
#ifndef JOURNAL_PERSON_SAID_H
#define JOURNAL_PERSON_SAID_H

#include "journal/model/source.h"
#include "proto/codec/values.h"

struct said {
    uint64_t index;
    uint32_t number;      /* The event's number in its entry, from 1. */
    struct bytes payload; /* The payload of the entry. */
    uint64_t author;
    uint32_t role;
    bool is_accepted;
    const Zhurnal__V1__Event *recorded;
    /* The same as `recorded`, until said_find_fact() expands an EntryCorrected to a whole event. */
    const Zhurnal__V1__Event *event;
    /* These two are set by said_find_fact(). */
    const struct fact *fact; /* The first fact that the event has stored, or NULL. */
    struct fact_list row;    /* The stored row of that fact. */
};

/* The message of the event's kind. NULL: it has no kind that this version knows. */
const ProtobufCMessage *said_message(const Zhurnal__V1__Event *event);

/* The reference to what the event corrects, voids, answers or carries out. NULL: there is none. */
const Zhurnal__V1__EventRef *said_reference(const Zhurnal__V1__Event *event);
/* Reads the earlier event that `said` refers to, with its fact. False: there is none. */
bool said_find_target(struct source *source, const struct said *said, struct said *target);

void said_find_fact(struct source *source, struct said *said);

/* Whom the part of the entry is about. 0: there is no such part. */
uint64_t said_subject(const struct said *said, uint32_t part);

#endif
