/* The lines of the page that say which of the nodes' data this run has compared. */
#ifndef CLI_AUDIT_INSPECTION_COVERAGE_H
#define CLI_AUDIT_INSPECTION_COVERAGE_H

#include "cli/audit/inspection/inspection.h"

/* Under «ЧТО СВЕРЕНО». */
void coverage_write_compared(const struct inspection *inspection, FILE *out);
/* Under «ЧЕГО ЭТА ПРОВЕРКА НЕ ПОКАЗЫВАЕТ». */
void coverage_write_limits(const struct inspection *inspection, FILE *out);

#endif
