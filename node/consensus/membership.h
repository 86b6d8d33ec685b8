/* Memberships: records of the log that say which nodes take part. The newest record in the log is
 * in force, committed or not. The core keeps its own copy, and must be told of each one that is
 * committed, in order.
 *
 * Pure, and free of the driver. Threads: the loop. */
#ifndef NODE_CONSENSUS_MEMBERSHIP_H
#define NODE_CONSENSUS_MEMBERSHIP_H

#include "base/bytes.h"
#include "base/status.h"

#include <raft.h>

/* The indexes of the membership records in the log. */
struct memberships {
    uint64_t marked; /* The newest record at or below the commit marker. */
    /* The records above the marker, oldest first. The core allows one uncommitted record. But a
     * node that was off may get many at once, which are committed and wait for its next marker. */
    uint64_t *newer;
    size_t room;
    unsigned count;     /* The length of `newer`. */
    unsigned confirmed; /* How many of `newer` the core knows to be committed. */
};

/* Forgets all records but this one, and frees `newer`. */
void memberships_reset(struct memberships *m, uint64_t marked);
int memberships_add(struct memberships *m, uint64_t index);
/* The log is truncated: forgets the records at this index and above. */
void memberships_truncate(struct memberships *m, uint64_t index);
/* Forgets the records that the core does not know to be committed. */
void memberships_drop_unconfirmed(struct memberships *m);
/* Notes that the commit marker has moved up to this index. */
void memberships_mark(struct memberships *m, uint64_t marker);
/* The newest record at or below this index, which must not lie below the marker. */
uint64_t memberships_upto(const struct memberships *m, uint64_t index);
/* The newest record that the core knows to be committed; 0: none yet. */
uint64_t memberships_committed(const struct memberships *m);
/* The oldest record that the core does not know to be committed; 0: none. */
uint64_t memberships_unconfirmed(const struct memberships *m);

/* Decodes the payload of a membership record for the core, which needs only ids and roles. Returns
 * STATUS_CORRUPT also for a membership that the core would accept but that harms it: one without
 * members, or with a member without an id. Free with raft_configuration_close(). */
int membership_decode(struct bytes payload, struct raft_configuration *configuration);
/* Converts such a payload into the core's own encoding. Free the result with raft_free(). */
int membership_encode(struct bytes payload, struct raft_buffer *encoded);
/* Returns the address of a member in a membership from membership_decode(). */
const char *membership_address(const struct raft_server *server);
/* The member with this id. NULL: there is none. */
const struct raft_server *membership_find(const struct raft_configuration *members, uint64_t node);
bool membership_votes(const struct raft_configuration *members, uint64_t node);
unsigned membership_voters(const struct raft_configuration *members);
bool membership_is_valid(struct bytes payload);

#endif
