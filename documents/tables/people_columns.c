/* Detects what the columns of a list of people mean: by their headings, or else by contents. */
#include "documents/tables/people_private.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

enum { SAMPLE_ROWS = 200, REST_SIZE = 512 };

/* These names are matched after words such as «матери» have been removed from the heading. */
static const struct table_field fields[PEOPLE_FIELDS] = {
    [PEOPLE_NAME] = {"name", "ФИО",
        "ф|фи|фамилия имя|фамилия имя отчество|имя фамилия|имя отчество фамилия|полное имя|"
        "фамилия инициалы|full name|fio|last name first name|surname name",
        false},
    [PEOPLE_SURNAME] = {"familyName", "Фамилия", "фамилии|surname|last name|last", false},
    [PEOPLE_GIVEN] = {"givenName", "Имя", "имя отчество|first name|first|forename", false},
    [PEOPLE_PATRONYMIC] = {"middleName", "Отчество", "отч|patronymic|middle", false},
    [PEOPLE_CLASS] = {"class", "Класс",
        "кл|класс обучения|класс группа|класс буква|класс литера|параллель|номер класса|"
        "название класса|текущий класс|класс в котором*|grade|form|homeroom|class name",
        false},
    [PEOPLE_LETTER] = {"letter", "Буква класса", "буква|литера|литер|литера класса|section", false},
    [PEOPLE_BORN] = {"birthDate", "Дата рождения",
        "д.р.|дата рожд|дата рож|дата р|д. рожд|д. рождения|день рождения|рождения|родился|"
        "родился родилась|год рождения|г.р.|число месяц год рождения|дата месяц год рождения|"
        "дата рождения возраст|date birth|dob|birthday|born",
        false},
    [PEOPLE_PARENT] = {"parent", "ФИО родителя", NULL, true},
    [PEOPLE_PARENT_SURNAME] = {"parentFamilyName", "Фамилия родителя", NULL, true},
    [PEOPLE_PARENT_GIVEN] = {"parentGivenName", "Имя родителя", NULL, true},
    [PEOPLE_PARENT_PATRONYMIC] = {"parentMiddleName", "Отчество родителя", NULL, true},
    [PEOPLE_ROLE] = {"role", "Должность",
        "роль|роли|должности|занимаемая должность|roles|position|job title", false},
    [PEOPLE_LEADS] = {"classTeacherOf", "Классное руководство",
        "кл. руководство|кл. рук-во|руководит классом", false},
    [PEOPLE_ID] = {"sourcedId", "Идентификатор", NULL, false},
    /* The next three have no list of headings. settle_rest() and people_settle_order() set them. */
    [PEOPLE_PHONE] = {"familyPhone", "Телефон родителя", NULL, true},
    [PEOPLE_GIVEN_FIRST] = {"givenNameFirst", "Имя Фамилия", NULL, false},
    [PEOPLE_GROUP] = {"studyGroup", "Учебная группа", NULL, true},
};

const struct table_form people_form = {fields, PEOPLE_FIELDS, people_field_of};

/* ---- by headings ---- */

static int field_named(const char *text, bool by_key)
{
    for (int field = 0; field <= PEOPLE_ID; field++) {
        if (value_is(text, fields[field].key) ||
            (!by_key &&
                (value_is(text, fields[field].label) ||
                    (fields[field].names != NULL && value_is(text, fields[field].names))))) {
            return field;
        }
    }
    return TABLE_NOT_READ;
}

