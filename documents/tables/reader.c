#include "documents/tables/reader.h"

#include "base/control_chars.h"

#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

/* A second string follows the NUL of each cell: its text with line breaks, or "" if it has none. */
static const char empty_cell[2];

/* ---- errors ---- */

size_t reader_limit(const struct reader *reader, size_t limit)
{
    return reader->book->is_large ? limit * WORKBOOK_LARGE_FACTOR : limit;
}

int reader_fail(struct reader *reader, const char *english, const char *russian)
{
    struct notes *notes = reader->notes;
    notes_add(notes, NOTE_FAULT, (struct place){.file = reader->file}, "%s",
        NOTES_IN(notes, english, russian));
    return STATUS_MALFORMED;
}

int reader_too_large(struct reader *reader, const char *excess)
{
    struct notes *notes = reader->notes;
    bool names_flag = !reader->book->is_large && notes->language == NOTES_ENGLISH;
    notes_add(notes, NOTE_FAULT, (struct place){.file = reader->file},
        NOTES_IN(notes, "the file is too large: %s. Divide it%s",
            "Файл слишком большой: %s. Разделите его на части%s"),
        excess, names_flag ? ", or give --large to zhurnalctl import" : "");
    return STATUS_TOO_LARGE;
}

int reader_damaged(struct reader *reader)
{
    return reader_fail(reader,
        "the file is damaged or incomplete. Open it in Excel and save it again as xlsx",
        "Файл повреждён или записан не до конца. Откройте его в Excel и сохраните заново как xlsx");
}

int reader_encrypted(struct reader *reader)
{
    return reader_fail(reader, "the file is protected by a password. Save it without one",
        "Файл защищён паролем. Сохраните его без пароля");
}

static int count_cells(struct reader *reader, size_t count)
{
    struct notes *notes = reader->notes;
    size_t limit = reader_limit(reader, WORKBOOK_CELLS_MAX);
    reader->book->cell_count += count;
    if (reader->book->cell_count <= limit) {
        return STATUS_OK;
    }
    return reader_too_large(reader,
        notes_format(notes,
            NOTES_IN(notes, "it has more than %zu million cells", "в нём больше %zu млн ячеек"),
            limit / 1000000));
}

static int refuse_at(struct reader *reader, const char *what)
{
    struct place place = {reader->file, reader->sheet ? reader->sheet->name : NULL, reader->row, 0};
    notes_add(reader->notes, NOTE_FAULT, place, "%s", what);
    return STATUS_TOO_LARGE;
}

static int refuse_long_text(struct reader *reader)
{
    return refuse_at(reader,
        NOTES_IN(
            reader->notes, "a cell has more than 128 KB of text", "В ячейке больше 128 КБ текста"));
}

/* ---- the text of a cell ---- */

/* Returns ' ' or '\n' for white space, 0 for a character that nobody sees, and else the character.
 */
static int32_t visible(int32_t c, const uint8_t *at, size_t size)
{
    uint32_t control;
    if ((c > ' ' && c < 0x7F) || (c >= L'А' && c <= L'я')) {
        return c;
    }
    if (c == '\n' || c == '\r' || c == '\v' || c == 0x2028 || c == 0x2029) {
        return '\n';
    }
    utf8proc_category_t category = utf8proc_category(c);
    if (c == '\t' || category == UTF8PROC_CATEGORY_ZS) {
        return ' ';
    }
    bool is_control = control_chars_at((const char *)at, size, &control) > 0;
    return is_control || category == UTF8PROC_CATEGORY_CF ? 0 : c;
}

