/* Finds the recipients of a message, for notifications and read receipts. This module finds the
 * candidates, and facts/messages.h decides about each. Threads: the source's. */
#ifndef JOURNAL_MODEL_ADDRESSEES_H
#define JOURNAL_MODEL_ADDRESSEES_H

#include "journal/facts/messages.h"
#include "journal/model/pages.h"

/* Describes the actor as a reader of messages, for the functions of facts/messages.h. */
struct message_reader addressees_actor(const struct reading *reading);

/* Returns a new Correspondent with the person's name, or NULL if there is no memory. */
Zhurnal__V1__Correspondent *addressees_correspondent(
    struct source *source, uint64_t person, uint32_t role);

/* Finds the pupils whose guardians get a MessageSent through this fact. False: no memory. */
bool addressees_pupils(struct source *source, const struct fact *fact, struct pupil_ids *pupils);

/* pupil: the child through whom a guardian gets the message, or 0. False ends the search. */
typedef bool (*addressees_cb)(void *arg, uint64_t person, uint64_t pupil, bool is_of_work);
/* Calls each() for the recipients. For a fact of a MessageSent, these are all who read the message
 * by that fact today, except its author. For a ReminderSent, they are the guardians of families
 * that have not read its message, or not answered its question. For a ChoiceMade that changes an
 * answer, or that the author records, they are the pupil's other guardians. A withdrawn message has
 * none. A person may come twice. Returns false if each() did, or if there is no memory. */
bool addressees_each(
    struct reading *reading, const struct fact *fact, addressees_cb each, void *arg);

#endif
