/* The newest entries of the log, in memory: those that are not flushed yet, and some older ones, so
 * that entries can be sent and applied without reading the disk. Their indexes are consecutive.
 * Payloads count their references, because a write to disk may use the same payload.
 *
 * Threads: the loop only, also for counting references. The writer thread reads the payloads of the
 * writes that it has. */
#ifndef NODE_CONSENSUS_TAIL_H
#define NODE_CONSENSUS_TAIL_H

#include "storage/record.h"

struct payload {
    unsigned refs;
    size_t size;
    uint8_t data[];
};

/* The caller owns the first reference. data may be NULL: the payload is zeroed. NULL: out of
 * memory. */
struct payload *payload_create(const void *data, size_t size);
struct payload *payload_ref(struct payload *payload);
/* Drops one reference. NULL is allowed. */
void payload_unref(struct payload *payload);
struct bytes payload_bytes(const struct payload *payload);

struct tail_entry {
    uint64_t term;
    enum record_kind kind;
    struct payload *payload;
};

struct tail {
    uint64_t first; /* Index of the oldest entry; if empty, of the next one. */
    size_t count;
    size_t bytes; /* The size of all payloads. */
    size_t start, capacity;
    struct tail_entry *ring;
};

/* Makes an empty tail; the first entry will be `next`. */
void tail_init(struct tail *tail, uint64_t next);
void tail_deinit(struct tail *tail);
/* Forgets all entries; the next one will be `next`. */
void tail_restart(struct tail *tail, uint64_t next);

/* The index before the next entry: the end of the log. */
uint64_t tail_last(const struct tail *tail);

/* Returns the entry at this index, borrowed until the tail changes. NULL: it is not in memory. */
const struct tail_entry *tail_find(const struct tail *tail, uint64_t index);

/* Takes over the reference to the payload, unless it fails with STATUS_NO_MEMORY. */
int tail_append(struct tail *tail, const struct tail_entry *entry);

/* Forgets the entry at index and all above it. index may lie below the oldest entry. */
void tail_truncate(struct tail *tail, uint64_t index);

/* Forgets the oldest entries while all together take more than bytes_max, but none above index. */
void tail_trim(struct tail *tail, uint64_t index, size_t bytes_max);

#endif
