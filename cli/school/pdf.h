/* HTML to PDF, by the browser of this machine. */
#ifndef CLI_SCHOOL_PDF_H
#define CLI_SCHOOL_PDF_H

#include "base/bytes.h"
#include "base/status.h"

/* STATUS_NOT_FOUND: there is no browser. */
int pdf_write(struct bytes html, const char *path, struct error *err);

#endif
