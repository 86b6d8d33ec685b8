#include "cli/school/report_format.h"

#include "cli/common/command.h"
#include "cli/common/copy_out.h"
#include "proto/words/csv_text.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdlib.h>

enum { HUNDREDTHS = 100 };

void report_writer_init(struct report_writer *writer, enum report_format format, FILE *out)
{
    *writer = (struct report_writer){.format = format, .out = out};
}

/* ---- values ---- */

static void put_decimal(int64_t value, char comma, FILE *out)
{
    uint64_t size = value < 0 ? -(uint64_t)value : (uint64_t)value;
    (void)fprintf(out, "%s%" PRIu64 "%c%02" PRIu64, value < 0 ? "-" : "", size / HUNDREDTHS, comma,
        size % HUNDREDTHS);
}

static void put_value(
    const Zhurnal__V1__Value *value, void (*put_text)(const char *text, FILE *out), FILE *out)
{
    switch ((int)value->value_case) {
    case ZHURNAL__V1__VALUE__VALUE_NUMBER:
        (void)fprintf(out, "%" PRId64, value->number);
        break;
    case ZHURNAL__V1__VALUE__VALUE_DECIMAL:
        put_decimal(value->decimal, ',', out);
        break;
    case ZHURNAL__V1__VALUE__VALUE_TEXT:
        put_text(value->text, out);
        break;
    default:
        break;
    }
}

/* ---- CSV ---- */

static void write_csv(struct report_writer *writer, const Zhurnal__V1__RunReportResponse *part)
{
    if (!writer->has_begun) {
        (void)fputs("\xEF\xBB\xBF", writer->out);
        for (size_t i = 0; i < part->n_columns; i++) {
            (void)fputs(i > 0 ? ";" : "", writer->out);
            csv_text_write(part->columns[i], writer->out);
        }
        (void)fputs("\r\n", writer->out);
    }
    for (size_t r = 0; r < part->n_rows; r++) {
        for (size_t i = 0; i < part->rows[r]->n_values; i++) {
            (void)fputs(i > 0 ? ";" : "", writer->out);
            put_value(part->rows[r]->values[i], csv_text_write, writer->out);
        }
        (void)fputs("\r\n", writer->out);
    }
}

/* ---- JSON: an object for each row ---- */

static bool copy_keys(json_t **keys, char *const *texts, size_t count)
{
    bool ok = true;
    *keys = json_array();
    for (size_t i = 0; i < count && ok; i++) {
        ok = json_array_append_new(*keys, json_string(texts[i])) == 0;
    }
    return ok;
}

/* Saves the JSON keys. The English column names are used only if all columns have one. Where
 * headings are data, such as subjects, programs would mistake an English name for a subject. */
static bool copy_columns(struct report_writer *writer, const Zhurnal__V1__RunReportResponse *part)
{
    const size_t count = part->n_column_names;
    const bool are_all_named = count > 0 && part->column_names[count - 1][0] != '\0';
    return copy_keys(&writer->columns, part->columns, part->n_columns) &&
        copy_keys(&writer->former, part->former_columns, part->n_former_columns) &&
        copy_keys(&writer->names, part->column_names, are_all_named ? count : 0);
}

static json_t *json_value(const Zhurnal__V1__Value *value)
{
    switch ((int)value->value_case) {
    case ZHURNAL__V1__VALUE__VALUE_NUMBER:
        return json_integer(value->number);
    case ZHURNAL__V1__VALUE__VALUE_DECIMAL:
        return json_real((double)value->decimal / HUNDREDTHS);
    case ZHURNAL__V1__VALUE__VALUE_TEXT:
        return json_string(value->text);
    default:
        return json_null();
    }
}

static bool set_values(
    json_t *object, const json_t *keys, Zhurnal__V1__Value *const *values, size_t count)
{
    bool ok = true;
    for (size_t i = 0; i < count && ok; i++) {
        const char *key = json_string_value(json_array_get(keys, i));
        ok = key != NULL && json_object_set_new(object, key, json_value(values[i])) == 0;
    }
    return ok;
}

static bool write_json(struct report_writer *writer, const Zhurnal__V1__RunReportResponse *part)
{
    enum { DIGITS = 15 };
    bool ok = writer->has_begun || copy_columns(writer, part);
    for (size_t r = 0; r < part->n_rows && ok; r++) {
        const Zhurnal__V1__Row *row = part->rows[r];
        json_t *object = json_object();
        ok = set_values(object, writer->columns, row->values, row->n_values) &&
            set_values(object, writer->former, row->former_values, row->n_former_values) &&
            (json_array_size(writer->names) == 0 ||
                set_values(object, writer->names, row->values, row->n_values)) &&
            json_dumpf(object, writer->out, JSON_COMPACT | JSON_REAL_PRECISION(DIGITS)) == 0 &&
            fputc('\n', writer->out) != EOF;
        json_decref(object);
    }
    return ok;
}

