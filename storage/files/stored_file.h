/* A file of homework, as the log names it, and lists of such files.
 *
 * Threads: one at a time for each list. */
#ifndef STORAGE_FILES_STORED_FILE_H
#define STORAGE_FILES_STORED_FILE_H

#include "base/sha256.h"

enum {
    STORED_FILE_MAX = 10 << 20,       /* Verdicts depend on it, so a change needs a new level. */
    STORED_FILE_FAMILY_MAX = 2 << 20, /* The limit for a file that a pupil or a guardian sends. */
    STORED_FILE_HEX_SIZE = 2 * SHA256_SIZE + 1,
};

struct stored_file {
    uint64_t school;
    uint8_t sha256[SHA256_SIZE];
    /* The log index of the file's last deletion before this upload, or 0. It is part of the copy's
     * file name, so that a deletion never removes the copy of a later upload. */
    uint64_t generation;
    uint64_t size;
};

/* Compares two struct stored_file by school and hash, for qsort() and similar functions. */
int stored_file_compare(const void *left, const void *right);

bool stored_file_is(const struct stored_file *file, struct bytes data);

/* A list of files. It is zeroed at first, and its owner frees `at`. */
struct stored_files {
    struct stored_file *at;
    size_t count, room;
};

/* Appends the file to the list. Returns false if there is no memory. */
bool stored_files_add(struct stored_files *files, const struct stored_file *file);
/* Sorts the files by stored_file_compare(), and removes duplicates. */
void stored_files_sort_once(struct stored_files *files);

#endif
