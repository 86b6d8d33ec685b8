#include "documents/tables/lessons/topics.h"

#include "documents/tables/finder.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

enum {
    DECIMAL = 10,
    NUMBER_MAX = 9999,
    SECTION_HOURS_MIN = 3, /* A row without a number that has so many hours is a section. */
    WORD_SIZE = 64,
    /* In UTF-8 the letters of the Latin and Cyrillic scripts begin with these bytes. */
    LETTER_BYTE_MIN = 0xc3,
    LETTER_BYTE_MAX = 0xd4,
};

enum { NUMBER, TOPIC, HOURS, DAY, HOMEWORK, FIELDS };

/* Plans repeat columns: hours in all and of tests, the planned day and the real one. So all fields
 * repeat, and keep_first_columns() chooses. */
static const struct table_field fields[FIELDS] = {
    [NUMBER] = {"number", "Номер", "№|№ п/п|№ урока|номер урока|п/п|n|no|lesson", true},
    [TOPIC] = {"topic", "Тема урока",
        "тема|темы|тема урока*|тема занятия|темы уроков|название темы|наименование темы|"
        "тема раздела*|наименование раздел*|название раздел*|раздел тема*|разделы темы*|theme",
        true},
    [HOURS] = {"hours", "Часы", "часов|ч|количество часов*|кол-во час*|кол-во ч|всего часов", true},
    [DAY] = {"date", "Дата", "дата*|даты*|сроки*|план|по плану|плановая дата|планируемая дата*",
        true},
    [HOMEWORK] = {"homework", "Домашнее задание", "д/з|дом задание|домашнее*|задание*", true},
};
static const struct table_form form = {fields, FIELDS, NULL};

/* The words by which a longer heading of a column is known. */
static const char *const heading_words[FIELDS] = {[TOPIC] = "тема|темы|тем|содержание|topic",
    [HOURS] = "часов|часы|hours",
    [DAY] = "дата|даты|date",
    [HOMEWORK] = "домашнее|homework"};
static const char HEAD_WORDS[] = "всего|план|факт|по плану|по факту|фактически|теория|практика|"
                                 "контрольные работы|практические работы|лабораторные работы|"
                                 "контрольные|практические|к/р|п/р|л/р|тема|тема урока";
static const char HOUR_WORDS[] = "ч|час|часа|часов|h|hours";

struct reader {
    struct topics_list *list;
    struct table *table;
    struct notes *notes;
    struct value_dates dates;
    bool is_numbered; /* Most rows have a number of their own. */
};

/* ---- cells ---- */

static bool is_digit(char character)
{
    return isdigit((unsigned char)character) != 0;
}

static bool has_letters(const char *text)
{
    size_t count = 0;
    for (; *text != '\0'; text++) {
        unsigned char byte = (unsigned char)*text;
        count += isalpha(byte) || (byte >= LETTER_BYTE_MIN && byte <= LETTER_BYTE_MAX);
    }
    return count >= 2;
}

/* Copies the text up to the first of these characters. Returns what follows them. */
static const char *take_word(const char *text, const char *ends, char word[WORD_SIZE])
{
    size_t size = strcspn(text, ends);
    size_t kept = size < WORD_SIZE ? size : 0;
    memcpy(word, text, kept);
    word[kept] = '\0';
    return text + size + strspn(text + size, ends);
}

/* "2", "2,0", "2 ч", "2 часа". */
static bool read_hours(const char *text, unsigned *hours)
{
    char *end = NULL;
    unsigned long number = is_digit(*text) ? strtoul(text, &end, DECIMAL) : 0;
    if (end != NULL && number <= NUMBER_MAX && value_is(end, HOUR_WORDS)) {
        *hours = (unsigned)number;
        return true;
    }
    return value_number(text, hours);
}

/* "7" is the lesson 7, and "7-8" two lessons from 7 on. */
static bool read_number(const char *text, unsigned *number, unsigned *count)
{
    unsigned last = 0;
    *count = 1;
    if (value_number(text, number)) {
        return *number <= NUMBER_MAX;
    }
    /* "1.2" is the second topic of a section, and no range. */
    bool is_range = strchr(text, '.') == NULL && value_range(text, number, &last) &&
        *number <= last && last - *number < TOPIC_HOURS_MAX && last <= NUMBER_MAX;
    *count = is_range ? last - *number + 1 : 1;
    return is_range;
}

