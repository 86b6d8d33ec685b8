#include "documents/export/spreadsheet_check.h"

#include "base/buffer.h"
#include "documents/tables/xml.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zip.h>

enum { WORD_SIZE = 32, NOTES_LIMIT = 1 << 20 };

/* FNV-1a, with the text's NUL. A school has millions of cells, and only accidents must be found. */
static uint64_t hash_on(uint64_t hash, const char *text)
{
    do {
        hash = (hash ^ (uint8_t)*text) * 0x100000001b3U;
    } while (*text++ != '\0');
    return hash;
}

uint64_t spreadsheet_hash_text(const char *name, const char *text)
{
    return hash_on(hash_on(0xcbf29ce484222325U, name), text);
}

/* The library keeps 16 digits. */
uint64_t spreadsheet_hash_number(const char *name, double number)
{
    char text[WORD_SIZE];
    (void)snprintf(text, sizeof text, "%.16G", number);
    return spreadsheet_hash_text(name, text);
}

struct read_cells {
    uint64_t sum;
    /* Of the cell that is being read. */
    char name[WORD_SIZE];
    bool is_number;
    struct buffer text;
};

static int on_begin(void *context, const struct xml_element *element)
{
    struct read_cells *cells = context;
    if (strcmp(element->name, "c") == 0) {
        (void)snprintf(cells->name, sizeof cells->name, "%s", xml_attribute(element, "r"));
        cells->is_number = strcmp(xml_attribute(element, "t"), "inlineStr") != 0;
        buffer_clear(&cells->text);
    }
    return STATUS_OK;
}

static int on_text(void *context, const char *text, size_t size)
{
    struct read_cells *cells = context;
    return buffer_append(&cells->text, text, size);
}

static int on_end(void *context, const char *name)
{
    struct read_cells *cells = context;
    if (strcmp(name, "c") != 0) {
        return STATUS_OK;
    }
    int status = buffer_append(&cells->text, "", 1);
    if (status == STATUS_OK) {
        const char *text = (const char *)buffer_bytes(&cells->text).data;
        cells->sum += cells->is_number ? spreadsheet_hash_number(cells->name, strtod(text, NULL))
                                       : spreadsheet_hash_text(cells->name, text);
    }
    return status;
}

static int next_piece(void *part, uint8_t *buffer, size_t room, size_t *size)
{
    zip_int64_t count = zip_fread(part, buffer, room);
    *size = count > 0 ? (size_t)count : 0;
    return count >= 0 ? STATUS_OK : STATUS_IO;
}

static bool read_part(zip_t *zip, zip_uint64_t index, struct read_cells *cells)
{
    struct arena arena;
    struct notes unused;
    const struct xml_handler handler = {on_begin, on_text, on_end, cells};
    const struct xml_source source = {next_piece, zip_fopen_index(zip, index, 0)};
    if (source.context == NULL) {
        return false;
    }
    arena_init(&arena, NOTES_LIMIT);
    notes_init(&unused, &arena, NOTES_ENGLISH);
    int status = xml_read_from("", &source, &handler, &unused);
    arena_reset(&arena);
    return zip_fclose(source.context) == 0 && status == STATUS_OK;
}

bool spreadsheet_is_whole(const char *path, uint64_t sum)
{
    struct read_cells cells = {0};
    zip_t *zip = zip_open(path, ZIP_RDONLY, NULL);
    if (zip == NULL) {
        return false;
    }
    bool ok = true;
    for (zip_int64_t i = 0; ok && i < zip_get_num_entries(zip, 0); i++) {
        ok = read_part(zip, (zip_uint64_t)i, &cells);
    }
    zip_discard(zip);
    buffer_deinit(&cells.text);
    return ok && cells.sum == sum;
}
