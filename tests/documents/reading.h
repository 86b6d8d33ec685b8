/* What the tests of documents/tables/ share: they read bytes, and compare the result as one text.
 */
#ifndef TESTS_DOCUMENTS_READING_H
#define TESTS_DOCUMENTS_READING_H

#include "documents/tables/workbook.h"
#include "tests/lib/test.h"

#include <iconv.h>
#include <stdio.h>
#include <string.h>

static struct arena arena;
static struct notes notes;
static struct workbook book;

static inline void begin_anew(void)
{
    arena_reset(&arena);
    arena_init(&arena, WORKBOOK_ARENA_LIMIT);
    notes_init(&notes, &arena, NOTES_ENGLISH);
    book = (struct workbook){0};
}

static inline int set_up(void **state)
{
    (void)state;
    begin_anew();
    return 0;
}

static inline int tear_down(void **state)
{
    (void)state;
    arena_reset(&arena);
    return 0;
}

#define TEXT(...) notes_format(&notes, __VA_ARGS__)

/* As initials, some letters are also words: «В», «С», «К». */
static const char CAPITALS[] = "АБВГДЕЁЖЗИЙКЛМНОПРСТУФХЦЧШЩЪЫЬЭЮЯ";
enum { CAPITAL_SIZE = sizeof "А" - 1, CAPITAL_COUNT = (sizeof CAPITALS - 1) / CAPITAL_SIZE };

static inline const char *capital(size_t i)
{
    return TEXT("%.*s", CAPITAL_SIZE, CAPITALS + i * CAPITAL_SIZE);
}

/* Forgets the sheets and notes of the file before. The arena stays. */
static inline int read_bytes(const char *file, struct bytes content)
{
    book = (struct workbook){.is_large = book.is_large};
    notes_init(&notes, &arena, notes.language);
    return workbook_read(&book, file, content, &notes);
}

static inline struct bytes saved_file(const char *name)
{
    enum { SIZE = 64 << 10 };
    uint8_t *data = arena_alloc(&arena, SIZE);
    FILE *file = fopen(TEXT("tests/documents/saved/%s", name), "rb");
    assert_non_null(file);
    size_t size = fread(data, 1, SIZE, file);
    assert_int_equal(fclose(file), 0);
    return bytes_of(data, size);
}

static inline struct bytes encoded(const char *text, const char *encoding)
{
    size_t left = strlen(text);
    size_t room = 4 * left + 4;
    char *begin = arena_alloc(&arena, room);
    char *in = (char *)(uintptr_t)text;
    char *out = begin;
    iconv_t converter = iconv_open(encoding, "UTF-8");
    assert_int_equal(iconv(converter, &in, &left, &out, &room), 0);
    assert_int_equal(iconv_close(converter), 0);
    return bytes_of(begin, (size_t)(out - begin));
}

/* The notes of a kind, each as a line "place: text". */
static inline const char *said(enum note_kind kind)
{
    const char *all = "";
    for (size_t i = 0; i < notes.count; i++) {
        if (notes.at[i].kind == kind) {
            all = TEXT("%s%s: %s\n", all, notes_place(&notes, notes.at[i].place), notes.at[i].text);
        }
    }
    return all;
}

static inline void assert_said(enum note_kind kind, const char *part)
{
    if (strstr(said(kind), part) == NULL) {
        fail_msg("no note has '%s'. The notes are:\n%s", part, said(kind));
    }
}

#endif
