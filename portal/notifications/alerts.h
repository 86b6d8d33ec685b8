/* Sends the e-mails to the administrator that alert_plan.h decides on, and keeps their record in a
 * file beside the file of signed settings. The portal of one school sends none.
 *
 * Threads: the loop's. An e-mail is handed over on the pool. */
#ifndef PORTAL_NOTIFICATIONS_ALERTS_H
#define PORTAL_NOTIFICATIONS_ALERTS_H

#include "portal/common/trust.h"
#include "portal/notifications/alert_heard.h"

#include <uv.h>

struct alerts;

/* All arguments are borrowed, and their contents may change. own is the portal's certificate. NULL:
 * out of memory. */
struct alerts *alerts_create(uv_loop_t *loop, const struct portal_config *config,
    struct trust *trust, const struct certificate *own);
/* After alerts_close(), run the loop until it is empty, then free. Both functions accept NULL. */
void alerts_close(struct alerts *alerts);
void alerts_free(struct alerts *alerts);

/* Call it several times a second. Returns whether the nodes should get a report soon. */
bool alerts_turn(struct alerts *alerts, const struct alert_heard *heard);

/* Why the portal cannot send although `admin` is set, or "". It quotes no whole address. */
const char *alerts_failure(const struct alerts *alerts);

/* Returns the report for the nodes, valid until the next call. NULL: the portal sends no alerts. */
Zhurnal__V1__AlertReport *alerts_report(struct alerts *alerts);

#endif
