/* Reads xlsx (ECMA-376, part 1, chapter 18). The workbook names its sheets, and a file of relations
 * says where they, the shared strings and the styles are in the zip. */
#include "base/text_match.h"
#include "documents/tables/reader.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

enum { RELATIONS_MAX = 4 * WORKBOOK_SHEETS_MAX, FORMATS_MAX = 1024, STYLES_MAX = 65536 };
/* More comments of cells would crowd out the other warnings: see NOTES_KEPT_MAX. */
enum { COMMENTS_MAX = 200, COMMENT_SIZE_MAX = 1000 };

struct part {
    const char *id;
    const char *name; /* The path of a relation, or the name of a sheet. */
    bool is_hidden;
};

struct parts {
    struct part *at;
    size_t count, room;
};

struct xlsx {
    struct reader *reader;
    zip_t *zip;
    const char *folder; /* The workbook's folder, such as "xl/". */
    const char *workbook, *strings_path, *styles_path;
    struct parts relations, sheets;
    bool is_1904;
    struct buffer strings;        /* The shared strings, as an array of const char *. */
    struct buffer styles;         /* One byte for each style: its enum number_style. */
    uint8_t formats[FORMATS_MAX]; /* By id: 1 + the enum number_style, or 0. */
    struct buffer fonts;          /* One byte for each font: whether it strikes out. */
    struct buffer struck;         /* One byte for each style: whether its font strikes out. */
    bool in_cell_styles, in_fonts;
    bool row_is_struck;        /* A cell of this row was named as struck out. */
    const char *comments_path; /* The current sheet's comments, or "". */
    struct place comment_place;
    size_t comment_count;
    /* The string or cell that is being read. */
    struct buffer text;
    bool in_text, in_phonetics, has_formula;
    char type[16];
    size_t style, column;
};

static bool is(const char *name, const char *expected)
{
    return strcmp(name, expected) == 0;
}

static bool is_true(const char *value)
{
    return is(value, "1") || is(value, "true");
}

static const char *base_of(const char *path)
{
    return strrchr(path, '/') != NULL ? strrchr(path, '/') + 1 : path;
}

/* The relations of "xl/workbook.xml" are in "xl/_rels/workbook.xml.rels". */
static const char *relations_of(struct xlsx *x, const char *path)
{
    const char *base = base_of(path);
    return notes_format(x->reader->notes, "%.*s_rels/%s.rels", (int)(base - path), path, base);
}

static int read_part(struct xlsx *x, const char *path, struct xml_handler handler)
{
    handler.context = x;
    return unzip_read_xml(x->reader, x->zip, unzip_find(x->zip, path), &handler);
}

static int add_part(struct xlsx *x, struct parts *parts, struct part part)
{
    struct notes *notes = x->reader->notes;
    if (parts->count == RELATIONS_MAX) {
        return reader_damaged(x->reader);
    }
    struct part *at = arena_grow(notes->arena, parts->at, parts->count, sizeof *at, &parts->room);
    if (at == NULL) {
        return STATUS_NO_MEMORY;
    }
    parts->at = at;
    at[parts->count++] = (struct part){notes_format(notes, "%.64s", part.id),
        notes_format(notes, "%.500s", part.name), part.is_hidden};
    return STATUS_OK;
}

/* ---- the workbook ---- */

static const char *path_of(struct xlsx *x, const char *target)
{
    return notes_format(x->reader->notes, "%s%.400s", target[0] == '/' ? "" : x->folder,
        target + (target[0] == '/'));
}

static int on_relation(void *context, const struct xml_element *element)
{
    struct xlsx *x = context;
    const char *type = xml_attribute(element, "Type");
    if (!text_ends_with(type, "/officeDocument") && !text_ends_with(type, "/sharedStrings") &&
        !text_ends_with(type, "/styles") && !text_ends_with(type, "sheet")) {
        return STATUS_OK;
    }
    const char *path = path_of(x, xml_attribute(element, "Target"));
    if (!text_ends_with(type, "sheet")) {
        *(text_ends_with(type, "/styles")                ? &x->styles_path
                : text_ends_with(type, "/sharedStrings") ? &x->strings_path
                                                         : &x->workbook) = path;
        return STATUS_OK;
    }
    return add_part(x, &x->relations, (struct part){xml_attribute(element, "Id"), path, false});
}

