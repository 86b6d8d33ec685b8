/* Reads a roster from sheets: the CSV files of a folder or a zip, or the sheets of a workbook. */
#include "documents/import/marks/marks.h"
#include "documents/import/steps.h"

#include <string.h>
#include <strings.h>

/* Each column is accepted under two names, such as "grades" and "metadata.grades". */
enum { FIELD_COUNT = 2 * ROSTER_COLUMN_COUNT };

struct form {
    struct table_form form;
    struct table_field fields[FIELD_COUNT];
    enum roster_column columns[FIELD_COUNT];
};

static const struct form *form_of(struct lists *l, enum roster_table table)
{
    struct form *form = job_array(l, 1, sizeof *form);
    form->form.fields = form->fields;
    for (unsigned i = 0; i < FIELD_COUNT; i++) {
        const enum roster_column column = (enum roster_column)(i % ROSTER_COLUMN_COUNT);
        struct table_field field = *roster_field(column);
        if (!roster_has_column(table, column)) {
            continue;
        }
        if (i >= ROSTER_COLUMN_COUNT) {
            field.names = job_format(l, "metadata.zhurnal.%s", field.key);
            field.key = field.label = job_format(l, "metadata.%s", field.key);
        }
        form->columns[form->form.count] = column;
        form->fields[form->form.count++] = field;
    }
    return form;
}

/* A row that looks like a total may still be data, such as a course «Итоговый проект». */
static bool is_data(const struct table *table, size_t row)
{
    size_t filled = 0;
    for (size_t column = 0; column < table->sheet->width; column++) {
        filled += table->fields[column] != TABLE_NOT_READ &&
            sheet_text(table->sheet, row, column)[0] != '\0';
    }
    return table->kinds[row] == TABLE_DATA ||
        ((table->kinds[row] == TABLE_TOTAL || table->kinds[row] == TABLE_OTHER) && filled >= 2 &&
            sheet_text(table->sheet, row, 0)[0] != '\0' &&
            !value_has(sheet_text(table->sheet, row, 0), "итого|всего|total") &&
            table_chosen(table->choices, table->sheet, row, SHEET_WHOLE) == NULL);
}

static void read_row(struct lists *l, enum roster_table name, const struct form *form,
    const struct table *table, size_t number)
{
    const struct sheet *sheet = table->sheet;
    struct roster_row *row = roster_add(l, name, sheet_place(sheet, number, SHEET_WHOLE));
    int from[ROSTER_COLUMN_COUNT] = {0};
    for (size_t column = 0; column < sheet->width; column++) {
        const int field = table->fields[column];
        const char *text = sheet_spread(sheet, number, column);
        l->roster->has_guardians |= field != TABLE_NOT_READ &&
            (form->columns[field] == COLUMN_AGENTS || form->columns[field] == COLUMN_RESTRICTED);
        if (field != TABLE_NOT_READ && text[0] != '\0' && field >= from[form->columns[field]]) {
            row->fields[form->columns[field]] = text;
            from[form->columns[field]] = field;
        }
    }
    const uint32_t named = sheet->rows[table->header].count;
    if (sheet->name == NULL && sheet->rows[number].count > named) {
        job_fault(l, row->place,
            SAY(l, "the line has %u fields, and the first line %u",
                "В строке больше ячеек, чем в заголовке: %u и %u"),
            (unsigned)sheet->rows[number].count, (unsigned)named);
    }
}

/* One note names all columns of a table that are not read: other systems write dozens. */
static void report_columns(struct lists *l, enum roster_table name, const struct table *table)
{
    const char *unread = "";
    for (size_t column = 0; column < table->sheet->width; column++) {
        const int field = table->fields[column];
        const char *heading = table->headings[column];
        if (field != TABLE_NOT_READ && table_column(table, field) != column) {
            job_fault(l, sheet_place(table->sheet, table->header, SHEET_WHOLE),
                SAY(l, "two columns have the name %s", "Два столбца называются «%s»"), heading);
        } else if (field == TABLE_NOT_READ && column < table->sheet->rows[table->header].count) {
            unread = job_format(l, "%s%s%s.%s", unread, unread[0] != '\0' ? ", " : "",
                roster_table_name(name),
                heading[0] != '\0' ? notes_excerpt(&l->notes, heading)
                                   : job_format(l, "%zu", column + 1));
        }
        l->roster->is_foreign = l->roster->is_foreign ||
            value_is(heading, "dateLastModified|orgSourcedId*|schoolSourcedId");
    }
    if (unread[0] != '\0') {
        (void)job_note(l, SECTION_UNREAD, sheet_place(table->sheet, SHEET_WHOLE, SHEET_WHOLE),
            SAY(l, "not read: %s", "Не прочитаны столбцы: %s"), unread);
    }
}

