/* Hands pushes to the push services of browsers (RFC 8030). Many are under way at a time, so a
 * service that does not answer holds up nothing else. They move only in courier_push_wait().
 * Threads: one at a time. */
#ifndef PORTAL_NOTICES_COURIER_PUSH_H
#define PORTAL_NOTICES_COURIER_PUSH_H

#include "portal/notices/courier.h"
#include "portal/notices/push_address.h"

enum {
    COURIER_PUSHES_MAX = 32,
    COURIER_PUSHES_OF_SERVICE_MAX = 8,
    COURIER_PUSH_TTL_S = 24 * 60 * 60, /* So long a service keeps it for a device that is off. */
};

/* What has become of a push. */
struct courier_pushed {
    uint64_t number;
    enum courier_outcome outcome; /* Never COURIER_DOWN: other services may work. */
    unsigned code;                /* The service's answer. 0: there was none. */
    bool is_gone;                 /* The browser's subscription has ended. */
    uint64_t wait_ms;             /* What the service asks for. 0: nothing. */
    const char *failure;          /* Why it was not sent, if so; static. */
    char origin[PUSH_ORIGIN_SIZE];
};

struct courier_push;

/* Reports push and push_hosts under [notices] if they cannot be used. */
void courier_push_check(const struct portal_config *config, struct config_file *file);

/* config is borrowed. NULL: out of memory. */
struct courier_push *courier_push_open(
    const struct portal_config *config, const uint8_t key[PUSH_SECRET_SIZE]);
/* Cuts off what is under way. May be NULL. */
void courier_push_close(struct courier_push *courier);

bool courier_push_is_busy(const struct courier_push *courier);
/* Whether a push to this endpoint can begin now. Two to the same one never overlap. The text may
 * go on behind a space, as a subscription's address does. */
bool courier_push_has_room(const struct courier_push *courier, const char *endpoint);
/* There must be room. Returns the push's number, which is never 0, or 0 if memory is short. */
uint64_t courier_push_begin(
    struct courier_push *courier, const struct push_address *address, const char *text);
/* Waits for the end of a push. False: none has ended within this time. */
bool courier_push_wait(struct courier_push *courier, unsigned ms, struct courier_pushed *pushed);

/* As courier_send(), for one push. It blocks for up to ten seconds. */
void courier_push_send(const struct portal_config *config, const uint8_t key[PUSH_SECRET_SIZE],
    const struct courier_message *message, struct courier_answer *answer);

#endif
