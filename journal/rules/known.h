/* All that an event refers to must exist in the journal. Each function returns the fact in force,
 * or refuses the entry with the rule that names what is missing, and returns NULL. */
#ifndef JOURNAL_RULES_KNOWN_H
#define JOURNAL_RULES_KNOWN_H

#include "journal/rules/validator.h"

const struct fact *known_person(struct validation *j, uint64_t person);
/* The person must be in a class, or have been in one. */
const struct fact *known_pupil(struct validation *j, uint64_t pupil);
const struct fact *known_year(struct validation *j, uint64_t year);
const struct fact *known_period(struct validation *j, uint64_t period);
/* The class must not be closed yet on that day. */
const struct fact *known_class(struct validation *j, uint64_t class_id, uint32_t day);
const struct fact *known_group(struct validation *j, uint64_t group);
const struct fact *known_subject(struct validation *j, uint64_t subject);
const struct fact *known_page(struct validation *j, uint64_t page);

/* Refuses the entry and returns false if a person, a class or a group already has this id. */
bool known_as_free(struct validation *j, uint64_t id);
/* Whether a class or a group has this id. This function never refuses the entry. */
bool known_as_class_or_group(struct validation *j, uint64_t id);

/* Refuses the entry and returns false if Event.day is missing. */
bool known_day(struct validation *j);
/* Refuses the entry and returns false if the last day is before the first. to_day 0 is open. */
bool known_days(struct validation *j, uint32_t from_day, uint32_t to_day);

/* Refuses the entry and returns false if a new assignment has days on which the person is
 * dismissed. It may still begin before the person has left, and then ends with the dismissal. */
bool known_as_employed(struct validation *j, uint64_t person, uint32_t from_day, uint32_t to_day);

/* `holder` is a fact with the same key, or NULL. Refuses the entry and returns false if there is a
 * holder, and this event does not correct it. */
bool known_unheld(struct validation *j, const struct fact *holder);
/* Refuses the entry and returns false if there is no fact that this event could end. A correction
 * of an end needs none. `about` is the id that the refusal names. */
bool known_to_end(struct validation *j, const struct fact *fact, uint64_t about);

enum {
    KNOWN_GRADE_MAX = 12, /* Evening schools have a twelfth grade. */
    KNOWN_SHIFTS = 3,
    KNOWN_LABEL_MAX = 80, /* The most bytes in the room of one day, or in the name of bells. */
};

/* Refuses the entry with RULE_VALUE_MISSING unless is_valid is true, and returns is_valid. */
static inline bool known_value(struct validation *j, bool is_valid)
{
    return is_valid || validator_refuse(j, RULE_VALUE_MISSING);
}

static inline bool known_is_text(const char *text)
{
    return text != NULL && text[0] != '\0';
}

#endif
