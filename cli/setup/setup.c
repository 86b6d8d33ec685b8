/* zhurnalctl setup: makes a cluster of machines on which join waits. */
#include "base/time_units.h"
#include "cli/client/later_state.h"
#include "cli/client/present_nodes.h"
#include "cli/client/revoked_nodes.h"
#include "cli/client/sealed_settings.h"
#include "cli/common/json_out.h"
#include "cli/setup/dns/shared_name.h"
#include "cli/setup/guard/slip_guard.h"
#include "cli/setup/lost_machines.h"
#include "cli/setup/member_machine.h"
#include "cli/setup/pairing/sub_name.h"
#include "cli/setup/school/school.h"
#include "cli/setup/takeover/takeover.h"
#include "rpc/cluster/signed_settings/settings.h"
#include "storage/members.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdio.h>

enum { WORDS_MAX = NEWCOMERS_MAX * (PAIRING_CODE_DIGITS + 1), VOTERS_WANTED = 3 };
enum { LOST_LIST_SIZE = 64 * ENDPOINT_SIZE };

static struct setup {
    const char *portal, *name, *links, *admin;
    char site[SITE_NAME_SIZE];
    struct district_directory district;
    struct newcomer machines[NEWCOMERS_MAX];
    size_t count;
    struct newcomer *first; /* The machine that is paired before the cluster runs, or NULL. */
    struct takeover takeover;
    struct lost_machines lost;
    struct later_state later; /* Evidence that the journal went on after the restored data. */
} setup;

/* ---- the command line ---- */

static int check_unique(const struct newcomer *last)
{
    for (const struct newcomer *other = setup.machines; other < last; other++) {
        bool same_code = memcmp(other->code.pin, last->code.pin, PAIRING_PIN_SIZE) == 0;
        if (same_code || strcmp(other->address, last->address) == 0) {
            say("%s and %s have the same %s: each machine has its own", other->name, last->name,
                same_code ? "code" : "address");
            return EXIT_WRONG_USE;
        }
    }
    return EXIT_OK;
}

static int read_name(void)
{
    if (setup.portal != NULL) {
        say("give --name, so that all machines serve it, or --portal for the first one alone");
        return EXIT_WRONG_USE;
    }
    if (!newcomer_site(setup.name, setup.site)) {
        return EXIT_WRONG_USE;
    }
    /* Remove port 443, because browsers omit it, and no origin would match the name. */
    char *port = setup.site + sub_name_host_size(setup.site);
    if (strcmp(port, ":443") == 0) {
        *port = '\0';
    }
    if (!sub_name_fits_below(setup.site)) {
        say("--name takes a host name, such as journal.example, for which a.NAME is also a valid "
            "host name");
        return EXIT_WRONG_USE;
    }
    return EXIT_OK;
}

static int read_machines(const char *const *words, size_t count)
{
    int code = EXIT_OK;
    for (size_t used = 0; count > 0 && code == EXIT_OK; words += used, count -= used) {
        if (setup.count == NEWCOMERS_MAX) {
            say("setup takes at most %d machines. Three or five are best", NEWCOMERS_MAX);
            return EXIT_WRONG_USE;
        }
        struct newcomer *machine = &setup.machines[setup.count++];
        code = newcomer_parse(machine, words, count, &used);
        code = code == EXIT_OK ? check_unique(machine) : code;
    }
    if (code == EXIT_OK && setup.links != NULL &&
        !setting_table[SETTING_LINKS].is_valid(setup.links)) {
        say("--links takes slow or fast");
        return EXIT_WRONG_USE;
    }
    if (code == EXIT_OK && setup.links != NULL && setup.count == 0) {
        say("--links is for new machines. For a cluster that runs: zhurnalctl set links %s",
            setup.links);
        return EXIT_WRONG_USE;
    }
    if (code == EXIT_OK && setup.portal != NULL && setup.count == 0) {
        say("--portal puts the portal on the first HOST=CODE. For a cluster that runs, use "
            "zhurnalctl portal add");
        return EXIT_WRONG_USE;
    }
    code = code == EXIT_OK && setup.name != NULL ? read_name() : code;
    return code == EXIT_OK && setup.portal != NULL && !newcomer_site(setup.portal, setup.site)
        ? EXIT_WRONG_USE
        : code;
}

