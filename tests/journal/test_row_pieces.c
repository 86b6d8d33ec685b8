/* The rows that `verify` compares. Those of an honest node equal the auditor's, also where he fills
 * only some months. No row of any table escapes the pieces. Every sample has all that the register
 * of corrections needs.
 *
 * ZHURNAL_SEED=n ZHURNAL_SCHOOLS=1 repeats a school. */
#include "base/file.h"
#include "journal/model/reading.h"
#include "journal/reports/checked_pages.h"
#include "journal/reports/query.h"
#include "journal/reports/refresh.h"
#include "journal/reports/table_rows.h"
#include "proto/short_names.h"
#include "tests/lib/environment.h"
#include "tests/lib/random_school.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <stdlib.h>

enum { SCHOOLS = 4, SAMPLES = 3, ONE_EVENT_IN = 100, BATCH = 100, SMALL_PIECE = 20000 };

static struct random_school school;
static struct arena arena;

struct opened {
    struct txn views;
    struct log_reader log;
    struct journal_reader reader;
};

static void open_reader(struct opened *o)
{
    txn_begin_read(&o->views, &school.f->journal.views.env);
    log_reader_open(&o->log, &school.f->ledger.log);
    o->reader = (struct journal_reader){.views = &o->views,
        .journal = &school.f->journal,
        .log = &o->log,
        .caller = &ledger_auditor};
}

static void close_reader(struct opened *o)
{
    assert_int_equal(log_reader_close(&o->log), STATUS_OK);
    txn_abort(&o->views);
}

static const char *path_of(const char *name)
{
    return tmpdir_path(&school.f->ledger.dir, name);
}

static void fill_tables(const char *name, const struct sample *sample)
{
    struct opened o;
    struct error err = {0};
    random_school_begin_step(name, NULL);
    open_reader(&o);
    for (enum refresh_result result = REFRESH_PARTIAL; result != REFRESH_COMPLETE;) {
        if (refresh_piece(&o.reader, path_of(name), LEDGER_SCHOOL, sample, &result, &err) != 0) {
            fail_msg("%s", err.text);
        }
    }
    close_reader(&o);
}

/* name NULL: the views. */
static struct row_piece read_piece(
    const char *name, const Zhurnal__V1__RowChoice *choice, bool is_list, size_t full_size)
{
    struct row_piece piece;
    struct opened o;
    struct error err = {0};
    row_piece_init(&piece, LEDGER_SCHOOL, choice, is_list, &arena);
    piece.full_size = full_size;
    open_reader(&o);
    assert_int_equal(name != NULL ? table_rows_read(&piece, path_of(name), true, &err)
                                  : row_piece_read_views(&piece, &o.views, o.reader.journal),
        STATUS_OK);
    close_reader(&o);
    return piece;
}

static Zhurnal__V1__RowChoice choice_of(struct sample *sample)
{
    Zhurnal__V1__RowChoice choice = ZHURNAL__V1__ROW_CHOICE__INIT;
    choice.of_reports = true;
    choice.months = sample != NULL ? sample->months : NULL;
    choice.n_months = sample != NULL ? SAMPLE_MONTHS : 0;
    return choice;
}

static bool are_same(const Zhurnal__V1__StoredRow *a, const Zhurnal__V1__StoredRow *b)
{
    return row_piece_order(a, b) == 0 &&
        bytes_equal(bytes_of(a->value.data, a->value.len), bytes_of(b->value.data, b->value.len));
}

static void open_school(uint64_t seed, uint64_t *set_up)
{
    arena_init(&arena, SIZE_MAX);
    random_school_open(&school, seed);
    *set_up = school.f->ledger.last;
    school.looks_back = seed % 2 == 0;
    while (school.round < ROUNDS) {
        random_school_record(&school, ENTRIES_IN_ROUND);
        random_school_end_round(&school);
    }
}

static void close_school(void)
{
    arena_reset(&arena);
    random_school_close(&school);
}

/* ---- the register of corrections ---- */

static size_t register_rows; /* Of the last register. */

