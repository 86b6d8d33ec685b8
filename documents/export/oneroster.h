/* Writes the CSV files of a OneRoster 1.1 set. Data for which the standard has no column goes into
 * columns named metadata.…, and into further files. docs/operating/schools.md describes them.
 *
 * The functions that write return nothing: oneroster_finish() reports a failure. Threads: any, one
 * at a time. */
#ifndef DOCUMENTS_EXPORT_ONEROSTER_H
#define DOCUMENTS_EXPORT_ONEROSTER_H

#include "documents/export/zip_file.h"

#include <stdbool.h>
#include <stdint.h>

enum oneroster_file {
    ONEROSTER_MANIFEST,
    ONEROSTER_ORGS,
    ONEROSTER_SESSIONS,
    ONEROSTER_COURSES,
    ONEROSTER_USERS,
    ONEROSTER_DEMOGRAPHICS,
    ONEROSTER_CLASSES,
    ONEROSTER_ENROLLMENTS,
    ONEROSTER_CATEGORIES,
    ONEROSTER_LINE_ITEMS,
    ONEROSTER_RESULTS,
    /* The files below are not part of the standard. */
    ONEROSTER_HOLIDAYS,
    ONEROSTER_BELLS,
    ONEROSTER_TIMETABLE,
    ONEROSTER_ATTENDANCE,
    ONEROSTER_EXCUSES,
    ONEROSTER_HOMEWORK,
    ONEROSTER_FILES
};

/* The CSV files that are being written. Zero this struct before use. */
struct oneroster {
    FILE *files[ONEROSTER_FILES]; /* NULL: the file has no row. */
    bool is_unwanted;             /* No set is needed, so all rows are dropped. */
    bool has_failed;
};

/* A row lists its fields in column order, named without "metadata.". Other columns stay empty. */
struct oneroster_field {
    const char *column;
    const char *text; /* If NULL, the value is `number` or `day`. If those are 0, it is empty. */
    uint64_t number;
    uint32_t day;
};

#define ONEROSTER_ROW(set, file, ...) \
    oneroster_add((set), (file), (const struct oneroster_field[]){__VA_ARGS__, {0}})
/* The array of fields ends with a field whose column is NULL. */
void oneroster_add(
    struct oneroster *set, enum oneroster_file file, const struct oneroster_field *fields);

/* OneRoster's endDate is exclusive, so this returns the day after last_day. 0 stays 0. */
uint32_t oneroster_end(uint32_t last_day);

/* Writes the manifest, and fills `members`. The files stay open until oneroster_deinit(). */
int oneroster_finish(struct oneroster *set, struct zip_member members[ONEROSTER_FILES],
    size_t *count, struct error *err);
void oneroster_deinit(struct oneroster *set);

#endif
