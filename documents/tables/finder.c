#include "documents/tables/finder.h"

#include <stdio.h>
#include <string.h>

enum { TEXT_SIZE = 512, SUBJECT_SIZE_MAX = 80 };

struct cutting {
    struct found_tables *tables;
    const struct finder_options *options;
    struct notes *notes;
    struct found_table table; /* The last one that has begun. */
    bool has_begun, has_data;
    struct found_table next; /* What the headings since then say. */
    bool next_names_marks;
};

static void overlay(struct title_facts *facts, const struct title_facts *over)
{
    /* «5 класс» in the sheet "5А" says nothing new. */
    if (over->class_title.grade != 0 &&
        (over->class_title.letter[0] != '\0' ||
            over->class_title.grade != facts->class_title.grade)) {
        facts->class_title = over->class_title;
    }
    if (over->subject != NULL) {
        facts->subject = over->subject;
    }
    if (over->person != NULL) {
        facts->person = over->person;
    }
    if (value_has_period(over->period)) {
        facts->period = over->period;
    }
    if (over->year != 0) {
        facts->year = over->year;
        facts->is_calendar_year = over->is_calendar_year;
    }
    if (over->month != 0) {
        facts->month = over->month;
    }
    if (over->weekday != 0) {
        facts->weekday = over->weekday;
    }
    if (over->shift != 0) {
        facts->shift = over->shift;
    }
}

const char *finder_row_text(const struct sheet *sheet, size_t row, struct notes *notes)
{
    char text[TEXT_SIZE] = "";
    for (size_t column = 0, size = 0; column < sheet->rows[row].count && size < sizeof text;
         column++) {
        const char *cell = sheet_text(sheet, row, column);
        const char *gap = size == 0 || cell[0] == '\0' ? "" : text[size - 1] == ':' ? " " : "; ";
        size += (size_t)snprintf(text + size, sizeof text - size, "%s%s", gap, cell);
    }
    return notes_format(notes, "%s", text);
}

static void take_name(struct cutting *c, const char *name)
{
    const struct title title = title_read(name != NULL ? name : "", c->options->subjects, c->notes);
    c->table.facts.subject = title.unknown != NULL ? NULL : c->table.facts.subject;
    c->table.is_of_absences =
        !title.names_marks && (title.names_absences || c->table.is_of_absences);
    overlay(&c->table.facts, &title.facts);
    c->table.above = c->table.facts;
}

static void take_heading(struct cutting *c, size_t row)
{
    struct found_table *next = &c->next;
    const char *text = finder_row_text(c->table.sheet, row, c->notes);
    const struct title title = title_read(text, c->options->subjects, c->notes);
    const bool has_facts = title_has_facts(&title.facts);
    if (!has_facts && title.unknown == NULL && !title.names_marks && !title.names_absences) {
        return;
    }
    next->begin = next->heading == NULL ? row : next->begin;
    if (next->heading == NULL || strlen(next->heading) < TEXT_SIZE) {
        next->heading =
            next->heading == NULL ? text : notes_format(c->notes, "%s. %s", next->heading, text);
    }
    if (title.unknown != NULL && (has_facts || !next->is_half_understood)) {
        next->unknown = text;
        next->is_cut_off = true;
        next->is_half_understood = has_facts;
    }
    next->is_of_absences |= title.names_absences && !title.names_marks;
    c->next_names_marks |= title.names_marks;
    overlay(&next->own, &title.facts);
}

