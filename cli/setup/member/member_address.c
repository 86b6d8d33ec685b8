/* Adds the new host to the certificates of a node that has moved. Our programs check only a node's
 * id, but the gRPC libraries of front ends check the host. */
#include "base/endpoint.h"
#include "cli/client/district_settings.h"
#include "cli/setup/member/member.h"

#include <stdio.h>
#include <time.h>

/* Returns whether the item is the longest-lasting certificate of one of the node's keys. The node
 * may be down, so its current key is unknown, and each key gets a certificate with the host. */
static bool is_usable(const struct signed_settings *settings, const struct signed_setting *item,
    uint64_t node, int64_t now_s)
{
    const struct certificate *certificate = &item->certificate;
    return item->kind == SIGNED_CERTIFICATE && certificate->identity.kind == IDENTITY_NODE &&
        certificate->identity.node == node && certificate->not_after_s > now_s &&
        signed_settings_longest(settings, certificate, now_s) == NULL;
}

/* STATUS_NOT_FOUND: the signed settings have no certificate of the node. */
static int add_host(
    struct district_settings *district, uint64_t node, const char *host, struct error *err)
{
    const int64_t now_s = (int64_t)time(NULL);
    int status = STATUS_NOT_FOUND;
    for (size_t i = 0; i < signed_settings_count(district->settings); i++) {
        const struct signed_setting *item = signed_settings_at(district->settings, i);
        if (!is_usable(district->settings, item, node, now_s)) {
            continue;
        }
        /* The loop adds to the settings it reads. Items only move later, so none is skipped. */
        struct buffer pem = {0};
        status = authority_certify_host(
            district->authority, signed_setting_der(item), host, now_s, &pem, err);
        if (status == STATUS_OK) {
            status = signed_settings_add_pem(district->settings, buffer_bytes(&pem), err);
        }
        buffer_deinit(&pem);
        if (status != STATUS_OK && status != STATUS_EXISTS) {
            return status;
        }
    }
    return status == STATUS_EXISTS ? STATUS_OK : status;
}

static int sign_and_spread(struct district_settings *district, struct leader_search *cluster,
    uint64_t node, const char *host)
{
    char name[MACHINE_NAME_SIZE];
    struct error err;
    int code = district_settings_exchange(district, &cluster->session);
    if (code != EXIT_OK) {
        return code;
    }
    int status = add_host(district, node, host, &err);
    if (status == STATUS_NOT_FOUND) {
        say("no certificate of %s is known. If it does not name %s, issue one: zhurnalctl cert "
            "issue --node",
            leader_name(cluster, node, name), host);
        return EXIT_OK;
    }
    code = status == STATUS_OK ? district_settings_exchange(district, &cluster->session)
                               : say_error(&err);
    if (code == EXIT_OK && district->reached == 0) {
        say("no node has received the new certificate: repeat this command");
        return EXIT_UNREACHABLE;
    }
    if (code == EXIT_OK) {
        printf("Its certificate names %s. It gets that from the other nodes, so copy nothing.\n",
            host);
    }
    return code;
}

int member_certify_address(struct leader_search *cluster, uint64_t node, const char *address)
{
    static struct district_settings district;
    char host[ENDPOINT_SIZE] = "";
    int port;
    (void)endpoint_split(address, host, sizeof host, &port);
    if (!member_has_file(&cluster->context, "ca.key")) {
        say("other gRPC programs refuse the node unless its certificate names %s. For that, repeat "
            "this command with the CA's directory: --tls district",
            host);
        return EXIT_OK;
    }
    int code = district_settings_open(&district, &cluster->context, true);
    code = code == EXIT_OK ? sign_and_spread(&district, cluster, node, host) : code;
    district_settings_close(&district);
    return code;
}
