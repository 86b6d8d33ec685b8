/* The keys by which a command checks the signature of a checkpoint, and the call that gets one.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_LOG_KEYS_H
#define CLI_AUDIT_LOG_KEYS_H

#include "cli/client/session.h"
#include "proto/proof/checkpoint.h"
#include <zhurnal/v1/proof.pb-c.h>

/* Reads `file`, or if that is NULL log.pub in the directory of --tls. If there is no such file
 * either, keys->count is 0. Returns an exit code, after printing any error. */
int log_keys_load(const struct context *context, const char *file, struct note_keys *keys);

/* Verifies and parses the checkpoint in an answer. If `keys` is empty, takes the keys that the node
 * sends, trusting the node's certificate. Returns an exit code, like log_keys_load(). */
int log_keys_open(struct note_keys *keys, const Zhurnal__V1__GetProofResponse *answer,
    uint64_t school, struct checkpoint *checkpoint);

#endif
