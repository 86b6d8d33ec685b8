#include "cli/setup/department_table.h"

#include "base/civil_day.h"
#include "cli/client/document_fetch.h"
#include "cli/common/copy_out.h"
#include "cli/common/json_out.h"
#include "cli/common/table.h"
#include "cli/common/text.h"
#include "documents/export/totals_book.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define CELL(name) ZHURNAL__V1__TOTALS_CELL__VALUE_##name

enum { HUNDRED = 100, TEN = 10 };

static void show_progress(const void *arg, struct progress *progress)
{
    const Zhurnal__V1__GetTotalsResponse *table = ((const struct totals_book *)arg)->table;
    if (table != NULL) {
        progress->what = "counting";
        progress->unit = "schools";
        progress->total = table->n_rows;
        progress_at(progress, table->n_rows - table->waiting);
    }
}

/* ---- JSON ---- */

static json_t *json_of_cell(const Zhurnal__V1__TotalsCell *cell)
{
    switch ((int)cell->value_case) {
    case CELL(NUMBER):
        return json_integer(cell->number);
    case CELL(DECIMAL):
        return json_real((double)cell->decimal / HUNDRED);
    case CELL(TEXT):
        return json_out_text(cell->text);
    default:
        return json_null();
    }
}

static int print_json_row(
    const Zhurnal__V1__GetTotalsResponse *table, const Zhurnal__V1__TotalsRow *row)
{
    char day[CIVIL_DAY_TEXT_SIZE];
    json_t *values = json_object();
    json_t *hidden = json_array();
    int failures = 0;
    for (size_t i = 0; i < table->n_columns; i++) {
        const char *name = table->columns[i]->name;
        failures += json_object_set_new(values, name, json_of_cell(row->cells[i])) != 0;
        failures += row->cells[i]->value_case == CELL(HIDDEN) &&
            json_array_append_new(hidden, json_out_text(name)) != 0;
    }
    json_t *line = json_pack("{so so ss sI sb so so}", "school",
        row == table->sum ? json_null() : json_out_decimal(row->school), "name",
        json_out_text(row->name), "day", civil_day_text(row->day, day), "asOfMs",
        (json_int_t)row->as_of_ms, "failed", row->failed, "values", values, "hidden", hidden);
    if (failures > 0) {
        json_decref(line);
    }
    return json_out_print(failures > 0 ? NULL : line);
}

static int print_json(const Zhurnal__V1__GetTotalsResponse *table)
{
    int code = print_json_row(table, table->sum);
    for (size_t i = 0; i < table->n_rows && code == EXIT_OK; i++) {
        code = print_json_row(table, table->rows[i]);
    }
    return code;
}

/* ---- for a terminal ---- */

/* The headings would make it far wider than a terminal, so its columns have numbers. */
static void put_head(FILE *line, const Zhurnal__V1__GetTotalsResponse *table,
    const Zhurnal__V1__TotalsSection *section)
{
    (void)fputs("Школа", line);
    for (size_t i = 0; i < section->n_columns; i++) {
        const bool is_text = table->columns[section->columns[i]]->totals_kind ==
            ZHURNAL__V1__TOTALS_KIND__TOTALS_KIND_TEXT;
        (void)fprintf(line, "\t%s(%zu)", is_text ? "" : ">", i + 1);
    }
}

/* text_write() also takes the tabs out, which would begin the next cell. */
static void put_row(
    FILE *line, const Zhurnal__V1__TotalsRow *row, const Zhurnal__V1__TotalsSection *section)
{
    text_write(row->name, strlen(row->name), line);
    for (size_t i = 0; i < section->n_columns; i++) {
        const struct spreadsheet_value value = totals_book_value(row->cells[section->columns[i]]);
        (void)fputc('\t', line);
        if (value.kind == SPREADSHEET_TEXT) {
            text_write(value.text, strlen(value.text), line);
        } else if (value.kind == SPREADSHEET_NUMBER) {
            (void)fprintf(line, "%" PRId64, value.number);
        } else {
            (void)fprintf(
                line, "%" PRId64 ",%" PRId64, value.number / HUNDRED, value.number % HUNDRED / TEN);
        }
    }
}

