/* An entry: the payload of a command record. It holds the bytes of the draft as the client sent
 * them, and beside them what the leader adds when it accepts the call. Pure; any thread. */
#ifndef JOURNAL_ENTRY_ENTRY_H
#define JOURNAL_ENTRY_ENTRY_H

#include "journal/entry/submission.h"

enum {
    ENTRY_SALT_KEY_SIZE = 32,
    /* A new entry decodes within this limit. The validator's limit is several times higher. */
    ENTRY_ARENA_LIMIT = 32 << 20,
};

struct frozen_type;

/* The fields that the leader adds to a draft. */
struct entry_stamp {
    int64_t recorded_at_ms;
    const Zhurnal__V1__Principal *principal;
    uint64_t received_by; /* The node that the client called. */
    uint64_t leader;
    uint32_t level;
    uint32_t clock_epoch;
    bool clock_untrusted;
    /* Fresh random bytes for each entry. Parts without a salt get one that is made from them. */
    uint8_t salt_key[ENTRY_SALT_KEY_SIZE];
};

/* Encodes a submission that was parsed within SUBMISSION_ARENA_LIMIT. The caller frees *payload.
 * Fails with STATUS_NO_MEMORY, or STATUS_TOO_LARGE if decoding would exceed ENTRY_ARENA_LIMIT. */
int entry_encode(const struct submission *submission, const struct entry_stamp *stamp,
    uint8_t **payload, size_t *size);

/* Each of these decodes only one field of the payload. Returns 0 if the field is missing. */
int64_t entry_recorded_at(struct bytes payload);
uint64_t entry_session(struct bytes payload);
uint64_t entry_school(struct bytes payload);

/* Returns the feature level that the leader wrote into the entry. The level may be raised before
 * the entry is validated, but an entry is never under way long enough for several raises. */
uint32_t entry_stamped_level(struct bytes payload);
bool entry_is_of_level_1(struct bytes payload);

/* A decoded entry. draft and principal are in the arena, slice is borrowed from the payload. */
struct entry {
    struct bytes payload;
    struct bytes slice; /* The draft as received. */
    const Zhurnal__V1__Draft *draft;
    const Zhurnal__V1__Principal *principal;
    int64_t recorded_at_ms;
    bool is_plain; /* The draft is known to have the usual encoding (proto/codec/decode.h). */
};

/* Decodes what the rules read, without the fields that are newer than the entry. Does not decode
 * sealed parts, and does not check the limits of submission_check_draft(). STATUS_OK,
 * STATUS_MALFORMED, STATUS_TOO_LARGE when the arena reaches its limit, or STATUS_NO_MEMORY. */
int entry_decode(struct bytes payload, struct arena *arena, struct entry *entry);

/* entry_decode_as() is entry_decode() for the validator. It decodes only the fields that one
 * feature level knows, and charges the arena fixed sizes (levels.h), whatever sizeof says. */
struct entry_types {
    const struct frozen_type *draft, *principal;
    uint32_t level;
};
int entry_decode_as(const struct entry_types *types, struct bytes payload, struct arena *arena,
    struct entry *entry);

struct tree_head;

/* The hash that identifies a repeated draft. It covers the draft's field, with tag and size. */
void entry_hash_draft(struct bytes draft, uint8_t hash[SHA256_SIZE]);
/* Computes entry_hash_draft() and the SHA-256 of the payload, which begins with the draft, in one
 * pass. *head gets the hash state after the draft, to be reused for the school's Merkle leaf. */
void entry_hash(const struct entry *entry, uint8_t of_draft[SHA256_SIZE],
    uint8_t of_payload[SHA256_SIZE], struct tree_head *head);

/* True if the submission repeats the recorded entry: the bytes of the draft and all parts are
 * equal, whichever session sends them. Salts are compared only where the client sent them. So the
 * text of an erased part is compared only if the client has sent the salt, which the log no longer
 * has. */
bool entry_same(const struct submission *submission, struct bytes payload);

/* True if the entry holds personal text, encrypted or not. */
bool entry_has_parts(struct bytes payload);
/* True if the part is not marked as clear text. Nodes write such a part only to erase it. */
bool entry_lacks_text(struct bytes sealed);
/* Returns for how many parts of the entry entry_lacks_text() is true. */
size_t entry_count_lacking(struct bytes payload);
/* Returns all personal parts, borrowed from payload. Part number 1 is the first. The list is in the
 * arena, or NULL if the arena is full. entry_parts() returns their texts instead. */
struct bytes *entry_sealed(struct bytes payload, struct arena *arena, size_t *count);
struct bytes *entry_parts(struct bytes payload, struct arena *arena, size_t *count);
/* The text of a part; an encrypted one is empty. */
struct bytes entry_text(struct bytes sealed);

#endif
