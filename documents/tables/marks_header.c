/* Reads the header of a table of marks. It may have several lines: months above days, subjects
 * above periods, or days above kinds of work. Do not add rules here: see marks_guess.c. */
#include "documents/tables/marks_private.h"
#include "documents/tables/people_private.h"

#include <ctype.h>
#include <string.h>

enum { TEXT_MAX = 300, RUN_MAX = 64, SUNDAY = 7, TOP_MARK = 5 };

/* The headings of columns whose numbers are not marks. */
#define NO_MARKS                                                                                                                                                            \
    "ср|средн*|пропуск*|пропущ*|всего|итого|кол|количество|рейтинг|место|качество|успеваемость|" \
    "соу|опоздани*|процент*|возраст|смена|группа|примечани*|номер|пол|тема|задание|вес|"                 \
    "комментари*|"                                                                                                                                                \
    "учитель|average|mean|total|count|id"

unsigned marks_month_within(const char *text)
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

bool marks_names_marks(const char *text)
{
    return value_is(text, "оценка|отметка|оценки|отметки|балл|mark|score");
}

bool marks_names_final(const char *text)
{
    return value_has(text, "период|четверть|четвертная|триместр|полугодие") &&
        value_begins(text, "оценка|отметка|итог*|за|четвертная");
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
    /* A name such as «Марта Иванова» must not be taken for a month. */
    const bool is_name = person_name_words(text) > 1;
    const bool is_text = (!is_name && people_is_sentence(text)) || value_is(text, "средний балл");
    if (!is_name && marks_month_within(text) != 0 && strchr(text, ':') == NULL) {
        return (struct heading){is_text ? HEADING_TEXT : HEADING_VALUE, .is_placed = true};
    }
    const bool is_work = !is_name && value_work_kind(text, 0) != 0;
    return (struct heading){is_text                    ? HEADING_TEXT
            : is_work || title_has_usual_subject(text) ? HEADING_PLAIN
                                                       : HEADING_UNKNOWN,
        .is_placed = is_work};
}

/* ---- its columns ---- */

static markup_role role_named(const char *heading)
{
    static const markup_role of_people[PEOPLE_FIELDS] = {[PEOPLE_GIVEN] = AS_GIVEN,
        [PEOPLE_PATRONYMIC] = AS_PATRONYMIC,
        [PEOPLE_BORN] = AS_BORN,
        [PEOPLE_CLASS] = AS_CLASS};
    int field = strlen(heading) < TEXT_MAX ? people_field_of(heading) : TABLE_NOT_READ;
    if (field != TABLE_NOT_READ) {
        return of_people[field];
    }
    return names_weights(heading)                                                      ? AS_WEIGHT
        : names_subjects(heading)                                                      ? AS_SUBJECT
        : value_is(heading, "дата|дата урока|дата оценки|дата отметки|число|date|day") ? AS_DAY
        : value_is(heading, "период|учебный период|четверть|триместр|полугодие|period|term")
        ? AS_PERIOD
        : names_works(heading) ? AS_WORK
                               : AS_VALUE;
}

bool marks_goes_on(const void *arg, const struct header *above, size_t row)
{
    (void)arg;
    size_t first;
    (void)table_filled(above->sheet, row, &first);
    return above->lines == 1 && first > above->corner &&
        markup_role_is(role_named(sheet_text(above->sheet, above->main, first)), MARKUP_NARROW) &&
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

static bool is_date(const char *text)
{
    const struct value_dates dates = {.year_begins = MARKS_ANY_YEAR_BEGINS};
    return value_date(text, &dates, &(uint32_t){0}) != VALUE_DATE_WRONG;
}

const char *marks_date_within(
    const struct sheet *sheet, const char *text, const char **work, struct notes *notes)
{
    const char *space = strchr(text, ' ');
    if (!is_date(text) && space != NULL && isdigit((unsigned char)text[0]) &&
        memchr(text, '.', (size_t)(space - text))) {
        text = notes_format(notes, "%.*s", (int)(space - text), text);
        *work = is_date(text) ? space + 1 : *work;
    }
    const size_t size = strlen(text);
    if (sheet->name != NULL && size >= 3 && size <= 4 && strcmp(text + size - 2, ".1") == 0) {
        /* A spreadsheet keeps "05.10" as the number 5.1. */
        text = notes_format(notes, "%s0", text);
    }
    return is_date(text) ? text : NULL;
}

const char *marks_take_weight(const char *text, unsigned *weight, struct notes *notes)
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
            return notes_format(notes, "%.*s", (int)size, text);
        }
    }
    return text;
}

