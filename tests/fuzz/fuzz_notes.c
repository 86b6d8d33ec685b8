/* Keys, checkpoints, alarms and proofs, as a node, a witness or a stranger may send them. */
#include "base/integer.h"
#include "proto/proof/alarm.h"
#include "proto/proof/merkle.h"
#include "tests/fuzz/input.h"

static bool is_text(struct bytes bytes, const char *text)
{
    return bytes_equal(bytes, bytes_of(text, strlen(text)));
}

static void read_text(struct bytes text)
{
    struct witness_alarm alarm;
    char again[ALARM_TEXT_SIZE];
    if (alarm_parse_text(text, &alarm)) {
        expect(is_text(text, alarm_text(&alarm, again)));
        expect(!checkpoint_parse_text(text, &alarm.shown));
    }
    if (checkpoint_parse_text(text, &alarm.shown)) {
        expect(is_text(text, checkpoint_text(&alarm.shown, again)));
    }
}

static void read_note(struct bytes whole, const struct note_keys *keys)
{
    struct signed_note note;
    struct signed_note again;
    struct buffer kept = {0};
    if (signed_note_parse(whole, &note, NULL) != STATUS_OK) {
        return;
    }
    read_text(note.text);
    if (signed_note_verify_any(&note, keys, NULL) == STATUS_OK) {
        expect(signed_note_keep(&note, keys, &kept) == STATUS_OK);
        expect(signed_note_parse(buffer_bytes(&kept), &again, NULL) == STATUS_OK);
        expect(signed_note_verify_any(&again, keys, NULL) == STATUS_OK);
    }
    buffer_deinit(&kept);
}

/* Two sizes, and then hashes. */
static void read_proof(struct bytes bytes)
{
    enum { HEAD = 2 * (sizeof(uint64_t) + SHA256_SIZE) };
    struct merkle_proof proof = {0};
    if (bytes.size < HEAD) {
        return;
    }
    for (size_t at = HEAD; at + SHA256_SIZE <= bytes.size; at += SHA256_SIZE) {
        (void)merkle_proof_add(&proof, bytes_of(bytes.data + at, SHA256_SIZE));
    }
    uint64_t first = get_u64_le(bytes.data);
    uint64_t size = get_u64_le(bytes.data + sizeof first);
    const uint8_t *hash = bytes.data + 2 * sizeof first;
    expect(!merkle_is_included(hash, first, size, hash + SHA256_SIZE, &proof) || first < size);
    expect(!merkle_is_consistent(first, hash, size, hash + SHA256_SIZE, &proof) || first <= size);
}

/* The input is a file of keys, a NUL, and a note. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct note_keys keys;
    struct note_signer signer;
    const uint8_t *end = size > 0 ? memchr(data, '\0', size) : NULL;
    const struct bytes head = bytes_of(data, end != NULL ? (size_t)(end - data) : size);
    (void)note_signer_parse(head, &signer, NULL);
    if (note_keys_parse(head, &keys, NULL) != STATUS_OK) {
        keys.count = 0;
    }
    read_text(head);
    if (end != NULL) {
        read_note(bytes_of(end + 1, size - head.size - 1), &keys);
    }
    read_proof(bytes_of(data, size));
    return 0;
}
