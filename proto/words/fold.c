#include "proto/words/fold.h"

#include <string.h>
#include <utf8proc.h>
#include <wchar.h>

enum { PALOCHKA = 0x4CF, STRESS = 0x301, UTF8_MAX = 4 };

bool fold_is_cyrillic(int32_t character)
{
    return character >= 0x400 && character <= 0x52F;
}

int32_t fold_twin(int32_t character)
{
    static const wchar_t latin[] = L"ABCEHKMOPTXYËacekopxyë";
    static const wchar_t cyrillic[] = L"АВСЕНКМОРТХУЁасекорхуё";
    const wchar_t *found = character > 0 ? wcschr(latin, (wchar_t)character) : NULL;
    return found != NULL ? (int32_t)cyrillic[found - latin] : character;
}

/* Maps each kind of space, hyphen or apostrophe to one form. Returns 0 for an ignored character. */
static int32_t plain_sign(int32_t c)
{
    utf8proc_category_t category = utf8proc_category(c);
    if (c <= ' ' || category == UTF8PROC_CATEGORY_ZS) {
        return ' ';
    }
    if (category == UTF8PROC_CATEGORY_PD || c == L'−') {
        return '-';
    }
    if (category == UTF8PROC_CATEGORY_CF) {
        return 0;
    }
    return wcschr(L"`´ʹʻʼ‘’′", (wchar_t)c) != NULL ? '\'' : c;
}

/* Decodes to NFC, with one space between words and none around them. Skips what is not UTF-8. */
static size_t decode(const char *text, int32_t out[FOLD_SIZE])
{
    size_t count = 0;
    bool has_marks = false;
    for (const uint8_t *at = (const uint8_t *)text; *at != 0 && count < FOLD_SIZE;) {
        int32_t c;
        utf8proc_ssize_t size = utf8proc_iterate(at, -1, &c);
        at += size > 0 ? size : 1;
        bool is_plain = size > 0 && c >= L'А' && c <= L'я';
        c = is_plain ? c : size > 0 ? plain_sign(c) : 0;
        int32_t last = count > 0 ? out[count - 1] : ' ';
        if (c == '-' && last == ' ' && count > 0) {
            count--;
        }
        if (c != 0 && !(c == ' ' && (last == ' ' || last == '-')) &&
            !(c == STRESS && fold_is_cyrillic(last))) {
            has_marks = has_marks || (c >= 0x300 && c < 0x370);
            out[count++] = c;
        }
    }
    count -= count > 0 && out[count - 1] == ' ';
    if (!has_marks) {
        return count;
    }
    utf8proc_ssize_t composed =
        utf8proc_normalize_utf32(out, (utf8proc_ssize_t)count, UTF8PROC_COMPOSE | UTF8PROC_STABLE);
    return composed > 0 ? (size_t)composed : 0;
}

static bool is_digit(int32_t c)
{
    return c >= '0' && c <= '9';
}

static void fold_word(int32_t *word, size_t count)
{
    bool is_cyrillic = false;
    for (size_t i = 0; i < count; i++) {
        is_cyrillic = is_cyrillic || fold_is_cyrillic(word[i]);
    }
    for (size_t i = 0; i < count; i++) {
        int32_t c = utf8proc_tolower(word[i]);
        bool is_number =
            (i > 0 && is_digit(word[i - 1])) || (i + 1 < count && is_digit(word[i + 1]));
        if (is_cyrillic &&
            (c == 'i' || c == 'l' || c == '|' || c == L'і' || (c == '1' && !is_number))) {
            c = PALOCHKA;
        } else if (is_cyrillic && !fold_is_cyrillic(c)) {
            c = utf8proc_tolower(fold_twin(utf8proc_toupper(c)));
        }
        word[i] = c == L'ё' ? L'е' : c;
    }
}

static const char *fold(const char *text, bool is_loose, char out[FOLD_SIZE])
{
    int32_t letters[FOLD_SIZE];
    size_t count = decode(text, letters);
    for (size_t begin = 0, end = 0; end <= count; end++) {
        if (end == count || letters[end] == ' ') {
            fold_word(letters + begin, end - begin);
            begin = end + 1;
        }
    }
    size_t size = 0;
    for (size_t i = 0; i < count && size + UTF8_MAX < FOLD_SIZE; i++) {
        int32_t c = is_loose && letters[i] == '-' ? ' ' : letters[i];
        if (!is_loose || (c != PALOCHKA && c != '\'')) {
            size += (size_t)utf8proc_encode_char(c, (uint8_t *)out + size);
        }
    }
    out[size] = '\0';
    return out;
}

const char *fold_name(const char *text, char out[FOLD_SIZE])
{
    return fold(text, false, out);
}

const char *fold_loosely(const char *text, char out[FOLD_SIZE])
{
    return fold(text, true, out);
}

bool fold_begins(const char *name, const char *typed)
{
    char whole[FOLD_SIZE];
    char part[FOLD_SIZE];
    /* Compare loosely, unless that leaves nothing of the typed text, as for a lone letter Ӏ. */
    bool is_loose = fold(typed, true, part)[0] != '\0';
    if (!is_loose) {
        (void)fold(typed, false, part);
    }
    return strncmp(fold(name, is_loose, whole), part, strlen(part)) == 0;
}
