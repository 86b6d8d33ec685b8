/* The files of a witness, each named by a folder and a name in it. What is written is flushed
 * before the call returns. Errors name the file. The calls wait for the disk; any thread. */
#ifndef PROTO_PROOF_WITNESS_FILES_H
#define PROTO_PROOF_WITNESS_FILES_H

#include "base/buffer.h"
#include "base/status.h"

enum { WITNESS_PATH_SIZE = 4096 };

/* Writes folder/name to out. STATUS_INVALID: the path is too long. */
int witness_file_path(
    char out[WITNESS_PATH_SIZE], const char *folder, const char *name, struct error *err);
bool witness_file_exists(const char *folder, const char *name);
/* Returns the size of the file, or 0 if there is no such file. */
size_t witness_file_size(const char *folder, const char *name);

/* Appends the first `most` bytes of the file to `out`. STATUS_NOT_FOUND: there is no such file. */
int witness_file_read(
    const char *folder, const char *name, size_t most, struct buffer *out, struct error *err);
/* Like witness_file_read(), from this offset on. */
int witness_file_read_at(const char *folder, const char *name, size_t offset, size_t most,
    struct buffer *out, struct error *err);

/* These two make the folder if it is not there. The first replaces the file in one step. */
int witness_file_replace(
    const char *folder, const char *name, struct bytes contents, struct error *err);
/* Keeps the first `offset` bytes of the file, and puts `tail` after them. */
int witness_file_extend(
    const char *folder, const char *name, size_t offset, struct bytes tail, struct error *err);

/* Removes the file. A missing file is not an error. */
int witness_file_remove(const char *folder, const char *name, struct error *err);

#endif
