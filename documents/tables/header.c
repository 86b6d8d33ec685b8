#include "documents/tables/header.h"

#include "base/text_match.h"
#include "documents/tables/person_name.h"
#include "documents/tables/values.h"

#include <assert.h>
#include <ctype.h>
#include <string.h>

enum { TITLE_ROWS_MAX = 60, FIELDS_MAX = 256, MARGIN_MAX = 10 };

static struct heading heading_at(
    const struct table_kind *kind, const struct sheet *sheet, size_t row, size_t column)
{
    const char *text = sheet_text(sheet, row, column);
    if (kind->form == NULL && text[0] != '\0') {
        return kind->heading_of(kind->arg, text);
    }
    const int field = text[0] != '\0' ? table_field_named(kind->form, text) : TABLE_NOT_READ;
    return (struct heading){.field = field,
        .sense = field == TABLE_NOT_READ      ? HEADING_UNKNOWN
            : value_is(text, "фио*|фамилия*") ? HEADING_KEY
                                              : HEADING_FIELD};
}

/* Counts of the kinds of cells in one row. */
struct census {
    size_t filled, first;
    size_t named, fields; /* Cells that name a field, and how many different ones they name. */
    size_t last_named;    /* The column of the last cell that names a field. */
    size_t key, margin;   /* The first HEADING_KEY column and first value column, or SHEET_WHOLE. */
    size_t plain, values, axis; /* `axis`: the most HEADING_AXIS cells with the same `field`. */
    size_t data, names; /* Unknown cells with a number or a person's name; with a name only. */
    enum heading_sense opening; /* What the first filled cell means, not counting «№». */
    bool opens_with_fields;     /* All cells before the first value name a field. */
};

static struct census count_cells(
    const struct table_kind *kind, const struct sheet *sheet, size_t row)
{
    struct census c = {.key = SHEET_WHOLE, .margin = SHEET_WHOLE};
    unsigned seen[FIELDS_MAX] = {0};
    size_t before = 0; /* Cells to the left that are no field. */
    c.filled = table_filled(sheet, row, &c.first);
    for (size_t column = c.first; column < sheet->rows[row].count; column++) {
        const char *text = sheet_text(sheet, row, column);
        const struct heading heading = heading_at(kind, sheet, row, column);
        unsigned *count = &seen[(unsigned)heading.field % FIELDS_MAX];
        if (column == c.first ||
            (column == c.first + 1 && c.opening == HEADING_UNKNOWN && before == 0)) {
            c.opening = heading.sense;
        }
        if (heading.sense >= HEADING_VALUE) {
            c.opens_with_fields |= c.values == 0 && before == 0;
            c.margin = c.values++ == 0 ? column : c.margin;
            *count += heading.sense == HEADING_AXIS;
            c.axis = *count > c.axis ? *count : c.axis;
        } else if (heading.sense >= HEADING_FIELD && heading.sense <= HEADING_LINE) {
            c.named++;
            c.last_named = column;
            c.key = heading.sense == HEADING_KEY && column < c.key ? column : c.key;
            c.fields += kind->form != NULL && *count == 0;
            *count |= kind->form != NULL;
        } else if (text[0] != '\0' && !text_begins_with(text, "№")) {
            const bool is_name = heading.sense <= HEADING_TEXT && person_name_words(text) > 1;
            c.plain += heading.sense == HEADING_PLAIN;
            c.data += heading.sense <= HEADING_TEXT && (is_name || isdigit((unsigned char)text[0]));
            c.names += is_name;
            before++;
        }
    }
    return c;
}

static bool is_next_to(const struct sheet *sheet, size_t row)
{
    return sheet->rows[row].number + 1 == sheet->rows[row + 1].number;
}

static void set_main(struct header *header, size_t row, size_t corner)
{
    header->main = header->begin = row;
    header->end = row + 1;
    header->corner = corner;
    header->margin = corner + 1;
}

