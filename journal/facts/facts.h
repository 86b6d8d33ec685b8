/* The facts of the journal in their rows, as rules and readers see them.
 *
 * A row that was asked for is kept in memory, and all changes stay there until facts_write() puts
 * each changed row once. So the events of an entry see each other; an entry that is refused at its
 * last event leaves nothing behind; and a check works in a read transaction.
 *
 * For most callers a `struct facts` serves one entry, or one answer. The validator of a log has one
 * for all entries, since they ask for the same classes, pages and persons again and again.
 *
 * Table `facts`, key: school u64 ‖ row's kind u8 ‖ a u64 ‖ b u64, where the kind has one; value:
 * the facts (packed.h).
 *
 * Threads: those of the transaction. Failures are the transaction's. When an allocation fails, it
 * fails with the status of the arena. */
#ifndef JOURNAL_FACTS_FACTS_H
#define JOURNAL_FACTS_FACTS_H

#include "base/arena.h"
#include "journal/facts/checked.h"
#include "journal/facts/fact.h"
#include "journal/facts/row_cache.h"

enum {
    FACTS_KEY_SIZE = 8 + 1 + 8 + 8, /* The largest size of a key. */
    /* The most facts in one row. The validator refuses what would make it longer, and counts the
     * rows that it reads. So the grouping of facts into rows changes only with a feature level. */
    FACTS_ROW_MAX = 4000,
};

struct loaded_row; /* A row in memory. */

/* A hash table, which grows with the number of rows. */
struct facts_rows {
    struct arena *arena; /* Borrowed; holds the rows. */
    struct loaded_row **buckets;
    unsigned bucket_bits;
    size_t count;
};

/* What merges.h has read about the school, for one entry or answer. */
struct facts_merges {
    /* Merges count as they were at this index. 0: now. A reader may change `as_of` for a moment,
     * and still sees the same persons. */
    uint64_t as_of;
    bool is_read;
    bool has_any;
    const struct fact *at; /* The facts of the school's row ROW_MERGES. */
    size_t count;
    uint64_t filter[16]; /* A Bloom filter of all ids that a merge names. */
};

struct facts {
    struct txn *txn;
    struct checked_table table;
    struct arena *arena; /* Borrowed: the arena of the current entry or answer. */
    uint64_t school;
    /* A reader of the past sets this, and people.h then answers as of this index. 0: now. */
    uint64_t as_of;
    /* A reader of the past also sets this. Rows are then returned as they were after this index, so
     * no code can see a later entry. Blocks are always the current ones. 0: no limit. */
    uint64_t last_index;
    /* Set for an entry below feature level 9: facts are derived and answered as they were then. */
    bool until_level_8;
    bool until_level_9;  /* Set for an entry below feature level 10. */
    bool until_level_10; /* Set for an entry below feature level 11. */
    bool until_level_11, until_level_12;
    /* Set for an entry from feature level 10 on: rows that are read and not kept count against the
     * arena's limit too. So no entry can keep the validator busy for long. */
    bool counts_reads;
    struct facts_rows own;    /* The rows that only this entry uses. */
    struct facts_rows brief;  /* Also this entry's rows, but charged to its limit like `shared`. */
    struct facts_rows shared; /* The rows that all entries ask for again and again. */
    struct row_cache *row_cache; /* Packed rows that all entries share. May be NULL. */
    uint64_t turn;               /* Counts the calls of facts_next(). */
    uint64_t changes;            /* Counts the changes of rows whose kind is at most ROW_PUPIL. */
    /* For each kind, the row that this entry asked for last. It is usually asked for next too. */
    struct loaded_row *recent[ROW_KINDS];
    struct loaded_row *changed;
    struct facts_merges merges;
};

void facts_init(struct facts *facts, struct txn *txn, struct checked_table table,
    struct arena *arena, uint64_t school);

/* Initializes the facts for the validator of a log. Often used rows stay in `shared` (unpacked) and
 * in `kept` (packed) from one entry to the next. Begin each entry with facts_next(). */
void facts_init_validator(
    struct facts *facts, struct checked_table table, struct arena *shared, struct row_cache *kept);
/* Begins the next entry. The cached rows must be the same as in txn. Their use is charged to the
 * entry's arena, so that the entry reaches its memory limit at the same point on every node. */
void facts_next(struct facts *facts, struct txn *txn, struct arena *arena, uint64_t school);
/* Forgets the changes since facts_next(). Call it when the entry is refused. */
void facts_undo(struct facts *facts);

/* Returns the table for rows of this kind. Most entries read a lesson, its days and a row of their
 * author, and write them later. So each of these kinds has a cursor that stays at that row. */
