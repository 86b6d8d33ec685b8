/* The printed erasure record (акт об уничтожении) and its extract from the log, with the details
 * that Roskomnadzor's order 179 of 28 October 2022 requires.
 *
 * The sheets name people by their numbers alone: they are kept for years, and an operator prints
 * them too. The name, and what the journal does not know, such as addresses, are left to fill in.
 *
 * Pure. */
#ifndef NODE_ERASURE_SHEETS_H
#define NODE_ERASURE_SHEETS_H

#include "base/arena.h"
#include "rpc/cluster/health/erasure.h"
#include <zhurnal/v1/erasure_lists.pb-c.h>

struct sheets_facts {
    const Zhurnal__V1__Erasure *erasure; /* In the state ERASED. */
    const Zhurnal__V1__CountTextsResponse *counts;
    const struct cluster_erasure *progress;
    const char *placeholder; /* What pages show for the person's hidden name. NULL: not hidden. */
    const uint8_t *cluster;  /* UUID_SIZE bytes. */
    int64_t now_ms;          /* When the members were asked. */
};

/* Sets out->sheets, in the arena. False: out of memory. */
bool sheets_make(
    const struct sheets_facts *facts, struct arena *arena, Zhurnal__V1__GetActResponse *out);

#endif