static int on_workbook(void *context, const struct xml_element *element)
{
    struct xlsx *x = context;
    if (is(element->name, "workbookPr") && element->depth == 1) {
        x->is_1904 = is_true(xml_attribute(element, "date1904"));
    } else if (is(element->name, "sheet")) {
        const char *state = xml_attribute(element, "state");
        return add_part(x, &x->sheets,
            (struct part){xml_attribute(element, "id"), xml_attribute(element, "name"),
                is(state, "hidden") || is(state, "veryHidden")});
    }
    return STATUS_OK;
}

static int on_font(struct xlsx *x, const struct xml_element *element)
{
    const char *value = xml_attribute(element, "val");
    if (element->depth == 2 && x->fonts.size < STYLES_MAX) {
        return buffer_append(&x->fonts, "", 1);
    }
    if (is(element->name, "strike") && x->fonts.size > 0) {
        x->fonts.bytes[x->fonts.begin + x->fonts.size - 1] = *value == '\0' || is_true(value);
    }
    return STATUS_OK;
}

static int on_style(void *context, const struct xml_element *element)
{
    struct xlsx *x = context;
    unsigned long id = strtoul(xml_attribute(element, "numFmtId"), NULL, 10);
    if (element->depth == 1) {
        x->in_cell_styles = is(element->name, "cellXfs");
        x->in_fonts = is(element->name, "fonts");
    } else if (x->in_fonts) {
        return on_font(x, element);
    } else if (element->depth == 2 && is(element->name, "numFmt") && id < FORMATS_MAX) {
        x->formats[id] = (uint8_t)(1 + cell_number_style(0, xml_attribute(element, "formatCode")));
    } else if (x->in_cell_styles && is(element->name, "xf") && x->styles.size < STYLES_MAX) {
        uint8_t style = id >= FORMATS_MAX ? NUMBER_PLAIN
            : x->formats[id] != 0         ? (uint8_t)(x->formats[id] - 1)
                                          : (uint8_t)cell_number_style((unsigned)id, NULL);
        const size_t font = strtoul(xml_attribute(element, "fontId"), NULL, 10);
        const uint8_t is_struck = font < x->fonts.size ? buffer_bytes(&x->fonts).data[font] : 0;
        const int status = buffer_append(&x->struck, &is_struck, 1);
        return status != STATUS_OK ? status : buffer_append(&x->styles, &style, 1);
    }
    return STATUS_OK;
}

/* ---- texts ---- */

static int on_text(void *context, const char *text, size_t size)
{
    struct xlsx *x = context;
    return x->in_text ? reader_collect(x->reader, &x->text, text, size) : STATUS_OK;
}

/* A rich text has several <t>. Those within <rPh> only say how to pronounce it. */
static void follow_text(struct xlsx *x, const char *name, bool begins)
{
    if (is(name, "rPh")) {
        x->in_phonetics = begins;
    }
    x->in_text = begins && !x->in_phonetics && (is(name, "t") || is(name, "v"));
}

/* Excel writes a character that XML forbids as _x000D_. */
static int clean_text(struct xlsx *x, const char **cell)
{
    enum { ESCAPE_SIZE = sizeof "_x000D_" - 1 };
    int status = buffer_append(&x->text, "", 1);
    if (status != STATUS_OK) {
        return status;
    }
    char *begin = (char *)x->text.bytes + x->text.begin;
    char *to = begin;
    for (const char *at = begin; *at != '\0';) {
        if (at[0] == '_' && at[1] == 'x' && strspn(at + 2, "0123456789ABCDEFabcdef") == 4 &&
            at[ESCAPE_SIZE - 1] == '_') {
            to += utf8proc_encode_char((int32_t)strtol(at + 2, NULL, 16), (uint8_t *)to);
            at += ESCAPE_SIZE;
        } else {
            *to++ = *at++;
        }
    }
    status = reader_clean(x->reader, bytes_of(begin, (size_t)(to - begin)), cell);
    buffer_clear(&x->text);
    return status;
}