/* Of "02.09, 04.09" and "02.09-06.09" the first day counts. */
static bool read_day(const char *text, const struct value_dates *dates, uint32_t *day)
{
    char first[WORD_SIZE];
    unsigned number;
    if (value_number(text, &number) && number <= NUMBER_MAX) {
        return false;
    }
    (void)take_word(text, " ,;-\xe2", first); /* The last byte begins a dash. */
    return value_date(text, dates, day) != VALUE_DATE_WRONG ||
        (strchr(first, '.') != NULL && value_date(first, dates, day) != VALUE_DATE_WRONG);
}

/* A topic as a line of a document has it: «12. Деление дробей, 2 ч». */
struct line {
    unsigned number, hours; /* 0: the text has none. */
    const char *topic;
};

static struct line read_line(const char *text, struct notes *notes)
{
    struct line line = {0};
    size_t digits = strspn(text, "0123456789");
    if (digits > 0 && digits <= 3 && (text[digits] == '.' || text[digits] == ')') &&
        !is_digit(text[digits + 1])) {
        line.number = (unsigned)strtoul(text, NULL, DECIMAL);
        text += digits + 1 + strspn(text + digits + 1, " ");
    }
    size_t size = strlen(text);
    size_t at = size;
    while (at > 0 && !is_digit(text[at - 1])) {
        at--;
    }
    bool has_unit = at > 0 && value_is(text + at, HOUR_WORDS);
    while (at > 0 && is_digit(text[at - 1])) {
        at--;
    }
    /* «Сутки: 24 часа» is a topic, so only a comma or a bracket sets the hours apart. */
    size_t mark = at > 0 && text[at - 1] == ' ' ? at - 1 : at;
    if (has_unit && mark > 1 && (text[mark - 1] == ',' || text[mark - 1] == '(') &&
        read_hours(text + at, &line.hours)) {
        size = mark - 1 - (text[mark - 2] == ' ');
    }
    line.topic = notes_format(notes, "%.*s", (int)size, text);
    return line;
}

/* ---- columns ---- */

static bool is_chosen(const struct table *table, size_t row, size_t column)
{
    return table_chosen(table->choices, table->sheet, row, column) != NULL;
}

static void name_columns(struct table *table)
{
    for (size_t column = 0; column < table->sheet->width; column++) {
        const char *heading = table->headings[column];
        if (is_chosen(table, SHEET_WHOLE, column)) {
            continue;
        }
        for (int field = FIELDS - 1; field > NUMBER; field--) {
            if (table->fields[column] == TABLE_NOT_READ &&
                table_column(table, field) == SHEET_WHOLE &&
                value_has(heading, heading_words[field])) {
                table->fields[column] = field;
            }
        }
        if (value_has(heading, "факт*") && !value_has(heading, "план*")) {
            table->fields[column] = TABLE_NOT_READ;
        }
    }
}

/* What most cells of a column hold: NUMBER for any small number, or another field. */
static int content_of(const struct reader *reader, size_t column)
{
    const struct sheet *sheet = reader->table->sheet;
    size_t counts[FIELDS] = {0};
    size_t filled = 0;
    for (size_t row = 0; row < sheet->row_count; row++) {
        const char *text = sheet_text(sheet, row, column);
        char word[WORD_SIZE];
        unsigned number;
        unsigned count;
        uint32_t day;
        if (text[0] == '\0') {
            continue;
        }
        filled++;
        (void)take_word(text, " .", word);
        if (read_day(text, &reader->dates, &day) && (column > 0 || strchr(text, '-') == NULL)) {
            counts[DAY]++;
        } else if (read_hours(text, &number) || read_number(text, &number, &count)) {
            counts[NUMBER]++;
        } else if (strstr(text, "§") != NULL || strstr(text, "№") == text ||
            value_is(word, "упр|стр|с|п|параграф|задание|выучить|прочитать|повторить")) {
            counts[HOMEWORK]++;
        } else if (has_letters(text)) {
            counts[TOPIC]++;
        }
    }
    for (int field = 0; field < FIELDS; field++) {
        if (2 * counts[field] > filled) {
            return field;
        }
    }
    return TABLE_NOT_READ;
}

