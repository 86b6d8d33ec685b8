#include "journal/reports/table_rows.h"

#include "base/buffer.h"
#include "journal/reports/catalogue.h"
#include "journal/reports/checked_pages.h"
#include "journal/reports/fill.h"
#include "journal/reports/sample.h"

#include <string.h>

#define SIGN_BIT (UINT64_C(1) << 63)

/* These SQL conditions say whether a row belongs to one of the two months of the sample. */
#define DAY_IN_SAMPLE      "day / 100 IN (?2, ?3)"
#define RECORDED_IN_SAMPLE "recorded / 100000000 IN (?2, ?3)"
#define EVENT_IN_SAMPLE    DAY_IN_SAMPLE " OR " RECORDED_IN_SAMPLE
/* SQL conditions for rows that the register of corrections needs (sql/sample_needed.sql). */
#define EVENT_IS_NEEDED "id IN (SELECT id FROM needed)"
#define ENTRY_IS_AHEAD  "clock_reset IS NOT NULL AND outcome = 'ACCEPTED'"
#define ENTRY_IS_NEEDED "entry IN (SELECT entry FROM needed_entry)"

/* Tables that need their own query or filter. Tables of the event kinds in sample.h do too. */
static const struct {
    const char *name;
    const char *query;     /* The SELECT that gives the rows. NULL: the table as it is. */
    const char *in_sample; /* The SQL condition for rows of the sample. NULL: all rows. */
} special[] = {
    {"entry", NULL, RECORDED_IN_SAMPLE " OR " ENTRY_IS_NEEDED " OR " ENTRY_IS_AHEAD},
    {"planned", NULL, DAY_IN_SAMPLE},
    {"renamed", "SELECT event, place, item, was FROM renamed",
        "event >> 10 IN (SELECT entry FROM entry WHERE " RECORDED_IN_SAMPLE ")"},
    /* Each update of the tables adds its own rows, so only their sums are equal on all nodes. */
    {"event_count",
        "SELECT day, actor, timeliness, at_midnight, sum(events) AS events, min(first_id) AS "
        "first_id, max(last_id) AS last_id FROM event_count GROUP BY 1, 2, 3, 4",
        DAY_IN_SAMPLE},
    {"sqlite_schema",
        "SELECT 0 AS one_key, name, type, tbl_name, sql FROM sqlite_schema "
        "WHERE name NOT IN ('sqlite_stat1', 'sqlite_stat4')",
        NULL},
};

/* Lists the tables to compare. `filled` and SQLite's statistics are left out: they depend on the
 * build and on the steps of filling. A sample adds the table `found` of sql/sample_needed.sql. */
static const char table_names[] =
    "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT IN ('filled', "
    "'sqlite_stat1', 'sqlite_stat4') UNION SELECT 'sqlite_schema' "
    "UNION SELECT name FROM sqlite_temp_schema WHERE name = 'found' ORDER BY 1";

struct walk {
    struct row_piece *piece;
    sqlite3 *db;
    bool checks_indexes;
    bool has_needed; /* sql/sample_needed.sql has run. */
    int result;      /* The first failure of SQLite. */
    struct buffer value;
};

/* ---- cells ---- */

static void put_cell(struct walk *walk, struct table_cell cell)
{
    uint8_t *start = buffer_reserve(&walk->value, 1 + ROW_NUMBER_MAX + cell.bytes.size);
    if (start == NULL) {
        walk->result = SQLITE_NOMEM;
        return;
    }
    uint8_t *at = row_put_u8(start, (uint8_t)cell.type);
    if (cell.type == SQLITE_INTEGER) {
        at = row_put_number(at, (uint64_t)cell.number);
    } else if (cell.type != SQLITE_NULL) {
        at = row_put(row_put_number(at, cell.bytes.size), cell.bytes.data, cell.bytes.size);
    }
    buffer_commit(&walk->value, (size_t)(at - start));
}

bool table_rows_next_cell(struct row_reader *value, struct table_cell *cell)
{
    *cell = (struct table_cell){.type = row_get_u8(value)};
    if (cell->type == SQLITE_INTEGER) {
        cell->number = (int64_t)row_get_number(value);
    } else if (cell->type != SQLITE_NULL) {
        cell->bytes = row_get_slice(value, row_get_number(value));
    }
    return !value->malformed;
}

static struct table_cell read_cell(sqlite3_stmt *row, int column)
{
    sqlite3_value *value = sqlite3_column_value(row, column);
    struct table_cell cell = {.type = sqlite3_value_type(value)};
    if (cell.type == SQLITE_INTEGER) {
        cell.number = sqlite3_value_int64(value);
    } else if (cell.type != SQLITE_NULL) {
        const void *data = sqlite3_value_blob(value);
        cell.bytes = bytes_of(data, data != NULL ? (size_t)sqlite3_value_bytes(value) : 0);
    }
    return cell;
}

/* ---- statements ---- */

