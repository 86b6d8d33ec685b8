#include "cli/import/roster.h"

#include "cli/common/say.h"
#include "proto/base/integer.h"
#include "proto/base/sha256.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

enum { ARENA_LIMIT = 256 << 20, FAULTS_SAID = 20, ROWS_AT_FIRST = 64, ID_BITS = 53 };

#define NAME(name, text) text,
static const char *const table_names[] = {ROSTER_TABLES(NAME)};
static const char *const column_names[] = {ROSTER_COLUMNS(NAME)};
#undef NAME

const char *roster_table_name(enum roster_table table)
{
    return table_names[table];
}

const char *roster_column_name(enum roster_column column)
{
    return column_names[column];
}

enum roster_column roster_column_find(const char *name, size_t size)
{
    for (unsigned i = 0; i < ROSTER_COLUMN_COUNT; i++) {
        if (strlen(column_names[i]) == size && strncasecmp(column_names[i], name, size) == 0) {
            return (enum roster_column)i;
        }
    }
    return ROSTER_COLUMN_COUNT;
}

void roster_fault(struct roster *roster, const struct roster_row *row, const char *format, ...)
{
    char text[512];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    if (roster->faults < FAULTS_SAID) {
        say("%s:%u: %s", row->file, row->line, text);
    }
    roster->faults++;
}

void roster_leave_out(struct roster *roster, enum roster_table table, const char *column)
{
    char name[128];
    size_t used = strlen(roster->left_out);
    (void)snprintf(name, sizeof name, "%s.%s", roster_table_name(table), column);
    if (column[0] != '\0' && strstr(roster->left_out, name) == NULL) {
        (void)snprintf(roster->left_out + used, sizeof roster->left_out - used, "%s%s",
            used > 0 ? ", " : "", name);
    }
}

/* ---- loading ---- */

int roster_load(struct roster *roster, const char *path, struct error *err)
{
    struct stat st;
    *roster = (struct roster){0};
    arena_init(&roster->arena, ARENA_LIMIT);
    if (stat(path, &st) != 0) {
        return error_set(
            err, STATUS_NOT_FOUND, "%s cannot be read: %s", path, strerrordesc_np(errno));
    }
    int status = S_ISDIR(st.st_mode) ? roster_load_csv(roster, path, err)
                                     : roster_load_json(roster, path, err);
    if (status == STATUS_OK && roster->left_out[0] != '\0') {
        say("%s: not read: %s", path, roster->left_out);
    }
    return status;
}

void roster_deinit(struct roster *roster)
{
    for (unsigned i = 0; i < ROSTER_TABLE_COUNT; i++) {
        free(roster->tables[i].at);
        free(roster->tables[i].by_id);
    }
    arena_reset(&roster->arena);
}

struct roster_row *roster_add(struct roster *roster, enum roster_table table)
{
    struct roster_rows *rows = &roster->tables[table];
    if (rows->count == rows->capacity) {
        size_t capacity = rows->capacity == 0 ? ROWS_AT_FIRST : 2 * rows->capacity;
        struct roster_row *grown = reallocarray(rows->at, capacity, sizeof *grown);
        if (grown == NULL) {
            return NULL;
        }
        rows->at = grown;
        rows->capacity = capacity;
    }
    struct roster_row *row = &rows->at[rows->count++];
    *row = (struct roster_row){0};
    for (unsigned i = 0; i < ROSTER_COLUMN_COUNT; i++) {
        row->fields[i] = "";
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

static int compare(const void *a, const void *b)
{
    const struct roster_row *const *left = a;
    const struct roster_row *const *right = b;
    return strcmp((*left)->fields[COLUMN_SOURCED_ID], (*right)->fields[COLUMN_SOURCED_ID]);
}

static void say_doubles(struct roster *roster, const struct roster_rows *rows)
{
    for (size_t i = 1; i < rows->count; i++) {
        const struct roster_row *row = rows->by_id[i];
        const char *id = row->fields[COLUMN_SOURCED_ID];
        if (id[0] != '\0' && compare(&rows->by_id[i - 1], &rows->by_id[i]) == 0) {
            roster_fault(roster, row, "the sourcedId %s is taken: see line %u", id,
                rows->by_id[i - 1]->line);
        }
    }
}

bool roster_index(struct roster *roster, uint64_t school)
{
    for (unsigned table = 0; table < ROSTER_TABLE_COUNT; table++) {
        struct roster_rows *rows = &roster->tables[table];
        rows->by_id = calloc(rows->count + 1, sizeof(struct roster_row *));
        if (rows->by_id == NULL) {
            return false;
        }
        for (size_t i = 0; i < rows->count; i++) {
            struct roster_row *row = &rows->at[i];
            row->id = roster_id(school, (enum roster_table)table, row->fields[COLUMN_SOURCED_ID]);
            rows->by_id[i] = row;
        }
        qsort(rows->by_id, rows->count, sizeof(struct roster_row *), compare);
        say_doubles(roster, rows);
    }
    return true;
}

const struct roster_row *roster_find(
    const struct roster *roster, enum roster_table table, const char *sourced_id)
{
    const struct roster_rows *rows = &roster->tables[table];
    struct roster_row wanted = {.fields = {[COLUMN_SOURCED_ID] = sourced_id}};
    struct roster_row *key = &wanted;
    if (sourced_id[0] == '\0') {
        return NULL;
    }
    struct roster_row *const *found =
        bsearch(&key, rows->by_id, rows->count, sizeof(struct roster_row *), compare);
    return found != NULL ? *found : NULL;
}
