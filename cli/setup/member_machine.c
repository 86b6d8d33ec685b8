#include "cli/setup/member_machine.h"

#include "cli/common/json_out.h"
#include "cli/setup/dns/shared_name.h"
#include "cli/setup/guard/slip_guard.h"
#include "cli/setup/machine/former_members.h"
#include "storage/members.h"

#include <inttypes.h>
#include <stdio.h>

/* ---- which member ---- */

/* Sets *node to the member that is to be replaced, which `text` names. If the command is repeated,
 * that member may be gone already, or the new member may have its address. */
static int find_replaced(const struct district_directory *district, const struct newcomer *machine,
    const char *text, uint64_t *node)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(&district->cluster);
    *node = machine->record != NULL ? machine->record->replaces : 0;
    bool is_repeated = *node != 0 &&
        (member_is_at(machine->address, text) || former_member_may_be(district, *node, text));
    for (size_t i = 0; is_repeated && i < group->n_members; i++) {
        is_repeated = group->members[i]->node == machine->record->node ||
            !member_is_at(group->members[i]->address, text);
    }
    int code = is_repeated ? EXIT_OK : member_find(&district->cluster, text, node);
    if (code == EXIT_OK && !is_repeated && leader_member(&district->cluster, *node) == NULL) {
        say("%s is not a member: zhurnalctl member list shows who is", text);
        return EXIT_REFUSED;
    }
    return code;
}

