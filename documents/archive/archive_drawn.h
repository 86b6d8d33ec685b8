/* The file `drawn`: all that an archive's tables depend on, apart from its entries. The file is not
 * signed, so no value in it is allowed to exclude an entry from a comparison. Pure. */
#ifndef DOCUMENTS_ARCHIVE_ARCHIVE_DRAWN_H
#define DOCUMENTS_ARCHIVE_ARCHIVE_DRAWN_H

#include "proto/proof/signed_note.h"

#include <stdio.h>

#define ARCHIVE_DRAWN       "drawn"
#define ARCHIVE_MADE_MS_MAX 253370764800000 /* The beginning of the year 9999. */

/* The format defines the tables' files, rows and cells. A release that changes them raises this
 * number, and still writes the earlier formats. For a new design, see archive_html.c instead. */
enum {
    ARCHIVE_FORMAT_FIRST = 1, /* Also written today, for data from below feature level 12. */
    /* Adds signatures, days away, and the node's enrolments and roles. Written at level 12. */
    ARCHIVE_FORMAT_OF_SIGNATURES = 2,
    ARCHIVE_FORMAT = 3, /* The newest: printouts keep the wording with which they were signed. */
};

struct archive_drawn {
    uint64_t format;
    uint64_t index;  /* The log index as of which all reads were made. */
    uint32_t day;    /* The school's date, according to the nodes. */
    int64_t made_ms; /* Since 1970 UTC, by the program's clock. */
    /* The highest feature level that the nodes knew. 0: a node was too old to know level 11. */
    uint64_t nodes_level;
    /* The school's time zone and name, from its registration (in school 0). `name` is borrowed. */
    int32_t utc_offset_minutes;
    struct bytes name;
    char dispute[NOTE_NAME_SIZE]; /* A witness that has seen other entries, or "". */
};

/* Returns the feature level whose wording the journals and sheets use. */
uint32_t archive_drawn_level(const struct archive_drawn *drawn);
void archive_drawn_write(const struct archive_drawn *drawn, FILE *out);
/* Returns false if the file is damaged. If its format is newer, only the format number is read. */
bool archive_drawn_parse(struct bytes text, struct archive_drawn *drawn);

#endif
