/* Tells the journal that a member of the staff has signed in, so that she finds each session in
 * her name at any portal. Only for feature level 11 and above. Threads: the loop's. */
#ifndef PORTAL_AUTH_SIGN_IN_ENTRY_H
#define PORTAL_AUTH_SIGN_IN_ENTRY_H

#include "portal/auth/sessions.h"
#include "portal/common/nodes.h"

enum { SIGN_IN_DEVICE_SIZE = 64 };

/* If session->is_unrecorded, records its SessionBegun in the background. While the cluster accepts
 * no entry, the session stays unrecorded, and a later call tries again. */
void sign_in_entry_begin(
    struct nodes *cluster, struct sessions *sessions, const struct portal_session *session);

/* Like sign_in_entry_begin(), but its SessionBegun selects which card code to ask for. done gets
 * Append's answer, perhaps at once. session needs only school, person, id, agent, browser. */
void sign_in_entry_draw(
    struct nodes *cluster, const struct portal_session *session, nodes_cb done, void *arg);
/* Records that the requested card code was entered. Until then the sign-in shows as unfinished. */
void sign_in_entry_confirm(struct nodes *cluster, const struct portal_session *session);

/* Writes for example "Android, Chrome", or "" if the agent names no known system or browser. No
 * text is copied from the agent, because the log keeps the result for ever. */
void sign_in_entry_device(const char *agent, char device[SIGN_IN_DEVICE_SIZE]);

#endif