/* «Итог» below «1 четверть» is the mark of the quarter, unless the column to its left has that. */
static markup_role take_period(struct value_period period, struct marks_column *column)
{
    const struct marks_column *left = column - 1;
    const bool follows_final = left->role == AS_VALUE && left->about.day == 0 &&
        left->about.day_number == 0 && value_has_period(left->about.period) &&
        left->about.subject == column->about.subject;
    const bool is_own = period.kind != ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_OVERALL ||
        column->about.period.number == 0 || follows_final;
    column->about.period = is_own ? period : column->about.period;
    column->about.is_final |= !is_own;
    return is_own ? AS_PERIOD : AS_LABEL;
}

/* A number below a heading like «Четверть» is a period. Otherwise the first number is the day. */
static markup_role take_number(
    struct heading_reader *h, const char **text, unsigned number, struct marks_column *column)
{
    const char *last = strrchr(column->heading, ' ');
    const char *period =
        notes_format(h->notes, "%s %.40s", *text, last != NULL ? last : column->heading);
    if (column->heading[0] != '\0' && value_period(period, &column->about.period)) {
        *text = period;
        return AS_PERIOD;
    }
    if (column->about.day_number != 0) {
        return AS_LABEL;
    }
    column->about.day_number = number;
    return AS_DAY;
}

static markup_role take_heading(
    struct heading_reader *h, const char *text, struct marks_column *column)
{
    struct marks_about *about = &column->about;
    struct value_period period;
    unsigned weekday = 0;
    const char *date = marks_date_within(h->sheet, text, &about->work, h->notes);
    if (date != NULL) {
        (void)value_date(date, &h->dates, &about->day);
        return AS_DAY;
    }
    /* «ср» is a Wednesday or a work, if another line has its day. */
    const bool is_wednesday = value_is(text, "ср") && strchr(text, '.') == NULL;
    column->needs_day |= is_wednesday;
    (void)value_weekday(text, &weekday);
    if (marks_year_within(text, h->notes) != 0) {
        const struct title_facts facts = title_read(text, h->subjects, h->notes).facts;
        about->period = value_has_period(facts.period) ? facts.period : about->period;
        about->subject = facts.subject != NULL ? facts.subject : about->subject;
        return facts.month != 0 ? AS_MONTH : AS_YEAR;
    }
    if (marks_month_within(text) != 0) {
        return AS_MONTH;
    }
    if (value_period(text, &period)) {
        return take_period(period, column);
    }
    if (marks_names_marks(text) ||
        value_is(text, "предметы|даты|дата|число|четверть|четверти|триместр|полугодие")) {
        return AS_LABEL;
    }
    if ((value_has(text, NO_MARKS) && !is_wednesday) || value_begins(text, "n|no") ||
        strncmp(text, "№", strlen("№")) == 0) {
        column->role = AS_NONE;
    } else if (marks_names_final(text)) {
        about->is_final = true;
        return value_has_period(about->period) ? AS_LABEL : AS_PERIOD;
    } else if ((about->day != 0 || about->day_number != 0) && !title_has_usual_subject(text)) {
        /* There are no lessons on Sunday, so «вс» probably means something else. */
        return weekday == SUNDAY ? AS_PART : weekday == 0 ? AS_WORK : AS_LABEL;
    } else if (!isdigit((unsigned char)text[0]) && weekday == 0) {
        about->subject = text;
        return AS_SUBJECT;
    }
    return AS_LABEL;
}

/* ---- wide cells that are not merged ---- */

/* Returns a number that sorts the days or the periods of a school year, or 0 for other texts. */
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

/* Returns the column where the header line `below` restarts: the last one in «I | II | I». */
static size_t end_of_run(const struct heading_reader *h, const char *const *below, size_t begin)
{
    uint32_t last = 0;
    bool was_day = false;
    size_t end = begin;
    for (; end < h->head->width && below[end][0] != '\0' && role_named(below[end]) == AS_VALUE;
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

/* Whether the heading names a year, a subject, or a period that has no days or periods below it. */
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

/* Applies a year, period or subject typed above the middle of its columns to all of them. Days also
 * restart within one subject, so they mark an edge only if the first heading is centred. */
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
            columns[i].is_uncertain |= count != 1;
        }
        is_first = false;
    }
}

/* Returns the heading of each column in one line. A wide cell that is not merged is followed by
 * empty ones. `below` is the line below it, or NULL. */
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
        /* An empty cell continues the heading on its left, except a kind of work, a day before a
         * mean («Ср»), and where a new heading begins in the line above. */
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

