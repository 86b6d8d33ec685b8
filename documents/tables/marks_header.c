/* The header of a table of marks. It may have several lines: months above days, subjects above
 * periods, or days above kinds of work. */
#include "documents/tables/marks_private.h"
#include "documents/tables/people_private.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

enum { LINES_MAX = 4, TEXT_MAX = 300 };

/* Columns that hold numbers, but no marks. */
#define NO_MARKS                                                                                                                                                            \
    "ср|средн*|пропуск*|пропущ*|всего|итого|кол|количество|рейтинг|место|качество|успеваемость|" \
    "соу|процент*|возраст|смена|группа|примечани*|номер|пол|тема|задание|вес|комментари*|"             \
    "учитель|average|mean|total|count|id"

/* The month that a text such as «Сентябрь 2026» names, or 0. */
static unsigned month_within(const char *text)
{
    char word[VALUE_WORD_SIZE];
    unsigned month = 0;
    for (const char *at = text; month == 0 && at - text < TEXT_MAX && value_next_word(&at, word);) {
        month = isdigit((unsigned char)word[0]) ? 0 : value_month(word);
    }
    return month;
}

static bool names_time(const char *text)
{
    uint32_t day;
    struct value_period period;
    return value_date(text, &(struct value_dates){.year_begins = 20000101}, &day) !=
        VALUE_DATE_WRONG ||
        value_period(text, &period);
}

static bool names_subjects(const char *text)
{
    return value_is(text, "предмет|предметы|учебный предмет|дисциплина|subject|course");
}

static bool names_weights(const char *text)
{
    return value_is(text, "вес|вес оценки|вес отметки|вес работы|коэффициент|weight");
}

static bool names_works(const char *text)
{
    return value_is(text, "работа|вид работы|тип работы|форма контроля|work");
}

unsigned marks_weight_read(const char *text, struct place place, struct notes *notes)
{
    unsigned weight = 0;
    if (value_is_none(text) ||
        (value_number(text, &weight) && weight > 0 && weight <= MARKS_WEIGHT_MAX)) {
        return weight;
    }
    notes_add(notes, NOTE_WARNING, place,
        NOTES_IN(notes, "the weight '%s' is not read: it is no whole number from 1 to %d",
            "Вес «%s» не прочитан: нужно целое число от 1 до %d"),
        notes_excerpt(notes, text), MARKS_WEIGHT_MAX);
    return 0;
}

unsigned marks_year_within(const char *text, struct notes *notes)
{
    if (strstr(text, "20") == NULL || strlen(text) < strlen("2025/26") ||
        value_date(text, &(struct value_dates){0}, &(uint32_t){0}) != VALUE_DATE_WRONG) {
        return 0;
    }
    const struct title title = title_read(text, (struct title_subjects){0}, notes);
    return title.facts.is_calendar_year || title.unknown != NULL ? 0 : title.facts.year;
}

/* ---- the rows of the header ---- */

static bool names_pupils(const char *text)
{
    int field = text[0] != '\0' && !isdigit((unsigned char)text[0]) && strlen(text) < TEXT_MAX
        ? people_field_of(text)
        : TABLE_NOT_READ;
    return (field == PEOPLE_NAME || field == PEOPLE_SURNAME ||
               value_is(text, "список*|ФИО дата|ФИО число")) &&
        !value_has(text, PEOPLE_STAFF_WORDS);
}

/* Whether the row has days or periods above empty cells for the names. */
static bool is_bare_header(const struct sheet *sheet, size_t row, size_t *name_column)
{
    size_t first;
    (void)table_filled(sheet, row, &first);
    first += strcmp(sheet_text(sheet, row, first), "№") == 0 ? 2 : 0;
    const char *text = sheet_text(sheet, row, first);
    *name_column = first - 1;
    const char *name = sheet_text(sheet, row + 1, first - 1);
    return first > 0 && strlen(sheet_text(sheet, row, first + 1)) != 1 &&
        person_name_words(name) > 1 && !names_pupils(name) &&
        (names_time(text) || title_has_usual_subject(text));
}

