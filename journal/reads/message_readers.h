/* For ListMessages and ListReaders: who has got a message, and which links of a guardian are
 * closed. False and NULL mean that there is no memory. Threads: the source's. */
#ifndef JOURNAL_READS_MESSAGE_READERS_H
#define JOURNAL_READS_MESSAGE_READERS_H

#include "journal/facts/guardians.h"
#include "journal/model/reading.h"

/* Fills the message's `readers`, `closed` and `closed_links`. Its `announcement` and `looks_on`
 * must be set already. `fact` is the fact through which the actor gets the message. */
bool message_readers_put(
    struct reading *reading, const struct fact *fact, Zhurnal__V1__Message *message);

/* Whether the actor knows the pupil in a role that writes to families. Only then may he learn which
 * guardians of the pupil are restricted. */
bool message_readers_may_write_about(const struct read_rights *access, uint64_t pupil);
/* Describes a closed guardian link, as far as the actor may know it. */
Zhurnal__V1__ClosedLink *message_readers_closed_link(
    struct reading *reading, struct guardian_link link);
/* Lists all closed links of a guardian, for a member of the staff. A voided link was a mistake, so
 * it is listed only if it may explain why a conversation is closed. */
bool message_readers_closed_links(struct reading *reading, uint64_t guardian, bool with_voided,
    Zhurnal__V1__ClosedLink ***links, size_t *count);

#endif
