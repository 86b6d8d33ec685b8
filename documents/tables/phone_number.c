#include "documents/tables/phone_number.h"

#include <ctype.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The lengths of telephone numbers, in digits. */
enum { LOCAL_MIN = 5, LOCAL_MAX = 7, NATIONAL = 10, FOREIGN_MAX = 15 };

struct digits {
    char at[FOREIGN_MAX + 2];
    int count;
    bool is_foreign;
};

/* Editors turn hyphens into various dashes. Without is_expected, a dot is taken for a date's. */
static size_t size_of_separator(const char *text, bool is_expected)
{
    static const char *const separators[] = {" ", "(", ")", "-", "\u2010", "\u2011", "–", "—", "−"};
    for (size_t i = 0; i < sizeof separators / sizeof *separators; i++) {
        if (strncmp(text, separators[i], strlen(separators[i])) == 0) {
            return strlen(separators[i]);
        }
    }
    return is_expected && *text == '.';
}

/* A space ends a number only if the number is complete. Returns what follows. */
static const char *read_digits(const char *text, bool is_expected, struct digits *digits)
{
    const int whole = digits->is_foreign ? FOREIGN_MAX : NATIONAL + (*text == '7' || *text == '8');
    for (size_t size = 1; size > 0; text += size) {
        if (!isdigit((unsigned char)*text)) {
            size = digits->count < whole ? size_of_separator(text, is_expected) : 0;
            continue;
        }
        size = 1;
        if (digits->count <= FOREIGN_MAX) {
            digits->at[digits->count++] = *text;
        }
    }
    return text;
}

static const char *last_digits(const struct digits *digits, int count)
{
    return digits->at + (digits->count > count ? digits->count - count : 0);
}

static bool are_alike(const char *digits)
{
    return digits[strspn(digits, (char[]){digits[0], '\0'})] == '\0';
}

static bool is_date(const char *text)
{
    return fnmatch("[0-3][0-9].[01][0-9].[0-9][0-9]*", text, 0) == 0;
}

/* Ten digits that begin with 89 or 7 lack a digit. Digits beside a name may be of a passport. */
static bool is_russian(const struct digits *digits, bool is_expected)
{
    const char *at = digits->at;
    if (digits->count == NATIONAL + 1) {
        return at[0] == '7' || at[0] == '8';
    }
    const bool has_area_code = at[0] == '3' || at[0] == '4' || (at[0] == '8' && at[1] != '9');
    return digits->count == NATIONAL && (at[0] == '9' || (is_expected && has_area_code));
}

static void write_number(const struct digits *digits, bool is_expected, char out[PHONE_NUMBER_SIZE])
{
    const char *end = last_digits(digits, 4);
    if (digits->is_foreign) {
        if (digits->count >= NATIONAL && digits->count <= FOREIGN_MAX) {
            (void)snprintf(out, PHONE_NUMBER_SIZE, "+%s", digits->at);
        }
    } else if (is_russian(digits, is_expected)) {
        (void)snprintf(out, PHONE_NUMBER_SIZE, "+7 %.3s %.3s-%.2s-%s",
            last_digits(digits, NATIONAL), last_digits(digits, LOCAL_MAX), end, end + 2);
    } else if (is_expected && digits->count <= LOCAL_MAX) {
        (void)snprintf(
            out, PHONE_NUMBER_SIZE, "%.*s-%.2s-%s", digits->count - 4, digits->at, end, end + 2);
    }
}

bool phone_number_find(const char *text, bool is_expected, struct phone_number *number)
{
    for (const char *at = text; (at = strpbrk(at, "0123456789")) != NULL; at = number->end) {
        struct digits digits = {
            .is_foreign = at > text && at[-1] == '+' && *at != '7' && strncmp(at, "89", 2) != 0};
        *number = (struct phone_number){.begin = at, .end = read_digits(at, is_expected, &digits)};
        if (digits.count < LOCAL_MIN || is_date(at) || *number->end == '@' ||
            are_alike(last_digits(&digits, LOCAL_MAX))) {
            continue;
        }
        /* A spreadsheet that shows «8,90012E+10» has lost digits. */
        if (strncmp(number->end, "E+", 2) != 0) {
            write_number(&digits, is_expected, number->text);
            number->key = are_alike(last_digits(&digits, LOCAL_MIN))
                ? 0
                : strtoull(last_digits(&digits, NATIONAL), NULL, 10);
        }
        if (is_expected || number->text[0] != '\0') {
            return true;
        }
    }
    return false;
}

bool phone_number_is_mobile(const char *text)
{
    return strncmp(text, "+7 9", strlen("+7 9")) == 0;
}
