/* The input and the output of an import, for the caller of lists.h. */
#ifndef DOCUMENTS_IMPORT_MODEL_LISTS_TYPES_H
#define DOCUMENTS_IMPORT_MODEL_LISTS_TYPES_H

#include "base/bytes.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <jansson.h>

#include <stdbool.h>

/* All pointers are borrowed until lists_free(). */
struct lists_options {
    uint64_t school; /* 0: the number that the file gives it. */
    /* Who reads and records. What this role may not record is named in the preview, and left out.
     * Person 0 is the command line: it records in the names of the head and the secretary. */
    uint64_t person;
    Zhurnal__V1__Role role;
    bool founds;     /* Only the school and its head are planned, and the journal is not read. */
    bool is_russian; /* The language of all sentences. */
    bool is_large;   /* The limits for an export of a whole school hold (docs/limits.md). */
    bool takes_back; /* lists_take_back() will follow. It needs to know who has records. */
    int64_t now_ms;
    const json_t *answers; /* An object of strings, or NULL. */
};

/* A file, or pasted text. The name is shown, and says which table a CSV file of a set is. */
struct lists_file {
    const char *name;
    struct bytes content; /* Among several files, one without data is only named as not read. */
};

/* What lists_compare() has found in the files, with lists_options.founds. */
struct lists_founding {
    const char *name; /* Of the school. NULL: the files name none. */
    uint64_t head;
    bool names_head; /* Otherwise the head is a person «Директор», whose name is to be corrected. */
};

struct lists_entry {
    Zhurnal__V1__AppendRequest *request; /* Whole, with its actor and its entry id. */
    const char **places;                 /* Of each event: «users.csv:7». */
};

#endif
