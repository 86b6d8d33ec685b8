#include "tests/lib/seeded/lines.h"

#include "tests/lib/test.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LINE_SIZE = 400, PRINTED_MAX = 6 };

void seeded_add_line(struct seeded_lines *lines, const char *whose, const char *format, ...)
{
    char line[LINE_SIZE];
    const size_t used = (size_t)snprintf(line, sizeof line, "%s", whose);
    va_list arguments;
    va_start(arguments, format);
    assert_true(
        (size_t)vsnprintf(line + used, sizeof line - used, format, arguments) < sizeof line - used);
    va_end(arguments);
    if (lines->count == lines->capacity) {
        lines->capacity = 2 * lines->capacity + 64;
        char **larger = realloc(lines->at, lines->capacity * sizeof *lines->at);
        assert_non_null(larger);
        lines->at = larger;
    }
    lines->at[lines->count] = strdup(line);
    assert_non_null(lines->at[lines->count++]);
}

void seeded_set_whose(struct seeded_comparison *c, const char *who, unsigned number)
{
    snprintf(c->whose, sizeof c->whose, "%s %u: ", who, number);
}

static int by_text(const void *left, const void *right)
{
    return strcmp(*(char *const *)left, *(char *const *)right);
}

static void sort(struct seeded_lines *lines)
{
    if (lines->count > 1) {
        qsort(lines->at, lines->count, sizeof *lines->at, by_text);
    }
}

static void release(struct seeded_lines *lines)
{
    for (size_t i = 0; i < lines->count; i++) {
        free(lines->at[i]);
    }
    free(lines->at);
    *lines = (struct seeded_lines){0};
}

bool seeded_agree(struct seeded_comparison *c)
{
    unsigned differences = 0;
    sort(&c->expected);
    sort(&c->shown);
    for (size_t e = 0, s = 0; e < c->expected.count || s < c->shown.count;) {
        const int order = e == c->expected.count ? 1
            : s == c->shown.count                ? -1
                                                 : strcmp(c->expected.at[e], c->shown.at[s]);
        if (order != 0 && differences++ < PRINTED_MAX) {
            print_message("  %s %s\n", order < 0 ? "expected" : "shown   ",
                order < 0 ? c->expected.at[e] : c->shown.at[s]);
        }
        e += order <= 0;
        s += order >= 0;
    }
    release(&c->expected);
    release(&c->shown);
    return differences == 0;
}
