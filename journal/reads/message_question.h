/* For ListMessages: the choices of a question, and the answers that the actor may see. Only the
 * author sees those of other families. Threads: the source's. */
#ifndef JOURNAL_READS_MESSAGE_QUESTION_H
#define JOURNAL_READS_MESSAGE_QUESTION_H

#include "journal/model/reading.h"

/* Whether the actor, as a guardian, can still give an answer that is missing. `fact` is any fact of
 * a MessageSent. */
bool message_question_is_open(struct reading *reading, const struct fact *fact);
/* Whether somebody else has recently changed the answer for a child of the actor. */
bool message_question_is_changed(struct reading *reading, const struct fact *fact);

/* Fills message->question. Call it after message->receipts is filled, because that tells it whether
 * the actor reads as the author. Returns false if there is no memory. */
bool message_question_put(struct reading *reading, const struct fact *fact,
    const Zhurnal__V1__MessageSent *sent, Zhurnal__V1__Message *message);

#endif
