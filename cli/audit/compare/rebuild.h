/* The auditor's own copy of a node's data: the verifier's views, a log, and the tables of reports.
 * Its rows are produced by the same code as on the nodes.
 *
 * Only the log contains names of people. Its files are unlinked before anything is written to them,
 * so nothing of the log is left when the process is killed.
 *
 * Threads: one. rebuild_fill_ahead() starts a second one, which only reads the log and the
 * views. */
#ifndef CLI_AUDIT_COMPARE_REBUILD_H
#define CLI_AUDIT_COMPARE_REBUILD_H

#include "cli/client/records.h"
#include "journal/reports/query.h"
#include "journal/reports/sample.h"
#include "journal/row_piece.h"
#include "journal/verifier.h"

enum { REBUILD_BATCH = 500 };

/* A reader of the rebuild's current state, with an auditor's rights. It must not move in memory. */
struct rebuild_view {
    struct txn views;
    struct log_reader log;
    Zhurnal__V1__Principal auditor;
    struct journal_reader reader;
};

/* The tables of reports of one school, while a second thread fills them. */
struct rebuild_ahead {
    bool is_running;
    uv_thread_t thread;
    struct rebuild_view view;
    uint64_t school;
    const struct sample *sample;
};

/* The auditor's own copy of the data. Zero it first, and do not move it while it is open. */
struct rebuild {
    struct verifier *verifier;
    struct log_files files;
    struct log log;
    struct record batch[REBUILD_BATCH]; /* Validated records that are not in the log yet. */
    size_t batch_count;
    struct arena batch_arena;
    struct rebuild_ahead ahead;
    struct error failure; /* Why the rebuild can supply no more rows. */
};

/* `directory` is the verifier's directory. A failure is only stored in rebuild->failure, because
 * the log can still be verified without a copy of it. */
void rebuild_open(struct rebuild *rebuild, struct verifier *verifier, const char *directory);
void rebuild_close(struct rebuild *rebuild);

/* A `note` callback of records_taker. Tells the verifier (`arg`) what a node has withheld. */
void rebuild_note_withheld(void *arg, const Zhurnal__V1__ReplayResponse *response);
/* Keeps a record that the verifier has just taken. Does nothing unless the rebuild is open. */
void rebuild_keep(struct rebuild *rebuild, const struct record *record);

static inline uint64_t rebuild_index(const struct rebuild *rebuild)
{
    return rebuild->verifier->counts.records;
}

struct rebuild_source {
    struct cli_session *session;
    unsigned endpoint;
    uint64_t epoch;
};
/* Reads and validates the node's records up to `index`. rebuild_index() shows how far it got.
 * Returns STATUS_CORRUPT if the node's log is wrong, and then err says where. */
int rebuild_catch_up(struct rebuild *rebuild, const struct rebuild_source *source, uint64_t index,
    struct error *err);

/* On failure returns false and sets rebuild->failure. Do not call rebuild_end_view() then. */
bool rebuild_begin_view(struct rebuild *rebuild, struct rebuild_view *view);
void rebuild_end_view(struct rebuild_view *view);

/* Reads a range of rows as a node would. First fills the report tables for `sample`, or fully if it
 * is NULL. Keep a school's sample the same until rebuild_drop_tables(). Returns a status. */
int rebuild_read_piece(struct rebuild_view *view, const struct sample *sample,
    struct row_piece *piece, struct error *err);
/* Begins to fill a school's tables on a second thread, so that rebuild_read_piece() finds little
 * left to do. That function reports any failure. The sample is borrowed until rebuild_wait(). */
void rebuild_fill_ahead(struct rebuild *rebuild, uint64_t school, const struct sample *sample);
/* Waits until the work of rebuild_fill_ahead() is done. Call this before those tables are read or
 * dropped, and before the next rebuild_fill_ahead(). */
void rebuild_wait(struct rebuild *rebuild);
/* Deletes a school's tables of reports, so that those of only two schools take room. */
void rebuild_drop_tables(struct rebuild *rebuild, uint64_t school);

struct rebuilt_tables {
    struct rebuild *rebuild;
    uint64_t school;
    const struct sample *sample; /* NULL: the tables are complete. */
};
/* Runs a report on these tables as a node would. The answer is in the arena. Returns a status. */
int rebuild_run_report(struct rebuilt_tables tables, const struct query *query, struct arena *arena,
    struct query_answer *answer, struct error *err);

#endif