static int on_string(void *context, const struct xml_element *element)
{
    follow_text(context, element->name, true);
    return STATUS_OK;
}

static int on_string_end(void *context, const char *name)
{
    struct xlsx *x = context;
    const char *cell;
    follow_text(x, name, false);
    if (!is(name, "si")) {
        return STATUS_OK;
    }
    if (x->strings.size / sizeof cell == reader_limit(x->reader, WORKBOOK_CELLS_MAX)) {
        return reader_damaged(x->reader);
    }
    int status = clean_text(x, &cell);
    return status != STATUS_OK ? status : buffer_append(&x->strings, &cell, sizeof cell);
}

/* ---- a sheet ---- */

/* Parses a reference such as "C7". It makes the column count from 0, as the reader does. */
static const char *read_reference(const char *text, uint32_t *row, uint32_t *column)
{
    *row = *column = 0;
    text = notes_read_reference(text, row, column);
    --*column;
    return text;
}

static int on_cell(void *context, const struct xml_element *element)
{
    struct xlsx *x = context;
    const char *name = element->name;
    follow_text(x, name, true);
    if (is(name, "c")) {
        const char *reference = xml_attribute(element, "r");
        uint32_t row;
        uint32_t column;
        (void)read_reference(reference, &row, &column);
        x->column = reference[0] != '\0' ? column : x->column;
        x->style = strtoul(xml_attribute(element, "s"), NULL, 10);
        (void)snprintf(x->type, sizeof x->type, "%s", xml_attribute(element, "t"));
        x->has_formula = false;
        buffer_clear(&x->text);
    } else if (is(name, "f")) {
        x->has_formula = true;
    } else if (is(name, "row") && element->depth == 2) {
        uint32_t number = (uint32_t)strtoul(xml_attribute(element, "r"), NULL, 10);
        x->column = 0;
        x->row_is_struck = false;
        return reader_row(x->reader, number > 0 ? number : x->reader->row + 1,
            is_true(xml_attribute(element, "hidden")));
    } else if (is(name, "mergeCell")) {
        struct cell_range range;
        const char *rest =
            read_reference(xml_attribute(element, "ref"), &range.first_row, &range.first_column);
        if (*rest == ':') {
            (void)read_reference(rest + 1, &range.last_row, &range.last_column);
            return reader_merge(x->reader, range);
        }
    }
    return STATUS_OK;
}

static int put_value(struct xlsx *x, const char *value)
{
    char written[CELL_NUMBER_SIZE];
    char *end;
    if (is(x->type, "s")) {
        const char *cell;
        size_t index = strtoul(value, &end, 10);
        if (end == value || index >= x->strings.size / sizeof cell) {
            return reader_damaged(x->reader);
        }
        memcpy(&cell, buffer_bytes(&x->strings).data + index * sizeof cell, sizeof cell);
        return reader_put(x->reader, x->column, cell);
    }
    double number = strtod(value, &end);
    if (is(x->type, "b")) {
        value = is_true(value) ? "true" : "false";
    } else if (is(x->type, "d")) {
        value = cell_number_of_iso(value, written);
    } else if (end != value && *end == '\0') {
        struct bytes styles = buffer_bytes(&x->styles);
        enum number_style style = x->style < styles.size ? styles.data[x->style] : NUMBER_PLAIN;
        value = cell_number_text(number, style, x->is_1904, written);
    }
    return reader_text(x->reader, x->column, bytes_of_text(value));
}

