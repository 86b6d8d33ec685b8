#include "documents/tables/marks_list.h"

#include "documents/tables/marks_private.h"
#include "documents/tables/people_private.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MARK_KIND(name) ZHURNAL__V1__MARK_KIND__MARK_KIND_##name
#define CODE(name)      ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_##name
#define REASON(name)    ZHURNAL__V1__ABSENCE_REASON__ABSENCE_REASON_##name

enum { CELL_MARKS_MAX = 6, SAMPLE_ROWS = 60 };

struct marks_reading {
    struct marks_table *table;
    const struct sheet *sheet;
    struct notes *notes;
    const struct finder_options *options;
    const struct header *head;
    struct marks_header header;
    struct value_dates dates, births;
    const struct marked_pupil *pupil; /* Of the row before. */
    const char *subject;              /* The same, in a report. */
    const char *first_name;           /* Below the header, while the rows are sorted. */
    bool has_said_signs, has_said_lack, has_said_year;
};

struct cell_marks {
    struct listed_mark at[CELL_MARKS_MAX];
    size_t count;
    bool has_sign; /* "5-" */
};

/* ---- a cell ---- */

static bool read_word(const char *text, struct listed_mark *mark)
{
    static const struct {
        const char *words;
        Zhurnal__V1__MarkKind kind;
        Zhurnal__V1__AttendanceCode attendance;
        Zhurnal__V1__AbsenceReason reason;
    } words[] = {
        {"зач|зачёт|зачтено|з|зч|pass|passed", MARK_KIND(PASSED), 0, 0},
        {"незач|незачёт|не зачтено|нез|н/з|нзч|fail|failed", MARK_KIND(FAILED), 0, 0},
        {"н/а|не аттестован|не аттестована|неатт", MARK_KIND(NOT_ASSESSED), 0, 0},
        {"осв|освоб|освобождён|освобождена|exempt", MARK_KIND(EXEMPT), 0, 0},
        {"долг|точка", MARK_KIND(DEBT), 0, 0},
        {"н|н/б|не был|не была|отс|absent", 0, CODE(ABSENT), 0},
        {"б|бол|болел|болела|болеет", 0, CODE(ABSENT), REASON(ILLNESS)},
        {"уп|у|ув", 0, CODE(ABSENT), REASON(VALID)},
        {"нп", 0, CODE(ABSENT), REASON(NOT_VALID)},
        {"оп|опоздал|опоздала|late", 0, CODE(LATE), 0},
    };
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        if (value_is(text, words[i].words)) {
            *mark = (struct listed_mark){.kind = words[i].kind,
                .attendance = words[i].attendance,
                .reason = words[i].reason};
            return true;
        }
    }
    *mark = (struct listed_mark){.kind = MARK_KIND(DEBT)};
    return strcmp(text, ".") == 0 || strcmp(text, "•") == 0;
}

/* The weight behind a mark, as other journals print it: "4×2", "4₂". Otherwise 0. */
static unsigned weight_behind(const char *text)
{
    static const char *const small[] = {"₁", "₂", "₃", "₄", "₅"};
    unsigned weight = 0;
    for (unsigned i = 0; i < sizeof small / sizeof *small; i++) {
        weight = strcmp(text, small[i]) == 0 ? i + 1 : weight;
    }
    const size_t sign = strncmp(text, "×", strlen("×")) == 0 ? strlen("×")
        : strncmp(text, "✕", strlen("✕")) == 0               ? strlen("✕")
                                                             : 0;
    return sign == 0 || (value_number(text + sign, &weight) && weight <= MARKS_WEIGHT_MAX) ? weight
                                                                                           : 0;
}

