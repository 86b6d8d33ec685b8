/* Reads the one message that a new machine gets, and checks all of it before root acts on it. The
 * sender knows the pairing code, but may have stolen it. No file is touched. Threads: one. */
#ifndef CLI_SETUP_PAIRING_ASSIGNMENT_H
#define CLI_SETUP_PAIRING_ASSIGNMENT_H

#include "base/arena.h"
#include "cli/setup/pairing/sub_name.h"
#include "rpc/certs/log_key.h"
#include "rpc/cluster/signed_settings/signed_settings.h"
#include <zhurnal/pairing/v1/pairing.pb-c.h>

/* This file of a data directory contains the message Restored, which join adds to its offer. */
#define ASSIGNMENT_RESTORED_FILE "restored"

enum {
    ASSIGNMENT_MEMBERS_MAX = 8,
    ASSIGNMENT_KEY_SIZE = 32, /* The size of a portal's key. */
    ASSIGNMENT_SCHOOL_KEYS_MAX = 64,
};

/* The decoded and checked message. It has pointers into itself, so do not move it. */
struct assignment {
    const Zhurnal__Pairing__V1__Assignment *message;
    struct signed_settings *settings; /* Verified. They include the CA and both certificates. */
    uint8_t cluster[UUID_SIZE];
    uint64_t node;   /* 0: the message has no node. */
    uint64_t school; /* The only school of the portal. 0: it serves all, or there is none. */
    struct log_keys log_keys; /* The list of keys may be empty. */
    bool has_log_signer;
    struct arena arena;
};

/* `offer` is the message that this machine has sent, and node_public_key the key of its handshake.
 * Returns STATUS_OK, or a failure with a sentence for the administrator. Call assignment_deinit()
 * in every case. */
int assignment_read(struct assignment *assignment, struct bytes encoded,
    const Zhurnal__Pairing__V1__Offer *offer, struct bytes node_public_key, struct error *err);
void assignment_deinit(struct assignment *assignment);

#endif
