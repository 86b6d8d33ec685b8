/* The entry ids of a load. They are UUIDv7 with the same time, which is the number of the load, and
 * with a mark in place of most random bits. So ordinary reads tell which facts a load has recorded,
 * and the journal needs no event for it. Pure; any thread. */
#ifndef DOCUMENTS_IMPORT_MODEL_IMPORT_ID_H
#define DOCUMENTS_IMPORT_MODEL_IMPORT_ID_H

#include "base/uuid.h"
#include <zhurnal/v1/lesson.pb-c.h>

#include <stdbool.h>

struct import_id {
    uint64_t import; /* Milliseconds since 1970. 0: the entry is of no load. */
    uint16_t input;  /* A few bits of the hash of the files, or of the load that is taken back. */
    uint32_t number; /* Tells the entries of a load apart. Only 24 bits count. */
    bool is_last;
    bool takes_back; /* The entry takes another load back. */
};

void import_id_write(const struct import_id *id, uint8_t out[UUID_SIZE]);
struct import_id import_id_read(const Zhurnal__V1__EventRef *ref);

#endif
