/* An address that a parent has typed, a link of the configuration, and a mail server's answer. What
 * is accepted cannot end a command of SMTP or a header. Also the text of the setting `mail`, and
 * the address of a push. */
#include "base/mail_address.h"
#include "portal/notifications/email.h"
#include "portal/notifications/push_address.h"
#include "proto/channels/mail_setting.h"
#include "tests/fuzz/input.h"

#include <stdio.h>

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

static size_t count_signs(struct bytes request, const char *signs)
{
    size_t count = 0;
    for (size_t i = 0; i < request.size; i++) {
        count += strchr(signs, request.data[i]) != NULL;
    }
    return count;
}

/* The first line is a template for an SMS. The others are a text, which ends no field of it. */
static void check_sms(const char *text)
{
    struct sms_setting sms = {.success = "ok"};
    struct buffer plain = {0}, filled = {0};
    const char *key, *rest = text + strcspn(text, "\n");
    (void)snprintf(sms.request, sizeof sms.request, "%.*s", (int)(rest - text), text);
    if (sms.request[0] != '\0' && sms_setting_fault(&sms, true, &key) == NULL) {
        const enum sms_format format =
            sms_setting_write_request(&sms, &(struct sms_values){"+7", "", ""}, &plain);
        expect(format != SMS_FORMATS &&
            format ==
                sms_setting_write_request(&sms, &(struct sms_values){"+7", rest, ""}, &filled));
        const char *signs = format == SMS_JSON ? "\"\r\n" : "&=#+ \r\n";
        expect(
            count_signs(buffer_bytes(&plain), signs) == count_signs(buffer_bytes(&filled), signs));
    }
    (void)sms_setting_answer_has(rest, sms.request);
    buffer_deinit(&plain);
    buffer_deinit(&filled);
}

/* What was accepted has the one listed host, and nothing that could end a line of HTTP. */
static void check_push(const char *text)
{
    struct push_address address;
    if (push_address_read(&address, text, "push.example")) {
        expect_harmless(address.origin);
        expect(strncmp(text, "https://push.example/", strlen("https://push.example/")) == 0 ||
            strncmp(text, "https://push.example:443/", strlen("https://push.example:443/")) == 0);
        expect(!address.is_local && strpbrk(address.endpoint, " \r\n\t#\\") == NULL);
    }
    (void)push_hosts_are_valid(text);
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
    expect(email_block_ms(text) <= MAILBOX_BLOCK_MAX_MS);
    check_sms(text);
    check_push(text);
    check_setting(bytes_of(data, size));
    free(text);
    return 0;
}