/* ---- what the command line asks of each machine ---- */

/* Returns the site of the portal that the command line asks for on this machine, or NULL. */
static const char *named_site(const struct newcomer *machine)
{
    return setup.name != NULL || (machine == setup.machines && setup.portal != NULL) ? setup.site
                                                                                     : NULL;
}

static struct newcomer_plan plan_of(const struct newcomer *machine)
{
    struct newcomer_plan plan = {.has_node = true,
        .replaces = setup.lost.replaces[machine - setup.machines],
        .site = named_site(machine),
        .fellows = setup.machines,
        .fellow_count = setup.count};
    takeover_plan(&setup.takeover, machine, &plan);
    /* A machine that moves to a new CA keeps its own host name (a.NAME), even without --name. */
    const bool keeps_sub_name = machine->offer != NULL && machine->offer->new_authority.len > 0 &&
        machine->offer->own_sub_name[0] != '\0';
    plan.shares = plan.site != NULL && plan.school == 0 && (setup.name != NULL || keeps_sub_name);
    return plan;
}

/* A machine that replaces a member inherits that member's portal, whatever the options say. */
static int check_heir(const struct newcomer *machine, const struct newcomer_plan *named)
{
    struct newcomer_plan plan;
    if (!setup.district.is_connected || named->replaces == 0 || named->site == NULL ||
        machine->offer == NULL) {
        return EXIT_OK;
    }
    int code = member_plan_machine(&setup.district, machine, named->replaces, &plan);
    if (code == EXIT_OK &&
        (plan.site == NULL || strcmp(plan.site, named->site) != 0 ||
            (named->shares && shared_name(&setup.district) == NULL))) {
        say("%s replaces a machine that was not set up with --%s %s. Leave that option out, and "
            "change the portals afterwards. The codes are still valid",
            machine->name, named->shares ? "name" : "portal", named->site);
        return EXIT_REFUSED;
    }
    return code;
}

static int guard(void)
{
    struct newcomer_plan plans[NEWCOMERS_MAX] = {0};
    setup.lost.search = (struct former_search){.district = &setup.district,
        .former_signed_settings = setup.takeover.former,
        .machines = setup.machines,
        .count = setup.count};
    int code = lost_machines_plan(&setup.lost);
    for (size_t i = 0; i < setup.count && code == EXIT_OK; i++) {
        plans[i] = plan_of(&setup.machines[i]);
        code = check_heir(&setup.machines[i], &plans[i]);
    }
    code = code == EXIT_OK ? slip_guard_pairing(&setup.district, setup.machines, plans, setup.count)
                           : code;
    return code == EXIT_OK ? lost_machines_check_successors(&setup.lost) : code;
}

/* ---- the first node ---- */

/* Signs the setting `links`, which machines get with the other signed settings. Our directory may
 * be old, so this is called again after the directory has got the cluster's settings. */
static int set_links(void)
{
    struct district_settings *settings = &setup.district.settings;
    const struct signed_setting *held = settings_held(settings->settings, SETTING_LINKS);
    struct error err;
    if (setup.links == NULL || (held != NULL && strcmp(held->value, setup.links) == 0)) {
        return EXIT_OK;
    }
    int status = signed_settings_set(district_settings_signer(settings, "zhurnalctl setup"),
        setting_table[SETTING_LINKS].key, setup.links, bytes_of(NULL, 0), &err);
    return status == STATUS_OK ? EXIT_OK : say_error(&err);
}

/* After this, `check` warns of each unproven requirement: see require_address in `set --help`. */
static int sign_requirements(uint64_t epoch)
{
    struct district_settings *settings = &setup.district.settings;
    struct error err;
    int status = signed_settings_confirm(district_settings_signer(settings, "zhurnalctl setup"),
        SETTINGS_PREFIX_REQUIREMENTS, epoch, &err);
    return status == STATUS_OK ? EXIT_OK : say_error(&err);
}

