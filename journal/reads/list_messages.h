/* Which messages are for whom. A message to pupils or to a class is for their guardians. An answer
 * is for the author of the message that it answers. Threads: the source's. */
#ifndef JOURNAL_READS_LIST_MESSAGES_H
#define JOURNAL_READS_LIST_MESSAGES_H

#include "journal/reads/shared/reading.h"

struct message_list {
    const struct fact **at; /* MessageSent; each message once. */
    size_t n_at;
    const struct fact **reads; /* The actor's own MessageRead. */
    size_t n_reads;
};
/* All that the actor has written or may read, in no order. False: no memory. */
bool list_messages_find(struct reading *reading, struct message_list *list);

#endif
