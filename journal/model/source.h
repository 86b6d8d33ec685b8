/* The source of answers: the facts say what is in force in the journal, and the log has the texts.
 *
 * Names and comments are taken from the log at each read, so an erasure there takes effect
 * everywhere. Only this module gives such a text to a read, and never one that a block or an
 * erasure record covers (journal/erasure/coverage.h). So the scrub changes no answer.
 *
 * All that is returned lives in the arena. A function that returns a pointer returns NULL where
 * there is no memory. Failures are recorded in the transactions, and the caller must check
 * source_status() at the end.
 *
 * Threads: any one, over read transactions. */
#ifndef JOURNAL_MODEL_SOURCE_H
#define JOURNAL_MODEL_SOURCE_H

#include "journal/erasure/coverage.h"
#include "journal/facts/tally.h"
#include "journal/journal.h"
#include <zhurnal/v1/page.pb-c.h>

/* What a read call works with. */
struct journal_reader {
    struct txn *views; /* Begun first. */
    struct journal *journal;
    struct log_reader *log; /* Opened after views, so that it holds all that facts refer to. */
    const Zhurnal__V1__Principal *caller; /* Whom the certificate names. */
    uint32_t caller_roles; /* Those of a limited certificate, as 1 << role. 0: it is not limited. */
    int64_t now_ms;        /* Since 1970 UTC. It decides which rights hold today. */
    int64_t unsure_ms;     /* How much of now_ms may be a clock jump (base/trusted_time.h). */
    uint64_t file_quota;   /* Bytes of files that the node lets a school have. */
    size_t text_max;       /* Not 0: texts with more bytes are shortened. reading_fit() sets it. */
    /* Where log is NULL, this gives the records (reports/extract.h). It fails views if it cannot.
     */
    bool (*read_record)(void *arg, uint64_t index, struct record *record);
    void *arg;
};

enum { SOURCE_BUCKETS = 64 };

/* An entry of the log. It is read and verified once for each answer, because one large entry may
 * hold the names of a whole school. */
struct source_entry {
    uint64_t index;
    struct bytes entry_id;
    struct bytes payload; /* NULL: nobody has asked for more than the id. */
    struct bytes *parts;  /* NULL: nobody has asked for one. */
    size_t part_count;
    uint32_t level;            /* It is set with the payload. */
    struct source_entry *next; /* In its bucket. */
};

/* All rows ROW_FINALS of one pupil. */
struct source_final {
    uint64_t subject;
    struct fact_list list;
};
struct source_finals {
    uint64_t pupil;
    struct source_final **at;
    size_t n_at;
};

/* The sums of a page's pupils on these days: see results.h. */
struct source_tallies {
    uint64_t page;
    uint32_t from_day, to_day;
    struct tally_list pupils;
    struct source_tallies *next;
};

struct source {
    bool hides_reasons; /* The actor is not of the staff: see quote.h. */
    const struct journal_reader *reader;
    struct facts facts; /* facts.as_of is the index that the answer is as of; 0: now. */
    uint32_t level;     /* Not 0: source_level() gives this, whatever the index is. */
    struct arena *arena;
    struct source_entry *entry; /* The one that was opened last. */
    struct source_entry *buckets[SOURCE_BUCKETS];
    struct source_finals finals;
    struct source_tallies *tallies; /* Those that were asked for. */
    uint64_t works_of;              /* The page whose corrected works are in the list; 0: none. */
    struct fact_list works;
    bool is_shared;   /* The answer is for many readers, so it holds no text about a person. */
    bool is_personal; /* Such a text was left out. */
};

void source_init(struct source *source, const struct journal_reader *reader, uint64_t school,
    uint64_t as_of, struct arena *arena);
/* The first failure of the transactions, or STATUS_OK. */
int source_status(const struct source *source);
/* The index that the answer is as of. */
uint64_t source_index(const struct source *source);
/* The feature level at that index. */
uint32_t source_level(struct source *source);
/* When the last entry up to source_index() was recorded, and at which level. 0 ms: there is none.
 */
int64_t source_index_ms(struct source *source);
uint32_t source_index_level(struct source *source);

/* For facts that a newer one overrides: returns the one that applies on that day. That is the one
 * with the latest day not after it, and of equal ones, the later entry. */
const struct fact *source_latest(
    const struct source *source, struct fact_list list, uint16_t kind, uint32_t day);

/* The event of the fact. Never NULL: an event that cannot be read is empty. An EntryCorrected is
 * given as the whole event (facts/restate.h). Homework lacks the files that are hidden. The texts
 * of entry/lesson_texts.h, or placeholders, are put into their string fields; only
 * HomeworkSet.text_part stays a part. */