/* ---- a table ---- */

/* Replaces tabs, because a tab would begin another cell. */
static void put_cell_text(const char *text, FILE *out)
{
    for (; *text != '\0'; text++) {
        (void)fputc(*text == '\t' ? ' ' : *text, out);
    }
}

static bool is_number(const Zhurnal__V1__RunReportResponse *part, size_t column)
{
    for (size_t r = 0; r < part->n_rows; r++) {
        int kind = (int)part->rows[r]->values[column]->value_case;
        if (kind != ZHURNAL__V1__VALUE__VALUE__NOT_SET) {
            return kind != ZHURNAL__V1__VALUE__VALUE_TEXT;
        }
    }
    return false;
}

static void put_head(const Zhurnal__V1__RunReportResponse *part, FILE *row)
{
    for (size_t i = 0; i < part->n_columns; i++) {
        (void)fprintf(row, "%s%s", i > 0 ? "\t" : "", is_number(part, i) ? ">" : "");
        put_cell_text(part->columns[i], row);
    }
}

static void put_row(const Zhurnal__V1__Row *values, FILE *row)
{
    for (size_t i = 0; i < values->n_values; i++) {
        (void)fputs(i > 0 ? "\t" : "", row);
        put_value(values->values[i], put_cell_text, row);
    }
}

static bool add_head(struct report_writer *writer, const Zhurnal__V1__RunReportResponse *part)
{
    char *text = NULL;
    size_t size;
    FILE *head = open_memstream(&text, &size);
    if (head == NULL) {
        return false;
    }
    put_head(part, head);
    bool ok = fclose(head) == 0;
    if (ok) {
        table_init(&writer->table, text);
    }
    free(text);
    return ok && writer->table.status == STATUS_OK;
}

static bool add_row(struct report_writer *writer, const Zhurnal__V1__Row *values)
{
    char *text = NULL;
    size_t size;
    FILE *row = open_memstream(&text, &size);
    if (row == NULL) {
        return false;
    }
    put_row(values, row);
    bool ok = fclose(row) == 0;
    if (ok) {
        table_add(&writer->table, "%s", text);
    }
    free(text);
    return ok && writer->table.status == STATUS_OK;
}

static bool add_to_table(struct report_writer *writer, const Zhurnal__V1__RunReportResponse *part)
{
    bool ok = writer->has_begun || add_head(writer, part);
    for (size_t r = 0; r < part->n_rows && ok; r++) {
        ok = add_row(writer, part->rows[r]);
    }
    return ok;
}

/* ---- all formats ---- */

int report_writer_add(struct report_writer *writer, const Zhurnal__V1__RunReportResponse *part)
{
    bool ok = true;
    if (writer->format == REPORT_CSV) {
        write_csv(writer, part);
    } else if (writer->format == REPORT_XLSX) {
        ok = report_book_add(&writer->book, part) == STATUS_OK;
    } else {
        ok = writer->format == REPORT_JSON ? write_json(writer, part) : add_to_table(writer, part);
    }
    writer->has_begun = true;
    writer->status = ferror(writer->out) ? STATUS_IO : ok ? STATUS_OK : STATUS_NO_MEMORY;
    return writer->status;
}

static int write_book(struct report_writer *writer)
{
    FILE *file;
    struct error err;
    int status = report_book_finish(&writer->book, &file, &err);
    if (status != STATUS_OK) {
        (void)say_error(&err);
    }
    return status == STATUS_OK && !copy_out(file, writer->out) ? STATUS_IO : status;
}

int report_writer_end(struct report_writer *writer)
{
    if (writer->status == STATUS_OK && writer->has_begun && writer->format == REPORT_TABLE) {
        writer->status = table_write(&writer->table, writer->out);
    }
    if (writer->status == STATUS_OK && writer->book.book != NULL) {
        writer->status = write_book(writer);
    }
    report_book_deinit(&writer->book);
    table_deinit(&writer->table);
    json_decref(writer->columns);
    json_decref(writer->former);
    json_decref(writer->names);
    return writer->status == STATUS_OK && ferror(writer->out) ? STATUS_IO : writer->status;
}
