/* For ListMessages: with whom the actor talks in a message, which pupils it concerns, and who has
 * read it. Both functions return false where there is no memory. Threads: the source's. */
#ifndef JOURNAL_READS_MESSAGE_PERSONS_H
#define JOURNAL_READS_MESSAGE_PERSONS_H

#include "journal/model/reading.h"

/* Fills `pupils` with those whom the message names and the actor knows. For a message to a class,
 * these are the actor's own children. For a pupil's message, it is the author. */
bool message_persons_put_pupils(struct reading *reading, const struct fact *fact,
    const Zhurnal__V1__MessageSent *sent, Zhurnal__V1__Message *message);
/* Fills `others`, `about`, `receipts` and `group_name`, after all other fields. `fact` gives the
 * actor the message, and `ways` has the bits of enum message_way (facts/messages.h). */
bool message_persons_put(
    struct reading *reading, const struct fact *fact, unsigned ways, Zhurnal__V1__Message *message);

#endif
