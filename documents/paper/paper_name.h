/* The first line of a paper's QR code, which says what paper it is:
 *
 *     ADDRESS#/check?paper=KIND.ID.WHEN.INDEX.EPOCH.SIZE[.DAY]
 *
 * Nobody signs it. Whoever edits it only names another true paper, so a reader must be shown which
 * one that is. Pure; any thread. */
#ifndef PAPER_PAPER_NAME_H
#define PAPER_PAPER_NAME_H

#include "base/bytes.h"

#include <stdbool.h>
#include <stdio.h>

enum paper_kind {
    PAPER_PAGE,    /* A page of the journal in a period. */
    PAPER_DIARY,   /* A pupil's week. */
    PAPER_DIARIES, /* The same week of a whole class. */
    PAPER_ASKED,   /* The same week of all whose families wait for it on paper. */
    PAPER_LIST,    /* A class, today or on the nearest day of its year. */
    PAPER_SHEET,   /* Its final marks of a period; of a year with all periods in it. */
    PAPER_JOURNAL, /* Its list and all its pages in a period. */
    PAPER_CARD,    /* A pupil's report card, of the period's year or else of his last one. */
    PAPER_CARDS,   /* Those of a whole class. */
    PAPER_LEAVER,  /* A report card with the current marks, for the next school. */
    PAPER_COUNCIL, /* The pupils of a year by the council's decisions. */
    PAPER_FOUNDER, /* The school's checkpoint after a period. Its QR code has no name. */
    PAPER_KINDS,
};

/* "page", "diary" … False: there is no such kind. */
bool paper_find_kind(const char *name, enum paper_kind *kind);
const char *paper_kind_name(enum paper_kind kind);

/* One document: of a class's diaries or cards it names one pupil's. */
struct paper_name {
    enum paper_kind kind;
    uint64_t id;
    uint64_t when;  /* A day, if paper_name_has_day(); else a period, or 0. */
    uint64_t index; /* It shows the journal as it stood then. */
    /* Of its checkpoint. A restore may give the index to another entry, and these two tell. */
    uint64_t epoch, size;
    /* The day of printing, if the school's name has changed since that entry. Otherwise 0. */
    uint32_t printed_day;
};

bool paper_name_has_day(enum paper_kind kind);
/* address: the school's portal, with a slash at its end, or empty. */
void paper_name_write(FILE *out, const char *address, const struct paper_name *name);
/* Finds the first name in a text. False: there is none, or it is damaged. */
bool paper_name_find(struct bytes text, struct paper_name *name);

#endif
