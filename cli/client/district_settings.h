/* The signed settings in the directory of --tls, for commands that sign or spread them.
 *
 *     session_open(&session, context);
 *     district_settings_open(&district, context, true);
 *     district_settings_exchange(&district, &session);     so that the signer knows all numbers
 *     signed_settings_revoke(district_settings_signer(&district, why), ...);
 *     district_settings_exchange(&district, &session);
 *     district_settings_close(&district);
 *
 * Functions that return an exit code have said what is wrong. Threads: one. */
#ifndef CLI_CLIENT_DISTRICT_SETTINGS_H
#define CLI_CLIENT_DISTRICT_SETTINGS_H

#include "cli/client/session.h"
#include "rpc/cluster/signed_settings/settings_sign.h"

struct district_settings {
    struct signed_settings *settings;
    struct authority *authority; /* NULL: the directory has no ca.key. */
    uint64_t epoch; /* The epoch that new revocations are tied to, or 0. Only setup sets it. */
    /* After the last exchange: which endpoints have all signed items, and how many endpoints do. */
    bool has_all[ENDPOINTS_MAX];
    unsigned reached;
    struct error why_not[ENDPOINTS_MAX]; /* Why an endpoint lacks some signed items. */

    /* The following fields are private. */
    char path[CLI_PATH_SIZE]; /* Empty: the signed settings are not saved. */
    size_t saved, saved_version;
    struct settings_signer signer;
};

/* Reads ca.pem, the signed settings (the file `orders`), and ca.key if it is there. With must_sign,
 * a missing ca.key is an error. Call district_settings_close() in every case. */
int district_settings_open(
    struct district_settings *district, const struct context *context, bool must_sign);
void district_settings_close(struct district_settings *district);

/* Returns a signer for settings_sign.h, with the current time. It is valid until the next call. */
const struct settings_signer *district_settings_signer(
    struct district_settings *district, const char *why);

/* Saves the signed settings if they have changed, but only where ca.key or `orders` exists. */
int district_settings_save(struct district_settings *district);

/* Saves, exchanges the signed settings with every endpoint that answers, and saves again. Returns
 * the exit code of saving. An endpoint that fails is no error: see `reached` and `has_all`. */
int district_settings_exchange(struct district_settings *district, struct cli_session *session);

/* Copies the signed settings of a node in `epoch` to the session's directory, for read-only
 * commands. The node or the directory may belong to a test restore, so this sends the node nothing,
 * and takes nothing unless both have the same epoch. A failure is ignored. */
void district_settings_fetch(struct cli_session *session, unsigned endpoint, uint64_t epoch);

#endif
