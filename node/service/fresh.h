/* Whether a node's data is new enough for a read. All times are stamps of driver_stamp(), so no
 * other node's clock matters. Pure; any thread. */
#ifndef NODE_SERVICE_FRESH_H
#define NODE_SERVICE_FRESH_H

#include "node/consensus/driver.h"

struct fresh_wish {
    uint64_t came;  /* When the read arrived, by driver_stamp(). */
    uint64_t needs; /* The read must see all writes acknowledged before this time. 0: no demand. */
};

/* A max_age_ms of UINT64_MAX sets no limit. With any other, data of unknown age is too old. */
struct fresh_wish fresh_wish(uint64_t now, uint64_t max_age_ms);

enum fresh_step {
    FRESH_GO_ON,  /* The applied data is new enough. */
    FRESH_APPLY,  /* The data will be new enough once fresh.index is applied. */
    FRESH_ASK,    /* A leader must first confirm how far the log is committed now. */
    FRESH_REFUSE, /* The node is cut off, or does not keep up. */
};

struct fresh_node {
    struct driver_fresh fresh;
    uint64_t started, now;
    bool slow_links;
    bool copies; /* The node fetches entries in bulk, which may take hours. */
};

/* Decides what a read does next. It never waits longer than fresh_ms of base/links.h, and not at
 * all if no leader has confirmed this node's freshness for that long. */
enum fresh_step fresh_step(const struct fresh_node *node, struct fresh_wish wish);

/* Returns the age of a time from driver_stamp(), rounded up. 0 is unknown, and gives UINT64_MAX. */
uint64_t fresh_age_ms(uint64_t stamp, uint64_t now);

#endif