/* Frees `sql`. If it returns NULL, walk->result says why. */
static sqlite3_stmt *prepare(struct walk *walk, char *sql)
{
    sqlite3_stmt *statement = NULL;
    if (walk->result == SQLITE_OK) {
        walk->result =
            sql != NULL ? sqlite3_prepare_v2(walk->db, sql, -1, &statement, NULL) : SQLITE_NOMEM;
    }
    sqlite3_free(sql);
    return statement;
}

static bool step(struct walk *walk, sqlite3_stmt *statement)
{
    const int result = walk->result == SQLITE_OK ? sqlite3_step(statement) : walk->result;
    walk->result = result == SQLITE_ROW || result == SQLITE_DONE ? SQLITE_OK : result;
    return result == SQLITE_ROW;
}

/* ---- one table ---- */

static void add_value(struct walk *walk, const char *table, struct bytes key)
{
    row_piece_add(walk->piece, table, key, buffer_bytes(&walk->value));
    buffer_clear(&walk->value);
}

static void add_column_names(struct walk *walk, const char *table, sqlite3_stmt *rows)
{
    for (int i = 0; i < sqlite3_column_count(rows); i++) {
        const char *name = sqlite3_column_name(rows, i);
        put_cell(walk,
            (struct table_cell){
                .type = SQLITE_TEXT, .bytes = bytes_of(name, name != NULL ? strlen(name) : 0)});
    }
    add_value(walk, table, bytes_of("", 0));
}

static void check_indexes(struct walk *walk, const char *table)
{
    sqlite3_stmt *check = prepare(walk, sqlite3_mprintf("PRAGMA integrity_check(%Q)", table));
    if (step(walk, check) && !bytes_equal(read_cell(check, 0).bytes, bytes_of("ok", 2))) {
        put_cell(walk, read_cell(check, 0));
        add_value(walk, table, bytes_of("", 0));
    }
    (void)sqlite3_finalize(check);
}

/* Adds rows until the piece is full. It never splits a key, as the next piece begins at a key. */
static void add_rows(struct walk *walk, const char *table, sqlite3_stmt *rows)
{
    const int columns = sqlite3_column_count(rows);
    uint8_t key[sizeof(uint64_t)] = {0};
    for (bool is_first = true; step(walk, rows); is_first = false) {
        const uint64_t number = (uint64_t)read_cell(rows, 0).number ^ SIGN_BIT;
        const bool is_next_key = is_first || number != get_u64_be(key);
        put_u64_be(key, number);
        if (is_next_key && !row_piece_goes_on_at(walk->piece, table, bytes_of(key, sizeof key))) {
            return;
        }
        for (int i = 0; i < columns; i++) {
            put_cell(walk, read_cell(rows, i));
        }
        add_value(walk, table, bytes_of(key, sizeof key));
    }
}

static void write_query(sqlite3_str *sql, const char *table, bool has_months)
{
    const char *kind = sample_kind_of_table(table);
    const char *query = NULL, *in_sample = NULL;
    for (size_t i = 0; i < sizeof special / sizeof *special; i++) {
        if (strcmp(table, special[i].name) == 0) {
            query = special[i].query;
            in_sample = special[i].in_sample;
        }
    }
    sqlite3_str_appendf(sql, query != NULL ? "SELECT * FROM (%s)" : "SELECT * FROM \"%w\"",
        query != NULL ? query : table);
    if (has_months && kind != NULL && strcmp(table + strlen(kind), "_all") != 0) {
        sqlite3_str_appendf(sql,
            " WHERE id IN (SELECT id FROM %s_all WHERE %s UNION ALL SELECT id FROM needed)", kind,
            EVENT_IN_SAMPLE);
    } else {
        in_sample = kind != NULL ? EVENT_IN_SAMPLE " OR " EVENT_IS_NEEDED : in_sample;
        sqlite3_str_appendf(
            sql, " WHERE (%s)", has_months && in_sample != NULL ? in_sample : "true");
    }
}

static void read_table(struct walk *walk, const char *table, struct bytes from)
{
    const Zhurnal__V1__RowChoice *choice = walk->piece->choice;
    const bool begins = from.size != sizeof(uint64_t);
    const bool is_sampled = choice->n_months > 0 && sample_kind_of_table(table) != NULL;
    sqlite3_str *sql = sqlite3_str_new(walk->db);
    write_query(sql, table, choice->n_months > 0);
    sqlite3_stmt *columns = prepare(walk, sqlite3_mprintf("%s", sqlite3_str_value(sql)));
    if (!begins) {
        sqlite3_str_appendf(sql, " AND \"%w\" >= ?1", sqlite3_column_name(columns, 0));
    }
    for (int i = 1; i <= sqlite3_column_count(columns); i++) {
        sqlite3_str_appendf(sql, i == 1 ? " ORDER BY %d" : ", %d", i);
    }
    (void)sqlite3_finalize(columns);
    sqlite3_stmt *rows = prepare(walk, sqlite3_str_finish(sql));
    if (rows == NULL) {
        return;
    }
    (void)sqlite3_bind_int64(rows, 1, begins ? 0 : (int64_t)(get_u64_be(from.data) ^ SIGN_BIT));
    for (size_t i = 0; i < choice->n_months && i < SAMPLE_MONTHS; i++) {
        (void)sqlite3_bind_int64(rows, 2 + (int)i, choice->months[i]);
    }
    add_column_names(walk, table, rows);
    if (walk->checks_indexes && begins && !is_sampled && strcmp(table, "sqlite_schema") != 0) {
        check_indexes(walk, table);
    }
    add_rows(walk, table, rows);
    (void)sqlite3_finalize(rows);
}

