/* The tables of reports stay on the disk: when they are used again, and when they are not. */
#include "base/buffer.h"
#include "journal/model/night.h"
#include "journal/reports/checked_pages.h"
#include "journal/reports/fill.h"
#include "journal/reports/refresh.h"
#include "journal/reports/rounds.h"
#include "journal/reports/table_files.h"
#include "proto/short_names.h"
#include "storage/crash_note.h"
#include "tests/lib/random.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { MINUTE_MS = 60 * 1000, FILE_SIZE = 64 << 10 };

static const struct report_call hours = {
    .name = "hours", .arguments = {{"from", MONDAY}, {"to", WEDNESDAY}}};

static const char *path_of(const struct rules_fixture *f)
{
    static char path[DIRECTORY_PATH_SIZE];
    (void)snprintf(path, sizeof path, "%s/reports-%d", f->journal.views.path, LEDGER_SCHOOL);
    return path;
}

/* Returns the first column of the first row. -1: the statement fails. */
static int64_t ask(const struct rules_fixture *f, const char *sql)
{
    sqlite3 *db;
    sqlite3_stmt *statement = NULL;
    assert_int_equal(checked_pages_open(path_of(f), SQLITE_OPEN_READWRITE, &db), SQLITE_OK);
    int result = sqlite3_prepare_v2(db, sql, -1, &statement, NULL);
    result = result == SQLITE_OK ? sqlite3_step(statement) : result;
    int64_t value = result == SQLITE_ROW ? sqlite3_column_int64(statement, 0)
        : result == SQLITE_DONE          ? 0
                                         : -1;
    (void)sqlite3_finalize(statement);
    assert_int_equal(sqlite3_close(db), SQLITE_OK);
    return value;
}

/* Fills the tables, and leaves a sign that tables which are made anew do not have. */
static void fill_and_sign(struct rules_fixture *f)
{
    (void)report_run(f, &hours);
    assert_int_equal(ask(f, "PRAGMA user_version = 7"), 0);
}

static bool are_kept(const struct rules_fixture *f)
{
    return ask(f, "PRAGMA user_version") == 7;
}

static void expect_lessons(struct rules_fixture *f, unsigned count)
{
    char row[64];
    (void)snprintf(row, sizeof row, "Магомадов | Математика | %u | 0 | 0", count);
    assert_int_equal(report_count(report_run(f, &hours), row), 1);
}

/* All of the file; the caller frees it. */
static uint8_t *read_tables(const struct rules_fixture *f, size_t *size)
{
    struct stat about;
    int fd = open(path_of(f), O_RDONLY | O_CLOEXEC);
    assert_int_equal(fstat(fd, &about), 0);
    *size = (size_t)about.st_size;
    uint8_t *bytes = malloc(*size);
    assert_int_equal(read(fd, bytes, *size), *size);
    assert_int_equal(close(fd), 0);
    return bytes;
}

static void write_file(const char *path, const void *bytes, size_t size)
{
    int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    assert_int_equal(write(fd, bytes, size), size);
    assert_int_equal(close(fd), 0);
}

/* ---- their origin ---- */

static void tables_go_on_from_where_they_stand_after_a_start(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    fill_and_sign(f);
    journal_close(&f->journal, false);
    assert_int_equal(ledger_open_journal(&f->ledger, &f->journal, "views"), f->ledger.last);
    rules_hold_lesson(f, LESSON + 1, MONDAY, 2);
    expect_lessons(f, 2);
    assert_true(are_kept(f));
}

static void entries_of_other_schools_do_not_touch_the_tables(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    const uint64_t last = f->ledger.last;
    fill_and_sign(f);
    struct school_draft *draft = ledger_begin(&f->ledger, MONDAY);
    draft->draft.school = LEDGER_SCHOOL + 1;
    (void)DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    (void)rules_end(f);
    expect_lessons(f, 1);
    assert_true(are_kept(f));
    assert_int_equal(ask(f, "SELECT upto FROM filled"), last);
}

