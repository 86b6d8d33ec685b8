/* Handles the files when a log was lost or its end is uncertain. Nothing depends on the file
 * `members` while the log is intact. */
#include "node/common/logline.h"
#include "node/common/store.h"
#include "storage/log_scrub.h"
#include "storage/members_file.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* ---- the file ---- */

void store_note_members(struct store *store, const Zhurnal__Peer__V1__Membership *membership)
{
    /* A failure is only logged: the file is needed only if the node later loses its log. */
    if (!members_file_write(store->path, membership)) {
        log_warn("the list of members cannot be written: data=%s", store->path);
    }
}

static bool read_file(struct store *store)
{
    size_t size = 0;
    uint8_t *payload = members_file_read(store->path, &size);
    if (payload != NULL) {
        free(store->members.payload);
        store->members.payload = payload;
        store->members.size = size;
    }
    return payload != NULL;
}

/* Whether a membership record's payload has a voter other than `own`. Sets *epoch to its epoch. */
static bool names_other_voters(struct bytes payload, uint64_t own, uint64_t *epoch)
{
    Zhurnal__Peer__V1__Membership *membership =
        zhurnal__peer__v1__membership__unpack(NULL, payload.size, payload.data);
    bool others = false;
    for (size_t i = 0; membership != NULL && i < membership->n_members; i++) {
        const Zhurnal__Peer__V1__Member *member = membership->members[i];
        others |= member->node != own &&
            member->role == ZHURNAL__PEER__V1__MEMBER_ROLE__MEMBER_ROLE_VOTER;
    }
    *epoch = membership != NULL ? membership->epoch : 0;
    zhurnal__peer__v1__membership__free_unpacked(membership, NULL);
    return others;
}

/* Another voter may have what this node has lost. */
static bool has_other_voters(struct store *store)
{
    const struct state_identity *own = &store->state.identity;
    uint64_t epoch;
    return read_file(store) &&
        names_other_voters(
            bytes_of(store->members.payload, store->members.size), own->node, &epoch) &&
        epoch == own->epoch;
}

/* ---- an uncertain end ---- */

/* Fails if there is no other voter. This reads the log, and not the file `members`, because the
 * node waits for the voters that its log names. */
static int check_uncertainty(const struct store *store, struct error *err)
{
    struct log_reader reader;
    struct record newest;
    uint64_t epoch; /* Not checked: it may be an old epoch while a new node catches up. */
    log_reader_open(&reader, &store->log);
    uint64_t last = log_bounds(&reader).last_index;
    bool others = log_find_membership(&reader, &newest) &&
        names_other_voters(newest.payload, store->state.identity.node, &epoch);
    int status = log_reader_close(&reader);
    if (status != STATUS_OK) {
        return log_explain(&store->log, 0, status, err);
    }
    if (!others) {
        return error_set(err, STATUS_DENIED,
            "the end of the log cannot be read: entries after index %" PRIu64
            " may be lost, and no other member votes. If a power cut interrupted their write, they "
            "were never acknowledged. Keep a copy of the data directory. To go on without them: "
            "zhurnalctl recover --data %s",
            last, store->path);
    }
    log_warn("the end of the log is uncertain, so this node does not vote until all other voters "
             "have answered, or a leader has brought it up to date: last_index=%" PRIu64,
        last);
    return STATUS_OK;
}

int store_check_end(const struct store *store, struct error *err)
{
    uint64_t bad = log_bad_copies(&store->log);
    if (bad > 0) {
        log_warn("blocks of the write-ahead file have one bad copy. The other one was used. Check "
                 "the disk: file=%s/log/ahead blocks=%" PRIu64,
            store->path, bad);
    }
    return log_is_uncertain(&store->log) || store->state.is_uncertain
        ? check_uncertainty(store, err)
        : STATUS_OK;
}

/* ---- lost data ---- */

bool store_forget(struct store *store)
{
    char path[DIRECTORY_PATH_SIZE];
    char identity[DIRECTORY_PATH_SIZE];
    return directory_join(path, store->path, "state") == STATUS_OK &&
        directory_join(identity, store->path, "identity") == STATUS_OK &&
        state_identify(identity, &store->state.identity) == STATUS_OK && has_other_voters(store) &&
        state_replace(path, identity) == STATUS_OK;
}

void store_note_identity(const struct store *store)
{
    char path[DIRECTORY_PATH_SIZE];
    if (directory_join(path, store->path, "identity") != STATUS_OK ||
        state_note_identity(path, &store->state.identity) != STATUS_OK) {
        log_warn("the file identity cannot be written: data=%s", store->path);
    }
}

bool store_lose(struct store *store, unsigned loss)
{
    return loss != STATE_WHOLE && has_other_voters(store) &&
        state_mark(&store->state, store->state.loss | loss) == STATUS_OK;
}

/* Sets the log aside, and keeps two damaged logs: the newest and the first. Either may have entries
 * that no member has, as the newest may be an unfinished copy. More could fill the disk. */
static int put_away(const char *path, struct error *err)
{
    static const char *const files[] = {LOG_FILE_NAMES};
    char second[DIRECTORY_PATH_SIZE];
    char file[DIRECTORY_PATH_SIZE];
    int n = snprintf(second, sizeof second, "%s.damaged-2", path);
    (void)log_scrub_clear(path, NULL);
    if (n > 0 && (size_t)n < sizeof second && access(second, F_OK) == 0) {
        log_warn("a damaged log is deleted, because a newer one is kept: deleted=%s", second);
        for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
            if (directory_join(file, second, files[i]) == STATUS_OK) {
                (void)unlink(file);
            }
        }
        (void)rmdir(second);
    }
    return log_set_aside(path, err);
}

int store_set_log_aside(struct store *store, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    struct stat st;
    if (!has_other_voters(store)) {
        return error_set(err, STATUS_PRECONDITION,
            "%s has lost its log, and names no other member to copy it from. If this node was one "
            "of several, put a node with a new id in its place: zhurnalctl member replace. If it "
            "ran alone, restore its newest backup",
            store->path);
    }
    if (!(store->state.loss & STATE_LOG_DAMAGED)) {
        return STATUS_OK;
    }
    int status = directory_join(path, store->path, "log");
    if (status == STATUS_OK && stat(path, &st) == 0) {
        status = put_away(path, err);
    }
    if (status == STATUS_OK) {
        status = state_mark(&store->state, store->state.loss & ~(unsigned)STATE_LOG_DAMAGED);
    }
    return status == STATUS_OK
        ? STATUS_OK
        : error_set(err, status, "the damaged log in %s cannot be set aside: %s", store->path,
              status_text(status));
}