/* Data of the first epoch was never restored, and may be of an earlier release, so it is exempt. */
static int require_after_restore(uint64_t epoch)
{
    return epoch > MEMBERS_FIRST_EPOCH ? sign_requirements(epoch) : EXIT_OK;
}

/* Signs the requirements again, because a new CA has none of the former one's settings. */
static int keep_requirements(void)
{
    const uint64_t epochs[] = {MEMBERS_FIRST_EPOCH, setup.district.cluster.status->epoch};
    int code = EXIT_OK;
    for (size_t i = 0; i < sizeof epochs / sizeof *epochs && code == EXIT_OK; i++) {
        if (setup.takeover.former != NULL &&
            settings_confirmed(setup.takeover.former, SETTINGS_PREFIX_REQUIREMENTS, epochs[i])) {
            code = sign_requirements(epochs[i]);
        }
    }
    return code;
}

static int pair(struct newcomer *machine, bool founds)
{
    struct newcomer_plan plan = plan_of(machine);
    const char *site = named_site(machine);
    plan.founds = founds;
    if (machine->offer != NULL && site != NULL && strcmp(site, plan.site) != 0) {
        say("under a new CA %s keeps its portal at %s. To change that name, pair the machine again "
            "afterwards",
            machine->name, plan.site);
    }
    int code = plan.shares ? shared_name_plan(&setup.district, machine, &plan) : EXIT_OK;
    return code == EXIT_OK ? newcomer_pair(&setup.district, machine, &plan) : code;
}

static int check_name(void)
{
    int code = setup.name != NULL
        ? shared_name_check(&setup.district, setup.site, setup.machines, setup.count)
        : EXIT_OK;
    if (code == EXIT_OK && setup.district.is_connected && setup.site[0] != '\0' &&
        setup.count > 0) {
        shared_name_warn_of_change(&setup.district, setup.site, setup.machines, setup.count);
    }
    return code;
}

/* Finds the machine that creates the cluster. One may have done so, though its reply was lost. */
static struct newcomer *find_founder(void)
{
    for (struct newcomer *machine = setup.machines; machine < setup.machines + setup.count;
         machine++) {
        if (machine->offer != NULL ? machine->offer->node != 0 : machine->record->founds) {
            return machine;
        }
    }
    return setup.machines;
}

static int found(void)
{
    struct newcomer *first = setup.first = find_founder();
    const bool has_data = first->offer != NULL && first->offer->node != 0;
    int code = district_encrypt(&setup.district, true);
    if (code == EXIT_OK && first->offer != NULL) {
        code = has_data ? require_after_restore(first->offer->epoch)
                        : sign_requirements(MEMBERS_FIRST_EPOCH);
    }
    code = code == EXIT_OK ? set_links() : code;
    if (code == EXIT_OK) {
        code = district_begin_at(&setup.district, first->address);
    }
    return code == EXIT_OK ? pair(first, first->offer != NULL && first->offer->node == 0) : code;
}

static bool is_named(const char *address)
{
    for (size_t i = 0; i < setup.count; i++) {
        if (setup.machines[i].offer != NULL && !setup.machines[i].offer->node_runs &&
            strcmp(setup.machines[i].address, address) == 0) {
            return true;
        }
    }
    return false;
}

/* Looks for a running node at the known endpoints, except at those where `join` is waiting. */
static struct living_node find_living(void)
{
    const struct context *known = &setup.district.context;
    struct context others = *known;
    others.endpoint_count = 0;
    for (unsigned i = 0; i < known->endpoint_count; i++) {
        if (!is_named(known->endpoints[i])) {
            (void)session_add_endpoint(&others, known->endpoints[i]);
        }
    }
    return session_find_living(&others, 0);
}