struct checked_table facts_table(const struct facts *facts, enum fact_row_kind kind);

/* A list of facts, oldest first, and within one entry in the order of its events. A correction
 * directly follows the fact that it corrects (feature level 7). */
struct fact_list {
    const struct fact *at;
    size_t count;
};

/* The whole row, also what was voided or corrected, and of every kind. Most code wants
 * FOR_EACH_FACT instead. Persons who were merged are one (merges.h). The list is borrowed until the
 * row is next changed, or the arena is reset. */
struct fact_list facts_row_with_history(struct facts *facts, const struct fact_row *row);
/* Returns facts_row_with_history() for a row of the facts' own school. */
struct fact_list facts_with_history(
    struct facts *facts, enum fact_row_kind kind, uint64_t a, uint64_t b);
/* Returns the whole row as stored, without merges of persons applied. Only facts from this list may
 * be passed to facts_retire(). */
struct fact_list facts_stored(struct facts *facts, const struct fact_row *row);

/* The usual way to read facts. The body runs for each fact of the row that is in force and has one
 * of the kinds, oldest first. It may use `break` and `continue`, and must not add facts to the row.
 *
 *     FOR_EACH_FACT (away, facts, ROW_PERSON, teacher, KIND(STAFF_AWAY)) {
 *
 * `facts` is evaluated more than once. ANY_KIND stands for all kinds. */
#define FOR_EACH_FACT(fact, facts, row, id, ...) \
    FOR_EACH_FACT_OF_PAIR (fact, facts, row, id, 0, __VA_ARGS__)
/* This is FOR_EACH_FACT for a row with two ids. */
#define FOR_EACH_FACT_OF_PAIR(fact, facts, row, a, b, ...) \
    FOR_EACH_FACT_IN (fact, facts, facts_with_history(facts, row, a, b), __VA_ARGS__)
