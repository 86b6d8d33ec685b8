#include "cli/setup/lost_machines.h"

#include "cli/common/text_buffer.h"
#include "cli/setup/member_machine.h"
#include "storage/members.h"

#include <stdio.h>
#include <time.h>

/* ---- whom the list names ---- */

static bool is_empty(const struct newcomer *machine)
{
    return machine->offer != NULL && machine->offer->node == 0;
}

/* Returns how many members have this id, address or host, and sets *found to one of them. A new
 * machine may have the address of a lost one. */
static unsigned find_members(
    const struct former_search *search, const char *name, const Zhurnal__V1__MemberStatus **found)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(&search->district->cluster);
    unsigned count = 0;
    uint64_t id;
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        const Zhurnal__V1__MemberStatus *member = group->members[i];
        if ((member_is_at(member->address, name) ||
                (hex_parse_id(name, &id) && id == member->node)) &&
            !former_search_pairs(search, member->node)) {
            *found = member;
            count++;
        }
    }
    return count;
}

/* Picks the new machine that replaces a lost member. One with the member's address is preferred,
 * because no other machine could get that address later. */
static bool choose_successor(struct lost_machines *lost, const Zhurnal__V1__MemberStatus *member)
{
    const struct former_search *search = &lost->search;
    const Zhurnal__V1__GroupStatus *group = leader_group(&search->district->cluster);
    size_t chosen = search->count;
    for (size_t i = search->count; i-- > 0;) {
        const struct newcomer *machine = &search->machines[i];
        bool is_open = lost->replaces[i] == 0 && is_empty(machine);
        if (lost->replaces[i] == member->node) {
            return true;
        }
        for (size_t k = 0; is_open && k < group->n_members; k++) {
            is_open = group->members[k] == member || !group->members[k]->voter ||
                strcmp(group->members[k]->address, machine->address) != 0;
        }
        if (is_open &&
            (chosen == search->count ||
                strcmp(search->machines[chosen].address, member->address) != 0)) {
            chosen = i;
        }
    }
    if (chosen < search->count) {
        lost->replaces[chosen] = member->node;
    }
    return chosen < search->count;
}

/* Whether --lost may name a former member: after a recovery or a restore, or in a repeated command.
 * Otherwise that is a mistake, and the new machine would be added beside the lost one. */
static bool may_be_gone(const struct former_search *search)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(&search->district->cluster);
    bool has_unpaired = false;
    for (size_t i = 0; i < search->count; i++) {
        has_unpaired =
            has_unpaired || (is_empty(&search->machines[i]) && search->machines[i].record == NULL);
    }
    return group == NULL || group->n_members < MEMBERS_VOTERS_MIN || !has_unpaired;
}

/* Suggests the machine that the user probably meant, if only one machine may be lost. */
static void suggest(const struct former_search *search)
{
    struct leader_search *cluster = &search->district->cluster;
    const Zhurnal__V1__GroupStatus *group = leader_group(cluster);
    struct former_members meant = {0};
    char name[MACHINE_NAME_SIZE];
    if (may_be_gone(search)) {
        former_members_trusted(search, &meant);
    }
    size_t count = meant.count;
    (void)former_member_name(search, meant.nodes[0], name);
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        const Zhurnal__V1__MemberStatus *member = group->members[i];
        if (!former_search_pairs(search, member->node) && !member_answers(cluster, member)) {
            (void)leader_name(cluster, member->node, name);
            count++;
        }
    }
    if (count == 1) {
        say("Did you mean %s?", name);
    }
}

static void list_names(const struct former_search *search)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(&search->district->cluster);
    struct former_members trusted = {0};
    char address[ENDPOINT_SIZE], name[MACHINE_NAME_SIZE];
    size_t listed = 0;
    if (may_be_gone(search)) {
        former_members_trusted(search, &trusted);
    }
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        const Zhurnal__V1__MemberStatus *member = group->members[i];
        if (!former_search_pairs(search, member->node)) {
            say("  the member %s at %s",
                leader_name(&search->district->cluster, member->node, name), member->address);
            listed++;
        }
    }
    for (size_t i = 0; i < trusted.count; i++) {
        say("  the former member %s at %s", former_member_name(search, trusted.nodes[i], name),
            former_member_address(search, trusted.nodes[i], address));
    }
    say(listed + trusted.count > 0 ? "--lost takes the host, the address or the id of one of "
                                     "these. The codes are still valid"
                                   : "no machine is known that --lost could name: leave it out. "
                                     "The codes are still valid");
}

