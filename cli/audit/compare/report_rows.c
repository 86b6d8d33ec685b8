/* Compares two answers of one report. SQL leaves the order of equal rows open, and that of the
 * words in a list. Both follow from the plan that SQLite chooses, which depends on its version and
 * on the steps in which the tables were filled. So neither order counts as a difference. */
#include "base/integer.h"
#include "cli/audit/compare/differences.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define HOLDS(name) ZHURNAL__V1__VALUE__VALUE_##name

struct hashed_row {
    const Zhurnal__V1__Row *row;
    uint64_t hash;
    size_t number; /* From 1. */
    bool is_paired;
};

struct row_list {
    struct hashed_row *at;
    size_t count;
};

static const Zhurnal__V1__Value empty = ZHURNAL__V1__VALUE__INIT;

static size_t count_cells(const Zhurnal__V1__Row *row)
{
    return row->n_values + row->n_former_values;
}

static const Zhurnal__V1__Value *cell_of(const Zhurnal__V1__Row *row, size_t i)
{
    return i < row->n_values   ? row->values[i]
        : i < count_cells(row) ? row->former_values[i - row->n_values]
                               : &empty;
}

/* ---- hashes ---- */

static uint64_t hash_of(uint64_t number, struct bytes bytes)
{
    uint8_t hash[SHA256_SIZE];
    struct sha256 sha;
    sha256_init(&sha);
    sha256_update_u64(&sha, number);
    sha256_update(&sha, bytes.data, bytes.size);
    sha256_final(&sha, hash);
    return get_u64_be(hash);
}

static uint64_t hash_cell(const Zhurnal__V1__Value *value)
{
    static const char between[] = ", ";
    if (value->value_case != HOLDS(TEXT)) {
        const int64_t number = value->value_case == HOLDS(NUMBER) ? value->number
            : value->value_case == HOLDS(DECIMAL)                 ? value->decimal
                                                                  : 0;
        return hash_of(value->value_case, bytes_of(&number, sizeof number));
    }
    uint64_t sum = 0;
    for (const char *word = value->text; word != NULL;) {
        const char *end = strstr(word, between);
        sum +=
            hash_of(HOLDS(TEXT), bytes_of(word, end != NULL ? (size_t)(end - word) : strlen(word)));
        word = end != NULL ? end + strlen(between) : NULL;
    }
    return sum;
}

static int by_hash(const void *left, const void *right)
{
    const struct hashed_row *a = left, *b = right;
    return a->hash != b->hash ? (a->hash > b->hash) - (a->hash < b->hash)
                              : (a->number > b->number) - (a->number < b->number);
}

static int by_number(const void *left, const void *right)
{
    const struct hashed_row *a = left, *b = right;
    return (a->number > b->number) - (a->number < b->number);
}

/* `at` is NULL where there is no memory. */
static struct row_list hash_rows(const Zhurnal__V1__RunReportResponse *report)
{
    const struct row_list list = {calloc(report->n_rows + 1, sizeof *list.at), report->n_rows};
    for (size_t i = 0; list.at != NULL && i < list.count; i++) {
        struct hashed_row *hashed = &list.at[i];
        *hashed = (struct hashed_row){.row = report->rows[i], .number = i + 1};
        for (size_t k = 0; k < count_cells(hashed->row); k++) {
            const uint64_t cell = hash_cell(cell_of(hashed->row, k));
            hashed->hash = hash_of(hashed->hash, bytes_of(&cell, sizeof cell));
        }
    }
    return list;
}

static void pair_equal_rows(struct row_list a, struct row_list b)
{
    qsort(a.at, a.count, sizeof *a.at, by_hash);
    qsort(b.at, b.count, sizeof *b.at, by_hash);
    for (size_t i = 0, k = 0; i < a.count && k < b.count;) {
        if (a.at[i].hash == b.at[k].hash) {
            a.at[i++].is_paired = b.at[k++].is_paired = true;
        } else if (a.at[i].hash < b.at[k].hash) {
            i++;
        } else {
            k++;
        }
    }
    qsort(a.at, a.count, sizeof *a.at, by_number);
    qsort(b.at, b.count, sizeof *b.at, by_number);
}

