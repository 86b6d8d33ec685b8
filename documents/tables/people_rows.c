/* Classifies the rows of a list of people: captions, remarks, or people with their roles.
 *
 * A list also names people who are not pupils today. Only a heading or a remark shows that. Such a
 * row is left out, with a note. */
#include "documents/tables/people_private.h"

#include <ctype.h>
#include <string.h>

#define LEFT_WORDS "выбыл|выбыла|отчислен|отчислена"

/* ---- headings ---- */

/* Only plurals count as roles: «Учитель: Лапина В. С.» may be above a list of pupils. */
static uint32_t roles_in_title(const char *text)
{
    if (value_has(text, PEOPLE_PUPIL_WORDS)) {
        return ROLE_BIT(PUPIL);
    }
    if (value_has(text, "классные|классных") && value_has(text, "руководители|руководителей")) {
        return ROLE_BIT(CLASS_TEACHER);
    }
    return value_has(text,
               "сотрудники|сотрудников|учителя|учителей|педагоги|педагогов|педагогическ*|педсостав|"
               "педколлектив|преподаватели|преподавателей|работники|работников|персонал*|кадры|"
               "staff|teachers|employees")
        ? ROLE_BIT(SUBJECT_TEACHER)
        : 0;
}

/* Sets r->roles from a caption, and returns whether it names a class. finder.c reads the class. */
static bool take_roles(struct people_reading *r, const char *text)
{
    const uint32_t roles = roles_in_title(text);
    const bool has_class =
        title_read(text, (struct title_subjects){0}, r->notes).facts.class_title.grade != 0;
    r->roles = roles != 0 ? roles : has_class ? ROLE_BIT(PUPIL) : r->roles;
    r->others = has_class && r->others == OTHERS_UP_TO_CLASS ? OTHERS_NONE : r->others;
    return has_class;
}

static bool is_remark_word(const char *text)
{
    return value_begins(text,
        "классный|кл|директор|заместитель|зам|завуч|секретарь|учитель|руководитель|исполнитель|исп|"
        "составил|составила|подпись|дата|примечание|утверждаю|согласовано|мальчиков|девочек|"
        "мальчики|девочки|количество|список|списки|печать");
}

bool people_names_group(const char *text)
{
    char word[VALUE_WORD_SIZE];
    size_t words = 0;
    for (const char *at = text; words <= 2 && value_next_word(&at, word);) {
        words += !value_is(word, "я|ая");
    }
    return words == 2 && value_has(text, PEOPLE_GROUP_WORDS) &&
        value_has(text, "1|2|3|4|i|ii|iii|первая|вторая|третья");
}

/* A preposition is followed by a word that is no part of a name. So «Сомов В. И.», «Сомов В И», «В
 * Сомов» and «Ли На» have none. */
static bool has_preposition(const char *text)
{
    char word[VALUE_WORD_SIZE];
    char next[VALUE_WORD_SIZE];
    while (value_next_word(&text, word)) {
        const char *rest = text;
        if (value_is(word, "на|в|по") && *text == ' ' && value_next_word(&rest, next) &&
            (strlen(next) > strlen("И") || isdigit((unsigned char)next[0])) &&
            !people_has_sign_of_name(next)) {
            return true;
        }
    }
    return false;
}

bool people_is_sentence(const char *text)
{
    return strchr(text, ':') != NULL || has_preposition(text) ||
        value_has(text,
            "список|класс|класса|классов|учащихся|обучающихся|учеников|учебный|года|год|мбоу|маоу|"
            "гбоу|мкоу|сош|школы|list|of|группа|подгруппа|обучение|образование|смена|"
            "профиль|комитет|экстернат|прибывшие");
}

/* «Список родителей учащихся» names parents, and «Список учащихся и родителей» pupils. */
static bool names_parents(const char *text)
{
    char word[VALUE_WORD_SIZE];
    bool is_found = value_is(text, "родительский комитет*");
    while (!is_found && value_next_word(&text, word) && !value_is(word, PEOPLE_PUPIL_WORDS)) {
        is_found = value_is(word, "родители|родителей|родителях|parents");
    }
    return is_found;
}

static bool lacks_children(const struct people_reading *r)
{
    const struct table *table = r->table;
    return table_column(table, PEOPLE_PARENT) == SHEET_WHOLE &&
        table_column(table, PEOPLE_PARENT_SURNAME) == SHEET_WHOLE &&
        table_column(table, PEOPLE_ROLE) == SHEET_WHOLE &&
        !value_has(table->headings[r->name_column], PEOPLE_PUPIL_WORDS);
}

