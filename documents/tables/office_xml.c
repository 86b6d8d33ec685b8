/* Three kinds of XML hold tables in nearly the same way, under other names: OpenDocument (ods,
 * odt), Word's docx, and Excel's «XML Spreadsheet 2003», which many programs export as ".xls". A
 * text document becomes one sheet, in which a paragraph outside the tables is a row of one cell.
 * It is read as it is shown, with all tracked changes accepted. */
#include "documents/tables/reader.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { REPEAT_MAX = 1 << 24 };

struct office {
    struct reader *reader;
    bool is_spreadsheet, is_word;
    /* A style may hide a sheet or a text. This lists such styles as "|ta2||T3|". */
    char style[128], hiding_styles[2048];
    unsigned depth;
    unsigned skipped_depth; /* The depth of the element that is being skipped, or 0. */
    unsigned cell_depth;    /* The depth of the cell or paragraph that is being read, or 0. */
    unsigned text_depth;    /* The depth of the element that has the cell's text, or 0. */
    struct buffer text;
    char value[CELL_NUMBER_SIZE]; /* The value, if the text is only its formatted form. */
    bool is_iso;                  /* The text is a date with a time. */
    bool has_picture;             /* A table's cell has a picture or a formula. */
    uint32_t next_row, row_repeat;
    uint32_t column, width, repeat;
    /* These fields are only for Word. The depths are those of open elements, or 0. */
    unsigned row_depth, run_depth;
    unsigned style_depth;  /* The depth of a paragraph's properties. */
    bool is_in_letters;    /* Inside <t>. The text of other elements is not a cell's content. */
    bool is_row_deleted;   /* The next row takes its place. */
    bool is_break_deleted; /* The next paragraph continues this one. */
    bool is_paragraph_hidden, is_run_hidden;
    size_t size_before_choice;
};

static bool is_one_of(const char *name, const char *const *names)
{
    while (*names != NULL && strcmp(name, *names) != 0) {
        names++;
    }
    return *names != NULL;
}

#define IS(name, ...) is_one_of(name, (const char *const[]){__VA_ARGS__, NULL})

static uint32_t number_of(const struct xml_element *element, const char *name, uint32_t otherwise)
{
    unsigned long number = strtoul(xml_attribute(element, name), NULL, 10);
    return number == 0 ? otherwise : number < REPEAT_MAX ? (uint32_t)number : REPEAT_MAX;
}

static int merge(struct office *o, uint32_t first_row, uint32_t rows, uint32_t columns)
{
    if (rows == 1 && columns == 1) {
        return STATUS_OK;
    }
    return reader_merge(o->reader,
        (struct cell_range){first_row, first_row + rows - 1, o->column, o->column + columns - 1});
}

static int begin_row(struct office *o, const struct xml_element *element)
{
    o->row_depth = o->depth;
    if (o->is_row_deleted) {
        o->is_row_deleted = false;
        o->column = 0;
        return STATUS_OK;
    }
    int status = o->reader->sheet == NULL ? reader_sheet(o->reader, NULL, false) : STATUS_OK;
    uint32_t number = number_of(element, "Index", o->next_row);
    o->row_repeat = number_of(element, "number-rows-repeated", 1);
    o->next_row = number + o->row_repeat + number_of(element, "Span", 0);
    o->column = 0;
    bool is_hidden = IS(xml_attribute(element, "visibility"), "collapse", "filter") ||
        IS(xml_attribute(element, "Hidden"), "1");
    return status != STATUS_OK ? status : reader_row(o->reader, number, is_hidden);
}

static int repeat_row(struct office *o)
{
    struct reader *reader = o->reader;
    uint32_t count = reader->count;
    int status = STATUS_OK;
    for (uint32_t i = 1; i < o->row_repeat && count > 0 && status == STATUS_OK; i++) {
        status = reader_row(reader, reader->row + 1, reader->is_row_hidden);
        reader->count = count; /* The reader still holds the cells of the row to repeat. */
    }
    return status;
}

