/* What the files of this folder share. Memory and threads: see documents/import/model/job.h.
 *
 * results.c and class_tables.c collect what the files say. record.c compares it with the journal,
 * and plans the events. It checks each of them as the journal will. */
#ifndef DOCUMENTS_IMPORT_MARKS_OLD_MARKS_H
#define DOCUMENTS_IMPORT_MARKS_OLD_MARKS_H

#include "documents/import/marks/marks.h"
#include "documents/import/model/shown.h"
#include "proto/short_names.h"

struct old_value {
    Zhurnal__V1__MarkKind kind; /* UNSPECIFIED: there is no mark. */
    unsigned number;
};

struct old_work {
    struct place place;
    uint64_t id;
    Zhurnal__V1__WorkKind kind;
    const char *title;
    unsigned weight, marks;
    bool is_refused;
};

/* A work, mark, absence or homework of a lesson. */
struct old_item {
    enum { OLD_WORK, OLD_MARK, OLD_ABSENCE, OLD_HOMEWORK } kind;
    struct place place;
    uint64_t pupil;           /* 0 if a homework is for all pupils. */
    struct shown_cell *shown; /* Its cell in the preview. NULL unless it is from a class's table. */
    struct old_work *work;
    struct old_value value;
    unsigned slot, weight;
    Zhurnal__V1__AttendanceCode code;
    Zhurnal__V1__AbsenceReason reason; /* Set if a table gives the reason with the absence. */
    unsigned late_minutes;
    const char *text;
    uint32_t due_day;
    uint64_t *pupils; /* The pupils, if a homework is only for some. */
    size_t pupil_count;
    struct old_item *next;
};

struct old_lesson {
    struct place place;
    uint64_t id, page;
    uint32_t day;
    unsigned slot;
    const char *topic;
    bool has_roll_call;
    bool may_be_double; /* The table may mean two or more lessons on this day, not one. */
    struct old_item *first, *last;
    struct old_lesson *next;
};

/* A final mark, or the marks that a pupil has brought from another school. */
struct old_final {
    struct place place;
    uint64_t pupil, page, period;
    struct old_value value;
    struct shown_cell *shown;
    bool is_brought;
    struct old_value *marks;
    size_t mark_count, mark_room;
    struct old_final *next;
};

struct old_excuse {
    struct place place;
    uint64_t pupil;
    uint32_t from, to; /* `to` is 0 if it is open. */
    Zhurnal__V1__AbsenceReason reason;
    struct old_excuse *next;
};

/* The kinds of keys in the hash table old_marks.lookup. */
enum {
    OLD_LESSON_AT,  /* Finds an old_lesson by its page, and its day and slot. */
    OLD_WORK_BY_ID, /* Finds an old_work by its id. */
    OLD_ENROLMENTS, /* Finds a pupil's enrolment periods (held_spans). */
    OLD_LEFT_OUT,   /* Finds, by the text of a reason, how many values it has left out. */
    OLD_SEEN,       /* Finds where the file has a pupil's mark for a lesson, work or period. */
    OLD_COUNTED,    /* Finds how many marks the tables give a pupil at an old_lesson. */
    OLD_MISSED,     /* Finds how many absences the tables give a pupil on an old_lesson's day. */
    OLD_LINE_ITEM,  /* (sourcedId) */
    OLD_BROUGHT,  /* Finds the old_final with marks from another school, by line item and pupil. */
    OLD_NAME,     /* Finds a Person by class and pupil. Pupil 0 lists the whole class. */
    OLD_EXCUSED,  /* Finds the old_item with the reason for an absence, by pupil and day. */
    OLD_ANSWERED, /* Finds the class_answer by the text of its question. */
    OLD_CHOICES,  /* Finds the list of choices for a question, by year and kind of event. */
    OLD_NEW,      /* Finds the preview's counts of new values by pupil and page. Key 0 lists all. */
    OLD_SHOWN,    /* Key 0 lists all values of the tables, for table_cells_draw(). */
    OLD_VOIDED,   /* Tells, by a held_fact's address, that the plan voids that fact. */
    /* The other keys list the journal's facts, also those that were corrected or voided. */
    HELD_AT_SLOT,   /* Finds the LessonHeld facts by page, and day and slot. */
    HELD_AT_LESSON, /* Finds the facts of a lesson or work, by its id and their kind of event. */
    HELD_MARK,      /* Finds the MarkSet facts by lesson or work, and pupil. */
    HELD_FINAL,     /* Finds the FinalMarkSet and MarksBrought facts by pupil and period. */
    HELD_WITHIN,    /* Finds all facts in force that are recorded at a lesson or work. */
    HELD_BY_ID,     /* Finds the fact in force that defines a lesson or work, by its id. */
    HELD_EXCUSE,    /* Finds a pupil's AbsenceExcused facts. */
    HELD_TAUGHT, /* Finds a page's first LessonHeld by a teacher. Key 0 lists those of all pages. */
};

