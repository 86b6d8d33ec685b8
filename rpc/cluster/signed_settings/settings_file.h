/* The file `orders`. It is text with one signed item in each line, so damage loses only the items
 * that it hits, and two files can be joined with cat. It contains no secret. One more line has the
 * lineage. That line is loaded only if the set has no lineage yet.
 *
 * Threads: the set's. */
#ifndef RPC_CLUSTER_SIGNED_SETTINGS_SETTINGS_FILE_H
#define RPC_CLUSTER_SIGNED_SETTINGS_SETTINGS_FILE_H

#include "rpc/cluster/signed_settings/signed_settings.h"

#define SIGNED_SETTINGS_FILE "orders"

struct settings_loading {
    /* Optional. Only the items that it accepts are checked and added. It saves time for a program
     * that needs few of them, and that never saves this set. If it accepts none, the set may be
     * NULL. */
    bool (*wants)(void *arg, const struct signed_setting *unchecked);
    void *arg;
    /* Output: the number of lines skipped, because they are damaged or not signed by this CA. */
    size_t bad_lines;
};

/* Adds the items of a file. A missing file is an empty one. loading may be NULL. Returns
 * STATUS_IO, STATUS_TOO_LARGE, STATUS_FULL or STATUS_NO_MEMORY, each with a sentence. */
int signed_settings_load(struct signed_settings *settings, const char *path,
    struct settings_loading *loading, struct error *err);
/* Like signed_settings_load(), for the contents of a file. */
int signed_settings_read_text(struct signed_settings *settings, struct bytes text,
    struct settings_loading *loading, struct error *err);

/* Saves the set. First adds the items that another process may have saved meanwhile. Then replaces
 * the file atomically, and flushes it and its directory. */
int signed_settings_save(struct signed_settings *settings, const char *path, struct error *err);

/* Appends the contents of the file to out. Use this if you are the file's only writer, and your
 * loop must not wait for the disk. Returns STATUS_OK or STATUS_NO_MEMORY. */
int signed_settings_text(const struct signed_settings *settings, struct buffer *out);
/* Like signed_settings_text(), for the lines of one item. */
int signed_settings_append_text(const struct signed_setting *item, struct buffer *out);
/* Appends the line that lists the cluster's epochs and members, if the set has that list. */
int signed_settings_append_lineage(const struct signed_settings *settings, struct buffer *out);

#endif
