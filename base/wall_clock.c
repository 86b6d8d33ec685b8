#include "base/wall_clock.h"

#include <time.h>

int64_t wall_clock_ms(void)
{
    enum { MS_IN_S = 1000, NS_IN_MS = 1000000 };
    struct timespec now;
    (void)clock_gettime(CLOCK_REALTIME, &now);
    return (int64_t)now.tv_sec * MS_IN_S + now.tv_nsec / NS_IN_MS;
}
