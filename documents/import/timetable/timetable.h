/* Imports a timetable from a table or from aSc Timetables. From a day on, the classes of the file
 * have its lessons and no others. Earlier days, and other classes, stay as they are.
 *
 * Memory and threads: see ../model/job.h. */
#ifndef DOCUMENTS_IMPORT_TIMETABLE_TIMETABLE_H
#define DOCUMENTS_IMPORT_TIMETABLE_TIMETABLE_H

#include "documents/import/model/model.h"
#include "documents/tables/lessons/timetable_list.h"

/* Whether the files that were read are a timetable, by the user's answer to the question
 * "kind", or else by their contents. */
bool timetable_fits(struct lists *l);
/* Warns if a sheet that is read as people seems to be a teaching load. */
void timetable_warn_of_load(struct lists *l, const struct sheet *sheet);
/* Reads the lessons, compares them with the journal, and plans the events. */
void timetable_plan(struct lists *l);
/* Adds the member "weeks" to l->json, also if the files are no timetable. */
void timetable_describe_weeks(struct lists *l);

/* A lesson that occupies a teacher, a room or a class. */
struct timetable_booking {
    const struct timetable_page *page; /* The lesson's page. Lessons of one page never clash. */
    const struct place *place; /* Where the files have it, or NULL. Two with NULL never clash. */
    const Zhurnal__V1__TimetableHour *hour;
    const Zhurnal__V1__Bell *bell; /* NULL: only the slot gives its time. */
};

/* Returns the first booking of `booked` that is at the same time as `wanted`, or NULL. All bookings
 * in the list are of one weekday and slot. */
const struct timetable_booking *timetable_find_clash(
    const struct lookup_item *booked, const struct timetable_booking *wanted);

/* ---- for the files timetable_*.c and ../roster_timetable.c ---- */

/* Limits each search, so the work stays linear. No school has this many lessons at one time. */
enum { TIMETABLE_COMPARED_MAX = 256 };

struct timetable_class {
    uint64_t id; /* 0: its lessons are left out. */
    const char *name;
    unsigned grade, shift;
    bool is_in_file;
    bool has_hours;         /* If false, only a teaching load names the class. */
    unsigned listed_shifts; /* A bit for each shift in which the file has its lessons. */
    unsigned chosen_shift;  /* The shift that an answer gives, or 0. */
    bool is_shift_planned;
    Zhurnal__V1__ClassFormed *formed; /* Recorded or planned. NULL if the class is left out. */
};

struct timetable_subject {
    uint64_t id; /* The subject's id. 0: its lessons are not imported. */
    const char *name;
    struct timetable_subject *next;
    bool is_new;
};

struct timetable_teacher {
    uint64_t id; /* 0: the journal does not have this teacher. */
    const char *name;
    bool is_staff; /* If false, the journal knows this person only as a guardian. */
    bool is_asked; /* The question about this teacher's identity is still open. */
};

struct timetable_teachers {
    const struct timetable_teacher **at;
    size_t count, room;
};

struct timetable_page {
    uint64_t id, subject, group;
    const char *name;       /* Such as «5А, Математика». */
    const char *group_name; /* "" for the page of a class. */
    uint64_t division;      /* The division of its group, or 0. */
    const char *division_name;
    const struct timetable_class *class;
    const struct list_class *of_roster; /* NULL unless a roster names it. */
    uint32_t day;     /* The day from which its timetable applies. 0: the import's first day. */
    uint32_t edition; /* A roster may have several timetables. They do not clash with each other. */
    bool is_new, is_in_load;
    bool is_skipped;         /* The user has chosen to leave the page unchanged. */
    bool is_asked;           /* The user has not yet answered who teaches this page. */
    unsigned two_week_hours; /* The hours that a teaching load gives, or 0. */
    bool is_shared;     /* The page's group is optional, or has a class that is not in the file. */
    struct place place; /* The place of its first lesson in the file. */
    const Zhurnal__V1__TimetableSet *held; /* Its recorded timetable on day one, or NULL. */
    uint32_t later_day;                    /* The journal has other hours from this day on. */
    Zhurnal__V1__TimetableSet *listed;     /* The file's hours, or NULL if it has none. */
    size_t listed_room;
    const Zhurnal__V1__TimetableSet *result; /* Its hours after the import; may be NULL. */
    struct timetable_teachers teachers;      /* Its teachers after the import. */
    struct timetable_teachers named;         /* The teachers that the file names. */
    struct timetable_page *next;
};

