#include "cli/setup/dns/shared_name.h"

#include "cli/setup/pairing/sub_name.h"

#include <stdio.h>
#include <strings.h>

#define PAIR_ALL \
    "run zhurnalctl join on all machines, and then zhurnalctl setup HOST=CODE... --name"

/* ---- who serves the name ---- */

/* Whether the portal's node is still trusted but no member, as after a restore or a recovery. A
 * revoked node does not count: `member remove` revokes a node and leaves its portal running. */
static bool is_lost(const struct district_directory *district, const struct paired_machine *portal)
{
    const uint64_t node = machine_node(portal);
    return node != 0 && district_trusts_node(district, node) &&
        (!district->is_connected || leader_member(&district->cluster, node) == NULL);
}

bool shared_name_is_served(const struct district_directory *district, const char *name,
    const struct paired_machine *portal)
{
    return district_has_portal(district, portal) && portal->letter != '\0' &&
        strcmp(portal->site, name) == 0 && !is_lost(district, portal);
}

const char *shared_name(const struct district_directory *district)
{
    for (size_t i = district->inventory.machine_count; i-- > 0;) {
        const struct paired_machine *portal = &district->inventory.machines[i];
        if (shared_name_is_served(district, portal->site, portal)) {
            return portal->site;
        }
    }
    return NULL;
}

/* Whether the portal is on this machine: pairing the machine replaces it, or has made it. */
static bool is_on(const struct paired_machine *portal, const struct newcomer *machine)
{
    const Zhurnal__Pairing__V1__Offer *offer = machine->offer;
    return portal == machine->record ||
        (portal->state == MACHINE_SENT && strcmp(portal->address, machine->address) == 0) ||
        (offer != NULL &&
            ((offer->portal[0] != '\0' && strcmp(offer->portal, portal->portal) == 0) ||
                (offer->node != 0 && offer->node == machine_node(portal))));
}

/* Returns whether the portal remains in service unchanged when these machines are paired. */
static bool is_unchanged(const struct district_directory *district,
    const struct paired_machine *portal, const struct newcomer *machines, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (is_on(portal, &machines[i])) {
            return false;
        }
    }
    return district_has_portal(district, portal) && !is_lost(district, portal);
}

/* ---- who gets which letter ---- */

struct dealing {
    const struct district_directory *district;
    const struct newcomer_plan *plan;
    unsigned taken;
    unsigned known;  /* The letters x of hosts x.NAME that the portals not paired now accept. */
    bool only_known; /* Use only `known`: the other portals learn no new letter now. */
    char letters[NEWCOMERS_MAX];
};

static void note_others(struct dealing *dealing)
{
    const struct inventory *inventory = &dealing->district->inventory;
    const struct newcomer_plan *plan = dealing->plan;
    for (size_t i = 0; i < inventory->machine_count; i++) {
        const struct paired_machine *portal = &inventory->machines[i];
        if (shared_name_is_served(dealing->district, plan->site, portal) &&
            is_unchanged(dealing->district, portal, plan->fellows, plan->fellow_count) &&
            (plan->replaces == 0 || machine_node(portal) != plan->replaces)) {
            dealing->taken |= sub_name_bit(portal->letter);
            dealing->known |= portal->letters;
        }
    }
}

/* Returns the bit of the letter whose sub-name is the host of this address, or 0. */
static unsigned letter_of_host(const char *address, const char *site)
{
    char sub_name[SITE_NAME_SIZE];
    for (char letter = 'a'; sub_name_bit(letter) != 0; letter++) {
        const int size = sub_name_host_size(sub_name_of(letter, site, sub_name));
        if (sub_name_host_size(address) == size &&
            strncasecmp(address, sub_name, (size_t)size) == 0) {
            return sub_name_bit(letter);
        }
    }
    return 0;
}

/* Returns the letters x for which x.SITE is another machine's host. Nodes call each other by these
 * names, so this machine must not get one, except that of the machine that it replaces. */
static unsigned letters_of_other_hosts(
    const struct dealing *dealing, const struct newcomer *machine)
{
    const struct newcomer_plan *plan = dealing->plan;
    const Zhurnal__V1__GroupStatus *group = leader_group(&dealing->district->cluster);
    unsigned letters = 0;
    for (size_t i = 0; i < plan->fellow_count; i++) {
        letters |= letter_of_host(plan->fellows[i].address, plan->site);
    }
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        if (group->members[i]->node != plan->replaces && group->n_members > 1) {
            letters |= letter_of_host(group->members[i]->address, plan->site);
        }
    }
    return letters & ~letter_of_host(machine->address, plan->site);
}