/* «Предмет | Сентябрь» heads a pupil's report, and «Предмет | История» is a heading. */
static bool heads_report(const struct sheet *sheet, size_t row, size_t column)
{
    const char *next = sheet_text(sheet, row, column + 1);
    next = value_is(next, "учитель|преподаватель") || next[0] == '\0'
        ? sheet_text(sheet, row, column + 2)
        : next;
    return names_subjects(sheet_text(sheet, row, column)) &&
        (names_time(next) || month_within(next) != 0 ||
            value_is(next, "дата|дата урока|оценка|отметка|оценки|отметки|период|четверть"));
}

static bool find_corner(const struct sheet *sheet, size_t row, size_t *corner)
{
    enum { LEFT_COLUMNS = 10 };
    size_t first;
    const size_t filled = table_filled(sheet, row, &first);
    const char *text = sheet_text(sheet, row, first);
    /* «Ученик: | Белкин Артём» */
    if (filled < 2 ||
        (text[strlen(text) - 1] == ':' && !names_time(sheet_text(sheet, row, first + 1))) ||
        (filled == 2 && value_begins(text, PEOPLE_PUPIL_WORDS "|фио") &&
            person_name_words(sheet_text(sheet, row, first + 1)) > 1)) {
        return false;
    }
    for (*corner = first; *corner < first + LEFT_COLUMNS; ++*corner) {
        if (names_pupils(sheet_text(sheet, row, *corner))) {
            return true;
        }
    }
    *corner = first + (strncmp(text, "№", strlen("№")) == 0);
    return heads_report(sheet, row, *corner) || is_bare_header(sheet, row, corner);
}

/* The other lines of a header are empty from the corner to the left. Above it, a single cell is
 * rather a heading: it may be a subject that nobody knows. */
static bool is_line_above(const struct sheet *sheet, size_t row, size_t corner)
{
    size_t first;
    const size_t filled = table_filled(sheet, row, &first);
    const char *text = sheet_text(sheet, row, first);
    return first > corner && !people_is_sentence(text) &&
        (filled > 1 || month_within(text) != 0 || value_work_kind(text, 0) != 0);
}

static bool is_line_below(const struct sheet *sheet, size_t row, size_t corner)
{
    size_t first;
    (void)table_filled(sheet, row, &first);
    const char *text = sheet_text(sheet, row, first);
    return first > corner || names_weights(text) || names_works(text);
}

bool marks_header_find(
    const struct sheet *sheet, size_t from, size_t to, struct marks_header *header)
{
    size_t row = from;
    to = to < sheet->row_count ? to : sheet->row_count;
    while (row < to && !find_corner(sheet, row, &header->corner)) {
        row++;
    }
    if (row >= to) {
        return false;
    }
    header->begin = row;
    header->end = row + 1;
    while (header->end < sheet->row_count && header->end - header->begin < LINES_MAX &&
        is_line_below(sheet, header->end, header->corner)) {
        header->end++;
    }
    while (header->begin > from && header->end - header->begin < LINES_MAX &&
        is_line_above(sheet, header->begin - 1, header->corner)) {
        header->begin--;
    }
    return true;
}

static const char *corner_text(const struct sheet *sheet, const struct marks_header *header)
{
    const char *text = "";
    for (size_t row = header->begin; row < header->end && text[0] == '\0'; row++) {
        text = sheet_text(sheet, row, header->corner);
    }
    return text;
}

size_t marks_header_next_table(const struct sheet *sheet, const struct marks_header *header)
{
    const char *corner = corner_text(sheet, header);
    for (size_t row = header->begin; row < header->end && corner[0] != '\0'; row++) {
        for (size_t column = header->corner + 2; column < sheet->rows[row].count; column++) {
            const char *text = sheet_text(sheet, row, column);
            if (strcmp(text, corner) == 0 || (names_pupils(text) && value_is(text, "фио*"))) {
                return column -
                    (strncmp(sheet_text(sheet, row, column - 1), "№", strlen("№")) == 0);
            }
        }
    }
    return sheet->width;
}

/* ---- its columns ---- */

static enum marks_column_kind kind_named(const char *heading)
{
    static const enum marks_column_kind of_people[PEOPLE_FIELDS] = {[PEOPLE_GIVEN] = MARKS_GIVEN,
        [PEOPLE_PATRONYMIC] = MARKS_PATRONYMIC,
        [PEOPLE_BORN] = MARKS_BORN,
        [PEOPLE_CLASS] = MARKS_CLASS};
    int field = strlen(heading) < TEXT_MAX ? people_field_of(heading) : TABLE_NOT_READ;
    if (field != TABLE_NOT_READ) {
        return of_people[field];
    }
    return names_weights(heading) ? MARKS_WEIGHT
        : names_subjects(heading) ? MARKS_SUBJECT
        : value_is(heading, "дата|дата урока|дата оценки|дата отметки|число|date|day") ? MARKS_DAY
        : value_is(heading, "период|учебный период|четверть|триместр|полугодие|period|term")
        ? MARKS_PERIOD
        : names_works(heading) ? MARKS_WORK
                               : MARKS_CELLS;
}

