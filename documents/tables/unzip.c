/* Reads a zip in memory, with libzip. Nothing is written to disk, so its names are never paths. */
#include "documents/tables/reader.h"
#include "proto/codec/guard.h"

#include <string.h>
#include <utf8proc.h>

enum { ENTRIES_MAX = 10000, PIECE = 64 << 10, NAME_MAX_SIZE = 512 };

struct entry {
    struct reader *reader;
    zip_file_t *file;
};

static int refuse_unpacked(struct reader *reader)
{
    struct notes *notes = reader->notes;
    return reader_too_large(reader,
        notes_format(notes,
            NOTES_IN(notes, "unpacked it has more than %zu MB", "после распаковки больше %zu МБ"),
            reader_limit(reader, WORKBOOK_UNPACKED_MAX) >> 20));
}

/* An archive may lie about these sizes, so next_piece() counts again. */
static int check_sizes(struct reader *reader, zip_t *zip)
{
    zip_int64_t count = zip_get_num_entries(zip, 0);
    size_t left = reader_limit(reader, WORKBOOK_UNPACKED_MAX) - reader->book->unpacked;
    if (count > ENTRIES_MAX) {
        return reader_fail(
            reader, "the archive has more than 10,000 files", "В архиве больше 10 000 файлов");
    }
    for (zip_int64_t i = 0; i < count; i++) {
        zip_stat_t stat;
        if (zip_stat_index(zip, (zip_uint64_t)i, 0, &stat) != 0) {
            return reader_damaged(reader);
        }
        if (stat.encryption_method != ZIP_EM_NONE) {
            return reader_encrypted(reader);
        }
        if (stat.size > left) {
            return refuse_unpacked(reader);
        }
        left -= stat.size;
    }
    return STATUS_OK;
}

int unzip_open(struct reader *reader, struct bytes content, zip_t **zip)
{
    zip_source_t *source = zip_source_buffer_create(content.data, content.size, 0, NULL);
    if (source == NULL) {
        return STATUS_NO_MEMORY;
    }
    *zip = zip_open_from_source(source, ZIP_RDONLY, NULL);
    if (*zip == NULL) {
        zip_source_free(source);
        return reader_damaged(reader);
    }
    int status = check_sizes(reader, *zip);
    if (status != STATUS_OK) {
        zip_discard(*zip);
    }
    return status;
}

zip_int64_t unzip_find(zip_t *zip, const char *name)
{
    char windows[NAME_MAX_SIZE];
    zip_int64_t index = zip_name_locate(zip, name, ZIP_FL_NOCASE);
    if (index >= 0 || strlen(name) >= sizeof windows) {
        return index;
    }
    for (size_t i = 0; i <= strlen(name); i++) {
        windows[i] = (char)(name[i] == '/' ? '\\' : name[i]);
    }
    return zip_name_locate(zip, windows, ZIP_FL_NOCASE);
}

const char *unzip_name(struct reader *reader, zip_t *zip, zip_int64_t index)
{
    const char *raw = zip_get_name(zip, (zip_uint64_t)index, ZIP_FL_ENC_RAW);
    struct bytes name = bytes_of(raw, raw != NULL ? strlen(raw) : 0);
    uint8_t converted[NAME_MAX_SIZE];
    int table[256];
    /* The Russian Windows writes names in the code page of DOS. */
    if (!guard_is_text(name) && encoding_table("CP866", table)) {
        size_t size = 0;
        for (size_t i = 0; i < name.size && size + 4 < sizeof converted; i++) {
            size += (size_t)utf8proc_encode_char(table[name.data[i]], converted + size);
        }
        name = bytes_of(converted, size);
    }
    const char *clean;
    name.size = name.size < NAME_MAX_SIZE ? name.size : NAME_MAX_SIZE;
    return reader_clean(reader, name, &clean) == STATUS_OK ? clean : NULL;
}

static int next_piece(void *context, uint8_t *buffer, size_t room, size_t *size)
{
    struct entry *entry = context;
    struct reader *reader = entry->reader;
    zip_int64_t count = zip_fread(entry->file, buffer, room);
    if (count < 0) {
        return reader_damaged(reader);
    }
    *size = (size_t)count;
    if (*size > reader_limit(reader, WORKBOOK_UNPACKED_MAX) - reader->book->unpacked) {
        return refuse_unpacked(reader);
    }
    reader->book->unpacked += *size;
    return STATUS_OK;
}

static zip_file_t *open_entry(zip_t *zip, zip_int64_t index)
{
    return index < 0 ? NULL : zip_fopen_index(zip, (zip_uint64_t)index, 0);
}

int unzip_read_xml(
    struct reader *reader, zip_t *zip, zip_int64_t index, const struct xml_handler *handler)
{
    struct entry entry = {reader, open_entry(zip, index)};
    if (entry.file == NULL) {
        return reader_damaged(reader);
    }
    const struct xml_source source = {next_piece, &entry};
    int status = xml_read_from(reader->file, &source, handler, reader->notes);
    (void)zip_fclose(entry.file);
    return status;
}

int unzip_read(struct reader *reader, zip_t *zip, zip_int64_t index, struct buffer *content)
{
    struct entry entry = {reader, open_entry(zip, index)};
    if (entry.file == NULL) {
        return reader_damaged(reader);
    }
    int status = STATUS_OK;
    for (size_t size = 1; status == STATUS_OK && size > 0;) {
        uint8_t *piece = buffer_reserve(content, PIECE);
        status = piece != NULL ? next_piece(&entry, piece, PIECE, &size) : STATUS_NO_MEMORY;
        if (status == STATUS_OK) {
            buffer_commit(content, size);
        }
    }
    (void)zip_fclose(entry.file);
    return status;
}
