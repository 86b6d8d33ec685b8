/* Sends a code or a trial push to an address, on the pool. Threads: the loop's. */
#ifndef PORTAL_API_SEND_CODE_H
#define PORTAL_API_SEND_CODE_H

#include "portal/api/context.h"
#include "portal/notifications/courier.h"

/* The most sendings at a time. Each may occupy the pool for a minute, and passwords need it too. */
enum { SEND_CODE_MAX = 2 };

typedef void (*send_code_cb)(void *arg, const struct courier_answer *answer);

/* Copies the message, gives it an id, and sends it. Its subject must be static. The message waits
 * while SEND_CODE_MAX others are under way. done is called once, perhaps at once. */
void send_code_begin(
    struct portal *portal, const struct courier_message *message, send_code_cb done, void *arg);
/* Cancels the waiting sendings. Call this when the portal stops. */
void send_code_cancel(struct portal_shared *shared);

#endif
