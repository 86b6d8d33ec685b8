/* Who may read which school, and the name under which a write is recorded. Both follow from the
 * caller's certificate alone.
 *
 * Writes are left to the journal's validator, so that a refusal is recorded too. Pure. */
#ifndef NODE_SERVICE_ACCESS_H
#define NODE_SERVICE_ACCESS_H

#include "base/status.h"
#include "rpc/certs/identity.h"
#include <zhurnal/v1/entry.pb-c.h>

/* Returns the principal for a certificate. It is valid as long as `identity` is. */
Zhurnal__V1__Principal access_principal(const struct identity *identity);

/* Checks that the caller may read personal data of these schools. count 0 means all schools. An
 * auditor may read the schools of the certificate, or all if it names none. A front end must name a
 * person in actor, which may be NULL, and only schools of its certificate. Otherwise returns
 * STATUS_DENIED, STATUS_INVALID or STATUS_UNAUTHENTICATED, and the sentence says what to do. */
int access_read_schools(const struct identity *identity, const Zhurnal__V1__Actor *actor,
    const uint64_t *schools, size_t count, struct error *err);

/* Proofs hold no personal data, so they need no actor. Operators and witnesses read those of every
 * school. Others read only those of the schools whose entries they may read. */
int access_read_proofs(const struct identity *identity, uint64_t school, struct error *err);

/* Only the school's front ends read accounts. There is no actor yet while a person signs in. */
int access_read_accounts(const struct identity *identity, uint64_t school, struct error *err);

/* A caller who may read the school may learn that it has new entries. That needs no actor. */
int access_watch_school(const struct identity *identity, uint64_t school, struct error *err);

#endif
