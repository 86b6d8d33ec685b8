/* The header of a table of marks. It may have several lines: months above days, subjects above
 * periods, or days above kinds of work. */
#include "documents/tables/marks_private.h"
#include "documents/tables/people_private.h"
#include "proto/words/fold.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

enum { LINES_MAX = 4, TEXT_MAX = 300 };

#define USUAL_SUBJECTS                                                                                                                                                   \
    "матем*|алгебра|алгебре|геометри*|русск*|рус|литерат*|чтение|англ*|немецк*|французск*|"           \
    "иностр*|родной|родная|чеченск*|истори*|обществозн*|географи*|биологи*|физика|физике|хими*|" \
    "информатик*|музык*|изо|технологи*|труд|физкультур*|физическая|обж|обзр|окружающ*|"                \
    "астрономи*|вероятность|math*|algebra|english|history|biology|physics|chemistry"

/* Columns that hold numbers, but no marks. */
#define NO_MARKS                                                                                                                                                            \
    "ср|средн*|пропуск*|пропущ*|всего|итого|кол|количество|рейтинг|место|качество|успеваемость|" \
    "соу|процент*|возраст|смена|группа|примечани*|номер|пол|тема|задание|вес|комментари*|"             \
    "учитель|average|mean|total|count|id"

/* ---- words of titles ---- */

const char *marks_subject_within(
    const char *text, const struct marks_options *options, struct notes *notes)
{
    char title[FOLD_SIZE];
    char name[FOLD_SIZE];
    const char *best = NULL;
    (void)fold_name(text, title);
    for (size_t i = 0; i < options->subject_count; i++) {
        const char *found = strstr(title, fold_name(options->subjects[i], name));
        if (found == NULL || name[0] == '\0' ||
            (best != NULL && strlen(best) >= strlen(options->subjects[i]))) {
            continue;
        }
        /* «Труд» is no part of «сотрудник». A Cyrillic letter begins with the byte D0 or D1. */
        bool follows_letter = found - title >= 2 && ((uint8_t)found[-2] & 0xFE) == 0xD0;
        if (!follows_letter && ((uint8_t)found[strlen(name)] & 0xFE) != 0xD0) {
            best = options->subjects[i];
        }
    }
    char word[VALUE_WORD_SIZE];
    for (const char *at = text;
         best == NULL && at - text < TEXT_MAX && value_next_word(&at, word);) {
        if (value_is(word, USUAL_SUBJECTS) || value_is(word, "предмет|предмету|subject")) {
            const char *begin =
                value_is(word, USUAL_SUBJECTS) ? at - strlen(word) : at + strspn(at, ": ");
            size_t size = strcspn(begin, ",;:(_0123456789");
            while (size > 0 && strchr(" -", begin[size - 1]) != NULL) {
                size--;
            }
            best = size > 0 ? notes_excerpt(notes, notes_format(notes, "%.*s", (int)size, begin))
                            : NULL;
        }
    }
    return best;
}

unsigned marks_month_within(const char *text)
{
    char word[VALUE_WORD_SIZE];
    char date[VALUE_WORD_SIZE + 16];
    unsigned month = 0;
    for (const char *at = text; at - text < TEXT_MAX && value_next_word(&at, word);) {
        uint32_t day;
        (void)snprintf(date, sizeof date, "1 %s 2000", word);
        if (!isdigit((unsigned char)word[0]) &&
            value_date(date, &(struct value_dates){0}, &day) == VALUE_DATE_OK) {
            if (month != 0) {
                return 0; /* «сентябрь — октябрь» */
            }
            month = day / 100 % 100;
        }
    }
    return month;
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
    uint32_t day;
    struct value_period period;
    (void)table_filled(sheet, row, &first);
    first += strcmp(sheet_text(sheet, row, first), "№") == 0 ? 2 : 0;
    const char *text = sheet_text(sheet, row, first);
    *name_column = first - 1;
    return first > 0 && person_name_words(sheet_text(sheet, row + 1, first - 1)) > 1 &&
        (value_date(text, &(struct value_dates){.year_begins = 20000101}, &day) !=
                VALUE_DATE_WRONG ||
            value_period(text, &period) || value_has(text, USUAL_SUBJECTS));
}

static bool find_name_column(const struct sheet *sheet, size_t row, size_t *name_column)
{
    enum { LEFT_COLUMNS = 10 };
    size_t first;
    if (table_filled(sheet, row, &first) < 2) {
        return false;
    }
    for (size_t column = first; column < first + LEFT_COLUMNS; column++) {
        if (names_pupils(sheet_text(sheet, row, column))) {
            *name_column = column;
            return true;
        }
    }
    return is_bare_header(sheet, row, name_column);
}

bool marks_header_find(
    const struct sheet *sheet, size_t from, size_t to, struct marks_header *header)
{
    size_t name = 0;
    size_t row = from;
    size_t first;
    to = to < sheet->row_count ? to : sheet->row_count;
    while (row < to && !find_name_column(sheet, row, &name)) {
        row++;
    }
    if (row >= to) {
        return false;
    }
    header->begin = row;
    header->end = row + 1;
    header->of[MARKS_NAME] = name;
    /* The other lines of a header are empty from the names to the left. */
    while (header->end < sheet->row_count && header->end - header->begin < LINES_MAX &&
        table_filled(sheet, header->end, &first) > 0 && first > name) {
        header->end++;
    }
    while (header->begin > from && header->end - header->begin < LINES_MAX &&
        table_filled(sheet, header->begin - 1, &first) > 0 && first > name &&
        !people_is_sentence(sheet_text(sheet, header->begin - 1, first))) {
        header->begin--;
    }
    return true;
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
    return value_is(heading, "предмет|учебный предмет|дисциплина|subject|course") ? MARKS_SUBJECT
        : value_is(heading, "дата|дата урока|дата оценки|дата отметки|число|date|day") ? MARKS_DAY
        : value_is(heading, "период|учебный период|четверть|триместр|полугодие|period|term")
        ? MARKS_PERIOD
        : value_is(heading, "работа|вид работы|тип работы|форма контроля|work") ? MARKS_WORK
                                                                                : MARKS_CELLS;
}

