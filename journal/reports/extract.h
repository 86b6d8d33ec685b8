/* The facts of one school, made outside a node from that school's records and their verdicts.
 * zhurnalctl export needs them for the tables that a node fills from its own facts (fill.h), and
 * zhurnalctl archive verify for the read calls.
 *
 *     extract_open()  →  each record of the school and of school 0: extract_add()
 *                     →  extract_read()  →  extract_close()
 *
 * Nothing is validated again: what the node has accepted takes effect. So an export works with a
 * newer node too. No text is written to the disk.
 *
 * Threads: one. */
#ifndef JOURNAL_REPORTS_EXTRACT_H
#define JOURNAL_REPORTS_EXTRACT_H

#include "journal/model/source.h"

struct extract {
    struct journal journal;
    struct txn txn;
    bool in_txn;
    size_t batch;       /* How many entries were added in the open transaction. */
    uint32_t level;     /* The feature level that has validated the last entry. */
    struct arena arena; /* Temporary memory for the entry that is being added. */
    /* If true, the reader gets all records with their texts, and their form is checked. Set it
     * before the first record, if the records come from a file and outlive the extract. */
    bool borrows_all;
    /* The records with a timetable or a calendar, by index: facts do not hold all of these events.
     */
    struct arena kept_arena;
    struct record *kept;
    size_t kept_count, kept_room;
    struct journal_reader reader;
};

/* `directory` must be empty, and the caller deletes it afterwards. `extract` must not move until it
 * is closed. After a failure there is nothing to close. */
int extract_open(struct extract *extract, const char *directory, struct error *err);
void extract_close(struct extract *extract);

/* `verdict` is the verdict of the record's command. Indexes must increase from call to call. */
int extract_add(struct extract *extract, const struct record *record, const struct verdict *verdict,
    struct error *err);

/* The registration of a school is an entry of school 0. For a caller that has only its event, this
 * makes a record in the arena, at index 1, where a log has no entry. False: no memory. */
bool extract_make_registration(const Zhurnal__V1__Event *event, const uint8_t entry_id[UUID_SIZE],
    struct arena *arena, struct record *record);

/* Advances to this index of the log. The school has no record in between. */
void extract_reach(struct extract *extract, uint64_t index);

/* Gives a reader of the facts, valid until extract_close(). Call it after the last record. Persons'
 * names can be read only if borrows_all is set. */
int extract_read(struct extract *extract, const struct journal_reader **reader, struct error *err);

#endif
