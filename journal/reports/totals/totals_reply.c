#include "journal/reports/totals/totals_reply.h"

#include <stdio.h>

#define CELL(name)   ZHURNAL__V1__TOTALS_CELL__VALUE_##name
#define COLUMN(name) ZHURNAL__V1__TOTALS_KIND__TOTALS_KIND_##name

enum { HUNDRED = 100, TENTHS_IN_WHOLE = 1000, HUNDREDTHS_IN_TENTH = 10 };

/* The cast is safe, because the message is only encoded and never changed. */
static char *borrow(const char *text)
{
    return (char *)(uintptr_t)text;
}

bool totals_reply_begin(struct totals_reply *reply, struct source *source)
{
    static const Zhurnal__V1__TotalsKind kinds[] = {[TOTALS_OF_PUPILS] = COLUMN(COUNT),
        [TOTALS_OF_SCHOOL] = COLUMN(COUNT),
        [TOTALS_PERCENT] = COLUMN(PERCENT),
        [TOTALS_NOTE] = COLUMN(TEXT)};
    Zhurnal__V1__GetTotalsResponse *out =
        source_new(source, &zhurnal__v1__get_totals_response__descriptor);
    *reply = (struct totals_reply){.source = source, .out = out};
    if (out == NULL) {
        return false;
    }
    out->index = source_index(source);
    for (size_t i = 0; i < TOTALS_COLUMNS; i++) {
        Zhurnal__V1__TotalsColumn *column =
            source_new(source, &zhurnal__v1__totals_column__descriptor);
        if (!SOURCE_ADD(source, out, columns, column)) {
            return false;
        }
        column->name = borrow(totals_columns[i].name);
        column->heading = borrow(totals_columns[i].heading);
        column->group = borrow(totals_columns[i].group);
        column->totals_kind = kinds[totals_columns[i].kind];
    }
    for (size_t i = 0; i < TOTALS_SECTIONS; i++) {
        Zhurnal__V1__TotalsSection *section =
            source_new(source, &zhurnal__v1__totals_section__descriptor);
        if (!SOURCE_ADD(source, out, sections, section)) {
            return false;
        }
        section->name = borrow(totals_sections[i].name);
        section->title = borrow(totals_sections[i].title);
        section->explanation = borrow(totals_sections[i].explanation);
        section->columns = (uint32_t *)(uintptr_t)totals_sections[i].columns;
        section->n_columns = totals_sections[i].count;
    }
    return true;
}

/* Returns hundredths of a percent, rounded half up to a tenth, as in the schools' reports. */
static struct totals_count percent_of(struct totals_count part, struct totals_count whole)
{
    if (whole.state != TOTALS_KNOWN || whole.number == 0) {
        return (struct totals_count){
            .state = whole.state == TOTALS_HIDDEN ? TOTALS_HIDDEN : TOTALS_UNKNOWN};
    }
    const int64_t tenths = (part.number * 2 * TENTHS_IN_WHOLE + whole.number) / (whole.number * 2);
    return (struct totals_count){TOTALS_KNOWN, tenths * HUNDREDTHS_IN_TENTH};
}

static void fill_number(
    Zhurnal__V1__TotalsCell *cell, const struct school_counts *counts, enum totals_column_id id)
{
    const struct totals_column *column = &totals_columns[id];
    const bool is_percent = column->kind == TOTALS_PERCENT;
    const struct totals_count count = is_percent
        ? percent_of(counts->at[column->part], counts->at[column->whole])
        : counts->at[id];
    if (count.state == TOTALS_HIDDEN) {
        cell->value_case = CELL(HIDDEN);
        cell->hidden = true;
    } else if (count.state == TOTALS_KNOWN) {
        cell->value_case = is_percent ? CELL(DECIMAL) : CELL(NUMBER);
        *(is_percent ? &cell->decimal : &cell->number) = count.number;
        cell->alarming = column->alarming_from != 0 &&
            count.number >= column->alarming_from * (is_percent ? HUNDRED : 1);
    }
}

/* If `instead` is not NULL, it replaces the text of every note. */
static bool add_cells(struct source *source, Zhurnal__V1__TotalsRow *row,
    const struct school_counts *counts, const char *instead)
{
    for (enum totals_column_id id = 0; id < TOTALS_COLUMNS; id++) {
        Zhurnal__V1__TotalsCell *cell = source_new(source, &zhurnal__v1__totals_cell__descriptor);
        if (!SOURCE_ADD(source, row, cells, cell)) {
            return false;
        }
        if (totals_columns[id].kind != TOTALS_NOTE) {
            fill_number(cell, counts, id);
            continue;
        }
        cell->value_case = CELL(TEXT);
        cell->text = source_copy(
            source, instead != NULL ? instead : counts->notes[school_counts_note_at(id)]);
        if (cell->text == NULL) {
            return false;
        }
    }
    return true;
}

bool totals_reply_add_row(struct totals_reply *reply, const Zhurnal__V1__TotalsRow *row,
    const struct school_counts *counts)
{
    Zhurnal__V1__TotalsRow *copy = (void *)arena_copy(reply->source->arena, row, sizeof *row);
    for (size_t i = 0; i < TOTALS_COLUMNS; i++) {
        totals_count_add(&reply->sum.at[i], counts->at[i]);
        reply->schools[i] += counts->at[i].state == TOTALS_KNOWN;
    }
    if (row->as_of_ms != 0 && (reply->oldest_ms == 0 || row->as_of_ms < reply->oldest_ms)) {
        reply->oldest_ms = row->as_of_ms;
    }
    const char *instead = row->failed ? "Не удалось посчитать: скажите администратору"
        : row->as_of_ms == 0 ? "Считается…"
                             : NULL;
    return SOURCE_ADD(reply->source, reply->out, rows, copy) &&
        add_cells(reply->source, copy, counts, instead);
}

bool totals_reply_end(struct totals_reply *reply)
{
    Zhurnal__V1__GetTotalsResponse *out = reply->out;
    for (enum totals_column_id id = 0; id < TOTALS_COLUMNS; id++) {
        const size_t schools = reply->schools[totals_columns[id].whole];
        if (totals_columns[id].kind == TOTALS_NOTE && schools < out->n_rows) {
            (void)snprintf(reply->sum.notes[school_counts_note_at(id)], TOTALS_NOTE_SIZE,
                "Учтено школ: %zu из %zu", schools, out->n_rows);
        }
    }
    out->sum = source_new(reply->source, &zhurnal__v1__totals_row__descriptor);
    if (out->sum == NULL) {
        return false;
    }
    out->sum->name = borrow("Весь район");
    out->sum->day = out->day;
    out->sum->as_of_ms = reply->oldest_ms;
    return add_cells(reply->source, out->sum, &reply->sum, NULL);
}
