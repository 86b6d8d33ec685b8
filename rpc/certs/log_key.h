/* The files of the key with which nodes sign checkpoints. Both are stored beside the certificates.
 *
 *     log.key  the private key. The authority's directory and the nodes have it.
 *     log.pub  one verifier key a line: every key that the cluster has had, the newest last.
 *
 * Threads: any. Every error has a sentence that names the file. */
#ifndef RPC_CERTS_LOG_KEY_H
#define RPC_CERTS_LOG_KEY_H

#include "base/uuid.h"
#include "proto/proof/signed_note.h"

#define LOG_KEY_FILE        "log.key"
#define LOG_KEY_PUBLIC_FILE "log.pub"

/* The private key that signs checkpoints, and all public keys. Erase it with log_key_wipe(). */
struct log_keys {
    struct note_signer signer;
    struct note_keys keys; /* The signer's public key is among these. */
};

/* Reads dir/log.pub. STATUS_NOT_FOUND: there is no such file. */
int log_key_read_public(const char *dir, struct note_keys *keys, struct error *err);

/* Reads dir/log.key, which must be a key of this cluster, and dir/log.pub if it is there.
 * STATUS_NOT_FOUND: there is no log.key. */
int log_key_read(
    const char *dir, const uint8_t cluster[UUID_SIZE], struct log_keys *key, struct error *err);
/* Like log_key_read(), for the contents of the two files. public_text may be empty. */
int log_key_parse(struct bytes private_text, struct bytes public_text,
    const uint8_t cluster[UUID_SIZE], struct log_keys *key, struct error *err);

/* Makes a new key, and saves it in dir. The lines that dir/log.pub has stay before the new one. */
int log_key_create(const char *dir, const uint8_t cluster[UUID_SIZE], struct error *err);
/* Removes log.key and log.pub, and what an interrupted write has left of them. */
void log_key_remove(const char *dir);

/* Both functions replace their files atomically, and flush them. log.pub is written first, so that
 * no crash leaves a key that signs and is not listed. */
int log_key_save(const char *dir, const struct log_keys *key, struct error *err);
int log_key_save_public(const char *dir, const struct note_keys *keys, struct error *err);

/* Appends the text of log.pub. Returns STATUS_OK or STATUS_NO_MEMORY. */
int log_key_public_text(const struct note_keys *keys, struct buffer *out);

/* Appends a key to the list, unless it is there. STATUS_INVALID: the key does not sign for this
 * cluster, or the list is full. */
int log_key_list(struct note_keys *keys, const struct note_key *key,
    const uint8_t cluster[UUID_SIZE], struct error *err);

/* Returns the key's index in the list, from 0, or keys->count if it is not there. */
size_t log_key_place(const struct note_keys *keys, const struct note_key *key);

void log_key_wipe(struct log_keys *key);

#endif
