/* The import, for other commands. Functions return an exit code, and have printed any error. */
#ifndef CLI_SCHOOL_IMPORT_IMPORT_H
#define CLI_SCHOOL_IMPORT_IMPORT_H

#include "cli/common/command.h"

#include <stddef.h>

enum { IMPORT_NAME_SIZE = 512 };

struct import_request {
    const char *path; /* The file or directory to import. NULL with undo and lists_imports. */
    uint64_t school;  /* 0: the school that the file specifies. */
    bool found, dry_run, large, all_notes;
    bool undo, lists_imports;
    uint64_t former; /* The import to undo. 0: the newest. */
    bool quiet;      /* Print nothing on standard output. */
    const char *const *answers;
    size_t answer_count;
    const char *markups;     /* Optional. The file of saved markups: what a sheet's cells mean. */
    const char *save_markup; /* Optional. The name under which to save this import's markup. */
    uint64_t *head_out;      /* Optional. Receives the head's id. */
};

/* The facts about the school in a file. A fact that the file lacks is 0 or empty. */
struct import_school {
    uint64_t id;
    char name[IMPORT_NAME_SIZE];
    bool has_zone;
    int32_t utc_offset_minutes;
};

/* Reads the file without calling a node. */
int import_peek(const struct import_request *request, struct import_school *school);

int import_run(const struct context *context, const struct import_request *request);

#endif
