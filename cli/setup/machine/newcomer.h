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

/* This struct points into itself, so do not move it. */
struct newcomer {
    char address[FOUNDING_ADDRESS_SIZE]; /* HOST:PORT */
    char host[FOUNDING_ADDRESS_SIZE];    /* Without brackets. */
    char name[FOUNDING_ADDRESS_SIZE];    /* For people: the address, without the usual port. */
    char via[FOUNDING_ADDRESS_SIZE];     /* Where join is called instead. Empty: at the address. */
    bool has_port;
    bool has_only_portal; /* It gets a new authority, and is no node. */
    bool is_guarded;      /* It has passed slip_guard_pairing(). */
    struct pairing_code code;

    struct paired_machine *record; /* NULL: the code is new. */
    /* NULL: an earlier command has paired the machine, and there is no connection. */
    const Zhurnal__Pairing__V1__Offer *offer;
    struct pairing_wire wire;
    struct buffer public_key; /* The key that the handshake has proved, and that the code names. */
    int64_t ahead_least_ms, ahead_most_ms; /* Of its clock, against this computer's. */
    struct arena arena;
};

/* What a machine is to become. */
struct newcomer_plan {
    bool has_node, founds;
    uint64_t replaces;
    const char *site; /* The host name of its portal. NULL: it gets none. */
    uint64_t school;  /* The only school of the portal. 0: all. */
    bool shares;      /* It must get a sub-name. */
    char letter;      /* Of its sub-name below the site. 0: it shares the site with nobody. */
    unsigned letters; /* The set of all machines' letters. */
    /* The machines that become nodes by the same command. Their addresses are passed on too. */
    const struct newcomer *fellows;
    size_t fellow_count;
};

/* ---- newcomer.c ---- */

/* True for HOST=CODE, and false for ID=HOST:PORT. */
bool newcomer_has_code(const char *text);

/* Reads one HOST[:PORT]=CODE[@HOST:PORT] from the words. The shell has split a code with spaces, so
 * the words up to the next HOST= belong to it. *used is their number. Call newcomer_close() in
 * every case. */
int newcomer_parse(struct newcomer *newcomer, const char *const *words, size_t count, size_t *used);
void newcomer_close(struct newcomer *newcomer);

/* Turns what was typed for --portal or --name into a host name in ASCII. */
bool newcomer_site(const char *typed, char site[ASSIGNMENT_NAME_SIZE]);

/* Tries all machines, and names each one that fails. */
int newcomers_reach(struct district_directory *district, struct newcomer *newcomers, size_t count);

/* ---- newcomer_pair.c ---- */

int newcomer_pair(struct district_directory *district, struct newcomer *newcomer,
    const struct newcomer_plan *plan);

/* ---- newcomer_enrol.c: they need district_connect() ---- */

/* Whether the machine runs the only member, which still has the address that the restore has given
 * it. Pairing moves no other node. */
bool newcomer_is_restored(
    const struct district_directory *district, const struct newcomer *newcomer);

/* Returns the node whose data the machine has, or else the one made by its code. 0: none yet. */
uint64_t newcomer_node(const struct newcomer *newcomer);
/* Whether another member has the machine's address, or has come to replace the same node. */
bool newcomer_displaces(
    const struct newcomer *newcomer, uint64_t replaces, const Zhurnal__V1__MemberStatus *member);
/* Removes and revokes the nodes that earlier attempts have left in its way. */
int newcomer_make_way(
    struct district_directory *district, const struct newcomer *newcomer, uint64_t replaces);
int newcomer_enrol(struct district_directory *district, struct newcomer *newcomer, const char *why);

/* Revokes the portals on the machine of this node. */
int district_revoke_portals(struct district_directory *district, uint64_t node, const char *why);
/* Revokes the node and the portals on its machine. */
int district_revoke_machine(struct district_directory *district, uint64_t node, const char *why);

#endif
