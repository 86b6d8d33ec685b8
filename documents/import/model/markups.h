/* The markup among the answers of an import: the user's markup edits, and the saved markup that the
 * user has chosen. documents/tables/markup/README.md describes their keys. Memory and threads: see
 * documents/tables/notes.h. */
#ifndef DOCUMENTS_IMPORT_MODEL_MARKUPS_H
#define DOCUMENTS_IMPORT_MODEL_MARKUPS_H

#include "documents/tables/markup/markup_edits.h"

#include <jansson.h>

/* A zeroed struct may be passed to markups_deinit(). */
struct markups {
    json_t *answers;  /* The user's answers, which override those of the chosen markup. */
    json_t *saved;    /* The markups of the answer "markups", and the built-in ones. */
    size_t own_count; /* How many of `saved` are the user's. They come first. */
    json_t *chosen;   /* The answers of the chosen saved markup, or NULL. */
    struct markup_edits edits;
};

/* `answers` may be NULL. Invalid answers are noted as errors. Returns false without memory. */
bool markups_take(struct markups *markups, const json_t *answers, const struct workbook *book,
    struct notes *notes);
void markups_deinit(struct markups *markups);

/* Returns the preview's "markup": each sheet's roles as ranges, the saved markups that fit, and the
 * cells of the sheet that the answer "view" names. It is a new object, or NULL without memory. */
json_t *markups_describe(
    const struct markups *markups, const struct workbook *book, struct notes *notes);

#endif
