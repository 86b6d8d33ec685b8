/* A directory of CSV files (RFC 4180), one for each table: users.csv, classes.csv … The first line
 * names the columns. People edit them in spreadsheets, which write semicolons or tabs in place of
 * commas, add rows of empty cells, and keep spaces that nobody sees. */
#include "cli/import/roster.h"
#include "cli/import/text_encoding.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Exports of other programs have more columns than a school needs. */
enum { FILE_MAX = 64 << 20, COLUMNS_MAX = 200 };

struct csv {
    struct roster *roster;
    enum roster_table table;
    const char *file;
    char *at; /* The next character. */
    unsigned line;
    char separator;
    enum roster_column columns[COLUMNS_MAX];
    size_t column_count;
};

/* The size of the space that text begins with: also the no-break space, which is C2 A0. */
static size_t space_at(const char *text)
{
    return *text == ' ' || *text == '\t' ? 1 : strncmp(text, "\xC2\xA0", 2) == 0 ? 2 : 0;
}

/* Without the spaces around it, in place. */
static char *trim(char *text)
{
    for (size_t size = space_at(text); size > 0; size = space_at(text)) {
        text += size;
    }
    char *end = text;
    for (char *at = text; *at != '\0';) {
        size_t size = space_at(at);
        at += size > 0 ? size : 1;
        end = size > 0 ? end : at;
    }
    *end = '\0';
    return text;
}

/* Ends the field with a zero in place, without its quotes. *last: it was the last of its line. */
static char *next_field(struct csv *csv, bool *last)
{
    char *begin = csv->at;
    char *to = begin;
    bool quoted = *csv->at == '"';
    csv->at += quoted ? 1 : 0;
    for (;; csv->at++) {
        char c = *csv->at;
        if (quoted && c == '"' && csv->at[1] == '"') {
            csv->at++;
        } else if (quoted && c == '"') {
            quoted = false;
            continue;
        } else if (c == '\0' || (!quoted && (c == csv->separator || c == '\n'))) {
            break;
        }
        csv->line += c == '\n' ? 1 : 0;
        *to++ = c;
    }
    char end = *csv->at;
    csv->at += end != '\0' ? 1 : 0;
    csv->line += end == '\n' ? 1 : 0;
    *last = end != csv->separator;
    *to = '\0';
    return trim(begin);
}

/* Excel takes the separator from a first line such as "sep=;". Otherwise it is what the names of
 * the columns have between them. */
static void find_separator(struct csv *csv)
{
    static const char separators[] = ";\t,";
    if (strncmp(csv->at, "sep=", 4) == 0 && csv->at[4] != '\0' && csv->at[5] == '\n') {
        csv->separator = csv->at[4];
        csv->at += 6;
        csv->line++;
        return;
    }
    const char *end = csv->at + strcspn(csv->at, "\n");
    const char *found = separators;
    while (*found != ',' && memchr(csv->at, *found, (size_t)(end - csv->at)) == NULL) {
        found++;
    }
    csv->separator = *found;
}

static void read_head(struct csv *csv)
{
    const struct roster_row row = {.file = csv->file, .line = csv->line};
    bool seen[ROSTER_COLUMN_COUNT + 1] = {false};
    size_t known = 0;
    for (bool last = false; !last;) {
        const char *name = next_field(csv, &last);
        enum roster_column column = roster_column_find(name, strlen(name));
        if (csv->column_count == COLUMNS_MAX) {
            roster_fault(csv->roster, &row, "too many columns");
            return;
        }
        if (column == ROSTER_COLUMN_COUNT) {
            roster_leave_out(csv->roster, csv->table, name);
        } else if (seen[column]) {
            roster_fault(csv->roster, &row, "two columns have the name %s", name);
        }
        seen[column] = true;
        known += column != ROSTER_COLUMN_COUNT;
        csv->columns[csv->column_count++] = column;
    }
    if (known == 0) {
        roster_fault(csv->roster, &row, "the first line must name the columns, such as sourcedId");
    }
}

