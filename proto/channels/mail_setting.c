#include "proto/channels/mail_setting.h"

#include "base/mail_address.h"
#include "proto/channels/channel_setting.h"
#include "proto/codec/guard.h"

#include <sodium.h>

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>

enum { NONCE_SIZE = crypto_aead_xchacha20poly1305_ietf_NPUBBYTES };
static_assert(MAIL_SETTING_SEALED_SIZE ==
        NONCE_SIZE + MAIL_SETTING_TEXT_SIZE + crypto_aead_xchacha20poly1305_ietf_ABYTES,
    "a sealed text has its nonce and its tag");

#define ROW(field)                                   \
    {                                                \
#field, offsetof(struct mail_setting, field) \
    }

#define ROW_OF(channel, field)                                                 \
    {                                                                          \
#channel "_" #field, offsetof(struct mail_setting, of_##channel.field) \
    }
static_assert((int)SMS_SETTING_VALUE_SIZE == MAIL_SETTING_VALUE_SIZE &&
        (int)APP_SETTING_VALUE_SIZE == MAIL_SETTING_VALUE_SIZE,
    "all values have one size");

static const struct {
    const char *name;
    size_t offset;
} FIELDS[] = {ROW(smtp), ROW(sender), ROW(login), ROW(password), ROW(sms), ROW(app), ROW(push),
    ROW(daily_limit), ROW_OF(sms, request), ROW_OF(sms, success), ROW_OF(sms, wrong_number),
    ROW_OF(sms, account_fault), ROW_OF(sms, refusal), ROW_OF(sms, quiet), ROW_OF(app, name),
    ROW_OF(app, hint), ROW_OF(app, quiet)};
enum { FIELD_COUNT = sizeof FIELDS / sizeof *FIELDS };

/* ---- the text ---- */

static bool is_blank(uint8_t byte)
{
    return byte == ' ' || byte == '\t' || byte == '\r';
}

static struct bytes trim(const uint8_t *data, size_t size)
{
    for (; size > 0 && is_blank(data[0]); size--) {
        data++;
    }
    while (size > 0 && is_blank(data[size - 1])) {
        size--;
    }
    return bytes_of(data, size);
}

/* Parses one line. Returns what is wrong with it, or NULL if it is valid. */
static const char *take_line(struct mail_setting *mail, struct bytes line)
{
    if (line.size == 0 || line.data[0] == '#') {
        return NULL;
    }
    const uint8_t *sign = memchr(line.data, '=', line.size);
    const size_t before = sign != NULL ? (size_t)(sign - line.data) : 0;
    const struct bytes name = trim(line.data, before);
    const struct bytes value = trim(line.data + before + 1, line.size - before - 1);
    for (size_t i = 0; i < FIELD_COUNT; i++) {
        char *field = (char *)mail + FIELDS[i].offset;
        if (!bytes_equal(name, bytes_of_text(FIELDS[i].name))) {
            continue;
        }
        if (field[0] != '\0') {
            return "repeats a key: remove one of the two";
        }
        if (value.size == 0 || value.size >= MAIL_SETTING_VALUE_SIZE ||
            memchr(value.data, '\r', value.size) != NULL) {
            return "needs a value of 1 to 255 bytes";
        }
        if (value.size > 1 && (value.data[0] == '"' || value.data[0] == '\'') &&
            value.data[value.size - 1] == value.data[0]) {
            return "has quotes, which would become a part of the value: remove them";
        }
        memcpy(field, value.data, value.size);
        return NULL;
    }
    return "is not KEY = VALUE; the keys are smtp, sender, login, password, sms, app, push, "
           "daily_limit, sms_request, sms_success, sms_wrong_number, sms_account_fault, "
           "sms_refusal, sms_quiet, app_name, app_hint, app_quiet";
}

/* The port follows the last colon of the host, unless that colon is part of a login or of IPv6. */
static bool has_wrong_port(const char *url)
{
    enum { DECIMAL = 10 };
    const char *host = strstr(url, "://");
    const char *end = host != NULL ? host + strlen("://") : url;
    const char *colon = NULL;
    for (; *end != '\0' && strchr("/?#", *end) == NULL; end++) {
        colon = *end == ':' ? end : *end == '@' || *end == ']' ? NULL : colon;
    }
    if (colon == NULL) {
        return false;
    }
    const unsigned long port = strtoul(colon + 1, NULL, DECIMAL);
    return colon + 1 + strspn(colon + 1, "0123456789") != end || port == 0 || port > UINT16_MAX;
}

static bool is_url(const char *url, const char *beginning)
{
    return strncmp(url, beginning, strlen(beginning)) == 0 && url[strlen(beginning)] != '\0' &&
        strpbrk(url, " \t") == NULL;
}

static bool is_provider(const char *url)
{
    return !channel_setting_is_on(url) || is_url(url, "https://") || is_url(url, "http://127.") ||
        is_url(url, "http://localhost") || is_url(url, "http://[::1]");
}