static int plan_former(struct lost_machines *lost, const char *name)
{
    const enum former_match match = may_be_gone(&lost->search)
        ? former_members_find(&lost->search, name, &lost->former)
        : FORMER_NONE;
    if (match == FORMER_FOUND) {
        return EXIT_OK;
    }
    say(match == FORMER_NONE
            ? "no lost machine is called '%s'"
            : "this directory does not know which former member was at '%s': name it by its id",
        name);
    suggest(&lost->search);
    list_names(&lost->search);
    if (match == FORMER_NONE && !lost->search.district->is_connected) {
        say("if another copy of the directory has paired it after the backup, leave it out now. It "
            "stays trusted until you run: zhurnalctl --tls COPY setup --endpoint NEW_HOST:PORT "
            "--lost %s",
            name);
    }
    return EXIT_WRONG_USE;
}

static int plan_one(struct lost_machines *lost, const char *name)
{
    const Zhurnal__V1__MemberStatus *member = NULL;
    const unsigned count = find_members(&lost->search, name, &member);
    if (count == 0) {
        return plan_former(lost, name);
    }
    if (count > 1) {
        say("several members are at '%s': name one by its id, as member list shows it", name);
    } else if (member_answers(&lost->search.district->cluster, member)) {
        /* Otherwise a typo of one letter would revoke a healthy machine permanently. */
        say("%s is not lost: its node answers. zhurnalctl member list shows which one does not. To "
            "replace a machine that runs: zhurnalctl member replace %s --with HOST=CODE",
            name, name);
        suggest(&lost->search);
    } else {
        lost->vacant = choose_successor(lost, member) ? lost->vacant : member->address;
        return EXIT_OK;
    }
    return EXIT_WRONG_USE;
}

int lost_machines_plan(struct lost_machines *lost)
{
    const struct former_search *search = &lost->search;
    const char *list = lost->list;
    char name[ENDPOINT_SIZE];
    if (list == NULL) {
        return EXIT_OK;
    }
    int code = search->district->is_connected ? district_await_leader(search->district) : EXIT_OK;
    lost->former.count = 0;
    lost->vacant = NULL;
    for (size_t i = 0; i < search->count; i++) {
        const struct paired_machine *record = search->machines[i].record;
        lost->replaces[i] = record != NULL ? record->replaces : 0;
    }
    for (list += strspn(list, ", "); *list != '\0' && code == EXIT_OK; list += strspn(list, ", ")) {
        const size_t size = strcspn(list, ", ");
        (void)snprintf(name, sizeof name, "%.*s", (int)size, list);
        code = plan_one(lost, name);
        list += size;
    }
    return code;
}

int lost_machines_check_successors(const struct lost_machines *lost)
{
    if (lost->vacant != NULL) {
        say("which machine replaces %s? Run zhurnalctl join on an empty one, and name it as "
            "HOST=CODE",
            lost->vacant);
    }
    return lost->vacant != NULL ? EXIT_WRONG_USE : EXIT_OK;
}

/* ---- ending them ---- */

