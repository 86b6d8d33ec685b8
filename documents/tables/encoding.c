/* Detects the encoding of a text file from a byte order mark, zeros in every second byte, or valid
 * UTF-8. Otherwise it chooses the code page in which the text looks most like words. */
#include "documents/tables/reader.h"
#include "proto/codec/guard.h"

#include <iconv.h>
#include <string.h>
#include <utf8proc.h>
#include <wchar.h>

enum { ASCII = 0x80, SAMPLE = 64 << 10, UTF8_GROWTH = 3, DOS_END = 0x1A };

size_t encoding_unit(struct bytes content, size_t *first)
{
    *first = reader_begins(content, "\xEF\xBB\xBF") || reader_begins(content, "\xFE\xFF") ? 3
        : reader_begins(content, "\xFF\xFE")                                              ? 2
                                                                                          : 0;
    if (*first > 0) {
        return content.data[0] == 0xEF ? 1 : 2;
    }
    /* The high byte of a Latin letter is 0, and that of a Cyrillic one is 4. */
    size_t high[2] = {0, 0};
    size_t size = content.size < SAMPLE ? content.size : SAMPLE;
    for (size_t i = 0; i < size; i++) {
        high[i % 2] += content.data[i] == 0 || content.data[i] == 4;
    }
    if ((high[0] > size / 3) == (high[1] > size / 3)) {
        return 1;
    }
    *first = high[0] > high[1];
    return 2;
}

/* gcc's analyzer does not know that a failed iconv_open() returns -1, and sees a leak. */
#ifndef __clang__
#pragma GCC diagnostic ignored "-Wanalyzer-malloc-leak"
#endif

static bool is_open(iconv_t converter)
{
    return (intptr_t)converter != -1;
}

bool encoding_table(const char *name, int table[256])
{
    iconv_t converter = iconv_open("WCHAR_T", name);
    if (!is_open(converter)) {
        return false;
    }
    for (int byte = 0; byte < 256; byte++) {
        char in = (char)byte;
        wchar_t out = 0;
        char *from = &in;
        char *to = (char *)&out;
        size_t left = 1;
        size_t room = sizeof out;
        (void)iconv(converter, &from, &left, &to, &room);
        table[byte] = room == 0 ? (int)out : -1;
    }
    (void)iconv_close(converter);
    return true;
}

