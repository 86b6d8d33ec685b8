#include "documents/export/spreadsheet.h"

#include "base/arena.h"
#include "base/buffer.h"
#include "base/civil_day.h"
#include "documents/tables/xml.h"

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>
#include <xlsxwriter.h>
#include <zip.h>

/* ---- checking ---- */

/* Reads a finished workbook back, because libxlsxwriter does not check its writes to temporary
 * files. A lost piece may leave well-formed XML, so the cells are compared too: by the sum of their
 * hashes, which needs no memory. */

enum { WORD_SIZE = 32, NOTES_LIMIT = 1 << 20 };

/* FNV-1a, including the NUL. A school has millions of cells, and only accidental damage matters. */
static uint64_t hash_on(uint64_t hash, const char *text)
{
    do {
        hash = (hash ^ (uint8_t)*text) * 0x100000001b3U;
    } while (*text++ != '\0');
    return hash;
}

/* Returns the hash of a cell. `name` is the cell's address, such as "B7". */
static uint64_t spreadsheet_hash_text(const char *name, const char *text)
{
    return hash_on(hash_on(0xcbf29ce484222325U, name), text);
}

/* Hashes a number with 16 digits, because libxlsxwriter keeps that many. */
static uint64_t spreadsheet_hash_number(const char *name, double number)
{
    char text[WORD_SIZE];
    (void)snprintf(text, sizeof text, "%.16G", number);
    return spreadsheet_hash_text(name, text);
}

struct read_cells {
    uint64_t sum;
    /* These fields describe the cell that is being read. */
    char name[WORD_SIZE];
    bool is_number;
    struct buffer text;
};

static int on_begin(void *context, const struct xml_element *element)
{
    struct read_cells *cells = context;
    if (strcmp(element->name, "c") == 0) {
        (void)snprintf(cells->name, sizeof cells->name, "%s", xml_attribute(element, "r"));
        cells->is_number = strcmp(xml_attribute(element, "t"), "inlineStr") != 0;
        buffer_clear(&cells->text);
    }
    return STATUS_OK;
}

static int on_text(void *context, const char *text, size_t size)
{
    struct read_cells *cells = context;
    return buffer_append(&cells->text, text, size);
}

static int on_end(void *context, const char *name)
{
    struct read_cells *cells = context;
    if (strcmp(name, "c") != 0) {
        return STATUS_OK;
    }
    int status = buffer_append(&cells->text, "", 1);
    if (status == STATUS_OK) {
        const char *text = (const char *)buffer_bytes(&cells->text).data;
        cells->sum += cells->is_number ? spreadsheet_hash_number(cells->name, strtod(text, NULL))
                                       : spreadsheet_hash_text(cells->name, text);
    }
    return status;
}

static int next_piece(void *part, uint8_t *buffer, size_t room, size_t *size)
{
    zip_int64_t count = zip_fread(part, buffer, room);
    *size = count > 0 ? (size_t)count : 0;
    return count >= 0 ? STATUS_OK : STATUS_IO;
}

static bool read_part(zip_t *zip, zip_uint64_t index, struct read_cells *cells)
{
    struct arena arena;
    struct notes unused;
    const struct xml_handler handler = {on_begin, on_text, on_end, cells};
    const struct xml_source source = {next_piece, zip_fopen_index(zip, index, 0)};
    if (source.context == NULL) {
        return false;
    }
    arena_init(&arena, NOTES_LIMIT);
    notes_init(&unused, &arena, NOTES_ENGLISH);
    int status = xml_read_from("", &source, &handler, &unused);
    arena_reset(&arena);
    return zip_fclose(source.context) == 0 && status == STATUS_OK;
}

/* Returns whether each part of this workbook is XML, and the cells' hashes add up to `sum`. */
static bool spreadsheet_is_whole(const char *path, uint64_t sum)
{
    struct read_cells cells = {0};
    zip_t *zip = zip_open(path, ZIP_RDONLY, NULL);
    if (zip == NULL) {
        return false;
    }
    bool ok = true;
    for (zip_int64_t i = 0; ok && i < zip_get_num_entries(zip, 0); i++) {
        ok = read_part(zip, (zip_uint64_t)i, &cells);
    }
    zip_discard(zip);
    buffer_deinit(&cells.text);
    return ok && cells.sum == sum;
}

/* ---- writing ---- */

