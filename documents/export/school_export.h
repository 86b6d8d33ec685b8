/* A whole school as one zip: a workbook for each school year, and a OneRoster set of all years.
 *
 * Make its calls (documents/document_calls.h), then call school_export_finish().
 *
 * All calls are ordinary reads, so the node decides who may export. Only the school's people and
 * one page are in memory; all else goes to temporary files at once. These functions write files, so
 * they must not run on an event loop. Threads: any, one at a time. */
#ifndef DOCUMENTS_EXPORT_SCHOOL_EXPORT_H
#define DOCUMENTS_EXPORT_SCHOOL_EXPORT_H

#include "documents/document_calls.h"
#include <zhurnal/v1/entry.pb-c.h>

#include <stdio.h>

struct spreadsheet_sink;

struct school_export_options {
    uint64_t school;
    uint64_t person; /* The person who exports. 0: the caller has an auditor's certificate. */
    Zhurnal__V1__Role role;
    int64_t now_ms; /* Since 1970 UTC. */
    /* For an archive: only the tabs of this year are written, and go to the sink. There is no zip
     * then. NULL: the whole school. */
    const struct spreadsheet_sink *sink;
    uint64_t year;
    bool is_first_format; /* The archive has ARCHIVE_FORMAT_FIRST. */
};

struct school_export_counts {
    uint64_t index; /* The pages show the journal as of this index. */
    uint32_t today; /* The school's day at that moment. */
    size_t persons, classes, lessons, marks, absences;
    size_t pages, pages_in_all;
};

struct school_export;

/* Returns NULL if memory runs out. */
struct school_export *school_export_create(const struct school_export_options *options);
void school_export_free(struct school_export *x);

struct document_calls *school_export_calls(struct school_export *x);
struct school_export_counts school_export_counts(const struct school_export *x);
/* *zip is a temporary file, which the caller closes. */
int school_export_finish(struct school_export *x, FILE **zip, struct error *err);

#endif
