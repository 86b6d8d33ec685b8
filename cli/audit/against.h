/* Compares a log with evidence of its past. It sees each record once, in their order:
 *
 *     against_open()  →  against_take() for each record  →  against_end()  →  against_close()
 *
 * The results are those of a witness (proto/proof/comparison.h). A difference is "lost", and not
 * "changed", if a recovery since the evidence has given up that part of the log.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_AGAINST_H
#define CLI_AUDIT_AGAINST_H

#include "cli/audit/backdated.h"

struct against_result {
    const struct evidence *evidence;
    enum witness_word word;
    uint64_t size; /* For a report, the log's record count. Otherwise the school's entry count. */
    /* How many of the first `size` no later recovery has touched, or COMPARISON_NO_LIMIT. */
    uint64_t limit;
    bool differs; /* If false, the log agrees with the evidence as far as the log goes. */
    /* How many of a report's records cannot be checked: they have erased parts, so the report's
     * digest proves nothing about them, and the report has no checkpoint of their school. */
    uint64_t unvouched;
    /* A report's checkpoint that differs from the log although its digest matches, or NULL. */
    const struct checkpoint *other_tree;
    /* The first entry that differs, if the evidence has leaves. Otherwise both fields are 0. */
    uint64_t school_index, index;
    bool is_entry_intact;  /* A receipt's entry is unchanged, but the history before it differs. */
    char *entry;           /* The entry as `replay` shows it. May be NULL. */
    struct buffer payload; /* Bytes of the differing entry. Needs keeps_leaves; not for receipts. */
    int64_t last_s; /* The time of the entry with which a checkpoint ends. 0: there is none. */
};

struct against_school {
    uint64_t school;
    struct merkle_stream tree;
    struct buffer indexes;    /* The log index of each entry, as an array of uint64_t. */
    struct buffer recoveries; /* An array of struct proof_recovery. */
    struct buffer leaves;     /* Filled only if against->keeps_leaves is set. */
    struct time_bounds bounds;
    size_t recoveries_ahead; /* How many items at the end of `recoveries` are not reached yet. */
};

struct against {
    uint32_t group;
    struct against_result *results; /* In the order of the evidence. */
    size_t count;
    struct against_school *schools;
    size_t school_count, school_room;
    /* Set this after against_open() to follow every school in the log, and to keep its leaves as
     * evidence for a later run. */
    bool keeps_leaves;
    uint64_t records;
    uint8_t digest[SHA256_SIZE];
    uint64_t first_epoch, epoch;
    /* Array of struct proof_recovery for the log: `kept` counts records. */
    struct buffer recoveries;
    struct buffer next_times; /* int64_t ms: the time of the entry after each recovery, if any. */
    struct backdated backdated;
};

/* `evidence` must outlive `against`. Returns STATUS_OK or STATUS_NO_MEMORY. Always close it. */
int against_open(struct against *against, const struct evidence_list *evidence, uint32_t group);
void against_close(struct against *against);

/* `verdict` is read for commands only. Reports need all records of the log. Other evidence needs
 * the entries of its school, and either the memberships or against_know_recoveries(). Returns
 * STATUS_OK or STATUS_NO_MEMORY. */
int against_take(
    struct against *against, const struct record *record, const struct verdict *verdict);
/* Supplies the recoveries from an answer of GetProof. Use this when only one school is read. */
int against_know_recoveries(
    struct against *against, const struct checkpoint *present, const struct buffer *recoveries);

/* Returns the log index of the last of a school's first `size` entries, or 0 if there is none. */
uint64_t against_index_of(const struct against *against, uint64_t school, uint64_t size);

/* Describes a command in one line, with its author and its marks. `verdict` may be NULL. The caller
 * frees the text. Returns NULL if memory runs out. */
char *against_describe(const struct record *record, const struct verdict *verdict);

/* Sets the `word` (the outcome) of each result. Returns the most serious one. */
enum witness_word against_end(struct against *against);

#endif
