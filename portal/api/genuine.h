/* /api/genuine: the portal's witness checks of a school (portal/witness/), and their results for
 * browsers. The checks run on the pool. Threads: the loop's. */
#ifndef PORTAL_API_GENUINE_H
#define PORTAL_API_GENUINE_H

#include "portal/api/context.h"

struct note_keys;

/* NULL: out of memory. */
struct genuine *genuine_open(struct portal *portal);
/* Cancels the running check. Run the loop until it is empty, then call genuine_free(). Both
 * functions accept NULL. */
void genuine_close(struct genuine *genuine);
void genuine_free(struct genuine *genuine);

/* Call this a few times a second. It begins a check if one is due and the pool has room. */
void genuine_tick(struct genuine *genuine);

/* Returns the result of the last check as one word, or "" if there was no check yet. */
const char *genuine_word(const struct genuine *genuine);
/* The keys of the log.pub beside the portal's certificates, as the last check has read them. */
const struct note_keys *genuine_log_keys(const struct genuine *genuine);

/* GET /api/genuine, for the head and deputies, and POST /api/genuine/outcome, for the head. */
void genuine_take(struct portal *portal, struct http_request *request);

#endif
