#include "cli/common/text.h"

#include "base/control_chars.h"

#include <inttypes.h>
#include <stdbool.h>
#include <string.h>
#include <sys/ioctl.h>

enum { COLUMNS = 80 };

/* Continuation bytes and combining accents take no column. The accents are U+0300 … U+036F, which
 * is CC 80 … CD AF. */
size_t text_width(const char *text, size_t size)
{
    size_t width = 0;
    for (size_t i = 0; i < size; i++) {
        unsigned char c = (unsigned char)text[i];
        bool continues = (c & 0xC0) == 0x80;
        unsigned char next = i + 1 < size ? (unsigned char)text[i + 1] : 0;
        bool combines = c == 0xCC || (c == 0xCD && next < 0xB0);
        width += !continues && !combines;
    }
    return width;
}

size_t text_columns(FILE *out)
{
    struct winsize size;
    bool known = ioctl(fileno(out), TIOCGWINSZ, &size) == 0 && size.ws_col > 0;
    return known ? size.ws_col : COLUMNS;
}

void text_write(const char *text, size_t size, FILE *out)
{
    for (size_t i = 0; i < size;) {
        uint32_t character;
        size_t control = control_chars_at(text + i, size - i, &character);
        (void)fputc(control > 0 ? ' ' : text[i], out);
        i += control > 0 ? control : 1;
    }
}

/* Counts the leading spaces of text, or, if `spaces` is false, the bytes before the first space. */
static size_t run_of(bool spaces, const char *text, size_t size)
{
    size_t count = 0;
    while (count < size && (text[count] == ' ') == spaces) {
        count++;
    }
    return count;
}

void text_wrap(const char *line, size_t size, size_t hang, size_t width, FILE *out)
{
    size_t column = 0;
    for (size_t at = 0; at < size;) {
        size_t gap = run_of(true, line + at, size - at);
        size_t word = run_of(false, line + at + gap, size - at - gap);
        size_t columns = text_width(line + at + gap, word);
        if (column > 0 && word > 0 && column + gap + columns > width) {
            (void)fprintf(out, "\n%*s", (int)hang, "");
            column = hang;
        } else {
            (void)fprintf(out, "%*s", (int)gap, "");
            column += gap;
        }
        text_write(line + at + gap, word, out);
        column += columns;
        at += gap + word;
    }
    (void)fputc('\n', out);
}

const char *text_schools(const uint64_t *schools, size_t count, char text[TEXT_SCHOOLS_SIZE])
{
    enum { WIDTH = 20 };
    size_t used = 0;
    text[0] = '\0';
    for (size_t i = 0; i < count; i++) {
        char one[TEXT_SCHOOLS_SIZE];
        size_t size =
            (size_t)snprintf(one, sizeof one, "%s%" PRIu64, i > 0 ? ", " : "", schools[i]);
        if (used + size > WIDTH) {
            (void)snprintf(text + used, TEXT_SCHOOLS_SIZE - used, ", … (%zu)", count);
            break;
        }
        memcpy(text + used, one, size + 1);
        used += size;
    }
    return text;
}