/* Writes at most text.size bytes, and returns how many. */
static size_t tidy(struct bytes text, char *out, bool *needs_nfc)
{
    size_t size = 0;
    char gap = '\0';
    for (size_t at = 0; at < text.size;) {
        int32_t c;
        utf8proc_ssize_t length =
            utf8proc_iterate(text.data + at, (utf8proc_ssize_t)(text.size - at), &c);
        c = length > 0 ? visible(c, text.data + at, text.size - at) : '?';
        at += length > 0 ? (size_t)length : 1;
        if (c == ' ' || c == '\n') {
            gap = c == '\n' || gap == '\n' ? '\n' : ' ';
        } else if (c != 0) {
            if (gap != '\0' && size > 0) {
                out[size++] = gap;
            }
            gap = '\0';
            *needs_nfc = *needs_nfc || (c >= 0x300 && (c < 0x400 || c > 0x482));
            size += (size_t)utf8proc_encode_char(c, (uint8_t *)out + size);
        }
    }
    return size;
}

static const char *store(struct arena *arena, const char *text, size_t size)
{
    bool has_lines = memchr(text, '\n', size) != NULL;
    char *cell = arena_alloc(arena, size + 2 + (has_lines ? size : 0));
    if (cell == NULL) {
        return NULL;
    }
    for (size_t i = 0; i < size; i++) {
        cell[i] = (char)(text[i] == '\n' ? ' ' : text[i]);
    }
    memcpy(cell + size + 1, text, has_lines ? size : 0);
    return cell;
}

/* Unicode normalisation is slow for a long run of combining marks, which no language has. */
static bool has_run_of_marks(const char *text)
{
    enum { RUN_MAX = 30 };
    size_t run = 0;
    for (const uint8_t *at = (const uint8_t *)text; *at != 0 && run <= RUN_MAX;) {
        int32_t c;
        at += utf8proc_iterate(at, -1, &c);
        run = utf8proc_category(c) == UTF8PROC_CATEGORY_MN ||
                utf8proc_category(c) == UTF8PROC_CATEGORY_MC
            ? run + 1
            : 0;
    }
    return run > RUN_MAX;
}

int reader_clean(struct reader *reader, struct bytes text, const char **cell)
{
    *cell = empty_cell;
    if (text.size == 0) {
        return STATUS_OK;
    }
    if (text.size > READER_TEXT_MAX) {
        return refuse_long_text(reader);
    }
    bool needs_nfc = false;
    char *clean = malloc(text.size + 1);
    if (clean == NULL) {
        return STATUS_NO_MEMORY;
    }
    clean[tidy(text, clean, &needs_nfc)] = '\0';
    if (needs_nfc && !has_run_of_marks(clean)) {
        char *composed = (char *)utf8proc_NFC((const uint8_t *)clean);
        free(clean);
        clean = composed;
    }
    const char *stored = clean == NULL ? NULL
        : clean[0] == '\0'             ? empty_cell
                                       : store(reader->notes->arena, clean, strlen(clean));
    free(clean);
    if (stored == NULL) {
        return STATUS_NO_MEMORY;
    }
    *cell = stored;
    return STATUS_OK;
}

int reader_collect(struct reader *reader, struct buffer *text, const char *piece, size_t size)
{
    if (text->size + size > READER_TEXT_MAX) {
        return refuse_long_text(reader);
    }
    return size == 0 ? STATUS_OK : buffer_append(text, piece, size);
}

/* ---- rows ---- */

static int end_row(struct reader *reader)
{
    struct arena *arena = reader->notes->arena;
    struct sheet *sheet = reader->sheet;
    const size_t limit = reader_limit(reader, WORKBOOK_ROWS_MAX);
    uint32_t count = reader->count;
    if (count == 0) {
        return STATUS_OK;
    }
    reader->count = 0;
    if (++reader->row_count > limit) {
        return reader_too_large(reader,
            notes_format(reader->notes,
                NOTES_IN(
                    reader->notes, "it has more than %zu,000 rows", "в нём больше %zu 000 строк"),
                limit / 1000));
    }
    int status = count_cells(reader, count);
    if (status != STATUS_OK) {
        return status;
    }
    const char **cells = arena_take(arena, count * sizeof *cells);
    struct sheet_row *rows =
        arena_grow(arena, sheet->rows, sheet->row_count, sizeof *rows, &sheet->row_room);
    if (cells == NULL || rows == NULL) {
        return STATUS_NO_MEMORY;
    }
    memcpy(cells, reader->cells, count * sizeof *cells);
    rows[sheet->row_count++] = (struct sheet_row){
        .number = reader->row, .count = count, .cells = cells, .is_hidden = reader->is_row_hidden};
    sheet->rows = rows;
    sheet->width = count > sheet->width ? count : sheet->width;
    return STATUS_OK;
}

