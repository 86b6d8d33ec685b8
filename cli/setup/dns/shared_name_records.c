/* Prints and checks the DNS records that a shared name needs. */
#include "base/endpoint.h"
#include "cli/common/json_out.h"
#include "cli/setup/dns/dns_records.h"
#include "cli/setup/dns/shared_name.h"
#include "cli/setup/member/member.h"

#include <netdb.h>
#include <stdio.h>
#include <strings.h>

/* The machines that serve the name, sorted by letter. This struct is large, so make it static. */
struct serving {
    char name[SITE_NAME_SIZE]; /* The host name that the machines share, without a port. */
    struct dns_machine machines[SUB_NAMES_MAX];
    char hosts[SUB_NAMES_MAX][FOUNDING_ADDRESS_SIZE]; /* Each machine's host. Empty: not known. */
    size_t count;
    const Zhurnal__V1__GroupStatus *group; /* NULL: the members are not known. */
};

static void look_up(const char *host, struct dns_addresses *addresses)
{
    const struct addrinfo wanted = {.ai_socktype = SOCK_STREAM};
    struct addrinfo *found;
    char text[INET6_ADDRSTRLEN];
    if (host[0] == '\0' || getaddrinfo(host, NULL, &wanted, &found) != 0) {
        return;
    }
    for (const struct addrinfo *at = found; at != NULL; at = at->ai_next) {
        if (getnameinfo(at->ai_addr, at->ai_addrlen, text, sizeof text, NULL, 0, NI_NUMERICHOST) ==
            0) {
            dns_addresses_add(addresses, text);
        }
    }
    freeaddrinfo(found);
}

/* Adds the portal's machine. A member's current address wins over the one from its pairing. */
static void add_machine(struct serving *serving, const struct district_directory *district,
    const struct paired_machine *portal)
{
    const Zhurnal__V1__MemberStatus *member =
        leader_member(&district->cluster, machine_node(portal));
    struct dns_machine *machine = &serving->machines[serving->count];
    char *host = serving->hosts[serving->count++];
    int port;
    (void)sub_name_of(portal->letter, serving->name, machine->sub_name);
    if (endpoint_split(member != NULL ? member->address : portal->address, host,
            FOUNDING_ADDRESS_SIZE, &port)) {
        look_up(host, &machine->own);
    }
}

static void find(struct serving *serving, const struct district_directory *district,
    const struct paired_machine *only)
{
    const char *name = only != NULL ? only->site : shared_name(district);
    memset(serving, 0, sizeof *serving);
    serving->group = leader_group(&district->cluster);
    if (name == NULL || sub_name_is_local(name)) {
        return;
    }
    (void)snprintf(serving->name, sizeof serving->name, "%.*s", sub_name_host_size(name), name);
    for (char letter = 'a'; sub_name_bit(letter) != 0; letter++) {
        const struct paired_machine *newest = NULL;
        for (size_t i = 0; i < district->inventory.machine_count; i++) {
            const struct paired_machine *portal = &district->inventory.machines[i];
            if (portal->letter == letter && (only == NULL || portal == only) &&
                shared_name_is_served(district, name, portal)) {
                newest = portal;
            }
        }
        if (newest != NULL) {
            add_machine(serving, district, newest);
        }
    }
}

/* Returns whether the nodes use `name` to call another machine than number `at`. A record that
 * points the name to machine `at` would make that other machine unreachable. */
static bool is_host_of_other(const struct serving *serving, const char *name, size_t at)
{
    for (size_t i = 0; serving->group != NULL && i < serving->group->n_members; i++) {
        if (member_is_at(serving->group->members[i]->address, name)) {
            return strcasecmp(serving->hosts[at], name) != 0;
        }
    }
    return false;
}

