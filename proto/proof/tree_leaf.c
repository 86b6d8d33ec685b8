#include "proto/proof/tree_leaf.h"

#include "proto/codec/wire.h"
#include "proto/proof/merkle.h"

#include <assert.h>

enum {
    FIELD_SEALED = 3, /* Protobuf field numbers of the message Entry. */
    FIELD_FIRST_HASH = 12,

    SEALED_SUBJECT = 1,
    SEALED_BASIS = 2,
    SEALED_ALG = 3,
    SEALED_BYTES = 5,

    ALG_CLEAR = 0,
    ALG_ERASED = 1,
    KIND_COMMAND = 1,
    SALT_BYTES = 16,

    SCALARS_MAX = (1 + 8) + (1 + 2) + (1 + 1),
    PART_HEAD_MAX = WIRE_HEAD_MAX + SCALARS_MAX + WIRE_HEAD_MAX,
    ERASED_MAX = PART_HEAD_MAX + SHA256_SIZE,
};

struct part {
    uint64_t subject;
    uint8_t basis;
    struct bytes content; /* The personal text, with its salt in front. */
};

/* Writes a personal text's protobuf field, up to its content of `size` bytes. Returns the end. */
static uint8_t *put_part_head(uint8_t *out, const struct part *part, uint8_t alg, size_t size)
{
    uint8_t inner[SCALARS_MAX + WIRE_HEAD_MAX];
    uint8_t *at = inner;
    if (part->subject != 0) {
        *at++ = SEALED_SUBJECT << 3 | WIRE_FIXED64;
        put_u64_le(at, part->subject);
        at += sizeof part->subject;
    }
    if (part->basis != 0) {
        *at++ = SEALED_BASIS << 3 | WIRE_VARINT;
        at = wire_put_varint(at, part->basis);
    }
    if (alg != ALG_CLEAR) {
        *at++ = SEALED_ALG << 3 | WIRE_VARINT;
        *at++ = alg;
    }
    size_t used = (size_t)(wire_put_head(at, SEALED_BYTES, size) - inner);
    out = wire_put_head(out, FIELD_SEALED, used + size);
    memcpy(out, inner, used);
    return out + used;
}

/* True if the field is a part with this alg, in the form that nodes write. */
static bool read_part(const struct wire_field *field, uint8_t alg, struct part *part)
{
    uint8_t head[PART_HEAD_MAX];
    *part = (struct part){.subject = wire_scalar(field->bytes, SEALED_SUBJECT, 0),
        .basis = (uint8_t)wire_scalar(field->bytes, SEALED_BASIS, 0)};
    if (wire_slice(field->bytes, SEALED_BYTES, &part->content) != STATUS_OK ||
        part->content.size < SALT_BYTES) {
        return false;
    }
    size_t size = (size_t)(put_part_head(head, part, alg, part->content.size) - head);
    return size + part->content.size == field->whole.size &&
        memcmp(head, field->whole.data, size) == 0;
}

static struct bytes erased_part(const struct part *part, uint8_t out[ERASED_MAX])
{
    struct sha256 sha;
    sha256_init(&sha);
    sha256_update(&sha, part->content.data, SALT_BYTES);
    sha256_update_u64(&sha, part->subject);
    sha256_update_u8(&sha, part->basis);
    sha256_update(&sha, part->content.data + SALT_BYTES, part->content.size - SALT_BYTES);
    uint8_t *hash = put_part_head(out, part, ALG_ERASED, SHA256_SIZE);
    sha256_final(&sha, hash);
    return bytes_of(out, (size_t)(hash - out) + SHA256_SIZE);
}

static bool is_part(const struct wire_field *field)
{
    return field->number == FIELD_SEALED && field->type == WIRE_BYTES;
}

/* Produces, piece by piece, a copy of a payload with its personal texts erased. */
struct eraser {
    struct bytes rest;
    bool (*keeps)(void *context, size_t part);
    void *context;
    size_t parts;
    uint8_t erased[ERASED_MAX];
};

