/* A conversation is between one guardian and the school, about one child. It is closed while his
 * link to that child is closed (guardians.h). The rules, the reads and the notifications ask here.
 *
 * A message may name no child: it is older than level 13, or an older front end has written it.
 * Then it may be about each of his children who are closest to the teacher, and one closed link
 * among those closes it. Give the facts of now. Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_CONVERSATIONS_H
#define JOURNAL_FACTS_CONVERSATIONS_H

#include "journal/facts/guardians.h"

/* One message of a conversation. */
struct conversation {
    uint64_t guardian, teacher;
    uint64_t about;          /* The child. 0: the message names none. */
    const struct fact *sent; /* Any fact of the message. Borrowed. */
};

/* `fact` is an addressee's. False: neither the addressee nor the author acts as a guardian. */
bool conversations_of(struct facts *facts, const struct fact *fact, struct conversation *found);

/* Whether the guardian's link to the child is closed. Then nobody can answer the message. */
bool conversations_is_closed(struct facts *facts, const struct conversation *c, uint32_t today);
/* Whether the conversation is closed, and this message is not the head's letter about a request. */
bool conversations_blocks_message(
    struct facts *facts, const struct conversation *c, uint32_t today);
/* Returns conversations_blocks_message() as of the time when the message was recorded. */
bool conversations_blocked_message(struct facts *facts, const struct conversation *c);
/* Whether the head writes to a guardian about his request for his own data: the letter names no
 * child, and the request was open or had just got its answer. */
bool conversations_is_about_request(struct facts *facts, const struct conversation *c);

/* Whether the child c->about is among the guardian's children who are closest to the teacher. */
bool conversations_fits_teacher(struct facts *facts, const struct conversation *c, uint32_t today);

/* Returns the state that the guardian's link had when the message was recorded. */
enum link_state conversations_link_then(
    struct facts *facts, const struct fact *sent, uint64_t person, uint64_t pupil);

/* How a staff member is connected with a pupil on a day. The closest connection comes first. */
enum pupil_tie { TIE_CLASS, TIE_PAGE, TIE_SCHOOL, TIE_NONE };
enum pupil_tie conversations_tie(
    struct facts *facts, uint64_t teacher, uint64_t pupil, uint32_t day);

#endif
