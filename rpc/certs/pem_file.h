/* Files with certificates and keys. Only their owner can read a key file, and only
 * pem_file_replace() overwrites one. */
#ifndef RPC_CERTS_PEM_FILE_H
#define RPC_CERTS_PEM_FILE_H

#include "base/buffer.h"
#include "base/status.h"

enum { PEM_FILE_MAX = 64 * 1024 }; /* Room for some dozen certificates. */

/* Appends the file's contents to out. Returns STATUS_NOT_FOUND, STATUS_TOO_LARGE or STATUS_IO. */
int pem_file_read(const char *path, struct buffer *out, struct error *err);

/* Creates a file with mode 0600, and flushes it and its directory. Returns STATUS_EXISTS if the
 * file exists. On failure no partial file remains. */
int pem_file_create(const char *path, struct bytes pem, struct error *err);

/* The same, but it replaces a file that exists. A crash leaves the old file or the new one. */
int pem_file_replace(const char *path, struct bytes pem, struct error *err);

/* Creates dir with mode 0700 if it does not exist, and flushes its parent directory. */
int pem_file_make_dir(const char *dir, struct error *err);

#endif
