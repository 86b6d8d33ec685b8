/* The notices that go out by Web Push. A push only says that there is news, so one notice stands
 * for all that wait for a device. Each device has its own pause after a failure, and a service
 * that is blocked holds up no other. Threads: that of the notices. */
#ifndef PORTAL_NOTICES_PUSHES_H
#define PORTAL_NOTICES_PUSHES_H

#include "portal/notices/courier_push.h"
#include "portal/notices/message.h"

struct pushes {
    struct courier_push *courier;
    struct unsent *unsent;      /* Borrowed, */
    struct batch_list *batches; /* as these are. */
    uint64_t logged_ms;         /* When the log last got a failure. 0: never. */
    unsigned unanswered;        /* Pushes in a row, to any services. */
};

/* Whether no service seems to be within reach. */
bool pushes_are_failing(const struct pushes *pushes);

bool pushes_is_due(const struct pushes *pushes, const struct item *item, uint64_t now_ms);

/* The message has all that waits for one device. Begins its push, unless the device has a pause.
 * Returns how many of the message's first items are to be finished now. */
size_t pushes_begin(struct pushes *pushes, struct message *message);

/* Lets the pushes move until one ends, or for this time. Returns an item that is to be finished,
 * with its result filled in. NULL: there is none. */
struct item *pushes_wait(struct pushes *pushes, unsigned ms);

#endif
