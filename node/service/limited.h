/* What a limited certificate may do (rpc/certs/identity.h). The server asks here about each of its
 * calls and messages, before any handler. So a write is checked before it is passed on to the
 * leader, and a refused one is in no log.
 *
 * - A call needs a row LIMITED in journal/reads/calls.def, and the certificate's `calls` must allow
 *   it. Only Status, health and reflection are always open, because clients choose a node by them.
 * - Each actor of a request has one of the certificate's roles, or none. What it then reads is cut
 *   down by read_rights_limit().
 * - The certificate's `events` must allow each event, and none is EVENT_IS_OF_ACCOUNT.
 *
 * The usual checks follow, so a limit never gives a right. Threads: any, except limited_check(). */
#ifndef NODE_SERVICE_LIMITED_H
#define NODE_SERVICE_LIMITED_H

#include "node/service/service.h"

/* For rpc_server_options.check_limits, on the loop. A refused caller is named in a log line. */
int limited_check(const struct service *service, struct rpc_call *call,
    const ProtobufCMessage *message, const struct bytes *encoded, struct error *err);

/* The part of limited_check() that checks an encoded AppendRequest at this feature level. */
int limited_check_append(
    const struct identity *caller, struct bytes raw, uint32_t level, struct error *err);

/* Returns the value for journal_reader.caller_roles. It is 0 for a certificate without limits. */
uint32_t limited_roles(const struct identity *caller);

#endif
