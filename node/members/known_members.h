/* Who is a member of the cluster, as other members have told this node.
 *
 * A node learns of changes from its own log. But a node that joins, or was off for long, does not
 * have these records yet. Its log may name only members that are gone by now, so it would find
 * nobody to copy the log from, and refuse the leader as a stranger. So each member sends the newest
 * committed membership with its hello, and this node connects to those that it names, until its own
 * log is as new.
 *
 * The file DIR/members.told keeps it over a restart: index (8 bytes, little-endian), CRC-32C of the
 * rest (4 bytes), and the payload of the membership record. It may be deleted.
 *
 * Threads: the loop. */
#ifndef NODE_MEMBERS_KNOWN_MEMBERS_H
#define NODE_MEMBERS_KNOWN_MEMBERS_H

#include "base/bytes.h"
#include "base/status.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

#define KNOWN_MEMBERS_FILE "members.told"

struct known_members {
    const char *directory; /* The data directory. Borrowed. */
    uint64_t index;        /* The index of the membership record; 0: no member has sent one. */
    Zhurnal__Peer__V1__Membership *membership;
};

/* Reads the file. A missing or damaged file is ignored. */
void known_members_open(struct known_members *known, const char *directory);
void known_members_close(struct known_members *known);

/* Takes what a member has told, and writes it to the file. Returns false if it is not newer or does
 * not decode. If it cannot be written, it is known until the next start. */
bool known_members_take(struct known_members *known, uint64_t index, struct bytes payload);

/* Removes the file. Call it when this node's log has an equally new membership. */
void known_members_forget(struct known_members *known);

#endif
