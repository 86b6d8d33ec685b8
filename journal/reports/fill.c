#include "journal/reports/fill.h"

#include "base/civil_day.h"
#include "base/time_units.h"
#include "journal/entry/entry.h"
#include "journal/entry/lesson_texts.h"
#include "journal/journal.h"
#include "journal/reports/catalogue.h"
#include "journal/reports/checked_pages.h"
#include "journal/reports/fill_private.h"
#include "journal/rules/event_table.h"
#include "proto/codec/wire.h"
#include "proto/short_names.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    ENTRY_DRAFT = 1,
    DRAFT_SCHOOL = 2,
};

/* ---- failures ---- */

static int status_of(int result)
{
    switch (result & 0xff) {
    case SQLITE_OK:
    case SQLITE_ROW:
    case SQLITE_DONE:
        return STATUS_OK;
    case SQLITE_NOMEM:
        return STATUS_NO_MEMORY;
    case SQLITE_FULL:
        return STATUS_FULL;
    case SQLITE_BUSY:
        return STATUS_BUSY;
    default:
        return STATUS_IO;
    }
}

bool fill_check(struct fill *fill, int result)
{
    int status = status_of(result);
    if (status != STATUS_OK && fill->status == STATUS_OK) {
        fill->status = status;
        /* SQLITE_CANTOPEN is no damage: the process may have too many open files for a moment. */
        fill->is_damaged = status == STATUS_IO && (result & 0xff) != SQLITE_CANTOPEN;
        snprintf(fill->reason, sizeof fill->reason, "%s", sqlite3_errmsg(fill->db));
    }
    return fill->status == STATUS_OK;
}

bool fill_run(struct fill *fill, const char *sql)
{
    return fill_check(fill, sqlite3_exec(fill->db, sql, NULL, NULL, NULL));
}

void fill_run_and_free(struct fill *fill, char *sql)
{
    (void)(sql != NULL ? fill_run(fill, sql) : fill_check(fill, SQLITE_NOMEM));
    sqlite3_free(sql);
}

/* ---- opening ---- */

int64_t fill_ask(struct fill *fill, sqlite3_stmt *statement)
{
    int result = sqlite3_step(statement);
    int64_t value = result == SQLITE_ROW ? sqlite3_column_int64(statement, 0) : 0;
    (void)fill_check(fill, result);
    (void)sqlite3_reset(statement);
    return value;
}

int64_t fill_ask_once(struct fill *fill, const char *sql)
{
    sqlite3_stmt *statement = NULL;
    int64_t value = 0;
    if (fill_check(fill, sqlite3_prepare_v2(fill->db, sql, -1, &statement, NULL))) {
        value = fill_ask(fill, statement);
    }
    (void)sqlite3_finalize(statement);
    return value;
}

/* Selects the newest value of each part of a name, because PersonUpdated omits unchanged parts. */
#define NEWEST(column)                                                                       \
    "(SELECT t.text FROM named n JOIN text t ON t.entry = n.id >> 10 AND t.part = n." column \
    "_part WHERE n.person = p.person AND n." column                                          \
    "_part > 0 ORDER BY n.id DESC LIMIT 1) AS " column

static const char text_tables[] =
    "CREATE TABLE text (entry INTEGER, part INTEGER, text TEXT, PRIMARY KEY (entry, part)) WITHOUT "
    "ROWID;"
    "CREATE VIEW named AS SELECT id, person, surname_part, given_name_part, patronymic_part FROM "
    "person_registered UNION ALL SELECT id, person, surname_part, given_name_part, patronymic_part "
    "FROM person_updated;"
    "CREATE VIEW person AS SELECT p.person, " NEWEST("surname") ", " NEWEST(
        "given_name") ", " NEWEST("patronymic") " FROM person_registered p;";

