/* An address that a parent has typed, a link of the configuration, and a mail server's answer. What
 * is accepted cannot end a command of SMTP or a header. */
#include "base/mail_address.h"
#include "portal/notices/email.h"
#include "tests/fuzz/input.h"

static void expect_harmless(const char *text)
{
    for (; *text != '\0'; text++) {
        expect(*text > ' ' && *text < 0x7f && strchr("<>,;\"\\", *text) == NULL);
    }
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
    free(text);
    return 0;
}