/* As after a restore or a recovery: the other journal has as many entries, fewer, or more. */
static void tables_of_another_history_are_not_believed(void **state)
{
    struct rules_fixture *f = *state;
    size_t size;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_hold_lesson(f, LESSON + 1, 20261126, 1);
    fill_and_sign(f);
    uint8_t *tables = read_tables(f, &size);
    for (unsigned lessons = 1; lessons <= 3; lessons++) {
        void *other;
        (void)rules_set_up(&other);
        for (unsigned i = 0; i < lessons; i++) {
            rules_hold_lesson(other, LESSON + i, MONDAY, i + 1);
        }
        write_file(path_of(other), tables, size);
        expect_lessons(other, lessons);
        assert_false(are_kept(other));
        (void)rules_tear_down(&other);
    }
    free(tables);
}

/* The second of two calls has begun first. It must not take the tables for foreign ones. */
static void tables_that_are_ahead_of_a_reader_are_kept(void **state)
{
    struct rules_fixture *f = *state;
    struct txn views;
    struct log_reader log;
    struct error err;
    enum refresh_result result;
    const struct journal_reader reader = {.views = &views, .journal = &f->journal, .log = &log};
    txn_begin_read(&views, &f->journal.views.env);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    fill_and_sign(f);
    log_reader_open(&log, &f->ledger.log);
    assert_int_equal(
        refresh_piece(&reader, path_of(f), LEDGER_SCHOOL, NULL, &result, &err), STATUS_OK);
    assert_int_equal(result, REFRESH_PARTIAL);
    assert_int_equal(log_reader_close(&log), STATUS_OK);
    txn_abort(&views);
}

/* ---- damage ---- */

/* Only the query reads this page, and SQLite itself sees nothing wrong in it. */
static void a_changed_letter_never_comes_into_a_report(void **state)
{
    static const char word[] = "Математика";
    struct rules_fixture *f = *state;
    size_t size;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    fill_and_sign(f);
    uint8_t *tables = read_tables(f, &size);
    uint8_t *found = memmem(tables, size, word, strlen(word));
    assert_non_null(found);
    found[1] ^= 1;
    write_file(path_of(f), tables, size);
    expect_lessons(f, 1);
    assert_false(are_kept(f));
    free(tables);
}

static void damaged_tables_are_made_anew_by_the_call_that_finds_them(void **state)
{
    enum { PAGE_SIZE_AT = 16, RESERVED_AT = 20, CASES = 7 };
    const size_t page = CHECKED_PAGE_SIZE;
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    for (unsigned i = 0; i < CASES; i++) {
        size_t size;
        fill_and_sign(f);
        uint8_t *tables = read_tables(f, &size);
        const size_t lessons =
            (size_t)ask(f, "SELECT rootpage - 1 FROM sqlite_schema WHERE name = 'lesson_held_all'");
        const size_t marks =
            (size_t)ask(f, "SELECT rootpage - 1 FROM sqlite_schema WHERE name = 'mark_set_all'");
        const size_t sizes[] = {size / 2, page / 2, size, size, size, size, size};
        tables[0] ^= i == 2;
        tables[PAGE_SIZE_AT] ^= i == 3 ? 0x30 : 0; /* Another size that SQLite allows. */
        tables[RESERVED_AT] ^= i == 4 ? 4 : 0;
        if (i == 5) {
            memset(tables + lessons * page, 0, page);
        } else if (i == 6) { /* A whole page in a wrong place. */
            memcpy(tables + lessons * page, tables + marks * page, page);
        }
        write_file(path_of(f), tables, sizes[i]);
        expect_lessons(f, 1);
        assert_false(are_kept(f));
        free(tables);
    }
}