/* Returns how many fields the line has. *is_empty: all of them are. */
static size_t read_line(struct csv *csv, struct roster_row *row, bool *is_empty)
{
    size_t count = 0;
    *is_empty = true;
    for (bool last = false; !last; count++) {
        const char *field = next_field(csv, &last);
        *is_empty = *is_empty && field[0] == '\0';
        if (count < csv->column_count && csv->columns[count] < ROSTER_COLUMN_COUNT) {
            row->fields[csv->columns[count]] = field;
        }
    }
    return count;
}

static int read_rows(struct csv *csv)
{
    while (*csv->at != '\0') {
        bool is_empty;
        struct roster_row *row = roster_add(csv->roster, csv->table);
        if (row == NULL) {
            return STATUS_NO_MEMORY;
        }
        row->file = csv->file;
        row->line = csv->line;
        size_t count = read_line(csv, row, &is_empty);
        if (is_empty) {
            csv->roster->tables[csv->table].count--;
        } else if (count > csv->column_count) { /* Excel leaves out the last ones that are empty. */
            roster_fault(csv->roster, row, "the line has %zu fields, and the first line %zu", count,
                csv->column_count);
        }
    }
    return STATUS_OK;
}

/* In the roster's arena. NULL: there is no such file, or err is set. */
static char *read_file(struct roster *roster, const char *path, struct error *err)
{
    FILE *file = fopen(path, "rbe");
    if (file == NULL) {
        if (errno != ENOENT) {
            (void)error_set(err, STATUS_IO, "%s cannot be read: %s", path, strerrordesc_np(errno));
        }
        return NULL;
    }
    char *content = NULL;
    size_t size = 0;
    if (fseek(file, 0, SEEK_END) == 0 && ftell(file) >= 0 && ftell(file) <= FILE_MAX) {
        size = (size_t)ftell(file);
        rewind(file);
        content = arena_alloc(&roster->arena, size + 1);
    }
    if (content == NULL || fread(content, 1, size, file) != size) {
        (void)error_set(err, STATUS_IO, "%s cannot be read, or is too large", path);
        content = NULL;
    } else {
        content = text_encoding_read(&roster->arena, bytes_of(content, size));
        if (content == NULL) {
            (void)error_set(err, STATUS_MALFORMED, "%s %s", path,
                roster->arena.status != STATUS_OK
                    ? "is too large"
                    : "is no text in UTF-8 or Windows-1251: save it as «CSV UTF-8»");
        }
    }
    (void)fclose(file);
    return content;
}

static int load_table(
    struct roster *roster, const char *directory, enum roster_table table, struct error *err)
{
    char path[4096];
    (void)snprintf(path, sizeof path, "%s/%s.csv", directory, roster_table_name(table));
    char *content = read_file(roster, path, err);
    if (content == NULL) {
        return err->text[0] != '\0' ? STATUS_IO : STATUS_OK;
    }
    struct csv csv = {.roster = roster, .table = table, .at = content, .line = 1};
    csv.file = arena_copy(&roster->arena, path, strlen(path));
    if (csv.file == NULL) {
        return STATUS_NO_MEMORY;
    }
    find_separator(&csv);
    read_head(&csv);
    return read_rows(&csv);
}

int roster_load_csv(struct roster *roster, const char *directory, struct error *err)
{
    *err = (struct error){0};
    size_t rows = 0;
    for (unsigned table = 0; table < ROSTER_TABLE_COUNT; table++) {
        int status = load_table(roster, directory, (enum roster_table)table, err);
        if (status != STATUS_OK) {
            return err->text[0] != '\0' ? status
                                        : error_set(err, status, "%s", status_text(status));
        }
        rows += roster->tables[table].count;
    }
    return rows > 0 ? STATUS_OK
                    : error_set(err, STATUS_NOT_FOUND,
                          "%s has no orgs.csv, users.csv, classes.csv …", directory);
}