/* OpenDocument has the value of a cell in its attributes. */
static void take_value(struct office *o, const struct xml_element *element)
{
    const char *day = xml_attribute(element, "date-value");
    const char *time = xml_attribute(element, "time-value"); /* Such as "PT08H30M00S". */
    const char *number = xml_attribute(element, "value");
    if (day[0] != '\0') {
        (void)cell_number_of_iso(day, o->value);
    } else if (strlen(time) >= sizeof "PT08H30" && time[4] == 'H') {
        (void)snprintf(o->value, sizeof o->value, "%.2s:%.2s", time + 2, time + 5);
    } else if (number[0] != '\0') {
        (void)cell_number_text(strtod(number, NULL), NUMBER_PLAIN, false, o->value);
    } else {
        (void)snprintf(o->value, sizeof o->value, "%s", xml_attribute(element, "boolean-value"));
    }
}

static int begin_cell(struct office *o, const struct xml_element *element)
{
    o->cell_depth = o->depth;
    o->column = number_of(element, "Index", o->column + 1) - 1;
    o->repeat = number_of(element, "number-columns-repeated", 1);
    o->width = 1 + number_of(element, "MergeAcross", 0);
    o->is_iso = o->has_picture = o->is_break_deleted = false;
    buffer_clear(&o->text);
    take_value(o, element);
    return merge(o, o->reader->row,
        number_of(element, "number-rows-spanned", 1 + number_of(element, "MergeDown", 0)),
        number_of(element, "number-columns-spanned", o->width));
}

static int end_cell(struct office *o)
{
    const char *cell = "";
    int status = buffer_append(&o->text, "", 1);
    if (status == STATUS_OK) {
        const char *text = (const char *)buffer_bytes(&o->text).data;
        text = o->is_iso ? cell_number_of_iso(text, o->value) : o->value[0] ? o->value : text;
        status = reader_clean(o->reader, bytes_of_text(text), &cell);
    }
    for (uint32_t i = 0; i < o->repeat && cell[0] != '\0' && status == STATUS_OK; i++) {
        status = reader_put(o->reader, o->column + i, cell);
    }
    /* A picture without a text, such as a pupil's photograph, loses no words and needs no note. */
    if (o->has_picture && cell[0] != '\0' && status == STATUS_OK) {
        const struct reader *reader = o->reader;
        notes_add(reader->notes, NOTE_WARNING,
            (struct place){reader->file, reader->sheet->name, reader->row, o->column + 1}, "%s",
            NOTES_IN(reader->notes,
                "this text has a picture or a formula, but only plain text is read: check it",
                "В тексте есть рисунок или формула, а читается только простой текст. Проверьте "
                "его"));
    }
    uint32_t next = o->column + o->repeat - 1 + o->width;
    o->column = next < REPEAT_MAX ? next : REPEAT_MAX;
    o->cell_depth = 0;
    return status;
}

static int begin_within_cell(struct office *o, const struct xml_element *element)
{
    const char *name = element->name;
    o->has_picture |=
        o->text_depth > o->cell_depth && IS(name, "object", "drawing", "pict", "oMath", "image");
    if (IS(name, "p", "h", "Data") && o->text_depth == 0) {
        o->text_depth = o->depth;
        o->is_iso = IS(xml_attribute(element, "Type"), "DateTime");
    }
    if (IS(name, "p") && o->is_break_deleted) {
        o->is_break_deleted = false;
    } else if (IS(name, "p", "br", "cr", "line-break", "s", "tab", "ptab") && o->text.size > 0) {
        return reader_collect(o->reader, &o->text, IS(name, "s", "tab", "ptab") ? " " : "\n", 1);
    }
    if (IS(name, "noBreakHyphen")) {
        return reader_collect(o->reader, &o->text, "-", 1);
    }
    if (o->depth != o->cell_depth + 2) {
        return STATUS_OK; /* A table nested in this cell does not change the cell's shape. */
    }
    if (IS(name, "hMerge") && !IS(xml_attribute(element, "val"), "restart") && o->column > 0) {
        const uint32_t row = o->reader->row;
        return reader_merge(o->reader, (struct cell_range){row, row, o->column - 1, o->column});
    }
    if (IS(name, "gridSpan")) {
        o->width = number_of(element, "val", 1);
        return merge(o, o->reader->row, 1, o->width);
    }
    if (IS(name, "vMerge") && !IS(xml_attribute(element, "val"), "restart")) {
        return merge(o, o->reader->row - 1, 2, o->width);
    }
    return STATUS_OK;
}