static void read_table(struct lists *l, enum roster_table name, const struct sheet *sheet)
{
    const struct form *form = form_of(l, name);
    struct table table;
    l->roster->tables[name].sheet = sheet;
    if (sheet->row_count == 0 || !table_find(&table, sheet, &form->form, NULL, &l->notes)) {
        return;
    }
    if (!table.has_header) {
        job_fault(l, sheet_place(sheet, 0, SHEET_WHOLE), "%s",
            SAY(l, "the first line must name the columns, such as sourcedId",
                "Не найдена строка с названиями столбцов"));
        return;
    }
    report_columns(l, name, &table);
    for (size_t row = 0; row < sheet->row_count; row++) {
        if (is_data(&table, row)) {
            read_row(l, name, form, &table, row);
        } else if (table.kinds[row] != TABLE_HEADER) {
            (void)job_note(l, SECTION_UNREAD, sheet_place(sheet, row, SHEET_WHOLE), "%s",
                SAY(l, "not read: this line is a title, a total or a remark",
                    "Строка не прочитана: это заголовок, итог или примечание"));
        }
    }
}

/* An export puts an apostrophe before a text that a spreadsheet would take for a formula. */
static void drop_apostrophes(struct lists *l)
{
    for (const struct sheet *sheet = l->book.sheets; sheet < l->book.sheets + l->book.count;
         sheet++) {
        for (const struct sheet_row *row = sheet->rows; row < sheet->rows + sheet->row_count;
             row++) {
            for (const char **cell = row->cells;
                 sheet->name == NULL && cell < row->cells + row->count; cell++) {
                const size_t count = strspn(*cell, "'");
                *cell += count > 0 && strspn(*cell + count, "=+-@") > 0 ? 1 : 0;
            }
        }
    }
}

static void read_manifest(struct lists *l, const struct sheet *sheet)
{
    for (size_t row = 0; row < sheet->row_count; row++) {
        if (strcasecmp(sheet_text(sheet, row, 0), "oneroster.version") == 0) {
            l->roster->is_oneroster = l->roster->is_foreign = true;
        } else if (strcmp(sheet_text(sheet, row, 0), "source.systemName") == 0 &&
            strcmp(sheet_text(sheet, row, 1), "zhurnal") == 0 && !l->roster->is_export) {
            l->roster->is_export = true;
            drop_apostrophes(l);
        }
    }
    if (!l->roster->is_oneroster) {
        (void)job_note(l, SECTION_UNREAD, sheet_place(sheet, SHEET_WHOLE, SHEET_WHOLE), "%s",
            SAY(l, "not read: this manifest names no oneroster.version",
                "Файл не прочитан: в нём нет строки oneroster.version"));
    }
}

/* Returns the roster's field for a sheet of marks with this title, or NULL for other sheets. */
static const struct sheet **place_of_marks(struct roster *roster, const char *title)
{
    return strcasecmp(title, "lineItems") == 0 ? &roster->line_items
        : strcasecmp(title, "results") == 0    ? &roster->results
        : strcasecmp(title, "categories") == 0 ? &roster->categories
                                               : NULL;
}

static void read_sheet(struct lists *l, const struct sheet *sheet)
{
    const enum roster_table name = roster_table_find(sheet->title);
    const struct sheet **marks = place_of_marks(l->roster, sheet->title);
    const struct place place = sheet_place(sheet, SHEET_WHOLE, SHEET_WHOLE);
    const struct sheet *other = marks != NULL ? *marks
        : name != ROSTER_TABLE_COUNT          ? l->roster->tables[name].sheet
                                              : NULL;
    if (other != NULL) {
        job_fault(l, place, SAY(l, "this table is also in %s", "Эта же таблица есть в «%s»"),
            notes_place(&l->notes, sheet_place(other, SHEET_WHOLE, SHEET_WHOLE)));
    } else if (marks != NULL) {
        *marks = sheet;
    } else if (name != ROSTER_TABLE_COUNT) {
        read_table(l, name, sheet);
    } else if (strcasecmp(sheet->title, "manifest") != 0 && !marks_claims(l, sheet)) {
        (void)job_note(l, SECTION_UNREAD, place, "%s",
            SAY(l, "not read: a school has no table of this name",
                "Не прочитано: таблицы с таким названием в наборе не бывает"));
    }
}

/* Whether the sheet is a roster's table. A plain list may be named "users" too, but has no ids. */
static bool is_of_set(struct lists *l, const struct sheet *sheet)
{
    enum { TITLE_ROWS = 20 };
    const enum roster_table name = roster_table_find(sheet->title);
    if (name != ROSTER_USERS && name != ROSTER_CLASSES) {
        return name != ROSTER_TABLE_COUNT && (name != ROSTER_TIMETABLE || l->book.count > 1);
    }
    for (size_t row = 0; row < sheet->row_count && row < TITLE_ROWS; row++) {
        for (size_t column = 0; column < sheet->rows[row].count; column++) {
            if (value_is(sheet_text(sheet, row, column), "sourcedId")) {
                return true;
            }
        }
    }
    return false;
}

bool roster_read_sheets(struct lists *l)
{
    for (size_t i = 0; i < l->book.count && !l->roster->is_set; i++) {
        l->roster->is_set = is_of_set(l, &l->book.sheets[i]);
    }
    for (size_t i = 0; i < l->book.count && l->roster->is_set; i++) {
        if (strcasecmp(l->book.sheets[i].title, "manifest") == 0) {
            read_manifest(l, &l->book.sheets[i]);
        }
    }
    for (size_t i = 0; i < l->book.count && l->roster->is_set; i++) {
        read_sheet(l, &l->book.sheets[i]);
    }
    return l->roster->is_set;
}