static bool is_latin(int c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

/* Scores how well a non-ASCII character fits between its neighbours. */
static int fitness(int before, int c, int after)
{
    static const wchar_t by_frequency[] = L"аоеинвлрсткмдчуяьйбгпзхшжюыэёфцщъ";
    if (c < 0) {
        return -100;
    }
    bool is_beside_latin = is_latin(before) || is_latin(after);
    int penalty = before > 0 && utf8proc_islower(before) && utf8proc_isupper(c) ? 30 : 0;
    const wchar_t *found = wcschr(by_frequency, (wchar_t)utf8proc_tolower(c));
    if (found != NULL) {
        return is_beside_latin ? 0 : 20 - (int)(found - by_frequency) / 2 - penalty;
    }
    if (c >= L'À' && c <= L'ÿ') {
        return is_beside_latin ? 10 - penalty : -10;
    }
    return wcschr(L"\u00A0«»№–—’“”…Іі", (wchar_t)c) != NULL ? 2 : -20;
}

static const char *best_code_page(struct bytes content)
{
    static const char *const pages[] = {"CP1251", "CP866", "KOI8-R", "MAC-CYRILLIC", "CP1252"};
    const char *best = pages[0];
    long best_score = 0;
    for (size_t p = 0; p < sizeof pages / sizeof *pages; p++) {
        int table[256];
        if (!encoding_table(pages[p], table)) {
            continue;
        }
        long score = 0;
        for (size_t i = 0, seen = 0; i < content.size && seen < SAMPLE; i++) {
            if (content.data[i] >= ASCII) {
                seen++;
                score += fitness(i > 0 ? table[content.data[i - 1]] : ' ', table[content.data[i]],
                    i + 1 < content.size ? table[content.data[i + 1]] : ' ');
            }
        }
        /* Windows-1251 is by far the most usual, so another must be clearly better. */
        if (p == 0 || score > best_score) {
            best = pages[p];
            best_score = score + (p == 0 ? 15 : 0);
        }
    }
    return best;
}

/* Whether most non-ASCII bytes form Russian letters in UTF-8: D0 or D1, then a byte from 80 to BF.
 * In Windows-1251 such a pair would be «Р» or «С» followed by a symbol. */
static bool is_damaged_utf8(struct bytes content)
{
    size_t count = 0;
    size_t letter_count = 0;
    for (size_t i = 0; i < content.size; i++) {
        bool is_lead = content.data[i] == 0xD0 || content.data[i] == 0xD1;
        count += content.data[i] >= ASCII;
        letter_count += is_lead && i + 1 < content.size && (content.data[i + 1] & 0xC0) == 0x80;
    }
    return letter_count > 1 && letter_count > count / 4; /* A letter has two bytes. */
}

static uint32_t damaged_line(struct bytes content)
{
    uint32_t line = 1;
    for (size_t at = 0; at < content.size;) {
        int32_t c;
        utf8proc_ssize_t size =
            utf8proc_iterate(content.data + at, (utf8proc_ssize_t)(content.size - at), &c);
        if (size <= 0) {
            break;
        }
        line += c == '\n';
        at += (size_t)size;
    }
    return line;
}

static int refuse(struct reader *reader)
{
    return reader_fail(reader,
        "the file is neither a table nor text in UTF-8, UTF-16, Windows-1251 or CP866. Save it as "
        "xlsx or «CSV UTF-8»",
        "Это не таблица и не текст в известной кодировке. Сохраните файл как xlsx или «CSV UTF-8»");
}

static int convert(
    struct reader *reader, const char *from, struct bytes content, struct buffer *text)
{
    size_t room = content.size * UTF8_GROWTH;
    char *begin = (char *)buffer_reserve(text, room + 1);
    if (begin == NULL) {
        return STATUS_NO_MEMORY;
    }
    iconv_t converter = iconv_open("UTF-8", from);
    if (!is_open(converter)) {
        return refuse(reader);
    }
    char *in = (char *)content.data; /* iconv() does not write there. */
    char *out = begin;
    size_t left = content.size;
    (void)iconv(converter, &in, &left, &out, &room);
    (void)iconv_close(converter);
    buffer_commit(text, (size_t)(out - begin));
    return left == 0 ? STATUS_OK : refuse(reader);
}

static int decode(struct reader *reader, struct bytes content, struct buffer *text)
{
    size_t first;
    if (encoding_unit(content, &first) == 2) {
        return convert(reader, first % 2 == 0 ? "UTF-16LE" : "UTF-16BE", content, text);
    }
    content = bytes_of(content.data + first, content.size - first);
    while (content.size > 0 &&
        (content.data[content.size - 1] == 0 || content.data[content.size - 1] == DOS_END)) {
        content.size--;
    }
    if (guard_is_text(content)) {
        return content.size == 0 ? STATUS_OK : buffer_append(text, content.data, content.size);
    }
    if (memchr(content.data, 0, content.size) != NULL) {
        return refuse(reader);
    }
    if (is_damaged_utf8(content)) {
        struct notes *notes = reader->notes;
        notes_add(notes, NOTE_FAULT,
            (struct place){.file = reader->file, .row = damaged_line(content)}, "%s",
            NOTES_IN(notes,
                "the file is in UTF-8, but this line is damaged or has another encoding. Save the "
                "file as «CSV UTF-8»",
                "Файл в кодировке UTF-8, но эта строка повреждена или в другой кодировке. "
                "Сохраните файл как «CSV UTF-8»"));
        return STATUS_MALFORMED;
    }
    return convert(reader, best_code_page(content), content, text);
}

/* Whether a program read UTF-8 as a code page and saved it. The signs are garbled «а», «о», «н». */
static bool is_garbled(const char *text)
{
    static const char *const signs[] = {"Р°", "Рѕ", "РЅ", "Ð°", "Ð¾", "Ð½"};
    size_t found = 0;
    for (size_t i = 0; i < sizeof signs / sizeof *signs; i++) {
        found += strstr(text, signs[i]) != NULL;
    }
    return found >= 2;
}

int encoding_read(struct reader *reader, struct bytes content, struct buffer *text)
{
    int status = decode(reader, content, text);
    if (status == STATUS_OK) {
        status = buffer_append(text, "", 1);
    }
    if (status != STATUS_OK) {
        return status;
    }
    char *begin = (char *)text->bytes + text->begin;
    if (strlen(begin) != text->size - 1) {
        return refuse(reader);
    }
    char *to = begin;
    const char *at = begin;
    while (strncmp(at, "\xEF\xBB\xBF", 3) == 0) {
        at += 3;
    }
    for (; *at != '\0'; at++) {
        /* A text that has passed Windows twice has "\r\r\n". */
        if (*at != '\r') {
            *to++ = *at;
        } else if (at[1] != '\n' && !(at[1] == '\r' && at[2] == '\n')) {
            *to++ = '\n';
        }
    }
    *to = '\0';
    text->size = (size_t)(to - begin);
    if (is_garbled(begin)) {
        return reader_fail(reader,
            "the letters are garbled: a program has opened the file in a wrong encoding and saved "
            "it. Take the original file",
            "Буквы испорчены: файл открыли в неверной кодировке и сохранили. Возьмите исходный "
            "файл");
    }
    return STATUS_OK;
}