static void create(struct fill *fill, bool is_export)
{
    char insert[96];
    char *sql = schema_sql(&fill->schema);
    if (sql == NULL) {
        fill->status = STATUS_NO_MEMORY;
        return;
    }
    snprintf(insert, sizeof insert, "INSERT INTO filled VALUES (%lld, 0, 0, NULL)",
        (long long)fill->school);
    (void)(fill_run(fill, sql) && fill_run(fill, catalogue_sql("base")) && fill_run(fill, insert) &&
        (!is_export || fill_run(fill, catalogue_sql("export"))) &&
        (!fill->with_texts || fill_run(fill, text_tables)));
    free(sql);
}

static void prepare(struct fill *fill)
{
    static const char add_entry[] = "INSERT INTO entry VALUES (?,?,?,?,?,?,?,?,?,?,?,NULL)";
    static const char add_text[] = "INSERT INTO text VALUES (?,?,?)";
    static const char find_entry[] =
        "SELECT entry FROM entry WHERE entry_id = ? AND outcome = 'ACCEPTED'";
    static const char find_moved[] =
        "SELECT DISTINCT to_day FROM lesson_moved WHERE page = ? AND to_day NOT BETWEEN ? AND ?";
    /* An auditor's sample may add an entry out of order. UTC offsets of later entries are
     * skipped. */
    static const char find_offset[] =
        "SELECT ifnull((SELECT minutes FROM utc_offset_set WHERE from_ms <= ? AND id < ? "
        "ORDER BY from_ms DESC, id DESC LIMIT 1), (SELECT utc_offset_minutes FROM "
        "school_registered))";
    (void)(fill_check(fill, rows_prepare(fill->db, add_entry, &fill->add_entry)) &&
        fill_check(fill, rows_prepare(fill->db, find_entry, &fill->find_entry)) &&
        fill_check(fill, rows_prepare(fill->db, find_moved, &fill->find_moved)) &&
        fill_check(fill, rows_prepare(fill->db, find_offset, &fill->find_offset)) &&
        (!fill->with_texts || fill_check(fill, rows_prepare(fill->db, add_text, &fill->add_text))));
}

static void read_progress(struct fill *fill)
{
    static const char sql[] = "SELECT upto, derived, origin FROM filled";
    sqlite3_stmt *row = NULL;
    if (fill_check(fill, sqlite3_prepare_v2(fill->db, sql, -1, &row, NULL)) &&
        fill_check(fill, sqlite3_step(row))) {
        const void *origin = sqlite3_column_blob(row, 2);
        fill->upto = (uint64_t)sqlite3_column_int64(row, 0);
        fill->derived = (uint64_t)sqlite3_column_int64(row, 1);
        fill->touches_all = fill->upto == 0 || fill->derived < fill->upto;
        if (origin != NULL && sqlite3_column_bytes(row, 2) == sizeof fill->origin) {
            memcpy(&fill->origin, origin, sizeof fill->origin);
        }
    }
    (void)sqlite3_finalize(row);
}

static int open_file(struct fill *fill, const char *path, bool is_export)
{
    return is_export
        ? sqlite3_open(path, &fill->db)
        : checked_pages_open(path, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, &fill->db);
}

static const char *mode_of(const struct fill_options *options)
{
    if (options->is_export) {
        return "PRAGMA journal_mode = MEMORY";
    }
    /* An auditor deletes his sample after use, and nobody reads it while it is filled. */
    if (options->sample != NULL) {
        return "PRAGMA synchronous = OFF; PRAGMA journal_mode = MEMORY";
    }
    /* With WAL, a reader of a node's file keeps the snapshot that it began with. A power cut may
     * undo the last fills, but leaves the file consistent. */
    return "PRAGMA synchronous = NORMAL; PRAGMA journal_mode = WAL";
}

