/* The settings that are sealed under the portal.key of the directory of --tls.
 *
 * Functions that return an exit code have said what is wrong. They never quote a secret. */
#ifndef CLI_CLIENT_SEALED_SETTINGS_H
#define CLI_CLIENT_SEALED_SETTINGS_H

#include "cli/client/district_settings.h"
#include "proto/credentials/mail_setting.h"

/* Wipe the key after use. */
int sealed_settings_key(const char *directory, uint8_t key[KEYS_KEY_SIZE]);

/* One address, or several with spaces or commas between. Says what is wrong with it. */
bool sealed_settings_is_address(const char *address);

/* Signs the setting `admin`, which triggers a first e-mail. again: even if it is unchanged. */
int sealed_settings_set_admin(
    const struct settings_signer *signer, const char *directory, const char *address, bool again);

/* Opens the setting `mail`, and says nothing. False: it is not set, or the directory lacks the key.
 * Wipe *mail after use. */
bool sealed_settings_mail(
    const struct signed_settings *settings, const char *directory, struct mail_setting *mail);
/* The same for the setting `admin`. */
bool sealed_settings_admin(const struct signed_settings *settings, const char *directory,
    char addresses[MAIL_SETTING_VALUE_SIZE]);

#endif
