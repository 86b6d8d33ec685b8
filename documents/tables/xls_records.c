#include "documents/tables/xls_records.h"

#include <ctype.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>

enum {
    HEADER_SIZE = 512,
    HEADER_FAT_SECTORS = 109,
    DIRECTORY_ENTRY_SIZE = 128,
    MINI_SECTOR_SIZE = 64,
    MINI_STREAM_BELOW = 4096,
    BIFF8 = 0x600,
    FORMATS_MAX = 1024,
    STYLES_MAX = 65536,
};

enum record_type {
    RECORD_FORMULA = 0x06,
    RECORD_END = 0x0A,
    RECORD_1904 = 0x22,
    RECORD_PASSWORD = 0x2F,
    RECORD_SHEET = 0x85,
    RECORD_STYLE = 0xE0,
    RECORD_MERGES = 0xE5,
    RECORD_STRING = 0x207,
    RECORD_ROW = 0x208,
    RECORD_FORMAT = 0x41E,
    RECORD_BEGIN = 0x809,
};

#define CHAIN_END 0xFFFFFFFAU /* This and higher numbers name no sector. */

/* Out of bounds, these three return zeros or no bytes, so no caller has to check a size. */
static uint32_t u16(struct bytes b, size_t at)
{
    return at + 2 <= b.size ? b.data[at] | (uint32_t)b.data[at + 1] << 8 : 0;
}

static uint32_t u32(struct bytes b, size_t at)
{
    return u16(b, at) | u16(b, at + 2) << 16;
}

static struct bytes slice(struct bytes b, size_t at, size_t size)
{
    return at < b.size ? bytes_of(b.data + at, size < b.size - at ? size : b.size - at)
                       : bytes_of("", 0);
}

/* ---- the container: a small file system with a table of chains of sectors ---- */

struct volume {
    struct arena *arena;
    struct bytes sectors, table;
    size_t sector_size;
};

/* Returns no bytes if the chain has a loop. */
static struct bytes read_chain(const struct volume *volume, uint32_t first)
{
    size_t size = volume->sector_size;
    size_t count = 0;
    for (uint32_t at = first; at < CHAIN_END; at = u32(volume->table, (size_t)at * 4)) {
        if (count++ > volume->sectors.size / size) {
            return bytes_of("", 0);
        }
    }
    uint8_t *data = arena_alloc(volume->arena, count * size + 1);
    for (size_t i = 0; data != NULL && i < count; i++) {
        struct bytes sector = slice(volume->sectors, first * size, size);
        memcpy(data + i * size, sector.data, sector.size);
        first = u32(volume->table, (size_t)first * 4);
    }
    return data != NULL ? bytes_of(data, count * size) : bytes_of("", 0);
}

/* The header lists the first sectors of the table, and a chain of sectors lists the others. */
static bool open_volume(struct bytes content, struct volume *volume)
{
    size_t size = u16(content, 0x1E) == 12 ? 4096 : HEADER_SIZE;
    size_t count = u32(content, 0x2C);
    uint8_t *table =
        count <= content.size / size ? arena_alloc(volume->arena, count * size + 1) : NULL;
    if (table == NULL) {
        return false;
    }
    volume->sector_size = size;
    volume->sectors = slice(content, size, SIZE_MAX);
    volume->table = bytes_of(table, count * size);
    struct bytes list = slice(content, 0x4C, (size_t)HEADER_FAT_SECTORS * 4);
    uint32_t next_list = u32(content, 0x44);
    for (size_t i = 0, at = 0; i < count; i++, at += 4) {
        if (at >= list.size) {
            list = slice(volume->sectors, next_list * size, size - 4);
            next_list = u32(volume->sectors, next_list * size + size - 4);
            at = 0;
        }
        struct bytes sector = slice(volume->sectors, u32(list, at) * size, size);
        memcpy(table + i * size, sector.data, sector.size);
    }
    return true;
}

static bool is_named(struct bytes entry, const char *name)
{
    for (size_t i = 0; i <= strlen(name); i++) {
        const uint32_t c = u16(entry, 2 * i);
        if (c > CHAR_MAX || tolower((int)c) != tolower((unsigned char)name[i])) {
            return false;
        }
    }
    return true;
}

