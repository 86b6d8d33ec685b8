/* A machine uses the longest-lasting certificates that the signed settings have for its own key and
 * for the authority. So no file has to be copied after `zhurnalctl cert renew`.
 *
 * `settings` may be NULL where certificates are chosen: the given ones are then used.
 *
 * now_s is the time in seconds since 1970 UTC. Threads: the set's. */
#ifndef RPC_CLUSTER_SIGNED_SETTINGS_SETTINGS_TLS_H
#define RPC_CLUSTER_SIGNED_SETTINGS_SETTINGS_TLS_H

#include "rpc/cluster/signed_settings/signed_settings.h"
#include "rpc/tls/tls.h"

/* PEM texts for struct tls_credentials, and their parsed contents. Initialize it with zeros. */
struct settings_choice {
    struct buffer authority, certificate;
    struct certificate of_authority, of_certificate;
};

/* Chooses our certificate and the CA's: the longest-lasting versions in the signed settings, or
 * else those in `given`. Call settings_choice_deinit() in every case. */
int signed_settings_choose(const struct signed_settings *settings,
    const struct tls_credentials *given, int64_t now_s, struct settings_choice *choice,
    struct error *err);
void settings_choice_deinit(struct settings_choice *choice);

/* Whether signed_settings_choose() would now find a certificate that expires later. */
bool signed_settings_have_longer(
    const struct signed_settings *settings, const struct settings_choice *choice, int64_t now_s);

/* Like tls_context_load(), with the same error messages, but uses the certificates that
 * signed_settings_choose() finds at this moment. Call settings_choice_deinit() in every case. */
int settings_tls_load(struct tls_context **context, enum tls_role role,
    const struct tls_files *files, const struct signed_settings *settings,
    struct settings_choice *choice, struct error *err);

#endif
