#include "journal/reports/rows.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { SQL_SIZE = 512 };

int rows_prepare(sqlite3 *db, const char *sql, sqlite3_stmt **statement)
{
    return *statement != NULL
        ? SQLITE_OK
        : sqlite3_prepare_v3(db, sql, -1, SQLITE_PREPARE_PERSISTENT, statement, NULL);
}

int rows_run(sqlite3_stmt *statement)
{
    int result = sqlite3_step(statement);
    int reset = sqlite3_reset(statement);
    return result == SQLITE_DONE ? SQLITE_OK : result != SQLITE_ROW ? result : reset;
}

/* ---- values ---- */

static void bind_enum(
    sqlite3_stmt *statement, int column, const ProtobufCEnumDescriptor *type, int value)
{
    const char *name = schema_enum_name(type, value);
    if (name != NULL) {
        (void)sqlite3_bind_text(statement, column, name, -1, SQLITE_STATIC);
    } else {
        (void)sqlite3_bind_int(statement, column, value);
    }
}

/* `at` points to the value in the message, which outlives the statement's run. */
static void bind_scalar(
    sqlite3_stmt *statement, int column, const ProtobufCFieldDescriptor *field, const void *at)
{
    switch ((int)field->type) {
    case PROTOBUF_C_TYPE_STRING:
        (void)sqlite3_bind_text(statement, column, *(const char *const *)at, -1, SQLITE_STATIC);
        return;
    case PROTOBUF_C_TYPE_BYTES: {
        const ProtobufCBinaryData *data = at;
        (void)sqlite3_bind_blob(statement, column, data->len > 0 ? data->data : (const void *)"",
            (int)data->len, SQLITE_STATIC);
        return;
    }
    case PROTOBUF_C_TYPE_ENUM:
        bind_enum(statement, column, field->descriptor, *(const int *)at);
        return;
    case PROTOBUF_C_TYPE_FIXED64:
    case PROTOBUF_C_TYPE_UINT64:
    case PROTOBUF_C_TYPE_INT64:
        (void)sqlite3_bind_int64(statement, column, *(const int64_t *)at);
        return;
    case PROTOBUF_C_TYPE_UINT32:
        (void)sqlite3_bind_int64(statement, column, *(const uint32_t *)at);
        return;
    default:
        assert(field->type == PROTOBUF_C_TYPE_BOOL || field->type == PROTOBUF_C_TYPE_INT32);
        (void)sqlite3_bind_int(statement, column, *(const int *)at);
    }
}

static size_t size_of(const ProtobufCFieldDescriptor *field)
{
    switch ((int)field->type) {
    case PROTOBUF_C_TYPE_FIXED64:
    case PROTOBUF_C_TYPE_UINT64:
    case PROTOBUF_C_TYPE_INT64:
        return sizeof(int64_t);
    default: /* Events repeat no strings and no bytes. */
        assert(field->type == PROTOBUF_C_TYPE_UINT32 || field->type == PROTOBUF_C_TYPE_ENUM);
        return sizeof(int32_t);
    }
}

/* Returns the address of a field, or of the number of its items, in a message. */
static const void *at_offset(const ProtobufCMessage *message, unsigned offset)
{
    return (const char *)message + offset;
}

/* False: the message is missing, or another member of its oneof is set. */
static bool is_set(const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    return message != NULL &&
        ((field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) == 0 ||
            *(const uint32_t *)at_offset(message, field->quantifier_offset) == field->id);
}

static void bind_reference(
    const struct rows *rows, sqlite3_stmt *statement, int column, const void *ref)
{
    int64_t id = ref != NULL ? rows->find(rows->arg, ref) : 0;
    if (id != 0) {
        (void)sqlite3_bind_int64(statement, column, id);
    } else {
        (void)sqlite3_bind_null(statement, column);
    }
}

/* Binds the fields from *column on, in the order of the table's columns. message NULL: all are
 * NULL.
 */
static void bind_fields(const struct rows *rows, sqlite3_stmt *statement, int *column,
    const ProtobufCMessageDescriptor *type, const ProtobufCMessage *message)
{
    for (unsigned i = 0; i < type->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &type->fields[i];
        if (field->label == PROTOBUF_C_LABEL_REPEATED) {
            continue;
        }
        const void *at = is_set(message, field) ? at_offset(message, field->offset) : NULL;
        if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
            const ProtobufCMessage *nested = at != NULL ? *(ProtobufCMessage *const *)at : NULL;
            if (schema_is_reference(field)) {
                bind_reference(rows, statement, (*column)++, nested);
            } else {
                bind_fields(rows, statement, column, field->descriptor, nested);
            }
        } else if (at != NULL) {
            bind_scalar(statement, (*column)++, field, at);
        } else {
            (void)sqlite3_bind_null(statement, (*column)++);
        }
    }
}

/* ---- rows ---- */

static int prepare_insert(sqlite3 *db, struct schema_table *table, unsigned columns)
{
    char sql[SQL_SIZE];
    if (table->insert != NULL) {
        return SQLITE_OK;
    }
    int used = snprintf(sql, sizeof sql, "INSERT INTO %s%s VALUES (?", table->name,
        table->list == NULL ? "_all" : "");
    for (unsigned i = 1; i < columns; i++) {
        used += snprintf(sql + used, sizeof sql - (size_t)used, ",?");
    }
    used += snprintf(sql + used, sizeof sql - (size_t)used, ")");
    assert(used < SQL_SIZE);
    return rows_prepare(db, sql, &table->insert);
}

