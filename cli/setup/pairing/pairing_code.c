#include "cli/setup/pairing/pairing_code.h"

#include "base/sha256.h"

#include <assert.h>

enum { DIGIT_BITS = 5, GROUP = 5, CODE_SIZE = PAIRING_SECRET_SIZE + PAIRING_PIN_SIZE };

static const char DIGITS[] = "0123456789abcdefghjkmnpqrstvwxyz";

static_assert(sizeof(struct pairing_code) == CODE_SIZE, "a code is a row of bytes");

void pairing_pin_of(struct bytes public_key, uint8_t pin[PAIRING_PIN_SIZE])
{
    uint8_t sum[SHA256_SIZE];
    sha256_of(public_key, sum);
    memcpy(pin, sum, PAIRING_PIN_SIZE);
}

const char *pairing_code_text(const struct pairing_code *code, char out[PAIRING_CODE_TEXT_SIZE])
{
    uint8_t bytes[CODE_SIZE];
    size_t size = 0;
    memcpy(bytes, code, sizeof bytes);
    for (unsigned i = 0; i < PAIRING_CODE_DIGITS; i++) {
        unsigned digit = 0;
        for (unsigned bit = i * DIGIT_BITS; bit < (i + 1) * DIGIT_BITS; bit++) {
            digit = digit << 1 | ((unsigned)bytes[bit / 8] >> (7 - bit % 8) & 1);
        }
        if (i > 0 && i % GROUP == 0) {
            out[size++] = '-';
        }
        out[size++] = DIGITS[digit];
    }
    out[size] = '\0';
    return out;
}

/* Characters that a keyboard, a messenger or a word processor puts in place of the right ones. */
static const struct {
    const char *typed;
    char meant;
} LOOKALIKES[] = {{"o", '0'}, {"O", '0'}, {"i", '1'}, {"I", '1'}, {"l", '1'}, {"L", '1'},
    {"а", 'a'}, {"А", 'a'}, {"В", 'b'}, {"с", 'c'}, {"С", 'c'}, {"е", 'e'}, {"Е", 'e'}, {"Н", 'h'},
    {"к", 'k'}, {"К", 'k'}, {"М", 'm'}, {"о", '0'}, {"О", '0'}, {"р", 'p'}, {"Р", 'p'}, {"Т", 't'},
    {"х", 'x'}, {"Х", 'x'}, {"у", 'y'}, {"У", 'y'}, {" ", '-'}, {"\t", '-'}, {"\r", '-'},
    {"\n", '-'}, {"_", '-'}, {".", '-'}, {"\u00a0", '-'}, {"\u2010", '-'}, {"\u2011", '-'},
    {"\u2013", '-'}, {"\u2014", '-'}, {"\u2212", '-'}};

/* Removes the first character from the text, and returns the one that was meant. */
static char next_sign(struct bytes *text)
{
    char sign = (char)text->data[0];
    size_t size = 1;
    for (size_t i = 0; i < sizeof LOOKALIKES / sizeof *LOOKALIKES; i++) {
        size_t length = strlen(LOOKALIKES[i].typed);
        if (length <= text->size && memcmp(text->data, LOOKALIKES[i].typed, length) == 0) {
            sign = LOOKALIKES[i].meant;
            size = length;
        }
    }
    *text = bytes_of(text->data + size, text->size - size);
    if (sign >= 'A' && sign <= 'Z') {
        sign = (char)(sign - 'A' + 'a');
    }
    return sign;
}

int pairing_code_parse(struct bytes text, struct pairing_code *code, struct error *err)
{
    uint8_t bytes[CODE_SIZE] = {0};
    size_t count = 0;
    while (text.size > 0) {
        char sign = next_sign(&text);
        const char *at = memchr(DIGITS, sign, sizeof DIGITS - 1);
        if (sign == '-') {
            continue;
        }
        if (at == NULL) {
            return error_set(err, STATUS_INVALID,
                "character %zu of group %zu of the code is wrong: a code has only digits and Latin "
                "letters, and no U",
                count % GROUP + 1, count / GROUP + 1);
        }
        for (size_t i = 0, bit = count * DIGIT_BITS; i < DIGIT_BITS && bit / 8 < sizeof bytes;
             i++, bit++) {
            bytes[bit / 8] |=
                (uint8_t)(((at - DIGITS) >> (DIGIT_BITS - 1 - i) & 1) << (7 - bit % 8));
        }
        count++;
    }
    if (count != PAIRING_CODE_DIGITS) {
        return error_set(err, STATUS_INVALID,
            "the code has %zu characters. zhurnalctl join prints %d, in eight groups of five",
            count, PAIRING_CODE_DIGITS);
    }
    memcpy(code, bytes, sizeof bytes);
    return STATUS_OK;
}
