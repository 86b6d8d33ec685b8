#include "cli/import/text_encoding.h"

#include "proto/codec/guard.h"

#include <string.h>

enum { ASCII = 0x80, LETTERS = 0xC0, UTF8_MAX = 3 };

/* Windows-1251 from 0x80 to 0xBF. The Russian letters follow, without Ё, in the order of Unicode.
 */
static const uint16_t signs[LETTERS - ASCII] = {0x0402, 0x0403, 0x201A, 0x0453, 0x201E, 0x2026,
    0x2020, 0x2021, 0x20AC, 0x2030, 0x0409, 0x2039, 0x040A, 0x040C, 0x040B, 0x040F, 0x0452, 0x2018,
    0x2019, 0x201C, 0x201D, 0x2022, 0x2013, 0x2014, 0, 0x2122, 0x0459, 0x203A, 0x045A, 0x045C,
    0x045B, 0x045F, 0x00A0, 0x040E, 0x045E, 0x0408, 0x00A4, 0x0490, 0x00A6, 0x00A7, 0x0401, 0x00A9,
    0x0404, 0x00AB, 0x00AC, 0x00AD, 0x00AE, 0x0407, 0x00B0, 0x00B1, 0x0406, 0x0456, 0x0491, 0x00B5,
    0x00B6, 0x00B7, 0x0451, 0x2116, 0x0454, 0x00BB, 0x0458, 0x0405, 0x0455, 0x0457};

static char *put(char *to, uint16_t character)
{
    if (character < ASCII) {
        *to++ = (char)character;
    } else if (character < 0x800) {
        *to++ = (char)(0xC0 | character >> 6);
        *to++ = (char)(0x80 | (character & 0x3F));
    } else {
        *to++ = (char)(0xE0 | character >> 12);
        *to++ = (char)(0x80 | (character >> 6 & 0x3F));
        *to++ = (char)(0x80 | (character & 0x3F));
    }
    return to;
}

/* Most of the bytes that are no ASCII belong to a Russian letter in UTF-8: D0 or D1, and one from
 * 80 to BF. In Windows-1251 that is «Р» or «С» with a sign behind it. */
static bool is_damaged_utf8(struct bytes content)
{
    size_t count = 0;
    size_t letter_count = 0;
    for (size_t i = 0; i < content.size; i++) {
        bool is_lead = content.data[i] == 0xD0 || content.data[i] == 0xD1;
        count += content.data[i] >= ASCII;
        letter_count += is_lead && i + 1 < content.size && content.data[i + 1] >= ASCII &&
            content.data[i + 1] < LETTERS;
    }
    return letter_count > count / 4; /* A letter has two bytes. */
}

/* NULL: a byte has no meaning in Windows-1251. */
static char *decode_1251(struct arena *arena, struct bytes content)
{
    char *text = arena_alloc(arena, content.size * UTF8_MAX + 1);
    char *to = text;
    for (size_t i = 0; text != NULL && i < content.size; i++) {
        uint8_t byte = content.data[i];
        uint16_t character = byte < ASCII ? byte
            : byte < LETTERS              ? signs[byte - ASCII]
                                          : (uint16_t)(0x0410 + byte - LETTERS);
        if (character == 0) {
            return NULL;
        }
        to = put(to, character);
    }
    return text;
}

/* "\r\n" and "\r" become "\n", in place. */
static void end_lines_alike(char *text)
{
    char *to = text;
    for (const char *at = text; *at != '\0'; at++) {
        if (*at != '\r') {
            *to++ = *at;
        } else if (at[1] != '\n') {
            *to++ = '\n';
        }
    }
    *to = '\0';
}

char *text_encoding_read(struct arena *arena, struct bytes content)
{
    static const char mark[] = "\xEF\xBB\xBF";
    enum { MARK_SIZE = sizeof mark - 1 };
    char *text = NULL;
    if (guard_is_text(content)) {
        bool marked = content.size >= MARK_SIZE && memcmp(content.data, mark, MARK_SIZE) == 0;
        size_t skipped = marked ? MARK_SIZE : 0;
        text = arena_copy(arena, content.data + skipped, content.size - skipped);
    } else if (!is_damaged_utf8(content)) {
        text = decode_1251(arena, content);
    }
    if (text != NULL) {
        end_lines_alike(text);
    }
    return text;
}