/* ---- lists ---- */

/* Whether a row with a single field, as «№ | ФИО | Пол | Адрес», has people listed below it. */
static bool heads_people(const struct sheet *sheet, size_t row, const struct census *c)
{
    return c->names == 0 && strchr(sheet_text(sheet, row, c->last_named), ':') == NULL &&
        (c->key != SHEET_WHOLE ||
            (c->data == 0 && person_name_words(sheet_text(sheet, row + 1, c->last_named)) > 1));
}

/* Takes the row with the most column names as the header, but not a title with data: «Класс: | 5А».
 * If lists may be stacked, it stops after two people: a later header is of the next list. */
static bool find_best_row(struct header *header, const struct table_kind *kind)
{
    const struct sheet *sheet = header->sheet;
    size_t best = 0;
    size_t people = 0;
    for (size_t row = 0; row < sheet->row_count && row < TITLE_ROWS_MAX && people < 2; row++) {
        const struct census c = count_cells(kind, sheet, row);
        const bool is_weak = c.fields == 1 && (c.data > 0 || (row > 0 && c.filled > 3)) &&
            !heads_people(sheet, row, &c);
        const size_t weight = c.fields == 0 || is_weak
            ? 0
            : 8 * c.fields + (c.filled > 1 ? 2 : 1) - (c.data > 0 ? 9 : 0);
        if (weight > best) {
            best = weight;
            people = 0;
            header->has_key = c.key != SHEET_WHOLE && c.names == 0;
            set_main(header, row, header->has_key ? c.key : c.first);
        } else if (header->has_key && kind->read != NULL) {
            people += person_name_words(sheet_text(sheet, row, header->corner)) > 0;
        }
    }
    return best > 0;
}

/* Whether the row divides wide cells of the row above it, and is empty below the others. */
static bool is_second_line(const struct table_kind *kind, const struct sheet *sheet, size_t row)
{
    bool has_tall = false;
    bool has_wide = false;
    const struct census c = count_cells(kind, sheet, row);
    for (size_t column = 0; column < sheet->width; column++) {
        bool has_top = sheet_text(sheet, row - 1, column)[0] != '\0';
        bool has_bottom = sheet_text(sheet, row, column)[0] != '\0';
        bool is_narrow = sheet_text(sheet, row - 1, column + 1)[0] != '\0' ||
            sheet_text(sheet, row, column + 1)[0] == '\0';
        if (has_top && has_bottom && is_narrow && 2 * c.named <= c.filled) {
            return false;
        }
        has_tall = has_tall || (has_top && !has_bottom);
        has_wide = has_wide || (!has_top && has_bottom);
    }
    return c.data == 0 && has_wide && (has_tall || 2 * c.named > c.filled);
}

/* Whether the row above the main one groups its columns: «Ученик | | Мать | | Отец». */
static bool is_first_line(const struct table_kind *kind, const struct sheet *sheet, size_t row)
{
    const struct census c = count_cells(kind, sheet, row);
    return c.data == 0 && c.fields > 0 && (c.filled > 1 || c.first > 0) && is_next_to(sheet, row);
}

/* Whether the row only numbers the columns 1, 2, 3, as printed forms do. */
static bool numbers_columns(const struct sheet *sheet, size_t row)
{
    size_t first;
    size_t filled = row < sheet->row_count ? table_filled(sheet, row, &first) : 0;
    for (size_t i = 0; i < filled; i++) {
        unsigned number;
        if (!value_number(sheet_text(sheet, row, first + i), &number) || number != i + 1) {
            return false;
        }
    }
    return filled >= 3;
}

static bool is_repeated(const struct header *header, size_t row)
{
    const struct sheet *sheet = header->sheet;
    for (size_t line = header->begin; line < header->end; line++) {
        bool is_same = sheet->rows[line].count == sheet->rows[row].count;
        for (size_t column = 0; is_same && column < sheet->rows[row].count; column++) {
            is_same = strcmp(sheet_text(sheet, line, column), sheet_text(sheet, row, column)) == 0;
        }
        if (is_same) {
            return true;
        }
    }
    return false;
}

