/* The page that an inspector reads and files. It is in Russian, and needs no other document. */
#ifndef CLI_AUDIT_INSPECTION_PAGE_H
#define CLI_AUDIT_INSPECTION_PAGE_H

#include "cli/audit/inspection/inspection.h"

/* Writes the page. If a list is too long for it, `full` gets the page with all items. This may call
 * a node for the names in an entry. Returns false if memory runs out. */
bool inspection_page_write(const struct inspection *inspection, FILE *out, FILE *full);

/* Writes the line by which later pages refer to this page. */
void inspection_page_write_finding(const struct inspection *inspection, FILE *out);

#endif
