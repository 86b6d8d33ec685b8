/* What the files fill*.c share. */
#ifndef JOURNAL_REPORTS_FILL_PRIVATE_H
#define JOURNAL_REPORTS_FILL_PRIVATE_H

#include "journal/reports/fill.h"
#include <zhurnal/v1/entry.pb-c.h>

/* Remembers the first failure. Returns true while there is none. */
bool fill_check(struct fill *fill, int result);
bool fill_run(struct fill *fill, const char *sql);
/* Runs and frees a text that SQLite has allocated. NULL: it had no memory. */
void fill_run_and_free(struct fill *fill, char *sql);
/* These return the first column of the statement's only row, or 0 if there is no row. */
int64_t fill_ask(struct fill *fill, sqlite3_stmt *statement);
int64_t fill_ask_once(struct fill *fill, const char *sql);

static inline int64_t fill_row_id(uint64_t index, uint32_t event)
{
    return (int64_t)(index << SCHEMA_EVENT_BITS | event);
}

/* Returns false if no row of this event kind was added or changed after fill->derived. `insert`
 * shows added rows, because that statement is prepared only for the first row that is added. */
static inline bool fill_touches(const struct fill *fill, const struct schema_table *kind)
{
    return fill->touches_all || kind->insert != NULL;
}

/* ---- fill_facts.c ---- */

/* Fills the tables `member`, `on_page`, `teaching` and `planned` again from the school's facts, as
 * far as events after the index fill->derived have changed them. */
void fill_from_facts(struct fill *fill, const struct journal_reader *reader);

/* ---- fill_merges.c ---- */

/* Puts the kept ids of merged persons into all tables. Call it after derived.sql. */
void fill_merges(struct fill *fill);
/* Restores, in the rows of the touched kinds, the ids that their events named. */
void fill_unmerge(struct fill *fill);

/* ---- fill_changes.c ---- */

/* Takes a removed person's rows of name, enrolment, password and the like out of force. */
void fill_remove(struct fill *fill, uint64_t person, int64_t gone);
/* A rows_find_cb. `arg` is the struct fill, and `ref` is an EventRef. */
int64_t fill_find_row(void *arg, const void *ref);
/* Retires the event that ref names, and all that was recorded for it. */
void fill_void(struct fill *fill, const Zhurnal__V1__EventRef *ref, int64_t gone);
/* Handles an EntryCorrected, which has only the new value. The corrected event gets a new row with
 * that value, as if the whole event had been recorded again. */
void fill_correct(
    struct fill *fill, const Zhurnal__V1__EntryCorrected *corrected, const struct row_head *head);

/* Takes other rows with the key of row `id` out of force: feature level 1 accepts duplicates. */
void fill_retire_clashing(struct fill *fill, struct schema_table *table, int64_t id);

#endif
