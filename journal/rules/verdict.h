/* A verdict: the answer to one command. Every node computes the same one from the log alone.
 *
 * A refusal names its rule by a number. The number is hashed into the log, so it never gets another
 * meaning. The sentence may be improved at any time. Pure; any thread. */
#ifndef JOURNAL_RULES_VERDICT_H
#define JOURNAL_RULES_VERDICT_H

#include "base/arena.h"
#include "base/bytes.h"
#include "base/sha256.h"
#include <zhurnal/v1/entry.pb-c.h>

/* The names come from refusals.def, and the numbers from zhurnal.v1.Rule. */
enum rule {
#define RULE(name, grpc, english, russian) RULE_##name = ZHURNAL__V1__RULE__RULE_##name,
#include "journal/rules/refusals.def"
#undef RULE
};

/* The numbers are those of zhurnal.v1.Outcome. */
enum verdict_outcome {
    VERDICT_ACCEPTED = 1,
    VERDICT_REFUSED = 2,
    VERDICT_DUPLICATE = 3,
};

struct event_verdict {
    uint8_t timeliness; /* A zhurnal.v1.Timeliness. */
    int64_t due_at_ms;
    uint32_t warnings;
};

struct verdict {
    enum verdict_outcome outcome;
    uint32_t rule;   /* An enum rule, or a number that only a newer version knows. */
    uint32_t event;  /* The event at fault, from 1; 0: none. */
    uint64_t about;  /* The id that the refusal speaks of; 0: none. Not hashed. */
    uint32_t kind;   /* The kind of the event at fault; 0: not known. Not hashed. */
    uint64_t school; /* 0: the cluster, or the payload does not decode. */
    /* The entry's number in its school, from 1. 0: it does not decode, or is only tried. */
    uint64_t school_index;
    uint8_t school_chain[SHA256_SIZE]; /* The leaf hash of the school's previous entry, or zeros. */
    uint64_t first_index; /* The index of the first entry with the same entry id; 0: none. */
    struct event_verdict *events; /* One for each event if accepted. Borrowed from an arena. */
    size_t count;
};

/* The hash that goes into the leaf, over: outcome u8 ‖ rule u32 ‖ event u32 ‖ school u64 ‖
 * school_index u64 ‖ school_chain ‖ first_index u64 ‖ n u32 ‖ n × (timeliness u8 ‖ due_at i64 ‖
 * warnings u32). */
void verdict_hash(const struct verdict *verdict, uint8_t out[SHA256_SIZE]);

/* Returns the verdict as a message in the arena, or NULL if memory is lacking. */
Zhurnal__V1__Verdict *verdict_to_message(const struct verdict *verdict, struct arena *arena);

/* Encodes a zhurnal.v1.Verdict into the arena. STATUS_OK or STATUS_NO_MEMORY. */
int verdict_encode(const struct verdict *verdict, struct arena *arena, struct bytes *out);

/* Decodes what verdict_encode() wrote. STATUS_OK, STATUS_CORRUPT or STATUS_NO_MEMORY. */
int verdict_decode(struct bytes encoded, struct arena *arena, struct verdict *verdict);

/* The gRPC status code of the answer: 0 unless the entry was refused. */
int verdict_grpc_code(const struct verdict *verdict);

enum verdict_language { VERDICT_ENGLISH, VERDICT_RUSSIAN };
enum { VERDICT_SENTENCE_SIZE = 512 };

/* Writes a sentence that says what is wrong, in which event, and what to do. Returns out. */
const char *verdict_sentence(
    const struct verdict *verdict, enum verdict_language language, char out[VERDICT_SENTENCE_SIZE]);

#endif
