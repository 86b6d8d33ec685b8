/* Prints the field "texts" of an import's preview (documents/import/README.md) for a terminal. */
#ifndef CLI_SCHOOL_IMPORT_TEXTS_H
#define CLI_SCHOOL_IMPORT_TEXTS_H

#include <jansson.h>

/* Prints each text of a timetable with its parts to standard output. Other imports have none. */
void import_show_texts(const json_t *preview);

#endif
