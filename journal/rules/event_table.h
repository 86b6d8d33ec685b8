/* The table of all events. The row of an event says who may record it, and names the functions that
 * validate it, store it and decide who may read it. `zhurnalctl events` and docs/api/events.md are
 * printed from the table.
 *
 * Each row is defined beside its functions in journal/events/, whose README says how to add
 * one. A released row keeps its level and its behaviour, because old logs are validated by it
 * again. Pure; any thread. */
#ifndef JOURNAL_RULES_EVENT_TABLE_H
#define JOURNAL_RULES_EVENT_TABLE_H

#include "journal/facts/derive.h"
#include <zhurnal/v1/entry.pb-c.h>

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Who may record an event, as a set of bits. The first eleven are the roles of zhurnal.v1.Role, in
 * which a person acts; the rest are certificates that write without a person. */
enum event_by {
    BY_HEAD = 1 << 1,
    BY_DEPUTY = 1 << 2,
    BY_SUBJECT_TEACHER = 1 << 3,
    BY_CLASS_TEACHER = 1 << 4,
    BY_SUBSTITUTE = 1 << 5,
    BY_SECRETARY = 1 << 6,
    BY_TECH = 1 << 7,
    BY_PUPIL = 1 << 8,
    BY_GUARDIAN = 1 << 9,
    BY_AUDITOR = 1 << 10,
    BY_SYSTEM = 1 << 11,
    BY_FOUNDER = 1 << 12,
    BY_OPERATOR = 1 << 13,
    BY_NODE = 1 << 14,

    BY_HEADS = BY_HEAD | BY_DEPUTY,
    BY_TEACHER = BY_SUBJECT_TEACHER | BY_SUBSTITUTE,
    BY_STAFF = BY_HEADS | BY_SUBJECT_TEACHER | BY_CLASS_TEACHER,
    BY_OFFICE = BY_HEADS | BY_SECRETARY, /* The staff who keep class lists and formal orders. */
    BY_FAMILY = BY_PUPIL | BY_GUARDIAN,
    BY_ALL_WHO_RECORD = BY_STAFF | BY_SUBSTITUTE | BY_SECRETARY,
};

static inline bool event_table_is_family(uint32_t role)
{
    return role == ZHURNAL__V1__ROLE__ROLE_PUPIL || role == ZHURNAL__V1__ROLE__ROLE_GUARDIAN;
}

/* Which limit an event is validated by (rules/deadlines.h). */
enum event_limit {
    LIMIT_NONE,
    LIMIT_LESSON_DAY, /* The end of the lesson's day; with grace until 12:00 of the next one. */
    LIMIT_NEXT_DAY,   /* 12:00 of the day after the lesson's. */
    /* For a lesson's mark, LIMIT_LESSON_DAY. For a written work's mark, the end of the day on which
     * checking ended. */
    LIMIT_MARK,
    LIMIT_PERIOD, /* The end of the period's last day. */
    LIMIT_REMARK, /* The end of the day that the remark names. */
};

enum event_flag {
    EVENT_IS_ACTION = 1 << 0, /* The event cannot be corrected. */
    EVENT_IS_KEPT = 1 << 1,   /* The event can never be voided. */
    EVENT_ANY_WRITER_CORRECTS =
        1 << 2, /* Anybody who may record it may correct it, not only its author. */
    EVENT_IS_OF_CLUSTER = 1 << 3, /* Only these events go to school 0, and they go nowhere else. */
    /* The law keeps final marks and movements of pupils for decades, and lessons for five years.
     * So they never share an entry. */
    EVENT_IS_LASTING = 1 << 4,
    EVENT_IS_OF_LESSON = 1 << 5, /* Kept five years; never in an entry with EVENT_IS_LASTING. */
    /* The event is stored only in the log. Its row has no `derive`, `stored_in` and `scope`. */
    EVENT_LEAVES_NO_FACT = 1 << 6,
    /* No answer that quotes the event shows its personal texts, such as a password's hash or a
     * subscription's address. When a person's texts are blocked, these count as contact data. */
    EVENT_HAS_SECRET_PARTS = 1 << 7,
    /* The head, deputies or secretary may import it from a former journal (rules/imports.h). */
    EVENT_IS_IMPORTED = 1 << 8,
    /* WatchChanges omits the event: it follows most marks or sign-ins, and no screen needs it. */
    EVENT_IS_UNWATCHED = 1 << 9,
    /* The event changes only answers about its own page and day; other cached ones stay valid. */
    EVENT_IS_AT_LESSON = 1 << 10,
    /* From level 12 on the head and the deputies may void it, although they do not record it. */
    EVENT_HEADS_MAY_VOID = 1 << 11,
    /* The next two flags say "none" explicitly, so that a test can detect a forgotten field. */
    EVENT_HAS_NO_LIMIT = 1 << 12, /* No time limit. From level 12 on, it or `limit` must be set. */
    EVENT_HAS_NO_FLAGS = 1 << 13,
    /* Below level 12 the head and the deputies may only import the event from a former journal. */
    EVENT_WAS_NOT_OF_HEADS = 1 << 14,
    /* Below feature level 12 only families may record the event, whatever else `by` has. */
    EVENT_WAS_OF_FAMILIES = 1 << 15,
    /* The event decides who signs in, or where a person's data is sent: a password, a session, a
     * card, an address. A limited certificate neither records it nor reads it. */
    EVENT_IS_OF_ACCOUNT = 1 << 16,
};

