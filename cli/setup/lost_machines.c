#include "cli/setup/lost_machines.h"

#include "base/endpoint.h"
#include "cli/setup/member.h"
#include "storage/members.h"

#include <inttypes.h>
#include <stdio.h>

/* Which member each machine replaces. */
struct succession {
    struct leader_search *cluster;
    const struct newcomer *machines;
    size_t count;
    uint64_t replaces[NEWCOMERS_MAX];
};

static bool is_empty(const struct newcomer *machine)
{
    return machine->offer != NULL && machine->offer->node == 0;
}

/* A new machine may have the address of a lost one. */
static bool is_of_machine(const struct succession *succession, uint64_t node)
{
    for (size_t i = 0; i < succession->count; i++) {
        const struct newcomer *machine = &succession->machines[i];
        if ((machine->record != NULL && machine->record->node == node) ||
            (machine->offer != NULL && machine->offer->node == node)) {
            return true;
        }
    }
    return false;
}

/* Returns how many members have this id, address or host, and sets one of them. */
static unsigned find_members(
    const struct succession *succession, const char *name, const Zhurnal__V1__MemberStatus **found)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(succession->cluster);
    unsigned count = 0;
    uint64_t id;
    for (size_t i = 0; i < group->n_members; i++) {
        const Zhurnal__V1__MemberStatus *member = group->members[i];
        if ((member_is_at(member->address, name) ||
                (hex_parse_id(name, &id) && id == member->node)) &&
            !is_of_machine(succession, member->node)) {
            *found = member;
            count++;
        }
    }
    return count;
}

/* The machine with the member's address is best, because no other could have that address later. */
static bool choose_successor(struct succession *succession, const Zhurnal__V1__MemberStatus *lost)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(succession->cluster);
    size_t chosen = succession->count;
    for (size_t i = succession->count; i-- > 0;) {
        const struct newcomer *machine = &succession->machines[i];
        bool is_open = succession->replaces[i] == 0 && is_empty(machine);
        if (succession->replaces[i] == lost->node) {
            return true;
        }
        for (size_t k = 0; is_open && k < group->n_members; k++) {
            is_open = group->members[k] == lost || !group->members[k]->voter ||
                strcmp(group->members[k]->address, machine->address) != 0;
        }
        if (is_open &&
            (chosen == succession->count ||
                strcmp(succession->machines[chosen].address, lost->address) != 0)) {
            chosen = i;
        }
    }
    if (chosen < succession->count) {
        succession->replaces[chosen] = lost->node;
    }
    return chosen < succession->count;
}

/* A name of no member is right after a recovery or a restore, and when the command is repeated.
 * Otherwise it is mistyped, and the new machine would come beside the lost one. */
static bool may_be_gone(const struct succession *succession)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(succession->cluster);
    bool has_unpaired = false;
    for (size_t i = 0; i < succession->count; i++) {
        has_unpaired = has_unpaired ||
            (is_empty(&succession->machines[i]) && succession->machines[i].record == NULL);
    }
    return group->n_members < MEMBERS_VOTERS_MIN || !has_unpaired;
}

/* A new machine may answer at the member's address. */
static bool answers(struct leader_search *cluster, const Zhurnal__V1__MemberStatus *member)
{
    struct rpc_answer answer;
    const Zhurnal__V1__StatusResponse *its = leader_ask(cluster, member->address, &answer);
    const bool is_there = its != NULL && its->node == member->node;
    rpc_answer_deinit(&answer);
    return is_there;
}

static int plan_one(struct succession *succession, const char *name)
{
    const Zhurnal__V1__MemberStatus *lost = NULL;
    const unsigned count = find_members(succession, name, &lost);
    if (count > 1) {
        say("several members are at '%s': name one by its id, as member list shows it", name);
    } else if (count == 0 && !may_be_gone(succession)) {
        say("no member is called '%s': zhurnalctl member list shows their ids and addresses", name);
    } else if (count == 1 && answers(succession->cluster, lost)) {
        /* With a slip of one letter, a healthy machine would be revoked for good. */
        say("%s is not lost: its node answers. zhurnalctl member list shows which one does not. To "
            "replace a machine that runs: zhurnalctl member replace %s --with HOST=CODE",
            name, name);
    } else if (count == 1 && !choose_successor(succession, lost)) {
        say("which machine comes in place of %s? Run zhurnalctl join on an empty one, and name it "
            "as HOST=CODE",
            name);
    } else {
        return EXIT_OK;
    }
    return EXIT_WRONG_USE;
}

int lost_machines_replace(
    struct district_directory *district, const char *list, struct newcomer *machines, size_t count)
{
    struct succession succession = {
        .cluster = &district->cluster, .machines = machines, .count = count};
    char name[ENDPOINT_SIZE];
    int code = district_await_leader(district);
    for (size_t i = 0; i < count; i++) {
        succession.replaces[i] = machines[i].record != NULL ? machines[i].record->replaces : 0;
    }
    for (list += strspn(list, ", "); *list != '\0' && code == EXIT_OK; list += strspn(list, ", ")) {
        const size_t size = strcspn(list, ", ");
        (void)snprintf(name, sizeof name, "%.*s", (int)size, list);
        code = plan_one(&succession, name);
        list += size;
    }
    for (size_t i = 0; i < count && code == EXIT_OK; i++) {
        if (succession.replaces[i] != 0) {
            code = member_admit_machine(district, &machines[i],
                hex_id(succession.replaces[i], name), "its machine is lost");
            newcomer_close(&machines[i]);
        }
        if (succession.replaces[i] != 0 && code == EXIT_OK) {
            say("%s has taken the place of node %" PRIx64 ". That and its portal are revoked",
                machines[i].name, succession.replaces[i]);
        }
    }
    return code;
}

int lost_machines_revoke(struct district_directory *district)
{
    int code = district_share(district);
    code = code == EXIT_OK ? district_await_leader(district) : code;
    const Zhurnal__V1__OrdersStatus *orders =
        code == EXIT_OK ? district->cluster.status->orders : NULL;
    for (size_t i = 0; orders != NULL && i < orders->n_removed && code == EXIT_OK; i++) {
        const Zhurnal__V1__Principal *principal = orders->removed[i]->principal;
        uint64_t node;
        if (principal != NULL && hex_parse_id(principal->name, &node) &&
            leader_member(&district->cluster, node) == NULL) {
            code = district_revoke_machine(district, node, "it is no member any more");
            say("the old node %" PRIx64 " is no member any more. It and its portal are revoked",
                node);
        }
    }
    return code;
}

void lost_machines_advise(struct district_directory *district)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(&district->cluster);
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        const Zhurnal__V1__MemberStatus *member = group->members[i];
        /* The leader may not have tried a member again that has just come. */
        if (member->unreachable[0] != '\0' && !answers(&district->cluster, member)) {
            say("%s is still a member, and does not answer. If it is lost for good: zhurnalctl %s "
                "%s",
                member->address,
                group->n_members > MEMBERS_VOTERS_MIN ? "member remove" : "setup HOST=CODE --lost",
                member->address);
        }
    }
}
