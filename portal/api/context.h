/* One school of the portal, as all routes see it. Threads: the loop's. */
#ifndef PORTAL_API_CONTEXT_H
#define PORTAL_API_CONTEXT_H

#include "portal/admission/heavy_work.h"
#include "portal/admission/person_limits.h"
#include "portal/auth/login_limits.h"
#include "portal/auth/sessions.h"
#include "portal/common/config.h"
#include "portal/common/nodes.h"
#include "portal/common/trust.h"
#include "portal/http/http.h"
#include "portal/http/sent_files.h"
#include "proto/credentials/keys.h"

enum {
    PORTAL_PREFIX_SIZE = 32,
    PORTAL_NAME_SIZE = 1024,
};

/* What all schools of one process have in common. */
struct portal_shared {
    struct trust *trust;
    struct portal_admission *admission;
    bool has_settings;    /* A node has answered the request for signed settings since the start. */
    bool needs_attention; /* `zhurnalctl check` would not say OK. */
    uint32_t level;       /* The cluster's feature level. 0: not known yet. */
    /* The bytes in memory of homework files being sent to a node, and fetched (attachments.h). */
    size_t upload_bytes, fetch_bytes;
    struct sent_files sent_files;
    unsigned watches, asking_pages; /* Browser pages that keep a watch open, and those that poll. */
    /* There is one pool, so these limits hold for all schools together. */
    struct heavy_work heavy;
    uint64_t hash_refusals;
    unsigned sendings;            /* The number of codes that are being sent. */
    unsigned school_checks;       /* Schools that are being checked (genuine.h). */
    struct archiving *archiving;  /* The archive that is being made. NULL: none is. */
    TAILQ_HEAD(, sending) unsent; /* Codes that wait for their turn. */
};

enum sign_in_result {
    SIGN_IN_OK,
    SIGN_IN_REFUSED,
    SIGN_IN_LIMITED,
    SIGN_IN_FAILED,
    SIGN_IN_RESULTS
};

struct portal {
    uv_loop_t *loop;
    struct portal_shared *shared;
    struct portal_config config;
    char prefix[PORTAL_PREFIX_SIZE]; /* Starts all its paths: "/s/77". Empty with one school. */
    char name[PORTAL_NAME_SIZE];     /* Empty: not known yet. */
    uint32_t closed_day; /* The date of the school's closing. 0: the school is open today. */
    bool is_department;  /* This is the department, not a school for families. */
    struct keys keys;
    struct certificate certificate; /* The certificate that the portal presents to the nodes. */
    struct nodes *cluster;
    struct sessions sessions;
    struct sign_outs *sign_outs;
    struct genuine *genuine;
    struct listeners *listeners;
    LIST_HEAD(, asking_page) asking_pages[PERSON_LISTS];
    LIST_HEAD(, session_check) checks; /* Sessions that are being checked. */
    struct login_limits login_limits;
    struct person_limits person_limits;
    /* Separate limits, so that files never block a teacher's marks, nor downloads her uploads. */
    struct person_limits upload_limits, fetch_limits;
    struct person_limits report_limits;  /* Separate, so waiting reports block no other call. */
    struct notifications *notifications; /* NULL: the configuration names no server to send to. */
    unsigned mail_codes;                 /* Requests for a code by e-mail that are not finished. */
    uint64_t sign_ins[SIGN_IN_RESULTS];
    /* The last password change at this portal. A lagging node would still accept the old one. */
    uint64_t changed_index, changed_ms;
    uint64_t cards_changed_ms; /* When this portal last gave a card or set two-factor sign-in. */
};

#endif
