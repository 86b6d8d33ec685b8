/* Checks whether it makes sense to end what the command names. A typo of one letter may name a
 * machine that works, while the one that was meant is failing. */
#include "base/wall_clock.h"
#include "cli/client/settings_round.h"
#include "cli/setup/guard/slip_guard.h"

static int object(const char *named, const char *other, const char *fault, enum slip_answer answer)
{
    say("%s%s is healthy, and %s %s. Did you mean %s?%s", answer == SLIP_WARNS ? "warning: " : "",
        named, other, fault, other,
        answer == SLIP_WARNS ? "" : " If not, add --anyway. Nothing was changed");
    return answer == SLIP_WARNS ? EXIT_OK : EXIT_REFUSED;
}

/* ---- nodes ---- */

/* Returns what is wrong with the member, or NULL if it is healthy. */
static const char *fault_of_node(
    struct leader_search *cluster, const Zhurnal__V1__MemberStatus *member)
{
    struct rpc_answer answer;
    const char *fault =
        health_fault_of_member(member, leader_ask(cluster, member->address, &answer));
    rpc_answer_deinit(&answer);
    return fault;
}

/* Only voters are protected: removing a node that has no vote yet only cancels its joining. */
static bool is_working_voter(struct leader_search *cluster, uint64_t node)
{
    const Zhurnal__V1__MemberStatus *member = leader_member(cluster, node);
    return member != NULL && member->voter && fault_of_node(cluster, member) == NULL;
}

static int check_nodes(struct leader_search *cluster, uint64_t node, enum slip_answer answer)
{
    char name[MACHINE_NAME_SIZE], other[MACHINE_NAME_SIZE];
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    for (size_t i = 0; i < group->n_members; i++) {
        const Zhurnal__V1__MemberStatus *member = group->members[i];
        /* Skip a member that is replacing `node`: it may be a stuck earlier attempt. */
        const char *fault = member->node != node && member->replaces != node
            ? fault_of_node(cluster, member)
            : NULL;
        if (fault != NULL) {
            return object(leader_name(cluster, node, name),
                leader_name(cluster, member->node, other), fault, answer);
        }
    }
    return EXIT_OK;
}

int slip_guard_ending_node(struct leader_search *cluster, uint64_t node, enum slip_answer answer)
{
    return answer != SLIP_ANYWAY && is_working_voter(cluster, node)
        ? check_nodes(cluster, node, answer)
        : EXIT_OK;
}

/* If the portal on this node's machine sends reports, returns a node whose portal sends none, or
 * else 0. A failing address does not count: DNS may just lag behind the last replacement. */
static uint64_t find_silent_portal(
    const struct leader_search *cluster, const struct served *served, uint64_t node)
{
    uint64_t failing = 0;
    bool has_working = false;
    for (size_t i = 0; i < served->count; i++) {
        const struct served_portal *portal = &served->portals[i];
        const uint64_t id = signed_settings_node_of_portal(portal->name);
        if (id == node) {
            has_working = has_working || portal->state == SERVED_REPORTS;
        } else if (portal->state == SERVED_SILENT && leader_member(cluster, id) != NULL) {
            failing = id;
        }
    }
    return has_working ? failing : 0;
}

/* Objects if this node's portal works and another member's portal is silent. A portal may report to
 * any member, so all members are asked. */
static int check_portals_of_members(
    struct leader_search *cluster, uint64_t node, enum slip_answer answer)
{
    static struct served served;
    static struct rpc_answer answers[ENDPOINTS_MAX];
    struct health_node nodes[ENDPOINTS_MAX];
    char name[MACHINE_NAME_SIZE], other[MACHINE_NAME_SIZE];
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    unsigned count = 0;
    for (; count < group->n_members && count < ENDPOINTS_MAX; count++) {
        nodes[count] = (struct health_node){
            .status = leader_ask(cluster, group->members[count]->address, &answers[count])};
    }
    served_find(&served, nodes, count, wall_clock_ms());
    const uint64_t failing = find_silent_portal(cluster, &served, node);
    while (count > 0) {
        rpc_answer_deinit(&answers[--count]);
    }
    return failing != 0
        ? object(leader_name(cluster, node, name), leader_name(cluster, failing, other),
              "has a portal that does not answer", answer)
        : EXIT_OK;
}

int slip_guard_replacing(
    struct leader_search *cluster, uint64_t node, uint64_t successor, enum slip_answer answer)
{
    /* No check once the successor is a member: the leader completes the replacement anyway. */
    if (answer == SLIP_ANYWAY || leader_member(cluster, successor) != NULL ||
        !is_working_voter(cluster, node)) {
        return EXIT_OK;
    }
    const int code = check_nodes(cluster, node, answer);
    return code == EXIT_OK ? check_portals_of_members(cluster, node, answer) : code;
}

/* ---- portals ---- */

/* Returns what is wrong with the portal, or NULL if it works or may be starting. */
static const char *fault_of_portal(const struct served *served, const struct served_portal *portal)
{
    if (portal->state == SERVED_SILENT) {
        return "does not answer";
    }
    if (served_address_fails(portal)) {
        return "cannot be reached at its address";
    }
    for (uint64_t id = 0; (id = served_next_school(portal, id)) != 0;) {
        if (!served_works(served, portal, id)) {
            return "does not work for all its schools";
        }
    }
    return NULL;
}

int slip_guard_ending_portal(
    const struct settings_round *round, const char *name, enum slip_answer answer)
{
    static struct served served;
    char own[MACHINE_NAME_SIZE], other[MACHINE_NAME_SIZE];
    const struct served_portal *named = NULL, *failing = NULL;
    settings_round_find_portals(round, &served);
    for (size_t i = 0; i < served.count; i++) {
        const struct served_portal *portal = &served.portals[i];
        const bool works = fault_of_portal(&served, portal) == NULL;
        if (served_has_ended(portal)) {
            continue;
        }
        if (strcmp(portal->name, name) == 0) {
            named = works ? portal : named;
        } else if (!works) {
            failing = portal;
        }
    }
    return answer == SLIP_ANYWAY || named == NULL || failing == NULL
        ? EXIT_OK
        : object(settings_round_name_portal(round, named, own),
              settings_round_name_portal(round, failing, other), fault_of_portal(&served, failing),
              answer);
}
