/* Turns records of the log into messages between nodes. Pure. Threads: any. */
#ifndef NODE_CONSENSUS_PEER_RECORDS_H
#define NODE_CONSENSUS_PEER_RECORDS_H

#include "storage/record.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

/* Returns one block that the caller frees, or NULL without memory. It borrows the payloads. */
Zhurnal__Peer__V1__Record **peer_records(const struct record *records, size_t count);

#endif