enum {
    ARENA_LIMIT = 64 << 20,
    NAME_LETTERS_MAX = 27, /* Excel allows 31, and a further sheet adds its number. */
    NAME_SIZE = 128,
    CELL_LETTERS_MAX = 32767, /* This is Excel's limit. */
    LETTER_SIZE = 4,
    CELL_SIZE = CELL_LETTERS_MAX * LETTER_SIZE,
    CODE_LENGTH = sizeof "_x0041_" - 1,
    WIDTH_LEAST = 6,
    WIDTH_MOST = 60,
    WIDTH_OF_DAY = 10,
    WIDTH_OF_FILTER = 4,       /* The filter button is inside the title's cell. */
    EXCEL_DAY_OF_1970 = 25569, /* Excel counts days from 30 December 1899. */
    EXCEL_FIRST_DAY = 19000301,
    HUNDRED = 100,
    SHEET_A4 = 9,
};

struct spreadsheet {
    struct arena arena;
    FILE *file;
    char path[NAME_SIZE];
    lxw_workbook *writer;
    lxw_format *title, *text, *sign, *hundredths, *day;
    struct spreadsheet_tab *sheets;
    lxw_error error;                     /* The first error. */
    const struct spreadsheet_sink *sink; /* NULL: the rows go to `writer`. */
    uint64_t sum;                        /* The sum of the hashes of all cells. */
    char cell[CELL_SIZE];
};

struct spreadsheet_tab {
    struct spreadsheet *book;
    struct spreadsheet_tab *next;
    char name[NAME_SIZE];
    const char **titles;
    size_t *widths, columns;
    lxw_worksheet *writer;
    void *of_sink;
    unsigned part;  /* Starts at 1, and grows after each SPREADSHEET_ROWS_MAX rows. */
    lxw_row_t rows; /* The rows of this part, without the titles. */
};

static void note(struct spreadsheet *book, lxw_error error)
{
    book->error = book->error != LXW_NO_ERROR ? book->error : error;
}

static bool begins_letter(char byte)
{
    return ((unsigned char)byte & 0xC0) != 0x80;
}

/* ---- cells ---- */

/* Returns the next character, or 0 at the end. Skips characters that XML forbids and that have no
 * escape code, such as the U+FFFE that Chrome copies from a PDF instead of a hyphen. */
static int32_t next_letter(const char **text)
{
    while (**text != '\0') {
        int32_t letter;
        utf8proc_ssize_t size = utf8proc_iterate(
            (const uint8_t *)*text, (utf8proc_ssize_t)strnlen(*text, LETTER_SIZE), &letter);
        *text += size > 0 ? size : 1;
        if (size > 0 && letter != 0xFFFE && letter != 0xFFFF) {
            return letter;
        }
    }
    return 0;
}

static bool is_control(int32_t letter)
{
    return letter > 0 && letter < ' ' && letter != '\t' && letter != '\n';
}

/* In the file, the code "_x0041_" stands for the letter A. A control character needs its code, and
 * so does a "_" that would begin one. */
static bool needs_code(int32_t letter, const char *rest)
{
    enum { DIGITS = 4 };
    if (letter != '_' || next_letter(&rest) != 'x') {
        return is_control(letter);
    }
    for (unsigned i = 0; i < DIGITS; i++) {
        letter = next_letter(&rest);
        if (letter > 'f' || !isxdigit(letter)) {
            return false;
        }
    }
    letter = next_letter(&rest);
    return letter == '_' || is_control(letter);
}

/* Writes the text as the file will have it, and returns its length as Excel counts it. */
static size_t encode_text(const char *text, char out[CELL_SIZE])
{
    size_t length = 0;
    char *cut = out; /* The last place that leaves room for "…". */
    for (int32_t letter; (letter = next_letter(&text)) != 0;) {
        const bool is_code = needs_code(letter, text);
        length += is_code ? CODE_LENGTH : letter > 0xFFFF ? 2 : 1;
        if (length > CELL_LETTERS_MAX) {
            memcpy(cut, "…", sizeof "…");
            return CELL_LETTERS_MAX;
        }
        out += is_code ? snprintf(out, CODE_LENGTH + 1, "_x%04X_", (unsigned)letter)
                       : utf8proc_encode_char(letter, (uint8_t *)out);
        cut = length < CELL_LETTERS_MAX ? out : cut;
    }
    *out = '\0';
    return length;
}

/* Returns the number of letters. */
static size_t put_text(
    struct spreadsheet_tab *sheet, lxw_col_t column, const char *text, lxw_format *format)
{
    struct spreadsheet *book = sheet->book;
    char name[LXW_MAX_CELL_NAME_LENGTH];
    size_t letters = encode_text(text, book->cell);
    if (letters > 0) {
        lxw_rowcol_to_cell(name, sheet->rows, column);
        book->sum += spreadsheet_hash_text(name, book->cell);
        note(book, worksheet_write_string(sheet->writer, sheet->rows, column, book->cell, format));
    }
    return letters;
}

