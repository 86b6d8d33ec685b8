#include "journal/reports/catalogue.h"

#include <zhurnal/v1/school.pb-c.h>

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* All .sql files of this folder, joined by join.sh:
 *
 *     name, NUL, text, NUL, and so on, and an empty name at the end
 *
 * The compiler does not list that file as a dependency, so the Makefile does. */
__asm__(".pushsection .rodata\n"
        ".globl reports_files\n"
        "reports_files: .incbin \"" ZHURNAL_REPORTS "\"\n"
        ".byte 0\n"
        ".popsection\n");
extern const char reports_files[];

/* The value of the line "-- key: value" or "-- key" at text; NULL: it is another line. */
static const char *value_of(const char *text, const char *key)
{
    size_t size = strlen(key);
    if (strncmp(text, "-- ", 3) != 0 || strncmp(text + 3, key, size) != 0) {
        return NULL;
    }
    text += 3 + size;
    return *text == ':' ? text + 2 : *text == '\n' ? text : NULL;
}

/* Copies the word at *at, up to a space, a comma or the end of the line, and goes on behind it. */
static void take_word(const char **at, char word[REPORT_WORD_SIZE])
{
    size_t size = strcspn(*at, ", \n");
    assert(size > 0 && size < REPORT_WORD_SIZE);
    memcpy(word, *at, size);
    word[size] = '\0';
    *at += size;
    *at += strspn(*at, ", ");
}

/* The value of an enum by its name in lower case, without the prefix. */
static int value_named(
    const ProtobufCEnumDescriptor *type, const char *prefix, const char word[REPORT_WORD_SIZE])
{
    char name[2 * REPORT_WORD_SIZE];
    snprintf(name, sizeof name, "%s%s", prefix, word);
    for (char *c = name; *c != '\0'; c++) {
        *c = (char)toupper((unsigned char)*c);
    }
    const ProtobufCEnumValue *value = protobuf_c_enum_descriptor_get_value_by_name(type, name);
    assert(value != NULL); /* Fails if a .sql file names a value that the API's enum lacks. */
    return value != NULL ? value->value : 0;
}

static void read_parameters(const char *at, struct report *report)
{
    char kind[REPORT_WORD_SIZE];
    while (*at != '\n') {
        assert(report->parameter_count < REPORT_PARAMETERS_MAX);
        struct report_parameter *parameter = &report->parameters[report->parameter_count++];
        take_word(&at, parameter->name);
        take_word(&at, kind);
        parameter->kind = (Zhurnal__V1__ParameterKind)value_named(
            &zhurnal__v1__parameter_kind__descriptor, "parameter_kind_", kind);
    }
}

static void read_roles(const char *at, struct report *report)
{
    char role[REPORT_WORD_SIZE];
    while (*at != '\n') {
        take_word(&at, role);
        report->roles |= 1U << value_named(&zhurnal__v1__role__descriptor, "role_", role);
    }
}

static void read_totals(const char *at, struct report *report)
{
    enum { DECIMAL = 10 };
    char number[REPORT_WORD_SIZE];
    while (*at != '\n') {
        assert(report->total_count < REPORT_TOTALS_MAX);
        take_word(&at, number);
        report->totals[report->total_count++] = (uint32_t)strtoul(number, NULL, DECIMAL);
    }
}

static void read_column_names(const char *at, struct report *report)
{
    while (*at != '\n') {
        assert(report->column_count < REPORT_COLUMNS_MAX);
        take_word(&at, report->columns[report->column_count++]);
    }
}

static void read_line(const char *line, struct report *report)
{
    const char *value;
    if ((value = value_of(line, "title")) != NULL) {
        snprintf(report->title, sizeof report->title, "%.*s", (int)strcspn(value, "\n"), value);
    } else if ((value = value_of(line, "parameters")) != NULL) {
        read_parameters(value, report);
    } else if ((value = value_of(line, "roles")) != NULL) {
        read_roles(value, report);
    } else if ((value = value_of(line, "totals")) != NULL) {
        read_totals(value, report);
    } else if ((value = value_of(line, "columns")) != NULL) {
        read_column_names(value, report);
    } else if (value_of(line, "former") != NULL) {
        report->has_former = true;
    } else if (value_of(line, "across") != NULL) {
        report->across = true;
    }
}

bool catalogue_next(const char **at, struct report *report)
{
    const char *name = *at != NULL ? *at : reports_files;
    if (*name == '\0') {
        return false;
    }
    *report = (struct report){.name = name, .sql = name + strlen(name) + 1};
    *at = report->sql + strlen(report->sql) + 1;
    for (const char *line = report->sql; strncmp(line, "-- ", 3) == 0;) {
        read_line(line, report);
        line += strcspn(line, "\n");
        line += *line == '\n';
    }
    return true;
}

/* Returns the query of a view of base.sql, which ends at the next CREATE, or else NULL. */
static const char *find_view(const char *name, size_t size)
{
    char head[2 * REPORT_WORD_SIZE];
    snprintf(head, sizeof head, "CREATE VIEW %.*s AS", (int)size, name);
    return strstr(catalogue_sql("base"), head);
}

/* It searches the text of the query, and that of each view which the query names. */
static bool reads_table(const char *sql, const char *table)
{
    const char *const end = strstr(sql, "\nCREATE ");
    for (const char *at = sql; *at != '\0' && at != end; at++) {
        if (strncmp(at, "FROM ", strlen("FROM ")) != 0 &&
            strncmp(at, "JOIN ", strlen("JOIN ")) != 0) {
            continue;
        }
        const char *name = strchr(at, ' ') + 1;
        const size_t size = strspn(name, "abcdefghijklmnopqrstuvwxyz_");
        if (size > 0 && strncmp(table, name, size) == 0 &&
            (table[size] == '\0' || strcmp(table + size, "_all") == 0)) {
            return true;
        }
        const char *view = find_view(name, size);
        if (view != NULL && reads_table(view, table)) {
            return true;
        }
    }
    return false;
}

const char *catalogue_reader_of(const char *table)
{
    struct report report;
    for (const char *at = NULL; catalogue_next(&at, &report);) {
        if (report.roles != 0 && reads_table(report.sql, table)) {
            return report.name;
        }
    }
    return "";
}

const char *catalogue_sql(const char *name)
{
    struct report report;
    bool found = catalogue_find(name, &report);
    assert(found);
    return found ? report.sql : "";
}

bool catalogue_find(const char *name, struct report *report)
{
    const char *at = NULL;
    while (catalogue_next(&at, report)) {
        if (strcmp(report->name, name) == 0) {
            return true;
        }
    }
    return false;
}
