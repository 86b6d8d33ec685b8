/* A message that only the holder of one private key can read: the sealed box of libsodium. It does
 * not say who has written it. Threads: any. */
#ifndef PROTO_CREDENTIALS_SEALED_BOX_H
#define PROTO_CREDENTIALS_SEALED_BOX_H

#include "base/buffer.h"

enum { SEALED_BOX_KEY_SIZE = 32 };

/* A key pair. Wipe it after use. */
struct sealed_box_keys {
    uint8_t public_key[SEALED_BOX_KEY_SIZE], private_key[SEALED_BOX_KEY_SIZE];
};

void sealed_box_make_keys(struct sealed_box_keys *keys);

/* Both append to out. They return false if there is no memory, or the key is wrong. */
bool sealed_box_seal(
    const uint8_t public_key[SEALED_BOX_KEY_SIZE], struct bytes clear, struct buffer *out);
bool sealed_box_open(const struct sealed_box_keys *keys, struct bytes sealed, struct buffer *out);

#endif
