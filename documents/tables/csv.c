/* CSV by RFC 4180, and what spreadsheets and people make of it: other separators, a first line
 * "sep=;", spaces around quotes, and quotes within a field. A pasted table is CSV with tabs. */
#include "documents/tables/reader.h"

#include <string.h>

enum { SAMPLE_LINES = 200, WIDTHS = 64 };

struct csv {
    struct reader *reader;
    const char *at;
    uint32_t line;
    char separator;
    size_t usual; /* How many separators most lines have. */
    struct buffer field;
};

/* ---- the separator ---- */

/* Counts the separators outside quotes, up to the end of the line. Those before a space may be
 * punctuation; *bare counts the others. */
static size_t count_in_line(const char *line, char separator, size_t *bare)
{
    size_t count = 0;
    bool is_quoted = false;
    *bare = 0;
    for (const char *at = line; *at != '\0' && *at != '\n'; at++) {
        is_quoted = is_quoted != (*at == '"');
        if (*at == separator && !is_quoted) {
            count++;
            *bare += at[1] != ' ' || separator == '\t';
        }
    }
    return count;
}

/* Scores how likely this is the separator. *usual gets its most common count in a line. */
static size_t weigh(const char *text, char separator, size_t *usual)
{
    size_t lines_with[WIDTHS] = {0};
    size_t weight = 0;
    *usual = 0;
    for (size_t line = 0; line < SAMPLE_LINES && *text != '\0'; line++) {
        size_t bare;
        size_t count = count_in_line(text, separator, &bare);
        weight += bare > 1 ? 4 : bare > 0 ? 3 : count > 0 ? 2 : 0;
        count = count < WIDTHS ? count : WIDTHS - 1;
        if (count > 0 && ++lines_with[count] >= lines_with[*usual]) {
            *usual = count;
        }
        text += strcspn(text, "\n");
        text += strspn(text, "\n");
    }
    /* People type commas in addresses and numbers, but they cannot type a tab into a cell. */
    return weight * (separator == '\t' ? 6 : separator == ',' ? 2 : 3);
}

static void find_separator(struct csv *csv)
{
    const char *hint = csv->at + (csv->at[0] == '"');
    if (strncasecmp(hint, "sep=", 4) == 0 && hint[4] > 0 && strchr("\n\"", hint[4]) == NULL) {
        csv->separator = hint[4];
        csv->at += strcspn(csv->at, "\n");
        (void)weigh(csv->at, csv->separator, &csv->usual);
        return;
    }
    size_t best = 0;
    csv->separator = '\t';
    for (const char *separator = "\t;,|"; *separator != '\0'; separator++) {
        size_t usual;
        size_t weight = weigh(csv->at, *separator, &usual);
        if (weight > best) {
            best = weight;
            csv->separator = *separator;
            csv->usual = usual;
        }
    }
}

/* ---- fields ---- */

static const char *skip_spaces(const struct csv *csv, const char *at)
{
    while (*at == ' ' && csv->separator != ' ') {
        at++;
    }
    return at;
}

static bool ends_field(const struct csv *csv, char c)
{
    return c == csv->separator || c == '\n' || c == '\0';
}

/* Whether a quoted field has swallowed parts of rows. Two stray quotes in different lines make a
 * valid field, which then has about as many separators as a row. */
static bool holds_rows(const struct csv *csv, const char *begin, const char *end)
{
    size_t all = 0;
    size_t bare = 0;
    size_t lines = 0;
    for (const char *at = begin; at < end; at++) {
        all += *at == csv->separator;
        bare += *at == csv->separator && at[1] != ' ' && at[1] != '\n';
        lines += *at == '\n' && at + 1 < end;
    }
    if (csv->usual == 0) {
        return lines > 0 && csv->reader->sheet->row_count > 0;
    }
    return lines > 0 &&
        (bare > csv->usual / 2 || (csv->separator != ',' && csv->usual > 2 && all >= csv->usual));
}

static int refuse_quote(struct csv *csv, size_t column)
{
    struct notes *notes = csv->reader->notes;
    struct place place = {csv->reader->file, NULL, csv->line, (uint32_t)column + 1};
    notes_add(notes, NOTE_FAULT, place, "%s",
        NOTES_IN(notes, "a quote (\") opens here and is not closed. Close it or delete it",
            "Здесь открыта кавычка (\"), но не закрыта. Закройте или удалите её"));
    return STATUS_MALFORMED;
}

static const char *closing_quote(const char *at)
{
    for (at = strchrnul(at, '"'); at[0] == '"' && at[1] == '"';) {
        at = strchrnul(at + 2, '"');
    }
    return at;
}

static int collect_quoted(struct csv *csv, const char *begin, const char *end)
{
    int status = STATUS_OK;
    for (const char *at = begin; at < end; at++) {
        csv->line += *at == '\n';
    }
    while (begin < end && status == STATUS_OK) {
        const char *quote = strchrnul(begin, '"');
        size_t size = (size_t)(quote - begin) + (quote < end);
        status = reader_collect(csv->reader, &csv->field, begin, size);
        begin = quote < end ? quote + 2 : end;
    }
    return status;
}

static int collect_field(struct csv *csv, size_t column)
{
    const char *begin = skip_spaces(csv, csv->at);
    if (*begin == '"') {
        const char *end = closing_quote(begin + 1);
        bool is_whole = *end == '"' && ends_field(csv, *skip_spaces(csv, end + 1));
        if (is_whole && !holds_rows(csv, begin + 1, end)) {
            csv->at = skip_spaces(csv, end + 1);
            return collect_quoted(csv, begin + 1, end);
        }
        /* Only a field such as «"Ромашка" и другие» may begin with a quote that is mere text. */
        size_t size = (size_t)(end - begin);
        if (*end == '\0' || memchr(begin, '\n', size) || memchr(begin, csv->separator, size)) {
            return refuse_quote(csv, column);
        }
    }
    for (csv->at = begin; !ends_field(csv, *csv->at);) {
        csv->at++;
    }
    return reader_collect(csv->reader, &csv->field, begin, (size_t)(csv->at - begin));
}

/* Strips the guard of ="007" and '=1, which programs write so that a spreadsheet keeps the text. */
static struct bytes without_guard(struct bytes text)
{
    if (text.size >= 3 && memcmp(text.data, "=\"", 2) == 0 && text.data[text.size - 1] == '"') {
        return bytes_of(text.data + 2, text.size - 3);
    }
    if (text.size >= 2 && text.data[0] == '\'' && strchr("=+-@", text.data[1]) != NULL) {
        return bytes_of(text.data + 1, text.size - 1);
    }
    return text;
}

static int read_line(struct csv *csv)
{
    int status = reader_row(csv->reader, csv->line, false);
    for (size_t column = 0; status == STATUS_OK; column++) {
        buffer_clear(&csv->field);
        status = collect_field(csv, column);
        if (status == STATUS_OK && csv->field.size > 0) {
            status = reader_text(csv->reader, column, without_guard(buffer_bytes(&csv->field)));
        }
        if (*csv->at != csv->separator) {
            break;
        }
        csv->at++;
    }
    csv->at += *csv->at == '\n';
    csv->line++;
    return status;
}

int csv_read(struct reader *reader, const char *text)
{
    struct csv csv = {.reader = reader, .at = text, .line = 1};
    find_separator(&csv);
    int status = reader_sheet(reader, NULL, false);
    while (status == STATUS_OK && *csv.at != '\0') {
        status = read_line(&csv);
    }
    buffer_deinit(&csv.field);
    return status;
}
