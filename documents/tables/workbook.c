#include "documents/tables/workbook.h"

#include "documents/tables/reader.h"

#include <fnmatch.h>
#include <string.h>

enum { HEAD_SIZE = 2048 };

enum format {
    FORMAT_TEXT,
    FORMAT_ZIP,
    FORMAT_XLS,
    FORMAT_HTML,
    FORMAT_OFFICE_XML,
    FORMAT_XML,
    FORMAT_JSON
};

static const char *foreign_format(struct bytes content)
{
    static const char *const formats[][2] = {{"%PDF-", "PDF"}, {"{\\rtf", "RTF"},
        {"\xFF\xD8\xFF", "JPEG"}, {"\x89PNG", "PNG"}, {"Rar!", "RAR"}, {"7z\xBC\xAF", "7z"},
        {"\x1F\x8B", "gzip"}, {"MIME-Version:", "MHTML"}};
    for (size_t i = 0; i < sizeof formats / sizeof *formats; i++) {
        if (reader_begins(content, formats[i][0])) {
            return formats[i][1];
        }
    }
    return NULL;
}

static enum format format_of(struct bytes content)
{
    if (reader_begins(content, "PK\3\4") || reader_begins(content, "PK\5\6")) {
        return FORMAT_ZIP;
    }
    if (reader_begins(content, "\xD0\xCF\x11\xE0")) {
        return FORMAT_XLS;
    }
    char head[HEAD_SIZE];
    size_t size = 0;
    size_t at;
    for (size_t unit = encoding_unit(content, &at); at < content.size && size + 1 < sizeof head;
         at += unit) {
        bool is_ascii = unit == 1 || ((at ^ 1) < content.size && content.data[at ^ 1] == 0);
        if (size > 0 || !is_ascii || content.data[at] > ' ') {
            head[size++] = (char)(is_ascii ? content.data[at] : '?');
        }
    }
    head[size] = '\0';
    if ((head[0] == '{' && head[1] != '\\') ||
        (head[0] == '[' && strchr("{[]\"", head[1 + strspn(head + 1, " \t\r\n")]) != NULL)) {
        return FORMAT_JSON;
    }
    if (head[0] != '<' || strchr(head, '>') == NULL || (uint8_t)head[1] >= 0x80) {
        return FORMAT_TEXT;
    }
    if (strstr(head, "<Workbook") || strstr(head, ":Workbook") ||
        strstr(head, "<office:document")) {
        return FORMAT_OFFICE_XML;
    }
    static const char *const html[] = {
        "<html", "<!doctype html", "<table", "<meta", "<body", "<style", "<head>"};
    for (size_t i = 0; i < sizeof html / sizeof *html; i++) {
        if (strcasestr(head, html[i]) != NULL) {
            return FORMAT_HTML;
        }
    }
    return FORMAT_XML;
}

enum workbook_form workbook_form_of(struct bytes content)
{
    enum format format = format_of(content);
    return format == FORMAT_JSON ? WORKBOOK_JSON
        : format == FORMAT_XML   ? WORKBOOK_XML
                                 : WORKBOOK_TABLES;
}

static int read_text(struct reader *reader, struct bytes content, enum format format)
{
    struct buffer text = {0};
    int status = encoding_read(reader, content, &text);
    if (status == STATUS_OK) {
        const char *begin = (const char *)text.bytes + text.begin;
        status = format == FORMAT_HTML ? html_read(reader, begin) : csv_read(reader, begin);
    }
    buffer_deinit(&text);
    return status;
}

static int refuse_encrypted(void *reader, const struct xml_element *element)
{
    return strstr(element->name, "encryption-data") != NULL ? reader_encrypted(reader) : STATUS_OK;
}

