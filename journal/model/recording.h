/* Who has recorded an entry, and who may read the lists of blocks and of requests.
 * Threads: any one, over read transactions. */
#ifndef JOURNAL_MODEL_RECORDING_H
#define JOURNAL_MODEL_RECORDING_H

#include "journal/model/reading.h"
#include <zhurnal/v1/erasure_lists.pb-c.h>

/* An operator carries out erasures, so he learns of them. He gets no names and no texts. */
bool recording_is_for_operator(const struct journal_reader *reader);
/* Whether the caller may read the lists: only the head, an auditor or an operator may. */
bool recording_may_list(const struct reading *reading);

/* The person's name, or "" for an operator. NULL: no memory. */
char *recording_name(struct source *source, uint64_t person);

/* A copy of the text, shortened to 8,000 bytes. NULL: no memory. */
char *recording_beginning(struct source *source, struct bytes text);

/* NULL: no memory. */
Zhurnal__V1__Recording *recording_of(struct source *source, const struct fact *fact);

/* The zhurnal.v1.Role in which the entry was recorded. 0: none. */
uint64_t recording_role(struct source *source, uint64_t index);
/* The session that the entry names. 0: none. */
uint64_t recording_session(struct source *source, uint64_t index);
/* Returns the name in the certificate that has sent the entry. NULL: no memory. */
char *recording_front_end(struct source *source, uint64_t index);

#endif
