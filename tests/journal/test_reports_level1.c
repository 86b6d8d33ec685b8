/* Logs of feature level 1: a correction there says only the new value. */
#include "journal/reports/fill.h"
#include "tests/lib/class_fixture.h"
#include "tests/lib/test.h"

#include <sqlite3.h>

#define CODE(name) ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_##name

static void fill_tables(struct class_fixture *f, const char *path)
{
    const struct fill_options options = {.school = LEDGER_SCHOOL};
    struct fill fill;
    struct error err;
    struct txn txn;
    struct log_reader log;
    assert_int_equal(fill_open(&fill, path, &options, &err), STATUS_OK);
    txn_begin_read(&txn, &f->journal.views.env);
    log_reader_open(&log, &f->ledger.log);
    for (uint64_t i = fill_next(&fill); i <= f->ledger.last; i++) {
        struct record record;
        struct verdict verdict;
        assert_true(log_read(&log, i, &record));
        assert_true(journal_verdict(&txn, &f->journal, i, &f->arena, &verdict));
        fill_add(&fill, &record, &verdict);
    }
    const struct journal_reader reader = {.views = &txn, .journal = &f->journal, .log = &log};
    assert_int_equal(fill_close(&fill, f->ledger.last, &reader, &err), STATUS_OK);
    assert_int_equal(log_reader_close(&log), STATUS_OK);
    txn_abort(&txn);
}

static void expect(const char *path, const char *sql, const char *wanted)
{
    sqlite3 *db;
    sqlite3_stmt *statement;
    assert_int_equal(sqlite3_open(path, &db), SQLITE_OK);
    assert_int_equal(sqlite3_prepare_v2(db, sql, -1, &statement, NULL), SQLITE_OK);
    assert_int_equal(sqlite3_step(statement), SQLITE_ROW);
    assert_string_equal((const char *)sqlite3_column_text(statement, 0), wanted);
    assert_int_equal(sqlite3_finalize(statement), SQLITE_OK);
    assert_int_equal(sqlite3_close(db), SQLITE_OK);
}

/* Records a roll call with two absent pupils, and a mark. */
static void record_lesson(struct class_fixture *f, uint8_t id[ENTRY_ID_SIZE])
{
    struct school_draft *draft = class_begin(f);
    class_add_lesson(draft, LESSON, 1, "Проценты");
    Zhurnal__V1__AttendanceTaken *taken = DRAFT_ADD(draft, attendance_taken, ATTENDANCE_TAKEN);
    taken->lesson = LESSON;
    taken->exceptions = draft_alloc(draft, 2 * sizeof(void *));
    taken->exceptions[taken->n_exceptions++] = class_exception(draft, ELKINA, CODE(ABSENT));
    taken->exceptions[taken->n_exceptions++] = class_exception(draft, EGOROV, CODE(ABSENT));
    Zhurnal__V1__MarkSet *mark = DRAFT_ADD(draft, mark_set, MARK_SET);
    mark->pupil = ZHUKOV;
    mark->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_LESSON;
    mark->lesson = LESSON;
    mark->slot = 1;
    mark->mark = draft_message(draft, &zhurnal__v1__mark__descriptor);
    mark->mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER;
    mark->mark->number = 3;
    memcpy(id, draft->entry_id, ENTRY_ID_SIZE);
    (void)class_end(f);
}

static void a_correction_becomes_a_row_with_the_new_value(void **state)
{
    enum { LESSON_EVENT = 1, ROLL_CALL_EVENT, MARK_EVENT };
    struct class_fixture *f = *state;
    uint8_t id[ENTRY_ID_SIZE];
    const char *path = tmpdir_path(&f->ledger.dir, "reports");
    record_lesson(f, id);
    for (uint32_t number = 4; number <= 5; number++) { /* The second one corrects the first. */
        struct school_draft *draft = class_begin(f);
        Zhurnal__V1__EntryCorrected *corrected = class_add_correction(draft, id, MARK_EVENT);
        corrected->value_case = ZHURNAL__V1__ENTRY_CORRECTED__VALUE_MARK;
        corrected->mark = draft_message(draft, &zhurnal__v1__mark__descriptor);
        corrected->mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER;
        corrected->mark->number = number;
        (void)class_end(f);
    }
    struct school_draft *draft = class_begin(f);
    Zhurnal__V1__EntryCorrected *corrected = class_add_correction(draft, id, ROLL_CALL_EVENT);
    corrected->value_case = ZHURNAL__V1__ENTRY_CORRECTED__VALUE_ATTENDANCE;
    corrected->attendance = class_exception(draft, EGOROV, CODE(LATE));
    (void)class_end(f);
    fill_tables(f, path);
    expect(path, "SELECT group_concat(number) FROM mark_set_all", "3,4,5");
    expect(path, "SELECT group_concat(pupil || number) FROM mark_set", "635");
    expect(path,
        "SELECT group_concat(pupil || code) FROM (SELECT * FROM attendance_taken JOIN "
        "attendance_taken_exceptions USING (id) ORDER BY pupil)",
        "61ABSENT,62LATE");
    expect(path, "SELECT count(*) FROM attendance_taken", "1");
}

/* Level 1 accepts Event.replaces, and pages ignore it. */
static void nothing_is_replaced_at_level_1(void **state)
{
    enum { MARK_EVENT = 3 };
    struct class_fixture *f = *state;
    uint8_t id[ENTRY_ID_SIZE];
    const char *path = tmpdir_path(&f->ledger.dir, "reports");
    record_lesson(f, id);
    struct school_draft *draft = class_begin(f);
    Zhurnal__V1__MarkSet *mark = DRAFT_ADD(draft, mark_set, MARK_SET);
    mark->pupil = EGOROV;
    draft_replace(draft, id, MARK_EVENT, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP, 0);
    (void)class_end(f);
    fill_tables(f, path);
    expect(path, "SELECT count(*) FROM mark_set", "2");
}

/* Level 1 accepts both, and the later one holds. */
static void of_two_that_say_the_same_the_later_one_counts(void **state)
{
    struct class_fixture *f = *state;
    uint8_t id[ENTRY_ID_SIZE];
    const char *path = tmpdir_path(&f->ledger.dir, "reports");
    record_lesson(f, id);
    record_lesson(f, id);
    struct school_draft *draft = class_begin(f);
    Zhurnal__V1__AttendanceTaken *taken = DRAFT_ADD(draft, attendance_taken, ATTENDANCE_TAKEN);
    taken->lesson = LESSON;
    taken->exceptions = draft_alloc(draft, sizeof(void *));
    taken->exceptions[taken->n_exceptions++] = class_exception(draft, EGOROV, CODE(LATE));
    (void)class_end(f);
    fill_tables(f, path);
    expect(path, "SELECT count(*) FROM mark_set_all", "2");
    expect(path, "SELECT count(*) FROM mark_set", "1");
    expect(path, "SELECT count(*) FROM lesson_held", "1");
    expect(path, "SELECT group_concat(pupil || code) FROM (SELECT * FROM absence ORDER BY pupil)",
        "61ABSENT,62LATE");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            a_correction_becomes_a_row_with_the_new_value, class_set_up, class_tear_down),
        cmocka_unit_test_setup_teardown(
            of_two_that_say_the_same_the_later_one_counts, class_set_up, class_tear_down),
        cmocka_unit_test_setup_teardown(
            nothing_is_replaced_at_level_1, class_set_up, class_tear_down),
    };
    return cmocka_run_group_tests_name("journal/reports/level1", tests, NULL, NULL);
}