struct heading_reader {
    const struct sheet *sheet;
    const struct marks_options *options;
    struct notes *notes;
    struct value_dates dates;
};

static uint32_t day_of(struct heading_reader *h, const char *text, struct place place)
{
    uint32_t day = 0;
    size_t size = strlen(text);
    if (h->sheet->name != NULL && size >= 3 && size <= 4 && strcmp(text + size - 2, ".1") == 0) {
        text = notes_format(
            h->notes, "%s0", text); /* A spreadsheet keeps "05.10" as the number 5.1. */
    }
    enum value_date_result result = value_date(text, &h->dates, &day);
    return result == VALUE_DATE_AMBIGUOUS ? value_date_at(text, &h->dates, place, h->notes) : day;
}

/* Takes «вес 2» from the end of a heading, and returns the rest. */
static const char *take_weight(struct heading_reader *h, const char *text, unsigned *weight)
{
    char word[VALUE_WORD_SIZE];
    for (const char *at = text; at - text < TEXT_MAX && value_next_word(&at, word);) {
        size_t size = (size_t)(at - text) - strlen(word);
        const char *rest = at;
        unsigned number;
        if (names_weights(word) && value_next_word(&rest, word) && value_number(word, &number) &&
            number <= MARKS_WEIGHT_MAX && rest[strspn(rest, ")")] == '\0') {
            *weight = number;
            while (size > 0 && strchr(" ,(", text[size - 1]) != NULL) {
                size--;
            }
            return notes_format(h->notes, "%.*s", (int)size, text);
        }
    }
    return text;
}

static void take_heading(
    struct heading_reader *h, const char *text, struct place place, struct marks_column *column)
{
    struct marks_about *about = &column->about;
    const char *space = strchr(text, ' ');
    unsigned number;
    if (value_number(text, &number) && number <= 31) {
        column->day_number = column->day_number != 0 ? column->day_number : number;
        return;
    }
    uint32_t day = day_of(h, text, place);
    if (day == 0 && space != NULL && isdigit((unsigned char)text[0]) &&
        memchr(text, '.', (size_t)(space - text))) {
        day = day_of(
            h, notes_format(h->notes, "%.*s", (int)(space - text), text), place); /* «14.10 к/р» */
        about->work = day != 0 ? space + 1 : about->work;
    }
    const unsigned year = day == 0 ? marks_year_within(text, h->notes) : 0;
    if (day != 0) {
        about->day = day;
    } else if (year != 0) {
        const struct title_facts facts =
            title_read(text, h->options->finder.subjects, h->notes).facts;
        about->year = year;
        about->period = value_has_period(facts.period) ? facts.period : about->period;
        about->subject = facts.subject != NULL ? facts.subject : about->subject;
    } else if (month_within(text) != 0 || value_period(text, &about->period) ||
        value_is(text, "оценка|отметка|оценки|отметки|балл|mark|score|предметы|даты|дата|число")) {
        return;
    } else if (value_has(text, NO_MARKS) || value_begins(text, "n|no") ||
        strncmp(text, "№", strlen("№")) == 0) {
        column->kind = MARKS_NOT_READ;
    } else if (value_has(text, "период|четверть|четвертная|триместр|полугодие") &&
        value_begins(text, "оценка|отметка|итог*|за|четвертная")) {
        column->is_final = true;
    } else if ((about->day != 0 || column->day_number != 0) && !title_has_usual_subject(text)) {
        about->work = value_weekday(text, &number) ? about->work : text;
    } else if (!isdigit((unsigned char)text[0]) && !value_weekday(text, &number)) {
        about->subject = text;
    }
}