static int refuse_empty(void)
{
    say("%s belongs to a cluster, and no node of it answers. setup never creates a cluster twice:",
        setup.district.context.tls);
    (void)fputs("  - If its nodes run, name one by --endpoint HOST:PORT.\n"
                "  - If all are lost, use zhurnalctl backup restore. Copy the restored data\n"
                "    to one machine, as /var/lib/zhurnal, and run join there afterwards.\n"
                "  - For a new, empty cluster, name a new directory by --tls.\n",
        stderr);
    return EXIT_UNREACHABLE;
}

/* Under a new CA no node answers before a majority is paired. So all members are paired first. */
static int pair_members(void)
{
    int code = EXIT_OK;
    for (struct newcomer *machine = setup.machines;
         machine < setup.machines + setup.count && code == EXIT_OK; machine++) {
        if (!takeover_has_data(machine)) {
            continue;
        }
        if (setup.first == NULL) {
            setup.first = machine;
            code = set_links();
            code = code == EXIT_OK ? district_begin_at(&setup.district, machine->address) : code;
        }
        code = code == EXIT_OK ? pair(machine, false) : code;
        newcomer_close(machine);
    }
    return code;
}

/* Asks to confirm restored data, which may be from an old test restore. Its epoch gives its age. */
static int confirm_restored(const struct newcomer *restored)
{
    const Zhurnal__Pairing__V1__Offer *offer = restored->offer;
    if (offer->epoch == MEMBERS_FIRST_EPOCH || offer->has_fellows) {
        return EXIT_OK;
    }
    setup.later = (struct later_state){.what = "the restored data",
        .made_ms = (int64_t)(offer->epoch >> MEMBERS_EPOCH_RANDOM_BITS) + MS_IN_S};
    const Zhurnal__Pairing__V1__Restored *content = offer->restored;
    if (content != NULL && content->epoch == offer->epoch) {
        setup.later.newest_ms = content->newest_ms;
        setup.later.knows_schools = true;
    }
    later_state_read_signed_settings(&setup.later, setup.district.settings.settings, false);
    for (size_t i = 0; content != NULL && i < content->n_schools; i++) {
        later_state_has(&setup.later, LATER_SCHOOL, content->schools[i]);
    }
    later_state_has(&setup.later, LATER_MACHINE, offer->node);
    if (later_state_confirm(&setup.later, &setup.district.context)) {
        return EXIT_OK;
    }
    say("nothing was changed. The codes are still valid");
    return EXIT_REFUSED;
}

/* Continues the setup of an existing cluster. A machine with restored data is paired first. */
static int resume(void)
{
    struct newcomer *restored = NULL;
    bool is_begun = false;
    for (struct newcomer *machine = setup.machines; machine < setup.machines + setup.count;
         machine++) {
        const Zhurnal__Pairing__V1__Offer *offer = machine->offer;
        is_begun = is_begun || offer == NULL;
        if (offer != NULL && offer->node != 0 &&
            (restored == NULL || offer->epoch > restored->offer->epoch)) {
            restored = machine;
        }
    }
    const struct living_node living = find_living();
    if (restored == NULL) {
        return living.epoch != 0 || is_begun ? EXIT_OK : refuse_empty();
    }
    if (living.epoch != 0 && living.epoch < restored->offer->epoch) {
        say("%s holds restored data, but the old node at %s still runs. Stop all old nodes first: "
            "otherwise two clusters accept writes. If this is a rehearsal, leave them running, and "
            "rehearse on a network that does not reach them",
            restored->name, living.address);
        present_nodes_find(&setup.district.context, true); /* Prints the old nodes, for --lost. */
        return EXIT_REFUSED;
    }
    if (living.epoch != 0) {
        return EXIT_OK;
    }
    setup.first = restored;
    int code = guard();
    code = code == EXIT_OK ? confirm_restored(restored) : code;
    code = code == EXIT_OK ? lost_machines_name_epoch(&setup.district, restored->offer) : code;
    code = code == EXIT_OK ? district_encrypt(&setup.district, false) : code;
    code = code == EXIT_OK ? require_after_restore(restored->offer->epoch) : code;
    code = code == EXIT_OK ? set_links() : code;
    if (code == EXIT_OK) {
        code = district_begin_at(&setup.district, restored->address);
    }
    return code == EXIT_OK ? pair(restored, false) : code;
}

