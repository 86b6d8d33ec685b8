/* The tables of a random school are updated by single entries and by many. They must have the rows
 * of tables that are filled at once, and give the same reports.
 *
 * ZHURNAL_SEED=n ZHURNAL_SCHOOLS=1 repeats a school. */
#include "journal/reports/table_files.h"
#include "proto/short_names.h"
#include "tests/lib/environment.h"
#include "tests/lib/random_school.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"

#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>

enum { SCHOOLS = 2, ONE_EVENT_IN = 50, BATCH = 100 };

static const struct report_call small = {
    .name = "movements", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};

static int print_row(void *out, int count, char **values, char **names)
{
    for (int i = 0; i < count; i++) {
        (void)fprintf(out, "%s=%s ", names[i], values[i] != NULL ? values[i] : "NULL");
    }
    return fputc('\n', out) == EOF;
}

/* Each update adds its own rows to event_count, so only their sums can be equal. */
static void print_tables(struct rules_fixture *f, FILE *out)
{
    static const char queries[] =
        "SELECT printf('SELECT %Q AS of_table, * FROM %s ORDER BY %s', t.name, t.name, "
        "(SELECT group_concat(cid + 2) FROM pragma_table_info(t.name))) FROM sqlite_schema t "
        "WHERE type = 'table' AND name <> 'event_count' AND name NOT LIKE 'sqlite%' UNION ALL "
        "SELECT 'SELECT day, actor, timeliness, at_midnight, sum(events), min(first_id), "
        "max(last_id) FROM event_count GROUP BY 1, 2, 3, 4'";
    sqlite3 *db;
    sqlite3_stmt *each;
    assert_int_equal(sqlite3_open(tmpdir_path(&f->ledger.dir, "views/reports-77"), &db), SQLITE_OK);
    assert_int_equal(sqlite3_prepare_v2(db, queries, -1, &each, NULL), SQLITE_OK);
    while (sqlite3_step(each) == SQLITE_ROW) {
        const char *sql = (const char *)sqlite3_column_text(each, 0);
        assert_int_equal(sqlite3_exec(db, sql, print_row, out, NULL), SQLITE_OK);
    }
    assert_int_equal(sqlite3_finalize(each), SQLITE_OK);
    assert_int_equal(sqlite3_close(db), SQLITE_OK);
}

static void print_report(struct rules_fixture *f, const struct report *report, FILE *out)
{
    struct report_call call = {.name = report->name};
    struct error err = {0};
    for (size_t i = 0; i < report->parameter_count; i++) {
        const char *name = report->parameters[i].name;
        call.arguments[i].name = name;
        call.arguments[i].value = strcmp(name, "class") == 0 ? CLASS
            : strcmp(name, "period") == 0                    ? QUARTER
            : strcmp(name, "to") == 0                        ? WEDNESDAY
                                                             : MONDAY;
    }
    random_school_begin_step(report->name, NULL);
    (void)fprintf(out, "%s: %s\n", report->name,
        report_try(f, &call, &err) == STATUS_OK ? report_run(f, &call) : err.text);
}

/* The caller frees the text. */
static char *describe(struct rules_fixture *f, bool with_reports)
{
    struct report report;
    char *text;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    assert_non_null(out);
    random_school_begin_step("tables", NULL);
    (void)report_run(f, &small);
    print_tables(f, out);
    for (const char *at = NULL; with_reports && catalogue_next(&at, &report);) {
        if (report.roles != 0) {
            print_report(f, &report, out);
        }
    }
    assert_int_equal(fclose(out), 0);
    return text;
}

static void compare_with_fresh_tables(struct rules_fixture *f, uint64_t seed, bool with_reports)
{
    char *updated = describe(f, with_reports);
    table_files_clear(f->journal.views.path);
    char *fresh = describe(f, with_reports);
    for (size_t i = 0, line = 0; updated[i] != '\0' || fresh[i] != '\0'; i++) {
        if (updated[i] != fresh[i]) {
            fail_msg("seed %u: updated tables have\n%.400s\nand fresh ones\n%.400s", (unsigned)seed,
                updated + line, fresh + line);
        }
        line = fresh[i] == '\n' ? i + 1 : line;
    }
    free(updated);
    free(fresh);
}

static bool changes_other_kinds(const struct recorded *recorded)
{
    const Zhurnal__V1__Event__KindCase kind = recorded->event->kind_case;
    return kind == KIND(ENTRY_VOIDED) || kind == KIND(ENTRY_CORRECTED) ||
        kind == KIND(PERSON_REMOVED) || kind == KIND(PERSONS_MERGED);
}

static void update_to(struct rules_fixture *f, uint64_t index)
{
    random_school_begin_step("update", NULL);
    assert_int_equal(ledger_apply(&f->ledger, &f->journal, index, BATCH), STATUS_OK);
    (void)report_run(f, &small);
}

/* The log is written first and applied again, so that an update can have a chosen entry alone.
 * Other entries beside it would hide what it has failed to update. */
static void run_school(uint64_t seed)
{
    static struct random_school s;
    random_school_open(&s, seed);
    uint64_t applied = s.f->ledger.last;
    while (s.round < ROUNDS) {
        random_school_record(&s, ENTRIES_IN_ROUND);
        random_school_end_round(&s);
    }
    journal_close(&s.f->journal, true);
    assert_int_equal(ledger_open_journal(&s.f->ledger, &s.f->journal, "views"), 0);
    for (const struct recorded *each = s.accepted; each < s.accepted + s.count; each++) {
        if (each->index > applied &&
            (changes_other_kinds(each) || random_below(&s.fields.random, ONE_EVENT_IN) == 0)) {
            applied = each->index;
            update_to(s.f, applied - 1);
            update_to(s.f, applied);
            compare_with_fresh_tables(s.f, seed, false);
        }
    }
    update_to(s.f, s.f->ledger.last);
    compare_with_fresh_tables(s.f, seed, true);
    random_school_close(&s);
}

static void updated_tables_equal_fresh_ones(void **state)
{
    (void)state;
    for (uint64_t i = 0; i < from_environment("ZHURNAL_SCHOOLS", SCHOOLS); i++) {
        run_school(from_environment("ZHURNAL_SEED", 1) + i);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(updated_tables_equal_fresh_ones)};
    return cmocka_run_group_tests_name("journal/reports/updates", tests, NULL, NULL);
}
