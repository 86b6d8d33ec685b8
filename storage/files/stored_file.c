#include "storage/files/stored_file.h"

#include "base/array.h"

#include <stdlib.h>

int stored_file_compare(const void *left, const void *right)
{
    const struct stored_file *a = left;
    const struct stored_file *b = right;
    return a->school != b->school ? (a->school > b->school) - (a->school < b->school)
                                  : memcmp(a->sha256, b->sha256, SHA256_SIZE);
}

bool stored_file_is(const struct stored_file *file, struct bytes data)
{
    uint8_t hash[SHA256_SIZE];
    sha256_of(data, hash);
    return data.size == file->size && memcmp(hash, file->sha256, SHA256_SIZE) == 0;
}

bool stored_files_add(struct stored_files *files, const struct stored_file *file)
{
    struct stored_file *grown =
        array_grow(files->at, files->count + 1, sizeof *grown, &files->room);
    if (grown == NULL) {
        return false;
    }
    files->at = grown;
    files->at[files->count++] = *file;
    return true;
}

void stored_files_sort_once(struct stored_files *files)
{
    size_t count = 0;
    if (files->count > 1) {
        qsort(files->at, files->count, sizeof *files->at, stored_file_compare);
    }
    for (size_t i = 0; i < files->count; i++) {
        if (count == 0 || stored_file_compare(&files->at[count - 1], &files->at[i]) != 0) {
            files->at[count++] = files->at[i];
        }
    }
    files->count = count;
}
