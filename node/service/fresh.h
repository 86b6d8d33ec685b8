/* Whether a node's data is new enough for a read. All times are stamps of driver_stamp(), so no
 * other node's clock matters. Pure; any thread. */
#ifndef NODE_SERVICE_FRESH_H
#define NODE_SERVICE_FRESH_H

#include "node/consensus/driver.h"

struct fresh_wish {
    uint64_t came;  /* When the read came. */
    uint64_t needs; /* The read must see all that was acknowledged before this stamp. 0: any. */
};

/* A max_age_ms of UINT64_MAX sets no limit. With any other, data of unknown age is too old. */
struct fresh_wish fresh_wish(uint64_t now, uint64_t max_age_ms);

enum fresh_step {
    FRESH_GO_ON,  /* The applied data is new enough. */
    FRESH_APPLY,  /* The data will be new enough once fresh.index is applied. */
    FRESH_ASK,    /* A leader must confirm a newer stamp. */
    FRESH_REFUSE, /* The node is cut off, or does not keep up. */
};

struct fresh_node {
    struct driver_fresh fresh;
    uint64_t started, now;
    bool slow_links;
    bool copies; /* The node fetches entries in bulk, which may take hours. */
};

/* No read waits for longer than fresh_ms of base/links.h. No read waits at all at a node that has
 * had no confirmation for that long. */
enum fresh_step fresh_step(const struct fresh_node *node, struct fresh_wish wish);

/* Returns the age of a stamp, rounded up. A stamp of 0 is unknown, and gives UINT64_MAX. */
uint64_t fresh_age_ms(uint64_t stamp, uint64_t now);

#endif