int reader_row(struct reader *reader, uint32_t number, bool is_hidden)
{
    if (reader->sheet == NULL || number <= reader->row) {
        return reader_damaged(reader);
    }
    int status = end_row(reader);
    reader->row = number;
    reader->is_row_hidden = is_hidden;
    return status;
}

int reader_put(struct reader *reader, size_t column, const char *cell)
{
    if (cell[0] == '\0') {
        return STATUS_OK;
    }
    if (reader->sheet == NULL || reader->row == 0) {
        return reader_damaged(reader);
    }
    if (column >= WORKBOOK_COLUMNS_MAX) {
        return refuse_at(reader,
            NOTES_IN(reader->notes,
                "the row has more than 1,000 columns. Delete those that you do not need",
                "В строке больше 1000 столбцов. Удалите лишние"));
    }
    while (reader->count <= column) {
        reader->cells[reader->count++] = empty_cell;
    }
    reader->cells[column] = cell;
    return STATUS_OK;
}

int reader_text(struct reader *reader, size_t column, struct bytes text)
{
    const char *cell;
    int status = reader_clean(reader, text, &cell);
    return status != STATUS_OK ? status : reader_put(reader, column, cell);
}

/* ---- merged cells ---- */

int reader_merge(struct reader *reader, struct cell_range range)
{
    int status = count_cells(reader, 1);
    if (status != STATUS_OK) {
        return status;
    }
    struct cell_range *merges = arena_grow(reader->notes->arena, reader->merges,
        reader->merge_count, sizeof *merges, &reader->merge_room);
    if (merges == NULL) {
        return STATUS_NO_MEMORY;
    }
    reader->merges = merges;
    merges[reader->merge_count++] = range;
    return STATUS_OK;
}

