/* Merged persons in the tables of reports. Every column of a person gets the id that was kept, so
 * no query needs to know about merges. The table `renamed` remembers what the events named. */
#include "journal/entry/form.h"
#include "journal/reports/fill_private.h"
#include "proto/short_names.h"

/* A column with ids of persons. */
struct column {
    const struct schema_table *kind;
    const char *table;
    const char *name;
    const char *item; /* What distinguishes the rows of one event. */
};

typedef void (*column_cb)(struct fill *fill, const struct column *column);

static void each_of_table(struct fill *fill, const struct schema_table *kind,
    const struct schema_table *table, column_cb each)
{
    char name[SCHEMA_NAME_SIZE + sizeof "_all"];
    struct column column = {.kind = kind, .table = name, .item = table == kind ? "0" : "n"};
    const ProtobufCFieldDescriptor *fields =
        table->type != NULL ? table->type->fields : table->list;
    unsigned count = table->type != NULL ? table->type->n_fields : 1;
    (void)sqlite3_snprintf(sizeof name, name, "%s%s", table->name, table == kind ? "_all" : "");
    for (unsigned i = 0; i < count; i++) {
        bool is_column = table->type == NULL || fields[i].label != PROTOBUF_C_LABEL_REPEATED;
        if (is_column && fields[i].type == PROTOBUF_C_TYPE_FIXED64 &&
            form_names_a_person(&fields[i])) {
            column.name = fields[i].name;
            each(fill, &column);
        }
    }
}

/* Calls each() for the columns of person ids, except in events that define who an id is. */
static void each_column(struct fill *fill, column_cb each)
{
    for (unsigned i = 0; i < fill->schema.kind_count && fill->status == STATUS_OK; i++) {
        const struct schema_table *kind = fill->schema.kinds[i];
        if (!fill_touches(fill, kind) || kind->kind == KIND(PERSONS_MERGED) ||
            kind->kind == KIND(PERSON_REGISTERED) || kind->kind == KIND(PERSON_UPDATED) ||
            kind->kind == KIND(CREDENTIAL_SET)) {
            continue;
        }
        each_of_table(fill, kind, kind, each);
        for (unsigned k = 0; k < kind->list_count; k++) {
            each_of_table(fill, kind, kind->lists[k], each);
        }
    }
}

static void restore(struct fill *fill, const struct column *c)
{
    fill_run_and_free(fill,
        sqlite3_mprintf("UPDATE %s AS t SET %s = r.was FROM renamed r WHERE r.place = '%s.%s' "
                        "AND t.id = r.event AND %s = r.item;"
                        "DELETE FROM renamed WHERE place = '%s.%s'",
            c->table, c->name, c->table, c->name, c->item, c->table, c->name));
}

void fill_unmerge(struct fill *fill)
{
    if (fill_ask_once(fill, "SELECT EXISTS (SELECT 1 FROM renamed)") != 0) {
        each_column(fill, restore);
    }
}

/* Gives corrections the person id of the event that they correct, as evolve.c does. `merged_at`
 * says which ids were one person when a correction was recorded. Returns whether a row changed. */
static bool follow_corrections(struct fill *fill, const struct column *c)
{
    fill_run_and_free(fill,
        sqlite3_mprintf("UPDATE %s AS t SET %s = f.dropped FROM ("
                        "SELECT k.id AS event, m.dropped, m.person FROM merged_at m "
                        "CROSS JOIN %s o ON o.%s = m.dropped CROSS JOIN %s_all e ON e.id = o.id "
                        "CROSS JOIN %s_all k ON k.id = e.gone "
                        "WHERE k.id > m.since AND k.id < m.until) f "
                        "WHERE t.id = f.event AND t.%s = f.person AND NOT EXISTS ("
                        "SELECT 1 FROM %s u WHERE u.id = t.id AND u.%s = f.dropped)",
            c->table, c->name, c->table, c->name, c->kind->name, c->kind->name, c->name, c->table,
            c->name));
    return fill->status == STATUS_OK && sqlite3_changes(fill->db) > 0;
}

static void rename_column(struct fill *fill, const struct column *c)
{
    while (follow_corrections(fill, c)) { /* Each pass follows one more correction. */
    }
    fill_run_and_free(fill,
        sqlite3_mprintf("INSERT INTO renamed SELECT '%s.%s', t.id, %s, m.dropped "
                        "FROM merged m CROSS JOIN %s t ON t.%s = m.dropped;"
                        "UPDATE %s AS t SET %s = m.person FROM merged m WHERE t.%s = m.dropped",
            c->table, c->name, c->item, c->table, c->name, c->table, c->name, c->name));
}

void fill_merges(struct fill *fill)
{
    if (fill_ask_once(fill, "SELECT EXISTS (SELECT 1 FROM persons_merged_all)") != 0) {
        fill_unmerge(fill);
        each_column(fill, rename_column);
    }
}
