/* The input and the output of an import, for the caller of lists.h. */
#ifndef DOCUMENTS_IMPORT_MODEL_LISTS_TYPES_H
#define DOCUMENTS_IMPORT_MODEL_LISTS_TYPES_H

#include "base/bytes.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <jansson.h>

#include <stdbool.h>

/* All pointers are borrowed until lists_free(). */
struct lists_options {
    uint64_t school; /* 0: use the school's number from the file. */
    /* The user who reads and records. What this role may not record is named in the preview, and
     * left out. Person 0 is the command line, which records as the head and as the secretary. */
    uint64_t person;
    Zhurnal__V1__Role role;
    bool founds;     /* Only the school and its head are planned, and the journal is not read. */
    bool is_russian; /* The language of all sentences. */
    bool is_large;   /* Use the limits for an export of a whole school (docs/limits.md). */
    bool takes_back; /* For an undo: also read which persons have records in the journal. */
    int64_t now_ms;
    const json_t *answers; /* An object of strings, or NULL. */
};

/* A file, or pasted text. The name is shown, and tells which table of a roster a CSV file is. */
struct lists_file {
    const char *name;
    struct bytes content; /* If it is one of several files, .data may be NULL: it is not read. */
};

/* The school and head that lists_compare() has found in the files, if options.founds is set. */
struct lists_founding {
    const char *name; /* The school's name, or NULL if the files have none. */
    uint64_t head;
    bool names_head; /* If false, the head is a person «Директор», whose name is to be corrected. */
};

struct lists_entry {
    Zhurnal__V1__AppendRequest *request; /* Complete, with its actor and its entry id. */
    const char **places; /* Each event's place in the files, like «users.csv:7». */
};

#endif