static void put_number(
    struct spreadsheet_tab *sheet, lxw_col_t column, double number, lxw_format *format)
{
    char name[LXW_MAX_CELL_NAME_LENGTH];
    lxw_rowcol_to_cell(name, sheet->rows, column);
    sheet->book->sum += spreadsheet_hash_number(name, number);
    note(sheet->book, worksheet_write_number(sheet->writer, sheet->rows, column, number, format));
}

/* Returns how wide the cell is, in letters. */
static size_t put_value(
    struct spreadsheet_tab *sheet, lxw_col_t column, struct spreadsheet_value value)
{
    const struct spreadsheet *book = sheet->book;
    switch (value.kind) {
    case SPREADSHEET_TEXT:
        return put_text(sheet, column, value.text, value.is_sign ? book->sign : book->text);
    case SPREADSHEET_NUMBER:
        put_number(sheet, column, (double)value.number, NULL);
        return (size_t)snprintf(NULL, 0, "%lld", (long long)value.number);
    case SPREADSHEET_HUNDREDTHS:
        put_number(sheet, column, (double)value.number / HUNDRED, book->hundredths);
        return (size_t)snprintf(NULL, 0, "%lld,", (long long)value.number);
    case SPREADSHEET_DAY:
        if (value.number >= EXCEL_FIRST_DAY && civil_day_exists((uint32_t)value.number)) {
            put_number(sheet, column,
                (double)(civil_day_number((uint32_t)value.number) + EXCEL_DAY_OF_1970), book->day);
        }
        return WIDTH_OF_DAY;
    case SPREADSHEET_EMPTY:
        break;
    }
    return 0;
}

/* ---- sheets ---- */

static void clean_name(const char *name, char out[NAME_SIZE])
{
    size_t size = 0;
    size_t letters = 0;
    for (; name[size] != '\0' && size + 1 < NAME_SIZE; size++) {
        if (begins_letter(name[size]) && letters++ == NAME_LETTERS_MAX) {
            break;
        }
        out[size] = name[size];
        if ((unsigned char)name[size] < ' ' || strchr("[]:*?/\\'", name[size]) != NULL) {
            out[size] = ' ';
        }
    }
    out[size] = '\0';
}

static void begin_part(struct spreadsheet_tab *sheet)
{
    char name[2 * NAME_SIZE];
    sheet->rows = 0;
    sheet->part++;
    if (sheet->part == 1) {
        snprintf(name, sizeof name, "%s", sheet->name);
    } else {
        snprintf(name, sizeof name, "%s %u", sheet->name, sheet->part);
    }
    sheet->writer = workbook_add_worksheet(sheet->book->writer, name);
    if (sheet->writer == NULL) {
        note(sheet->book, LXW_ERROR_CREATING_TMPFILE);
        return;
    }
    worksheet_freeze_panes(sheet->writer, 1, 0);
    worksheet_set_paper(sheet->writer, SHEET_A4);
    worksheet_set_landscape(sheet->writer);
    worksheet_fit_to_pages(sheet->writer, 1, 0);
    note(sheet->book, worksheet_repeat_rows(sheet->writer, 0, 0));
    for (size_t i = 0; i < sheet->columns; i++) {
        sheet->widths[i] =
            put_text(sheet, (lxw_col_t)i, sheet->titles[i], sheet->book->title) + WIDTH_OF_FILTER;
    }
}

static void end_part(struct spreadsheet_tab *sheet)
{
    if (sheet->writer == NULL || sheet->columns == 0) {
        return;
    }
    for (size_t i = 0; i < sheet->columns; i++) {
        size_t width = sheet->widths[i] < WIDTH_LEAST ? WIDTH_LEAST : sheet->widths[i];
        width = width > WIDTH_MOST ? WIDTH_MOST : width;
        note(sheet->book,
            worksheet_set_column(sheet->writer, (lxw_col_t)i, (lxw_col_t)i, (double)width, NULL));
    }
    note(sheet->book,
        worksheet_autofilter(sheet->writer, 0, 0, sheet->rows, (lxw_col_t)(sheet->columns - 1)));
}