/* The register of all days, from the tables with this name. It is in the arena. */
static struct bytes read_register(const char *name)
{
    struct report report;
    struct opened o;
    struct source source;
    struct query_answer answer;
    struct error err = {0};
    assert_true(catalogue_find("corrections", &report));
    const struct query query = {.report = &report, .arguments = {20000101, 20991231}};
    open_reader(&o);
    source_init(&source, &o.reader, LEDGER_SCHOOL, 0, &arena);
    if (query_run(path_of(name), &query, &source, &answer, &err) != STATUS_OK) {
        fail_msg("%s", err.text);
    }
    close_reader(&o);
    assert_int_equal(answer.count, 1);
    register_rows = answer.parts->n_rows;
    uint8_t *packed = arena_alloc(&arena, protobuf_c_message_get_packed_size(&answer.parts->base));
    return bytes_of(packed, protobuf_c_message_pack(&answer.parts->base, packed));
}

/* Makes the tables "pruned": those of the node without the rows that were not compared. */
static void prune(const struct row_piece *compared)
{
    struct buffer file = {0};
    sqlite3 *db;
    sqlite3_str *sql = sqlite3_str_new(NULL);
    assert_int_equal(file_read(path_of("node"), INT32_MAX, &file, NULL), STATUS_OK);
    assert_int_equal(
        file_replace(path_of("pruned"), buffer_bytes(&file), FILE_PRIVATE, NULL), STATUS_OK);
    buffer_deinit(&file);
    sqlite3_str_appendall(sql, "BEGIN; SELECT (0");
    for (size_t i = 0; i < compared->count; i++) {
        const Zhurnal__V1__StoredRow *row = compared->rows[i];
        struct row_reader value = row_reader_of(bytes_of(row->value.data, row->value.len));
        struct table_cell first;
        assert_true(table_rows_next_cell(&value, &first));
        if (strcmp(row->table, "sqlite_schema") == 0 || strcmp(row->table, "found") == 0) {
            continue;
        }
        if (row->key.len == 0) {
            sqlite3_str_appendf(sql, "); DELETE FROM %s WHERE \"%.*s\" NOT IN (-1", row->table,
                (int)first.bytes.size, first.bytes.data);
        } else {
            sqlite3_str_appendf(sql, ", %lld", (long long)first.number);
        }
    }
    sqlite3_str_appendall(sql, "); COMMIT");
    assert_int_equal(checked_pages_open(path_of("pruned"), SQLITE_OPEN_READWRITE, &db), SQLITE_OK);
    assert_int_equal(sqlite3_exec(db, sqlite3_str_value(sql), NULL, NULL, NULL), SQLITE_OK);
    assert_int_equal(sqlite3_close(db), SQLITE_OK);
    sqlite3_free(sqlite3_str_finish(sql));
}

/* The report itself says what it needs, so this holds for whatever a later query reads. */
static void check_register(const char *own, const struct row_piece *compared, uint64_t seed)
{
    const struct bytes whole = read_register("node");
    prune(compared);
    if (!bytes_equal(read_register("pruned"), whole)) {
        fail_msg("seed %u: the register reads rows that are not compared", (unsigned)seed);
    }
    if (!bytes_equal(read_register(own), whole)) {
        fail_msg("seed %u: the register reads rows that the auditor lacks", (unsigned)seed);
    }
}

/* ---- the sample ---- */

static size_t left_out; /* Rows that the auditor has not filled. */

static void compare_samples(struct sample samples[SAMPLES], uint64_t seed)
{
    const Zhurnal__V1__RowChoice all = choice_of(NULL);
    fill_tables("node", NULL);
    for (size_t i = 0; i < SAMPLES; i++) {
        const char name[] = {(char)('a' + i), '\0'};
        const Zhurnal__V1__RowChoice choice = choice_of(&samples[i]);
        fill_tables(name, &samples[i]);
        const struct row_piece own = read_piece(name, &choice, true, SIZE_MAX);
        const struct row_piece node = read_piece("node", &choice, true, SIZE_MAX);
        size_t k = 0;
        while (k < own.count && k < node.count && are_same(own.rows[k], node.rows[k])) {
            k++;
        }
        if (k < own.count && k < node.count) {
            fail_msg("seed %u, month %u: a row of %s or %s differs", (unsigned)seed,
                (unsigned)samples[i].months[0], own.rows[k]->table, node.rows[k]->table);
        }
        assert_int_equal(own.count, node.count);
        check_register(name, &node, seed);
        left_out += read_piece("node", &all, false, SIZE_MAX).count -
            read_piece(name, &all, false, SIZE_MAX).count;
        arena_reset(&arena);
    }
}