static markup_role name_of_line(const struct header *head, size_t row)
{
    size_t first;
    (void)table_filled(head->sheet, row, &first);
    const char *text =
        row != head->main && first <= head->corner ? sheet_text(head->sheet, row, first) : "";
    return names_weights(text) ? AS_WEIGHT : names_works(text) ? AS_WORK : AS_NONE;
}

static void replace_role(struct marks_column *column, markup_role role, markup_role by)
{
    for (size_t line = 0; line < HEADER_LINES_MAX; line++) {
        column->roles[line] = column->roles[line] == role ? by : column->roles[line];
    }
}

static void drop_day_number(struct marks_column *column)
{
    for (size_t line = 0; line < HEADER_LINES_MAX; line++) {
        if (column->roles[line] == AS_DAY && value_number(column->texts[line], &(unsigned){0}) &&
            column->about.day_number != 0) {
            column->roles[line] = AS_LABEL;
        }
    }
    column->about.day_number = 0;
}

static void read_cell(
    struct heading_reader *h, const char *whole, struct marks_column *column, size_t line)
{
    unsigned weight = 0;
    unsigned number;
    markup_role role = AS_LABEL;
    const char *text = marks_take_weight(whole, &weight, h->notes);
    column->texts[line] = whole;
    /* A remark such as «(дд.мм)» does not change what the column is. */
    if (!value_is_none(text) && text[0] != '(' && text[0] != '[') {
        role = value_number(text, &number) && number <= 31
            ? take_number(h, &column->texts[line], number, column)
            : take_heading(h, text, column);
        column->heading = column->heading[0] == '\0'
            ? text
            : notes_format(h->notes, "%.200s %.200s", column->heading, text);
    }
    column->roles[line] = role == AS_LABEL && weight != 0 ? AS_WEIGHT : role;
}

static void read_column(
    struct heading_reader *h, const char **const *lines, struct marks_column *column, size_t at)
{
    const struct header *header = h->head;
    const struct marks_about *about = &column->about;
    column->role = AS_VALUE;
    column->heading = "";
    for (size_t line = 0; line < header->lines; line++) {
        if (lines[line] != NULL) {
            read_cell(h, lines[line][at], column, line);
        }
    }
    /* A number below a whole date counts its lessons, and one below «Год» numbers the columns. */
    if (about->day != 0 || at <= header->corner || about->is_final ||
        (value_has_period(about->period) && marks_month_within(column->heading) == 0)) {
        drop_day_number(column);
    }
    if (at == header->corner) {
        column->role = header->has_key ? AS_PUPIL : AS_SUBJECT;
        return;
    }
    if (column->heading[0] == '\0' || role_named(column->heading) != AS_VALUE) {
        column->role = column->heading[0] == '\0' ? AS_NONE : role_named(column->heading);
    } else if (about->day == 0 && column->about.day_number == 0 &&
        !value_has_period(about->period) && !column->about.is_final &&
        (about->subject == NULL ||
            (at < header->corner && !title_has_usual_subject(about->subject))) &&
        !value_has(column->heading, "оценк*|отметк*|балл|mark|score")) {
        column->role = AS_NONE;
    }
    column->role = column->is_uncertain || at >= header->width ||
            (column->needs_day && about->day == 0 && column->about.day_number == 0)
        ? AS_NONE
        : column->role;
    column->about.day_number = column->role == AS_VALUE ? about->day_number : 0;
}

void marks_header_read(struct header *head, struct title_subjects subjects, struct notes *notes)
{
    const struct sheet *sheet = head->sheet;
    struct heading_reader h = {
        sheet, head, subjects, notes, {.year_begins = MARKS_ANY_YEAR_BEGINS}};
    struct marks_header *header = arena_alloc(notes->arena, sizeof *header);
    /* One extra element comes first, so that every column has a left neighbour. */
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
        if (name_of_line(head, row) == AS_NONE) {
            lines[row - head->begin] = below = read_line(&h, row, below, columns);
        }
    }
    *header = (struct marks_header){.columns = columns};
    for (unsigned role = 0; role < MARKUP_ROLE_COUNT; role++) {
        header->of[role] = SHEET_WHOLE;
    }
    for (size_t at = 0; at < sheet->width; at++) {
        read_column(&h, lines, &columns[at], at);
        size_t *first = &header->of[columns[at].role];
        *first = *first == SHEET_WHOLE ? at : *first;
    }
    head->columns = header;
}

/* ---- its markup ---- */

static bool has_day(const struct marks_column *column)
{
    return column->about.day != 0 || column->about.day_number != 0;
}

