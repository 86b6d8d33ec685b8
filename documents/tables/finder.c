#include "documents/tables/finder.h"

#include "documents/tables/markup/markup_edits.h"

#include <stdio.h>
#include <string.h>

enum { TEXT_SIZE = 512, SUBJECT_SIZE_MAX = 80 };

/* The facts by which one table differs from the next. */
enum { OF_CLASS = 1, OF_WEEKDAY = 2, OF_SUBJECT = 4, OF_PERIOD = 8, OF_MONTH = 16, OF_PERSON = 32 };

struct cutting {
    struct found_tables *tables;
    const struct finder_options *options;
    struct notes *notes;
    struct found_table last;  /* The table from which the current one inherits. */
    struct found_table table; /* The current table. */
    struct found_table next;  /* The next table, with what its headings have said so far. */
    bool has_begun, has_data;
    unsigned below; /* OF_* bits: what is named in captions below the tables, not above. */
    bool has_caption_below, is_closed;
};

static unsigned facts_named(const struct title_facts *facts)
{
    return (facts->class_title.grade != 0 ? OF_CLASS : 0U) |
        (facts->weekday != 0 ? OF_WEEKDAY : 0U) | (facts->subject != NULL ? OF_SUBJECT : 0U) |
        (value_has_period(facts->period) ? OF_PERIOD : 0U) | (facts->month != 0 ? OF_MONTH : 0U) |
        (facts->person != NULL ? OF_PERSON : 0U);
}

static void overlay(struct title_facts *facts, const struct title_facts *over)
{
    /* A heading «5 класс» in the sheet "5А" must not remove the class's letter. */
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
    c->last.facts.subject = title.unknown != NULL ? NULL : c->last.facts.subject;
    c->last.is_of_absences = !title.names_marks && (title.names_absences || c->last.is_of_absences);
    overlay(&c->last.facts, &title.facts);
    c->last.above = c->last.facts;
}

static void take_heading(struct cutting *c, size_t row)
{
    const bool is_below = c->below != 0 && c->has_data && !c->is_closed;
    struct found_table *next = is_below ? &c->table : &c->next;
    const char *text = finder_row_text(c->table.sheet, row, c->notes);
    const struct title title = title_read(text, c->options->subjects, c->notes);
    const bool has_facts = title_has_facts(&title.facts);
    if (!has_facts && title.unknown == NULL && !title.names_marks && !title.names_absences) {
        return;
    }
    c->has_caption_below |= is_below;
    c->is_closed |= is_below && (facts_named(&title.facts) & c->below) != 0;
    next->begin = next->heading == NULL && !is_below ? row : next->begin;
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
    next->names_marks |= title.names_marks;
    overlay(&next->own, &title.facts);
}

static void inherit(const struct found_table *last, struct found_table *next)
{
    if (next->unknown == NULL || next->is_first) {
        next->facts = last->facts;
    }
    /* The first table inherits from the sheet's name, but not its subject if an unknown short
     * heading may be another subject. */
    if (next->unknown != NULL && strlen(next->unknown) <= SUBJECT_SIZE_MAX &&
        strchr(next->unknown, ':') == NULL) {
        next->facts.subject = NULL;
    }
    /* The table above passes on its unknown heading, unless this one adds a subject or person. */
    const bool is_replaced = (next->own.subject != NULL && last->facts.subject == NULL) ||
        (next->own.person != NULL && last->facts.person == NULL);
    if (next->unknown == NULL && !next->names_marks && !is_replaced) {
        next->unknown = last->unknown;
        next->is_half_understood = last->is_half_understood;
    }
    next->is_of_absences |= last->is_of_absences && !next->names_marks;
    next->above = last->above;
    overlay(&next->facts, &next->own);
    overlay(&next->above, &next->own);
}

static void end_table(struct cutting *c)
{
    struct found_tables *tables = c->tables;
    if (!c->has_begun) {
        return;
    }
    c->table.heading = c->table.heading != NULL ? c->table.heading : "";
    inherit(&c->last, &c->table);
    c->last = c->table;
    struct found_table *at = c->has_data
        ? arena_grow(c->notes->arena, tables->at, tables->count, sizeof *at, &tables->room)
        : NULL;
    if (at != NULL) {
        tables->at = at;
        at[tables->count++] = c->table;
    }
}