/* Whether the title is above people who have left, or above parents alone. Sets r->others. */
static bool heads_others(struct people_reading *r, const char *text, size_t row)
{
    const char *why = NULL;
    if (value_has(text, "выбывшие|выбывших|отчисленные|отчисленных") &&
        !value_has(text, "без|кроме|учётом")) {
        why = NOTES_IN(r->notes, "they have left", "они выбыли");
    } else if (names_parents(text) && strchr(text, ':') == NULL && lacks_children(r)) {
        why = NOTES_IN(r->notes,
            "they seem to be parents without their children. "
            "Call the column of the children «ФИО ученика»",
            "похоже, это родители без детей. Назовите "
            "столбец с детьми «ФИО ученика»");
    }
    if (why != NULL && r->others != OTHERS_IN_SHEET) {
        notes_add(r->notes, NOTE_NOT_READ, sheet_place(r->sheet, row, SHEET_WHOLE),
            NOTES_IN(r->notes, "the people under '%s' are not read: %s",
                "Люди под заголовком «%s» не прочитаны: %s"),
            notes_excerpt(r->notes, text), why);
        r->others = r->rows == 0 ? OTHERS_IN_SHEET : OTHERS_UP_TO_CLASS;
    }
    return why != NULL;
}

/* ---- remarks in a row ---- */

static bool says_left(const struct people_reading *r, size_t row, size_t column)
{
    const char *text = sheet_spread(r->sheet, row, column);
    int field = r->table->fields[column];
    uint32_t day;
    bool yes;
    if (text[0] == '\0' || (field >= PEOPLE_PARENT && field <= PEOPLE_PARENT_PATRONYMIC)) {
        return false;
    }
    if (field == TABLE_NOT_READ &&
        value_is(r->table->headings[column],
            LEFT_WORDS "|дата выбытия|дата отчисления|дата увольнения|выбытие|куда выбыл*")) {
        const struct value_dates dates = {.near = r->options->today};
        return value_date(text, &dates, &day) != VALUE_DATE_WRONG ? day < r->options->today
            : value_yes_no(text, &yes)                            ? yes
                                                                  : !value_is_none(text);
    }
    return value_has(text, LEFT_WORDS "|уволен|уволена") &&
        !value_has(text, "не|прибыл*|зачислен*|восстановлен*|вернул*");
}

static bool has_left(struct people_reading *r, size_t row)
{
    for (size_t column = 0; column < r->sheet->rows[row].count; column++) {
        if (says_left(r, row, column)) {
            notes_add(r->notes, NOTE_WARNING, sheet_place(r->sheet, row, column),
                NOTES_IN(r->notes, "%s is left out: this cell says that the person has left",
                    "%s: строка не прочитана. Судя по этой ячейке, человек выбыл"),
                notes_excerpt(r->notes, sheet_spread(r->sheet, row, r->name_column)));
            return true;
        }
    }
    return false;
}

/* ---- the kinds of rows ---- */

const char *people_cut_line(
    struct people_reading *r, const char *text, const char **born, const char **class_text)
{
    uint32_t day;
    struct class_title title;
    const char *end = text + strlen(text);
    if (strpbrk(text + strspn(text, "0123456789.) "), "0123456789") == NULL ||
        end - text > PIECE_SIZE) {
        return text;
    }
    for (const char *at = end; at > text + 1; at--) {
        if (at[-1] != ' ' || !isdigit((unsigned char)*at) ||
            at - text <= (ptrdiff_t)strspn(text, "0123456789.) ")) {
            continue;
        }
        const char *piece = notes_format(r->notes, "%.*s", (int)(end - at), at);
        if (**born == '\0' && value_date(piece, &r->dates, &day) != VALUE_DATE_WRONG) {
            *born = piece;
            end = at - 1;
        } else if (**class_text == '\0' && value_class(piece, &title) &&
            strlen(title.letter) <= 2) {
            *class_text = piece;
            end = at - 1;
        }
    }
    return notes_format(r->notes, "%.*s", (int)(end - text), text);
}

static bool has_parent(const struct people_reading *r, size_t row)
{
    for (size_t column = 0; column < r->sheet->rows[row].count; column++) {
        int field = r->table->fields[column];
        if ((field == PEOPLE_PARENT || field == PEOPLE_PARENT_SURNAME) &&
            !value_is_none(sheet_text(r->sheet, row, column))) {
            return true;
        }
    }
    return false;
}

/* Whether the row is a heading in several cells: «5А класс | | кл. рук. Лапина В. С.», «5Б класс |
 * 20 чел.» or «Класс: 6а | Кл. руководитель: …». */