/* What becomes of a fact when a person whom it names is merged into another one, or removed. */
enum event_tie {
    PERSONS_NONE = 1, /* It names no pupil or guardian, and gives nobody an assignment. */
    PERSONS_NAMED,    /* When two persons are merged, the fact goes to the id that is kept. */
    PERSONS_ORDER,  /* As PERSONS_NAMED, and removing the person voids it. Example: an enrolment. */
    PERSONS_RECORD, /* As PERSONS_NAMED, and the person cannot be removed. Example: a mark. */
    PERSONS_UNMERGED,   /* A merge leaves it with the id that it names. Example: a password. */
    PERSONS_ASSIGNMENT, /* While it is in force, its person cannot be merged away or removed. */
    PERSONS_ROLE, /* As PERSONS_ASSIGNMENT, but for ever: the person may have written anywhere. */
};

enum { EVENT_PERSONS_MAX = 2 };
#define PERSON_AT(field) offsetof(struct fact, field)

struct event_persons {
    uint8_t tie; /* enum event_tie. */
    /* Offsets of the fact's person ids that a merge changes; 0: none. The fact is about `first`. */
    uint8_t first, second;
};

/* Whose personal texts an event holds (journal/erasure/text_uses.h). The reason of its correction
 * is such a text too. A note is always also about the subject that the client has given to its
 * part. */
enum event_texts {
    TEXTS_OF_NOBODY = 1,
    TEXTS_OF_PERSON, /* The person in the event's `pupil` or `person`, or else as TEXTS_OF_PAGE. */
    TEXTS_OF_NAME,   /* As TEXTS_OF_PERSON, and the texts are that person's name. */
    TEXTS_OF_PAGE,   /* The pupil who owns the page of its `page`, `lesson`, `work` or `remark`. */
    TEXTS_OF_TARGET, /* The person of the other event that event_row.refers_to gives. */
    TEXTS_OF_AUTHOR, /* The person who records the event. */
    TEXTS_OF_RECIPIENTS, /* The families that a message is for. */
};

/* What the event, its correction and its void do to a page that is signed. The register of
 * corrections reads all kinds that are not harmless. tests/journal/test_signed_pages.c checks it.
 */
enum event_after_signing {
    SIGNED_HARMLESS = 1, /* It changes nothing that was signed. */
    SIGNED_REFUSED,      /* The validator refuses the event until the page is unlocked. */
    SIGNED_SHOWN, /* The event is accepted, and the page shows that it changed after signing. */
    SIGNED_REGISTERED, /* It changes a result outside the page, and is listed as a correction. */
};

/* What a fact is about. GetHistory and WatchChanges decide by it who may read the event
 * (model/event_scope.h). With no field set, everybody in the school may. */
struct event_scope {
    uint64_t page;   /* 0: none. */
    uint64_t lesson; /* In place of `page`: the page on which this lesson was held last. */
    uint64_t person; /* The only person whom the fact concerns. 0: none, or several. */
    /* A page or a person that the fact also concerns, but that gives nobody the right to read it.
     * Erasure and the access log use these. */
    uint64_t also_page, also_person;
    bool is_for_page; /* Every pupil of the page may know it: a topic, but not attendance. */
    /* The fact says more about the person than a name, a role or a class. WatchChanges notifies
     * only the head, the deputies, the secretary, the class teacher and the family. */
    bool is_private;
    bool is_message; /* Only the fact's author and the message's recipients may know of it. */
    /* Only the head and the fact's author may read it. Other fields say who is notified. */
    bool is_for_head;
    /* WatchChanges notifies everybody, or the page's pupils, even if they may not read the fact. */
    bool is_heard_by_all, is_heard_by_page;
};

struct validation;

/* Describes one kind of event. tests/journal/test_event_table.c reports a forgotten field. */
struct event_row {
    uint16_t kind;      /* Its field in zhurnal.v1.Event. */
    uint16_t level;     /* The first feature level that knows it. */
    uint16_t gap_until; /* Feature levels from `level` + 1 to this one refuse the event. 0: none. */
    uint16_t by;        /* enum event_by. */
    uint32_t flags;     /* enum event_flag. */
    uint8_t limit;      /* enum event_limit. */
    struct event_persons persons;
    uint8_t texts;         /* enum event_texts. */
    uint8_t after_signing; /* enum event_after_signing. */
    /* Which of the calls whose answers a browser stores may show it, such as "GetPage GetDiary".
     * "*" is all of them, and "" none. The build reads this text, so it cannot be a macro. */
    const char *shown_by;
    const char *needs;   /* What must be in the journal first; "" for nothing. */
    const char *meaning; /* One sentence, with the Russian term. */
    const char *russian; /* The event's Russian name, for the text of a refusal. */