/* ---- the others ---- */

static int connect_and_check(void)
{
    struct district_directory *district = &setup.district;
    int code = district_connect(district);
    if (code == EXIT_UNREACHABLE && setup.first != NULL) {
        say("the node on %s does not answer. journalctl -u zhurnald there says why. If it has no "
            "configuration, run join there again, and repeat this command with the new code",
            setup.first->name);
    }
    if (code == EXIT_UNREACHABLE && setup.first == NULL && setup.lost.list != NULL) {
        say("if most nodes are permanently lost, first run zhurnalctl recover on one that is left");
    }
    code = code == EXIT_OK ? guard() : code;
    return code == EXIT_OK ? check_name() : code;
}

/* Enrols the restored node before the others: it may still have another new machine's address, and
 * can change that only while it is the only member. An earlier command may have paired it. */
static int enrol_first(void)
{
    struct district_directory *district = &setup.district;
    int code = EXIT_OK;
    for (size_t i = 0; i < setup.count && setup.first == NULL; i++) {
        if (newcomer_is_restored(district, &setup.machines[i])) {
            setup.first = &setup.machines[i];
            code = require_after_restore(district->cluster.status->epoch);
            code = code == EXIT_OK ? pair(setup.first, false) : code;
        }
    }
    return code == EXIT_OK && setup.first != NULL ? newcomer_enrol(district, setup.first, "setup")
                                                  : code;
}

static int add_others(void)
{
    struct district_directory *district = &setup.district;
    struct newcomer *const end = setup.machines + setup.count;
    int code = enrol_first();
    for (struct newcomer *machine = setup.machines; machine < end && code == EXIT_OK; machine++) {
        code = machine != setup.first ? pair(machine, false) : EXIT_OK;
    }
    for (struct newcomer *machine = setup.machines; machine < end && code == EXIT_OK; machine++) {
        if (machine->record->node == 0) {
            continue; /* The machine has only a portal, which has got a new CA. */
        }
        code = newcomer_enrol(district, machine, "setup");
        if (code == EXIT_OK && !district->context.json) {
            printf("%s votes.\n", machine->name);
            (void)fflush(stdout);
        }
    }
    return code;
}

/* ---- the end ---- */

static void report_json(unsigned voters, bool is_encrypted, const char *site)
{
    char cluster[2 * UUID_SIZE + 1];
    char id[HEX_ID_SIZE];
    const Zhurnal__V1__GroupStatus *group = leader_group(&setup.district.cluster);
    json_t *nodes = json_array();
    for (size_t i = 0; i < group->n_members; i++) {
        (void)snprintf(id, sizeof id, "%" PRIx64, group->members[i]->node);
        (void)json_array_append_new(
            nodes, json_pack("{ssss}", "node", id, "address", group->members[i]->address));
    }
    json_t *all = json_pack("{sssosisbso*}", "cluster",
        hex_encode(authority_cluster(setup.district.settings.authority), UUID_SIZE, cluster),
        "nodes", nodes, "voters", (int)voters, "encrypted", is_encrypted, "portal",
        site != NULL ? json_sprintf("https://%s/", site) : NULL);
    (void)json_object_set_new(all, "records", shared_name_records(&setup.district, NULL));
    if (setup.takeover.heads != NULL) {
        (void)json_object_set(all, "heads", setup.takeover.heads);
    }
    (void)json_out_print(all);
}

