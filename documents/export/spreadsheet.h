/* Writes a workbook for Excel (xlsx), by libxlsxwriter.
 *
 * A number is stored as a number and a day as a date. A text is stored as text, whatever it looks
 * like: it never becomes a formula, a link or a number. Rows go to temporary files at once, so a
 * workbook of any size needs little memory. A text that is too long for a cell is cut, and ends
 * with "…".
 *
 * The functions that add something return nothing. spreadsheet_finish() reports the first failure.
 * It reads the workbook back, and gives none that lacks a cell.
 * Threads: any, one at a time. */
#ifndef DOCUMENTS_EXPORT_SPREADSHEET_H
#define DOCUMENTS_EXPORT_SPREADSHEET_H

#include "base/status.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#define SPREADSHEET_MEDIA_TYPE "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"

/* Excel allows 1,048,576 rows. Rows beyond this limit go to another sheet with the same columns. */
enum { SPREADSHEET_ROWS_MAX = 1000000 };

struct spreadsheet_value {
    enum {
        SPREADSHEET_EMPTY,
        SPREADSHEET_TEXT,
        SPREADSHEET_NUMBER,
        SPREADSHEET_HUNDREDTHS,
        SPREADSHEET_DAY
    } kind;
    const char *text;
    int64_t number; /* A day is written 20261123. */
    bool is_sign;   /* The text replaces a number, so it is aligned like one. */
};

static inline struct spreadsheet_value spreadsheet_text(const char *text)
{
    return (struct spreadsheet_value){.kind = SPREADSHEET_TEXT, .text = text};
}

static inline struct spreadsheet_value spreadsheet_sign(const char *text)
{
    return (struct spreadsheet_value){.kind = SPREADSHEET_TEXT, .text = text, .is_sign = true};
}

static inline struct spreadsheet_value spreadsheet_number(int64_t number)
{
    return (struct spreadsheet_value){.kind = SPREADSHEET_NUMBER, .number = number};
}

static inline struct spreadsheet_value spreadsheet_hundredths(int64_t hundredths)
{
    return (struct spreadsheet_value){.kind = SPREADSHEET_HUNDREDTHS, .number = hundredths};
}

/* A number that is no date, such as 0, leaves the cell empty. */
static inline struct spreadsheet_value spreadsheet_day(uint32_t day)
{
    return (struct spreadsheet_value){.kind = SPREADSHEET_DAY, .number = day};
}

struct spreadsheet;
struct spreadsheet_tab;

/* NULL: no memory, or no temporary file. */
struct spreadsheet *spreadsheet_create(void);

/* Receives the tabs and rows instead of a workbook. */
struct spreadsheet_sink {
    /* Returns the `tab` argument for add_row(). If it returns NULL, the tab's rows are dropped. */
    void *(*add_tab)(void *arg, const char *name, const char *const *titles, size_t count);
    void (*add_row)(void *tab, const struct spreadsheet_value *values, size_t count);
    void *arg;
};
/* This writes no workbook, so end it with spreadsheet_discard(). The sink is borrowed. NULL: no
 * memory. */
struct spreadsheet *spreadsheet_create_for(const struct spreadsheet_sink *sink);

/* The name is cut and cleaned as Excel demands. The titles are copied. The sheet is valid until the
 * workbook is freed. NULL means a failure, and spreadsheet_add_row() accepts it. */
struct spreadsheet_tab *spreadsheet_add_tab(
    struct spreadsheet *book, const char *name, const char *const *titles, size_t count);
void spreadsheet_add_row(
    struct spreadsheet_tab *sheet, const struct spreadsheet_value *values, size_t count);

/* Both free the workbook. *file is a temporary file with its bytes, which the caller closes. */
int spreadsheet_finish(struct spreadsheet *book, FILE **file, struct error *err);
void spreadsheet_discard(struct spreadsheet *book);

#endif