/* Without a header, numbers before the topic count the lessons, and those after it the hours. */
static void guess_columns(const struct reader *reader)
{
    struct table *table = reader->table;
    for (size_t column = 0; column < table->sheet->width; column++) {
        if (!is_chosen(table, SHEET_WHOLE, column) && table->fields[column] == TABLE_NOT_READ) {
            int field = content_of(reader, column);
            table->fields[column] =
                field == NUMBER && table_column(table, TOPIC) < column ? HOURS : field;
        }
    }
}

/* A column that a person has chosen comes before the first one. */
static void keep_first_columns(struct table *table)
{
    for (int field = 0; field < FIELDS; field++) {
        size_t kept = table_column(table, field);
        for (size_t column = 0; column < table->sheet->width; column++) {
            if (table->fields[column] == field && is_chosen(table, SHEET_WHOLE, column)) {
                kept = column;
            }
        }
        for (size_t column = 0; column < table->sheet->width; column++) {
            if (table->fields[column] == field && column != kept) {
                table->fields[column] = TABLE_NOT_READ;
            }
        }
    }
}

/* ---- rows ---- */

static const char *own_text(const struct table *table, size_t row, int field)
{
    size_t column = table_column(table, field);
    return column != SHEET_WHOLE ? sheet_text(table->sheet, row, column) : "";
}

static const char *first_words(const struct sheet *sheet, size_t row)
{
    for (size_t column = 0; column < sheet->rows[row].count; column++) {
        if (has_letters(sheet_text(sheet, row, column))) {
            return sheet_text(sheet, row, column);
        }
    }
    return "";
}

static bool has_number(const struct reader *reader, size_t row)
{
    const struct table *table = reader->table;
    return table_column(table, NUMBER) != SHEET_WHOLE
        ? is_digit(own_text(table, row, NUMBER)[0]) && !has_letters(own_text(table, row, NUMBER))
        : read_line(own_text(table, row, TOPIC), reader->notes).number != 0;
}

static bool is_head(const struct sheet *sheet, size_t row)
{
    for (size_t column = 0; column < sheet->rows[row].count; column++) {
        const char *text = sheet_text(sheet, row, column);
        if (text[0] != '\0' && !value_is(text, HEAD_WORDS)) {
            return false;
        }
    }
    return true;
}

/* «Раздел 2», «Глава IV», «1 четверть». «Модуль числа» is a topic. */
static bool names_section(const char *text, const char *words)
{
    char first[WORD_SIZE];
    char second[WORD_SIZE];
    (void)take_word(take_word(text, " .", first), " .:", second);
    bool is_counted = second[0] != '\0' &&
        (is_digit(second[0]) || second[strspn(second, "IVX")] == '\0' ||
            strstr(second, "№") != NULL);
    return (is_counted && value_is(first, words)) ||
        ((is_digit(first[0]) || first[strspn(first, "IVX")] == '\0') &&
            value_is(second, "четверть|триместр|полугодие"));
}

static enum table_row_kind kind_of(const struct reader *reader, size_t row)
{
    const struct table *table = reader->table;
    const char *text = own_text(table, row, TOPIC);
    const char *words = has_letters(text) ? text : first_words(table->sheet, row);
    bool is_counted = has_number(reader, row);
    char first[WORD_SIZE];
    (void)take_word(words, " :", first);
    if (reader->list->count == 0 && is_head(table->sheet, row)) {
        return TABLE_HEADER;
    }
    if (value_is(first, "итого|total") || value_is(words, "всего|общее количество часов*") ||
        (!is_counted && value_is(first, "всего"))) {
        return TABLE_TOTAL;
    }
    bool has_day = own_text(table, row, DAY)[0] != '\0';
    if (!has_day && names_section(words, "раздел|глава|chapter|section") &&
        (!is_counted || read_line(words, reader->notes).hours > 0)) {
        return TABLE_HEADING;
    }
    if (!has_letters(table_text(table, row, TOPIC)) || (text[0] == '\0' && !is_counted)) {
        /* A row that has a number and no words is a topic that is missing, and a fault. */
        return is_counted ? TABLE_DATA : words[0] != '\0' ? TABLE_HEADING : TABLE_OTHER;
    }
    unsigned hours = read_line(text, reader->notes).hours;
    (void)read_hours(own_text(table, row, HOURS), &hours);
    bool is_section =
        hours >= SECTION_HOURS_MIN || names_section(text, "тема|модуль|блок|unit|module");
    return reader->is_numbered && !is_counted && !has_day && is_section ? TABLE_HEADING
                                                                        : TABLE_DATA;
}

