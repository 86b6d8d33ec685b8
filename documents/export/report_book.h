/* The answer of a report as a workbook with one sheet. Threads: any, one at a time. */
#ifndef DOCUMENTS_EXPORT_REPORT_BOOK_H
#define DOCUMENTS_EXPORT_REPORT_BOOK_H

#include "documents/export/spreadsheet.h"
#include <zhurnal/v1/report.pb-c.h>

/* A report's workbook while it is written. Zero this struct before use. */
struct report_book {
    struct spreadsheet *book;
    struct spreadsheet_tab *sheet;
    size_t columns;
};

/* Adds the next message of an answer. Returns STATUS_OK or STATUS_NO_MEMORY. */
int report_book_add(struct report_book *report, const Zhurnal__V1__RunReportResponse *part);
/* Works like spreadsheet_finish(). At least one message must have been added. */
int report_book_finish(struct report_book *report, FILE **file, struct error *err);
/* Frees the report. It must be called even after report_book_finish(). */
void report_book_deinit(struct report_book *report);

#endif
