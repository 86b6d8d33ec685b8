/* The writes that the leader has given a time, and that are not applied and answered yet. They are
 * found by school and entry id, and kept in the order of the log. A second call with the same bytes
 * waits for the same answer.
 *
 * Pure. Threads: the loop. */
#ifndef NODE_GROUP_PENDING_H
#define NODE_GROUP_PENDING_H

#include "journal/entry/submission.h"
#include "node/consensus/tail.h"

#include <sys/queue.h>

struct group_answer;

struct waiter {
    void (*answer)(void *arg, const struct group_answer *answer);
    void *arg;
    STAILQ_ENTRY(waiter) link;
};

struct pending {
    uint64_t school;
    uint8_t entry_id[ENTRY_ID_SIZE];
    uint64_t index; /* 0: the driver does not have it yet. */
    uint64_t since_ms;
    struct payload *payload;
    STAILQ_HEAD(, waiter) waiters;
    TAILQ_ENTRY(pending) order;
    LIST_ENTRY(pending) bucket;
};

enum { PENDING_BUCKETS = 4096 };

struct pending_table {
    TAILQ_HEAD(pending_order, pending) order;
    LIST_HEAD(, pending) buckets[PENDING_BUCKETS];
    struct pending *unsent; /* The first write that the driver does not have yet. */
    size_t count;
    size_t bytes; /* Size of all payloads. */
};

void pending_init(struct pending_table *table);

struct pending *pending_find(
    const struct pending_table *table, uint64_t school, const uint8_t entry_id[ENTRY_ID_SIZE]);

/* Takes over the caller's reference to payload. Returns NULL without memory; the reference is then
 * still the caller's. */
struct pending *pending_add(struct pending_table *table, uint64_t school,
    const uint8_t entry_id[ENTRY_ID_SIZE], struct payload *payload);

/* Returns STATUS_OK or STATUS_NO_MEMORY. */
int pending_join(struct pending *pending,
    void (*answer)(void *arg, const struct group_answer *answer), void *arg);

/* Notes that the driver has taken the first unsent entry, and has given it this index. */
void pending_sent(struct pending_table *table, uint64_t index);

/* Gives the answer to all callers that wait for this write, and frees `pending`. */
void pending_answer(
    struct pending_table *table, struct pending *pending, const struct group_answer *answer);

#endif
