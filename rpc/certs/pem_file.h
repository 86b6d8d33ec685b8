/* Reads files with certificates and keys. */
#ifndef RPC_CERTS_PEM_FILE_H
#define RPC_CERTS_PEM_FILE_H

#include "base/file.h"

#include <assert.h>
#include <limits.h>
#include <stdio.h>

enum { PEM_FILE_MAX = 64 * 1024 }; /* Room for some dozen certificates. */
static_assert((int)PEM_FILE_MAX < (int)FILE_READ_PIECE, "reading leaves no copy of a key behind");

static inline int pem_file_path(
    char path[PATH_MAX], const char *dir, const char *file, struct error *err)
{
    int n = snprintf(path, PATH_MAX, "%s/%s", dir, file);
    return n > 0 && n < PATH_MAX ? STATUS_OK
                                 : error_set(err, STATUS_INVALID, "%s: the path is too long", dir);
}

static inline int pem_file_read(const char *path, struct buffer *out, struct error *err)
{
    return file_read(path, PEM_FILE_MAX, out, err);
}

#endif
