/* The parents in a row of a list of people. */
#include "documents/tables/people_private.h"
#include "proto/words/fold.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

bool people_is_same_name(const struct person_name *a, const struct person_name *b)
{
    char left[FOLD_SIZE];
    char right[FOLD_SIZE];
    return strcmp(fold_name(a->surname, left), fold_name(b->surname, right)) == 0 &&
        strcmp(fold_name(a->given, left), fold_name(b->given, right)) == 0 &&
        strcmp(fold_name(a->patronymic, left), fold_name(b->patronymic, right)) == 0;
}

bool people_is_reversed(const struct person_name *name)
{
    return name->patronymic[0] == '\0' && person_name_is_surname(name->given) &&
        !person_name_is_surname(name->surname);
}

bool people_is_kin(const char *surname, const char *other)
{
    char left[FOLD_SIZE];
    char right[FOLD_SIZE];
    size_t size = strlen(fold_name(surname, left));
    size_t other_size = strlen(fold_name(other, right));
    size_t common = 0;
    while (common < size && left[common] == right[common]) {
        common++;
    }
    size = size > other_size ? size : other_size;
    return common == size || (common >= strlen("Ким") && common + strlen("ая") >= size);
}

void people_add_parent(
    struct people_reading *r, struct listed_person *person, struct listed_parent parent)
{
    for (size_t i = 0; i < person->parent_count; i++) {
        if (people_is_same_name(&person->parents[i].name, &parent.name)) {
            return;
        }
    }
    if (person->parent_count == LISTED_PARENTS_MAX) {
        notes_add(r->notes, NOTE_FAULT, parent.place, "%s",
            NOTES_IN(r->notes, "the pupil has more than four parents here",
                "У ученика здесь больше четырёх родителей"));
    } else {
        person->parents[person->parent_count++] = parent;
    }
}

/* Keeps the words of a name, and drops «мать:», a telephone and an address of e-mail. */
static const char *only_name(const char *text, char out[PIECE_SIZE])
{
    char word[PIECE_SIZE];
    size_t size = 0;
    out[0] = '\0';
    while (text != NULL && size < PIECE_SIZE) {
        text = people_next_piece(text, " :", word);
        size_t digits = 0;
        for (const char *at = word; *at != '\0'; at++) {
            digits += isdigit((unsigned char)*at) != 0;
        }
        bool is_kept = !value_is_none(word) && strchr(word, '@') == NULL &&
            3 * digits < strlen(word) &&
            !value_is(word, "мать|отец|мама|папа|опекун|бабушка|дедушка|тел|телефон|моб");
        if (is_kept) {
            size +=
                (size_t)snprintf(out + size, PIECE_SIZE - size, "%s%s", size > 0 ? " " : "", word);
        }
    }
    return out;
}

/* A parent gains access to a diary, so a doubtful cell makes none. The pupil is still read. */
static void take_parent(struct people_reading *r, struct listed_person *person,
    struct listed_parent parent, enum person_name_result result, const char *text)
{
    if (result == PERSON_NAME_OK || result == PERSON_NAME_INITIALS ||
        (result == PERSON_NAME_UNSURE && person_name_words(text) == 4 &&
            person_name_is_patronymic(parent.name.patronymic))) {
        (void)person_name_note(result, text, &parent.name, parent.place, r->notes);
        people_add_parent(r, person, parent);
    } else {
        notes_add(r->notes, NOTE_WARNING, parent.place,
            NOTES_IN(r->notes,
                "'%s' is not read as a parent: it is not the surname and given name of one person",
                "«%s» не прочитано как родитель: нужны фамилия и имя одного человека"),
            notes_excerpt(r->notes, text));
    }
}

/* A cell also has places of work and addresses. Behind its first name, only what is surely a name
 * counts. */
static bool is_person(const struct listed_person *child, const char *text,
    const struct person_name *name, bool is_first)
{
    bool has_initial = strchr(name->given, '.') != NULL;
    if (value_has(text,
            "ооо|оао|зао|пао|ип|мбоу|мбдоу|гбуз|завод|почта|детский|детдом|интернат|россии|ул|"
            "улица|же") ||
        (has_initial && person_name_words(text) == 0) ||
        (name->patronymic[0] == '\0' && person_name_is_patronymic(name->given))) {
        return false;
    }
    if (person_name_words(text) == 0 && !person_name_is_patronymic(text) &&
        (people_is_sentence(text) ||
            value_has(text, "не|нет|лишен*|умер*|одиночка|прав|сведений"))) {
        return false;
    }
    return is_first || has_initial || person_name_is_patronymic(name->patronymic) ||
        person_name_is_surname(name->surname) || people_is_kin(name->surname, child->name.surname);
}

