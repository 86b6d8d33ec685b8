#include "documents/printout/html.h"

#include "base/status.h"
#include "proto/words/words.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

enum { FORMAT_SIZE = 512 };

struct written_mark {
    struct html_place place;
    char text[WORDS_SIZE];
};

static int by_bytes(const void *left, const void *right)
{
    return memcmp(left, right, sizeof(struct written_mark));
}

void html_open(struct html *html)
{
    *html = (struct html){0};
    html->page_file = open_memstream(&html->page, &html->page_size);
    html->text_file = open_memstream(&html->text, &html->text_size);
}

static bool close_file(FILE *file)
{
    bool good = file != NULL && ferror(file) == 0;
    return file != NULL && fclose(file) == 0 && good;
}

bool html_close(struct html *html)
{
    bool has_page = close_file(html->page_file);
    bool has_text = close_file(html->text_file);
    html->page_file = html->text_file = NULL;
    if (html->marks.size > 0) {
        qsort(html->marks.bytes, html->marks.size / sizeof(struct written_mark),
            sizeof(struct written_mark), by_bytes);
    }
    return has_page && has_text && !html->lacks_memory;
}

void html_free(struct html *html)
{
    if (html->page_file != NULL || html->text_file != NULL) {
        (void)html_close(html);
    }
    free(html->page);
    free(html->text);
    buffer_deinit(&html->marks);
    *html = (struct html){0};
}

/* ---- tags ---- */

static bool is_open(const struct html *html)
{
    return html->page_file != NULL && html->text_file != NULL;
}

void html_begin_wide(
    struct html *html, const char *tag, const char *class_name, struct html_span span)
{
    if (!is_open(html)) {
        return;
    }
    (void)fprintf(html->page_file, "<%s", tag);
    if (class_name != NULL) {
        (void)fprintf(html->page_file, " class=\"%s\"", class_name);
    }
    if (span.columns > 1) {
        (void)fprintf(html->page_file, " colspan=\"%zu\"", span.columns);
    }
    if (span.rows > 1) {
        (void)fprintf(html->page_file, " rowspan=\"%zu\"", span.rows);
    }
    (void)fputc('>', html->page_file);
}

void html_begin(struct html *html, const char *tag, const char *class_name)
{
    html_begin_wide(html, tag, class_name, (struct html_span){0});
}

static bool is_cell(const char *tag)
{
    return strcmp(tag, "td") == 0 || strcmp(tag, "th") == 0;
}

static bool is_line(const char *tag)
{
    static const char *const lines[] = {"tr", "p", "h1", "h2", "li"};
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
        if (strcmp(tag, lines[i]) == 0) {
            return true;
        }
    }
    return false;
}

void html_end(struct html *html, const char *tag)
{
    if (!is_open(html)) {
        return;
    }
    (void)fprintf(html->page_file, "</%s>", tag);
    if (is_cell(tag)) {
        (void)fputc('\t', html->text_file);
    } else if (is_line(tag)) {
        (void)fputc('\n', html->text_file);
        (void)fputc('\n', html->page_file);
    }
}

/* ---- text ---- */

void html_escape(FILE *out, const char *text)
{
    for (; *text != '\0'; text++) {
        switch (*text) {
        case '&':
            (void)fputs("&amp;", out);
            break;
        case '<':
            (void)fputs("&lt;", out);
            break;
        case '>':
            (void)fputs("&gt;", out);
            break;
        case '"':
            (void)fputs("&quot;", out);
            break;
        case '\'':
            (void)fputs("&#39;", out);
            break;
        default:
            (void)fputc(*text, out);
        }
    }
}

/* Tabs and line breaks separate the plain text's cells, so those in user text become spaces. */
static void write_plain(FILE *out, const char *text)
{
    for (; *text != '\0'; text++) {
        (void)fputc((unsigned char)*text < ' ' ? ' ' : *text, out);
    }
}

void html_text(struct html *html, const char *text)
{
    if (is_open(html) && text != NULL) {
        html_escape(html->page_file, text);
        write_plain(html->text_file, text);
    }
}

void html_format(struct html *html, const char *format, ...)
{
    char text[FORMAT_SIZE];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    html_text(html, text);
}

void html_put(struct html *html, const char *tag, const char *class_name, const char *text)
{
    html_begin(html, tag, class_name);
    html_text(html, text);
    html_end(html, tag);
}

/* ---- marks ---- */

void html_mark(struct html *html, const Zhurnal__V1__Mark *mark, struct html_place place)
{
    char text[WORDS_SIZE];
    struct written_mark written = {.place = place};
    snprintf(written.text, sizeof written.text, "%s", words_mark(mark, text));
    html_text(html, written.text);
    if (written.text[0] != '\0') {
        html->lacks_memory |= buffer_append(&html->marks, &written, sizeof written) != STATUS_OK;
    }
}

size_t html_count_marks_not_in(const struct html *html, const struct html *other)
{
    const struct bytes own = buffer_bytes(&html->marks);
    const struct bytes theirs = buffer_bytes(&other->marks);
    size_t count = 0;
    for (size_t i = 0, k = 0; i < own.size;) {
        const int order = k < theirs.size ? by_bytes(own.data + i, theirs.data + k) : -1;
        count += order < 0;
        i += order <= 0 ? sizeof(struct written_mark) : 0;
        k += order >= 0 ? sizeof(struct written_mark) : 0;
    }
    return count;
}