/* Older releases neither flush their tables, nor give them checksums. */
static void tables_without_checksums_are_not_believed(void **state)
{
    struct rules_fixture *f = *state;
    sqlite3 *db;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    assert_int_equal(sqlite3_open(path_of(f), &db), SQLITE_OK);
    assert_int_equal(
        sqlite3_exec(db, "PRAGMA journal_mode = WAL; CREATE TABLE filled (school, upto, derived)",
            NULL, NULL, NULL),
        SQLITE_OK);
    assert_int_equal(sqlite3_close(db), SQLITE_OK);
    expect_lessons(f, 1);
}

/* Nothing can be deleted or opened here. */
static void a_call_ends_if_the_tables_cannot_be_made(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(mkdir(path_of(f), 0700), 0);
    assert_int_equal(report_refusal(f, &hours), STATUS_IO);
    assert_int_equal(rmdir(path_of(f)), 0);
}

static void tables_are_not_deleted_under_another_call(void **state)
{
    struct rules_fixture *f = *state;
    struct table_file one, other;
    fill_and_sign(f);
    assert_int_equal(table_file_hold(&one, f->journal.views.path, LEDGER_SCHOOL, 0, NULL), 0);
    assert_int_equal(table_file_hold(&other, f->journal.views.path, LEDGER_SCHOOL, 0, NULL), 0);
    table_files_evict(f->journal.views.path, 1, f->ledger.clock_ms);
    assert_false(table_file_discard(&one));
    assert_true(are_kept(f));
    assert_true(table_file_discard(&other));
    assert_int_equal(access(path_of(f), F_OK), -1);
    table_file_release(&one);
    table_file_release(&other);
}

/* ---- a power cut ---- */

enum { SECTOR = 512, CUTS_MAX = 32, CUTS_AT_ONCE = 3 };
enum { DATABASE, WAL, FILES };

static struct power {
    char paths[FILES][DIRECTORY_PATH_SIZE + sizeof "-wal"]; /* Empty: flushes are not watched. */
    struct buffer flushed[FILES];
    struct buffer cuts[CUTS_MAX][FILES]; /* What the disk might have when the power is back. */
    size_t count;
    struct random_stream random;
} power;

/* A missing file is empty. */
static void read_into(struct buffer *out, const char *path)
{
    uint8_t piece[CHECKED_PAGE_SIZE];
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    buffer_clear(out);
    for (ssize_t size; fd >= 0 && (size = read(fd, piece, sizeof piece)) > 0;) {
        assert_int_equal(buffer_append(out, piece, (size_t)size), STATUS_OK);
    }
    assert_true(fd < 0 || close(fd) == 0);
}

static void lose_sectors(struct buffer *file, const struct buffer *old, unsigned halves)
{
    for (size_t at = 0; at < file->size; at += SECTOR) {
        bool is_lost = random_below(&power.random, 2) < halves;
        for (size_t i = at; is_lost && i < at + SECTOR && i < file->size; i++) {
            file->bytes[i] = i < old->size ? old->bytes[i] : 0;
        }
    }
}

/* Of the sectors that were written since the last flush, none, half or all are lost. */
static void note_cuts(void)
{
    for (unsigned halves = 0; halves < CUTS_AT_ONCE; halves++, power.count++) {
        assert_true(power.count < CUTS_MAX);
        for (size_t file = 0; file < FILES; file++) {
            read_into(&power.cuts[power.count][file], power.paths[file]);
            lose_sectors(&power.cuts[power.count][file], &power.flushed[file], halves);
        }
    }
}

/* SQLite calls this one in place of the C library's. */
int fdatasync(int fildes)
{
    struct stat own, about;
    for (size_t file = 0; file < FILES; file++) {
        if (stat(power.paths[file], &about) == 0 && fstat(fildes, &own) == 0 &&
            own.st_dev == about.st_dev && own.st_ino == about.st_ino) {
            note_cuts();
            read_into(&power.flushed[file], power.paths[file]);
        }
    }
    return (int)syscall(SYS_fdatasync, fildes);
}

