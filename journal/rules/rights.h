/* Write permissions: who may record what, according to the facts of the journal. */
#ifndef JOURNAL_RULES_RIGHTS_H
#define JOURNAL_RULES_RIGHTS_H

#include "journal/rules/validator.h"

/* Whether the entry names a person and a role where a front end sends it, and nobody where founder,
 * operator or a node does. Otherwise it is refused. */
bool rights_check_actor(struct validation *j);

/* Whether the actor may record events of this kind at all. The role in the request must be allowed
 * for the kind, and the person must have that role today according to the journal. Otherwise the
 * entry is refused. */
bool rights_check_role(struct validation *j);
/* With two-factor sign-in on, only the head may record, correct or void some events. Call it when
 * j->replaced is set. */
bool rights_check_protection(struct validation *j);

/* Refuses the entry and returns false if a class teacher acts for a pupil of another class. */
bool rights_to_pupil(struct validation *j, uint64_t pupil);

/* Returns when it was first recorded that the right, the page or the enrolment applies to that day.
 * Its corrections do not move that time. */
int64_t rights_since_ms(struct validation *j, const struct fact *fact, uint32_t day);

/* The lesson for which the right to write is checked. */
struct rights_place {
    uint64_t page;
    uint32_t day;
    uint8_t slot; /* 0: the event is not about a single lesson. */
};
struct rights_grant {
    int64_t since_ms; /* When the right of that day was recorded; 0: there was none. */
    bool until_limit; /* The right ends when the event's time limit has passed. */
};
/* Refuses the entry and returns false if the actor does not teach the page now, and did not teach
 * it or substitute on that day. */
bool rights_to_lesson(
    struct validation *j, const struct rights_place *place, struct rights_grant *grant);

#endif
