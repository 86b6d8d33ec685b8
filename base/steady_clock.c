#include "base/steady_clock.h"

#include "base/time_units.h"

#include <assert.h>
#include <time.h>

static uint64_t read_clock_ns(clockid_t id)
{
    struct timespec now;
    const int result = clock_gettime(id, &now);
    assert(result == 0); /* Every Linux has both clocks. */
    return (uint64_t)now.tv_sec * NS_IN_S + (uint64_t)now.tv_nsec;
}

uint64_t steady_clock_ns(void)
{
    return read_clock_ns(CLOCK_MONOTONIC);
}

uint64_t steady_clock_us(void)
{
    return steady_clock_ns() / NS_IN_US;
}

uint64_t steady_clock_ms(void)
{
    return steady_clock_ns() / NS_IN_MS;
}

uint64_t steady_clock_boot_us(void)
{
    return read_clock_ns(CLOCK_BOOTTIME) / NS_IN_US;
}

uint64_t steady_clock_boot_ms(void)
{
    return steady_clock_boot_us() / US_IN_MS;
}