    /* Checks the values, what the event refers to, who may write there, and time limits; it sets
     * j->result. To refuse, it returns validator_refuse(). The validator has checked `by` and
     * Event.replaces before. Only events of the cluster may have no rule. */
    bool (*rule)(struct validation *j);
    /* Optional: the reference to another event that this one holds. The rule gets that event's fact
     * as j->named, in place of the one that Event.replaces names. */
    const Zhurnal__V1__EventRef *(*refers_to)(const Zhurnal__V1__Event *event);

    /* Fills d->fact from d->event, and calls derive_add() for each fact. A correction is derived
     * before its rule has run, so the values may be invalid. */
    void (*derive)(struct derivation *d);
    /* Lists the rows that store the fact, by calling fact_rows_add() and similar functions. */
    void (*stored_in)(struct fact_rows *rows, const struct fact *fact);
    struct event_scope (*scope)(const struct fact *fact);

    /* A correction keeps the day, the slot and the first row of the fact. This function compares
     * what else it must keep. An EVENT_IS_ACTION has none. */
    bool (*same_key)(const struct fact *a, const struct fact *b);
    /* Whether the actor may void j->replaced; if not, it refuses the entry. NULL for EVENT_IS_KEPT,
     * and may be NULL for EVENT_ANY_WRITER_CORRECTS if everybody in `by` may void. */
    bool (*may_void)(struct validation *j);
    /* Optional: whether other facts refer to this one, so that it cannot be voided. Without it, a
     * fact is referred to if a later fact in its first row `ends` it. */
    bool (*is_referred_to)(struct validation *j, const struct fact *fact);
    /* Optional: whether this fact ends what the other fact, of any kind, has begun. */
    bool (*ends)(const struct fact *fact, const struct fact *begun);
};

/* Two `stored_in` functions, for facts that are only in ROW_SCHOOL, or only in ROW_YEARS. */
void event_rows_of_school(struct fact_rows *rows, const struct fact *fact);
void event_rows_of_years(struct fact_rows *rows, const struct fact *fact);
/* A `scope` for what everybody in the school may read. */
struct event_scope event_scope_of_school(const struct fact *fact);
/* A `same_key` for an event whose key is only its day, its slot and its first row. */
bool event_key_is_row(const struct fact *a, const struct fact *b);

/* All rows, in the order of entry.proto. */
extern const struct event_row *const events_table[];
extern const size_t events_count;

/* NULL: no feature level knows such an event. */
const struct event_row *event_table_find(uint32_t kind);

/* Whether the level knows the event. */
bool event_table_known(uint32_t kind, uint32_t level);
/* Returns who may record the event at that level, as bits of enum event_by. */
uint32_t event_table_by(const struct event_row *row, uint32_t level);

/* Returns the event that gives this role, for a role that is not granted directly. Otherwise 0. */
uint16_t event_table_giving(uint32_t role);
/* Whether the event is a RoleGranted for a role that another event gives. From feature level 10 on
 * that is accepted, and changes nothing. */
bool event_table_is_idle(const Zhurnal__V1__Event *event);

/* Returns the name of the kind, such as "MarkSet". The string is static. */
const char *event_table_name(uint32_t kind);

/* ---- calls through the row of a kind ---- */

/* Calls add() for each fact that the event leaves. The kind must be known. head has the fields of a
 * fact that do not depend on the kind: index, author, day and so on. */
void event_table_derive(struct facts *facts, const struct fact *head,
    const Zhurnal__V1__Event *event, struct derive_target target, derive_cb add, void *arg);

/* The `persons.tie` of the fact's kind. */
enum event_tie event_table_tie(const struct fact *fact);
/* Points `fields` at the fact's ids of persons whom a merge can drop, and returns their number. */
size_t event_table_persons(struct fact *fact, uint64_t *fields[EVENT_PERSONS_MAX]);

/* Lists the rows that store the fact. There are none if its ids are 0. */
void event_table_rows(uint64_t school, const struct fact *fact, struct fact_rows *rows);
/* Returns the facts of the first row that stores this fact. That row has all its versions. */
struct fact_list event_table_first_row(struct facts *facts, const struct fact *fact);

/* Whether the fact may correct the other one: both have the same kind, day, ids and natural key,
 * and differ only in their values. */
bool event_table_same_key(uint64_t school, const struct fact *fact, const struct fact *other);

#endif
