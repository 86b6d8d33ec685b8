/* The archive of one school year: journals as HTML, tables as CSV, and the entries with what proves
 * them. docs/audit.md describes its files.
 *
 * Make its calls (documents/document_calls.h), then call year_archive_finish().
 *
 * The stream is Replay, which gives a front end all entries of its school, whoever the actor is. So
 * the first call asks what the actor may do, and anybody but the head gets STATUS_DENIED. All texts
 * but names and those that the tables show are erased before an entry is written.
 *
 * The checkpoint is read first, and all tables are as of its index. So they can be made again from
 * the entries alone: see `redraw` below. Only blocks and the day are those of now in every answer.
 * If one of them changes meanwhile, the archive begins again.
 *
 * The files are temporary files without a name, so no personal data outlives the program. These
 * functions write them, so they must not run on an event loop. Threads: any, one at a time. */
#ifndef DOCUMENTS_ARCHIVE_YEAR_ARCHIVE_H
#define DOCUMENTS_ARCHIVE_YEAR_ARCHIVE_H

#include "documents/archive/archive_check.h"
#include "documents/archive/archive_drawn.h"
#include "documents/document_calls.h"
#include <zhurnal/v1/entry.pb-c.h>

#include <stdio.h>

/* A stream has at most this many messages, so a caller may collect them before passing them on. */
enum { YEAR_ARCHIVE_STREAM_MAX = 1000 };

struct year_archive_options {
    uint64_t school;
    uint64_t person; /* The head's id. 0: the caller is an auditor. */
    /* The year's id, its label ("2026/27"), or the calendar year in which it begins. It is copied.
     */
    const char *year;
    struct bytes keys; /* The text of log.pub. It is copied. Empty: the keys that the node names. */
    int64_t now_ms;    /* Since 1970 UTC. */
    /* Not NULL: rebuild only index.html, README.txt, journal/ and tables/, with these values of an
     * archive. All calls are then reads of JournalService. This and `checkpoint` are borrowed. */
    const struct archive_drawn *redraw;
    const char *checkpoint; /* With `redraw`: the checkpoint, as the cluster has signed it. */
};

/* The steps come in this order. */
enum year_archive_step { YEAR_ARCHIVE_TABLES, YEAR_ARCHIVE_JOURNALS, YEAR_ARCHIVE_ENTRIES };

struct year_archive_progress {
    enum year_archive_step step;
    uint64_t done, total; /* The pages, printouts or entries of this step. */
    unsigned percent;     /* The progress of the whole work. It never decreases. */
};

struct year_archive;

/* Returns NULL if memory runs out. */
struct year_archive *year_archive_create(const struct year_archive_options *options);
void year_archive_free(struct year_archive *a);

struct document_calls *year_archive_calls(struct year_archive *a);
struct year_archive_progress year_archive_progress(const struct year_archive *a);

/* Writes the last files, and verifies a new archive with the checks of archive_check(). */
int year_archive_finish(struct year_archive *a, struct error *err);

/* ---- a finished archive. All is valid until year_archive_free() ---- */

/* Returns the files. In a new archive, SHA256SUMS is the last one. */
struct archive_files year_archive_files(const struct year_archive *a);
const struct archive_findings *year_archive_findings(const struct year_archive *a);
/* Returns the school's name as index.html shows it. */
const char *year_archive_school_name(const struct year_archive *a);
/* Returns the name of a witness that has seen other entries, as index.html does, or NULL. */
const char *year_archive_dispute(const struct year_archive *a);
/* Fills the event that adds the archive to the register of documents. It points to `issued`. */
void year_archive_fill_event(
    struct year_archive *a, Zhurnal__V1__Event *event, Zhurnal__V1__PrintoutIssued *issued);
/* Returns an ASCII name for the archive's directory or zip, such as "archive-77-2026-27". */
const char *year_archive_name(const struct year_archive *a);
/* Packs all files under year_archive_name(). *zip is a temporary file, which the caller closes. */
int year_archive_zip(const struct year_archive *a, FILE **zip, struct error *err);

#endif
