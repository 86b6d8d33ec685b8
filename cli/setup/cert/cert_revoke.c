/* zhurnalctl cert revoke: ends all certificates of a name, for good. */
#include "cli/common/json_out.h"
#include "cli/setup/cert/cert.h"
#include "cli/setup/slip_guard.h"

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
        say("a node's id is 1 to 16 hexadecimal digits, not '%s': zhurnalctl cert list shows them",
            revoking->name);
        return EXIT_WRONG_USE;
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

/* A wrong name would leave the stolen certificate in force, and look like a success. */
static int check_known(const struct orders *orders, const struct identity *named)
{
    if (orders_certify(orders, named->kind, named->name) || orders_revoked(orders, named)) {
        return EXIT_OK;
    }
    for (size_t i = 0; i < orders_count(orders); i++) {
        const struct identity *known = &orders_at(orders, i)->certificate.identity;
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

/* A node takes the portal of its machine with it. That portal's name ends with the node's id. */
static bool is_meant(const struct identity *revoked, const struct identity *named)
{
    const char *dash = strchr(revoked->name, '-');
    return (revoked->kind == named->kind && strcmp(revoked->name, named->name) == 0) ||
        (named->kind == IDENTITY_NODE && revoked->kind == IDENTITY_FRONTEND && dash != NULL &&
            strcmp(dash + 1, named->name) == 0);
}

static void print_revoked(const struct order_round *round, const struct identity *named)
{
    const struct orders *orders = round->district.orders;
    for (size_t i = 0; i < orders_count(orders); i++) {
        const struct identity *revoked = &orders_at(orders, i)->certificate.identity;
        if (orders_at(orders, i) != orders_revocation(orders, revoked->kind, revoked->name) ||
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

static int sign_and_spread(
    struct order_round *round, const struct cert_revoking *revoking, const struct identity *named)
{
    struct error err;
    int code = revoking->anyway ? EXIT_OK : check_known(round->district.orders, named);
    code = code == EXIT_OK
        ? slip_guard_revoking(round, named->kind, named->name, revoking->why, revoking->anyway)
        : code;
    if (code != EXIT_OK) {
        return code;
    }
    const struct orders_signer *signer = district_orders_signer(&round->district, revoking->why);
    int status = named->kind == IDENTITY_NODE
        ? orders_revoke_machine(signer, named->node, &err)
        : orders_revoke(signer, named->kind, named->name, &err);
    if (status != STATUS_OK) {
        return say_error(&err);
    }
    code = order_round_spread(round);
    if (round->district.reached > 0) {
        print_revoked(round, named);
        order_round_print(round);
    }
    if (named->kind == IDENTITY_NODE && order_round_has_member(round, named->node)) {
        say("the node is still a member, and gets the whole journal until you remove it: "
            "zhurnalctl "
            "member replace, or member remove");
    }
    return code;
}

int cert_revoke(const struct context *context, const struct cert_revoking *revoking)
{
    static struct order_round round;
    struct identity named = {0};
    int code = read_name(revoking, &named);
    if (code != EXIT_OK) {
        return code;
    }
    code = order_round_open(&round, context, true);
    if (code == EXIT_OK) {
        code = sign_and_spread(&round, revoking, &named);
    }
    order_round_close(&round);
    return code;
}
