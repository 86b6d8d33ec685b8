/* Finds how a class is divided into groups, and which group a text in a list refers to. Memory and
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
    const char *words;          /* The names of the division and of its subjects. */
    struct study_group *groups; /* NULL: this struct stands for a subject without groups. */
    uint64_t subject; /* That subject's id, or else 0. It is kept if groups are added later. */
    uint32_t named; /* Private to divisions.c: a bit for each word of a heading found in `words`. */
    struct division *next;
};

enum { DIVISIONS_NAMED_MAX = 16 };
struct divisions {
    struct division *at[DIVISIONS_NAMED_MAX];
    size_t count;
};

/* Returns a list: the class's divisions, and then the other subjects of the school. */
struct division *divisions_of(struct lists *l, uint64_t class_id, uint64_t year);
/* Returns the divisions that a heading names, such as «Группа по англ. языку и информатике». There
 * are none unless each word of the heading has exactly one meaning. */
struct divisions divisions_named(struct division *first, const char *heading);
/* Whether the heading says more than «Группа». */
bool divisions_has_name(const char *heading);
/* Returns the one group that a cell names by its number, label, subject or teacher, or NULL. A cell
 * in the column of one subject never refers to a group of another subject. */
const struct study_group *divisions_find_group(
    struct lists *l, const struct division *division, const char *heading, const char *text);
/* Parses a group's number, such as «2», «II», «2 гр.» or «вторая». Returns 0 for other texts. */
unsigned divisions_number(const char *text);
void divisions_add_group(struct lists *l, struct division *division, struct study_group group);

#endif
