/* zhurnalctl cert revoke: permanently revokes all certificates of a name. */
#include "cli/common/json_out.h"
#include "cli/setup/cert/cert.h"
#include "cli/setup/guard/slip_guard.h"
#include "cli/setup/machine/former_members.h"

#include <stdio.h>
#include <strings.h>

static int read_name(const struct cert_revoking *revoking, struct identity *identity)
{
    if (!identity_kind_parse(revoking->kind, &identity->kind)) {
        say("the kind of a certificate is node, frontend, operator, auditor, founder or witness, "
            "not '%s'",
            revoking->kind);
        return EXIT_WRONG_USE;
    }
    if (identity->kind == IDENTITY_NODE && !hex_parse_id(revoking->name, &identity->node)) {
        return EXIT_OK; /* The name may be a host, which find_node() looks up. */
    }
    if (!identity_name_is_valid(revoking->name)) {
        say("no certificate can have the name '%s': zhurnalctl cert list shows the names",
            revoking->name);
        return EXIT_WRONG_USE;
    }
    if (identity->kind == IDENTITY_NODE) {
        (void)hex_id(identity->node, identity->name);
    } else {
        (void)snprintf(identity->name, sizeof identity->name, "%s", revoking->name);
    }
    return EXIT_OK;
}

static int find_node(const struct settings_round *round, const char *host, struct identity *named)
{
    const struct signed_settings *settings = round->district.settings;
    uint64_t found[2] = {0}; /* [1]: a node that is not revoked. [0]: a revoked one, for a rerun. */
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        const struct identity *identity = &item->certificate.identity;
        if (item->kind != SIGNED_CERTIFICATE || identity->kind != IDENTITY_NODE ||
            !former_member_is_certified_at(item, host)) {
            continue;
        }
        const bool is_trusted = !signed_settings_revoked(settings, identity);
        if (is_trusted && found[1] != 0 && found[1] != identity->node) {
            say("several nodes have the host '%s': name one by its id, as zhurnalctl cert list "
                "shows it",
                host);
            return EXIT_WRONG_USE;
        }
        found[is_trusted] = identity->node;
    }
    named->node = found[1] != 0 ? found[1] : found[0];
    if (named->node == 0) {
        say("'%s' is neither a node's host, nor an id of 1 to 16 hexadecimal digits: zhurnalctl "
            "cert list shows the nodes",
            host);
        return EXIT_WRONG_USE;
    }
    (void)hex_id(named->node, named->name);
    return EXIT_OK;
}

static void warn_of_slip(const struct settings_round *round, const struct identity *named)
{
    static struct leader_search cluster;
    if (named->kind == IDENTITY_FRONTEND) {
        (void)slip_guard_ending_portal(round, named->name, SLIP_WARNS);
    } else if (named->kind == IDENTITY_NODE && settings_round_has_member(round, named->node) &&
        leader_open(&cluster, &round->context) == EXIT_OK) {
        (void)leader_view(&cluster);
        (void)slip_guard_ending_node(&cluster, named->node, SLIP_WARNS);
        leader_close(&cluster);
    }
}

/* With a mistyped name the command would seem to succeed, but the stolen certificate stay valid. */
static int check_known(const struct signed_settings *settings, const struct identity *named)
{
    if (signed_settings_certify(settings, named->kind, named->name) ||
        signed_settings_revoked(settings, named)) {
        return EXIT_OK;
    }
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct identity *known = &signed_settings_at(settings, i)->certificate.identity;
        if (strcasecmp(known->name, named->name) == 0) {
            say("no certificate of %s %s is known, but one of %s %s. Nothing was revoked",
                identity_kind_text(named->kind), named->name, identity_kind_text(known->kind),
                known->name);
            return EXIT_REFUSED;
        }
    }
    say("no certificate of %s %s is known: zhurnalctl cert list shows the names. If an earlier "
        "version has issued it, add --anyway. Nothing was revoked",
        identity_kind_text(named->kind), named->name);
    return EXIT_REFUSED;
}

/* Revoking a node also revokes the portal on its machine, whose name ends with the node's id. */
static bool is_meant(const struct identity *revoked, const struct identity *named)
{
    const char *dash = strchr(revoked->name, '-');
    return (revoked->kind == named->kind && strcmp(revoked->name, named->name) == 0) ||
        (named->kind == IDENTITY_NODE && revoked->kind == IDENTITY_FRONTEND && dash != NULL &&
            strcmp(dash + 1, named->name) == 0);
}

static void print_revoked(const struct settings_round *round, const struct identity *named)
{
    const struct signed_settings *settings = round->district.settings;
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct identity *revoked = &signed_settings_at(settings, i)->certificate.identity;
        if (signed_settings_at(settings, i) !=
                signed_settings_revocation(settings, revoked->kind, revoked->name) ||
            !is_meant(revoked, named)) {
            continue;
        }
        const char *kind = identity_kind_text(revoked->kind);
        if (round->context.json) {
            (void)json_out_print(json_pack("{ss ss so}", "order", "revocation", "kind", kind,
                "name", json_out_text(revoked->name)));
        } else {
            printf("%s %s is revoked.\n", kind, revoked->name);
        }
    }
}

static void advise_on_dns(const struct settings_round *round, const struct identity *named)
{
    static struct served served;
    bool is_portal = named->kind == IDENTITY_NODE &&
        former_member_had_portal(round->district.settings, named->node);
    settings_round_find_portals(round, &served);
    for (size_t i = 0; named->kind == IDENTITY_FRONTEND && i < served.count; i++) {
        is_portal = is_portal || strcmp(served.portals[i].name, named->name) == 0;
    }
    if (is_portal) {
        say(FORMER_PORTAL_ADVICE);
    }
}

static int sign_and_spread(struct settings_round *round, const struct cert_revoking *revoking,
    const struct identity *named)
{
    struct error err;
    warn_of_slip(round, named);
    int code = revoking->anyway ? EXIT_OK : check_known(round->district.settings, named);
    code = code == EXIT_OK
        ? slip_guard_revoking(round, named->kind, named->name, revoking->why, revoking->anyway)
        : code;
    if (code != EXIT_OK) {
        return code;
    }
    const struct settings_signer *signer =
        district_settings_signer(&round->district, revoking->why);
    int status = named->kind == IDENTITY_NODE
        ? signed_settings_revoke_machine(signer, named->node, &err)
        : signed_settings_revoke(signer, named->kind, named->name, &err);
    if (status != STATUS_OK) {
        return say_error(&err);
    }
    code = settings_round_spread(round);
    if (round->district.reached > 0) {
        print_revoked(round, named);
        settings_round_print(round);
        advise_on_dns(round, named);
    }
    if (named->kind == IDENTITY_NODE && settings_round_has_member(round, named->node)) {
        say("the node is still a member, and gets the whole journal until you remove it: "
            "zhurnalctl "
            "member replace, or member remove");
    }
    return code;
}

int cert_revoke(const struct context *context, const struct cert_revoking *revoking)
{
    static struct settings_round round;
    struct identity named = {0};
    int code = read_name(revoking, &named);
    if (code != EXIT_OK) {
        return code;
    }
    code = settings_round_open(&round, context, true);
    if (code == EXIT_OK && named.name[0] == '\0') {
        code = find_node(&round, revoking->name, &named);
    }
    if (code == EXIT_OK) {
        code = sign_and_spread(&round, revoking, &named);
    }
    settings_round_close(&round);
    return code;
}