/* "51", «51 ч», «51 час, к/р: 4» */
static bool read_sum(const char *text, unsigned *hours)
{
    const bool has_unit = is_digit(*text) && value_has(text, "час*");
    *hours = has_unit ? (unsigned)(strtoul(text, NULL, DECIMAL) % (NUMBER_MAX + 1)) : *hours;
    return has_unit || read_hours(text, hours);
}

static void read_total(const struct reader *reader, size_t row)
{
    const struct sheet *sheet = reader->table->sheet;
    const char *words = first_words(sheet, row);
    unsigned hours = 0;
    bool is_found = read_sum(own_text(reader->table, row, HOURS), &hours);
    for (size_t column = 0; column < sheet->rows[row].count && !is_found; column++) {
        is_found = read_sum(sheet_text(sheet, row, column), &hours);
    }
    if (!is_found) {
        (void)read_sum(words + strcspn(words, "0123456789"), &hours);
    }
    /* The total of a section or a quarter is not that of the plan. */
    reader->list->stated_hours =
        value_has(words, "раздел*|тем*|глав*|четверт*|триместр*|полугоди*") ? 0 : hours;
}

static void read_details(const struct reader *reader, size_t row, struct listed_topic *topic)
{
    struct notes *notes = reader->notes;
    const struct table *table = reader->table;
    const char *hours = own_text(table, row, HOURS);
    const char *day = table_text(table, row, DAY);
    if (!value_is_none(hours) &&
        (!read_hours(hours, &topic->hours) || topic->hours == 0 ||
            topic->hours > TOPIC_HOURS_MAX)) {
        topic->hours = 1;
        notes_add(notes, NOTE_FAULT, table_place(table, row, HOURS),
            NOTES_IN(notes, "%s is no whole number of hours from 1 to %d",
                "«%s» – не число часов: нужно целое число от 1 до %d"),
            notes_excerpt(notes, hours), TOPIC_HOURS_MAX);
    }
    if (!value_is_none(day) && !read_day(day, &reader->dates, &topic->day)) {
        topic->day = 0;
        notes_add(notes, NOTE_WARNING, table_place(table, row, DAY),
            NOTES_IN(notes, "%s is no date, so the topic has none",
                "«%s» – не дата, тема останется без даты"),
            notes_excerpt(notes, day));
    }
    const char *homework = table_text(table, row, HOMEWORK);
    topic->homework = value_is_none(homework) ? "" : homework;
}

static void read_topic(const struct reader *reader, size_t row)
{
    struct topics_list *list = reader->list;
    struct notes *notes = reader->notes;
    const struct table *table = reader->table;
    const char *text = table_text(table, row, TOPIC);
    if (text[0] == '\0' && is_chosen(table, row, SHEET_WHOLE)) {
        text = first_words(table->sheet, row);
    }
    struct line line = read_line(text, notes);
    struct listed_topic topic = {
        .topic = line.topic, .has_hours = own_text(table, row, HOURS)[0] != '\0'};
    if (!has_letters(line.topic)) {
        notes_add(notes, NOTE_FAULT, sheet_place(table->sheet, row, SHEET_WHOLE), "%s",
            NOTES_IN(notes, "this row has no topic", "в этой строке нет темы"));
        return;
    }
    if (!read_number(own_text(table, row, NUMBER), &topic.number, &topic.hours)) {
        topic.number = line.number;
    }
    topic.hours = line.hours > 0 && line.hours <= TOPIC_HOURS_MAX ? line.hours : topic.hours;
    read_details(reader, row, &topic);
    unsigned last = list->count > 0 ? list->at[list->count - 1].number : 0;
    topic.number = topic.number > last ? topic.number : last + 1;
    struct listed_topic *at =
        arena_grow(notes->arena, list->at, list->count, sizeof *at, &list->room);
    if (at != NULL) {
        list->at = at;
        at[list->count++] = topic;
        list->hours += topic.hours;
    }
}

/* Whether the hours of this topic are also those of the rows below it, which have none. */
static bool shares_hours(const struct topics_list *list, size_t first)
{
    size_t end = first + 1;
    while (end < list->count && !list->at[end].has_hours && list->at[end].hours == 1) {
        end++;
    }
    return list->at[first].has_hours && end > first + 1 && end - first == list->at[first].hours;
}

