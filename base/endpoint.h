/* Where to call or to listen, as text: HOST:PORT, and [HOST]:PORT for an IPv6 address. */
#ifndef BASE_ENDPOINT_H
#define BASE_ENDPOINT_H

#include <stdbool.h>
#include <stddef.h>

/* Copies the host without its brackets. It may be any text without a colon, or anything in
 * brackets. The port is 0 to 65535. Returns false for another text, and if the host does not fit.
 */
bool endpoint_split(const char *text, char *host, size_t host_size, int *port);

#endif
