/* The lines of the page that say which of the nodes' data this run has compared. */
#ifndef CLI_AUDIT_INSPECTION_COVERAGE_H
#define CLI_AUDIT_INSPECTION_COVERAGE_H

#include "cli/audit/inspection/inspection.h"

/* Writes the lines of the section «ЧТО СВЕРЕНО». */
void coverage_write_compared(const struct inspection *inspection, FILE *out);
/* Writes the lines of the section «ЧЕГО ЭТА ПРОВЕРКА НЕ ПОКАЗЫВАЕТ». */
void coverage_write_limits(const struct inspection *inspection, FILE *out);

#endif