/* An empty cell may also mean one hour, so the habit of the whole plan decides. */
static void spread_hours(struct topics_list *list)
{
    size_t longer = 0;
    size_t sharing = 0;
    for (size_t i = 0; i < list->count && list->count <= TOPICS_MAX; i++) {
        longer += list->at[i].hours > 1;
        sharing += shares_hours(list, i);
    }
    for (size_t i = 0; i < list->count && sharing > 1 && 3 * sharing > 2 * longer; i++) {
        if (shares_hours(list, i)) {
            list->hours -= list->at[i].hours - 1;
            list->at[i].hours = 1;
        }
    }
}

static void read_rows(struct reader *reader)
{
    struct table *table = reader->table;
    size_t numbered = 0;
    size_t rows = 0;
    for (size_t row = 0; row < table->sheet->row_count; row++) {
        rows += table->kinds[row] == TABLE_DATA;
        numbered += table->kinds[row] == TABLE_DATA && has_number(reader, row);
        value_dates_learn(&reader->dates, own_text(table, row, DAY));
    }
    reader->is_numbered = 2 * numbered > rows;
    for (size_t row = 0; row < table->sheet->row_count; row++) {
        enum table_row_kind *kind = &table->kinds[row];
        /* «Итоги года» and «Учитель и ученик» are topics, whatever they are in other lists. */
        bool is_open = *kind == TABLE_DATA || *kind == TABLE_TOTAL ||
            (*kind == TABLE_OTHER && has_number(reader, row));
        if (is_open && !is_chosen(table, row, SHEET_WHOLE)) {
            *kind = kind_of(reader, row);
        }
        if (*kind == TABLE_DATA) {
            read_topic(reader, row);
        } else if (*kind == TABLE_TOTAL) {
            read_total(reader, row);
        }
    }
    spread_hours(reader->list);
}

/* ---- sheets ---- */

/* Programs put no space after a separator, and people do after a comma. */
static bool is_prose(struct bytes text)
{
    size_t lines = 0;
    size_t divided = 0;
    bool is_divided = false;
    for (size_t i = 0; i < text.size; i++) {
        uint8_t next = i + 1 < text.size ? text.data[i + 1] : '\n';
        if (text.data[i] == '\t' || text.data[i] == '\0') {
            return false;
        }
        is_divided |= (text.data[i] == ',' || text.data[i] == ';') && next > ' ';
        if ((next == '\n' || next == '\r') && text.data[i] >= ' ') {
            lines++;
            divided += is_divided;
            is_divided = false;
        }
    }
    return 2 * divided < lines;
}

int topics_open(struct workbook *book, const char *file, struct bytes content, struct notes *notes)
{
    /* With a tab at the end of each line, the tab is the separator. */
    uint8_t *copy = content.size <= WORKBOOK_FILE_MAX / 2 && is_prose(content)
        ? arena_alloc(notes->arena, 2 * content.size)
        : NULL;
    size_t size = 0;
    for (size_t i = 0; copy != NULL && i < content.size; i++) {
        uint8_t next = i + 1 < content.size ? content.data[i + 1] : '\n';
        copy[size++] = content.data[i];
        if ((next == '\n' || next == '\r') && content.data[i] >= ' ') {
            copy[size++] = '\t';
        }
    }
    return workbook_read(book, file, copy != NULL ? bytes_of(copy, size) : content, notes);
}

static void read_sheet(
    struct reader *reader, const struct sheet *sheet, const struct table_choices *choices)
{
    struct table *table = reader->table;
    if (!table_find(table, sheet, &form, choices, reader->notes)) {
        table->sheet = NULL;
        return;
    }
    if (table->has_header) {
        name_columns(table);
    }
    if (!table->has_header || table_column(table, TOPIC) == SHEET_WHOLE) {
        guess_columns(reader);
    } else if (table->headings[0][0] == '\0' && table_column(table, NUMBER) == SHEET_WHOLE &&
        !is_chosen(table, SHEET_WHOLE, 0) && content_of(reader, 0) == NUMBER) {
        table->fields[0] = NUMBER;
    }
    keep_first_columns(table);
    if (table_column(table, TOPIC) != SHEET_WHOLE) {
        read_rows(reader);
    }
}

/* ---- a programme with several tables ---- */

