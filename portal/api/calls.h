/* POST /api/SERVICE/METHOD: any call of the services that are for people, as JSON.
 *
 * The school and the person are those of the session, never what the browser says: a request that
 * names them is refused. The browser names the role in which the person acts, and the journal
 * checks whether he has it. An answer in several messages is given as one, with all their rows.
 * Threads: the loop's. */
#ifndef PORTAL_API_CALLS_H
#define PORTAL_API_CALLS_H

#include "base/arena.h"
#include "portal/api/context.h"
#include "proto/codec/api_method.h"

/* Finds a call by a name such as "JournalService/GetPage". False: browsers have no such call. */
bool calls_find(const char *name, struct api_method *method);

/* Builds the request for the cluster from the JSON, in the arena. STATUS_INVALID: err says what is
 * wrong. STATUS_UNAUTHENTICATED: a session that is limited to family roles names a staff role. */
int calls_translate(const struct api_method *method, struct bytes json,
    const struct portal_session *session, struct arena *arena, ProtobufCMessage **request,
    struct error *err);

/* Takes `count` units of the person's limit (portal/admission/person_limits.h) until the request is
 * over. False: the person is over a limit. The caller must then still answer the request. */
bool calls_admit(struct portal *portal, struct http_request *request,
    const struct portal_session *session, unsigned count);

/* Makes the call and answers it. After an Append, the session's next reads get priority. */
void calls_take(struct portal *portal, struct http_request *request);

/* For routes that accept the request of a call, but answer in their own way. Unless the request is
 * refused, `take` gets the message from calls_translate(), which is valid until `take` returns. */
typedef void (*calls_taker)(struct portal *portal, struct http_request *request,
    const struct portal_session *session, ProtobufCMessage *message);
void calls_take_with(struct portal *portal, struct http_request *request, const char *name,
    unsigned places, calls_taker take);

#endif
