#include "documents/import/model/roster.h"

#include "base/integer.h"
#include "base/sha256.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { ID_BITS = 53 };

#define NAME(name, text) text,
static const char *const table_names[] = {ROSTER_TABLES(NAME)};
#undef NAME

#define OF(table)  (1U << ROSTER_##table)
#define ALL_TABLES (~0U)
static const struct {
    struct table_field field;
    unsigned tables;
} columns[] = {
#define ROSTER_COLUMN(name, key, label, names, tables) {{key, label, names, false}, tables},
#include "documents/import/model/roster_columns.def"
#undef ROSTER_COLUMN
};

const char *roster_table_name(enum roster_table table)
{
    return table_names[table];
}

enum roster_table roster_table_find(const char *name)
{
    unsigned table = 0;
    while (table < ROSTER_TABLE_COUNT && strcasecmp(table_names[table], name) != 0) {
        table++;
    }
    return (enum roster_table)table;
}

const struct table_field *roster_field(enum roster_column column)
{
    return &columns[column].field;
}

bool roster_has_column(enum roster_table table, enum roster_column column)
{
    return (columns[column].tables >> table & 1) != 0;
}

struct roster_row *roster_add(struct lists *l, enum roster_table table, struct place place)
{
    struct roster_rows *rows = &l->roster->tables[table];
    struct roster_row *row = job_array(l, 1, sizeof *row);
    *(rows->last != NULL ? &rows->last->next : &rows->first) = row;
    rows->last = row;
    rows->count++;
    row->place = place;
    row->dates = &rows->dates;
    for (unsigned i = 0; i < ROSTER_COLUMN_COUNT; i++) {
        row->fields[i] = "";
    }
    return row;
}

struct roster_row *roster_skip_left_out(struct roster_row *row)
{
    while (row != NULL && row->is_left_out) {
        row = row->next;
    }
    return row;
}

/* ---- ids ---- */

uint64_t roster_id(uint64_t school, enum roster_table table, const char *sourced_id)
{
    char *end;
    errno = 0;
    unsigned long long number = strtoull(sourced_id, &end, 10);
    if (sourced_id[0] >= '1' && sourced_id[0] <= '9' && *end == '\0' && errno == 0 &&
        number >> ID_BITS == 0) {
        return number;
    }
    uint8_t head[9];
    uint8_t digest[SHA256_SIZE];
    struct sha256 sha;
    put_u64_be(head, school);
    head[8] = (uint8_t)table;
    sha256_init(&sha);
    sha256_update(&sha, head, sizeof head);
    sha256_update(&sha, sourced_id, strlen(sourced_id));
    sha256_final(&sha, digest);
    return get_u64_be(digest) >> (64 - ID_BITS) | 1;
}

static void index_row(struct lists *l, enum roster_table table, struct roster_row *row)
{
    static const enum roster_column dates[] = {
        COLUMN_START_DATE, COLUMN_BEGIN_DATE, COLUMN_END_DATE, COLUMN_BIRTH_DATE};
    const char *id = row->fields[COLUMN_SOURCED_ID];
    for (size_t i = 0; i < sizeof dates / sizeof *dates; i++) {
        value_dates_learn(&l->roster->tables[table].dates, row->fields[dates[i]]);
    }
    /* Nothing refers to the rows of these tables, and some systems give them all one id. */
    if (id[0] == '\0' || table == ROSTER_ENROLLMENTS || table == ROSTER_ROLES) {
        return;
    }
    const struct roster_row *other =
        lookup_claim(l, &l->roster->by_id, LOOKUP_KEY(table, lookup_text(id), 0), row);
    if (other != NULL) {
        job_fault(l, row->place,
            SAY(l, "the sourcedId %s is taken: see line %u", "Код «%s» уже занят: см. строку %u"),
            id, (unsigned)other->place.row);
        row->is_left_out = true;
    }
}

void roster_index(struct lists *l)
{
    for (unsigned table = 0; table < ROSTER_TABLE_COUNT; table++) {
        l->roster->tables[table].dates.near = l->today;
        ROSTER_EACH (row, l, table) {
            row->id = roster_id(
                l->roster->school, (enum roster_table)table, row->fields[COLUMN_SOURCED_ID]);
            index_row(l, (enum roster_table)table, row);
        }
    }
}

struct roster_row *roster_find(const struct lists *l, enum roster_table table, const char *id)
{
    return id[0] != '\0' ? lookup_first(&l->roster->by_id, LOOKUP_KEY(table, lookup_text(id), 0))
                         : NULL;
}