static void report(void)
{
    const struct district_directory *district = &setup.district;
    const Zhurnal__V1__GroupStatus *group = leader_group(&district->cluster);
    const struct paired_machine *portal = district_portal(district, 0);
    bool is_encrypted = signed_settings_recipient(district->settings.settings) != NULL ||
        district->cluster.status->backup_encrypted;
    unsigned voters = 0;
    unsigned absent = 0;
    for (size_t i = 0; i < group->n_members; i++) {
        voters += group->members[i]->voter ? 1 : 0;
        absent +=
            group->members[i]->voter && takeover_is_absent(&setup.takeover, group->members[i]);
    }
    if (district->context.json) {
        report_json(voters, is_encrypted, portal != NULL ? portal->site : NULL);
        return;
    }
    printf("%u of %zu nodes vote.%s", voters - absent, group->n_members,
        is_encrypted ? " Backups are encrypted." : "");
    if (portal != NULL) {
        printf(" The portal is https://%s/", portal->site);
    }
    const ProtobufCBinaryData *recipient = &district->cluster.status->backup_recipient;
    if (district_opens_backups(district, bytes_of(recipient->data, recipient->len))) {
        printf("\nThe directory %s has all keys.", district->context.tls);
    } else {
        printf("\nCopy the private key of the backups to %s/backup.key, and repeat this command.\n"
               "Then the directory has all keys.",
            district->context.tls);
    }
    printf("%s it offline, with a copy in another building.\n",
        district->cluster.status->epoch == MEMBERS_FIRST_EPOCH
            ? " Keep"
            : " If it is a copy for a rehearsal, delete it afterwards.\nOtherwise keep");
    (void)shared_name_records(district, NULL);
    if (portal == NULL) {
        printf("To pair a portal for all schools: zhurnalctl portal add HOST=CODE --name NAME\n");
    }
    if (voters < VOTERS_WANTED) {
        printf(
            "Three nodes are needed to survive the loss of one: zhurnalctl member add HOST=CODE\n");
    }
}

/* Returns the lowest school above `after` that a certificate names, or 0 if there is none. */
static uint64_t next_certified_school(uint64_t after)
{
    const struct signed_settings *settings = setup.district.settings.settings;
    uint64_t next = 0;
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        const struct identity *identity = &item->certificate.identity;
        for (size_t k = 0; item->kind == SIGNED_CERTIFICATE && k < identity->school_count; k++) {
            const uint64_t school = identity->schools[k];
            next = school > after && (next == 0 || school < next) ? school : next;
        }
    }
    return next;
}

static bool has_school(const Zhurnal__V1__SchoolsStatus *all, uint64_t school)
{
    for (size_t i = 0; i < all->n_schools; i++) {
        if (all->schools[i]->school == school) {
            return true;
        }
    }
    return false;
}

/* Warns of certified schools that the running node lacks. confirm_restored() cannot check that
 * after a recovery, or if an older version has restored the data or runs join. */
static void warn_of_lost_schools(void)
{
    const Zhurnal__V1__StatusResponse *status = setup.district.cluster.status;
    bool is_stale = false;
    if (setup.later.what == NULL || status == NULL || status->schools == NULL) {
        return;
    }
    (void)fflush(stdout);
    for (uint64_t school = 0; (school = next_certified_school(school)) != 0;) {
        if (!has_school(status->schools, school)) {
            is_stale = true;
            say("warning: the restored journal lacks school %" PRIu64 ", which had a certificate",
                school);
        }
    }
    if (is_stale) {
        say("the backup may be an old one. Before anybody writes to the journal, look for a newer "
            "backup: on the off-site copy, and on each old server. Only if there is none, repeat "
            "zhurnalctl school add");
    }
}

/* A machine with restored data gets its keys before its node runs and can check them. */
static void warn_of_wrong_keys(void)
{
    bool all_fit = true;
    if (setup.later.what != NULL &&
        old_copy_name_wrong_keys(&setup.district, &all_fit) == EXIT_OK && !all_fit) {
        say("look for a copy of the directory with the right key. " OLD_COPY_AFTER_RESTORE);
    }
}

