/* Clocks that nobody can set, and that never go back. Only the difference between two readings has
 * a meaning. Threads: any. */
#ifndef BASE_STEADY_CLOCK_H
#define BASE_STEADY_CLOCK_H

#include <stdint.h>

/* These read the clock of libuv's timers. It does not advance while the machine sleeps. */
uint64_t steady_clock_ns(void);
uint64_t steady_clock_us(void);
uint64_t steady_clock_ms(void);

/* These two clocks also count while the machine sleeps. */
uint64_t steady_clock_boot_us(void);
uint64_t steady_clock_boot_ms(void);

#endif
