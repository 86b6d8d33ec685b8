/* Names of invented persons, in the Russian order and forms. A name is stored as indexes into
 * tables. It is never the name of a public figure. One person in a hundred has a name that breaks
 * careless programs: with a hyphen, ё, palochka or double given name, or without a patronymic. */
#ifndef TESTS_LIB_SCHOOL_SCHOOL_NAMES_H
#define TESTS_LIB_SCHOOL_SCHOOL_NAMES_H

#include "tests/lib/school/school_random.h"

#include <stddef.h>

enum { NAME_TEXT_SIZE = 96 };

enum name_edge {
    NAME_PLAIN,
    NAME_HYPHEN,
    NAME_YO,
    NAME_PALOCHKA,
    NAME_DOUBLE,
    NAME_NO_PATRONYMIC,
    NAME_EDGE_COUNT,
};

struct school_name {
    unsigned char surname;
    unsigned char given;
    unsigned char father; /* Index into the table of male given names. */
    unsigned char edge;   /* enum name_edge */
    bool female;
    bool russian;
};

struct school_name name_draw(struct random_stream *stream, enum name_edge edge);

/* Makes a name for a parent of this pupil, with the same surname. The patronymic is independent. */
struct school_name name_draw_parent(
    struct random_stream *stream, const struct school_name *child, bool mother);

/* A brother for a girl, and a sister for a boy. */
struct school_name name_draw_sibling(struct random_stream *stream, const struct school_name *child);

/* `out` has NAME_TEXT_SIZE bytes. The patronymic may be empty. */
void name_surname(const struct school_name *name, char *out);
void name_given(const struct school_name *name, char *out);
void name_patronymic(const struct school_name *name, char *out);

#endif
