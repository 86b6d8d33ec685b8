/* What the files say of a school, whether they are tables of a roster or plain lists.
 * Memory and threads: see job.h. */
#ifndef DOCUMENTS_IMPORT_MODEL_MODEL_H
#define DOCUMENTS_IMPORT_MODEL_MODEL_H

#include "documents/import/model/likeness.h"
#include "documents/import/model/plan.h"
#include "documents/import/model/roster.h"
#include "documents/tables/person_name.h"

/* A school year: the `thing` of a row of academicSessions. A period's row has its own id, but
 * points to its year. */
struct list_year {
    uint64_t id;
    uint32_t first_day, last_day;
    unsigned week_days;
    uint32_t grades_with_periods; /* Bits: 1 << grade. */
    struct place place;
    bool is_missing; /* The journal lacks the year, and this user may not record it. */
    struct list_year *next;
};

/* The `thing` of a row of classes: a class, or a page of the journal. */
struct list_class {
    uint64_t id; /* The id of the class or the page. */
    struct place place;
    const char *name; /* Such as «5А» or «5А, Математика». */
    struct list_year *year;
    bool is_homeroom;
    bool is_missing;
    bool has_pupils; /* The file names pupils of this class. */
    unsigned grade, shift;
    /* These fields are for a page. It has one owner: a class, a pupil or a group. */
    uint64_t subject, group;
    struct list_class *homeroom;
    struct list_person *pupil;
    const struct roster_row *row;
    struct list_class *next;
};

/* A person of the files. In a roster, it is the `thing` of a row of users. */
struct list_person {
    uint64_t id; /* The id in the journal, after match_people(). */
    struct place place;
    const char *sourced_id; /* "" if the file gives none. */
    struct person_name name;
    uint32_t born;
    uint32_t roles; /* Bits: 1 << Zhurnal__V1__Role. */
    bool is_pupil;
    bool is_disabled; /* The file gives this person no access. */
    bool is_skipped;  /* Nothing is recorded for this person. */
    const char *text, *key, *skip;
    const struct roster_row *row;       /* NULL in a plain list. */
    const struct listed_person *listed; /* Set only in a plain list, and not for a parent. */
    const char *uncertainty, *phone;    /* As in struct listed_parent. */
    struct likeness likeness;
    struct list_class *homeroom;     /* The last class that the file names for a pupil. */
    struct list_person *child;       /* The pupil in whose row this parent is listed. */
    struct list_person *same_as;     /* Another row of the same person, which is used instead. */
    const Zhurnal__V1__Person *held; /* NULL: the person is new. */
    bool is_uncertain; /* A question is open, so the preview says nothing else about the person. */
    struct job_note *news; /* The note that the person is new. */
    bool is_matched, takes_name, is_planned, is_touched, is_moved;
    uint32_t leaves_on;           /* The first leaving that is planned, or 0. */
    struct held_spans enrolments; /* The journal's enrolments, and the planned ones. */
    struct list_person *next;
};

struct list_enrolment {
    struct place place;
    struct list_class *where;
    struct list_person *person;
    bool teaches;
    bool is_hint;        /* Any other enrolment on those days overrides this one. */
    uint32_t begin, end; /* 0: the file does not say. `end` is 0 too if the year ends first. */
    size_t number;       /* The position in the file. */
};

struct list_link {
    struct place place;
    struct list_person *guardian, *pupil;
    bool is_restricted, is_trustee;
    bool is_refused;    /* The answer about a remark refuses access. Existing access is kept. */
    const char *remark; /* As in struct listed_person, unless it has been asked about. */
};

/* The kinds of keys in list_school.lookup. */
enum {
    MODEL_CLASS_BY_NAME, /* (year, name): list_class */
    MODEL_OWNER,         /* (id): the place of the person, class or group that has it */
    MODEL_ENROLMENTS,    /* (list_person): list_enrolment, by their first days */
    MODEL_LINKS,         /* (the pupil's list_person): list_link */
    MODEL_TEACHERS,      /* (list_class): list_enrolment */
    MODEL_PERSON_BY_ID,  /* (id): list_person */
    MODEL_SUBJECT,       /* (id): the row that has this subject */
    MODEL_HELD_SUBJECT,  /* (name): held_fact */
    MODEL_HELD_CLASS,    /* (year, name): held_fact */
    MODEL_DAYS,          /* (day, or 0 for all): the planned days of the calendar */
    MODEL_REPAIRED,      /* (day, event of the journal): the plan corrects it */
    MODEL_BELLS,         /* (0): all planned bells; (1, for whom and when): one of them */
    MODEL_DATED,         /* (0, planned bells): the file gives their day */
    MODEL_CLASS_BY_ID,   /* (id): the list_class of a class */
    MODEL_GROUP,         /* (id): the first page of a group */
    MODEL_HELD_GROUP,    /* (year, name): held_fact */
    MODEL_PAGE_BY_ID,    /* (the id that the file gives): list_class */
    MODEL_UNCERTAIN,     /* (id): a list_person who may be this person of the journal */
    MODEL_PAGE,          /* (owner, subject): list_class */
    MODEL_DIVISIONS,     /* (class, or class and subject): a division of divisions.h */
    MODEL_GROUP_HAS,     /* (group, class): the group has a pupil of that class */
    MODEL_COLUMN,        /* (class, a column of groups): its divisions */
    MODEL_MEMBER,        /* (pupil, division): the group that the file names */
    MODEL_ENROLLED,      /* (surname, the name of a class or 0): a pupil of members.c */
    MODEL_SAID,          /* (what a note is about): the note */
    MODEL_ASSIGNMENTS,   /* Add the kind of the assignment's event. (its two ids): held_spans */
};

enum { MODEL_SLOT_MAX = 20 };

struct list_school {
    struct list_year *years;
    struct list_class *classes, *last_class;
    struct list_person *persons, *last_person;
    struct list_enrolment **enrolments;
    size_t enrolment_count, enrolment_room;
    struct list_link **links;
    size_t link_count, link_room;
    uint32_t day;           /* The day of enrolments and moves, if an answer gives it. */
    unsigned parts_in_file; /* Bits: the parts of a likeness that some row has. */
    struct lookup lookup;
    struct lookup names; /* See match.h. */
};

/* Short forms of the functions of lookup.h, for list_school.lookup. */
#define MODEL_ADD(l, kind, a, b, thing) \
    lookup_add(l, &(l)->school->lookup, LOOKUP_KEY(kind, a, b), thing)
#define MODEL_FIRST(l, kind, a, b)    lookup_first(&(l)->school->lookup, LOOKUP_KEY(kind, a, b))
#define MODEL_ALL(l, kind, a, b)      lookup_all(&(l)->school->lookup, LOOKUP_KEY(kind, a, b))
#define MODEL_EACH(at, l, kind, a, b) LOOKUP_EACH (at, MODEL_ALL(l, kind, a, b))

/* Returns the row that represents this person, who may be in the files several times. */
static inline struct list_person *people_first(struct list_person *person)
{
    while (person->same_as != NULL) {
        person = person->same_as;
    }
    return person;
}

#endif
