/* What a block of a person's contacts ends: his password or code, his subscriptions, and the
 * addresses of his calendars. If the block is voided, they hold again.
 *
 * Threads: those of the source's transactions. Failures are the transactions'. */
#ifndef JOURNAL_READS_SHARED_CONTACTS_H
#define JOURNAL_READS_SHARED_CONTACTS_H

#include "journal/reads/shared/source.h"

/* The fact is of a CredentialSet, a SubscriptionSet or a CalendarAddressSet. */
bool contacts_is_hidden(struct source *source, const struct fact *fact);

#endif
