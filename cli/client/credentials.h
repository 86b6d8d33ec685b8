/* The certificates of the one who calls. */
#ifndef CLI_CLIENT_CREDENTIALS_H
#define CLI_CLIENT_CREDENTIALS_H

#include "cli/common/command.h"
#include "rpc/cluster/signed_settings/settings_tls.h"

enum { CREDENTIALS_WARNING_SIZE = CLI_PATH_SIZE + 128 };

/* Loads what --ca, --cert and --key name, or else what --tls and --as name. Returns EXIT_OK, or an
 * exit code after it has said why. If the certificate ends soon, it says so, and sets warning.
 * *orders has what a caller needs of the file `orders`; destroy it in every case. */
int credentials_load(const struct context *context, struct tls_context **tls,
    struct signed_settings **settings, char warning[CREDENTIALS_WARNING_SIZE]);

#endif
