/* The setting `mail`: where notices and codes go. It is one value, so that a password never meets
 * another server than its own. It is sealed under a key that is derived from the district's
 * portal.key, so nodes, auditors and the portal of one school cannot open it.
 *
 * No error quotes the text. Wipe a struct and a text after use. Threads: any. */
#ifndef PROTO_CREDENTIALS_MAIL_SETTING_H
#define PROTO_CREDENTIALS_MAIL_SETTING_H

#include "base/bytes.h"
#include "proto/credentials/app_setting.h"
#include "proto/credentials/keys.h"
#include "proto/credentials/sms_setting.h"

enum {
    MAIL_SETTING_VALUE_SIZE = 256,
    MAIL_SETTING_LIMIT_MIN = 10,
    MAIL_SETTING_LIMIT_MAX = 10000000,
    MAIL_SETTING_TEXT_SIZE = 1280, /* Each text is padded to this, so the size tells nothing. */
    MAIL_SETTING_SEALED_SIZE = 24 + MAIL_SETTING_TEXT_SIZE + 16,
    MAIL_SETTING_ADMIN_SEALED_SIZE = 24 + MAIL_SETTING_VALUE_SIZE + 16,
};

/* A value that is not given is empty. */
struct mail_setting {
    char smtp[MAIL_SETTING_VALUE_SIZE], sender[MAIL_SETTING_VALUE_SIZE];
    char login[MAIL_SETTING_VALUE_SIZE], password[MAIL_SETTING_VALUE_SIZE]; /* For smtp alone. */
    char sms[MAIL_SETTING_VALUE_SIZE], app[MAIL_SETTING_VALUE_SIZE];
    char push[MAIL_SETTING_VALUE_SIZE];
    char daily_limit[MAIL_SETTING_VALUE_SIZE];
    struct sms_setting of_sms;
    struct app_setting of_app;
};

/* 0: there is none, or it is no number within the bounds. */
uint64_t mail_setting_daily_limit(const struct mail_setting *mail);

/* Reads lines "name = value". Unlike in a configuration file, only a whole line can be a remark,
 * because a password may have any sign. Returns STATUS_INVALID with a sentence. */
int mail_setting_parse(struct mail_setting *mail, struct bytes text, struct error *err);

/* district: the key of a portal for all schools. Returns STATUS_INVALID if the values are too long
 * together. */
int mail_setting_seal(const struct mail_setting *mail, const uint8_t district[KEYS_KEY_SIZE],
    uint8_t sealed[MAIL_SETTING_SEALED_SIZE], struct error *err);
/* STATUS_DENIED: it was sealed under another key. STATUS_INVALID: it is of a later version. */
int mail_setting_open(struct mail_setting *mail, const uint8_t district[KEYS_KEY_SIZE],
    struct bytes sealed, struct error *err);

/* The setting `admin` has the addresses that get the alerts, in ASCII and with one space between
 * them. This makes that form from a list with spaces or commas. Returns STATUS_INVALID with a
 * sentence. */
int mail_setting_parse_admin(
    char addresses[MAIL_SETTING_VALUE_SIZE], const char *list, struct error *err);
/* Errors are as above. */
int mail_setting_seal_admin(const char *list, const uint8_t district[KEYS_KEY_SIZE],
    uint8_t sealed[MAIL_SETTING_ADMIN_SEALED_SIZE], struct error *err);
int mail_setting_open_admin(char addresses[MAIL_SETTING_VALUE_SIZE],
    const uint8_t district[KEYS_KEY_SIZE], struct bytes sealed, struct error *err);

#endif