/* ---- naming a cell ---- */

/* Reports give marks as texts. */
static bool is_mark(const char *text)
{
    bool is = strlen(text) <= 3 && text[strspn(text, "0123456789")] == '\0';
    for (uint32_t i = 0; i < zhurnal__v1__mark_kind__descriptor.n_values; i++) {
        const struct words_row *words = words_of(WORDS_MARK_KIND, i);
        is = is || strcmp(text, words->report) == 0 || strcmp(text, words->report_short) == 0;
    }
    return is && text[0] != '\0';
}

static const char *text_of(const Zhurnal__V1__Value *value)
{
    return value->value_case == HOLDS(TEXT) ? value->text : "";
}

static void show_cell(
    struct cell_value *shown, const Zhurnal__V1__Value *value, const Zhurnal__V1__Value *other)
{
    enum { HUNDRED = 100 };
    cell_value_set_text(shown, text_of(value), text_of(other));
    if (value->value_case == HOLDS(NUMBER)) {
        (void)snprintf(shown->text, sizeof shown->text, "%" PRId64, value->number);
    } else if (value->value_case == HOLDS(DECIMAL)) {
        const uint64_t size =
            value->decimal < 0 ? -(uint64_t)value->decimal : (uint64_t)value->decimal;
        (void)snprintf(shown->text, sizeof shown->text, "%s%" PRIu64 ",%02" PRIu64,
            value->decimal < 0 ? "-" : "", size / HUNDRED, size % HUNDRED);
    } else if (!is_mark(shown->text)) {
        return;
    }
    shown->kind = CELL_PLAIN;
}

/* A row has no ids, so its first texts say what it is about. */
static void name_row(struct difference *difference, const Zhurnal__V1__RunReportResponse *report,
    const Zhurnal__V1__Row *row)
{
    enum { TEXTS = 3 };
    char *texts = difference->row_texts;
    for (size_t i = 0, count = 0; i < report->n_column_names; i++) {
        const char *name = report->column_names[i];
        const char *text = text_of(cell_of(row, i));
        const size_t used = strlen(texts);
        if (strcmp(name, "pupil") == 0) {
            (void)snprintf(difference->pupil_name, WORDS_NAME_SIZE, "%s", text);
        } else if (name[0] != '\0' && text[0] != '\0' && count++ < TEXTS) {
            (void)snprintf(
                texts + used, WORDS_NAME_SIZE - used, "%s%s", used > 0 ? ", " : "", text);
        }
    }
    (void)words_cut(difference->pupil_name);
    (void)words_cut(texts);
}

/* A column without a fixed name is a subject. */
static void name_column(
    struct difference *difference, const Zhurnal__V1__RunReportResponse *report, size_t i)
{
    const bool is_former = i >= report->n_columns;
    difference->column = i;
    const char *name = is_former ? "former" : report->column_names[i];
    char *heading = name[0] != '\0' ? difference->heading : difference->subject_name;
    (void)snprintf(
        difference->place.field, WORDS_NAME_SIZE, "%s", name[0] != '\0' ? name : "final_mark");
    (void)snprintf(heading, WORDS_NAME_SIZE, "%s", is_former ? "" : report->columns[i]);
    (void)words_cut(heading);
}

/* ---- comparing ---- */

