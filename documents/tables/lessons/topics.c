#include "documents/tables/lessons/topics.h"

#include "documents/tables/markup/markup_edits.h"
#include "documents/tables/markup/walk.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

enum {
    DECIMAL = 10,
    NUMBER_MAX = 9999,
    SECTION_HOURS_MIN = 3, /* A row without a number and with this many hours is a section. */
    UNREAD_ROWS_MIN = 5,   /* This many numbered rows that are not read may be the true plan. */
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
const struct table_form topics_form = {fields, FIELDS, NULL};

/* The words by which a column with a longer heading is recognised. */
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

/* Parses hours such as "2", "2,0", "2 ч" or "2 часа". */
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

/* Parses a day. From a list or a range, "02.09, 04.09" or "02.09-06.09", it takes the first. */
static bool read_day(const char *text, const struct value_dates *dates, uint32_t *day)
{
    char first[WORD_SIZE];
    unsigned number;
    if (value_number(text, &number) && number <= NUMBER_MAX) {
        return false;
    }
    (void)take_word(text, " ,;-\xe2", first); /* 0xe2 is the first byte of a dash in UTF-8. */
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

bool topics_are_named(const char *heading)
{
    return strpbrk(heading, "0123456789") == NULL && value_is(heading, fields[TOPIC].names);
}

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

/* Returns the field that most cells of a column look like. Any small number counts as NUMBER. */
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

/* Keeps one column for each field: the one that the user has chosen, or else the first. */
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

static size_t first_words(const struct sheet *sheet, size_t row)
{
    size_t column = 0;
    while (column < sheet->rows[row].count && !has_letters(sheet_text(sheet, row, column))) {
        column++;
    }
    return column;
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

/* Whether the text is like «Раздел 2», «Глава IV» or «1 четверть». «Модуль числа» is a topic. */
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
    const char *words =
        has_letters(text) ? text : sheet_text(table->sheet, row, first_words(table->sheet, row));
    bool is_counted = has_number(reader, row);
    char first[WORD_SIZE];
    (void)take_word(words, " :", first);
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
        /* A row with a number and no words is a missing topic, which is an error. */
        return is_counted ? TABLE_DATA : words[0] != '\0' ? TABLE_HEADING : TABLE_OTHER;
    }
    unsigned hours = read_line(text, reader->notes).hours;
    (void)read_hours(own_text(table, row, HOURS), &hours);
    bool is_section =
        hours >= SECTION_HOURS_MIN || names_section(text, "тема|модуль|блок|unit|module");
    return reader->is_numbered && !is_counted && !has_day && is_section ? TABLE_HEADING
                                                                        : TABLE_DATA;
}

/* Parses a total of hours, such as "51", «51 ч» or «51 час, к/р: 4». */
static bool read_sum(const char *text, unsigned *hours)
{
    const bool has_unit = is_digit(*text) && value_has(text, "час*");
    *hours = has_unit ? (unsigned)(strtoul(text, NULL, DECIMAL) % (NUMBER_MAX + 1)) : *hours;
    return has_unit || read_hours(text, hours);
}

static void read_total(const struct reader *reader, size_t row)
{
    const struct sheet *sheet = reader->table->sheet;
    const char *words = sheet_text(sheet, row, first_words(sheet, row));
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

/* ---- topics, from the markup ---- */

/* A number or hours of the row above do not apply here. A merged cell applies to all its rows. */
static const char *text_in_row(
    const struct walk *walk, markup_role role, size_t column, bool is_merged)
{
    const struct walk_heading *heading = walk_heading(walk, role, column);
    return heading != NULL && (is_merged ? heading->last_row : heading->row) == walk->row
        ? heading->text
        : "";
}

static void read_details(
    const struct reader *reader, const struct walk *walk, size_t column, struct listed_topic *topic)
{
    struct notes *notes = reader->notes;
    const char *hours = text_in_row(walk, AS_HOURS, column, false);
    const char *day = text_in_row(walk, AS_DAY, column, true);
    topic->has_hours = hours[0] != '\0';
    if (!value_is_none(hours) &&
        (!read_hours(hours, &topic->hours) || topic->hours == 0 ||
            topic->hours > TOPIC_HOURS_MAX)) {
        topic->hours = 1;
        notes_add(notes, NOTE_FAULT, walk_place(walk, walk_heading(walk, AS_HOURS, column)),
            NOTES_IN(notes, "%s is not a whole number of hours from 1 to %d",
                "«%s» – не число часов: нужно целое число от 1 до %d"),
            notes_excerpt(notes, hours), TOPIC_HOURS_MAX);
    }
    if (!value_is_none(day) && !read_day(day, &reader->dates, &topic->day)) {
        topic->day = 0;
        notes_add(notes, NOTE_WARNING, walk_place(walk, walk_heading(walk, AS_DAY, column)),
            NOTES_IN(notes, "%s is not a date, so the topic has none",
                "«%s» – не дата, тема останется без даты"),
            notes_excerpt(notes, day));
    }
    const char *homework = text_in_row(walk, AS_HOMEWORK, column, true);
    topic->homework = value_is_none(homework) ? "" : homework;
}

/* A merged cell is one topic. It is repeated only in a row that has its own number, day or
 * hours. */
static bool begins_topic(const struct walk *walk, size_t column)
{
    const struct sheet *sheet = walk->sheet;
    const size_t row = walk->row;
    const char *text = sheet_spread(sheet, row, column);
    if (text[0] == '\0' || sheet_text(sheet, row, column)[0] != '\0') {
        return text[0] != '\0';
    }
    if (markup_role_at(sheet, row, column - 1) == AS_VALUE &&
        sheet_spread(sheet, row, column - 1) == text) {
        return false;
    }
    const bool is_read_above = markup_role_at(sheet, row - 1, column) == AS_VALUE &&
        sheet_spread(sheet, row - 1, column) == text;
    return !is_read_above || text_in_row(walk, AS_SLOT, column, false)[0] != '\0' ||
        text_in_row(walk, AS_DAY, column, false)[0] != '\0' ||
        text_in_row(walk, AS_HOURS, column, false)[0] != '\0';
}

/* Hours merged over several topics are their sum, so each later topic takes one from the first. */
static void take_merged_hour(struct topics_list *list)
{
    size_t first = list->count;
    while (first > 0 && !list->at[first - 1].has_hours && list->count - first < TOPIC_HOURS_MAX) {
        first--;
    }
    if (first > 0 && list->at[first - 1].hours > 1) {
        list->at[first - 1].hours--;
        list->hours--;
    }
}

static void refuse_row(const struct walk *walk)
{
    notes_add(walk->notes, NOTE_FAULT, sheet_place(walk->sheet, walk->row, SHEET_WHOLE), "%s",
        NOTES_IN(walk->notes, "this row has no topic", "в этой строке нет темы"));
}

/* Numbers a topic. Warns of a gap, which may be a lost part. Files count either topics or hours. */
static void give_number(struct topics_list *list, struct listed_topic *topic, struct notes *notes)
{
    const struct listed_topic last =
        list->count > 0 ? list->at[list->count - 1] : (struct listed_topic){0};
    if (topic->number > list->hours + 1 && topic->number > last.number + last.hours) {
        notes_add(notes, NOTE_WARNING, topic->place,
            NOTES_IN(notes,
                "lessons are missing before the number %u: check that the whole plan is read",
                "перед номером %u не хватает уроков: проверьте, весь ли план прочитан"),
            topic->number);
    } else if (topic->number != 0 && topic->number <= last.number && !list->is_renumbered) {
        list->is_renumbered = true;
        notes_add(notes, NOTE_WARNING, topic->place,
            NOTES_IN(notes, "the number %u is taken, so the topics are numbered on from %u",
                "номер %u уже был, поэтому темы получат номера подряд, с %u"),
            topic->number, last.number + 1);
    }
    topic->number = topic->number > last.number ? topic->number : last.number + 1;
}

static void read_topic(const struct reader *reader, const struct walk *walk, size_t column)
{
    struct topics_list *list = reader->list;
    struct notes *notes = reader->notes;
    const char *number = text_in_row(walk, AS_SLOT, column, false);
    const char *text = sheet_spread(walk->sheet, walk->row, column);
    struct line line = read_line(text, notes);
    struct listed_topic topic = {sheet_place(walk->sheet, walk->row, column), .topic = line.topic};
    walk_settle(walk, column, has_letters(line.topic) ? VALUE_USED : VALUE_WRONG);
    if (!has_letters(line.topic)) {
        refuse_row(walk);
        return;
    }
    if (!read_number(number, &topic.number, &topic.hours)) {
        topic.number = line.number;
    }
    topic.hours = line.hours > 0 && line.hours <= TOPIC_HOURS_MAX ? line.hours : topic.hours;
    read_details(reader, walk, column, &topic);
    if (!topic.has_hours && text_in_row(walk, AS_HOURS, column, true)[0] != '\0') {
        take_merged_hour(list);
    }
    give_number(list, &topic, notes);
    struct listed_topic *at =
        arena_grow(notes->arena, list->at, list->count, sizeof *at, &list->room);
    if (at != NULL) {
        list->at = at;
        at[list->count++] = topic;
        list->hours += topic.hours;
    }
}

static void read_row(const struct reader *reader, const struct walk *walk)
{
    bool lacks_topic = text_in_row(walk, AS_SLOT, walk->sheet->width - 1, false)[0] != '\0';
    for (size_t column = 0; column < walk->sheet->width; column++) {
        if (walk_has_value(walk, column) && begins_topic(walk, column)) {
            read_topic(reader, walk, column);
            lacks_topic = false;
        }
    }
    if (lacks_topic) {
        refuse_row(walk);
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

/* A topic's hours may include the rows below it that have none, or each such row may be one more
 * hour. The first reading is chosen if it fits most topics of several hours. */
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

static void read_topics(struct reader *reader, const struct header *header)
{
    const struct sheet *sheet = header->sheet;
    struct found_table found = {sheet, header->kinds, .head = header};
    struct walk walk = {&(struct finder_options){.choices = NULL}, .notes = reader->notes};
    for (size_t row = 0; row < sheet->row_count; row++) {
        found.end = header->kinds[row] == TABLE_DATA ? row + 1 : found.end;
        for (size_t column = 0; column < sheet->rows[row].count; column++) {
            if (markup_role_at(sheet, row, column) == AS_DAY) {
                value_dates_learn(&reader->dates, sheet_text(sheet, row, column));
            }
        }
    }
    if (found.end > 0) {
        walk_begin(&walk, &found);
    }
    while (found.end > 0 && walk_next(&walk)) {
        read_row(reader, &walk);
    }
    spread_hours(reader->list);
}

/* ---- a sheet ---- */

/* Between the lessons 2 and 3, a row without a number is a subsection, and no lesson. */
static void find_subsections(const struct reader *reader)
{
    struct table *table = reader->table;
    unsigned next = 1;
    size_t first = 0; /* The row below the last numbered one. */
    for (size_t row = 0; row < table->sheet->row_count; row++) {
        unsigned number;
        unsigned count;
        if (table->kinds[row] != TABLE_DATA ||
            !read_number(own_text(table, row, NUMBER), &number, &count)) {
            continue;
        }
        for (; first < row && number == next; first++) {
            if (table->kinds[first] == TABLE_DATA && !is_chosen(table, first, SHEET_WHOLE) &&
                table_text(table, first, NUMBER)[0] == '\0' &&
                own_text(table, first, DAY)[0] == '\0') {
                table->kinds[first] = TABLE_HEADING;
            }
        }
        first = row + 1;
        next = number + count;
    }
}

static void propose(struct reader *reader)
{
    static const markup_role roles[FIELDS] = {AS_SLOT, AS_VALUE, AS_HOURS, AS_DAY, AS_HOMEWORK};
    struct table *table = reader->table;
    const struct sheet *sheet = table->sheet;
    size_t numbered = 0;
    size_t rows = 0;
    bool has_topic = false;
    for (size_t row = 0; row < sheet->row_count; row++) {
        rows += table->kinds[row] == TABLE_DATA;
        numbered += table->kinds[row] == TABLE_DATA && has_number(reader, row);
    }
    reader->is_numbered = 2 * numbered > rows;
    for (size_t row = 0; row < sheet->row_count; row++) {
        enum table_row_kind *kind = &table->kinds[row];
        /* Rows that look like a total or a signature may be topics: «Итоги года», «Учитель…». */
        bool is_open = *kind == TABLE_DATA || *kind == TABLE_TOTAL ||
            (*kind == TABLE_OTHER && has_number(reader, row));
        if (is_open && !is_chosen(table, row, SHEET_WHOLE)) {
            *kind = !has_topic && is_head(sheet, row) ? TABLE_HEADER : kind_of(reader, row);
        }
        has_topic |= *kind == TABLE_DATA;
        if (*kind == TABLE_TOTAL) {
            read_total(reader, row);
        }
    }
    if (reader->is_numbered) {
        find_subsections(reader);
    }
    table_propose(table, roles, 0, reader->notes);
    for (size_t row = 0; row < sheet->row_count; row++) {
        /* A section that the user has chosen to read may be in another column. */
        if (table->kinds[row] == TABLE_DATA && table_text(table, row, TOPIC)[0] == '\0' &&
            is_chosen(table, row, SHEET_WHOLE)) {
            markup_set(sheet, row, table_column(table, TOPIC), AS_NONE);
            markup_set(sheet, row, first_words(sheet, row), AS_VALUE);
        }
    }
}

/* Warns of many unread numbered rows: they may be the real plan, under an unrecognised header. */
static void warn_of_unread_table(const struct table *table, struct notes *notes)
{
    const struct sheet *sheet = table->sheet;
    size_t count = 0;
    size_t top = 0;
    for (size_t row = sheet->row_count; row-- > 0;) {
        size_t first;
        if (table->kinds[row] != TABLE_DATA && table_filled(sheet, row, &first) > 1 &&
            is_digit(sheet_text(sheet, row, first)[0])) {
            count++;
            top = row;
        }
    }
    if (count >= UNREAD_ROWS_MIN) {
        notes_add(notes, NOTE_WARNING, sheet_place(sheet, top, SHEET_WHOLE), "%s",
            NOTES_IN(notes,
                "numbered rows are not read. If they are the plan, mark the sheet from scratch",
                "строки с номерами не прочитаны. Если план в них, нажмите «Разметить заново» и "
                "выделите темы"));
    }
}

void topics_read_sheet(struct topics_list *list, const struct sheet *sheet, uint32_t year_begins,
    const struct finder_options *options, struct notes *notes)
{
    struct table *table = &list->table;
    struct reader reader = {
        list, table, notes, {.near = year_begins, .year_begins = year_begins}, false};
    struct notes silent;
    notes_init(&silent, notes->arena, notes->language);
    if (!table_find(table, sheet, &topics_form, options->choices,
            markup_edits_correct(options->edits, sheet) ? &silent : notes)) {
        table->sheet = NULL;
        return;
    }
    if (table->has_header) {
        name_columns(table);
    }
    if (!table->has_header || table_column(table, TOPIC) == SHEET_WHOLE) {
        guess_columns(&reader);
    } else if (table->headings[0][0] == '\0' && table_column(table, NUMBER) == SHEET_WHOLE &&
        !is_chosen(table, SHEET_WHOLE, 0) && content_of(&reader, 0) == NUMBER) {
        table->fields[0] = NUMBER;
    }
    keep_first_columns(table);
    const bool is_proposed =
        table_column(table, TOPIC) != SHEET_WHOLE && !markup_edits_blank(options->edits, sheet);
    const struct header header = {sheet, table->kinds, .lines = is_proposed};
    if (is_proposed) {
        propose(&reader);
    }
    for (size_t row = 0; !is_proposed && row < sheet->row_count; row++) {
        table->kinds[row] = TABLE_OTHER;
    }
    markup_edits_apply(options->edits, &header, notes);
    read_topics(&reader, &header);
    if (is_proposed && !reader.is_numbered) {
        warn_of_unread_table(table, notes);
    }
}