size_t sheet_row_from(const struct sheet *sheet, uint32_t number)
{
    size_t low = 0;
    for (size_t high = sheet->row_count; low < high;) {
        size_t middle = low + (high - low) / 2;
        if (sheet->rows[middle].number < number) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* Cells with equal texts may share their memory. A merged cell gets its own, so that the address
 * shows which cells it covers. The text with line breaks is stored after it. */
static int copy_text(struct reader *reader, const char **text)
{
    const size_t plain = strlen(*text) + 1;
    const size_t size = plain + strlen(*text + plain);
    const int status = count_cells(reader, size / sizeof *text);
    const char *copy = status == STATUS_OK ? arena_copy(reader->notes->arena, *text, size) : NULL;
    *text = copy != NULL ? copy : *text;
    return status == STATUS_OK && copy == NULL ? STATUS_NO_MEMORY : status;
}

static int spread(struct reader *reader, struct cell_range range)
{
    struct sheet *sheet = reader->sheet;
    size_t first = sheet_row_from(sheet, range.first_row);
    if (sheet_text(sheet, first, range.first_column)[0] == '\0' ||
        sheet->rows[first].number != range.first_row || range.last_column < range.first_column) {
        return STATUS_OK;
    }
    int status = copy_text(reader, &sheet->rows[first].cells[range.first_column]);
    if (status != STATUS_OK) {
        return status;
    }
    const char *text = sheet_text(sheet, first, range.first_column);
    size_t end = range.last_column < sheet->width ? range.last_column + 1 : sheet->width;
    for (size_t r = first; r < sheet->row_count && sheet->rows[r].number <= range.last_row; r++) {
        struct sheet_row *row = &sheet->rows[r];
        status = count_cells(reader, row->merged ? end - range.first_column : sheet->width);
        if (status != STATUS_OK) {
            return status;
        }
        if (row->merged == NULL) {
            row->merged = arena_alloc(reader->notes->arena, sheet->width * sizeof *row->merged);
        }
        if (row->merged == NULL) {
            return STATUS_NO_MEMORY;
        }
        for (size_t column = range.first_column + (r == first); column < end; column++) {
            row->merged[column] = text;
            /* Some programs keep a text in each covered cell, where nobody sees it. */
            if (column < row->count) {
                row->cells[column] = empty_cell;
            }
        }
    }
    return STATUS_OK;
}

/* Each row must end with a filled cell, also after merged cells have covered some. */
static void trim_rows(struct sheet *sheet)
{
    size_t kept = 0;
    for (size_t i = 0; i < sheet->row_count; i++) {
        struct sheet_row row = sheet->rows[i];
        while (row.count > 0 && row.cells[row.count - 1][0] == '\0') {
            row.count--;
        }
        if (row.count > 0) {
            sheet->rows[kept++] = row;
        }
    }
    sheet->row_count = kept;
}

/* ---- sheets ---- */

int reader_end_sheet(struct reader *reader)
{
    int status = STATUS_OK;
    if (reader->sheet != NULL) {
        status = end_row(reader);
        for (size_t i = 0; i < reader->merge_count && status == STATUS_OK; i++) {
            status = spread(reader, reader->merges[i]);
        }
        trim_rows(reader->sheet);
    }
    reader->sheet = NULL;
    reader->merge_count = 0;
    reader->row = 0;
    return status;
}

static const char *file_title(struct notes *notes, const char *file)
{
    if (file == NULL) {
        return "";
    }
    const char *slash = strrchr(file, '/');
    const char *base = slash != NULL ? slash + 1 : file;
    const char *dot = strrchr(base, '.');
    return dot == NULL ? base : notes_format(notes, "%.*s", (int)(dot - base), base);
}

int reader_sheet(struct reader *reader, const char *name, bool is_hidden)
{
    struct workbook *book = reader->book;
    int status = reader_end_sheet(reader);
    if (status == STATUS_OK && name != NULL) {
        status = reader_clean(reader, bytes_of_text(name), &name);
    }
    if (status != STATUS_OK) {
        return status;
    }
    if (book->count == WORKBOOK_SHEETS_MAX) {
        return refuse_at(reader,
            NOTES_IN(reader->notes, "there are more than 1,000 sheets. Divide the file",
                "Листов больше 1000. Разделите файл на части"));
    }
    struct sheet *sheets =
        arena_grow(reader->notes->arena, book->sheets, book->count, sizeof *sheets, &book->room);
    if (sheets == NULL) {
        return STATUS_NO_MEMORY;
    }
    name = name != NULL ? notes_excerpt(reader->notes, name) : NULL;
    book->sheets = sheets;
    reader->sheet = &sheets[book->count++];
    *reader->sheet = (struct sheet){.file = reader->file,
        .name = name,
        .title = name != NULL ? name : file_title(reader->notes, reader->file),
        .file_title = file_title(reader->notes, reader->file),
        .is_hidden = is_hidden};
    return STATUS_OK;
}

const char *sheet_text(const struct sheet *sheet, size_t row, size_t column)
{
    bool is_there = row < sheet->row_count && column < sheet->rows[row].count;
    return is_there ? sheet->rows[row].cells[column] : empty_cell;
}

const char *sheet_spread(const struct sheet *sheet, size_t row, size_t column)
{
    const char **merged = row < sheet->row_count ? sheet->rows[row].merged : NULL;
    if (merged != NULL && column < sheet->width && merged[column] != NULL) {
        return merged[column];
    }
    return sheet_text(sheet, row, column);
}

const char *sheet_lines(const struct sheet *sheet, size_t row, size_t column)
{
    const char *text = sheet_spread(sheet, row, column);
    const char *lines = text + strlen(text) + 1;
    return lines[0] != '\0' ? lines : text;
}

struct place sheet_place(const struct sheet *sheet, size_t row, size_t column)
{
    return (struct place){.file = sheet->file,
        .sheet = sheet->name,
        .row = row < sheet->row_count ? sheet->rows[row].number : 0,
        .column = column != SHEET_WHOLE ? sheet->first_column + (uint32_t)column + 1 : 0};
}
