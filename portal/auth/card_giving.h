/* /api/cards: the head prints cards, and switches two-factor sign-in on or off. While it is on,
 * each of these needs a fresh code, so a person who finds her session open can do neither.
 * Threads: the loop's. */
#ifndef PORTAL_AUTH_CARD_GIVING_H
#define PORTAL_AUTH_CARD_GIVING_H

#include "portal/api/context.h"

enum { CARDS_AT_ONCE = 200 };

/* POST /api/cards/number: draws which code of her card the head must type next. */
void card_giving_take_draw(struct portal *portal, struct http_request *request);
/* POST /api/cards */
void card_giving_take_cards(struct portal *portal, struct http_request *request);
/* POST /api/cards/protection */
void card_giving_take_protection(struct portal *portal, struct http_request *request);

#endif
