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

enum { CELL_MARKS_MAX = 6, SAMPLE_ROWS = 60, ANY_YEAR_BEGINS = 20230901 };

struct marks_reading {
    struct marks_table *table;
    const struct sheet *sheet;
    struct notes *notes;
    struct marks_header header;
    struct value_dates dates, births;
    const struct marked_pupil *pupil; /* Of the row before. */
    const char *subject;              /* The same, in a report. */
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
        mark->weight = about.day != 0 ? about.weight : 0;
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
            notes_add(r->notes, NOTE_NOT_READ, sheet_place(r->sheet, r->header.begin, at),
                NOTES_IN(r->notes,
                    "the column '%s' is not read: it names no day, period or subject",
                    "Столбец «%s» не прочитан: это не день, не период и не предмет"),
                notes_excerpt(r->notes, column->heading));
        }
    }
}

static bool read_header(struct marks_table *table, const struct marks_options *options,
    struct marks_header *header, struct notes *notes)
{
    const struct found_table *found = table->found;
    return marks_header_find(found->sheet, found->header, found->header_end, header) &&
        marks_header_read(found->sheet, options, table, header, notes);
}

void marks_table_look(
    struct marks_table *table, const struct marks_options *options, struct notes *notes)
{
    struct notes silent;
    struct marks_header header;
    notes_init(&silent, notes->arena, notes->language);
    (void)read_header(table, options, &header, &silent);
}