static bool find_workbook(
    struct bytes content, struct arena *arena, struct xls_records *records, struct bytes *stream)
{
    struct volume volume = {.arena = arena};
    if (!open_volume(content, &volume)) {
        return false;
    }
    struct bytes directory = read_chain(&volume, u32(content, 0x30));
    struct bytes found = bytes_of("", 0);
    for (size_t at = 0; at < directory.size; at += DIRECTORY_ENTRY_SIZE) {
        struct bytes entry = slice(directory, at, DIRECTORY_ENTRY_SIZE);
        records->is_encrypted = records->is_encrypted || is_named(entry, "EncryptedPackage");
        records->is_word = records->is_word || is_named(entry, "WordDocument");
        if (found.size == 0 && (is_named(entry, "Workbook") || is_named(entry, "Book"))) {
            found = entry;
        }
    }
    records->is_workbook = found.size > 0;
    if (records->is_workbook && u32(found, 0x78) < MINI_STREAM_BELOW) {
        volume = (struct volume){arena, read_chain(&volume, u32(directory, 0x74)),
            read_chain(&volume, u32(content, 0x3C)), MINI_SECTOR_SIZE};
    }
    if (records->is_workbook) {
        *stream = slice(read_chain(&volume, u32(found, 0x74)), 0, u32(found, 0x78));
    }
    return is_named(directory, "Root Entry") || records->is_workbook;
}

/* ---- the records ---- */

struct walk {
    struct arena *arena;
    struct xls_records *records;
    uint32_t offsets[WORKBOOK_SHEETS_MAX]; /* Where each sheet begins. */
    struct xls_sheet *sheet;               /* The sheet of the current records, or NULL. */
    unsigned depth;                        /* A chart lies within a sheet. */
    bool is_biff8, is_1904;
    uint8_t formats[FORMATS_MAX]; /* By id: 1 + the enum number_style, or 0. */
    uint8_t styles[STYLES_MAX];   /* An enum number_style for each. */
    size_t style_count;
};

/* Reads a text after its length. Before BIFF8 it is in a code page, assumed to be Windows-1251. */
static const char *read_text(struct walk *w, struct bytes data)
{
    int table[256];
    bool is_wide = w->is_biff8 && (u16(data, 2) & 1) != 0;
    bool has_table = !w->is_biff8 && encoding_table("CP1251", table);
    struct bytes units = slice(data, w->is_biff8 ? 3 : 2, (size_t)u16(data, 0) << is_wide);
    uint8_t *text = arena_alloc(w->arena, 3 * units.size + 1);
    for (size_t at = 0, size = 0; text != NULL && at < units.size; at += 1U + is_wide) {
        int32_t c = is_wide ? (int32_t)u16(units, at)
            : has_table     ? table[units.data[at]]
                            : units.data[at];
        size += (size_t)utf8proc_encode_char(c, text + size);
    }
    return text != NULL ? (const char *)text : "";
}

static void take_global(struct walk *w, uint32_t type, struct bytes data)
{
    struct xls_records *records = w->records;
    if (type == RECORD_PASSWORD) {
        records->is_encrypted = true;
    } else if (type == RECORD_1904) {
        w->is_1904 = u16(data, 0) != 0;
    } else if (type == RECORD_FORMAT && w->is_biff8 && u16(data, 0) < FORMATS_MAX) {
        w->formats[u16(data, 0)] =
            (uint8_t)(1 + cell_number_style(0, read_text(w, slice(data, 2, SIZE_MAX))));
    } else if (type == RECORD_STYLE && w->style_count < STYLES_MAX) {
        uint32_t id = u16(data, 2);
        w->styles[w->style_count++] = id < FORMATS_MAX && w->formats[id] != 0
            ? (uint8_t)(w->formats[id] - 1)
            : (uint8_t)cell_number_style(id, NULL);
    } else if (type == RECORD_SHEET && records->sheet_count < WORKBOOK_SHEETS_MAX) {
        struct xls_sheet *sheet = arena_alloc(w->arena, sizeof *sheet);
        if (sheet != NULL) {
            sheet->is_hidden = (u16(data, 4) & 3) != 0;
            w->offsets[records->sheet_count] = u32(data, 0);
            records->sheets[records->sheet_count++] = sheet;
        }
    }
}

