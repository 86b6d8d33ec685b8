/* /api/genuine: the portal's looks at a school (portal/witness/), and what browsers learn of them.
 * The looks run on the pool. Threads: the loop's. */
#ifndef PORTAL_API_GENUINE_H
#define PORTAL_API_GENUINE_H

#include "portal/api/context.h"

struct note_keys;

/* NULL: out of memory. */
struct genuine *genuine_open(struct portal *portal);
/* Ends the look that is under way. Run the loop until it is empty, then call genuine_free(). Both
 * allow NULL. */
void genuine_close(struct genuine *genuine);
void genuine_free(struct genuine *genuine);

/* Call it a few times a second. It begins a look if one is due, and if the pool has room. */
void genuine_tick(struct genuine *genuine);

/* The word of the last look. "": there was none yet. */
const char *genuine_word(const struct genuine *genuine);
/* The keys of the log.pub beside the portal's certificates, as the last look has read them. */
const struct note_keys *genuine_log_keys(const struct genuine *genuine);

/* GET /api/genuine, for the head and deputies, and POST /api/genuine/outcome, for the head. */
void genuine_take(struct portal *portal, struct http_request *request);

#endif