/* The log is applied again in steps, as the auditor follows a node that is written to. */
static void run_school(uint64_t seed)
{
    struct opened o;
    uint64_t applied;
    open_school(seed, &applied);
    open_reader(&o);
    struct sample samples[SAMPLES] = {sample_choose(&o.reader, LEDGER_SCHOOL, seed),
        {{fact_month(school.fields.today), 1}}, {{1, 1}}};
    const struct sample again = sample_choose(&o.reader, LEDGER_SCHOOL, seed);
    close_reader(&o);
    assert_memory_equal(&again, &samples[0], sizeof again);
    assert_in_range(again.months[0], fact_month(MONDAY) - 100, fact_month(school.fields.today));
    struct rules_fixture *f = school.f;
    journal_close(&f->journal, true);
    assert_int_equal(ledger_open_journal(&f->ledger, &f->journal, "views"), 0);
    for (const struct recorded *each = school.accepted; each < school.accepted + school.count;
         each++) {
        if (each->index > applied && random_below(&school.fields.random, ONE_EVENT_IN) == 0) {
            applied = each->index;
            assert_int_equal(ledger_apply(&f->ledger, &f->journal, applied, BATCH), STATUS_OK);
            compare_samples(samples, seed);
        }
    }
    assert_int_equal(ledger_apply(&f->ledger, &f->journal, f->ledger.last, BATCH), STATUS_OK);
    compare_samples(samples, seed);
    close_school();
}

static void a_sample_has_the_rows_of_whole_tables(void **state)
{
    (void)state;
    for (uint64_t i = 0; i < from_environment("ZHURNAL_SCHOOLS", SCHOOLS); i++) {
        run_school(from_environment("ZHURNAL_SEED", 1) + i);
    }
    assert_true(left_out > 0);
}

static void expect_register(size_t rows)
{
    struct sample other_months[SAMPLES] = {{{1, 1}}, {{202612, 1}}, {{202701, 1}}};
    compare_samples(other_months, 0);
    assert_int_equal(register_rows, rows);
}

static struct rules_event hold_lesson(int lesson, uint32_t day)
{
    return STORY(school.f, TEACHER, day, STORY_LESSON, lesson, PAGE, lesson - LESSON);
}

#define WORK      "{'work_set': {'lesson': %d, 'work': %d, 'work_kind': 2, 'weight': 2}}"
#define WORK_MARK "{'mark_set': {'pupil': %d, 'work': %d, 'mark': {'mark_kind': 1, 'number': 3}}}"

/* Each event has an entry of its own, so none comes into the sample with another one. */
static void correct_lessons(struct rules_fixture *f)
{
    (void)hold_lesson(1001, MONDAY);
    const struct rules_event slip = STORY(f, TEACHER, MONDAY, STORY_MARK, ANNA, 1001, 3);
    STORY(f, TEACHER, MONDAY,
        "{'replaces': %s, 'mark_set': {'pupil': %d, 'lesson': 1001, 'mark': {'mark_kind': 1, "
        "'number': 5}}}",
        story_ref(slip), ANNA);
    expect_register(1);

    (void)hold_lesson(1002, MONDAY);
    STORY(f, TEACHER, MONDAY, WORK, 1002, 1102);
    const struct rules_event of_work = STORY(f, TEACHER, MONDAY, WORK_MARK, ANNA, 1102);
    assert_int_equal(story_void(f, TEACHER, MONDAY, of_work), 0);
    expect_register(2);

    const struct rules_event voided = hold_lesson(1003, MONDAY);
    STORY(f, TEACHER, MONDAY, STORY_MARK, BORIS, 1003, 2);
    STORY(f, TEACHER, MONDAY, WORK, 1003, 1103);
    STORY(f, TEACHER, MONDAY, WORK_MARK, VERA, 1103);
    STORY(f, TEACHER, MONDAY,
        "{'attendance_taken': {'lesson': 1003, 'exceptions': [{'pupil': %d, 'code': 1}]}}", ANNA);
    assert_int_equal(story_void(f, TEACHER, MONDAY, voided), 0);
    (void)hold_lesson(1003, MONDAY);
    expect_register(7);
}