/* Beside days, a heading that is no subject names a work, and «Оценка» is that of the period. */
static void settle_beside_days(struct heading_reader *h, struct marks_column *column, bool is_grid)
{
    const char *subject = column->about.subject;
    if (column->role == AS_VALUE && subject != NULL &&
        title_read(subject, h->subjects, h->notes).facts.subject == NULL) {
        column->role = has_day(column) ? AS_VALUE : AS_NONE;
        replace_role(column, AS_SUBJECT, AS_WORK);
    }
    if (is_grid && !has_day(column) && marks_names_marks(column->heading)) {
        replace_role(column, AS_LABEL, AS_PERIOD);
    }
}

/* Leaves a column «Оценки» unread before a final mark, or in one pupil's report. It holds marks of
 * lessons, which cannot be recorded without their days. */
static void settle_finals(struct marks_header *header, size_t width)
{
    bool has_final = header->of[AS_PUPIL] == SHEET_WHOLE;
    for (size_t at = width; at-- > 0;) {
        struct marks_column *column = &header->columns[at];
        if (has_final && header->of[AS_PERIOD] == SHEET_WHOLE &&
            value_is(column->heading, "оценки|отметки")) {
            column->role = AS_NONE;
        }
        has_final |= column->about.is_final || value_has_period(column->about.period);
    }
}

static void settle_columns(struct heading_reader *h, struct marks_header *header, bool has_months)
{
    const size_t width = h->head->width;
    const bool is_grid = header->of[AS_DAY] == SHEET_WHOLE;
    bool has_days = !is_grid;
    for (size_t at = 0; at < width; at++) {
        struct marks_column *column = &header->columns[at];
        has_months |= marks_month_within(column->heading) != 0;
        if (column->about.subject != NULL && !has_months) {
            drop_day_number(column); /* Below a subject, a number may be a quarter, not a day. */
        }
        has_days |= has_day(column);
    }
    for (size_t at = 0; at < width && has_days; at++) {
        settle_beside_days(h, &header->columns[at], is_grid);
    }
    if (is_grid) {
        settle_finals(header, width);
    }
}

/* Whether an unknown word is below several days. Then it names a kind of column, and not a work. */
static bool is_repeated(const struct marks_column *columns, size_t width, size_t at, size_t line)
{
    const struct marks_column *own = &columns[at];
    bool is = false;
    for (size_t i = at > RUN_MAX ? at - RUN_MAX : 0; i < width && i < at + RUN_MAX; i++) {
        is |= columns[i].roles[line] == AS_WORK &&
            strcmp(columns[i].texts[line], own->texts[line]) == 0 &&
            (columns[i].about.day != own->about.day ||
                columns[i].about.day_number != own->about.day_number);
    }
    return is && value_work_kind(own->texts[line], 0) == 0;
}

static void propose_cell(
    struct heading_reader *h, struct marks_column *columns, size_t at, size_t line)
{
    const struct sheet *sheet = h->sheet;
    const struct marks_column *column = &columns[at];
    const size_t row = h->head->begin + line;
    const char *text = column->texts[line];
    const bool is_empty = sheet_spread(sheet, row, at)[0] == '\0';
    const bool is_shared = at + 1 < sheet->width && columns[at + 1].texts[line] == text;
    markup_role role = column->roles[line];
    if (role == AS_MONTH && is_empty && column[-1].texts[line] == text) {
        return; /* No role is needed: a month continues until its day numbers restart. */
    }
    if (column->role == AS_NONE && !is_shared && !is_empty) {
        role = AS_NONE;
    } else if (column->role != AS_VALUE && column->role != AS_NONE) {
        role = AS_LABEL;
    }
    markup_set_text(
        sheet, row, at, role, role >= AS_CLASS ? text : markup_text(sheet, row, at), h->notes);
}

/* If an unknown word repeats below several days, the line's unknown words name no works. */
static void find_parts(struct marks_column *columns, size_t width, size_t line)
{
    bool has_parts = false;
    for (size_t at = 0; at < width && !has_parts; at++) {
        has_parts = columns[at].roles[line] == AS_WORK && is_repeated(columns, width, at, line);
    }
    for (size_t at = 0; at < width && has_parts; at++) {
        columns[at].roles[line] =
            columns[at].roles[line] == AS_WORK ? AS_PART : columns[at].roles[line];
    }
}

