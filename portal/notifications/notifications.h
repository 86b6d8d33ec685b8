/* Sends what families have subscribed to: at once, or in a daily digest (message.h).
 *
 * Runs on its own thread, with its own connections to the cluster, one step after the other. Any
 * number of portals may run side by side: each claims the notifications of some entries by a
 * NoticeProgress, or the digests of an hour by a DigestProgress, and is their only sender. A claim
 * stays in the spool until its messages were handed over, so a killed portal resumes its work. Only
 * a message whose hand-over was interrupted is sent again, under the same Message-ID. A portal
 * whose server accepts nothing leaves new notifications to another portal, if the nodes know of one
 * that can send. */
#ifndef PORTAL_NOTIFICATIONS_NOTIFICATIONS_H
#define PORTAL_NOTIFICATIONS_NOTIFICATIONS_H

#include "portal/notifications/courier.h"
#include "proto/credentials/keys.h"
#include <zhurnal/v1/order.pb-c.h>

enum { NOTIFICATIONS_REFUSAL_SIZE = 400 };

struct notifications_trouble {
    /* How long the oldest unsent notification has waited at this portal, also across restarts. It
     * ignores those whose own address is at fault, or for which this portal has no server. */
    uint64_t waited_ms;
    /* The push services that keep refusing, each with its answer, separated by commas. */
    char push_refusal[NOTIFICATIONS_REFUSAL_SIZE];
};

struct notifications;

/* Starts the sending thread. Sets *out to NULL instead if no server is configured, or sending must
 * first be confirmed. config and keys are borrowed. */
int notifications_start(struct notifications **out, const struct portal_config *config,
    const struct keys *keys, struct error *err);
/* Waits at most some seconds for the messages that are being handed over. May be NULL. */
void notifications_stop(struct notifications *notifications);

/* The next functions are for the thread that called notifications_start(), and accept NULL. */
/* Fills in the report's channels and its number of waiting notifications. */
void notifications_report(
    const struct notifications *notifications, Zhurnal__V1__PortalSchool *report);
void notifications_get_trouble(
    struct notifications *notifications, struct notifications_trouble *out);
/* Sets whether the journal has the school. If it is back, an earlier refusal is forgotten. */
void notifications_set_registered(struct notifications *notifications, bool is_registered);
/* Sets whether another portal sends this school's notifications, without a pause. */
void notifications_set_other_sender(struct notifications *notifications, bool exists);

#endif
