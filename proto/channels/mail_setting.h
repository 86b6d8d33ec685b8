/* The setting `mail`: where notifications and codes are sent. It is one value, so that a password
 * is never sent to the wrong server. It is encrypted with a key derived from the district's
 * portal.key, so nodes, auditors and the portal of one school cannot read it.
 *
 * No error quotes the text. Wipe a struct and a text after use. Threads: any. */
#ifndef PROTO_CHANNELS_MAIL_SETTING_H
#define PROTO_CHANNELS_MAIL_SETTING_H

#include "base/bytes.h"
#include "proto/channels/app_setting.h"
#include "proto/channels/sms_setting.h"
#include "proto/credentials/keys.h"

enum {
    MAIL_SETTING_VALUE_SIZE = 256,
    MAIL_SETTING_LIMIT_MIN = 10,
    MAIL_SETTING_LIMIT_MAX = 10000000,
    MAIL_SETTING_TEXT_SIZE = 1280, /* Each text is padded to this size, to hide its length. */
    MAIL_SETTING_SEALED_SIZE = 24 + MAIL_SETTING_TEXT_SIZE + 16,
    MAIL_SETTING_ADMIN_SEALED_SIZE = 24 + MAIL_SETTING_VALUE_SIZE + 16,
};

/* A value that is not given is empty. */
struct mail_setting {
    char smtp[MAIL_SETTING_VALUE_SIZE], sender[MAIL_SETTING_VALUE_SIZE];
    char login[MAIL_SETTING_VALUE_SIZE], password[MAIL_SETTING_VALUE_SIZE]; /* Only for smtp. */
    char sms[MAIL_SETTING_VALUE_SIZE], app[MAIL_SETTING_VALUE_SIZE];
    char push[MAIL_SETTING_VALUE_SIZE];
    char daily_limit[MAIL_SETTING_VALUE_SIZE];
    struct sms_setting of_sms;
    struct app_setting of_app;
};

/* Returns the daily limit, or 0 if it is not set or is no number within the bounds. */
uint64_t mail_setting_daily_limit(const struct mail_setting *mail);

/* Reads lines "name = value". Unlike in a configuration file, only a whole line can be a comment,
 * because a password may have any character. Returns STATUS_INVALID with a message. */
int mail_setting_parse(struct mail_setting *mail, struct bytes text, struct error *err);

/* Encrypts the setting. `district` is the key of a portal for all schools. Returns STATUS_INVALID
 * if the values together are too long. */
int mail_setting_seal(const struct mail_setting *mail, const uint8_t district[KEYS_KEY_SIZE],
    uint8_t sealed[MAIL_SETTING_SEALED_SIZE], struct error *err);
/* Decrypts the setting. STATUS_DENIED: wrong key. STATUS_INVALID: a later version wrote it. */
int mail_setting_open(struct mail_setting *mail, const uint8_t district[KEYS_KEY_SIZE],
    struct bytes sealed, struct error *err);

/* Converts a list of addresses with spaces or commas to the form of the setting `admin`: ASCII,
 * with one space between the addresses. These addresses get the alerts. Returns STATUS_INVALID with
 * a message. */
int mail_setting_parse_admin(
    char addresses[MAIL_SETTING_VALUE_SIZE], const char *list, struct error *err);
/* Encrypt and decrypt the alert addresses. They fail as mail_setting_seal() and _open() do. */
int mail_setting_seal_admin(const char *list, const uint8_t district[KEYS_KEY_SIZE],
    uint8_t sealed[MAIL_SETTING_ADMIN_SEALED_SIZE], struct error *err);
int mail_setting_open_admin(char addresses[MAIL_SETTING_VALUE_SIZE],
    const uint8_t district[KEYS_KEY_SIZE], struct bytes sealed, struct error *err);

#endif
