/* The file `inventory` in the district's directory: what each pairing code was used for. A step is
 * noted here before it is taken, so that an interrupted command can be repeated. The file may be
 * years old, so the current state always comes from the cluster and the signed settings.
 *
 * Threads: one. */
#ifndef CLI_SETUP_DISTRICT_INVENTORY_H
#define CLI_SETUP_DISTRICT_INVENTORY_H

#include "cli/setup/pairing/assignment.h"
#include "cli/setup/pairing/pairing_code.h"
#include "proto/credentials/keys.h"
#include "storage/founding.h"

#define INVENTORY_FILE "inventory"

enum { INVENTORY_MACHINES_MAX = 1024, INVENTORY_SCHOOLS_MAX = 4096 };

enum machine_state {
    MACHINE_SENT,   /* The node's id and certificates may or may not have reached the machine. */
    MACHINE_PAIRED, /* The machine has confirmed the assignment. */
    MACHINE_MEMBER, /* The machine's node has become a voter. */
};

/* One use of a one-time code that `join` printed. A machine that ran join twice has two records. */
struct paired_machine {
    uint8_t pin[PAIRING_PIN_SIZE];
    enum machine_state state;
    /* The machine's address. Empty: a portal that only the cluster knows, which is not saved. */
    char address[FOUNDING_ADDRESS_SIZE];
    uint64_t node;     /* 0: the machine got only a portal. */
    uint64_t beside;   /* The existing node on the portal's machine. 0: none. */
    uint64_t replaces; /* The node that this one replaces. 0: none. */
    bool founds;
    char portal[IDENTITY_NAME_SIZE];     /* The name in the portal's certificates. Empty: none. */
    char site[SITE_NAME_SIZE];           /* The host name at which browsers reach the portal. */
    char old_portal[IDENTITY_NAME_SIZE]; /* The portal that the machine had before. */
    uint64_t school;                     /* The only school that the portal serves. 0: all. */
    /* If several machines share `site`, each also has a host x.SITE. These are this machine's x
     * and the set of all letters that it knows (cli/setup/pairing/sub_name.h), or else 0. */
    char letter;
    unsigned letters;
};

/* A school, saved before it is registered. The cluster has only a hash of the head's code. */
struct added_school {
    uint64_t id;
    char code[KEYS_CODE_SIZE]; /* The last one-time code that this directory made for a head. */
};

struct inventory {
    /* setup may create a cluster: it has made this directory, and no node is known to exist. */
    bool may_found;
    struct paired_machine machines[INVENTORY_MACHINES_MAX];
    size_t machine_count;
    struct added_school schools[INVENTORY_SCHOOLS_MAX];
    size_t school_count;
};

/* STATUS_NOT_FOUND: there is no such file, and the inventory is empty. */
int inventory_read(struct inventory *inventory, const char *path, struct error *err);
int inventory_write(const struct inventory *inventory, const char *path, struct error *err);

/* These two return NULL if there is no such record. */
struct paired_machine *inventory_machine(
    struct inventory *inventory, const uint8_t pin[PAIRING_PIN_SIZE]);
struct added_school *inventory_school(struct inventory *inventory, uint64_t id);

/* These two return NULL if the inventory is full. */
struct paired_machine *inventory_add_machine(
    struct inventory *inventory, const uint8_t pin[PAIRING_PIN_SIZE]);
struct added_school *inventory_add_school(struct inventory *inventory, uint64_t id);

/* Returns the node on the machine, or 0 if it has none. */
static inline uint64_t machine_node(const struct paired_machine *machine)
{
    return machine->node != 0 ? machine->node : machine->beside;
}

#endif
