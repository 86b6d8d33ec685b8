#include "cli/audit/inspection/lines.h"

#include "cli/common/text.h"

#include <stdarg.h>

enum { WIDTH = 80 };

void lines_item(FILE *out, const char *format, ...)
{
    va_list arguments;
    (void)fputs(DASH, out);
    va_start(arguments, format);
    (void)vfprintf(out, format, arguments);
    va_end(arguments);
    (void)fputc('\n', out);
}

void lines_begin_school(const struct inspection *inspection, uint64_t school, FILE *out)
{
    (void)fputs(school == 0 ? DASH "Служебные записи серверов" : DASH "Школа ", out);
    if (school != 0) {
        school_names_write(&inspection->names, school, out);
    }
}

void lines_text(const char *before, const char *text, FILE *out)
{
    if (text[0] != '\0') {
        (void)fputs(before, out);
        text_write(text, strlen(text), out);
    }
}

bool lines_is_listed(const struct inspection *inspection, uint64_t school)
{
    for (size_t i = 0; i < inspection->names.count; i++) {
        if (inspection->names.at[i]->school == school) {
            return true;
        }
    }
    return false;
}

bool lines_more(const struct inspection *inspection, size_t count, size_t most, FILE *out)
{
    if (count > most) {
        lines_item(out, "Здесь показано %zu из %zu. Все – в файле %s" INSPECTION_FULL ".", most,
            count, inspection->name);
    }
    return count > most;
}

const char *lines_time(
    const struct inspection *inspection, int64_t time_s, char text[LOCAL_TIME_SIZE])
{
    return time_s != 0 ? school_names_time(&inspection->names, time_s, text)
                       : "(дата не сохранилась)";
}

struct bytes lines_take(struct bytes *rest)
{
    const uint8_t *end = memchr(rest->data, '\n', rest->size);
    const struct bytes line = {rest->data, end != NULL ? (size_t)(end - rest->data) : rest->size};
    const size_t taken = line.size + (end != NULL);
    *rest = bytes_of(rest->data + taken, rest->size - taken);
    return line;
}

size_t lines_count(struct bytes text)
{
    size_t count = 0;
    for (; text.size > 0; count++) {
        (void)lines_take(&text);
    }
    return count;
}

void lines_wrap(char *text, size_t size, FILE *out)
{
    for (struct bytes rest = bytes_of(text, size); rest.size > 0;) {
        char *line = text + size - rest.size;
        const size_t length = lines_take(&rest).size;
        char *hang = memchr(line, HANG[0], length);
        if (hang != NULL) {
            *hang++ = ' ';
        }
        text_wrap(
            line, length, hang != NULL ? text_width(line, (size_t)(hang - line)) : 0, WIDTH, out);
    }
}
