/* How much two people are alike, by name and date of birth. Memory and threads: see job.h. */
#ifndef DOCUMENTS_IMPORT_MODEL_LIKENESS_H
#define DOCUMENTS_IMPORT_MODEL_LIKENESS_H

#include "documents/import/model/job.h"

enum { LIKE_SURNAME, LIKE_GIVEN, LIKE_PATRONYMIC, LIKE_NAMES, LIKE_BORN = LIKE_NAMES, LIKE_PARTS };

struct likeness {
    const char *names[LIKE_NAMES]; /* Normalised by fold_name(). */
    const char *loose[LIKE_NAMES]; /* Normalised further by fold_loosely(), for similar names. */
    uint64_t keys[LIKE_NAMES];     /* The hashes of `loose`, for use in lookup keys. */
    uint32_t born;                 /* 0: not known. */
};

/* How much one part differs, in the order of growing difference. */
enum like {
    LIKE_SAME,
    LIKE_UNKNOWN, /* One of the two people lacks this part. */
    LIKE_NEAR,    /* A typo, or an initial. */
    LIKE_OTHER,
};

struct likeness likeness_of(struct lists *l, struct person_name name, uint32_t born);
struct likeness likeness_of_held(struct lists *l, const Zhurnal__V1__Person *person);
enum like likeness_part(const struct likeness *a, const struct likeness *b, unsigned part);
/* Whether surnames and given names are the same, and the patronymics too if both have one. */
bool likeness_same_name(const struct likeness *a, const struct likeness *b);
/* Whether the names may be those of one person: with a typo, or after a change of the surname. */
bool likeness_near_name(const struct likeness *a, const struct likeness *b);
/* A stricter test, for use without a date of birth: typos and initials, or only another surname. */
bool likeness_close_name(const struct likeness *a, const struct likeness *b);
/* Returns a lookup key made of the surname and the given name. */
uint64_t likeness_key(const struct likeness *a);

#endif
