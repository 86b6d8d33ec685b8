/* Finds the owner of each telephone number in a row of a list of people. */
#include "base/text_match.h"
#include "documents/tables/people_private.h"
#include "documents/tables/phone_number.h"

#include <stdio.h>
#include <string.h>

/* The owner of a number, as a heading or the words beside the number name them. */
enum { MOTHER = 1, FATHER = 2, FIRST = 4, SECOND = 8, STRANGER = 16 };

struct phone_cell {
    struct people_reading *r;
    struct listed_person *child;
    struct place place;
    bool is_column;     /* The cell is in a column of telephones. */
    unsigned named;     /* The owner that the column's heading names, as bits such as MOTHER. */
    size_t first, end;  /* The parents who get a number if nothing names its owner. */
    size_t plain_count; /* How many numbers without a named owner it has had. */
};

void people_add_phone(struct listed_person *person, uint64_t phone)
{
    for (size_t i = 0; i < LISTED_PHONES_MAX; i++) {
        if (person->phones[i] == 0 || person->phones[i] == phone) {
            person->phones[i] = phone;
            return;
        }
    }
}

/* ---- who is meant ---- */

static unsigned named_by(const char *text)
{
    if (value_has(text,
            "баб|бабушк*|дед|дедушк*|тётя|тёти|дядя|дяди|брат|брата|сестра|сестры|раб|рабочий|"
            "работа|отчим*|мачех*|няня|няни|сосед|соседка|соседи") ||
        (value_has(text, PEOPLE_PUPIL_WORDS) && !value_has(text, PEOPLE_PARENT_WORDS))) {
        return STRANGER;
    }
    const bool is_mother = value_has(text, "мать|матери|мама|мамы|mother");
    const bool is_father = value_has(text, "отец|отца|папа|папы|father");
    return is_mother == is_father ? 0 : is_mother ? MOTHER : FATHER;
}

static unsigned named_between(const char *begin, const char *end)
{
    char words[PIECE_SIZE];
    (void)snprintf(words, sizeof words, "%.*s", (int)(end - begin), begin);
    return named_by(words);
}

/* Returns the owner that a heading such as «Телефон матери» or «Родитель 2» names. */
static unsigned named_by_heading(const char *heading)
{
    const unsigned named = named_by(heading);
    if (named != 0 || !value_has(heading, PEOPLE_PARENT_WORDS)) {
        return named;
    }
    return value_has(heading, "1|перв*") ? FIRST : value_has(heading, "2|втор*") ? SECOND : 0;
}

/* Returns the parent's column, or SHEET_WHOLE if the parent is in another row than the cell. */
static size_t column_of(const struct phone_cell *cell, const struct listed_parent *parent)
{
    const struct sheet *sheet = cell->r->sheet;
    const size_t column = parent->place.column - sheet->first_column - 1;
    const bool is_in_row =
        parent->place.sheet == cell->place.sheet && parent->place.row == cell->place.row;
    return is_in_row && column < sheet->width ? column : SHEET_WHOLE;
}

static unsigned who_is(const struct phone_cell *cell, const struct listed_parent *parent)
{
    const size_t column = column_of(cell, parent);
    const char *patronymic = parent->name.patronymic;
    const unsigned by_name = text_ends_with(patronymic, "на") ? MOTHER
        : text_ends_with(patronymic, "ич")                    ? FATHER
                                                              : 0;
    return column != SHEET_WHOLE ? by_name | named_by_heading(cell->r->table->headings[column]) : 0;
}

/* Numbers that name nobody go to the parents in their order. NULL: the row has no such parent. */
static struct listed_parent *find_owner(struct phone_cell *cell, unsigned named)
{
    struct listed_parent *parents = cell->child->parents;
    const size_t count = cell->r->has_unread_parent ? 0 : cell->end - cell->first;
    if (named == 0) {
        return count > 0 ? &parents[cell->first + cell->plain_count++ % count] : NULL;
    }
    for (size_t i = 0; i < cell->child->parent_count; i++) {
        if ((who_is(cell, &parents[i]) & named) != 0) {
            return &parents[i];
        }
    }
    return NULL;
}

/* ---- reading ---- */

