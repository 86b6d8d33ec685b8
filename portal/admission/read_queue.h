/* The order in which reads take their turn.
 *
 * Only a few reads are under way at once. So the loop, the connections to the nodes and the nodes
 * hold little work, and a save, which never waits here, finds little before it. The other reads
 * wait: in the order of enum read_kind, and within a kind in the order of their arrival.
 *
 * A read is refused for its own long wait, which needs no knowledge of the machine. A school has a
 * third of each limit, and a person a third of that. So whoever sends much waits behind himself.
 *
 * Memory: the caller owns the turns. Threads: one. */
#ifndef PORTAL_ADMISSION_READ_QUEUE_H
#define PORTAL_ADMISSION_READ_QUEUE_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>

enum {
    /* The most reads that run, and that wait. Background reads can use only half of each limit. */
    READ_QUEUE_RUNNING = 48,
    READ_QUEUE_WAITING = 1000, /* Each read occupies a connection, and saves need some too. */
    READ_QUEUE_RESERVED = 200, /* Extra waiting reads, only for begun screens and after a save. */
    READ_QUEUE_SHARE = 3,
    READ_QUEUE_SCREEN_MS = 2000,
    READ_QUEUE_BACKGROUND_MS = 1000,
    /* A read that takes longer than this is not waiting for a processor, but for example for a node
     * that hangs or an entry that never comes. Its place is given to the next read. */
    READ_QUEUE_SLOW_MS = 250,
    /* Reads that travel to distant nodes use no processor. So the queue adds READ_QUEUE_RUNNING
     * places for every READ_QUEUE_TRIP_MS of the round trip. */
    READ_QUEUE_TRIP_MS = 10,
};

enum read_kind {
    READ_AFTER_SAVE,
    READ_OF_BEGUN_SCREEN,
    READ_OF_SCREEN, /* A read without priority. read_priority.h chooses this or one above. */
    READ_IN_BACKGROUND,
    READ_KINDS
};
enum read_state {
    READ_WAITS,
    READ_RUNS,
    READ_HAS_LEFT, /* The read has ended or is slow, and no longer counts as running. */
    READ_IS_REFUSED,
};

struct turn_counts {
    unsigned waiting, running;
};

struct read_turn {
    enum read_kind kind;
    enum read_state state;  /* The queue sets this field and the next one. */
    bool is_over_own_share; /* The read was refused, and its person is over her own limit. */
    /* Private. */
    struct read_user *school, *person;
    uint64_t since_ms;
    TAILQ_ENTRY(read_turn) link;
};
TAILQ_HEAD(read_turns, read_turn);
LIST_HEAD(read_users, read_user);

struct read_queue {
    uint64_t round_trip_ms; /* The round trip to the nodes. The queue's owner sets it. */
    struct turn_counts all;
    uint64_t screen_refusals, background_refusals;
    /* Private. The oldest turn is the first. */
    struct read_turns waiting[READ_KINDS], running;
    struct read_users schools;
};

void read_queue_init(struct read_queue *queue);

/* Set turn->kind first. Afterwards the turn runs, waits or is refused. */
void read_queue_add(struct read_queue *queue, struct read_turn *turn, uint64_t school,
    uint64_t person, uint64_t now_ms);
/* Returns a turn that was waiting and now runs or is refused, or NULL. While any turn waits, call
 * this after each read_queue_end() and from time to time. */
struct read_turn *read_queue_next(struct read_queue *queue, uint64_t now_ms);
/* Call this when the read is over. The queue forgets the turn, whatever its state was. */
void read_queue_end(struct read_queue *queue, struct read_turn *turn);
/* Removes one waiting read from the queue, and returns it. NULL: none waits. */
struct read_turn *read_queue_drop(struct read_queue *queue);

#endif
