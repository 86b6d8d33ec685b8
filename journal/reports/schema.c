#include "journal/reports/schema.h"

#include "journal/rules/event_table.h"
#include <zhurnal/v1/entry.pb-c.h>

#include <assert.h>
#include <stdio.h>
#include <string.h>

enum { ARENA_LIMIT = 1 << 20, FIRST_KIND = 100 };

/* ---- from descriptors to tables ---- */

bool schema_is_reference(const ProtobufCFieldDescriptor *field)
{
    return field->type == PROTOBUF_C_TYPE_MESSAGE &&
        field->descriptor == &zhurnal__v1__event_ref__descriptor;
}

static bool is_nested(const ProtobufCFieldDescriptor *field)
{
    return field->type == PROTOBUF_C_TYPE_MESSAGE && !schema_is_reference(field);
}

static struct schema_table *add_table(struct schema *schema, const char *name)
{
    struct schema_table *table = arena_alloc(&schema->arena, sizeof *table);
    if (table != NULL) {
        snprintf(table->name, sizeof table->name, "%s", name);
    }
    return table;
}

/* A list in a list would need a key of its own; no event has one. */
static bool add_list(
    struct schema *schema, struct schema_table *table, const ProtobufCFieldDescriptor *field)
{
    char name[2 * SCHEMA_NAME_SIZE];
    snprintf(name, sizeof name, "%s_%s", table->name, field->name);
    struct schema_table *list = add_table(schema, name);
    assert(table->list == NULL && table->list_count < SCHEMA_LISTS_MAX);
    if (list == NULL) {
        return false;
    }
    list->type = is_nested(field) ? field->descriptor : NULL;
    list->list = field;
    table->lists[table->list_count++] = list;
    return true;
}

static bool add_fields(
    struct schema *schema, struct schema_table *table, const ProtobufCMessageDescriptor *type)
{
    bool ok = true;
    for (unsigned i = 0; i < type->n_fields && ok; i++) {
        const ProtobufCFieldDescriptor *field = &type->fields[i];
        if (field->label == PROTOBUF_C_LABEL_REPEATED) {
            ok = add_list(schema, table, field);
        } else if (is_nested(field)) {
            ok = add_fields(schema, table, field->descriptor);
        } else {
            table->columns++;
        }
    }
    return ok;
}

static bool add_kind(struct schema *schema, const ProtobufCFieldDescriptor *field)
{
    struct schema_table *table = add_table(schema, field->name);
    if (table == NULL) {
        return false;
    }
    table->kind = field->id;
    table->type = field->descriptor;
    schema->kinds[schema->kind_count++] = table;
    bool ok = add_fields(schema, table, table->type);
    for (unsigned i = 0; i < table->list_count && ok; i++) {
        struct schema_table *list = table->lists[i];
        list->columns = list->type == NULL ? 1 : 0;
        ok = list->type == NULL || add_fields(schema, list, list->type);
    }
    return ok;
}

int schema_init(struct schema *schema)
{
    const ProtobufCMessageDescriptor *event = &zhurnal__v1__event__descriptor;
    *schema = (struct schema){0};
    arena_init(&schema->arena, ARENA_LIMIT);
    schema->kinds = arena_alloc(&schema->arena, event->n_fields * sizeof(void *));
    bool ok = schema->kinds != NULL;
    for (unsigned i = 0; i < event->n_fields && ok; i++) {
        ok = event->fields[i].id < FIRST_KIND || add_kind(schema, &event->fields[i]);
    }
    return ok ? STATUS_OK : STATUS_NO_MEMORY;
}

static void finalize(struct schema_table *table)
{
    (void)sqlite3_finalize(table->insert);
    (void)sqlite3_finalize(table->retire);
    (void)sqlite3_finalize(table->retire_clashing);
    for (unsigned i = 0; i < table->list_count; i++) {
        finalize(table->lists[i]);
    }
}

void schema_deinit(struct schema *schema)
{
    for (unsigned i = 0; i < schema->kind_count; i++) {
        finalize(schema->kinds[i]);
    }
    schema->kind_count = 0;
    arena_reset(&schema->arena);
}

/* ---- questions ---- */

struct schema_table *schema_find(const struct schema *schema, uint32_t kind)
{
    for (unsigned i = 0; i < schema->kind_count; i++) {
        if (schema->kinds[i]->kind == kind) {
            return schema->kinds[i];
        }
    }
    return NULL;
}

