/* How slow the disk was lately, for the node's log and for Status.
 *
 * Pure: the caller gives the time. Threads: one. */
#ifndef NODE_UPKEEP_SLOW_FLUSH_H
#define NODE_UPKEEP_SLOW_FLUSH_H

#include <stdint.h>

enum {
    SLOW_FLUSH_MS = 500,             /* Slower flushes are logged. */
    SLOW_FLUSH_LINE_EACH_MS = 60000, /* At most one line in this time. */
    SLOW_FLUSH_WINDOW_MS = 300000,
};

struct slow_flush {
    uint64_t window_ms;     /* When the present window of five minutes began. */
    uint64_t present, last; /* The slowest flush, in ms, of this window and the previous one. */
    uint64_t unlogged;      /* The slowest flush since the last log line about a slow flush. */
    uint64_t line_ms;       /* When the last line was logged; 0: never. */
};

/* Notes a flush. Returns how many milliseconds to log now, or 0 for no line. */
uint64_t slow_flush_note(struct slow_flush *flush, uint64_t now_ms, uint64_t took_ms);

/* The slowest flush of the last 5 to 10 minutes, in milliseconds. */
uint64_t slow_flush_slowest(struct slow_flush *flush, uint64_t now_ms);

#endif
