/* Messages for one peer that wait for its connection.
 *
 * To a follower whose log it is not sure of, the core sends its whole window again with each
 * heartbeat. That would bury a slow or silent peer. So an AppendEntries waits as a range of
 * indexes. Entries are added only when the connection takes the message, at most 256 KiB at a time.
 * Entries that wait already, or were sent on this connection, are not sent again: the message goes
 * out empty, as a heartbeat. A connection loses nothing unless it breaks, and a new one starts with
 * an empty outbox. In the simulation connections may lose messages; there flight_timeout_ms limits
 * how long sent entries are trusted to arrive.
 *
 * At most 16 MiB are sent without an acknowledgement. While entries wait for that, or are read from
 * disk, heartbeats still go out.
 *
 * Pure: no I/O, no clock. Threads: the loop only. */
#ifndef NODE_CONSENSUS_OUTBOX_H
#define NODE_CONSENSUS_OUTBOX_H

#include "base/bytes.h"

enum {
    OUTBOX_ITEMS_MAX = 128,
    OUTBOX_CHUNK_BYTES = 256 << 10,
    OUTBOX_CHUNKS_MAX = 128,
    OUTBOX_FLIGHT_BYTES = 16 << 20,
    OUTBOX_HEARTBEAT_MS = 50, /* Between heartbeats while entries wait. */
};

/* An AppendEntries, without its entries. */
struct outbox_range {
    unsigned char version;
    uint64_t term; /* The leader's term. */
    uint64_t prev_index;
    uint64_t prev_term;
    uint64_t count; /* Entries after prev_index; 0: a heartbeat. */
};

struct outbox_item {
    uint8_t *message; /* Encoded and owned; NULL: this item is a range. */
    size_t size;
    struct outbox_range range;
};

struct outbox_options {
    uint64_t flight_timeout_ms;     /* When unacknowledged entries count as lost. 0: never. */
    size_t items_max, flight_bytes; /* Limits on waiting items and bytes in flight. 0: defaults. */
};

struct consensus_outbox {
    bool connected;
    struct outbox_options options;
    size_t head, count;
    struct outbox_item items[OUTBOX_ITEMS_MAX]; /* A ring buffer. */
    bool heartbeat;                             /* Send a heartbeat before the waiting entries. */
    uint64_t sent_ms;                           /* When the last range was sent. */
    /* The flight: entries flight_first … flight_last, which wait or were sent on this connection.
     * They are of one attempt of the leader, without a gap. flight_last is 0 if there is none. */
    uint64_t flight_term, flight_first, flight_last;
    uint64_t flight_moved_ms;
    /* A ring buffer of the messages that were sent, and are not acknowledged yet. */
    struct {
        uint64_t last;
        size_t bytes;
    } chunks[OUTBOX_CHUNKS_MAX];
    size_t chunk_head, chunk_count, chunk_bytes;
};

void outbox_init(struct consensus_outbox *outbox, const struct outbox_options *options);
void outbox_deinit(struct consensus_outbox *outbox);

/* A connection was made or lost. Forgets everything that belonged to the old one. */
void outbox_reset(struct consensus_outbox *outbox, bool connected);

/* Queues a message without entries, and takes over its malloc'ed bytes. It is dropped if there is
 * no connection or no room, as the network might do. */
void outbox_put(struct consensus_outbox *outbox, uint8_t *message, size_t size);

/* Queues a range, without the entries that are in flight. term_of gives the term of an entry of the
 * leader's log. */
void outbox_append(struct consensus_outbox *outbox, struct outbox_range range, uint64_t now_ms,
    uint64_t (*term_of)(void *arg, uint64_t index), void *arg);

/* Notes that the peer has acknowledged all entries up to `match`. */
void outbox_acknowledged(struct consensus_outbox *outbox, uint64_t match, uint64_t now_ms);

/* The peer has refused entries because it lacks the one at prev_index. Waiting entries after that
 * index are dropped, and libraft may send all again. prev_index 0: the peer takes no entries. */
void outbox_refused(struct consensus_outbox *outbox, uint64_t prev_index);

/* Finds what to send next. *item is borrowed until the next call. Of a range, send at least one
 * entry and at most OUTBOX_CHUNK_BYTES; a heartbeat has count 0. Ranges of another term are
 * dropped. False: there is nothing to send now. */
bool outbox_next(struct consensus_outbox *outbox, uint64_t term, struct outbox_item *item);

/* Notes that the message from outbox_next() was sent. */
void outbox_sent_message(struct consensus_outbox *outbox);
/* Notes how many entries of the range of outbox_next() were sent. The last of them has the term
 * last_term. */
void outbox_sent_range(struct consensus_outbox *outbox, uint64_t count, uint64_t last_term,
    size_t bytes, uint64_t now_ms);

#endif
