/* The bytes of the file, or of the files of the directory, that an import names. */
#ifndef CLI_SCHOOL_IMPORT_FILES_H
#define CLI_SCHOOL_IMPORT_FILES_H

#include "base/arena.h"
#include "base/buffer.h"
#include "documents/import/lists.h"

/* A zeroed struct has no files. */
struct import_files {
    struct lists_file *at;
    struct buffer *buffers; /* The contents of each. */
    size_t count;
    struct arena arena;
};

/* `path` is borrowed. Returns an exit code, after it has said what is wrong. Call
 * import_files_free() in every case. */
int import_files_read(struct import_files *files, const char *path, bool is_large);
void import_files_free(struct import_files *files);

#endif
