#include "journal/reports/totals/school_counts.h"

#include "base/civil_day.h"
#include "base/time_units.h"

#include <assert.h>
#include <stdio.h>

static const char FEW_PUPILS[] = "Меньше 10 учеников: числа скрыты";

struct counting {
    uint32_t day;
    struct school_counts *counts;
    /* The next fields are set once the school's report tables are up to date. */
    const char *path;
    struct reading *reading;
    struct query *query;
    int status;
};

void totals_count_add(struct totals_count *sum, struct totals_count count)
{
    sum->state = count.state > sum->state ? count.state : sum->state;
    sum->number += count.number;
}

size_t school_counts_note_at(enum totals_column_id column)
{
    size_t at = 0;
    for (size_t i = 0; i < column; i++) {
        at += totals_columns[i].kind == TOTALS_NOTE;
    }
    assert(at < TOTALS_NOTES);
    return at;
}

static void add_note(struct school_counts *counts, enum totals_column_id column, const char *text)
{
    char *note = counts->notes[school_counts_note_at(column)];
    const size_t used = strlen(note);
    const char *gap = used == 0 ? "" : note[used - 1] == '.' ? " " : ". ";
    /* A text is added whole or not at all, because half a letter would not be valid UTF-8. */
    if (used + strlen(gap) + strlen(text) < TOTALS_NOTE_SIZE) {
        (void)snprintf(note + used, TOTALS_NOTE_SIZE - used, "%s%s", gap, text);
    }
}

/* Returns TOTALS_COLUMNS if the table has no such column. */
static enum totals_column_id find_column(const char *prefix, const char *name)
{
    const size_t size = strlen(prefix);
    size_t i = 0;
    while (i < TOTALS_COLUMNS &&
        (strncmp(totals_columns[i].name, prefix, size) != 0 ||
            strcmp(totals_columns[i].name + size, name) != 0)) {
        i++;
    }
    return (enum totals_column_id)i;
}

/* Runs one query. Returns NULL if it fails, or an earlier one has failed. */
static const Zhurnal__V1__RunReportResponse *ask(
    struct counting *c, const char *name, int64_t first, int64_t second)
{
    struct report report;
    struct query_answer answer = {0};
    if (c->status != STATUS_OK) {
        return NULL;
    }
    const bool is_found = catalogue_find(name, &report);
    assert(is_found);
    c->query->report = &report;
    c->query->arguments[0] = first;
    c->query->arguments[1] = second;
    c->status = query_run(c->path, c->query, &c->reading->source, &answer, c->reading->err);
    c->query->report = NULL;
    return c->status == STATUS_OK ? &answer.parts[0] : NULL;
}

/* Adds a query's one row to the counts. Its first value is the number of pupils behind the other
 * values. In a small school all TOTALS_OF_PUPILS counts are hidden, whatever that number is. NULL
 * leaves a count unknown, so a query returns it only where nothing is recorded. */
static void take(
    struct counting *c, const char *prefix, const Zhurnal__V1__RunReportResponse *answer)
{
    if (answer == NULL || answer->n_rows == 0) {
        return;
    }
    Zhurnal__V1__Value *const *values = answer->rows[0]->values;
    const bool is_hidden = c->counts->at[TOTALS_PUPILS].state == TOTALS_HIDDEN ||
        (values[0]->number > 0 && values[0]->number < TOTALS_PUPILS_MIN);
    for (size_t i = 1; i < answer->n_column_names; i++) {
        const enum totals_column_id id = find_column(prefix, answer->column_names[i]);
        if (id == TOTALS_COLUMNS) {
            continue;
        }
        const struct totals_column *column = &totals_columns[id];
        if (column->kind == TOTALS_NOTE) {
            if (values[i]->value_case == ZHURNAL__V1__VALUE__VALUE_TEXT) {
                add_note(c->counts, id, values[i]->text);
            }
            if (is_hidden && totals_columns[column->whole].kind == TOTALS_OF_PUPILS) {
                add_note(c->counts, id, FEW_PUPILS);
            }
        } else if (values[i]->value_case == ZHURNAL__V1__VALUE__VALUE_NUMBER) {
            const struct totals_count hidden = {.state = TOTALS_HIDDEN};
            const struct totals_count known = {TOTALS_KNOWN, values[i]->number};
            totals_count_add(
                &c->counts->at[id], is_hidden && column->kind == TOTALS_OF_PUPILS ? hidden : known);
        }
    }
}

/* Adds the results of the finished periods. Each period needs ten pupils of its own: otherwise
 * comparing the totals of two days would reveal the few pupils of a period that ended between. */
static void take_results(struct counting *c, uint32_t day)
{
    const Zhurnal__V1__RunReportResponse *periods = ask(c, "totals_periods", day, 0);
    for (size_t i = 0; periods != NULL && i < periods->n_rows; i++) {
        take(c, "", ask(c, "totals_results", periods->rows[i]->values[0]->number, 0));
    }
    if (periods != NULL && periods->n_rows == 0) {
        add_note(c->counts, TOTALS_PERIODS, "Законченных периодов нет");
    }
}

static int count_all(void *arg, const char *path, struct reading *reading, struct query *query)
{
    struct counting *c = arg;
    struct school_counts *counts = c->counts;
    const uint32_t day = c->day;
    const uint32_t week_ago = civil_day_add(day, -DAYS_IN_WEEK);
    const uint32_t from = civil_day_of_number(civil_day_number(day) - TOTALS_JOURNAL_DAYS + 1);
    c->path = path;
    c->reading = reading;
    c->query = query;
    take(c, "", ask(c, "totals_pupils", day, 0));
    if (counts->at[TOTALS_PUPILS].state != TOTALS_UNKNOWN) {
        take(c, "", ask(c, "totals_absence", day, day));
        take(c, "before_", ask(c, "totals_absence", week_ago, week_ago));
        take_results(c, day);
        take(c, "", ask(c, "totals_journal", from, day));
    } else { /* Copy the first note, which says why all counts are unknown, to the next notes. */
        for (size_t i = 1; i < school_counts_note_at(TOTALS_READINESS_NOTE); i++) {
            memcpy(counts->notes[i], counts->notes[0], TOTALS_NOTE_SIZE);
        }
    }
    take(c, "", ask(c, "totals_readiness", day, 0));
    return c->status;
}

int school_counts_make(struct reading *reading, uint32_t day, struct query *query,
    struct school_counts *counts, bool *is_done)
{
    struct counting c = {.day = day, .counts = counts};
    *counts = (struct school_counts){0};
    const int status = reports_use_tables(reading, query, count_all, &c);
    *is_done = c.path != NULL && c.status == STATUS_OK;
    return status;
}
