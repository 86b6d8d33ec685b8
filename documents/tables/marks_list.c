/* Turns the values of a markup into marks. */
#include "documents/tables/marks_private.h"
#include "documents/tables/people_private.h"

#include <stdio.h>
#include <string.h>

enum { DAYS_MAX = 31, MONTHS = 12 };
static const char DIGITS[] = "0123456789";

struct marks_reading {
    struct marks_table *table;
    struct walk *walk;
    struct title_subjects subjects;
    struct notes *notes;
    struct value_dates dates, births;
    const uint8_t *months; /* The month of each column whose day is only a number. */
    bool is_list;          /* The days are listed down a column, not across the header. */
    bool has_months, has_year_mark, has_means;
    size_t digits, numbers; /* How many values are one digit, and how many are longer numbers. */
    struct listed_mark undated; /* The last mark with neither a day nor a period. */
    bool has_said_plus, has_said_lack, has_said_year;
};

/* ---- headings ---- */

static bool read_day_number(const char *text, unsigned *number)
{
    return value_number(text, number) && *number >= 1 && *number <= DAYS_MAX;
}

/* Parses a period. A bare number is enough here, because the user has said that it is a period. */
static bool read_period(const char *text, struct value_period *period, struct notes *notes)
{
    return value_period(text, period) ||
        value_period(notes_format(notes, "%.9s период", text), period);
}

static bool read_class(const char *text, struct class_title *title)
{
    return value_class_cell(text, title) || value_class_within(text, title);
}

/* «Итоговая оценка за период» is not the overall mark of a certificate, so it needs a period. */
static bool lacks_period(const struct walk_heading *heading)
{
    struct value_period period;
    return heading->role == AS_PERIOD && value_period(heading->text, &period) &&
        period.kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_OVERALL &&
        marks_names_final(heading->text) && heading->table->facts.period.number == 0;
}

/* A bad heading within the rows is an error, not a question, because each row may have one. */
static bool understands(const struct walk_heading *heading, struct notes *notes)
{
    struct value_period period;
    unsigned number;
    const char *text = marks_take_weight(heading->text, &number, notes);
    if (!heading->is_above) {
        return true;
    }
    switch (heading->role) {
    case AS_DAY:
        return read_day_number(text, &number) || value_period(text, &period) ||
            marks_date_within(heading->table->sheet, text, &(const char *){NULL}, notes) != NULL;
    case AS_MONTH:
        return marks_month_within(text) != 0 || value_period(text, &period);
    case AS_PERIOD:
        return !lacks_period(heading) &&
            (read_period(text, &period, notes) || marks_names_final(text) ||
                marks_names_marks(text));
    case AS_PART:
        return marks_names_marks(text) || value_work_kind(text, 0) != 0;
    case AS_CLASS:
        return read_class(text, &(struct class_title){0});
    default:
        return true;
    }
}

static unsigned read_weight(struct marks_reading *r, const char *text, struct place place)
{
    unsigned weight = 0;
    if (value_is_none(text) ||
        (value_number(text, &weight) && weight > 0 && weight <= MARKS_WEIGHT_MAX)) {
        return weight;
    }
    notes_add(r->notes, NOTE_WARNING, place,
        NOTES_IN(r->notes, "the weight '%s' is not read: it is not a whole number from 1 to %d",
            "Вес «%s» не прочитан: нужно целое число от 1 до %d"),
        notes_excerpt(r->notes, text), MARKS_WEIGHT_MAX);
    return 0;
}

static void read_day(
    struct marks_reading *r, const char *text, struct place place, struct marks_about *about)
{
    unsigned number;
    if (read_day_number(text, &number) && (!r->is_list || r->has_months)) {
        about->day_number = number;
    } else if (!value_period(text, &about->period)) {
        const char *date = marks_date_within(r->walk->sheet, text, &about->work, r->notes);
        about->day = value_date_at(date != NULL ? date : text, &r->dates, place, r->notes);
        about->is_faulty = about->day == 0 && !value_is_none(text);
    }
}