/* The power fails before each flush of a fill, and after its end. */
static void tables_outlive_a_power_cut_during_a_fill(void **state)
{
    struct rules_fixture *f = *state;
    char wal[sizeof power.paths[WAL]];
    (void)snprintf(wal, sizeof wal, "%s-wal", path_of(f));
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    fill_and_sign(f);
    rules_hold_lesson(f, LESSON + 1, MONDAY, 2);
    read_into(&power.flushed[DATABASE], path_of(f));
    (void)snprintf(power.paths[DATABASE], sizeof wal, "%s", path_of(f));
    memcpy(power.paths[WAL], wal, sizeof wal);
    expect_lessons(f, 2);
    note_cuts();
    memset(power.paths, 0, sizeof power.paths);
    for (size_t i = 0; i < power.count; i++) {
        table_files_clear(f->journal.views.path);
        for (size_t file = 0; file < FILES; file++) {
            struct buffer *cut = &power.cuts[i][file];
            write_file(file == WAL ? wal : path_of(f), buffer_bytes(cut).data, cut->size);
            buffer_deinit(cut);
        }
        expect_lessons(f, 2);
        assert_true(are_kept(f));
    }
    assert_true(power.count > CUTS_AT_ONCE);
    buffer_deinit(&power.flushed[DATABASE]);
    buffer_deinit(&power.flushed[WAL]);
}

/* ---- the budget ---- */

static void the_longest_unused_tables_go_first(void **state)
{
    /* The clock was far ahead when the first ones were used. The last ones are not idle yet. */
    static const int64_t minutes_ago[] = {-100000, 500, 100000, 61, 59};
    static const size_t order[] = {0, 2, 1, 3};
    enum { COUNT = sizeof minutes_ago / sizeof *minutes_ago };
    static uint8_t bytes[FILE_SIZE];
    static struct table_file files[COUNT];
    struct rules_fixture *f = *state;
    const int64_t now_ms = f->ledger.clock_ms;
    const char *directory = f->journal.views.path;
    for (size_t i = 0; i < COUNT; i++) {
        assert_int_equal(
            table_file_hold(&files[i], directory, i + 1, now_ms - minutes_ago[i] * MINUTE_MS, NULL),
            STATUS_OK);
        write_file(files[i].path, bytes, sizeof bytes);
        table_file_release(&files[i]);
    }
    for (size_t gone = 0; gone < COUNT; gone++) {
        table_files_evict(directory, (COUNT - gone) * FILE_SIZE + FILE_SIZE / 2, now_ms);
        for (size_t k = 0; k < COUNT - 1; k++) {
            assert_int_equal(access(files[order[k]].path, F_OK), k < gone ? -1 : 0);
        }
    }
    table_files_evict(directory, 1, now_ms);
    assert_int_equal(access(files[COUNT - 1].path, F_OK), 0);
}

/* ---- in the background ---- */

/* Works at that time of the school until nothing is left, but so many steps at most. Returns the
 * steps. */
static unsigned take_steps(
    struct rules_fixture *f, struct report_rounds *rounds, uint32_t day, int64_t ms, unsigned most)
{
    struct txn views;
    struct log_reader log;
    unsigned steps = 0;
    rules_wait_until(f, day, ms);
    const struct journal_reader reader = {
        .views = &views, .journal = &f->journal, .log = &log, .now_ms = f->ledger.clock_ms};
    txn_begin_read(&views, &f->journal.views.env);
    log_reader_open(&log, &f->ledger.log);
    const bool is_night = night_is_at(reader.now_ms, night_zone_minutes(&reader));
    while (steps < most && rounds_step(rounds, &reader, is_night)) {
        steps++;
    }
    assert_int_equal(log_reader_close(&log), STATUS_OK);
    txn_abort(&views);
    return steps;
}

/* The same in a node that has no heavy load. */
static unsigned go_round(
    struct rules_fixture *f, struct report_rounds *rounds, uint32_t day, int64_t ms, unsigned most)
{
    assert_int_equal(views_make_flushed(&f->journal.views), STATUS_OK);
    return take_steps(f, rounds, day, ms, most);
}

