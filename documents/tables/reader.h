/* What the readers of all formats share: they put cells here, row after row, and the limits of
 * workbook.h are kept here. Only this folder includes this header.
 *
 * A function that returns a status other than STATUS_OK has added a NOTE_FAULT, unless the arena is
 * used up; workbook_read() adds the note for that. */
#ifndef DOCUMENTS_TABLES_READER_H
#define DOCUMENTS_TABLES_READER_H

#include "base/buffer.h"
#include "documents/tables/workbook.h"
#include "documents/tables/xml.h"

#include <zip.h>

/* The most bytes in one cell. Excel's cells have up to 32,767 characters. */
enum { READER_TEXT_MAX = 128 << 10 };

/* Rows count from 1, and columns from 0. Both ends belong to the range. */
struct cell_range {
    uint32_t first_row, last_row, first_column, last_column;
};

struct reader {
    struct workbook *book;
    struct notes *notes;
    const char *file;
    size_t row_count;    /* The rows of this file. */
    struct sheet *sheet; /* The sheet that is being read, or NULL. */
    struct cell_range *merges;
    size_t merge_count, merge_room;
    uint32_t row; /* The row that is being read. */
    bool is_row_hidden;
    uint32_t count;
    const char *cells[WORKBOOK_COLUMNS_MAX];
};

static inline bool reader_begins(struct bytes content, const char *mark)
{
    return content.size >= strlen(mark) && memcmp(content.data, mark, strlen(mark)) == 0;
}

/* ---- reader.c ---- */

/* Returns the limit, raised by WORKBOOK_LARGE_FACTOR if the workbook has is_large. */
size_t reader_limit(const struct reader *reader, size_t limit);
/* These add an error about the file. The second also says how to read a file that is too large. */
int reader_fail(struct reader *reader, const char *english, const char *russian);
int reader_too_large(struct reader *reader, const char *excess);
int reader_damaged(struct reader *reader);
int reader_encrypted(struct reader *reader);

/* Ends the previous sheet, and begins a new one. The name may be NULL. */
int reader_sheet(struct reader *reader, const char *name, bool is_hidden);
int reader_end_sheet(struct reader *reader);
/* Begins a row. The numbers must rise. */
int reader_row(struct reader *reader, uint32_t number, bool is_hidden);
/* Cleans a text as workbook.h describes, and copies it to the arena. */
int reader_clean(struct reader *reader, struct bytes text, const char **cell);
/* Puts a result of reader_clean() into the row. */
int reader_put(struct reader *reader, size_t column, const char *cell);
/* Calls reader_clean() and reader_put(). */
int reader_text(struct reader *reader, size_t column, struct bytes text);
int reader_merge(struct reader *reader, struct cell_range range);
/* Appends a piece to the text of a cell, up to READER_TEXT_MAX. */
int reader_collect(struct reader *reader, struct buffer *text, const char *piece, size_t size);

/* ---- cell_number.c ---- */

enum number_style { NUMBER_PLAIN, NUMBER_DATE, NUMBER_TIME };
enum { CELL_NUMBER_SIZE = 40 };

/* Returns the style of an Excel format: by its id if it is built in, or else by its code. */
enum number_style cell_number_style(unsigned id, const char *code);
/* Writes a number as workbook.h describes. Returns `out`. */
const char *cell_number_text(
    double number, enum number_style style, bool is_1904, char out[CELL_NUMBER_SIZE]);
/* Writes an ISO time such as "2015-03-07T00:00:00.000" as workbook.h describes. */
const char *cell_number_of_iso(const char *text, char out[CELL_NUMBER_SIZE]);

/* ---- encoding.c ---- */

/* Finds the encoding, and appends the text to `text` as UTF-8 with "\n" at the ends of lines. A NUL
 * follows it, which the size does not count. */
int encoding_read(struct reader *reader, struct bytes content, struct buffer *text);
/* Fills the table with the characters of a code page such as "CP1251", and -1 for unused bytes.
 * Returns false if the system does not know the name. */
bool encoding_table(const char *name, int table[256]);
/* Returns the size of a unit of text: 1 or 2 bytes. *first is the offset of the low byte of the
 * first unit, after a byte order mark. */
size_t encoding_unit(struct bytes content, size_t *first);

/* ---- unzip.c: a zip ---- */

/* Refuses an archive that is too large when it is unpacked. Call zip_discard() after STATUS_OK. */
int unzip_open(struct reader *reader, struct bytes content, zip_t **zip);
/* Returns the file's index, or -1. Letter case and the kind of slashes are ignored. */
zip_int64_t unzip_find(zip_t *zip, const char *name);
/* Returns the name in UTF-8, without control characters, or NULL if the arena is used up. */
const char *unzip_name(struct reader *reader, zip_t *zip, zip_int64_t index);
/* The next two read one file of the zip. Index -1 is reported as a damaged file. */
int unzip_read_xml(
    struct reader *reader, zip_t *zip, zip_int64_t index, const struct xml_handler *handler);
int unzip_read(struct reader *reader, zip_t *zip, zip_int64_t index, struct buffer *content);

/* ---- the formats ---- */

int csv_read(struct reader *reader, const char *text);
int html_read(struct reader *reader, const char *text);
int xlsx_read(struct reader *reader, zip_t *zip);
int xls_read(struct reader *reader, struct bytes content);
/* office_xml.c: ods, odt, docx, and Excel's «XML Spreadsheet 2003». The first function reads one
 * file within a zip. */
int office_xml_read_part(struct reader *reader, zip_t *zip, zip_int64_t index);
int office_xml_read(struct reader *reader, struct bytes content);

#endif
