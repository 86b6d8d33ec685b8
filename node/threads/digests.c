#include "node/threads/digests.h"

#include <assert.h>
#include <stdbool.h>
#include <string.h>

/* Whether index is one of the two newest multiples of 16, of 256, of 4,096 or of 65,536. */
static bool is_kept(uint64_t index, uint64_t newest)
{
    uint64_t step = DIGESTS_STEP;
    for (unsigned level = 0; level < DIGESTS_LEVELS; level++) {
        if (index % step == 0 && newest / step - index / step < 2) {
            return true;
        }
        step *= DIGESTS_STEP;
    }
    return false;
}

void digests_add(struct digests *digests, uint64_t index, const uint8_t digest[SHA256_SIZE])
{
    assert(index % DIGESTS_STEP == 0);

    size_t kept = 0;
    for (size_t i = 0; i < digests->count; i++) {
        if (is_kept(digests->at[i].index, index)) {
            digests->at[kept++] = digests->at[i];
        }
    }
    assert(kept < DIGESTS_MAX);
    digests->at[kept].index = index;
    memcpy(digests->at[kept].digest, digest, SHA256_SIZE);
    digests->count = kept + 1;
}