static void no_sample_leaves_out_a_correction(void **state)
{
    arena_init(&arena, SIZE_MAX);
    struct rules_fixture *f = school.f = *state;
    rules_wait_until(f, MONDAY, AT(15, 0));
    correct_lessons(f);

    (void)hold_lesson(1004, MONDAY);
    story_sign_off(f, PAGE, QUARTER);
    story_unlock(f, PAGE, QUARTER, TUESDAY);
    STORY(f, TEACHER, MONDAY, STORY_MARK, ANNA, 1004, 5);
    expect_register(8);

    rules_wait_until(f, 20270201, AT(15, 0));
    (void)hold_lesson(1005, 20270201);
    left_out = 0;
    expect_register(8);
    assert_true(left_out > 0);
}

/* The mark was recorded while the clocks were ahead, and comes into the sample only when it is
 * voided. By then the tables know a reset and a time zone that are older by the clock. */
static void an_entry_that_is_added_late_keeps_its_time(void **state)
{
    arena_init(&arena, SIZE_MAX);
    struct rules_fixture *f = school.f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    (void)hold_lesson(1001, MONDAY);
    rules_wait_until(f, TUESDAY, AT(13, 0));
    const struct rules_event ahead = STORY(f, TEACHER, MONDAY, STORY_MARK, ANNA, 1001, 3);
    STORY(f, TEACHER, MONDAY, STORY_MARK, BORIS, 1001, 4); /* Only the reset needs it. */
    f->ledger.clock_ms -= AT(24, 0);
    ledger_begin(&f->ledger, MONDAY)->draft.school = 0;
    assert_int_equal(story_end_as(f, &ledger_operator, MONDAY, "{'clock_reset': {}}"), 0);
    STORY(f, HEAD, MONDAY, "{'utc_offset_set': {'from_ms': '%lld', 'minutes': 240}}",
        (long long)(f->ledger.clock_ms + AT(1, 0)));
    assert_int_equal(story_void(f, TEACHER, MONDAY, ahead), 0);
    expect_register(1);
}

/* ---- pieces ---- */

static void check_pieces(const char *name)
{
    Zhurnal__V1__RowChoice choice = choice_of(NULL);
    const struct row_piece whole = read_piece(name, &choice, true, SIZE_MAX);
    size_t at = 0, pieces = 0;
    do {
        const struct row_piece piece = read_piece(name, &choice, true, SMALL_PIECE);
        const bool repeats_names = name != NULL && choice.from != NULL && choice.from->key.len > 0;
        for (size_t i = repeats_names; i < piece.count; i++) {
            assert_true(at < whole.count && are_same(piece.rows[i], whole.rows[at++]));
        }
        choice.from = piece.next;
        pieces++;
    } while (choice.from != NULL);
    assert_int_equal(at, whole.count);
    assert_true(pieces > 3);
}

static void pieces_have_each_row_once(void **state)
{
    uint64_t set_up;
    (void)state;
    open_school(1, &set_up);
    fill_tables("node", NULL);
    check_pieces("node");
    check_pieces(NULL);
    close_school();
}

/* ---- changed tables ---- */

static uint8_t hashes[2][SHA256_SIZE]; /* Of a sample, and of all rows. */

static size_t count_changed_hashes(void)
{
    struct sample november = {{fact_month(MONDAY), 1}};
    size_t changed = 0;
    for (size_t i = 0; i < 2; i++) {
        const Zhurnal__V1__RowChoice choice = choice_of(i == 0 ? &november : NULL);
        struct row_piece piece = read_piece("node", &choice, false, SIZE_MAX);
        uint8_t hash[SHA256_SIZE];
        sha256_final(&piece.sha, hash);
        changed += memcmp(hash, hashes[i], sizeof hash) != 0;
        memcpy(hashes[i], hash, sizeof hash);
    }
    return changed;
}

