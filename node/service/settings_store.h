/* Keeps signed settings and callers, in the files `orders` and `callers` of the data directory.
 *
 * A signed item is in force as soon as it is in the set. The files are written on the pool, so a
 * slow disk delays only the answer to the caller that brought the item.
 *
 * Threads: the loop's. */
#ifndef NODE_SERVICE_SETTINGS_STORE_H
#define NODE_SERVICE_SETTINGS_STORE_H

#include "base/directory.h"
#include "node/service/callers.h"
#include "node/threads/pool.h"
#include "rpc/cluster/signed_settings/signed_settings.h"

/* Waits until the present signed items are saved, or that has failed. The caller owns it. */
struct settings_store_wait {
    void (*done)(struct settings_store_wait *wait);
    size_t count; /* Private, like the next field. */
    LIST_ENTRY(settings_store_wait) link;
};

/* It must not move. Zeroed at first. */
struct settings_store {
    struct signed_settings *settings;
    struct callers callers;
    struct error failure; /* Why the signed settings cannot be saved. Empty text: they can. */

    /* Private. */
    char signed_settings_path[DIRECTORY_PATH_SIZE], callers_path[DIRECTORY_PATH_SIZE];
    size_t saved_count;
    uint64_t retry_ms, callers_due_ms;
    LIST_HEAD(, settings_store_wait) waiting;
    bool is_saving;
    struct pool_job job; /* The thread owns it and the fields below while is_saving. */
    struct buffer signed_settings_text, callers_text;
    size_t saving_count;
    struct error result;
};

/* Reads both files, and the file `orders` beside the authority's certificate. It writes nothing.
 * Call settings_store_close() in every case, when no job of the pool runs. */
int settings_store_open(struct settings_store *settings_store, const char *data,
    const char *authority, struct error *err);
void settings_store_close(struct settings_store *settings_store);

/* Reads the file `orders` beside the authority's certificate again. */
void settings_store_import(struct settings_store *settings_store, const char *authority);

/* Begins to save what has changed. Call it in each turn of the loop. */
void settings_store_turn(struct settings_store *settings_store, struct pool *pool, uint64_t now_ms);

/* Returns false if there is nothing to wait for; done is then never called. */
bool settings_store_wait(struct settings_store *settings_store, struct settings_store_wait *wait);
/* Cancels a wait. Call it only before `done` was called. */
void settings_store_unwait(struct settings_store_wait *wait);

/* A connection with this certificate (DER) has begun or ended. Adds it to the signed settings. */
void settings_store_note_caller(
    struct settings_store *settings_store, struct bytes certificate, bool present);
void settings_store_note_expired(
    struct settings_store *settings_store, const struct identity *identity);

#endif
