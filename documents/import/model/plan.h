/* The events that an import will record, in their order. Memory and threads: see job.h.
 *
 *     struct planned *item = PLAN_MAKE(l, PAGES, place, day, PAGE_OPENED);
 *     item->event->page_opened->page = …;
 *     plan_add(l, item);
 *
 * The caller must check that the journal will accept the event after those before it. */
#ifndef DOCUMENTS_IMPORT_MODEL_PLAN_H
#define DOCUMENTS_IMPORT_MODEL_PLAN_H

#include "documents/import/model/holdings.h"

/* What the preview counts. ROW(name in C, English, Russian) */
#define PLAN_THINGS(ROW)                                                                  \
    ROW(SCHOOL, "the school and its head", "школа и директор")                            \
    ROW(ROLES, "roles of the office", "должности")                                        \
    ROW(PERSONS, "persons", "люди")                                                       \
    ROW(YEAR, "the year, its periods, days and bells", "год, периоды, каникулы и звонки") \
    ROW(SUBJECTS, "subjects", "предметы")                                                 \
    ROW(CLASSES, "classes and class teachers", "классы и классные руководители")          \
    ROW(PUPILS, "pupils in classes, and guardians", "ученики в классах и родители")       \
    ROW(DECISIONS, "decisions of the council", "решения педсовета")                       \
    ROW(GROUPS, "study groups, and plans of single pupils", "группы и учебные планы")     \
    ROW(PAGES, "pages and their teachers", "страницы журнала и учителя")                  \
    ROW(TIMETABLE, "timetables of pages", "расписание")                                   \
    ROW(LESSONS, "old lessons, marks and absences", "прежние уроки, отметки и пропуски")  \
    ROW(FINALS, "old final marks", "прежние итоговые отметки")
#define PLAN_THING(name, english, russian) THING_##name,
enum plan_thing { PLAN_THINGS(PLAN_THING) THING_COUNT };
#undef PLAN_THING

/* The lowest role that may record an event. Higher ones may too, except the founder. */
enum plan_rank { RANK_OFFICE, RANK_DEPUTY, RANK_HEAD, RANK_HEAD_HERSELF, RANK_FOUNDER };

enum { PLANNED_PARTS_MAX = 5 };

struct planned {
    enum plan_thing thing; /* What the preview counts it as. LESSONS and FINALS get own entries. */
    enum plan_rank rank;   /* PLAN_MAKE() sets it by the kind of the event. */
    struct place place;
    Zhurnal__V1__Event *event;
    Zhurnal__V1__Personal *parts[PLANNED_PARTS_MAX]; /* The event refers to them as 1, 2 … */
    size_t part_count;
    struct planned *next;
    bool joins; /* True if it must be in the same entry as the previous event. */
    bool ends_entry;
};

struct list_plan {
    struct planned *first, *last;
    size_t count;
    size_t stored[THING_COUNT], added[THING_COUNT], withheld[THING_COUNT];
    bool is_joining, has_joined;
    uint64_t head, secretary; /* The command line records as these two people. */
    uint64_t import;
    bool takes_back;
    struct lists_entry *entries;
    size_t entry_count, entry_room;
};

/* Allocates a planned event of this kind, with empty fields. plan_add() adds it to the plan. */
#define PLAN_MAKE(l, thing, place, day, kind) plan_make(l, THING_##thing, place, day, KIND(kind))
struct planned *plan_make(
    struct lists *l, enum plan_thing thing, struct place place, uint32_t day, uint32_t kind);
/* Adds a personal text, which is stored beside the event. Returns its number; 0 if it is empty. */
uint32_t plan_part(struct lists *l, struct planned *item, uint64_t person, const char *text);
/* Makes the event a correction of a fact, whose day it gets. */
void plan_replace(struct planned *item, const held_fact *fact);
struct planned *plan_void(
    struct lists *l, enum plan_thing thing, struct place place, const held_fact *fact);
/* Makes the event that undoes a fact. `former` is what the fact has corrected, and is recorded
 * again. If that is NULL, the fact is voided. */
struct planned *plan_opposite(
    struct lists *l, enum plan_thing thing, const held_fact *fact, const held_fact *former);

enum plan_rank plan_rank_of(uint32_t kind);
bool plan_may(const struct lists *l, enum plan_rank rank);
/* Adds the event. If the user may not record it, only counts it as withheld, and returns false. */
bool plan_add(struct lists *l, struct planned *item);
/* Counts something of the file that the journal has already. */
void plan_count_stored(struct lists *l, enum plan_thing thing);
/* All that is added between plan_join(l, true) and plan_join(l, false) goes into one entry. */
void plan_join(struct lists *l, bool is_joining);

/* Plans something that the file defines, such as a class. `held` is the journal's fact in its
 * place, or NULL. The event is added, or corrects that fact; `is` and `was` describe both for the
 * preview. A value that was corrected in the journal is restored only after a question. Returns
 * whether the journal will then agree with the event. */
bool plan_define(
    struct lists *l, struct planned *item, const held_fact *held, const char *is, const char *was);
/* Whether two events are of one kind and say the same, whatever their days are. */
bool plan_says_same(struct lists *l, const Zhurnal__V1__Event *a, const Zhurnal__V1__Event *b);
/* Returns false after an error if the cluster's feature level does not know `what` yet. */
bool plan_needs_level(struct lists *l, struct place place, const char *what);
/* Returns false after a warning if the cluster would drop `what`, a field of that feature level. */
bool plan_can_keep(struct lists *l, uint32_t level, struct place place, const char *what);

/* A page that a timetable or a list needs. Its owner is the class, or a new group of that class. */
struct new_page {
    struct place place;
    uint64_t id, year, subject, class_id;
    uint64_t group, division; /* The group, and its set of groups. Both may be 0. */
    const char *group_name, *division_name;
    uint32_t two_week_hours;
};
/* Plans the page. Returns false if the user may not record it. */
bool plan_open_page(struct lists *l, const struct new_page *page);

const char *plan_thing_name(const struct lists *l, enum plan_thing thing);
/* Returns a random id that no person, class or group has. */
uint64_t plan_new_id(const struct lists *l);
/* Casts away const for the texts of messages, to which protobuf-c never writes. */
static inline char *plan_text(const char *text)
{
    return (char *)(uintptr_t)text;
}

/* Splits the planned events into the entries that will be appended. It is in entries.c. */
void plan_cut(struct lists *l);

#endif
