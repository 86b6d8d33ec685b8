/* How the channel `app` is offered to people as a messenger. These are the keys app_… of a portal's
 * file and of the setting `mail`. docs/operating/notices.md describes them. Pure; any thread. */
#ifndef PROTO_CHANNELS_APP_SETTING_H
#define PROTO_CHANNELS_APP_SETTING_H

#include <stdbool.h>

enum { APP_SETTING_VALUE_SIZE = 256 };

/* A value that is not given is empty. */
struct app_setting {
    char name[APP_SETTING_VALUE_SIZE];  /* Without a name the portal's pages hide the channel. */
    char hint[APP_SETTING_VALUE_SIZE];  /* Explains how a person finds the number of her chat. */
    char quiet[APP_SETTING_VALUE_SIZE]; /* The quiet hours, such as "21:00-08:00". */
};

/* Returns a static error text and sets *key to the wrong key's name, or returns NULL if valid. */
const char *app_setting_fault(const struct app_setting *app, bool has_provider, const char **key);

#endif