/* Warns and returns true if the shared name, or a.NAME or the like, is another machine's host. */
static bool warn_of_hosts(const struct serving *serving)
{
    bool has_name = false, has_sub_name = false;
    for (size_t i = 0; i < serving->count; i++) {
        const char *sub_name = serving->machines[i].sub_name;
        has_name = has_name || is_host_of_other(serving, serving->name, i);
        if (is_host_of_other(serving, sub_name, i)) {
            has_sub_name = true;
            say("%s serves %s, but that is the host of another machine. Leave its record as it is. "
                "Run zhurnalctl join on all machines, and then zhurnalctl setup HOST=CODE... "
                "--name %s",
                serving->hosts[i], sub_name, serving->name);
        }
    }
    if (has_name) {
        say("%s is the host of one machine, so it cannot point to the others too. Leave its record "
            "as it is. To use all machines, first give that one another host: zhurnalctl member "
            "move",
            serving->name);
    }
    return has_name || has_sub_name;
}

/* Adds the DNS records that point `name` to machine `at` to `list`, or prints them if `list` is
 * NULL. Returns whether one of the addresses is private. */
static bool add_records(json_t *list, const char *name, const struct serving *serving, size_t at)
{
    if (is_host_of_other(serving, name, at)) {
        return false;
    }
    const struct dns_addresses *own = &serving->machines[at].own;
    bool is_private = false;
    for (size_t i = 0; i == 0 || i < own->count; i++) {
        const char *address = own->list[i];
        const char *type = strchr(address, ':') != NULL ? "AAAA" : "A";
        is_private = is_private || dns_is_private(address);
        if (list != NULL) {
            (void)json_array_append_new(list,
                json_pack("{ss ss so so}", "name", name, "type", type, "address",
                    json_out_text(address), "machine", json_out_text(serving->hosts[at])));
        } else if (address[0] != '\0') {
            printf("    %-*s  %s  %s\n", (int)strlen(serving->name) + 2, name, type, address);
        } else {
            printf("    %-*s  A  (the address of the machine %s)\n", (int)strlen(serving->name) + 2,
                name, serving->machines[at].sub_name);
        }
    }
    return is_private;
}

json_t *shared_name_records(
    const struct district_directory *district, const struct paired_machine *only)
{
    static struct serving serving;
    bool is_private = false;
    find(&serving, district, only);
    if (serving.count == 0) {
        return NULL;
    }
    json_t *list = district->context.json ? json_array() : NULL;
    if (list == NULL) {
        printf(only == NULL ? "The name needs these records in DNS:\n"
                            : "Set these records in DNS, and remove those of the machine that had "
                              "this sub-name before:\n");
    }
    for (size_t i = 0; i < serving.count; i++) {
        is_private = add_records(list, serving.name, &serving, i) || is_private;
    }
    for (size_t i = 0; i < serving.count; i++) {
        (void)add_records(list, serving.machines[i].sub_name, &serving, i);
    }
    if (list == NULL && is_private) {
        printf("For a private address, write the public one by which its machine is reached.\n");
    }
    return list;
}

void shared_name_check_records(const struct district_directory *district)
{
    static struct serving serving;
    struct dns_addresses found = {0};
    struct buffer faults = {0};
    bool is_remote = false;
    find(&serving, district, NULL);
    for (size_t i = 0; i < serving.count; i++) {
        is_remote = is_remote ||
            (serving.hosts[i][0] != '\0' && !dns_is_loopback(serving.machines[i].own.list[0]));
    }
    (void)fflush(stdout);
    if (warn_of_hosts(&serving) || !is_remote) {
        return;
    }
    look_up(serving.name, &found);
    for (size_t i = 0; i < serving.count; i++) {
        look_up(serving.machines[i].sub_name, &serving.machines[i].found);
    }
    dns_records_check(&faults, serving.name, &found, serving.machines, serving.count);
    if (faults.size > 0) {
        say("the records in DNS are not right yet, as this computer sees them. This is expected "
            "until you have changed them. This command checks them again, and reinstalls nothing: "
            "zhurnalctl --tls %s setup",
            district->context.tls);
        (void)fwrite(faults.bytes, 1, faults.size, stderr);
    }
    buffer_deinit(&faults);
}
