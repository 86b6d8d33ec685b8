/* What match.c shares with families.c, which finds the parents. Memory and threads: see
 * model/job.h. */
#ifndef DOCUMENTS_IMPORT_MATCH_H
#define DOCUMENTS_IMPORT_MATCH_H

#include "documents/import/steps.h"

/* At most COMPARED_MAX people of one key are compared, so thousands of namesakes are not slow. */
enum { COMPARED_MAX = 64, CANDIDATES_MAX = 3 };

/* The kinds of keys in list_school.names. */
enum {
    BY_NAME,        /* (name): known */
    BY_NAME_BORN,   /* (name, date of birth): known */
    BY_PART_BORN,   /* (surname or given name, date of birth): known */
    BY_ID,          /* (id): known; the first one has the current name */
    BY_CLASS,       /* (class): known */
    ROWS_BY_NAME,   /* (name, date of birth or class): list_person */
    ROWS_BY_ID,     /* (id in the file): list_person */
    ADULTS_BY_NAME, /* (name): the list_person of a new adult */
    FAMILY_OF,      /* (the child's list_person, or 0 and the child's id): a family of families.c */
    FAMILIES,       /* (a parent's name): a family */
    PHONES,         /* (telephone): a family, once for each child */
    QUESTIONS,      /* (a text that may be no name): its question */
};

/* A name under which the journal knows or knew a person. */
struct known {
    uint64_t id; /* The id that has the person's records. */
    struct likeness likeness;
    bool is_former;
};

struct candidates {
    const struct known *at[CANDIDATES_MAX];
    size_t count;
};

#define FOR_EACH(at, l, kind, a, b)                                                           \
    for (struct match_walk at = {lookup_all(&(l)->school->names, LOOKUP_KEY(kind, a, b)), 0}; \
         (at).item != NULL && (at).count < COMPARED_MAX;                                      \
         (at).item = (at).item->next, (at).count++)
struct match_walk {
    const struct lookup_item *item;
    unsigned count;
};

/* ---- match.c ---- */

void match_add_candidate(struct candidates *found, const struct known *known);
/* Returns the first row that is matched with this person of the journal, or NULL. */
struct list_person *match_claimant(const struct lists *l, uint64_t id);
void match_claim(struct lists *l, struct list_person *person, uint64_t id, bool takes_name);
/* Adds a question whether the person is one of the candidates, with a choice for each. */
struct job_note *match_offer(
    struct lists *l, const struct list_person *person, const struct candidates *found);
/* Adds the choice "another person", and asks under the note's key, or else the person's. Matches
 * the person with the chosen candidate, and returns the answer. */
const char *match_ask(struct lists *l, struct job_note *note, struct list_person *person,
    const struct candidates *found, const char *otherwise);
/* Calls match_offer() and match_ask(). The answer `namesakes` may replace `otherwise`. */
void match_ask_who(struct lists *l, struct list_person *person, const struct candidates *found,
    const char *otherwise);
bool match_joins_namesakes(struct lists *l);

/* ---- families.c ---- */

/* Whether this person can be identified only through a child. */
bool families_is_parent(const struct list_person *person);
/* Whether the parent would gain nothing if her child were this pupil of the journal. */
bool families_gains_nothing(struct lists *l, const struct list_person *parent, uint64_t pupil);
/* Matches the parents. Call it after all other people are matched. */
void families_match(struct lists *l);

#endif
