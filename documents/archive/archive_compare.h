/* Compares the tables and journals of an archive with those that were made again from its entries.
 * Pure; any thread. The archive may come from anybody. */
#ifndef DOCUMENTS_ARCHIVE_ARCHIVE_COMPARE_H
#define DOCUMENTS_ARCHIVE_ARCHIVE_COMPARE_H

#include "documents/archive/archive_check.h"

enum { ARCHIVE_DIFFERENCES_MAX = 100 }; /* The limit for one file. Then the next is compared. */

enum archive_difference_kind {
    ARCHIVE_CELL_DIFFERS,
    ARCHIVE_ROW_MISSING,
    ARCHIVE_ROW_ADDED,
    ARCHIVE_FILE_MISSING,
    ARCHIVE_FILE_ADDED,
    ARCHIVE_MARKUP_DIFFERS, /* Unexpected markup, which could hide anything. `shown` says what. */
};

/* Long texts are truncated. A text that does not apply is "", and such a number is 0. */
struct archive_difference {
    enum archive_difference_kind kind;
    const char *file;
    uint32_t line;       /* The line in the archive's file. */
    uint32_t column;     /* Counted from 1. */
    const char *row;     /* The correct first cells of the row, which identify it. */
    const char *heading; /* The correct heading of the column. */
    const char *shown, *truth;
};

/* The difference is valid during the call. */
typedef void (*archive_difference_cb)(void *arg, const struct archive_difference *difference);

/* Returns STATUS_OK, also if it has found differences, or STATUS_NO_MEMORY. */
int archive_compare(
    struct archive_files shown, struct archive_files truth, archive_difference_cb each, void *arg);

#endif
