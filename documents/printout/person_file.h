/* The export about one person as a file that a parent can read: one HTML page without scripts,
 * which opens on a phone and prints on A4.
 *
 *     person_file_init()  →  each answer of ExportPerson: person_file_add()  →  person_file_write()
 *
 * The node has decided what the file may hold. This module only groups and escapes it. Any thread,
 * one at a time. */
#ifndef DOCUMENTS_PRINTOUT_PERSON_FILE_H
#define DOCUMENTS_PRINTOUT_PERSON_FILE_H

#include "base/arena.h"
#include <zhurnal/v1/report.pb-c.h>

#include <stdio.h>

#define PERSON_FILE_MEDIA_TYPE "text/html; charset=utf-8"

struct person_file_line;

struct person_file {
    struct arena arena; /* It holds the memory of all fields below. */
    uint64_t index;
    const char *title, *statements, *omissions; /* As HTML. NULL until an answer has a heading. */
    struct person_file_line *lines;
    size_t count, room;
};

void person_file_init(struct person_file *file);
void person_file_deinit(struct person_file *file);

/* Copies what it needs from the answer. Returns STATUS_OK, STATUS_TOO_LARGE or STATUS_NO_MEMORY. */
int person_file_add(struct person_file *file, const Zhurnal__V1__ExportPersonResponse *answer);

/* Returns STATUS_OK, STATUS_MALFORMED if no answer had a heading, or STATUS_IO. */
int person_file_write(struct person_file *file, FILE *out);

/* Changes the request so that it asks for the next part. False: this answer is the last. */
bool person_file_ask_on(
    Zhurnal__V1__ExportPersonRequest *request, const Zhurnal__V1__ExportPersonResponse *answer);

/* Both return a static Russian label. For an item in force, the label of the state is "". */
const char *person_file_section(Zhurnal__V1__PersonSection section);
const char *person_file_state(Zhurnal__V1__PersonItemState state);

#endif