static bool is_wide_heading(struct people_reading *r, size_t row, size_t first)
{
    struct class_title class_title;
    const char *text = sheet_text(r->sheet, row, first);
    const char *name = sheet_text(r->sheet, row, r->name_column);
    const bool is_labelled = value_begins(text, "класс|class") && !value_class(text, &class_title);
    const bool has_no_name = people_is_sentence(name) || is_remark_word(name) ||
        (name[0] == '\0' ? r->table->fields[first] != PEOPLE_CLASS && !has_parent(r, row)
                         : first == r->name_column && value_class(name, &class_title));
    if (!is_labelled && !has_no_name) {
        return false;
    }
    const struct title title =
        title_read(is_labelled ? finder_row_text(r->sheet, row, r->notes) : text,
            (struct title_subjects){0}, r->notes);
    /* «Ким Ян 5А класс» is a pupil. */
    return title.facts.class_title.grade != 0 &&
        (is_labelled || name[0] == '\0' ||
            (title.unknown == NULL && title.facts.person == NULL &&
                (r->table->fields[first] != PEOPLE_CLASS || strchr(name, ':') != NULL ||
                    is_remark_word(name))));
}

/* The name of the person who signs may be on the line below the job title. */
static bool is_signature(const struct people_reading *r, size_t row)
{
    size_t first;
    return row > 0 && r->roles == ROLE_BIT(PUPIL) && r->table->kinds[row - 1] != TABLE_DATA &&
        table_filled(r->sheet, row - 1, &first) == 1 &&
        value_is(sheet_text(r->sheet, row - 1, first),
            "классный руководитель|кл. руководитель|директор|директор школы|секретарь");
}

/* Distinguishes a person's row from a heading, a signature and a row that has only its number. */
static enum table_row_kind kind_of(struct people_reading *r, size_t row)
{
    size_t first;
    size_t filled = table_filled(r->sheet, row, &first);
    const char *text = sheet_text(r->sheet, row, first);
    const char *name = sheet_text(r->sheet, row, r->name_column);
    int field = r->table->fields[first];
    if (filled == 1 && !has_parent(r, row) &&
        (is_signature(r, row) || heads_others(r, text, row))) {
        return TABLE_OTHER;
    }
    if (field != PEOPLE_ROLE && field != PEOPLE_ID &&
        (is_remark_word(text) || (field != PEOPLE_GROUP && people_names_group(text)))) {
        return TABLE_HEADING;
    }
    if (filled > 1 || has_parent(r, row)) {
        return is_wide_heading(r, row, first) ? TABLE_HEADING : TABLE_DATA;
    }
    const char *born = "";
    const char *class_text = "";
    struct person_name parts;
    name = people_cut_line(r, name, &born, &class_text);
    enum person_name_result result = person_name_split(r->notes->arena, name, &parts);
    bool is_title = people_is_sentence(name) || roles_in_title(text) != 0 ||
        (person_name_words(name) == 0 && title_has_usual_subject(name) &&
            !people_has_sign_of_name(name));
    /* A text like «Кадетский взвод» above the header of the next table is a title. */
    is_title = is_title ||
        (row + 1 < r->sheet->row_count && r->table->kinds[row + 1] == TABLE_HEADER &&
            person_name_words(name) < 2);
    if (result < PERSON_NAME_ONE_WORD && result != PERSON_NAME_ODD && !is_title) {
        return TABLE_DATA;
    }
    if (is_title ||
        title_read(text, (struct title_subjects){0}, r->notes).facts.class_title.grade != 0) {
        return TABLE_HEADING;
    }
    /* To the right of the names, a text probably continues the row above. */
    return name[0] != '\0'                                    ? TABLE_DATA
        : first < r->name_column || value_has(text, "класс*") ? TABLE_HEADING
                                                              : TABLE_OTHER;
}

/* Whether to skip the row. A nameless row below a pupil who has left has another of his parents. */
static bool is_left_out(struct people_reading *r, size_t row)
{
    bool goes_on = r->is_after_leaver && sheet_text(r->sheet, row, r->name_column)[0] == '\0';
    r->is_after_leaver = r->signs || r->others != OTHERS_NONE || goes_on || has_left(r, row);
    return r->is_after_leaver;
}

static bool has_column_of_staff(const struct table *table)
{
    for (size_t column = 0; column < table->sheet->width; column++) {
        const char *heading = table->headings[column];
        if (value_has(heading, "стаж|педстаж|преподаваем*|квалификацион*") &&
            !value_has(heading, PEOPLE_PARENT_WORDS)) {
            return !value_has(table->headings[people_name_column(table)], PEOPLE_PUPIL_WORDS);
        }
    }
    return false;
}

/* Sets the roles with which a list starts. Its caption may be among the rows of the list above it,
 * so `before` is that list, or the one to the left, or NULL. */
