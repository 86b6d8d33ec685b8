#include "documents/tables/lessons/timetable_list.h"

#include "documents/tables/markup/markup_edits.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { DECIMAL = 10, WORD_SIZE = 40, NAME_SIZE = 80, LETTER_SIZE_MAX = 6, SAMPLE_ROWS = 60 };

enum { CLASS, WEEKDAY, SLOT, SUBJECT, TEACHER, ROOM, GROUP, WEEK, TIME, END, FIELDS };

static const struct table_field fields[FIELDS] = {
    [CLASS] = {"class", "Класс", "кл|классы|form", false},
    [WEEKDAY] = {"weekday", "День недели", "день|дни|дни недели|day", false},
    [SLOT] = {"slot", "Номер урока", "урок|№ урока|№ ур|lesson|period|lesson number", false},
    [SUBJECT] = {"subject", "Предмет", "учебный предмет|дисциплина|название предмета", false},
    [TEACHER] = {"teacher", "Учитель", "преподаватель|педагог|фио учителя", false},
    [ROOM] = {"room", "Кабинет", "каб|№ каб*|номер кабинета|аудитория|classroom", false},
    [GROUP] = {"group", "Группа", "подгруппа|гр", false},
    [WEEK] = {"week", "Неделя", "четность|четность недели", false},
    [TIME] = {"time", "Время", "время урока|звонки|начало|начало урока", false},
    [END] = {"end", "Конец урока", "конец|окончание|окончание урока", false},
};

/* ---- what all readers share ---- */

bool timetable_class(const char *text, struct class_title *title)
{
    struct class_title found;
    char name[NAME_SIZE];
    const size_t size = strcspn(text, "(");
    if (size >= sizeof name) {
        return false;
    }
    memcpy(name, text, size);
    name[size] = '\0';
    bool is_class = ((value_class_cell(name, &found) && found.letter[0] != '\0') ||
                        value_class(text, &found)) &&
        strlen(found.letter) <= LETTER_SIZE_MAX &&
        (found.letter[0] != '\0' || value_has(text, "класс|кл")) &&
        !timetable_slot(text, &(unsigned){0});
    if (is_class) {
        *title = found;
    }
    return is_class;
}

bool timetable_slot(const char *text, unsigned *slot)
{
    char *end = NULL;
    unsigned long number = isdigit((unsigned char)*text) ? strtoul(text, &end, DECIMAL) : 0;
    struct listed_bell bell;
    if (end == NULL || number > TIMETABLE_SLOTS_MAX) {
        return false;
    }
    bool is_slot = *end == '\0' || strcmp(end, ".") == 0 || strcmp(end, ".0") == 0 ||
        strcmp(end, ")") == 0 || value_is(end, "урок|й урок|ур") || strcmp(end, "-й") == 0 ||
        ((*end == ' ' || (*end == '.' && end[1] == ' ')) && timetable_bell(end, &bell));
    *slot = !is_slot ? *slot : number != 0 ? (unsigned)number : TIMETABLE_SLOT_ZERO;
    return is_slot;
}

bool timetable_weekday(const char *text, unsigned *weekday)
{
    char word[WORD_SIZE];
    size_t size = strcspn(text, "0123456789,(");
    if (size == 0 || size >= sizeof word) {
        return false;
    }
    /* Drop the spaces: in a narrow column the day is typed like «С р е д а». */
    size_t kept = 0;
    for (size_t i = 0; i < size; i++) {
        if (text[i] != ' ') {
            word[kept++] = text[i];
        }
    }
    word[kept] = '\0';
    static const char *const cut[] = {"понед|понедел", "вторн", "сред", "четв", "пятн", "субб"};
    for (unsigned i = 0; i < sizeof cut / sizeof *cut; i++) {
        if (value_is(word, cut[i])) {
            *weekday = i + 1;
            return true;
        }
    }
    return value_weekday(word, weekday);
}

bool timetable_bell(const char *text, struct listed_bell *bell)
{
    unsigned minutes[2] = {0};
    size_t count = 0;
    for (const char *at = text; *at != '\0' && count < 2;) {
        size_t size = strspn(at, "0123456789:.");
        if (size >= strlen("8:30") && size < WORD_SIZE) {
            char word[WORD_SIZE];
            snprintf(word, sizeof word, "%.*s", (int)size, at);
            count += strpbrk(word, ":.") != NULL && value_time(word, &minutes[count]);
        }
        at += size > 0 ? size : 1;
    }
    *bell = (struct listed_bell){minutes[0], minutes[1]};
    return count == 2 && minutes[0] < minutes[1];
}

