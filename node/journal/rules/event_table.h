/* The table of all events: who may record one, what must stand before it, which time limit judges
 * it, and at which feature level it began. The judge reads it; `zhurnalctl events` and
 * docs/EVENTS.md are printed from it.
 *
 * An event is added by its message in proto/zhurnal/v1, a row here and in message_costs.def, its
 * rule, and a test of each. A row's level never changes: old logs are judged by it again. Pure; any
 * thread. */
#ifndef NODE_JOURNAL_RULES_EVENT_TABLE_H
#define NODE_JOURNAL_RULES_EVENT_TABLE_H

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

    BY_OFFICE = BY_HEAD | BY_DEPUTY,
    BY_TEACHER = BY_SUBJECT_TEACHER | BY_SUBSTITUTE,
};

/* Which limit an event is judged by (rules/deadlines.h). */
enum event_limit {
    LIMIT_NONE,
    LIMIT_LESSON_DAY, /* The end of the lesson's day; with grace until 12:00 of the next one. */
    LIMIT_NEXT_DAY,   /* 12:00 of the day after the lesson's. */
    LIMIT_MARK,   /* Of a lesson: LIMIT_LESSON_DAY; of a written work: the end of the day on which
                     checking ended. */
    LIMIT_PERIOD, /* The end of the period's last day. */
    LIMIT_REMARK, /* The end of the day that the remark names. */
};

enum event_flag {
    EVENT_IS_ACT = 1 << 0,        /* Never replaced: it is done, not said. */
    EVENT_IS_KEPT = 1 << 1,       /* Never voided. */
    EVENT_IS_OF_OFFICE = 1 << 2,  /* Corrected by whoever may record it, not by its author alone. */
    EVENT_IS_OF_CLUSTER = 1 << 3, /* Recorded in school 0, and all others never there. */
    /* The law keeps final marks and movements of pupils for decades, and lessons for five years.
     * So they never share an entry. */
    EVENT_IS_LASTING = 1 << 4,
    EVENT_IS_OF_LESSON = 1 << 5,
};

struct judgement;

struct event_row {
    uint16_t kind;                     /* Its field in zhurnal.v1.Event. */
    uint16_t level;                    /* The first feature level that knows it. */
    uint16_t gap_until;                /* Later levels up to this one do not; 0: all do. */
    uint16_t by;                       /* enum event_by. */
    uint8_t limit;                     /* enum event_limit. */
    uint8_t flags;                     /* enum event_flag. */
    bool (*rule)(struct judgement *j); /* rules.h; NULL: a right to record it is enough. */
    const char *needs;                 /* What must stand in the journal first; "" for nothing. */
    const char *meaning;               /* One sentence, with the Russian term. */
    const char *russian;               /* What a refusal calls it in Russian. */
};

extern const struct event_row events_table[];
extern const size_t events_count;

/* NULL: no feature level knows such an event. */
const struct event_row *event_table_find(uint32_t kind);

/* Whether the level knows the event. */
bool event_table_known(uint32_t kind, uint32_t level);

/* The event that gives a role which nobody grants; 0: none does. */
uint16_t event_table_giving(uint32_t role);
/* Whether it grants such a role. From level 10 on that is accepted, and changes nothing. */
bool event_table_is_idle(const Zhurnal__V1__Event *event);

/* "MarkSet"; static. */
const char *event_table_name(uint32_t kind);

#endif
