/* Where several machines serve one name, each has a sub-name too: a letter, a dot and that name,
 * such as a.journal.example. Threads: any. */
#ifndef CLI_SETUP_PAIRING_SUB_NAME_H
#define CLI_SETUP_PAIRING_SUB_NAME_H

#include <stdbool.h>
#include <string.h>

enum { SITE_NAME_SIZE = 180 };
/* The most sub-names that a portal accepts, so their first letters are a to i. */
enum { SUB_NAMES_MAX = 9 };

/* Returns true for a host name or an IPv4 address, with an optional port. Such a name has no
 * character with a special meaning in a configuration file. */
bool site_name_is_valid(const char *name);
/* Returns true for a lower-case host name, with an optional port, that has room for "a." too. */
bool sub_name_fits_below(const char *name);

/* Writes "LETTER.NAME" into `out`, and returns `out`. */
char *sub_name_of(char letter, const char *name, char out[SITE_NAME_SIZE]);
/* Returns the letter of the sub-name `text`, or 0 if it is not a sub-name of `name`. */
char sub_name_letter(const char *text, const char *name);

/* Returns the letter's bit in a set of letters, or 0 for any other character. */
static inline unsigned sub_name_bit(char letter)
{
    return letter >= 'a' && letter < 'a' + SUB_NAMES_MAX ? 1U << (unsigned)(letter - 'a') : 0;
}

/* Returns the length of the name without its port. */
static inline int sub_name_host_size(const char *name)
{
    return (int)strcspn(name, ":");
}

/* Returns whether the host of `text` is a subdomain of the host of `name`. Ports are ignored. */
bool sub_name_is_below(const char *text, const char *name);

/* True for localhost and its subdomains. They need no DNS record, and no public CA signs them. */
bool sub_name_is_local(const char *text);

#endif
