/* The messages of the readers for the user: errors, warnings, and what was not read. Each note
 * names its place in the file. Notes are written in one language, English for zhurnalctl and
 * Russian for the portal, so every sentence is in the code twice:
 *
 *     notes_add(notes, NOTE_FAULT, place,
 *         NOTES_IN(notes, "%s is no date", "«%s» — не дата"), text);
 *
 * The compiler checks both formats. A note may quote the file, so whoever shows it must escape it.
 *
 * Memory: everything that this folder returns lives in the arena of the notes. If the arena is used
 * up, results are incomplete: ask notes_status() before you trust them. Threads: one at a time. */
#ifndef DOCUMENTS_TABLES_NOTES_H
#define DOCUMENTS_TABLES_NOTES_H

#include "base/arena.h"

#include <stdarg.h>

/* A place in a file. Each part may be missing: NULL or 0. Rows and columns count from 1. */
struct place {
    const char *file;
    const char *sheet; /* NULL in a CSV file and in pasted text. */
    uint32_t row, column;
};

enum note_kind {
    NOTE_NOT_READ, /* A file, sheet, column or row was left out. */
    NOTE_WARNING,  /* The data was read, but the user should check it. */
    NOTE_FAULT,    /* The data cannot be read. Nothing may be recorded. */
    NOTE_KINDS
};

enum note_language { NOTES_ENGLISH, NOTES_RUSSIAN };

struct note {
    enum note_kind kind;
    struct place place;
    const char *text;    /* The message. It does not name the place, and has no full stop. */
    const char *pattern; /* The key by which similar notes are grouped: see notes_pattern(). */
};

enum { NOTES_KEPT_MAX = 1000 /* Of each kind. More are only counted. */, NOTES_RECENT = 8 };

struct notes {
    struct arena *arena;
    enum note_language language;
    struct note *at;
    size_t count, room;
    size_t counts[NOTE_KINDS]; /* Includes the notes that were not kept. */
    struct formatted_text {
        const char *text, *format;
    } recent[NOTES_RECENT]; /* The last formatted texts, for notes_pattern(). */
    size_t formatted;
};

#define NOTES_IN(notes, english, russian) \
    ((notes)->language == NOTES_RUSSIAN ? (russian) : (english))

void notes_init(struct notes *notes, struct arena *arena, enum note_language language);

void notes_add(struct notes *notes, enum note_kind kind, struct place place, const char *format,
    ...) __attribute__((format(printf, 4, 5)));

/* Returns STATUS_OK, STATUS_INVALID after an error, or the arena's status if it is used up. */
int notes_status(const struct notes *notes);

/* Formats a text in the arena, as it is. Returns NULL if the arena is used up. */
char *notes_format_list(struct notes *notes, const char *format, va_list arguments)
    __attribute__((format(printf, 2, 0)));
/* Returns the pattern by which similar notes are grouped: the note's format. If the format is just
 * "%s", it is the format from which the text was just made, or else the text itself. */
const char *notes_pattern(const struct notes *notes, const char *format, const char *text);

/* The next four return "" if the arena is used up. */

/* Formats a text in the arena. Bytes that are not UTF-8 are left out. */
const char *notes_format(struct notes *notes, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Shortens a cell's text for quoting: returns the text, or its first 60 characters and "…". */
const char *notes_excerpt(struct notes *notes, const char *text);
/* English: `users.csv:7`, `users.csv:7, column C`, `list.xlsx, sheet "5А", cell C7`.
 * Russian: «users.csv, строка 7, столбец C», «list.xlsx, лист "5А", ячейка C7». */
const char *notes_place(struct notes *notes, struct place place);
/* Formats a cell's reference, such as "C7". A row or a column that is 0 is left out. */
const char *notes_reference(struct notes *notes, uint32_t row, uint32_t column);

/* Reads "C7", "C" or "7", and returns what follows it. A part that it lacks is not changed. */
const char *notes_read_reference(const char *text, uint32_t *row, uint32_t *column);

#endif