int fill_open(
    struct fill *fill, const char *path, const struct fill_options *options, struct error *err)
{
    *fill = (struct fill){
        .school = options->school, .with_texts = options->with_texts, .sample = options->sample};
    arena_init(&fill->arena, JOURNAL_ARENA_LIMIT);
    fill->status = schema_init(&fill->schema);
    if (fill->status == STATUS_OK && fill_check(fill, open_file(fill, path, options->is_export))) {
        (void)sqlite3_busy_timeout(fill->db, FILL_BUSY_MS);
        (void)(fill_run(fill, mode_of(options)) &&
            fill_run(fill, "PRAGMA cache_size = -65536; BEGIN IMMEDIATE"));
    }
    fill->rows = (struct rows){.db = fill->db, .find = fill_find_row, .arg = fill};
    if (fill->status == STATUS_OK &&
        fill_ask_once(fill, "SELECT count(*) FROM sqlite_schema WHERE name = 'filled'") == 0) {
        create(fill, options->is_export);
    }
    if (fill->status == STATUS_OK) {
        read_progress(fill);
        prepare(fill);
    }
    return fill->status == STATUS_OK
        ? STATUS_OK
        : error_set(err, fill->status, "the tables of reports cannot be opened: %s", fill->reason);
}

uint64_t fill_next(const struct fill *fill)
{
    return fill->upto + 1;
}

/* ---- entries ---- */

/* Returns a moment in the school's time, written as 20261123140511. For 0 it returns 0. */
static int64_t moment_of(int64_t ms, int64_t offset_minutes)
{
    enum { FIELD = 100 };
    if (ms <= 0) {
        return 0;
    }
    int64_t s = (ms + offset_minutes * MS_IN_MINUTE) / MS_IN_S;
    int64_t of_day = s % S_IN_DAY;
    int64_t moment = civil_day_of_number(s / S_IN_DAY);
    moment = moment * FIELD + of_day / S_IN_HOUR;
    moment = moment * FIELD + of_day / S_IN_MINUTE % MINUTES_IN_HOUR;
    return moment * FIELD + of_day % S_IN_MINUTE;
}

static void bind_text(sqlite3_stmt *statement, int column, const char *text)
{
    (void)sqlite3_bind_text(statement, column, text, -1, SQLITE_STATIC); /* NULL stays NULL. */
}

static const char *role_of(const Zhurnal__V1__Actor *actor)
{
    return actor != NULL && actor->role != 0
        ? schema_enum_name(&zhurnal__v1__role__descriptor, (int)actor->role)
        : NULL;
}

static void add_entry(struct fill *fill, const struct record *record, const struct entry *entry,
    const struct verdict *verdict, int64_t recorded)
{
    const Zhurnal__V1__Actor *actor = entry->draft->actor;
    sqlite3_stmt *add = fill->add_entry;
    int column = 1;
    (void)sqlite3_bind_int64(add, column++, (int64_t)record->index);
    (void)sqlite3_bind_blob(
        add, column++, entry->draft->entry_id.data, (int)entry->draft->entry_id.len, SQLITE_STATIC);
    (void)sqlite3_bind_int64(add, column++, recorded);
    (void)sqlite3_bind_int64(add, column++, entry->recorded_at_ms);
    (void)sqlite3_bind_int64(add, column++, actor != NULL ? (int64_t)actor->person : 0);
    bind_text(add, column++, role_of(actor));
    (void)sqlite3_bind_int64(add, column++, actor != NULL ? (int64_t)actor->on_behalf_of : 0);
    bind_text(add, column++, entry->principal != NULL ? entry->principal->name : NULL);
    bind_text(
        add, column++, schema_enum_name(&zhurnal__v1__outcome__descriptor, (int)verdict->outcome));
    bind_text(add, column++,
        verdict->rule != 0 ? schema_enum_name(&zhurnal__v1__rule__descriptor, (int)verdict->rule)
                           : NULL);
    (void)sqlite3_bind_int64(add, column++, entry_stamped_level(record->payload));
    (void)fill_check(fill, rows_run(add));
}

