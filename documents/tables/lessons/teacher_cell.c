#include "documents/tables/lessons/teacher_cell.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

enum { LETTER_SIZE = sizeof "А" - 1 };

/* Returns the size of the text's first letter if that is a whole word and no initial, or else 0. */
static size_t lone_letter_size(const char *text)
{
    char word[VALUE_WORD_SIZE];
    const char *end = text;
    const bool is_lone = value_next_word(&end, word) && end - text <= LETTER_SIZE &&
        word[0] == text[0] && !isdigit((unsigned char)word[0]) && strchr(" ,/+;(", *end) != NULL;
    return is_lone ? strlen(word) : 0;
}

static bool add_class(struct cell_classes *classes, unsigned grade, const char *letter, size_t size)
{
    char name[VALUE_WORD_SIZE];
    (void)snprintf(name, sizeof name, "%u%.*s", grade, (int)size, letter);
    const bool is_added =
        classes->count < CELL_PARTS_MAX && value_class_cell(name, &classes->at[classes->count]);
    classes->count += is_added;
    return is_added;
}

/* «10ИТ» may be one class, so only letters from «абвгде», in that order, are several classes. */
static bool is_run_of_letters(const char *word)
{
    static const char small[] = "абвгде";
    static const char capital[] = "АБВГДЕ";
    for (size_t i = 0; small[i] != '\0'; i += LETTER_SIZE) {
        if (strncmp(word, small + i, LETTER_SIZE) == 0 ||
            strncmp(word, capital + i, LETTER_SIZE) == 0) {
            word += LETTER_SIZE;
        }
    }
    return *word == '\0';
}

/* Parses «5А», «5аб», or a lone letter, which gets the previous grade. Returns the rest or NULL. */
static const char *take_classes(const char *text, struct cell_classes *classes)
{
    char word[VALUE_WORD_SIZE];
    unsigned grade = 0;
    if (!isdigit((unsigned char)*text)) {
        const size_t size = classes->count > 0 ? lone_letter_size(text) : 0;
        return size > 0 && add_class(classes, classes->at[classes->count - 1].grade, text, size)
            ? text + size
            : NULL;
    }
    const bool is_one = timetable_cell_class(text, &(struct class_title){0}) != NULL;
    if (!value_next_word(&text, word) || !value_number(word, &grade) ||
        !value_next_word(&text, word) || !(is_one || is_run_of_letters(word))) {
        return NULL;
    }
    for (size_t i = 0; i < strlen(word); i += LETTER_SIZE) {
        if (!add_class(classes, grade, word + i, LETTER_SIZE)) {
            return NULL;
        }
    }
    return text + (strncmp(text, "»", strlen("»")) == 0 ? strlen("»") : strspn(text, "\""));
}

/* Whether the text after «5А» may be more classes: «-В», « Б В», « и 5Б», « Химия / 6Б Физика». */
static bool may_name_class(const char *rest, unsigned grade)
{
    const char *first = rest + strspn(rest, " -,+/");
    const size_t letter = lone_letter_size(first);
    const char *behind = first + letter + strspn(first + letter, " ");
    const bool is_last = *behind == '\0' || strchr("(,", *behind) != NULL;
    /* Before more text, б to е may be a class, but in «7Б-В Химия» a capital begins the subject. */
    const bool is_early = strcmp(first, "б") >= 0 && strcmp(first, "ж") < 0;
    bool may =
        letter > 0 && ((*rest != ' ' && (is_last || is_early)) || lone_letter_size(behind) > 0);
    for (const char *at = rest; *at != '\0' && !may; at++) {
        struct class_title title;
        const char *next = at + 1 + strspn(at + 1, " ");
        may = strchr(" ,+/;", *at) != NULL && timetable_cell_class(next, &title) != NULL &&
            (next == first || strchr("/;", *at) != NULL ||
                (title.grade == grade && !value_has(rest, "каб|кабинет")));
    }
    return may;
}

const char *teacher_cell_classes(const char *text, struct cell_classes *classes)
{
    classes->count = 0;
    const char *rest = take_classes(text, classes);
    if (rest == NULL) {
        return NULL;
    }
    const char sign = rest[strspn(rest, " ")];
    while (sign != '\0' && strchr(",/+;", sign) != NULL && rest[strspn(rest, " ")] == sign) {
        const size_t count = classes->count;
        const char *next = strchr(rest, sign) + 1;
        next = take_classes(next + strspn(next, " "), classes);
        /* A list of classes has one separator, so «5А, с/з» is a class with its room. */
        if (next == NULL || (*next == '/' && sign != '/')) {
            classes->count = count;
            break;
        }
        rest = next;
    }
    return may_name_class(rest, classes->at[0].grade) ? NULL : rest + strspn(rest, " -:");
}

/* «а», «(алг)» and «(ИП)» only show which of the teacher's subjects it is. «(химия)» is a name. */
static bool is_remark(const char *name, const char *rest)
{
    return strlen(name) <= LETTER_SIZE ||
        (rest[0] == '(' && strncmp(rest + 1, name, strlen(name)) == 0 &&
            (strlen(name) < strlen("химия") || !title_has_usual_subject(name)));
}

void teacher_cell_read(struct timetable_cell *cell, const char *rest, const char *split,
    const char *subject, struct notes *notes)
{
    timetable_cell_read_as(cell, rest, split, notes);
    if (cell->subjects.count == 0) {
        cell->subjects = (struct cell_parts){{subject}, 1};
    } else if (subject[0] != '\0' && is_remark(cell->subjects.at[0], split == NULL ? rest : "")) {
        cell->subjects.at[0] = notes_format(notes, "%s (%s)", subject, cell->subjects.at[0]);
    }
}
