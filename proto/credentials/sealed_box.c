#include "proto/credentials/sealed_box.h"

#include "base/uuid.h"

#include <sodium.h>

void sealed_box_make_keys(struct sealed_box_keys *keys)
{
    random_bytes(keys->private_key, sizeof keys->private_key);
    (void)crypto_scalarmult_base(keys->public_key, keys->private_key);
}

bool sealed_box_seal(
    const uint8_t public_key[SEALED_BOX_KEY_SIZE], struct bytes clear, struct buffer *out)
{
    uint8_t *room = buffer_reserve(out, clear.size + crypto_box_SEALBYTES);
    if (room == NULL || sodium_init() < 0 ||
        crypto_box_seal(room, clear.data, clear.size, public_key) != 0) {
        return false;
    }
    buffer_commit(out, clear.size + crypto_box_SEALBYTES);
    return true;
}

bool sealed_box_open(const struct sealed_box_keys *keys, struct bytes sealed, struct buffer *out)
{
    uint8_t *room = sealed.size >= crypto_box_SEALBYTES ? buffer_reserve(out, sealed.size) : NULL;
    if (room == NULL || sodium_init() < 0 ||
        crypto_box_seal_open(room, sealed.data, sealed.size, keys->public_key, keys->private_key) !=
            0) {
        return false;
    }
    buffer_commit(out, sealed.size - crypto_box_SEALBYTES);
    return true;
}