/* Between the rows of a list, a header needs more evidence than above them. */
static bool heads_next_list(struct header *next, const struct table_kind *kind, size_t row)
{
    const struct sheet *sheet = next->sheet;
    size_t first;
    (void)table_filled(sheet, row, &first);
    if (table_has_digits(sheet, row) ||
        (heading_at(kind, sheet, row, first).sense == HEADING_UNKNOWN &&
            heading_at(kind, sheet, row, first + 1).sense == HEADING_UNKNOWN)) {
        return false;
    }
    const struct census c = count_cells(kind, sheet, row);
    next->has_key = c.key != SHEET_WHOLE;
    set_main(next, row, next->has_key ? c.key : first);
    return c.data == 0 &&
        ((c.fields >= 2 && 2 * c.fields > c.filled) ||
            (next->has_key && kind->read != NULL && heads_people(sheet, row, &c) &&
                (person_name_words(sheet_text(sheet, row + 1, c.key)) > 0 ||
                    person_name_words(sheet_text(sheet, row + 2, c.key)) > 0)));
}

static bool has_same_fields(const struct header *header, const struct table_kind *kind, size_t row)
{
    for (size_t column = 0; column < header->sheet->width; column++) {
        if (heading_at(kind, header->sheet, row, column).field !=
            heading_at(kind, header->sheet, header->main, column).field) {
            return false;
        }
    }
    return true;
}

/* ---- grids ---- */

/* Whether the row has days or periods, and names are below the cell before them. That cell is
 * empty, or says «Дата». Days may be between a month and the names. */
static bool has_empty_corner(
    struct header *header, const struct table_kind *kind, size_t row, const struct census *c)
{
    const struct sheet *sheet = header->sheet;
    const char *text = sheet_text(sheet, row, c->first);
    const bool is_label = c->opening == HEADING_VALUE && c->values > 2 &&
        person_name_words(sheet_text(sheet, row + 1, c->first)) > 1;
    const size_t first = c->first + (strcmp(text, "№") == 0 ? 2 : is_label);
    const struct heading heading = heading_at(kind, sheet, row, first);
    const char *name = sheet_text(sheet, row + 1 + heading.is_placed, first - 1);
    set_main(header, row, first - 1);
    /* A row that continues the pupil above it has a mark: "5", «н». */
    for (size_t column = first; column < sheet->rows[row].count; column++) {
        const size_t size = strlen(sheet_text(sheet, row, column));
        if (size > 0 && size <= 2 && heading_at(kind, sheet, row, column).sense < HEADING_VALUE) {
            return false;
        }
    }
    return first > 0 && heading.sense >= HEADING_PLAIN && person_name_words(name) > 1 &&
        (!heading.is_placed || sheet_text(sheet, row + 1, first - 1)[0] == '\0') &&
        kind->heading_of(kind->arg, name).sense <= HEADING_TEXT;
}

/* Returns the first column of values. In «Вторник | | 5А | 5Б» that is «5А», not the day. */
static size_t margin_of(
    const struct table_kind *kind, const struct sheet *sheet, size_t row, const struct census *c)
{
    if (c->opening != HEADING_AXIS || c->axis < 2) {
        return c->margin;
    }
    size_t next = c->margin + 1;
    while (heading_at(kind, sheet, row, next).sense != HEADING_AXIS) {
        next++;
    }
    const bool is_corner =
        heading_at(kind, sheet, row, c->margin).field != heading_at(kind, sheet, row, next).field;
    return is_corner ? next : c->margin;
}

