#include "documents/tables/table.h"

#include "documents/tables/markup/markup.h"

#include <stdio.h>
#include <string.h>

enum { HEADING_SIZE = 400 };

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

int table_field_named(const struct table_form *form, const char *heading)
{
    char shorter[HEADING_SIZE];
    size_t size = strnlen(heading, sizeof shorter);
    if (size == 0 || size == sizeof shorter) {
        return TABLE_NOT_READ;
    }
    int field = form->field_of != NULL ? form->field_of(heading) : field_by_names(form, heading);
    const char *bracket = strchr(heading, '(');
    if (field != TABLE_NOT_READ || bracket == NULL || form->field_of != NULL) {
        return field;
    }
    /* Tries again without a remark in brackets, as in «Дата рождения (дд.мм.гггг)». */
    (void)snprintf(shorter, sizeof shorter, "%.*s", (int)(bracket - heading), heading);
    return field_by_names(form, shorter);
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
            table->fields[column] = table_field_named(table->form, table->headings[column]);
            continue;
        }
        table->headings[column] = notes_format(notes, "%s %s", top, bottom);
        int field = table_field_named(table->form, table->headings[column]);
        int top_field = table_field_named(table->form, top);
        if (field == TABLE_NOT_READ) {
            field = table_field_named(table->form, notes_format(notes, "%s %s", bottom, top));
        }
        /* field_of() knows what «Мать» above «Дата рождения» means, so its answer is final. */
        if (field == TABLE_NOT_READ &&
            (table->form->field_of == NULL || top_field == TABLE_NOT_READ)) {
            field = table_field_named(table->form, bottom);
            field = field == TABLE_NOT_READ && is_first ? top_field : field;
        }
        table->fields[column] = field;
    }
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

bool table_has_digits(const struct sheet *sheet, size_t row)
{
    for (size_t column = 0; column < sheet->rows[row].count; column++) {
        if (strpbrk(sheet_text(sheet, row, column), "0123456789") != NULL) {
            return true;
        }
    }
    return false;
}

bool table_is_total(const struct sheet *sheet, size_t row)
{
    size_t first;
    (void)table_filled(sheet, row, &first);
    const char *text = sheet_text(sheet, row, first);
    return value_begins(text, "итого|всего|total|totals|subtotal") ||
        value_is(text, "итог|общий итог|grand total|в том числе*|из них*");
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

bool table_of_header(struct table *table, const struct header *header,
    const struct table_form *form, const struct table_choices *choices, struct notes *notes)
{
    const struct sheet *sheet = header->sheet;
    *table = (struct table){.sheet = sheet,
        .form = form,
        .choices = header->rows_begin == 0 ? choices : NULL,
        .has_header = header->lines > 0,
        .header = header->begin,
        .header_end = header->end,
        .begin = header->rows_begin,
        .end = header->rows_end,
        .headings = arena_alloc(notes->arena, (sheet->width + 1) * sizeof *table->headings),
        .fields = arena_alloc(notes->arena, (sheet->width + 1) * sizeof *table->fields),
        .kinds = header->kinds};
    if (table->headings == NULL || table->fields == NULL) {
        return false;
    }
    for (size_t column = 0; column < sheet->width; column++) {
        table->headings[column] = table->has_header ? sheet_text(sheet, header->main, column) : "";
        table->fields[column] = table_field_named(form, table->headings[column]);
    }
    if (header->lines == 2) {
        read_two_lines(table, notes);
    }
    for (size_t column = 0; column < sheet->width; column++) {
        const char *key = table_chosen(table->choices, sheet, SHEET_WHOLE, column);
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
    const struct table_kind kind = {.form = form};
    struct header first;
    *table = (struct table){.sheet = sheet, .form = form};
    (void)header_find(&first, sheet, &kind);
    if (!header_find_rows(&first, &kind, choices, notes)) {
        return false;
    }
    /* The rows below a header with other columns would be misread. */
    for (const struct header *at = first.next; at != NULL; at = at->next) {
        notes_add(notes, NOTE_FAULT, sheet_place(sheet, at->main, SHEET_WHOLE), "%s",
            NOTES_IN(notes,
                "another table with other columns begins here. Give it a sheet or a file of its "
                "own",
                "Здесь начинается другая таблица, с другими столбцами. Перенесите её на "
                "отдельный лист"));
    }
    first.rows_end = sheet->row_count;
    return table_of_header(table, &first, form, choices, notes);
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
        for (size_t row = table->begin; row < table->end; row++) {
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
    for (size_t row = table->begin; row < table->end; row++) {
        report_row(table, row, notes);
    }
}

void table_propose(
    const struct table *table, const uint8_t *roles, unsigned ends, struct notes *notes)
{
    const struct sheet *sheet = table->sheet;
    for (size_t column = 0; column < sheet->width; column++) {
        if (table->fields[column] != TABLE_NOT_READ) {
            report_column(table, column, notes);
        }
    }
    for (size_t row = table->begin; row < table->end; row++) {
        const bool is_data = table->kinds[row] == TABLE_DATA;
        for (size_t at = 0; at < sheet->width && (is_data || table->kinds[row] == TABLE_HEADER);
             at++) {
            const int field = table->fields[at];
            const markup_role role = field == TABLE_NOT_READ ? AS_NONE : roles[field];
            const bool goes_on = role >= AS_CLASS && !markup_role_is(role, MARKUP_DETAIL) &&
                (ends >> field & 1) == 0 && sheet_spread(sheet, row, at)[0] == '\0';
            markup_set(sheet, row, at,
                goes_on                          ? AS_NONE
                    : is_data || role == AS_NONE ? role
                                                 : AS_LABEL);
        }
    }
}