static bool is_on(const struct xml_element *property)
{
    return !IS(xml_attribute(property, "val"), "0", "false", "off");
}

static int follow_styles(void *context, const struct xml_element *element)
{
    struct office *o = context;
    const bool hides = IS(element->name, "table-properties", "text-properties")
        ? IS(xml_attribute(element, "display"), "false", "none")
        : IS(element->name, "vanish") && is_on(element);
    if (IS(element->name, "style")) {
        (void)snprintf(o->style, sizeof o->style, "|%s|",
            xml_attribute(element, o->is_word ? "styleId" : "name"));
    } else if (hides) {
        size_t size = strlen(o->hiding_styles);
        (void)snprintf(o->hiding_styles + size, sizeof o->hiding_styles - size, "%s", o->style);
    }
    return STATUS_OK;
}

static bool has_hiding_style(const struct office *o, const struct xml_element *element)
{
    char style[sizeof o->style];
    const char *name = xml_attribute(element, o->is_word ? "val" : "style-name");
    return name[0] != '\0' && snprintf(style, sizeof style, "|%s|", name) > 0 &&
        strstr(o->hiding_styles, style) != NULL;
}

/* Word hides a run by the style of its paragraph, by its own style, or directly. Two styles that
 * hide cancel each other. */
static void follow_hidden_runs(struct office *o, const struct xml_element *element)
{
    const char *name = element->name;
    if (IS(name, "p", "pStyle")) {
        o->is_paragraph_hidden = has_hiding_style(o, element);
    } else if (IS(name, "r")) {
        o->run_depth = o->depth;
        o->is_run_hidden = o->is_paragraph_hidden;
    } else if (IS(name, "rStyle")) {
        o->is_run_hidden = o->is_paragraph_hidden != has_hiding_style(o, element);
    } else if (IS(name, "vanish")) {
        o->is_run_hidden = is_on(element);
    } else if (o->is_run_hidden && o->depth == o->run_depth + 1 && !IS(name, "rPr")) {
        o->skipped_depth = o->run_depth;
    }
}

/* A property, such as "deleted", is two levels below its row or cell. */
static void follow_word(struct office *o, const struct xml_element *element)
{
    const char *name = element->name;
    const unsigned owner = o->depth - 2;
    o->is_in_letters = IS(name, "t");
    follow_hidden_runs(o, element);
    if (IS(name, "gridBefore") && o->cell_depth == 0) {
        o->column = number_of(element, "val", 0);
    } else if (IS(name, "del") && o->cell_depth == 0 && owner == o->row_depth) {
        o->is_row_deleted = true;
        o->skipped_depth = owner;
    } else if (IS(name, "cellDel") && owner == o->cell_depth) {
        o->cell_depth = 0;
        o->skipped_depth = owner;
    } else if (IS(name, "del", "moveFrom") && owner == o->style_depth) {
        o->is_break_deleted = true;
    } else if (IS(name, "pPr")) {
        o->style_depth = o->depth;
    } else if (IS(name, "Choice")) {
        o->size_before_choice = o->text.size;
    } else if (IS(name, "Fallback") && o->text.size > o->size_before_choice) {
        o->skipped_depth = o->depth; /* <Fallback> repeats the text for older programs. */
    }
}

/* Whether the element is a remark, a footnote, a picture's description, or text before a change. */
static bool is_beside_text(const char *name)
{
    return IS(name, "annotation", "Comment", "note", "desc", "title", "binary-data", "rt",
               "ruby-text", "del", "moveFrom", "instrText", "tabs", "tracked-changes", "shapes",
               "master-styles") ||
        strstr(name, "PrChange") != NULL;
}

