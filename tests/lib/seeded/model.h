/* Who is where at which minute, in a school that a seed has drawn. The model calls no code of the
 * product, so that the product can be compared with it. Pure; any thread.
 *
 * Days count from 0, which is a Monday of an odd week. Classes, pupils, teachers and pages count
 * from 0 too, and a set of them has one bit for each. Pupils 0 and 1 are in class 0, and so on. */
#ifndef TESTS_LIB_SEEDED_MODEL_H
#define TESTS_LIB_SEEDED_MODEL_H

#include <stdbool.h>

enum {
    MODEL_WEEK = 7,
    MODEL_DAYS = 5 * MODEL_WEEK,
    MODEL_CLASSES = 4,
    MODEL_CLASS_SIZE = 2,
    MODEL_PUPILS = MODEL_CLASSES * MODEL_CLASS_SIZE,
    MODEL_TEACHERS = 6,
    MODEL_PAGES = 16,
    MODEL_HOURS = 5,    /* Of a page in a week. */
    MODEL_LESSONS = 80, /* Of the school on one day. */
    MODEL_CHANGES = 300,
    MODEL_ALL_PAGES = MODEL_PAGES,
};

#define MODEL_BIT(number)      (1U << (number))
#define MODEL_HAS(set, number) (((set) >> (number)&1U) != 0)

/* In the order of SubjectKind. */
enum model_kind { MODEL_LESSON, MODEL_EXTRACURRICULAR, MODEL_CLUB, MODEL_AFTER_SCHOOL };

/* Each page has a subject of its own, so the subject's name tells the page. */
struct model_page {
    unsigned teachers, pupils;
    enum model_kind kind;
    bool is_group, is_optional;
    unsigned sister; /* A substitute may teach that page instead. Itself: there is none. */
};

/* Minutes from midnight. Both are 0 if they are not known. */
struct model_time {
    unsigned from, to;
};

struct model_hour {
    unsigned weekday, week, slot;
    unsigned room; /* 0: none. */
    struct model_time own_time;
};

struct model_bells {
    unsigned weekdays; /* Bit 1 is Monday. */
    unsigned first_slot, last_slot;
    unsigned start, length, pause; /* In minutes. */
};

enum model_change_kind {
    MODEL_BELLS,      /* From day on: bells, for classes or else a shift or else the school. */
    MODEL_SHIFT,      /* From day on: the one class of classes has shift. */
    MODEL_TIMETABLE,  /* From day on: page has hours. */
    MODEL_JOIN,       /* From day on: person, a pupil, is on page. */
    MODEL_DISTANCE,   /* On day: classes learn at a distance. 0: the whole school. */
    MODEL_DAY_OFF,    /* The same without lessons. */
    MODEL_CANCEL,     /* The lesson at day, page and slot. */
    MODEL_MOVE,       /* The same goes to to_day and to_slot. */
    MODEL_ROOM,       /* The same gets room. */
    MODEL_AWAY,       /* From day to last_day: person, a teacher. */
    MODEL_SUBSTITUTE, /* The same is replaced by substitute, on page and at slot (0: at all). */
};

struct model_change {
    enum model_change_kind kind;
    unsigned day, last_day;
    unsigned page, slot, to_day, to_slot, room;
    unsigned classes, shift;
    unsigned person, substitute;
    bool brings_subject; /* The substitute teaches the page's sister. */
    struct model_bells bells;
    struct model_hour hours[MODEL_HOURS];
    unsigned n_hours;
    struct model_hour moved_hour; /* Of a move: the lesson's hour at that time. */
    bool is_new;                  /* It was recorded at level 13. */
    bool is_undone;
    /* Of one that is undone or shortened: its former last_day, and n_changes at that time. */
    unsigned former_last_day, ended_at;
};

/* What a teacher has recorded of a lesson. */
struct model_record {
    unsigned number; /* From 1, in the order of recording. 0: nothing is recorded. */
    unsigned day, page, slot;
    unsigned teacher;
    bool is_substitute, is_new;
    unsigned taught_page, topic, absent;
};