/* Reads a zip that is one document. Returns STATUS_NOT_FOUND, without a note, for another zip. */
static int read_document(struct reader *reader, zip_t *zip)
{
    zip_int64_t content = unzip_find(zip, "word/document.xml");
    if (content < 0 && unzip_find(zip, "mimetype") >= 0) {
        /* The password of an ods file is not that of its zip. Only the manifest shows it. */
        const zip_int64_t manifest = unzip_find(zip, "META-INF/manifest.xml");
        const struct xml_handler handler = {.begin = refuse_encrypted, .context = reader};
        const int status =
            manifest >= 0 ? unzip_read_xml(reader, zip, manifest, &handler) : STATUS_OK;
        if (status != STATUS_OK) {
            return status;
        }
        content = unzip_find(zip, "content.xml");
    }
    if (content >= 0) {
        return office_xml_read_part(reader, zip, content);
    }
    if (unzip_find(zip, "xl/workbook.bin") >= 0 || unzip_find(zip, "Index/Document.iwa") >= 0) {
        return reader_fail(reader,
            "files of the formats xlsb and Numbers are not read. Save it as xlsx",
            "Файлы xlsb и Numbers не читаем. Сохраните книгу как xlsx");
    }
    bool is_xlsx = unzip_find(zip, "xl/workbook.xml") >= 0 || unzip_find(zip, "_rels/.rels") >= 0;
    return is_xlsx ? xlsx_read(reader, zip) : STATUS_NOT_FOUND;
}

static int read_plain(struct reader *reader, struct bytes content, enum format format)
{
    struct notes *notes = reader->notes;
    const char *foreign = foreign_format(content);
    /* Before Excel 5.0 a file had no container, and began with its first record. */
    if (content.size > 3 && content.data[0] == '\t' && content.data[1] <= 8 &&
        content.data[2] >= 4 && content.data[2] <= 16 && content.data[2] % 2 == 0 &&
        content.data[3] == 0 && (content.data[1] != 0 || content.data[2] == 4)) {
        return reader_fail(reader,
            "the file has the format of Excel 4.0 or older. Open it and save it as xlsx",
            "Это формат Excel 4.0 или старше. Откройте файл и сохраните как xlsx");
    }
    if (foreign != NULL || format == FORMAT_XML || format == FORMAT_JSON) {
        notes_add(notes, NOTE_FAULT, (struct place){.file = reader->file},
            NOTES_IN(notes, "the file is %s, not a table. Save the list as xlsx or CSV",
                "Это файл %s, а не таблица. Сохраните список как xlsx или скопируйте таблицу и "
                "вставьте её"),
            foreign != NULL            ? foreign
                : format == FORMAT_XML ? "XML"
                                       : "JSON");
        return STATUS_MALFORMED;
    }
    return format == FORMAT_XLS       ? xls_read(reader, content)
        : format == FORMAT_OFFICE_XML ? office_xml_read(reader, content)
                                      : read_text(reader, content, format);
}

/* ---- a zip of files ---- */

static bool has_ending_of_table(const char *name)
{
    static const char *const endings[] = {".csv", ".tsv", ".txt", ".xlsx", ".xlsm", ".xls", ".ods"};
    const char *dot = strrchr(name, '.');
    for (size_t i = 0; dot != NULL && i < sizeof endings / sizeof *endings; i++) {
        if (strcasecmp(dot, endings[i]) == 0) {
            return true;
        }
    }
    return false;
}

static int read_inner(struct reader *reader, struct bytes content)
{
    zip_t *zip;
    enum format format = format_of(content);
    if (format != FORMAT_ZIP) {
        return read_plain(reader, content, format);
    }
    int status = unzip_open(reader, content, &zip);
    if (status == STATUS_OK) {
        status = read_document(reader, zip);
        zip_discard(zip);
    }
    return status != STATUS_NOT_FOUND
        ? status
        : reader_fail(reader, "the archive holds another archive. Unpack it",
              "В архиве лежит другой архив. Распакуйте его");
}