static void read_heading(
    struct marks_reading *r, const struct walk_heading *heading, struct marks_about *about)
{
    const struct place place = walk_place(r->walk, heading);
    const char *text = heading->is_above || heading->role == AS_WEIGHT
        ? marks_take_weight(heading->text, &about->weight, r->notes)
        : heading->text;
    about->year = marks_year_within(text, r->notes);
    if (about->year != 0 && heading->is_above) {
        const struct title_facts facts = title_read(text, r->subjects, r->notes).facts;
        about->period = facts.period;
        about->subject = facts.subject;
    }
    switch (heading->role) {
    case AS_SUBJECT:
        about->subject = text;
        break;
    case AS_MONTH:
        (void)value_period(text, &about->period);
        break;
    case AS_DAY:
        read_day(r, text, place, about);
        break;
    case AS_PERIOD:
        about->is_final = heading->is_above;
        if (!read_period(text, &about->period, r->notes) && !heading->is_above &&
            walk_heading(r->walk, AS_DAY, heading->column) == NULL) {
            notes_add(r->notes, NOTE_FAULT, place,
                NOTES_IN(r->notes, "'%s' is not a period. Write it as «1 четверть»",
                    "«%s» — не период. Запишите его так: 1 четверть"),
                notes_excerpt(r->notes, text));
        }
        break;
    case AS_WEIGHT:
        about->weight = about->weight != 0 ? about->weight : read_weight(r, text, place);
        break;
    case AS_PART:
    case AS_WORK:
        about->work = marks_names_marks(text) || value_is_none(text) ? NULL : text;
        break;
    default:
        break;
    }
}

/* A header may serve several tables, each of its own year. So each table reads it anew. */
static const struct marks_about *about_heading(
    struct marks_reading *r, struct walk_heading *heading)
{
    struct marks_about *about = heading->meaning;
    if (about == NULL || about->table != r->table->found) {
        heading->meaning = about = arena_alloc(r->notes->arena, sizeof *about);
        if (about != NULL) {
            about->table = r->table->found;
            read_heading(r, heading, about);
        }
    }
    return about;
}

/* The weight and the kind of work may be to the right of their mark. */
static void take_details(struct marks_reading *r, size_t column, struct marks_about *about)
{
    const struct sheet *sheet = r->walk->sheet;
    const size_t row = r->walk->row;
    for (size_t at = column + 1; !r->is_list && at < sheet->rows[row].count; at++) {
        const markup_role role = markup_role_at(sheet, row, at);
        const char *text = sheet_text(sheet, row, at);
        if (role == AS_WEIGHT && text[0] != '\0') {
            about->weight = read_weight(r, text, sheet_place(sheet, row, at));
        } else if (role == AS_WORK && !value_is_none(text)) {
            about->work = text;
        } else if (role == AS_VALUE) {
            break;
        }
    }
}

/* Combines all headings of a column. If two say different things, the later markup role wins. */
static struct marks_about about_column(struct marks_reading *r, size_t column)
{
    struct marks_about all = {.work = ""};
    for (unsigned role = AS_YEAR; role <= AS_WEIGHT; role++) {
        struct walk_heading *heading = walk_heading(r->walk, (markup_role)role, column);
        const bool is_of_row = heading != NULL && !heading->is_above;
        if (heading == NULL || heading->is_of_role ||
            (is_of_row && role == AS_DAY && all.is_final) ||
            (is_of_row && role >= AS_WORK && !r->is_list && heading->column > column)) {
            continue;
        }
        const struct marks_about *own = about_heading(r, heading);
        if (own != NULL) {
            all.subject = own->subject != NULL ? own->subject : all.subject;
            all.work = own->work != NULL ? own->work : all.work;
            all.period = value_has_period(own->period) ? own->period : all.period;
            all.weight = own->weight != 0 ? own->weight : all.weight;
            all.year = own->year != 0 ? own->year : all.year;
            all.day |= own->day;
            all.day_number |= own->day_number;
            all.is_final |= own->is_final || (!is_of_row && own->subject != NULL && !r->is_list);
            all.is_faulty |= own->is_faulty;
        }
    }
    take_details(r, column, &all);
    return all;
}

/* ---- days below months ---- */

