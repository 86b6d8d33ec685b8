/* Compares DNS answers with what a shared name needs. It sends no queries. Threads: any. */
#ifndef CLI_SETUP_DNS_DNS_RECORDS_H
#define CLI_SETUP_DNS_DNS_RECORDS_H

#include "base/buffer.h"
#include "cli/setup/pairing/sub_name.h"

#include <netinet/in.h>

enum { DNS_ADDRESSES_MAX = 4 * SUB_NAMES_MAX };

/* IP addresses as text, in the form of inet_ntop(). */
struct dns_addresses {
    char list[DNS_ADDRESSES_MAX][INET6_ADDRSTRLEN];
    size_t count;
};

struct dns_machine {
    char sub_name[SITE_NAME_SIZE]; /* The machine's own host, such as a.NAME, without a port. */
    struct dns_addresses own;      /* Where the nodes call the machine. Empty: not known. */
    struct dns_addresses found;    /* The addresses that DNS returns for sub_name. */
};

void dns_addresses_add(struct dns_addresses *addresses, const char *address);

bool dns_is_loopback(const char *address);
/* The internet cannot reach a private address, so DNS may have a router's address instead. */
bool dns_is_private(const char *address);

/* Adds a line for each fault, or a single line if no sub-name is right. `found` has the addresses
 * that DNS returned for `name`. */
void dns_records_check(struct buffer *faults, const char *name, const struct dns_addresses *found,
    const struct dns_machine *machines, size_t count);

#endif
