/* Hands pushes to the push services of browsers (RFC 8030). Many are under way at a time, so a
 * service that does not answer holds up nothing else. They move only in courier_push_step().
 * Threads: one at a time. */
#ifndef PORTAL_NOTIFICATIONS_COURIER_PUSH_H
#define PORTAL_NOTIFICATIONS_COURIER_PUSH_H

#include "portal/notifications/courier.h"
#include "portal/notifications/push_address.h"

enum {
    COURIER_PUSHES_MAX = PUSH_SERVICES_MAX * COURIER_AT_ONCE_MAX,
    COURIER_PUSH_TTL_S = 24 * 60 * 60, /* How long a service keeps a push for an offline device. */
};

struct courier_push;

/* Reports push and push_hosts under [notices] if they cannot be used. */
void courier_push_check(const struct portal_config *config, struct config_file *file);

/* config is borrowed. NULL: out of memory. */
struct courier_push *courier_push_open(
    const struct portal_config *config, const uint8_t key[PUSH_SECRET_SIZE]);
/* Aborts the pushes that are under way. Accepts NULL. */
void courier_push_close(struct courier_push *courier);

/* Starts a push in the free slot `place`, below COURIER_PUSHES_MAX. False: out of memory. */
bool courier_push_begin(struct courier_push *courier, size_t place,
    const struct push_address *address, const char *text);
/* Advances the pushes without waiting. True: one has ended, and *place gets its slot. */
bool courier_push_step(struct courier_push *courier, size_t *place, struct courier_answer *answer);
/* Waits at most `ms`, until a push can advance or any thread calls courier_push_wake(). */
void courier_push_sleep(struct courier_push *courier, unsigned ms);
void courier_push_wake(struct courier_push *courier);

/* As courier_send(), for one push. It blocks for up to ten seconds. */
void courier_push_send(const struct portal_config *config, const uint8_t key[PUSH_SECRET_SIZE],
    const struct courier_message *message, struct courier_answer *answer);

#endif
