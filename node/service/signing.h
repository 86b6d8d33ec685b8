/* The key with which this node signs checkpoints, and SetLogKey, which gives it one.
 *
 * The node looks for log.key and log.pub in two places: beside its own key, where `cert issue` and
 * `join` put them, and in its data directory, where SetLogKey puts them. The second place wins,
 * unless the first one lists that key as an older one.
 *
 * Threads: the loop. */
#ifndef NODE_SERVICE_SIGNING_H
#define NODE_SERVICE_SIGNING_H

#include "node/common/config.h"
#include "rpc/certs/log_key.h"

/* The node's key for signing checkpoints. Zeroed at first. */
struct signing {
    bool has_key;
    struct log_keys key;
    char verifier[NOTE_KEY_TEXT_SIZE]; /* The public key as text. Empty without a key. */
    struct error failure;              /* Why there is no key, and what to do. */
    bool is_saving;                    /* A SetLogKey writes the files now. */
};

/* Reads the files. It changes nothing on the disk, and writes no line to the node's log.
 * STATUS_NOT_FOUND: neither place has a key. */
int signing_read(
    struct signing *signing, const struct node_config *config, const uint8_t cluster[UUID_SIZE]);

struct service;

/* Reads the key for a running node, at its start and after SIGHUP, and logs what has changed. */
void signing_load(struct service *service);

#endif
