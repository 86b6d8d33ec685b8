/* An address that a parent has typed, a link of the configuration, and a mail server's answer. What
 * is accepted cannot end a command of SMTP or a header. Also the text of the setting `mail`. */
#include "base/mail_address.h"
#include "portal/notices/email.h"
#include "proto/credentials/mail_setting.h"
#include "tests/fuzz/input.h"

static void expect_harmless(const char *text)
{
    for (; *text != '\0'; text++) {
        expect(*text > ' ' && *text < 0x7f && strchr("<>,;\"\\", *text) == NULL);
    }
}

/* What was accepted comes out of its seal as it went in. */
static void check_setting(struct bytes text)
{
    static const uint8_t key[KEYS_KEY_SIZE] = {1};
    struct mail_setting mail, opened;
    uint8_t sealed[MAIL_SETTING_SEALED_SIZE];
    if (mail_setting_parse(&mail, text, NULL) == STATUS_OK &&
        mail_setting_seal(&mail, key, sealed, NULL) == STATUS_OK) {
        expect(mail_setting_open(&opened, key, bytes_of(sealed, sizeof sealed), NULL) == STATUS_OK);
        expect(memcmp(&mail, &opened, sizeof mail) == 0);
    }
    expect(mail_setting_open(&opened, key, text, NULL) == STATUS_DENIED);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char ascii[MAIL_LINK_SIZE];
    char again[MAIL_ADDRESS_SIZE];
    char *text = strndup((const char *)data, size);
    expect(text != NULL);
    if (mail_address_to_ascii(text, ascii)) {
        expect_harmless(ascii);
        expect(strchr(ascii, '@') == strrchr(ascii, '@'));
        expect(mail_address_to_ascii(ascii, again) && strcmp(ascii, again) == 0);
    }
    if (mail_link_to_ascii(text, ascii)) {
        expect_harmless(ascii);
    }
    expect(!email_is_wrong_address(text) || text[0] == '5');
    check_setting(bytes_of(data, size));
    free(text);
    return 0;
}
