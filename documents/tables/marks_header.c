/* The header of a table of marks. It may have several lines: months above days, subjects above
 * periods, or days above kinds of work. */
#include "documents/tables/marks_private.h"
#include "documents/tables/people_private.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

enum { TEXT_MAX = 300, RUN_MAX = 64 };

/* Columns that hold numbers, but no marks. */
#define NO_MARKS                                                                                                                                                            \
    "ср|средн*|пропуск*|пропущ*|всего|итого|кол|количество|рейтинг|место|качество|успеваемость|" \
    "соу|опоздани*|процент*|возраст|смена|группа|примечани*|номер|пол|тема|задание|вес|"                 \
    "комментари*|"                                                                                                                                                \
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

/* ---- what a cell means ---- */

static bool names_pupils(const char *text)
{
    int field = text[0] != '\0' && !isdigit((unsigned char)text[0]) && strlen(text) < TEXT_MAX
        ? people_field_of(text)
        : TABLE_NOT_READ;
    return (field == PEOPLE_NAME || field == PEOPLE_SURNAME ||
               value_is(text, "список*|ФИО дата|ФИО число")) &&
        !value_has(text, PEOPLE_STAFF_WORDS);
}

static bool has_year(const char *text)
{
    return strstr(text, "20") != NULL && value_has(text, "учебный|уч|год|года") &&
        strpbrk(text, "-/") != NULL && isdigit((unsigned char)text[0]);
}

