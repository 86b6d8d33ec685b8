#include "documents/tables/notes.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <utf8proc.h>

enum { EXCERPT_CHARACTERS = 60, LETTERS = 26, DECIMAL = 10 };

void notes_init(struct notes *notes, struct arena *arena, enum note_language language)
{
    *notes = (struct notes){.arena = arena, .language = language};
}

/* A format such as "%.40s" may cut a character, and JSON takes only whole ones. */
static void drop_broken_characters(char *text)
{
    char *to = text;
    for (const char *at = text; *at != '\0';) {
        int32_t c;
        utf8proc_ssize_t size = utf8proc_iterate((const uint8_t *)at, -1, &c);
        at += size < 0;
        for (; size > 0; size--) {
            *to++ = *at++;
        }
    }
    *to = '\0';
}

char *notes_format_list(struct notes *notes, const char *format, va_list arguments)
{
    va_list again;
    va_copy(again, arguments);
    int size = vsnprintf(NULL, 0, format, again);
    va_end(again);
    char *text = size < 0 ? NULL : arena_alloc(notes->arena, (size_t)size + 1);
    if (text != NULL) {
        (void)vsnprintf(text, (size_t)size + 1, format, arguments);
        notes->recent[notes->formatted++ % NOTES_RECENT] = (struct formatted_text){text, format};
    }
    return text;
}

const char *notes_pattern(const struct notes *notes, const char *format, const char *text)
{
    for (size_t i = 0; i < NOTES_RECENT && strcmp(format, "%s") == 0; i++) {
        const struct formatted_text *at = &notes->recent[i];
        format = at->text != NULL && strcmp(at->text, text) == 0 ? at->format : format;
    }
    return strcmp(format, "%s") == 0 ? text : format;
}

__attribute__((format(printf, 2, 0))) static const char *format_list(
    struct notes *notes, const char *format, va_list arguments)
{
    char *text = notes_format_list(notes, format, arguments);
    if (text == NULL) {
        return "";
    }
    drop_broken_characters(text);
    return text;
}

const char *notes_format(struct notes *notes, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    const char *text = format_list(notes, format, arguments);
    va_end(arguments);
    return text;
}

void notes_add(
    struct notes *notes, enum note_kind kind, struct place place, const char *format, ...)
{
    if (notes->counts[kind]++ >= NOTES_KEPT_MAX) {
        return;
    }
    struct note *at = arena_grow(notes->arena, notes->at, notes->count, sizeof *at, &notes->room);
    if (at != NULL) {
        va_list arguments;
        va_start(arguments, format);
        notes->at = at;
        const char *text = format_list(notes, format, arguments);
        at[notes->count++] = (struct note){kind, place, text, notes_pattern(notes, format, text)};
        va_end(arguments);
    }
}

int notes_status(const struct notes *notes)
{
    if (notes->arena->status != STATUS_OK) {
        return notes->arena->status;
    }
    return notes->counts[NOTE_FAULT] > 0 ? STATUS_INVALID : STATUS_OK;
}

const char *notes_excerpt(struct notes *notes, const char *text)
{
    size_t characters = 0;
    for (size_t size = 0; text[size] != '\0'; size++) {
        bool begins = ((uint8_t)text[size] & 0xC0) != 0x80;
        if (begins && characters++ == EXCERPT_CHARACTERS) {
            return notes_format(notes, "%.*s…", (int)size, text);
        }
    }
    return text;
}

const char *notes_reference(struct notes *notes, uint32_t row, uint32_t column)
{
    const char *text = row > 0 ? notes_format(notes, "%u", row) : "";
    for (; column > 0; column = (column - 1) / LETTERS) {
        text = notes_format(notes, "%c%s", 'A' + (int)((column - 1) % LETTERS), text);
    }
    return text;
}

const char *notes_read_reference(const char *text, uint32_t *row, uint32_t *column)
{
    uint32_t number = 0;
    for (; isalpha((unsigned char)*text) && number < UINT16_MAX; text++) {
        *column = number = number * LETTERS + (uint32_t)(toupper((unsigned char)*text) - 'A') + 1;
    }
    for (number = 0; isdigit((unsigned char)*text) && number < INT32_MAX / DECIMAL; text++) {
        *row = number = number * DECIMAL + (uint32_t)(*text - '0');
    }
    return text;
}

static const char *join(struct notes *notes, const char *first, const char *second)
{
    return first[0] == '\0' ? second : notes_format(notes, "%s, %s", first, second);
}

const char *notes_place(struct notes *notes, struct place place)
{
    const char *column = notes_reference(notes, 0, place.column);
    const char *text = place.file != NULL ? place.file : "";
    if (place.sheet != NULL) {
        text = join(notes, text,
            notes_format(notes, NOTES_IN(notes, "sheet \"%s\"", "лист \"%s\""), place.sheet));
    }
    if (place.sheet != NULL && place.row > 0 && place.column > 0) {
        return notes_format(
            notes, NOTES_IN(notes, "%s, cell %s%u", "%s, ячейка %s%u"), text, column, place.row);
    }
    bool is_line = place.sheet == NULL && place.file != NULL && notes->language == NOTES_ENGLISH;
    if (place.row > 0) {
        text = is_line
            ? notes_format(notes, "%s:%u", text, place.row)
            : join(notes, text,
                  notes_format(notes, NOTES_IN(notes, "row %u", "строка %u"), place.row));
    }
    if (place.column > 0) {
        text = join(
            notes, text, notes_format(notes, NOTES_IN(notes, "column %s", "столбец %s"), column));
    }
    return text;
}
