/* A machine on which `zhurnalctl join` waits, as the administrator's commands see it.
 *
 *     newcomer_parse()    reads HOST=CODE
 *     newcomers_reach()   calls each machine, and compares the clocks. It changes nothing
 *     newcomer_pair()     signs its keys, and sends the assignment
 *     newcomer_enrol()    makes its node a member that votes
 *
 * If the inventory has the code already, these go on where an earlier command has stopped.
 * Functions return an exit code, and have printed any error. Threads: one. */
#ifndef CLI_SETUP_MACHINE_NEWCOMER_H
#define CLI_SETUP_MACHINE_NEWCOMER_H

#include "cli/setup/district/district.h"
#include "cli/setup/pairing/pairing_wire.h"

enum { NEWCOMERS_MAX = ASSIGNMENT_MEMBERS_MAX - 1 };

/* A machine that waits in `zhurnalctl join`. This struct points into itself, so do not move it. */
struct newcomer {
    char address[FOUNDING_ADDRESS_SIZE]; /* HOST:PORT */
    char host[FOUNDING_ADDRESS_SIZE];    /* Without brackets. */
    char name[FOUNDING_ADDRESS_SIZE];    /* For people: the address, without the usual port. */
    char via[FOUNDING_ADDRESS_SIZE];     /* A tunnel through which to call join. Empty: none. */
    bool has_port;
    bool has_only_portal; /* While the CA is replaced: the machine has a portal, but no node. */
    bool is_guarded;      /* The machine has passed slip_guard_pairing(). */
    struct pairing_code code;

    struct paired_machine *record; /* NULL: the pairing code was not used before. */
    /* What join says about the machine. NULL: it was paired earlier, and is not connected. */
    const Zhurnal__Pairing__V1__Offer *offer;
    struct pairing_wire wire;
    struct buffer public_key; /* The machine's key, proved by the handshake and by the code. */
    int64_t ahead_least_ms, ahead_most_ms; /* How far its clock is ahead of this computer's. */
    struct arena arena;
};

struct newcomer_plan {
    bool has_node, founds;
    uint64_t replaces;
    const char *site; /* The host name of the portal. NULL: no portal. */
    uint64_t school;  /* The only school of the portal. 0: all. */
    bool shares;      /* `site` is shared, so the machine needs its own host, such as a.SITE. */
    char letter;      /* The letter x of the machine's own host x.SITE. 0: `site` is not shared. */
    unsigned letters; /* The letters of all machines that share `site`, as a bit set. */
    /* All machines that this command makes nodes. The machine is told their addresses too. */
    const struct newcomer *fellows;
    size_t fellow_count;
};

/* ---- newcomer.c ---- */

/* Returns true for HOST=CODE, and false for ID=HOST:PORT. */
bool newcomer_has_code(const char *text);

/* Reads one HOST[:PORT]=CODE[@HOST:PORT] from the words. The shell splits a code with spaces, so
 * all words up to the next HOST= belong to the code. *used is set to the number of words read. Call
 * newcomer_close() in every case. */
int newcomer_parse(struct newcomer *newcomer, const char *const *words, size_t count, size_t *used);
void newcomer_close(struct newcomer *newcomer);

/* Turns what was typed for --portal or --name into a host name in ASCII. */
bool newcomer_site(const char *typed, char site[SITE_NAME_SIZE]);

/* Calls all machines, and prints each one that fails. */
int newcomers_reach(struct district_directory *district, struct newcomer *newcomers, size_t count);

/* ---- newcomer_pair.c ---- */

int newcomer_pair(struct district_directory *district, struct newcomer *newcomer,
    const struct newcomer_plan *plan);

/* ---- newcomer_enrol.c: these functions need district_connect() ---- */

/* Returns whether the machine runs the only member, and that member still has the address from the
 * restore. Such a node is the only one whose address pairing changes. */
bool newcomer_is_restored(
    const struct district_directory *district, const struct newcomer *newcomer);

/* Returns the node whose data the machine has, or else the one its pairing made. 0: none yet. */
uint64_t newcomer_node(const struct newcomer *newcomer);
/* Returns whether another member has the machine's address, or is replacing the same node. */
bool newcomer_displaces(
    const struct newcomer *newcomer, uint64_t replaces, const Zhurnal__V1__MemberStatus *member);
/* Removes and revokes the nodes of earlier attempts that would keep this machine from joining. */
int newcomer_make_way(
    struct district_directory *district, const struct newcomer *newcomer, uint64_t replaces);
int newcomer_enrol(struct district_directory *district, struct newcomer *newcomer, const char *why);

/* The first revokes the portals on this node's machine. The second revokes the node too. */
int district_revoke_portals(struct district_directory *district, uint64_t node, const char *why);
int district_revoke_machine(struct district_directory *district, uint64_t node, const char *why);

#endif
