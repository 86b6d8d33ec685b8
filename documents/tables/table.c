#include "documents/tables/table.h"

#include "documents/tables/person_name.h"
#include "documents/tables/values.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

enum { TITLE_ROWS_MAX = 50, HEADING_SIZE = 400, FIELDS_MAX = 256 };

/* ---- headings ---- */

static int field_by_names(const struct table_form *form, const char *heading)
{
    for (size_t i = 0; i < form->count; i++) {
        if (value_is(heading, form->fields[i].key)) {
            return (int)i;
        }
    }
    for (size_t i = 0; i < form->count; i++) {
        const struct table_field *field = &form->fields[i];
        if ((field->label != NULL && value_is(heading, field->label)) ||
            (field->names != NULL && value_is(heading, field->names))) {
            return (int)i;
        }
    }
    return TABLE_NOT_READ;
}

static int field_of(const struct table *table, const char *heading)
{
    char shorter[HEADING_SIZE];
    size_t size = strnlen(heading, sizeof shorter);
    if (size == 0 || size == sizeof shorter) {
        return TABLE_NOT_READ;
    }
    int field = table->field_of ? table->field_of(heading) : field_by_names(table->form, heading);
    const char *bracket = strchr(heading, '(');
    if (field != TABLE_NOT_READ || bracket == NULL || table->field_of != NULL) {
        return field;
    }
    /* «Дата рождения (дд.мм.гггг)» */
    (void)snprintf(shorter, sizeof shorter, "%.*s", (int)(bracket - heading), heading);
    return field_by_names(table->form, shorter);
}

/* What the cells of a row look like. */
struct look {
    size_t filled;
    size_t named;  /* Cells that name a field. */
    size_t fields; /* How many different ones they name. */
    size_t data;   /* Cells that name no field, and have a number or a person's name. */
    size_t names;  /* Those of them that have a name. */
    size_t column; /* Of the last cell that names a field. */
};

static struct look look_at(const struct table *table, size_t row)
{
    const struct sheet_row *cells = &table->sheet->rows[row];
    struct look look = {0};
    bool is_seen[FIELDS_MAX] = {false};
    for (size_t column = 0; column < cells->count; column++) {
        const char *text = cells->cells[column];
        int field = field_of(table, text);
        look.filled += text[0] != '\0';
        if (field != TABLE_NOT_READ) {
            look.named++;
            look.column = column;
            look.fields += !is_seen[field % FIELDS_MAX];
            is_seen[field % FIELDS_MAX] = true;
        } else if (text[0] != '\0') {
            bool is_name = person_name_words(text) > 1;
            look.data += isdigit((unsigned char)text[0]) || is_name;
            look.names += is_name;
        }
    }
    return look;
}

/* «№ | ФИО | Пол | Адрес» names a single field, but people stand below it. */
static bool heads_people(const struct table *table, size_t row, struct look look)
{
    const char *heading = sheet_text(table->sheet, row, look.column);
    return look.names == 0 && strchr(heading, ':') == NULL &&
        (value_is(heading, "фио*|фамилия*") ||
            (look.data == 0 &&
                person_name_words(sheet_text(table->sheet, row + 1, look.column)) > 1));
}

/* The row that names most fields. «Класс: | 5А» in a title names one too, but it has data. */
static bool find_best_row(const struct table *table, size_t *best)
{
    size_t best_weight = 0;
    for (size_t row = 0; row < table->sheet->row_count && row < TITLE_ROWS_MAX; row++) {
        struct look look = look_at(table, row);
        bool is_weak = look.fields == 1 && (look.data > 0 || (row > 0 && look.filled > 3)) &&
            !heads_people(table, row, look);
        size_t weight = look.fields == 0 || is_weak
            ? 0
            : 8 * look.fields + (look.filled > 1 ? 2 : 1) - (look.data > 0 ? 9 : 0);
        if (weight > best_weight) {
            best_weight = weight;
            *best = row;
        }
    }
    return best_weight > 0;
}