static void register_school(struct rules_fixture *f, uint64_t school, int32_t offset_minutes)
{
    struct school_draft *draft = ledger_begin(&f->ledger, MONDAY);
    Zhurnal__V1__SchoolRegistered *e = DRAFT_ADD(draft, school_registered, SCHOOL_REGISTERED);
    draft->draft.school = 0;
    e->school = school;
    e->name = draft_text(draft, "Школа");
    e->utc_offset_minutes = offset_minutes;
    assert_int_equal(rules_end_as(f, &ledger_founder), 0);
    draft = ledger_begin(&f->ledger, MONDAY);
    draft->draft.school = school;
    (void)DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    (void)rules_end(f);
}

static void the_first_round_replaces_only_the_tables_of_another_origin(void **state)
{
    struct rules_fixture *f = *state;
    fill_and_sign(f);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    (void)go_round(f, &(struct report_rounds){0}, MONDAY, AT(10, 0), 9);
    assert_true(are_kept(f));
    assert_int_equal(ask(f, "UPDATE filled SET origin = zeroblob(32)"), 0);
    (void)go_round(f, &(struct report_rounds){0}, MONDAY, AT(11, 0), 9);
    assert_false(are_kept(f));
    assert_int_equal(ask(f, "SELECT derived FROM filled"), f->ledger.last);
}

static void a_round_waits_for_the_end_of_a_heavy_load(void **state)
{
    struct rules_fixture *f = *state;
    struct report_rounds rounds = {0};
    register_school(f, LEDGER_SCHOOL + 1, 180);
    assert_int_equal(go_round(f, &rounds, MONDAY, AT(10, 0), 1), 1);
    views_hurry(&f->journal.views);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    assert_int_equal(take_steps(f, &rounds, MONDAY, AT(10, 1), 9), 0);
    assert_false(table_file_exists(f->journal.views.path, LEDGER_SCHOOL + 1));
    assert_int_equal(go_round(f, &rounds, MONDAY, AT(10, 2), 9), 1);
    assert_true(table_file_exists(f->journal.views.path, LEDGER_SCHOOL + 1));
}

static void a_start_does_not_repeat_a_fill_that_has_crashed(void **state)
{
    struct rules_fixture *f = *state;
    struct report_rounds rounds = {0};
    table_file_set_busy(f->journal.views.path, LEDGER_SCHOOL, true);
    assert_int_equal(go_round(f, &rounds, MONDAY, AT(10, 0), 9), 0);
    assert_int_equal(go_round(f, &rounds, TUESDAY, AT(2, 0), 9), 1);
    assert_false(table_file_is_busy(f->journal.views.path, LEDGER_SCHOOL));
}

static void rounds_pass_a_school_whose_filling_is_refused(void **state)
{
    struct rules_fixture *f = *state;
    struct report_rounds rounds = {0};
    struct crash_work work;
    struct tmpdir data;
    tmpdir_make(&data);
    assert_int_equal(directory_make(tmpdir_path(&data, "log"), NULL), STATUS_OK);
    (void)crash_note_open(data.path);
    for (int i = 0; i < 2; i++) {
        (void)crash_note_begin(&work, REFRESH_WORK, LEDGER_SCHOOL, NULL);
        assert_true(crash_note_write());
        crash_note_end(&work);
        (void)crash_note_open(data.path);
    }
    register_school(f, LEDGER_SCHOOL + 1, 180);
    const int steps = (int)go_round(f, &rounds, MONDAY, AT(10, 0), 9);
    tmpdir_remove(&data);
    assert_int_equal(steps, 1);
    assert_true(table_file_exists(f->journal.views.path, LEDGER_SCHOOL + 1));
}

