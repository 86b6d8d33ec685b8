/* The file `orders`. It is text with one order in each line, so damage costs only the orders that
 * it hits, and two files can be joined with cat. It holds no secret. One more line has the
 * lineage. It is read only into a set that has none.
 *
 * Threads: the set's. */
#ifndef RPC_ORDERS_ORDERS_FILE_H
#define RPC_ORDERS_ORDERS_FILE_H

#include "rpc/orders/orders.h"

#define ORDERS_FILE "orders"

struct orders_loading {
    /* Optional. Only the orders that it accepts are checked and added. It saves time for a program
     * that needs few of them, and that never saves this set. If it accepts none, the set may be
     * NULL. */
    bool (*wants)(void *arg, const struct order *unchecked);
    void *arg;
    /* The result: so many lines were left out, because they are damaged or not by this authority.
     */
    size_t bad_lines;
};

/* Adds the orders of a file. A missing file is an empty one. loading may be NULL. Returns
 * STATUS_IO, STATUS_TOO_LARGE, STATUS_FULL or STATUS_NO_MEMORY, each with a sentence. */
int orders_load(
    struct orders *orders, const char *path, struct orders_loading *loading, struct error *err);
/* The same for the contents of a file. */
int orders_read_text(
    struct orders *orders, struct bytes text, struct orders_loading *loading, struct error *err);

/* First adds what another process may have saved meanwhile. Then replaces the file at once, and
 * flushes it and its directory. */
int orders_save(struct orders *orders, const char *path, struct error *err);

/* The contents of the file, for its only writer, whose loop must not wait for the disk.
 * Appends to out, and returns STATUS_OK or STATUS_NO_MEMORY. */
int orders_text(const struct orders *orders, struct buffer *out);
/* The same for the lines of one order. */
int orders_append_text(const struct order *order, struct buffer *out);
/* The same for the line of the lineage, if there is one. */
int orders_append_lineage(const struct orders *orders, struct buffer *out);

#endif