/* ---- all tables ---- */

static void sql_is_sampled(sqlite3_context *context, int count, sqlite3_value **kind)
{
    char table[SCHEMA_NAME_SIZE + sizeof "_all"];
    (void)count;
    (void)sqlite3_snprintf(sizeof table, table, "%s_all", sqlite3_value_text(kind[0]));
    sqlite3_result_int(context, sample_kind_of_table(table) != NULL);
}

static int begin_sample(sqlite3 *db)
{
    static const char empty_sets[] =
        "CREATE TEMP TABLE found (id, kind, gone, lesson, work, is_act);"
        "CREATE TEMP TABLE needed (id INTEGER PRIMARY KEY);"
        "CREATE TEMP TABLE needed_entry (entry INTEGER PRIMARY KEY);";
    const int result = sqlite3_create_function(
        db, "is_sampled", 1, SQLITE_UTF8 | SQLITE_DETERMINISTIC, NULL, sql_is_sampled, NULL, NULL);
    return result == SQLITE_OK ? sqlite3_exec(db, empty_sets, NULL, NULL, NULL) : result;
}

/* Runs a script that collects ids. It fails if a forger has dropped a table. That is ignored, so
 * that the other rows can still be read, and show the difference. */
static void fill_set(struct walk *walk, const char *script)
{
    if (walk->result == SQLITE_OK) {
        const int result = sqlite3_exec(walk->db, catalogue_sql(script), NULL, NULL, NULL);
        walk->result = result == SQLITE_ERROR ? SQLITE_OK : result;
    }
}

/* Finding the needed rows takes longer than reading a piece, so it is done only when required. */
static void find_needed(struct walk *walk, const char *table)
{
    const bool is_entry = strcmp(table, "entry") == 0;
    if (!walk->has_needed &&
        (is_entry || strcmp(table, "found") == 0 || sample_kind_of_table(table) != NULL)) {
        fill_set(walk, "sample_needed");
        walk->has_needed = true;
    }
    if (is_entry) {
        fill_set(walk, "sample_needed_entries");
    }
}

static void read_tables(struct walk *walk)
{
    struct row_piece *piece = walk->piece;
    /* One transaction gives a consistent view of all tables. It ends when the file is closed. */
    walk->result = sqlite3_exec(walk->db, "BEGIN", NULL, NULL, NULL);
    if (walk->result == SQLITE_OK && piece->choice->n_months > 0) {
        walk->result = begin_sample(walk->db);
    }
    sqlite3_stmt *filled = prepare(walk, sqlite3_mprintf("SELECT upto, derived FROM filled"));
    sqlite3_stmt *names = prepare(walk, sqlite3_mprintf("%s", table_names));
    if (step(walk, filled)) {
        const uint64_t upto = (uint64_t)sqlite3_column_int64(filled, 0);
        piece->index = upto > piece->index ? upto : piece->index;
        walk->result = upto > (uint64_t)sqlite3_column_int64(filled, 1) ? SQLITE_BUSY : SQLITE_OK;
    }
    while (step(walk, names)) {
        const char *table = (const char *)sqlite3_column_text(names, 0);
        struct bytes from;
        if (table != NULL && row_piece_wants_table(piece, table, &from) &&
            row_piece_goes_on_at(piece, table, from)) {
            if (piece->choice->n_months > 0) {
                find_needed(walk, table);
            }
            read_table(walk, table, from);
        }
    }
    (void)sqlite3_finalize(names);
    (void)sqlite3_finalize(filled);
}

int table_rows_read(
    struct row_piece *piece, const char *path, bool checks_indexes, struct error *err)
{
    struct walk walk = {.piece = piece, .checks_indexes = checks_indexes};
    walk.result = checked_pages_open(path, SQLITE_OPEN_READONLY | SQLITE_OPEN_NOMUTEX, &walk.db);
    if (walk.result == SQLITE_OK) {
        (void)sqlite3_busy_timeout(walk.db, FILL_BUSY_MS);
        read_tables(&walk);
    }
    const int status = checked_pages_status(walk.db, walk.result);
    (void)sqlite3_close(walk.db);
    buffer_deinit(&walk.value);
    return status == STATUS_OK ? piece->arena->status
                               : error_set(err, status, "the tables of reports cannot be read: %s",
                                     sqlite3_errstr(walk.result));
}