struct heading marks_heading_of(const void *arg, const char *text)
{
    (void)arg;
    if (strlen(text) <= 2 && text[0] != 'I' && text[0] != 'V' && text[0] != 'Q') {
        return (struct heading){
            .sense = isdigit((unsigned char)text[0]) ? HEADING_PLAIN : HEADING_UNKNOWN};
    }
    const enum heading_sense sense = names_pupils(text) ? HEADING_KEY
        : names_subjects(text)                          ? HEADING_MARGIN
        : names_weights(text) || names_works(text)      ? HEADING_LINE
        : value_is(text, "учитель|преподаватель")       ? HEADING_FIELD
        : names_time(text) || has_year(text) ||
            value_is(text, "дата|дата урока|оценка|отметка|оценки|отметки|период|четверть")
        ? HEADING_VALUE
        : HEADING_UNKNOWN;
    if (sense != HEADING_UNKNOWN) {
        return (struct heading){.sense = sense};
    }
    /* «Марта Иванова» is no month. */
    const bool is_name = person_name_words(text) > 1;
    const bool is_text = (!is_name && people_is_sentence(text)) || value_is(text, "средний балл");
    if (!is_name && month_within(text) != 0 && strchr(text, ':') == NULL) {
        return (struct heading){is_text ? HEADING_TEXT : HEADING_VALUE, .is_placed = true};
    }
    const bool is_work = !is_name && value_work_kind(text, 0) != 0;
    return (struct heading){is_text                    ? HEADING_TEXT
            : is_work || title_has_usual_subject(text) ? HEADING_PLAIN
                                                       : HEADING_UNKNOWN,
        .is_placed = is_work};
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

bool marks_goes_on(const void *arg, const struct header *above, size_t row)
{
    (void)arg;
    size_t first;
    (void)table_filled(above->sheet, row, &first);
    return above->lines == 1 && first > above->corner &&
        kind_named(sheet_text(above->sheet, above->main, first)) >= MARKS_SUBJECT &&
        !names_pupils(sheet_text(above->sheet, row, first)) &&
        !names_pupils(sheet_text(above->sheet, row, first + 1));
}

struct heading_reader {
    const struct sheet *sheet;
    const struct header *head;
    struct title_subjects subjects;
    struct notes *notes;
    struct value_dates dates;
};

static bool take_day(struct heading_reader *h, const char *text, struct marks_column *column)
{
    size_t size = strlen(text);
    if (h->sheet->name != NULL && size >= 3 && size <= 4 && strcmp(text + size - 2, ".1") == 0) {
        /* A spreadsheet keeps "05.10" as the number 5.1. */
        text = notes_format(h->notes, "%s0", text);
    }
    const bool is_day = value_date(text, &h->dates, &column->about.day) != VALUE_DATE_WRONG;
    column->day_text = is_day ? text : column->day_text;
    return is_day;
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

/* «Итог» below «1 четверть» is the mark of the quarter, unless the column to its left has that. */
static bool take_period(const char *text, struct marks_column *column)
{
    struct value_period period;
    if (!value_period(text, &period)) {
        return false;
    }
    const struct marks_column *left = column - 1;
    const bool follows_final = left->kind == MARKS_CELLS && left->about.day == 0 &&
        left->day_number == 0 && value_has_period(left->about.period) &&
        left->about.subject == column->about.subject;
    if (period.kind != ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_OVERALL ||
        column->about.period.number == 0 || follows_final) {
        column->about.period = period;
    }
    column->is_final |= column->about.period.number != period.number;
    return true;
}

static void take_heading(struct heading_reader *h, const char *text, struct marks_column *column)
{
    struct marks_about *about = &column->about;
    const char *space = strchr(text, ' ');
    unsigned number;
    if (value_number(text, &number) && number <= 31) {
        /* «Четверть» above «1 | 2» */
        const char *last = strrchr(column->heading, ' ');
        if (column->heading[0] == '\0' ||
            !value_period(
                notes_format(h->notes, "%s %.40s", text, last != NULL ? last : column->heading),
                &about->period)) {
            column->day_number = column->day_number != 0 ? column->day_number : number;
        }
        return;
    }
    if (take_day(h, text, column)) {
        return;
    }
    const unsigned year = marks_year_within(text, h->notes);
    /* «ср» is a Wednesday or a work, if another line has its day. */
    const bool is_wednesday = value_is(text, "ср") && strchr(text, '.') == NULL;
    column->needs_day |= is_wednesday;
    if (space != NULL && isdigit((unsigned char)text[0]) &&
        memchr(text, '.', (size_t)(space - text)) &&
        take_day(h, notes_format(h->notes, "%.*s", (int)(space - text), text), column)) {
        about->work = space + 1; /* «14.10 к/р» */
    } else if (year != 0) {
        const struct title_facts facts = title_read(text, h->subjects, h->notes).facts;
        about->year = year;
        about->period = value_has_period(facts.period) ? facts.period : about->period;
        about->subject = facts.subject != NULL ? facts.subject : about->subject;
    } else if (month_within(text) != 0 || take_period(text, column) ||
        value_is(text,
            "оценка|отметка|оценки|отметки|балл|mark|score|предметы|даты|дата|число|"
            "четверть|четверти|триместр|полугодие")) {
        return;
    } else if ((value_has(text, NO_MARKS) && !is_wednesday) || value_begins(text, "n|no") ||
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

/* ---- wide cells that are not merged ---- */

/* The place of a day or a period in the school year, or 0. */
static uint32_t rank_of(const struct heading_reader *h, const char *text, bool *is_day)
{
    enum { AFTER_NUMBERS = 10 };
    struct value_period period;
    uint32_t day = 0;
    *is_day = value_number(text, &day) || value_date(text, &h->dates, &day) != VALUE_DATE_WRONG;
    return *is_day                     ? day
        : !value_period(text, &period) ? 0
        : period.number != 0           ? period.number
                                       : AFTER_NUMBERS + period.kind;
}

/* The columns of one wide cell end where the line below it begins anew: «I | II | I». */
static size_t end_of_run(const struct heading_reader *h, const char *const *below, size_t begin)
{
    uint32_t last = 0;
    bool was_day = false;
    size_t end = begin;
    for (; end < h->head->width && below[end][0] != '\0' && kind_named(below[end]) == MARKS_CELLS;
         end++) {
        bool is_day;
        const uint32_t rank = rank_of(h, below[end], &is_day);
        bool is_repeated = false;
        for (size_t at = end; !is_day && at-- > begin && at + RUN_MAX > end;) {
            is_repeated |= below[at] != below[end] && strcmp(below[at], below[end]) == 0;
        }
        if (is_repeated || (rank != 0 && rank < last && is_day == was_day)) {
            break;
        }
        was_day = rank != 0 ? is_day : was_day;
        last = rank != 0 ? rank : last;
    }
    return end;
}

/* Whether a mark would go to another place without the heading. Days need no period. */
static bool is_wide(const struct heading_reader *h, const char *text, const char *below)
{
    if (text[0] == '\0') {
        return false;
    }
    const struct title_facts facts = title_read(text, h->subjects, h->notes).facts;
    return facts.year != 0 || facts.subject != NULL ||
        (value_has_period(facts.period) && !names_time(below) &&
            !value_number(below, &(unsigned){0}));
}

/* People also type a year, a period or a subject above the middle of its columns. Days may fall
 * below one subject too, so they tell that only if the first heading of the line is typed so. */
static void center_line(struct heading_reader *h, size_t row, const char **texts,
    const char *const *below, struct marks_column *columns)
{
    bool is_first = true;
    bool is_centered = false;
    for (size_t at = h->head->margin, end; at<h->head->width; at = end> at ? end : at + 1) {
        size_t count = 0;
        size_t last = at;
        bool is_day;
        end = end_of_run(h, below, at);
        for (size_t i = at; i < end; i++) {
            const bool is_heading = is_wide(h, sheet_text(h->sheet, row, i), below[i]);
            count += is_heading;
            last = is_heading ? i : last;
        }
        if (end == at || sheet_text(h->sheet, row, at)[0] != '\0') {
            is_first = is_first && end == at;
            continue;
        }
        (void)rank_of(h, below[at], &is_day);
        for (size_t i = at; is_first && i < h->head->width && !is_centered; i++) {
            is_centered = below[i][0] != '\0' && is_wide(h, sheet_text(h->sheet, row, i), below[i]);
        }
        for (size_t i = at; i < end && (is_centered || (!is_day && count == 1)); i++) {
            texts[i] = count == 1 && i < last ? texts[last] : texts[i];
            columns[i].is_unsure |= count != 1;
        }
        is_first = false;
    }
}

/* The heading of each column in one line. A wide cell that is not merged is followed by empty ones.
 * `below` is the line below it, or NULL. */
static const char **read_line(
    struct heading_reader *h, size_t row, const char *const *below, struct marks_column *columns)
{
    const struct sheet *sheet = h->sheet;
    const char **texts = arena_alloc(h->notes->arena, (sheet->width + 1) * sizeof *texts);
    bool is_merged = false;
    for (size_t at = 0; texts != NULL && at < sheet->width; at++) {
        const char *text = sheet_spread(sheet, row, at);
        is_merged |=
            at > h->head->margin && text[0] != '\0' && text == sheet_spread(sheet, row, at - 1);
        texts[at] = row > h->head->begin && text == sheet_spread(sheet, row - 1, at) ? "" : text;
    }
    if (texts == NULL || below == NULL || is_merged) {
        return texts;
    }
    for (size_t at = h->head->margin + 1; at < sheet->width; at++) {
        /* A work is of one day, a mean of none, and a heading ends with the one above it. */
        if (sheet_spread(sheet, row, at)[0] == '\0' && below[at][0] != '\0' &&
            value_work_kind(texts[at - 1], 0) == 0 &&
            !(isdigit((unsigned char)texts[at - 1][0]) && strcmp(below[at], "Ср") == 0) &&
            (row == h->head->begin || !is_wide(h, sheet_text(sheet, row - 1, at), "") ||
                value_number(below[at], &(unsigned){0}))) {
            texts[at] = texts[at - 1];
        }
    }
    center_line(h, row, texts, below, columns);
    return texts;
}

/* ---- the whole header ---- */

/* MARKS_WEIGHT or MARKS_WORK for a line that has such a name. */
static enum marks_column_kind name_of_line(const struct header *head, size_t row)
{
    size_t first;
    (void)table_filled(head->sheet, row, &first);
    const char *text =
        row != head->main && first <= head->corner ? sheet_text(head->sheet, row, first) : "";
    return names_weights(text) ? MARKS_WEIGHT : names_works(text) ? MARKS_WORK : MARKS_NOT_READ;
}

static void read_column(
    struct heading_reader *h, const char **const *lines, struct marks_column *column, size_t at)
{
    const struct header *header = h->head;
    const struct marks_about *about = &column->about;
    column->kind = MARKS_CELLS;
    column->heading = "";
    for (size_t line = 0; line < header->lines; line++) {
        if (lines[line] == NULL) {
            continue;
        }
        const unsigned month = month_within(sheet_spread(h->sheet, header->begin + line, at));
        const char *text = take_weight(h, lines[line][at], &column->about.weight);
        column->month = month != 0 ? month : column->month;
        /* A remark such as «(дд.мм)» does not change what the column is. */
        if (!value_is_none(text) && text[0] != '(' && text[0] != '[') {
            take_heading(h, text, column);
            column->heading = column->heading[0] == '\0'
                ? text
                : notes_format(h->notes, "%.200s %.200s", column->heading, text);
        }
    }
    /* A number below a whole date counts its lessons, and one below «Год» numbers the columns. */
    if (about->day != 0 || at <= header->corner || column->is_final ||
        (value_has_period(about->period) && month_within(column->heading) == 0)) {
        column->day_number = 0;
    }
    if (at == header->corner) {
        column->kind = header->has_key ? MARKS_NAME : MARKS_SUBJECT;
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
    column->kind = column->is_unsure || at >= header->width ||
            (column->needs_day && about->day == 0 && column->day_number == 0)
        ? MARKS_NOT_READ
        : column->kind;
    column->day_number = column->kind == MARKS_CELLS ? column->day_number : 0;
}

void marks_header_read(struct header *head, struct title_subjects subjects, struct notes *notes)
{
    const struct sheet *sheet = head->sheet;
    struct heading_reader h = {
        sheet, head, subjects, notes, {.year_begins = MARKS_ANY_YEAR_BEGINS}};
    struct marks_header *header = arena_alloc(notes->arena, sizeof *header);
    /* Each column has one to its left. */
    struct marks_column *columns = arena_alloc(notes->arena, (sheet->width + 2) * sizeof *columns);
    const char ***lines = arena_alloc(notes->arena, head->lines * sizeof *lines);
    const char **below = NULL;
    if (header == NULL || columns++ == NULL || lines == NULL) {
        return;
    }
    for (size_t row = head->begin; row < head->end; row++) {
        for (size_t column = 0; column < sheet->rows[row].count; column++) {
            value_dates_learn(&h.dates, sheet_text(sheet, row, column));
        }
    }
    for (size_t row = head->end; row-- > head->begin;) {
        if (name_of_line(head, row) == MARKS_NOT_READ) {
            lines[row - head->begin] = below = read_line(&h, row, below, columns);
        }
    }
    *header = (struct marks_header){.dates = h.dates, .columns = columns};
    for (enum marks_column_kind kind = 0; kind < MARKS_COLUMN_KINDS; kind++) {
        header->of[kind] = SHEET_WHOLE;
    }
    for (size_t at = 0; at < sheet->width; at++) {
        read_column(&h, lines, &columns[at], at);
        size_t *first = &header->of[columns[at].kind];
        *first = *first == SHEET_WHOLE ? at : *first;
    }
    head->columns = header;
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
        title_read(about->subject, h->subjects, h->notes).facts.subject == NULL) {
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
    bool is_of_period = table->found->facts.period.number != 0;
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

static void take_named_line(struct heading_reader *h, size_t row, struct marks_column *columns)
{
    const enum marks_column_kind name = name_of_line(h->head, row);
    for (size_t at = h->head->corner + 1; name != MARKS_NOT_READ && at < h->head->width; at++) {
        const char *text = sheet_spread(h->sheet, row, at);
        if (name == MARKS_WEIGHT && !value_is_none(text)) {
            columns[at].about.weight =
                marks_weight_read(text, sheet_place(h->sheet, row, at), h->notes);
        } else if (!value_is_none(text)) {
            columns[at].about.work = take_weight(h, text, &columns[at].about.weight);
        }
    }
}

/* «Вес» stands in the header, between the rows, or below the last. */
static void take_named_lines(
    struct heading_reader *h, const struct found_table *found, struct marks_column *columns)
{
    const struct sheet *sheet = h->sheet;
    for (size_t row = h->head->begin; row < h->head->end; row++) {
        take_named_line(h, row, columns);
    }
    for (size_t row = found->begin;
         row < h->head->rows_end && (row < found->end || found->kinds[row] != TABLE_DATA); row++) {
        if (found->kinds[row] != TABLE_LINE) {
            continue;
        }
        take_named_line(h, row, columns);
        if (row + 1 == h->head->rows_end && h->head->next != NULL &&
            sheet->rows[row].number + 1 == sheet->rows[row + 1].number) {
            notes_add(h->notes, NOTE_WARNING, sheet_place(sheet, row, SHEET_WHOLE), "%s",
                NOTES_IN(h->notes,
                    "this line is read with the table above it. If it belongs to the next one, put "
                    "an empty row above it",
                    "Эта строка отнесена к таблице над ней. Если она из следующей, вставьте над "
                    "ней пустую строку"));
        }
    }
}

bool marks_header_settle(struct marks_header *header, struct marks_table *table,
    struct title_subjects subjects, struct notes *notes)
{
    const struct header *head = table->found->head;
    const size_t size = (head->sheet->width + 1) * sizeof *header->columns;
    struct marks_column *columns = head->columns != NULL ? arena_alloc(notes->arena, size) : NULL;
    if (columns == NULL) {
        return false;
    }
    *header = *(const struct marks_header *)head->columns;
    header->columns = memcpy(columns, header->columns, size);
    header->dates.year_begins = table->year_begins;
    struct heading_reader h = {head->sheet, head, subjects, notes, header->dates};
    bool has_months = table->month != 0;
    for (size_t at = 0; at < head->width; at++) {
        struct marks_column *column = &columns[at];
        if (column->day_text != NULL) {
            column->about.day = value_date_at(
                column->day_text, &h.dates, sheet_place(head->sheet, head->main, at), notes);
            column->kind = column->about.day != 0 ? column->kind : MARKS_NOT_READ;
        }
        has_months = has_months || column->month != 0;
        /* Numbers below a subject may be quarters too. */
        column->day_number = column->about.subject != NULL && !has_months ? 0 : column->day_number;
        table->has_days = table->has_days || column->about.day != 0 || column->day_number != 0 ||
            column->kind == MARKS_DAY;
    }
    give_months(&h, table, columns, head->width);
    for (size_t at = 0; at < head->width && table->has_days; at++) {
        settle_beside_days(&h, &columns[at]);
    }
    take_named_lines(&h, table->found, columns);
    if (header->of[MARKS_DAY] == SHEET_WHOLE) {
        settle_finals(table, header, head->width);
    }
    table->has_subjects_in_rows = header->of[MARKS_SUBJECT] != SHEET_WHOLE;
    return true;
}
