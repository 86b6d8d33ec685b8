/* How the texts of lessons are split into subject, teacher, room and group. A person can correct
 * that, once for all cells with one text. Memory and threads: see job.h. */
#ifndef DOCUMENTS_IMPORT_MODEL_SPLITS_H
#define DOCUMENTS_IMPORT_MODEL_SPLITS_H

#include "documents/import/model/shown.h"

struct split {
    const char *key, *text;
    const char *parts; /* As timetable_cell_split() writes them: the answer, or else the guess. */
    bool is_answered, is_plain;
    json_t *listed; /* splits_describe() sets these two. */
    json_int_t count;
};

/* Notes the text in l->last_table, and returns how a person has split it, or NULL. */
const char *splits_answer(struct lists *l, const struct text_question *question);

/* Adds the member "texts" to l->json. Call it once, after shown_describe(). */
void splits_describe(struct lists *l);

#endif
