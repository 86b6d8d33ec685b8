/* Reads the names of a list of people. Whether the given name comes first is decided once, for the
 * whole column. */
#include "documents/tables/people_private.h"

#include <string.h>

enum { SAMPLE_ROWS = 200 };

bool people_has_sign_of_name(const char *text)
{
    char word[VALUE_WORD_SIZE];
    bool has_sign = false;
    while (!has_sign && value_next_word(&text, word)) {
        has_sign = person_name_is_surname(word) || person_name_is_patronymic(word) ||
            person_name_is_given(word);
    }
    return has_sign;
}

/* ---- the order of a column ---- */

/* `second` is the column of the second word, or SHEET_WHOLE if `first` has the whole name. */
static bool has_given_first(
    const struct table *table, size_t first, size_t second, struct notes *notes)
{
    int against = 0;
    int given_first = 0;
    for (size_t row = table->begin; row < table->end && row < table->begin + SAMPLE_ROWS; row++) {
        struct person_name name;
        if (table->kinds[row] == TABLE_DATA &&
            person_name_join(notes->arena, sheet_text(table->sheet, row, first),
                sheet_text(table->sheet, row, second), "", &name) <= PERSON_NAME_ODD &&
            !people_is_sentence(sheet_text(table->sheet, row, first))) {
            const bool has_third = name.patronymic[0] != '\0';
            const int order = !person_name_can_turn(&name)
                ? -2
                : person_name_order(name.surname, has_third ? name.patronymic : name.given);
            given_first += order > 0 ? order : 0;
            against -= order < 0 ? order : 0;
        }
    }
    return value_is(table->headings[first], "имя фамилия*|имя и фамилия*")
        ? against <= 2 * given_first + 2
        : given_first > against + 1;
}

static bool is_chosen(const struct table *table, size_t column, int field)
{
    const char *key = table_chosen(table->choices, table->sheet, SHEET_WHOLE, column);
    return key != NULL && strcmp(key, people_form.fields[field].key) == 0;
}

void people_settle_order(struct table *table, struct notes *notes)
{
    const size_t whole = table_column(table, PEOPLE_NAME);
    const size_t surname = table_column(table, PEOPLE_SURNAME);
    const size_t given = table_column(table, PEOPLE_GIVEN);
    if (whole == SHEET_WHOLE) {
        if (!table->has_header && surname < given && given != SHEET_WHOLE &&
            !is_chosen(table, surname, PEOPLE_SURNAME) && !is_chosen(table, given, PEOPLE_GIVEN) &&
            has_given_first(table, surname, given, notes)) {
            table->fields[surname] = PEOPLE_GIVEN;
            table->fields[given] = PEOPLE_SURNAME;
        }
        return;
    }
    const bool is_guessed = !is_chosen(table, whole, PEOPLE_GIVEN_FIRST);
    if (is_guessed &&
        (is_chosen(table, whole, PEOPLE_NAME) || given != SHEET_WHOLE ||
            !has_given_first(table, whole, SHEET_WHOLE, notes))) {
        return;
    }
    for (size_t column = whole; column < table->sheet->width; column++) {
        int *field = &table->fields[column];
        /* Change all such columns, so that two columns of names are still reported as an error. */
        *field = *field == PEOPLE_NAME ? PEOPLE_GIVEN_FIRST : *field;
    }
    if (is_guessed && !value_is(table->headings[whole], "имя*")) {
        notes_add(notes, NOTE_WARNING, sheet_place(table->sheet, SHEET_WHOLE, whole), "%s",
            NOTES_IN(notes,
                "the given name seems to come before the surname, and the whole column is read so. "
                "If that is wrong, choose the field 'name' for it",
                "Похоже, имя здесь стоит перед фамилией: так прочитан весь столбец. Если это не "
                "так, выберите над ним «ФИО»"));
    }
}

/* ---- one name ---- */

enum person_name_result people_split_name(
    struct notes *notes, int field, const char *text, struct person_name *name)
{
    const enum person_name_result result = person_name_split(notes->arena, text, name);
    if (field == PEOPLE_GIVEN_FIRST && person_name_can_turn(name)) {
        *name = person_name_turned(notes, *name);
    }
    const bool is_odd = result == PERSON_NAME_OK && name->patronymic[0] == '\0' &&
        (person_name_order(name->surname, name->given) > 1 ||
            person_name_is_patronymic(name->given));
    return is_odd ? PERSON_NAME_UNCERTAIN : result;
}

bool people_read_name(
    struct people_reading *r, size_t row, const char *text, struct person_name *name)
{
    const char *given = table_text(r->table, row, PEOPLE_GIVEN);
    const char *patronymic = table_text(r->table, row, PEOPLE_PATRONYMIC);
    const struct place place = sheet_place(r->sheet, row, r->name_column);
    enum person_name_result result =
        person_name_join(r->notes->arena, text, given, patronymic, name);
    if (result == PERSON_NAME_UNCERTAIN &&
        strchr(sheet_lines(r->sheet, row, r->name_column), '\n') != NULL) {
        notes_add(r->notes, NOTE_FAULT, place,
            NOTES_IN(r->notes, "the cell '%s' seems to hold several people. Give each a row",
                "Похоже, в ячейке «%s» несколько человек. Дайте каждому свою строку"),
            notes_excerpt(r->notes, text));
        return false;
    }
    if (given[0] == '\0') {
        const char *third = name->patronymic;
        const enum person_name_result alone =
            people_split_name(r->notes, r->table->fields[r->name_column], text, name);
        name->patronymic = value_is_none(patronymic) ? name->patronymic : third;
        result = value_is_none(patronymic) ? alone : result;
    }
    const bool is_plain = result == PERSON_NAME_OK || given[0] == '\0' || text[0] == '\0';
    return person_name_note(result,
        is_plain ? text : notes_format(r->notes, "%s %s %s", text, given, patronymic), name, place,
        r->notes);
}
