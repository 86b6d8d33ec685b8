/* The file `drawn`: all that an archive's tables depend on beside its entries. Nothing vouches for
 * it, so no value in it can take an entry away from a comparison. Pure. */
#ifndef DOCUMENTS_ARCHIVE_ARCHIVE_DRAWN_H
#define DOCUMENTS_ARCHIVE_ARCHIVE_DRAWN_H

#include "proto/proof/signed_note.h"

#include <stdio.h>

#define ARCHIVE_DRAWN       "drawn"
#define ARCHIVE_MADE_MS_MAX 253370764800000 /* The year 9999 begins. */

/* Which files, rows and cells the tables have. A release that changes one raises this number, and
 * still draws the earlier formats as they were. A new look is no new format: see archive_html.c. */
enum {
    ARCHIVE_FORMAT_FIRST = 1, /* Also of new archives, as of an index below feature level 12. */
    /* It shows signatures, days away, and the node's stays and roles. Also as of level 12. */
    ARCHIVE_FORMAT_OF_SIGNATURES = 2,
    ARCHIVE_FORMAT = 3, /* Its journals and sheets keep the words of their signing. */
};

struct archive_drawn {
    uint64_t format;
    uint64_t index;  /* Of the log. All reads were as of it. */
    uint32_t day;    /* The school's, as the nodes had it. */
    int64_t made_ms; /* Since 1970 UTC, as the program had it. */
    /* The highest feature level that the nodes knew. 0: one was of a release before level 11. */
    uint64_t nodes_level;
    /* Of the school's registration, which is no entry of the school. The name is borrowed. */
    int32_t utc_offset_minutes;
    struct bytes name;
    char dispute[NOTE_NAME_SIZE]; /* A witness that has seen other entries, or "". */
};

/* The feature level whose wording the journals and sheets have. */
uint32_t archive_drawn_level(const struct archive_drawn *drawn);
void archive_drawn_write(const struct archive_drawn *drawn, FILE *out);
/* False: it is damaged. Of a later format only the number is read. */
bool archive_drawn_parse(struct bytes text, struct archive_drawn *drawn);

#endif
