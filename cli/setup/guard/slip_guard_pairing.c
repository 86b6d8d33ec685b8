/* Checks what pairing a machine would move or revoke: the node and the portal whose files are on
 * the machine, and the members that it would replace or whose address it has. */
#include "base/time_units.h"
#include "cli/setup/guard/slip_guard.h"
#include "cli/setup/member/member.h"
#include "storage/members.h"

#include <inttypes.h>

struct pairing {
    struct district_directory *district;
    const struct newcomer *machines; /* All machines of the command. */
    size_t count;
    const struct newcomer *machine; /* The machine that is being checked. */
    const struct newcomer_plan *plan;
};

/* Returns NULL if the node is not a member, or if no node answers. */
static const Zhurnal__V1__MemberStatus *member_of(const struct pairing *p, uint64_t node)
{
    return p->district->is_connected ? leader_member(&p->district->cluster, node) : NULL;
}

/* ---- what the machine holds ---- */

static int refuse_clone(const struct newcomer *machine, const char *home)
{
    /* Prefer the tunnel's address: through a tunnel, a clone may have its original's name. */
    say("%s holds the data of the member at %s. Use an empty machine.",
        machine->via[0] != '\0' ? machine->via : machine->name, home);
    say("never empty the member's own machine. "
        "To empty a clone, end the join that waits there, and stop zhurnald and zhurnal-portal. "
        "Move away /etc/zhurnal, and all that is in /var/lib/zhurnal and /var/lib/zhurnal-portal. "
        "Then run zhurnalctl join again, and use its new code");
    return EXIT_REFUSED;
}

int slip_guard_address(const struct newcomer *machine, const char *home)
{
    const char *typed = machine->has_port ? machine->address : "";
    const char *via = machine->via[0] != '\0' ? machine->via : typed;
    if (home == NULL || strcmp(home, machine->address) == 0) {
        return EXIT_OK;
    }
    const int code = refuse_clone(machine, home);
    say("if it is not a clone, but the real machine of that member, name it as %s=CODE%s%s. If it "
        "has moved, run zhurnalctl member move first",
        home, via[0] != '\0' ? "@" : "", via);
    return code;
}

/* Whether the node got a certificate after its epoch began. A restored node may reuse an old id,
 * but its epoch begins after all certificates of that old node were signed. */
static bool is_certified_in_epoch(
    const struct signed_settings *settings, const Zhurnal__Pairing__V1__Offer *offer)
{
    const int64_t epoch_s = (int64_t)(offer->epoch >> MEMBERS_EPOCH_RANDOM_BITS) / MS_IN_S;
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        const struct certificate *certificate = &item->certificate;
        if (item->kind == SIGNED_CERTIFICATE && certificate->identity.node == offer->node &&
            certificate->not_before_s + CERTIFICATE_EARLY_S > epoch_s) {
            return true;
        }
    }
    return false;
}

/* Returns the address of the member whose data the machine has. NULL: any, as after a restore. */
static const char *find_home(const struct pairing *p)
{
    const struct district_directory *district = p->district;
    const Zhurnal__Pairing__V1__Offer *offer = p->machine->offer;
    const struct paired_machine *noted = NULL;
    if (district->is_connected) {
        const Zhurnal__V1__MemberStatus *member = member_of(p, offer->node);
        return member != NULL && !newcomer_is_restored(district, p->machine) ? member->address
                                                                             : NULL;
    }
    for (size_t i = 0; i < district->inventory.machine_count; i++) {
        const struct paired_machine *each = &district->inventory.machines[i];
        noted = each->node == offer->node ? each : noted;
    }
    const bool has_settled = is_certified_in_epoch(district->settings.settings, offer) &&
        (noted == NULL || noted->state == MACHINE_MEMBER);
    if (!offer->has_fellows && !has_settled) {
        return NULL;
    }
    if (offer->address[0] != '\0') {
        return offer->address;
    }
    return noted != NULL ? noted->address : NULL; /* Old releases of join send no address. */
}

static bool is_old(const struct pairing *p)
{
    const Zhurnal__Pairing__V1__Offer *offer = p->machine->offer;
    if (p->district->is_connected) {
        return offer->node == p->plan->replaces || member_of(p, offer->node) == NULL ||
            offer->epoch != p->district->cluster.status->epoch;
    }
    for (size_t i = 0; i < p->count; i++) {
        if (p->machines[i].offer != NULL && p->machines[i].offer->epoch > offer->epoch) {
            return true;
        }
    }
    return false;
}

