/* Compares what two witnesses hold. It calls no node, and changes nothing.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_WITNESS_COMPARE_H
#define CLI_AUDIT_WITNESS_COMPARE_H

#include "cli/audit/witness/round.h"

void witness_compare(
    const char *dir, const char *other, const struct witness_wish *wish, struct findings *findings);

#endif
