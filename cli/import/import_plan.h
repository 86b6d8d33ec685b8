/* The events that bring a roster into the journal, in the order in which they are recorded, each by
 * the person who may do it. */
#ifndef CLI_IMPORT_IMPORT_PLAN_H
#define CLI_IMPORT_IMPORT_PLAN_H

#include "cli/import/roster.h"
#include <zhurnal/v1/journal.pb-c.h>

/* What the summary counts. ROW(name in C, name in the summary) */
#define IMPORT_THINGS(ROW)                                  \
    ROW(SCHOOL, "the school and its head")                  \
    ROW(ROLES, "roles of the office")                       \
    ROW(PERSONS, "persons")                                 \
    ROW(YEAR, "the year, its periods, days and bells")      \
    ROW(SUBJECTS, "subjects")                               \
    ROW(CLASSES, "classes and class teachers")              \
    ROW(PUPILS, "pupils in classes, and guardians")         \
    ROW(GROUPS, "study groups, and plans of single pupils") \
    ROW(PAGES, "pages and their teachers")                  \
    ROW(TIMETABLE, "timetables of pages")
#define IMPORT_NAME(name, text) IMPORT_##name,
enum import_thing { IMPORT_THINGS(IMPORT_NAME) IMPORT_THING_COUNT };
#undef IMPORT_NAME

/* Who records it. */
enum import_actor { IMPORT_BY_FOUNDER, IMPORT_BY_HEAD, IMPORT_BY_SECRETARY };

enum { IMPORT_PARTS_MAX = 4 };

struct import_item {
    enum import_thing thing;
    enum import_actor actor;
    const struct roster_row *row;
    Zhurnal__V1__Event *event;
    Zhurnal__V1__Personal *parts[IMPORT_PARTS_MAX]; /* The event names them by 1, 2 … */
    size_t part_count;
    /* Where the file says no day: the day from which it holds, which is the year's first. It
     * becomes today if lessons of this class, group or page were held already. NULL: the day stays.
     */
    uint32_t *since;
    uint64_t of;
    bool stands; /* The journal has it already. */
};

struct import_plan {
    struct roster *roster; /* Borrowed. Its arena holds all events. */
    uint64_t school;
    uint64_t head, secretary;
    const struct roster_row *year; /* In academicSessions. */
    uint32_t first_day, last_day, today;
    unsigned week_days;
    struct import_item *items;
    size_t count, capacity;
    bool no_memory;
    _Alignas(16) uint8_t scratch[256]; /* Takes a message that there is no memory for. */
};

/* Checks the whole roster. Says what is wrong and counts it in roster->faults. Call
 * import_plan_deinit() in every case. */
void import_plan_make(struct import_plan *plan, struct roster *roster, uint64_t school);
void import_plan_deinit(struct import_plan *plan);

/* ---- for the files import_*.c ---- */

/* Adds an event and returns its message for the caller to fill; never NULL. */
#define IMPORT_ADD(plan, row, thing, actor, name, NAME)                                          \
    import_add(plan,                                                                             \
        &(struct import_item){IMPORT_##thing, IMPORT_BY_##actor, row, NULL, {0}, 0, NULL, 0, 0}, \
        &zhurnal__v1__##name##__descriptor, ZHURNAL__V1__EVENT__KIND_##NAME)
void *import_add(struct import_plan *plan, const struct import_item *item,
    const ProtobufCMessageDescriptor *type, Zhurnal__V1__Event__KindCase kind);
/* The day of the event added last; never NULL. */
uint32_t *import_day(struct import_plan *plan);
/* The event added last holds from a day that the file does not say: see struct import_item. */
void import_undated(struct import_plan *plan, uint32_t *since, uint64_t of);
/* A message inside an event; never NULL. */
void *import_message(struct import_plan *plan, const ProtobufCMessageDescriptor *type);
/* An array of zeros. NULL: plan->no_memory is set. */
void *import_array(struct import_plan *plan, size_t count, size_t size);
/* A text about a person, beside the event added last. Returns its number, or 0 for an empty text.
 */
uint32_t import_part(struct import_plan *plan, uint64_t person, const char *text);

/* The fields of a PersonRegistered or PersonUpdated that name texts: surname, given name,
 * patronymic, date of birth. False: the event is of another kind. */
enum { IMPORT_NAMES = 4 };
bool import_names_of(const Zhurnal__V1__Event *event, uint32_t *names[IMPORT_NAMES]);

/* import_fields.c: the value of a field. Each says what is wrong. */
const char *import_text(
    struct import_plan *plan, const struct roster_row *row, enum roster_column column);
/* «2026-09-01» or «01.09.2026». */
uint32_t import_date(struct import_plan *plan, const struct roster_row *row,
    enum roster_column column, uint32_t otherwise);
unsigned import_number(struct import_plan *plan, const struct roster_row *row,
    enum roster_column column, unsigned high, unsigned otherwise);
/* «1-5» or «3». An empty field: from 0 to 0. */
struct import_range {
    unsigned from, to;
};
struct import_range import_range(struct import_plan *plan, const struct roster_row *row,
    enum roster_column column, unsigned high);
/* «08:30», in minutes since midnight. */
unsigned import_time(
    struct import_plan *plan, const struct roster_row *row, enum roster_column column);
/* Returns the number of the word in words, which ends with NULL. An empty field is the first one.
 */
unsigned import_word(struct import_plan *plan, const struct roster_row *row,
    enum roster_column column, const char *const *words);
/* Returns NULL if the field names no row of that table. */
const struct roster_row *import_reference(struct import_plan *plan, const struct roster_row *row,
    enum roster_column column, enum roster_table table);

/* Parts of import_plan_make(), in this order. */
void import_school(struct import_plan *plan);
void import_persons(struct import_plan *plan);
void import_year(struct import_plan *plan);
void import_subjects(struct import_plan *plan);
void import_classes(struct import_plan *plan);
void import_pupils(struct import_plan *plan);
void import_pages(struct import_plan *plan);
void import_timetable(struct import_plan *plan);
void import_doubles(struct import_plan *plan);

#endif
