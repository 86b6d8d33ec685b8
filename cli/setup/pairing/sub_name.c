#include "cli/setup/pairing/sub_name.h"

#include "storage/founding.h"

#include <stdio.h>

enum { LABEL_MAX = 63 };

bool site_name_is_valid(const char *name)
{
    char address[SITE_NAME_SIZE + sizeof ":443"];
    if (strlen(name) >= SITE_NAME_SIZE || name[0] == '\0' || strchr("[.-", name[0]) != NULL) {
        return false;
    }
    (void)snprintf(address, sizeof address, "%s%s", name, strchr(name, ':') != NULL ? "" : ":443");
    return founding_address_is_valid(address);
}

bool sub_name_fits_below(const char *name)
{
    if (!site_name_is_valid(name) || strlen(name) + strlen("a.") >= SITE_NAME_SIZE) {
        return false;
    }
    for (const char *label = name;;) {
        const size_t size = strspn(label, "abcdefghijklmnopqrstuvwxyz0123456789-");
        if (size == 0 || size > LABEL_MAX || label[0] == '-' || label[size - 1] == '-') {
            return false;
        }
        if (label[size] != '.') {
            /* The last label must not be a number, because that would be an IP address. */
            return strchr(":", label[size]) != NULL && strspn(label, "0123456789") < size;
        }
        label += size + 1;
    }
}

char *sub_name_of(char letter, const char *name, char out[SITE_NAME_SIZE])
{
    (void)snprintf(out, SITE_NAME_SIZE, "%c.%.*s", letter, SITE_NAME_SIZE - (int)sizeof "a.", name);
    return out;
}

char sub_name_letter(const char *text, const char *name)
{
    if (sub_name_bit(text[0]) != 0 && text[1] == '.' && strcmp(text + 2, name) == 0) {
        return text[0];
    }
    return '\0';
}

bool sub_name_is_below(const char *text, const char *name)
{
    const int size = sub_name_host_size(name);
    const int before = sub_name_host_size(text) - size;
    return before > 0 && text[before - 1] == '.' && strncmp(text + before, name, (size_t)size) == 0;
}

bool sub_name_is_local(const char *text)
{
    static const char LOCAL[] = "localhost";
    return sub_name_is_below(text, LOCAL) ||
        (sub_name_host_size(text) == (int)strlen(LOCAL) &&
            strncmp(text, LOCAL, strlen(LOCAL)) == 0);
}
