/* The order of names in a class list. It is that of the Russian alphabet, with ё after е and the
 * Chechen Ӏ after я. A space comes before a hyphen, and both before all letters: «Абдулаев»,
 * «Абдулаев-Гиреев», «Абдулаева». Upper and lower case differ only where names are otherwise equal.
 * Pure. */
#ifndef PROTO_WORDS_COLLATE_H
#define PROTO_WORDS_COLLATE_H

#include <stdbool.h>

/* Compares two UTF-8 strings, as strcmp() does. */
int collate(const char *a, const char *b);

/* Whether the text begins with these letters, in upper or lower case. */
bool collate_begins(const char *text, const char *letters);

#endif