int people_field_of(const char *heading)
{
    char word[VALUE_WORD_SIZE];
    char rest[REST_SIZE] = "";
    bool is_of_parent = false;
    bool is_of_somebody = false;
    /* A heading may list more after the name, as in «ФИО матери, место работы, телефон». */
    bool has_more = value_is(heading, "фио*") && value_has(heading, PEOPLE_PARENT_WORDS);
    int field = field_named(heading, true);
    for (size_t size = 0;
         field == TABLE_NOT_READ && size < sizeof rest && value_next_word(&heading, word);) {
        if (value_is(word, PEOPLE_PARENT_WORDS)) {
            is_of_parent = true;
        } else if (value_is(word, PEOPLE_PUPIL_WORDS "|" PEOPLE_STAFF_WORDS)) {
            is_of_somebody = true;
        } else if (!(is_of_parent && isdigit((unsigned char)word[0])) &&
            !(has_more &&
                value_is(word,
                    "место|работы|должность|телефон*|тел|номер|контакт*|адрес|образование")) &&
            !value_is(word,
                "и|о|об|или|его|при|наличии|если|есть|полностью|сведения|данные|законн*|первого|"
                "второго|первый|второй|дд|мм|гг|гггг|чч|dd|mm|yy|yyyy|of|s|or|legal")) {
            size += (size_t)snprintf(rest + size, sizeof rest - size, "%s", word);
        }
    }
    if (field != TABLE_NOT_READ) {
        return field;
    }
    field = rest[0] == '\0' && (is_of_parent || is_of_somebody) ? PEOPLE_NAME
                                                                : field_named(rest, false);
    if (!is_of_parent) {
        return field;
    }
    return field >= PEOPLE_NAME && field <= PEOPLE_PATRONYMIC ? PEOPLE_PARENT + field
                                                              : TABLE_NOT_READ;
}

static bool is_open(const struct table *table, size_t column)
{
    return table_chosen(table->choices, table->sheet, SHEET_WHOLE, column) == NULL;
}

static void rename_field(struct table *table, int from, int to)
{
    for (size_t column = 0; column < table->sheet->width; column++) {
        if (table->fields[column] == from && is_open(table, column)) {
            table->fields[column] = to;
        }
    }
}

static bool has_field(const struct table *table, int field)
{
    return table_column(table, field) != SHEET_WHOLE;
}

static bool is_of_parents(const struct table *table)
{
    bool found = value_has(table->sheet->title, PEOPLE_PARENT_WORDS);
    for (size_t row = table->begin; row < table->header && !found; row++) {
        size_t first;
        (void)table_filled(table->sheet, row, &first);
        found = value_has(sheet_text(table->sheet, row, first), PEOPLE_PARENT_WORDS);
    }
    return found;
}

static bool has_only_years(const struct table *table, size_t column)
{
    size_t years = 0;
    for (size_t row = table->begin; row < table->end; row++) {
        const char *text = sheet_text(table->sheet, row, column);
        if (table->kinds[row] == TABLE_DATA && !value_is_none(text)) {
            if (strspn(text, "0123456789") != 4 || strpbrk(text + 4, "0123456789") != NULL) {
                return false;
            }
            years++;
        }
    }
    return years > 0;
}

/* A second date of birth, after a parent's column, is the parent's. A year alone is not a date. */
static void settle_dates(struct table *table)
{
    bool has_date = false;
    bool is_behind_parent = false;
    for (size_t column = 0; column < table->sheet->width; column++) {
        int *field = &table->fields[column];
        is_behind_parent = is_behind_parent ||
            (has_date && (*field == PEOPLE_PARENT || *field == PEOPLE_PARENT_SURNAME));
        if (*field == PEOPLE_BORN && is_open(table, column) &&
            (is_behind_parent ||
                (value_is(table->headings[column], "год*|г.р.") &&
                    has_only_years(table, column)))) {
            *field = TABLE_NOT_READ;
        }
        has_date = has_date || *field == PEOPLE_BORN;
    }
}

