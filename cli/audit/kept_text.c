#include "cli/audit/kept_text.h"

#include "base/hex.h"

#include <stdlib.h>

enum { LOOKED_AT = 512 };

static bool begins_with(struct bytes file, const char *start)
{
    return file.size >= strlen(start) && memcmp(file.data, start, strlen(start)) == 0;
}

/* NULL: it may be a text. */
static const char *other_format(struct bytes file)
{
    static const char *const formats[][2] = {
        {"%PDF", "a PDF: copy its text into a text file, or read its QR code with zbarimg"},
        {"PK\3\4", "a zip or a document of an office program: unpack it, or save it as plain text"},
        {"\xD0\xCF\x11\xE0", "a document of an office program: save it as plain text"},
        {"{\\rtf", "a document in RTF: save it as plain text"},
        {"\x89PNG", "a picture: read its QR code with zbarimg, and give that text"},
        {"\xFF\xD8\xFF", "a picture: read its QR code with zbarimg, and give that text"},
        {"\x1F\x8B", "packed by gzip: unpack it"},
        {"zhurnal backup", "a backup: to compare it with the nodes, name it by --backup"},
        {"zhurnal follow", "a backup: to compare it with the nodes, name it by --backup"},
    };
    for (size_t i = 0; i < sizeof formats / sizeof *formats; i++) {
        if (begins_with(file, formats[i][0])) {
            return formats[i][1];
        }
    }
    return NULL;
}

/* 0 or 1: the file is UTF-16, and this byte of each pair is the low one. -1: it is not. */
static int low_byte_of(struct bytes file)
{
    size_t zeros[2] = {0};
    if (begins_with(file, "\xFF\xFE") || begins_with(file, "\xFE\xFF")) {
        return file.data[0] == 0xFE;
    }
    for (size_t i = 0; i < file.size && i < LOOKED_AT; i++) {
        zeros[i % 2] += file.data[i] == 0;
    }
    return zeros[0] + zeros[1] == 0 ? -1 : zeros[0] > zeros[1];
}

static char plain_of(unsigned character)
{
    const bool stays =
        character == '\r' || character == '\n' || (character >= ' ' && character <= '~');
    return (char)(stays ? character : ' ');
}

/* out has room for the file and a NUL. */
static void narrow(struct bytes file, char *out)
{
    const int low = low_byte_of(file);
    const size_t step = low < 0 ? 1 : 2;
    char before = '\0';
    for (size_t i = 0; i + step <= file.size; i += step) {
        const uint8_t *at = file.data + i;
        const char c = plain_of(low < 0 ? at[0] : at[low] | (unsigned)at[1 - low] << 8);
        if (c != '\n' || before != '\r') {
            *out++ = (char)(c == '\r' ? '\n' : c);
        }
        before = c;
    }
    *out = '\0';
}

/* Mail programs send Russian text so (RFC 2045 section 6.7). Each Russian letter begins with one of
 * these two bytes. */
static void undo_quoted_printable(char *text)
{
    const bool is_quoted = strcasestr(text, "Encoding: quoted-printable") != NULL ||
        strstr(text, "=D0=") != NULL || strstr(text, "=E2=80=94") != NULL;
    char *out = text;
    for (const char *at = text; is_quoted && *at != '\0'; at++) {
        uint8_t byte;
        const bool is_code = at[0] == '=' && at[1] != '\0' &&
            hex_decode((const char[]){at[1], at[2], '\0'}, &byte, 1);
        if (is_code) {
            *out++ = plain_of(byte);
            at += 2;
        } else if (at[0] == '=' && at[1] == '\n') {
            at++;
        } else {
            *out++ = *at;
        }
    }
    if (is_quoted) {
        *out = '\0';
    }
}

static void drop_quotation_marks(char *text)
{
    char *out = text;
    for (const char *line = text; *line != '\0';) {
        line += strspn(line, "> |");
        size_t size = strcspn(line, "\n");
        size += line[size] == '\n';
        memmove(out, line, size);
        out += size;
        line += size;
    }
    *out = '\0';
}

int kept_text_read(struct bytes file, struct buffer *plain, struct error *err)
{
    const char *format = other_format(file);
    if (format != NULL) {
        return error_set(err, STATUS_INVALID, "it is %s", format);
    }
    char *text = (char *)buffer_reserve(plain, file.size + 1);
    if (text == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "out of memory");
    }
    narrow(file, text);
    undo_quoted_printable(text);
    drop_quotation_marks(text);
    buffer_commit(plain, strlen(text) + 1);
    return STATUS_OK;
}
