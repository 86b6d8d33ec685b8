/* The clock of this machine. Anybody may have set it wrong: for the time of an entry, see
 * node/group/clock.h. Threads: any. */
#ifndef BASE_WALL_CLOCK_H
#define BASE_WALL_CLOCK_H

#include <stdint.h>

/* Returns the milliseconds since 1970 UTC. */
int64_t wall_clock_ms(void);

#endif