/* An older node cannot read a revocation tied to an epoch, so it gets one valid in all epochs. */
int lost_machines_name_epoch(
    struct district_directory *district, const Zhurnal__Pairing__V1__Offer *restored)
{
    const Zhurnal__V1__StatusResponse *status = district->cluster.status;
    const uint64_t epoch = restored != NULL ? restored->epoch : status->epoch;
    const bool is_followed = restored != NULL
        ? restored->knows_epoch_revocations
        : status->orders != NULL && status->orders->lineage != NULL;
    district->settings.epoch = is_followed && epoch != MEMBERS_FIRST_EPOCH ? epoch : 0;
    if (restored == NULL || district->settings.epoch == 0) {
        return EXIT_OK;
    }
    uint64_t node = restored->node;
    Zhurnal__V1__Lineage alone = ZHURNAL__V1__LINEAGE__INIT;
    alone.epoch = epoch;
    alone.members = &node;
    alone.n_members = 1;
    if (signed_settings_hear_lineage(district->settings.settings, &alone) != STATUS_OK) {
        say("out of memory");
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

int lost_machines_replace(struct lost_machines *lost)
{
    int code = EXIT_OK;
    for (size_t i = 0; i < lost->search.count && code == EXIT_OK; i++) {
        struct newcomer *machine = &lost->search.machines[i];
        if (lost->replaces[i] == 0) {
            continue;
        }
        code = member_admit_machine(
            lost->search.district, machine, lost->replaces[i], "its machine is lost");
        newcomer_close(machine);
        if (code == EXIT_OK) {
            char name[MACHINE_NAME_SIZE];
            say("%s has taken the place of %s. That node and its portal are revoked", machine->name,
                former_member_name(&lost->search, lost->replaces[i], name));
        }
    }
    return code;
}

int lost_machines_revoke(struct lost_machines *lost)
{
    struct district_directory *district = lost->search.district;
    bool had_portal = false;
    int code = district_share(district);
    for (size_t i = 0; i < lost->former.count && code == EXIT_OK; i++) {
        const uint64_t node = lost->former.nodes[i];
        if (!district_trusts_node(district, node)) {
            continue;
        }
        code = district_revoke_machine(district, node, "its machine is lost");
        if (code == EXIT_OK) {
            char name[MACHINE_NAME_SIZE];
            say("%s is no longer a member. Its node and its portal are revoked",
                former_member_name(&lost->search, node, name));
            had_portal = had_portal || former_member_had_portal(district->settings.settings, node);
        }
    }
    for (size_t i = 0; i < lost->search.count; i++) {
        had_portal = had_portal ||
            (lost->replaces[i] != 0 &&
                former_member_had_portal(district->settings.settings, lost->replaces[i]));
    }
    if (code == EXIT_OK && had_portal) {
        say("unless this is a rehearsal, " FORMER_PORTAL_ADVICE);
    }
    return code;
}

/* ---- advice ---- */

static void add_word(struct buffer *line, const char *word)
{
    static const char PLAIN[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/.,:_-";
    const char *quote = word[strspn(word, PLAIN)] == '\0' ? "" : "'";
    text_buffer_add(line, "%s", quote);
    for (; *word != '\0'; word++) {
        text_buffer_add(line, *word == '\'' ? "'\\'%c" : "%c", *word);
    }
    text_buffer_add(line, "%s", quote);
}

/* Suggests `setup --lost`, as `cert revoke node` misses a portal paired before the node was. */
static void print_revoking(const struct context *context, const char *machine)
{
    struct buffer line = {0};
    add_word(&line, context->tls);
    for (unsigned i = 0; context->own_endpoints && i < context->endpoint_count; i++) {
        text_buffer_add(&line, i == 0 ? " --endpoint " : ",");
        add_word(&line, context->endpoints[i]);
    }
    text_buffer_add(&line, " setup --lost ");
    add_word(&line, machine);
    (void)fprintf(stderr, "    zhurnalctl --tls %.*s\n", (int)line.size, (const char *)line.bytes);
    buffer_deinit(&line);
}

/* Prints how to revoke each former member that the leader lists, and of which `check` warns. */
static void advise_on_former(const struct former_search *search)
{
    const struct district_directory *district = search->district;
    const Zhurnal__V1__OrdersStatus *settings = district->cluster.status->orders;
    char address[ENDPOINT_SIZE];
    for (size_t i = 0; settings != NULL && i < settings->n_removed; i++) {
        const Zhurnal__V1__Principal *principal = settings->removed[i]->principal;
        uint64_t node;
        if (principal != NULL && hex_parse_id(principal->name, &node) &&
            district_trusts_node(district, node)) {
            char name[MACHINE_NAME_SIZE];
            say("the node %s at %s is not a member, but is still trusted. Unless this is a "
                "rehearsal, revoke it and its portal:",
                former_member_name(search, node, name),
                former_member_address(search, node, address));
            /* Use the id if two machines have had this host, because the host would name both. */
            const bool is_host = member_is_at(address, name);
            print_revoking(&district->context, is_host ? name : principal->name);
        }
    }
}

static bool has_several_keys(const struct signed_settings *settings, uint64_t node)
{
    const uint8_t *key = NULL;
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct certificate *certificate = &signed_settings_at(settings, i)->certificate;
        if (signed_settings_at(settings, i)->kind != SIGNED_CERTIFICATE ||
            certificate->identity.node != node || certificate->not_after_s <= (int64_t)time(NULL)) {
            continue;
        }
        if (key != NULL && memcmp(key, certificate->key_sha256, SHA256_SIZE) != 0) {
            return true;
        }
        key = certificate->key_sha256;
    }
    return false;
}

void lost_machines_advise(const struct lost_machines *lost)
{
    struct district_directory *district = lost->search.district;
    char name[MACHINE_NAME_SIZE];
    const Zhurnal__V1__GroupStatus *group = leader_group(&district->cluster);
    (void)fflush(stdout);
    advise_on_former(&lost->search);
    for (size_t i = 0; group != NULL && i < group->n_members; i++) {
        const Zhurnal__V1__MemberStatus *member = group->members[i];
        if (district->settings.epoch != 0 &&
            has_several_keys(district->settings.settings, member->node)) {
            say("an earlier key of node %s stays valid, because it was issued for the same id. If "
                "that key is on a lost machine, revoke both keys: zhurnalctl member replace %s "
                "--with HOST=CODE",
                leader_name(&district->cluster, member->node, name), member->address);
        }
        /* The leader may not have retried a member that has just started, so ask the member too. */
        if (member->unreachable[0] != '\0' && !member_answers(&district->cluster, member)) {
            const bool may_go = group->n_members > MEMBERS_VOTERS_MIN;
            say("%s is still a member, and does not answer. If it is permanently lost: zhurnalctl "
                "member %s %s%s",
                member->address, may_go ? "remove" : "replace", member->address,
                may_go ? "" : " --with HOST=CODE");
        }
    }
}
