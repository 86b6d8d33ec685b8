#include "proto/proof/comparison.h"

#include "base/sha256.h"

#include <assert.h>

/* Whether the history has this recovery. Two restores of one backup can get the same epoch, so the
 * number of kept entries must agree too. */
static bool knows(const struct proof_history *history, struct proof_recovery recovery)
{
    for (size_t i = 0; i < history->recovery_count; i++) {
        if (history->recoveries[i].epoch == recovery.epoch &&
            history->recoveries[i].kept == recovery.kept) {
            return true;
        }
    }
    return false;
}

static uint64_t least_unknown(
    const struct proof_history *history, const struct proof_history *other, uint64_t limit)
{
    for (size_t i = 0; i < history->recovery_count; i++) {
        if (history->recoveries[i].kept < limit && !knows(other, history->recoveries[i])) {
            limit = history->recoveries[i].kept;
        }
    }
    return limit;
}

uint64_t comparison_limit(const struct proof_history *held, const struct proof_history *shown)
{
    return least_unknown(held, shown, least_unknown(shown, held, COMPARISON_NO_LIMIT));
}

struct proof_comparison comparison_of(
    const struct proof_history *held, const struct proof_history *shown)
{
    assert(held->leaves.size % SHA256_SIZE == 0 && shown->leaves.size % SHA256_SIZE == 0);
    struct proof_comparison result = {.word = WITNESS_SAME, .limit = comparison_limit(held, shown)};
    for (size_t at = 0; at < held->leaves.size; at += SHA256_SIZE) {
        if (at >= shown->leaves.size ||
            memcmp(held->leaves.data + at, shown->leaves.data + at, SHA256_SIZE) != 0) {
            result.entry = result.differing++ == 0 ? at / SHA256_SIZE + 1 : result.entry;
        }
    }
    if (result.differing == 0) {
        return result;
    }
    if (result.entry > result.limit) {
        result.word = WITNESS_LOST;
    } else {
        bool is_missing = result.entry > shown->leaves.size / SHA256_SIZE;
        result.word = is_missing ? WITNESS_BEHIND : WITNESS_CHANGED;
    }
    return result;
}

const char *witness_word_text(enum witness_word word)
{
    static const char *const words[] = {[WITNESS_SAME] = "same",
        [WITNESS_BEHIND] = "behind",
        [WITNESS_LOST] = "lost",
        [WITNESS_CHANGED] = "changed"};
    assert(word <= WITNESS_CHANGED);
    return words[word];
}