/* This is FOR_EACH_FACT for a list that the caller already has. */
#define FOR_EACH_FACT_IN(name, facts, list, ...)                                 \
    for (const struct fact *name##_end, *name = facts_bounds(list, &name##_end); \
         facts_step(facts, &name, name##_end, FACT_KINDS(__VA_ARGS__)); name++)

/* These two loops give the newest fact first. */
#define FOR_EACH_FACT_BACKWARDS(fact, facts, row, id, ...) \
    FOR_EACH_FACT_BACKWARDS_IN (fact, facts, facts_with_history(facts, row, id, 0), __VA_ARGS__)
#define FOR_EACH_FACT_BACKWARDS_IN(name, facts, list, ...)                   \
    for (const struct fact *name, *name##_first = facts_bounds(list, &name); \
         facts_step_back(facts, &name, name##_first, FACT_KINDS(__VA_ARGS__));)

/* Every fact of the list, also one that was voided or corrected. It is only for code that asks what
 * has ever happened. */
#define FOR_EACH_FACT_WITH_HISTORY(name, list)                                     \
    for (const struct fact *name##_end, *(name) = facts_bounds(list, &name##_end); \
         (name) != name##_end; (name)++)

enum { ANY_KIND = 0 };

static inline struct fact_list facts_from(struct fact_list list, const struct fact *first)
{
    return (struct fact_list){.at = first, .count = list.count - (size_t)(first - list.at)};
}

/* Whether the fact is in force: now, or at facts->as_of. */
static inline bool facts_in_force(const struct facts *facts, const struct fact *fact)
{
    return facts->as_of == 0 ? fact->gone_index == 0 : fact_counts_as_of(fact, facts->as_of);
}

/* Whether the fact was recorded by now, or by facts->as_of. It may be out of force. */
static inline bool facts_is_recorded(const struct facts *facts, const struct fact *fact)
{
    return facts->as_of == 0 || fact->index <= facts->as_of;
}

/* The newest fact in force of this kind in a row with one id. NULL: there is none. */
const struct fact *facts_newest(
    struct facts *facts, enum fact_row_kind kind, uint64_t a, uint16_t fact_kind);
/* Does what facts_newest() does, in a list that the caller already has. */
const struct fact *facts_newest_in(const struct facts *facts, struct fact_list list, uint16_t kind);

/* Returns the oldest fact in force of a kind, without merges of persons applied. The validator
 * unpacks the row only up to that fact, because each entry needs an early fact of long rows. */
const struct fact *facts_first(
    struct facts *facts, enum fact_row_kind kind, uint64_t a, uint16_t fact_kind);

/* Appends the fact to all its rows. With in_place, it is inserted directly after the facts that its
 * event has replaced there. Returns false and adds nothing if one of the rows is full. */
bool facts_add(
    struct facts *facts, const struct fact *fact, const struct fact_rows *rows, bool in_place);
/* Marks the fact in all its rows as replaced or voided by this event of the entry at `index`. */
void facts_retire(struct facts *facts, const struct fact *fact, const struct fact_rows *rows,
    uint64_t index, uint32_t event);

/* The event's first fact in this list; NULL: there is none. */
const struct fact *facts_find_in(struct fact_list list, uint64_t index, uint32_t event);
/* Does what facts_find_in() does, in a row as it is stored. */
const struct fact *facts_find(
    struct facts *facts, const struct fact_row *row, uint64_t index, uint32_t event);

/* Writes the changed rows. txn must be a write transaction. Does nothing if txn has failed. */
void facts_write(struct facts *facts);

/* Calls each() for every fact of a stored row; changes in memory are not seen. The facts are freed
 * afterwards. The read is not noted for the cache of answers, because days.h has noted the whole
 * page. Returns false if each() has returned false, or txn has failed. */
typedef bool (*facts_each_cb)(void *arg, const struct fact *fact);
bool facts_scan(
    struct facts *facts, enum fact_row_kind kind, uint64_t a, facts_each_cb each, void *arg);

/* An iterator over all rows of one kind in the order of their ids. If `a` is not 0, it visits only
 * rows with that first id, such as one person's months. Changes in memory are not seen. */
struct facts_walk {
    struct facts *facts; /* Borrowed. */
    struct checked_walk walk;
    uint8_t from[FACTS_KEY_SIZE];
    struct fact_row row; /* The current row. `value` has its stored bytes. */
    struct bytes value;
    bool as_stored;    /* Set it after opening, to get the rows as facts_stored() gives them. */
    bool is_of_merged; /* The person has merged ids. `row` is then the next one to search. */
};
void facts_walk_open(struct facts_walk *walk, struct facts *facts, enum fact_row_kind kind,
    uint64_t a, uint64_t from_b);
/* Opens a walk over all days of the school, for days.h. A cached part of an answer (cache.h) then
 * depends on all days of this page, even those without a row. Begin with facts_walk_seek(). */
void facts_walk_days(struct facts_walk *walk, struct facts *facts, uint64_t page);
/* Reads the next row. False: there is none. The list is borrowed from the facts' arena. */
bool facts_walk_next(struct facts_walk *walk, struct fact_row *row, struct fact_list *list);
/* Moves to this row, or else to the next existing one, and sets *row to the row that it found. */
bool facts_walk_seek(struct facts_walk *walk, struct fact_row *row);
bool facts_walk_read(struct facts_walk *walk, struct fact_list *list);
void facts_walk_close(struct facts_walk *walk);

/* ---- the parts of FOR_EACH_FACT ---- */

/* These helpers are always inlined, so that the compiler turns the kinds into plain comparisons. */
#define FACTS_INLINE static inline __attribute__((always_inline))
#define FACT_KINDS(...) \
    (const uint16_t[]){__VA_ARGS__}, sizeof((const uint16_t[]){__VA_ARGS__}) / sizeof(uint16_t)

/* Returns the first fact. An empty list may have no memory, and C forbids adding 0 to NULL. */
FACTS_INLINE const struct fact *facts_bounds(struct fact_list list, const struct fact **end)
{
    *end = list.count > 0 ? list.at + list.count : list.at;
    return list.at;
}

FACTS_INLINE bool facts_is_wanted(
    const struct facts *facts, const struct fact *fact, const uint16_t *kinds, size_t count)
{
#pragma GCC unroll 8
    for (size_t i = 0; i < count; i++) {
        if (kinds[i] == ANY_KIND || kinds[i] == fact->kind) {
            return facts_in_force(facts, fact);
        }
    }
    return false;
}

/* Moves *at to the first wanted fact from *at on. False: there is none. */
FACTS_INLINE bool facts_step(const struct facts *facts, const struct fact **at,
    const struct fact *end, const uint16_t *kinds, size_t count)
{
    for (; *at != end; (*at)++) {
        if (facts_is_wanted(facts, *at, kinds, count)) {
            return true;
        }
    }
    return false;
}

/* Moves *at to the last wanted fact before *at. False: there is none. */
FACTS_INLINE bool facts_step_back(const struct facts *facts, const struct fact **at,
    const struct fact *first, const uint16_t *kinds, size_t count)
{
    while (*at != first) {
        (*at)--;
        if (facts_is_wanted(facts, *at, kinds, count)) {
            return true;
        }
    }
    return false;
}

#endif