struct old_marks {
    struct lists *l;
    struct lookup lookup;
    struct lookup ended; /* The facts that the plan corrects or voids, by entry and event. */
    struct old_lesson *lessons, *last_lesson;
    struct old_final *finals, *last_final;
    struct old_excuse *excuses, *last_excuse;
    uint32_t kept_from; /* The first day on which the school uses this journal. */
    size_t left_out;    /* Counts the calls of old_leave_out(). */
};

/* ---- old_marks.c ---- */

/* Returns the lesson of a page at this time, and creates it if the file has not named it before. */
struct old_lesson *old_lesson_at(
    struct old_marks *m, struct place place, uint64_t page, uint32_t day, unsigned slot);
/* Finds or creates a work. `key` is unique within its lesson, and is the same in each run. */
struct old_work *old_work_of(
    struct old_marks *m, struct place place, struct old_lesson *lesson, const char *key);
struct old_item *old_add_item(struct old_marks *m, struct old_lesson *lesson, struct old_item item);
struct old_final *old_add_final(struct old_marks *m, struct old_final final);
void old_add_excuse(struct old_marks *m, struct old_excuse excuse);
/* Returns the kind of work that a title like «к/р» or «Диктант № 2» names, or else an answer. */
Zhurnal__V1__WorkKind old_work_kind(const char *title);
/* Reports that a value is not recorded. All values with the same reason share one note, which lists
 * their first places. */
void old_leave_out(struct old_marks *m, struct place place, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

enum old_news { NEW_MARK, NEW_ABSENCE, NEW_FINAL, OLD_NEWS };
/* Counts something that will be recorded. Each pupil and page has one note. */
void old_count_new(
    struct old_marks *m, struct place place, uint64_t pupil, uint64_t page, enum old_news what);

/* ---- school_after.c: the school as it will be after the rest of the import ---- */

/* Indexes the journal's old marks in m->lookup. Returns the journal as it will be after the import:
 * all its other facts, and the planned events as if they were recorded. */
struct holdings *school_after_import(struct old_marks *m);

/* Indexes one fact about old marks. Returns false for a fact of another kind. */
bool school_file_old_fact(struct old_marks *m, const held_fact *fact);

/* Returns the pupil's enrolment periods. This and the next functions read l->holdings. */
const struct held_spans *school_enrolments(struct old_marks *m, uint64_t pupil);
/* Returns the pupil's class on that day, or NULL. */
const Zhurnal__V1__ClassFormed *school_class_on(struct old_marks *m, uint64_t pupil, uint32_t day);
bool school_is_on_page(
    struct old_marks *m, uint64_t pupil, const Zhurnal__V1__PageOpened *page, uint32_t day);

/* Whether a teacher has recorded a lesson on these days. Only the lessons before m->kept_from, and
 * the first one after it, are known. */
bool school_is_taught(const struct old_marks *m, uint64_t page, uint32_t from, uint32_t to);
/* Whether a sign-off stops the office's records. It does only if a teacher recorded a lesson. */
bool school_is_locked(const struct old_marks *m, uint64_t page, uint32_t day);

/* ---- the steps ---- */

bool results_claims(const struct lists *l, const struct sheet *sheet);
void results_collect(struct old_marks *m);
bool class_tables_claim(struct lists *l, const struct sheet *sheet);
void class_tables_collect(struct old_marks *m);
/* Shows what each value becomes, in the preview's tables and below the cells of the sheet. Call it
 * after record_old_marks(). */
void table_cells_draw(struct old_marks *m);
/* Finds or plans m->kept_from, the first day of use. False: no old mark can be recorded. */
bool first_day_plan(struct old_marks *m);
void record_old_marks(struct old_marks *m);

#endif
