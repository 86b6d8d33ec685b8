#include "proto/proof/erased.h"

#include "proto/codec/wire.h"
#include "proto/proof/tree_leaf.h"

#include <assert.h>

enum { FIELD_SEALED = 3, FIELD_FIRST_HASH = 12 }; /* Protobuf field numbers of the message Entry. */

static const uint8_t trailer_head[] = {FIELD_FIRST_HASH << 3 | WIRE_BYTES, SHA256_SIZE};

const uint8_t *erased_first_hash(struct bytes payload)
{
    if (payload.size < ERASED_TRAILER_SIZE) {
        return NULL;
    }
    const uint8_t *trailer = payload.data + payload.size - ERASED_TRAILER_SIZE;
    return memcmp(trailer, trailer_head, sizeof trailer_head) == 0 ? trailer + sizeof trailer_head
                                                                   : NULL;
}

/* Finds the hash of the original payload. Returns false if an erased record lacks it. */
static bool find_first_hash(struct bytes payload, bool is_erased, uint8_t hash[SHA256_SIZE])
{
    if (!is_erased) {
        sha256_of(payload, hash);
        return true;
    }
    const uint8_t *kept = erased_first_hash(payload);
    if (kept != NULL) {
        memcpy(hash, kept, SHA256_SIZE);
    }
    return kept != NULL;
}

bool erased_are_same(struct bytes a, bool a_is_erased, struct bytes b, bool b_is_erased)
{
    static const uint8_t any_verdict[SHA256_SIZE];
    struct {
        uint8_t first_hash[SHA256_SIZE];
        uint8_t leaf_data[TREE_LEAF_DATA_SIZE];
    } of_a = {0}, of_b = {0};
    tree_leaf_data(&(struct tree_entry){.payload = a, .verdict_hash = any_verdict}, of_a.leaf_data);
    tree_leaf_data(&(struct tree_entry){.payload = b, .verdict_hash = any_verdict}, of_b.leaf_data);
    return find_first_hash(a, a_is_erased, of_a.first_hash) &&
        find_first_hash(b, b_is_erased, of_b.first_hash) && memcmp(&of_a, &of_b, sizeof of_a) == 0;
}

/* Counts the personal texts that the plan selects for erasure, and that are not erased yet. */
static int count_covered(const struct erased_plan *plan, size_t *count)
{
    struct wire_reader reader = wire_reader_of(plan->payload);
    struct wire_field field;
    size_t part = 0;
    *count = 0;
    while (wire_next(&reader, &field)) {
        if (field.number != FIELD_SEALED || field.type != WIRE_BYTES ||
            !plan->covers(plan->context, ++part)) {
            continue;
        }
        const enum tree_part form = tree_leaf_part(field.whole);
        if (form == TREE_PART_ODD) {
            return STATUS_MALFORMED;
        }
        *count += form == TREE_PART_CLEAR;
    }
    /* A malformed payload cannot be erased: the appended original hash would change its leaf. */
    return reader.malformed && *count > 0 ? STATUS_MALFORMED : STATUS_OK;
}

static bool keeps(void *context, size_t part)
{
    const struct erased_plan *plan = context;
    return !plan->covers(plan->context, part);
}

int erased_make(const struct erased_plan *plan, struct buffer *out, size_t *count)
{
    int status = count_covered(plan, count);
    if (status != STATUS_OK || *count == 0) {
        return status;
    }
    uint8_t first_hash[SHA256_SIZE];
    if (!find_first_hash(plan->payload, plan->is_erased, first_hash)) {
        return STATUS_MALFORMED;
    }
    const size_t start = out->size;
    struct erased_plan context = *plan;
    status = tree_leaf_erase(plan->payload, keeps, &context, out);
    if (status == STATUS_OK) {
        status = buffer_append(out, trailer_head, sizeof trailer_head);
    }
    if (status == STATUS_OK) {
        status = buffer_append(out, first_hash, SHA256_SIZE);
    }
    if (status != STATUS_OK) {
        return status;
    }
    const struct bytes made = bytes_of(buffer_bytes(out).data + start, out->size - start);
    assert(erased_are_same(plan->payload, plan->is_erased, made, true));
    return STATUS_OK;
}
