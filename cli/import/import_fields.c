#include "cli/import/import_plan.h"
#include "proto/base/civil_day.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MINUTES_IN_HOUR = 60, HOURS = 24, FIRST_DATE = 19000101 };

/* Reads exactly `count` numbers of up to four digits, with this character between them. */
static bool read_numbers(const char *text, char between, unsigned count, unsigned *numbers)
{
    for (unsigned i = 0; i < count; i++) {
        size_t digits = strspn(text, "0123456789");
        if (digits == 0 || digits > 4) {
            return false;
        }
        numbers[i] = (unsigned)strtoul(text, NULL, 10);
        text += digits;
        if (*text != (i + 1 < count ? between : '\0')) {
            return false;
        }
        text += i + 1 < count ? 1 : 0;
    }
    return true;
}

const char *import_text(
    struct import_plan *plan, const struct roster_row *row, enum roster_column column)
{
    if (row->fields[column][0] == '\0') {
        roster_fault(plan->roster, row, "%s is empty", roster_column_name(column));
    }
    return row->fields[column];
}

uint32_t import_date(struct import_plan *plan, const struct roster_row *row,
    enum roster_column column, uint32_t otherwise)
{
    const char *text = row->fields[column];
    unsigned n[3];
    uint32_t date = 0;
    if (text[0] == '\0') {
        return otherwise;
    }
    if (read_numbers(text, '-', 3, n)) {
        date = n[0] * 10000 + n[1] * 100 + n[2];
    } else if (read_numbers(text, '.', 3, n)) {
        date = n[2] * 10000 + n[1] * 100 + n[0];
    }
    if (date < FIRST_DATE || !civil_day_exists(date)) { /* «01.09.26» is no year. */
        roster_fault(plan->roster, row, "%s is no date such as 2026-09-01: %s",
            roster_column_name(column), text);
        return otherwise;
    }
    return date;
}

unsigned import_number(struct import_plan *plan, const struct roster_row *row,
    enum roster_column column, unsigned high, unsigned otherwise)
{
    const char *text = row->fields[column];
    char *end;
    if (text[0] == '\0') {
        return otherwise;
    }
    unsigned long number = strtoul(text, &end, 10);
    if (text[0] < '0' || text[0] > '9' || *end != '\0' || number > high) {
        roster_fault(plan->roster, row, "%s is no number up to %u: %s", roster_column_name(column),
            high, text);
        return otherwise;
    }
    return (unsigned)number;
}

struct import_range import_range(struct import_plan *plan, const struct roster_row *row,
    enum roster_column column, unsigned high)
{
    const char *text = row->fields[column];
    unsigned n[2];
    if (text[0] == '\0') {
        return (struct import_range){0};
    }
    bool read = read_numbers(text, '-', 2, n);
    if (!read && read_numbers(text, '-', 1, n)) {
        n[1] = n[0];
        read = true;
    }
    if (!read || n[0] < 1 || n[0] > n[1] || n[1] > high) {
        roster_fault(plan->roster, row, "%s is neither 3 nor 1-5, up to %u: %s",
            roster_column_name(column), high, text);
        return (struct import_range){0};
    }
    return (struct import_range){.from = n[0], .to = n[1]};
}

unsigned import_time(
    struct import_plan *plan, const struct roster_row *row, enum roster_column column)
{
    const char *text = row->fields[column];
    unsigned n[2];
    if (!read_numbers(text, ':', 2, n) || n[0] >= HOURS || n[1] >= MINUTES_IN_HOUR) {
        roster_fault(
            plan->roster, row, "%s is no time such as 08:30: %s", roster_column_name(column), text);
        return 0;
    }
    return n[0] * MINUTES_IN_HOUR + n[1];
}

unsigned import_word(struct import_plan *plan, const struct roster_row *row,
    enum roster_column column, const char *const *words)
{
    const char *text = row->fields[column];
    char known[256] = "";
    if (text[0] == '\0') {
        return 0;
    }
    for (unsigned i = 0; words[i] != NULL; i++) {
        if (strcmp(words[i], text) == 0) {
            return i;
        }
        size_t used = strlen(known);
        (void)snprintf(known + used, sizeof known - used, "%s%s", i > 0 ? ", " : "", words[i]);
    }
    roster_fault(
        plan->roster, row, "%s is none of %s: %s", roster_column_name(column), known, text);
    return 0;
}

const struct roster_row *import_reference(struct import_plan *plan, const struct roster_row *row,
    enum roster_column column, enum roster_table table)
{
    const char *id = import_text(plan, row, column);
    const struct roster_row *found = roster_find(plan->roster, table, id);
    if (found == NULL && id[0] != '\0') {
        roster_fault(plan->roster, row, "%s names nothing in %s: %s", roster_column_name(column),
            roster_table_name(table), id);
    }
    return found;
}
