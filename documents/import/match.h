/* What match.c shares with families.c, which finds the parents. Memory and threads: see
 * model/job.h. */
#ifndef DOCUMENTS_IMPORT_MATCH_H
#define DOCUMENTS_IMPORT_MATCH_H

#include "documents/import/steps.h"

/* At most COMPARED_MAX people of one key are compared, so thousands of namesakes are not slow. */
enum { COMPARED_MAX = 64, CANDIDATES_MAX = 3 };

/* The kinds of keys in the hash table list_school.names. */
enum {
    BY_NAME,        /* Finds people of the journal (struct known) by name. */
    BY_NAME_BORN,   /* Finds people of the journal by name and date of birth. */
    BY_PART_BORN,   /* Finds people of the journal by surname or given name, and date of birth. */
    BY_ID,          /* Finds all names of a person of the journal by id, the current name first. */
    BY_CLASS,       /* Finds people of the journal by their class. */
    ROWS_BY_NAME,   /* Finds rows of the files by name, and date of birth or else class. */
    ROWS_BY_ID,     /* Finds rows of the files (list_person) by the id that the file gives. */
    ADULTS_BY_NAME, /* Finds the rows of adults who are new to the journal, by name. */
    FAMILY_OF, /* Finds a family by the child's row, or by 0 and the child's id in the journal. */
    FAMILIES,  /* Finds families by the name of a parent. */
    PHONES,    /* Finds families by telephone. Each child has its own struct family. */
    QUESTIONS, /* Finds the question whether a text is a name, by that text. */
};

/* A name under which the journal knows or knew a person. */
struct known {
    uint64_t id; /* The person's id. After a merge, the one that was kept. */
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
/* Asks which candidate is the person. The answer `namesakes` may replace the default. */
void match_ask_who(struct lists *l, struct list_person *person, const struct candidates *found,
    const char *otherwise);
bool match_joins_namesakes(struct lists *l);

/* ---- families.c ---- */

/* Whether this person can be identified only through a child. */
bool families_is_parent(const struct list_person *person);
/* Whether the parent would gain no access to a diary if her child were this known pupil. */
bool families_gains_nothing(struct lists *l, const struct list_person *parent, uint64_t pupil);
/* Matches the parents. Call it after all other people are matched. */
void families_match(struct lists *l);

#endif
