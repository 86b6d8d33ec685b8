/* Signed notes and their keys, as https://c2sp.org/signed-note defines them, with Ed25519:
 *
 *     <text: one or more lines>
 *     <an empty line>
 *     — <key name> <base64 of key id ‖ signature>
 *
 * A cluster signs with a key of the type NOTE_KEY_LOG. A witness has one of the type
 * NOTE_KEY_WITNESS, whose signatures carry a time (https://c2sp.org/tlog-cosignature).
 *
 * Pure; any thread. Every text that is parsed may come from anybody. */
#ifndef PROTO_PROOF_SIGNED_NOTE_H
#define PROTO_PROOF_SIGNED_NOTE_H

#include "base/buffer.h"
#include "base/status.h"

enum {
    NOTE_NAME_SIZE = 128,     /* The size of a key's name, with the NUL. */
    NOTE_KEY_TEXT_SIZE = 200, /* The size of a public or private key as text, with the NUL. */
    NOTE_KEYS_MAX = 32,
    NOTE_SIGNATURES_MAX = 100,
    NOTE_SIZE_MAX = 128 << 10,
};

enum note_key_type { NOTE_KEY_LOG = 1, NOTE_KEY_WITNESS = 4 };

/* A public key, which the standard calls a verifier key. */
struct note_key {
    char name[NOTE_NAME_SIZE];
    uint32_t id;
    enum note_key_type type;
    uint8_t public_key[32];
};

struct note_keys {
    size_t count;
    struct note_key keys[NOTE_KEYS_MAX];
};

/* A private key. Erase it with note_signer_wipe(). */
struct note_signer {
    struct note_key key;
    uint8_t secret[64];
};

/* ---- keys. The parsers ignore white space around a key, and return STATUS_INVALID. ---- */

/* Writes the public key as "<name>+<id>+<base64>". Returns out. */
char *note_key_text(const struct note_key *key, char out[NOTE_KEY_TEXT_SIZE]);
int note_key_parse(struct bytes text, struct note_key *key, struct error *err);
bool note_key_equal(const struct note_key *a, const struct note_key *b);
/* Parses a file such as log.pub, which has one key on each line, and at least one. Empty lines,
 * lines that begin with # and repeated keys are skipped. */
int note_keys_parse(struct bytes text, struct note_keys *keys, struct error *err);

/* Makes a new key. STATUS_INVALID: the name is not printable ASCII without spaces and pluses. */
int note_signer_make(
    struct note_signer *signer, const char *name, enum note_key_type type, struct error *err);
/* Writes "PRIVATE+KEY+<name>+<id>+<base64>", as Go's sumdb/note does. Returns out. */
char *note_signer_text(const struct note_signer *signer, char out[NOTE_KEY_TEXT_SIZE]);
int note_signer_parse(struct bytes text, struct note_signer *signer, struct error *err);
void note_signer_wipe(struct note_signer *signer);

/* ---- notes ---- */

/* A parsed note. Both fields point into the bytes that were parsed. */
struct signed_note {
    struct bytes text;       /* The text with its last newline, without the empty line. */
    struct bytes signatures; /* The lines of the signatures. */
};

/* Parses a note without checking any signature. STATUS_INVALID: this is not a signed note. */
int signed_note_parse(struct bytes whole, struct signed_note *note, struct error *err);

/* STATUS_OK: the key has signed the note. STATUS_NOT_FOUND: no line names the key. STATUS_CORRUPT:
 * a line names it, and the signature is wrong. *time gets the time of a witness's signature, in
 * seconds since 1970, and 0 for a log's; time may be NULL. */
int signed_note_verify(const struct signed_note *note, const struct note_key *key, int64_t *time);
/* Verifies with several keys: one must have signed, and none of their signatures may be wrong. */
int signed_note_verify_any(
    const struct signed_note *note, const struct note_keys *keys, struct error *err);

/* Returns the earliest time in a witness's signature, or 0 if none. It verifies no signature. */
int64_t signed_note_cosigned_at(const struct signed_note *note);

/* Appends the note to `out` with the signatures of these keys only, one for each. */
int signed_note_keep(
    const struct signed_note *note, const struct note_keys *keys, struct buffer *out);

/* `note` holds a text that ends with a newline. This appends the empty line and a signature. time
 * is for a witness's key only. Returns STATUS_OK or STATUS_NO_MEMORY. */
int signed_note_sign(struct buffer *note, const struct note_signer *signer, int64_t time);
/* Appends one more signature to the signed note in `note`. STATUS_INVALID: it holds no note. */
int signed_note_cosign(struct buffer *note, const struct note_signer *signer, int64_t time);

#endif
