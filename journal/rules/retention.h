/* How long the school keeps texts about persons. The terms are defined only here: the report
 * `retention` and the export about a person both ask here. No verdict depends on them, and nothing
 * is erased by itself. docs/personal-data.md says where each term comes from.
 *
 * Pure; any thread. */
#ifndef JOURNAL_RULES_RETENTION_H
#define JOURNAL_RULES_RETENTION_H

#include <stdint.h>

enum retention_term {
    /* The next retention periods are counted from the person's last day in the school. */
    RETENTION_NAME,          /* The name of a pupil or a staff member. Final marks need it. */
    RETENTION_GUARDIAN_NAME, /* Only messages and signatures in diaries need this name. */
    RETENTION_CONTACT,
    /* The next terms run from the day on which the text was recorded. */
    RETENTION_UNUSED_NAME, /* The person never had a class, a role or a child in the school. */
    RETENTION_NOTE,
    RETENTION_TERMS,
};

/* Finds a term by its name without the prefix, such as "NOTE". RETENTION_TERMS: there is none. */
enum retention_term retention_find(const char *name);

/* Returns the first day after a retention period that begins on `day`. 0: `day` is no date. */
uint32_t retention_due_day(enum retention_term term, uint32_t day);

/* The term in Russian: «5 лет после учебного года, в котором текст записан». Returns out. */
enum { RETENTION_WORDS_SIZE = 200 };
const char *retention_words(enum retention_term term, char out[RETENTION_WORDS_SIZE]);

#endif