static size_t size_of_three_words(const char *text)
{
    size_t size = 0;
    for (int spaces = 0; text[size] != '\0' && (text[size] != ' ' || ++spaces < 3);) {
        size++;
    }
    return size;
}

/* A cell may name both parents: with a comma or a line break, with «и», or one after the other. */
static void read_parent_cell(
    struct people_reading *r, size_t row, size_t column, struct listed_person *person)
{
    char piece[PIECE_SIZE];
    char buffer[PIECE_SIZE];
    struct listed_parent parent = {.place = sheet_place(r->sheet, row, column)};
    const char *whole = sheet_spread(r->sheet, row, column);
    size_t words = person_name_words(whole);
    size_t before = person->parent_count;
    bool is_one = words > 0 && words <= 3;
    for (const char *text = is_one ? whole : sheet_lines(r->sheet, row, column); text != NULL;) {
        text = people_next_piece(text, is_one ? "" : ",;/\n", piece);
        const char *rest = value_is_none(piece) ? "" : only_name(piece, buffer);
        while (rest[0] != '\0') {
            const char *joint = strstr(rest, " и ");
            size_t size = joint != NULL ? (size_t)(joint - rest) : strlen(rest);
            size = joint == NULL && person_name_words(rest) == 6 ? size_of_three_words(rest) : size;
            const char *name = notes_format(r->notes, "%.*s", (int)size, rest);
            enum person_name_result result = person_name_split(r->notes->arena, name, &parent.name);
            if (people_is_reversed(&parent.name)) {
                parent.name = (struct person_name){parent.name.given, parent.name.surname, ""};
            }
            bool is_name = is_person(person, name, &parent.name, person->parent_count == before);
            take_parent(r, person, parent, is_name ? result : PERSON_NAME_NONE, name);
            rest += size + (joint != NULL ? strlen(" и ") : rest[size] != '\0');
        }
    }
}

/* The given name and the patronymic of a parent are those up to the next surname. */
static const char *parent_part(
    const struct people_reading *r, size_t row, size_t surname, int field)
{
    for (size_t column = surname + 1;
         column < r->sheet->width && r->table->fields[column] != PEOPLE_PARENT_SURNAME; column++) {
        if (r->table->fields[column] == field) {
            return sheet_spread(r->sheet, row, column);
        }
    }
    return "";
}

void people_read_parents(struct people_reading *r, size_t row, struct listed_person *person)
{
    bool has_parents = table_column(r->table, PEOPLE_PARENT) != SHEET_WHOLE ||
        table_column(r->table, PEOPLE_PARENT_SURNAME) != SHEET_WHOLE;
    r->list->has_parents |= has_parents;
    /* A remark in a column of its own may be about either parent. */
    for (size_t column = 0; has_parents && column < r->sheet->rows[row].count; column++) {
        if (r->table->fields[column] == TABLE_NOT_READ && people_bars_parent(r, row, column)) {
            return;
        }
    }
    for (size_t column = 0; column < r->sheet->width; column++) {
        int field = r->table->fields[column];
        const char *text = sheet_spread(r->sheet, row, column);
        if ((field != PEOPLE_PARENT && field != PEOPLE_PARENT_SURNAME) || value_is_none(text) ||
            people_bars_parent(r, row, column)) {
            continue;
        }
        struct listed_parent parent = {.place = sheet_place(r->sheet, row, column)};
        if (person->roles != ROLE_BIT(PUPIL)) {
            notes_add(r->notes, NOTE_NOT_READ, parent.place, "%s",
                NOTES_IN(r->notes, "the parent is not read: this is no pupil",
                    "Родитель не прочитан: это не ученик"));
        } else if (field == PEOPLE_PARENT) {
            read_parent_cell(r, row, column, person);
        } else {
            enum person_name_result result = person_name_join(r->notes->arena, text,
                parent_part(r, row, column, PEOPLE_PARENT_GIVEN),
                parent_part(r, row, column, PEOPLE_PARENT_PATRONYMIC), &parent.name);
            take_parent(r, person, parent, result, text);
        }
    }
}
