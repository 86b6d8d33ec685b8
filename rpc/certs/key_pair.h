/* Keys that get their certificate from an authority on another computer. Any thread. */
#ifndef RPC_CERTS_KEY_PAIR_H
#define RPC_CERTS_KEY_PAIR_H

#include "base/buffer.h"
#include "base/status.h"

/* A P-256 key that has no certificate yet. */
struct key_pair {
    struct buffer key;        /* The private key in PEM. */
    struct buffer public_key; /* A SubjectPublicKeyInfo in DER. */
};

/* Call key_pair_deinit() in every case. It erases the key from memory. */
int key_pair_make(struct key_pair *pair, struct error *err);
void key_pair_deinit(struct key_pair *pair);

/* Appends the SubjectPublicKeyInfo of a certificate to out. Both are in DER. */
int key_pair_public_of(struct bytes certificate, struct buffer *out, struct error *err);

#endif
