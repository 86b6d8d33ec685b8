/* For ListNotices: whose hour for a digest has come, and where in the log those digests begin.
 * Threads: the source's. */
#ifndef JOURNAL_READS_DIGESTS_H
#define JOURNAL_READS_DIGESTS_H

#include "journal/reads/shared/source.h"
#include <zhurnal/v1/notice.pb-c.h>

/* If no digest could be sent for so long, the next one leaves out what was recorded earlier. */
enum { DIGESTS_DAYS_MAX = 7 };

/* What the school's clocks show at that moment, in milliseconds since 1970. */
int64_t digests_school_time_ms(struct facts *facts, int64_t at_ms);
/* Fills in due_digest and its day, if there is one. False: no memory. */
bool digests_put_due(struct source *source, Zhurnal__V1__ListNoticesResponse *reply);
/* The entry after which the oldest of these digests begins. */
uint64_t digests_start(struct facts *facts, const Zhurnal__V1__DigestProgress *digests);

#endif
