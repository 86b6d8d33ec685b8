/* Fills the tables of one school from the records of a log, in their order. A node
 * fills them for its reports, and zhurnalctl export for an auditor.
 *
 *     fill_open()  →  from fill_next() on, each record: fill_add()  →  fill_close()
 *
 * All is one transaction. What is corrected or voided follows from Event.replaces and EntryVoided:
 * a voided lesson or work also retires what was recorded for it.
 *
 * Threads: one at a time. Several processes or threads may fill one file: SQLite lets one after the
 * other. */
#ifndef JOURNAL_REPORTS_FILL_H
#define JOURNAL_REPORTS_FILL_H

#include "journal/model/source.h"
#include "journal/reports/rows.h"
#include "journal/reports/sample.h"
#include "journal/rules/verdict.h"
#include "storage/record.h"

/* Opening the file waits this long for another fill. The caller holds read transactions open, so
 * any longer wait must happen elsewhere. */
enum { FILL_BUSY_MS = 100 };

struct fill_options {
    uint64_t school;
    bool is_export;  /* An export is filled only once, and has no WAL file and no page checksums. */
    bool with_texts; /* Also fill the table `text` and the view `person` with personal texts. */
    const struct sample *sample; /* NULL: all entries are filled. */
};

/* Hashes of the entries, format and program that made a node's tables. An export has zeros. */
struct fill_origin {
    uint8_t entries[SHA256_SIZE], format[SHA256_SIZE], build[SHA256_SIZE];
};

struct fill {
    sqlite3 *db;
    uint64_t school;
    bool with_texts;
    const struct sample *sample;
    bool is_of_level_1; /* The current entry is of feature level 1, which accepts duplicates. */
    uint64_t upto;      /* The last index that was read. */
    uint64_t derived;   /* The last index that the computed tables know. */
    /* True if rows of any event kind may have changed after `derived`, as after a void. */
    bool touches_all;
    /* The hashes stored in the file. A value that the caller puts here is stored with upto. */
    struct fill_origin origin;
    /* If the caller sets it, fill_close() refills all tables that come from its reader's facts. */
    bool distrusts_facts;
    /* The events whose texts must be hidden. An export sets them before fill_add(), from the
     * record's ReplayResponse.hidden_events. */
    const uint32_t *hidden;
    size_t hidden_count;
    struct schema schema;
    struct rows rows;
    sqlite3_stmt *add_entry, *add_text, *find_entry, *find_kind, *find_moved, *find_offset;
    struct arena arena; /* Temporary memory for one entry, pupil or page. */
    int status;         /* The first failure; after it nothing is added. */
    bool is_damaged;    /* That failure shows that the file is unusable. */
    char reason[128];   /* SQLite's message for that failure. */
};

/* Creates the file if it is missing. `fill` must not move until it is closed. Call fill_close() in
 * every case. STATUS_BUSY: another fill uses the file, and this one may try again. */
int fill_open(
    struct fill *fill, const char *path, const struct fill_options *options, struct error *err);

/* The first index that the tables do not know yet. */
uint64_t fill_next(const struct fill *fill);

/* Adds an entry with its verdict. No entry of the school from fill_next() on may be skipped. */
void fill_add(struct fill *fill, const struct record *record, const struct verdict *verdict);

/* Keeps what was added if nothing has failed, and otherwise leaves the file as it was. upto: the
 * last index that was read, whether or not it was the school's. STATUS_OK, STATUS_FULL,
 * STATUS_NO_MEMORY, a status of the reader, or STATUS_IO.
 *
 * reader has the school's facts as they were at upto. From them and by derived.sql the computed
 * tables are brought up to date, as reports need them. NULL: more records follow first. */
int fill_close(
    struct fill *fill, uint64_t upto, const struct journal_reader *reader, struct error *err);

/* False for a command that does not name the school. Reads a few bytes of the payload. */
bool fill_wants(const struct record *record, uint64_t school);

#endif
