/* Pages that are signed off are locked for the days of that period, until a deputy or the head
 * unlocks them. */
#ifndef JOURNAL_RULES_LOCKS_H
#define JOURNAL_RULES_LOCKS_H

#include "journal/rules/validator.h"

enum lock {
    LOCK_NONE,
    LOCK_OPENED, /* Signed off, but unlocked for now. Events get the timeliness AFTER_SIGNOFF. */
    LOCK_SHUT,
};

/* Returns the PeriodDefined of this period, or NULL if there is none. */
const struct fact *locks_find_period(struct facts *facts, uint64_t period);

/* Whether the period has lessons. The periods for exams and for overall marks have none. */
bool locks_has_lessons(const struct fact *period);

/* The event that closed the year. NULL: it is open. */
const struct fact *locks_find_closing(struct facts *facts, uint64_t year);

/* The page's last PageSignedOff for the period, or else the YearClosed. NULL: there is neither. */
const struct fact *locks_find_signing(
    struct facts *facts, const struct fact *page, uint64_t period);

/* Returns how the page is locked for the lessons of that day. */
enum lock locks_of_day(struct validation *j, uint64_t page, uint32_t day);
/* Whether that day is signed off or in a closed year, also if it is unlocked for now. */
bool locks_is_day_signed(struct facts *facts, uint64_t page, uint32_t day);
/* Whether an unlock of a period with lessons on that day is in force, signed off or not. */
bool locks_is_unlocked(struct validation *j, uint64_t page, uint32_t day);
/* Returns how the page is locked for the final marks of the period. */
enum lock locks_of_period(struct validation *j, uint64_t page, uint64_t period);
/* Checks a mark of a whole period, wherever it is recorded, or its correction or void. From feature
 * level 12 on, it refuses one that would change the pupil's result on a locked page. */
bool locks_check_result(
    struct validation *j, uint64_t pupil, uint64_t subject, const struct fact *period);
/* Whether the pupil's result is on a signed page. It ignores unlocks and the feature level. */
bool locks_is_result_signed(
    struct facts *facts, uint64_t pupil, uint64_t subject, const struct fact *period);

#endif