static struct place place_of_cell(const struct xlsx *x)
{
    return (struct place){
        x->reader->file, x->reader->sheet->name, x->reader->row, (uint32_t)x->column + 1};
}

/* Secretaries strike out pupils who have left. */
static void warn_if_struck(struct xlsx *x)
{
    struct notes *notes = x->reader->notes;
    if (!x->row_is_struck && x->style < x->struck.size && buffer_bytes(&x->struck).data[x->style]) {
        x->row_is_struck = true;
        notes_add(notes, NOTE_WARNING, place_of_cell(x), "%s",
            NOTES_IN(notes, "the text is struck out, but it is read. Delete what no longer applies",
                "Текст зачёркнут, но прочитан. Удалите из файла то, что уже не действует"));
    }
}

static int end_cell(struct xlsx *x)
{
    static const char no_result[] = "#NO_RESULT";
    struct notes *notes = x->reader->notes;
    bool is_text = is(x->type, "str") || is(x->type, "inlineStr");
    if (x->text.size == 0 && x->has_formula && !is_text) {
        /* Store a placeholder: an empty cell would look like a missing name, date or mark. */
        notes_add(notes, NOTE_WARNING, place_of_cell(x), "%s",
            NOTES_IN(notes, "the formula has no saved result. Open the file in Excel and save it",
                "У формулы нет сохранённого значения. Откройте файл в Excel и сохраните его"));
        return reader_text(x->reader, x->column, bytes_of(no_result, sizeof no_result - 1));
    }
    if (x->text.size == 0) {
        return STATUS_OK;
    }
    warn_if_struck(x);
    if (is_text) {
        const char *cell;
        int status = clean_text(x, &cell);
        return status != STATUS_OK ? status : reader_put(x->reader, x->column, cell);
    }
    int status = buffer_append(&x->text, "", 1);
    return status != STATUS_OK ? status : put_value(x, (const char *)buffer_bytes(&x->text).data);
}

static int on_cell_end(void *context, const char *name)
{
    struct xlsx *x = context;
    follow_text(x, name, false);
    if (!is(name, "c")) {
        return STATUS_OK;
    }
    int status = end_cell(x);
    buffer_clear(&x->text);
    x->column++;
    return status;
}

/* ---- the notes of cells: one may say who must not read a diary ---- */

/* Sheets lie one folder below the workbook, so "../" leads to its folder. */
static int on_sheet_relation(void *context, const struct xml_element *element)
{
    struct xlsx *x = context;
    const char *target = xml_attribute(element, "Target");
    if (text_ends_with(xml_attribute(element, "Type"), "/comments")) {
        x->comments_path = path_of(x, target + (strncmp(target, "../", 3) == 0 ? 3 : 0));
    }
    return STATUS_OK;
}

static int on_comment(void *context, const struct xml_element *element)
{
    struct xlsx *x = context;
    follow_text(x, element->name, true);
    if (is(element->name, "comment")) {
        struct place *place = &x->comment_place;
        place->row = place->column = 0;
        (void)notes_read_reference(xml_attribute(element, "ref"), &place->row, &place->column);
        buffer_clear(&x->text);
    }
    return STATUS_OK;
}

/* A long note is cut, because it is no reason to refuse the file. */
static int on_comment_text(void *context, const char *text, size_t size)
{
    struct xlsx *x = context;
    const size_t room = x->text.size < COMMENT_SIZE_MAX ? COMMENT_SIZE_MAX - x->text.size : 0;
    size_t kept = size < room ? size : room;
    while (kept < size && ((uint8_t)text[kept] & 0xC0) == 0x80) {
        kept++;
    }
    return on_text(x, text, kept);
}