/* A parent has one number: the first mobile one, or else the first. */
static void take_number(struct phone_cell *cell, const struct phone_number *number, unsigned named)
{
    struct notes *notes = cell->r->notes;
    people_add_phone(cell->child, number->key);
    if (named == STRANGER || cell->child->parent_count == 0) {
        return;
    }
    struct listed_parent *owner = find_owner(cell, named);
    if (number->text[0] == '\0') {
        notes_add(notes, NOTE_WARNING, cell->place, "%s",
            NOTES_IN(notes, "the telephone is not read: it has too few or too many digits",
                "Телефон не прочитан: в нём не хватает цифр или есть лишние"));
    } else if (owner == NULL) {
        notes_add(notes, NOTE_WARNING, cell->place,
            NOTES_IN(notes, "the telephone %s is not read: it is not clear whose it is",
                "Телефон %s не прочитан: неясно, чей он"),
            number->text);
    } else if (owner->phone == NULL ||
        (phone_number_is_mobile(number->text) && !phone_number_is_mobile(owner->phone))) {
        owner->phone = notes_format(notes, "%s", number->text);
    }
}

/* The owners are named either before their numbers, «мама 8900… папа 8901…», or after them. */
static void read_piece(struct phone_cell *cell, const char *text)
{
    struct phone_number next = {0};
    bool has_next = phone_number_find(text, cell->is_column, &next);
    const bool owners_lead = has_next && named_between(text, next.begin) != 0;
    /* A word such as «мать» beside a parent's name is about that parent. */
    const bool has_name = !cell->is_column && cell->first < cell->end &&
        strstr(text, cell->child->parents[cell->first].name.surname) != NULL;
    while (has_next) {
        const struct phone_number number = next;
        has_next = phone_number_find(number.end, cell->is_column, &next);
        const unsigned named = owners_lead
            ? named_between(text, number.begin)
            : named_between(number.end, has_next ? next.begin : strchr(number.end, '\0'));
        const bool is_named = named == STRANGER || (named != 0 && !has_name);
        take_number(cell, &number, is_named ? named : cell->named);
        text = number.end;
    }
}

void people_read_phones_beside(
    struct people_reading *r, const char *piece, struct listed_person *person, size_t first)
{
    if (first < person->parent_count) {
        struct phone_cell cell = {.r = r,
            .child = person,
            .place = person->parents[first].place,
            .first = first,
            .end = person->parent_count};
        read_piece(&cell, piece);
    }
}

static void choose_parents(struct phone_cell *cell, size_t from, size_t end)
{
    for (size_t i = 0; i < cell->child->parent_count; i++) {
        const size_t column = column_of(cell, &cell->child->parents[i]);
        if (column >= from && column < end) {
            cell->first = cell->end == 0 ? i : cell->first;
            cell->end = i + 1;
        }
    }
}

/* A column belongs to the parents before it: «Мать, Телефон, Отец, Телефон». A column before all
 * parents is the pupil's own, unless its heading names them. */
void people_read_phones(struct people_reading *r, size_t row, struct listed_person *person)
{
    char piece[PIECE_SIZE];
    size_t from = SHEET_WHOLE;
    bool begins_anew = true;
    for (size_t column = 0; column < r->sheet->width; column++) {
        const int field = r->table->fields[column];
        if (begins_anew && (field == PEOPLE_PARENT || field == PEOPLE_PARENT_SURNAME)) {
            from = column;
            begins_anew = false;
        }
        if (field != PEOPLE_PHONE) {
            continue;
        }
        const char *heading = r->table->headings[column];
        struct phone_cell cell = {.r = r,
            .child = person,
            .place = sheet_place(r->sheet, row, column),
            .is_column = true,
            .named = named_by_heading(heading),
            .plain_count = value_has(heading, "2") ? 1 : 0}; /* As in «Телефон 2». */
        if (from != SHEET_WHOLE) {
            choose_parents(&cell, from, column);
        } else if (value_has(heading, PEOPLE_PARENT_WORDS)) {
            choose_parents(&cell, column, r->sheet->width);
        } else {
            cell.named = STRANGER;
        }
        for (const char *text = sheet_lines(r->sheet, row, column); text != NULL;) {
            text = people_next_piece(text, ",;/\n", piece);
            read_piece(&cell, piece);
        }
        begins_anew = true;
    }
}
