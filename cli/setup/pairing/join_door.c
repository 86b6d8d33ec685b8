#include "cli/setup/pairing/join_door.h"

#include "base/steady_clock.h"
#include "base/wall_clock.h"

#include <uv.h>

#include <errno.h>
#include <grp.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

enum { CALLERS_MAX = 32, NOBODY = 65534, TICK_MS = 1000 };

/* ---- listening ---- */

/* Returns 0 on success, and otherwise the errno. */
static int listen_at(const char *host, int *port, int *listener)
{
    union {
        struct sockaddr any;
        struct sockaddr_in v4;
        struct sockaddr_in6 v6;
    } address;
    const int yes = 1;
    const int no = 0;
    bool is_v4 = uv_ip4_addr(host, *port, &address.v4) == 0;
    if (!is_v4 && uv_ip6_addr(host, *port, &address.v6) != 0) {
        return EADDRNOTAVAIL;
    }
    socklen_t size = is_v4 ? sizeof address.v4 : sizeof address.v6;
    int fd = socket(address.any.sa_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (fd < 0) {
        return errno;
    }
    /* Let the node bind this port later, while the administrator's connection is still open. */
    (void)setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    if (!is_v4) {
        (void)setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &no, sizeof no);
    }
    if (bind(fd, &address.any, size) != 0 || listen(fd, CALLERS_MAX) != 0 ||
        getsockname(fd, &address.any, &size) != 0) {
        int why = errno;
        (void)close(fd);
        return why;
    }
    *port = ntohs(is_v4 ? address.v4.sin_port : address.v6.sin6_port);
    *listener = fd;
    return 0;
}

int join_door_listen(const char *host, int *port, int *listener, struct error *err)
{
    int why = listen_at(host[0] != '\0' ? host : "::", port, listener);
    if (why != 0 && why != EADDRINUSE && host[0] == '\0') {
        why = listen_at("0.0.0.0", port, listener);
    }
    return why == 0 ? STATUS_OK
                    : error_set(err, why == EADDRINUSE ? STATUS_LOCKED : STATUS_IO,
                          "cannot listen on %s%sport %d: %s. Name another IP address and port by "
                          "--listen",
                          host, host[0] != '\0' ? ", " : "", *port, strerrordesc_np(why));
}

/* ---- the child ---- */

/* Callers are served concurrently, so that an idle stranger cannot block the administrator. */
struct caller {
    struct pairing_wire wire;
    uint64_t until_ms; /* The deadline of the caller's handshake. */
    bool has_offer;
};

struct doorman {
    int listener;
    struct tls_context *context;
    Zhurnal__Pairing__V1__Offer offer;
    struct pairing_wire parent;
    struct caller callers[CALLERS_MAX];
};

static bool drop_rights(void)
{
    const struct rlimit none = {0};
    if (geteuid() == 0 && (setgroups(0, NULL) != 0 || setgid(NOBODY) != 0 || setuid(NOBODY) != 0) &&
        errno != EINVAL && errno != EPERM) {
        return false; /* EINVAL and EPERM are allowed: they mean root of a user namespace only. */
    }
    (void)setrlimit(RLIMIT_NPROC, &none);
    (void)prctl(PR_SET_DUMPABLE, 0, 0, 0, 0); /* The user nobody must not read the key. */
    return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0;
}

/* If there is no room, the oldest caller that has not proved the secret is disconnected. */
static void admit(struct doorman *doorman)
{
    struct caller *place = NULL;
    int fd = accept4(doorman->listener, NULL, NULL, SOCK_CLOEXEC);
    if (fd < 0) {
        return;
    }
    for (unsigned i = 0; i < CALLERS_MAX; i++) {
        struct caller *caller = &doorman->callers[i];
        if (!caller->has_offer && (place == NULL || caller->until_ms < place->until_ms)) {
            place = caller;
        }
    }
    place = place != NULL ? place : &doorman->callers[0];
    pairing_wire_close(&place->wire);
    *place = (struct caller){.until_ms = steady_clock_ms() + PAIRING_HANDSHAKE_MS};
    if (pairing_wire_open(&place->wire, fd, doorman->context, NULL) != STATUS_OK) {
        pairing_wire_close(&place->wire);
    }
}

