/* A checkpoint says how many entries a school has, and what the root of their tree is. It is the
 * text of a signed note (https://c2sp.org/tlog-checkpoint), without extension lines:
 *
 *     zhurnal/<cluster, 32 hexadecimal digits>/<school, decimal>/<epoch, decimal>
 *     <size>
 *     <root, base64>
 *
 * The first line is its origin. Pure; any thread. */
#ifndef PROTO_PROOF_CHECKPOINT_H
#define PROTO_PROOF_CHECKPOINT_H

#include "base/sha256.h"
#include "base/uuid.h"
#include "proto/proof/signed_note.h"

enum { CHECKPOINT_TEXT_SIZE = 160, CHECKPOINT_KEY_NAME_SIZE = 8 + 2 * UUID_SIZE + 1 };

struct checkpoint {
    uint8_t cluster[UUID_SIZE];
    uint64_t school;
    uint64_t epoch;
    uint64_t size;
    uint8_t root[SHA256_SIZE];
};

/* Writes "zhurnal/<cluster>", the name of the keys that sign its checkpoints. Returns out. */
char *checkpoint_key_name(const uint8_t cluster[UUID_SIZE], char out[CHECKPOINT_KEY_NAME_SIZE]);

/* Writes the three lines of the checkpoint. Returns out. */
char *checkpoint_text(const struct checkpoint *checkpoint, char out[CHECKPOINT_TEXT_SIZE]);
/* The reverse of checkpoint_text(). It accepts only what that function writes. */
bool checkpoint_parse_text(struct bytes text, struct checkpoint *checkpoint);

/* Writes the signed note to `note`, which must be empty. STATUS_OK or STATUS_NO_MEMORY. */
int checkpoint_sign(
    const struct checkpoint *checkpoint, const struct note_signer *signer, struct buffer *note);

/* Parses a signed note without checking any signature. STATUS_INVALID: it is not a checkpoint. */
int checkpoint_parse(struct bytes note, struct checkpoint *checkpoint, struct error *err);
/* Like checkpoint_parse(), but one of the keys must have signed the note, and must be a log key of
 * the cluster that the checkpoint names. STATUS_NOT_FOUND: no key has signed it. STATUS_CORRUPT: a
 * signature is wrong. The caller checks that the cluster and the school are the expected ones. */
int checkpoint_open(struct bytes note, const struct note_keys *log_keys,
    struct checkpoint *checkpoint, struct error *err);
/* Like checkpoint_open(), for a witness's cosignature. *time gets its time, in Unix seconds. */
int checkpoint_open_cosigned(struct bytes note, const struct note_key *witness,
    struct checkpoint *checkpoint, int64_t *time, struct error *err);

#endif
