#include "proto/proof/checkpoint.h"

#include "base/hex.h"
#include "proto/proof/proof_text.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

#define PREFIX "zhurnal/"

char *checkpoint_key_name(const uint8_t cluster[UUID_SIZE], char out[CHECKPOINT_KEY_NAME_SIZE])
{
    char digits[2 * UUID_SIZE + 1];
    snprintf(out, CHECKPOINT_KEY_NAME_SIZE, PREFIX "%s", hex_encode(cluster, UUID_SIZE, digits));
    return out;
}

char *checkpoint_text(const struct checkpoint *checkpoint, char out[CHECKPOINT_TEXT_SIZE])
{
    char name[CHECKPOINT_KEY_NAME_SIZE];
    char root[BASE64_SIZE(SHA256_SIZE) + 1];
    int size = snprintf(out, CHECKPOINT_TEXT_SIZE, "%s/%" PRIu64 "/%" PRIu64 "\n%" PRIu64 "\n%s\n",
        checkpoint_key_name(checkpoint->cluster, name), checkpoint->school, checkpoint->epoch,
        checkpoint->size, proof_base64(checkpoint->root, SHA256_SIZE, root));
    assert(size > 0 && size < CHECKPOINT_TEXT_SIZE);
    return out;
}

bool checkpoint_parse_text(struct bytes text, struct checkpoint *checkpoint)
{
    struct bytes cluster;
    struct bytes root;
    return proof_take_word(&text, PREFIX) && proof_take_until(&text, '/', &cluster) &&
        proof_unhex(cluster, checkpoint->cluster, UUID_SIZE) &&
        proof_take_number(&text, '/', &checkpoint->school) &&
        proof_take_number(&text, '\n', &checkpoint->epoch) &&
        proof_take_number(&text, '\n', &checkpoint->size) && proof_take_until(&text, '\n', &root) &&
        proof_unbase64(root, checkpoint->root, SHA256_SIZE) && text.size == 0;
}

int checkpoint_sign(
    const struct checkpoint *checkpoint, const struct note_signer *signer, struct buffer *note)
{
    assert(note->size == 0 && signer->key.type == NOTE_KEY_LOG);
    char text[CHECKPOINT_TEXT_SIZE];
    checkpoint_text(checkpoint, text);
    int status = buffer_append(note, text, strlen(text));
    return status != STATUS_OK ? status : signed_note_sign(note, signer, 0);
}

static int parse(
    struct bytes whole, struct signed_note *note, struct checkpoint *checkpoint, struct error *err)
{
    int status = signed_note_parse(whole, note, err);
    if (status == STATUS_OK && !checkpoint_parse_text(note->text, checkpoint)) {
        return error_set(err, STATUS_INVALID, "the signed note is not a checkpoint of zhurnal");
    }
    return status;
}

int checkpoint_parse(struct bytes note, struct checkpoint *checkpoint, struct error *err)
{
    struct signed_note parsed;
    return parse(note, &parsed, checkpoint, err);
}

int checkpoint_open(struct bytes note, const struct note_keys *log_keys,
    struct checkpoint *checkpoint, struct error *err)
{
    struct signed_note parsed;
    int status = parse(note, &parsed, checkpoint, err);
    if (status != STATUS_OK) {
        return status;
    }
    char name[CHECKPOINT_KEY_NAME_SIZE];
    checkpoint_key_name(checkpoint->cluster, name);
    struct note_keys own = {0};
    for (size_t i = 0; i < log_keys->count; i++) {
        const struct note_key *key = &log_keys->keys[i];
        if (key->type == NOTE_KEY_LOG && strcmp(key->name, name) == 0) {
            own.keys[own.count++] = *key;
        }
    }
    status = signed_note_verify_any(&parsed, &own, err);
    if (status == STATUS_NOT_FOUND) {
        return error_set(err, status,
            "no key of log.pub has signed the checkpoint. If the cluster has a new log key, get "
            "the new log.pub from its administrator");
    }
    return status;
}

int checkpoint_open_cosigned(struct bytes note, const struct note_key *witness,
    struct checkpoint *checkpoint, int64_t *time, struct error *err)
{
    struct signed_note parsed;
    int status = parse(note, &parsed, checkpoint, err);
    if (status != STATUS_OK) {
        return status;
    }
    status = witness->type == NOTE_KEY_WITNESS ? signed_note_verify(&parsed, witness, time)
                                               : STATUS_NOT_FOUND;
    return status == STATUS_OK
        ? STATUS_OK
        : error_set(err, status, "the checkpoint has no valid cosignature of %s", witness->name);
}