bool timetable_is_band(const struct sheet *sheet, size_t row)
{
    bool is = table_filled(sheet, row, &(size_t){0}) == 1;
    for (size_t column = 0; is && column < sheet->width; column++) {
        is = markup_role_at(sheet, row, column) != AS_VALUE;
    }
    return is;
}

static unsigned counted_slot(const struct timetable_list *list, unsigned slot)
{
    return slot == 0 ? 0 : slot % TIMETABLE_SLOT_ZERO + list->counts_from_zero;
}

unsigned timetable_list_add_bell(
    struct timetable_list *list, unsigned weekdays, unsigned slot, struct listed_bell bell)
{
    /* It is shift 2 if lesson 1 would begin at 11:00 or later, counting lessons and breaks. */
    enum { LESSON_MINUTES = 55, ELEVEN = 11 * 60 };
    const unsigned shift =
        bell.from_minute + LESSON_MINUTES >= ELEVEN + slot % TIMETABLE_SLOT_ZERO * LESSON_MINUTES
        ? 2
        : 1;
    const unsigned counted = counted_slot(list, slot);
    weekdays = counted == 0 || counted > TIMETABLE_SLOTS_MAX ? 0 : weekdays != 0 ? weekdays : 1;
    for (; weekdays != 0; weekdays &= weekdays - 1) {
        struct listed_bell *known = &list->bells[shift - 1][__builtin_ctz(weekdays)][counted];
        list->bells_differ |= known->to_minute != 0 && memcmp(known, &bell, sizeof bell) != 0;
        *known = bell;
    }
    return slot != 0 && slot != TIMETABLE_SLOT_ZERO ? shift : 0;
}

void timetable_warn_once(struct place place, const char *text, struct notes *notes)
{
    for (size_t i = 0; i < notes->count; i++) {
        if (strcmp(notes->at[i].text, text) == 0) {
            return;
        }
    }
    notes_add(notes, NOTE_WARNING, place, "%s", text);
}

static const char *lack_of(const struct listed_hour *hour, unsigned slot, struct notes *notes)
{
    if (hour->class_title.grade == 0) {
        return NOTES_IN(notes, "has no class", "не указан класс");
    }
    if (hour->subject[0] == '\0') {
        return NOTES_IN(notes, "has no subject: mark the cells that name the subjects",
            "не указан предмет: выделите клетки с предметами на шаге «Лист»");
    }
    if (!hour->is_of_load && hour->weekday == 0) {
        return NOTES_IN(notes,
            "has no weekday: mark the column of the days, or each day with all its rows",
            "не указан день недели: на шаге «Лист» выделите столбец с днями или каждый день со "
            "всеми его строками");
    }
    return !hour->is_of_load && (hour->slot == 0 || slot > TIMETABLE_SLOTS_MAX)
        ? NOTES_IN(notes, "has no number: mark the cells that number the lessons, or their times",
              "не указан номер: выделите клетки с номерами уроков или их временем на шаге «Лист». "
              "Если их нет, впишите номера в файл")
        : NULL;
}

static void add_hour(
    struct timetable_list *list, const struct listed_hour *hour, struct notes *notes)
{
    const unsigned slot = counted_slot(list, hour->slot);
    const char *lack = lack_of(hour, slot, notes);
    if (lack != NULL && !list->has_said_lack) {
        notes_add(notes, NOTE_FAULT, hour->place,
            NOTES_IN(notes, "the lesson %s %s", "у урока «%s» %s"),
            notes_excerpt(notes, hour->subject[0] != '\0' ? hour->subject : hour->teacher), lack);
        list->has_said_lack = true;
    }
    if (hour->slot == TIMETABLE_SLOT_ZERO && list->zero_place.row == 0) {
        list->zero_place = hour->place;
    }
    if (lack != NULL || (slot == 0 && !hour->is_of_load)) {
        return;
    }
    if (list->count == TIMETABLE_HOURS_MAX) {
        if (!list->is_full) {
            notes_add(notes, NOTE_FAULT, hour->place,
                NOTES_IN(notes, "a timetable has at most %d lessons in a week",
                    "в расписании может быть не больше %d уроков в неделю"),
                TIMETABLE_HOURS_MAX);
        }
        list->is_full = true;
        return;
    }
    struct listed_hour *at =
        arena_grow(notes->arena, list->at, list->count, sizeof *at, &list->room);
    if (at != NULL) {
        list->at = at;
        at[list->count] = *hour;
        at[list->count++].slot = slot;
    }
}