/* A page to which a lesson was given. */
struct timetable_placed {
    const struct timetable_page *page;
    const Zhurnal__V1__TimetableHour *hour; /* In page->listed. NULL for a teaching load. */
};

/* A lesson of the file, or an assignment of a teaching load, and the pages that it was given to. */
struct timetable_lesson {
    const struct listed_hour *hour;
    const struct timetable_class *class;
    const struct timetable_subject *subject;
    const struct timetable_teacher *teacher; /* May be NULL. */
    const char *label;                 /* The group's label: "1", «мальчики», or "". */
    const struct timetable_page *page; /* The last page to which it was given. */
    size_t page_count; /* How many pages got the lesson. 0 only while a question is open. */
    bool is_parallel;  /* It counts as a group's, as another teacher has the class at that time. */
    bool is_asked;     /* The user has not yet answered which group this teacher has. */
    /* The earlier lesson of the same page and time into which this lesson was merged, or NULL. */
    const struct timetable_lesson *joined;
};

/* The range of hours in timetable_import.list that come from one table. */
struct timetable_part {
    struct shown_table *table;
    size_t first, end;
    bool is_of_teachers;
};

/* The kinds of keys in the hash table timetable_import.lookup. */
enum {
    TIMETABLE_CLASS_BY_NAME,
    TIMETABLE_CLASS_BY_ID,
    TIMETABLE_SUBJECT_BY_NAME,
    TIMETABLE_TEACHER_BY_ID,
    TIMETABLE_TEACHER_BY_SURNAME,
    TIMETABLE_STAFF,           /* Key 0 lists the names of all staff. */
    TIMETABLE_TEACHER_BY_TEXT, /* Finds a teacher by the file's text; namesakes by subject too. */
    TIMETABLE_PAGE_BY_ID,      /* Finds a timetable_page by its id and first day. */
    TIMETABLE_PAGES_OF_CLASS,  /* Finds the pages by class and subject. */
    TIMETABLE_PAGE_BY_LABEL,   /* Finds the page chosen for a text of class, subject and group. */
    TIMETABLE_CLASSES_OF_GROUP,
    TIMETABLE_GUARDIAN,
    TIMETABLE_LESSONS_OF_CLASS,  /* Finds the file's lessons by class, and weekday and slot. */
    TIMETABLE_LESSONS_OF_PAGE,   /* Finds the file's lessons by page, and weekday and slot. */
    TIMETABLE_PARALLEL_TEACHERS, /* Finds who teaches at once, by class and subject. */
    TIMETABLE_ASSIGNMENT_ANSWER, /* Finds a question on a teaching load, by its key. */
    TIMETABLE_WARNED,            /* Tells, by name and text, that a warning was already given. */
    TIMETABLE_PLACED,         /* Finds the pages (timetable_placed) that a lesson was given to. */
    TIMETABLE_PARTS,          /* Key 0 lists all timetable_parts, one for each table. */
    TIMETABLE_PLACES_OF_CELL, /* Finds a cell's first lesson, and those of another class or time. */
    TIMETABLE_WEEK,           /* (class) */
};

struct timetable_import {
    struct lists *l;
    struct timetable_list list;
    struct timetable_lesson *lessons; /* One for each hour of `list`. NULL until placed. */
    const Zhurnal__V1__SchoolYearOpened *year;
    uint32_t day; /* The first day on which the timetable applies. */
    bool had_classes, had_subjects, has_second_shift;
    bool speaks_of_shifts; /* A cell on a sheet of lessons mentions shifts. */
    /* NULL, or finds the time of a lesson where classes may have bells of their own. */
    const Zhurnal__V1__Bell *(*bell_of)(
        const struct lists *l, const struct list_class *class, unsigned weekday, unsigned slot);
    size_t unknown_subjects, new_groups;
    uint32_t odd_weekdays, odd_slots; /* Bits: the weekdays and slots already warned about. */
    struct timetable_subject *subjects;
    struct timetable_page *pages, *last_page;
    struct lookup lookup;
};