static unsigned day_above(const struct walk *walk, size_t column)
{
    const struct walk_heading *day = walk_heading(walk, AS_DAY, column);
    unsigned number;
    return day != NULL && day->is_above && read_day_number(day->text, &number) &&
            markup_role_at(walk->sheet, walk->first_row, column) == AS_VALUE
        ? number
        : 0;
}

/* Returns the month written above this column. The first day may also take one from its left. */
static unsigned month_above(const struct walk *walk, size_t column, bool is_first)
{
    const struct walk_heading *month = walk_heading(walk, AS_MONTH, column);
    return month != NULL &&
            (is_first || markup_role_at(walk->sheet, month->row, column) == AS_MONTH)
        ? marks_month_within(month->text)
        : 0;
}

/* A run of rising day numbers. `month` is the first month that is written above them. */
struct rising_days {
    size_t end;
    unsigned month;
    bool has_more_months;
};

static struct rising_days rising_from(const struct walk *walk, size_t begin, bool is_first)
{
    struct rising_days days = {.end = begin};
    for (unsigned last = 0; days.end < walk->sheet->width; days.end++) {
        const unsigned day = day_above(walk, days.end);
        if (day != 0 && day < last) {
            break;
        }
        if (day != 0) {
            const unsigned month = month_above(walk, days.end, is_first && days.end == begin);
            last = day;
            days.month = days.month != 0 ? days.month : month;
            days.has_more_months |= month != 0 && month != days.month;
        }
    }
    return days;
}

/* Returns each column's month. It begins where the days restart, as its name may be centred. */
static const uint8_t *give_months(struct marks_table *table)
{
    const struct walk *walk = table->walk;
    uint8_t *months = arena_alloc(walk->notes->arena, walk->sheet->width + 1);
    unsigned month = 0;
    bool is_first = true;
    for (size_t at = 0; months != NULL && at < walk->sheet->width;) {
        if (day_above(walk, at) == 0) {
            at++;
            continue;
        }
        const struct rising_days days = rising_from(walk, at, is_first);
        if (month_above(walk, at, is_first) != 0) {
            month = days.month;
        } else if (is_first) {
            table->needs_month = days.month == 0 || days.has_more_months;
            month = table->month != 0 || table->needs_month ? table->month : days.month;
        } else if (month != 0) {
            table->has_odd_months |= days.month != month % MONTHS + 1 || days.has_more_months;
            month = table->keeps_month ? month : month % MONTHS + 1;
        }
        for (is_first = false; at < days.end; at++) {
            const unsigned own = day_above(walk, at) != 0 ? month_above(walk, at, false) : 0;
            month = own != 0 ? own : month;
            months[at] = (uint8_t)month;
        }
    }
    return months;
}

/* ---- a value ---- */

/* A row without a name continues the pupil above it only in another subject or time. Otherwise it
 * may be a sum. */
static bool is_of_pupil(const struct walk *walk, const struct walk_heading *name, size_t column)
{
    bool is = name->is_above || name->last_row == walk->row;
    for (markup_role role = AS_SUBJECT; role <= AS_DAY && !is; role++) {
        const struct walk_heading *heading = walk_heading(walk, role, column);
        is = heading != NULL && heading->last_row == walk->row;
    }
    return is;
}

static const struct marked_pupil *read_pupil(struct marks_reading *r, size_t column)
{
    const struct walk *walk = r->walk;
    struct walk_heading *name = walk_heading(walk, AS_PUPIL, column);
    const struct walk_heading *born = walk_heading(walk, AS_BORN, column);
    const struct walk_heading *class = walk_heading(walk, AS_CLASS, column);
    const struct walk_heading *behind = walk_heading(walk, AS_CLASS, walk->sheet->width - 1);
    class = class == NULL && behind != NULL && !behind->is_above ? behind : class;
    if (name != NULL && !is_of_pupil(walk, name, column)) {
        return NULL;
    }
    if (name == NULL || name->meaning != NULL || name->is_waiting) {
        return name != NULL ? name->meaning : NULL;
    }
    struct marked_pupil *pupil = arena_alloc(r->notes->arena, sizeof *pupil);
    name->is_waiting = true; /* Skips this name from now on, unless it parses below. */
    if (pupil == NULL) {
        return NULL;
    }
    pupil->place = walk_place(walk, name);
    if (person_name_join(r->notes->arena, name->text, walk_text(walk, AS_GIVEN, column),
            walk_text(walk, AS_PATRONYMIC, column), &pupil->name) == PERSON_NAME_NONE) {
        (void)person_name_note(PERSON_NAME_NONE, name->text, &pupil->name, pupil->place, r->notes);
        return NULL;
    }
    pupil->born =
        born != NULL ? value_date_at(born->text, &r->births, walk_place(walk, born), r->notes) : 0;
    if (class != NULL && !value_is_none(class->text) &&
        !(class->is_above ? read_class(class->text, &pupil->class_title)
                          : people_read_class(r->notes, class->text, walk_place(walk, class),
                                &pupil->class_title))) {
        return NULL;
    }
    name->is_waiting = false;
    return name->meaning = pupil;
}

