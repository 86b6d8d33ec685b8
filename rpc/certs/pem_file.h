/* Reads files with certificates and keys. */
#ifndef RPC_CERTS_PEM_FILE_H
#define RPC_CERTS_PEM_FILE_H

#include "base/file.h"

#include <assert.h>

enum { PEM_FILE_MAX = 64 * 1024 }; /* Room for some dozen certificates. */
static_assert((int)PEM_FILE_MAX < (int)FILE_READ_PIECE, "reading leaves no copy of a key behind");

static inline int pem_file_read(const char *path, struct buffer *out, struct error *err)
{
    return file_read(path, PEM_FILE_MAX, out, err);
}

#endif