static void rounds_add_no_tables_beyond_the_budget(void **state)
{
    struct rules_fixture *f = *state;
    register_school(f, LEDGER_SCHOOL + 1, 180);
    rules_wait_until(f, TUESDAY, AT(2, 0));
    fill_and_sign(f);
    assert_int_equal(
        go_round(f, &(struct report_rounds){.disk_budget = 1}, TUESDAY, AT(2, 1), 9), 1);
    assert_false(table_file_exists(f->journal.views.path, LEDGER_SCHOOL + 1));
}

static void each_night_goes_on_with_the_oldest_tables(void **state)
{
    struct rules_fixture *f = *state;
    struct report_rounds rounds = {0};
    register_school(f, LEDGER_SCHOOL - 1, -600); /* The other two decide when it is night. */
    register_school(f, LEDGER_SCHOOL + 1, 180);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_hold_lesson(f, LESSON + 1, MONDAY, 2);
    assert_int_equal(go_round(f, &rounds, MONDAY, AT(10, 0), 9), 3);
    /* As after a lost write, all checksums are right. */
    assert_int_equal(ask(f, "DELETE FROM lesson_held_all WHERE slot = 2"), 0);
    assert_int_equal(go_round(f, &rounds, TUESDAY, AT(0, 59), 9), 0);
    assert_int_equal(go_round(f, &rounds, TUESDAY, AT(5, 59), 1), 1);
    assert_int_equal(go_round(f, &rounds, TUESDAY, AT(6, 1), 9), 0);
    expect_lessons(f, 1);
    assert_int_equal(go_round(f, &rounds, WEDNESDAY, AT(1, 1), 1), 1);
    expect_lessons(f, 2);
    assert_int_equal(go_round(f, &rounds, WEDNESDAY, AT(5, 59), 9), 2);
    assert_int_equal(rounds_pause_ms(&rounds, 100), 900);
}

/* ---- renewal ---- */

static void change_origin(const struct rules_fixture *f, size_t offset)
{
    char sql[160];
    (void)snprintf(sql, sizeof sql,
        "UPDATE filled SET origin = CAST(substr(origin, 1, %zu) || 'other' || substr(origin, %zu) "
        "AS BLOB)",
        offset, offset + sizeof "other");
    assert_int_equal(ask(f, sql), 0);
}

static void inherit_tables(struct rules_fixture *f)
{
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    fill_and_sign(f);
    change_origin(f, offsetof(struct fill_origin, build));
}

static void another_build_keeps_the_events_and_computes_the_rest(void **state)
{
    static const char *const other_rules[] = {
        "DELETE FROM member", "DELETE FROM on_page", "DELETE FROM teaching", "DELETE FROM planned"};
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 2);
    inherit_tables(f);
    for (size_t i = 0; i < sizeof other_rules / sizeof *other_rules; i++) {
        assert_int_equal(ask(f, other_rules[i]), 0);
    }
    report_check_export(f);
    assert_true(are_kept(f));
    /* It does so only once. */
    assert_int_equal(ask(f, "DELETE FROM planned"), 0);
    (void)report_run(f, &hours);
    assert_int_equal(ask(f, "SELECT count(*) FROM planned"), 0);
}

static void another_format_is_not_believed(void **state)
{
    struct rules_fixture *f = *state;
    inherit_tables(f);
    change_origin(f, offsetof(struct fill_origin, format));
    expect_lessons(f, 1);
    assert_false(are_kept(f));
}

/* A running report keeps the new tables from taking their place. Returns their path. */
static const char *begin_renewal(struct rules_fixture *f, struct report_rounds *rounds)
{
    static struct table_file running;
    inherit_tables(f);
    assert_int_equal(table_file_hold(&running, f->journal.views.path, LEDGER_SCHOOL, 0, NULL), 0);
    assert_int_equal(go_round(f, rounds, MONDAY, AT(10, 0), 2), 2);
    table_file_release(&running);
    assert_int_equal(access(running.new_path, F_OK), 0);
    return running.new_path;
}

static void expect_renewed(struct rules_fixture *f)
{
    assert_false(are_kept(f));
    assert_false(table_file_has_new(f->journal.views.path, LEDGER_SCHOOL));
    assert_int_equal(ask(f, "SELECT derived FROM filled"), f->ledger.last);
}