static int read_member(struct reader *reader, zip_t *zip, zip_int64_t index)
{
    struct notes *notes = reader->notes;
    const char *path = unzip_name(reader, zip, index);
    if (path == NULL) {
        return STATUS_NO_MEMORY;
    }
    const char *name = path + strlen(path);
    while (name > path && name[-1] != '/' && name[-1] != '\\') {
        name--;
    }
    /* Skips folders, and the helper files of macOS and Excel, because the user did not add them. */
    if (name[0] == '\0' || strstr(path, "__MACOSX") != NULL || strncmp(name, "._", 2) == 0 ||
        strncmp(name, "~$", 2) == 0 || strcmp(name, ".DS_Store") == 0) {
        return STATUS_OK;
    }
    if (!has_ending_of_table(name)) {
        notes_add(notes, NOTE_NOT_READ, (struct place){.file = name}, "%s",
            NOTES_IN(notes, "the file is not read: it is not a table",
                "Файл не прочитан: это не таблица"));
        return STATUS_OK;
    }
    /* The workbooks of our own export repeat its CSV files, and would exceed the limits first. */
    if (fnmatch("journal-*.xlsx", name, 0) == 0 && unzip_find(zip, "manifest.csv") >= 0) {
        notes_add(notes, NOTE_NOT_READ, (struct place){.file = name}, "%s",
            NOTES_IN(notes,
                "the file is not read: the school's data is read from the CSV files beside it",
                "Файл не прочитан: школа берётся из файлов CSV рядом с ним"));
        return STATUS_OK;
    }
    struct buffer content = {0};
    reader->file = name;
    reader->row_count = 0;
    int status = unzip_read(reader, zip, index, &content);
    if (status == STATUS_OK) {
        status = read_inner(reader, buffer_bytes(&content));
    }
    buffer_deinit(&content);
    return status != STATUS_OK ? status : reader_end_sheet(reader);
}

static int read_zip(struct reader *reader, struct bytes content)
{
    zip_t *zip;
    int status = unzip_open(reader, content, &zip);
    if (status != STATUS_OK) {
        return status;
    }
    status = read_document(reader, zip);
    if (status == STATUS_NOT_FOUND) {
        status = STATUS_OK;
        for (zip_int64_t i = 0; i < zip_get_num_entries(zip, 0) && status == STATUS_OK; i++) {
            status = read_member(reader, zip, i);
        }
    }
    zip_discard(zip);
    return status;
}

static int read_file(struct reader *reader, struct bytes content)
{
    struct notes *notes = reader->notes;
    size_t limit = reader_limit(reader, WORKBOOK_FILE_MAX);
    if (content.size > limit) {
        return reader_too_large(reader,
            notes_format(
                notes, NOTES_IN(notes, "it has more than %zu MB", "больше %zu МБ"), limit >> 20));
    }
    enum format format = format_of(content);
    int status =
        format == FORMAT_ZIP ? read_zip(reader, content) : read_plain(reader, content, format);
    return status != STATUS_OK ? status : reader_end_sheet(reader);
}

int workbook_read(
    struct workbook *book, const char *file, struct bytes content, struct notes *notes)
{
    const char *name = file != NULL ? notes_format(notes, "%s", file) : NULL;
    struct reader reader = {.book = book, .notes = notes, .file = name};
    size_t count = book->count;
    size_t faults = notes->counts[NOTE_FAULT];
    int status = read_file(&reader, content.size > 0 ? content : bytes_of("", 0));
    reader.file = name;
    if (status == STATUS_OK && notes->arena->status != STATUS_OK) {
        status = notes->arena->status;
    }
    if (status == STATUS_OK && book->count == count) {
        status = reader_fail(&reader, "the file holds no table", "В файле нет таблиц");
    }
    if (status != STATUS_OK && notes->counts[NOTE_FAULT] == faults) {
        (void)reader_fail(&reader, "there is not enough memory to read the file. Divide it",
            "Не хватило памяти, чтобы прочитать файл. Разделите его на части");
    }
    book->count = status == STATUS_OK ? book->count : count;
    return status;
}
