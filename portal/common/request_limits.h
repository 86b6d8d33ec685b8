/* The portal sends a node no request that is too large, and no text that a read has returned in
 * shortened form. A node would refuse a request that is too large with the code of an overload, and
 * then a browser would repeat it for ever.
 *
 * Threads: any. */
#ifndef PORTAL_COMMON_REQUEST_LIMITS_H
#define PORTAL_COMMON_REQUEST_LIMITS_H

#include "portal/common/nodes.h"

enum {
    REQUEST_TEXT_LETTERS_MAX = 20000, /* For each text in an entry. A node accepts more. */
    /* Copies of the node's limits, in bytes. A test checks that they equal the node's own. */
    REQUEST_ENTRY_MAX = 2 << 20,
    REQUEST_DRAFT_MAX = 1 << 20,
    REQUEST_QUERY_MAX = 64 << 10,
};

/* Returns the refusal of this encoded request, which is static. NULL: it may be sent. */
const struct nodes_answer *request_limits_refusal(
    const ProtobufCMessageDescriptor *type, struct bytes request);

size_t request_limits_letters(struct bytes text);

#endif
