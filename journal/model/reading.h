/* One read call at work: where its answer comes from, and what the caller may see.
 *
 * Each call is a function of this form, in a file of its own. It fills the reply, which is empty
 * but for `index`, and returns STATUS_OK or what reading_refuse() and its like return. What it
 * allocates lives in the source's arena.
 *
 *     int reads_get_diary(struct reading *reading, const void *request, void *reply);
 *
 * Threads: any one, over read transactions. */
#ifndef JOURNAL_MODEL_READING_H
#define JOURNAL_MODEL_READING_H

#include "journal/entry/ranges.h"
#include "journal/model/read_rights.h"
#include "journal/model/source.h"

enum {
    READING_REPLY_MAX = 3 << 20, /* Encoded bytes. An answer with a continuation ends here. */
    READING_MESSAGE_MAX = (4 << 20) - 1, /* The largest answer that standard gRPC clients take. */
    READING_TEXT_MAX = 80000,       /* Bytes per text at the first retry of a too large answer. */
    READING_ARENA_LIMIT = 64 << 20, /* The limit that the arena of one answer must have. */
    READING_LAST_DAY = 99990101,    /* The end of an open range of days. */
};
static_assert((int)RANGES_LAST_DAY < (int)READING_LAST_DAY, "reads take each day of an event");

struct reading {
    struct source source;
    struct facts now; /* The current facts, for the rights, if the source is of the past. */
    struct read_rights access;
    struct error *err;
    bool with_push; /* The caller knows subscriptions by push (subscribers.h). */
    size_t listed;  /* Private: the bytes that reading_has_room() has counted. */
};

typedef int (*reading_cb)(struct reading *reading, const void *request, void *reply);

struct reading_call {
    reading_cb reading;
    const ProtobufCMessageDescriptor *reply;
};

/* Answers a read call. The request may have the fields `school`, `actor` and `as_of_index`; the
 * reply has `index`. *reply is in the arena, whose limit is READING_ARENA_LIMIT. It borrows from
 * the log: encode it before the reader's transactions end.
 *
 * Fails with STATUS_DENIED, STATUS_NOT_FOUND, STATUS_INVALID, STATUS_TOO_LARGE, STATUS_NO_MEMORY or
 * the status of a transaction. */
int reading_answer(const struct journal_reader *reader, const struct reading_call *call,
    const ProtobufCMessage *request, struct arena *arena, const ProtobufCMessage **reply,
    struct error *err);

/* Makes an answer in the arena, and sets *size to its encoded size. */
typedef int (*reading_attempt_cb)(const struct journal_reader *reader, void *arg, size_t *size);
/* No stored text may make a call fail. So while the answer is too large for a message or for the
 * arena, this builds it again, each time with shorter texts. Returns the status of the last
 * attempt, or STATUS_TOO_LARGE. reading_answer() does this by itself. */
int reading_fit(const struct journal_reader *reader, struct arena *arena,
    reading_attempt_cb attempt, void *arg, struct error *err);

/* Sets up the source and the rights for this request. reading_answer() begins with this, and calls
 * that answer in pieces use it directly. */
void reading_begin(struct reading *reading, const struct journal_reader *reader,
    const ProtobufCMessage *request, struct arena *arena, struct error *err);

/* These apply read_rights_to_person(), _private() and _phone() to each id of the person. In a read
 * of the past, a merge that was voided since may add the id of another child. */
bool reading_may_read_person(
    struct reading *reading, enum read_rights_thing thing, uint64_t person);
bool reading_may_read_private(struct reading *reading, uint64_t person);
bool reading_may_read_phone(struct reading *reading, uint64_t person);

/* ---- for the calls; each returns its status ---- */

/* Sets the error that the actor may not read this. It does not say whether the data exists. */
int reading_refuse(struct reading *reading);
int reading_no_memory(struct reading *reading);
/* A range of days, with both ends included. 0 is an open end: before or after all days. */
struct day_span {
    uint32_t from, to;
};
int reading_check_days(struct reading *reading, struct day_span *days);
static inline bool day_span_has(struct day_span days, uint32_t day)
{
    return days.from <= day && day <= days.to;
}

/* Returns the days that both spans have. If there are none, `from` is after `to`. */
static inline struct day_span day_span_common(struct day_span a, struct day_span b)
{
    return (struct day_span){
        .from = a.from > b.from ? a.from : b.from, .to = a.to < b.to ? a.to : b.to};
}

/* Whether the year or period `a` is nearer to today than `b`. The nearest is the one that began
 * last, or the first if none has begun. If both begin on one day, it is the shorter one. */
bool reading_is_nearer(const struct reading *reading, struct day_span a, struct day_span b);

/* Finds the SchoolYearOpened with this id, or returns STATUS_NOT_FOUND. For id 0 it finds today's
 * year, or NULL in a school that has none. */
int reading_find_year(struct reading *reading, uint64_t id, const struct fact **year);

/* Whether an answer with a continuation has room for this item, after the items that were passed
 * here before. There is always room for the first item. */
bool reading_has_room(struct reading *reading, const ProtobufCMessage *item);

/* The state for ending a long answer at the end of a day, when the next day does not fit. */
struct reading_cut {
    const ProtobufCMessage *reply;
    size_t size;       /* The reply's encoded size so far. 0: still too small to be counted. */
    uint32_t next_day; /* The first day that did not fit, or 0 if all days fit. */
    size_t day_start;  /* Private: the number of lessons before the day that is being read. */
    uint32_t day;
};
/* `lesson` is the last of the reply's *count lessons, and is on `day`. Removes that whole day if it
 * does not fit, unless it is the first. Lessons must be added in the order of days. */
void reading_cut_at(struct reading *reading, struct reading_cut *cut, uint32_t day,
    const ProtobufCMessage *lesson, size_t *count);

#endif
