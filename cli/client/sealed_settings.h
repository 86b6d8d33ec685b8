/* The settings that are encrypted with the portal.key in the directory of --tls.
 *
 * Functions that return an exit code have printed any error. They never print a secret. */
#ifndef CLI_CLIENT_SEALED_SETTINGS_H
#define CLI_CLIENT_SEALED_SETTINGS_H

#include "cli/client/district_settings.h"
#include "proto/channels/mail_setting.h"

/* Reads the directory's portal.key. Returns an exit code. Wipe the key after use. */
int sealed_settings_key(const char *directory, uint8_t key[KEYS_KEY_SIZE]);

/* Checks one e-mail address, or several separated by spaces or commas. Prints what is wrong. */
bool sealed_settings_is_address(const char *address);

/* Signs the setting `admin`, which triggers a first e-mail. `again`: sign even the same value. */
int sealed_settings_set_admin(
    const struct settings_signer *signer, const char *directory, const char *address, bool again);

/* Decrypts the setting `mail`, and prints nothing. Returns false if it is not set, or if the
 * directory lacks the key. Wipe *mail after use. */
bool sealed_settings_mail(
    const struct signed_settings *settings, const char *directory, struct mail_setting *mail);
/* Like sealed_settings_mail(), for the setting `admin`. */
bool sealed_settings_admin(const struct signed_settings *settings, const char *directory,
    char addresses[MAIL_SETTING_VALUE_SIZE]);

#endif