void timetable_list_add(
    struct timetable_list *list, const struct listed_hour *hour, struct notes *notes)
{
    struct listed_hour single = *hour;
    single.is_double = false;
    add_hour(list, &single, notes);
    if (hour->is_double) {
        single.slot++;
        add_hour(list, &single, notes);
    }
}

/* ---- a table with a lesson in each row ---- */

static bool has_day_as_heading(const struct sheet *sheet, struct notes *notes)
{
    unsigned weekday;
    bool has_day = sheet->title != NULL && timetable_weekday(sheet->title, &weekday);
    for (size_t row = 0; row < sheet->row_count && row < SAMPLE_ROWS && !has_day; row++) {
        size_t first;
        has_day = table_filled(sheet, row, &first) == 1 &&
            title_read(sheet_text(sheet, row, first), (struct title_subjects){0}, notes)
                    .facts.weekday != 0;
    }
    return has_day;
}

/* A row of one cell is a heading, unless it continues the lesson above it. */
static bool is_heading(const struct table *table, size_t row)
{
    size_t first;
    struct class_title title;
    const bool is_alone = table_filled(table->sheet, row, &first) == 1;
    const char *text = sheet_text(table->sheet, row, first);
    const int field = table->fields[first];
    return is_alone && !timetable_slot(text, &(unsigned){0}) &&
        (timetable_weekday(text, &(unsigned){0}) || value_class_within(text, &title) ||
            value_has(text, "расписание|смена") ||
            (first == 0 && field != SUBJECT && field != TEACHER));
}

static bool is_list(const struct table *table)
{
    return table_column(table, SUBJECT) != SHEET_WHOLE && table_column(table, SLOT) != SHEET_WHOLE;
}

/* «№» and «Название» mean a lesson's number and subject only beside or below a weekday. */
static bool prepare(struct table *table, struct notes *notes)
{
    const struct sheet *sheet = table->sheet;
    const bool is_below_day =
        table->has_header && !is_list(table) && has_day_as_heading(sheet, notes);
    for (size_t at = 0; at < sheet->width; at++) {
        const char *heading = table->headings[at];
        const bool is_beside_day = at > 0 && table->fields[at - 1] == WEEKDAY;
        const int field = value_is(heading, "№|№ п/п|номер") ? SLOT
            : value_is(heading, "название|наименование")     ? SUBJECT
                                                             : TABLE_NOT_READ;
        if (field != TABLE_NOT_READ && (is_below_day || (is_beside_day && field == SLOT)) &&
            table_column(table, field) == SHEET_WHOLE &&
            table_chosen(table->choices, sheet, SHEET_WHOLE, at) == NULL) {
            table->fields[at] = field;
        }
    }
    for (size_t row = table->begin; row < table->end && is_list(table); row++) {
        const struct title title = table->kinds[row] == TABLE_TITLE
            ? title_read(finder_row_text(sheet, row, notes), (struct title_subjects){0}, notes)
            : (struct title){0};
        if (title_has_facts(&title.facts) ||
            (table->kinds[row] == TABLE_DATA && is_heading(table, row) &&
                table_chosen(table->choices, sheet, row, SHEET_WHOLE) == NULL)) {
            table->kinds[row] = TABLE_HEADING;
        }
    }
    return is_list(table);
}

static void propose(const struct table *table, struct notes *notes)
{
    static const markup_role roles[FIELDS] = {AS_CLASS, AS_WEEKDAY, AS_SLOT, AS_VALUE, AS_TEACHER,
        AS_ROOM, AS_GROUP, AS_WEEK, AS_TIME, AS_TIME};
    table_propose(table, roles, 1U << TEACHER, notes);
}

static const struct timetable_form lesson_form = {
    {.fields = fields, .count = FIELDS}, prepare, propose};

/* ---- a sheet ---- */

struct list_guess {
    struct timetable_list *list;
    const struct timetable_form *form;
    const struct table_choices *choices;
    struct notes *notes;
};

