/* Reads the tables of a web page, which many programs export as ".xls". Such HTML is seldom well
 * formed, so this reader only looks for the tags of rows and cells. The page becomes one sheet, in
 * which a paragraph outside the tables is a row of one cell. */
#include "documents/tables/reader.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

enum { TAG_NAME_SIZE = 12, SPAN_MAX = 65536 };

struct html {
    struct reader *reader;
    struct buffer text;
    bool in_row, in_cell;
    uint32_t column, width;
    uint32_t covered_to[WORKBOOK_COLUMNS_MAX]; /* The last row of a cell above that spans rows. */
};

static bool is_tag(const char *name, const char *names)
{
    char spaced[TAG_NAME_SIZE + 3];
    (void)snprintf(spaced, sizeof spaced, " %s ", name);
    return strcasestr(names, spaced) != NULL;
}

static uint32_t span(struct bytes tag, const char *name)
{
    size_t size = strlen(name);
    for (size_t i = 0; i + size < tag.size; i++) {
        const char *at = (const char *)tag.data + i;
        if (strncasecmp(at, name, size) == 0) {
            unsigned long number = strtoul(at + size + strspn(at + size, " =\"'"), NULL, 10);
            return number == 0 ? 1 : number < SPAN_MAX ? (uint32_t)number : SPAN_MAX;
        }
    }
    return 1;
}

static int begin_row(struct html *html)
{
    html->column = 0;
    return reader_row(html->reader, html->reader->row + 1, false);
}

/* Ends a cell, or a paragraph outside the tables. */
static int end_text(struct html *html)
{
    const char *cell;
    int status = reader_clean(html->reader, buffer_bytes(&html->text), &cell);
    buffer_clear(&html->text);
    if (status == STATUS_OK && html->in_cell) {
        status = reader_put(html->reader, html->column, cell);
        html->column += html->column < SPAN_MAX ? html->width : 0;
    } else if (status == STATUS_OK && cell[0] != '\0' && !html->in_row) {
        status = begin_row(html);
        status = status != STATUS_OK ? status : reader_put(html->reader, 0, cell);
    }
    html->in_cell = false;
    return status;
}

static int begin_cell(struct html *html, struct bytes tag)
{
    int status = html->in_row ? STATUS_OK : begin_row(html);
    uint32_t row = html->reader->row;
    uint32_t last_row = row + span(tag, "rowspan") - 1;
    html->in_row = true;
    html->in_cell = true;
    html->width = span(tag, "colspan");
    while (html->column < WORKBOOK_COLUMNS_MAX && html->covered_to[html->column] >= row) {
        html->column++;
    }
    uint32_t last_column = html->column + html->width - 1;
    for (uint32_t c = html->column; c <= last_column && c < WORKBOOK_COLUMNS_MAX; c++) {
        html->covered_to[c] = last_row;
    }
    if (status != STATUS_OK || (last_row == row && html->width == 1)) {
        return status;
    }
    return reader_merge(
        html->reader, (struct cell_range){row, last_row, html->column, last_column});
}

static int take_tag(struct html *html, const char *name, struct bytes tag)
{
    bool is_break = is_tag(name, " br p /p div /div li h1 /h1 h2 /h2 h3 /h3 h4 /h4 /caption ");
    if (is_break && html->in_cell) {
        return reader_collect(html->reader, &html->text, "\n", 1);
    }
    if (!is_break && !is_tag(name, " td th /td /th tr /tr table /table ")) {
        return STATUS_OK;
    }
    int status = end_text(html);
    if (status != STATUS_OK || is_break || is_tag(name, " /td /th ")) {
        return status;
    }
    if (is_tag(name, " td th ")) {
        return begin_cell(html, tag);
    }
    html->in_row = is_tag(name, " tr ");
    return html->in_row ? begin_row(html) : STATUS_OK;
}

static const char *after(const char *text, const char *end)
{
    for (size_t size = strlen(end); *text != '\0'; text++) {
        if (strncasecmp(text, end, size) == 0) {
            return text + size;
        }
    }
    return text;
}

static int read_tag(struct html *html, const char **at)
{
    const char *begin = *at + 1;
    char name[TAG_NAME_SIZE];
    size_t size = (*begin == '/') + strcspn(begin + (*begin == '/'), " \t\n/>");
    (void)snprintf(name, sizeof name, "%.*s", size < sizeof name ? (int)size : 0, begin);
    *at = after(begin, strncmp(begin, "!--", 3) == 0 ? "-->" : ">");
    if (is_tag(name, " style script title xml ")) {
        char end[TAG_NAME_SIZE + 2];
        (void)snprintf(end, sizeof end, "</%s", name);
        *at = after(after(*at, end), ">");
        return STATUS_OK;
    }
    return take_tag(html, name, bytes_of(begin, (size_t)(*at - begin)));
}

/* Reads "&nbsp;" or "&#1040;", or else takes the "&" as it is. */
static int32_t read_entity(const char **at)
{
    static const struct {
        const char *name;
        int32_t character;
    } entities[] = {{"&nbsp;", ' '}, {"&amp;", '&'}, {"&lt;", '<'}, {"&gt;", '>'}, {"&quot;", '"'},
        {"&apos;", '\''}, {"&laquo;", L'«'}, {"&raquo;", L'»'}, {"&ndash;", L'–'},
        {"&mdash;", L'—'}, {"&rsquo;", L'’'}, {"&numero;", L'№'}, {"&shy;", 0xAD}};
    for (size_t i = 0; i < sizeof entities / sizeof *entities; i++) {
        if (strncmp(*at, entities[i].name, strlen(entities[i].name)) == 0) {
            *at += strlen(entities[i].name);
            return entities[i].character;
        }
    }
    if ((*at)[1] == '#') {
        char *end;
        bool is_hex = (*at)[2] == 'x' || (*at)[2] == 'X';
        unsigned long number = strtoul(*at + 2 + is_hex, &end, is_hex ? 16 : 10);
        if (*end == ';' && number > 0 && number < 0x110000) {
            *at = end + 1;
            return (int32_t)number;
        }
    }
    ++*at;
    return '&';
}

int html_read(struct reader *reader, const char *text)
{
    struct html html = {.reader = reader};
    int status = reader_sheet(reader, NULL, false);
    for (const char *at = text; *at != '\0' && status == STATUS_OK;) {
        if (*at == '<') {
            status = read_tag(&html, &at);
        } else if (*at == '&') {
            uint8_t bytes[4];
            size_t size = (size_t)utf8proc_encode_char(read_entity(&at), bytes);
            status = reader_collect(reader, &html.text, (const char *)bytes, size);
        } else if (*at == '\n') {
            at += strspn(at, "\n \t");
            status = reader_collect(reader, &html.text, " ", 1);
        } else {
            size_t size = strcspn(at, "<&\n");
            status = reader_collect(reader, &html.text, at, size);
            at += size;
        }
    }
    status = status != STATUS_OK ? status : end_text(&html);
    buffer_deinit(&html.text);
    return status;
}
