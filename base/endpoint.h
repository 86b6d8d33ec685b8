/* A network address as text: HOST:PORT, or [HOST]:PORT for an IPv6 address. */
#ifndef BASE_ENDPOINT_H
#define BASE_ENDPOINT_H

#include <stdbool.h>
#include <stddef.h>

/* Splits the address, and copies the host without brackets. A host is any text without a colon, or
 * any text in brackets. The port is 0 to 65535. False: the form is wrong, or the host is too
 * long. */
bool endpoint_split(const char *text, char *host, size_t host_size, int *port);

#endif
