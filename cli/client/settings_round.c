#include "cli/client/settings_round.h"

#include "base/hex.h"
#include "base/wall_clock.h"
#include "cli/client/present_nodes.h"
#include "cli/common/json_out.h"
#include "proto/feature_levels.h"

#include <stdio.h>

static void forget_answers(struct settings_round *round)
{
    for (; round->asked > 0; round->asked--) {
        rpc_answer_deinit(&round->answers[round->asked - 1]);
        round->status[round->asked - 1] = NULL;
    }
}

static void ask(struct settings_round *round)
{
    for (; round->asked < round->context.endpoint_count; round->asked++) {
        unsigned i = round->asked;
        round->status[i] = session_status(&round->session, i, &round->answers[i]);
    }
}

void settings_round_ask_again(struct settings_round *round)
{
    forget_answers(round);
    ask(round);
}

static int exchange(struct settings_round *round)
{
    if (!round->is_online) {
        return district_settings_save(&round->district);
    }
    settings_round_ask_again(round);
    session_add_members(&round->context, round->status, round->asked);
    int code = district_settings_exchange(&round->district, &round->session);
    ask(round);
    return code;
}

int settings_round_open(struct settings_round *round, const struct context *context, bool must_sign)
{
    *round = (struct settings_round){.context = *context};
    int code = district_settings_open(&round->district, context, must_sign);
    if (code != EXIT_OK) {
        return code;
    }
    present_nodes_find(&round->context, false);
    round->is_online =
        context->endpoint_count > 0 && session_open(&round->session, &round->context) == EXIT_OK;
    return exchange(round);
}

void settings_round_close(struct settings_round *round)
{
    forget_answers(round);
    if (round->is_online) {
        session_close(&round->session);
    }
    district_settings_close(&round->district);
}

/* Counts members, not endpoints: an endpoint that does not answer may be a removed node. */
unsigned settings_round_count_nodes(const struct settings_round *round)
{
    size_t count = round->district.reached;
    for (unsigned i = 0; i < round->asked; i++) {
        const Zhurnal__V1__StatusResponse *status = round->status[i];
        if (status != NULL && status->n_groups > 0 && status->groups[0]->n_members > count) {
            count = status->groups[0]->n_members;
        }
    }
    return count > 0 ? (unsigned)count : round->context.endpoint_count;
}

const Zhurnal__V1__GroupStatus *settings_round_group_of(
    const struct settings_round *round, uint64_t node)
{
    for (unsigned i = 0; i < round->asked; i++) {
        const Zhurnal__V1__StatusResponse *status = round->status[i];
        size_t count = status != NULL && status->n_groups > 0 ? status->groups[0]->n_members : 0;
        for (size_t j = 0; j < count; j++) {
            if (status->groups[0]->members[j]->node == node) {
                return status->groups[0];
            }
        }
    }
    return NULL;
}

void settings_round_find_portals(const struct settings_round *round, struct served *served)
{
    struct health_node nodes[ENDPOINTS_MAX];
    for (unsigned i = 0; i < round->asked; i++) {
        nodes[i] = (struct health_node){.status = round->status[i]};
    }
    served_find(served, nodes, round->asked, wall_clock_ms());
}

/* A portal's name ends with the id of its machine's node, if there was one at its pairing. */
uint64_t settings_round_node_of(
    const struct settings_round *round, const struct served_portal *portal)
{
    const char *dash = strchr(portal->name, '-');
    char text[HEX_ID_SIZE];
    uint64_t id = 0;
    if (dash == NULL || !hex_parse_id(dash + 1, &id)) {
        return 0;
    }
    if (signed_settings_certify(round->district.settings, IDENTITY_NODE, dash + 1)) {
        return id;
    }
    /* If the machine had earlier portals, their count precedes the node's id. Remove it. */
    id = signed_settings_portal_node(id);
    return signed_settings_certify(round->district.settings, IDENTITY_NODE, hex_id(id, text)) ? id
                                                                                              : 0;
}

const char *settings_round_name_portal(const struct settings_round *round,
    const struct served_portal *portal, char out[MACHINE_NAME_SIZE])
{
    const uint64_t node = settings_round_node_of(round, portal);
    const Zhurnal__V1__GroupStatus *group = settings_round_group_of(round, node);
    return group != NULL ? machine_name_of_node(group, node, out)
                         : machine_name(portal->report != NULL ? portal->report->sub_name : "",
                               portal->name, false, out);
}

static bool is_level_too_low(const struct settings_round *round)
{
    for (unsigned i = 0; i < round->asked; i++) {
        const Zhurnal__V1__StatusResponse *status = round->status[i];
        if (status != NULL && status->n_groups > 0 && !status->groups[0]->rebuilding &&
            status->groups[0]->leader == status->node &&
            status->groups[0]->level < LEVEL_OF_PROMISES) {
            return true;
        }
    }
    return false;
}

int settings_round_spread(struct settings_round *round)
{
    const struct district_settings *district = &round->district;
    int code = exchange(round);
    for (unsigned i = 0; round->is_online && i < round->context.endpoint_count; i++) {
        bool is_old = district->why_not[i].status == STATUS_UNIMPLEMENTED;
        if (!district->has_all[i]) {
            say("%s does not have the signed settings: %s%s", round->context.endpoints[i],
                district->why_not[i].text,
                district->reached > 0 && !is_old ? ". It gets them from the other nodes" : "");
            code = is_old && code == EXIT_OK ? EXIT_REFUSED : code;
        }
    }
    if (district->reached == 0 && code == EXIT_OK) {
        say("the setting is signed and kept in %s, but no node has it yet. Run this again with "
            "--endpoint and an operator's certificate. Or copy that file into an operator's "
            "directory, and run zhurnalctl cert list there",
            district->path);
        return EXIT_UNREACHABLE;
    }
    if (is_level_too_low(round)) {
        say("backups include the signed settings only from feature level %d on: zhurnalctl level "
            "raise",
            LEVEL_OF_PROMISES);
    }
    return code;
}

void settings_round_print(const struct settings_round *round)
{
    unsigned reached = round->district.reached;
    if (round->context.json) {
        (void)json_out_print(json_pack(
            "{si si}", "nodes", (int)settings_round_count_nodes(round), "reached", (int)reached));
    } else if (reached > 0) {
        printf("%u of %u nodes have the signed settings. If %s is your main directory, update its "
               "spare copy.\n",
            reached, settings_round_count_nodes(round), round->context.tls);
    }
}