uint64_t mail_setting_daily_limit(const struct mail_setting *mail)
{
    enum { DECIMAL = 10 };
    const char *text = mail->daily_limit;
    const uint64_t limit =
        text[strspn(text, "0123456789")] == '\0' ? strtoull(text, NULL, DECIMAL) : 0;
    return limit >= MAIL_SETTING_LIMIT_MIN && limit <= MAIL_SETTING_LIMIT_MAX ? limit : 0;
}

/* Returns what is wrong, or NULL if valid. A portal also asks libcurl whether it takes the URLs. */
static const char *fault_of(const struct mail_setting *mail)
{
    char ascii[MAIL_ADDRESS_SIZE];
    const char *key;
    const char *of_sms = sms_setting_fault(&mail->of_sms, mail->sms[0] != '\0', &key);
    const char *of_app = app_setting_fault(&mail->of_app, mail->app[0] != '\0', &key);
    if (of_sms != NULL || of_app != NULL) {
        return of_sms != NULL ? of_sms : of_app;
    }
    if (mail->daily_limit[0] != '\0' &&
        (mail_setting_daily_limit(mail) == 0 || mail->smtp[0] == '\0')) {
        return "daily_limit needs smtp, and a number of e-mails from 10 to 10000000";
    }
    if (!is_provider(mail->sms) || !is_provider(mail->app)) {
        return "sms and app need a URL that begins with https://, or off";
    }
    if (channel_setting_is_on(mail->push) &&
        !(is_url(mail->push, "mailto:") &&
            mail_address_to_ascii(mail->push + strlen("mailto:"), ascii))) {
        return "push needs the address at which push services reach you, such as "
               "mailto:admin@district.example, or off";
    }
    if (has_wrong_port(mail->smtp) || has_wrong_port(mail->sms) || has_wrong_port(mail->app)) {
        return "the port of a URL is a number from 1 to 65535";
    }
    if ((mail->login[0] == '\0') != (mail->password[0] == '\0')) {
        return "give both login and password, or neither";
    }
    if (mail->smtp[0] == '\0') {
        bool has_provider = mail->sms[0] != '\0' || mail->app[0] != '\0' || mail->push[0] != '\0';
        return has_provider && mail->sender[0] == '\0' && mail->login[0] == '\0'
            ? NULL
            : "name the mail server, such as smtp = smtp://mail.school.example:587";
    }
    if (channel_setting_is_off(mail->smtp)) {
        return NULL;
    }
    if (!is_url(mail->smtp, "smtp://") && !is_url(mail->smtp, "smtps://")) {
        return "smtp needs a URL that begins with smtp:// or smtps://, or off";
    }
    return mail_address_to_ascii(mail->sender, ascii)
        ? NULL
        : "sender needs the address from which e-mails come, such as journal@school.example";
}

int mail_setting_parse(struct mail_setting *mail, struct bytes text, struct error *err)
{
    static const char MARK[] = "\xef\xbb\xbf"; /* Windows editors may write this byte order mark. */
    *mail = (struct mail_setting){0};
    if (!guard_is_text(text)) {
        return error_set(err, STATUS_INVALID, "this is not UTF-8 text: save it as such");
    }
    bool has_mark = text.size >= strlen(MARK) && memcmp(text.data, MARK, strlen(MARK)) == 0;
    size_t at = has_mark ? strlen(MARK) : 0;
    for (unsigned number = 1; at < text.size; number++) {
        const uint8_t *end = memchr(text.data + at, '\n', text.size - at);
        size_t size = end != NULL ? (size_t)(end - text.data) - at : text.size - at;
        const char *fault = take_line(mail, trim(text.data + at, size));
        if (fault != NULL) {
            return error_set(err, STATUS_INVALID, "line %u %s", number, fault);
        }
        at += size + 1;
    }
    const char *fault = fault_of(mail);
    return fault == NULL ? STATUS_OK : error_set(err, STATUS_INVALID, "%s", fault);
}

/* ---- encryption ---- */

/* Each setting is encrypted with its own key, so that one cannot be used in place of the other. */
enum subkey { OF_MAIL = 1, OF_ADMIN = 2 };

static void derive(
    const uint8_t district[KEYS_KEY_SIZE], enum subkey subkey, uint8_t key[KEYS_KEY_SIZE])
{
    int started = sodium_init();
    assert(started >= 0); /* sodium_init() fails only if a mutex cannot be locked. */
    (void)crypto_kdf_derive_from_key(key, KEYS_KEY_SIZE, subkey, "zhsettin", district);
}

/* Encrypts the text into `sealed`, and wipes the text. */
static void seal(char *text, size_t size, const uint8_t district[KEYS_KEY_SIZE], enum subkey subkey,
    uint8_t *sealed)
{
    uint8_t key[KEYS_KEY_SIZE];
    derive(district, subkey, key);
    randombytes_buf(sealed, NONCE_SIZE);
    (void)crypto_aead_xchacha20poly1305_ietf_encrypt(
        sealed + NONCE_SIZE, NULL, (const uint8_t *)text, size, NULL, 0, NULL, sealed, key);
    sodium_memzero(key, sizeof key);
    sodium_memzero(text, size);
}

