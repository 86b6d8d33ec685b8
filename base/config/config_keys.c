#include "base/config/config_keys.h"

#include <stdio.h>
#include <string.h>

enum { HEAD_SIZE = 48, VALUES_END = CONFIG_KEYS_SIZE / 2 };

/* Returns the text after the name in the key's line, or NULL if there is no such line. */
static const char *find(const char *text, const char *section, const char *name)
{
    char head[HEAD_SIZE];
    (void)snprintf(head, sizeof head, "[%s] %s", section, name);
    const size_t size = strlen(head);
    while (text[0] != '\0') {
        if (strncmp(text, head, size) == 0 && strchr(" \n", text[size]) != NULL) {
            return text + size;
        }
        text += strcspn(text, "\n");
        text += text[0] == '\n';
    }
    return NULL;
}

static bool is_printable(const char *value)
{
    while (*value >= ' ' && *value <= '~') {
        value++;
    }
    return *value == '\0';
}

void config_keys_add(
    char text[CONFIG_KEYS_SIZE], const char *section, const char *name, const char *value)
{
    const size_t used = strlen(text);
    const bool has_value =
        value != NULL && is_printable(value) && used + strlen(value) < VALUES_END;
    const int size = snprintf(text + used, CONFIG_KEYS_SIZE - used, "[%s] %s%s%s\n", section, name,
        has_value ? " = " : "", has_value ? value : "");
    if (used + (size_t)size >= CONFIG_KEYS_SIZE) {
        text[used] = '\0';
    }
}

bool config_keys_have(const char *text, const char *section, const char *name)
{
    return find(text, section, name) != NULL;
}

bool config_keys_value(
    const char *text, const char *section, const char *name, char *out, size_t size)
{
    const char *rest = find(text, section, name);
    if (rest == NULL || strncmp(rest, " = ", strlen(" = ")) != 0) {
        return false;
    }
    rest += strlen(" = ");
    return snprintf(out, size, "%.*s", (int)strcspn(rest, "\n"), rest) < (int)size;
}
