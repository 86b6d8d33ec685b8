#include "tests/lib/report_fixture.h"

#include "journal/reports/extract.h"
#include "journal/reports/fill.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

struct opened {
    struct txn views;
    struct log_reader log;
    struct journal_reader reader;
};

static void open_reader(struct rules_fixture *f, struct opened *o, bool is_auditor)
{
    txn_begin_read(&o->views, &f->journal.views.env);
    log_reader_open(&o->log, &f->ledger.log);
    o->reader = (struct journal_reader){.views = &o->views,
        .journal = &f->journal,
        .log = &o->log,
        .caller = is_auditor ? &ledger_auditor : &ledger_front_end,
        .now_ms = f->ledger.clock_ms};
}

static void close_reader(struct opened *o)
{
    assert_int_equal(log_reader_close(&o->log), STATUS_OK);
    txn_abort(&o->views);
}

/* ---- text ---- */

static char text[REPORT_TEXT_SIZE];

static void add(const char *format, ...) __attribute__((format(printf, 1, 2)));
static void add(const char *format, ...)
{
    va_list arguments;
    size_t used = strlen(text);
    va_start(arguments, format);
    int size = vsnprintf(text + used, sizeof text - used, format, arguments);
    va_end(arguments);
    assert_true(size >= 0 && used + (size_t)size < sizeof text);
}

static void add_value(const Zhurnal__V1__Value *value)
{
    enum { HUNDRED = 100 };
    switch ((int)value->value_case) {
    case ZHURNAL__V1__VALUE__VALUE_NUMBER:
        add("%" PRId64, value->number);
        break;
    case ZHURNAL__V1__VALUE__VALUE_DECIMAL:
        add("%s%" PRId64 ",%02" PRId64, value->decimal < 0 ? "-" : "",
            imaxabs(value->decimal) / HUNDRED, imaxabs(value->decimal) % HUNDRED);
        break;
    case ZHURNAL__V1__VALUE__VALUE_TEXT:
        add("%s", value->text);
        break;
    default:
        break;
    }
}

static void add_part(const Zhurnal__V1__RunReportResponse *part)
{
    for (size_t i = 0; i < part->n_columns; i++) {
        add("%s%s", i > 0 ? " | " : "", part->columns[i]);
    }
    add("%s", part->n_columns > 0 ? "\n" : "");
    for (size_t r = 0; r < part->n_rows; r++) {
        for (size_t i = 0; i < part->rows[r]->n_values; i++) {
            add("%s", i > 0 ? " | " : "");
            add_value(part->rows[r]->values[i]);
        }
        add("\n");
    }
}

/* ---- running ---- */

static int run(
    struct rules_fixture *f, const struct report_call *call, bool keeps_text, struct error *err)
{
    Zhurnal__V1__RunReportRequest request = ZHURNAL__V1__RUN_REPORT_REQUEST__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    Zhurnal__V1__Argument arguments[REPORT_ARGUMENTS_MAX];
    Zhurnal__V1__Argument *list[REPORT_ARGUMENTS_MAX];
    struct query query = {0};
    struct query_answer answer;
    struct arena arena;
    struct opened o;
    actor.person = call->person;
    actor.role = call->role;
    request.actor = call->person != 0 ? &actor : NULL;
    request.school = LEDGER_SCHOOL;
    request.name = (char *)(uintptr_t)call->name;
    request.arguments = list;
    while (request.n_arguments < REPORT_ARGUMENTS_MAX &&
        call->arguments[request.n_arguments].name != NULL) {
        size_t i = request.n_arguments++;
        zhurnal__v1__argument__init(&arguments[i]);
        arguments[i].name = (char *)(uintptr_t)call->arguments[i].name;
        arguments[i].value = call->arguments[i].value;
        list[i] = &arguments[i];
    }
    arena_init(&arena, READING_ARENA_LIMIT);
    open_reader(f, &o, call->person == 0);
    int status = STATUS_OK;
    for (answer.count = 0; status == STATUS_OK && answer.count == 0;) {
        status = reports_run(&o.reader, &request, &query, &arena, &answer, err);
    }
    text[0] = '\0';
    for (size_t i = 0; keeps_text && status == STATUS_OK && i < answer.count; i++) {
        add_part(&answer.parts[i]);
    }
    close_reader(&o);
    arena_reset(&arena);
    return status;
}

const char *report_run(struct rules_fixture *f, const struct report_call *call)
{
    struct error err = {0};
    if (run(f, call, true, &err) != STATUS_OK) {
        fail_msg("report %s: %s", call->name, err.text);
    }
    return text;
}

int report_try(struct rules_fixture *f, const struct report_call *call, struct error *err)
{
    return run(f, call, false, err);
}