static void read_header(void *arg, struct header *header)
{
    const struct list_guess *r = arg;
    struct timetable_list *list = r->list;
    struct table *tables = arena_grow(
        r->notes->arena, list->tables, list->table_count, sizeof *tables, &list->table_room);
    if (tables == NULL) {
        return;
    }
    list->tables = tables;
    struct table *table = &tables[list->table_count];
    if (!table_of_header(table, header, &r->form->form, r->choices, r->notes)) {
        return;
    }
    list->table_count++;
    if (r->form->prepare(table, r->notes)) {
        r->form->propose(table, r->notes);
        return;
    }
    for (size_t row = header->rows_begin; row < header->rows_end; row++) {
        header->kinds[row] = TABLE_OTHER;
    }
}

static bool is_list_of_lessons(const struct sheet *sheet, struct notes *notes)
{
    struct notes silent;
    struct table table;
    notes_init(&silent, notes->arena, notes->language);
    return table_find(&table, sheet, &lesson_form.form, NULL, &silent) && prepare(&table, &silent);
}

/* «Класс: | 5А» may also be above a list of pupils, and weekdays above a table of marks. */
static bool is_about_lessons(const struct sheet *sheet)
{
    unsigned weekday;
    bool has_weekday = sheet->title != NULL && timetable_weekday(sheet->title, &weekday);
    bool has_pupils = false;
    for (size_t row = 0; row < sheet->row_count && row < SAMPLE_ROWS; row++) {
        for (size_t column = 0; column < sheet->rows[row].count; column++) {
            const char *text = sheet_text(sheet, row, column);
            if (value_has(text, "расписание|timetable") ||
                value_is(text, "день|день недели|урок|№ урока")) {
                return true;
            }
            has_weekday = has_weekday || timetable_weekday(text, &weekday);
            has_pupils = has_pupils ||
                value_is(text, "фио|фио учен*|фио учащ*|фио обуч*|фамилия|фамилия имя*");
        }
    }
    return has_weekday && !has_pupils;
}

/* Whether rows have only subjects, or begin with a weekday and the number 1. Such rows are lessons
 * without a header, and must not be taken for surnames and given names. */
static bool has_rows_of_lessons(const struct sheet *sheet)
{
    size_t rows = 0;
    for (size_t row = 0; row < sheet->row_count && row < SAMPLE_ROWS; row++) {
        size_t subjects = 0;
        while (subjects < 3 && title_has_usual_subject(sheet_text(sheet, row, subjects))) {
            subjects++;
        }
        rows += subjects == 3 ||
            (strcmp(sheet_text(sheet, row, 1), "1") == 0 &&
                timetable_weekday(sheet_text(sheet, row, 0), &(unsigned){0}));
    }
    return rows > 1;
}

bool timetable_list_fits(const struct sheet *sheet, struct notes *notes)
{
    return (timetable_grid_fits(sheet) && is_about_lessons(sheet)) || has_rows_of_lessons(sheet) ||
        is_list_of_lessons(sheet, notes) || teaching_load_fits(sheet, notes);
}

void timetable_list_read(struct timetable_list *list, const struct sheet *sheet,
    const struct timetable_options *options, struct notes *notes)
{
    const struct finder_options *finder = &options->finder;
    if (!table_wants(finder->choices, sheet, notes) || !markup_begin(sheet, notes)) {
        return;
    }
    /* If the user has edited the markup, drop the notes of the guess: they may be outdated. */
    const bool is_corrected = markup_edits_correct(finder->edits, sheet);
    struct notes silent;
    notes_init(&silent, notes->arena, notes->language);
    struct list_guess guess = {list, &lesson_form, finder->choices, is_corrected ? &silent : notes};
    struct found_tables found = {0};
    guess.form = teaching_load_fits(sheet, notes) ? &teaching_load_form : guess.form;
    if (guess.form == &lesson_form && !is_corrected && timetable_bells_fit(sheet)) {
        timetable_bells_read(list, sheet, options, notes);
    } else if (guess.form == &lesson_form &&
        (timetable_grid_fits(sheet) || (is_corrected && !is_list_of_lessons(sheet, notes)))) {
        timetable_grid_find(&found, list, sheet, finder, guess.notes);
    } else {
        const struct table_kind kind = {
            .form = &guess.form->form, .read = read_header, .arg = &guess};
        (void)finder_find(&found, sheet, &kind, finder, notes);
    }
    timetable_read_tables(list, &found, options, notes);
    markup_name_unread(sheet, notes);
}
