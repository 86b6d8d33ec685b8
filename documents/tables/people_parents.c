/* Reads the parents in a row of a list of people. */
#include "documents/tables/people_private.h"
#include "proto/words/fold.h"

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <utf8proc.h>

bool people_is_same_name(const struct person_name *a, const struct person_name *b)
{
    char left[FOLD_SIZE];
    char right[FOLD_SIZE];
    return strcmp(fold_name(a->surname, left), fold_name(b->surname, right)) == 0 &&
        strcmp(fold_name(a->given, left), fold_name(b->given, right)) == 0 &&
        strcmp(fold_name(a->patronymic, left), fold_name(b->patronymic, right)) == 0;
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

static void add_parent(
    struct people_reading *r, struct listed_person *person, struct listed_parent parent)
{
    for (size_t i = 0; i < person->parent_count; i++) {
        struct listed_parent *known = &person->parents[i];
        if (people_is_same_name(&known->name, &parent.name)) {
            known->phone = known->phone != NULL ? known->phone : parent.phone;
            known->is_barred = known->is_barred && parent.is_barred;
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

static void add_remark(struct people_reading *r, struct listed_person *person, const char *text)
{
    if (person->remark == NULL) {
        person->remark = notes_format(r->notes, "%.2000s", text);
    } else if (strstr(person->remark, text) == NULL) {
        person->remark = notes_format(r->notes, "%.2000s; %.2000s", person->remark, text);
    }
}

void people_take_over(
    struct people_reading *r, struct listed_person *known, const struct listed_person *again)
{
    struct listed_group **end = &known->groups;
    for (size_t i = 0; i < again->parent_count; i++) {
        add_parent(r, known, again->parents[i]);
    }
    if (again->remark != NULL) {
        add_remark(r, known, again->remark);
    }
    for (size_t i = 0; i < LISTED_PHONES_MAX && again->phones[i] != 0; i++) {
        people_add_phone(known, again->phones[i]);
    }
    while (*end != NULL) {
        end = &(*end)->next;
    }
    *end = again->groups;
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

bool people_is_in_capitals(const char *word)
{
    int32_t c = 0;
    for (utf8proc_ssize_t size = 1; *word != '\0' && size > 0 && !utf8proc_islower(c);) {
        size = utf8proc_iterate((const uint8_t *)word, -1, &c);
        word += size > 0 ? size : 0;
    }
    return !utf8proc_islower(c);
}

/* «ИП Орлов Глеб Ильич», «МБОУ Сосновская»: the surname follows an abbreviation. */
static bool has_word_before_surname(const char *text)
{
    char first[PIECE_SIZE];
    char second[PIECE_SIZE];
    const char *rest = people_next_piece(text, " ", first);
    const bool is_last = rest == NULL || people_next_piece(rest, " ", second) == NULL;
    return rest != NULL && strlen(first) <= strlen("МБДОУ") && person_name_is_surname(second) &&
        !person_name_is_given(first) && !person_name_is_surname(first) &&
        strchr(first, '.') == NULL && (!is_last || people_is_in_capitals(first));
}

/* A parent gains access to a diary, so the text needs a sign of a name: a patronymic, initials, a
 * common given name, the ending of a surname, or the surname of the child. */
static bool looks_like_name(
    const struct listed_person *child, const char *text, const struct person_name *name)
{
    const bool has_surname =
        person_name_is_surname(name->surname) || people_is_kin(name->surname, child->name.surname);
    if (has_word_before_surname(text)) {
        return false;
    }
    if (person_name_is_patronymic(name->patronymic)) {
        return true;
    }
    if (person_name_words(text) == 0) {
        return name->patronymic[0] == '\0' && has_surname && person_name_is_given(name->given);
    }
    const char *dot = strchr(name->given, '.');
    if (dot != NULL) {
        return (size_t)(dot - name->given) <= strlen("И") || has_surname;
    }
    return !person_name_is_patronymic(name->given) &&
        (person_name_is_given(name->given) || people_is_kin(name->surname, child->name.surname) ||
            (has_surname && strlen(name->given) > strlen("ООО")));
}

/* Adds a parent, or warns that the text is none; the pupil is read in any case. A doubtful name is
 * kept, for the user to confirm, only if no name precedes it in its cell: later texts are addresses
 * or jobs. */
static void take_parent(struct people_reading *r, struct listed_person *person,
    struct listed_parent parent, enum person_name_result result, const char *text)
{
    assert(text != NULL);
    const struct listed_parent *last =
        person->parent_count > 0 ? &person->parents[person->parent_count - 1] : NULL;
    const bool is_first = last == NULL || last->place.row != parent.place.row ||
        last->place.column != parent.place.column;
    if (parent.uncertainty == NULL &&
        (result == PERSON_NAME_OK || result == PERSON_NAME_INITIALS ||
            (result == PERSON_NAME_UNCERTAIN && person_name_words(text) == 4 &&
                person_name_is_patronymic(parent.name.patronymic)))) {
        (void)person_name_note(result, text, &parent.name, parent.place, r->notes);
        add_parent(r, person, parent);
    } else if (result < PERSON_NAME_ONE_WORD && is_first &&
        person->parent_count < LISTED_PARENTS_MAX / 2) {
        parent.uncertainty = notes_excerpt(r->notes, text);
        add_parent(r, person, parent);
    } else {
        r->has_unread_parent = true;
        add_remark(r, person, text);
        notes_add(r->notes, NOTE_WARNING, parent.place,
            NOTES_IN(r->notes,
                "'%s' is not read as a parent: it is not the surname and given name of one person",
                "«%s» не прочитано как родитель: нужны фамилия и имя одного человека"),
            notes_excerpt(r->notes, text));
    }
}

/* Parents' names have the same word order as the pupils', unless the name itself shows another. */
static bool has_given_first(const struct people_reading *r, const struct listed_person *child,
    const struct person_name *name)
{
    if (name->patronymic[0] != '\0' || !person_name_can_turn(name)) {
        return false;
    }
    const int order = person_name_order(name->surname, name->given);
    return order > 1 || (order > 0 && people_is_kin(name->given, child->name.surname)) ||
        (order >= 0 && r->table->fields[r->name_column] == PEOPLE_GIVEN_FIRST &&
            !people_is_kin(name->surname, child->name.surname));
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
static void read_parent_cell(struct people_reading *r, size_t row, size_t column,
    struct listed_person *person, struct listed_parent parent)
{
    char piece[PIECE_SIZE];
    char buffer[PIECE_SIZE];
    const char *whole = sheet_spread(r->sheet, row, column);
    size_t words = person_name_words(whole);
    bool is_one = words > 0 && words <= 3;
    size_t first = person->parent_count; /* The index of the parents who were named last. */
    for (const char *text = is_one ? whole : sheet_lines(r->sheet, row, column); text != NULL;) {
        text = people_next_piece(text, is_one ? "" : ",;/\n", piece);
        const char *rest = value_is_none(piece) ? "" : only_name(piece, buffer);
        const size_t count = person->parent_count;
        while (rest[0] != '\0') {
            const char *joint = strstr(rest, " и ");
            size_t size = joint != NULL ? (size_t)(joint - rest) : strlen(rest);
            size = joint == NULL && person_name_words(rest) == 6 ? size_of_three_words(rest) : size;
            const char *name = notes_format(r->notes, "%.*s", (int)size, rest);
            enum person_name_result result = person_name_split(r->notes->arena, name, &parent.name);
            if (has_given_first(r, person, &parent.name)) {
                parent.name = person_name_turned(r->notes, parent.name);
            }
            parent.uncertainty = looks_like_name(person, name, &parent.name) ? NULL : name;
            take_parent(r, person, parent, result, name);
            rest += size + (joint != NULL ? strlen(" и ") : rest[size] != '\0');
        }
        first = person->parent_count > count ? count : first;
        people_read_phones_beside(r, piece, person, first);
    }
}

/* Returns a parent's given name or patronymic, from the columns up to the next parent's surname. */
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

static bool bars_parent(const char *text)
{
    return value_has(text, "прав|правах|родительских|родительские|род|рп") &&
        value_has(text, "лишён*|ограничен*");
}

/* Whether the text is a remark about the pupil. Any unread words count, as their meaning is
 * unknown, except in columns like «Адрес»: those would hide the few true remarks. */
static bool is_remark(const struct people_reading *r, size_t column, const char *text)
{
    char words[PIECE_SIZE];
    const char *heading = r->table->headings[column];
    switch (r->table->fields[column]) {
    case TABLE_NOT_READ:
        return strlen(only_name(text, words)) > strlen("ж") &&
            (value_has(heading, "прим*|коммент*") ||
                !value_has(heading,
                    "пол|адрес|жительства|проживания|рождения|гражданство|национальность|работы"));
    case PEOPLE_PHONE: /* A single word only says whose number it is, or of what kind. */
        return strchr(only_name(text, words), ' ') != NULL;
    default:
        return column == r->name_column && strchr(text, '(') != NULL;
    }
}

/* Returns whether one of the remarks bars a parent. It may be about any of them. */
static bool read_remarks(struct people_reading *r, size_t row, struct listed_person *person)
{
    bool bars_any = false;
    for (size_t column = 0; column < r->sheet->rows[row].count; column++) {
        const int field = r->table->fields[column];
        const char *text = sheet_spread(r->sheet, row, column);
        const bool bars = (field == TABLE_NOT_READ || field == PEOPLE_PHONE) && bars_parent(text);
        if (bars || is_remark(r, column, text)) {
            add_remark(r, person, text);
        }
        bars_any |= bars;
    }
    return bars_any;
}

void people_read_parents(struct people_reading *r, size_t row, struct listed_person *person)
{
    bool has_parents = table_column(r->table, PEOPLE_PARENT) != SHEET_WHOLE ||
        table_column(r->table, PEOPLE_PARENT_SURNAME) != SHEET_WHOLE;
    r->list->has_parents |= has_parents;
    r->has_unread_parent = false;
    const bool is_barred = has_parents && read_remarks(r, row, person);
    for (size_t column = 0; column < r->sheet->width; column++) {
        int field = r->table->fields[column];
        const char *text = sheet_spread(r->sheet, row, column);
        if ((field != PEOPLE_PARENT && field != PEOPLE_PARENT_SURNAME) || value_is_none(text)) {
            continue;
        }
        struct listed_parent parent = {
            .place = sheet_place(r->sheet, row, column), .is_barred = is_barred};
        if (bars_parent(text)) {
            r->has_unread_parent = true;
            add_remark(r, person, text);
            notes_add(r->notes, NOTE_WARNING, parent.place,
                NOTES_IN(r->notes,
                    "no parent is read from the cell '%s', because of its remark. Leave in it only "
                    "the names of those who may read the diary",
                    "Из клетки «%s» не прочитан ни один родитель: в ней пометка о правах. Оставьте "
                    "в ней только имена тех, кому можно читать дневник"),
                notes_excerpt(r->notes, text));
        } else if (person->roles != ROLE_BIT(PUPIL)) {
            notes_add(r->notes, NOTE_NOT_READ, parent.place, "%s",
                NOTES_IN(r->notes, "the parent is not read: this is not a pupil",
                    "Родитель не прочитан: это не ученик"));
        } else if (field == PEOPLE_PARENT) {
            read_parent_cell(r, row, column, person, parent);
        } else {
            const char *given = parent_part(r, row, column, PEOPLE_PARENT_GIVEN);
            enum person_name_result result = person_name_join(r->notes->arena, text, given,
                parent_part(r, row, column, PEOPLE_PARENT_PATRONYMIC), &parent.name);
            text = given[0] != '\0' ? notes_format(r->notes, "%s %s", text, given) : text;
            const bool is_name = (given[0] != '\0' && person_name_words(text) > 0) ||
                looks_like_name(person, text, &parent.name);
            parent.uncertainty = is_name ? NULL : text;
            take_parent(r, person, parent, result, text);
        }
    }
    people_read_phones(r, row, person);
}