static void add_mark(struct marks_reading *r, struct listed_mark mark)
{
    struct marks_table *list = r->table;
    struct listed_mark *at =
        arena_grow(r->notes->arena, list->at, list->count, sizeof *at, &list->room);
    if (at != NULL) {
        list->at = at;
        at[list->count++] = mark;
    }
}

/* Whether it is an error that this mark has no day and no period: the table has days, or a
 * different such mark of the pupil and subject is beside it. Else it may be a final mark. */
static bool lacks_day(struct marks_reading *r, const struct marks_about *about, size_t column,
    const struct listed_mark *mark)
{
    const struct listed_mark *last = &r->undated;
    const struct marks_header *guessed = r->table->found->head->columns;
    if (about->day != 0 || value_has_period(about->period) || about->is_final) {
        return false;
    }
    const bool is_beside = last->place.row == mark->place.row && last->pupil == mark->pupil &&
        last->subject == mark->subject;
    const bool lacks = r->table->has_days ||
        (is_beside && (last->kind != mark->kind || last->number != mark->number));
    r->undated = *mark;
    r->table->repeats_finals |= !lacks && is_beside;
    r->table->has_uncertain_finals |=
        !lacks && (guessed == NULL || guessed->columns[column].role != AS_VALUE);
    if (lacks && !r->has_said_lack) {
        notes_add(r->notes, NOTE_FAULT, mark->place, "%s",
            NOTES_IN(r->notes,
                "nothing names the day or the period of this mark. Marks of lessons cannot be "
                "imported without their days: mark the days or the period, or do not read these "
                "cells",
                "Не сказано, за какой день или период эта отметка. Текущие отметки без дат "
                "загрузить нельзя: покажите на листе дни или период либо не читайте эти клетки"));
        r->has_said_lack = true;
    }
    return lacks;
}

static bool is_of_other_year(struct marks_reading *r, unsigned year, struct place place)
{
    const bool is_other = year != 0 && year != r->table->year_begins / 10000;
    if (is_other && !r->has_said_year) {
        notes_add(r->notes, NOTE_WARNING, place,
            NOTES_IN(r->notes,
                "the marks of %u/%02u are not read. To import them, choose that year for the table",
                "Отметки за %u/%02u год не прочитаны. Чтобы загрузить их, выберите этот год над "
                "таблицей"),
            year, (year + 1) % 100);
        r->has_said_year = true;
    }
    return is_other;
}

static void refuse_cell(struct marks_reading *r, const char *text, struct place place)
{
    uint32_t day;
    bool is_date = value_date(text, &(struct value_dates){0}, &day) == VALUE_DATE_OK;
    notes_add(r->notes, NOTE_WARNING, place,
        NOTES_IN(r->notes, "'%s' is not read: %s", "«%s» не прочитано: %s"),
        notes_excerpt(r->notes, text),
        is_date
            ? NOTES_IN(r->notes, "Excel has made a date of two marks. Write them with a space: 5 4",
                  "Excel превратил две отметки в дату. Запишите их через пробел: 5 4")
            : NOTES_IN(
                  r->notes, "it is not a valid mark here", "такой отметки здесь быть не может"));
}