/* 2 for the header of lessons, 1 for that of sections, and otherwise 0. */
static unsigned rank_of_header(const struct sheet *sheet, size_t row)
{
    unsigned rank = 0;
    for (size_t column = 0; column < sheet->rows[row].count; column++) {
        const char *text = sheet_text(sheet, row, column);
        if (strpbrk(text, "0123456789") != NULL) {
            return 0;
        }
        if (rank < 2 && value_is(text, fields[TOPIC].names)) {
            rank = value_has(text, "раздел*") && !value_has(text, "урок*|заняти*") ? 1 : 2;
        }
    }
    return rank;
}

/* Sections stand between the tables of one plan, so only a grade counts as a heading here. */
static struct found_tables find_tables(const struct sheet *sheet, struct notes *notes)
{
    struct found_tables found = {0};
    enum table_row_kind *kinds = arena_alloc(notes->arena, (sheet->row_count + 1) * sizeof *kinds);
    bool is_above_header = false;
    for (size_t row = sheet->row_count; kinds != NULL && row-- > 0;) {
        size_t first;
        struct class_title title;
        const bool is_alone = table_filled(sheet, row, &first) == 1;
        const char *text = sheet_text(sheet, row, first);
        kinds[row] = is_alone                ? (is_above_header ? TABLE_OTHER : TABLE_DATA)
            : rank_of_header(sheet, row) > 0 ? TABLE_HEADER
                                             : TABLE_DATA;
        is_above_header = kinds[row] != TABLE_DATA;
        if (is_alone && value_class_within(text, &title) &&
            (is_above_header
                    ? !value_has(text, "повторени*|раздел*|глава")
                    : title_read(text, (struct title_subjects){0}, notes).unknown == NULL)) {
            kinds[row] = TABLE_HEADING;
        }
    }
    if (kinds != NULL) {
        finder_cut(&found, sheet, kinds, &(struct finder_options){.skips_file_name = true}, notes);
    }
    return found;
}

/* 0 for a table of another grade. `grade` is 0 if any will do. */
static unsigned rank_of_table(const struct found_table *table, unsigned grade)
{
    return grade != 0 && table->above.class_title.grade != grade ? 0
        : table->header < table->header_end ? 1 + rank_of_header(table->sheet, table->header)
                                            : 1;
}

/* The sheet without the tables of other grades, and without a table of sections beside that of the
 * lessons. NULL if nothing is left. */
static const struct sheet *plan_within(const struct sheet *sheet, const struct found_tables *found,
    unsigned grade, struct notes *notes)
{
    bool *keeps = arena_alloc(notes->arena, sheet->row_count + 1);
    unsigned best = grade != 0 ? 0 : 1;
    bool is_whole = true;
    for (size_t i = 0; i < found->count; i++) {
        const unsigned rank = rank_of_table(&found->at[i], grade);
        best = rank > best ? rank : best;
    }
    for (size_t i = 0; i < found->count && keeps != NULL && best > 0; i++) {
        const struct found_table *table = &found->at[i];
        const bool is_kept = rank_of_table(table, grade) == best;
        for (size_t row = table->begin; row < table->end; row++) {
            keeps[row] = is_kept && table->kinds[row] == TABLE_DATA;
        }
        for (size_t row = table->header; row < table->header_end && is_kept; row++) {
            keeps[row] = true;
        }
        if (!is_kept) {
            notes_add(notes, NOTE_NOT_READ, sheet_place(sheet, table->begin, SHEET_WHOLE), "%s",
                rank_of_table(table, grade) == 0
                    ? NOTES_IN(notes, "the table is of another grade", "таблица другого класса")
                    : NOTES_IN(notes, "the table has no lessons", "в этой таблице не уроки"));
        }
        is_whole = is_whole && is_kept;
    }
    return best == 0 ? NULL : is_whole ? sheet : finder_part(sheet, keeps, 0, sheet->width, notes);
}

static bool is_wanted(
    const struct workbook *book, size_t number, const struct table_choices *choices)
{
    const struct sheet *sheet = &book->sheets[number];
    for (size_t i = 0; choices != NULL && i < choices->count; i++) {
        const struct table_choice *choice = &choices->at[i];
        if (choice->row == 0 && choice->column == 0 && choice->key[0] != '\0') {
            return choice->sheet == sheet;
        }
    }
    return table_chosen(choices, sheet, SHEET_WHOLE, SHEET_WHOLE) == NULL && !sheet->is_hidden &&
        sheet->row_count > 0;
}