/* Line 0 is the head, and line 1 the sum. NULL: no memory. The caller frees it. */
static char *make_line(const Zhurnal__V1__GetTotalsResponse *table,
    const Zhurnal__V1__TotalsSection *section, size_t number)
{
    char *text = NULL;
    size_t size;
    FILE *line = open_memstream(&text, &size);
    if (line == NULL) {
        return NULL;
    }
    if (number == 0) {
        put_head(line, table, section);
    } else {
        put_row(line, number == 1 ? table->sum : table->rows[number - 2], section);
    }
    if (fclose(line) != 0) {
        free(text);
        return NULL;
    }
    return text;
}

static void print_text(const char *text)
{
    text_wrap(text, strlen(text), 0, text_columns(stdout), stdout);
}

static bool print_section(
    const Zhurnal__V1__GetTotalsResponse *table, const Zhurnal__V1__TotalsSection *section)
{
    struct cli_table lines = {0};
    const char *group = "";
    bool has_memory = true;
    (void)putchar('\n');
    print_text(section->title);
    for (size_t i = 0; i < section->n_columns; i++) {
        const Zhurnal__V1__TotalsColumn *column = table->columns[section->columns[i]];
        if (column->group[0] != '\0' && strcmp(column->group, group) != 0) {
            (void)fputs("  ", stdout);
            print_text(column->group);
        }
        group = column->group;
        printf("  %s(%zu) ", group[0] != '\0' ? "  " : "", i + 1);
        print_text(column->heading);
    }
    for (size_t i = 0; i < table->n_rows + 2 && has_memory; i++) {
        char *text = make_line(table, section, i);
        has_memory = text != NULL;
        if (has_memory && i == 0) {
            table_init(&lines, text);
        } else if (has_memory) {
            table_add(&lines, "%s", text);
        }
        free(text);
    }
    has_memory = has_memory && table_write(&lines, stdout) != STATUS_NO_MEMORY;
    table_deinit(&lines);
    print_text(section->explanation);
    return has_memory;
}

static int print_sections(const struct totals_book *book)
{
    char title[TOTALS_BOOK_TITLE_SIZE];
    print_text(totals_book_title(book, title));
    print_text(TOTALS_BOOK_LEGEND);
    for (size_t i = 0; i < book->table->n_sections; i++) {
        if (!print_section(book->table, book->table->sections[i])) {
            say("out of memory");
            return EXIT_REFUSED;
        }
    }
    return EXIT_OK;
}

/* ---- any ---- */

static int print_book(const struct totals_book *book)
{
    struct error err;
    FILE *file;
    if (totals_book_finish(book, &file, &err) != STATUS_OK) {
        return say_error(&err);
    }
    if (!copy_out(file, stdout)) {
        say("the workbook cannot be written: %s", strerrordesc_np(errno));
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

static int say_failed(const Zhurnal__V1__GetTotalsResponse *table)
{
    int code = EXIT_OK;
    for (size_t i = 0; i < table->n_rows; i++) {
        if (table->rows[i]->failed) {
            say("school %" PRIu64 " could not be counted, and the node's log says why. Use another "
                "node",
                table->rows[i]->school);
            code = EXIT_REFUSED;
        }
    }
    return code;
}

int department_table_print(
    const struct context *context, Zhurnal__V1__GetTotalsRequest *request, bool is_book)
{
    static struct cli_session session;
    struct totals_book book;
    int code = session_open(&session, context);
    if (code != EXIT_OK) {
        return code;
    }
    totals_book_init(&book, request);
    code = document_fetch(&session, &book.calls, show_progress, &book);
    session_close(&session);
    if (code == EXIT_OK) {
        code = is_book      ? print_book(&book)
            : context->json ? print_json(book.table)
                            : print_sections(&book);
    }
    code = code == EXIT_OK ? say_failed(book.table) : code;
    totals_book_deinit(&book);
    return code;
}
