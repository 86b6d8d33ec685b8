#include "cli/client/leader.h"

#include <stdio.h>

int leader_open(struct leader_search *cluster, const struct context *context)
{
    *cluster = (struct leader_search){.context = *context, .named = context->endpoint_count};
    return session_open(&cluster->session, &cluster->context);
}

static void forget(struct leader_search *cluster)
{
    if (cluster->answered) {
        rpc_answer_deinit(&cluster->answers[cluster->kept]);
    }
    cluster->answered = false;
    cluster->status = NULL;
}

void leader_close(struct leader_search *cluster)
{
    forget(cluster);
    session_close(&cluster->session);
}

const Zhurnal__V1__StatusResponse *leader_ask(
    struct leader_search *cluster, const char *address, struct rpc_answer *answer)
{
    unsigned endpoint = session_add_endpoint(&cluster->context, address);
    if (endpoint == ENDPOINTS_MAX) {
        *answer = (struct rpc_answer){.code = GRPC_UNAVAILABLE};
        (void)snprintf(answer->sentence, sizeof answer->sentence, "there are too many addresses");
        arena_init(&answer->arena, 0);
        return NULL;
    }
    /* A node that was unreachable at the last call may have started since. */
    if (cluster->session.channels[endpoint] != NULL) {
        rpc_channel_hurry(cluster->session.channels[endpoint]);
    }
    return session_status(&cluster->session, endpoint, answer);
}

const Zhurnal__V1__GroupStatus *leader_group(const struct leader_search *cluster)
{
    const Zhurnal__V1__StatusResponse *status = cluster->status;
    return status != NULL && status->n_groups > 0 ? status->groups[0] : NULL;
}

const Zhurnal__V1__MemberStatus *leader_member(const struct leader_search *cluster, uint64_t node)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        if (group->members[i]->node == node) {
            return group->members[i];
        }
    }
    return NULL;
}

const char *leader_name(
    const struct leader_search *cluster, uint64_t node, char out[MACHINE_NAME_SIZE])
{
    return machine_name_of_node(leader_group(cluster), node, out);
}

/* Keeps the answer of a node, if there is one. Returns true if the node leads. */
static bool ask(struct leader_search *cluster, unsigned endpoint)
{
    unsigned next = 1 - cluster->kept;
    const Zhurnal__V1__StatusResponse *status =
        session_status(&cluster->session, endpoint, &cluster->answers[next]);
    if (status == NULL && cluster->status != NULL) {
        rpc_answer_deinit(&cluster->answers[next]);
        return false;
    }
    forget(cluster);
    cluster->kept = next;
    cluster->answered = true;
    cluster->status = status;
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    bool leads = group != NULL && group->role == ZHURNAL__V1__NODE_ROLE__NODE_ROLE_LEADER;
    cluster->leader = leads ? endpoint : cluster->leader;
    return leads;
}

static bool ask_named_leader(struct leader_search *cluster)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    const Zhurnal__V1__MemberStatus *leader =
        group == NULL ? NULL : leader_member(cluster, group->leader);
    unsigned endpoint =
        leader == NULL ? ENDPOINTS_MAX : session_add_endpoint(&cluster->context, leader->address);
    return endpoint < ENDPOINTS_MAX && ask(cluster, endpoint);
}

bool leader_view(struct leader_search *cluster)
{
    forget(cluster);
    if (ask(cluster, cluster->leader) || ask_named_leader(cluster)) {
        return true;
    }
    for (unsigned i = 0; i < cluster->context.endpoint_count; i++) {
        if (i != cluster->leader && (ask(cluster, i) || ask_named_leader(cluster))) {
            return true;
        }
    }
    return false;
}

int leader_say_silence(struct leader_search *cluster)
{
    if (cluster->status != NULL) {
        say("the cluster has no leader now: zhurnalctl status says why");
        return EXIT_UNREACHABLE;
    }
    const struct rpc_answer *answer = &cluster->answers[cluster->kept];
    return say_failure(answer->code, answer->sentence);
}