static bool read_one(const char *text, struct cell_marks *marks)
{
    unsigned number;
    if (marks->count == CELL_MARKS_MAX) {
        return false;
    }
    struct listed_mark *mark = &marks->at[marks->count];
    if (isdigit((unsigned char)text[0]) &&
        (strcmp(text + 1, "+") == 0 || strcmp(text + 1, "-") == 0)) {
        *mark =
            (struct listed_mark){.kind = MARK_KIND(NUMBER), .number = (unsigned)(text[0] - '0')};
        marks->has_sign = true;
    } else if (isdigit((unsigned char)text[0]) && text[1] != '\0' && weight_behind(text + 1) != 0) {
        *mark = (struct listed_mark){.kind = MARK_KIND(NUMBER),
            .number = (unsigned)(text[0] - '0'),
            .weight = weight_behind(text + 1)};
    } else if (value_number(text, &number)) {
        *mark = (struct listed_mark){.kind = MARK_KIND(NUMBER), .number = number};
    } else if (!read_word(text, mark)) {
        return false;
    }
    marks->count++;
    return true;
}

/* "5", "5/4", "н 4", «н/а». "4,5" may be a mean, so it is not read. */
static bool read_cell(const char *text, struct cell_marks *marks)
{
    char piece[PIECE_SIZE];
    marks->count = 0;
    marks->has_sign = false;
    if (read_one(text, marks)) {
        return true;
    }
    if (strlen(text) == 3 && text[1] == ',') {
        return false;
    }
    while (text != NULL) {
        text = people_next_piece(text, " ,;/\\", piece);
        if (piece[0] != '\0' && !read_one(piece, marks)) {
            return false;
        }
    }
    return marks->count > 0;
}

static bool is_empty(const char *text)
{
    /* "." is a debt, and "n/a" may mean «н/а». */
    return value_is_none(text) && strcmp(text, ".") != 0 && strchr(text, '/') == NULL;
}

/* ---- a pupil's row ---- */

static const char *text_of(const struct marks_reading *r, size_t row, enum marks_column_kind kind)
{
    return sheet_spread(r->sheet, row, r->header.of[kind]);
}

static struct place place_of(const struct marks_reading *r, size_t row, enum marks_column_kind kind)
{
    return sheet_place(r->sheet, row, r->header.of[kind]);
}

static const struct marked_pupil *read_pupil(struct marks_reading *r, size_t row)
{
    const char *name = text_of(r, row, MARKS_NAME);
    const char *class_text = text_of(r, row, MARKS_CLASS);
    struct marked_pupil *pupil = arena_alloc(r->notes->arena, sizeof *pupil);
    if (pupil == NULL) {
        return NULL;
    }
    pupil->place = place_of(r, row, MARKS_NAME);
    if (person_name_join(r->notes->arena, name, text_of(r, row, MARKS_GIVEN),
            text_of(r, row, MARKS_PATRONYMIC), &pupil->name) == PERSON_NAME_NONE) {
        (void)person_name_note(PERSON_NAME_NONE, name, &pupil->name, pupil->place, r->notes);
        return NULL;
    }
    pupil->born = value_date_at(
        text_of(r, row, MARKS_BORN), &r->births, place_of(r, row, MARKS_BORN), r->notes);
    if (!value_is_none(class_text) &&
        !people_read_class(
            r->notes, class_text, place_of(r, row, MARKS_CLASS), &pupil->class_title)) {
        return NULL;
    }
    return pupil;
}

