/* The shared functions of zhurnalctl cert. Each returns an exit code. Threads: one. */
#ifndef CLI_SETUP_CERT_CERT_H
#define CLI_SETUP_CERT_CERT_H

#include "cli/common/text.h"
#include "cli/setup/district/district.h"

enum { CERT_DATE_SIZE = 16 };

struct cert_revoking {
    const char *kind, *name;
    const char *why; /* The reason for the revocation, or NULL. */
    bool anyway;     /* Revoke the name even if it has no known certificate. */
};

int cert_list(const struct context *context);
int cert_renew(const struct context *context);
int cert_revoke(const struct context *context, const struct cert_revoking *revoking);
/* Runs `cert log-key`. With is_new, an existing key for signing checkpoints is replaced. */
int cert_log_key(const struct context *context, bool is_new);

/* Copies log.pub, and for a node also log.key, to the directory of a new certificate. Missing files
 * are skipped. Failures are only printed, because the certificate is valid anyway. */
void cert_hand_on_log_key(
    const char *from, const char *to, const uint8_t cluster[UUID_SIZE], bool is_node);

/* Writes a date such as "2026-12-17" into `date`, and returns `date`. */
const char *cert_date(int64_t unix_s, char date[CERT_DATE_SIZE]);

int cert_init_successor(const struct context *context, const char *id);

#endif
