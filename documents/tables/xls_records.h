/* Reads what FreeXL leaves out of an xls file: the saved results of formulas, merged cells, and
 * hidden sheets and rows. Without them a cell with a formula would silently be empty. The formats
 * are [MS-CFB] and [MS-XLS]. Only this folder includes this header. Any thread. */
#ifndef DOCUMENTS_TABLES_XLS_RECORDS_H
#define DOCUMENTS_TABLES_XLS_RECORDS_H

#include "documents/tables/reader.h"

enum { XLS_ROWS = 65536 };

struct xls_formula {
    uint32_t row, column; /* The formula's cell, counted from 0. */
    const char *text;
};

struct xls_sheet {
    bool is_hidden;
    struct xls_formula *formulas; /* In the order of the cells. */
    size_t formula_count, formula_room;
    struct cell_range *merges;
    size_t merge_count, merge_room;
    uint8_t hidden_rows[XLS_ROWS / 8]; /* One bit for each row. */
};

struct xls_records {
    bool is_encrypted;
    bool is_workbook; /* Otherwise the file belongs to another program of Office. */
    bool is_word;
    bool is_biff8;                                 /* Otherwise a workbook is of Excel 95 or 5.0. */
    struct xls_sheet *sheets[WORKBOOK_SHEETS_MAX]; /* The worksheets, as FreeXL counts them. */
    size_t sheet_count;
};

/* Returns false if the file is damaged, or the arena is used up. */
bool xls_records_read(struct bytes content, struct arena *arena, struct xls_records *records);

#endif
