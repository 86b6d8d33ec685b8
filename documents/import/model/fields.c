/* Parses the fields of a roster's rows, with the functions of documents/tables/values.h. */
#include "documents/import/model/holdings.h"
#include "documents/import/model/roster.h"

#include <string.h>

static const char *name_of(const struct lists *l, enum roster_column column)
{
    return l->options.is_russian ? roster_field(column)->label : roster_field(column)->key;
}

static const char *shown(struct lists *l, const struct roster_row *row, enum roster_column column)
{
    return notes_excerpt(&l->notes, row->fields[column]);
}

const char *field_text(struct lists *l, const struct roster_row *row, enum roster_column column)
{
    if (row->fields[column][0] == '\0') {
        job_fault(l, row->place, SAY(l, "%s is empty", "Не заполнено: %s"), name_of(l, column));
    }
    return row->fields[column];
}

uint32_t field_date(struct lists *l, const struct roster_row *row, enum roster_column column)
{
    uint32_t day = 0;
    if (value_is_none(row->fields[column])) {
        return 0;
    }
    switch (value_date(row->fields[column], row->dates, &day)) {
    case VALUE_DATE_OK:
        return day;
    case VALUE_DATE_AMBIGUOUS:
        job_fault(l, row->place,
            SAY(l, "%s may begin with the day or with the month: write %s in the form 2026-09-01",
                "%s: в «%s» непонятно, где день, а где месяц. Запишите дату как 01.09.2026"),
            name_of(l, column), shown(l, row, column));
        return 0;
    case VALUE_DATE_WRONG:
        break;
    }
    job_fault(l, row->place,
        SAY(l, "%s is not a date such as 2026-09-01, or has a mistyped year: %s",
            "%s: «%s» — не дата вида 01.09.2026, или опечатка в годе"),
        name_of(l, column), shown(l, row, column));
    return 0;
}

uint32_t field_last_day(struct lists *l, const struct roster_row *row)
{
    const uint32_t day = field_date(l, row, COLUMN_END_DATE);
    return l->roster->is_oneroster ? holdings_day_after(day, -1) : day;
}

unsigned field_number(struct lists *l, const struct roster_row *row, enum roster_column column,
    unsigned high, unsigned otherwise)
{
    unsigned number = otherwise;
    if (row->fields[column][0] != '\0' &&
        (!value_number(row->fields[column], &number) || number > high)) {
        job_fault(l, row->place,
            SAY(l, "%s is not a number up to %u: %s", "%s: нужно число не больше %u, а стоит «%s»"),
            name_of(l, column), high, shown(l, row, column));
        return otherwise;
    }
    return number;
}

static bool read_range(const char *text, enum roster_column column, unsigned *from, unsigned *to)
{
    if (column == COLUMN_WEEKDAY && value_weekday(text, from)) {
        *to = *from;
        return true;
    }
    return value_range(text, from, to);
}

uint32_t field_numbers(
    struct lists *l, const struct roster_row *row, enum roster_column column, unsigned high)
{
    uint32_t bits = 0;
    for (const char *at = row->fields[column]; *at != '\0'; at += strspn(at, ",; ")) {
        const size_t size = strcspn(at, ",;");
        unsigned from = 0;
        unsigned to = 0;
        if (!read_range(job_format(l, "%.*s", (int)size, at), column, &from, &to) || from < 1 ||
            from > to || to > high) {
            job_fault(l, row->place,
                SAY(l, "%s must be a number such as 3 or a range such as 1-5, up to %u: %s",
                    "%s: нужно число, как 3, или 1-5, не больше %u, а стоит «%s»"),
                name_of(l, column), high, shown(l, row, column));
            return 0;
        }
        bits |= (2U << to) - (1U << from);
        at += size;
    }
    return bits;
}

unsigned field_time(struct lists *l, const struct roster_row *row, enum roster_column column)
{
    unsigned minutes = 0;
    if (!value_time(row->fields[column], &minutes)) {
        job_fault(l, row->place,
            SAY(l, "%s is not a time such as 08:30: %s", "%s: «%s» — не время вида 08:30"),
            name_of(l, column), shown(l, row, column));
    }
    return minutes;
}

bool field_yes(
    struct lists *l, const struct roster_row *row, enum roster_column column, bool otherwise)
{
    bool yes = otherwise;
    if (row->fields[column][0] != '\0' && !value_yes_no(row->fields[column], &yes)) {
        job_fault(l, row->place,
            SAY(l, "%s is none of true, false: %s", "%s: нужно «да» или «нет», а стоит «%s»"),
            name_of(l, column), shown(l, row, column));
    }
    return yes;
}

unsigned field_word(struct lists *l, const struct roster_row *row, enum roster_column column,
    const char *const *words)
{
    const char *known = "";
    if (row->fields[column][0] == '\0') {
        return 0;
    }
    for (unsigned i = 0; words[i] != NULL; i++) {
        if (value_is(row->fields[column], words[i])) {
            return i;
        }
    }
    for (unsigned i = 0; words[i] != NULL; i++) {
        known = job_format(
            l, "%s%s%.*s", known, i > 0 ? ", " : "", (int)strcspn(words[i], "|"), words[i]);
    }
    job_fault(l, row->place, SAY(l, "%s is none of %s: %s", "%s: допустимо %s, а стоит «%s»"),
        name_of(l, column), known, shown(l, row, column));
    return 0;
}

struct roster_row *field_row(struct lists *l, const struct roster_row *row,
    enum roster_column column, enum roster_table table)
{
    const char *id = field_text(l, row, column);
    struct roster_row *found = roster_find(l, table, id);
    if (found == NULL && id[0] != '\0') {
        job_fault(l, row->place,
            SAY(l, "%s names nothing in %s: %s", "%s: в таблице %s нет кода «%s»"),
            name_of(l, column), roster_table_name(table), shown(l, row, column));
    }
    return found != NULL && !found->is_left_out ? found : NULL;
}

const char *field_next_id(struct lists *l, const char **at)
{
    static const char between[] = " ,;";
    const char *id = *at + strspn(*at, between);
    const size_t size = strcspn(id, between);
    *at = id + size;
    return size > 0 ? job_format(l, "%.*s", (int)size, id) : NULL;
}

bool field_has_id(struct lists *l, const char *ids, const char *wanted)
{
    for (const char *id; (id = field_next_id(l, &ids)) != NULL;) {
        if (strcmp(id, wanted) == 0) {
            return true;
        }
    }
    return false;
}
