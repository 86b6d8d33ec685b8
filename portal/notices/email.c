#include "portal/notices/email.h"

#include <sodium/utils.h>

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

enum { LINE_BYTES = 57, LINE_SIZE = 77, DATE_SIZE = 64 };

__attribute__((format(printf, 2, 3))) static void add(struct email *email, const char *format, ...)
{
    va_list values;
    va_start(values, format);
    int size = vsnprintf(email->text + email->size, EMAIL_SIZE - email->size, format, values);
    va_end(values);
    email->size += size > 0 ? (size_t)size : 0;
}

/* At most LINE_BYTES, in base64 with its padding, which mail programs want. */
static const char *encode(const char *text, size_t size, char line[LINE_SIZE])
{
    return sodium_bin2base64(
        line, LINE_SIZE, (const uint8_t *)text, size, sodium_base64_VARIANT_ORIGINAL);
}

/* Lines of 76 letters, because mail servers may cut longer ones. */
static void add_text(struct email *email, const char *text)
{
    char line[LINE_SIZE];
    size_t size = strnlen(text, EMAIL_TEXT_MAX);
    for (size_t at = 0; at < size; at += LINE_BYTES) {
        size_t bytes = size - at < LINE_BYTES ? size - at : LINE_BYTES;
        add(email, "%s\r\n", encode(text + at, bytes, line));
    }
}

static void add_date(struct email *email)
{
    /* By hand: strftime() would use the words of the machine's language. */
    static const char *const days[] = {"Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"};
    static const char *const months[] = {
        "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
    enum { CENTURY = 1900 };
    time_t now = time(NULL);
    struct tm t;
    (void)gmtime_r(&now, &t);
    add(email, "Date: %s, %02d %s %d %02d:%02d:%02d +0000\r\n", days[t.tm_wday], t.tm_mday,
        months[t.tm_mon], t.tm_year + CENTURY, t.tm_hour, t.tm_min, t.tm_sec);
}

/* An encoded word has room for few letters, and filters of mail read plain text best. */
static void add_subject(struct email *email, const char *subject)
{
    enum { SUBJECT_MAX = 300, WORD_BYTES = 39 }; /* So a line stays within 76 letters (RFC 2047). */
    char line[LINE_SIZE];
    bool is_plain = strstr(subject, "=?") == NULL;
    for (const char *at = subject; *at != '\0'; at++) {
        is_plain = is_plain && *at >= ' ' && *at <= '~';
    }
    if (is_plain) {
        add(email, "Subject: %.*s\r\n", SUBJECT_MAX, subject);
        return;
    }
    add(email, "Subject:");
    for (size_t at = 0; at < SUBJECT_MAX && subject[at] != '\0';) {
        size_t size = strnlen(subject + at, WORD_BYTES);
        while (size > 1 && ((unsigned char)subject[at + size] & 0xC0) == 0x80) {
            size--; /* A word holds whole letters. */
        }
        add(email, " =?UTF-8?B?%s?=\r\n", encode(subject + at, size, line));
        at += size;
    }
}

void email_write(struct email *email, const char *sender, const struct courier_message *message)
{
    char link[MAIL_LINK_SIZE];
    email->size = email->sent = 0;
    add(email, "From: <%s>\r\nTo: <%s>\r\n", sender, message->address);
    add_subject(email, message->subject);
    add_date(email);
    add(email, "Message-ID: <%s%s>\r\n", message->id, strchr(sender, '@'));
    if (message->unsubscribe != NULL && mail_link_to_ascii(message->unsubscribe, link)) {
        add(email, "List-Unsubscribe: <%s>\r\n", link);
    }
    add(email,
        "Auto-Submitted: auto-generated\r\n"
        "MIME-Version: 1.0\r\n"
        "Content-Type: text/plain; charset=utf-8\r\n"
        "Content-Transfer-Encoding: base64\r\n\r\n");
    add_text(email, message->text);
}

size_t email_read(char *out, size_t one, size_t count, void *arg)
{
    struct email *email = arg;
    size_t left = email->size - email->sent;
    size_t taken = left < one * count ? left : one * count;
    memcpy(out, email->text + email->sent, taken);
    email->sent += taken;
    return taken;
}

bool email_is_wrong_address(const char *reply)
{
    /* RFC 3463 and RFC 7505: no such mailbox, no such domain, a wrong form, a mailbox that has
     * moved, a domain that takes no mail, a mailbox that is closed. */
    static const char *const codes[] = {"5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.2.1"};
    enum { NUMBER_SIZE = 4 }; /* "550 " */
    /* Some servers use these codes for the sender too. */
    if (reply[0] != '5' || strlen(reply) < NUMBER_SIZE || strcasestr(reply, "sender") != NULL) {
        return false;
    }
    const char *code = reply + NUMBER_SIZE;
    size_t size = strcspn(code, " ");
    for (size_t i = 0; i < sizeof codes / sizeof *codes; i++) {
        if (size == strlen(codes[i]) && memcmp(code, codes[i], size) == 0) {
            return true;
        }
    }
    return false;
}