static void begin_roles(struct people_reading *r, const struct people_reading *before)
{
    const struct people_options *options = r->options;
    const struct table *table = r->table;
    const char *heading = table->headings[r->name_column];
    r->roles = options->role != ZHURNAL__V1__ROLE__ROLE_UNSPECIFIED ? 1U << options->role
                                                                    : ROLE_BIT(PUPIL);
    if (before == NULL) {
        (void)take_roles(r, r->sheet->title);
        (void)heads_others(r, r->sheet->title, SHEET_WHOLE);
    } else if (table->begin == 0) {
        r->roles = before->first_roles;
        r->others = before->others == OTHERS_IN_SHEET ? OTHERS_IN_SHEET : OTHERS_NONE;
    } else {
        r->others = before->others;
        r->roles = before->is_after_caption ? before->roles
            : before->roles == r->roles || value_has(heading, PEOPLE_PUPIL_WORDS) ||
                table_column(table, PEOPLE_ROLE) != SHEET_WHOLE
            ? r->roles
            : 0;
    }
    if (value_has(heading, PEOPLE_STAFF_WORDS) || has_column_of_staff(table) ||
        table_column(table, PEOPLE_LEADS) != SHEET_WHOLE) {
        r->roles = ROLE_BIT(SUBJECT_TEACHER);
    }
    if (r->roles == 0) {
        notes_add(r->notes, NOTE_FAULT, sheet_place(r->sheet, table->header, SHEET_WHOLE), "%s",
            NOTES_IN(r->notes,
                "another list begins here. Write above it whom it names: pupils or teachers",
                "Здесь начинается другой список. Напишите над ним, кто в нём: ученики или "
                "учителя"));
        r->roles = ROLE_BIT(PUPIL);
    }
}

/* Whether the pupils below a heading that is not understood are still of the class above it: the
 * heading is a remark, or the numbers of the rows continue. */
static bool keeps_class(const struct people_reading *r, size_t row, const char *text)
{
    size_t next = row + 1;
    unsigned numbers[2];
    while (next < r->table->end && r->table->kinds[next] != TABLE_DATA) {
        next++;
    }
    const char *first = r->table->fields[0] == TABLE_NOT_READ ? sheet_text(r->sheet, next, 0) : "";
    return r->rows > 0 && !value_has(text, "класс*|кл") &&
        (strchr(text, ':') != NULL || value_has(text, "прибывшие|обучение|примечание") ||
            (value_number(sheet_text(r->sheet, r->last_row, 0), &numbers[0]) &&
                value_number(first, &numbers[1]) && numbers[1] == numbers[0] + 1));
}

/* A heading without a class or a role is shown as not read, but finder.c still gets it. */
static void take_heading(
    struct people_reading *r, size_t row, enum table_row_kind *kinds, bool is_open)
{
    enum table_row_kind *shown = &r->table->kinds[row];
    const char *text = finder_row_text(r->sheet, row, r->notes);
    if (*shown == TABLE_TITLE) {
        (void)heads_others(r, text, row);
    }
    const bool names_roles = is_open && roles_in_title(text) != 0 && r->rows > 0;
    const bool has_class = take_roles(r, text);
    size_t first;
    (void)table_filled(r->sheet, row, &first);
    const bool has_group = r->options->has_groups && value_has(text, PEOPLE_GROUP_WORDS);
    r->group = has_group ? sheet_text(r->sheet, row, first) : has_class ? NULL : r->group;
    *shown = has_class || names_roles || has_group         ? TABLE_HEADING
        : is_open && (r->rows > 0 || r->table->has_header) ? TABLE_OTHER
                                                           : TABLE_TITLE;
    kinds[row] = *shown == TABLE_OTHER && keeps_class(r, row, text) ? TABLE_OTHER : kinds[row];
}

void people_sort_rows(struct people_reading *r, enum table_row_kind *kinds)
{
    begin_roles(r, r->before != NULL && r->before->roles != 0 ? r->before : NULL);
    for (size_t row = r->table->begin; row < r->table->end; row++) {
        enum table_row_kind *shown = &r->table->kinds[row];
        const bool is_open = *shown == TABLE_DATA &&
            table_chosen(r->options->finder.choices, r->sheet, row, SHEET_WHOLE) == NULL;
        *shown = is_open ? kind_of(r, row) : *shown;
        *shown = is_open && *shown == TABLE_DATA && is_left_out(r, row) ? TABLE_OTHER : *shown;
        kinds[row] = *shown;
        if (*shown == TABLE_TITLE || *shown == TABLE_HEADING) {
            take_heading(r, row, kinds, is_open);
        }
        r->is_after_caption =
            *shown == TABLE_HEADING || (r->is_after_caption && *shown != TABLE_DATA);
        r->first_roles = r->rows == 0 ? r->roles : r->first_roles;
        r->last_row = *shown == TABLE_DATA ? row : r->last_row;
        r->rows += *shown == TABLE_DATA;
        r->of_rows[row] = (struct people_row){r->roles, r->group};
    }
    r->rows = 0;
}
