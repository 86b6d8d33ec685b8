/* How the texts of lessons are split into subject, teacher, room and group. A person can correct
 * that, once for all cells with one text. Memory and threads: see job.h. */
#ifndef DOCUMENTS_IMPORT_MODEL_SPLITS_H
#define DOCUMENTS_IMPORT_MODEL_SPLITS_H

#include "documents/import/model/shown.h"

struct split {
    const char *key, *text;
    const char *parts; /* As timetable_cell_split() writes them: the answer, or else the guess. */
    const char *subject, *room; /* The first of each that the guess has found, or NULL. */
    bool is_of_value;           /* No heading or gesture says which part it is. */
    bool
        has_guessed_groups; /* It gives several subjects, but nothing in it shows several groups. */
    bool is_answered;
};

/* Notes the text in l->last_table, and returns how a person has split it, or NULL. */
const char *splits_answer(struct lists *l, const struct text_question *question);

/* Call it when all tables are read. It asks about each text that is split unlike most others in its
 * place: a subject where they have teachers, or a room where they have none. It also asks about
 * guessed groups. The guess is the proposed answer. Words in brackets that stay in a subject get a
 * warning. */
void splits_ask_about_odd(struct lists *l);

#endif