struct schema_table *schema_find_name(const struct schema *schema, const char *name)
{
    for (unsigned i = 0; i < schema->kind_count; i++) {
        if (strcmp(schema->kinds[i]->name, name) == 0) {
            return schema->kinds[i];
        }
    }
    return NULL;
}

bool schema_has(const struct schema_table *table, const char *field)
{
    return protobuf_c_message_descriptor_get_field_by_name(table->type, field) != NULL;
}

const char *schema_enum_name(const ProtobufCEnumDescriptor *type, int value)
{
    static const char zero[] = "UNSPECIFIED"; /* The API's linter enforces this name. */
    const ProtobufCEnumValue *first = protobuf_c_enum_descriptor_get_value(type, 0);
    const ProtobufCEnumValue *named = protobuf_c_enum_descriptor_get_value(type, value);
    assert(first != NULL && strlen(first->name) >= sizeof zero - 1);
    return named != NULL ? named->name + strlen(first->name) - (sizeof zero - 1) : NULL;
}

/* ---- SQL ---- */

static const char *type_of(const ProtobufCFieldDescriptor *field)
{
    return field->type == PROTOBUF_C_TYPE_STRING || field->type == PROTOBUF_C_TYPE_ENUM ? "TEXT"
        : field->type == PROTOBUF_C_TYPE_BYTES                                          ? "BLOB"
                                                                                        : "INTEGER";
}

/* With with_types, each name is followed by its type, as in CREATE TABLE. */
static void write_columns(const ProtobufCMessageDescriptor *type, bool with_types, FILE *sql)
{
    for (unsigned i = 0; i < type->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &type->fields[i];
        if (field->label == PROTOBUF_C_LABEL_REPEATED) {
            continue;
        }
        if (is_nested(field)) {
            write_columns(field->descriptor, with_types, sql);
        } else {
            (void)fprintf(sql, ", \"%s\" %s", field->name, with_types ? type_of(field) : "");
        }
    }
}

char *schema_fields(const struct schema_table *table)
{
    char *text = NULL;
    size_t size;
    FILE *sql = open_memstream(&text, &size);
    if (sql == NULL) {
        return NULL;
    }
    if (table->type != NULL) {
        write_columns(table->type, false, sql);
    } else {
        (void)fprintf(sql, ", \"%s\"", table->list->name);
    }
    return fclose(sql) == 0 ? text : NULL;
}

/* Tables are joined by ids, so each id gets an index. Every fixed64 of the contract is an id. */
static void write_indexes(const struct schema_table *table, const char *suffix, FILE *sql)
{
    for (unsigned i = 0; table->type != NULL && i < table->type->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &table->type->fields[i];
        if (field->type == PROTOBUF_C_TYPE_FIXED64 && field->label != PROTOBUF_C_LABEL_REPEATED) {
            (void)fprintf(sql, "CREATE INDEX %s_by_%s ON %s%s (\"%s\");\n", table->name,
                field->name, table->name, suffix, field->name);
        }
    }
}

static void write_list(const struct schema_table *list, FILE *sql)
{
    (void)fprintf(sql, "CREATE TABLE %s (id INTEGER, n INTEGER", list->name);
    if (list->type != NULL) {
        write_columns(list->type, true, sql);
    } else {
        (void)fprintf(sql, ", \"%s\" %s", list->list->name, type_of(list->list));
    }
    (void)fputs(", PRIMARY KEY (id, n)) WITHOUT ROWID;\n", sql);
    write_indexes(list, "", sql);
}

/* Returns NULL if the kind cannot change a signed result, or only changes another event. */
static const struct event_row *result_row(const struct schema_table *table)
{
    const struct event_row *row = event_table_find(table->kind);
    return row != NULL && row->after_signing > SIGNED_HARMLESS &&
            (row->flags & EVENT_LEAVES_NO_FACT) == 0
        ? row
        : NULL;
}