static int add_item(
    const struct rows *rows, struct schema_table *list, int64_t id, size_t n, const void *at)
{
    enum { KEY_COLUMNS = 2 };
    int result = prepare_insert(rows->db, list, KEY_COLUMNS + list->columns);
    if (result != SQLITE_OK) {
        return result;
    }
    int column = KEY_COLUMNS + 1;
    (void)sqlite3_bind_int64(list->insert, 1, id);
    (void)sqlite3_bind_int64(list->insert, 2, (int64_t)n);
    if (list->type != NULL) {
        bind_fields(rows, list->insert, &column, list->type, *(ProtobufCMessage *const *)at);
    } else {
        bind_scalar(list->insert, column, list->list, at);
    }
    return rows_run(list->insert);
}

static int add_list(
    const struct rows *rows, struct schema_table *list, int64_t id, const ProtobufCMessage *message)
{
    size_t count = *(const size_t *)at_offset(message, list->list->quantifier_offset);
    const char *items = *(const char *const *)at_offset(message, list->list->offset);
    size_t size = list->type != NULL ? sizeof(void *) : count > 0 ? size_of(list->list) : 0;
    int result = SQLITE_OK;
    for (size_t i = 0; i < count && result == SQLITE_OK; i++) {
        result = add_item(rows, list, id, i + 1, items + i * size);
    }
    return result;
}

static void bind_or_null(sqlite3_stmt *statement, int column, int64_t value)
{
    if (value != 0) {
        (void)sqlite3_bind_int64(statement, column, value);
    } else {
        (void)sqlite3_bind_null(statement, column);
    }
}

static void bind_head(sqlite3_stmt *statement, const struct row_head *head)
{
    int column = 1;
    (void)sqlite3_bind_int64(statement, column++, head->id);
    (void)sqlite3_bind_int64(statement, column++, head->day);
    (void)sqlite3_bind_int64(statement, column++, head->recorded);
    (void)sqlite3_bind_int64(statement, column++, (int64_t)head->actor);
    (void)sqlite3_bind_text(statement, column++, head->acted_as, -1, SQLITE_STATIC);
    (void)sqlite3_bind_text(statement, column++, head->timeliness, -1, SQLITE_STATIC);
    bind_or_null(statement, column++, head->due);
    bind_or_null(statement, column++, head->replaces);
    bind_or_null(statement, column++, 0);
    (void)sqlite3_bind_text(statement, column++, head->correction_reason, -1, SQLITE_STATIC);
    bind_or_null(statement, column++, head->correction_reason_part);
    assert(column == SCHEMA_COMMON_COUNT + 1);
}

int rows_add(const struct rows *rows, struct schema_table *table, const struct row_head *head,
    const ProtobufCMessage *message)
{
    int result = prepare_insert(rows->db, table, SCHEMA_COMMON_COUNT + table->columns);
    if (result != SQLITE_OK) {
        return result;
    }
    int column = SCHEMA_COMMON_COUNT + 1;
    bind_head(table->insert, head);
    bind_fields(rows, table->insert, &column, table->type, message);
    result = rows_run(table->insert);
    for (unsigned i = 0; i < table->list_count && result == SQLITE_OK; i++) {
        result = add_list(rows, table->lists[i], head->id, message);
    }
    return result;
}

int rows_retire(const struct rows *rows, struct schema_table *table, int64_t id, int64_t gone)
{
    char sql[SQL_SIZE];
    snprintf(
        sql, sizeof sql, "UPDATE %s_all SET gone = ? WHERE id = ? AND gone IS NULL", table->name);
    int result = rows_prepare(rows->db, sql, &table->retire);
    if (result != SQLITE_OK) {
        return result;
    }
    (void)sqlite3_bind_int64(table->retire, 1, gone);
    (void)sqlite3_bind_int64(table->retire, 2, id);
    return rows_run(table->retire);
}

/* ---- copies ---- */

static int copy_list(
    const struct rows *rows, const struct schema_table *list, int64_t from, int64_t to)
{
    char sql[SQL_SIZE];
    sqlite3_stmt *statement = NULL;
    char *fields = schema_fields(list);
    snprintf(sql, sizeof sql, "INSERT INTO %s SELECT ?1, n%s FROM %s WHERE id = ?2", list->name,
        fields != NULL ? fields : "", list->name);
    int result =
        fields == NULL ? SQLITE_NOMEM : sqlite3_prepare_v2(rows->db, sql, -1, &statement, NULL);
    if (result == SQLITE_OK) {
        (void)sqlite3_bind_int64(statement, 1, to);
        (void)sqlite3_bind_int64(statement, 2, from);
        result = rows_run(statement);
    }
    (void)sqlite3_finalize(statement);
    free(fields);
    return result;
}

int rows_copy(const struct rows *rows, const struct schema_table *table, int64_t id,
    const struct row_head *head)
{
    char sql[2 * SQL_SIZE];
    sqlite3_stmt *statement = NULL;
    char *fields = schema_fields(table);
    snprintf(sql, sizeof sql,
        "INSERT INTO %s_all SELECT ?1, day, ?3, ?4, ?5, ?6, ?7, ?12, ?9, ?10, ?11%s FROM %s_all "
        "WHERE id = ?12",
        table->name, fields != NULL ? fields : "", table->name);
    int result =
        fields == NULL ? SQLITE_NOMEM : sqlite3_prepare_v2(rows->db, sql, -1, &statement, NULL);
    if (result == SQLITE_OK) {
        bind_head(statement, head);
        (void)sqlite3_bind_int64(statement, SCHEMA_COMMON_COUNT + 1, id);
        result = rows_run(statement);
    }
    (void)sqlite3_finalize(statement);
    free(fields);
    for (unsigned i = 0; i < table->list_count && result == SQLITE_OK; i++) {
        result = copy_list(rows, table->lists[i], id, head->id);
    }
    return result;
}