/* One of the rows may be NULL. */
static void add_rows(const Zhurnal__V1__RunReportResponse *report, const struct hashed_row *served,
    const struct hashed_row *rebuilt, struct differences *found)
{
    const struct hashed_row *named = rebuilt != NULL ? rebuilt : served;
    const bool has_both = served != NULL && rebuilt != NULL;
    for (size_t i = 0; i < (has_both ? count_cells(named->row) : 1); i++) {
        const Zhurnal__V1__Value *a = has_both ? cell_of(served->row, i) : NULL;
        const Zhurnal__V1__Value *b = has_both ? cell_of(named->row, i) : NULL;
        struct difference *difference =
            !has_both || hash_cell(a) != hash_cell(b) ? differences_add(found) : NULL;
        if (difference == NULL) {
            continue;
        }
        name_row(difference, report, named->row);
        difference->row = rebuilt != NULL ? rebuilt->number : 0;
        difference->row_hash = named->hash + (has_both ? 2 * served->hash : 0);
        if (has_both) {
            name_column(difference, report, i);
            show_cell(&difference->served, a, b);
            show_cell(&difference->rebuilt, b, a);
        } else {
            (served != NULL ? &difference->served : &difference->rebuilt)->kind = CELL_RECORD;
        }
    }
}

/* Among the rows without a pair, the one that has most cells in common with this one. Texts such as
 * names say what a row is about, so each counts more than all marks and numbers. */
static struct hashed_row *find_nearest(struct row_list list, const Zhurnal__V1__Row *row)
{
    struct hashed_row *nearest = NULL;
    size_t most = 0;
    for (size_t k = 0; k < list.count; k++) {
        const Zhurnal__V1__Row *other = list.at[k].row;
        const bool is_free = !list.at[k].is_paired && count_cells(other) == count_cells(row);
        size_t same = 0;
        for (size_t i = 0; is_free && i < count_cells(row); i++) {
            const Zhurnal__V1__Value *cell = cell_of(row, i);
            if (hash_cell(cell) == hash_cell(cell_of(other, i))) {
                same += text_of(cell)[0] != '\0' && !is_mark(cell->text) ? count_cells(row) : 1;
            }
        }
        nearest = same > most ? &list.at[k] : nearest;
        most = same > most ? same : most;
    }
    return nearest;
}

static const char *heading_of(const Zhurnal__V1__RunReportResponse *report, size_t i)
{
    return i < report->n_columns ? report->columns[i] : "";
}

/* Under other headings the cells have another meaning, so they are not compared. */
static bool have_same_columns(const Zhurnal__V1__RunReportResponse *served,
    const Zhurnal__V1__RunReportResponse *rebuilt, struct differences *found)
{
    for (size_t i = 0; i < served->n_columns || i < rebuilt->n_columns; i++) {
        const char *a = heading_of(served, i), *b = heading_of(rebuilt, i);
        struct difference *difference = strcmp(a, b) != 0 ? differences_add(found) : NULL;
        if (difference != NULL) {
            (void)snprintf(difference->place.field, WORDS_NAME_SIZE, "columns");
            cell_value_set_text(&difference->served, a, b);
            cell_value_set_text(&difference->rebuilt, b, a);
            return false;
        }
    }
    return true;
}

int report_rows_compare(const Zhurnal__V1__RunReportResponse *served,
    const Zhurnal__V1__RunReportResponse *rebuilt, struct differences *found)
{
    if (!have_same_columns(served, rebuilt, found)) {
        return STATUS_OK;
    }
    const struct row_list a = hash_rows(served), b = hash_rows(rebuilt);
    const bool has_memory = a.at != NULL && b.at != NULL;
    if (has_memory) {
        pair_equal_rows(a, b);
    }
    for (size_t i = 0; has_memory && i < b.count && found->count < DIFFERENCES_IN_ANSWER; i++) {
        struct hashed_row *nearest = b.at[i].is_paired ? NULL : find_nearest(a, b.at[i].row);
        if (nearest != NULL) {
            nearest->is_paired = true;
        }
        if (!b.at[i].is_paired) {
            add_rows(rebuilt, nearest, &b.at[i], found);
        }
    }
    for (size_t k = 0; has_memory && k < a.count; k++) {
        if (!a.at[k].is_paired) {
            add_rows(rebuilt, &a.at[k], NULL, found);
        }
    }
    free(a.at);
    free(b.at);
    return has_memory ? STATUS_OK : STATUS_NO_MEMORY;
}