/* Reasons to give a machine the letter x of a host x.SITE, the best one first. A better reason
 * needs fewer changes of DNS records. */
enum claim { PAIRED, OWN_HOST, REPLACES, CONFIGURED, SAME_PLACE, KNOWN, ANY, CLAIM_COUNT };

static unsigned claimed(
    const struct dealing *dealing, const struct newcomer *machine, enum claim claim)
{
    const struct inventory *inventory = &dealing->district->inventory;
    const struct newcomer_plan *plan = dealing->plan;
    unsigned letters = 0;
    for (size_t i = 0; i < inventory->machine_count; i++) {
        const struct paired_machine *portal = &inventory->machines[i];
        const bool fits = (claim == PAIRED && portal == machine->record) ||
            (claim == REPLACES && plan->replaces != 0 && machine_node(portal) == plan->replaces) ||
            (claim == SAME_PLACE &&
                (is_on(portal, machine) || strcmp(portal->address, machine->address) == 0));
        letters = fits && portal->letter != '\0' ? sub_name_bit(portal->letter) : letters;
    }
    if (claim == CONFIGURED && machine->offer != NULL) {
        letters = sub_name_bit(sub_name_letter(machine->offer->own_sub_name, plan->site));
    }
    if (claim == OWN_HOST) {
        letters = letter_of_host(machine->address, plan->site) &
            (dealing->only_known ? dealing->known : ~0U);
    }
    letters = claim == KNOWN ? dealing->known : claim == ANY ? ~0U : letters;
    return claim == PAIRED ? letters : letters & ~letters_of_other_hosts(dealing, machine);
}

static char first_of(unsigned letters)
{
    for (char letter = 'a'; sub_name_bit(letter) != 0; letter++) {
        if ((letters & sub_name_bit(letter)) != 0) {
            return letter;
        }
    }
    return '\0';
}

static void deal(struct dealing *dealing)
{
    const struct newcomer_plan *plan = dealing->plan;
    note_others(dealing);
    for (enum claim claim = PAIRED; claim < CLAIM_COUNT; claim++) {
        for (size_t i = 0; i < plan->fellow_count; i++) {
            const unsigned open = claimed(dealing, &plan->fellows[i], claim) & ~dealing->taken;
            if (dealing->letters[i] == '\0') {
                dealing->letters[i] = first_of(open);
                dealing->taken |= sub_name_bit(dealing->letters[i]);
            }
        }
    }
}

