/* The "door" of `zhurnalctl join` is an unprivileged child process. Only it reads from the network.
 * It does the TLS, sends the Offer, and passes the bytes of an Assignment on to its parent. Then it
 * passes the parent's Receipt back.
 *
 * Threads: none may run, because this forks. */
#ifndef CLI_SETUP_PAIRING_JOIN_DOOR_H
#define CLI_SETUP_PAIRING_JOIN_DOOR_H

#include "cli/setup/pairing/pairing_wire.h"
#include <zhurnal/pairing/v1/pairing.pb-c.h>

#include <sys/types.h>

struct join_door {
    pid_t child;
    struct pairing_wire wire; /* The connection to the child. */
};

/* Listens on an IP address. An empty host means all addresses, including IPv6 if available. If
 * *port is 0, it is set to a free port. STATUS_LOCKED: another program has the port. */
int join_door_listen(const char *host, int *port, int *listener, struct error *err);

/* Starts the child. The caller keeps its own descriptor of the listener. */
int join_door_open(struct join_door *door, int listener, struct tls_context *context,
    const Zhurnal__Pairing__V1__Offer *offer, struct error *err);

/* Waits until the child has sent what it still has to send. */
void join_door_close(struct join_door *door);

#endif
