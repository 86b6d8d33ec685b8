/* Whether a node's data is new enough for a read. All times are stamps of driver_stamp(), so no
 * other node's clock matters. Pure; any thread. */
#ifndef NODE_SERVICE_FRESH_H
#define NODE_SERVICE_FRESH_H

#include "node/consensus/driver.h"

struct fresh_wish {
    uint64_t came;  /* When the read came. */
    uint64_t needs; /* It must show all that was acknowledged before this stamp. 0: anything. */
};

/* max_age_ms UINT64_MAX: there is no limit. With any other, data of unknown age is too old. */
struct fresh_wish fresh_wish(uint64_t now, uint64_t max_age_ms);

enum fresh_step {
    FRESH_GO_ON,  /* What is applied is new enough. */
    FRESH_APPLY,  /* The data will be new enough once fresh.index is applied. */
    FRESH_ASK,    /* A leader must confirm a newer stamp. */
    FRESH_REFUSE, /* The node is cut off, or does not keep up. */
};

struct fresh_node {
    struct driver_fresh fresh;
    uint64_t started, now;
    bool slow_links;
    bool copies; /* It fetches entries in bulk, which may take hours. */
};

/* No read waits for longer than fresh_ms of base/links.h. No read waits at all at a node that has
 * had no confirmation for that long. */
enum fresh_step fresh_step(const struct fresh_node *node, struct fresh_wish wish);

/* Rounded up. UINT64_MAX if stamp is 0, which is unknown. */
uint64_t fresh_age_ms(uint64_t stamp, uint64_t now);

#endif
