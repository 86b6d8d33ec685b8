/* Who was what on which day: assignments, roles, classes and groups, as the facts of persons,
 * classes and pages say it.
 *
 * Days are those of the school's calendar (20261123). "On a day" means what is known about that day
 * now, whenever it was recorded; or, with facts->as_of, what was known then. Threads: those of the
 * facts' transaction. */
#ifndef JOURNAL_FACTS_PEOPLE_H
#define JOURNAL_FACTS_PEOPLE_H

#include "journal/facts/facts.h"

/* Returns the assignment by which the person teaches the page on that day, or NULL. */
const struct fact *people_teaching(
    struct facts *facts, uint64_t person, uint64_t page, uint32_t day);
/* Returns the assignment by which the person is the class teacher on that day, or NULL. */
const struct fact *people_class_teacher(
    struct facts *facts, uint64_t person, uint64_t class_id, uint32_t day);
/* Whether a later fact of the row is a TeachingEnded or ClassTeacherEnded of this assignment. */
bool people_ends_assignment(
    const struct facts *facts, const struct fact *fact, const struct fact *assigned);
/* The last day of an assignment: its own, or that of a later TeachingEnded or ClassTeacherEnded, or
 * of a dismissal, which may be before the first day. 0: open. list is the row that has the
 * assignment. */
uint32_t people_assignment_end(
    struct facts *facts, struct fact_list list, const struct fact *assigned);
/* Whether the person is recorded as away on all these days. to_day 0: the days have no end. */
bool people_away(struct facts *facts, uint64_t person, uint32_t from_day, uint32_t to_day);
/* The substitution that lets the person write to the page's lesson of that day and bell. */
const struct fact *people_substitution(
    struct facts *facts, uint64_t person, uint64_t page, uint32_t day, uint8_t slot);

/* The grant of HEAD, DEPUTY, SECRETARY or TECH; NULL: the person does not have the role on that
 * day. */
const struct fact *people_role(struct facts *facts, uint64_t person, uint32_t role, uint32_t day);
enum people_rank { RANK_OF_OTHERS, RANK_OF_OFFICE, RANK_OF_HEAD };
/* The rank that a RoleGranted or an ActingHeadAppointed gives. */
enum people_rank people_rank_of_grant(const struct fact *grant);
/* Returns the highest rank that the person has on that day, or is to get later. An acting head has
 * only RANK_OF_OFFICE. */
enum people_rank people_rank_from(struct facts *facts, uint64_t person, uint32_t day);
/* Like people_rank_from(), but RANK_OF_HEAD is only for the founder's head or acting head. */
enum people_rank people_rank_to_dismiss(struct facts *facts, uint64_t person, uint32_t day);
/* Whether a later RoleRevoked of the same person ends this grant. It does not end the grants that
 * begin after its last day. */
bool people_revokes(const struct fact *revoked, const struct fact *granted);

/* Whether an assignment with these days gives rights today. to_day 0: it has no end. */
bool people_assignment_is_near(uint32_t from_day, uint32_t to_day, uint32_t today);
/* Whether the person has an office role today, or an assignment or substitution within 14 days. */
bool people_is_at_work(struct facts *facts, uint64_t person, uint32_t today);

/* Returns the PupilLeft that cancels this planned move, such as one into next year's class, because
 * the pupil left before its day. Otherwise NULL. `list` is the pupil's row, which has the move. */
const struct fact *people_forestalling(
    const struct facts *facts, struct fact_list list, const struct fact *move);
static inline bool people_is_forestalled(
    const struct facts *facts, struct fact_list list, const struct fact *move)
{
    return people_forestalling(facts, list, move) != NULL;
}
/* The enrolment or move by which the pupil is in a class on that day; NULL: in none. The class is
 * move.to. */
const struct fact *people_enrolment(struct facts *facts, uint64_t pupil, uint32_t day);
/* Does what people_enrolment() does, in the pupil's row that the caller already has. */
const struct fact *people_enrolment_in(
    const struct facts *facts, struct fact_list list, uint32_t day);
/* Takes a fact of a pupil's row. Returns the class or group whose pages may have marks of the pupil
 * because of this fact, or 0. */
uint64_t people_entered(const struct fact *fact);
/* Returns the GroupJoined by which the pupil is in the group on that day, or NULL. */
const struct fact *people_in_group(
    struct facts *facts, uint64_t group, uint64_t pupil, uint32_t day);
/* Whether the group belongs to this class on this day: all its pupils have come from the class. */
bool people_group_is_of_class(struct facts *facts, uint64_t group, uint64_t class_id, uint32_t day);
/* Returns the last day of an IndividualPlanSet, or 0 if it is open. A plan without an end is for
 * its school year, and ends at the next year's first day minus 1, which may be no real date. */
uint32_t people_plan_end(struct facts *facts, const struct fact *plan);
/* Whether the pupil has an individual plan in the subject on one of the days. On such a day he has
 * a page of his own, and is on no other. */
bool people_has_own_plan(
    struct facts *facts, uint64_t pupil, uint64_t subject, uint32_t from_day, uint32_t to_day);
/* Whether the page is a pupil's own, and the person held it when an individual plan in its subject
 * ended. Nobody takes such a page over, so it stays that teacher's for the school year. */
bool people_keeps_page(struct facts *facts, uint64_t person, uint64_t page, uint32_t today);
/* What brought the pupil onto the page: an enrolment, a joining of its group, or the page itself
 * where it is the pupil's own. NULL: the pupil is not on the page on that day. */
const struct fact *people_on_page(
    struct facts *facts, const struct fact *page, uint64_t pupil, uint32_t day);

/* Whether the person teaches a page on which the pupil is on that day. */
bool people_teaches_pupil(struct facts *facts, uint64_t person, uint64_t pupil, uint32_t day);

/* ---- dismissals.c ---- */

/* What a StaffDismissed does to a person's assignments. Here an assignment is any fact that makes
 * somebody a member of the staff: a page, a class, a role of the office, or a substitution.
 *
 * A dismissal ends all assignments that were recorded before it, and those that begin before the
 * person is hired again. Only a head's role that the founder has given stays. No fact of an
 * assignment changes, so voiding the dismissal restores them all. */

/* Returns the person whose assignment the fact is, or 0 if it is not an assignment. */
uint64_t dismissals_holder(const struct fact *fact);
/* The person's next dismissal in force, oldest first; begin with NULL. NULL: there is no more. */
const struct fact *dismissals_next(struct facts *facts, uint64_t person, const struct fact *after);
/* Whether the person has left before this day, and is not back yet. */
bool dismissals_is_gone(struct facts *facts, uint64_t person, uint32_t day);

/* Returns the assignment's last day: to_day, or an earlier day if a dismissal ends it. 0 means no
 * end. The result may be before the assignment's first day: then the assignment never begins. */
uint32_t dismissals_cut(struct facts *facts, const struct fact *assignment, uint32_t to_day);
/* False: because of a dismissal the assignment gives no right on this day, even to past lessons. */
bool dismissals_allow(struct facts *facts, const struct fact *assignment, uint32_t day);

#endif
