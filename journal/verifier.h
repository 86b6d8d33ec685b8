/* Verifies a log offline: validates every record again, with the code of the nodes, and compares
 * hashes and verdicts with what a node says. It stops at the first difference and names its index.
 *
 *     verifier_open()  →  each record from index 1 on: verifier_take()  →  verifier_end()
 *     for each further copy of the log: verifier_compare() from index 1 on
 *     after each copy: verifier_check_erased()
 *     verifier_close()
 *
 * A changed record is found even if its checksum was changed too: every leaf is part of the running
 * digest, and of the next verdict of its school. An erased record is an exception: its leaf has the
 * hash that it had before. It is compared with the other copies by its leaf in the school's tree.
 *
 * Threads: one. */
#ifndef JOURNAL_VERIFIER_H
#define JOURNAL_VERIFIER_H

#include "journal/erasure/erased_check.h"
#include "journal/files/file_rows.h"
#include "journal/journal.h"

struct verifier_counts {
    uint64_t records, accepted, refused, duplicates;
    uint64_t events, corrections, voids, late, extended, clock_resets; /* Of accepted entries. */
    uint64_t recoveries;       /* How often one node continued alone, perhaps losing new entries. */
    int64_t first_ms, last_ms; /* When the first and the last entry were recorded. */
};

struct verifier {
    struct journal journal;
    struct txn txn;
    bool in_txn;
    size_t batch; /* Records in the transaction. */
    struct arena arena;
    uint32_t group;
    uint8_t (*leaves)[SHA256_SIZE]; /* The leaves of the records, from index 1 on. */
    size_t room;
    struct buffer erased_indexes; /* The first copy's erased records, as uint64_t. */
    struct erased_check erased;
    /* The texts that a running node left out. Set it before passing that node's record. */
    struct erased_withheld withheld;
    struct verifier_counts counts;
    uint64_t differing_index;    /* The record that was found wrong. A digest names none. */
    uint8_t digest[SHA256_SIZE]; /* verifier_end() sets this. */
    /* Set this after verifier_open() to keep no hashes in memory, which take 32 bytes a record.
     * Then only the digest can be compared with other copies, and erased parts are not checked. */
    bool digest_only;
    /* Optional, set after verifier_open(). It is called for each record of the first copy, with the
     * verdict that the rules give, and returns a status. */
    int (*on_validated)(void *arg, const struct record *record, const struct verdict *verdict);
    void *arg;
    bool keep; /* Set this after verifier_end(), so that a node can go on with these tables. */
};

/* `directory` must be empty, is borrowed, and the caller deletes it afterwards. The tables for the
 * validation are written there. `verifier` must not move until it is closed. */
int verifier_open(
    struct verifier *verifier, const char *directory, uint32_t group, struct error *err);
void verifier_close(struct verifier *verifier);

/* said is the verdict that the copy has for a command; NULL: the copy has none. STATUS_OK;
 * STATUS_CORRUPT: err names the first index that differs, which may be an earlier one;
 * STATUS_UNIMPLEMENTED, STATUS_NO_MEMORY or STATUS_FULL: err says why it cannot be validated. */
int verifier_take(struct verifier *verifier, const struct record *record,
    const struct verdict *said, struct error *err);
/* False for an entry with a time or a day that no leader records, and that the rules cannot count
 * with. verifier_take() refuses it. Call it after journal_begin(), and before the record is
 * applied. */
bool verifier_has_possible_time(const struct journal *journal, const struct record *record);
/* Adds the files of homework that the log has after the record which was taken last. */
int verifier_list_files(struct verifier *verifier, struct stored_files *files, struct error *err);
/* Call it after the last record of the first copy of the log. Fails as verifier_take() does. */
int verifier_end(struct verifier *verifier, struct error *err);

/* Lends the views to read calls. Call it only after verifier_end(). Close the views before
 * verifier_take() continues with newer records. */
void verifier_open_views(struct verifier *verifier, struct txn *views);
void verifier_close_views(struct txn *views);

/* Appends a struct checkpoint for each school, without its cluster. Only after verifier_end(). */
int verifier_list_checkpoints(struct verifier *verifier, struct buffer *list, struct error *err);

/* Compares a record of another copy, up to the last index taken. `said` is its verdict, or NULL. */
int verifier_compare(struct verifier *verifier, const struct record *record,
    const struct verdict *said, struct error *err);

/* Reports which parts the copy that was read last lacks, and whether the erasure records of the
 * first copy cover them. Only after verifier_end(). */
int verifier_check_erased(
    struct verifier *verifier, struct erased_findings *findings, struct error *err);

/* Compares a running digest that a node has reported. Only after verifier_end(), and for index 1 to
 * the last. */
int verifier_check_digest(const struct verifier *verifier, uint64_t index,
    const uint8_t digest[SHA256_SIZE], struct error *err);

#endif
