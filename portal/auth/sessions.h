/* The people who have signed in, as far as this portal has seen them since its start.
 *
 * A browser proves its session by a token in a cookie: a random one, or a ticket (ticket.h), which
 * outlives this table. Only the token's hash is kept. A session that has got a new ticket is in the
 * table twice for a moment, with one id. Times are milliseconds of a clock that never goes back,
 * unless a comment says otherwise. Threads: one. */
#ifndef PORTAL_AUTH_SESSIONS_H
#define PORTAL_AUTH_SESSIONS_H

#include "base/sha256.h"
#include "portal/admission/read_priority.h"
#include "portal/common/person_lists.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>

enum {
    SESSION_TOKEN_SIZE = 44, /* 32 random bytes in base64, with the NUL. */
    SESSION_LOGIN_SIZE = 100,
    SESSION_AGENT_SIZE = 200,
    SESSION_ADDRESS_SIZE = 46,
    SESSION_IDLE_MS = 12 * 3600 * 1000, /* A session ends after this time without a request. */
    SESSION_ISSUER_SIZE = 16,
    SESSION_FORMER_ISSUERS_MAX = 7,
    SESSIONS_MAX = 100000,
    SESSIONS_OF_PERSON_MAX = 20, /* Above this, the person's least recently used session ends. */
    SESSIONS_BUCKETS = 4096,
};

#define SESSION_FAMILY_MS (UINT64_C(180) * 24 * 3600 * 1000) /* The life of a long session. */

/* Which code of the printed card was entered. Cookies store these values: never change them. */
enum card_proof {
    CARD_PROOF_NONE,
    CARD_PROOF_DECLINED, /* The person has asked for the roles of a family alone. */
    CARD_PROOF_RESERVE,
    CARD_PROOF_CODE, /* A numbered code, or the cookie of a personal device that has given one. */
};

/* The session's use of its person's printed card (card_proof.h). All zeros: no card was used. */
struct session_card {
    uint64_t nonce;  /* Identifies the card. */
    uint64_t device; /* The id of the personal device that needs no code. 0: not such a device. */
    uint16_t number; /* The number of the code that the session was asked for. 0: none. */
    uint8_t proof;   /* An enum card_proof. */
};

struct portal_session {
    uint64_t id; /* Shown in the person's list of sessions. It gives no access. */
    uint64_t school, person;
    char login[SESSION_LOGIN_SIZE];
    char agent[SESSION_AGENT_SIZE]; /* The browser's User-Agent. */
    char address[SESSION_ADDRESS_SIZE];
    uint64_t browser;   /* The browser's id, from its token (keys_mark()). Known after sign-in. */
    bool is_unrecorded; /* A staff session whose SessionBegun may not be in the journal yet. */
    /* The person has signed in by a one-time code, and may only set a password. */
    bool needs_password;
    bool by_proxy; /* A proxy has signed the person in, and says so with each request. */
    bool by_mail;  /* Signed in by an e-mailed code, so the stored credential may have expired. */
    bool stays;    /* The long session of a family. */
    /* 0: the session has all of the person's roles. Otherwise it has only family roles (a long
     * session, or no card code given), and this is its default zhurnal.v1.Role. */
    uint8_t family_role;
    struct session_card card;
    /* At the last check: this staff member gave no card code; or only a read-only reserve code. */
    bool lacks_code, only_reads;
    /* From the session's newest signed cookie: its expiry since 1970 UTC, the cluster's epoch, and
     * the portal that signed it. If ends_ms is 0, there is none, and a restart ends the session. */
    int64_t ends_ms;
    uint64_t epoch;
    uint8_t issuer[SESSION_ISSUER_SIZE];
    /* The other portals that have signed earlier cookies of this session. */
    uint8_t former_issuers[SESSION_FORMER_ISSUERS_MAX][SESSION_ISSUER_SIZE];
    uint8_t former_count;
    bool is_confirmed;   /* The journal has confirmed the session. Until then it gives no access. */
    bool may_be_renewed; /* The last check allows a new ticket. */
    /* Identifies the password or code of the sign-in. If the journal's differs, the session
     * ends. */
    uint8_t credential[SHA256_SIZE];
    uint64_t checked_ms; /* When the journal was last asked about the session. */
    /* The count of stale reads (nodes_old_reads()) when the session was last confirmed. If it has
     * grown, the portal was cut off, and may have missed a change of the password. */
    uint64_t old_reads;
    int64_t began_ms; /* When the session began, since 1970 UTC. */
    uint64_t seen_ms;
    struct read_priority priority;
    uint8_t token_sha256[SHA256_SIZE];
    TAILQ_ENTRY(portal_session) bucket;    /* The sessions in the same hash bucket. */
    TAILQ_ENTRY(portal_session) age;       /* All sessions, the least recently used first. */
    TAILQ_ENTRY(portal_session) of_person; /* Listed by person, least recently used first. */
};

TAILQ_HEAD(session_list, portal_session);

struct sessions {
    struct session_list buckets[SESSIONS_BUCKETS];
    struct session_list by_person[PERSON_LISTS];
    struct session_list all;
    size_t count;
};

void sessions_init(struct sessions *sessions);
void sessions_deinit(struct sessions *sessions);

uint64_t sessions_new_id(void);

/* Adds a copy of `from`, with a new id and a new token. NULL: out of memory. */
struct portal_session *sessions_begin(struct sessions *sessions, const struct portal_session *from,
    uint64_t now_ms, char token[SESSION_TOKEN_SIZE]);
/* Like sessions_begin(), for a session that already has its id and its token. */
struct portal_session *sessions_adopt(struct sessions *sessions, const struct portal_session *from,
    uint64_t now_ms, const char *token);
/* Forgets this token. */
void sessions_end(struct sessions *sessions, struct portal_session *session);
/* Forgets the other tokens of this session. */
void sessions_end_copies(struct sessions *sessions, const struct portal_session *session);
/* Forgets all tokens of this session. */
void sessions_end_all_of(struct sessions *sessions, struct portal_session *session);

/* Returns the session of this token, or NULL if there is none or it has ended. Accepts NULL. */
struct portal_session *sessions_find(struct sessions *sessions, const char *token, uint64_t now_ms);

/* Like sessions_find(), but does not count as a use of the session. */
struct portal_session *sessions_peek(struct sessions *sessions, const char *token);
/* Like sessions_peek(), but by the token's hash. */
struct portal_session *sessions_of_token(
    struct sessions *sessions, const uint8_t token_sha256[SHA256_SIZE]);

/* Returns the confirmed session of the same person that has this id, or NULL. */
struct portal_session *sessions_of_same(
    struct sessions *sessions, const struct portal_session *session, uint64_t id);
/* Ends all other sessions of the same person. Used after a password change. */
void sessions_end_others(struct sessions *sessions, const struct portal_session *session);
/* Iterates over the sessions of the same person as `of`. Pass last = NULL for the first one. */
struct portal_session *sessions_next(
    struct sessions *sessions, const struct portal_session *of, struct portal_session *last);

#endif
