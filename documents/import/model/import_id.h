/* The entry ids of an import. They are UUIDv7 with the same time, which is the import's number, and
 * with a marker in place of most random bits. So ordinary reads show which facts an import has
 * recorded, and the journal needs no event for it. Pure; any thread. */
#ifndef DOCUMENTS_IMPORT_MODEL_IMPORT_ID_H
#define DOCUMENTS_IMPORT_MODEL_IMPORT_ID_H

#include "base/uuid.h"
#include <zhurnal/v1/lesson.pb-c.h>

#include <stdbool.h>

struct import_id {
    uint64_t import; /* Milliseconds since 1970. 0: the entry belongs to no import. */
    uint16_t input;  /* 16 bits of the files' hash or, in an undo, of the undone import's number. */
    uint32_t number; /* Distinguishes the entries of an import. Only 24 bits count. */
    bool is_last;
    bool takes_back; /* The entry undoes another import. */
};

void import_id_write(const struct import_id *id, uint8_t out[UUID_SIZE]);
struct import_id import_id_read(const Zhurnal__V1__EventRef *ref);

#endif
