/* Whether a block or an erasure record covers a personal text. Only this module decides that:
 * reads, Replay, the scrub of the log and `verify` all call it.
 *
 * A block covers texts in entries before it: those of its school, accepted or not, and the refused
 * ones of school 0. A text has the category of the event that names it. It is about the person whom
 * that event is about, and a note is also about the subject of its part. docs/api/writing.md has
 * the whole rule.
 *
 * One part may serve several events, such as the surname of two sisters. Then each event's text is
 * hidden separately, and the part is erased only when erasure records cover all of them.
 *
 * The answers use the current facts, also for a reader of the past. They do not depend on whether a
 * part is erased already. What an erasure record covers stays covered for ever, so this rule must
 * never become narrower: `verify` would report honest erasures as forgeries.
 *
 * Threads: those of the facts' transaction. Failures are the transaction's, and after a failure the
 * answer means nothing. */
#ifndef JOURNAL_ERASURE_COVERAGE_H
#define JOURNAL_ERASURE_COVERAGE_H

#include "journal/journal.h"

enum coverage {
    COVERAGE_OPEN,
    COVERAGE_BLOCKED, /* A block in force hides it. */
    COVERAGE_ERASED,  /* An applied, accepted erasure covers the text. The log may have it. */
};

/* ---- for readers: `facts` are those of the entry's school, and their arena is used ---- */

/* Whether the school has ever had a TextsBlocked. If not, no text is hidden. Reads one row once. */
bool coverage_has_blocks(struct facts *facts);

/* One personal text (a "part" of an entry), and the event that refers to it. */
struct coverage_text {
    uint64_t index;       /* The entry's index. */
    struct bytes payload; /* The entry's payload. */
    uint32_t offset;      /* The event's offset in the payload, as in fact.offset. */
    uint32_t part;        /* The part's number, from 1. */
    struct bytes sealed;  /* The encoded text, from entry_sealed(). */
};

/* Returns what covers the text. Show the text only if the result is COVERAGE_OPEN. */
enum coverage coverage_of_text(
    struct journal *journal, struct facts *facts, const struct coverage_text *text);

/* Returns what covers a part that no event names. Such a part counts as a note about this person in
 * the entry at `index`. entry_id has ENTRY_ID_SIZE bytes. */
enum coverage coverage_of_note(
    struct facts *facts, uint64_t person, uint64_t index, struct bytes entry_id);

/* ---- for whole records, of any school ---- */

/* The index of the newest accepted TextsErased in the views, of any school. 0: there is none. */
uint64_t coverage_newest_erasure(struct txn *txn, struct journal *journal);

/* coverage_erasure_after() finds any school's next accepted TextsErased. index 0: there is none. */
struct coverage_erasure {
    uint64_t index;
    int64_t recorded_at_ms;
};
struct coverage_erasure coverage_erasure_after(
    struct txn *txn, struct journal *journal, uint64_t index);

struct coverage_parts {
    size_t count;       /* 0: all parts are open, or there are none. */
    const uint8_t *at;  /* An enum coverage for each part; part 1 is at[0]. In the arena. */
    enum coverage most; /* The highest value in `at`. */
};

/* Finds what covers each part of the record. The record may be of any kind, and need not be applied
 * yet. A record without parts costs one pass over its fields. The arena needs JOURNAL_ARENA_LIMIT;
 * reset it after each record. Returns the status of txn. */
int coverage_of_record(struct txn *txn, struct journal *journal, const struct record *record,
    struct arena *arena, struct coverage_parts *parts);

/* Like coverage_of_record(), for a record from a node that has applied the log at least up to
 * `seen`. A block that was voided after `seen` still counts, as that node may not know it. */
int coverage_of_record_since(struct txn *txn, struct journal *journal, const struct record *record,
    uint64_t seen, struct arena *arena, struct coverage_parts *parts);

/* part counts from 1. */
static inline enum coverage coverage_of_part(const struct coverage_parts *parts, size_t part)
{
    return part >= 1 && part <= parts->count ? (enum coverage)parts->at[part - 1] : COVERAGE_OPEN;
}

/* ---- for counting what one block covers ---- */

struct coverage_trial {
    struct journal *journal;
    /* The block to try, as one fact for each id of its person. It need not be recorded. */
    struct fact_list block;
    const struct fact
        *erasure_record; /* Ignore blocks and erasures from this one on. NULL: ignore none. */
};

struct coverage_tried {
    bool is_covered;  /* The block covers this personal text for at least one of its persons. */
    bool is_erased;   /* The text is erased once the block gets its erasure record. */
    bool is_missed;   /* The block is below level 12, and only for that does not cover the text. */
    uint8_t before;   /* The text's enum coverage before the block's erasure record. */
    uint8_t category; /* A zhurnal.v1.TextCategory. */
    uint16_t kind;    /* The kind of an event that names the part. 0: no event does. */
};

/* Finds which personal texts of the record trial->block covers. The record must be of the block's
 * school, or of school 0. Returns the number of its texts, or 0. *parts is in the arena. */
size_t coverage_try(struct txn *txn, const struct coverage_trial *trial,
    const struct record *record, struct arena *arena, const struct coverage_tried **parts);

/* ---- for what an event has for single pupils outside parts: files, and texts in the draft ----
 *
 * These count as notes about those pupils. A block hides them, but no erasure changes a draft. */

/* Returns what covers an event's texts for single pupils. Pass the event as recorded at `index`. */
enum coverage coverage_of_draft(struct journal *journal, struct facts *facts, uint64_t index,
    struct bytes payload, const Zhurnal__V1__Event *event);

struct coverage_draft {
    uint32_t event; /* Its number, from 1. */
    uint32_t texts;
    bool is_covered; /* trial->block covers the texts for at least one of their pupils. */
    bool is_hidden;  /* The recorded blocks and trial->block together cover them for all pupils. */
};
typedef void (*coverage_draft_cb)(void *arg, const struct coverage_draft *found);

/* Calls each() for every event of the record that has texts for single pupils in its draft, blocked
 * or not. trial->block may be empty. The arena needs JOURNAL_ARENA_LIMIT. */
void coverage_each_draft(struct txn *txn, const struct coverage_trial *trial,
    const struct record *record, struct arena *arena, coverage_draft_cb each, void *arg);

#endif