/* Whether the row divides wide cells of the row above it, and is empty below the others. */
static bool is_second_line(const struct table *table, size_t row)
{
    const struct sheet *sheet = table->sheet;
    bool has_tall = false;
    bool has_wide = false;
    if (row >= sheet->row_count) {
        return false;
    }
    struct look look = look_at(table, row);
    for (size_t column = 0; column < sheet->width; column++) {
        bool has_top = sheet_text(sheet, row - 1, column)[0] != '\0';
        bool has_bottom = sheet_text(sheet, row, column)[0] != '\0';
        bool is_narrow = sheet_text(sheet, row - 1, column + 1)[0] != '\0' ||
            sheet_text(sheet, row, column + 1)[0] == '\0';
        if (has_top && has_bottom && is_narrow && 2 * look.named <= look.filled) {
            return false;
        }
        has_tall = has_tall || (has_top && !has_bottom);
        has_wide = has_wide || (!has_top && has_bottom);
    }
    return look.data == 0 && has_wide && (has_tall || 2 * look.named > look.filled);
}

/* Whether the row above the best one groups its columns: «Ученик | | Мать | | Отец». */
static bool is_first_line(const struct table *table, size_t row)
{
    struct look look = look_at(table, row);
    size_t first;
    (void)table_filled(table->sheet, row, &first);
    return look.data == 0 && look.fields > 0 && (look.filled > 1 || first > 0) &&
        table->sheet->rows[row].number + 1 == table->sheet->rows[row + 1].number;
}

/* Printed forms number their columns: 1, 2, 3. */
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

static void read_two_lines(struct table *table, struct notes *notes)
{
    const struct sheet *sheet = table->sheet;
    const char *top = "";
    for (size_t column = 0; column < sheet->width; column++) {
        const char *own = sheet_spread(sheet, table->header, column);
        const char *bottom = sheet_text(sheet, table->header + 1, column);
        bool is_first = sheet_text(sheet, table->header, column)[0] != '\0';
        /* A text file has no merged cells: there a wide cell is followed by empty ones. */
        bool goes_on = own[0] == '\0' && bottom[0] != '\0' &&
            sheet->rows[table->header].merged == NULL && column > 0 &&
            sheet_text(sheet, table->header + 1, column - 1)[0] != '\0';
        top = goes_on ? top : own;
        if (top[0] == '\0' || bottom[0] == '\0') {
            table->headings[column] = is_first ? top : bottom;
            table->fields[column] = field_of(table, table->headings[column]);
            continue;
        }
        table->headings[column] = notes_format(notes, "%s %s", top, bottom);
        int field = field_of(table, table->headings[column]);
        int top_field = field_of(table, top);
        if (field == TABLE_NOT_READ) {
            field = field_of(table, notes_format(notes, "%s %s", bottom, top));
        }
        /* A function knows what «Мать» above «Дата рождения» means, so its answer holds. */
        if (field == TABLE_NOT_READ && (table->field_of == NULL || top_field == TABLE_NOT_READ)) {
            field = field_of(table, bottom);
            field = field == TABLE_NOT_READ && is_first ? top_field : field;
        }
        table->fields[column] = field;
    }
}

static void read_header(struct table *table, struct notes *notes)
{
    const struct sheet *sheet = table->sheet;
    size_t row = 0;
    table->has_header = find_best_row(table, &row);
    if (!table->has_header) {
        return;
    }
    table->header = row;
    table->header_end = row + 1;
    if (is_second_line(table, row + 1)) {
        table->header_end++;
    } else if (row > 0 && is_first_line(table, row - 1)) {
        table->header--;
    }
    if (table->header_end - table->header == 2) {
        read_two_lines(table, notes);
    } else {
        for (size_t column = 0; column < sheet->width; column++) {
            table->headings[column] = sheet_text(sheet, row, column);
            table->fields[column] = field_of(table, table->headings[column]);
        }
    }
    table->header_end += numbers_columns(sheet, table->header_end);
}

/* ---- rows ---- */

size_t table_filled(const struct sheet *sheet, size_t row, size_t *first)
{
    size_t filled = 0;
    *first = 0;
    for (size_t column = sheet->rows[row].count; column-- > 0;) {
        if (sheet->rows[row].cells[column][0] != '\0') {
            filled++;
            *first = column;
        }
    }
    return filled;
}

bool table_is_total(const struct sheet *sheet, size_t row)
{
    size_t first;
    (void)table_filled(sheet, row, &first);
    const char *text = sheet_text(sheet, row, first);
    return value_begins(text, "итого|всего|total|totals|subtotal") ||
        value_is(text, "итог|общий итог|grand total|в том числе*|из них*");
}