/* A line «Вес» may be in the header, between the rows, or below the last row. */
static void propose_line(struct heading_reader *h, size_t row, markup_role role)
{
    const struct sheet *sheet = h->sheet;
    for (size_t at = 0; at < h->head->width; at++) {
        markup_set(sheet, row, at, at <= h->head->corner ? AS_LABEL : role);
    }
    if (row >= h->head->end && row + 1 == h->head->rows_end && h->head->next != NULL &&
        sheet->rows[row].number + 1 == sheet->rows[row + 1].number) {
        notes_add(h->notes, NOTE_WARNING, sheet_place(sheet, row, SHEET_WHOLE), "%s",
            NOTES_IN(h->notes,
                "this line is read with the table above it. If it belongs to the next one, put an "
                "empty row above it",
                "Эта строка отнесена к таблице над ней. Если она из следующей, вставьте над ней "
                "пустую строку"));
    }
}

static bool holds_only_marks(const struct found_table *table, size_t column)
{
    size_t count = 0;
    for (size_t row = table->begin; row < table->end; row++) {
        const char *text = sheet_text(table->sheet, row, column);
        struct cell_marks marks;
        if (table->kinds[row] == TABLE_DATA && !marks_cell_is_empty(text)) {
            if (!marks_cell_read(text, &marks) || marks.at[0].number > TOP_MARK) {
                return false;
            }
            count++;
        }
    }
    return count > 0;
}

/* Whether the text also heads columns of values, like «оц» below days. It is asked about there. */
static bool heads_values(const struct found_table *table, size_t line, const char *text)
{
    const struct marks_column *columns = ((struct marks_header *)table->head->columns)->columns;
    size_t count = 0;
    for (size_t at = 0; at < table->sheet->width; at++) {
        count += columns[at].role == AS_VALUE && columns[at].texts[line] != NULL &&
            strcmp(columns[at].texts[line], text) == 0;
    }
    return count > 0;
}

/* A column that is not read, and has marks below an unknown heading, may be that of a period. */
static void ask_about_column(
    const struct found_table *table, const struct finder_options *options, size_t at)
{
    const struct header *head = table->head;
    struct marks_column *column = &((struct marks_header *)head->columns)->columns[at];
    size_t line = head->lines - 1;
    while (line > 0 && (column->texts[line] == NULL || column->texts[line][0] == '\0')) {
        line--;
    }
    const char *text = column->texts[line];
    if (options->ask == NULL || column->role != AS_NONE || column->is_uncertain ||
        at <= head->corner || text == NULL || text[0] == '\0' ||
        value_has(column->heading, NO_MARKS) || marks_names_marks(text) ||
        heads_values(table, line, text)) {
        return;
    }
    const struct text_question question = {
        sheet_place(head->sheet, head->begin + line, at), AS_NONE, text, .is_optional = true};
    const char *answer = holds_only_marks(table, at) ? options->ask(options->arg, &question) : NULL;
    if (answer != NULL && value_period(answer, &(struct value_period){0})) {
        column->role = AS_VALUE;
        column->roles[line] = AS_PERIOD;
        column->texts[line] = answer;
    }
}

void marks_header_propose(
    const struct found_table *table, const struct finder_options *options, struct notes *notes)
{
    const struct header *head = table->head;
    struct marks_header *header = head->columns;
    struct heading_reader h = {head->sheet, head, options->subjects, notes, {0}};
    header->is_proposed = true;
    settle_columns(&h, header, table->facts.month != 0);
    for (size_t at = 0; at < head->sheet->width; at++) {
        struct marks_column *column = &header->columns[at];
        if (column->role == AS_NONE && strncmp(column->heading, "№", strlen("№")) == 0) {
            column->role = AS_LABEL;
        }
        ask_about_column(table, options, at);
        if (column->is_uncertain) {
            notes_add(notes, NOTE_WARNING, sheet_place(head->sheet, head->begin, at),
                NOTES_IN(notes,
                    "the column '%s' is not read: it is not clear which heading above it is its "
                    "own",
                    "Столбец «%s» не прочитан: неясно, какой заголовок над ним – его"),
                notes_excerpt(notes, column->heading));
        }
    }
    for (size_t line = 0; line < head->lines; line++) {
        find_parts(header->columns, head->sheet->width, line);
    }
    for (size_t row = head->begin; row < head->rows_end; row++) {
        const bool is_line = row < head->end || head->kinds[row] == TABLE_LINE;
        if (is_line && name_of_line(head, row) != AS_NONE) {
            propose_line(&h, row, name_of_line(head, row));
            continue;
        }
        for (size_t at = 0; row < head->end && at < head->sheet->width; at++) {
            propose_cell(&h, header->columns, at, row - head->begin);
        }
    }
}
