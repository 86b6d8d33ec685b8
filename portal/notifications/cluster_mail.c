#include "portal/notifications/cluster_mail.h"

#include "base/directory.h"
#include "portal/notifications/courier.h"
#include "rpc/cluster/signed_settings/settings.h"

#include <stdio.h>

/* Copies the value and zeroes the rest of the field, so that equal settings have equal bytes. */
static void put(char *field, size_t size, const char *value)
{
    explicit_bzero(field, size);
    (void)snprintf(field, size, "%s", value);
}

static void put_all(struct portal_config *config, const struct mail_setting *mail)
{
    put(config->smtp, sizeof config->smtp, mail->smtp);
    put(config->sender, sizeof config->sender, mail->sender);
    put(config->login, sizeof config->login, mail->login);
    put(config->password, sizeof config->password, mail->password);
    put(config->sms, sizeof config->sms, mail->sms);
    put(config->app, sizeof config->app, mail->app);
    put(config->push, sizeof config->push, mail->push);
    config->daily_limit = mail_setting_daily_limit(mail);
    config->of_sms = mail->of_sms;
    config->of_app = mail->of_app;
}

static int open_and_put(struct portal_config *config, struct bytes sealed, struct error *err)
{
    struct mail_setting mail;
    uint8_t key[KEYS_KEY_SIZE];
    int status = keys_read(config->key, key, err);
    status = status == STATUS_OK ? mail_setting_open(&mail, key, sealed, err) : status;
    if (status == STATUS_OK) {
        put_all(config, &mail);
    }
    explicit_bzero(key, sizeof key);
    explicit_bzero(&mail, sizeof mail);
    return status;
}

/* The spool is beside the file of signed settings, unless the configuration names a directory. */
static int complete(struct portal_config *config, struct error *err)
{
    char parent[DIRECTORY_PATH_SIZE];
    struct config_file file = {.program = "zhurnal-portal",
        .path = "the setting mail",
        .messages = stderr,
        .keys = portal_config_keys};
    if (config->spool[0] == '\0' && config->settings[0] == '\0') {
        return error_set(err, STATUS_INVALID, "set spool under [notices]");
    }
    if (config->spool[0] == '\0') {
        put(config->spool, sizeof config->spool, directory_parent(config->settings, parent));
    }
    courier_check(config, &file);
    return file.faults == 0
        ? STATUS_OK
        : error_set(err, STATUS_INVALID, "correct its URL by zhurnalctl set mail");
}

int cluster_mail_take(struct portal_config *config, const struct signed_settings *settings,
    uint64_t epoch, struct error *err)
{
    static const struct mail_setting none;
    if (settings_overridden(config->configured, SETTING_MAIL)) {
        return STATUS_OK;
    }
    const struct signed_setting *item = settings_held(settings, SETTING_MAIL);
    int status = item != NULL ? open_and_put(config, item->sealed, err) : STATUS_OK;
    if (item != NULL && status == STATUS_OK) {
        status = complete(config, err);
    }
    if (item == NULL || status != STATUS_OK) {
        put_all(config, &none);
    }
    config->needs_confirmation = true;
    config->confirmed_epoch = settings_confirmed(settings, SETTINGS_PREFIX_MAIL, epoch) ? epoch : 0;
    return status == STATUS_OK || (status == STATUS_DENIED && config->school != 0)
        ? STATUS_OK
        : error_wrap(err, status, "the cluster's setting mail cannot be used");
}
