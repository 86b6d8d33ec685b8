#include "cli/setup/dns/dns_records.h"

#include "cli/common/text_buffer.h"

#include <arpa/inet.h>
#include <limits.h>
#include <stdio.h>

static bool has(const struct dns_addresses *addresses, const char *address)
{
    for (size_t i = 0; i < addresses->count; i++) {
        if (strcmp(addresses->list[i], address) == 0) {
            return true;
        }
    }
    return false;
}

void dns_addresses_add(struct dns_addresses *addresses, const char *address)
{
    if (addresses->count < DNS_ADDRESSES_MAX && !has(addresses, address)) {
        (void)snprintf(addresses->list[addresses->count++], INET6_ADDRSTRLEN, "%s", address);
    }
}

static int family_of(const char *address)
{
    return strchr(address, ':') != NULL ? AF_INET6 : AF_INET;
}

struct network {
    const char *first;
    unsigned bits;
};

static bool is_in(const char *address, const struct network *networks)
{
    uint8_t own[sizeof(struct in6_addr)];
    uint8_t first[sizeof(struct in6_addr)];
    const int family = family_of(address);
    bool found = false;
    for (; networks->first != NULL && !found; networks++) {
        found =
            inet_pton(family, address, own) == 1 && inet_pton(family, networks->first, first) == 1;
        for (unsigned bit = 0; found && bit < networks->bits; bit++) {
            const unsigned differing = own[bit / CHAR_BIT] ^ first[bit / CHAR_BIT];
            found = (differing >> (CHAR_BIT - 1 - bit % CHAR_BIT) & 1U) == 0;
        }
    }
    return found;
}

bool dns_is_loopback(const char *address)
{
    static const struct network LOOPBACK[] = {{"127.0.0.0", 8}, {"::1", 128}, {0}};
    return is_in(address, LOOPBACK);
}

bool dns_is_private(const char *address)
{
    static const struct network PRIVATE[] = {{"10.0.0.0", 8}, {"172.16.0.0", 12},
        {"192.168.0.0", 16}, {"100.64.0.0", 10}, {"169.254.0.0", 16}, {"fc00::", 7}, {"fe80::", 10},
        {0}};
    return is_in(address, PRIVATE) || dns_is_loopback(address);
}

/* Returns the machine's address that `address` should have been. NULL: `address` may be right. */
static const char *expected_for(const struct dns_machine *machine, const char *address)
{
    for (size_t i = 0; i < machine->own.count && !has(&machine->own, address); i++) {
        const char *own = machine->own.list[i];
        if (family_of(own) == family_of(address) &&
            dns_is_private(own) == dns_is_private(address)) {
            return own;
        }
    }
    return NULL;
}

/* Returns whether the DNS records of the machine's own host, such as a.NAME, are right. */
static bool check_sub_name(
    struct buffer *faults, const struct dns_machine *machines, const struct dns_machine *machine)
{
    const size_t before = faults->size;
    if (machine->found.count == 0) {
        text_buffer_add(faults, "%s has no address\n", machine->sub_name);
    }
    for (size_t i = 0; i < machine->found.count; i++) {
        const char *address = machine->found.list[i];
        const char *expected = expected_for(machine, address);
        if (expected != NULL) {
            text_buffer_add(faults, "%s resolves to %s, but its machine is at %s\n",
                machine->sub_name, address, expected);
        }
        for (const struct dns_machine *other = machines; expected == NULL && other < machine;
             other++) {
            if (has(&other->found, address) && expected_for(other, address) == NULL) {
                text_buffer_add(faults,
                    "%s and %s both resolve to %s, but each machine needs its own\n",
                    other->sub_name, machine->sub_name, address);
            }
        }
    }
    return faults->size == before;
}

static bool has_right_sub_name(const struct dns_machine *machines, size_t count)
{
    struct buffer unused = {0};
    bool has_one = false;
    for (size_t i = 0; i < count && !has_one; i++) {
        has_one = check_sub_name(&unused, machines, &machines[i]);
    }
    buffer_deinit(&unused);
    return has_one;
}

void dns_records_check(struct buffer *faults, const char *name, const struct dns_addresses *found,
    const struct dns_machine *machines, size_t count)
{
    struct dns_addresses allowed = {0};
    bool knows_all = true;
    /* If all records are wrong, as after a restore, print one line instead of one for each. */
    if (!has_right_sub_name(machines, count)) {
        text_buffer_add(faults,
            "no sub-name of %s resolves to its machine: set all records, and remove the old ones\n",
            name);
        return;
    }
    if (found->count == 0) {
        text_buffer_add(faults, "%s has no address\n", name);
    }
    for (const struct dns_machine *machine = machines; machine < machines + count; machine++) {
        const bool is_right = check_sub_name(faults, machines, machine);
        const struct dns_addresses *needed = is_right ? &machine->found : &machine->own;
        bool is_known = false;
        for (size_t i = 0; i < needed->count; i++) {
            const char *address = needed->list[i];
            const bool is_sure = is_right || !dns_is_private(address);
            is_known = is_known || is_sure;
            dns_addresses_add(&allowed, address);
            if (is_sure && found->count > 0 && !has(found, address)) {
                text_buffer_add(faults, "%s does not resolve to %s, the address of %s\n", name,
                    address, machine->sub_name);
            }
        }
        knows_all = knows_all && is_known;
    }
    for (size_t i = 0; knows_all && i < found->count; i++) {
        if (!has(&allowed, found->list[i])) {
            text_buffer_add(faults,
                "%s also resolves to %s, which is none of the machines: remove it\n", name,
                found->list[i]);
        }
    }
}
