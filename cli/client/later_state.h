/* Evidence that the journal has gone on after a state with which a command is about to continue: a
 * backup, restored data, or the log of one node. The evidence is only shown, so none is verified.
 *
 *     struct later_state later = {.what = "this backup", ...};
 *     later_state_read_signed_settings(), later_state_search(), later_state_ask_members()
 *     if (later_state_confirm(&later, context)) { go on, and then later_state_print() again }
 *     later_state_close(&later);
 *
 * Threads: one. */
#ifndef CLI_CLIENT_LATER_STATE_H
#define CLI_CLIENT_LATER_STATE_H

#include "base/uuid.h"
#include "cli/common/command.h"
#include "rpc/cluster/signed_settings/signed_settings.h"

#include <jansson.h>

enum later_kind {
    LATER_BACKUP,
    LATER_MEMBER,
    LATER_SCHOOL,
    LATER_MACHINE,
    LATER_SETTING,
    LATER_EPOCH,
    LATER_KINDS,
};

/* The caller sets the first group of fields, and zeroes the others. */
struct later_state {
    const char *what; /* Names in messages the data to continue with, such as "this backup". */
    uint8_t cluster[UUID_SIZE];
    uint64_t epoch, last_index;
    int64_t newest_ms; /* The time of the newest entry in that data. */
    int64_t made_ms;   /* Certificates and settings signed from this time on count as evidence. */
    /* Set this if later_state_has() is called for every school in the data. Any other school that
     * was certified since newest_ms then counts as evidence. */
    bool knows_schools;

    struct later_sign *signs;
    size_t count, room;
};

/* Notes as evidence the schools and machines whose first certificate is newer than the data to
 * continue with. With with_settings, newer settings and epochs are noted too. */
void later_state_read_signed_settings(
    struct later_state *later, const struct signed_settings *settings, bool with_settings);
/* Notes that the data to continue with already has this school, node or setting. That item is then
 * no evidence of newer data, whatever its time is. */
void later_state_has(struct later_state *later, enum later_kind kind, uint64_t id);

/* Inspects the backups in and below this directory, or this file's directory. No key is needed. */
void later_state_search(struct later_state *later, const char *path);

/* Asks the endpoints and the members that they name. It waits only briefly for each. */
void later_state_ask_members(struct later_state *later, const struct context *context);

/* Returns the newest backup's path, or NULL. Only later_state_search() may have added evidence. */
const char *later_state_newest(const struct later_state *later);

/* Prints nothing if there is no evidence. With -o json it prints on standard error. */
void later_state_print(const struct later_state *later, const struct context *context);
/* Prints the evidence, and at a terminal asks whether to go on. */
bool later_state_confirm(const struct later_state *later, const struct context *context);
/* Returns the evidence of newer data as a JSON list, which the caller frees. */
json_t *later_state_json(const struct later_state *later);

void later_state_close(struct later_state *later);

#endif