static void old_tables_answer_until_the_new_ones_are_complete(void **state)
{
    struct rules_fixture *f = *state;
    struct report_rounds rounds = {0};
    (void)begin_renewal(f, &rounds);
    rules_hold_lesson(f, LESSON + 1, MONDAY, 2);
    expect_lessons(f, 2);
    assert_true(are_kept(f));
    assert_int_equal(go_round(f, &rounds, MONDAY, AT(11, 0), 9), 1);
    expect_renewed(f);
    expect_lessons(f, 2);
}

static void a_renewal_that_was_cut_off_begins_again(void **state)
{
    struct rules_fixture *f = *state;
    write_file(begin_renewal(f, &(struct report_rounds){0}), "torn", 4);
    table_file_set_busy(f->journal.views.path, LEDGER_SCHOOL, true); /* As after a crash. */
    assert_int_equal(go_round(f, &(struct report_rounds){0}, MONDAY, AT(11, 0), 9), 0);
    expect_lessons(f, 1);
    assert_true(are_kept(f));
    table_file_set_busy(f->journal.views.path, LEDGER_SCHOOL, false); /* As after a stop. */
    assert_int_equal(go_round(f, &(struct report_rounds){0}, MONDAY, AT(12, 0), 9), 2);
    expect_renewed(f);
}

static void a_renewal_that_fails_does_not_leave_the_old_tables(void **state)
{
    struct rules_fixture *f = *state;
    struct report_rounds rounds = {0};
    assert_int_equal(truncate(begin_renewal(f, &rounds), CHECKED_PAGE_SIZE), 0);
    assert_int_equal(go_round(f, &rounds, MONDAY, AT(11, 0), 9), 2);
    expect_renewed(f);
}

static void a_node_that_is_never_flushed_renews_slowly_at_night(void **state)
{
    struct rules_fixture *f = *state;
    struct report_rounds rounds = {0};
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    fill_and_sign(f);
    assert_false(views_are_flushed(&f->journal.views));
    assert_int_equal(take_steps(f, &rounds, TUESDAY, AT(0, 59), 9), 0);
    assert_int_equal(take_steps(f, &rounds, TUESDAY, AT(1, 1), 1), 1);
    assert_int_equal(rounds_pause_ms(&rounds, 100), 900);
    assert_int_equal(take_steps(f, &rounds, TUESDAY, AT(1, 2), 9), 1);
    expect_renewed(f);
}

static void a_wrong_clock_costs_one_renewal(void **state)
{
    struct rules_fixture *f = *state;
    struct report_rounds rounds = {.is_first_done = true};
    const int64_t true_ms = f->ledger.clock_ms;
    fill_and_sign(f);
    assert_int_equal(go_round(f, &rounds, 20361123, AT(2, 0), 9), 1);
    f->ledger.clock_ms = true_ms;
    assert_int_equal(go_round(f, &rounds, MONDAY, AT(10, 0), 9), 0);
    assert_int_equal(go_round(f, &rounds, TUESDAY, AT(2, 0), 9), 1);
    expect_renewed(f);
}

/* ---- planned lessons ---- */

static void record_as_deputy(struct rules_fixture *f)
{
    assert_int_equal(rules_end(f), 0);
    report_check_export(f);
}

/* A row that no fill would make shows which days were filled anew. */
static void a_change_of_one_day_leaves_the_days_before_alone(void **state)
{
    static const char count[] = "SELECT count(*) FROM planned WHERE slot = 99";
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 2);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), ANNA, 3);
    assert_int_equal(rules_end(f), 0);
    const struct rules_event mark = rules_event(f, 1);
    (void)report_run(f, &hours);
    assert_int_equal(ask(f,
                         "INSERT INTO planned (day, slot) VALUES (20251123, 99), (20261122, 99), "
                         "(20261123, 99)"),
        0);
    rules_void(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), &mark,
        ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
    (void)report_run(f, &hours);
    assert_int_equal(ask(f, count), 3);
    (void)rules_substitute(
        rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), TEACHER, OTHER_TEACHER, MONDAY);
    assert_int_equal(rules_end(f), 0);
    (void)report_run(f, &hours);
    assert_int_equal(ask(f, count), 2);
    report_set_timetable(f, PAGE, TUESDAY, 3);
    (void)report_run(f, &hours);
    assert_int_equal(ask(f, count), 1);
}

