/* The page that an inspector reads and files. It is in Russian, and needs no other document. */
#ifndef CLI_AUDIT_INSPECTION_PAGE_H
#define CLI_AUDIT_INSPECTION_PAGE_H

#include "cli/audit/inspection/inspection.h"

void inspection_page_write(const struct inspection *inspection, FILE *out);

#endif
