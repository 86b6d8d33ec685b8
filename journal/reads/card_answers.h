/* Two-factor sign-in and its printed cards, as parts of answers. They live in the reading's arena,
 * and false means no memory. Threads: any one, over read transactions. */
#ifndef JOURNAL_READS_CARD_ANSWERS_H
#define JOURNAL_READS_CARD_ANSWERS_H

#include "journal/model/reading.h"

/* *out stays NULL if two-factor sign-in is off, and no start of it is planned. */
bool card_answers_protection(struct reading *reading, Zhurnal__V1__Protection **out);
/* Sets person->card, if the actor may know about this person's card. */
bool card_answers_person(struct reading *reading, Zhurnal__V1__Person *person);
/* Adds what a front end needs to ask this credential's holder for a code. session may be 0. */
bool card_answers_credential(struct reading *reading, const struct fact *credential,
    uint64_t session, Zhurnal__V1__GetCredentialResponse *out);

#endif
