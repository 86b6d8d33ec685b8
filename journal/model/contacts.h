/* A person's contacts, which a processing block disables: telephone, password or code,
 * subscriptions, and calendar addresses. If the block is voided, they are valid again.
 *
 * Threads: those of the source's transactions. Failures are recorded in the transactions. */
#ifndef JOURNAL_MODEL_CONTACTS_H
#define JOURNAL_MODEL_CONTACTS_H

#include "journal/model/source.h"
#include <zhurnal/v1/journal.pb-c.h>

/* Whether a block or erasure hides this CredentialSet, SubscriptionSet or CalendarAddressSet. */
bool contacts_is_hidden(struct source *source, const struct fact *fact);

/* Returns when the password or code of this CredentialSet expires or has expired. 0: never. */
int64_t contacts_expiry(struct source *source, const struct fact *credential, uint32_t today);

/* Sets `phone` and `phone_state`. The caller checks the right to read them. False: no memory. */
bool contacts_read_phone(struct source *source, Zhurnal__V1__Person *person);

#endif
