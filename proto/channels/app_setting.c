#include "proto/channels/app_setting.h"

#include "base/control_chars.h"
#include "proto/channels/quiet_hours.h"
#include "proto/codec/guard.h"

#include <string.h>

/* A portal's file may have any encoding, and these texts go into JSON and to a terminal. */
static bool is_plain_text(const char *text)
{
    uint32_t character;
    const size_t size = strlen(text);
    bool is_plain = guard_is_text(bytes_of(text, size));
    for (size_t i = 0; i < size && is_plain; i++) {
        is_plain = control_chars_at(text + i, size - i, &character) == 0;
    }
    return is_plain;
}

const char *app_setting_fault(const struct app_setting *app, bool has_provider, const char **key)
{
    const bool has_name = app->name[0] != '\0', has_hint = app->hint[0] != '\0';
    const bool has_quiet = app->quiet[0] != '\0';
    *key = has_name ? "app_name" : has_hint ? "app_hint" : "app_quiet";
    if (!has_provider && (has_name || has_hint || has_quiet)) {
        return "the keys that begin with app_ need app, the bridge's URL, in the same file";
    }
    if (has_hint && !has_name) {
        return "app_hint needs app_name, the name under which people see the messenger";
    }
    if (!is_plain_text(app->name) || !is_plain_text(app->hint)) {
        *key = is_plain_text(app->name) ? "app_hint" : "app_name";
        return "app_name and app_hint need UTF-8 text without tabs or other control characters";
    }
    *key = "app_quiet";
    return has_quiet && !quiet_hours_are_valid(app->quiet) ? "app_quiet needs " QUIET_HOURS_FORM
                                                           : NULL;
}
