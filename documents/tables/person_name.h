/* Parses a person's name from one cell or three. Latin look-alikes of Cyrillic letters become
 * Cyrillic, 1 and I become Ӏ where they mean it, a name in capitals or in small letters gets its
 * usual case, and a leading row number is dropped. proto/words/fold.h compares names.
 *
 * Memory and threads: see notes.h. */
#ifndef DOCUMENTS_TABLES_PERSON_NAME_H
#define DOCUMENTS_TABLES_PERSON_NAME_H

#include "documents/tables/notes.h"

/* None of the three parts is NULL. */
struct person_name {
    const char *surname, *given, *patronymic;
};

enum person_name_result {
    PERSON_NAME_OK,
    /* With these results the name is set, but the user should check it. */
    PERSON_NAME_UNCERTAIN, /* It has so many words that they may be divided in another way. */
    PERSON_NAME_ODD,       /* It has digits or signs. */
    PERSON_NAME_INITIALS,  /* "Иванов И. И.": given is "И.", and patronymic "И.". */
    /* With these results the name cannot be used. */
    PERSON_NAME_ONE_WORD, /* Only the surname is set. */
    PERSON_NAME_NONE,     /* The text is empty, too long, or no name. */
};

/* Splits «Гасанов Эмин Рашид оглы», «Асан уулу Бакыт», «2. 1алиев Хьасан», «Анна Петровна Ким». */
enum person_name_result person_name_split(
    struct arena *arena, const char *text, struct person_name *name);

/* Makes a name from three cells. A patronymic "-" means none. The first cell may have the whole
 * name, and the second the given name with the patronymic. */
enum person_name_result person_name_join(struct arena *arena, const char *surname,
    const char *given, const char *patronymic, struct person_name *name);

/* Returns the number of words if the text looks like a name or a part of one: words of letters that
 * begin with a capital. Otherwise returns 0. */
size_t person_name_words(const char *text);
bool person_name_is_patronymic(const char *text);
/* Whether the word ends as only surnames do. Most other surnames cannot be told from a name. */
bool person_name_is_surname(const char *text);
/* Whether the text has one of the `endings`, a list ended by NULL, after at least `stem` bytes. */
bool person_name_ends(const char *text, const char *const *endings, size_t stem);

/* ---- person_order.c ---- */

/* Whether the word is in a list of common given names. Rare ones are not recognised. */
bool person_name_is_given(const char *text);
/* Returns 2 if the two words are a given name and then a surname, 1 if that is likely, 0 if it is
 * unknown, and -2 if the surname comes first. */
int person_name_order(const char *first, const char *second);
/* Whether the word order is still open: person_name_split() has found no patronymic or initial. */
bool person_name_can_turn(const struct person_name *name);
/* Returns the name with its last word as the surname, for «Алиса Панина» or «Анна Мария Шмидт». */
struct person_name person_name_turned(struct notes *notes, struct person_name name);

/* ---- notes ---- */

/* Adds the warning or the error that the result requires. `text` is what the file has. Returns
 * whether the name can be used. */
bool person_name_note(enum person_name_result result, const char *text,
    const struct person_name *name, struct place place, struct notes *notes);

/* Returns the name as one text in the arena, such as "Гасанов Эмин Рашид оглы". */
const char *person_name_text(struct notes *notes, const struct person_name *name);

#endif