static int on_comment_end(void *context, const char *name)
{
    struct xlsx *x = context;
    struct notes *notes = x->reader->notes;
    const char *text;
    follow_text(x, name, false);
    if (!is(name, "comment") || x->comment_count++ > COMMENTS_MAX) {
        return STATUS_OK;
    }
    if (x->comment_count > COMMENTS_MAX) {
        notes_add(notes, NOTE_WARNING, x->comment_place, "%s",
            NOTES_IN(notes, "the further notes of cells are not read either. Read them in Excel",
                "Остальные примечания к ячейкам тоже не прочитаны. Прочитайте их в Excel"));
        return STATUS_OK;
    }
    const int status = clean_text(x, &text);
    if (status == STATUS_OK) {
        notes_add(notes, NOTE_WARNING, x->comment_place,
            NOTES_IN(notes, "the cell's note '%s' is not read, and changes nothing",
                "Примечание к ячейке «%s» не прочитано и ни на что не повлияет"),
            text);
    }
    return status;
}

static int warn_of_comments(struct xlsx *x, const char *path, const char *sheet_name)
{
    const char *relations = relations_of(x, path);
    int status = STATUS_OK;
    x->comments_path = "";
    x->comment_place = (struct place){.file = x->reader->file, .sheet = sheet_name};
    if (unzip_find(x->zip, relations) >= 0) {
        status = read_part(x, relations, (struct xml_handler){.begin = on_sheet_relation});
    }
    if (status == STATUS_OK && unzip_find(x->zip, x->comments_path) >= 0) {
        status = read_part(x, x->comments_path,
            (struct xml_handler){on_comment, on_comment_text, on_comment_end, NULL});
    }
    return status;
}

/* ---- the file ---- */

static int read_sheet(struct xlsx *x, const struct part *sheet)
{
    for (size_t i = 0; i < x->relations.count; i++) {
        if (is(x->relations.at[i].id, sheet->id)) {
            int status = reader_sheet(x->reader, sheet->name, sheet->is_hidden);
            const char *path = x->relations.at[i].name;
            if (status == STATUS_OK) {
                status =
                    read_part(x, path, (struct xml_handler){on_cell, on_text, on_cell_end, NULL});
            }
            return status != STATUS_OK ? status : warn_of_comments(x, path, sheet->name);
        }
    }
    return reader_damaged(x->reader);
}

static int read_workbook(struct xlsx *x)
{
    struct notes *notes = x->reader->notes;
    const struct xml_handler relations = {.begin = on_relation};
    int status = STATUS_OK;
    if (unzip_find(x->zip, "_rels/.rels") >= 0) {
        status = read_part(x, "_rels/.rels", relations);
    }
    const char *workbook = x->workbook;
    x->folder = notes_format(notes, "%.*s", (int)(base_of(workbook) - workbook), workbook);
    if (status == STATUS_OK) {
        status = read_part(x, relations_of(x, workbook), relations);
    }
    if (status == STATUS_OK) {
        status = read_part(x, workbook, (struct xml_handler){.begin = on_workbook});
    }
    if (status == STATUS_OK && unzip_find(x->zip, x->styles_path) >= 0) {
        status = read_part(x, x->styles_path, (struct xml_handler){.begin = on_style});
    }
    if (status == STATUS_OK && unzip_find(x->zip, x->strings_path) >= 0) {
        status = read_part(
            x, x->strings_path, (struct xml_handler){on_string, on_text, on_string_end, NULL});
    }
    for (size_t i = 0; i < x->sheets.count && status == STATUS_OK; i++) {
        status = read_sheet(x, &x->sheets.at[i]);
    }
    return status;
}

int xlsx_read(struct reader *reader, zip_t *zip)
{
    struct xlsx x = {.reader = reader,
        .zip = zip,
        .folder = "",
        .workbook = "xl/workbook.xml",
        .strings_path = "xl/sharedStrings.xml",
        .styles_path = "xl/styles.xml"};
    int status = read_workbook(&x);
    buffer_deinit(&x.strings);
    buffer_deinit(&x.styles);
    buffer_deinit(&x.fonts);
    buffer_deinit(&x.struck);
    buffer_deinit(&x.text);
    return status;
}