/* Corrects the fields of headings whose meaning depends on the other columns. */
static void settle_headings(struct table *table)
{
    size_t names = 0;
    bool names_pupil = false;
    for (size_t column = 0; column < table->sheet->width; column++) {
        int field = table->fields[column];
        names += field == PEOPLE_NAME || field == PEOPLE_SURNAME;
        names_pupil = names_pupil ||
            (field >= PEOPLE_NAME && field <= PEOPLE_SURNAME &&
                value_has(table->headings[column], PEOPLE_PUPIL_WORDS));
    }
    for (size_t column = 0; column < table->sheet->width && names > 1; column++) {
        const char *heading = table->headings[column];
        int *field = &table->fields[column];
        if (*field < PEOPLE_NAME || *field > PEOPLE_PATRONYMIC || !is_open(table, column)) {
            continue;
        }
        if (value_has(heading, PEOPLE_STAFF_WORDS)) {
            *field = TABLE_NOT_READ;
        } else if (names_pupil && !value_has(heading, PEOPLE_PUPIL_WORDS) && is_of_parents(table)) {
            *field += PEOPLE_PARENT;
        }
    }
    /* "Name" beside "Surname" is the given name, and «Имя» alone is the whole name. */
    if (has_field(table, PEOPLE_SURNAME)) {
        rename_field(
            table, PEOPLE_NAME, has_field(table, PEOPLE_GIVEN) ? TABLE_NOT_READ : PEOPLE_GIVEN);
    } else if (!has_field(table, PEOPLE_NAME)) {
        rename_field(table, PEOPLE_GIVEN, PEOPLE_NAME);
    }
    if (!has_field(table, PEOPLE_PARENT_SURNAME)) {
        rename_field(table, PEOPLE_PARENT_GIVEN, PEOPLE_PARENT);
    }
}

/* Headings of telephones and groups occur in other tables too, so they count only beside names. */
static void settle_rest(struct table *table)
{
    const bool has_parents =
        has_field(table, PEOPLE_PARENT) || has_field(table, PEOPLE_PARENT_SURNAME);
    for (size_t column = 0; column < table->sheet->width; column++) {
        const char *heading = table->headings[column];
        if (table->fields[column] != TABLE_NOT_READ || !is_open(table, column)) {
            continue;
        }
        /* A telephone of a workplace or of a teacher is shared by people who are not related. */
        if (has_parents && value_has(heading, "телефон*|тел|моб*|сотовый|контакт*|phone*") &&
            !value_has(heading, "раб*|служ*|школ*|руководител*|work|" PEOPLE_STAFF_WORDS)) {
            table->fields[column] = PEOPLE_PHONE;
        } else if (value_has(heading, PEOPLE_GROUP_WORDS "|профиль|модуль|кружок|язык|яз") &&
            !value_has(heading, "здоров*|крови|риска|инвалидн*|физкультурная|мед*|родной")) {
            table->fields[column] = PEOPLE_GROUP;
        }
    }
}

static void add_group(
    struct people_reading *r, struct listed_person *person, struct listed_group group)
{
    struct listed_group *copy = arena_alloc(r->notes->arena, sizeof *copy);
    if (copy != NULL) {
        *copy = group;
        copy->next = person->groups;
        person->groups = copy;
    }
}

void people_read_groups(struct people_reading *r, size_t row, struct listed_person *person)
{
    for (size_t column = r->sheet->width; column-- > 0;) {
        const char *text = sheet_spread(r->sheet, row, column);
        if (r->table->fields[column] == PEOPLE_GROUP && !value_is_none(text)) {
            add_group(r, person,
                (struct listed_group){
                    sheet_place(r->sheet, row, column), r->table->headings[column], text, NULL});
        }
    }
    if (person->groups == NULL && r->of_rows[row].group != NULL) {
        add_group(
            r, person, (struct listed_group){person->place, "Группа", r->of_rows[row].group, NULL});
    }
}

/* ---- by contents ---- */

enum content {
    CONTENT_OTHER,
    CONTENT_DATE,
    CONTENT_CLASS,
    CONTENT_ROLE,
    CONTENT_NAME,
    CONTENT_WORD,
    CONTENT_PATRONYMIC,
    CONTENTS
};

