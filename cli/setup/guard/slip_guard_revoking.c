/* Checks who else the revocation of a name would end: the caller itself, other holders of the name,
 * or a member. */
#include "cli/setup/guard/slip_guard.h"

#include <stdio.h>

static int check_not_own(const struct settings_round *round, const struct identity *named)
{
    const struct identity *own = round->is_online ? tls_context_identity(round->session.tls) : NULL;
    if (own == NULL || own->kind != named->kind || strcmp(own->name, named->name) != 0) {
        return EXIT_OK;
    }
    say("you call as %s %s, and would lock yourself out. Issue a certificate of another name by "
        "zhurnalctl cert issue --operator NAME --name NAME, and add --as NAME. Nothing was revoked",
        identity_kind_text(own->kind), own->name);
    return EXIT_REFUSED;
}

/* Refuses if portals of several schools share this name, each with its own key. Only keys in use
 * count, because idle ones must not stop a script that revokes a stolen key. */
static int check_one_holder(const struct settings_round *round, const struct identity *named)
{
    const struct signed_settings *settings = round->district.settings;
    const struct certificate *first = NULL;
    for (size_t i = 0; named->kind == IDENTITY_FRONTEND && i < signed_settings_count(settings);
         i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        const struct certificate *certificate = &item->certificate;
        if (item->kind != SIGNED_CERTIFICATE || certificate->identity.kind != named->kind ||
            strcmp(certificate->identity.name, named->name) != 0 ||
            !cert_use_of(round, item).is_shown) {
            continue;
        }
        first = first != NULL ? first : certificate;
        if (!identity_equal(&first->identity, &certificate->identity) &&
            memcmp(first->key_sha256, certificate->key_sha256, SHA256_SIZE) != 0) {
            say("front ends of several schools use the name %s, and all of them would stop. Give "
                "the others certificates of other names first, or add --anyway. Nothing was "
                "revoked",
                named->name);
            return EXIT_REFUSED;
        }
    }
    return EXIT_OK;
}

/* Refuses to revoke a member: zhurnalctl could not call it any more, even if it is the leader. */
static int check_no_member(const struct settings_round *round, const struct identity *named)
{
    uint64_t node;
    if (named->kind == IDENTITY_NODE && hex_parse_id(named->name, &node) &&
        settings_round_has_member(round, node)) {
        say("this node is still a member. Replace or remove it first: zhurnalctl member replace "
            "and member remove also revoke it. Nothing was revoked");
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

int slip_guard_revoking(const struct settings_round *round, enum identity_kind kind,
    const char *name, const char *why, bool anyway)
{
    const struct signed_setting *before =
        signed_settings_revocation(round->district.settings, kind, name);
    struct identity named = {.kind = kind};
    (void)snprintf(named.name, sizeof named.name, "%s", name);
    int code = check_not_own(round, &named);
    if (before != NULL && why != NULL && strcmp(why, before->why) != 0) {
        say("%s was revoked before, and that revocation keeps its original --why", name);
    }
    if (code != EXIT_OK || anyway || before != NULL) {
        return code;
    }
    code = check_one_holder(round, &named);
    return code == EXIT_OK ? check_no_member(round, &named) : code;
}
