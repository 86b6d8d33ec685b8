/* Goes from a message to those who get it, for notices and receipts. It finds the candidates, and
 * facts/messages.h decides. Threads: the source's. */
#ifndef JOURNAL_MODEL_ADDRESSEES_H
#define JOURNAL_MODEL_ADDRESSEES_H

#include "journal/facts/messages.h"
#include "journal/model/pages.h"

/* The actor, as facts/messages.h needs him. */
struct message_reader addressees_actor(const struct reading *reading);

/* A person with his name, for an answer. NULL: no memory. */
Zhurnal__V1__Correspondent *addressees_correspondent(
    struct source *source, uint64_t person, uint32_t role);

/* The pupils whose guardians get a MessageSent by this fact of it. False: no memory. */
bool addressees_pupils(struct source *source, const struct fact *fact, struct pupil_ids *pupils);

/* pupil: the child through which a guardian gets it, or 0. False ends the search. */
typedef bool (*addressees_cb)(void *arg, uint64_t person, uint64_t pupil, bool is_of_work);
/* For one fact of a MessageSent: all who read it by that fact today, except its author. For a
 * ReminderSent: the guardians of the families that have not read its message, or have not answered
 * its question. For a ChoiceMade that changes an answer, or that the author records: the pupil's
 * other guardians. A withdrawn message has none. A person may come twice. False: each() has said
 * so, or there is no memory. */
bool addressees_each(
    struct reading *reading, const struct fact *fact, addressees_cb each, void *arg);

#endif
