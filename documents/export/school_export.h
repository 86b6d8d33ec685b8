/* A whole school as one zip: a workbook for each school year, and a OneRoster set of all years.
 *
 * It calls no node, so the portal and the command line make the same file. They make the calls that
 * it asks for, one after the other, and give it the answers:
 *
 *     while ((call = school_export_next(x)) != NULL) {
 *         status = school_export_take(x, answer of the call, &err);
 *     }
 *     status = school_export_finish(x, &zip, &err);
 *
 * All calls are ordinary reads, so the journal judges who may export. Memory holds the people of
 * the school and one page; all else goes to temporary files at once. These functions write files,
 * so they must not run on an event loop. Threads: any, one at a time. */
#ifndef DOCUMENTS_EXPORT_SCHOOL_EXPORT_H
#define DOCUMENTS_EXPORT_SCHOOL_EXPORT_H

#include "base/bytes.h"
#include "base/status.h"
#include <zhurnal/v1/entry.pb-c.h>

#include <stdio.h>

struct spreadsheet_sink;

struct school_export_options {
    uint64_t school;
    uint64_t person; /* Who reads. 0: an auditor's certificate. */
    Zhurnal__V1__Role role;
    int64_t now_ms; /* Since 1970 UTC. */
    /* For an archive: only the tabs of this year are written, and go to the sink. There is no zip
     * then. NULL: the whole school. */
    const struct spreadsheet_sink *sink;
    uint64_t year;
};

struct school_export_call {
    const char *path; /* "/zhurnal.v1.JournalService/GetPage" */
    const ProtobufCMessage *request;
};

/* What is written so far. */
struct school_export_counts {
    uint64_t index; /* The pages show the journal as it stood at this index. */
    size_t persons, classes, lessons, marks, absences;
    size_t pages, pages_in_all;
};

struct school_export;

/* NULL: out of memory. */
struct school_export *school_export_create(const struct school_export_options *options);
void school_export_free(struct school_export *x);

/* Valid until school_export_take(). NULL: all is read. */
const struct school_export_call *school_export_next(const struct school_export *x);
/* reply: as received. After an error the export can only be freed. */
int school_export_take(struct school_export *x, struct bytes reply, struct error *err);
/* No node is fresh, and a reply shows the journal at this time since 1970 UTC. The zip will say so.
 */
void school_export_note_old(struct school_export *x, int64_t as_of_ms);
struct school_export_counts school_export_counts(const struct school_export *x);
/* *zip is a temporary file, which the caller closes. */
int school_export_finish(struct school_export *x, FILE **zip, struct error *err);

#endif