static int check_data(const struct pairing *p)
{
    const struct newcomer *machine = p->machine;
    const Zhurnal__Pairing__V1__Offer *offer = machine->offer;
    if (slip_guard_address(machine, find_home(p)) != EXIT_OK) {
        return EXIT_REFUSED;
    }
    if (p->plan->has_node && is_old(p)) {
        say("%s holds old data. Stop its node, move its data directory away, and run "
            "zhurnalctl join there again. Keep that directory: it may have entries that the "
            "journal lacks",
            machine->name);
        return EXIT_REFUSED;
    }
    for (const struct newcomer *other = p->machines; other < machine; other++) {
        if (newcomer_node(other) == offer->node) {
            return refuse_clone(machine, other->address);
        }
    }
    const Zhurnal__V1__MemberStatus *member = member_of(p, offer->node);
    if (member == NULL) {
        return EXIT_OK;
    }
    const bool takes_second_place = p->plan->replaces != 0 && member->replaces != p->plan->replaces;
    /* If the member answers but this machine's node is stopped, the tunnel leads to a clone. With
     * --new-authority, join does not tell whether the node runs. */
    const bool runs_elsewhere = machine->via[0] != '\0' && !offer->node_runs &&
        offer->new_authority.len == 0 && member_answers(&p->district->cluster, member);
    return takes_second_place || runs_elsewhere ? refuse_clone(machine, member->address) : EXIT_OK;
}

/* Refuses a clone that lacks the journal but has the keys of a member's portal. It would take over
 * that portal's own host name, such as a.NAME. */
static int check_portal(const struct pairing *p)
{
    const struct inventory *inventory = &p->district->inventory;
    for (size_t i = 0; i < inventory->machine_count; i++) {
        const struct paired_machine *portal = &inventory->machines[i];
        const Zhurnal__V1__MemberStatus *member = member_of(p, machine_node(portal));
        if (member != NULL && member->node != p->plan->replaces &&
            district_has_portal(p->district, portal) &&
            strcmp(portal->portal, p->machine->offer->portal) == 0) {
            return slip_guard_address(p->machine, member->address);
        }
    }
    return EXIT_OK;
}

/* ---- whose place it takes ---- */

static int check_place(const struct pairing *p)
{
    struct leader_search *cluster = &p->district->cluster;
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    const char *name = p->machine->name;
    for (size_t i = 0; i < p->count; i++) {
        if (newcomer_is_restored(p->district, &p->machines[i])) {
            return EXIT_OK; /* The restored member gives up its old address before others join. */
        }
    }
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        const Zhurnal__V1__MemberStatus *member = group->members[i];
        if (!newcomer_displaces(p->machine, p->plan->replaces, member)) {
            continue;
        }
        if (member->voter && strcmp(member->address, p->machine->address) == 0) {
            say("%s is the address of a member, but the machine does not have that member's data. "
                "To replace the member with it: zhurnalctl member replace %s --with %s=CODE",
                name, name, name);
            return EXIT_REFUSED;
        }
        if (member->voter || member_answers(cluster, member)) {
            say("%s would remove the node at %s, which is joining at the same address or to "
                "replace the same member. Wait until that one votes, or first run: zhurnalctl "
                "member remove %" PRIx64,
                name, member->address, member->node);
            return EXIT_REFUSED;
        }
    }
    return EXIT_OK;
}

/* ---- a command that is repeated ---- */

/* For a pairing code that was used: returns what the command asks beyond that use, or NULL. */
static const char *find_difference(
    const struct paired_machine *done, const struct newcomer_plan *plan)
{
    if (plan->has_node && done->node == 0) {
        return "a node";
    }
    if (plan->replaces != 0 && plan->replaces != done->replaces) {
        return "replacing this member";
    }
    if (plan->site == NULL) {
        return NULL;
    }
    if (strcmp(plan->site, done->site) != 0) {
        return "a portal of this name";
    }
    if (plan->school != done->school) {
        return plan->school != 0 ? "a portal of this school" : "a portal of all schools";
    }
    return plan->shares && done->letter == '\0' ? "a name that all machines share" : NULL;
}

static int check_repetition(const struct pairing *p)
{
    const struct paired_machine *done = p->machine->record;
    const char *difference = find_difference(done, p->plan);
    const Zhurnal__V1__MemberStatus *replaced = member_of(p, done->replaces);
    if (difference != NULL) {
        say("%s: this code was used already, and not for %s. Repeat the first command as it was, "
            "or run zhurnalctl join there again",
            p->machine->name, difference);
        return EXIT_REFUSED;
    }
    if (p->plan->has_node && p->plan->replaces == 0 && replaced != NULL) {
        say("%s was paired to replace the member at %s, which this command does not name. To go "
            "on: zhurnalctl member replace %s --with %s=CODE",
            p->machine->name, replaced->address, replaced->address, p->machine->name);
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

/* ---- all machines ---- */

static int check_machine(const struct pairing *p)
{
    const struct newcomer *machine = p->machine;
    if (machine->offer == NULL ||
        (machine->record != NULL && machine->record->state != MACHINE_SENT)) {
        return check_repetition(p);
    }
    return machine->offer->node != 0 ? check_data(p) : check_portal(p);
}

int slip_guard_pairing(struct district_directory *district, struct newcomer *machines,
    const struct newcomer_plan *plans, size_t count)
{
    int code = EXIT_OK;
    for (size_t i = 0; i < count && code == EXIT_OK; i++) {
        const struct pairing p = {.district = district,
            .machines = machines,
            .count = count,
            .machine = &machines[i],
            .plan = &plans[i]};
        code = check_machine(&p);
        if (code == EXIT_OK && district->is_connected && plans[i].has_node) {
            code = check_place(&p);
        }
        machines[i].is_guarded = code == EXIT_OK;
    }
    return code;
}
