/* Encrypts backups, so that only the owner of a private key can read them. Each backup has a random
 * key of its own, which is sealed to the owner's public key (libsodium: crypto_box_seal). The
 * blocks of the backup form one secretstream (XChaCha20-Poly1305). So a block that was changed,
 * left out or put elsewhere does not open.
 *
 * Nodes know only the public key. A private key is a file with one line of 64 hexadecimal digits.
 *
 * Threads: one at a time for each seal. */
#ifndef STORAGE_BACKUP_CIPHER_H
#define STORAGE_BACKUP_CIPHER_H

#include "base/bytes.h"
#include "base/status.h"

#include <sodium.h>

enum {
    BACKUP_CIPHER_KEY_SIZE = crypto_box_PUBLICKEYBYTES, /* The size of a public or private key. */
    BACKUP_CIPHER_SEALED_KEY_SIZE =
        crypto_secretstream_xchacha20poly1305_KEYBYTES + crypto_box_SEALBYTES,
    BACKUP_CIPHER_HEADER_SIZE = crypto_secretstream_xchacha20poly1305_HEADERBYTES,
    BACKUP_CIPHER_MORE =
        crypto_secretstream_xchacha20poly1305_ABYTES, /* The bytes that a block grows by. */
};

/* Makes a key pair, and writes the private key to a file that only its owner can read.
 * STATUS_EXISTS: the file exists. */
int backup_cipher_key_create(
    const char *path, uint8_t public_key[BACKUP_CIPHER_KEY_SIZE], struct error *err);
/* Reads the private key. The caller wipes it with sodium_memzero(). */
int backup_cipher_key_read(
    const char *path, uint8_t private_key[BACKUP_CIPHER_KEY_SIZE], struct error *err);
/* Computes the public key that belongs to the private key in this file. */
int backup_cipher_key_public(
    const char *path, uint8_t public_key[BACKUP_CIPHER_KEY_SIZE], struct error *err);
/* Whether this is the key of an older example configuration. Nobody has its private key. */
bool backup_cipher_is_example(const uint8_t key[BACKUP_CIPHER_KEY_SIZE]);
/* Returns false for the example key, and for a key for which nothing can be encrypted. */
bool backup_cipher_is_recipient(const uint8_t key[BACKUP_CIPHER_KEY_SIZE]);

struct backup_cipher {
    crypto_secretstream_xchacha20poly1305_state stream; /* Private. */
};

int backup_cipher_begin(struct backup_cipher *seal, const uint8_t recipient[BACKUP_CIPHER_KEY_SIZE],
    uint8_t sealed_key[BACKUP_CIPHER_SEALED_KEY_SIZE], uint8_t header[BACKUP_CIPHER_HEADER_SIZE],
    struct error *err);
/* Begins to decrypt. STATUS_DENIED: the backup was not encrypted for this key. */
int backup_cipher_open(struct backup_cipher *seal,
    const uint8_t private_key[BACKUP_CIPHER_KEY_SIZE],
    const uint8_t sealed_key[BACKUP_CIPHER_SEALED_KEY_SIZE],
    const uint8_t header[BACKUP_CIPHER_HEADER_SIZE], struct error *err);

/* Encrypts a block into out, which has BACKUP_CIPHER_MORE bytes more. `with` is associated data: it
 * is not encrypted, but decryption needs the same bytes. */
void backup_cipher_push(
    struct backup_cipher *seal, struct bytes block, struct bytes with, bool last, uint8_t *out);
/* Decrypts a block into out, which has BACKUP_CIPHER_MORE bytes less. Returns false if this is not
 * the block that was encrypted at this position. */
bool backup_cipher_pull(
    struct backup_cipher *seal, struct bytes block, struct bytes with, bool last, uint8_t *out);

#endif