int report_refusal(struct rules_fixture *f, const struct report_call *call)
{
    struct error err = {0};
    int status = report_try(f, call, &err);
    assert_int_not_equal(status, STATUS_OK);
    return status;
}

unsigned report_count(const char *rows, const char *text_wanted)
{
    unsigned count = 0;
    const char *line = strchr(rows, '\n');
    while (line != NULL && *++line != '\0') {
        const char *end = strchr(line, '\n');
        const char *found = strstr(line, text_wanted);
        count += found != NULL && (end == NULL || found < end);
        line = end;
    }
    return count;
}

/* ---- export ---- */

static void export_school(struct rules_fixture *f, const char *directory, const char *file)
{
    const struct fill_options options = {.school = LEDGER_SCHOOL, .is_export = true};
    const struct journal_reader *facts;
    struct extract extract;
    struct fill fill;
    struct error err;
    struct opened o;
    assert_int_equal(extract_open(&extract, directory, &err), STATUS_OK);
    assert_int_equal(fill_open(&fill, file, &options, &err), STATUS_OK);
    open_reader(f, &o, true);
    for (uint64_t i = 1; i <= f->ledger.last; i++) {
        struct record record;
        struct verdict verdict;
        assert_true(log_read(&o.log, i, &record));
        if (fill_wants(&record, LEDGER_SCHOOL)) {
            assert_true(journal_verdict(&o.views, &f->journal, i, &f->arena, &verdict));
            fill_add(&fill, &record, &verdict);
            assert_int_equal(extract_add(&extract, &record, &verdict, &err), STATUS_OK);
        }
    }
    close_reader(&o);
    assert_int_equal(extract_read(&extract, &facts, &err), STATUS_OK);
    assert_int_equal(fill_close(&fill, f->ledger.last, facts, &err), STATUS_OK);
    extract_close(&extract);
}

static void expect_same_rows(sqlite3 *db, const char *table)
{
    char sql[256];
    sqlite3_stmt *statement;
    (void)snprintf(sql, sizeof sql,
        "SELECT (SELECT count(*) FROM main.%s) <> (SELECT count(*) FROM node.%s) OR "
        "EXISTS (SELECT * FROM node.%s EXCEPT SELECT * FROM main.%s)",
        table, table, table, table);
    assert_int_equal(sqlite3_prepare_v2(db, sql, -1, &statement, NULL), SQLITE_OK);
    assert_int_equal(sqlite3_step(statement), SQLITE_ROW);
    if (sqlite3_column_int(statement, 0) != 0) {
        fail_msg("the export and the node differ in the table %s", table);
    }
    (void)sqlite3_finalize(statement);
}

void report_check_export(struct rules_fixture *f)
{
    static const char *const tables[] = {"member", "on_page", "teaching", "planned"};
    const struct report_call call = {
        .name = "movements", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    char directory[DIRECTORY_PATH_SIZE];
    char file[DIRECTORY_PATH_SIZE];
    char attach[DIRECTORY_PATH_SIZE];
    sqlite3 *db;
    (void)report_run(f, &call); /* Fills the node's tables. */
    (void)snprintf(
        directory, sizeof directory, "%s-extract-%" PRIu64, f->journal.views.path, f->ledger.last);
    (void)snprintf(file, sizeof file, "%s.db", directory);
    (void)snprintf(attach, sizeof attach, "ATTACH '%s/reports-%d' AS node", f->journal.views.path,
        (int)LEDGER_SCHOOL);
    export_school(f, directory, file);
    assert_int_equal(sqlite3_open(file, &db), SQLITE_OK);
    assert_int_equal(sqlite3_exec(db, attach, NULL, NULL, NULL), SQLITE_OK);
    for (size_t i = 0; i < sizeof tables / sizeof *tables; i++) {
        expect_same_rows(db, tables[i]);
    }
    assert_int_equal(sqlite3_close(db), SQLITE_OK);
}

/* ---- the timetable ---- */

void report_set_timetable(struct rules_fixture *f, uint64_t page, uint32_t day, uint32_t lessons)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ZHURNAL__V1__ROLE__ROLE_DEPUTY, day);
    Zhurnal__V1__TimetableSet *set = DRAFT_ADD(draft, timetable_set, TIMETABLE_SET);
    set->page = page;
    set->hours = draft_alloc(draft, lessons * sizeof(void *));
    for (uint32_t i = 0; i < lessons; i++) {
        Zhurnal__V1__TimetableHour *hour =
            draft_message(draft, &zhurnal__v1__timetable_hour__descriptor);
        hour->weekday = 1;
        hour->slot = i + 1;
        set->hours[set->n_hours++] = hour;
    }
    assert_int_equal(rules_end(f), 0);
}
