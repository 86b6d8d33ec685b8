/* How a witness compares its stored ("held") history of a school with the one that a node shows.
 * Pure; any thread. */
#ifndef PROTO_PROOF_COMPARISON_H
#define PROTO_PROOF_COMPARISON_H

#include "base/bytes.h"

/* A recovery or a restore began this epoch, and declared that the school's first `kept` entries are
 * certain. */
struct proof_recovery {
    uint64_t epoch;
    uint64_t kept;
};

/* A school's history. The struct only points to the data, and does not own it. */
struct proof_history {
    struct bytes leaves; /* 32 bytes each, from the school's first entry on. */
    const struct proof_recovery *recoveries;
    size_t recovery_count;
};

/* The results of a comparison, from the least to the most serious. */
enum witness_word {
    WITNESS_SAME,    /* The node shows every entry that the witness has stored. */
    WITNESS_BEHIND,  /* The node lacks the last entries, and no recovery explains that. */
    WITNESS_LOST,    /* The first difference is among the entries that a recovery may lose. */
    WITNESS_CHANGED, /* An entry differs, and no recovery explains that. */
};

#define COMPARISON_NO_LIMIT UINT64_MAX

struct proof_comparison {
    enum witness_word word;
    uint64_t entry;     /* The school_index of the first held entry that differs or is missing. */
    uint64_t differing; /* How many held entries differ or are missing. Both are 0 for "same". */
    uint64_t limit;     /* How many entries must be equal in both histories: comparison_limit(). */
};

/* Returns how many entries must be equal in both histories: the least `kept` of the recoveries that
 * only one of them has, or COMPARISON_NO_LIMIT. It reads no leaves. */
uint64_t comparison_limit(const struct proof_history *held, const struct proof_history *shown);

struct proof_comparison comparison_of(
    const struct proof_history *held, const struct proof_history *shown);

/* Returns the static text "same", "behind", "lost" or "changed". */
const char *witness_word_text(enum witness_word word);

#endif