static bool heads_grid(struct header *header, const struct table_kind *kind, size_t row)
{
    const struct sheet *sheet = header->sheet;
    const struct census c = count_cells(kind, sheet, row);
    const char *text = sheet_text(sheet, row, c.first);
    /* «Ученик: | Белкин Артём» is a caption, also without its colon. */
    const bool is_caption = (text[strlen(text) - 1] == ':' && c.margin != c.first + 1) ||
        (c.filled == 2 && c.names == 1);
    header->has_key = true;
    if (c.key < c.first + MARGIN_MAX) {
        set_main(header, row, c.key);
        return c.filled > 1 && !is_caption;
    }
    const size_t others = c.filled - c.named - c.plain - c.values;
    /* «5А | понедельник | 1 | Химия | 12а» is a lesson, although it seems to name two classes. */
    const bool is_lesson = others > 0 && c.named == 0 && (c.plain > 0 || c.axis < c.values);
    /* Unknown cells may be half as many as the values, or twice as many beside known fields. */
    const bool has_axis = c.axis >= 2 && !is_lesson &&
        (2 * others <= c.values || (c.named > 0 && c.plain == 0 && others <= 2 * c.values));
    if (has_axis || (c.opening == HEADING_MARGIN && c.opens_with_fields && !is_caption)) {
        set_main(header, row, c.first + text_begins_with(text, "№"));
        header->margin = margin_of(kind, sheet, row, &c);
        header->has_key = false;
        return true;
    }
    return has_empty_corner(header, kind, row, &c);
}

/* Whether the row is a line with a name, such as «Вес | | 1 | 2». */
static bool is_named_line(const struct header *header, const struct table_kind *kind, size_t row)
{
    size_t first;
    (void)table_filled(header->sheet, row, &first);
    return kind->form == NULL && first <= header->corner &&
        heading_at(kind, header->sheet, row, first).sense == HEADING_LINE &&
        (first == header->corner || sheet_text(header->sheet, row, header->corner)[0] == '\0');
}

/* The other lines of a header are empty in its margin, or have only fields and values. */
static bool is_line_below(const struct header *header, const struct table_kind *kind, size_t row)
{
    const struct census c = count_cells(kind, header->sheet, row);
    /* If the header has no margin, the rows' numbers and days are below its first value. */
    const bool is_inside = c.first > header->corner || (c.first > 0 && c.plain == c.filled);
    if (c.first >= header->margin && (header->has_key || is_inside)) {
        return header->has_key || c.opening != HEADING_TEXT || c.named >= 2;
    }
    return is_named_line(header, kind, row) ||
        (!header->has_key && c.filled > 1 && c.key == SHEET_WHOLE && c.opening != HEADING_PLAIN &&
            ((c.named > 0 && c.named + c.plain == c.filled) ||
                (c.axis >= 2 && c.named + c.axis == c.filled) ||
                (c.named >= 2 && c.plain + c.values == 0)));
}

/* A single cell above a header is more probably a caption: it may be an unknown subject. */
static bool is_line_above(const struct header *header, const struct table_kind *kind, size_t row)
{
    size_t first;
    const size_t filled = table_filled(header->sheet, row, &first);
    const struct heading heading = heading_at(kind, header->sheet, row, first);
    return !kind->has_no_line_above && first >= header->margin && heading.sense != HEADING_TEXT &&
        (filled > 1 || heading.is_placed);
}

/* Whether the row directly follows a row of data, and so may belong to the table above. */
static bool follows_data(const struct sheet *sheet, size_t row)
{
    size_t first;
    return is_next_to(sheet, row - 1) && table_filled(sheet, row - 1, &first) > 1 &&
        strchr(sheet_text(sheet, row - 1, first), ':') == NULL;
}

/* ---- lists and grids ---- */

/* Finds a second table to the right, where the key heading («ФИО») is repeated. In a list that may
 * also be a column of parents, so there the two tables must be alike, and set apart. */
