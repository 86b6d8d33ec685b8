/* Who has recorded an entry, and who may read the lists of blocks and of requests.
 * Threads: any one, over read transactions. */
#ifndef JOURNAL_MODEL_RECORDING_H
#define JOURNAL_MODEL_RECORDING_H

#include "journal/model/reading.h"
#include <zhurnal/v1/erasure_lists.pb-c.h>

/* Whether the cluster's operator calls. He may list erasures, but without names or texts. */
bool recording_is_for_operator(const struct journal_reader *reader);
/* Whether the caller may read the lists: only the head, an auditor or an operator may. */
bool recording_may_list(const struct reading *reading);

/* Returns the person's name, or "" if an operator is calling. NULL: no memory. */
char *recording_name(struct source *source, uint64_t person);

/* A copy of the text, shortened to 8,000 bytes. NULL: no memory. */
char *recording_beginning(struct source *source, struct bytes text);

/* Returns who recorded the fact and when, or NULL if there is no memory. */
Zhurnal__V1__Recording *recording_of(struct source *source, const struct fact *fact);

/* Returns the zhurnal.v1.Role in which the entry was recorded, or 0 if it names none. */
uint64_t recording_role(struct source *source, uint64_t index);
/* Returns the session that the entry names, or 0 if it names none. */
uint64_t recording_session(struct source *source, uint64_t index);
/* Returns the name in the certificate that has sent the entry. NULL: no memory. */
char *recording_front_end(struct source *source, uint64_t index);

#endif
