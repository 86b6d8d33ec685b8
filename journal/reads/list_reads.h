/* What ListReads needs from the journal: who may ask, which objects of the access log cover a
 * pupil, and names. node/access_log/ searches the access log itself.
 *
 * Threads: the source's. */
#ifndef JOURNAL_READS_LIST_READS_H
#define JOURNAL_READS_LIST_READS_H

#include "journal/model/source.h"
#include <zhurnal/peer/v1/peer.pb-c.h>
#include <zhurnal/v1/reads.pb-c.h>

/* Checks the right of the actor, and fills in the filter's schools, objects, readers and offset
 * from UTC. The caller has checked the certificate. The filter points only into the arena. */
int list_reads_filter(const struct journal_reader *reader,
    const Zhurnal__V1__ListReadsRequest *request, struct arena *arena,
    Zhurnal__Peer__V1__ScanReadsRequest *filter, struct error *err);

/* Adds the index and the names to an answer that has its school and its reads. */
int list_reads_name(const struct journal_reader *reader,
    const Zhurnal__V1__ListReadsRequest *request, struct arena *arena,
    Zhurnal__V1__ListReadsResponse *reply);

#endif
