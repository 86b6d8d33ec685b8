/* The people who have signed in. Sessions live in memory: they end with the portal, and each portal
 * has its own.
 *
 * A browser proves its session by a random token in a cookie. Only the token's hash is kept, so a
 * core dump signs nobody in. Times are milliseconds of a clock that never goes back. Threads: one.
 */
#ifndef PORTAL_AUTH_SESSIONS_H
#define PORTAL_AUTH_SESSIONS_H

#include "proto/base/sha256.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>

enum {
    SESSION_TOKEN_SIZE = 44, /* 32 random bytes in base64, with the NUL. */
    SESSION_LOGIN_SIZE = 100,
    SESSION_AGENT_SIZE = 120,
    SESSION_ADDRESS_SIZE = 46,
    SESSION_IDLE_MS = 12 * 3600 * 1000, /* It ends when nothing came for so long. */
    SESSIONS_MAX = 100000,
    SESSIONS_OF_PERSON_MAX = 20, /* The one that was silent for longest ends. */
    SESSIONS_BUCKETS = 4096,
};

struct portal_session {
    uint64_t id; /* For people who look at their list; opens nothing. */
    uint64_t school, person;
    char login[SESSION_LOGIN_SIZE];
    char agent[SESSION_AGENT_SIZE]; /* The browser, as it calls itself. */
    char address[SESSION_ADDRESS_SIZE];
    /* Signed in by a one-time code: may only set a password. */
    bool needs_password;
    bool by_proxy; /* A proxy has signed the person in, and says so with each request. */
    /* Of the password or code that opened it. When the journal has another one, the session ends.
     */
    uint8_t credential[SHA256_SIZE];
    uint64_t checked_ms; /* When this was last asked. */
    /* nodes_old_reads() before the last answer that it holds. If there have been more since, the
     * portal was cut off, and the password may have ended meanwhile. */
    uint64_t old_reads;
    int64_t began_ms; /* Since 1970 UTC. */
    uint64_t seen_ms;
    uint8_t token_sha256[SHA256_SIZE];
    TAILQ_ENTRY(portal_session) bucket; /* Those with similar tokens. */
    TAILQ_ENTRY(portal_session) age;    /* All: first the one that was silent for longest. */
};

TAILQ_HEAD(session_list, portal_session);

struct sessions {
    struct session_list buckets[SESSIONS_BUCKETS];
    struct session_list all;
    size_t count;
};

void sessions_init(struct sessions *sessions);
void sessions_deinit(struct sessions *sessions);

/* Copies what describes the session, and gives it an id and a token. NULL: out of memory. */
struct portal_session *sessions_begin(struct sessions *sessions, const struct portal_session *from,
    uint64_t now_ms, char token[SESSION_TOKEN_SIZE]);
void sessions_end(struct sessions *sessions, struct portal_session *session);

/* The session of this token; NULL: there is none, or it has ended. token may be NULL. */
struct portal_session *sessions_find(struct sessions *sessions, const char *token, uint64_t now_ms);

/* Another session of the same person, by its id; NULL: there is none. */
struct portal_session *sessions_of_same(
    struct sessions *sessions, const struct portal_session *session, uint64_t id);
/* All others of the same person: after a new password. */
void sessions_end_others(struct sessions *sessions, const struct portal_session *session);
/* The next session of the same person; begin with NULL. */
struct portal_session *sessions_next(
    struct sessions *sessions, const struct portal_session *of, struct portal_session *last);

#endif