static void expect_change(sqlite3 *db, const char *sql)
{
    random_school_begin_step(sql, NULL);
    if (sqlite3_exec(db, sql, NULL, NULL, NULL) != SQLITE_OK || count_changed_hashes() != 2) {
        fail_msg("no hash shows this: %s (%s)", sql, sqlite3_errmsg(db));
    }
}

static void a_change_of_any_table_is_seen(void **state)
{
    static const char inserts[] =
        "SELECT group_concat(printf('INSERT INTO %s VALUES (%s)', t.name, (SELECT group_concat("
        "CASE c.name WHEN 'recorded' THEN 20261123000000 WHEN 'event' THEN 20261123 << 10 "
        "ELSE 20261123 END) FROM pragma_table_info(t.name) c)), ';') FROM (SELECT name FROM "
        "sqlite_schema WHERE type = 'table' AND name <> 'filled' AND name NOT LIKE 'sqlite%' "
        "ORDER BY name) t";
    sqlite3 *db;
    sqlite3_stmt *list;
    char *rest;
    (void)state;
    arena_init(&arena, SIZE_MAX);
    random_school_open(&school, 1);
    fill_tables("node", NULL);
    (void)count_changed_hashes();
    assert_int_equal(count_changed_hashes(), 0);
    assert_int_equal(checked_pages_open(path_of("node"), SQLITE_OPEN_READWRITE, &db), SQLITE_OK);
    assert_int_equal(sqlite3_prepare_v2(db, inserts, -1, &list, NULL), SQLITE_OK);
    assert_int_equal(sqlite3_step(list), SQLITE_ROW);
    char *all = strdup((const char *)sqlite3_column_text(list, 0));
    assert_int_equal(sqlite3_finalize(list), SQLITE_OK);
    for (char *sql = strtok_r(all, ";", &rest); sql != NULL; sql = strtok_r(NULL, ";", &rest)) {
        expect_change(db, sql);
    }
    /* The index gets its old SQL back, so only its rows differ. */
    expect_change(db,
        "DROP INDEX final_mark_set_by_pupil; "
        "CREATE INDEX final_mark_set_by_pupil ON final_mark_set_all (pupil, period) WHERE 0; "
        "PRAGMA writable_schema = ON; UPDATE sqlite_schema SET sql = replace(sql, ' WHERE 0', '') "
        "WHERE name = 'final_mark_set_by_pupil'");
    expect_change(db,
        "DROP INDEX entry_by_stamp; "
        "CREATE INDEX entry_by_stamp ON entry (recorded_at_ms) WHERE 0; "
        "PRAGMA writable_schema = ON; UPDATE sqlite_schema SET sql = replace(sql, ' WHERE 0', '') "
        "WHERE name = 'entry_by_stamp'");
    expect_change(db,
        "DROP INDEX mark_set_gone; CREATE INDEX mark_set_gone ON mark_set_all (gone) WHERE 0; "
        "UPDATE sqlite_schema SET sql = replace(sql, ' WHERE 0', ' WHERE gone IS NOT NULL') "
        "WHERE name = 'mark_set_gone'");
    expect_change(db,
        "DROP VIEW final_mark_set; "
        "CREATE VIEW final_mark_set AS SELECT * FROM final_mark_set_all WHERE number > 2");
    assert_int_equal(sqlite3_close(db), SQLITE_OK);
    free(all);
    close_school();
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_sample_has_the_rows_of_whole_tables),
        cmocka_unit_test_setup_teardown(
            no_sample_leaves_out_a_correction, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            an_entry_that_is_added_late_keeps_its_time, rules_set_up, rules_tear_down),
        cmocka_unit_test(pieces_have_each_row_once),
        cmocka_unit_test(a_change_of_any_table_is_seen)};
    return cmocka_run_group_tests_name("journal/row_pieces", tests, NULL, NULL);
}