static void begin_table(struct cutting *c, const struct header *header, size_t row, bool is_header)
{
    struct found_table next = c->next;
    end_table(c);
    next.sheet = header->sheet;
    next.kinds = header->kinds;
    next.head = header;
    next.is_first = !c->has_begun && c->last.sheet == NULL;
    next.begin = next.heading != NULL ? next.begin : row;
    next.header = is_header ? row : c->table.header;
    next.header_end = is_header ? row : c->table.header_end;
    c->table = next;
    c->next = (struct found_table){0};
    c->has_begun = true;
    c->has_data = c->has_caption_below = c->is_closed = false;
}

static void cut_rows(struct cutting *c, const struct header *header)
{
    const enum table_row_kind *kinds = header->kinds;
    c->table.sheet = header->sheet;
    for (size_t row = 0; row < header->sheet->row_count && c->notes->arena->status == STATUS_OK;
         row++) {
        const bool is_next = header->next != NULL && row == header->next->begin;
        header = is_next ? header->next : header;
        if (kinds[row] == TABLE_TITLE || kinds[row] == TABLE_HEADING) {
            take_heading(c, row);
        } else if (kinds[row] == TABLE_HEADER) {
            if (is_next || row == 0 || kinds[row - 1] != TABLE_HEADER) {
                begin_table(c, header, row, true);
            }
            c->table.header_end = row + 1;
        } else if (kinds[row] == TABLE_DATA) {
            if (!c->has_begun || c->next.heading != NULL || c->has_caption_below) {
                begin_table(c, header, row, false);
            }
            c->has_data = true;
            c->table.end = row + 1;
        }
    }
    end_table(c);
}

/* Whether the caption is close to the table above it, and has an empty row below it. */
static bool clings_above(const struct found_table *table)
{
    const struct sheet_row *rows = table->sheet->rows;
    size_t row = table->begin;
    while (table->kinds[row] == TABLE_HEADING && rows[row - 1].number + 1 == rows[row].number) {
        row++;
    }
    return row > table->begin && table->kinds[row] != TABLE_HEADING &&
        rows[row - 1].number + 1 < rows[row].number;
}

/* Returns the OF_* bits that seem to be named in captions below the tables: the first table lacks
 * them, later ones have them, and so does a caption after the last table (`left_over`). */
static unsigned facts_below(const struct found_table *tables, size_t count,
    const struct found_table *left_over, bool is_list)
{
    /* If the rows have names, a name below the table is a signature, so leave out OF_PERSON. */
    const unsigned wanted = is_list ? OF_CLASS | OF_WEEKDAY
        : tables->head->has_key     ? OF_PERSON - 1
                                    : ~0U;
    const unsigned unnamed = ~facts_named(&tables->facts);
    unsigned lacking = 0;
    unsigned signs =
        facts_named(&left_over->own) | (left_over->unknown != NULL ? OF_SUBJECT & unnamed : 0);
    for (size_t i = 1; i < count; i++) {
        lacking |= facts_named(&tables[i].own) & ~facts_named(&tables->own) & wanted;
        signs |= clings_above(&tables[i]) ? facts_named(&tables[i].own) & unnamed : 0;
    }
    /* «Классный руководитель 5Б класса» only repeats the class. */
    const struct class_title *last = &tables[count - 1].facts.class_title;
    if ((unnamed & OF_CLASS) == 0 && last->grade == left_over->own.class_title.grade &&
        strcmp(last->letter, left_over->own.class_title.letter) == 0) {
        signs &= ~(unsigned)OF_CLASS;
    }
    return lacking & signs;
}

