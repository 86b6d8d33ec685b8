#include "cli/client/present_nodes.h"

#include "cli/client/district_settings.h"
#include "cli/client/leader.h"
#include "cli/common/options.h"

#include <string.h>

/* The environment may name other endpoints than the directory. */
static bool are_from_directory(const struct context *context)
{
    struct context filed = {.tls = context->tls};
    bool are = !context->own_endpoints && context->endpoint_count > 0 &&
        session_is_of_district(context) && options_from_directory(&filed) &&
        filed.endpoint_count == context->endpoint_count;
    for (unsigned i = 0; are && i < filed.endpoint_count; i++) {
        are = strcmp(filed.endpoints[i], context->endpoints[i]) == 0;
    }
    return are;
}

static bool has_endpoint(const struct context *context, const char *address)
{
    for (unsigned i = 0; i < context->endpoint_count; i++) {
        if (strcmp(context->endpoints[i], address) == 0) {
            return true;
        }
    }
    return false;
}

/* Keeps other endpoints that answer, so that a leader cannot hide a node that contradicts it. */
static void keep_answering(struct context *context, struct leader_search *cluster)
{
    for (unsigned i = 0; i < cluster->named; i++) {
        const char *address = cluster->context.endpoints[i];
        struct rpc_answer answer;
        if (has_endpoint(context, address)) {
            continue;
        }
        if (leader_ask(cluster, address, &answer) != NULL) {
            (void)session_add_endpoint(context, address);
        }
        rpc_answer_deinit(&answer);
    }
}

void present_nodes_find(struct context *context, bool fetches_signed_settings)
{
    struct leader_search cluster;
    if (!are_from_directory(context) || leader_open(&cluster, context) != EXIT_OK) {
        return;
    }
    const Zhurnal__V1__MemberStatus *leader =
        leader_view(&cluster) ? leader_member(&cluster, cluster.status->node) : NULL;
    if (leader != NULL && fetches_signed_settings) {
        district_settings_fetch(&cluster.session, cluster.leader, cluster.status->epoch);
    }
    /* Through a tunnel, the addresses of the members are of no use. */
    if (leader != NULL && strcmp(leader->address, cluster.context.endpoints[cluster.leader]) == 0) {
        context->endpoint_count = 0;
        const Zhurnal__V1__GroupStatus *group = leader_group(&cluster);
        for (size_t i = 0; i < group->n_members; i++) {
            (void)session_add_endpoint(context, group->members[i]->address);
        }
        keep_answering(context, &cluster);
    }
    leader_close(&cluster);
}
