#include "documents/export/report_book.h"

#include <assert.h>
#include <stdlib.h>

static struct spreadsheet_value value_of(const Zhurnal__V1__Value *value)
{
    switch ((int)value->value_case) {
    case ZHURNAL__V1__VALUE__VALUE_NUMBER:
        return spreadsheet_number(value->number);
    case ZHURNAL__V1__VALUE__VALUE_DECIMAL:
        return spreadsheet_hundredths(value->decimal);
    case ZHURNAL__V1__VALUE__VALUE_TEXT:
        return spreadsheet_text(value->text);
    default:
        return (struct spreadsheet_value){0};
    }
}

int report_book_add(struct report_book *report, const Zhurnal__V1__RunReportResponse *part)
{
    if (report->book == NULL) {
        report->book = spreadsheet_create();
        if (report->book == NULL) {
            return STATUS_NO_MEMORY;
        }
        report->columns = part->n_columns;
        report->sheet = spreadsheet_add_tab(
            report->book, "Отчёт", (const char *const *)part->columns, part->n_columns);
    }
    struct spreadsheet_value *values = calloc(report->columns + 1, sizeof *values);
    if (values == NULL) {
        return STATUS_NO_MEMORY;
    }
    for (size_t r = 0; r < part->n_rows; r++) {
        const Zhurnal__V1__Row *row = part->rows[r];
        size_t count = row->n_values < report->columns ? row->n_values : report->columns;
        for (size_t i = 0; i < count; i++) {
            values[i] = value_of(row->values[i]);
        }
        spreadsheet_add_row(report->sheet, values, count);
    }
    free(values);
    return STATUS_OK;
}

int report_book_finish(struct report_book *report, FILE **file, struct error *err)
{
    struct spreadsheet *book = report->book;
    assert(book != NULL);
    *report = (struct report_book){0};
    return spreadsheet_finish(book, file, err);
}

void report_book_deinit(struct report_book *report)
{
    spreadsheet_discard(report->book);
    *report = (struct report_book){0};
}
