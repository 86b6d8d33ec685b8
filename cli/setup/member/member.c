#include "cli/setup/member/member.h"

#include "base/endpoint.h"

#include <strings.h>
#include <unistd.h>

bool member_is_at(const char *address, const char *text)
{
    char host[ENDPOINT_SIZE];
    int port;
    return strcasecmp(address, text) == 0 ||
        (endpoint_split(address, host, sizeof host, &port) && strcasecmp(host, text) == 0);
}

int member_find(const struct leader_search *cluster, const char *text, uint64_t *node)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    unsigned count = 0;
    bool is_id = hex_parse_id(text, node);
    if (is_id && leader_member(cluster, *node) != NULL) {
        return EXIT_OK;
    }
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        /* If a member and its replacement have the same address, choose the old member. */
        const Zhurnal__V1__MemberStatus *replaced =
            leader_member(cluster, group->members[i]->replaces);
        if (member_is_at(group->members[i]->address, text) &&
            (replaced == NULL || !member_is_at(replaced->address, text))) {
            *node = group->members[i]->node;
            count++;
        }
    }
    if (count == 1 || (count == 0 && is_id)) {
        return EXIT_OK;
    }
    say(count == 0
            ? "no member is called '%s': zhurnalctl member list shows their ids and addresses"
            : "several members are at '%s': name one by its id, as member list shows it",
        text);
    return EXIT_WRONG_USE;
}

bool member_answers(struct leader_search *cluster, const Zhurnal__V1__MemberStatus *member)
{
    struct rpc_answer answer;
    const Zhurnal__V1__StatusResponse *its = leader_ask(cluster, member->address, &answer);
    const bool is_there = its != NULL && its->node == member->node;
    rpc_answer_deinit(&answer);
    return is_there;
}

bool member_has_file(const struct context *context, const char *name)
{
    char path[CLI_PATH_SIZE];
    (void)snprintf(path, sizeof path, "%s/%s", context->tls != NULL ? context->tls : "", name);
    return context->tls != NULL && access(path, R_OK) == 0;
}
