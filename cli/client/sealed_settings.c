#include "cli/client/sealed_settings.h"

#include "rpc/cluster/signed_settings/settings.h"

#include <stdio.h>
#include <unistd.h>

static const char *key_path(const char *directory, char path[CLI_PATH_SIZE])
{
    (void)snprintf(path, CLI_PATH_SIZE, "%s/portal.key", directory);
    return path;
}

int sealed_settings_key(const char *directory, uint8_t key[KEYS_KEY_SIZE])
{
    char path[CLI_PATH_SIZE];
    struct error err;
    if (access(key_path(directory, path), F_OK) != 0) {
        say("this setting is encrypted with %s, which is missing: copy it from /etc/zhurnal/portal "
            "on a portal for all schools",
            path);
        return EXIT_REFUSED;
    }
    say_if_key_is_open(path);
    return keys_read_any_mode(path, key, &err) == STATUS_OK ? EXIT_OK : say_error(&err);
}

bool sealed_settings_is_address(const char *address)
{
    char ascii[MAIL_SETTING_VALUE_SIZE];
    struct error err;
    const bool is_valid = mail_setting_parse_admin(ascii, address, &err) == STATUS_OK;
    if (!is_valid) {
        say("%s", err.text);
    }
    return is_valid;
}

static int set_admin(const struct settings_signer *signer, const uint8_t key[KEYS_KEY_SIZE],
    const char *address, bool again, struct error *err)
{
    const struct signed_setting *held = settings_held(signer->settings, SETTING_ADMIN);
    char old[MAIL_SETTING_VALUE_SIZE] = "";
    char ascii[MAIL_SETTING_VALUE_SIZE];
    uint8_t sealed[MAIL_SETTING_ADMIN_SEALED_SIZE];
    if (held != NULL && mail_setting_open_admin(old, key, held->sealed, NULL) == STATUS_DENIED) {
        return error_set(err, STATUS_DENIED,
            "the current admin setting is encrypted with another portal.key than this directory's. "
            "Copy the portals' key here. If they have got a new one, run set admin --unset first");
    }
    if (!again && mail_setting_parse_admin(ascii, address, NULL) == STATUS_OK &&
        strcmp(ascii, old) == 0) {
        return STATUS_OK;
    }
    int status = mail_setting_seal_admin(address, key, sealed, err);
    if (status == STATUS_OK) {
        status = signed_settings_set(
            signer, setting_table[SETTING_ADMIN].key, "", bytes_of(sealed, sizeof sealed), err);
    }
    if (status == STATUS_OK) {
        say("each address gets a first e-mail within minutes, if a mail server is set (zhurnalctl "
            "set mail). If none comes, run zhurnalctl status. A portal that was added with "
            "--school sends no alerts");
    }
    return status;
}

int sealed_settings_set_admin(
    const struct settings_signer *signer, const char *directory, const char *address, bool again)
{
    uint8_t key[KEYS_KEY_SIZE];
    struct error err;
    int code = sealed_settings_key(directory, key);
    if (code == EXIT_OK && set_admin(signer, key, address, again, &err) != STATUS_OK) {
        code = say_error(&err);
    }
    explicit_bzero(key, sizeof key);
    return code;
}

/* Exactly one of `mail` and `addresses` is NULL. The other one selects the setting to open. */
static bool open_held(const struct signed_settings *settings, const char *directory,
    struct mail_setting *mail, char *addresses)
{
    const struct signed_setting *item =
        settings_held(settings, mail != NULL ? SETTING_MAIL : SETTING_ADMIN);
    char path[CLI_PATH_SIZE];
    uint8_t key[KEYS_KEY_SIZE];
    const bool opens = item != NULL && directory != NULL &&
        keys_read_any_mode(key_path(directory, path), key, NULL) == STATUS_OK &&
        (mail != NULL ? mail_setting_open(mail, key, item->sealed, NULL)
                      : mail_setting_open_admin(addresses, key, item->sealed, NULL)) == STATUS_OK;
    explicit_bzero(key, sizeof key);
    return opens;
}

bool sealed_settings_admin(const struct signed_settings *settings, const char *directory,
    char addresses[MAIL_SETTING_VALUE_SIZE])
{
    return open_held(settings, directory, NULL, addresses);
}

bool sealed_settings_mail(
    const struct signed_settings *settings, const char *directory, struct mail_setting *mail)
{
    return open_held(settings, directory, mail, NULL);
}