/* Says what is wrong with the grade. Returns the one whose tables are read, or 0 for any. */
static unsigned check_grade(const struct topics_list *list, unsigned grade, struct notes *notes)
{
    const bool has_several = (list->grades & (list->grades - 1)) != 0;
    const bool has_grade = grade <= CLASS_GRADE_MAX && (list->grades >> grade & 1) != 0;
    if (has_several && !has_grade) {
        notes_add(notes, NOTE_FAULT, (struct place){0}, "%s",
            NOTES_IN(notes, "the file has the plans of several other grades: choose one",
                "в файле планы нескольких других классов: выберите один"));
    } else if (list->grades != 0 && grade != 0 && !has_grade) {
        notes_add(notes, NOTE_WARNING, (struct place){0},
            NOTES_IN(notes, "the heading names grade %d, and this page is of grade %u",
                "в заголовке стоит %d класс, а это страница %u класса"),
            __builtin_ctz(list->grades), grade);
    }
    return has_several && has_grade ? grade : 0;
}

/* A workbook often has the sections in one sheet, and the lessons in a longer one. */
static const struct sheet *best_plan(const struct workbook *book,
    const struct table_choices *choices, const struct reader *model, unsigned grade)
{
    struct notes *notes = model->notes;
    struct found_tables *found = arena_alloc(notes->arena, (book->count + 1) * sizeof *found);
    size_t best = book->count;
    size_t most = 0;
    for (size_t i = 0; found != NULL && i < book->count; i++) {
        found[i] = is_wanted(book, i, choices) ? find_tables(&book->sheets[i], notes) : found[i];
        for (size_t k = 0; k < found[i].count; k++) {
            model->list->grades |= 1U << found[i].at[k].above.class_title.grade & ~1U;
        }
    }
    grade = check_grade(model->list, grade, notes);
    for (size_t i = 0; found != NULL && i < book->count; i++) {
        struct notes trial;
        struct topics_list list = {0};
        struct reader reader = {
            .list = &list, .table = &list.table, .notes = &trial, .dates = model->dates};
        notes_init(&trial, notes->arena, notes->language);
        const struct sheet *plan = is_wanted(book, i, choices)
            ? plan_within(&book->sheets[i], &found[i], grade, &trial)
            : NULL;
        if (plan != NULL) {
            read_sheet(&reader, plan, choices);
        }
        if (plan != NULL && (best == book->count || list.count > most)) {
            best = i;
            most = list.count;
        }
    }
    return best < book->count ? plan_within(&book->sheets[best], &found[best], grade, notes) : NULL;
}

void topics_read(struct topics_list *list, const struct workbook *book, uint32_t year_begins,
    unsigned grade, const struct table_choices *choices, struct notes *notes)
{
    *list = (struct topics_list){0};
    struct reader reader = {.list = list,
        .table = &list->table,
        .notes = notes,
        .dates = {.near = year_begins, .year_begins = year_begins}};
    const struct sheet *sheet = best_plan(book, choices, &reader, grade);
    for (size_t i = 0; i < book->count; i++) {
        if ((sheet == NULL || &book->sheets[i] != sheet_whole(sheet)) &&
            book->sheets[i].row_count > 0) {
            notes_add(notes, NOTE_NOT_READ, sheet_place(&book->sheets[i], SHEET_WHOLE, SHEET_WHOLE),
                "%s",
                NOTES_IN(notes, "a plan is read from one sheet", "план читается с одного листа"));
        }
    }
    if (sheet != NULL) {
        read_sheet(&reader, sheet, choices);
    }
    if (list->table.sheet != NULL) {
        table_report(&list->table, notes);
    }
    const struct place whole = {0};
    if (list->count == 0) {
        notes_add(notes, NOTE_FAULT, whole, "%s",
            NOTES_IN(notes, "no topic was found: the table needs a column of topics",
                "не нашли ни одной темы: в таблице нужен столбец «Тема урока»"));
    } else if (list->count > TOPICS_MAX) {
        notes_add(notes, NOTE_FAULT, whole,
            NOTES_IN(notes, "a plan has at most %d topics", "в плане может быть не больше %d тем"),
            TOPICS_MAX);
    } else if (list->stated_hours != 0 && list->stated_hours != list->hours) {
        notes_add(notes, NOTE_WARNING, whole,
            NOTES_IN(notes, "the topics have %u hours, but the row of totals says %u",
                "сумма часов по темам – %u, а в строке итога – %u"),
            list->hours, list->stated_hours);
    }
}
