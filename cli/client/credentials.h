/* Loads the caller's certificates. */
#ifndef CLI_CLIENT_CREDENTIALS_H
#define CLI_CLIENT_CREDENTIALS_H

#include "cli/common/command.h"
#include "rpc/cluster/signed_settings/settings_tls.h"

enum { CREDENTIALS_WARNING_SIZE = CLI_PATH_SIZE + 128 };

/* Loads the files of --ca, --cert and --key, or else those of --tls and --as. Returns EXIT_OK, or
 * an exit code after printing why. If the certificate expires soon, prints and sets `warning`.
 * *settings gets the items of the file `orders` that a caller needs; destroy it in every case. */
int credentials_load(const struct context *context, struct tls_context **tls,
    struct signed_settings **settings, char warning[CREDENTIALS_WARNING_SIZE]);

#endif