/* Returns the next piece, valid until the next call. Bytes that do not parse are the last piece. */
static struct bytes next_piece(struct eraser *eraser)
{
    struct wire_reader reader = wire_reader_of(eraser->rest);
    struct wire_field field;
    struct part part;
    if (!wire_next(&reader, &field)) {
        const struct bytes rest = eraser->rest;
        eraser->rest.size = 0;
        return rest;
    }
    eraser->rest = reader.rest;
    if (field.number == FIELD_FIRST_HASH) {
        return bytes_of(field.whole.data, 0);
    }
    if (!is_part(&field)) {
        return field.whole;
    }
    eraser->parts++;
    bool is_kept = eraser->keeps != NULL && eraser->keeps(eraser->context, eraser->parts);
    return !is_kept && read_part(&field, ALG_CLEAR, &part) ? erased_part(&part, eraser->erased)
                                                           : field.whole;
}

bool tree_leaf_is_bare(struct bytes payload)
{
    struct wire_reader reader = wire_reader_of(payload);
    struct wire_field field;
    struct part part;
    while (wire_next(&reader, &field)) {
        if (field.number == FIELD_FIRST_HASH ||
            (is_part(&field) && read_part(&field, ALG_CLEAR, &part))) {
            return false;
        }
    }
    return true;
}

enum tree_part tree_leaf_part(struct bytes field)
{
    struct wire_reader reader = wire_reader_of(field);
    struct wire_field read;
    struct part part;
    if (!wire_next(&reader, &read) || !is_part(&read)) {
        return TREE_PART_ODD;
    }
    if (read_part(&read, ALG_CLEAR, &part)) {
        return TREE_PART_CLEAR;
    }
    return read_part(&read, ALG_ERASED, &part) && part.content.size == SHA256_SIZE
        ? TREE_PART_ERASED
        : TREE_PART_ODD;
}

int tree_leaf_erase(struct bytes payload, bool (*keeps)(void *context, size_t part), void *context,
    struct buffer *out)
{
    struct eraser eraser = {.rest = payload, .keeps = keeps, .context = context};
    int status = STATUS_OK;
    while (status == STATUS_OK && eraser.rest.size > 0) {
        const struct bytes piece = next_piece(&eraser);
        status = piece.size > 0 ? buffer_append(out, piece.data, piece.size) : STATUS_OK;
    }
    return status;
}

static void make_data(
    struct tree_head *head, const struct tree_entry *entry, uint8_t data[TREE_LEAF_DATA_SIZE])
{
    enum { AT_INDEX = 4, AT_KIND = 12, AT_BARE = 13, AT_VERDICT = AT_BARE + SHA256_SIZE };
    static_assert(AT_VERDICT + SHA256_SIZE == TREE_LEAF_DATA_SIZE, "the fields fill the data");
    assert(head->size <= entry->payload.size);

    struct eraser eraser = {.rest = entry->payload};
    if (head->size > 0) {
        eraser.rest = bytes_of(eraser.rest.data + head->size, eraser.rest.size - head->size);
    }
    while (eraser.rest.size > 0) {
        const struct bytes piece = next_piece(&eraser);
        sha256_update(&head->sha, piece.data, piece.size);
    }
    put_u32_be(data, entry->group);
    put_u64_be(data + AT_INDEX, entry->index);
    data[AT_KIND] = KIND_COMMAND;
    sha256_final(&head->sha, data + AT_BARE);
    memcpy(data + AT_VERDICT, entry->verdict_hash, SHA256_SIZE);
}

void tree_leaf_data(const struct tree_entry *entry, uint8_t data[TREE_LEAF_DATA_SIZE])
{
    struct tree_head head = {0};
    sha256_init(&head.sha);
    make_data(&head, entry, data);
}

void tree_leaf_after(
    struct tree_head *head, const struct tree_entry *entry, uint8_t leaf[SHA256_SIZE])
{
    uint8_t data[TREE_LEAF_DATA_SIZE];
    make_data(head, entry, data);
    merkle_leaf(bytes_of(data, sizeof data), leaf);
}

void tree_leaf_of(const struct tree_entry *entry, uint8_t leaf[SHA256_SIZE])
{
    struct tree_head head = {0};
    sha256_init(&head.sha);
    tree_leaf_after(&head, entry, leaf);
}
