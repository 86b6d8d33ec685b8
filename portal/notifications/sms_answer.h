/* Interprets the answer of an SMS provider, or of the district's own gateway. Pure; any thread. */
#ifndef PORTAL_NOTIFICATIONS_SMS_ANSWER_H
#define PORTAL_NOTIFICATIONS_SMS_ANSWER_H

#include "portal/notifications/courier.h"

struct sms_answer {
    bool was_asked;  /* The request has left this machine. */
    bool is_whole;   /* The answer has arrived to its end. */
    unsigned status; /* The HTTP status. 0: there was none. */
    const char *body;
};

struct sms_meaning {
    enum courier_outcome outcome;
    const char *reason; /* Static. NULL with COURIER_SENT. */
};

/* If `sms` has no request template, the answer is from the district's own gateway or app. */
struct sms_meaning sms_answer_read(const struct sms_setting *sms, const struct sms_answer *answer);

#endif
