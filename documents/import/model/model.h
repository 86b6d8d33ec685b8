/* What the files say of a school, whether they are tables of a roster or plain lists.
 * Memory and threads: see job.h. */
#ifndef DOCUMENTS_IMPORT_MODEL_MODEL_H
#define DOCUMENTS_IMPORT_MODEL_MODEL_H

#include "documents/import/model/likeness.h"
#include "documents/import/model/plan.h"
#include "documents/import/model/roster.h"
#include "documents/tables/person_name.h"

/* A school year. In a roster, the year's row of academicSessions points to it by `thing`. So do the
 * rows of its periods, although they have ids of their own. */
struct list_year {
    uint64_t id;
    uint32_t first_day, last_day;
    unsigned week_days;
    uint32_t grades_with_periods; /* Bits: 1 << grade. */
    struct place place;
    bool is_missing; /* The journal lacks the year, and this user may not record it. */
    struct list_year *next;
};

/* A class, or a page of the journal. In a roster, its row of `classes` points to it. */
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

/* A person of the files. In a roster, the person's row of `users` points to it. */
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
    /* The file's text if it does not look like a name, and the telephone. Each may be NULL. */
    const char *uncertainty, *phone;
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
    bool is_hint;        /* Only a fallback: any other enrolment on the same days overrides it. */
    uint32_t begin, end; /* 0: the file does not say. `end` is 0 too if the year ends first. */
    size_t number;       /* The position in the file. */
};

struct list_link {
    struct place place;
    struct list_person *guardian, *pupil;
    bool is_restricted, is_trustee;
    bool is_refused;    /* The user has refused this parent access. Existing access is kept. */
    const char *remark; /* Text that may say who must not read the diary. NULL once asked about. */
};

/* The kinds of keys in the hash table list_school.lookup. */
enum {
    MODEL_CLASS_BY_NAME, /* Finds a list_class by its year and name. */
    MODEL_OWNER,         /* Finds where the file defines the person, class or group with an id. */
    MODEL_ENROLMENTS,    /* Finds the list_enrolments of a list_person, sorted by first day. */
    MODEL_LINKS,         /* Finds the links to guardians (list_link) of a pupil's list_person. */
    MODEL_TEACHERS,      /* Finds the teachers' list_enrolments of a list_class. */
    MODEL_PERSON_BY_ID,  /* Finds a list_person by id. */
    MODEL_SUBJECT,       /* Finds the file's row of a subject, by the subject's id. */
    MODEL_HELD_SUBJECT,  /* Finds the journal's fact of a subject, by name. */
    MODEL_HELD_CLASS,    /* Finds the journal's fact of a class, by year and name. */
    MODEL_DAYS,          /* Finds the planned calendar events of a day. Key 0 lists all. */
    MODEL_REPAIRED, /* Tells, by day and event, that the plan corrects an event of the journal. */
    MODEL_BELLS,    /* Key 0 lists all planned bell schedules. Key 1 and a hash find one of them. */
    MODEL_DATED,    /* Tells that the file gives the first day of a planned bell schedule. */
    MODEL_CLASS_BY_ID, /* Finds the list_class of a class, not of a page, by id. */
    MODEL_GROUP,       /* Finds a group's first page in the files, by the group's id. */
    MODEL_HELD_GROUP,  /* Finds the journal's fact of a group, by year and name. */
    MODEL_PAGE_BY_ID,  /* Finds the list_class of a page, by the id that the file gives. */
    MODEL_UNCERTAIN,   /* Finds a list_person who may be the journal's person with this id. */
    MODEL_PAGE,        /* Finds the list_class of a page, by its owner and subject. */
    MODEL_DIVISIONS,   /* Finds a class's sets of groups (struct division): all, or by subject. */
    MODEL_GROUP_HAS,   /* Tells, by group and class, that the group has a pupil of that class. */
    MODEL_COLUMN,   /* Finds the divisions into groups that a column means, by class and column. */
    MODEL_MEMBER,   /* Finds the group that the file names, by pupil and division. */
    MODEL_ENROLLED, /* Finds the journal's pupils by surname, and class name or 0 (members.c). */
    MODEL_SAID,     /* Finds a note by what it is about, so that it is added only once. */
    MODEL_ASSIGNMENTS, /* Plus an event's kind: finds an assignment's periods by its two ids. */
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
    uint32_t day; /* The day of enrolments and moves, if the user has given one; else 0. */
    unsigned parts_in_file; /* Bits, 1 << LIKE_*: the parts of name and birth that any row has. */
    struct lookup lookup;
    struct lookup names; /* People by name, id and so on. match.h has the kinds of keys. */
};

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