static bool has_decimals(const char *text)
{
    const char *point = text + strspn(text, DIGITS);
    return point > text && (*point == '.' || *point == ',') && point[1] != '\0' &&
        point[1 + strspn(point + 1, DIGITS)] == '\0';
}

/* Completes the mark's date. Returns false if its month is not known yet, or has no such day. */
static bool settle_time(struct marks_reading *r, size_t column, struct marks_about *about)
{
    if (about->day_number != 0) {
        const unsigned month = r->months[column] != 0 ? r->months[column]
            : walk_heading(r->walk, AS_MONTH, column) != NULL
            ? marks_month_within(walk_text(r->walk, AS_MONTH, column))
            : r->table->month;
        char date[sizeof "31.12"];
        (void)snprintf(date, sizeof date, "%u.%02u", about->day_number, month);
        return value_date(date, &r->dates, &about->day) == VALUE_DATE_OK;
    }
    /* «Итог» is the final mark of the table's period, unless it follows «Год». */
    if (about->period.kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_OVERALL && about->is_final &&
        r->table->found->facts.period.number != 0 && !r->has_year_mark && !r->is_list) {
        about->period = (struct value_period){0};
    }
    return true;
}

/* «Болел» may be merged over a week, but only the user knows which of its days had lessons. */
static void warn_if_merged(struct marks_reading *r, size_t column)
{
    const struct walk *walk = r->walk;
    const char *text = sheet_text(walk->sheet, walk->row, column);
    size_t last = column;
    while (sheet_text(walk->sheet, walk->row, last + 1)[0] == '\0' &&
        sheet_spread(walk->sheet, walk->row, last + 1) == text) {
        last++;
    }
    bool is_wider = false;
    for (markup_role role = AS_PUPIL; role <= AS_DAY && last > column; role++) {
        is_wider |= strcmp(walk_text(walk, role, column), walk_text(walk, role, last)) != 0;
    }
    if (is_wider) {
        notes_add(r->notes, NOTE_WARNING, sheet_place(walk->sheet, walk->row, column),
            NOTES_IN(r->notes, "'%s' is merged over several columns, and is read only in the first",
                "«%s» занимает несколько столбцов, а прочитано только в первом"),
            notes_excerpt(r->notes, text));
    }
}

/* Reads one cell, and returns its new state, such as VALUE_USED. */
static uint8_t read_value(struct marks_reading *r, size_t column, const struct marked_pupil *pupil)
{
    const char *text = sheet_text(r->walk->sheet, r->walk->row, column);
    const struct place place = sheet_place(r->walk->sheet, r->walk->row, column);
    struct marks_about about = about_column(r, column);
    struct cell_marks marks;
    unsigned number;
    if (is_of_other_year(r, about.year, place)) {
        return VALUE_LEFT_OUT;
    }
    if (about.is_faulty || !settle_time(r, column, &about)) {
        return VALUE_UNTAKEN;
    }
    /* "4.00" beside "3.61" is a mean too. */
    if ((r->has_means && has_decimals(text)) || (value_number(text, &number) && number == 0)) {
        struct odd_number *odd = &r->table->odd[column];
        *odd = odd->text != NULL ? *odd : (struct odd_number){place, text};
        return VALUE_UNTAKEN;
    }
    const char *explained =
        marks_cell_explain(r->walk, column, about.day != 0 && r->digits > r->numbers);
    if (explained == NULL || explained[0] == '\0') {
        return explained == NULL ? VALUE_UNTAKEN : VALUE_LEFT_OUT;
    }
    if (!marks_cell_read(explained, &marks) ||
        (about.day == 0 && (marks.count > 1 || marks.at[0].kind == 0))) {
        refuse_cell(r, text, place);
        return VALUE_WRONG;
    }
    if (marks.has_sign && !r->has_said_plus) {
        notes_add(r->notes, NOTE_WARNING, place, "%s",
            NOTES_IN(r->notes, "marks are read without their plus or minus",
                "Отметки прочитаны без плюсов и минусов"));
        r->has_said_plus = true;
    }
    for (size_t i = 0; i < marks.count; i++) {
        struct listed_mark *mark = &marks.at[i];
        mark->place = place;
        mark->text = text;
        mark->pupil = pupil;
        mark->subject = about.subject;
        mark->day = about.day;
        mark->period = about.day == 0 ? about.period : (struct value_period){0};
        mark->work = about.work;
        mark->weight = about.day == 0 ? 0 : mark->weight != 0 ? mark->weight : about.weight;
        if (lacks_day(r, &about, column, mark)) {
            return VALUE_WAITING;
        }
        add_mark(r, *mark);
    }
    warn_if_merged(r, column);
    return VALUE_USED;
}

