/* The numbered codes of a person's printed card. The journal draws the number of the code before
 * the person is asked for it. So a code that somebody has seen is of no use in any other session,
 * at any portal. Threads: the loop's. */
#ifndef PORTAL_AUTH_CARD_CODE_H
#define PORTAL_AUTH_CARD_CODE_H

#include "portal/api/context.h"

/* The result of card_code_draw(). Valid until the callback returns. */
struct card_drawn {
    uint64_t nonce;
    uint16_t number; /* The number of the card's code to ask for. 0: none was drawn. */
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
    int64_t asked_ms;  /* When the code was asked for, since 1970 UTC. */
    const char *typed; /* The code that the person has typed. May be NULL. */
};
/* Whether the code is right and in time. If it is not, the request is answered. */
bool card_code_check(struct portal *portal, struct http_request *request,
    const struct portal_session *session, const struct card_answer *answer);

#endif
