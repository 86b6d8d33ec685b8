/* The payload of an erased record: the entry with some of its parts erased, and then field 12 with
 * the SHA-256 of the payload as it was first written. docs/internals/formats.md has the bytes.
 *
 * Erasing changes neither leaf of an entry. The running digest takes the hash from field 12, and
 * the school's tree sees every part as erased anyway (proto/proof/tree_leaf.h).
 *
 * Pure; any thread. A payload may hold any bytes. */
#ifndef PROTO_PROOF_ERASED_H
#define PROTO_PROOF_ERASED_H

#include "base/buffer.h"
#include "base/sha256.h"
#include "base/status.h"

enum { ERASED_TRAILER_SIZE = 2 + SHA256_SIZE };

/* Returns a pointer to the 32 bytes of field 12 in the payload. Returns NULL if the payload does
 * not end with that field, which means that no node has erased it. */
const uint8_t *erased_first_hash(struct bytes payload);

/* True if the payloads of two records are the same entry, whichever of its parts are erased in
 * each: they give the same leaves. is_erased: the record has the kind "erased". */
bool erased_are_same(struct bytes a, bool a_is_erased, struct bytes b, bool b_is_erased);

struct erased_plan {
    struct bytes payload;
    bool is_erased; /* The payload is from a record in which some texts were erased before. */
    /* Returns true if this part is to be erased. Parts count from 1. */
    bool (*covers)(void *context, size_t part);
    void *context;
};

/* Appends the payload of the erased record to out, and sets *count to the number of parts that it
 * has erased. If that is 0, nothing is appended, and the record stays as it is.
 *
 * STATUS_MALFORMED: a covered part cannot be erased without changing a leaf, because the part or
 * the payload is not in the form that nodes write. STATUS_NO_MEMORY. After a failure out may hold a
 * piece of the payload. */
int erased_make(const struct erased_plan *plan, struct buffer *out, size_t *count);

#endif
