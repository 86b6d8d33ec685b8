#include "portal/notifications/email.h"

#include "base/control_chars.h"
#include "base/text_match.h"

#include <sodium/utils.h>

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

enum { LINE_BYTES = 57, LINE_SIZE = 77, HEADER_TEXT_MAX = 300 };

__attribute__((format(printf, 2, 3))) static void add(struct email *email, const char *format, ...)
{
    va_list values;
    va_start(values, format);
    int size = vsnprintf(email->text + email->size, EMAIL_SIZE - email->size, format, values);
    va_end(values);
    email->size += size > 0 ? (size_t)size : 0;
}

/* Encodes at most LINE_BYTES in base64, with the padding that mail programs need. */
static const char *encode(const char *text, size_t size, char line[LINE_SIZE])
{
    return sodium_bin2base64(
        line, LINE_SIZE, (const uint8_t *)text, size, sodium_base64_VARIANT_ORIGINAL);
}

/* Adds the text in lines of 76 characters, because mail servers may cut longer lines. */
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
    /* The names are listed here, because strftime() would use the machine's language. */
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

/* Adds encoded words (RFC 2047), in lines of at most 76 characters. No letter is split. */
static void add_words(struct email *email, const char *text)
{
    enum { WORD_BYTES = 39, CONTINUES = 0x80, KIND = 0xc0 };
    char plain[HEADER_TEXT_MAX + 1], line[LINE_SIZE];
    uint32_t character;
    size_t size = strnlen(text, HEADER_TEXT_MAX);
    while (size > 0 && (text[size] & KIND) == CONTINUES) {
        size--;
    }
    snprintf(plain, sizeof plain, "%.*s", (int)size, text);
    for (size_t at = 0; at < size; at++) {
        memset(plain + at, ' ', control_chars_at(plain + at, size - at, &character));
    }
    for (size_t at = 0, bytes; at < size; at += bytes) {
        bytes = size - at < WORD_BYTES ? size - at : WORD_BYTES;
        while (bytes > WORD_BYTES / 2 && (plain[at + bytes] & KIND) == CONTINUES) {
            bytes--;
        }
        add(email, "%s =?UTF-8?B?%s?=", at > 0 ? "\r\n" : "", encode(plain + at, bytes, line));
    }
}

/* An ASCII subject is not encoded, because mail filters read plain text best. */
static void add_subject(struct email *email, const char *subject)
{
    bool is_plain = strstr(subject, "=?") == NULL;
    for (const char *at = subject; *at != '\0'; at++) {
        is_plain = is_plain && *at >= ' ' && *at <= '~';
    }
    add(email, "Subject:");
    if (is_plain) {
        add(email, " %.*s", HEADER_TEXT_MAX, subject);
    } else {
        add_words(email, subject);
    }
    add(email, "\r\n");
}

void email_write(struct email *email, const char *sender, const struct courier_message *message)
{
    char link[MAIL_LINK_SIZE];
    email->size = email->sent = 0;
    add(email, "From:");
    if (message->sender_name != NULL && message->sender_name[0] != '\0') {
        add_words(email, message->sender_name);
        add(email, "\r\n");
    }
    add(email, " <%s>\r\nTo: <%s>\r\n", sender, message->address);
    add_subject(email, message->subject);
    add_date(email);
    add(email, "Message-ID: <%s%s>\r\n", message->id, strchr(sender, '@'));
    if (message->unsubscribe != NULL && mail_link_to_ascii(message->unsubscribe, link)) {
        add(email, "List-Unsubscribe: <%s>\r\n", link);
        if (text_begins_with(link, "https://")) { /* RFC 8058 requires HTTPS. */
            add(email, "List-Unsubscribe-Post: List-Unsubscribe=One-Click\r\n");
        }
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
    /* Skip a reply that mentions the sender: some servers use the same codes for that address. */
    if (reply[0] != '5' || strlen(reply) < NUMBER_SIZE || strcasestr(reply, "sender") != NULL) {
        return false;
    }
    if (strstr(reply, "-- invalid mailbox") != NULL) { /* Mail.ru gives no code. */
        return true;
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

bool email_blames_address(const char *reply)
{
    const char *subject = reply + strnlen(reply, strlen("550 5"));
    return strcasestr(reply, "sender") == NULL &&
        (strncmp(subject, ".1.", 3) == 0 || strncmp(subject, ".2.", 3) == 0);
}

int64_t email_block_ms(const char *reply)
{
    /* Replies that mean a blocked mailbox. Each text has a space, so no quoted address matches. */
    static const struct {
        const char *start, *text;
        int64_t ms;
    } blocks[] = {
        {"554 ", "under suspicion of spam", MAILBOX_BLOCK_MAX_MS}, /* Yandex, for 24 hours. */
        {"5", "blocked by spam statistics", MAILBOX_BLOCK_MAX_MS},
        {"550 5.4.5 ", " ", MAILBOX_BLOCK_MAX_MS}, /* Gmail. Any text: it may be only a link. */
        {"5", "sending quota exceeded", MAILBOX_BLOCK_MAX_MS},
        {"5", "sending limit exceeded", MAILBOX_BLOCK_MAX_MS},
        {"4", "ratelimit exceeded for mailbox", MAILBOX_PERIOD_MS}, /* Mail.ru. */
    };
    for (size_t i = 0; i < sizeof blocks / sizeof *blocks; i++) {
        if (text_begins_with(reply, blocks[i].start) && strcasestr(reply, blocks[i].text) != NULL) {
            return blocks[i].ms;
        }
    }
    return 0;
}
