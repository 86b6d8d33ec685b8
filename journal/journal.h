/* The journal of one group: applies the records of its log in order, and answers questions about
 * what they say.
 *
 *     table      key → value
 *     state      how far the journal is; feature level, clock epoch (facts/progress.h)
 *                and what each recovery has kept                   (facts/epochs.h)
 *                and the sums of the other tables                  (sums.h)
 *     entries    school, entry id → index                          (facts/entries.h)
 *     schools    school → number of commands, leaf of the last     (schools.h)
 *     verdicts   index → what became of the command                (verdicts.h)
 *     facts      what accepted events say, in rows by what it is about  (facts/facts.h)
 *     tree       school, number → 16 leaves of its Merkle tree     (tree.h)
 *
 * All tables are derived from the log alone. Nodes that have applied the same index hold the same
 * rows. So nothing here reads a clock, random bytes, the environment or a floating-point number.
 *
 * Each transaction on views.env first reads how far the journal is. It fails with
 * STATUS_VIEWS_DAMAGED if that is less than this process has committed, or if anybody has seen
 * damage.
 *
 * Threads: journal_apply() on the apply thread, in its write transaction. Calls that only read take
 * a transaction of any thread. */
#ifndef JOURNAL_JOURNAL_H
#define JOURNAL_JOURNAL_H

#include "base/uuid.h"
#include "journal/facts/facts.h"
#include "journal/facts/progress.h"
#include "journal/facts/sums.h"
#include "journal/levels.h"
#include "journal/rules/decide.h"
#include "journal/schools.h"
#include "storage/log.h"
#include "storage/views.h"

enum {
    JOURNAL_SCHEMA = 34, /* The version of all rows. Tables of another version are rebuilt. */
    /* The limit of the arena for journal_apply(). An entry that needs more is refused, with
     * RULE_TOO_MUCH. So the limit is the same on every node, and no verdict depends on how much
     * memory a machine has. Every version counts alike (costs.h). It is several times what 1,000
     * events of a large school need. */
    JOURNAL_ARENA_LIMIT = 256 << 20,
    /* The arena's limit for journal_check(), which runs on the event loop. It allows some
     * milliseconds of work. So RULE_TOO_MUCH from a check does not predict the real verdict. */
    JOURNAL_CHECK_LIMIT = 8 << 20,
    JOURNAL_SUMMED = 5, /* The number of tables with sums of checksums: all but `state`. */
};

struct journal_options {
    size_t map_size;     /* 0: 64 GiB. */
    const char *boot_id; /* Replaces the machine's boot id in tests. Otherwise NULL. */
};

/* This struct must not move while it is open. */
struct journal {
    struct views views; /* Begin transactions on views.env. */
    uint32_t group;
    struct checked_table state, verdicts, entries, facts, tree;
    struct schools schools;
    struct levels levels;
    struct sums sums[JOURNAL_SUMMED];
    atomic_bool damaged; /* A read or a scan has found damage. */
    struct cache *cache; /* Caches parts of answers that are made from facts. */
    /* Only for the apply thread: the progress after the last record of its open transaction. */
    struct journal_progress now;
    uint8_t entry_id[ENTRY_ID_SIZE]; /* The last command's id; zeros if it does not decode. */
    bool has_settings; /* The last record is an accepted entry with signed cluster settings. */
    /* Only for the apply thread: cached rows of the table `facts`, valid at rows_index. */
    struct facts rows;
    struct arena rows_arena;
    struct row_cache row_cache;
    uint64_t rows_index;
};

/* path is the group's own directory. *index: the last record that was applied. */
int journal_open(struct journal *journal, const char *path, uint32_t group,
    const struct journal_options *options, uint64_t *index, struct error *err);

/* True once a read or a scan has found damage. Its caller got STATUS_VIEWS_DAMAGED. The process
 * must then call journal_distrust() and start again. Any thread. */
bool journal_is_damaged(const struct journal *journal);

/* Makes the next journal_open() rebuild all tables from the log. Open transactions go on. */
void journal_distrust(struct journal *journal);

/* With `broken`, or after damage was found, the next journal_open() rebuilds all tables. */
void journal_close(struct journal *journal, bool broken);

/* Begins and ends a transaction of the apply thread. Any number of records go into it. To undo
 * them, abort txn. */
void journal_begin(struct txn *txn, struct journal *journal);
int journal_commit(struct txn *txn, struct journal *journal);

/* Applies the record after the journal's index. The arena must be empty, with JOURNAL_ARENA_LIMIT;
 * the caller resets it after each record. *verdict is the command's and lives in the arena. For
 * other kinds of record it is zeros. An erased record is validated as the command that it was, with
 * the same verdict and the same leaves: no rule reads a personal part.
 *
 * STATUS_UNIMPLEMENTED: the record needs a newer version of this software. Nothing has changed, and
 * the records before it may be committed. After any other failure the caller aborts txn. */
int journal_apply(struct txn *txn, struct journal *journal, const struct record *record,
    struct arena *arena, struct verdict *verdict);

/* Returns the progress as it was last committed. Any thread may call this. */
struct journal_progress journal_progress(struct txn *txn, struct journal *journal);

/* Finds the index of the first entry with this id, and its entry_hash_draft(). False: no entry. */
bool journal_find(struct txn *txn, struct journal *journal, uint64_t school,
    const uint8_t entry_id[ENTRY_ID_SIZE], uint64_t *index, uint8_t draft_hash[SHA256_SIZE]);

/* The verdict of the command at index, which has been applied. False: txn failed. */
bool journal_verdict(struct txn *txn, struct journal *journal, uint64_t index, struct arena *arena,
    struct verdict *verdict);

/* The data directory in the first NodeAdded of this node since the present epoch began. A node with
 * the same id and another directory is another node. False: the log holds no such NodeAdded. */
bool journal_node(
    struct txn *txn, struct journal *journal, uint64_t node, uint8_t directory[UUID_SIZE]);

/* Sets *school to the next higher id that has facts. Begin with 0. False: there is none. */
bool journal_next_school(struct txn *txn, struct journal *journal, uint64_t *school);
/* Whether any school was registered. Refused entries under an id do not create a school. */
bool journal_has_school(struct txn *txn, struct journal *journal);

/* The principal and the time with which a submission is checked. */
struct journal_check {
    const Zhurnal__V1__Principal *principal;
    int64_t recorded_at_ms;
};

/* The verdict that a submission would get now, for check_only. Writes nothing; school_index is 0.
 * STATUS_OK, STATUS_UNIMPLEMENTED, STATUS_NO_MEMORY or txn's. */
int journal_check(struct txn *txn, struct journal *journal, const struct submission *submission,
    const struct journal_check *as, struct arena *arena, struct verdict *verdict);

#endif
