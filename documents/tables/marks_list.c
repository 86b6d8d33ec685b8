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
    struct marks_list *list;
    const struct sheet *sheet;
    const struct marks_options *options;
    struct notes *notes;
    struct marks_header header;
    struct value_dates dates, births;
    /* What the titles say. */
    struct class_title class_title;
    struct marks_about about;
    unsigned month;
    const struct marked_pupil *pupil; /* Of the row before. */
    bool has_said_signs, has_said_lack;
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

/* ---- titles ---- */

/* A period within a title has up to two words: «Отметки за 1 четверть 2026/27 учебного года». */
static bool period_within(const char *text, struct value_period *period)
{
    char words[2][VALUE_WORD_SIZE] = {"", ""};
    char pair[2 * VALUE_WORD_SIZE + 1];
    struct value_period found = {0};
    if (value_period(text, period)) {
        return true;
    }
    for (const char *at = text; at - text < PIECE_SIZE && value_next_word(&at, words[1]);) {
        if (value_is(words[1], "я|й|е|ю|ую|ое|ый")) {
            continue;
        }
        (void)snprintf(pair, sizeof pair, "%s %s", words[0], words[1]);
        struct value_period next;
        if (value_period(pair, &next) && next.kind != 0 && next.number != 0 && found.number == 0) {
            found = next;
        } else if (!marks_is_period(found) &&
            (value_is(words[1], "годовые|годовых") || value_is(pair, "за год"))) {
            found.kind = ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR;
        }
        memcpy(words[0], words[1], sizeof words[0]);
    }
    *period = marks_is_period(found) ? found : *period;
    return marks_is_period(found);
}

static bool take_title(struct marks_reading *r, const char *text)
{
    struct class_title title;
    const char *subject = marks_subject_within(text, r->options, r->notes);
    unsigned month = marks_month_within(text);
    bool has_period = period_within(text, &r->about.period);
    bool has_class = value_class_within(text, &title) ||
        (value_class(text, &title) && strlen(title.letter) == strlen("А"));
    if (has_class && (title.letter[0] != '\0' || title.grade != r->class_title.grade)) {
        r->class_title = title;
    }
    r->about.subject = subject != NULL ? subject : r->about.subject;
    r->month = month != 0 ? month : r->month;
    return subject != NULL || has_period || has_class;
}