static int check_voters(const struct leader_search *cluster, uint64_t replaces)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    const Zhurnal__V1__MemberStatus *member = leader_member(cluster, replaces);
    size_t voters = 0;
    for (size_t i = 0; i < group->n_members; i++) {
        voters += group->members[i]->voter ? 1 : 0;
    }
    if (member != NULL && member->voter && voters < MEMBERS_VOTERS_MIN) {
        say("fewer than %d nodes vote. Add nodes by member add first, and then replace %s",
            MEMBERS_VOTERS_MIN, member->address);
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

/* ---- add and replace ---- */

/* The new machine takes over the portal of the old one, also if an earlier attempt has revoked it.
 * Returns the name of that portal, or "". */
static const char *inherit_portal(
    const struct district_directory *district, struct newcomer_plan *plan)
{
    const char *name = "";
    for (size_t i = 0; plan->replaces != 0 && i < district->inventory.machine_count; i++) {
        const struct paired_machine *old = &district->inventory.machines[i];
        const bool is_its_own = machine_node(old) == plan->replaces;
        if (old->site[0] != '\0' && (is_its_own || old->replaces == plan->replaces)) {
            plan->site = signed_settings_removal(district->settings.settings, old->portal) == NULL
                ? old->site
                : NULL;
            plan->school = plan->site != NULL ? old->school : 0;
            name = is_its_own ? old->portal : name;
        }
    }
    return name;
}

int member_plan_machine(const struct district_directory *district, const struct newcomer *machine,
    uint64_t replaces, struct newcomer_plan *plan)
{
    *plan = (struct newcomer_plan){
        .has_node = true, .replaces = replaces, .fellows = machine, .fellow_count = 1};
    (void)inherit_portal(district, plan);
    return shared_name_inherit(district, machine, plan);
}

static void report(
    struct district_directory *district, const struct newcomer *machine, const char *replaced)
{
    const struct paired_machine *record = machine->record;
    if (district->context.json) {
        (void)json_out_print(
            json_pack("{so so so*}", "node", json_out_node(record->node), "address",
                json_out_text(record->address), "records", shared_name_records(district, record)));
        return;
    }
    if (replaced != NULL) {
        printf("%s%s is revoked. ",
            member_is_at(machine->address, replaced) ? "The old node on " : "", replaced);
    }
    printf("%s votes.\n", machine->name);
    if (district_has_portal(district, record) && record->letter != '\0') {
        printf("It serves %s now, as %c.%s.\n", record->site, record->letter, record->site);
        (void)shared_name_records(district, record);
    } else if (district_has_portal(district, record)) {
        printf("It runs the portal now: let the name %s point to it.\n", record->site);
    }
}

int member_admit_machine(struct district_directory *district, struct newcomer *machine,
    uint64_t replaces, const char *why)
{
    struct newcomer_plan plan = {.replaces = replaces};
    const char *old_portal = inherit_portal(district, &plan);
    int code = check_voters(&district->cluster, replaces);
    /* Remove the nodes of earlier attempts first, which frees the host name that one has taken. */
    code = code == EXIT_OK ? newcomer_make_way(district, machine, replaces) : code;
    code = code == EXIT_OK ? member_plan_machine(district, machine, replaces, &plan) : code;
    if (code == EXIT_OK && plan.replaces != 0) {
        code = member_await_files_to_replace(
            &district->cluster, plan.replaces, machine->record != NULL ? machine->record->node : 0);
    }
    code = code == EXIT_OK ? newcomer_pair(district, machine, &plan) : code;
    /* The old portal is revoked as soon as the new one exists. The old node is revoked later,
     * because it may be needed for a majority until the new one votes. */
    if (code == EXIT_OK && plan.replaces != 0 && machine->record->state != MACHINE_SENT) {
        code = district_revoke_portals(district, plan.replaces, why);
        code = code == EXIT_OK ? district_share(district) : code;
    }
    code = code == EXIT_OK ? newcomer_enrol(district, machine, why) : code;
    if (code == EXIT_OK && plan.replaces != 0) {
        code = district_revoke_machine(district, plan.replaces, why);
    }
    code = code == EXIT_OK ? district_share(district) : code;
    if (code == EXIT_OK && plan.replaces != 0) {
        member_say_configured(&district->cluster, plan.replaces, old_portal);
    }
    return code;
}

static int change_members(struct district_directory *district, struct newcomer *machine,
    const char *replaced, const char *why, bool anyway)
{
    struct newcomer_plan named = {.has_node = true};
    int code = newcomers_reach(district, machine, 1);
    code = code == EXIT_OK ? district_complete(district) : code;
    code = code == EXIT_OK ? district_connect(district) : code;
    if (code == EXIT_OK && replaced != NULL) {
        code = find_replaced(district, machine, replaced, &named.replaces);
    }
    code = code == EXIT_OK ? slip_guard_pairing(district, machine, &named, 1) : code;
    if (code == EXIT_OK) {
        code = slip_guard_replacing(&district->cluster, named.replaces, newcomer_node(machine),
            anyway ? SLIP_ANYWAY : SLIP_REFUSES);
    }
    if (code == EXIT_OK && leader_member(&district->cluster, newcomer_node(machine)) != NULL) {
        member_say_repeated(why);
    }
    code = code == EXIT_OK ? member_admit_machine(district, machine, named.replaces, why) : code;
    if (code == EXIT_OK) {
        report(district, machine, replaced);
        shared_name_advise(district);
        shared_name_check_records(district);
    }
    return code;
}

int member_pair(const struct context *context, const char *replaced, const char *const *words,
    size_t count, const char *why, bool anyway)
{
    static struct district_directory district;
    static struct newcomer machine;
    size_t used = 0;
    int code = newcomer_parse(&machine, words, count, &used);
    if (code == EXIT_OK && used < count) {
        say("the members change one at a time: name one machine");
        code = EXIT_WRONG_USE;
    }
    if (code == EXIT_OK && strlen(why) > SIGNED_SETTING_WHY_MAX) {
        say("--why can have at most %d bytes", SIGNED_SETTING_WHY_MAX);
        code = EXIT_WRONG_USE;
    }
    if (code == EXIT_OK) {
        code = district_enter(&district, context, false);
        code = code == EXIT_OK ? change_members(&district, &machine, replaced, why, anyway) : code;
        district_leave(&district);
    }
    newcomer_close(&machine);
    return code;
}

/* ---- after a change by ids ---- */

/* Revokes only the node. If a node is removed and not replaced, its machine keeps the portal. */
static int revoke_node(struct district_directory *district, uint64_t node, const char *why)
{
    char name[HEX_ID_SIZE];
    struct error err;
    return signed_settings_revoke(district_settings_signer(&district->settings, why), IDENTITY_NODE,
               hex_id(node, name), &err) == STATUS_OK
        ? EXIT_OK
        : say_error(&err);
}

void member_settle(struct leader_search *cluster, uint64_t gone, bool with_portal, const char *why)
{
    static struct district_directory district;
    const struct context *context = &cluster->context;
    if (member_has_file(context, ENDPOINTS_FILE) && leader_view(cluster)) {
        (void)district_note_members(cluster, context->tls);
    }
    if (gone == 0 || !member_has_file(context, "ca.key")) {
        return;
    }
    int code = district_enter(&district, context, false);
    /* An old copy of the directory may lack the certificate of the machine's portal. */
    code =
        code == EXIT_OK ? district_settings_exchange(&district.settings, &cluster->session) : code;
    if (code == EXIT_OK) {
        code = with_portal ? district_revoke_machine(&district, gone, why)
                           : revoke_node(&district, gone, why);
    }
    if (code != EXIT_OK ||
        district_settings_exchange(&district.settings, &cluster->session) != EXIT_OK) {
        say("%" PRIx64 " is not revoked yet: zhurnalctl cert revoke node %" PRIx64, gone, gone);
    } else if (with_portal && former_member_had_portal(district.settings.settings, gone)) {
        say(FORMER_PORTAL_ADVICE);
    }
    district_leave(&district);
}