static void change_other_kinds(
    struct fill *fill, const Zhurnal__V1__Event *event, const struct row_head *head)
{
    if (event->kind_case == KIND(ENTRY_VOIDED)) {
        fill->touches_all = true;
        fill_void(fill, event->entry_voided->ref, head->id);
    } else if (event->kind_case == KIND(ENTRY_CORRECTED)) {
        fill->touches_all = true;
        fill_unmerge(fill); /* fill_correct() copies a row, which must have its unmerged ids. */
        fill_correct(fill, event->entry_corrected, head);
    } else if (event->kind_case == KIND(PERSON_REMOVED)) {
        fill->touches_all = true;
        fill_remove(fill, event->person_removed->person, head->id);
    } else if (event->kind_case == KIND(PERSONS_MERGED)) {
        fill->touches_all = true;
    }
}

static void add_event(struct fill *fill, const Zhurnal__V1__Event *event, struct row_head *head)
{
    struct schema_table *table = schema_find(&fill->schema, (uint32_t)event->kind_case);
    if (table == NULL) {
        return; /* Only a later version knows this kind, and it fills its own tables. */
    }
    if (!fill->is_of_level_1 && event_table_is_idle(event)) {
        return;
    }
    head->day = event->day;
    head->replaces =
        event->replaces != NULL && !fill->is_of_level_1 ? fill_find_row(fill, event->replaces) : 0;
    head->correction_reason = event->correction_reason != 0
        ? schema_enum_name(
              &zhurnal__v1__correction_reason__descriptor, (int)event->correction_reason)
        : NULL;
    head->correction_reason_part = event->correction_reason_part;
    /* All members of the union are pointers to messages. */
    if (!fill_check(fill, rows_add(&fill->rows, table, head, &event->school_registered->base))) {
        return;
    }
    if (head->replaces != 0) {
        (void)fill_check(fill, rows_retire(&fill->rows, table, head->replaces, head->id));
    }
    if (fill->is_of_level_1) {
        fill_retire_clashing(fill, table, head->id);
    }
    change_other_kinds(fill, event, head);
}

static void add_texts(struct fill *fill, const struct record *record)
{
    size_t count;
    const struct bytes *texts = entry_parts(record->payload, &fill->arena, &count);
    if (texts == NULL) {
        fill->status = fill->arena.status;
        return;
    }
    for (size_t i = 0; i < count; i++) {
        (void)sqlite3_bind_int64(fill->add_text, 1, (int64_t)record->index);
        (void)sqlite3_bind_int64(fill->add_text, 2, (int64_t)i + 1);
        (void)sqlite3_bind_text(fill->add_text, 3,
            texts[i].size > 0 ? (const char *)texts[i].data : "", (int)texts[i].size,
            SQLITE_STATIC);
        (void)fill_check(fill, rows_run(fill->add_text));
    }
}

/* Of the events in school 0, only this school's registration is included. */
static bool is_own(const struct fill *fill, const Zhurnal__V1__Draft *draft, size_t k)
{
    const Zhurnal__V1__Event *event = draft->events[k];
    return draft->school == fill->school ||
        (event->kind_case == KIND(SCHOOL_REGISTERED) &&
            event->school_registered->school == fill->school);
}

static void add_events(struct fill *fill, const struct record *record, const struct entry *entry,
    const struct verdict *verdict, int64_t offset_minutes)
{
    const Zhurnal__V1__Draft *draft = entry->draft;
    struct row_head head = {.recorded = moment_of(entry->recorded_at_ms, offset_minutes),
        .actor = draft->actor != NULL ? draft->actor->person : 0,
        .acted_as = role_of(draft->actor)};
    for (size_t i = 0; i < fill->hidden_count; i++) {
        if (fill->hidden[i] >= 1 && fill->hidden[i] <= draft->n_events) {
            lesson_texts_hide(draft->events[fill->hidden[i] - 1], words_hidden_text(false));
        }
    }
    for (size_t k = 0; k < draft->n_events && fill->status == STATUS_OK; k++) {
        if (!is_own(fill, draft, k)) {
            continue;
        }
        /* At feature level 1 events are not validated, so their timeliness is "NA". */
        const struct event_verdict *validated = k < verdict->count ? &verdict->events[k] : NULL;
        head.id = fill_row_id(record->index, (uint32_t)k + 1);
        head.timeliness = validated != NULL && validated->timeliness != 0
            ? schema_enum_name(&zhurnal__v1__timeliness__descriptor, validated->timeliness)
            : "NA";
        head.due = validated != NULL ? moment_of(validated->due_at_ms, offset_minutes) : 0;
        add_event(fill, draft->events[k], &head);
    }
}

