/* The file `orders`. It is text with one order in each line, so damage costs only the orders that
 * it hits, and two files can be joined with cat. It holds no secret. One more line has the
 * lineage. It is read only into a set that has none.
 *
 * Threads: the set's. */
#ifndef RPC_CLUSTER_SIGNED_SETTINGS_SETTINGS_FILE_H
#define RPC_CLUSTER_SIGNED_SETTINGS_SETTINGS_FILE_H

#include "rpc/cluster/signed_settings/signed_settings.h"

#define SIGNED_SETTINGS_FILE "orders"

struct settings_loading {
    /* Optional. Only the orders that it accepts are checked and added. It saves time for a program
     * that needs few of them, and that never saves this set. If it accepts none, the set may be
     * NULL. */
    bool (*wants)(void *arg, const struct signed_setting *unchecked);
    void *arg;
    /* The result: so many lines were left out, because they are damaged or not by this authority.
     */
    size_t bad_lines;
};

/* Adds the orders of a file. A missing file is an empty one. loading may be NULL. Returns
 * STATUS_IO, STATUS_TOO_LARGE, STATUS_FULL or STATUS_NO_MEMORY, each with a sentence. */
int signed_settings_load(struct signed_settings *settings, const char *path,
    struct settings_loading *loading, struct error *err);
/* The same for the contents of a file. */
int signed_settings_read_text(struct signed_settings *settings, struct bytes text,
    struct settings_loading *loading, struct error *err);

/* First adds what another process may have saved meanwhile. Then replaces the file at once, and
 * flushes it and its directory. */
int signed_settings_save(struct signed_settings *settings, const char *path, struct error *err);

/* The contents of the file, for its only writer, whose loop must not wait for the disk.
 * Appends to out, and returns STATUS_OK or STATUS_NO_MEMORY. */
int signed_settings_text(const struct signed_settings *settings, struct buffer *out);
/* The same for the lines of one order. */
int signed_settings_append_text(const struct signed_setting *item, struct buffer *out);
/* The same for the line of the lineage, if there is one. */
int signed_settings_append_lineage(const struct signed_settings *settings, struct buffer *out);

#endif
