/* Turns the bytes of a file into sheets of cells. The contents decide how a file is read, and never
 * its name: xlsx, xls, ods, the tables of docx, HTML and Excel's XML, CSV and pasted text in any
 * usual encoding, or a zip of such files.
 *
 * Every cell is text in UTF-8 and NFC, without control characters. Line breaks and runs of spaces
 * are one space, and there is none at either end. A number of a spreadsheet is written as "5" or
 * "4.5", a date as "2015-03-07", a time as "08:30", both as "2015-03-07 08:30". Of a formula only
 * the saved result is read. values.h reads all these forms.
 *
 * Memory and threads: see notes.h. The bytes of the file are not needed after the call. */
#ifndef DOCUMENTS_TABLES_WORKBOOK_H
#define DOCUMENTS_TABLES_WORKBOOK_H

#include "base/bytes.h"
#include "documents/tables/notes.h"

enum {
    WORKBOOK_FILE_MAX = 10 << 20,
    WORKBOOK_UNPACKED_MAX = 100 << 20,
    WORKBOOK_ROWS_MAX = 50000, /* Counts the non-empty rows in all sheets of one file. */
    WORKBOOK_COLUMNS_MAX = 1000,
    WORKBOOK_SHEETS_MAX = 1000,
    WORKBOOK_CELLS_MAX = 5000000, /* Each row counts up to its last cell that is not empty. */
    /* An arena with this limit holds any workbook within the limits, and what is read from it. */
    WORKBOOK_ARENA_LIMIT = 384 << 20,
    /* is_large multiplies the limits of bytes, rows and cells by this. */
    WORKBOOK_LARGE_FACTOR = 100,
};

struct sheet_row {
    uint32_t number; /* As the spreadsheet shows it; in a text file, the line. From 1. */
    uint32_t count;
    const char **cells; /* The text of each cell, which is never NULL. */
    /* For each cell, the text of the merged cell over it, or NULL. The array may be NULL too. */
    const char **merged;
    struct markup_row *markup; /* NULL until markup_begin(). */
    bool is_hidden;
};

struct sheet {
    const char *file; /* In a zip, the name of the file within it, without folders. */
    const char *name; /* NULL in a CSV file and in pasted text. */
    /* The name of the sheet, or else that of the file without folders and ending: "5А", "users". */
    const char *title;
    const char *file_title; /* The file's title, even if the sheet has a name. */
    bool is_hidden;
    struct sheet_row *rows; /* Only the rows that are not empty. */
    size_t row_count, row_room;
    uint32_t width; /* The number of cells in the longest row. */
    /* Set only in a sheet that finder_part() has cut out: the original, and the offset in it. */
    const struct sheet *whole;
    uint32_t first_column;
};

static inline const struct sheet *sheet_whole(const struct sheet *sheet)
{
    return sheet->whole != NULL ? sheet->whole : sheet;
}

/* A zeroed struct is an empty workbook. */
struct workbook {
    bool is_large; /* The caller sets it, for zhurnalctl import --large. */
    struct sheet *sheets;
    size_t count, room;
    size_t cell_count, unpacked; /* What counts against the limits. */
};

enum workbook_form {
    WORKBOOK_TABLES, /* Anything that is for workbook_read(), which may still refuse it. */
    WORKBOOK_JSON,
    WORKBOOK_XML, /* XML that is no spreadsheet, such as that of aSc Timetables: see xml.h. */
};

/* Detects the form of a file from its first bytes. */
enum workbook_form workbook_form_of(struct bytes content);

/* Adds the sheets of one file; call it for each file of a folder. `file` is only shown in notes,
 * and is NULL for pasted text. Returns STATUS_OK, or another status after a NOTE_FAULT that names
 * the cause. Files of a zip that hold no table are named as not read. */
int workbook_read(
    struct workbook *book, const char *file, struct bytes content, struct notes *notes);

/* `row` is an index into sheet->rows, and `column` counts from 0. A cell that is not there is "".
 * The text of a merged cell is only in its first cell; sheet_spread() finds it in all. */
const char *sheet_text(const struct sheet *sheet, size_t row, size_t column);
const char *sheet_spread(const struct sheet *sheet, size_t row, size_t column);
/* The same as sheet_spread(), but with "\n" where the cell has line breaks. */
const char *sheet_lines(const struct sheet *sheet, size_t row, size_t column);

/* Returns the index of the first row that has at least this number, or row_count. */
size_t sheet_row_from(const struct sheet *sheet, uint32_t number);

/* Pass SHEET_WHOLE as the row, the column or both, to name a column, a row or the sheet. */
#define SHEET_WHOLE SIZE_MAX
struct place sheet_place(const struct sheet *sheet, size_t row, size_t column);

#endif