/* The page of a group has a day off if the classes of all its pupils have. Each step is compared
 * with tables that are filled from nothing. */
static void planned_lessons_of_a_group_follow_its_pupils(void **state)
{
    enum { GROUP = LESSON + 1, GROUP_PAGE, NEXT_MONDAY = 20261130 };
    static const char count[] = "SELECT count(*) FROM planned WHERE day = 20261130";
    struct rules_fixture *f = *state;
    (void)rules_form_group(rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY), GROUP, GROUP_PAGE);
    record_as_deputy(f);
    report_set_timetable(f, GROUP_PAGE, SET_UP_DAY, 1);
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), NEXT_MONDAY);
    Zhurnal__V1__CalendarDaySet *off = DRAFT_ADD(draft, calendar_day_set, CALENDAR_DAY_SET);
    off->no_lessons = true;
    off->class_ids = &(uint64_t){CLASS};
    off->n_class_ids = 1;
    record_as_deputy(f);
    assert_int_equal(ask(f, count), 1);
    Zhurnal__V1__GroupJoined *joined =
        DRAFT_ADD(rules_begin(f, DEPUTY, ROLE(DEPUTY), WEDNESDAY), group_joined, GROUP_JOINED);
    joined->group = GROUP;
    joined->pupil = ANNA;
    record_as_deputy(f);
    assert_int_equal(ask(f, count), 0);
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, TUESDAY);
    report_check_export(f);
    assert_int_equal(ask(f, count), 1);
    rules_assign(rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY), TEACHER, GROUP_PAGE, TUESDAY);
    record_as_deputy(f);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(tables_go_on_from_where_they_stand_after_a_start),
        TEST(entries_of_other_schools_do_not_touch_the_tables),
        TEST(tables_of_another_history_are_not_believed),
        TEST(tables_that_are_ahead_of_a_reader_are_kept),
        TEST(a_changed_letter_never_comes_into_a_report),
        TEST(damaged_tables_are_made_anew_by_the_call_that_finds_them),
        TEST(tables_without_checksums_are_not_believed),
        TEST(a_call_ends_if_the_tables_cannot_be_made),
        TEST(tables_are_not_deleted_under_another_call),
        TEST(tables_outlive_a_power_cut_during_a_fill),
        TEST(the_longest_unused_tables_go_first),
        TEST(the_first_round_replaces_only_the_tables_of_another_origin),
        TEST(another_build_keeps_the_events_and_computes_the_rest),
        TEST(another_format_is_not_believed),
        TEST(old_tables_answer_until_the_new_ones_are_complete),
        TEST(a_renewal_that_was_cut_off_begins_again),
        TEST(a_renewal_that_fails_does_not_leave_the_old_tables),
        TEST(a_node_that_is_never_flushed_renews_slowly_at_night),
        TEST(a_wrong_clock_costs_one_renewal),
        TEST(a_round_waits_for_the_end_of_a_heavy_load),
        TEST(a_start_does_not_repeat_a_fill_that_has_crashed),
        TEST(rounds_pass_a_school_whose_filling_is_refused),
        TEST(rounds_add_no_tables_beyond_the_budget),
        TEST(each_night_goes_on_with_the_oldest_tables),
        TEST(a_change_of_one_day_leaves_the_days_before_alone),
        TEST(planned_lessons_of_a_group_follow_its_pupils),
    };
    return cmocka_run_group_tests_name("journal/reports/kept", tests, NULL, NULL);
}
