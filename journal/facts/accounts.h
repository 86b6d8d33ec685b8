/* Passwords and one-time codes, as the front ends of a school set them. The newest one of each
 * person is in force.
 *
 * A login is known by the first 16 bytes of its HMAC. Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_ACCOUNTS_H
#define JOURNAL_FACTS_ACCOUNTS_H

#include "base/bytes.h"
#include "journal/facts/facts.h"

enum { ACCOUNTS_HMAC_SIZE = 32 };

/* hmac must have ACCOUNTS_HMAC_SIZE bytes. */
void accounts_login(struct bytes hmac, uint64_t login[2]);

/* Returns the person's CredentialSet in force, or NULL. */
const struct fact *accounts_of_person(struct facts *facts, uint64_t person);
/* Returns the CredentialSet in force for this login, or NULL if nobody has the login now. */
const struct fact *accounts_of_login(struct facts *facts, const uint64_t login[2]);
/* Whether entry `index` came before the person replaced his newest one-time code by a password.
 * Comparing with the code's own index is not enough: a portal accepts older sessions for a
 * moment. */
bool accounts_is_before_code(struct facts *facts, uint64_t person, uint64_t index);

/* The person who gives a one-time code, his zhurnal.v1.Role, and the day. */
struct accounts_giver {
    uint64_t person;
    uint32_t role, day;
};
/* The giver of a code can sign in with it. So his role must be high enough for all roles that the
 * code's holder has today, or will get later. */
bool accounts_may_give_code(
    struct facts *facts, const struct accounts_giver *giver, uint64_t holder, uint32_t today);

/* Ended sessions are grouped in rows of 30 days, so that no row grows without end. Never 0. */
uint64_t accounts_period(int64_t ms);
/* Sign-ins are grouped in rows of one UTC day. Never 0. */
uint64_t accounts_day(int64_t ms);

/* Whether the person has ever chosen a password. */
bool accounts_has_signed_in(struct facts *facts, uint64_t person);

#endif
