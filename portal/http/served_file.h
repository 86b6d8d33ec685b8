/* Makes the headers with which an uploaded file is sent, so that a browser never runs the file.
 * Pure; any thread. */
#ifndef PORTAL_HTTP_SERVED_FILE_H
#define PORTAL_HTTP_SERVED_FILE_H

#include "base/bytes.h"

/* If a browser opens the file in spite of its type, it has no scripts and no origin. */
#define SERVED_FILE_POLICY "sandbox; default-src 'none'; frame-ancestors 'none'"

enum {
    SERVED_FILE_NAME_MAX = 240, /* In bytes. File systems take 255. */
    SERVED_FILE_DISPOSITION_SIZE = 3 * SERVED_FILE_NAME_MAX + 64,
};

struct served_file {
    const char *type; /* The type of a JPEG, PNG, GIF or WebP, or else application/octet-stream. */
    char disposition[SERVED_FILE_DISPOSITION_SIZE]; /* Content-Disposition, in printable ASCII. */
};

/* The type is derived only from the file's bytes. name may be any bytes. A name that is too long
 * keeps its end, because the extension shows the kind of the file. */
void served_file_describe(struct served_file *out, struct bytes file, struct bytes name);

#endif
