/* Writes the section «ЧТО НАЙДЕНО» of the page, in the line format of lines.h. */
#ifndef CLI_AUDIT_INSPECTION_FOUND_H
#define CLI_AUDIT_INSPECTION_FOUND_H

#include "cli/audit/inspection/inspection.h"

/* Writes the findings. May call a node for names. True: over `most` entries are backdated. */
bool found_write(const struct inspection *inspection, size_t most, FILE *out);

#endif
