#include "proto/proof/receipt.h"

#include "base/integer.h"
#include "proto/proof/proof_text.h"

#include <inttypes.h>
#include <stdio.h>

enum { HEAD_SIZE = 256, BASE64_MAX = BASE64_SIZE(TREE_LEAF_DATA_SIZE) + 1 };

static bool add(struct buffer *text, const char *piece)
{
    return buffer_append(text, piece, strlen(piece)) == STATUS_OK;
}

int receipt_write(const struct receipt *receipt, struct buffer *text)
{
    char head[HEAD_SIZE];
    char digits[BASE64_MAX];
    (void)snprintf(head, sizeof head, RECEIPT_FIRST_LINE "\nextra %s\nindex %" PRIu64 "\n",
        proof_base64(receipt->leaf_data, TREE_LEAF_DATA_SIZE, digits), receipt->school_index - 1);
    bool ok = add(text, head);
    for (size_t i = 0; ok && i < receipt->proof.count; i++) {
        ok = add(text, proof_base64(receipt->proof.hashes[i], SHA256_SIZE, digits)) &&
            add(text, "\n");
    }
    return ok && add(text, "\n") ? buffer_append(text, receipt->note.data, receipt->note.size)
                                 : STATUS_NO_MEMORY;
}

static bool take_base64(struct bytes *rest, uint8_t *out, size_t size)
{
    struct bytes line;
    return proof_take_until(rest, '\n', &line) && proof_unbase64(line, out, size);
}

static bool take_proof(struct bytes *rest, struct merkle_proof *proof)
{
    uint8_t hash[SHA256_SIZE];
    while (!proof_take_word(rest, "\n")) {
        if (!take_base64(rest, hash, sizeof hash) ||
            !merkle_proof_add(proof, bytes_of(hash, sizeof hash))) {
            return false;
        }
    }
    return true;
}

int receipt_parse(struct bytes text, struct receipt *receipt, struct error *err)
{
    uint8_t leaf[SHA256_SIZE];
    uint64_t position = 0;
    *receipt = (struct receipt){0};
    if (!proof_take_word(&text, RECEIPT_FIRST_LINE "\n")) {
        return error_set(err, STATUS_INVALID, "a receipt begins with the line " RECEIPT_FIRST_LINE);
    }
    if (!proof_take_word(&text, "extra ") ||
        !take_base64(&text, receipt->leaf_data, TREE_LEAF_DATA_SIZE) ||
        !proof_take_word(&text, "index ") || !proof_take_number(&text, '\n', &position) ||
        !take_proof(&text, &receipt->proof)) {
        return error_set(
            err, STATUS_INVALID, "the receipt is damaged: one of its lines is cut or changed");
    }
    receipt->school_index = position + 1;
    receipt->note = text;
    if (checkpoint_parse(text, &receipt->checkpoint, err) != STATUS_OK) {
        return error_wrap(err, STATUS_INVALID, "the receipt is damaged");
    }
    merkle_leaf(bytes_of(receipt->leaf_data, TREE_LEAF_DATA_SIZE), leaf);
    return merkle_is_included(
               leaf, position, receipt->checkpoint.size, receipt->checkpoint.root, &receipt->proof)
        ? STATUS_OK
        : error_set(err, STATUS_CORRUPT,
              "the receipt is damaged or forged: its hashes do not match the root hash of its "
              "checkpoint");
}

uint64_t receipt_index(const uint8_t leaf_data[TREE_LEAF_DATA_SIZE])
{
    return get_u64_be(leaf_data + sizeof(uint32_t));
}

bool receipt_is_same_entry(
    const uint8_t a[TREE_LEAF_DATA_SIZE], const uint8_t b[TREE_LEAF_DATA_SIZE])
{
    return memcmp(a, b, TREE_LEAF_DATA_SIZE - SHA256_SIZE) == 0;
}