static enum content content_of_cell(const char *text, bool is_alone)
{
    uint32_t day;
    struct class_title title;
    Zhurnal__V1__Role role;
    if (value_date(text, &(struct value_dates){0}, &day) != VALUE_DATE_WRONG) {
        return CONTENT_DATE;
    }
    /* A bare number is more probably the number of the row than a class. */
    if (value_class(text, &title) && title.letter[0] != '\0' && strlen(title.letter) <= 4) {
        return CONTENT_CLASS;
    }
    if (value_role(text, &role)) {
        return CONTENT_ROLE;
    }
    size_t words = person_name_words(text);
    if (words == 0 && is_alone && strchr(text, ' ') != NULL) {
        return CONTENT_NAME; /* A typed line, perhaps with small letters or a date. */
    }
    if (words == 0 || value_is(text, "м|ж|муж|жен|мужской|женский|m|f|male|female|да|нет")) {
        return CONTENT_OTHER;
    }
    if (words == 1 || (words == 2 && value_has(text, "оглы|кызы"))) {
        return person_name_is_patronymic(text) ? CONTENT_PATRONYMIC : CONTENT_WORD;
    }
    return CONTENT_NAME;
}

/* Returns what most cells of the column contain. A wide table's titles of one cell are ignored. */
static enum content content_of(const struct table *table, size_t column)
{
    const struct sheet *sheet = table->sheet;
    size_t counts[CONTENTS] = {0};
    size_t all = 0;
    size_t labels = 0;
    for (size_t row = table->begin; row < table->end && row < table->begin + SAMPLE_ROWS; row++) {
        size_t first;
        const char *text = sheet_text(sheet, row, column);
        if (table->kinds[row] == TABLE_DATA && !value_is_none(text) &&
            (sheet->width == 1 || table_filled(sheet, row, &first) > 1 ||
                person_name_words(text) > 1)) {
            const enum content content =
                content_of_cell(text, sheet->width == 1 && sheet->name == NULL);
            const bool is_caption = content == CONTENT_CLASS && sheet->width == 1;
            counts[content] += !is_caption;
            all += !is_caption;
            labels += content == CONTENT_NAME && (text[0] & 0x80) != 0 &&
                people_is_in_capitals(text) && !people_has_sign_of_name(text);
        }
    }
    /* Texts such as «ГОСТЕВАЯ КНИГА» come from the menu of a web site, and are not names. */
    if (3 * labels > 2 * counts[CONTENT_NAME]) {
        return CONTENT_OTHER;
    }
    if (2 * counts[CONTENT_PATRONYMIC] > all) {
        return CONTENT_PATRONYMIC;
    }
    counts[CONTENT_WORD] += counts[CONTENT_PATRONYMIC];
    for (enum content content = CONTENT_DATE; content <= CONTENT_WORD; content++) {
        /* Half of the cells must agree. Single words are common, so they need more than half. */
        if (counts[content] > 0 && 2 * counts[content] >= all + (content == CONTENT_WORD)) {
            return content;
        }
    }
    return CONTENT_OTHER;
}

static void guess_field(struct table *table, size_t column, int field)
{
    if (column < table->sheet->width && table->fields[column] == TABLE_NOT_READ &&
        is_open(table, column) && (fields[field].repeats || !has_field(table, field))) {
        table->fields[column] = field;
    }
}

