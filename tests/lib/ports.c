#include "tests/lib/ports.h"

#include <assert.h>
#include <netinet/in.h>
#include <stdbool.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

static bool is_port_free(int port)
{
    const struct sockaddr_in address = {.sin_family = AF_INET,
        .sin_port = htons((uint16_t)port),
        .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    assert(fd >= 0);
    bool is_free = bind(fd, (const struct sockaddr *)&address, sizeof address) == 0;
    (void)close(fd);
    return is_free;
}

int free_port(void)
{
    static long tried;
    const char *range = getenv("ZHURNAL_PORTS"); // NOLINT(concurrency-mt-unsafe): never set here
    char *dash;
    long first = strtol(range != NULL ? range : "12000-31999", &dash, 10);
    assert(*dash == '-');
    long count = strtol(dash + 1, NULL, 10) + 1 - first;
    for (long left = count;; left--) {
        assert(left > 0);
        int port = (int)(first + tried++ % count);
        if (is_port_free(port)) {
            return port;
        }
    }
}
