/* Checks that a machine may become a member, makes it one, and revokes machines that are gone. */
#include "base/time_units.h"
#include "cli/setup/member.h"
#include "cli/setup/newcomer.h"
#include "storage/members.h"

#include <inttypes.h>
#include <stdio.h>

/* ---- revoking ---- */

int district_revoke_portals(struct district_directory *district, uint64_t node, const char *why)
{
    struct error err;
    for (size_t i = 0; i < district->inventory.machine_count; i++) {
        const struct paired_machine *machine = &district->inventory.machines[i];
        if (district_has_portal(district, machine) &&
            (machine->node == node || machine->beside == node) &&
            orders_revoke(district_orders_signer(&district->orders, why), IDENTITY_FRONTEND,
                machine->portal, &err) != STATUS_OK) {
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
        orders_revoke_machine(district_orders_signer(&district->orders, why), node, &err) !=
            STATUS_OK) {
        code = say_error(&err);
    }
    return code;
}

/* ---- clones ---- */

int newcomer_refuse_clone(const struct newcomer *newcomer, const char *original)
{
    const char *typed = newcomer->has_port ? newcomer->address : "";
    const char *via = newcomer->via[0] != '\0' ? newcomer->via : typed;
    say("%s holds the data of the member at %s. Use an empty machine.", newcomer->name, original);
    say("to empty a clone, end the join that waits there, and stop zhurnald and zhurnal-portal. "
        "Move away /etc/zhurnal, and all that is in /var/lib/zhurnal and /var/lib/zhurnal-portal. "
        "Then run zhurnalctl join again, and use its new code");
    say("if it is no clone, but the one machine of that member, name it as %s=CODE%s%s. If it has "
        "moved, run zhurnalctl "
        "member move first",
        original, via[0] != '\0' ? "@" : "", via);
    return EXIT_REFUSED;
}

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
    /* The only member may have a clone too. Then the cluster answers at another address. */
    return newcomer->offer->node == group->members[0]->node &&
        strcmp(cluster->context.endpoints[cluster->leader], newcomer->address) == 0;
}

/* The address of the member whose data the machine holds. NULL: there is none elsewhere. */
static const char *original_in_cluster(
    const struct district_directory *district, const struct newcomer *newcomer)
{
    const Zhurnal__V1__MemberStatus *member =
        leader_member(&district->cluster, newcomer->offer->node);
    return member != NULL && !newcomer_is_restored(district, newcomer) ? member->address : NULL;
}

/* A restore may use the id of an old node again, but it begins an epoch after all its pairings. */
static bool is_certified_in_epoch(
    const struct orders *orders, const Zhurnal__Pairing__V1__Offer *offer)
{
    const int64_t epoch_s = (int64_t)(offer->epoch >> MEMBERS_EPOCH_RANDOM_BITS) / MS_IN_S;
    for (size_t i = 0; i < orders_count(orders); i++) {
        const struct order *order = orders_at(orders, i);
        const struct certificate *certificate = &order->certificate;
        if (order->kind == ORDER_CERTIFICATE && certificate->identity.node == offer->node &&
            certificate->not_before_s + CERTIFICATE_EARLY_S > epoch_s) {
            return true;
        }
    }
    return false;
}

/* The same if no node answers. */
static const char *original_in_directory(
    const struct district_directory *district, const struct newcomer *newcomer)
{
    for (size_t i = district->inventory.machine_count; i-- > 0;) {
        const struct paired_machine *machine = &district->inventory.machines[i];
        if (machine->node == newcomer->offer->node) {
            return machine->state == MACHINE_MEMBER &&
                    is_certified_in_epoch(district->orders.orders, newcomer->offer)
                ? machine->address
                : NULL;
        }
    }
    return NULL;
}

int newcomers_refuse_clones(
    const struct district_directory *district, const struct newcomer *newcomers, size_t count)
{
    for (const struct newcomer *newcomer = newcomers; newcomer < newcomers + count; newcomer++) {
        if (newcomer->offer == NULL || newcomer->offer->node == 0) {
            continue;
        }
        const char *original = district->is_connected ? original_in_cluster(district, newcomer)
                                                      : original_in_directory(district, newcomer);
        if (original != NULL && strcmp(original, newcomer->address) != 0) {
            return newcomer_refuse_clone(newcomer, original);
        }
    }
    return EXIT_OK;
}

/* ---- before pairing ---- */

/* The member that has this address, and is not one of these two. NULL: there is none. */
static const Zhurnal__V1__MemberStatus *holder_of(
    const struct district_directory *district, const char *address, uint64_t own, uint64_t replaces)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(&district->cluster);
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        const Zhurnal__V1__MemberStatus *member = group->members[i];
        if (strcmp(member->address, address) == 0 && member->node != own &&
            member->node != replaces) {
            return member;
        }
    }
    return NULL;
}

int newcomer_check(
    struct district_directory *district, const struct newcomer *newcomer, uint64_t replaces)
{
    const Zhurnal__Pairing__V1__Offer *offer = newcomer->offer;
    if (offer == NULL) {
        return EXIT_OK;
    }
    const Zhurnal__V1__MemberStatus *holder =
        holder_of(district, newcomer->address, offer->node, replaces);
    if (holder != NULL && holder->voter) {
        say("%s is the address of the member %" PRIx64 ", whose data the machine does not have. "
            "Give it that place by: zhurnalctl member replace %s --with %s=CODE",
            newcomer->name, holder->node, newcomer->name, newcomer->name);
        return EXIT_REFUSED;
    }
    if (offer->node != 0 &&
        (offer->node == replaces || leader_member(&district->cluster, offer->node) == NULL ||
            offer->epoch != district->cluster.status->epoch)) {
        say("%s holds old data, of node %" PRIx64 ". Stop that node, move its data directory away, "
            "and run zhurnalctl join there again",
            newcomer->name, offer->node);
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

/* ---- after pairing ---- */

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
    (void)leader_look(&district->cluster);
    return code;
}

/* An earlier run of join on this machine may have got an id whose node never came to vote. One that
 * has voted may be alive, while a rehearsal uses its address. */
static int drop_earlier(struct district_directory *district, const struct paired_machine *record)
{
    static const char WHY[] = "its machine was paired anew";
    int code = EXIT_OK;
    for (const struct paired_machine *old = district->inventory.machines;
         old < record && code == EXIT_OK; old++) {
        const Zhurnal__V1__MemberStatus *member = leader_member(&district->cluster, old->node);
        const bool has_voted = member != NULL ? member->voter : old->state == MACHINE_MEMBER;
        if (district_has_ended(district, old) || old->node == 0 || old->node == record->node ||
            strcmp(old->address, record->address) != 0 || has_voted) {
            continue;
        }
        if (member != NULL) {
            code = change(district, ZHURNAL__V1__MEMBER_CHANGE__MEMBER_CHANGE_REMOVE, old, WHY);
        }
        code = code == EXIT_OK ? district_revoke_machine(district, old->node, WHY) : code;
    }
    return code;
}

int newcomer_enrol(struct district_directory *district, struct newcomer *newcomer, const char *why)
{
    struct paired_machine *record = newcomer->record;
    int code = district_await_leader(district);
    code = code == EXIT_OK ? drop_earlier(district, record) : code;
    if (code != EXIT_OK) {
        return code;
    }
    const Zhurnal__V1__MemberStatus *member = leader_member(&district->cluster, record->node);
    if (member == NULL && record->state == MACHINE_MEMBER) {
        say("%s was a member, and is none any more. A code works once: move the machine's data "
            "directory away, and run zhurnalctl join there again",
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
