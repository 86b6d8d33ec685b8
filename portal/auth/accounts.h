/* Passwords and one-time codes in the journal: checking the secret of a login, and setting a new
 * one. Hashes are computed on the pool. Threads: the loop's. */
#ifndef PORTAL_AUTH_ACCOUNTS_H
#define PORTAL_AUTH_ACCOUNTS_H

#include "portal/api/context.h"

/* The sentence with which accounts_set() refuses an actor without a role. */
#define ACCOUNTS_NO_ROLE "the person has no role in this school today"

/* ---- checking a password ---- */

/* What the journal knows of the person's printed card. */
struct accounts_card {
    bool is_protected; /* The school asks its staff for cards today. */
    bool is_announced; /* The school asks for cards today, or from a later day on. */
    uint64_t nonce; /* Identifies the card, and determines its codes. 0: the person has no card. */
    uint32_t today; /* Today's date at the school. */
    uint32_t drawn; /* Which code of the card this session was last asked for. 0: none. */
    int64_t drawn_ms;
};

struct accounts_found {
    enum grpc_code
        code; /* GRPC_UNAUTHENTICATED: the login or the secret is wrong. It is not said which. */
    uint64_t person;
    bool one_time;
    uint8_t credential[SHA256_SIZE]; /* Changes whenever the password or code changes. */
    bool by_mail;    /* The secret is the code of keys_mail_code(). The caller decides whether it
                        counts. */
    bool by_address; /* Nobody has the login. It is the person's confirmed e-mail address. */
    bool is_ended;   /* The journal has a SessionEnded for the attempt's session or device. */
    struct accounts_card card;
    /* The cluster's epoch and feature level. 0: the node is of an older version. */
    uint64_t epoch;
    uint32_t level;
    unsigned wait_s;  /* Seconds to wait because too many attempts have failed. Otherwise 0. */
    int64_t as_of_ms; /* Not 0: the data is stale, and shows the journal at this time. */
};
typedef void (*accounts_found_cb)(void *arg, const struct accounts_found *found);

struct accounts_attempt {
    const char *login;
    /* If the secret is NULL, the check only finds the person and the present credential. That is
     * used for sessions, and for people whom a proxy has signed in. */
    const char *secret;
    const char *address; /* Where the attempt comes from; may be NULL without a secret. */
    const char *mark;    /* The cookie that proves an earlier sign-in (keys_mark()). May be NULL. */
    uint64_t session;    /* The id of the session that is checked; 0: none. */
    uint64_t device;     /* The id of a personal device that needs no code; 0: none. */
    uint64_t min_index;  /* 0: the index of the last password change at this portal is used. */
    bool takes_mail_code;
    /* The login may be an e-mail address that exactly one account has confirmed. In that case, only
     * the code sent by e-mail is accepted as the secret. */
    bool takes_address;
    bool may_be_expired; /* Accept an expired credential: its one-time code is not asked for. */
};
/* done is called once, perhaps at once. */
void accounts_check(struct portal *portal, const struct accounts_attempt *attempt,
    accounts_found_cb done, void *arg);

/* Writes the part of an address by which limits are counted, and returns its size. For IPv6 this is
 * the first half, because a single customer owns all values of the second half. */
size_t accounts_origin(const char *address, uint8_t bytes[SESSION_ADDRESS_SIZE]);

/* ---- a new password or code ---- */

/* Makes later calls of accounts_check() wait for a node that has the appended entry. Returns the
 * entry's index, or 0 if the Append has failed. */
uint64_t accounts_note_change(struct portal *portal, const struct nodes_answer *appended);

struct accounts_change {
    uint64_t actor;   /* The person who sets the secret. */
    uint64_t session; /* The actor's session. */
    uint64_t person;  /* The person who will sign in with the secret. */
    const char *login, *secret;
    const char *address; /* The address of the actor's browser. NULL for a command. */
    bool one_time;
    int64_t expires_ms; /* 0: never. */
    /* Optional: gets what accounts_found.credential will be. Must live until done is called. */
    uint8_t *credential;
};
/* done gets the answer of the failed call or of Append, or an overload if too many hashes wait. */
void accounts_set(
    struct portal *portal, const struct accounts_change *change, nodes_cb done, void *arg);

#endif