static int on_begin(void *context, const struct xml_element *element)
{
    struct office *o = context;
    const char *name = element->name;
    o->depth++;
    if (o->skipped_depth == 0 && o->is_word && o->depth > 2) {
        follow_word(o, element);
    }
    if (o->skipped_depth == 0 &&
        (is_beside_text(name) || (IS(name, "p", "span") && has_hiding_style(o, element)))) {
        o->skipped_depth = o->depth;
    }
    if (o->skipped_depth != 0) {
        return STATUS_OK;
    }
    if (o->cell_depth != 0) {
        return begin_within_cell(o, element);
    }
    o->is_spreadsheet = o->is_spreadsheet || IS(name, "spreadsheet");
    (void)follow_styles(o, element);
    if (IS(name, "Worksheet") || (o->is_spreadsheet && IS(name, "table"))) {
        o->next_row = 1;
        return reader_sheet(o->reader, xml_attribute(element, name[0] == 'W' ? "Name" : "name"),
            has_hiding_style(o, element));
    }
    if (IS(name, "Row", "table-row", "tr")) {
        return begin_row(o, element);
    }
    if (IS(name, "Cell", "table-cell", "covered-table-cell", "tc")) {
        return begin_cell(o, element);
    }
    if (IS(name, "p", "h") && !o->is_spreadsheet) {
        int status = begin_row(o, element);
        o->text_depth = o->depth;
        return status != STATUS_OK ? status : begin_cell(o, element);
    }
    return STATUS_OK;
}

static int on_text(void *context, const char *text, size_t size)
{
    struct office *o = context;
    bool is_wanted =
        o->text_depth != 0 && o->skipped_depth == 0 && (!o->is_word || o->is_in_letters);
    return is_wanted ? reader_collect(o->reader, &o->text, text, size) : STATUS_OK;
}

static int on_end(void *context, const char *name)
{
    struct office *o = context;
    unsigned depth = o->depth--;
    o->is_in_letters = false;
    o->row_depth = depth == o->row_depth ? 0 : o->row_depth;
    o->run_depth = depth == o->run_depth ? 0 : o->run_depth;
    o->style_depth = depth == o->style_depth ? 0 : o->style_depth;
    if (o->skipped_depth != 0) {
        o->skipped_depth = depth == o->skipped_depth ? 0 : o->skipped_depth;
        return STATUS_OK;
    }
    o->text_depth = depth == o->text_depth ? 0 : o->text_depth;
    if (depth == o->cell_depth) {
        return end_cell(o);
    }
    if (IS(name, "txbxContent")) {
        return reader_collect(o->reader, &o->text, "\n", 1);
    }
    return o->cell_depth == 0 && IS(name, "table-row") ? repeat_row(o) : STATUS_OK;
}

int office_xml_read_part(struct reader *reader, zip_t *zip, zip_int64_t index)
{
    struct office o = {
        .reader = reader, .next_row = 1, .is_word = index != unzip_find(zip, "content.xml")};
    const struct xml_handler handler = {on_begin, on_text, on_end, &o};
    const struct xml_handler of_styles = {.begin = follow_styles, .context = &o};
    const zip_int64_t styles = unzip_find(zip, o.is_word ? "word/styles.xml" : "styles.xml");
    int status = styles >= 0 ? unzip_read_xml(reader, zip, styles, &of_styles) : STATUS_OK;
    o.style[0] = '\0';
    status = status == STATUS_OK ? unzip_read_xml(reader, zip, index, &handler) : status;
    buffer_deinit(&o.text);
    return status;
}

int office_xml_read(struct reader *reader, struct bytes content)
{
    struct office o = {.reader = reader, .next_row = 1};
    const struct xml_handler handler = {on_begin, on_text, on_end, &o};
    int status = xml_read(reader->file, content, &handler, reader->notes);
    buffer_deinit(&o.text);
    return status;
}
