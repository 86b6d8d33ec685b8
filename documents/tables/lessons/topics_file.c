/* Finds the plan within a file: the sheet, and in a working programme the tables of one grade. */
#include "documents/tables/lessons/topics.h"
#include "documents/tables/markup/markup_edits.h"

#include <string.h>

/* Whether the text is prose. Programs put no space after a comma or semicolon, but people do. */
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

/* ---- a programme with several tables ---- */

static struct heading heading_of(const void *arg, const char *text)
{
    (void)arg;
    return (struct heading){.sense = topics_are_named(text) ? HEADING_KEY : HEADING_FIELD};
}

/* A row with digits, such as «3 | Тема | 1», is a topic and not a header. */
static bool is_topic(const void *arg, const struct header *above, size_t row)
{
    (void)arg;
    return table_has_digits(above->sheet, row);
}

/* Whether the text names a class. In a plan, «4ч» means four hours. */
static bool names_class(const char *text)
{
    struct class_title title;
    return value_class_within(text, &title) && strcmp(title.letter, "Ч") != 0;
}

/* Marks only rows that name a grade as headings: a section's title must not split the plan. */
static void find_grades(void *arg, struct header *header)
{
    bool is_above_header = header->next != NULL;
    for (size_t row = header->rows_end; row-- > header->rows_begin;) {
        enum table_row_kind *kind = &header->kinds[row];
        size_t first;
        const bool is_alone = table_filled(header->sheet, row, &first) == 1;
        const char *text = sheet_text(header->sheet, row, first);
        const bool is_header = row >= header->begin && row < header->end;
        *kind = is_header ? TABLE_HEADER : is_alone && is_above_header ? TABLE_OTHER : TABLE_DATA;
        is_above_header = *kind != TABLE_DATA;
        if (is_alone && names_class(text) &&
            (is_above_header ? !value_has(text, "повторени*|раздел*|глава")
                             : title_read(text, (struct title_subjects){0}, arg).unknown == NULL)) {
            *kind = TABLE_HEADING;
        }
    }
}

static bool never(void *arg, const struct sheet *sheet, size_t row, const char *caption)
{
    (void)arg;
    (void)sheet;
    (void)row;
    (void)caption;
    return false;
}

/* A programme is prose with tables, of which those with a column of topics matter. */
static struct found_tables find_tables(const struct sheet *sheet, struct notes *notes)
{
    const struct finder_options options = {.skips_file_name = true, .is_caption_below = never};
    struct table_kind kind = {
        NULL, heading_of, is_topic, find_grades, .arg = notes, .follows_prose = true};
    struct found_tables found = {0};
    if (!finder_find(&found, sheet, &kind, &options, notes)) {
        kind.form = &topics_form;
        (void)finder_find(&found, sheet, &kind, &options, notes);
    }
    return found.count > 0 && found.at->sheet == sheet ? found : (struct found_tables){0};
}

/* Returns 3 for a table of lessons, 2 for a table of sections, and 0 for a table of another grade.
 * `grade` is 0 if any grade is accepted. */
static unsigned rank_of_table(const struct found_table *table, unsigned grade)
{
    unsigned rank = 1;
    for (size_t row = table->header; row < table->header_end; row++) {
        for (size_t column = 0; column < table->sheet->rows[row].count && rank < 3; column++) {
            const char *text = sheet_text(table->sheet, row, column);
            if (topics_are_named(text)) {
                rank = value_has(text, "раздел*") && !value_has(text, "урок*|заняти*") ? 2 : 3;
            }
        }
    }
    return grade != 0 && table->above.class_title.grade != grade ? 0 : rank;
}

/* Returns the sheet without the tables of other grades, and without a table of sections if there is
 * one of lessons. Returns NULL if nothing is left. */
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

/* Reports what is wrong with the grade. Returns the grade whose tables are read, or 0 for any. */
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
static const struct sheet *best_plan(struct topics_list *list, const struct workbook *book,
    const struct finder_options *options, uint32_t year_begins, unsigned grade, struct notes *notes)
{
    const struct table_choices *choices = options->choices;
    struct found_tables *found = arena_alloc(notes->arena, (book->count + 1) * sizeof *found);
    size_t best = book->count;
    size_t most = 0;
    /* If the user marks up a sheet from scratch, headings of grades do not choose the rows. */
    bool is_marked_anew = false;
    for (size_t i = 0; i < book->count; i++) {
        is_marked_anew |=
            is_wanted(book, i, choices) && markup_edits_blank(options->edits, &book->sheets[i]);
    }
    for (size_t i = 0; found != NULL && i < book->count; i++) {
        if (is_wanted(book, i, choices) && !is_marked_anew) {
            found[i] = find_tables(&book->sheets[i], notes);
        }
        for (size_t k = 0; k < found[i].count; k++) {
            list->grades |= 1U << found[i].at[k].above.class_title.grade & ~1U;
        }
    }
    grade = check_grade(list, grade, notes);
    for (size_t i = 0; found != NULL && i < book->count; i++) {
        struct notes trial;
        struct topics_list tried = {0};
        notes_init(&trial, notes->arena, notes->language);
        const struct sheet *plan = is_wanted(book, i, choices) &&
                is_marked_anew == markup_edits_blank(options->edits, &book->sheets[i]) &&
                markup_begin(&book->sheets[i], notes)
            ? plan_within(&book->sheets[i], &found[i], grade, &trial)
            : NULL;
        if (plan != NULL) {
            topics_read_sheet(&tried, plan, year_begins, options, &trial);
        }
        if (plan != NULL && (best == book->count || tried.count > most)) {
            best = i;
            most = tried.count;
        }
    }
    return best < book->count && markup_begin(&book->sheets[best], notes)
        ? plan_within(&book->sheets[best], &found[best], grade, notes)
        : NULL;
}

void topics_read(struct topics_list *list, const struct workbook *book, uint32_t year_begins,
    unsigned grade, const struct finder_options *options, struct notes *notes)
{
    *list = (struct topics_list){0};
    const struct sheet *sheet = best_plan(list, book, options, year_begins, grade, notes);
    for (size_t i = 0; i < book->count; i++) {
        if ((sheet == NULL || &book->sheets[i] != sheet_whole(sheet)) &&
            book->sheets[i].row_count > 0) {
            book->sheets[i].rows->markup = NULL; /* The sheet was only read as a trial. */
            notes_add(notes, NOTE_NOT_READ, sheet_place(&book->sheets[i], SHEET_WHOLE, SHEET_WHOLE),
                "%s",
                NOTES_IN(notes, "a plan is read from one sheet", "план читается с одного листа"));
        }
    }
    if (sheet != NULL) {
        topics_read_sheet(list, sheet, year_begins, options, notes);
    }
    if (list->table.sheet != NULL) {
        markup_name_unread(sheet, notes);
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
