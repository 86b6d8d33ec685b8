#include "journal/reports/query.h"

#include "journal/reports/across.h"
#include "journal/reports/checked_pages.h"
#include "journal/reports/fill.h"
#include "journal/reports/functions.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

struct run {
    const struct query *query;
    struct source *source;
    sqlite3 *db;
    sqlite3_stmt *statement;
    struct functions functions;
    unsigned pauses;
    struct report_table table;
    struct error *err;
};

/* The callback of sqlite3_progress_handler(). A result other than 0 ends the query. */
static int on_pause(void *arg)
{
    struct run *run = arg;
    const struct query *query = run->query;
    return ++run->pauses > QUERY_PAUSES_MAX ||
        (query->is_wanted != NULL && !query->is_wanted(query->arg));
}

static int fail(struct run *run, int result)
{
    const char *name = run->query->report->name;
    const int status = checked_pages_status(run->db, result);
    if (status == STATUS_CANCELLED && run->pauses > QUERY_PAUSES_MAX) {
        return error_set(
            run->err, STATUS_TOO_LARGE, "report %s takes too long here: ask for fewer days", name);
    }
    return status == STATUS_CORRUPT || status == STATUS_IO
        ? error_set(run->err, status, "report %s cannot be read: %s", name, sqlite3_errmsg(run->db))
        : error_set(run->err, status, "%s", status_text(status));
}

/* ---- opening ---- */

/* Prepares the statement, and binds those arguments of the report that it names. */
static int prepare(struct run *run, const char *sql, sqlite3_stmt **statement)
{
    const struct report *report = run->query->report;
    int result = sqlite3_prepare_v2(run->db, sql, -1, statement, NULL);
    for (size_t i = 0; i < report->parameter_count && result == SQLITE_OK; i++) {
        char name[REPORT_WORD_SIZE + 1];
        snprintf(name, sizeof name, ":%s", report->parameters[i].name);
        int at = sqlite3_bind_parameter_index(*statement, name);
        result = at > 0 ? sqlite3_bind_int64(*statement, at, run->query->arguments[i]) : result;
    }
    return result;
}

static int open_query(struct run *run, const char *path)
{
    int result = checked_pages_open(path, SQLITE_OPEN_READONLY, &run->db);
    if (result == SQLITE_OK) {
        (void)sqlite3_busy_timeout(run->db, FILL_BUSY_MS);
        sqlite3_progress_handler(run->db, QUERY_STEPS, on_pause, run);
        result = functions_add(run->db, &run->functions, run->source);
    }
    return result == SQLITE_OK ? prepare(run, run->query->report->sql, &run->statement) : result;
}

/* ---- reading ---- */

static int64_t hundredths(double value)
{
    const double half = value < 0 ? -0.5 : 0.5;
    return (int64_t)(value * 100 + half);
}

static bool read_value(struct run *run, int column, Zhurnal__V1__Value *value)
{
    sqlite3_stmt *statement = run->statement;
    zhurnal__v1__value__init(value);
    switch (sqlite3_column_type(statement, column)) {
    case SQLITE_INTEGER:
        value->value_case = ZHURNAL__V1__VALUE__VALUE_NUMBER;
        value->number = sqlite3_column_int64(statement, column);
        return true;
    case SQLITE_FLOAT:
        value->value_case = ZHURNAL__V1__VALUE__VALUE_DECIMAL;
        value->decimal = hundredths(sqlite3_column_double(statement, column));
        return true;
    case SQLITE_NULL:
        return true;
    default:
        value->value_case = ZHURNAL__V1__VALUE__VALUE_TEXT;
        const uint8_t *text = sqlite3_column_text(statement, column);
        value->text = source_text(run->source, bytes_of(text, strlen((const char *)text)));
        return value->text != NULL;
    }
}

/* A name that begins with = is an expression (catalogue.h). Returns an SQLite result code. */
static int read_heading(struct run *run, const char *name, char **heading)
{
    sqlite3_stmt *statement = NULL;
    int result = SQLITE_OK;
    if (name != NULL && name[0] == '=') {
        char *sql = sqlite3_mprintf("SELECT %s", name + 1);
        result = sql != NULL ? prepare(run, sql, &statement) : SQLITE_NOMEM;
        sqlite3_free(sql);
        result = result == SQLITE_OK ? sqlite3_step(statement) : result;
        name = result == SQLITE_ROW ? (const char *)sqlite3_column_text(statement, 0) : NULL;
    }
    *heading = name != NULL ? source_copy(run->source, name) : NULL;
    (void)sqlite3_finalize(statement);
    if (result != SQLITE_OK && result != SQLITE_ROW) {
        return result;
    }
    return *heading != NULL ? SQLITE_OK : SQLITE_NOMEM;
}