static void cut_part(struct cutting *c, const struct header *header, bool is_list)
{
    const struct finder_options *options = c->options;
    struct found_tables *tables = c->tables;
    const size_t first = tables->count;
    struct cutting above = *c;
    cut_rows(&above, header);
    struct cutting below = *c;
    below.below = tables->count > first + 1
        ? facts_below(&tables->at[first], tables->count - first, &above.next, is_list)
        : 0;
    const struct found_table *second = below.below != 0 ? &tables->at[first + 1] : NULL;
    if (options->has_captions_below ||
        (second != NULL &&
            (options->is_caption_below == NULL ||
                options->is_caption_below(
                    options->arg, second->sheet, second->begin, second->heading)))) {
        below.below = second != NULL ? below.below : ~0U;
        tables->count = first;
        cut_rows(&below, header);
    }
    if (tables->at == NULL || tables->count == first) {
        return;
    }
    /* A year written below the last table is a hint for the tables that name no year. */
    for (size_t i = first; i < tables->count && !above.next.own.is_calendar_year; i++) {
        unsigned *year = &tables->at[i].above.year;
        *year = *year != 0 ? *year : above.next.own.year;
    }
    c->last = tables->at[first];
}

static struct cutting begin_cutting(struct found_tables *tables, const struct sheet *sheet,
    const struct finder_options *options, struct notes *notes)
{
    struct cutting c = {.tables = tables,
        .options = options,
        .notes = notes,
        .last.facts.class_title = options->class_title};
    if (!options->skips_file_name) {
        take_name(&c, sheet->file_title);
    }
    take_name(&c, sheet->title);
    return c;
}

/* Proposes the markup. That needs the tables, so they are first found without asking the user. */
static void propose(
    const struct cutting *c, const struct header *header, const struct table_kind *kind)
{
    const struct sheet *sheet = header->sheet;
    struct found_tables tables = {0};
    struct cutting draft = *c;
    draft.tables = &tables;
    if (kind->propose != NULL) {
        cut_rows(&draft, header);
    }
    for (size_t row = 0; row < sheet->row_count; row++) {
        const bool is_caption =
            header->kinds[row] == TABLE_TITLE || header->kinds[row] == TABLE_HEADING;
        for (size_t column = 0; is_caption && column < sheet->rows[row].count; column++) {
            markup_set(sheet, row, column, AS_CAPTION);
        }
    }
    for (size_t i = 0; i < tables.count; i++) {
        kind->propose(kind->arg, &tables.at[i]);
    }
}

/* Makes an empty header for a sheet in which none was found. The user must mark up all rows. */
static bool begin_blank(struct header *header, const struct sheet *sheet, struct notes *notes)
{
    *header = (struct header){.sheet = sheet, .width = sheet->width, .rows_end = sheet->row_count};
    header->kinds = arena_alloc(notes->arena, (sheet->row_count + 1) * sizeof *header->kinds);
    for (size_t row = 0; header->kinds != NULL && row < sheet->row_count; row++) {
        header->kinds[row] = TABLE_OTHER;
    }
    return header->kinds != NULL;
}

bool finder_find(struct found_tables *tables, const struct sheet *sheet,
    const struct table_kind *kind, const struct finder_options *options, struct notes *notes)
{
    struct cutting c = begin_cutting(tables, sheet, options, notes);
    const bool has_markup = sheet->row_count > 0 && sheet->rows->markup != NULL;
    const bool is_blank = has_markup && markup_edits_blank(options->edits, sheet);
    for (const struct sheet *rest = sheet; rest != NULL;) {
        struct header *header = arena_alloc(notes->arena, sizeof *header);
        if (header == NULL || is_blank ||
            (!header_find(header, rest, kind) && kind->form == NULL)) {
            if (header != NULL && has_markup && begin_blank(header, rest, notes)) {
                markup_edits_apply(options->edits, header, notes);
                cut_part(&c, header, false);
            }
            return rest != sheet;
        }
        const size_t end = header->width;
        const struct sheet *part =
            end < rest->width ? finder_part(rest, NULL, 0, end, notes) : rest;
        if (part != NULL && part != rest) {
            header_find_in_part(header, part, kind);
        }
        if (part != NULL && header_find_rows(header, kind, options->choices, notes)) {
            if (has_markup) {
                propose(&c, header, kind);
                markup_edits_apply(options->edits, header, notes);
            }
            cut_part(&c, header, kind->form != NULL);
        }
        rest = part != rest ? finder_part(rest, NULL, end, rest->width, notes) : NULL;
    }
    return true;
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
