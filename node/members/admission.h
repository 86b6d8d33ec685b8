/* Which data directory belongs to which node.
 *
 * A data directory has a random id. At a node's first hello the leader records that id in the log
 * (NodeAdded). From then on another directory under the same node id is refused. So a node that has
 * lost its data cannot come back and break the promises that it made.
 *
 * While the views are being rebuilt, this node does not know all recorded ids yet. Nodes that were
 * accepted meanwhile are checked again when more entries are applied.
 *
 * Threads: the loop. */
#ifndef NODE_MEMBERS_ADMISSION_H
#define NODE_MEMBERS_ADMISSION_H

#include "node/group/group.h"
#include "rpc/certs/identity.h"
#include "storage/state.h"

enum { DIRECTORIES_RETRY_MS = 1000 };

struct admission;

struct directory_seen {
    struct admission *owner;
    uint64_t node; /* 0: this slot is free. */
    uint8_t directory[UUID_SIZE];
    /* settled: the directory's id is recorded, or refused. asked: its entry is being recorded. */
    bool settled, asked;
    uint64_t retry_ms;
};

/* The data directories that members have shown. The struct must not be moved in memory. */
struct admission {
    struct group *group;
    const struct identity *self; /* Ids are recorded in the name of this identity. */
    uint64_t epoch;              /* This node's epoch. */
    /* Called if an accepted node, or this node, has another directory than the recorded one. */
    void (*denied)(void *arg, uint64_t node, const char *why);
    void *arg;
    struct directory_seen seen[DRIVER_MEMBERS_MAX];
    uint64_t now_ms;
    uint64_t checked_at; /* The applied index when the directories were last checked. */
    /* This leader's term, and the end of its log then. It records no id until that is applied. */
    uint64_t term, known_from;
};

/* Set group before any other call. self is borrowed. */
void admission_init(struct admission *admission, const struct state_identity *own,
    const struct identity *self, void (*denied)(void *arg, uint64_t node, const char *why),
    void *arg);

/* Returns STATUS_OK if this directory is recorded for the node, STATUS_NOT_FOUND if none is, and
 * STATUS_DENIED if another one is. What was recorded before this epoch does not count: the cluster
 * was restored since, and its nodes have new directories. */
int admission_check(struct journal *journal, uint64_t epoch, uint64_t node,
    const uint8_t directory[UUID_SIZE], struct error *err);

/* True until the log names this node's own directory and a school, as far as it is applied. */
bool admission_is_journal_new(const struct admission *admission);

/* Checks the directory of a node that has sent a hello, and remembers it. */
int admission_hello(struct admission *admission, uint64_t node, const uint8_t directory[UUID_SIZE],
    struct error *err);

/* Checks the nodes again that were accepted. The leader also records the directories of new
 * members. */
void admission_turn(struct admission *admission, uint64_t now_ms);

#endif
