#include "base/config/ini.h"

#include "base/file.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

/* This limit is enough for a file of INI_FILE_MAX bytes in which each line has one letter. */
enum { ARENA_LIMIT = 256 << 20 };

/* ---- the encoding ---- */

/* Without a byte order mark, UTF-16 is recognised by the zero byte in the first character. */
static bool is_utf16(struct bytes content, bool *is_big_endian)
{
    if (content.size < 2) {
        return false;
    }
    uint8_t first = content.data[0];
    uint8_t second = content.data[1];
    *is_big_endian = (first == 0xfe && second == 0xff) || (first == 0 && second != 0);
    return *is_big_endian || (first == 0xff && second == 0xfe) || (first != 0 && second == 0);
}

static size_t put_letter(uint32_t letter, char *out)
{
    static const uint8_t first_bits[] = {0, 0, 0xc0, 0xe0, 0xf0};
    size_t size = 1U + (letter >= 0x80) + (letter >= 0x800) + (letter >= 0x10000);
    for (size_t i = size - 1; i > 0; i--, letter >>= 6) {
        out[i] = (char)(0x80 | (letter & 0x3f));
    }
    out[0] = (char)(first_bits[size] | letter);
    return size;
}

/* Returns a NUL-terminated copy of the content, converted to UTF-8 if it is UTF-16, or NULL.
 * iconv(3) is not used, because it would load modules that a minimal system may lack. */
static char *decode(struct bytes content, struct arena *arena, size_t *size)
{
    bool big = false;
    if (!is_utf16(content, &big)) {
        *size = content.size;
        return arena_copy(arena, content.data, content.size);
    }
    char *text = content.size % 2 == 0 ? arena_alloc(arena, 2 * content.size + 1) : NULL;
    uint32_t high = 0; /* The first half of a surrogate pair. */
    *size = 0;
    for (size_t at = 0; text != NULL && at < content.size; at += 2) {
        uint32_t unit = (uint32_t)content.data[at + !big] << 8 | content.data[at + big];
        if ((high != 0) != (unit >= 0xdc00 && unit < 0xe000)) {
            return NULL;
        }
        if (unit >= 0xd800 && unit < 0xdc00) {
            high = unit;
            continue;
        }
        *size += put_letter(
            high != 0 ? 0x10000 + ((high & 0x3ff) << 10 | (unit & 0x3ff)) : unit, text + *size);
        high = 0;
    }
    return high == 0 ? text : NULL;
}

/* ---- pieces of a line ---- */

static const char BYTE_ORDER_MARK[] = "\xef\xbb\xbf";

/* Returns the size of the space at text, or 0. Text from a web page has no-break spaces. */
static size_t space_at(const char *text)
{
    if (text[0] == '\xc2' && text[1] == '\xa0') {
        return 2;
    }
    return text[0] != '\0' && strchr(" \t\r\v\f", text[0]) != NULL;
}

static char *skip_spaces(char *text)
{
    while (space_at(text) > 0) {
        text += space_at(text);
    }
    return text;
}

static char *trim(char *text)
{
    char *start = skip_spaces(text);
    char *end = start;
    for (char *at = start; *at != '\0'; at = skip_spaces(at)) {
        end = ++at;
    }
    *end = '\0';
    return start;
}

/* Cuts off a comment: a `sign` that follows a space. Returns whether there was one. */
static bool cut_comment(char *text, char sign)
{
    for (char *at = text; *at != '\0'; at++) {
        if (space_at(at) > 0 && at[space_at(at)] == sign) {
            *at = '\0';
            return true;
        }
    }
    return false;
}

static const char *name_of(char *text)
{
    for (char *at = text; *at != '\0'; at++) {
        if (*at >= 'A' && *at <= 'Z') {
            *at = (char)(*at - 'A' + 'a');
        }
    }
    return trim(text);
}

/* ---- lines ---- */

/* An indented line may also be a value of a list, such as [::1]:7400 or school2.example:7400. */
static bool is_bare_value(char *text)
{
    char *bracket = strchr(text, ']');
    if (text[0] == '[' && bracket != NULL) {
        return bracket[1] == ':';
    }
    const char *sign = text + strcspn(text, "=:");
    return *sign == '\0' || (*sign == ':' && sign[1] != '\0' && space_at(sign + 1) == 0);
}

static void read_section(char *text, struct ini_line *line)
{
    char *bracket = strchr(text, ']');
    if (bracket == NULL) {
        return;
    }
    *bracket = '\0';
    const char *rest = trim(bracket + 1);
    line->kind = INI_SECTION;
    line->section = name_of(text + 1);
    line->value = rest[0] == '#' || rest[0] == ';' ? "" : rest;
}

/* Parses one line, whose text begins with neither a space nor a comment. above is the setting that
 * the line could continue, or NULL. Returns false without memory. */