void marks_table_read(
    struct marks_table *table, const struct marks_options *options, struct notes *notes)
{
    const struct found_table *found = table->found;
    struct marks_reading r = {.table = table,
        .sheet = found->sheet,
        .notes = notes,
        .dates = {.year_begins = table->year_begins},
        .births = {.near = table->year_begins}};
    if (!read_header(table, options, &r.header, notes)) {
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
    const size_t corner = r->header.corner;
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
    return !title_has_usual_subject(name) && !(is_last && filled == 1) &&
        (words > 1 || text_of(r, row, MARKS_GIVEN)[0] != '\0' ||
            (words == 1 && person_name_words(sheet_spread(r->sheet, row - 1, corner)) == 1));
}

/* is_last: a header follows. */
static enum table_row_kind kind_of(
    const struct marks_reading *r, const enum table_row_kind *kinds, size_t row, bool is_last)
{
    size_t first;
    const char *name = sheet_spread(r->sheet, row, r->header.corner);
    const size_t filled = table_filled(r->sheet, row, &first);
    const bool is_marked = has_marks(r->sheet, &r->header, row);
    if (kinds[row - 1] == TABLE_DATA && sheet_text(r->sheet, row, r->header.corner)[0] == '\0' &&
        (text_of(r, row, MARKS_SUBJECT)[0] != '\0' || text_of(r, row, MARKS_DAY)[0] != '\0') &&
        filled > 1) {
        return TABLE_DATA;
    }
    if (table_is_total(r->sheet, row) ||
        (filled > 1 &&
            value_begins(name[0] != '\0' ? name : sheet_text(r->sheet, row, first),
                "средний|средняя|тема|домашнее|качество|успеваемость")) ||
        (name[0] == '\0' && is_marked)) {
        return TABLE_OTHER;
    }
    const bool is_name = name[0] != '\0' &&
        (r->header.of[MARKS_NAME] == SHEET_WHOLE && is_marked ? strchr(name, ':') == NULL
                                                              : !people_is_sentence(name)) &&
        !value_begins(name, "учитель|подпись|классный|директор");
    return is_name && (is_marked || is_idle_row(r, row, is_last)) ? TABLE_DATA : TABLE_HEADING;
}

static void sort_rows(const struct sheet *sheet, enum table_row_kind *kinds,
    const struct marks_options *options, struct notes *notes)
{
    struct notes silent;
    struct marks_reading r = {.sheet = sheet};
    struct marks_header next;
    notes_init(&silent, notes->arena, notes->language);
    bool has_next = marks_header_find(sheet, 0, sheet->row_count, &next);
    for (size_t row = 0; row < sheet->row_count; row++) {
        kinds[row] = TABLE_HEADING;
    }
    while (has_next) {
        struct marks_table table = {.year_begins = ANY_YEAR_BEGINS, .month = 1};
        r.header = next;
        has_next = marks_header_find(sheet, r.header.end, sheet->row_count, &next);
        if (!marks_header_read(sheet, options, &table, &r.header, &silent)) {
            return;
        }
        const size_t end = has_next ? next.begin : sheet->row_count;
        for (size_t row = r.header.begin; row < end; row++) {
            const char *chosen = table_chosen(options->choices, sheet, row, SHEET_WHOLE);
            kinds[row] = row < r.header.end ? (end > r.header.end ? TABLE_HEADER : TABLE_OTHER)
                : chosen != NULL            ? (chosen[0] != '\0' ? TABLE_DATA : TABLE_OTHER)
                                            : kind_of(&r, kinds, row, has_next && row + 1 == end);
        }
    }
}

static void find_in_part(struct found_tables *tables, const struct sheet *sheet,
    const struct marks_options *options, struct notes *notes)
{
    enum table_row_kind *kinds = arena_alloc(notes->arena, (sheet->row_count + 1) * sizeof *kinds);
    if (kinds == NULL) {
        return;
    }
    sort_rows(sheet, kinds, options, notes);
    for (size_t row = 0; row < sheet->row_count; row++) {
        if (kinds[row] != TABLE_HEADING && kinds[row] != TABLE_OTHER) {
            continue;
        }
        const char *text = finder_row_text(sheet, row, notes);
        const struct title title = title_read(text, options->finder.subjects, notes);
        if (kinds[row] == TABLE_OTHER || !title_has_facts(&title.facts)) {
            notes_add(notes, NOTE_NOT_READ, sheet_place(sheet, row, SHEET_WHOLE),
                NOTES_IN(notes, "the row is not read: '%s'", "Строка не прочитана: «%s»"),
                notes_excerpt(notes, text));
        }
    }
    finder_cut(tables, sheet, kinds, &options->finder, notes);
}

void marks_list_find(struct found_tables *tables, const struct sheet *sheet,
    const struct marks_options *options, struct notes *notes)
{
    struct marks_header header;
    if (!table_wants(options->choices, sheet, notes)) {
        return;
    }
    if (!marks_header_find(sheet, 0, SAMPLE_ROWS, &header)) {
        notes_add(notes, NOTE_NOT_READ, sheet_place(sheet, SHEET_WHOLE, SHEET_WHOLE), "%s",
            NOTES_IN(notes, "not read: no column has the names of pupils. Call one «ФИО»",
                "Не прочитано: нет столбца с именами учеников. Назовите его «ФИО»"));
        return;
    }
    for (size_t end; sheet != NULL; sheet = finder_part(sheet, NULL, end, sheet->width, notes)) {
        end = marks_header_find(sheet, 0, SAMPLE_ROWS, &header)
            ? marks_header_next_table(sheet, &header)
            : sheet->width;
        const struct sheet *part =
            end < sheet->width ? finder_part(sheet, NULL, 0, end, notes) : sheet;
        if (part != NULL) {
            find_in_part(tables, part, options, notes);
        }
        if (end == sheet->width) {
            break;
        }
    }
}

static size_t count_marks(
    const struct sheet *sheet, const struct marks_header *header, size_t column, size_t *others)
{
    size_t count = 0;
    struct marks_header next;
    const size_t end = header->end + SAMPLE_ROWS;
    for (size_t row = header->end; row < sheet->row_count && row < end; row++) {
        struct cell_marks marks;
        size_t first;
        const char *text = sheet_text(sheet, row, column);
        if (is_empty(text) || value_has(text, "м|ж")) {
            continue;
        }
        /* The headings and the header of the next table do not count. */
        if (read_cell(text, &marks) && marks.at[0].number <= 100) {
            count++;
        } else if (marks_header_find(sheet, row, row + 1, &next)) {
            row = next.end - 1;
        } else {
            *others += table_filled(sheet, row, &first) > 1 &&
                strchr(sheet_text(sheet, row, first), ':') == NULL;
        }
    }
    return count;
}

bool marks_list_fits(const struct sheet *sheet, struct notes *notes)
{
    struct notes silent;
    struct marks_header header;
    struct marks_table table = {.year_begins = ANY_YEAR_BEGINS, .month = 1};
    size_t marks = 0;
    size_t others = 0;
    notes_init(&silent, notes->arena, notes->language);
    if (!marks_header_find(sheet, 0, SAMPLE_ROWS, &header) ||
        !marks_header_read(sheet, &(struct marks_options){0}, &table, &header, &silent)) {
        return false;
    }
    for (size_t at = 0; at < sheet->width; at++) {
        const struct marks_column *column = &header.columns[at];
        const char *subject = column->about.subject;
        if (column->about.day != 0 ||
            (column->kind == MARKS_CELLS &&
                (subject == NULL || title_has_usual_subject(subject)))) {
            marks += count_marks(sheet, &header, at, &others);
        }
    }
    return marks > 0 && marks >= others;
}
