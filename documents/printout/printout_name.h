/* The first line of a printout's QR code, which identifies the printout:
 *
 *     ADDRESS#/check?paper=KIND.ID.WHEN.INDEX.EPOCH.SIZE[.DAY]
 *
 * The line is not signed. An edited line can only name another genuine printout, so the reader must
 * be shown which one that is. Pure; any thread. */
#ifndef DOCUMENTS_PRINTOUT_PRINTOUT_NAME_H
#define DOCUMENTS_PRINTOUT_PRINTOUT_NAME_H

#include "base/bytes.h"

#include <stdbool.h>
#include <stdio.h>

enum printout_kind {
    PRINTOUT_PAGE,    /* A page of the journal in a period. */
    PRINTOUT_DIARY,   /* A pupil's week. */
    PRINTOUT_DIARIES, /* The diaries of a whole class for one week. */
    PRINTOUT_ASKED,   /* One week's diaries for the families that have asked for a printed copy. */
    PRINTOUT_LIST,    /* A class's list, today or on the nearest day of its year. */
    PRINTOUT_SHEET,   /* A class's final marks of a period, or of all periods of a year. */
    PRINTOUT_JOURNAL, /* A class's list and all its pages in a period. */
    PRINTOUT_CARD,    /* A pupil's report card, of the period's year or else of his last one. */
    PRINTOUT_CARDS,   /* The report cards of a whole class. */
    PRINTOUT_LEAVER,  /* A report card with the current marks, for the next school. */
    PRINTOUT_COUNCIL, /* The pupils of a year by the council's decisions. */
    PRINTOUT_FOUNDER, /* The school's checkpoint after a period. Its QR code lacks this line. */
    PRINTOUT_KINDS,
};

/* Finds a kind by its name, such as "page" or "diary". Returns false if there is no such kind. */
bool printout_find_kind(const char *name, enum printout_kind *kind);
const char *printout_kind_name(enum printout_kind kind);

/* Identifies one document. For a class's diaries or cards, it names those of one pupil. */
struct printout_name {
    enum printout_kind kind;
    uint64_t id;
    uint64_t when;  /* A day, if printout_name_has_day(); else a period, or 0. */
    uint64_t index; /* The printout shows the journal as of this index. */
    /* The checkpoint's epoch and tree size. They show if a restore has reused `index`. */
    uint64_t epoch, size;
    /* The day of printing, if the school has a new name since `index`. Otherwise 0. */
    uint32_t printed_day;
};

bool printout_name_has_day(enum printout_kind kind);
/* Writes the QR code's first line. `address` is the portal's URL with a final slash, or "". */
void printout_name_write(FILE *out, const char *address, const struct printout_name *name);
/* Finds the first name in a text. False: there is none, or it is damaged. */
bool printout_name_find(struct bytes text, struct printout_name *name);

#endif
