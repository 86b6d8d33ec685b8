/* Writes the page's lines about the printouts of sheets.h, in the line format of lines.h. */
#ifndef CLI_AUDIT_INSPECTION_SHEET_LINES_H
#define CLI_AUDIT_INSPECTION_SHEET_LINES_H

#include "cli/audit/inspection/inspection.h"

bool sheet_lines_has_match(const struct inspection *inspection);

/* These write the lines of «ЧТО СВЕРЕНО», «ЧТО НАЙДЕНО» and «ЧТО УТОЧНИТЬ». */
void sheet_lines_compared(const struct inspection *inspection, FILE *out);
void sheet_lines_found(const struct inspection *inspection, FILE *out);
void sheet_lines_uncertainties(const struct inspection *inspection, FILE *out);

#endif