static int read_columns(struct run *run)
{
    struct report_table *table = &run->table;
    table->column_count = (size_t)sqlite3_column_count(run->statement);
    table->columns = arena_alloc(run->source->arena, table->column_count * sizeof(char *));
    int result = table->columns != NULL ? SQLITE_OK : SQLITE_NOMEM;
    for (size_t i = 0; i < table->column_count && result == SQLITE_OK; i++) {
        result = read_heading(run, sqlite3_column_name(run->statement, (int)i), &table->columns[i]);
    }
    return result;
}

static bool read_row(struct run *run)
{
    struct report_table *table = &run->table;
    Zhurnal__V1__Row *row = table_row(run->source, table->column_count);
    for (size_t i = 0; row != NULL && i < row->n_values; i++) {
        if (!read_value(run, (int)i, row->values[i])) {
            return false;
        }
    }
    return SOURCE_ADD(run->source, table, rows, row);
}

static int read_rows(struct run *run)
{
    int result = read_columns(run);
    result = result == SQLITE_OK ? sqlite3_step(run->statement) : result;
    bool ok = true;
    while (ok && result == SQLITE_ROW && run->table.n_rows < QUERY_ROWS_MAX) {
        ok = read_row(run);
        result = ok ? sqlite3_step(run->statement) : result;
    }
    if (!ok) {
        return fail(run, SQLITE_NOMEM);
    }
    if (result == SQLITE_ROW) {
        return error_set(run->err, STATUS_TOO_LARGE,
            "report %s has more than %d rows: ask for fewer days", run->query->report->name,
            (int)QUERY_ROWS_MAX);
    }
    return result == SQLITE_DONE ? STATUS_OK : fail(run, result);
}

/* ---- answering ---- */

static void set_former_apart(struct report_table *table, Zhurnal__V1__RunReportResponse *first)
{
    first->former_columns = &table->columns[--table->column_count];
    first->n_former_columns = 1;
    for (size_t i = 0; i < table->n_rows; i++) {
        Zhurnal__V1__Row *row = table->rows[i];
        row->former_values = &row->values[--row->n_values];
        row->n_former_values = 1;
    }
}

static bool name_columns(struct run *run, Zhurnal__V1__RunReportResponse *first)
{
    const struct report *report = run->query->report;
    if (report->has_former) {
        set_former_apart(&run->table, first);
    }
    first->columns = run->table.columns;
    first->n_columns = first->n_column_names = run->table.column_count;
    first->column_names = arena_alloc(run->source->arena, first->n_columns * sizeof(char *));
    bool ok = first->column_names != NULL;
    for (size_t i = 0; ok && i < first->n_columns; i++) {
        first->column_names[i] =
            source_copy(run->source, i < report->column_count ? report->columns[i] : "");
        ok = first->column_names[i] != NULL;
    }
    return ok;
}

static int cut(struct run *run, struct query_answer *answer)
{
    const struct report_table *table = &run->table;
    uint64_t index = source_index(run->source);
    answer->count = table->n_rows == 0 ? 1 : (table->n_rows - 1) / QUERY_PART_ROWS + 1;
    answer->parts = arena_alloc(run->source->arena, answer->count * sizeof *answer->parts);
    if (answer->parts == NULL) {
        return fail(run, SQLITE_NOMEM);
    }
    for (size_t i = 0; i < answer->count; i++) {
        Zhurnal__V1__RunReportResponse *part = &answer->parts[i];
        size_t left = table->n_rows - i * QUERY_PART_ROWS;
        zhurnal__v1__run_report_response__init(part);
        part->index = index;
        part->rows = table->rows + i * QUERY_PART_ROWS;
        part->n_rows = left < QUERY_PART_ROWS ? left : QUERY_PART_ROWS;
    }
    return name_columns(run, &answer->parts[0]) ? STATUS_OK : fail(run, SQLITE_NOMEM);
}

int query_run(const char *path, const struct query *query, struct source *source,
    struct query_answer *answer, struct error *err)
{
    struct run run = {.query = query, .source = source, .err = err};
    int result = open_query(&run, path);
    int status = result == SQLITE_OK ? read_rows(&run) : fail(&run, result);
    (void)sqlite3_finalize(run.statement);
    (void)sqlite3_close(run.db);
    functions_deinit(&run.functions);
    if (status == STATUS_OK && query->report->across && !table_across(source, &run.table)) {
        status = fail(&run, SQLITE_NOMEM);
    }
    return status == STATUS_OK ? cut(&run, answer) : status;
}
