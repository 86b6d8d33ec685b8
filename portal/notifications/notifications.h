/* Sends what families have subscribed to: at once, or in a daily digest (message.h).
 *
 * Works on a thread of its own, with its own connections to the cluster, and one step after the
 * other. Any number of portals may do so side by side: each takes the notices of some entries over
 * by a NoticeProgress, or the digests of an hour by a DigestProgress, and sends those alone. What
 * is taken over stands in the spool until it was handed over, so a portal that was killed goes on
 * where it was. Only a message whose hand-over was cut off is sent again, under the same
 * Message-ID. A portal whose server takes nothing leaves new notices to another one, if the nodes
 * know of any that can send. */
#ifndef PORTAL_NOTIFICATIONS_NOTIFICATIONS_H
#define PORTAL_NOTIFICATIONS_NOTIFICATIONS_H

#include "portal/notifications/courier.h"
#include "proto/credentials/keys.h"
#include <zhurnal/v1/order.pb-c.h>

enum { NOTIFICATIONS_REFUSAL_SIZE = 400 };

struct notifications_trouble {
    /* How long the oldest notice has waited since it was taken over, also across restarts. One
     * does not count if its own address is to blame, or if this portal has no server for it. */
    uint64_t waited_ms;
    /* The push services that are stuck, as in courier_answer.service, with commas between them. */
    char push_refusal[NOTIFICATIONS_REFUSAL_SIZE];
};

struct notifications;

/* Does nothing where the configuration has no server to send to, or notices wait for a
 * confirmation: *out is NULL then. config and keys are borrowed. */
int notifications_start(struct notifications **out, const struct portal_config *config,
    const struct keys *keys, struct error *err);
/* Waits at most some seconds for the messages that are being handed over. May be NULL. */
void notifications_stop(struct notifications *notifications);

/* These are for the thread that has started the notices, and take NULL. */
/* Fills in the channels, and what waits. */
void notifications_report(
    const struct notifications *notifications, Zhurnal__V1__PortalSchool *report);
void notifications_get_trouble(
    struct notifications *notifications, struct notifications_trouble *out);
/* Whether the journal has the school. Once it has it again, a refusal from before is forgotten. */
void notifications_set_registered(struct notifications *notifications, bool is_registered);
/* Whether another portal sends this school's notices, without a pause. */
void notifications_set_other_sender(struct notifications *notifications, bool exists);

#endif