static int unseal(char *text, size_t size, const uint8_t district[KEYS_KEY_SIZE],
    enum subkey subkey, struct bytes sealed, struct error *err)
{
    uint8_t key[KEYS_KEY_SIZE];
    derive(district, subkey, key);
    bool opens = sealed.size == NONCE_SIZE + size + crypto_aead_xchacha20poly1305_ietf_ABYTES &&
        crypto_aead_xchacha20poly1305_ietf_decrypt((uint8_t *)text, NULL, NULL,
            sealed.data + NONCE_SIZE, sealed.size - NONCE_SIZE, NULL, 0, sealed.data, key) == 0;
    sodium_memzero(key, sizeof key);
    return opens ? STATUS_OK
                 : error_set(err, STATUS_DENIED, "it was encrypted with another portal.key");
}

int mail_setting_seal(const struct mail_setting *mail, const uint8_t district[KEYS_KEY_SIZE],
    uint8_t sealed[MAIL_SETTING_SEALED_SIZE], struct error *err)
{
    char text[MAIL_SETTING_TEXT_SIZE] = "";
    size_t size = 0;
    for (size_t i = 0; i < FIELD_COUNT && size < sizeof text; i++) {
        const char *value = (const char *)mail + FIELDS[i].offset;
        if (value[0] != '\0') {
            size +=
                (size_t)snprintf(text + size, sizeof text - size, "%s=%s\n", FIELDS[i].name, value);
        }
    }
    seal(text, sizeof text, district, OF_MAIL, sealed);
    return size < sizeof text
        ? STATUS_OK
        : error_set(err, STATUS_INVALID, "the lines have %d bytes or more together: shorten one",
              MAIL_SETTING_TEXT_SIZE);
}

int mail_setting_open(struct mail_setting *mail, const uint8_t district[KEYS_KEY_SIZE],
    struct bytes sealed, struct error *err)
{
    char text[MAIL_SETTING_TEXT_SIZE];
    *mail = (struct mail_setting){0};
    int status = unseal(text, sizeof text, district, OF_MAIL, sealed, err);
    if (status == STATUS_OK) {
        status = mail_setting_parse(mail, bytes_of(text, strnlen(text, sizeof text)), err);
    }
    sodium_memzero(text, sizeof text);
    return status;
}

int mail_setting_parse_admin(
    char addresses[MAIL_SETTING_VALUE_SIZE], const char *list, struct error *err)
{
    static const char BETWEEN[] = ", ";
    size_t used = 0;
    memset(addresses, 0, MAIL_SETTING_VALUE_SIZE);
    do {
        char one[2 * MAIL_ADDRESS_SIZE], ascii[MAIL_ADDRESS_SIZE];
        const size_t size = strcspn(list, BETWEEN);
        (void)snprintf(one, sizeof one, "%.*s", (int)size, list);
        if (size >= sizeof one || !mail_address_to_ascii(one, ascii)) {
            return error_set(err, STATUS_INVALID,
                "admin needs e-mail addresses, such as admin@district.example");
        }
        used += (size_t)snprintf(
            addresses + used, MAIL_SETTING_VALUE_SIZE - used, "%s%s", used > 0 ? " " : "", ascii);
        if (used >= MAIL_SETTING_VALUE_SIZE) {
            return error_set(err, STATUS_INVALID,
                "the addresses of admin may have %d characters together: give fewer",
                MAIL_SETTING_VALUE_SIZE - 1);
        }
        list += size + strspn(list + size, BETWEEN);
    } while (*list != '\0');
    return STATUS_OK;
}

/* NUL separates the addresses, so a portal of release 0.4.0, which expects one, gets the first. */
int mail_setting_seal_admin(const char *list, const uint8_t district[KEYS_KEY_SIZE],
    uint8_t sealed[MAIL_SETTING_ADMIN_SEALED_SIZE], struct error *err)
{
    char text[MAIL_SETTING_VALUE_SIZE];
    const int status = mail_setting_parse_admin(text, list, err);
    if (status != STATUS_OK) {
        return status;
    }
    for (char *space = strchr(text, ' '); space != NULL; space = strchr(space + 1, ' ')) {
        *space = '\0';
    }
    seal(text, sizeof text, district, OF_ADMIN, sealed);
    return STATUS_OK;
}

int mail_setting_open_admin(char addresses[MAIL_SETTING_VALUE_SIZE],
    const uint8_t district[KEYS_KEY_SIZE], struct bytes sealed, struct error *err)
{
    char text[MAIL_SETTING_VALUE_SIZE] = "";
    int status = unseal(text, sizeof text, district, OF_ADMIN, sealed, err);
    text[sizeof text - 1] = '\0';
    for (size_t i = 0; i + 1 < sizeof text; i++) {
        text[i] = (char)(text[i] == '\0' && text[i + 1] != '\0' ? ' ' : text[i]);
    }
    status = status == STATUS_OK ? mail_setting_parse_admin(addresses, text, err) : status;
    if (status != STATUS_OK) {
        addresses[0] = '\0';
    }
    return status;
}
