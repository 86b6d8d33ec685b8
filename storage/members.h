/* Changes of membership: who takes part in the cluster from now on.
 *
 * Membership records of the log name all members (zhurnal.peer.v1.Membership). The newest record is
 * valid. To change the membership is to append a record in which one member differs. This file
 * makes the payload of that record; driver_change() in node/consensus/driver.h appends it.
 *
 * A new node takes the place of an old one in three records:
 *
 *     1. MEMBERS_ADD      by the operator  a4 is a standby. The record notes that it replaces a3.
 *                                          Now a4 copies the log.
 *     2. MEMBERS_PROMOTE  by the leader    a4 has caught up, and votes.
 *     3. MEMBERS_REMOVE   by the leader    a3 is no member any more.
 *
 * The leader finds steps 2 and 3 in the newest record (members_due), so a new leader goes on where
 * the old one stopped, and nobody else has to wait or to remember anything. A replacement is done
 * when the old node is no member any more. To call it off, remove the new node before it votes.
 *
 * Nothing here asks who is reachable: driver_change() does that.
 *
 * Pure. Threads: any. */
#ifndef STORAGE_MEMBERS_H
#define STORAGE_MEMBERS_H

#include "base/bytes.h"
#include "base/status.h"
#include "base/voters.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

enum { MEMBERS_MAX = 9 }; /* This is also the limit for a new cluster. */

enum members_change_kind {
    MEMBERS_ADD,     /* The node becomes a standby, copies the log, and then votes. */
    MEMBERS_PROMOTE, /* The standby becomes a voter. The leader does this by itself. */
    MEMBERS_REMOVE,
    MEMBERS_MOVE, /* The member gets another address. It may be switched off meanwhile. */
};

struct members_change {
    enum members_change_kind kind;
    uint64_t node;
    const char *address; /* host:port. For MEMBERS_ADD and MEMBERS_MOVE. */
    /* The member that the node replaces, or 0. It may have the same address. After MEMBERS_ADD it
     * is removed when the node becomes a voter. */
    uint64_t replaces;
    const char *who; /* Who asked for the change. It must not be NULL. */
    const char *why; /* The reason, for people. It must not be NULL. */
};

/* Makes the payload that follows on the present one. Cluster, epoch and all fields that this
 * version does not know are kept. The caller frees *payload.
 * If the change is refused, err says why, in a sentence for the operator:
 *   STATUS_EXISTS        the node is a member already, or has this address already
 *   STATUS_NOT_FOUND     the node is no member
 *   STATUS_INVALID       the address is not valid or belongs to another member, or the id was used
 *   STATUS_PRECONDITION  too few voters would remain, or there are too many members
 *   STATUS_CORRUPT       the present payload does not decode */
int members_next(struct bytes present, const struct members_change *change, uint8_t **payload,
    size_t *size, struct error *err);

/* The number of a later epoch is the time of its beginning in milliseconds, followed by this many
 * random bits. Release 0.1.0 drew all bits at random. */
enum { MEMBERS_FIRST_EPOCH = 1, MEMBERS_EPOCH_RANDOM_BITS = 16 };

/* Describes a node that continues alone: after a restore, or when most other members are lost. */
struct members_alone {
    uint64_t node;
    const char *address;    /* host:port */
    uint64_t epoch;         /* A new epoch, so that the other nodes are refused. */
    uint64_t certain_index; /* Up to here the log has the previous epoch's committed records. */
    const char *who, *why;
};

/* Makes the payload in which this node is the only member. A record with another epoch than the one
 * before it begins a new copy of the cluster. So nothing that nodes promised before counts any
 * more: their data directories are forgotten, and every node may be added again under its old id.
 * The caller frees *payload. */
int members_alone(struct bytes present, const struct members_alone *alone, uint8_t **payload,
    size_t *size, struct error *err);

/* Finds the next step that the leader takes by itself, or returns false if there is none now.
 * keeps_up() says whether a member answers and has nearly all entries. The caller sets change->who
 * and change->why. */
bool members_due(const Zhurnal__Peer__V1__Membership *membership,
    bool (*keeps_up)(void *arg, uint64_t node), void *arg, struct members_change *change);

bool members_have(const Zhurnal__Peer__V1__Membership *membership, uint64_t node);

/* True if the node was a voter, and was removed. */
bool members_was_removed(const Zhurnal__Peer__V1__Membership *membership, uint64_t node);

#endif
