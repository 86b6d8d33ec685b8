/* Unpacks a request that the client has packed by gzip (RFC 1952). Pure; any thread. */
#ifndef RPC_UNPACK_H
#define RPC_UNPACK_H

#include "base/buffer.h"

/* Replaces the contents of out with the unpacked bytes. Returns STATUS_TOO_LARGE as soon as there
 * are more than size_max of them, STATUS_MALFORMED if packed is not gzip from its first byte to its
 * last, or STATUS_NO_MEMORY. After a failure out is empty and holds no memory. */
int unpack_gzip(struct bytes packed, size_t size_max, struct buffer *out);

#endif
