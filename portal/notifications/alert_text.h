/* The e-mail that the administrator reads. Pure. */
#ifndef PORTAL_NOTIFICATIONS_ALERT_TEXT_H
#define PORTAL_NOTIFICATIONS_ALERT_TEXT_H

#include "portal/notifications/alert_plan.h"
#include "portal/notifications/email.h"
#include "rpc/cluster/health/findings.h"

enum { ALERT_SUBJECT_SIZE = 300 };

struct alert_text {
    char subject[ALERT_SUBJECT_SIZE];
    char body[EMAIL_TEXT_MAX];
};

/* The portal that sends the e-mail. */
struct alert_origin {
    const char *address;     /* Where people find the portal. May be empty. */
    const char *certificate; /* The name in the portal's certificate. */
    const char *machine;
    enum language language;
};

/* Writes the e-mail for a step that alert_plan_next() has just returned. */
void alert_text_write(struct alert_text *text, const struct alert_plan *plan, enum alert_step step,
    const struct alert_origin *origin);

#endif
