/* Asks the journal about a person who wants a long session, or a code by e-mail. Both are only for
 * families, and so is a session without a code of the card. Threads: the loop's. */
#ifndef PORTAL_AUTH_FAMILY_H
#define PORTAL_AUTH_FAMILY_H

#include "portal/api/context.h"
#include "portal/auth/accounts.h"
#include "portal/notifications/courier.h"

struct family_found {
    enum grpc_code code;     /* Any code but GRPC_OK: the journal has not answered. */
    uint8_t role;            /* The family role: ROLE_GUARDIAN, else ROLE_PUPIL, else 0 for none. */
    bool is_staff;           /* The person has a role other than guardian or pupil. */
    uint8_t subscriber_role; /* Any role in which the person may subscribe. 0: there is none. */
    /* The confirmed e-mail address of a parent who has no staff role. Empty for other people, and
     * if the school's office has since given the parent a one-time code. */
    char address[COURIER_ADDRESS_SIZE];
};
typedef void (*family_cb)(void *arg, const struct family_found *found);

/* Looks up the person's roles and e-mail address. done is called once, perhaps at once. */
void family_find(struct portal *portal, uint64_t person, family_cb done, void *arg);
/* Like family_find(), but does not look up the address. */
void family_find_roles(struct portal *portal, uint64_t person, family_cb done, void *arg);

/* Whether the person counts as staff. With two-factor sign-in, having a printed card of codes is
 * enough: a new teacher may get the card before she is assigned a journal page. */
bool family_is_staff(const struct family_found *family, const struct accounts_card *card);
/* Sets what the session may do (see card_proof.h). `family` is used only with two-factor sign-in,
 * and only if the person has not entered a numbered code from the printed card. */
void family_limit_session(struct portal_session *session, const struct accounts_card *card,
    const struct family_found *family);

bool family_has_role(int role);

#endif
