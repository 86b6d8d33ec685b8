/* Which of the waiting notifications go out together, in one message: those of a digest, of a
 * backlog, or the changes of a timetable. Changed days share an e-mail, but each child has his own
 * SMS and push. Every other notification is a message of its own.
 *
 * A message is gathered anew for each attempt. So whatever has piled up for an address meanwhile,
 * in any batch, goes with it. Threads: that of the notifications. */
#ifndef PORTAL_NOTIFICATIONS_MESSAGE_H
#define PORTAL_NOTIFICATIONS_MESSAGE_H

#include "portal/notifications/summary.h"
#include "portal/notifications/unsent.h"

enum {
    MESSAGE_NOTIFICATIONS_MAX = 1000, /* The rest go into a second message. */
    /* So many notifications become one message if they span days, or the oldest has this age. */
    MESSAGE_BACKLOG_MIN = 3,
    MESSAGE_BACKLOG_AGE_MS = 30 * 60 * 1000,
};

/* One e-mail, SMS or push. It points into batches, so it is valid until one of its items is
 * finished. The struct must not be moved. */
struct message {
    struct item *items[MESSAGE_NOTIFICATIONS_MAX]; /* Items of one batch are adjacent. */
    const Zhurnal__V1__Notice *notifications[MESSAGE_NOTIFICATIONS_MAX];
    struct summary summary; /* summary.count is the length of both arrays above. */
    struct arena renewed;   /* Holds notifications that were read again. Reset it at the end. */
};

/* Gathers the message for the address of the item `due`. If batches is NULL, the message has only
 * notifications of the item's own batch. now_ms is since 1970 UTC. */
void message_gather(
    struct message *message, struct batch_list *batches, struct item *due, int64_t now_ms);

/* Finds the message that is being sent to this address. */
void message_find(struct message *message, struct batch_list *batches, struct pacing_key key);

/* Counts an attempt that may or may not have delivered the message. True: some notifications have
 * used up their attempts, and the message is reduced to those. */
bool message_note_unclear(struct message *message);

/* The message's id. It is the same each time that the same notifications are sent. */
void message_id(const struct message *message, char id[COURIER_ID_SIZE]);

#endif
