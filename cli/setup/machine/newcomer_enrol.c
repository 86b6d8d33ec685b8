/* Makes a machine a member, and revokes machines that are gone. */
#include "cli/setup/machine/newcomer.h"
#include "cli/setup/member/member.h"

/* ---- revoking ---- */

int district_revoke_portals(struct district_directory *district, uint64_t node, const char *why)
{
    struct error err;
    for (size_t i = 0; i < district->inventory.machine_count; i++) {
        const struct paired_machine *machine = &district->inventory.machines[i];
        if (district_has_portal(district, machine) &&
            (machine->node == node || machine->beside == node) &&
            signed_settings_revoke_portal(district_settings_signer(&district->settings, why),
                machine->portal, node, &err) != STATUS_OK) {
            return say_error(&err);
        }
    }
    return EXIT_OK;
}

int district_revoke_machine(struct district_directory *district, uint64_t node, const char *why)
{
    struct error err;
    int code = district_revoke_portals(district, node, why);
    if (code == EXIT_OK &&
        signed_settings_revoke_machine(
            district_settings_signer(&district->settings, why), node, &err) != STATUS_OK) {
        code = say_error(&err);
    }
    return code;
}

/* ---- which members a new one moves or ends ---- */

bool newcomer_is_restored(
    const struct district_directory *district, const struct newcomer *newcomer)
{
    const struct leader_search *cluster = &district->cluster;
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    if (group == NULL || group->n_members != 1 ||
        strcmp(group->members[0]->address, newcomer->address) == 0) {
        return false;
    }
    if (newcomer->offer == NULL) {
        return newcomer->record->node == group->members[0]->node &&
            newcomer->record->state != MACHINE_MEMBER;
    }
    /* Compare the address too: a clone has the member's id, but the leader answers elsewhere. */
    return newcomer->offer->node == group->members[0]->node &&
        strcmp(cluster->context.endpoints[cluster->leader], newcomer->address) == 0;
}

uint64_t newcomer_node(const struct newcomer *newcomer)
{
    if (newcomer->offer != NULL && newcomer->offer->node != 0) {
        return newcomer->offer->node;
    }
    return newcomer->record != NULL ? newcomer->record->node : 0;
}

bool newcomer_displaces(
    const struct newcomer *newcomer, uint64_t replaces, const Zhurnal__V1__MemberStatus *member)
{
    return member->node != newcomer_node(newcomer) && member->node != replaces &&
        (strcmp(member->address, newcomer->address) == 0 ||
            (replaces != 0 && member->replaces == replaces));
}

/* ---- changing the members ---- */

static int change(struct district_directory *district, Zhurnal__V1__MemberChange kind,
    const struct paired_machine *record, const char *why)
{
    Zhurnal__V1__ChangeMemberRequest request = ZHURNAL__V1__CHANGE_MEMBER_REQUEST__INIT;
    request.change = kind;
    request.node = record->node;
    request.address = (char *)record->address;
    request.replaces = kind == ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_ADD ? record->replaces : 0;
    request.why = (char *)why;
    int code = member_change(&district->cluster, &request);
    (void)leader_view(&district->cluster);
    return code;
}

/* Returns a node that has never voted and keeps the newcomer from joining, or 0. A node that has
 * voted is never returned: it may be alive while a test restore uses its address. */
static uint64_t find_stuck(
    const struct district_directory *district, const struct newcomer *newcomer, uint64_t replaces)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(&district->cluster);
    for (size_t i = 0; i < group->n_members; i++) {
        if (!group->members[i]->voter &&
            newcomer_displaces(newcomer, replaces, group->members[i])) {
            return group->members[i]->node;
        }
    }
    const struct paired_machine *first = district->inventory.machines;
    for (const struct paired_machine *old = first;
         old < first + district->inventory.machine_count && old != newcomer->record; old++) {
        if (old->node != 0 && old->node != newcomer_node(newcomer) &&
            old->state != MACHINE_MEMBER && strcmp(old->address, newcomer->address) == 0 &&
            !district_has_ended(district, old) &&
            leader_member(&district->cluster, old->node) == NULL) {
            return old->node;
        }
    }
    return 0;
}

int newcomer_make_way(
    struct district_directory *district, const struct newcomer *newcomer, uint64_t replaces)
{
    static const char WHY[] = "it never came to vote";
    struct paired_machine stuck = {0};
    int code = district_await_leader(district);
    for (uint64_t last = 0; code == EXIT_OK; last = stuck.node) {
        stuck.node = find_stuck(district, newcomer, replaces);
        if (stuck.node == 0 || stuck.node == last) {
            break;
        }
        if (leader_member(&district->cluster, stuck.node) != NULL) {
            code = change(district, ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_REMOVE, &stuck, WHY);
        }
        code = code == EXIT_OK ? district_revoke_machine(district, stuck.node, WHY) : code;
        code = code == EXIT_OK ? district_await_leader(district) : code;
    }
    return code;
}

int newcomer_enrol(struct district_directory *district, struct newcomer *newcomer, const char *why)
{
    struct paired_machine *record = newcomer->record;
    int code = newcomer_make_way(district, newcomer, record->replaces);
    if (code != EXIT_OK) {
        return code;
    }
    const Zhurnal__V1__MemberStatus *member = leader_member(&district->cluster, record->node);
    if (member == NULL && record->state == MACHINE_MEMBER) {
        say("%s is no longer a member. A code works once: move the machine's data directory away, "
            "and run zhurnalctl join there again",
            newcomer->name);
        return EXIT_REFUSED;
    }
    if (member == NULL) {
        code = change(district, ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_ADD, record, why);
    } else if (newcomer_is_restored(district, newcomer)) {
        code = change(district, ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_MOVE, record, why);
    }
    if (code == EXIT_OK) {
        code = member_await(&district->cluster, record->node, record->replaces, newcomer->name);
    }
    if (code == EXIT_OK) {
        record->state = MACHINE_MEMBER;
        code = district_save(district);
    }
    return code;
}
