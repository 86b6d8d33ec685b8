/* Reads XML from memory, by expat, in UTF-8, UTF-16 or Windows-1251. It opens no file and no
 * address. A document that declares entities is refused, and so is one that is nested too deeply.
 * Names of elements and attributes come without their prefix: "r:id" is "id".
 *
 * The texts that a handler gets are UTF-8, and valid only during its call. Any thread. */
#ifndef DOCUMENTS_TABLES_XML_H
#define DOCUMENTS_TABLES_XML_H

#include "base/bytes.h"
#include "documents/tables/notes.h"

struct xml_element {
    const char *name;
    const char **attributes; /* Expat's names and values. Read them with xml_attribute(). */
    unsigned depth;          /* The root has 0. */
    uint32_t line;
};

/* Each function may be NULL. It returns STATUS_OK, or another status, which ends the reading. */
struct xml_handler {
    int (*begin)(void *context, const struct xml_element *element);
    int (*text)(void *context, const char *text, size_t size); /* A text may come in pieces. */
    int (*end)(void *context, const char *name);
    void *context;
};

/* Returns the attribute's value, or "" if the element has no such attribute. */
const char *xml_attribute(const struct xml_element *element, const char *name);

/* Returns STATUS_OK, the status of a handler, or another status after a NOTE_FAULT. */
int xml_read(
    const char *file, struct bytes content, const struct xml_handler *handler, struct notes *notes);

/* The source for xml_read_from(), which reads a document in pieces. `next` fills the buffer and
 * sets *size, to 0 at the end. It returns STATUS_OK, or a status that ends the reading. */
struct xml_source {
    int (*next)(void *context, uint8_t *buffer, size_t room, size_t *size);
    void *context;
};
int xml_read_from(const char *file, const struct xml_source *source,
    const struct xml_handler *handler, struct notes *notes);

#endif