static int set_up(void)
{
    struct district_directory *district = &setup.district;
    bool is_new = district->settings.settings == NULL || district->inventory.may_found;
    if (is_new && setup.count == 0) {
        say("which machines? Run zhurnalctl join on each, and name them as HOST=CODE");
        return EXIT_WRONG_USE;
    }
    int code = newcomers_reach(district, setup.machines, setup.count);
    if (code == EXIT_OK) {
        code = takeover_begin(&setup.takeover, district, setup.machines, setup.count);
    }
    if (code == EXIT_OK && (is_new || setup.takeover.has_begun)) {
        code = guard(); /* Check now: the next steps sign before the cluster can be asked. */
    }
    code = code == EXIT_OK ? takeover_sign(&setup.takeover) : code;
    code = code == EXIT_OK ? check_name() : code;
    code = code == EXIT_OK ? district_make(district) : code;
    code = code == EXIT_OK ? district_complete(district) : code;
    code = code == EXIT_OK ? pair_members() : code;
    if (code == EXIT_OK && setup.first == NULL) {
        code = district->inventory.may_found ? found() : resume();
    }
    code = code == EXIT_OK ? connect_and_check() : code;
    code = code == EXIT_OK ? lost_machines_name_epoch(district, NULL) : code;
    if (code == EXIT_OK) {
        /* Make no backup.key if the nodes name their own key: it would not open their backups. */
        code = district_encrypt(district, !district->cluster.status->backup_encrypted);
    }
    code = code == EXIT_OK ? set_links() : code;
    code = code == EXIT_OK ? keep_requirements() : code;
    code = code == EXIT_OK ? lost_machines_replace(&setup.lost) : code;
    code = code == EXIT_OK ? add_others() : code;
    code = code == EXIT_OK ? old_copy_catch_up(district) : code;
    code = code == EXIT_OK ? takeover_end(&setup.takeover) : code;
    code = code == EXIT_OK ? lost_machines_revoke(&setup.lost) : code;
    if (code == EXIT_OK && setup.admin != NULL) {
        code = sealed_settings_set_admin(
            district_settings_signer(&district->settings, "zhurnalctl setup"),
            district->context.tls, setup.admin, false);
    }
    code = code == EXIT_OK ? district_share(district) : code;
    if (code == EXIT_OK) {
        report();
        lost_machines_advise(&setup.lost);
        district_advise(district);
        shared_name_advise(district);
        shared_name_check_records(district);
        later_state_print(&setup.later, &district->context);
        warn_of_lost_schools();
        warn_of_wrong_keys();
    }
    return code;
}

static int run(const struct context *context, int argc, char **argv)
{
    if (setup.admin != NULL && !sealed_settings_is_address(setup.admin)) {
        return EXIT_WRONG_USE;
    }
    revoked_nodes_allow(argc == 0 ? WAY_BACK_TO_STAY : WAY_BACK_NONE);
    int code = read_machines((const char *const *)argv, (size_t)argc);
    if (code == EXIT_OK) {
        code = district_enter(&setup.district, context, true);
        code = code == EXIT_OK ? set_up() : code;
        later_state_close(&setup.later);
        takeover_close(&setup.takeover);
        district_leave(&setup.district);
    }
    for (size_t i = 0; i < setup.count; i++) {
        newcomer_close(&setup.machines[i]);
    }
    return code;
}

/* Each --lost adds to the list. */
static bool take_lost(void *arg, const char *text)
{
    static char list[LOST_LIST_SIZE];
    const size_t used = strlen(list);
    (void)arg;
    if (used + strlen(text) + 1 >= sizeof list) {
        say("--lost names too many machines: name the others in a second command");
        return false;
    }
    (void)snprintf(list + used, sizeof list - used, ",%s", text);
    setup.lost.list = list;
    return true;
}

static const struct option_row options[] = {
    {"name", .text = &setup.name},
    {"portal", .text = &setup.portal},
    {"lost", .take = take_lost},
    {"links", .text = &setup.links},
    {"admin", .text = &setup.admin},
    {"stolen", .flag = &setup.takeover.is_stolen},
    {"new-portal-key", .flag = &setup.takeover.has_new_portal_key},
    {0},
};