/* ---- a table ---- */

static bool has_in_row(const struct walk *walk, markup_role role)
{
    bool has = false;
    for (size_t column = 0; column < walk->sheet->width; column++) {
        has |= markup_role_at(walk->sheet, walk->first_row, column) == role;
    }
    return has;
}

void marks_table_begin(
    struct marks_table *table, struct walk *walk, const struct found_table *found)
{
    walk->understands = understands;
    /* A column that lacks its period may be skipped: released versions import the other marks. */
    walk->may_leave_out = lacks_period;
    walk_begin(walk, found);
    bool has_days_above = false;
    for (size_t column = 0; column < found->sheet->width; column++) {
        has_days_above |= walk_heading(walk, AS_DAY, column) != NULL;
    }
    *table = (struct marks_table){found, walk, .month = found->facts.month,
        .has_days = has_days_above || has_in_row(walk, AS_DAY),
        .has_days_in_rows = !has_days_above && has_in_row(walk, AS_DAY),
        .has_subjects_in_rows = has_in_row(walk, AS_SUBJECT)};
}

/* The months cannot be found while the user has yet to explain a heading. */
void marks_table_inspect(struct marks_table *table)
{
    if (walk_ask(table->walk)) {
        (void)give_months(table);
    }
}

/* Finds what only the whole table shows: the order within dates, and what its numbers are like. */
static void inspect_cells(struct marks_reading *r)
{
    const struct found_table *found = r->table->found;
    for (size_t at = 0; at < found->sheet->width; at++) {
        struct value_period period = {0};
        (void)value_period(walk_text(r->walk, AS_PERIOD, at), &period);
        r->has_year_mark |= period.kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR;
        value_dates_learn(&r->dates, walk_text(r->walk, AS_DAY, at));
        for (size_t row = r->walk->first_row; row < found->end; row++) {
            const markup_role role = markup_role_at(found->sheet, row, at);
            const char *text = sheet_text(found->sheet, row, at);
            if (role == AS_DAY || role == AS_BORN) {
                value_dates_learn(role == AS_DAY ? &r->dates : &r->births, text);
            }
            const size_t digits = role == AS_VALUE ? strspn(text, DIGITS) : 0;
            r->digits += digits == 1;
            r->numbers += digits > 1;
            r->has_means |=
                role == AS_VALUE && has_decimals(text) && !value_number(text, &(unsigned){0});
        }
    }
}

void marks_table_read(struct marks_table *table, struct notes *notes)
{
    struct walk *walk = table->walk;
    (void)walk_ask(walk);
    struct marks_reading r = {table, walk, walk->options->subjects, notes,
        .dates = {.year_begins = table->year_begins}, .births = {.near = table->year_begins},
        .months = give_months(table), .is_list = table->has_days_in_rows,
        .has_months = walk_has_role(walk, AS_MONTH)};
    const bool has_pupils = walk_has_role(walk, AS_PUPIL);
    table->odd = arena_alloc(notes->arena, (walk->sheet->width + 1) * sizeof *table->odd);
    inspect_cells(&r);
    while (table->odd != NULL && walk_next(walk)) {
        for (size_t column = walk->first_value; column < walk->sheet->width; column++) {
            const struct marked_pupil *pupil =
                walk_has_value(walk, column) ? read_pupil(&r, column) : NULL;
            if (!walk_has_value(walk, column) || (has_pupils && pupil == NULL)) {
                continue;
            }
            const bool is_empty = marks_cell_is_empty(sheet_text(walk->sheet, walk->row, column));
            walk_settle(walk, column, is_empty ? VALUE_LEFT_OUT : read_value(&r, column, pupil));
        }
    }
}