int shared_name_plan(const struct district_directory *district, const struct newcomer *machine,
    struct newcomer_plan *plan)
{
    struct dealing dealing = {.district = district, .plan = plan};
    deal(&dealing);
    plan->letter = dealing.letters[machine - plan->fellows];
    plan->letters = dealing.taken | dealing.known;
    if (plan->letter == '\0') {
        say("%s: at most %d machines serve one name", machine->name, SUB_NAMES_MAX);
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

/* ---- setup --name ---- */

static int check_join(const struct newcomer *machine)
{
    if (machine->offer != NULL && !machine->offer->knows_sub_names) {
        say("%s has an older zhurnal, which cannot share a name with other machines. Upgrade it, "
            "and run zhurnalctl join there again",
            machine->name);
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

static int refuse_below(const char *site, const char *name)
{
    say("a portal at %s would get the cookies of all who use %s. Give it a name that is not below "
        "that one",
        site, name);
    return EXIT_REFUSED;
}

int shared_name_check(const struct district_directory *district, const char *name,
    const struct newcomer *machines, size_t count)
{
    int code = EXIT_OK;
    for (size_t i = 0; i < count && code == EXIT_OK; i++) {
        code = check_join(&machines[i]);
    }
    const char *present = district->is_connected ? shared_name(district) : NULL;
    if (district->is_connected && count == 0 && (present == NULL || strcmp(present, name) != 0)) {
        say("the machines do not share this name yet: " PAIR_ALL " %s", name);
        return EXIT_REFUSED;
    }
    for (size_t i = 0;
         district->is_connected && i < district->inventory.machine_count && code == EXIT_OK; i++) {
        const struct paired_machine *portal = &district->inventory.machines[i];
        if (is_unchanged(district, portal, machines, count) &&
            sub_name_is_below(portal->site, name)) {
            code = refuse_below(portal->site, name);
        }
    }
    return code;
}

/* ---- one more machine ---- */

int shared_name_inherit(const struct district_directory *district, const struct newcomer *machine,
    struct newcomer_plan *plan)
{
    struct newcomer_plan shared = *plan;
    shared.site = plan->site != NULL ? plan->site : shared_name(district);
    shared.fellows = machine;
    shared.fellow_count = 1;
    if (shared.site == NULL || plan->school != 0 ||
        (machine->offer == NULL && machine->record->letter == '\0')) {
        return EXIT_OK;
    }
    struct dealing dealing = {.district = district, .plan = &shared, .only_known = true};
    deal(&dealing);
    const unsigned own = claimed(&dealing, machine, PAIRED) | claimed(&dealing, machine, REPLACES) |
        claimed(&dealing, machine, CONFIGURED);
    const unsigned bit = sub_name_bit(dealing.letters[0]);
    /* Do not replace a portal that serves another name, unless the command asks for a portal. */
    const bool is_free =
        plan->site != NULL || machine->offer == NULL || machine->offer->portal[0] == '\0';
    if ((bit & own) == 0 && (!is_free || (bit & dealing.known) == 0)) {
        return EXIT_OK;
    }
    plan->site = shared.site;
    plan->letter = dealing.letters[0];
    plan->letters = dealing.taken | dealing.known;
    return check_join(machine);
}

int shared_name_admit(const struct district_directory *district, const struct newcomer *machine,
    struct newcomer_plan *plan)
{
    const char *name = shared_name(district);
    if (name == NULL) {
        return EXIT_OK;
    }
    if (sub_name_is_below(plan->site, name)) {
        return refuse_below(plan->site, name);
    }
    if (strcmp(plan->site, name) == 0) {
        int code = shared_name_inherit(district, machine, plan);
        if (code != EXIT_OK || plan->letter != '\0') {
            return code;
        }
        say("the machines that share %s must all be configured for an additional machine: " PAIR_ALL
            " %s. Or give this portal another --name",
            name, name);
        return EXIT_REFUSED;
    }
    for (size_t i = 0; machine->offer != NULL && i < district->inventory.machine_count; i++) {
        const struct paired_machine *portal = &district->inventory.machines[i];
        if (shared_name_is_served(district, name, portal) && is_on(portal, machine)) {
            say("%s serves %s, and a machine has only one portal. Take another machine. To change "
                "the name, " PAIR_ALL " NAME",
                machine->name, name);
            return EXIT_REFUSED;
        }
    }
    return EXIT_OK;
}

/* ---- advice ---- */

void shared_name_warn_of_change(const struct district_directory *district, const char *name,
    const struct newcomer *machines, size_t count)
{
    const char *old = NULL;
    for (size_t i = 0; i < district->inventory.machine_count; i++) {
        const struct paired_machine *portal = &district->inventory.machines[i];
        if (district_has_portal(district, portal) && strcmp(portal->site, name) != 0 &&
            !is_unchanged(district, portal, machines, count)) {
            old = portal->site;
        }
    }
    if (old != NULL) {
        say("people have used https://%s/ so far. Entries that wait in their browsers are sent "
            "only "
            "under that name, and never under %s. If some wait, serve the old name until they are "
            "sent",
            old, name);
    }
}

void shared_name_advise(const struct district_directory *district)
{
    const struct inventory *inventory = &district->inventory;
    const Zhurnal__V1__GroupStatus *group = leader_group(&district->cluster);
    const char *name = shared_name(district);
    unsigned served = 0;
    unsigned known = 0;
    unsigned known_to_all = ~0U;
    if (name == NULL) {
        return;
    }
    (void)fflush(stdout);
    for (size_t k = 0; k < group->n_members; k++) {
        bool serves = false;
        for (size_t i = 0; i < inventory->machine_count; i++) {
            const struct paired_machine *portal = &inventory->machines[i];
            if (shared_name_is_served(district, name, portal)) {
                served |= sub_name_bit(portal->letter);
                known |= portal->letters;
                known_to_all &= portal->letters;
                serves = serves || machine_node(portal) == group->members[k]->node;
            }
        }
        if (!serves) {
            say("%s does not serve %s. If it should, " PAIR_ALL " %s", group->members[k]->address,
                name, name);
        }
    }
    for (char letter = 'a'; sub_name_bit(letter) != 0; letter++) {
        if ((known & ~served & sub_name_bit(letter)) != 0) {
            say("no machine has %c.%s. Remove its records from DNS, and its address from the "
                "records of %s. The next machine that you add with member add gets this sub-name",
                letter, name, name);
        } else if ((served & ~known_to_all & sub_name_bit(letter)) != 0) {
            say("not all machines know %c.%s, so it may get no certificate: " PAIR_ALL " %s",
                letter, name, name);
        }
    }
}
