/* POST /api/session/code: a parent who has forgotten the password asks for a code by e-mail. A
 * parent who has forgotten the login too gives the e-mail address instead.
 *
 * The code is derived from the school's key, the person's credential and the time
 * (keys_mail_code()). So the request records nothing, every portal of the school accepts the code,
 * and a new password makes it invalid. Threads: the loop's. */
#ifndef PORTAL_AUTH_MAIL_CODE_H
#define PORTAL_AUTH_MAIL_CODE_H

#include "portal/api/context.h"

enum {
    MAIL_CODE_PAUSE_MS = 5 * 60 * 1000, /* A login gets at most one e-mail in this time. */
    MAIL_CODES_A_DAY = 5,       /* The most e-mails with a code that one login gets in a day. */
    MAIL_CODES_OF_ADDRESS = 20, /* Requests in an hour, before an address must wait. */
    MAIL_CODES_OPEN_MAX = 32,   /* Requests of one school in lookup or waiting to be sent. */
};

/* Answers before the login is looked up, so neither the answer nor its timing reveals anything. */
void mail_code_take(struct portal *portal, struct http_request *request);

#endif
