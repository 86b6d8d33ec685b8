/* The node's certificate: reads it at the start and after SIGHUP, and warns before it expires. */
#include "base/time_units.h"
#include "node/daemon/daemon_private.h"
#include "rpc/certs/certificate.h"

#include <inttypes.h>
#include <sys/stat.h>
#include <time.h>

/* Whoever can read the key can pose as this node. A key that belongs to root may be shared with the
 * group of the daemon. */
int daemon_check_key(const char *path, struct error *err)
{
    struct stat st;
    if (stat(path, &st) != 0) {
        return STATUS_OK; /* The error is reported when the file is read. */
    }
    mode_t forbidden = S_IRWXO | (st.st_uid == 0 ? 0 : S_IRWXG);
    return (st.st_mode & forbidden) == 0
        ? STATUS_OK
        : error_set(err, STATUS_INVALID,
              "other users can read the node's key. Run: chmod 600 %s (its owner must be the user "
              "that runs zhurnald)",
              path);
}

static int check_certificate(const struct node_config *config, const struct state_identity *own,
    const struct tls_context *context, struct error *err)
{
    const struct identity *identity = tls_context_identity(context);
    int status = identity_check_cluster(identity, own->cluster, err);
    if (status != STATUS_OK) {
        return error_wrap(err, status, "%s", config->certificate);
    }
    if (identity->kind != IDENTITY_NODE || identity->node != own->node) {
        return error_set(err, STATUS_INVALID,
            "%s belongs to %s %s, but %s holds the data of node %" PRIx64
            ": use the certificate of that node",
            config->certificate, identity_kind_text(identity->kind), identity->name, config->data,
            own->node);
    }
    return STATUS_OK;
}

int daemon_read_certificates(const struct node_config *config, const struct state_identity *own,
    const struct signed_settings *settings, struct daemon_certificates *certificates,
    struct error *err)
{
    const struct tls_files files = {
        .authority = config->authority, .certificate = config->certificate, .key = config->key};
    struct settings_choice *choice = &certificates->choice;
    int status =
        settings_tls_load(&certificates->server, TLS_SERVER, &files, settings, choice, err);
    if (status == STATUS_OK) {
        status = tls_context_load_key(&certificates->client, TLS_CLIENT, &files,
            buffer_bytes(&choice->authority), buffer_bytes(&choice->certificate), err);
    }
    if (status == STATUS_OK && own != NULL) {
        status = check_certificate(config, own, certificates->server, err);
    }
    return status;
}

static void use(struct daemon *d)
{
    const struct daemon_certificates *certificates = &d->certificates;
    d->service.certificate = certificates->choice.of_certificate;
    d->service.authority = certificates->choice.of_authority;
    /* The node works even if the signed settings have no room for these certificates. */
    (void)signed_settings_add_pem(
        d->settings_store.settings, buffer_bytes(&certificates->choice.certificate), NULL);
    (void)signed_settings_add_pem(
        d->settings_store.settings, buffer_bytes(&certificates->choice.authority), NULL);
    if (d->group != NULL) {
        group_set_identity(d->group, tls_context_identity(certificates->server));
        files_set_identity(d->service.files, tls_context_identity(certificates->server));
    }
    d->admission.self = tls_context_identity(certificates->server);
    if (d->server != NULL) {
        rpc_server_set_tls(d->server, certificates->server);
    }
    if (d->peers != NULL) {
        peers_set_tls(d->peers, certificates->client);
    }
}

/* An old file may have been copied by mistake. The node starts with an expired certificate, but
 * does not replace a valid certificate by an expired one. */
static int check_dates(const struct daemon *d, int64_t ends_s, struct error *err)
{
    int64_t now_s = (int64_t)time(NULL);
    return ends_s > now_s || d->service.certificate.not_after_s <= now_s
        ? STATUS_OK
        : error_set(err, STATUS_INVALID,
              "%s has expired already: issue another one by zhurnalctl cert issue",
              d->config->certificate);
}

int daemon_load_certificates(struct daemon *d, struct error *err)
{
    struct daemon_certificates loaded = {0};
    int status = daemon_check_key(d->config->key, err);
    if (status == STATUS_OK) {
        status = daemon_read_certificates(
            d->config, &d->store.state.identity, d->settings_store.settings, &loaded, err);
    }
    if (status == STATUS_OK) {
        status = check_dates(d, loaded.choice.of_certificate.not_after_s, err);
    }
    if (status != STATUS_OK) {
        daemon_free_certificates(&loaded);
        return status;
    }
    struct daemon_certificates before = d->certificates;
    d->certificates = loaded;
    use(d);
    daemon_free_certificates(&before);
    return STATUS_OK;
}

void daemon_free_certificates(struct daemon_certificates *certificates)
{
    tls_context_destroy(certificates->server);
    tls_context_destroy(certificates->client);
    settings_choice_deinit(&certificates->choice);
}

void daemon_warn_of_expiry(struct daemon *d, uint64_t now_ms)
{
    const char *path = d->config->certificate;
    if (now_ms < d->certificates.poll_ms) {
        return;
    }
    d->certificates.poll_ms = now_ms + MS_IN_DAY;
    int64_t left_s = d->service.certificate.not_after_s - (int64_t)time(NULL);
    if (left_s <= 0) {
        log_error("the node's certificate has expired: no client and no node can connect until it "
                  "is renewed: file=%s",
            path);
    } else if (left_s < (int64_t)CONFIG_EXPIRY_WARN_DAYS * S_IN_DAY) {
        log_warn("the node's certificate expires soon, renew it: days=%d file=%s",
            (int)(left_s / S_IN_DAY), path);
    }
}
