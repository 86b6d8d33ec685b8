/* The entry that records a person's password or one-time code.
 *
 * Threads: any. Making one takes as long as keys_hash(), so the portal does it on the pool. */
#ifndef PROTO_CREDENTIALS_CREDENTIAL_ENTRY_H
#define PROTO_CREDENTIALS_CREDENTIAL_ENTRY_H

#include "proto/codec/draft_builder.h"
#include "proto/credentials/keys.h"

struct new_credential {
    uint64_t school;
    uint64_t actor; /* The person who sets the secret. `role` is that person's role. */
    Zhurnal__V1__Role role;
    uint64_t person; /* The person who signs in with the secret. */
    const char *login, *secret;
    bool one_time;      /* The secret is a code of keys_make_code(). */
    int64_t expires_ms; /* When the secret expires. 0: never. */
};

/* The fields point to each other, so the struct must not be moved. */
struct credential_entry {
    struct draft_builder builder;  /* builder.request is the Append call for a front end to send. */
    char sealed[KEYS_SEALED_SIZE]; /* The encrypted hash, which GetCredential returns. */

    Zhurnal__V1__CredentialSet set;
    Zhurnal__V1__Personal part, *parts[1];
    uint8_t login[KEYS_LOGIN_SIZE];
};

/* Makes the entry with the keys of the school. Returns false if there is no memory. */
bool credential_entry_make(
    struct credential_entry *entry, const struct keys *keys, const struct new_credential *new);

/* Returns today in this machine's time zone, for events of accounts. No rule checks their day. */
uint32_t credential_entry_day(void);

#endif