static struct marks_about about_row(struct marks_reading *r, size_t row)
{
    struct marks_about about = {.subject = text_of(r, row, MARKS_SUBJECT)};
    const char *period = text_of(r, row, MARKS_PERIOD);
    about.subject = about.subject[0] != '\0' ? about.subject : r->subject;
    r->subject = r->header.of[MARKS_NAME] == SHEET_WHOLE ? about.subject : NULL;
    about.work = text_of(r, row, MARKS_WORK);
    about.day =
        value_date_at(text_of(r, row, MARKS_DAY), &r->dates, place_of(r, row, MARKS_DAY), r->notes);
    about.weight =
        marks_weight_read(text_of(r, row, MARKS_WEIGHT), place_of(r, row, MARKS_WEIGHT), r->notes);
    for (size_t at = 0; at < r->sheet->rows[row].count && about.year == 0; at++) {
        about.year = marks_year_within(sheet_spread(r->sheet, row, at), r->notes);
    }
    if (period[0] != '\0' && about.day == 0 && !value_period(period, &about.period) &&
        !value_period(notes_format(r->notes, "%.40s %.40s", period,
                          r->header.columns[r->header.of[MARKS_PERIOD]].heading),
            &about.period)) {
        notes_add(r->notes, NOTE_FAULT, place_of(r, row, MARKS_PERIOD),
            NOTES_IN(r->notes, "'%s' is no period. Write it as «1 четверть»",
                "«%s» — не период. Запишите его так: 1 четверть"),
            notes_excerpt(r->notes, period));
    }
    return about;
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

/* In a table with a column of days, a mark that lacks its day is no final mark. */
static bool lacks_day(struct marks_reading *r, const struct marks_about *about, struct place place)
{
    const bool lacks = about->day == 0 && !value_has_period(about->period) &&
        r->header.of[MARKS_DAY] != SHEET_WHOLE;
    if (lacks && !r->has_said_lack) {
        notes_add(r->notes, NOTE_FAULT, place, "%s",
            NOTES_IN(r->notes, "nothing names the day or the period of this mark. Write its date",
                "Не сказано, за какой день или период эта отметка. Впишите дату"));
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
                "the marks of %u/%02u are not read. To load them, choose that year for the table",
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
            : NOTES_IN(r->notes, "it is no mark that can stand here",
                  "такой отметки здесь быть не может"));
}

static void read_marks(struct marks_reading *r, size_t row, size_t column, struct marks_about about)
{
    const struct marks_about *own = &r->header.columns[column].about;
    const bool is_final = r->header.columns[column].is_final;
    const char *text = sheet_text(r->sheet, row, column);
    struct place place = sheet_place(r->sheet, row, column);
    struct cell_marks marks;
    if (marks_year_within(text, r->notes) != 0 ||
        is_of_other_year(r, own->year != 0 ? own->year : about.year, place)) {
        return;
    }
    about.subject = own->subject != NULL ? own->subject : about.subject;
    about.work = own->work != NULL ? own->work : about.work;
    about.weight = own->weight != 0 ? own->weight : about.weight;
    about.day = own->day != 0 || value_has_period(own->period) || is_final ? own->day : about.day;
    if (about.day != 0) {
        about.period = (struct value_period){0};
    } else if (value_has_period(own->period)) {
        about.period = own->period;
    }
    if (!read_cell(text, &marks) ||
        (about.day == 0 && (marks.count > 1 || marks.at[0].kind == 0))) {
        refuse_cell(r, text, place);
        return;
    }
    if (marks.has_sign && !r->has_said_signs) {
        notes_add(r->notes, NOTE_WARNING, place, "%s",
            NOTES_IN(r->notes, "marks are read without their plus or minus",
                "Отметки прочитаны без плюсов и минусов"));
        r->has_said_signs = true;
    }
    for (size_t i = 0; i < marks.count && (is_final || !lacks_day(r, &about, place)); i++) {
        struct listed_mark *mark = &marks.at[i];
        mark->place = place;
        mark->pupil = r->pupil;
        mark->subject = about.subject;
        mark->day = about.day;
        mark->period = about.period;
        mark->work = about.work;
        mark->weight = about.day == 0 ? 0 : mark->weight != 0 ? mark->weight : about.weight;
        add_mark(r, *mark);
    }
}

static void read_row(struct marks_reading *r, size_t row)
{
    const size_t name = r->header.of[MARKS_NAME];
    if (name != SHEET_WHOLE && (r->pupil == NULL || sheet_text(r->sheet, row, name)[0] != '\0')) {
        r->pupil = read_pupil(r, row);
    }
    const struct marks_about about = about_row(r, row);
    for (size_t column = 0;
         (r->pupil != NULL || name == SHEET_WHOLE) && column < r->sheet->rows[row].count;
         column++) {
        if (r->header.columns[column].kind == MARKS_CELLS &&
            !is_empty(sheet_text(r->sheet, row, column))) {
            read_marks(r, row, column, about);
        }
    }
}

/* ---- several marks on one day ---- */

/* Namesakes in a table of days differ by their rows. Where each mark has a row, only names tell. */
static int compare_cells(const struct listed_mark *a, const struct listed_mark *b, bool by_row)
{
    static const struct marked_pupil of_table = {.name = {"", "", ""}};
    const struct marked_pupil *x = a->pupil != NULL ? a->pupil : &of_table;
    const struct marked_pupil *y = b->pupil != NULL ? b->pupil : &of_table;
    const uint32_t numbers[][2] = {{a->day, b->day}, {x->born, y->born},
        {x->class_title.grade, y->class_title.grade},
        {by_row ? x->place.row : 0, by_row ? y->place.row : 0}};
    const char *const texts[][2] = {{x->name.surname, y->name.surname},
        {x->name.given, y->name.given}, {x->name.patronymic, y->name.patronymic},
        {x->class_title.letter, y->class_title.letter},
        {a->subject != NULL ? a->subject : "", b->subject != NULL ? b->subject : ""}};
    int order = 0;
    for (size_t i = 0; order == 0 && i < sizeof numbers / sizeof *numbers; i++) {
        order = (numbers[i][0] > numbers[i][1]) - (numbers[i][0] < numbers[i][1]);
    }
    for (size_t i = 0; order == 0 && i < sizeof texts / sizeof *texts; i++) {
        order = strcmp(texts[i][0], texts[i][1]);
    }
    return order;
}

static int compare_marks(const void *left, const void *right, void *by_row)
{
    const struct listed_mark *a = *(struct listed_mark *const *)left;
    const struct listed_mark *b = *(struct listed_mark *const *)right;
    int order = compare_cells(a, b, *(const bool *)by_row);
    return order != 0 ? order : (a > b) - (a < b);
}

static void count_positions(struct marks_reading *r)
{
    bool by_row = r->header.of[MARKS_DAY] == SHEET_WHOLE;
    size_t count = 0;
    struct listed_mark **sorted =
        arena_alloc(r->notes->arena, (r->table->count + 1) * sizeof *sorted);
    if (sorted == NULL) {
        return;
    }
    for (size_t i = 0; i < r->table->count; i++) {
        if (r->table->at[i].day != 0 && r->table->at[i].kind != MARK_KIND(UNSPECIFIED)) {
            sorted[count++] = &r->table->at[i];
        }
    }
    qsort_r(sorted, count, sizeof *sorted, compare_marks, &by_row);
    for (size_t i = 1; i < count; i++) {
        sorted[i]->position =
            compare_cells(sorted[i - 1], sorted[i], by_row) == 0 ? sorted[i - 1]->position + 1 : 0;
    }
}

/* ---- a table ---- */

static void report_columns(struct marks_reading *r)
{
    const struct found_table *found = r->table->found;
    for (size_t at = 0; at < r->sheet->width; at++) {
        const struct marks_column *column = &r->header.columns[at];
        bool is_used = column->heading[0] != '\0';
        for (size_t row = found->begin; row < found->end && !is_used; row++) {
            is_used = found->kinds[row] == TABLE_DATA && sheet_text(r->sheet, row, at)[0] != '\0';
        }
        if (column->kind == MARKS_NOT_READ && is_used &&
            strncmp(column->heading, "№", strlen("№")) != 0) {
            notes_add(r->notes, column->is_unsure ? NOTE_WARNING : NOTE_NOT_READ,
                sheet_place(r->sheet, r->head->begin, at),
                NOTES_IN(
                    r->notes, "the column '%s' is not read: %s", "Столбец «%s» не прочитан: %s"),
                notes_excerpt(r->notes, column->heading),
                column->is_unsure ? NOTES_IN(r->notes,
                                        "it is not clear which heading above it is its own. Write "
                                        "each above its first column",
                                        "неясно, какой заголовок над ним – его. Поставьте каждый "
                                        "над его первым столбцом")
                                  : NOTES_IN(r->notes, "it names no day, period or subject",
                                        "это не день, не период и не предмет"));
        }
    }
}

void marks_table_look(
    struct marks_table *table, const struct finder_options *options, struct notes *notes)
{
    struct notes silent;
    struct marks_header header;
    notes_init(&silent, notes->arena, notes->language);
    (void)marks_header_settle(&header, table, options->subjects, &silent);
}

void marks_table_read(
    struct marks_table *table, const struct finder_options *options, struct notes *notes)
{
    const struct found_table *found = table->found;
    struct marks_reading r = {.table = table,
        .sheet = found->sheet,
        .head = found->head,
        .notes = notes,
        .dates = {.year_begins = table->year_begins},
        .births = {.near = table->year_begins}};
    if (!marks_header_settle(&r.header, table, options->subjects, notes)) {
        return;
    }
    report_columns(&r);
    for (size_t row = found->begin; row < found->end; row++) {
        value_dates_learn(&r.dates, text_of(&r, row, MARKS_DAY));
        value_dates_learn(&r.births, text_of(&r, row, MARKS_BORN));
    }
    for (size_t row = found->begin; row < found->end && notes->arena->status == STATUS_OK; row++) {
        if (found->kinds[row] == TABLE_DATA) {
            read_row(&r, row);
        }
    }
    count_positions(&r);
}

/* ---- a sheet ---- */

static bool has_marks(const struct sheet *sheet, const struct marks_header *header, size_t row)
{
    struct cell_marks marks;
    for (size_t column = 0; column < sheet->rows[row].count; column++) {
        if (header->columns[column].kind == MARKS_CELLS &&
            read_cell(sheet_text(sheet, row, column), &marks)) {
            return true;
        }
    }
    return false;
}

/* A row without marks is that of a pupil if it has its number, or a name like the one above it.
 * Anything else may name the subject of the rows below. */
static bool is_idle_row(const struct marks_reading *r, size_t row, bool is_last)
{
    size_t first;
    unsigned number;
    const size_t corner = r->head->corner;
    const size_t filled = table_filled(r->sheet, row, &first);
    const char *name = sheet_spread(r->sheet, row, corner);
    if (first < corner && value_number(sheet_text(r->sheet, row, first), &number)) {
        return true;
    }
    if (r->header.of[MARKS_NAME] == SHEET_WHOLE) {
        return filled > 1 || title_has_usual_subject(name) ||
            (!is_last && !value_period(name, &(struct value_period){0}) &&
                person_name_words(name) <= 1);
    }
    const size_t words = person_name_words(name);
    /* «Основы Религий»: below it the pupils begin anew. */
    const bool begins_anew =
        r->first_name != NULL && strcmp(sheet_text(r->sheet, row + 1, corner), r->first_name) == 0;
    return !title_has_usual_subject(name) && !((is_last || begins_anew) && filled == 1) &&
        (words > 1 || text_of(r, row, MARKS_GIVEN)[0] != '\0' ||
            (words == 1 && person_name_words(sheet_spread(r->sheet, row - 1, corner)) == 1));
}

/* In «Четверть: | 2» and «5Б класс | 25» the number belongs to the label, and is no mark. */
static bool is_label(const struct marks_reading *r, size_t row, const char *name)
{
    const struct title title =
        title_read(finder_row_text(r->sheet, row, r->notes), r->options->subjects, r->notes);
    return title_has_facts(&title.facts) &&
        (strchr(name, ':') != NULL || (title.unknown == NULL && title.facts.person == NULL));
}

/* is_last: a header follows. */
static enum table_row_kind kind_of(const struct marks_reading *r, size_t row, bool is_last)
{
    size_t first;
    const char *name = sheet_spread(r->sheet, row, r->head->corner);
    const size_t filled = table_filled(r->sheet, row, &first);
    const bool is_marked = has_marks(r->sheet, &r->header, row);
    if (r->head->kinds[row - 1] == TABLE_DATA &&
        sheet_text(r->sheet, row, r->head->corner)[0] == '\0' &&
        (text_of(r, row, MARKS_SUBJECT)[0] != '\0' || text_of(r, row, MARKS_DAY)[0] != '\0' ||
            text_of(r, row, MARKS_PERIOD)[0] != '\0') &&
        filled > 1) {
        return TABLE_DATA;
    }
    if ((filled > 1 &&
            value_begins(name[0] != '\0' ? name : sheet_text(r->sheet, row, first),
                "средний|средняя|тема|домашнее|качество|качества|успеваемост*|кол|количество")) ||
        (name[0] == '\0' && is_marked)) {
        return TABLE_OTHER;
    }
    /* Beside marks, a remark in brackets may say anything: «Сомов Лев (обучение на дому)». */
    const char *bare =
        is_marked ? notes_format(r->notes, "%.*s", (int)strcspn(name, "("), name) : name;
    const bool is_name = bare[0] != '\0' &&
        (r->header.of[MARKS_NAME] == SHEET_WHOLE && is_marked ? strchr(name, ':') == NULL
                                                              : !people_is_sentence(bare)) &&
        !value_begins(name, "учитель|подпись|классный|директор");
    if (is_marked) {
        /* A heading would lose the marks in silence. Any other row is named as not read. */
        return is_name ? TABLE_DATA : is_label(r, row, name) ? TABLE_HEADING : TABLE_OTHER;
    }
    return is_name && is_idle_row(r, row, is_last) ? TABLE_DATA : TABLE_HEADING;
}

/* A caption that says nothing is named too: the finder only keeps what it says. */
static void report_row(const struct marks_reading *r, size_t row)
{
    const char *text = finder_row_text(r->sheet, row, r->notes);
    const struct title title = title_read(text, r->options->subjects, r->notes);
    if (r->head->kinds[row] == TABLE_OTHER || r->head->kinds[row] == TABLE_TOTAL ||
        !title_has_facts(&title.facts)) {
        notes_add(r->notes, NOTE_NOT_READ, sheet_place(r->sheet, row, SHEET_WHOLE),
            NOTES_IN(r->notes, "the row is not read: '%s'", "Строка не прочитана: «%s»"),
            notes_excerpt(r->notes, text));
    }
}

static void read_header(void *arg, struct header *head)
{
    struct marks_reading *r = arg;
    const struct table_choices *choices = r->options->choices;
    marks_header_read(head, r->options->subjects, r->notes);
    if (head->columns == NULL) {
        return;
    }
    r->sheet = head->sheet;
    r->head = head;
    r->first_name = NULL;
    r->header = *(struct marks_header *)head->columns;
    for (size_t at = 0; at < r->sheet->width; at++) {
        const char *chosen = table_chosen(choices, r->sheet, SHEET_WHOLE, at);
        if (chosen != NULL && chosen[0] == '\0' && at != head->corner) {
            size_t *first = &((struct marks_header *)head->columns)->of[r->header.columns[at].kind];
            *first = *first == at ? SHEET_WHOLE : *first;
            r->header.columns[at].kind = MARKS_NOT_READ;
        }
    }
    for (size_t row = head->rows_begin; row < head->rows_end; row++) {
        enum table_row_kind *kind = &head->kinds[row];
        if (*kind == TABLE_DATA && table_chosen(choices, r->sheet, row, SHEET_WHOLE) == NULL) {
            *kind = kind_of(r, row, head->next != NULL && row + 1 == head->rows_end);
        }
        if (*kind == TABLE_DATA && r->first_name == NULL) {
            r->first_name = sheet_text(r->sheet, row, head->corner);
        }
        if (*kind != TABLE_DATA && *kind != TABLE_HEADER && *kind != TABLE_LINE) {
            report_row(r, row);
        }
    }
}

static bool is_full_name(const char *text)
{
    return person_name_words(text) > 1 && !title_has_usual_subject(text);
}

bool marks_list_refuse_turned(const struct sheet *sheet, enum note_kind kind, struct notes *notes)
{
    for (size_t row = 0; row + 1 < sheet->row_count && row < SAMPLE_ROWS; row++) {
        size_t names = 0;
        size_t marked = 0;
        bool has_name_below = false;
        for (size_t at = 0; at < sheet->width; at++) {
            const char *below = sheet_text(sheet, row + 1, at);
            const bool is_name = at > 0 && is_full_name(sheet_text(sheet, row, at));
            struct cell_marks marks;
            names += is_name;
            marked += is_name && !is_empty(below) && read_cell(below, &marks);
            has_name_below |= is_full_name(below);
        }
        if (names > 1 && marked > 0 && !has_name_below) {
            notes_add(notes, kind, sheet_place(sheet, row, SHEET_WHOLE), "%s",
                NOTES_IN(notes,
                    "not read: the pupils stand over the columns, but each needs a row. Copy the "
                    "table in Excel, and paste it with Transpose",
                    "Не прочитано: ученики стоят в шапке, а каждому нужна строка. Скопируйте "
                    "таблицу в Excel и вставьте её с пометкой «Транспонировать»"));
            return true;
        }
    }
    return false;
}

void marks_list_find(struct found_tables *tables, const struct sheet *sheet,
    const struct finder_options *options, struct notes *notes)
{
    struct marks_reading r = {.notes = notes, .options = options};
    const struct table_kind kind = {
        .heading_of = marks_heading_of, .is_data = marks_goes_on, .read = read_header, .arg = &r};
    if (table_wants(options->choices, sheet, notes) &&
        !finder_find(tables, sheet, &kind, options, notes) &&
        !marks_list_refuse_turned(sheet, NOTE_NOT_READ, notes)) {
        notes_add(notes, NOTE_NOT_READ, sheet_place(sheet, SHEET_WHOLE, SHEET_WHOLE), "%s",
            NOTES_IN(notes, "not read: no column has the names of pupils. Call one «ФИО»",
                "Не прочитано: нет столбца с именами учеников. Назовите его «ФИО»"));
    }
}

static size_t count_marks(const struct header *head, size_t column, size_t *others)
{
    const struct sheet *sheet = head->sheet;
    size_t count = 0;
    for (size_t row = head->end; row < sheet->row_count; row++) {
        struct cell_marks marks;
        size_t first;
        const char *text = sheet_text(sheet, row, column);
        /* The headings and the header of the next table do not count. */
        if (head->kinds[row] != TABLE_DATA || is_empty(text) || value_has(text, "м|ж")) {
            continue;
        }
        if (read_cell(text, &marks) && marks.at[0].number <= 100) {
            count++;
        } else {
            *others += table_filled(sheet, row, &first) > 1 &&
                strchr(sheet_text(sheet, row, first), ':') == NULL;
        }
    }
    return count;
}

bool marks_list_fits(const struct sheet *sheet, struct notes *notes)
{
    const struct table_kind kind = {.heading_of = marks_heading_of};
    struct sheet top = *sheet;
    struct header head;
    size_t marks = 0;
    size_t others = 0;
    if (!header_find(&head, &top, &kind)) {
        return false;
    }
    marks_header_read(&head, (struct title_subjects){0}, notes);
    top.row_count = top.row_count < head.end + SAMPLE_ROWS ? top.row_count : head.end + SAMPLE_ROWS;
    const struct marks_header *header = head.columns;
    for (size_t at = 0; header != NULL && at < sheet->width; at++) {
        const struct marks_column *column = &header->columns[at];
        const char *subject = column->about.subject;
        if ((column->about.day != 0 || column->day_number != 0 || column->is_unsure ||
                (column->kind == MARKS_CELLS &&
                    (subject == NULL || title_has_usual_subject(subject)))) &&
            (head.kinds != NULL || header_find_rows(&head, &kind, NULL, notes))) {
            marks += count_marks(&head, at, &others);
        }
    }
    return marks > 0 && marks >= others;
}
