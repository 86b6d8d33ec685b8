/* The state that this folder's files share while an archive is made. Threads: one at a time. */
#ifndef DOCUMENTS_ARCHIVE_ARCHIVE_JOB_H
#define DOCUMENTS_ARCHIVE_ARCHIVE_JOB_H

#include "base/arena.h"
#include "documents/archive/archive_entry.h"
#include "documents/archive/year_archive.h"
#include "documents/export/school_export.h"
#include "documents/export/spreadsheet.h"
#include "documents/printout/printout.h"
#include "proto/words/words.h"
#include <zhurnal/v1/journal.pb-c.h>
#include <zhurnal/v1/log.pb-c.h>

enum { ARCHIVE_NAME_SIZE = 96 };

/* The headings of index.html. */
#define ARCHIVE_JOURNALS "Классные журналы"
#define ARCHIVE_SHEETS   "Сводные ведомости"
#define ARCHIVE_PAGES    "Страницы вне классных журналов"
#define ARCHIVE_TABLES   "Таблицы"

/* A file of the archive. */
struct archive_member {
    struct archive_member *next; /* The files are linked in the order of creation. */
    char name[ARCHIVE_NAME_SIZE];
    const char *heading, *title; /* Its section and title in index.html. NULL: not listed. */
    FILE *out;                   /* NULL after archive_end(). */
    struct bytes bytes;          /* The mapped file, after archive_end(). */
};

struct archive_printout {
    enum printout_kind kind;
    uint64_t id, period;
    const Zhurnal__V1__ClassFormed *formed; /* NULL for a page. */
};

struct archive_page {
    uint64_t page;
    bool is_printed;
};

typedef int (*archive_take)(struct year_archive *a, struct bytes message, struct error *err);

struct year_archive {
    struct year_archive_options options;
    struct arena given; /* Memory for the copies of the options' texts. */
    unsigned attempts;  /* The number of abandoned attempts. */

    /* The fields below are reset when the making of the archive has to begin again. */
    struct archive_drawn drawn;
    bool is_outdated; /* The date, or which texts are hidden, has changed since the first read. */
    Zhurnal__V1__Actor actor;
    struct arena lasting, reply;
    struct document_calls calls;
    archive_take take;
    struct year_archive_progress progress;
    Zhurnal__V1__GetAccessRequest get_access;
    Zhurnal__V1__GetSchoolRequest get_school;
    Zhurnal__V1__GetProofRequest get_proof;
    Zhurnal__V1__GetRosterRequest get_roster;
    Zhurnal__V1__ReplayRequest replay;

    const Zhurnal__V1__GetSchoolResponse *school; /* The answer about the archive's year. */
    const Zhurnal__V1__SchoolYearOpened *year;
    char name[ARCHIVE_NAME_SIZE];

    struct archive_member *members, **members_end;
    bool has_failed; /* A file could not be made or written. */

    struct school_export *export;
    struct spreadsheet_sink sink;
    struct school_export_counts counts;
    struct archive_page *pages; /* All pages of the year. */
    size_t page_count, page_room;

    struct archive_printout *printouts;
    size_t printout_count, printout_room, printout_at;
    bool has_planned_pages;
    struct printout *printout;

    struct note_keys keys;
    const Zhurnal__V1__GetProofResponse *proof;
    const char *note; /* The signed checkpoint. */
    struct checkpoint checkpoint;
    struct archive_member *entries, *omitted;
    struct buffer leaves, payload, verdict, record;
    struct buffer shown;  /* The SHA-256 of each personal text that a table or journal shows. */
    struct buffer blocks; /* The ids of the entries that have hidden (blocked) personal texts. */
    uint64_t last_index;
    size_t streamed; /* How many entries the current call has returned. */
    bool has_year_begun;
    struct archive_names names;

    struct archive_file *files;
    size_t file_count;
    struct archive_findings findings;
};

/* ---- archive_members.c. A failure sets has_failed, and is reported by archive_status() ---- */

/* Returns NULL after a failure. archive_end() accepts that NULL. */
struct archive_member *archive_begin(struct year_archive *a, const char *name);
void archive_end(struct year_archive *a, struct archive_member *member);
struct archive_member *archive_add(struct year_archive *a, const char *name, struct bytes bytes);
int archive_status(const struct year_archive *a, struct error *err);
/* Closes all files, and adds SHA256SUMS if the archive is new. */
void archive_seal(struct year_archive *a);
void archive_free_members(struct year_archive *a);

/* ---- year_archive.c ---- */

/* Returns the next event of this kind in GetSchool's answer, from *at on. NULL: there is none. */
const Zhurnal__V1__Event *archive_next_event(const struct year_archive *a, int kind, size_t *at);

/* Discards this attempt, and requests the first call again. */
int archive_begin_again(struct year_archive *a, struct error *err);

/* ---- archive_shown.c ---- */

/* Notes the personal texts in the answer to the current call. */
void archive_shown_note(struct year_archive *a, struct bytes answer);
/* Ends the collection of the personal texts that are shown. Call it after the last answer. */
void archive_shown_end(struct year_archive *a);
/* Adds to a->names, the texts to keep, those of this entry that a table or journal shows. */
void archive_shown_keep(struct year_archive *a, const struct archive_entry *entry);

/* ---- the steps. Each sets the next call, and at its end begins the next step ---- */

int archive_tables_begin(struct year_archive *a, struct error *err);
int archive_printouts_begin(struct year_archive *a, struct error *err);
int archive_proof_begin(struct year_archive *a);
/* Verifies the checkpoint in GetProof's answer, with the keys of the options or else of the
 * node. */
int archive_proof_open(struct year_archive *a, struct bytes message, struct error *err);
/* Writes the files `checkpoint`, `keys`, `leaves` and `drawn`, and the witnesses' signatures. */
int archive_proof_write(struct year_archive *a, struct error *err);

/* ---- archive_texts.c: index.html, README.txt, the schema and verify.py ---- */

void archive_texts_write(struct year_archive *a);

#endif