/* Reads import->list, and adds its tables to the preview. */
void timetable_read_files(struct timetable_import *import);
/* Fills the preview's tables, and the results of their cells. Call it when all is planned. */
void timetable_show_lessons(struct timetable_import *import);
/* Formats two minutes of the day as «8:00–8:40». */
const char *timetable_bell_text(struct lists *l, unsigned from, unsigned to);
/* Formats a bell schedule as «пн вт: 1) 8:00–8:40, 2) 8:50–9:30». */
const char *timetable_bells_text(struct lists *l, const Zhurnal__V1__BellScheduleSet *set);

void timetable_learn_names(struct timetable_import *import);
/* These three find the class, subject and teacher of a lesson, and ask if a match is uncertain.
 * What the journal lacks is planned. The teacher is NULL if the lesson names none. */
struct timetable_class *timetable_class_of(
    struct timetable_import *import, const struct listed_hour *hour);
const struct timetable_subject *timetable_subject_of(
    struct timetable_import *import, struct listed_hour *hour);
const struct timetable_teacher *timetable_teacher_of(struct timetable_import *import,
    const struct listed_hour *hour, const struct timetable_subject *subject);

void timetable_learn_pages(struct timetable_import *import);
/* Gives each page its hours and teachers of the file. Pages that the journal lacks are listed too.
 */
void timetable_place_lessons(struct timetable_import *import);
/* Returns the lookup key for the lessons of a class or a page at this hour's weekday and slot. */
struct lookup_key timetable_time_key(uint32_t kind, uint64_t id, const struct listed_hour *hour);
/* Returns the lesson of the files that the page has at the time of this hour, or NULL. */
const struct timetable_lesson *timetable_lesson_on(const struct timetable_import *import,
    const struct timetable_page *page, const struct listed_hour *hour);
/* Whether two hours have a week in common. `a` and `b` are weeks as in TimetableHour. */
bool timetable_share_week(unsigned a, unsigned b);
/* Warns of lessons that merge or clash. `lessons` has one for each hour of import->list. */
void timetable_check_lessons(
    struct timetable_import *import, const struct timetable_lesson *lessons);

struct timetable_page *timetable_add_page(
    struct timetable_import *import, struct timetable_page model);
/* Indexes the page under this class and the page's subject, as TIMETABLE_PAGES_OF_CLASS. */
void timetable_give_page(struct timetable_import *import, struct timetable_page *page,
    const struct timetable_class *class);
/* Gives the page the hours that this assignment of a teaching load has. */
void timetable_take_load_hours(
    struct lists *l, struct timetable_page *page, const struct listed_hour *assignment);
/* Corrects a page's hours by the teaching load. Returns the preview's text on new hours, or "". */
const char *timetable_plan_load_hours(struct lists *l, struct timetable_page *page);
/* Returns the first value stored in import->lookup under the key (kind, a, 0), or NULL. */
void *timetable_find(const struct timetable_import *import, uint32_t kind, uint64_t a);
/* Adds an hour that the file gives a page. If `hour` is NULL, the page is listed without hours. */
void timetable_list_hour(struct lists *l, struct timetable_page *page, struct place place,
    const struct listed_hour *hour);
/* Warns once of each weekday that is no school day, and of each lesson without a bell. */
void timetable_check_hour(struct timetable_import *import, const struct listed_hour *hour,
    unsigned week_days, bool has_bell);
/* Plans the events of all pages that the files change, and warns of clashes. */
void timetable_plan_pages(struct timetable_import *import);

/* Returns the event of fact number `i` if it is in force and of this kind, and otherwise NULL. */
const Zhurnal__V1__Event *timetable_event_in_force(const struct lists *l, size_t i, uint32_t kind);
bool timetable_has_teacher(
    const struct timetable_teachers *all, const struct timetable_teacher *one);
/* Does nothing if `one` is NULL or listed already. */
void timetable_add_teacher(
    struct lists *l, struct timetable_teachers *all, const struct timetable_teacher *one);

/* Warns of a teacher, a room or a class in two places at once. */
void timetable_warn_of_clashes(struct timetable_import *import);
/* Formats the time of a lesson as «пн, 3-й урок». */
const char *timetable_time_text(struct lists *l, const Zhurnal__V1__TimetableHour *hour);

#endif