struct spreadsheet_tab *spreadsheet_add_tab(
    struct spreadsheet *book, const char *name, const char *const *titles, size_t count)
{
    struct spreadsheet_tab *sheet = arena_alloc(&book->arena, sizeof *sheet);
    const char **copies = arena_alloc(&book->arena, (count + 1) * sizeof *copies);
    size_t *widths = arena_alloc(&book->arena, (count + 1) * sizeof *widths);
    for (size_t i = 0; i < count && copies != NULL; i++) {
        copies[i] = arena_copy(&book->arena, titles[i], strlen(titles[i]));
    }
    if (sheet == NULL || book->arena.status != STATUS_OK) {
        note(book, LXW_ERROR_MEMORY_MALLOC_FAILED);
        return NULL;
    }
    if (book->sink != NULL) {
        sheet->book = book;
        sheet->of_sink = book->sink->add_tab(book->sink->arg, name, titles, count);
        return sheet->of_sink != NULL ? sheet : NULL;
    }
    if (count > LXW_COL_MAX) {
        note(book, LXW_ERROR_WORKSHEET_INDEX_OUT_OF_RANGE);
        return NULL;
    }
    *sheet = (struct spreadsheet_tab){
        .book = book, .next = book->sheets, .titles = copies, .widths = widths, .columns = count};
    book->sheets = sheet;
    clean_name(*name != '\0' ? name : "Лист", sheet->name);
    begin_part(sheet);
    return sheet;
}

void spreadsheet_add_row(
    struct spreadsheet_tab *sheet, const struct spreadsheet_value *values, size_t count)
{
    if (sheet != NULL && sheet->of_sink != NULL) {
        sheet->book->sink->add_row(sheet->of_sink, values, count);
        return;
    }
    if (sheet != NULL && sheet->rows == SPREADSHEET_ROWS_MAX) {
        end_part(sheet);
        begin_part(sheet);
    }
    if (sheet == NULL || sheet->book->error != LXW_NO_ERROR) {
        return;
    }
    assert(count <= sheet->columns);
    sheet->rows++;
    for (size_t i = 0; i < count; i++) {
        size_t width = put_value(sheet, (lxw_col_t)i, values[i]) + 2;
        sheet->widths[i] = width > sheet->widths[i] ? width : sheet->widths[i];
    }
}

/* ---- the workbook ---- */

static lxw_format *add_format(struct spreadsheet *book, const char *of_numbers)
{
    lxw_format *format = workbook_add_format(book->writer);
    if (format == NULL) {
        note(book, LXW_ERROR_MEMORY_MALLOC_FAILED);
    } else {
        format_set_num_format(format, of_numbers);
    }
    return format;
}

struct spreadsheet *spreadsheet_create_for(const struct spreadsheet_sink *sink)
{
    struct spreadsheet *book = calloc(1, sizeof *book);
    if (book != NULL) {
        arena_init(&book->arena, ARENA_LIMIT);
        book->sink = sink;
    }
    return book;
}

struct spreadsheet *spreadsheet_create(void)
{
    struct spreadsheet *book = spreadsheet_create_for(NULL);
    if (book == NULL) {
        return NULL;
    }
    /* The library needs a path. This file has no name, so no personal data outlives the program. */
    book->file = tmpfile();
    if (book->file != NULL) {
        snprintf(book->path, sizeof book->path, "/proc/self/fd/%d", fileno(book->file));
        book->writer =
            workbook_new_opt(book->path, &(lxw_workbook_options){.constant_memory = LXW_TRUE});
    }
    if (book->writer == NULL) {
        spreadsheet_discard(book);
        return NULL;
    }
    /* With the format "@", a text stays text even when somebody edits its cell. */
    book->text = add_format(book, "@");
    book->sign = add_format(book, "@");
    book->title = add_format(book, "@");
    book->hundredths = add_format(book, "0.00");
    book->day = add_format(book, "dd.mm.yyyy");
    if (book->title != NULL && book->sign != NULL) {
        format_set_align(book->sign, LXW_ALIGN_RIGHT);
        format_set_bold(book->title);
        format_set_bottom(book->title, LXW_BORDER_THIN);
    }
    return book;
}

/* Only workbook_close() closes the temporary files of the sheets. */
static void close_writer(struct spreadsheet *book)
{
    for (struct spreadsheet_tab *sheet = book->sheets; sheet != NULL; sheet = sheet->next) {
        end_part(sheet);
    }
    if (book->writer != NULL) {
        note(book, workbook_close(book->writer));
    }
    book->writer = NULL;
    book->sheets = NULL;
}

int spreadsheet_finish(struct spreadsheet *book, FILE **file, struct error *err)
{
    close_writer(book);
    int status = STATUS_OK;
    if (book->error == LXW_NO_ERROR && spreadsheet_is_whole(book->path, book->sum)) {
        *file = book->file;
        book->file = NULL;
    } else {
        status = error_set(err, STATUS_IO, "the workbook cannot be written (is /tmp full?): %s",
            book->error != LXW_NO_ERROR ? lxw_strerror(book->error) : "a part of it was lost");
    }
    spreadsheet_discard(book);
    return status;
}

void spreadsheet_discard(struct spreadsheet *book)
{
    if (book == NULL) {
        return;
    }
    close_writer(book);
    if (book->file != NULL) {
        (void)fclose(book->file);
    }
    arena_reset(&book->arena);
    free(book);
}