static void skip_row(struct marks_reading *r, size_t row, bool may_be_title)
{
    char text[PIECE_SIZE] = "";
    for (size_t column = 0, size = 0; column < r->sheet->rows[row].count && size < sizeof text;
         column++) {
        const char *cell = sheet_text(r->sheet, row, column);
        const char *gap = size == 0 || cell[0] == '\0' ? "" : text[size - 1] == ':' ? " " : "; ";
        size += (size_t)snprintf(text + size, sizeof text - size, "%s%s", gap, cell);
    }
    r->pupil = NULL;
    if (!may_be_title || !take_title(r, text)) {
        notes_add(r->notes, NOTE_NOT_READ, sheet_place(r->sheet, row, SHEET_WHOLE),
            NOTES_IN(r->notes, "the row is not read: '%s'", "Строка не прочитана: «%s»"),
            notes_excerpt(r->notes, notes_format(r->notes, "%s", text)));
    }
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
    pupil->class_title = r->class_title;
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
    struct marks_about about = r->about;
    const char *period = text_of(r, row, MARKS_PERIOD);
    about.subject =
        text_of(r, row, MARKS_SUBJECT)[0] != '\0' ? text_of(r, row, MARKS_SUBJECT) : about.subject;
    about.work = text_of(r, row, MARKS_WORK);
    about.day =
        value_date_at(text_of(r, row, MARKS_DAY), &r->dates, place_of(r, row, MARKS_DAY), r->notes);
    if (r->header.of[MARKS_DAY] != SHEET_WHOLE) {
        about.period = (struct value_period){0}; /* A mark that lacks its day is no final mark. */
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
    struct marks_list *list = r->list;
    struct listed_mark *at =
        arena_grow(r->notes->arena, list->at, list->count, sizeof *at, &list->room);
    if (at != NULL) {
        list->at = at;
        at[list->count++] = mark;
    }
}

static bool says_enough(
    struct marks_reading *r, const struct marks_about *about, struct place place)
{
    bool has_time = about->day != 0 || marks_is_period(about->period);
    if (has_time && about->subject != NULL) {
        return true;
    }
    if (!r->has_said_lack) {
        notes_add(r->notes, NOTE_FAULT, place, "%s",
            has_time ? NOTES_IN(r->notes,
                           "nothing names the subject of this mark. Write it above the table: "
                           "«Предмет: Алгебра»",
                           "Не сказано, по какому предмету эта отметка. Напишите над таблицей: "
                           "«Предмет: Алгебра»")
                     : NOTES_IN(r->notes,
                           "nothing names the day or the period of this mark. Write a period above "
                           "the table: «1 четверть»",
                           "Не сказано, за какой день или период эта отметка. Период напишите над "
                           "таблицей: «1 четверть»"));
    }
    r->has_said_lack = true;
    return false;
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
    const char *text = sheet_text(r->sheet, row, column);
    struct place place = sheet_place(r->sheet, row, column);
    struct cell_marks marks;
    about.subject = own->subject != NULL ? own->subject : about.subject;
    about.work = own->work != NULL ? own->work : about.work;
    about.day = own->day != 0 || marks_is_period(own->period) ? own->day : about.day;
    if (about.day != 0) {
        about.period = (struct value_period){0};
    } else if (marks_is_period(own->period)) {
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
    for (size_t i = 0; i < marks.count && says_enough(r, &about, place); i++) {
        struct listed_mark *mark = &marks.at[i];
        mark->place = place;
        mark->pupil = r->pupil;
        mark->subject = about.subject;
        mark->day = about.day;
        mark->period = about.period;
        mark->work = about.work;
        add_mark(r, *mark);
    }
}

static void read_row(struct marks_reading *r, size_t row)
{
    size_t first;
    const char *name = text_of(r, row, MARKS_NAME);
    bool is_alone = table_filled(r->sheet, row, &first) == 1;
    bool goes_on = r->pupil != NULL &&
        sheet_text(r->sheet, row, r->header.of[MARKS_NAME])[0] == '\0' &&
        (text_of(r, row, MARKS_SUBJECT)[0] != '\0' || text_of(r, row, MARKS_DAY)[0] != '\0');
    bool is_pupil = name[0] != '\0' && !table_is_total(r->sheet, row) &&
        !people_is_sentence(name) &&
        !value_begins(name,
            "средний|средняя|тема|домашнее|качество|успеваемость|учитель|подпись|классный|"
            "директор") &&
        !(is_alone &&
            (person_name_words(name) == 0 ||
                marks_subject_within(name, r->options, r->notes) != NULL));
    if (!goes_on && !is_pupil) {
        skip_row(r, row,
            is_alone || name[0] == '\0' || people_is_sentence(sheet_text(r->sheet, row, first)));
        return;
    }
    r->pupil = goes_on ? r->pupil : read_pupil(r, row);
    struct marks_about about = about_row(r, row);
    for (size_t column = 0; r->pupil != NULL && column < r->sheet->rows[row].count; column++) {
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
    const struct marked_pupil *x = a->pupil;
    const struct marked_pupil *y = b->pupil;
    const uint32_t numbers[][2] = {{a->day, b->day}, {x->born, y->born},
        {x->class_title.grade, y->class_title.grade},
        {by_row ? x->place.row : 0, by_row ? y->place.row : 0}};
    const char *const texts[][2] = {{x->name.surname, y->name.surname},
        {x->name.given, y->name.given}, {x->name.patronymic, y->name.patronymic},
        {x->class_title.letter, y->class_title.letter}, {a->subject, b->subject}};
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

/* Sets the position of each mark from `first` on. */
static void count_positions(struct marks_reading *r, size_t first)
{
    bool by_row = r->header.of[MARKS_DAY] == SHEET_WHOLE;
    size_t count = 0;
    struct listed_mark **sorted =
        arena_alloc(r->notes->arena, (r->list->count - first + 1) * sizeof *sorted);
    if (sorted == NULL) {
        return;
    }
    for (size_t i = first; i < r->list->count; i++) {
        if (r->list->at[i].day != 0 && r->list->at[i].kind != MARK_KIND(UNSPECIFIED)) {
            sorted[count++] = &r->list->at[i];
        }
    }
    qsort_r(sorted, count, sizeof *sorted, compare_marks, &by_row);
    for (size_t i = 1; i < count; i++) {
        sorted[i]->position =
            compare_cells(sorted[i - 1], sorted[i], by_row) == 0 ? sorted[i - 1]->position + 1 : 0;
    }
}

/* ---- a sheet ---- */

/* Beside columns of days, a heading that is no subject names no marks. */
static void settle_columns(struct marks_reading *r, size_t end)
{
    bool has_days = false;
    for (size_t column = 0; column < r->sheet->width; column++) {
        has_days = has_days || r->header.columns[column].about.day != 0;
    }
    for (size_t at = 0; at < r->sheet->width; at++) {
        struct marks_column *column = &r->header.columns[at];
        struct marks_about *about = &column->about;
        if (column->kind == MARKS_CELLS && (has_days || r->header.of[MARKS_DAY] != SHEET_WHOLE) &&
            about->subject != NULL &&
            marks_subject_within(about->subject, r->options, r->notes) == NULL) {
            column->kind = about->day != 0 ? MARKS_CELLS : MARKS_NOT_READ;
            about->work = about->subject;
            about->subject = NULL;
        }
        bool is_used = column->heading[0] != '\0';
        for (size_t row = r->header.end; row < end && !is_used; row++) {
            is_used = sheet_text(r->sheet, row, at)[0] != '\0';
        }
        if (column->kind == MARKS_NOT_READ && is_used) {
            notes_add(r->notes, NOTE_NOT_READ, sheet_place(r->sheet, r->header.begin, at),
                NOTES_IN(r->notes,
                    "the column '%s' is not read: it names no day, period or subject",
                    "Столбец «%s» не прочитан: это не день, не период и не предмет"),
                notes_excerpt(r->notes, column->heading));
        }
    }
    for (size_t row = r->header.end; row < end; row++) {
        value_dates_learn(&r->dates, text_of(r, row, MARKS_DAY));
        value_dates_learn(&r->births, text_of(r, row, MARKS_BORN));
    }
}

static size_t count_marks(
    const struct sheet *sheet, const struct marks_header *header, size_t column, size_t *others)
{
    size_t count = 0;
    for (size_t row = header->end; row < sheet->row_count && row < header->end + SAMPLE_ROWS;
         row++) {
        struct cell_marks marks;
        const char *text = sheet_text(sheet, row, column);
        if (!is_empty(text) && !value_has(text, "м|ж")) {
            ++*(read_cell(text, &marks) && marks.at[0].number <= 100 ? &count : others);
        }
    }
    return count;
}

bool marks_list_fits(
    const struct sheet *sheet, const struct marks_options *options, struct notes *notes)
{
    struct notes silent;
    struct marks_header header;
    size_t marks = 0;
    size_t others = 0;
    notes_init(&silent, notes->arena, notes->language);
    if (!marks_header_find(sheet, 0, SAMPLE_ROWS, &header) ||
        !marks_header_read(sheet, options, 0, &header, &silent)) {
        return false;
    }
    for (size_t at = 0; at < sheet->width; at++) {
        const struct marks_column *column = &header.columns[at];
        const char *subject = column->about.subject;
        unsigned number;
        bool is_day = column->about.day != 0 ||
            (at > header.of[MARKS_NAME] && value_number(column->heading, &number));
        if (is_day ||
            (column->kind == MARKS_CELLS &&
                (subject == NULL || marks_subject_within(subject, options, &silent) != NULL))) {
            marks += count_marks(sheet, &header, at, &others);
        }
    }
    return marks > 0 && marks >= others;
}

bool marks_list_read(struct marks_list *list, const struct sheet *sheet,
    const struct marks_options *options, struct notes *notes)
{
    struct marks_reading r = {.list = list,
        .sheet = sheet,
        .options = options,
        .notes = notes,
        .dates = {.year_begins = options->year_begins},
        .births = {.near = options->year_begins},
        .class_title = options->class_title,
        .about = {.subject = options->subject, .period = options->period}};
    if (!table_wants(options->choices, sheet, notes)) {
        return false;
    }
    struct marks_header next;
    bool has_next = marks_header_find(sheet, 0, SAMPLE_ROWS, &next);
    if (!has_next) {
        notes_add(notes, NOTE_NOT_READ, sheet_place(sheet, SHEET_WHOLE, SHEET_WHOLE), "%s",
            NOTES_IN(notes, "not read: no column has the names of pupils. Call one «ФИО»",
                "Не прочитано: нет столбца с именами учеников. Назовите его «ФИО»"));
        return false;
    }
    (void)take_title(&r, sheet->file_title);
    (void)take_title(&r, sheet->title);
    for (size_t row = 0; row < next.begin; row++) {
        skip_row(&r, row, true);
    }
    while (has_next) {
        r.header = next;
        r.pupil = NULL;
        has_next = marks_header_find(sheet, r.header.end, sheet->row_count, &next);
        size_t end = has_next ? next.begin : sheet->row_count;
        if (!marks_header_read(sheet, options, r.month, &r.header, notes)) {
            return false;
        }
        settle_columns(&r, end);
        const size_t first = list->count;
        for (size_t row = r.header.end; row < end && notes->arena->status == STATUS_OK; row++) {
            read_row(&r, row);
        }
        count_positions(&r, first);
    }
    return true;
}