bool fill_wants(const struct record *record, uint64_t school)
{
    struct bytes draft;
    if (!record_is_entry(record->kind) ||
        wire_slice(record->payload, ENTRY_DRAFT, &draft) != STATUS_OK) {
        return false;
    }
    uint64_t said = wire_scalar(draft, DRAFT_SCHOOL, 0);
    return said == school || said == 0;
}

static bool concerns(const struct fill *fill, const Zhurnal__V1__Draft *draft)
{
    for (size_t k = 0; k < draft->n_events; k++) {
        if (is_own(fill, draft, k)) {
            return true;
        }
    }
    return draft->school == fill->school;
}

/* Clocks were ahead, and an operator has reset them. Marks the entries with a later time than that
 * of the reset. */
static void mark_ahead(struct fill *fill, uint64_t index, int64_t reset_ms)
{
    char sql[160];
    snprintf(sql, sizeof sql,
        "UPDATE entry SET clock_reset = %" PRIu64 " WHERE clock_reset IS NULL AND recorded_at_ms > "
        "%" PRId64,
        index, reset_ms);
    (void)fill_run(fill, sql);
}

void fill_add(struct fill *fill, const struct record *record, const struct verdict *verdict)
{
    struct entry entry;
    if (fill->status != STATUS_OK || !fill_wants(record, fill->school)) {
        return;
    }
    int status = entry_decode(record->payload, &fill->arena, &entry);
    if (status == STATUS_OK && verdict->outcome == VERDICT_ACCEPTED &&
        entry.draft->events[0]->kind_case == KIND(CLOCK_RESET)) {
        mark_ahead(fill, record->index, entry.recorded_at_ms);
    }
    if (status == STATUS_OK && concerns(fill, entry.draft)) {
        (void)sqlite3_bind_int64(fill->find_offset, 1, entry.recorded_at_ms);
        (void)sqlite3_bind_int64(fill->find_offset, 2, fill_row_id(record->index, 0));
        int64_t offset_minutes = fill_ask(fill, fill->find_offset);
        add_entry(fill, record, &entry, verdict, moment_of(entry.recorded_at_ms, offset_minutes));
        if (verdict->outcome == VERDICT_ACCEPTED) {
            /* This is the level that the leader wrote into the entry. If a later level has
             * validated the entry anyway, it has no duplicates. */
            fill->is_of_level_1 = entry_is_of_level_1(record->payload);
            add_events(fill, record, &entry, verdict, offset_minutes);
        }
        if (fill->with_texts) {
            add_texts(fill, record);
        }
    } else if (status == STATUS_NO_MEMORY) {
        fill->status = status;
    }
    arena_reset(&fill->arena);
}

/* ---- closing ---- */

/* Without statistics SQLite chooses joins that take a hundred times as long. */
static void analyze(struct fill *fill)
{
    (void)fill_run(fill, "PRAGMA analysis_limit = 400");
    if (fill->touches_all) {
        (void)fill_run(fill, "ANALYZE");
        return;
    }
    (void)fill_run(fill, "ANALYZE entry; ANALYZE event_count; ANALYZE corrected; ANALYZE renamed");
    for (unsigned i = 0; i < fill->schema.kind_count; i++) {
        const struct schema_table *kind = fill->schema.kinds[i];
        if (fill_touches(fill, kind)) {
            fill_run_and_free(fill, sqlite3_mprintf("ANALYZE %s_all", kind->name));
            for (unsigned k = 0; k < kind->list_count; k++) {
                fill_run_and_free(fill, sqlite3_mprintf("ANALYZE %s", kind->lists[k]->name));
            }
        }
    }
}

