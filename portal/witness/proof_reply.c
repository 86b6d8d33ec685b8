#include "portal/witness/proof_reply.h"

#include "base/file.h"
#include "proto/proof/merkle.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

bool proof_reply_checkpoint(const Zhurnal__V1__GetProofResponse *reply, struct checkpoint *served)
{
    struct error err;
    return checkpoint_parse(bytes_of_text(reply->checkpoint), served, &err) == STATUS_OK;
}

bool proof_reply_continues(const Zhurnal__V1__GetProofResponse *reply, const struct checkpoint *old)
{
    struct checkpoint served;
    struct merkle_proof proof = {0};
    bool ok = proof_reply_checkpoint(reply, &served);
    for (size_t i = 0; ok && i < reply->n_consistency; i++) {
        const ProtobufCBinaryData *hash = &reply->consistency[i];
        ok = merkle_proof_add(&proof, bytes_of(hash->data, hash->len));
    }
    return ok && merkle_is_consistent(old->size, old->root, served.size, served.root, &proof);
}

static bool has_key(const struct note_keys *keys, const struct note_key *key)
{
    for (size_t i = 0; i < keys->count; i++) {
        if (note_key_equal(&keys->keys[i], key)) {
            return true;
        }
    }
    return false;
}

/* The last key is the current signing key, so it is added first in case not all keys fit. */
void proof_reply_add_keys(const Zhurnal__V1__GetProofResponse *reply, struct note_keys *keys)
{
    for (size_t i = reply->n_keys; i > 0 && keys->count < NOTE_KEYS_MAX; i--) {
        const char *line = reply->keys[i - 1];
        struct note_key key;
        struct error err;
        if (note_key_parse(bytes_of_text(line), &key, &err) == STATUS_OK &&
            key.type == NOTE_KEY_LOG && !has_key(keys, &key)) {
            keys->keys[keys->count++] = key;
        }
    }
}

void proof_reply_own_keys(const char *authority, struct note_keys *keys)
{
    enum { TEXT_MAX = 2 * NOTE_KEYS_MAX * NOTE_KEY_TEXT_SIZE };
    char path[PATH_MAX];
    struct buffer text = {0};
    struct error err;
    const char *slash = strrchr(authority, '/');
    (void)snprintf(path, sizeof path, "%.*slog.pub",
        slash != NULL ? (int)(slash + 1 - authority) : 0, authority);
    if (file_read_part(path, 0, TEXT_MAX, &text, &err) != STATUS_OK || text.size == 0 ||
        note_keys_parse(buffer_bytes(&text), keys, &err) != STATUS_OK) {
        keys->count = 0;
    }
    buffer_deinit(&text);
}
