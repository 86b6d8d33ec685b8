#include "base/mail_address.h"

#include <ctype.h>
#include <idn2.h>
#include <stdio.h>
#include <string.h>

static bool has_only(const char *text, size_t size, const char *allowed)
{
    return size > 0 && strspn(text, allowed) >= size;
}

/* Conversion turns some Unicode letters into ASCII punctuation, so its result is checked too. */
static bool host_to_ascii(const char *host, size_t size, char out[MAIL_ADDRESS_SIZE])
{
    char *ascii = NULL;
    if (size >= MAIL_ADDRESS_SIZE) {
        return false;
    }
    snprintf(out, MAIL_ADDRESS_SIZE, "%.*s", (int)size, host);
    if (has_only(out, size, MAIL_ADDRESS_LETTERS)) {
        return true;
    }
    bool is_valid =
        idn2_to_ascii_8z(out, &ascii, IDN2_NFC_INPUT | IDN2_NONTRANSITIONAL) == IDN2_OK &&
        has_only(ascii, strlen(ascii), MAIL_ADDRESS_LETTERS) &&
        snprintf(out, MAIL_ADDRESS_SIZE, "%s", ascii) < MAIL_ADDRESS_SIZE;
    idn2_free(ascii);
    return is_valid;
}

bool mail_address_to_ascii(const char *address, char out[MAIL_ADDRESS_SIZE])
{
    char host[MAIL_ADDRESS_SIZE];
    size_t local = strcspn(address, "@");
    return local < MAIL_ADDRESS_SIZE && address[local] == '@' &&
        has_only(address, local, MAIL_ADDRESS_LETTERS) &&
        host_to_ascii(address + local + 1, strlen(address + local + 1), host) &&
        strchr(host, '.') != NULL &&
        snprintf(out, MAIL_ADDRESS_SIZE, "%.*s@%s", (int)local, address, host) < MAIL_ADDRESS_SIZE;
}

void mail_address_drop_spaces(char *typed)
{
    for (char *space = typed; (space = strchr(space, ' ')) != NULL;) {
        memmove(space, space + 1, strlen(space));
    }
}

bool mail_address_to_plain(const char *typed, char out[MAIL_ADDRESS_SIZE])
{
    char address[MAIL_ADDRESS_SIZE];
    const bool fits = snprintf(address, sizeof address, "%s", typed) < MAIL_ADDRESS_SIZE;
    mail_address_drop_spaces(address);
    if (!fits || !mail_address_to_ascii(address, out)) {
        out[0] = '\0';
    }
    for (char *at = out; *at != '\0'; at++) {
        *at = (char)tolower((unsigned char)*at);
    }
    return out[0] != '\0';
}

bool mail_link_to_ascii(const char *link, char out[MAIL_LINK_SIZE])
{
    char host[MAIL_ADDRESS_SIZE];
    const char *slashes = strstr(link, "://");
    if (slashes == NULL) {
        return false;
    }
    const char *name = slashes + strlen("://");
    size_t size = strcspn(name, ":/");
    return host_to_ascii(name, size, host) &&
        snprintf(out, MAIL_LINK_SIZE, "%.*s%s%s", (int)(name - link), link, host, name + size) <
        MAIL_LINK_SIZE &&
        has_only(out, strlen(out), MAIL_ADDRESS_LETTERS);
}