/* The result is a number, unless it ends with FFFF. A text follows in a record of its own. */
static void take_formula(struct walk *w, struct bytes data)
{
    enum { RESULT_BOOLEAN = 1, RESULT_ERROR = 2 };
    struct xls_sheet *sheet = w->sheet;
    char written[CELL_NUMBER_SIZE];
    const char *text = "";
    if (u16(data, 12) != 0xFFFF) {
        uint64_t bits = u32(data, 6) | (uint64_t)u32(data, 10) << 32;
        double number;
        memcpy(&number, &bits, sizeof number);
        text = cell_number_text(number, w->styles[u16(data, 4)], w->is_1904, written);
    } else if ((u16(data, 6) & 0xFF) == RESULT_BOOLEAN) {
        text = (u16(data, 8) & 0xFF) != 0 ? "true" : "false";
    } else if ((u16(data, 6) & 0xFF) == RESULT_ERROR) {
        text = "#N/A";
    }
    text = arena_copy(w->arena, text, strlen(text));
    struct xls_formula *formulas = arena_grow(
        w->arena, sheet->formulas, sheet->formula_count, sizeof *formulas, &sheet->formula_room);
    if (text != NULL && formulas != NULL) {
        sheet->formulas = formulas;
        formulas[sheet->formula_count++] = (struct xls_formula){u16(data, 0), u16(data, 2), text};
    }
}

static void take_merges(struct walk *w, struct bytes data)
{
    struct xls_sheet *sheet = w->sheet;
    for (size_t at = 2; at + 8 <= data.size; at += 8) {
        struct cell_range *merges = arena_grow(
            w->arena, sheet->merges, sheet->merge_count, sizeof *merges, &sheet->merge_room);
        if (merges == NULL) {
            return;
        }
        sheet->merges = merges;
        merges[sheet->merge_count++] = (struct cell_range){
            u16(data, at) + 1, u16(data, at + 2) + 1, u16(data, at + 4), u16(data, at + 6)};
    }
}

static void take_of_sheet(struct walk *w, uint32_t type, struct bytes data)
{
    enum { ROW_HIDDEN = 0x20 };
    struct xls_sheet *sheet = w->sheet;
    if (type == RECORD_FORMULA) {
        take_formula(w, data);
    } else if (type == RECORD_STRING && sheet->formula_count > 0) {
        sheet->formulas[sheet->formula_count - 1].text = read_text(w, data);
    } else if (type == RECORD_MERGES) {
        take_merges(w, data);
    } else if (type == RECORD_ROW && (u16(data, 12) & ROW_HIDDEN) != 0) {
        sheet->hidden_rows[u16(data, 0) / 8] |= (uint8_t)(1U << u16(data, 0) % 8);
    }
}

static void begin_part(struct walk *w, size_t offset, struct bytes data)
{
    if (w->depth++ > 0) {
        return;
    }
    w->is_biff8 = offset == 0 ? u16(data, 0) == BIFF8 : w->is_biff8;
    w->sheet = NULL;
    for (size_t i = 0; i < w->records->sheet_count; i++) {
        w->sheet = w->offsets[i] == offset ? w->records->sheets[i] : w->sheet;
    }
}

static int compare_formulas(const void *left, const void *right)
{
    const struct xls_formula *a = left;
    const struct xls_formula *b = right;
    return a->row != b->row ? (int)a->row - (int)b->row : (int)a->column - (int)b->column;
}

bool xls_records_read(struct bytes content, struct arena *arena, struct xls_records *records)
{
    struct bytes stream = bytes_of("", 0);
    struct walk *w = arena_alloc(arena, sizeof *w);
    memset(records, 0, sizeof *records);
    if (w == NULL || !find_workbook(content, arena, records, &stream)) {
        return false;
    }
    w->arena = arena;
    w->records = records;
    for (size_t at = 0; at + 4 <= stream.size && !records->is_encrypted;) {
        uint32_t type = u16(stream, at);
        struct bytes data = slice(stream, at + 4, u16(stream, at + 2));
        if (type == RECORD_BEGIN) {
            begin_part(w, at, data);
        } else if (type == RECORD_END) {
            w->depth -= w->depth > 0;
        } else if (w->depth == 1 && w->sheet != NULL) {
            take_of_sheet(w, type, data);
        } else if (w->depth == 1) {
            take_global(w, type, data);
        }
        at += 4 + data.size;
    }
    records->is_biff8 = w->is_biff8;
    for (size_t i = 0; i < records->sheet_count; i++) {
        struct xls_sheet *sheet = records->sheets[i];
        if (sheet->formula_count > 0) {
            qsort(sheet->formulas, sheet->formula_count, sizeof *sheet->formulas, compare_formulas);
        }
    }
    /* A file that was cut ends within a sheet. */
    bool is_whole = !records->is_workbook || (w->depth == 0 && records->sheet_count > 0);
    return arena->status == STATUS_OK && (records->is_encrypted || is_whole);
}
