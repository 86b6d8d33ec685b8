/* The page that an inspector reads and files. It is in Russian, and needs no other document. */
#ifndef CLI_AUDIT_INSPECTION_PAGE_H
#define CLI_AUDIT_INSPECTION_PAGE_H

#include "cli/audit/inspection/inspection.h"

/* It may call a node for the names in a changed entry. False: out of memory. */
bool inspection_page_write(const struct inspection *inspection, FILE *out);

/* The line by which later pages name this one. */
void inspection_page_write_finding(const struct inspection *inspection, FILE *out);

#endif
