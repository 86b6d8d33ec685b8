/* The options --role, --call and --event of cert issue, and how limits are printed.
 * node/service/limited.h says what they mean. Threads: one. */
#ifndef CLI_SETUP_CERT_CERT_LIMITS_H
#define CLI_SETUP_CERT_CERT_LIMITS_H

#include "rpc/certs/authority.h"
#include "rpc/cluster/signed_settings/signed_settings.h"

#include <jansson.h>

#include <stdio.h>

/* These are callbacks for struct option_row. They ignore `arg`. */
bool cert_limits_take_role(void *arg, const char *text);
bool cert_limits_take_call(void *arg, const char *text);
bool cert_limits_take_event(void *arg, const char *text);

/* Copies the limits of the options into the request. Returns the exit code. */
int cert_limits_of_options(struct certificate_request *request);

/* Keeps the limits equal for all certificates of a name, because only a whole name can be revoked.
 * A request without limits gets those of its name. A request with other limits is refused, and so
 * is one with other schools if the name is limited. Returns the exit code. */
int cert_limits_keep(struct certificate_request *request, const struct signed_settings *settings);

/* Prints a line such as "frontend sms is limited to the roles guardian; the calls GetDiary". */
void cert_limits_print(FILE *out, const char *name, const struct identity_limits *limits);
/* Returns an object with a list for each limit, or null if there are none. The caller owns it. */
json_t *cert_limits_to_json(const struct identity *identity);

#endif
