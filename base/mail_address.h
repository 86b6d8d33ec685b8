/* Addresses of e-mail and of the portal, in the ASCII form that mail servers take. Pure; any
 * thread.
 */
#ifndef BASE_MAIL_ADDRESS_H
#define BASE_MAIL_ADDRESS_H

#include <stdbool.h>

enum { MAIL_ADDRESS_SIZE = 255, MAIL_LINK_SIZE = 900 };

/* The characters allowed in a part of an address. None of them ends a command or a header. */
#define MAIL_ADDRESS_LETTERS                                         \
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789" \
    ".-_+%=&'*!#$/?^`{|}~:"

/* Converts an address to ASCII: parent@почта.рф becomes parent@xn--80a1acny.xn--p1ai. Returns false
 * if it is invalid. The part before the @ must be ASCII: few servers accept anything else. */
bool mail_address_to_ascii(const char *address, char out[MAIL_ADDRESS_SIZE]);

/* Normalises an address, so that two spellings of it are equal: ASCII, lower case, and without the
 * spaces that a phone puts after a full stop. If `typed` is no address, out is empty. */
bool mail_address_to_plain(const char *typed, char out[MAIL_ADDRESS_SIZE]);
void mail_address_drop_spaces(char *typed);

/* Writes the ASCII form of a link such as https://журнал.рф/s/77/. Returns false if the link cannot
 * be used in a mail header. */
bool mail_link_to_ascii(const char *link, char out[MAIL_LINK_SIZE]);

#endif
