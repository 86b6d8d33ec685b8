/* The answer that tells a browser its session. With the query `?start` it also brings what the
 * browser would read next in any case: GetAccess, GetSchool, and GetPerson of the signed-in person.
 * That saves a round trip. The journal checks and records these reads like any others.
 * Threads: the loop's. */
#ifndef PORTAL_AUTH_START_H
#define PORTAL_AUTH_START_H

#include "portal/api/context.h"

struct json_t; /* jansson's. */

/* Answers now or later, and releases `object`, which comes from signin_describe_own(). The session
 * may end meanwhile. */
void start_answer(struct portal *portal, struct http_request *request,
    const struct portal_session *session, struct json_t *object);

#endif
