#include "documents/tables/xml.h"

#include "documents/tables/reader.h"

#include <expat.h>
#include <string.h>

enum {
    DEPTH_MAX = 64,
    PIECE = 64 << 10,
    /* Expat keeps a whole tag in memory, and reads it anew with each piece that comes. */
    TAG_MAX = 1 << 20,
};

struct parsing {
    XML_Parser parser;
    const struct xml_handler *handler;
    struct notes *notes;
    const char *file;
    unsigned depth;
    size_t waiting; /* The bytes that were given to expat since it last reported anything. */
    int status;
};

static const char *local_name(const char *name)
{
    const char *colon = strrchr(name, ':');
    return colon != NULL ? colon + 1 : name;
}

const char *xml_attribute(const struct xml_element *element, const char *name)
{
    for (const char **at = element->attributes; at[0] != NULL; at += 2) {
        if (strcmp(local_name(at[0]), name) == 0) {
            return at[1];
        }
    }
    return "";
}

static void go_on(struct parsing *p, int status)
{
    p->waiting = 0;
    if (status != STATUS_OK && p->status == STATUS_OK) {
        p->status = status;
        (void)XML_StopParser(p->parser, XML_FALSE);
    }
}

/* Newer versions of expat deprecate this function for one with 64 bits, which older ones lack. */
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
static uint32_t line_of(const struct parsing *p)
{
    return (uint32_t)XML_GetCurrentLineNumber(p->parser);
}
#pragma GCC diagnostic pop

static int refuse(struct parsing *p, const char *why)
{
    struct notes *notes = p->notes;
    notes_add(notes, NOTE_FAULT, (struct place){.file = p->file},
        NOTES_IN(notes, "the file is damaged, in line %lu of its XML: %s. Save it again",
            "Файл повреждён, в строке %lu его XML: %s. Сохраните его заново"),
        (unsigned long)line_of(p), why);
    return STATUS_MALFORMED;
}

static void on_begin(void *context, const char *name, const char **attributes)
{
    struct parsing *p = context;
    const struct xml_element element = {local_name(name), attributes, p->depth++, line_of(p)};
    if (p->status != STATUS_OK) {
        return;
    }
    if (p->depth > DEPTH_MAX) {
        go_on(p, refuse(p, NOTES_IN(p->notes, "it is nested too deeply", "слишком много уровней")));
    } else {
        go_on(p, p->handler->begin ? p->handler->begin(p->handler->context, &element) : STATUS_OK);
    }
}

static void on_end(void *context, const char *name)
{
    struct parsing *p = context;
    bool is_wanted = p->status == STATUS_OK && p->handler->end != NULL;
    p->depth--;
    go_on(p, is_wanted ? p->handler->end(p->handler->context, local_name(name)) : STATUS_OK);
}

static void on_text(void *context, const char *text, int size)
{
    struct parsing *p = context;
    bool is_wanted = p->status == STATUS_OK && p->handler->text != NULL;
    go_on(p, is_wanted ? p->handler->text(p->handler->context, text, (size_t)size) : STATUS_OK);
}

/* Entities are declared within a DOCTYPE, or in the file that it names, which expat never opens. */
static void on_doctype(
    void *context, const char *name, const char *system_id, const char *public_id, int has_subset)
{
    struct parsing *p = context;
    (void)name;
    (void)public_id;
    if (has_subset || system_id != NULL) {
        notes_add(p->notes, NOTE_FAULT, (struct place){.file = p->file}, "%s",
            NOTES_IN(p->notes, "the XML has a DOCTYPE, which may declare entities. It is not read",
                "В XML есть DOCTYPE, где могут быть объявлены сущности. Такие файлы не читаем"));
        go_on(p, STATUS_MALFORMED);
    }
}

static int on_encoding(void *context, const char *name, XML_Encoding *info)
{
    static const char *const known[] = {
        "windows-1251", "cp1251", "windows-1250", "windows-1252", "cp866", "ibm866", "koi8-r"};
    (void)context;
    for (size_t i = 0; i < sizeof known / sizeof *known; i++) {
        if (strcasecmp(name, known[i]) == 0 && encoding_table(known[i], info->map)) {
            return XML_STATUS_OK;
        }
    }
    return XML_STATUS_ERROR;
}

static int parse_piece(struct parsing *p, const struct xml_source *source, size_t *size)
{
    uint8_t *piece = XML_GetBuffer(p->parser, PIECE);
    int status =
        piece != NULL ? source->next(source->context, piece, PIECE, size) : STATUS_NO_MEMORY;
    if (status != STATUS_OK) {
        return status;
    }
    p->waiting += *size;
    if (p->waiting > TAG_MAX) {
        return refuse(p, NOTES_IN(p->notes, "a tag is too long", "слишком длинный тег"));
    }
    if (XML_ParseBuffer(p->parser, (int)*size, *size == 0) == XML_STATUS_OK ||
        p->status != STATUS_OK) {
        return p->status;
    }
    return refuse(p,
        NOTES_IN(p->notes, XML_ErrorString(XML_GetErrorCode(p->parser)),
            "разметка или кодировка нарушена"));
}

int xml_read_from(const char *file, const struct xml_source *source,
    const struct xml_handler *handler, struct notes *notes)
{
    struct parsing p = {
        .parser = XML_ParserCreate(NULL), .handler = handler, .notes = notes, .file = file};
    if (p.parser == NULL) {
        return STATUS_NO_MEMORY;
    }
    XML_SetUserData(p.parser, &p);
    XML_SetElementHandler(p.parser, on_begin, on_end);
    XML_SetCharacterDataHandler(p.parser, on_text);
    XML_SetStartDoctypeDeclHandler(p.parser, on_doctype);
    XML_SetUnknownEncodingHandler(p.parser, on_encoding, NULL);
    int status = STATUS_OK;
    for (size_t size = 1; status == STATUS_OK && size > 0;) {
        status = parse_piece(&p, source, &size);
    }
    XML_ParserFree(p.parser);
    return status;
}

static int next_of_bytes(void *context, uint8_t *buffer, size_t room, size_t *size)
{
    struct bytes *rest = context;
    *size = rest->size < room ? rest->size : room;
    if (*size > 0) {
        memcpy(buffer, rest->data, *size);
        *rest = bytes_of(rest->data + *size, rest->size - *size);
    }
    return STATUS_OK;
}

int xml_read(
    const char *file, struct bytes content, const struct xml_handler *handler, struct notes *notes)
{
    /* XML allows nothing before its declaration, but exporters put empty lines there. */
    while (content.size > 1 && content.data[0] != 0 && content.data[1] != 0 &&
        strchr(" \t\r\n", content.data[0]) != NULL) {
        content = bytes_of(content.data + 1, content.size - 1);
    }
    const struct xml_source source = {next_of_bytes, &content};
    return xml_read_from(file, &source, handler, notes);
}
