/* The codes of a person's card. The journal assigns the number before anybody is asked for its
 * code. So a code that somebody has seen is of no use in any other session, at any portal.
 * Threads: the loop's. */
#ifndef PORTAL_AUTH_CARD_CODE_H
#define PORTAL_AUTH_CARD_CODE_H

#include "portal/api/context.h"

/* Valid until the callback returns. */
struct card_drawn {
    uint64_t nonce;
    uint16_t number; /* 0: none was drawn. */
    /* The reason why no number was drawn. NULL: the journal has not answered. */
    const struct nodes_answer *refusal;
};
typedef void (*card_drawn_cb)(void *arg, const struct card_drawn *drawn);
/* The session is copied. done is called once, perhaps at once. */
void card_code_draw(
    struct portal *portal, const struct portal_session *session, card_drawn_cb done, void *arg);

struct card_answer {
    uint64_t nonce;
    unsigned number;
    int64_t asked_ms;  /* Since 1970 UTC. */
    const char *typed; /* May be NULL. */
};
/* Whether the code is right and in time. If it is not, the request is answered. */
bool card_code_check(struct portal *portal, struct http_request *request,
    const struct portal_session *session, const struct card_answer *answer);

#endif
