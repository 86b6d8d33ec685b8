/* Decides what an actor may read. That follows from the journal itself: who teaches a page, who is
 * a class teacher, and who is whose guardian. Every read call checks its rights only here.
 *
 * Today's rights apply, also to a read of the past. They are a list of grants, which GetAccess
 * returns. One table in read_rights.c says what each role may read.
 *
 * An auditor reads everything. At feature level 1 anybody could grant any role, so there the
 * certificate alone decides, as it did when those entries were written.
 *
 * Threads: those of the facts' transaction. Failures are recorded in the transaction. */
#ifndef JOURNAL_MODEL_READ_RIGHTS_H
#define JOURNAL_MODEL_READ_RIGHTS_H

#include "journal/facts/facts.h"
#include <zhurnal/v1/journal.pb-c.h>

enum read_rights_thing {
    READ_RIGHTS_SCHOOL, /* Years, classes, subjects, bells: nothing about a person. */
    READ_RIGHTS_ROSTER, /* Names, classes, guardians, school orders. */
    READ_RIGHTS_STAFF,  /* Names and other roster data of the school's staff. */
    READ_RIGHTS_PAGE,   /* The journal's pages, with all their pupils. */
    READ_RIGHTS_DIARY,  /* One pupil in all subjects. */
    READ_RIGHTS_CLASS,  /* A class in all subjects. */
    READ_RIGHTS_THINGS,
};

enum read_rights_scope {
    READ_RIGHTS_NONE,
    READ_RIGHTS_ASKED, /* Only a diary that the family has asked to have printed. */
    READ_RIGHTS_OWN,   /* Only the page, class or pupil that the grant is for. */
    READ_RIGHTS_ALL,
};

enum { READ_RIGHTS_ROLES = ZHURNAL__V1__ROLE__ROLE_SYSTEM + 1 };
extern const uint8_t access_table[READ_RIGHTS_ROLES]
                                 [READ_RIGHTS_THINGS]; /* Holds enum read_rights_scope values. */

struct read_rights {
    struct facts *facts; /* The current facts, also in a read of the past. */
    uint64_t person;
    uint32_t role;         /* Only this role's grants count. 0: all roles of the person count. */
    uint32_t barred_roles; /* Bits 1 << role. Only read_rights_limit() sets any. */
    uint32_t today;
    bool reads_all;
    Zhurnal__V1__Grant **grants;
    size_t count;
};

/* actor may be NULL. The grants live in the facts' arena. */
void read_rights_init(struct read_rights *access, struct facts *facts,
    const Zhurnal__V1__Actor *actor, bool reads_all, uint32_t today);

/* For a limited certificate: the actor keeps only the grants of these roles (1 << role). If he has
 * none, he may read nothing, not even his own data. With 0 nothing changes. */
void read_rights_limit(struct read_rights *access, uint32_t roles);

/* Whether the actor may read this kind of data for the whole school. */
bool read_rights_to_all(const struct read_rights *access, enum read_rights_thing thing);
/* Whether the actor may read this kind of data for at least one page, class or person. */
bool read_rights_to_anything(const struct read_rights *access, enum read_rights_thing thing);
bool read_rights_to_school(const struct read_rights *access);
/* opened is the page's PageOpened, or NULL if there is no such page. Only an actor who may read all
 * pages learns that a page does not exist. */
bool read_rights_to_page(const struct read_rights *access, const struct fact *opened);
bool read_rights_to_class(const struct read_rights *access, uint64_t class_id);
/* Whether the actor may read READ_RIGHTS_ROSTER or READ_RIGHTS_DIARY of one person. Everybody may
 * read his own data in the roster. */
bool read_rights_to_person(
    const struct read_rights *access, enum read_rights_thing thing, uint64_t person);
/* Whether a grant covers the pupil's roster data. Rights to own or staff data do not count. */
bool read_rights_to_pupil(const struct read_rights *access, uint64_t pupil);
/* Whether the actor may read the person's birth date, excuses and documents. The office, the class
 * teacher and the family may. */
bool read_rights_to_private(const struct read_rights *access, uint64_t person);
/* The office may read a telephone, and so may its owner and today's class teacher of his child. */
bool read_rights_to_phone(const struct read_rights *access, uint64_t person);
/* Whether the actor has one of these roles (1 << role) for the whole school, or for this class. A
 * class_id of 0 means that the report is about more than one class. */
bool read_rights_to_report(const struct read_rights *access, uint32_t roles, uint64_t class_id);
/* Whether the actor reads as this pupil, or as his guardian. */
bool read_rights_as_family(const struct read_rights *access, uint64_t pupil);
/* Whether the actor reads as today's class teacher of this class. An assignment that has just ended
 * or begins soon does not count. */
bool read_rights_as_class_teacher(const struct read_rights *access, uint64_t class_id);
/* Returns the teacher whose pages and timetable the actor may read as his own. That is the actor in
 * every role, unless the certificate bars all his staff roles. Then it is an id that nobody has. */
uint64_t read_rights_own_teacher(const struct read_rights *access);
/* Whether the actor may read the messages that he has sent or received as a member of the staff. */
bool read_rights_to_work_letters(const struct read_rights *access);

#endif