/* A text file has no merged cells: there a wide cell is followed by empty ones. */
static const char *heading_at(
    const struct sheet *sheet, const struct marks_header *header, size_t row, size_t column)
{
    const char *text = sheet_spread(sheet, row, column);
    if (row > header->begin && text == sheet_spread(sheet, row - 1, column)) {
        return "";
    }
    bool is_first_of_several =
        row == header->begin && row + 1 < header->end && sheet->rows[row].merged == NULL;
    while (is_first_of_several && text[0] == '\0' && column > header->corner + 1 &&
        sheet_text(sheet, row + 1, column)[0] != '\0') {
        text = sheet_text(sheet, row, --column);
    }
    return text;
}

static void read_lines(struct heading_reader *h, const struct marks_header *header, size_t at)
{
    struct marks_column *column = &header->columns[at];
    *column = (struct marks_column){.kind = MARKS_CELLS, .heading = ""};
    for (size_t row = header->begin; row < header->end; row++) {
        const char *text = heading_at(h->sheet, header, row, at);
        const char *own = sheet_spread(h->sheet, row, at);
        size_t first;
        (void)table_filled(h->sheet, row, &first);
        if (row > header->begin && first <= header->corner &&
            names_weights(sheet_text(h->sheet, row, first))) {
            column->about.weight = at > header->corner
                ? marks_weight_read(own, sheet_place(h->sheet, row, at), h->notes)
                : 0;
            continue;
        }
        column->month = month_within(own) != 0 ? month_within(own) : column->month;
        text = take_weight(h, text, &column->about.weight);
        /* A remark such as «(дд.мм)» does not change what the column is. */
        if (!value_is_none(text) && text[0] != '(' && text[0] != '[') {
            take_heading(h, text, sheet_place(h->sheet, row, at), column);
            column->heading = column->heading[0] == '\0'
                ? text
                : notes_format(h->notes, "%.200s %.200s", column->heading, text);
        }
    }
}

static void read_column(struct heading_reader *h, const struct marks_header *header, size_t at)
{
    struct marks_column *column = &header->columns[at];
    const struct marks_about *about = &column->about;
    read_lines(h, header, at);
    /* A number below a whole date counts its lessons, and one below «Год» numbers the columns. */
    if (about->day != 0 || at <= header->corner || column->is_final ||
        (value_has_period(about->period) && column->month == 0)) {
        column->day_number = 0;
    }
    if (at == header->corner) {
        column->kind = names_subjects(corner_text(h->sheet, header)) ? MARKS_SUBJECT : MARKS_NAME;
        return;
    }
    if (column->heading[0] == '\0' || kind_named(column->heading) != MARKS_CELLS) {
        column->kind = column->heading[0] == '\0' ? MARKS_NOT_READ : kind_named(column->heading);
    } else if (about->day == 0 && column->day_number == 0 && !value_has_period(about->period) &&
        !column->is_final &&
        (about->subject == NULL ||
            (at < header->corner && !title_has_usual_subject(about->subject))) &&
        !value_has(column->heading, "оценк*|отметк*|балл|mark|score")) {
        column->kind = MARKS_NOT_READ;
    }
    const char *chosen = table_chosen(h->options->choices, h->sheet, SHEET_WHOLE, at);
    column->day_number = column->kind == MARKS_CELLS ? column->day_number : 0;
    column->kind = chosen != NULL && chosen[0] == '\0' ? MARKS_NOT_READ : column->kind;
}

/* ---- days below months ---- */

/* The days from `begin` on that rise. `month` is the first one that is written above them. */
struct rising_days {
    size_t end;
    unsigned month;
    bool has_more_months;
};

static struct rising_days rising_from(
    const struct marks_column *columns, size_t begin, size_t width)
{
    struct rising_days days = {.end = begin};
    for (unsigned last = 0; days.end < width; days.end++) {
        const struct marks_column *column = &columns[days.end];
        if (column->day_number != 0 && column->day_number < last) {
            break;
        }
        if (column->day_number != 0) {
            last = column->day_number;
            days.month = days.month != 0 ? days.month : column->month;
            days.has_more_months |= column->month != 0 && column->month != days.month;
        }
    }
    return days;
}

