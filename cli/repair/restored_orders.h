/* The orders of a restored node: those of the whole backup, also beyond --until, and those of the
 * directory of --tls. They are in its file before it first starts, so it never admits a caller who
 * was revoked after the point that is restored.
 *
 * Threads: one. */
#ifndef CLI_REPAIR_RESTORED_ORDERS_H
#define CLI_REPAIR_RESTORED_ORDERS_H

#include "cli/client/district_orders.h"
#include "storage/backup.h"

#include <jansson.h>

/* Zeroed at first. */
struct restored_orders {
    /* Without ca.pem of this cluster, district.orders trusts the first authority in the backup, and
     * is NULL until there is one. It then serves only for printing: the node gets every order, and
     * checks them itself. */
    struct district_orders district;
    bool has_directory;
    struct buffer unchecked; /* As the lines of a file. */
    uint8_t cluster[UUID_SIZE];
    /* Of the directory's authority. */
    uint8_t key_sha256[SHA256_SIZE];
    bool is_new;         /* It waits for its first setup. */
    bool has_signed;     /* The backup has an order of it. */
    bool is_stranger;    /* It has no right to this backup yet. Known at the end. */
    int64_t replaced_ms; /* When the backup says that it was replaced. 0: it does not. */
};

/* Reads the directory, if it is that of the backup's cluster. Returns an exit code. Call
 * restored_orders_close() in every case. */
int restored_orders_open(struct restored_orders *restored, const struct context *context,
    const struct backup_head *head);
void restored_orders_close(struct restored_orders *restored);

/* Give it every record of the backup, and then call restored_orders_end(). */
int restored_orders_take(
    struct restored_orders *restored, const struct record *record, struct error *err);
/* Fails if this node's id is revoked, or the directory's authority was replaced. */
int restored_orders_end(struct restored_orders *restored, uint64_t node, struct error *err);

/* Writes the file `orders` of the data directory. */
int restored_orders_write(
    const struct restored_orders *restored, const char *data, struct error *err);

/* If the directory's authority is not that of the backup, says how it becomes that. */
void restored_orders_advise(const struct restored_orders *restored, FILE *out);
/* Prints whom the node will admit and refuse. */
void restored_orders_print(const struct restored_orders *restored);
/* Those who are admitted, or those who are revoked. The caller frees the list. NULL: no memory. */
json_t *restored_orders_json(const struct restored_orders *restored, bool revoked);

#endif
