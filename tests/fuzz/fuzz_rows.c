/* The rows that a node lists for an auditor. They are those of a small school, but one of them has
 * the input as its value. The first bytes choose the row, cut its key, and say whether it is taken
 * for a row of the tables of reports. */
#include "cli/audit/compare/differences.h"
#include "proto/codec/guard.h"
#include "tests/fuzz/input.h"
#include "tests/lib/rules_fixture.h"

static void compare(struct input *input, const struct journal_reader *reader, struct arena *arena)
{
    static struct differences found;
    Zhurnal__V1__RowChoice choice = ZHURNAL__V1__ROW_CHOICE__INIT;
    Zhurnal__V1__ListRowsResponse answer = ZHURNAL__V1__LIST_ROWS_RESPONSE__INIT;
    struct row_piece served, rebuilt;
    row_piece_init(&served, LEDGER_SCHOOL, &choice, true, arena);
    row_piece_init(&rebuilt, LEDGER_SCHOOL, &choice, true, arena);
    expect(row_piece_read_views(&served, reader->views, reader->journal) == STATUS_OK);
    expect(row_piece_read_views(&rebuilt, reader->views, reader->journal) == STATUS_OK);
    Zhurnal__V1__StoredRow *row = served.rows[input_byte(input) % served.count];
    const size_t key_size = input_byte(input);
    row->key.len = key_size < row->key.len ? key_size : row->key.len;
    choice.of_reports = input_byte(input) % 2 != 0;
    row->value.data = input_piece(input, &row->value.len);
    answer.rows = served.rows;
    answer.n_rows = served.count;
    differences_find(&answer, &rebuilt, reader, &found);
    expect(found.count > 0 && reader->views->status == STATUS_OK);
    for (size_t i = 0; i < found.count; i++) {
        const char *text = found.at[i].served.text;
        expect(guard_is_text(bytes_of(text, strlen(text))));
    }
    free(row->value.data);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static void *state;
    struct input input = input_of(data, size);
    struct txn views;
    struct log_reader log;
    struct arena arena;
    expect(state != NULL || rules_set_up(&state) == 0);
    struct rules_fixture *f = state;
    arena_init(&arena, SIZE_MAX);
    txn_begin_read(&views, &f->journal.views.env);
    log_reader_open(&log, &f->ledger.log);
    compare(&input,
        &(struct journal_reader){
            .views = &views, .journal = &f->journal, .log = &log, .caller = &ledger_auditor},
        &arena);
    (void)log_reader_close(&log);
    txn_abort(&views);
    arena_reset(&arena);
    return 0;
}
