/* What the model expects and what the product shows, as lines of text in any order. */
#ifndef TESTS_LIB_SEEDED_LINES_H
#define TESTS_LIB_SEEDED_LINES_H

#include <stdbool.h>
#include <stddef.h>

struct seeded_lines {
    char **at;
    size_t count, capacity;
};

/* Begin with {0}. */
struct seeded_comparison {
    struct seeded_lines expected, shown;
    char whose[40]; /* It stands before each line that is added. */
};

#define SEEDED_EXPECT(c, ...) seeded_add_line(&(c)->expected, (c)->whose, __VA_ARGS__)
#define SEEDED_SHOWN(c, ...)  seeded_add_line(&(c)->shown, (c)->whose, __VA_ARGS__)
__attribute__((format(printf, 3, 4))) void seeded_add_line(
    struct seeded_lines *lines, const char *whose, const char *format, ...);
void seeded_set_whose(struct seeded_comparison *c, const char *who, unsigned number);

/* Prints the first lines that only one side has, and frees all. */
bool seeded_agree(struct seeded_comparison *c);

#endif
