/* The answer that tells a browser its session. With the query `?start` it also brings what the
 * browser would read next in any case: GetAccess, GetSchool, and GetPerson of the signed-in person.
 * That saves a round trip. The journal checks and records these reads like any others.
 * Threads: the loop's. */
#ifndef PORTAL_AUTH_START_H
#define PORTAL_AUTH_START_H

#include "portal/api/context.h"

struct json_t; /* jansson's. */

/* Sends the session's description `object`, from signin_describe_own(), and releases it. The answer
 * may be sent later, and the session may end meanwhile. */
void start_answer(struct portal *portal, struct http_request *request,
    const struct portal_session *session, struct json_t *object);

#endif
