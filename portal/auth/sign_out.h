/* Sign-outs ("endings") at this portal. The session's cookie would still be valid, so each is
 * recorded as SessionEnded, where all portals find it. While the cluster accepts no entry, it waits
 * in a file beside the file of signed settings. Threads: the loop's. */
#ifndef PORTAL_AUTH_SIGN_OUT_H
#define PORTAL_AUTH_SIGN_OUT_H

#include "portal/api/context.h"

enum {
    SIGN_OUT_MAX = 4096, /* Sign-outs kept per school. The oldest recorded one is dropped first. */
    SIGN_OUT_ANSWER_MS = 2000, /* How long the answer waits for a sign-out to be recorded. */
};

/* Resumes recording the endings that are in the file. Returns NULL if there is no memory. */
struct sign_outs *sign_out_open(struct portal *portal);
/* Answers the waiting requests. Then close the school's nodes, run the loop until it is empty, and
 * call sign_out_free(). Both functions accept NULL. */
void sign_out_close(struct sign_outs *sign_outs);
void sign_out_free(struct sign_outs *sign_outs);

/* Ends the session, and frees it. A request that is not NULL is answered by {} when the ending is
 * recorded, or else when it is in the file. */
void sign_out_session(
    struct sign_outs *sign_outs, struct portal_session *session, struct http_request *request);
/* Ends the cookie that replaces the code on the session's device, if it has one. */
void sign_out_device(struct sign_outs *sign_outs, const struct portal_session *session);
bool sign_out_has_session(const struct sign_outs *sign_outs, const struct portal_session *session);

#endif