/* The view `touched_event` is `event` with only the touched kinds. A statement on all kinds takes
 * longer to prepare than a small report takes to run. The first SELECT only names the columns. */
static void create_touched_view(struct fill *fill)
{
    sqlite3_str *sql = sqlite3_str_new(fill->db);
    sqlite3_str_appendall(sql,
        "CREATE TEMP VIEW touched_event AS SELECT '' AS kind, " SCHEMA_COMMON
        " FROM entry_voided_all WHERE 0");
    for (unsigned i = 0; i < fill->schema.kind_count; i++) {
        const struct schema_table *kind = fill->schema.kinds[i];
        if (fill_touches(fill, kind)) {
            sqlite3_str_appendf(sql, " UNION ALL SELECT '%s', " SCHEMA_COMMON " FROM %s_all",
                kind->name, kind->name);
        }
    }
    fill_run_and_free(fill, sqlite3_str_finish(sql));
}

/* Runs derived.sql for the rows that it has not seen yet. */
static void derive(struct fill *fill)
{
    int64_t first = fill_row_id(fill->derived + 1, 0);
    for (const char *sql = catalogue_sql("derived"); *sql != '\0' && fill->status == STATUS_OK;) {
        sqlite3_stmt *statement = NULL;
        if (fill_check(fill, sqlite3_prepare_v2(fill->db, sql, -1, &statement, &sql)) &&
            statement != NULL) {
            (void)sqlite3_bind_int64(statement, 1, first);
            (void)fill_check(fill, rows_run(statement));
        }
        (void)sqlite3_finalize(statement);
    }
}

static bool write_progress(struct fill *fill, uint64_t upto, uint64_t derived)
{
    static const char sql[] = "UPDATE filled SET upto = ?, derived = ?, origin = ?";
    sqlite3_stmt *update = NULL;
    if (fill_check(fill, sqlite3_prepare_v2(fill->db, sql, -1, &update, NULL))) {
        (void)sqlite3_bind_int64(update, 1, (int64_t)upto);
        (void)sqlite3_bind_int64(update, 2, (int64_t)derived);
        (void)sqlite3_bind_blob(update, 3, &fill->origin, sizeof fill->origin, SQLITE_STATIC);
        (void)fill_check(fill, rows_run(update));
    }
    (void)sqlite3_finalize(update);
    return fill->status == STATUS_OK;
}

static void keep(struct fill *fill, uint64_t upto, const struct journal_reader *reader)
{
    uint64_t derived = reader != NULL ? upto : fill->derived;
    const bool computes = reader != NULL && (upto > fill->derived || fill->distrusts_facts);
    if (upto == fill->upto && !computes) {
        return;
    }
    if (!write_progress(fill, upto, derived)) {
        return;
    }
    analyze(fill);
    if (computes) {
        create_touched_view(fill);
        derive(fill);
        fill_merges(fill);
        fill_from_facts(fill, reader);
    }
    (void)(fill->status == STATUS_OK && fill_run(fill, "COMMIT"));
}

int fill_close(
    struct fill *fill, uint64_t upto, const struct journal_reader *reader, struct error *err)
{
    if (fill->db != NULL && fill->status == STATUS_OK) {
        keep(fill, upto, reader);
    }
    (void)sqlite3_finalize(fill->add_entry);
    (void)sqlite3_finalize(fill->add_text);
    (void)sqlite3_finalize(fill->find_entry);
    (void)sqlite3_finalize(fill->find_kind);
    (void)sqlite3_finalize(fill->find_moved);
    (void)sqlite3_finalize(fill->find_offset);
    schema_deinit(&fill->schema);
    (void)sqlite3_close(fill->db); /* Rolls back what was not committed. */
    fill->db = NULL;
    arena_reset(&fill->arena);
    return fill->status == STATUS_OK
        ? STATUS_OK
        : error_set(err, fill->status, "the tables of reports cannot be filled: %s", fill->reason);
}