static void write_kind(const struct schema_table *table, FILE *sql)
{
    (void)fprintf(sql,
        "CREATE TABLE %s_all (id INTEGER PRIMARY KEY, day INTEGER, recorded INTEGER, "
        "actor INTEGER, acted_as TEXT, timeliness TEXT, due INTEGER, replaces INTEGER, "
        "gone INTEGER, correction_reason TEXT, correction_reason_part INTEGER",
        table->name);
    write_columns(table->type, true, sql);
    (void)fprintf(sql, ");\nCREATE VIEW %s AS SELECT * FROM %s_all WHERE gone IS NULL;\n",
        table->name, table->name);
    write_indexes(table, "_all", sql);
    if (result_row(table) != NULL) {
        (void)fprintf(sql, "CREATE INDEX %s_gone ON %s_all (gone) WHERE gone IS NOT NULL;\n",
            table->name, table->name);
    }
    for (unsigned i = 0; i < table->list_count; i++) {
        write_list(table->lists[i], sql);
    }
}

static void write_event_view(const struct schema *schema, FILE *sql)
{
    for (unsigned i = 0; i < schema->kind_count; i++) {
        const char *name = schema->kinds[i]->name;
        (void)fprintf(sql, "%s SELECT '%s' AS kind, " SCHEMA_COMMON " FROM %s_all\n",
            i == 0 ? "CREATE VIEW event AS" : "UNION ALL", name, name);
    }
    (void)fputs(";\n", sql);
}

/* A column of result_event is the first of these fields that the event has. */
static const char *const result_columns[][3] = {{"page"}, {"lesson"}, {"work"}, {"pupil"},
    {"person"}, {"subject"}, {"period"}, {"year"}, {"class_id", "from_class"}, {"group"},
    {"from_day", "first_day"}, {"to_day", "last_day"}};

static void write_result_columns(const struct schema_table *table, FILE *sql)
{
    for (size_t i = 0; i < sizeof result_columns / sizeof *result_columns; i++) {
        const char *const *field = result_columns[i];
        while (*field != NULL && !schema_has(table, *field)) {
            field++;
        }
        /* SQLite uses the indexes of the tables only if a column has one type in all of them. */
        (void)fprintf(sql, *field != NULL ? ", \"%s\"" : ", CAST(%s AS INTEGER)",
            *field != NULL ? *field : "NULL");
        (void)fprintf(sql, " AS \"%s\"", result_columns[i][0]);
    }
}

static void write_result_view(const struct schema *schema, FILE *sql)
{
    static const char *const words[] = {
        [SIGNED_REFUSED] = "REFUSED", [SIGNED_SHOWN] = "SHOWN", [SIGNED_REGISTERED] = "REGISTERED"};
    const char *start = "CREATE VIEW result_event AS";
    for (unsigned i = 0; i < schema->kind_count; i++) {
        const struct schema_table *table = schema->kinds[i];
        const struct event_row *row = result_row(table);
        if (row != NULL) {
            (void)fprintf(sql,
                "%s SELECT '%s' AS kind, '%s' AS after_signing, '%s' AS russian, " SCHEMA_COMMON,
                start, table->name, words[row->after_signing], row->russian);
            write_result_columns(table, sql);
            (void)fprintf(sql, " FROM %s_all\n", table->name);
            start = "UNION ALL";
        }
    }
    (void)fputs(";\n", sql);
}

char *schema_sql(const struct schema *schema)
{
    static const char entry[] =
        "CREATE TABLE entry (entry INTEGER PRIMARY KEY, entry_id BLOB, recorded INTEGER, "
        "recorded_at_ms INTEGER, actor INTEGER, acted_as TEXT, on_behalf_of INTEGER, "
        "principal TEXT, outcome TEXT, rule TEXT, level INTEGER, "
        /* The later ClockReset that showed this entry's time to be ahead, if there is one. */
        "clock_reset INTEGER);\n"
        "CREATE INDEX entry_by_id ON entry (entry_id) WHERE outcome = 'ACCEPTED';\n"
        /* upto: the last index of the log that was read, whether or not it was the school's.
         * derived: the last one that the tables of derived.sql know. origin: see refresh.h. */
        "CREATE TABLE filled (school INTEGER, upto INTEGER, derived INTEGER, origin BLOB);\n";
    char *text = NULL;
    size_t size;
    FILE *sql = open_memstream(&text, &size);
    if (sql == NULL) {
        return NULL;
    }
    (void)fputs(entry, sql);
    for (unsigned i = 0; i < schema->kind_count; i++) {
        write_kind(schema->kinds[i], sql);
    }
    write_event_view(schema, sql);
    write_result_view(schema, sql);
    return fclose(sql) == 0 ? text : NULL;
}
