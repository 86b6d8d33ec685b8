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
    struct txn *views; /* A transaction on the views. Begin it before opening `log`. */
    struct journal *journal;
    struct log_reader *log; /* Opened after `views`, so it has all records of the facts. */
    const Zhurnal__V1__Principal *caller; /* The caller, as its certificate identifies it. */
    uint32_t caller_roles; /* A limited certificate's roles, as 1 << role. 0: not limited. */
    int64_t now_ms;        /* Since 1970 UTC. It decides which rights are in force today. */
    int64_t unsure_ms;     /* How much of now_ms may be a clock jump (base/trusted_time.h). */
    uint64_t file_quota;   /* The bytes of files that the node allows each school. */
    size_t text_max;       /* If not 0, longer texts are shortened. reading_fit() sets it. */
    /* Used to read records if `log` is NULL (reports/extract.h). An error fails `views`. */
    bool (*read_record)(void *arg, uint64_t index, struct record *record);
    void *arg;
};

enum { SOURCE_BUCKETS = 64 };

/* An entry of the log. It is read and verified once for each answer, because one large entry may
 * hold the names of a whole school. */
struct source_entry {
    uint64_t index;
    struct bytes entry_id;
    struct bytes payload; /* Its data is NULL as long as only the id was needed. */
    struct bytes *parts;  /* The entry's personal texts. NULL until one is needed. */
    size_t part_count;
    uint32_t level;            /* The entry's feature level. It is set when `payload` is read. */
    struct source_entry *next; /* The next entry in the same bucket. */
};

/* One pupil's final marks in one subject: his row ROW_FINALS. */
struct source_final {
    uint64_t subject;
    struct fact_list list;
};
struct source_finals {
    uint64_t pupil;
    struct source_final **at;
    size_t n_at;
};

/* Each pupil's summed marks and absences on a page on these days, kept for results.h. */
struct source_tallies {
    uint64_t page;
    uint32_t from_day, to_day;
    struct tally_list pupils;
    struct source_tallies *next;
};

struct source {
    bool hides_reasons; /* The actor is not staff, so some texts of reasons are hidden (quote.h). */
    const struct journal_reader *reader;
    struct facts facts; /* facts.as_of is the index that the answer is as of; 0: now. */
    uint32_t level;     /* If not 0, source_level() returns this for any index. */
    struct arena *arena;
    struct source_entry *entry; /* The entry that was opened last. */
    struct source_entry *buckets[SOURCE_BUCKETS];
    struct source_finals finals;
    struct source_tallies *tallies; /* The sums that were computed so far. */
    uint64_t works_of;              /* The page whose corrected works are in `works`, or 0. */
    struct fact_list works;
    bool is_shared;   /* The result is for many readers, so it must have no personal text. */
    bool is_personal; /* A personal text was left out because of is_shared. */
};

void source_init(struct source *source, const struct journal_reader *reader, uint64_t school,
    uint64_t as_of, struct arena *arena);
/* The first failure of the transactions, or STATUS_OK. */
int source_status(const struct source *source);
/* Returns the log index whose state the answer shows. */
uint64_t source_index(const struct source *source);
/* Returns the feature level at source_index(). */
uint32_t source_level(struct source *source);
/* These return the time and the feature level of the last entry up to source_index(). The time is 0
 * if there is no such entry. */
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
/* Like source_event(), for answers that show the event itself. An EntryCorrected of feature level 1
 * was not validated, so it is returned as it was recorded. */
const Zhurnal__V1__Event *source_shown_event(struct source *source, const struct fact *fact);
/* Finds any event by its place in the log, and describes it as a fact. This is for events that
 * leave no fact. Returns false if there is no such event. */
bool source_find_event(struct source *source, uint64_t index, uint32_t event, struct fact *fact);
/* Returns the stored entry, or nothing if it cannot be read. Take no personal text from it. */
struct bytes source_payload(struct source *source, uint64_t index);
Zhurnal__V1__EventRef *source_ref(struct source *source, const struct fact *fact);
/* Returns the index of the entry with this id, or 0 if there is none. *places lists the rows with
 * its facts, for verdicts_next_place(). */
uint64_t source_find_entry(struct source *source, ProtobufCBinaryData id, struct bytes *places);
/* The text of a part that the fact's event names; "" if number is 0. A text that is blocked or
 * erased is replaced by a placeholder, and *state says why. */
char *source_part(struct source *source, const struct fact *fact, uint32_t number);
char *source_stated_part(
    struct source *source, const struct fact *fact, uint32_t number, Zhurnal__V1__TextState *state);
Zhurnal__V1__TextState source_part_state(
    struct source *source, const struct fact *fact, uint32_t number);
/* Like source_part(), but for programs: a hidden text is "" and not a placeholder. */
char *source_open_part(struct source *source, const struct fact *fact, uint32_t number);
Zhurnal__V1__TextState source_state_of(enum coverage coverage);
/* Whether source_event() has hidden this text. Pass its own pointer, not a copy. The state is never
 * "erased", because texts in a draft cannot be erased. */
Zhurnal__V1__TextState source_draft_state(const char *text);
/* A homework's files are hidden if the notes of each pupil whom it is for are hidden. */
Zhurnal__V1__TextState source_files_state(struct source *source, const struct fact *homework);

/* A person's name; borrowed from the log. A hidden surname is a placeholder, whose number no other
 * person of the school has. Other hidden parts are empty. */
struct source_name {
    struct bytes surname, given_name, patronymic, birth_date;
    Zhurnal__V1__TextState state; /* Whether the surname is hidden, and why. */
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
/* Returns the class's grade, or 0 if there is no such class. */
uint8_t source_class_grade(struct source *source, uint64_t class_id);
char *source_group_name(struct source *source, uint64_t group);
char *source_subject_name(struct source *source, uint64_t subject);
Zhurnal__V1__SubjectKind source_subject_kind(struct source *source, uint64_t subject);

/* These find and store parts of answers in the cache (journal/facts/cache.h). The rows that a part
 * was made from are added to the rows on which the source's own answer depends. */
bool source_find_part(struct source *source, const struct cache_key *key, struct bytes *part);
void source_put_part(struct source *source, const struct cache_key *key,
    const struct cache_rows *rows, struct bytes part);
/* Sets up `part`, a source in the same arena, to build a part of an answer for the cache. It omits
 * personal texts, and notes its reads in `rows`. It reads every row itself, so that the part is not
 * older than the rows that it has noted. */
void source_begin_part(struct source *part, const struct source *source, struct cache_rows *rows);

/* Puts encoded fields into a message that has none. They are stored as one unknown field, because
 * protobuf-c writes such a field unchanged. False: no memory. */
bool source_put_fields(struct source *source, ProtobufCMessage *message, struct bytes fields);

void *source_new(struct source *source, const ProtobufCMessageDescriptor *descriptor);
/* Adds item to the repeated field of a message; false where there is no memory. */
#define SOURCE_ADD(source, message, field, item)                                           \
    ((item) != NULL &&                                                                     \
        ((message)->field = source_grow((source), (message)->field, (message)->n_##field), \
            (message)->field != NULL) &&                                                   \
        ((message)->field[(message)->n_##field++] = (item), true))
/* Makes room for one more pointer in a list in the arena. Returns `items`, or a larger copy. */
void *source_grow(struct source *source, void *items, size_t count);
char *source_copy(struct source *source, const char *text);

#endif
