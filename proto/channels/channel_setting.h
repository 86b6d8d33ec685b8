/* The keys smtp, sms, app and push, of the setting mail and of portal.conf. Pure; any thread. */
#ifndef PROTO_CHANNELS_CHANNEL_SETTING_H
#define PROTO_CHANNELS_CHANNEL_SETTING_H

#include <stdbool.h>
#include <string.h>

/* "off" means that the district chose not to use the channel. A missing key may be a mistake. */
static inline bool channel_setting_is_off(const char *value)
{
    return strcmp(value, "off") == 0;
}

static inline bool channel_setting_is_on(const char *value)
{
    return value[0] != '\0' && !channel_setting_is_off(value);
}

#endif