struct heading_reader {
    const struct sheet *sheet;
    const struct marks_options *options;
    struct notes *notes;
    struct value_dates dates;
    unsigned month;
};

static uint32_t day_of(struct heading_reader *h, const char *text, struct place place)
{
    unsigned number;
    uint32_t day = 0;
    size_t size = strlen(text);
    if (value_number(text, &number) && number <= 31) {
        text = h->month != 0 ? notes_format(h->notes, "%u.%02u", number, h->month) : "";
    } else if (h->sheet->name != NULL && size >= 3 && size <= 4 &&
        strcmp(text + size - 2, ".1") == 0) {
        text = notes_format(
            h->notes, "%s0", text); /* A spreadsheet keeps "05.10" as the number 5.1. */
    }
    enum value_date_result result = value_date(text, &h->dates, &day);
    return result == VALUE_DATE_AMBIGUOUS ? value_date_at(text, &h->dates, place, h->notes) : day;
}

static void take_heading(
    struct heading_reader *h, const char *text, struct place place, struct marks_column *column)
{
    struct marks_about *about = &column->about;
    const char *space = strchr(text, ' ');
    uint32_t day = day_of(h, text, place);
    if (day == 0 && space != NULL && isdigit((unsigned char)text[0]) &&
        memchr(text, '.', (size_t)(space - text))) {
        day = day_of(
            h, notes_format(h->notes, "%.*s", (int)(space - text), text), place); /* «14.10 к/р» */
        about->work = day != 0 ? space + 1 : about->work;
    }
    unsigned weekday;
    if (day != 0) {
        about->day = day;
    } else if (marks_month_within(text) != 0) {
        h->month = marks_month_within(text);
    } else if (value_period(text, &about->period) ||
        value_is(text, "оценка|отметка|оценки|отметки|балл|mark|score|предметы|даты|дата|число")) {
        return;
    } else if (value_has(text, NO_MARKS) || value_begins(text, "n|no") ||
        strncmp(text, "№", strlen("№")) == 0) {
        column->kind = MARKS_NOT_READ;
    } else if (about->day != 0 && !value_has(text, USUAL_SUBJECTS)) {
        about->work = value_weekday(text, &weekday) ? about->work : text;
    } else if (!isdigit((unsigned char)text[0]) && !value_weekday(text, &weekday)) {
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
    while (is_first_of_several && text[0] == '\0' && column > header->of[MARKS_NAME] + 1 &&
        sheet_text(sheet, row + 1, column)[0] != '\0') {
        text = sheet_text(sheet, row, --column);
    }
    return text;
}

static void read_column(struct heading_reader *h, struct marks_header *header, size_t at)
{
    struct marks_column *column = &header->columns[at];
    size_t lines = 0;
    *column = (struct marks_column){.kind = MARKS_CELLS, .heading = ""};
    for (size_t row = header->begin; row < header->end; row++) {
        const char *text = heading_at(h->sheet, header, row, at);
        /* A remark such as «(дд.мм)» does not change what the column is. */
        if (!value_is_none(text) && text[0] != '(' && text[0] != '[') {
            take_heading(h, text, sheet_place(h->sheet, row, at), column);
            column->heading = lines++ == 0
                ? text
                : notes_format(h->notes, "%.200s %.200s", column->heading, text);
        }
    }
    if (at == header->of[MARKS_NAME]) {
        column->kind = MARKS_NAME;
    } else if (lines == 0 || kind_named(column->heading) != MARKS_CELLS) {
        column->kind = lines == 0 ? MARKS_NOT_READ : kind_named(column->heading);
    } else if (column->about.day == 0 && !marks_is_period(column->about.period) &&
        (column->about.subject == NULL ||
            (at < header->of[MARKS_NAME] && !value_has(column->about.subject, USUAL_SUBJECTS))) &&
        !value_has(column->heading, "оценк*|отметк*|балл|mark|score")) {
        column->kind = MARKS_NOT_READ;
    }
    const char *chosen = table_chosen(h->options->choices, h->sheet, SHEET_WHOLE, at);
    column->kind = chosen != NULL && chosen[0] == '\0' && column->kind != MARKS_NAME
        ? MARKS_NOT_READ
        : column->kind;
}

bool marks_header_read(const struct sheet *sheet, const struct marks_options *options,
    unsigned month, struct marks_header *header, struct notes *notes)
{
    struct heading_reader h = {sheet, options, notes, {.year_begins = options->year_begins}, month};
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
        header->of[kind] = kind == MARKS_NAME ? header->of[kind] : SHEET_WHOLE;
    }
    for (size_t column = 0; column < sheet->width; column++) {
        read_column(&h, header, column);
        size_t *first = &header->of[header->columns[column].kind];
        *first = *first == SHEET_WHOLE ? column : *first;
    }
    return true;
}
