/* Makes a new card of sign-in codes that the administrator gives to a head: the entry that issues
 * the card, and the codes as text. Threads: any. */
#ifndef PROTO_CREDENTIALS_CARD_ENTRY_H
#define PROTO_CREDENTIALS_CARD_ENTRY_H

#include "proto/codec/draft_builder.h"
#include "proto/credentials/keys.h"

#include <stdio.h>

/* The fields point to each other, so the struct must not be moved. */
struct card_entry {
    struct draft_builder builder; /* builder.request is the Append call for a front end to send. */
    struct keys_card card;
    Zhurnal__V1__CardIssued issued;
};

/* Makes the entry that issues a card. The head is its actor. */
void card_entry_make(struct card_entry *entry, const struct keys_owner *head);
/* Fills the event as a CardIssued with a new nonce. The event points to `issued`. */
void card_entry_fill_event(
    Zhurnal__V1__Event *event, Zhurnal__V1__CardIssued *issued, uint64_t person);

/* Prints the card in Russian, at most 80 columns wide, for one sheet of A4. */
void card_entry_print(const struct keys *keys, const struct keys_card *card, FILE *out);

#endif
