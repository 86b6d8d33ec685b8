#include "documents/export/totals_book.h"

#include "proto/codec/guard.h"
#include "proto/words/words.h"

enum { ARENA_LIMIT = 64 << 20 };

static bool is_whole(const Zhurnal__V1__GetTotalsResponse *table)
{
    bool fits = table->sum != NULL && table->sum->n_cells == table->n_columns;
    for (size_t i = 0; fits && i < table->n_rows; i++) {
        fits = table->rows[i]->n_cells == table->n_columns;
    }
    for (size_t i = 0; fits && i < table->n_sections; i++) {
        const Zhurnal__V1__TotalsSection *section = table->sections[i];
        fits = section->n_columns <= TOTALS_BOOK_COLUMNS_MAX;
        for (size_t k = 0; fits && k < section->n_columns; k++) {
            fits = section->columns[k] < table->n_columns;
        }
    }
    return fits;
}

static int take_table(void *arg, struct bytes message, struct error *err)
{
    struct totals_book *book = arg;
    arena_reset(&book->arena);
    book->table = (const void *)guard_decode(
        &zhurnal__v1__get_totals_response__descriptor, message, &book->arena, NULL);
    if (book->table == NULL || !is_whole(book->table)) {
        book->table = NULL;
        return error_set(err, STATUS_MALFORMED, "the node's table of schools cannot be read");
    }
    book->request->asked_at_ms = book->table->asked_at_ms;
    book->calls.next.request = book->table->waiting > 0 ? &book->request->base : NULL;
    return STATUS_OK;
}

void totals_book_init(struct totals_book *book, Zhurnal__V1__GetTotalsRequest *request)
{
    *book = (struct totals_book){.request = request,
        .calls = {.next = {.request = &request->base}, .take = take_table, .arg = book}};
    arena_init(&book->arena, ARENA_LIMIT);
}

void totals_book_deinit(struct totals_book *book)
{
    arena_reset(&book->arena);
    book->table = NULL;
}

const char *totals_book_title(const struct totals_book *book, char out[TOTALS_BOOK_TITLE_SIZE])
{
    const Zhurnal__V1__GetTotalsResponse *table = book->table;
    const int64_t as_of_ms = table->sum->as_of_ms != 0 ? table->sum->as_of_ms : table->asked_at_ms;
    const int64_t old_ms = book->calls.old_ms;
    char day[WORDS_SIZE];
    char moment[WORDS_SIZE];
    (void)snprintf(out, TOTALS_BOOK_TITLE_SIZE, "Школы района, %s. Данные на %s.%s%s",
        words_date(table->day, day),
        words_moment(old_ms != 0 && old_ms < as_of_ms ? old_ms : as_of_ms,
            table->utc_offset_minutes, moment),
        table->department[0] != '\0' ? " " : "", table->department);
    return out;
}

struct spreadsheet_value totals_book_value(const Zhurnal__V1__TotalsCell *cell)
{
    switch ((int)cell->value_case) {
    case ZHURNAL__V1__TOTALS_CELL__VALUE_NUMBER:
        return spreadsheet_number(cell->number);
    case ZHURNAL__V1__TOTALS_CELL__VALUE_DECIMAL:
        return spreadsheet_hundredths(cell->decimal);
    case ZHURNAL__V1__TOTALS_CELL__VALUE_TEXT:
        return spreadsheet_text(cell->text);
    case ZHURNAL__V1__TOTALS_CELL__VALUE_HIDDEN:
        return spreadsheet_sign("скрыто");
    default:
        return spreadsheet_sign("?");
    }
}

static void add_row(struct spreadsheet_tab *tab, const Zhurnal__V1__TotalsSection *section,
    const Zhurnal__V1__TotalsRow *row)
{
    struct spreadsheet_value values[1 + TOTALS_BOOK_COLUMNS_MAX] = {spreadsheet_text(row->name)};
    for (size_t i = 0; i < section->n_columns; i++) {
        values[1 + i] = totals_book_value(row->cells[section->columns[i]]);
    }
    spreadsheet_add_row(tab, values, 1 + section->n_columns);
}

static void add_section(struct spreadsheet *out, const Zhurnal__V1__GetTotalsResponse *table,
    const Zhurnal__V1__TotalsSection *section)
{
    const char *titles[1 + TOTALS_BOOK_COLUMNS_MAX] = {"Школа"};
    for (size_t i = 0; i < section->n_columns; i++) {
        titles[1 + i] = table->columns[section->columns[i]]->heading;
    }
    struct spreadsheet_tab *tab =
        spreadsheet_add_tab(out, section->title, titles, 1 + section->n_columns);
    add_row(tab, section, table->sum);
    for (size_t i = 0; i < table->n_rows; i++) {
        add_row(tab, section, table->rows[i]);
    }
}

static void add_line(struct spreadsheet_tab *tab, const char *about, const char *text)
{
    const struct spreadsheet_value values[] = {spreadsheet_text(about), spreadsheet_text(text)};
    spreadsheet_add_row(tab, values, 2);
}

/* Explanations have their own sheet, so that sorting a table does not mix them into its rows. */
static void add_explanations(struct spreadsheet *out, const struct totals_book *book)
{
    static const char *const titles[] = {"О чём", "Пояснение"};
    const Zhurnal__V1__GetTotalsResponse *table = book->table;
    char title[TOTALS_BOOK_TITLE_SIZE];
    struct spreadsheet_tab *tab = spreadsheet_add_tab(out, "Пояснения", titles, 2);
    add_line(tab, "Таблица", totals_book_title(book, title));
    add_line(tab, "Знаки", TOTALS_BOOK_LEGEND);
    for (size_t i = 0; i < table->n_sections; i++) {
        add_line(tab, table->sections[i]->title, table->sections[i]->explanation);
    }
}

int totals_book_finish(const struct totals_book *book, FILE **file, struct error *err)
{
    struct spreadsheet *out = spreadsheet_create();
    if (out == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "no memory or no temporary file for the workbook");
    }
    for (size_t i = 0; i < book->table->n_sections; i++) {
        add_section(out, book->table, book->table->sections[i]);
    }
    add_explanations(out, book);
    return spreadsheet_finish(out, file, err);
}