/* People also type a month above the middle of its days. So a month begins where the days fall. */
static void give_months(
    struct heading_reader *h, struct marks_table *table, struct marks_column *columns, size_t width)
{
    unsigned month = 0;
    bool is_first = true;
    for (size_t at = 0; at < width;) {
        if (columns[at].day_number == 0) {
            at++;
            continue;
        }
        const struct rising_days days = rising_from(columns, at, width);
        if (columns[at].month == 0 && is_first) {
            table->needs_month = days.month == 0 || days.has_more_months;
            month = table->month != 0 || table->needs_month ? table->month : days.month;
        } else if (columns[at].month == 0 && month != 0) {
            table->has_odd_months |= days.month != month % 12 + 1 || days.has_more_months;
            month = table->keeps_month ? month : month % 12 + 1;
        }
        for (is_first = false; at < days.end; at++) {
            struct marks_column *column = &columns[at];
            if (column->day_number != 0) {
                month = column->month != 0 ? column->month : month;
                (void)value_date(notes_format(h->notes, "%u.%02u", column->day_number, month),
                    &h->dates, &column->about.day);
                column->kind = column->about.day != 0 ? column->kind : MARKS_NOT_READ;
            }
        }
    }
}

/* Beside days, a heading that is no subject names a work. */
static void settle_beside_days(struct heading_reader *h, struct marks_column *column)
{
    struct marks_about *about = &column->about;
    if (column->kind == MARKS_CELLS && about->subject != NULL &&
        title_read(about->subject, h->options->finder.subjects, h->notes).facts.subject == NULL) {
        column->kind = about->day != 0 ? MARKS_CELLS : MARKS_NOT_READ;
        about->work = about->subject;
        about->subject = NULL;
    }
}

/* «Итог» is that of the table's period, unless it follows «Год». «Оценки» beside it, or in a
 * report, are those of lessons, and cannot be recorded without their days. */
static void settle_finals(
    const struct marks_table *table, struct marks_header *header, size_t width)
{
    bool is_of_period = table->found != NULL && table->found->facts.period.number != 0;
    bool has_final = header->of[MARKS_NAME] == SHEET_WHOLE;
    for (size_t at = width; at-- > 0;) {
        is_of_period &=
            header->columns[at].about.period.kind != ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR;
    }
    for (size_t at = width; at-- > 0;) {
        struct marks_column *column = &header->columns[at];
        if (is_of_period &&
            column->about.period.kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_OVERALL) {
            column->about.period = (struct value_period){0};
            column->is_final = true;
        } else if (has_final && header->of[MARKS_PERIOD] == SHEET_WHOLE &&
            value_is(column->heading, "оценки|отметки") && column->about.day == 0) {
            column->kind = MARKS_NOT_READ;
        }
        has_final |= column->is_final || value_has_period(column->about.period);
    }
}

bool marks_header_read(const struct sheet *sheet, const struct marks_options *options,
    struct marks_table *table, struct marks_header *header, struct notes *notes)
{
    struct heading_reader h = {sheet, options, notes, {.year_begins = table->year_begins}};
    const size_t width = marks_header_next_table(sheet, header);
    header->columns = arena_alloc(notes->arena, (sheet->width + 1) * sizeof *header->columns);
    if (header->columns == NULL) {
        return false;
    }
    for (size_t row = header->begin; row < header->end; row++) {
        for (size_t column = 0; column < sheet->rows[row].count; column++) {
            value_dates_learn(&h.dates, sheet_text(sheet, row, column));
        }
    }
    for (enum marks_column_kind kind = 0; kind < MARKS_COLUMN_KINDS; kind++) {
        header->of[kind] = SHEET_WHOLE;
    }
    bool has_months = table->month != 0;
    for (size_t at = 0; at < sheet->width; at++) {
        struct marks_column *column = &header->columns[at];
        read_column(&h, header, at);
        has_months = has_months || column->month != 0;
        /* Numbers below a subject may be quarters too. */
        column->day_number = column->about.subject != NULL && !has_months ? 0 : column->day_number;
        column->kind = at < width ? column->kind : MARKS_NOT_READ;
        header->of[column->kind] =
            header->of[column->kind] == SHEET_WHOLE ? at : header->of[column->kind];
        table->has_days = table->has_days || column->about.day != 0 || column->day_number != 0 ||
            column->kind == MARKS_DAY;
    }
    give_months(&h, table, header->columns, width);
    for (size_t at = 0; at < width && table->has_days; at++) {
        settle_beside_days(&h, &header->columns[at]);
    }
    if (header->of[MARKS_DAY] == SHEET_WHOLE) {
        settle_finals(table, header, width);
    }
    table->has_subjects_in_rows = header->of[MARKS_SUBJECT] != SHEET_WHOLE;
    return true;
}
