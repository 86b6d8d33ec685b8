/* Packs temporary files into a zip, by libzip. Threads: any. */
#ifndef DOCUMENTS_EXPORT_ZIP_FILE_H
#define DOCUMENTS_EXPORT_ZIP_FILE_H

#include "base/bytes.h"
#include "base/status.h"

#include <stdio.h>

struct zip_member {
    const char *name;   /* UTF-8. */
    FILE *file;         /* The whole file is packed. It stays open. */
    struct bytes bytes; /* These are packed if there is no file. */
};

/* *zip is a temporary file, which the caller closes. */
int zip_file_pack(const struct zip_member *members, size_t count, FILE **zip, struct error *err);

#endif