/* Guesses the columns of a name that begins here. `next` is what the next two columns hold. */
static void guess_name(
    struct table *table, size_t column, enum content content, const enum content next[2])
{
    if (content == CONTENT_NAME) {
        guess_field(table, column, PEOPLE_NAME);
        if (next[0] == CONTENT_PATRONYMIC) {
            guess_field(table, column + 1, PEOPLE_PATRONYMIC);
        }
    } else if (next[0] == CONTENT_PATRONYMIC && next[1] == CONTENT_WORD) {
        guess_field(table, column, PEOPLE_GIVEN);
        guess_field(table, column + 1, PEOPLE_PATRONYMIC);
        guess_field(table, column + 2, PEOPLE_SURNAME);
    } else if (next[0] == CONTENT_WORD || next[0] == CONTENT_NAME) {
        guess_field(table, column, PEOPLE_SURNAME);
        guess_field(table, column + 1, PEOPLE_GIVEN);
        if (next[1] == CONTENT_PATRONYMIC) {
            guess_field(table, column + 2, PEOPLE_PATRONYMIC);
        }
    }
}

/* Whether the column has the pupils' relatives, rather than more pupils or their teacher. */
static bool holds_kin(const struct table *table, size_t column)
{
    char surnames[2][PIECE_SIZE];
    size_t rows = 0;
    size_t kin = 0;
    for (size_t row = table->begin; row < table->end && row < table->begin + SAMPLE_ROWS; row++) {
        const char *text = sheet_text(table->sheet, row, column);
        const char *pupil = sheet_text(table->sheet, row, people_name_column(table));
        if (person_name_words(text) > 1) {
            (void)people_next_piece(text, " ", surnames[0]);
            (void)people_next_piece(pupil + strspn(pupil, "0123456789.) "), " ", surnames[1]);
            kin += people_is_kin(surnames[0], surnames[1]);
            rows++;
        }
    }
    return rows == 1 || 3 * kin >= rows;
}

/* Guesses fields from contents. With a header only the name: a date there may not be of birth. */
static void guess_columns(struct table *table)
{
    enum content contents[3] = {CONTENT_OTHER, content_of(table, 0), content_of(table, 1)};
    for (size_t column = 0; column < table->sheet->width; column++) {
        memmove(contents, contents + 1, 2 * sizeof *contents);
        contents[2] = content_of(table, column + 2);
        bool has_name = people_name_column(table) != SHEET_WHOLE;
        if (contents[0] >= CONTENT_NAME && !has_name) {
            guess_name(table, column, contents[0], contents + 1);
        } else if (!table->has_header && contents[0] != CONTENT_OTHER &&
            contents[0] <= CONTENT_NAME) {
            static const int by_content[] = {[CONTENT_DATE] = PEOPLE_BORN,
                [CONTENT_CLASS] = PEOPLE_CLASS,
                [CONTENT_ROLE] = PEOPLE_ROLE,
                [CONTENT_NAME] = PEOPLE_PARENT};
            /* «мать» beside the name of a parent is not the role of the child. */
            bool is_of_parent = contents[0] == CONTENT_ROLE && has_name &&
                (has_field(table, PEOPLE_PARENT) || contents[1] == CONTENT_NAME);
            if (!is_of_parent && (contents[0] != CONTENT_NAME || holds_kin(table, column))) {
                guess_field(table, column, by_content[contents[0]]);
            }
        }
    }
}

size_t people_name_column(const struct table *table)
{
    size_t column = table_column(table, PEOPLE_NAME);
    column = column != SHEET_WHOLE ? column : table_column(table, PEOPLE_GIVEN_FIRST);
    return column != SHEET_WHOLE ? column : table_column(table, PEOPLE_SURNAME);
}

void people_columns_settle(struct table *table, struct notes *notes)
{
    /* Treat PEOPLE_GIVEN_FIRST as PEOPLE_NAME for now. The word order is set again at the end. */
    for (size_t column = 0; column < table->sheet->width; column++) {
        int *field = &table->fields[column];
        *field = *field == PEOPLE_GIVEN_FIRST ? PEOPLE_NAME : *field;
    }
    settle_headings(table);
    settle_dates(table);
    if (!table->has_header ||
        (people_name_column(table) == SHEET_WHOLE && has_field(table, PEOPLE_BORN))) {
        guess_columns(table);
    }
    settle_rest(table);
    people_settle_order(table, notes);
}