/* Returns STATUS_OK when an Assignment has come, and STATUS_NOT_FOUND if it may still come. */
static int serve(struct doorman *doorman, struct caller *caller, struct buffer *assignment)
{
    int status = pairing_wire_turn(&caller->wire, 0, NULL);
    if (status == STATUS_OK && !caller->has_offer && tls_established(caller->wire.tls)) {
        caller->has_offer = true;
        doorman->offer.clock_ms = wall_clock_ms();
        status = pairing_wire_send_message(&caller->wire, &doorman->offer.base, NULL);
    }
    return status == STATUS_OK ? pairing_wire_take(&caller->wire, assignment, NULL) : status;
}

/* Returns the first caller that has sent an Assignment. NULL: the parent waits no longer. */
static struct caller *await_assignment(struct doorman *doorman, struct buffer *assignment)
{
    for (;;) {
        struct pollfd fds[CALLERS_MAX + 2];
        for (unsigned i = 0; i < CALLERS_MAX; i++) {
            fds[i] = (struct pollfd){.fd = doorman->callers[i].wire.fd, .events = POLLIN};
        }
        fds[CALLERS_MAX] = (struct pollfd){.fd = doorman->listener, .events = POLLIN};
        fds[CALLERS_MAX + 1] = (struct pollfd){.fd = doorman->parent.fd, .events = POLLIN};
        (void)poll(fds, CALLERS_MAX + 2, TICK_MS);
        if (fds[CALLERS_MAX + 1].revents != 0) {
            return NULL;
        }
        for (unsigned i = 0; i < CALLERS_MAX; i++) {
            struct caller *caller = &doorman->callers[i];
            int status =
                fds[i].revents != 0 ? serve(doorman, caller, assignment) : STATUS_NOT_FOUND;
            if (status == STATUS_OK) {
                return caller;
            }
            if (status != STATUS_NOT_FOUND ||
                (!caller->has_offer && steady_clock_ms() > caller->until_ms)) {
                pairing_wire_close(&caller->wire);
                *caller = (struct caller){.wire = caller->wire};
            }
        }
        if (fds[CALLERS_MAX].revents != 0) {
            admit(doorman);
        }
    }
}

static void keep_door(struct doorman *doorman)
{
    struct buffer message = {0};
    for (unsigned i = 0; i < CALLERS_MAX; i++) {
        doorman->callers[i].wire.fd = -1;
    }
    struct caller *caller = await_assignment(doorman, &message);
    (void)close(doorman->listener);
    if (caller != NULL &&
        pairing_wire_send(&doorman->parent, buffer_bytes(&message), NULL) == STATUS_OK &&
        pairing_wire_receive(&doorman->parent, -1, &message, NULL) == STATUS_OK) {
        (void)pairing_wire_send(&caller->wire, buffer_bytes(&message), NULL);
    }
    buffer_wipe(&message);
}

/* ---- the parent ---- */

int join_door_open(struct join_door *door, int listener, struct tls_context *context,
    const Zhurnal__Pairing__V1__Offer *offer, struct error *err)
{
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) {
        return error_set(err, STATUS_IO, "cannot create a socket: %s", strerrordesc_np(errno));
    }
    door->child = fork();
    if (door->child == 0) {
        struct doorman doorman = {
            .listener = listener, .context = context, .offer = *offer, .parent = {.fd = ends[1]}};
        (void)close(ends[0]);
        if (drop_rights()) {
            keep_door(&doorman);
        }
        _exit(EXIT_SUCCESS);
    }
    int why = errno;
    (void)close(ends[1]);
    if (door->child < 0) {
        (void)close(ends[0]);
        return error_set(err, STATUS_IO, "cannot start a process: %s", strerrordesc_np(why));
    }
    return pairing_wire_open(&door->wire, ends[0], NULL, err);
}

void join_door_close(struct join_door *door)
{
    pairing_wire_close(&door->wire);
    (void)waitpid(door->child, NULL, 0);
}
