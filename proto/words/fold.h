/* Normalises ("folds") a name, so that its different spellings become one text. The import matches
 * people by the result, and so does the search for people. Pure; any thread. */
#ifndef PROTO_WORDS_FOLD_H
#define PROTO_WORDS_FOLD_H

#include <stdbool.h>
#include <stdint.h>

/* The size of a normalised name. A longer result is cut between two characters. */
enum { FOLD_SIZE = 512 };

/* Folds a name into `out`, and returns `out`. Equal results mean the same name. It ignores case,
 * stress accents, the Unicode form, and the kinds of spaces, hyphens and apostrophes; ё is е. In a
 * word with Cyrillic letters, a Latin look-alike becomes Cyrillic, and 1, I and l become Ӏ. */
const char *fold_name(const char *text, char out[FOLD_SIZE]);

/* Like fold_name(), but also drops Ӏ and apostrophes, and turns a hyphen into a space. Two names
 * are similar if the results are equal, as for «Газиев» and «ГӀазиев». */
const char *fold_loosely(const char *text, char out[FOLD_SIZE]);

/* Whether the name begins with `typed`, when both are folded by fold_loosely(). */
bool fold_begins(const char *name, const char *typed);

/* Returns the Cyrillic look-alike of a Latin letter, in the same case, or else the character. */
int32_t fold_twin(int32_t character);
bool fold_is_cyrillic(int32_t character);

#endif
