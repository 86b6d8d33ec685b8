/* The two sets of timers between which `[node] links` chooses. Nodes, portals and commands take
 * every wait that depends on the links between members from here. No timer decides what is
 * committed, so members with different sets are safe together. Threads: any. */
#ifndef BASE_LINKS_H
#define BASE_LINKS_H

#include <stdbool.h>

struct links_timers {
    const char *name; /* The value of the key `links` that selects this set. */
    /* A follower starts an election after a silence of one to two times this. */
    unsigned election_ms;
    unsigned heartbeat_ms;
    unsigned rest_ms; /* The heartbeat interval while nothing is written and no member lags. */
    /* The silence after which a ping is sent, and the time that its answer may take. */
    unsigned keepalive_ms, keepalive_timeout_ms;
    unsigned connect_ms;
    unsigned pull_silence_ms; /* After this silence, entries are fetched from another member. */
    unsigned call_ms; /* The timeout of a short call to a member, including the time to connect. */
    unsigned patrol_ms; /* The interval at which members compare their signed settings. */
    unsigned fresh_ms;  /* How long a read waits for up-to-date data. It outlasts an election. */
    unsigned silent_ms; /* A member that is silent for longer is reported. */
    unsigned probe_ms; /* A portal's interval for checking each node, and the data age it allows. */
    /* Limits for the bytes of entries in one message, and in flight to one member. A member hears
     * nothing from the sender until a message is complete. 0: as many as the protocol allows. */
    unsigned message_bytes, flight_bytes;
};

const struct links_timers *links_timers(bool slow);

/* Parses the value of the key `links`. Returns false if it names neither set. */
bool links_parse(const char *name, bool *slow);

#endif