static bool read_line(
    char *text, const struct ini_line *above, struct ini_line *line, struct arena *arena)
{
    (void)cut_comment(text, ';');
    char *whole = arena_copy(arena, text, strlen(text));
    if (whole == NULL) {
        return false;
    }
    bool has_comment = cut_comment(text, '#');
    size_t value_at = 0;
    size_t name_size = strcspn(text, "=:");
    line->value = text = trim(text);
    line->lacks_indent = above == NULL && is_bare_value(text);
    if (above != NULL && is_bare_value(text)) {
        line->name = above->name;
        line->continues = true;
    } else if (text[0] == '[') {
        read_section(text, line);
        return true;
    } else if (name_size > 0 && name_size < strlen(text)) {
        text[name_size] = '\0';
        value_at = name_size + 1;
        line->name = name_of(text);
    } else {
        return true;
    }
    line->kind = INI_SETTING;
    line->value = trim(text + value_at);
    line->with_remark = has_comment ? trim(whole + value_at) : NULL;
    return true;
}

/* Turns the line into a C string, so that no NUL byte inside hides a part of it. Returns whether
 * the line had such a byte. */
static bool end_line(char *text, char *stop)
{
    bool has_nul = false;
    *stop = '\0';
    while (stop > text && stop[-1] == '\0') {
        stop--;
    }
    for (; text < stop; text++) {
        if (*text == '\0') {
            *text = '?';
            has_nul = true;
        }
    }
    return has_nul;
}

/* Parses one line and adds it to `ini`, unless it is empty or a comment. False: out of memory. */
static bool add_line(struct ini *ini, char *text, char *stop, int number, size_t *room)
{
    bool has_nul = end_line(text, stop);
    if (strncmp(text, BYTE_ORDER_MARK, strlen(BYTE_ORDER_MARK)) == 0) {
        text += strlen(BYTE_ORDER_MARK); /* Concatenated files have one in later lines too. */
    }
    char *start = skip_spaces(text);
    if (*start == '\0' || *start == '#' || *start == ';') {
        return true;
    }
    const struct ini_line *last = ini->count > 0 ? &ini->lines[ini->count - 1] : NULL;
    const struct ini_line *above =
        start > text && last != NULL && last->kind == INI_SETTING ? last : NULL;
    struct ini_line line = {.kind = INI_NONSENSE,
        .number = number,
        .section = last != NULL ? last->section : "",
        .value = start};
    if (!has_nul && !read_line(start, above, &line, &ini->arena)) {
        return false;
    }
    if (above != NULL && line.continues && above->value[0] == '\0') {
        line.continues = false; /* The name is alone on its line, and its first value is below. */
        ini->count--;
    }
    struct ini_line *lines = arena_grow(&ini->arena, ini->lines, ini->count, sizeof line, room);
    if (lines == NULL) {
        return false;
    }
    ini->lines = lines;
    lines[ini->count++] = line;
    return true;
}

static void init(struct ini *ini)
{
    *ini = (struct ini){0};
    arena_init(&ini->arena, ARENA_LIMIT);
}

int ini_split(struct ini *ini, struct bytes content, struct error *err)
{
    init(ini);
    if (content.size > INI_FILE_MAX) {
        return error_set(err, STATUS_INVALID, "the file is larger than 1 MiB: name a text file");
    }
    size_t size = 0;
    size_t room = 0;
    char *text = decode(content, &ini->arena, &size);
    if (text == NULL) {
        return ini->arena.status != STATUS_OK
            ? error_no_memory(err)
            : error_set(err, STATUS_INVALID, "the file is not valid text: save it as UTF-8");
    }
    char *const end = text + size;
    const char line_end = memchr(text, '\n', size) != NULL ? '\n' : '\r';
    for (int number = 1; text < end; number++) {
        char *stop = memchr(text, line_end, (size_t)(end - text));
        stop = stop != NULL ? stop : end;
        if (!add_line(ini, text, stop, number, &room)) {
            return error_no_memory(err);
        }
        text = stop + 1;
    }
    return STATUS_OK;
}

int ini_load(struct ini *ini, const char *path, struct error *err)
{
    struct buffer content = {0};
    init(ini);
    int status = file_read_part(path, 0, INI_FILE_MAX + 1, &content, NULL);
    status = status == STATUS_OK
        ? ini_split(ini, buffer_bytes(&content), err)
        : error_set(err, status, "cannot read the file: %s", strerrordesc_np(errno));
    buffer_deinit(&content);
    return status;
}

void ini_close(struct ini *ini)
{
    arena_reset(&ini->arena);
    ini->lines = NULL;
    ini->count = 0;
}

const char *ini_value(
    const struct ini *ini, const char *section, const char *name, const char *absent)
{
    for (size_t i = ini->count; i-- > 0;) {
        const struct ini_line *line = &ini->lines[i];
        if (line->kind == INI_SETTING && strcmp(line->section, section) == 0 &&
            strcmp(line->name, name) == 0) {
            return line->value;
        }
    }
    return absent;
}
