/* The two sets of timers between which `[node] links` chooses. Nodes, portals and commands take
 * every wait that depends on the links between members from here. No timer decides what is
 * committed, so members with different sets are safe together. Threads: any. */
#ifndef BASE_LINKS_H
#define BASE_LINKS_H

#include <stdbool.h>

struct links_timers {
    const char *name; /* The value of the key. */
    /* A follower stands for election after a silence of one to two times this. */
    unsigned election_ms;
    unsigned heartbeat_ms;
    unsigned rest_ms; /* Between heartbeats while nothing is written and nobody is behind. */
    /* A ping is sent after so long a silence, and its answer may take so long. */
    unsigned keepalive_ms, keepalive_timeout_ms;
    unsigned connect_ms;
    unsigned pull_silence_ms; /* Then a fetch of entries goes on at another member. */
    unsigned call_ms;         /* For a short call to a member, which may have to connect first. */
    unsigned patrol_ms;       /* Between two rounds in which members compare their orders. */
    unsigned fresh_ms;        /* So long a read waits for fresh data. An election takes less. */
    unsigned silent_ms;       /* A member that is silent for longer is reported. */
    unsigned probe_ms; /* So often a portal asks each node whether its data is younger than this. */
    /* Bytes of entries in one message, and on their way to one member. A member hears nothing of
     * the sender before a message is whole. 0: as many as the protocol allows. */
    unsigned message_bytes, flight_bytes;
};

const struct links_timers *links_timers(bool slow);

/* Takes the value of the key. False: it names no set. */
bool links_parse(const char *name, bool *slow);

#endif