static size_t next_table(const struct header *header, const struct table_kind *kind)
{
    const struct sheet *sheet = header->sheet;
    const size_t row = header->main;
    const char *key = sheet_text(sheet, row, header->corner);
    const bool is_list = kind->form != NULL;
    for (size_t column = header->corner + 2 - is_list;
         header->has_key && (!is_list || header->lines == 1) && column < sheet->rows[row].count;
         column++) {
        const char *text = sheet_text(sheet, row, column);
        const char *left = sheet_text(sheet, row, column - 1);
        const bool is_key = key[0] != '\0' &&
            (strcmp(text, key) == 0 ||
                (!is_list && value_is(text, "фио*") &&
                    heading_at(kind, sheet, row, column).sense == HEADING_KEY));
        if (is_key &&
            (text_begins_with(left, "№") ||
                (is_list && left[0] == '\0' &&
                    strcmp(sheet_text(sheet, row, column + 1),
                        sheet_text(sheet, row, header->corner + 1)) == 0))) {
            return column - 1;
        }
        if (is_key &&
            (!is_list ||
                value_class_within(sheet_text(sheet, row - 1, column), &(struct class_title){0}))) {
            return column;
        }
    }
    return sheet->width;
}

static bool is_short_caption(const char *text)
{
    return value_class_within(text, &(struct class_title){0}) ||
        value_is(text, "мальчики|девочки|юноши|девушки") || value_has(text, "группа|подгруппа");
}

/* Returns the column in which the numbers of the rows continue: «1 | Ким Ян | 16 | Ли Ада». */
static size_t next_numbers(const struct sheet *sheet, size_t row)
{
    unsigned last = 0;
    unsigned number;
    for (size_t at = row; value_number(sheet_text(sheet, at, 0), &number); at++) {
        last = number;
    }
    size_t column = 2;
    while (column < sheet->width &&
        !(last > 1 && value_number(sheet_text(sheet, row, column), &number) && number == last + 1 &&
            value_number(sheet_text(sheet, row + 1, column), &number) && number == last + 2)) {
        column++;
    }
    return column < sheet->width ? column : sheet->width;
}

/* Finds a second list to the right, without a header: by captions («5А | 5Б») or row numbers. */
static size_t next_bare_list(const struct sheet *sheet)
{
    size_t row = 0;
    size_t first = 0;
    size_t filled = 0;
    while (row < sheet->row_count && (filled = table_filled(sheet, row, &first)) == 1) {
        row++;
    }
    size_t captions = 0;
    size_t second = 0;
    for (size_t column = first; filled > 1 && column < sheet->rows[row].count; column++) {
        const bool is_caption = is_short_caption(sheet_text(sheet, row, column));
        captions += is_caption;
        second = is_caption && captions == 2 ? column : second;
    }
    return captions < filled || filled < 2 ? next_numbers(sheet, row)
                                           : second -
            (second > first + 1 &&
                value_number(sheet_text(sheet, row + 1, second - 1), &(unsigned){0}));
}

/* Adds the header's other lines around the main one, but none above row `from`. */
static void add_lines(struct header *header, const struct table_kind *kind, size_t from)
{
    const struct sheet *sheet = header->sheet;
    if (kind->form != NULL) {
        if (header->end < sheet->row_count && is_second_line(kind, sheet, header->end)) {
            header->end++;
        } else if (header->begin > from && is_first_line(kind, sheet, header->begin - 1)) {
            header->begin--;
        }
    }
    while (kind->form == NULL && header->end - header->begin < HEADER_LINES_MAX &&
        header->end < sheet->row_count && is_line_below(header, kind, header->end)) {
        header->end++;
    }
    while (kind->form == NULL && header->end - header->begin < HEADER_LINES_MAX &&
        header->begin > from &&
        (is_line_above(header, kind, header->begin - 1) ||
            (is_named_line(header, kind, header->begin - 1) &&
                (from == 0 || !follows_data(sheet, header->begin - 1))))) {
        header->begin--;
    }
    header->lines = header->end - header->begin;
    header->end += kind->form != NULL && numbers_columns(sheet, header->end);
    header->width = next_table(header, kind);
}