static bool repeats_header(const struct table *table, size_t row)
{
    const struct sheet *sheet = table->sheet;
    for (size_t line = table->header; line < table->header_end; line++) {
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

/* The rows below a header with other columns would be misread. */
static bool is_other_header(const struct table *table, size_t row, struct notes *notes)
{
    const struct sheet *sheet = table->sheet;
    size_t first;
    (void)table_filled(sheet, row, &first);
    for (size_t column = first; column < sheet->rows[row].count; column++) {
        if (strpbrk(sheet_text(sheet, row, column), "0123456789") != NULL) {
            return false;
        }
    }
    if (field_of(table, sheet_text(sheet, row, first)) == TABLE_NOT_READ &&
        field_of(table, sheet_text(sheet, row, first + 1)) == TABLE_NOT_READ) {
        return false;
    }
    struct look look = look_at(table, row);
    if (look.fields < 2 || look.data > 0 || 2 * look.fields <= look.filled) {
        return false;
    }
    for (size_t column = 0; column < sheet->width; column++) {
        if (field_of(table, sheet_text(sheet, row, column)) != table->fields[column]) {
            notes_add(notes, NOTE_FAULT, sheet_place(sheet, row, SHEET_WHOLE), "%s",
                NOTES_IN(notes,
                    "another table with other columns begins here. Give it a sheet or a file of "
                    "its own",
                    "Здесь начинается другая таблица, с другими столбцами. Перенесите её на "
                    "отдельный лист"));
            break;
        }
    }
    return true;
}

static enum table_row_kind kind_of(const struct table *table, size_t row, struct notes *notes)
{
    const char *chosen = table_chosen(table->choices, table->sheet, row, SHEET_WHOLE);
    if (chosen != NULL) {
        return chosen[0] != '\0' ? TABLE_DATA : TABLE_OTHER;
    }
    if (row < table->header_end) {
        return row < table->header ? TABLE_TITLE : TABLE_HEADER;
    }
    if (table_is_total(table->sheet, row)) {
        return TABLE_TOTAL;
    }
    bool is_header =
        table->has_header && (repeats_header(table, row) || is_other_header(table, row, notes));
    return is_header ? TABLE_HEADER : TABLE_DATA;
}

/* ---- the table ---- */

const char *table_chosen(
    const struct table_choices *choices, const struct sheet *sheet, size_t row, size_t column)
{
    struct place place = sheet_place(sheet, row, column);
    for (size_t i = choices != NULL ? choices->count : 0; i-- > 0;) {
        const struct table_choice *choice = &choices->at[i];
        if (choice->sheet == sheet_whole(sheet) && choice->row == place.row &&
            choice->column == place.column) {
            return choice->key;
        }
    }
    return NULL;
}

bool table_wants(
    const struct table_choices *choices, const struct sheet *sheet, struct notes *notes)
{
    const char *chosen = table_chosen(choices, sheet, SHEET_WHOLE, SHEET_WHOLE);
    const char *why = NULL;
    if (sheet->row_count == 0) {
        why = NOTES_IN(notes, "not read: it is empty", "Не прочитано: здесь пусто");
    } else if (chosen != NULL && chosen[0] == '\0') {
        why = NOTES_IN(notes, "not read, as you have chosen", "Не прочитано по вашему выбору");
    } else if (chosen == NULL && sheet->is_hidden) {
        why = NOTES_IN(notes, "the sheet is not read: it is hidden", "Лист не прочитан: он скрыт");
    }
    if (why != NULL) {
        notes_add(notes, NOTE_NOT_READ, sheet_place(sheet, SHEET_WHOLE, SHEET_WHOLE), "%s", why);
    }
    return why == NULL;
}

static bool find_columns(struct table *table, struct notes *notes)
{
    size_t width = table->sheet->width;
    table->headings = arena_alloc(notes->arena, (width + 1) * sizeof *table->headings);
    table->fields = arena_alloc(notes->arena, (width + 1) * sizeof *table->fields);
    if (table->headings == NULL || table->fields == NULL) {
        return false;
    }
    for (size_t column = 0; column < width; column++) {
        table->headings[column] = "";
        table->fields[column] = TABLE_NOT_READ;
    }
    read_header(table, notes);
    return true;
}

bool table_find_by(struct table *table, const struct sheet *sheet, const struct table_form *form,
    table_field_of *field_of_heading, const struct table_choices *choices, struct notes *notes)
{
    *table = (struct table){
        .sheet = sheet, .form = form, .choices = choices, .field_of = field_of_heading};
    table->kinds = arena_alloc(notes->arena, (sheet->row_count + 1) * sizeof *table->kinds);
    if (table->kinds == NULL || !find_columns(table, notes)) {
        return false;
    }
    for (size_t row = 0; row < sheet->row_count; row++) {
        table->kinds[row] = kind_of(table, row, notes);
    }
    for (size_t column = 0; column < sheet->width; column++) {
        const char *key = table_chosen(choices, sheet, SHEET_WHOLE, column);
        table->fields[column] = key != NULL ? TABLE_NOT_READ : table->fields[column];
        for (size_t field = 0; key != NULL && field < form->count; field++) {
            if (strcmp(key, form->fields[field].key) == 0) {
                table->fields[column] = (int)field;
            }
        }
    }
    return true;
}

bool table_find(struct table *table, const struct sheet *sheet, const struct table_form *form,
    const struct table_choices *choices, struct notes *notes)
{
    return table_find_by(table, sheet, form, NULL, choices, notes);
}

size_t table_column(const struct table *table, int field)
{
    for (size_t column = 0; column < table->sheet->width; column++) {
        if (table->fields[column] == field) {
            return column;
        }
    }
    return SHEET_WHOLE;
}

const char *table_text(const struct table *table, size_t row, int field)
{
    return sheet_spread(table->sheet, row, table_column(table, field));
}

struct place table_place(const struct table *table, size_t row, int field)
{
    return sheet_place(table->sheet, row, table_column(table, field));
}

/* ---- what is not read ---- */

static void report_column(const struct table *table, size_t column, struct notes *notes)
{
    const struct sheet *sheet = table->sheet;
    const char *heading = notes_excerpt(notes, table->headings[column]);
    int field = table->fields[column];
    if (field != TABLE_NOT_READ) {
        const struct table_field *named = &table->form->fields[field];
        if (!named->repeats && table_column(table, field) != column) {
            notes_add(notes, NOTE_FAULT, sheet_place(sheet, SHEET_WHOLE, column),
                NOTES_IN(notes, "two columns have the name %s. Delete or rename one",
                    "Два столбца означают «%s». Оставьте один из них"),
                NOTES_IN(notes, named->key, named->label != NULL ? named->label : named->key));
        }
    } else if (heading[0] != '\0') {
        notes_add(notes, NOTE_NOT_READ, sheet_place(sheet, SHEET_WHOLE, column),
            NOTES_IN(notes, "the column '%s' is not read", "Столбец «%s» не прочитан"), heading);
    } else {
        for (size_t row = 0; row < sheet->row_count; row++) {
            const char *text = sheet_text(sheet, row, column);
            if (table->kinds[row] == TABLE_DATA && text[0] != '\0') {
                notes_add(notes, NOTE_NOT_READ, sheet_place(sheet, SHEET_WHOLE, column),
                    NOTES_IN(notes, "a column without a name is not read. It has '%s' in row %u",
                        "Столбец без названия не прочитан. В нём «%s» в строке %u"),
                    notes_excerpt(notes, text), sheet->rows[row].number);
                break;
            }
        }
    }
}

static void report_row(const struct table *table, size_t row, struct notes *notes)
{
    const struct sheet *sheet = table->sheet;
    struct place place = sheet_place(sheet, row, SHEET_WHOLE);
    enum table_row_kind kind = table->kinds[row];
    size_t first;
    if (kind == TABLE_DATA && sheet->rows[row].is_hidden) {
        notes_add(notes, NOTE_WARNING, place, "%s",
            NOTES_IN(notes, "the row is hidden, but it is read", "Строка скрыта, но прочитана"));
    }
    if (kind != TABLE_TITLE && kind != TABLE_TOTAL && kind != TABLE_OTHER) {
        return;
    }
    size_t filled = table_filled(sheet, row, &first);
    const char *second = filled > 1 ? sheet_text(sheet, row, first + 1) : "";
    notes_add(notes, NOTE_NOT_READ, place,
        NOTES_IN(notes, "%s is not read: '%s%s%s'", "%s: «%s%s%s»"),
        kind == TABLE_TITLE ? NOTES_IN(notes, "a title", "Заголовок пропущен")
            : kind == TABLE_TOTAL ? NOTES_IN(notes, "a row of totals", "Итог пропущен")
                                  : NOTES_IN(notes, "the row", "Строка не прочитана"),
        notes_excerpt(notes, sheet_text(sheet, row, first)), second[0] != '\0' ? " " : "",
        notes_excerpt(notes, second));
}

void table_report(const struct table *table, struct notes *notes)
{
    for (size_t column = 0; column < table->sheet->width; column++) {
        report_column(table, column, notes);
    }
    for (size_t row = 0; row < table->sheet->row_count; row++) {
        report_row(table, row, notes);
    }
}
