/* The checks of the journal that every signed-in person may make. Threads: the loop's. */
#ifndef PORTAL_API_PROOFS_H
#define PORTAL_API_PROOFS_H

#include "portal/api/context.h"

/* POST /api/genuine/printout: compares the checkpoint of a printout with the journal. */
void proofs_take_printout(struct portal *portal, struct http_request *request);
/* POST /api/genuine/proof: GetProof for the check that a browser makes by itself. Nobody has asked
 * for that check, so it does not keep a session alive, and a failure is an empty answer. */
void proofs_take_quietly(struct portal *portal, struct http_request *request);

#endif
