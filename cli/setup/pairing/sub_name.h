/* Where several machines serve one name, each has a sub-name too: a letter, a dot and that name,
 * such as a.journal.example. Threads: any. */
#ifndef CLI_SETUP_PAIRING_SUB_NAME_H
#define CLI_SETUP_PAIRING_SUB_NAME_H

#include "cli/setup/pairing/assignment.h"

/* The letters are a to i. A portal takes no more. */
enum { SUB_NAMES_MAX = 9 };

/* True for a host name in lower case, perhaps with a port, that has room for a letter before it. */
bool sub_name_fits_below(const char *name);

/* Returns out. */
char *sub_name_of(char letter, const char *name, char out[ASSIGNMENT_NAME_SIZE]);
/* 0: the text is no sub-name of this name. */
char sub_name_letter(const char *text, const char *name);

/* For sets of letters. It is 0 for any other character. */
static inline unsigned sub_name_bit(char letter)
{
    return letter >= 'a' && letter < 'a' + SUB_NAMES_MAX ? 1U << (unsigned)(letter - 'a') : 0;
}

/* The length of the name without its port. */
static inline int sub_name_host_size(const char *name)
{
    return (int)strcspn(name, ":");
}

/* Whether the host of text lies anywhere below that of name. Ports do not count. */
bool sub_name_is_below(const char *text, const char *name);

/* localhost, or a name below it. It needs no record in DNS, and no public authority signs it. */
bool sub_name_is_local(const char *text);

#endif