bool header_find(struct header *header, const struct sheet *sheet, const struct table_kind *kind)
{
    *header = (struct header){.sheet = sheet};
    bool is_found = kind->form != NULL && find_best_row(header, kind);
    for (size_t row = 0; kind->form == NULL && !is_found && row < sheet->row_count &&
         (row < TITLE_ROWS_MAX || kind->follows_prose);
         row++) {
        is_found = heads_grid(header, kind, row);
    }
    if (is_found) {
        add_lines(header, kind, 0);
    } else {
        *header = (struct header){
            .sheet = sheet, .width = kind->form != NULL ? next_bare_list(sheet) : sheet->width};
    }
    return is_found;
}

void header_find_in_part(
    struct header *header, const struct sheet *part, const struct table_kind *kind)
{
    const struct header whole = *header;
    if (header_find(header, part, kind) || kind->form != NULL) {
        return;
    }
    /* «ФИО» alone is not recognised as a grid's header, but it was in the whole sheet. Keep it, so
     * that these columns stay a table, whose captions also apply to the table on the right. */
    set_main(header, sheet_row_from(part, whole.sheet->rows[whole.main].number), whole.corner);
    header->has_key = true;
    header->lines = 1;
}

/* Sets *next if a header with other columns begins in this row. */
static enum table_row_kind kind_of_row(
    const struct header *header, const struct table_kind *kind, size_t row, struct header *next)
{
    struct header found = {.sheet = header->sheet, .kinds = header->kinds};
    if (row < header->end) {
        return row < header->begin ? TABLE_TITLE : TABLE_HEADER;
    }
    if (table_is_total(header->sheet, row)) {
        return TABLE_TOTAL;
    }
    if (header->end == 0 || is_named_line(header, kind, row)) {
        return header->end == 0 ? TABLE_DATA : TABLE_LINE;
    }
    if (kind->form != NULL && is_repeated(header, row)) {
        return TABLE_HEADER;
    }
    if (!(kind->form != NULL ? heads_next_list : heads_grid)(&found, kind, row) ||
        (kind->is_data != NULL && kind->is_data(kind->arg, header, row))) {
        return TABLE_DATA;
    }
    if (kind->form == NULL || !has_same_fields(header, kind, row)) {
        add_lines(&found, kind, header->end);
        found.rows_begin = found.begin;
        *next = found;
    }
    return TABLE_HEADER;
}

bool header_find_rows(struct header *first, const struct table_kind *kind,
    const struct table_choices *choices, struct notes *notes)
{
    const struct sheet *sheet = first->sheet;
    struct header *header = first;
    assert(kind->form != NULL || first->end > 0);
    first->kinds = arena_alloc(notes->arena, (sheet->row_count + 1) * sizeof *first->kinds);
    for (size_t row = 0; row < sheet->row_count && notes->arena->status == STATUS_OK; row++) {
        struct header next = {0};
        const char *chosen = table_chosen(choices, sheet, row, SHEET_WHOLE);
        first->kinds[row] = chosen == NULL ? kind_of_row(header, kind, row, &next)
            : chosen[0] != '\0'            ? TABLE_DATA
                                           : TABLE_OTHER;
        if (next.sheet != NULL && (header->next = arena_alloc(notes->arena, sizeof next)) != NULL) {
            header->rows_end = next.begin;
            header = header->next;
            *header = next;
            for (size_t line = next.begin; line < row; line++) {
                first->kinds[line] = TABLE_HEADER;
            }
        }
    }
    header->rows_end = sheet->row_count;
    for (header = first; header != NULL && kind->read != NULL; header = header->next) {
        if (notes->arena->status == STATUS_OK) {
            kind->read(kind->arg, header);
        }
    }
    return notes->arena->status == STATUS_OK;
}