const Zhurnal__V1__Event *source_event(struct source *source, const struct fact *fact);
/* The same, for answers that show the event itself. An EntryCorrected of level 1 was not validated,
 * so it is given as it was recorded. */
const Zhurnal__V1__Event *source_shown_event(struct source *source, const struct fact *fact);
/* Any event by its place in the log, as if it were a fact: for those that leave none. False: it is
 * not there. */
bool source_find_event(struct source *source, uint64_t index, uint32_t event, struct fact *fact);
/* The entry as it is stored. Take no personal text from it. Empty: it cannot be read. */
struct bytes source_payload(struct source *source, uint64_t index);
Zhurnal__V1__EventRef *source_ref(struct source *source, const struct fact *fact);
/* The index of the entry with this id. *places: the rows with its facts, for verdicts_next_place().
 * 0: there is none. */
uint64_t source_find_entry(struct source *source, ProtobufCBinaryData id, struct bytes *places);
/* The text of a part that the fact's event names; "" if number is 0. A text that is blocked or
 * erased is replaced by a placeholder, and *state says why. */
char *source_part(struct source *source, const struct fact *fact, uint32_t number);
char *source_stated_part(
    struct source *source, const struct fact *fact, uint32_t number, Zhurnal__V1__TextState *state);
Zhurnal__V1__TextState source_part_state(
    struct source *source, const struct fact *fact, uint32_t number);
/* The same text for programs: a hidden one is "". */
char *source_open_part(struct source *source, const struct fact *fact, uint32_t number);
Zhurnal__V1__TextState source_state_of(enum coverage coverage);
/* `text` must be a string of source_event() itself, not a copy. Draft texts are never erased. */
Zhurnal__V1__TextState source_draft_state(const char *text);
/* Files are hidden like notes, if each pupil whom their homework is for has his notes hidden. */
Zhurnal__V1__TextState source_files_state(struct source *source, const struct fact *homework);

/* A person's name; borrowed from the log. A hidden surname is a placeholder, whose number no other
 * person of the school has. Other hidden parts are empty. */
struct source_name {
    struct bytes surname, given_name, patronymic, birth_date;
    Zhurnal__V1__TextState state; /* Of the surname. */
    bool lacks_part;              /* The surname, the given name or the patronymic is hidden. */
};
void source_name_of(struct source *source, uint64_t person, struct source_name *name);
/* A copy of a stored text, shortened to the reader's text_max. */
char *source_text(struct source *source, struct bytes text);
/* Returns a name such as «Абдулаев Ислам Русланович», or «Данные удалены, № 3». */
char *source_person_name(struct source *source, uint64_t person);
char *source_stated_name(struct source *source, uint64_t person, Zhurnal__V1__TextState *state);
/* Returns a name such as «5А». */
char *source_class_name(struct source *source, uint64_t class_id);
/* 0: there is no such class. */
uint8_t source_class_grade(struct source *source, uint64_t class_id);
char *source_group_name(struct source *source, uint64_t group);
char *source_subject_name(struct source *source, uint64_t subject);
Zhurnal__V1__SubjectKind source_subject_kind(struct source *source, uint64_t subject);

/* Find and store cached parts that many answers need (journal/facts/cache.h). A part's rows are
 * added to the rows on which the source's own answer depends. */
bool source_find_part(struct source *source, const struct cache_key *key, struct bytes *part);
void source_put_part(struct source *source, const struct cache_key *key,
    const struct cache_rows *rows, struct bytes part);
/* Begins a part: a source in the same arena that notes its rows, and leaves out texts about
 * persons. It must not be older than the rows that it asks for, so it reads them all itself. */
void source_begin_part(struct source *part, const struct source *source, struct cache_rows *rows);

/* Puts encoded fields into a message that has none. They are stored as one unknown field, because
 * protobuf-c writes such a field unchanged. False: no memory. */
bool source_put_fields(struct source *source, ProtobufCMessage *message, struct bytes fields);

/* An empty message. */
void *source_new(struct source *source, const ProtobufCMessageDescriptor *descriptor);
/* Adds item to the repeated field of a message; false where there is no memory. */
#define SOURCE_ADD(source, message, field, item)                                           \
    ((item) != NULL &&                                                                     \
        ((message)->field = source_grow((source), (message)->field, (message)->n_##field), \
            (message)->field != NULL) &&                                                   \
        ((message)->field[(message)->n_##field++] = (item), true))
/* Room for one more in a list of pointers in the arena: items, or a larger copy of it. */
void *source_grow(struct source *source, void *items, size_t count);
/* A copy of the text. */
char *source_copy(struct source *source, const char *text);

#endif
