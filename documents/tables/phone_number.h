/* Finds telephone numbers as people type them. Pure; any thread. */
#ifndef DOCUMENTS_TABLES_PHONE_NUMBER_H
#define DOCUMENTS_TABLES_PHONE_NUMBER_H

#include <stdbool.h>
#include <stdint.h>

enum { PHONE_NUMBER_SIZE = 24 };

struct phone_number {
    const char *begin, *end; /* Where the number is in the text. */
    /* Like «+7 900 123-45-67», «+375291234567» or «2-34-56». Empty if the digits are no number. */
    char text[PHONE_NUMBER_SIZE];
    uint64_t key; /* The last ten digits. 0: the number is too plain to identify a family. */
};

/* Finds the first number. It skips placeholders such as «8 900 000-00-00». is_expected: the text is
 * meant to contain telephones, so local and mistyped numbers are found too. */
bool phone_number_find(const char *text, bool is_expected, struct phone_number *number);
/* `text` must be the normalised form in phone_number.text. */
bool phone_number_is_mobile(const char *text);

#endif