const struct command setup_command = {
    .name = "setup",
    .summary = "creates a cluster from the machines on which \"join\" is running",
    .help = "zhurnalctl setup HOST=CODE... --tls DIR [--name NAME | --portal NAME]\n"
            "                 [--links slow] [--admin ADDRESS] [--lost HOST,...]\n"
            "    Connects to all machines and compares their clocks. If one machine fails\n"
            "    these first checks, nothing is changed. Then setup creates DIR with all\n"
            "    keys, creates the cluster, adds the other nodes, and turns on the encryption\n"
            "    of backups. It warns if the network latency requires other cluster settings.\n"
            "\n"
            "    If setup is interrupted, run it again. It never creates a second cluster\n"
            "    from the same DIR.\n"
            "\n"
            "    If one machine is lost, use \"member replace\". If most machines are lost, run\n"
            "    \"recover\" on a remaining one. If all are lost, run \"backup restore\" on one\n"
            "    new machine. After \"recover\" or \"backup restore\", run setup with the new\n"
            "    machines, and list the lost ones with --lost.\n"
            "  HOST=CODE         A machine, and the code that \"join\" printed on it. The other\n"
            "                    nodes will connect to it at HOST.\n"
            "  HOST:PORT=CODE    A machine that uses another port than 7400, and the code\n"
            "                    that \"join\" printed on it.\n"
            "  HOST=CODE@127.0.0.1:17400\n"
            "                    A machine that you reach through a tunnel (ssh -L).\n"
            "  --name NAME       Runs a portal (the journal's web site) at https://NAME/ on\n"
            "                    every machine, so that any one machine may fail. Each\n"
            "                    machine also gets a free sub-name (a host name under NAME):\n"
            "                    a.NAME, b.NAME and so on. setup prints the required DNS\n"
            "                    records, and warns of wrong ones. For a running cluster,\n"
            "                    first start \"join\" on each machine. The machine's node and\n"
            "                    your settings in portal.conf are kept.\n"
            "  --portal NAME     Runs the portal only on the first machine. Use this if you\n"
            "                    have only one public IP address.\n"
            "  --links slow      Makes the nodes wait longer for each other. Use this for\n"
            "                    radio links, mobile modems and other slow connections. This\n"
            "                    option changes the same setting as \"set links\", and takes\n"
            "                    effect before the new nodes start.\n"
            "  --admin ADDRESS   Sends an e-mail to ADDRESS when \"check\" finds a problem. You\n"
            "                    must also configure a mail server with \"set mail\". This\n"
            "                    option changes the same setting as \"set admin\", but if\n"
            "                    ADDRESS is already set, nothing changes and no test e-mail\n"
            "                    is sent.\n"
            "  --lost HOST,...   The permanently lost machines, by host, address or node id.\n"
            "                    May be repeated. A host without a port means all former\n"
            "                    members on that host. Unknown names and members that still\n"
            "                    answer are refused. Only the certificates of the listed\n"
            "                    machines and their portals are revoked. For any other former\n"
            "                    member, setup prints the command that revokes its\n"
            "                    certificate, and \"check\" warns until you run that command.\n"
            "                    (For a certificate from \"cert issue\", \"status\" gives a hint\n"
            "                    instead.)\n"
            "\n"
            "zhurnalctl setup HOST=CODE... --tls DIR [--stolen] [--new-portal-key]\n"
            "    Moves the cluster to the new certificate authority (CA) in DIR. First start\n"
            "    this command on a majority of the members:\n"
            "      zhurnalctl join --new-authority FINGERPRINT\n"
            "  --new-portal-key  Invalidates all portal passwords, and prints new one-time\n"
            "                    sign-in codes for the heads of the schools.\n"
            "  --stolen          Records that the previous key directory was stolen. Implies\n"
            "                    --new-portal-key.\n"
            "\n"
            "zhurnalctl setup --tls DIR --endpoint HOST:PORT\n"
            "    Takes over a cluster that was set up manually. DIR is the directory that\n"
            "    \"cert init\" created. setup adds the missing files to DIR, and the nodes keep\n"
            "    running.\n",
    .options = options,
    .operands_max = WORDS_MAX,
    .run = run,
};
