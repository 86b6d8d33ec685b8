/* What the page says about the sheets of sheets.h, as the lines of lines.h. */
#ifndef CLI_AUDIT_INSPECTION_SHEET_LINES_H
#define CLI_AUDIT_INSPECTION_SHEET_LINES_H

#include "cli/audit/inspection/inspection.h"

/* Whether the journal agrees with a sheet. */
bool sheet_lines_has_match(const struct inspection *inspection);

/* For «ЧТО СВЕРЕНО», for «ЧТО НАЙДЕНО» and for «ЧТО УТОЧНИТЬ». */
void sheet_lines_compared(const struct inspection *inspection, FILE *out);
void sheet_lines_found(const struct inspection *inspection, FILE *out);
void sheet_lines_uncertainties(const struct inspection *inspection, FILE *out);

#endif