struct model_lesson {
    unsigned day, page, slot;
    bool is_planned; /* False: only a change names it, because the timetable has lost it. */
    bool is_cancelled;
    const struct model_change *moved_from, *moved_to;
    const struct model_hour *hour; /* From which it comes, or NULL. */
    bool is_at_own_hour;
    const struct model_change *found_nothing; /* It has cancelled or moved no lesson here. */
    bool lacks_bells; /* It has no minutes, or the school's, which were not meant for it. */
    unsigned shift;
    struct model_time time;
    unsigned room, usual_room;
    bool is_remote;
    unsigned pupils;
    unsigned off_pupils, remote_pupils; /* Their own class is off, or learns at a distance. */
    unsigned holders, own_holders;      /* All who teach it; those who are no substitutes. */
    unsigned substitute;                /* For the first teacher who has one. 0 or one bit. */
    unsigned replaced_in_vain; /* Who has a substitute, although his absence has ended early. */
    unsigned taught_page;
    bool has_sure_topic; /* Before a page's first record, each answer begins its plan anew. */
    unsigned topic;      /* That the plan offers, from 1. 0: none. */
    struct model_record record;
};

struct model_day {
    struct model_lesson at[MODEL_LESSONS]; /* By slot. */
    unsigned count;
};

struct model {
    unsigned n_classes, n_teachers, n_pages;
    unsigned shifts[MODEL_CLASSES]; /* With which the classes were formed. */
    struct model_page pages[MODEL_PAGES];
    bool is_new;    /* The school is at level 13. */
    bool has_kinds; /* The school has labelled its subjects. Until then all are lessons. */
    struct model_change changes[MODEL_CHANGES]; /* In the order of recording. */
    unsigned n_changes;
    struct model_record records[MODEL_DAYS * MODEL_LESSONS];
    unsigned n_records;
    struct model_day days[MODEL_DAYS]; /* model_update() computes them from all above. */
};

// NOLINTBEGIN(bugprone-macro-parentheses): the first argument names a new variable
#define MODEL_EACH_LESSON(lesson, model, day)                       \
    for (const struct model_lesson *lesson = (model)->days[day].at; \
         lesson < (model)->days[day].at + (model)->days[day].count; lesson++)

/* Those that are in force. */
#define MODEL_EACH_CHANGE(change, model)                           \
    for (const struct model_change *change = (model)->changes;     \
         change < (model)->changes + (model)->n_changes; change++) \
        if (!change->is_undone)
// NOLINTEND(bugprone-macro-parentheses)

void model_update(struct model *m);

/* NULL: the page has nothing at this bell. */
const struct model_lesson *model_find(
    const struct model *m, unsigned day, unsigned page, unsigned slot);
/* Whether the pupil's diary has it, and whether he has it at a distance. */
bool model_is_of_pupil(const struct model_lesson *lesson, unsigned pupil);
bool model_is_remote_for(const struct model_lesson *lesson, unsigned pupil);
bool model_takes_place(const struct model_lesson *lesson);
enum model_kind model_kind_of(const struct model *m, unsigned page);
/* Nobody has to attend a club or ГПД. */
bool model_must_attend(const struct model *m, const struct model_lesson *lesson);
unsigned model_classes_of(unsigned pupils);
/* The teachers who are away. */
unsigned model_away(const struct model *m, unsigned day);
/* The lowest member of a set that is not empty. */
unsigned model_first(unsigned set);
struct model_time model_bell(const struct model_bells *bells, unsigned slot);

/* Whether they are one paid hour if one teacher holds both. */
bool model_are_together(
    const struct model *m, const struct model_lesson *a, const struct model_lesson *b);
/* These two are false unless both take place. */
bool model_overlap(const struct model_lesson *a, const struct model_lesson *b);
/* One teacher holds both in one room. */
bool model_are_joined(
    const struct model *m, const struct model_lesson *a, const struct model_lesson *b);

#endif
