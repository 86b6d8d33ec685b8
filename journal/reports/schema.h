/* The tables of one school's journal in SQLite, made from the protobuf descriptors. A new kind of
 * event, or a new field, needs no code here.
 *
 *     <kind>_all      a row for each event: the common columns, then its fields
 *     <kind>          the rows in force
 *     <kind>_<field>  the items of a repeated field: id of the event, number n from 1, its fields
 *     event           the common columns of all kinds
 *     result_event    the same of the kinds that can change a signed result, and what they concern
 *     entry           a row for each entry of the log that names the school
 *
 * Nested messages become columns, a reference to an event becomes that row's id, and an enum value
 * becomes its name without the prefix. A member of a oneof that is not set is NULL.
 *
 * Threads: one at a time. */
#ifndef JOURNAL_REPORTS_SCHEMA_H
#define JOURNAL_REPORTS_SCHEMA_H

#include "base/arena.h"
#include "base/status.h"

#include <sqlite3.h>
#include <stdbool.h>
#include <stdint.h>

enum {
    SCHEMA_NAME_SIZE = 64,
    SCHEMA_LISTS_MAX = 8,
    /* A row's id is index << SCHEMA_EVENT_BITS | number of the event. */
    SCHEMA_EVENT_BITS = 10,
};

/* The common columns, in their order. No field of an event has one of these names. */
#define SCHEMA_COMMON                                                       \
    "id, day, recorded, actor, acted_as, timeliness, due, replaces, gone, " \
    "correction_reason, correction_reason_part"
enum { SCHEMA_COMMON_COUNT = 11 };

struct schema_table {
    char name[SCHEMA_NAME_SIZE]; /* The name without the suffix _all. */
    uint32_t kind; /* The event's field number in zhurnal.v1.Event. 0: a repeated field's table. */
    const ProtobufCMessageDescriptor *type; /* NULL: a list of scalars. */
    const ProtobufCFieldDescriptor *list;   /* Its repeated field. NULL: an event's table. */
    struct schema_table *lists[SCHEMA_LISTS_MAX];
    unsigned list_count;
    unsigned columns; /* The number of columns, without the common ones. */
    /* These statements are prepared when they are first needed. */
    sqlite3_stmt *insert, *retire, *retire_clashing;
};

struct schema {
    struct schema_table **kinds; /* In the order of the fields in Event. */
    unsigned kind_count;
    struct arena arena;
};

/* Builds the descriptions of all tables. Returns STATUS_OK or STATUS_NO_MEMORY. */
int schema_init(struct schema *schema);
void schema_deinit(struct schema *schema);

/* The SQL that creates all tables, indexes and views. The caller frees it. NULL: no memory. */
char *schema_sql(const struct schema *schema);

/* Returns the names of the columns after the common ones, such as ", lesson, page". The caller
 * frees the result. NULL: no memory. */
char *schema_fields(const struct schema_table *table);

/* NULL: this version does not know the kind. */
struct schema_table *schema_find(const struct schema *schema, uint32_t kind);
struct schema_table *schema_find_name(const struct schema *schema, const char *name);

/* Whether the message of this kind has such a field itself. */
bool schema_has(const struct schema_table *table, const char *field);

/* Returns an enum value's name without the prefix: ATTENDANCE_CODE_LATE is "LATE". Returns NULL if
 * only a newer version knows the value. */
const char *schema_enum_name(const ProtobufCEnumDescriptor *type, int value);

/* True for a message that becomes one column, the id of a row. */
bool schema_is_reference(const ProtobufCFieldDescriptor *field);

#endif
