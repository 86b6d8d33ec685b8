/* What all parts of the portal share. Threads: the loop's. */
#ifndef PORTAL_API_CONTEXT_H
#define PORTAL_API_CONTEXT_H

#include "portal/auth/keys.h"
#include "portal/auth/login_limits.h"
#include "portal/auth/person_limits.h"
#include "portal/auth/sessions.h"
#include "portal/common/config.h"
#include "portal/common/nodes.h"
#include "portal/http/http.h"

enum { PORTAL_SIGNALS = 2 };

struct portal {
    uv_loop_t loop;
    uv_signal_t signals[PORTAL_SIGNALS];
    struct portal_config config;
    struct keys keys;
    struct nodes *cluster;
    struct http *http;
    struct sessions sessions;
    struct login_limits login_limits;
    struct person_limits person_limits;
    struct notices *notices; /* NULL: the configuration names no server to send to. */
    unsigned sendings;       /* Codes that are on their way to an address. */
    unsigned hashes;         /* Passwords that are being hashed, or wait for it. */
    /* The last password that was changed here: a node that lags would still take the old one. */
    uint64_t changed_index, changed_ms;
};

#endif
