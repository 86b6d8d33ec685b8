/* How a class is divided into groups, and which of them the words of a list name. Memory and
 * threads: see model/job.h. */
#ifndef DOCUMENTS_IMPORT_DIVISIONS_H
#define DOCUMENTS_IMPORT_DIVISIONS_H

#include "documents/import/steps.h"

struct study_group {
    uint64_t id;
    const char *name;
    const char *label; /* The end of its name: «группа 1», «мальчики». */
    bool is_optional;
    struct study_group *next;
};

/* A set of groups of one class. A pupil belongs to one of them. */
struct division {
    uint64_t id;
    const char *name;
    const char *words;          /* Its name, and those of its subjects. */
    struct study_group *groups; /* NULL: it is a subject in which the class is not divided. */
    uint64_t subject;           /* The id of that subject, also after it has got groups. */
    uint32_t named;             /* Private. */
    struct division *next;
};

enum { DIVISIONS_NAMED_MAX = 16 };
struct divisions {
    struct division *at[DIVISIONS_NAMED_MAX];
    size_t count;
};

/* The first division of the class. The other subjects of the school follow its divisions. */
struct division *divisions_of(struct lists *l, uint64_t class_id, uint64_t year);
/* Returns the divisions that a heading names, such as «Группа по англ. языку и информатике». There
 * are none unless each word of the heading has exactly one meaning. */
struct divisions divisions_named(struct division *first, const char *heading);
/* Whether the heading says more than «Группа». */
bool divisions_has_name(const char *heading);
/* The one group that a cell names by its number, label, subject or teacher, or NULL. The column of
 * one subject names no group of another. */
const struct study_group *divisions_find_group(
    struct lists *l, const struct division *division, const char *heading, const char *text);
/* The number of «2», «II», «2 гр.» and «вторая», or 0. */
unsigned divisions_number(const char *text);
void divisions_add_group(struct lists *l, struct division *division, struct study_group group);

#endif
