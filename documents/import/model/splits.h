/* Tracks how the texts of lessons are split into subject, teacher, room and group. The user can
 * correct a split once for all cells with the same text. Memory and threads: see job.h. */
#ifndef DOCUMENTS_IMPORT_MODEL_SPLITS_H
#define DOCUMENTS_IMPORT_MODEL_SPLITS_H

#include "documents/import/model/shown.h"

struct split {
    const char *key, *text;
    const char *parts; /* The answer, or else the guess, in the form of timetable_cell_split(). */
    bool is_answered, is_plain;
    json_t *listed; /* Its JSON in the preview. splits_describe() sets it, and `count`. */
    json_int_t count;
};

/* Adds the text to l->last_table, and returns how the user has split it, or NULL. */
const char *splits_answer(struct lists *l, const struct text_question *question);

/* Adds the member "texts" to l->json. Call it once, after shown_describe(). */
void splits_describe(struct lists *l);

#endif
