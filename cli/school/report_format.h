/* Writes the answer of a report as a table for a terminal, as JSON, as CSV, or as a workbook.
 *
 * The CSV is in the form that a Russian Excel opens directly: UTF-8 with a byte order mark,
 * semicolons, and a decimal comma. An apostrophe precedes each text that looks like a formula. */
#ifndef CLI_SCHOOL_REPORT_FORMAT_H
#define CLI_SCHOOL_REPORT_FORMAT_H

#include "cli/common/table.h"
#include "documents/export/report_book.h"
#include <zhurnal/v1/report.pb-c.h>

#include <stdbool.h>

struct json_t; /* This type belongs to jansson. */

enum report_format { REPORT_TABLE, REPORT_JSON, REPORT_CSV, REPORT_XLSX };

struct report_writer {
    enum report_format format;
    FILE *out;
    /* JSON keys from the first message: the headings, those of release 0.1.0, English names. */
    struct json_t *columns, *former, *names;
    bool has_begun;
    struct cli_table table;
    struct report_book book;
    int status; /* The first error. */
};

void report_writer_init(struct report_writer *writer, enum report_format format, FILE *out);
/* Adds the next message of an answer. Returns the status. */
int report_writer_add(struct report_writer *writer, const Zhurnal__V1__RunReportResponse *part);
/* Writes the rest, and frees the writer. Returns STATUS_OK, STATUS_NO_MEMORY or STATUS_IO. */
int report_writer_end(struct report_writer *writer);

#endif