static void inherit(const struct cutting *c, struct found_table *next)
{
    const struct found_table *last = &c->table;
    if (next->unknown == NULL || next->is_first) {
        next->facts = last->facts;
    }
    /* The name of a sheet holds for its first table, unless the heading may be a subject. */
    if (next->unknown != NULL && strlen(next->unknown) <= SUBJECT_SIZE_MAX &&
        strchr(next->unknown, ':') == NULL) {
        next->facts.subject = NULL;
    }
    /* A doubt goes on, unless the unknown words have stood where a name stands now. */
    const bool is_replaced = (next->own.subject != NULL && last->facts.subject == NULL) ||
        (next->own.person != NULL && last->facts.person == NULL);
    if (next->unknown == NULL && !c->next_names_marks && !is_replaced) {
        next->unknown = last->unknown;
        next->is_half_understood = last->is_half_understood;
    }
    next->is_of_absences |= last->is_of_absences && !c->next_names_marks;
    next->above = last->above;
    overlay(&next->facts, &next->own);
    overlay(&next->above, &next->own);
}

static void end_table(struct cutting *c)
{
    struct found_tables *tables = c->tables;
    struct found_table *at = c->has_data
        ? arena_grow(c->notes->arena, tables->at, tables->count, sizeof *at, &tables->room)
        : NULL;
    if (at != NULL) {
        tables->at = at;
        at[tables->count++] = c->table;
    }
}

static void begin_table(struct cutting *c, size_t row, bool is_header)
{
    struct found_table next = c->next;
    end_table(c);
    next.sheet = c->table.sheet;
    next.kinds = c->table.kinds;
    next.is_first = !c->has_begun;
    next.begin = next.heading != NULL ? next.begin : row;
    next.heading = next.heading != NULL ? next.heading : "";
    next.header = is_header ? row : c->table.header;
    next.header_end = is_header ? row : c->table.header_end;
    inherit(c, &next);
    c->table = next;
    c->next = (struct found_table){0};
    c->has_begun = true;
    c->has_data = c->next_names_marks = false;
}

void finder_cut(struct found_tables *tables, const struct sheet *sheet,
    const enum table_row_kind *kinds, const struct finder_options *options, struct notes *notes)
{
    struct cutting c = {.tables = tables,
        .options = options,
        .notes = notes,
        .table = {.sheet = sheet, .kinds = kinds, .facts.class_title = options->class_title}};
    if (!options->skips_file_name) {
        take_name(&c, sheet->file_title);
    }
    take_name(&c, sheet->title);
    for (size_t row = 0; row < sheet->row_count && notes->arena->status == STATUS_OK; row++) {
        if (kinds[row] == TABLE_TITLE || kinds[row] == TABLE_HEADING) {
            take_heading(&c, row);
        } else if (kinds[row] == TABLE_HEADER) {
            if (row == 0 || kinds[row - 1] != TABLE_HEADER) {
                begin_table(&c, row, true);
            }
            c.table.header_end = row + 1;
        } else if (kinds[row] == TABLE_DATA) {
            if (!c.has_begun || c.next.heading != NULL) {
                begin_table(&c, row, false);
            }
            c.has_data = true;
            c.table.end = row + 1;
        }
    }
    end_table(&c);
}

const struct sheet *finder_part(
    const struct sheet *sheet, const bool *keeps, size_t begin, size_t end, struct notes *notes)
{
    struct sheet *part = arena_alloc(notes->arena, sizeof *part);
    struct sheet_row *rows = arena_alloc(notes->arena, (sheet->row_count + 1) * sizeof *rows);
    if (part == NULL || rows == NULL) {
        return NULL;
    }
    *part = *sheet;
    part->whole = sheet_whole(sheet);
    part->first_column += (uint32_t)begin;
    part->width = (uint32_t)(end - begin);
    part->rows = rows;
    part->row_count = 0;
    for (size_t i = 0; i < sheet->row_count; i++) {
        struct sheet_row row = sheet->rows[i];
        size_t count = row.count < end ? row.count : end;
        while (count > begin && row.cells[count - 1][0] == '\0') {
            count--;
        }
        if (count > begin && (keeps == NULL || keeps[i])) {
            row.count = (uint32_t)(count - begin);
            row.cells += begin;
            row.merged = row.merged != NULL ? row.merged + begin : NULL;
            rows[part->row_count++] = row;
        }
    }
    return part;
}
