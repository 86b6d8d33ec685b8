/* One run of an off-site backup copy. It deletes backups by the same rules as a node
 * (storage/chain/backup_retention.h), and asks the cluster for the facts that a node has in its own
 * log. No decision depends on the clock of this machine. */
#include "base/file.h"
#include "base/free_space.h"
#include "base/hex.h"
#include "base/time_text.h"
#include "base/time_units.h"
#include "cli/repair/backup.h"
#include "cli/repair/copy.h"
#include "proto/codec/field_bytes.h"
#include "proto/codec/name_text.h"
#include "rpc/cluster/signed_settings/signed_settings.h"
#include "storage/chain/backup_catalogue.h"
#include "storage/chain/backup_retention.h"
#include "storage/files/backup_copies.h"
#include <zhurnal/v1/backup.pb-c.h>

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* ---- the backups of the directory, sorted into chains ---- */

/* The backups of a directory, grouped into chains. Zero this struct before use. */
struct copy_chains {
    struct backup_catalogue catalogue; /* Newest backup first: by index, never by date. */
    struct own_chain *at; /* The chains, newest first. Their `history` starts as unknown. */
    size_t count;
    size_t *of_link;            /* For each backup: the position of its chain. */
    char unknown[NAME_MAX + 1]; /* A file that cannot be read as a backup. Empty: none. */
};

/* Makes the file name for a fetched backup. A chain with a file named otherwise is never deleted.
 * The backup's id makes the name unique, even if the clocks are wrong. */
static void copy_chains_name(const struct backup_head *head, char name[NAME_MAX + 1])
{
    enum { ID_BYTES = 4 };
    char time[TIME_TEXT_SIZE];
    char id[2 * ID_BYTES + 1];
    (void)snprintf(name, NAME_MAX + 1, "copy-%s-%s%s.backup",
        time_text(head->made_at_ms, TIME_AS_ISO_BASIC, time), hex_encode(head->id, ID_BYTES, id),
        backup_is_increment(head) ? ".increment" : "");
}

struct listing {
    struct copy_chains *chains;
    const char *directory;
};

static bool add_file(void *arg, const char *name)
{
    const struct listing *listing = arg;
    char path[DIRECTORY_PATH_SIZE];
    struct stat st;
    struct error err;
    if (strcmp(name, BACKUP_COPIES_NAME) == 0 || strcmp(name, "lost+found") == 0 ||
        strcmp(name, ".") == 0 || strcmp(name, "..") == 0) {
        return true;
    }
    /* Only regular files are read, because opening a pipe would block forever. */
    if (directory_join(path, listing->directory, name) != STATUS_OK || lstat(path, &st) != 0 ||
        !S_ISREG(st.st_mode) ||
        backup_catalogue_add_file(&listing->chains->catalogue, path, &err) != STATUS_OK) {
        (void)snprintf(listing->chains->unknown, sizeof listing->chains->unknown, "%s", name);
    }
    return true;
}

/* The date decides only between chains that have the same records. */
static int newest_first(const void *left, const void *right)
{
    const struct backup_head *a = &((const struct backup_link *)left)->head;
    const struct backup_head *b = &((const struct backup_link *)right)->head;
    if (a->last_index != b->last_index) {
        return a->last_index > b->last_index ? -1 : 1;
    }
    if (a->scrubbed_index != b->scrubbed_index) {
        return a->scrubbed_index > b->scrubbed_index ? -1 : 1;
    }
    if (backup_full_made_at_ms(a) != backup_full_made_at_ms(b)) {
        return backup_full_made_at_ms(a) > backup_full_made_at_ms(b) ? -1 : 1;
    }
    return (a->previous.links < b->previous.links) - (a->previous.links > b->previous.links);
}

static void add_link(struct copy_chains *chains, size_t place, const struct state_identity *cluster)
{
    char name[NAME_MAX + 1];
    const struct backup_link *links = chains->catalogue.links;
    const struct backup_head *head = &links[place].head;
    size_t i = 0;
    while (i < chains->count &&
        memcmp(backup_full_id(&links[chains->at[i].last].head), backup_full_id(head),
            SHA256_SIZE) != 0) {
        i++;
    }
    struct own_chain *chain = &chains->at[i];
    if (i == chains->count) {
        chains->count++;
        *chain = (struct own_chain){.last = place,
            .is_ours = true,
            .history = HISTORY_UNKNOWN,
            .is_damaged = backup_catalogue_break(&chains->catalogue, &links[place]) != NULL,
            .scrubbed = backup_is_of_epoch(head, cluster) ? head->scrubbed_index : 0};
    }
    chains->of_link[place] = i;
    copy_chains_name(head, name);
    chain->is_ours &= strcmp(strrchr(links[place].path, '/') + 1, name) == 0;
    /* Older nodes give no trusted time. Then use the backup's date or, if that is later, the time
     * of its newest entry, on which the members had agreed. */
    const int64_t own_ms = head->made_at_ms > head->newest_ms ? head->made_at_ms : head->newest_ms;
    const int64_t made_ms = head->agreed_ms != 0 ? head->agreed_ms : own_ms;
    if (chain->agreed_ms == 0 || made_ms < chain->agreed_ms) {
        chain->agreed_ms = made_ms;
    }
}

static void copy_chains_free(struct copy_chains *chains)
{
    backup_catalogue_free(&chains->catalogue);
    free(chains->at);
    free(chains->of_link);
    *chains = (struct copy_chains){0};
}

/* Lists the backups again. A backup's scrubbed index counts only if it is of `cluster`'s epoch. */
static int copy_chains_read(struct copy_chains *chains, const char *directory,
    const struct state_identity *cluster, struct error *err)
{
    struct listing listing = {.chains = chains, .directory = directory};
    struct backup_catalogue *catalogue = &chains->catalogue;
    copy_chains_free(chains);
    if (access(directory, R_OK) != 0 || !blob_each(directory, add_file, &listing)) {
        return error_set(err, STATUS_IO, "cannot read %s: %s", directory, strerrordesc_np(errno));
    }
    chains->at = calloc(catalogue->count + 1, sizeof *chains->at);
    chains->of_link = calloc(catalogue->count + 1, sizeof *chains->of_link);
    if (chains->at == NULL || chains->of_link == NULL) {
        return error_no_memory(err);
    }
    if (catalogue->count > 1) {
        qsort(catalogue->links, catalogue->count, sizeof *catalogue->links, newest_first);
    }
    for (size_t i = 0; i < catalogue->count; i++) {
        add_link(chains, i, cluster);
    }
    return STATUS_OK;
}

/* Returns whether no other backup follows this one. A chain with a gap has several such backups. */
static bool copy_chains_is_end(const struct copy_chains *chains, size_t link)
{
    const struct backup_link *links = chains->catalogue.links;
    for (size_t i = 0; i < chains->catalogue.count; i++) {
        if (memcmp(links[i].head.previous.id, links[link].head.id, SHA256_SIZE) == 0) {
            return false;
        }
    }
    return true;
}

/* ---- one run ---- */

#define INCOMING "incoming"

enum {
    COPY_KEEP = 2,
    COPY_FULL_DAYS = 30,
    GROWTH_PARTS = 8, /* A full backup is assumed to be up to 1/8 larger than the last chain. */
    ASKS_MAX = 4,
    MIB = 1 << 20,
};

struct running {
    struct copy_run *run;
    struct state_identity cluster;
    struct copy_chains chains;
    int64_t agreed_ms;         /* The cluster's trusted time. 0: it gave none. */
    struct error silence;      /* Why the cluster did not say whether its log continues a backup. */
    struct own_chain *present; /* The chain of the new backup. */
};

int copy_run_fail(struct copy_run *run, int code)
{
    if (run->failure[0] == '\0') {
        name_text(run->failure, sizeof run->failure, say_last());
    }
    return code;
}

static const struct backup_link *last_of(const struct running *r, const struct own_chain *chain)
{
    return &r->chains.catalogue.links[chain->last];
}

/* Whether the backup is encrypted for the key of a replaced CA. A key that the current CA has
 * signed never counts as such, even if the node's configuration names another key. */
static bool has_former_key(const struct copy_run *run, const struct backup_head *head)
{
    const struct bytes key = bytes_of(head->recipient, BACKUP_CIPHER_KEY_SIZE);
    const ProtobufCBinaryData present = run->node->backup_recipient;
    bool is_former = signed_settings_takeover(run->settings) != NULL && head->sealed &&
        !bytes_equal(key, field_bytes(present));
    for (size_t i = 0; is_former && i < signed_settings_count(run->settings); i++) {
        const struct signed_setting *item = signed_settings_at(run->settings, i);
        is_former = item->kind != SIGNED_RECIPIENT ||
            !bytes_equal(key, bytes_of(item->recipient, SIGNED_RECIPIENT_SIZE));
    }
    return is_former;
}

static int read_chains(struct running *r)
{
    struct error err;
    if (copy_chains_read(&r->chains, r->run->directory, &r->cluster, &err) != STATUS_OK) {
        return say_error(&err);
    }
    for (size_t i = 0; i < r->chains.count; i++) {
        struct own_chain *chain = &r->chains.at[i];
        chain->has_former_key = has_former_key(r->run, &last_of(r, chain)->head);
    }
    return EXIT_OK;
}

/* ---- what the cluster confirms ---- */

static enum chain_history ask_once(
    struct running *r, const struct backup_head *head, struct error *why)
{
    Zhurnal__V1__CompareBackupRequest request = ZHURNAL__V1__COMPARE_BACKUP_REQUEST__INIT;
    enum chain_history history = HISTORY_UNKNOWN;
    struct rpc_answer answer;
    request.cluster = (ProtobufCBinaryData){.data = (uint8_t *)head->cluster, .len = UUID_SIZE};
    request.group = head->group;
    request.last_index = head->last_index;
    request.digest = (ProtobufCBinaryData){.data = (uint8_t *)head->digest, .len = SHA256_SIZE};
    if (session_call_at(r->run->session, r->run->endpoint, &request.base, MS_IN_HOUR, &answer) ==
        GRPC_OK) {
        const Zhurnal__V1__CompareBackupResponse *response = (const void *)answer.message;
        history = response->continues ? HISTORY_CONTINUED : HISTORY_OTHER;
        r->agreed_ms = response->agreed_ms;
    } else {
        (void)error_set(why, STATUS_UNAVAILABLE, "%s", answer.sentence);
    }
    rpc_answer_deinit(&answer);
    return history;
}

/* Asks whether the cluster's log continues this backup. It retries, because an election takes only
 * a moment, and the next run is half a day away. */
static enum chain_history ask_history(struct running *r, const struct backup_head *head)
{
    struct error why;
    for (unsigned tries = 1; r->silence.status == STATUS_OK; tries++) {
        const enum chain_history history = ask_once(r, head, &why);
        if (history != HISTORY_UNKNOWN) {
            return history;
        }
        if (tries == ASKS_MAX) {
            r->silence = why;
        } else {
            uv_sleep(MS_IN_S);
        }
    }
    return HISTORY_UNKNOWN;
}

/* Asks whether the cluster's log continues the chain. Only its last backups are checked, because
 * the node has compared each increment with the backup before it. */
static void find_history(struct running *r, struct own_chain *chain)
{
    chain->history = HISTORY_CONTINUED;
    for (size_t i = 0; i < r->chains.catalogue.count && chain->history == HISTORY_CONTINUED; i++) {
        if (&r->chains.at[r->chains.of_link[i]] == chain && copy_chains_is_end(&r->chains, i)) {
            chain->history = ask_history(r, &r->chains.catalogue.links[i].head);
        }
    }
}

/* ---- reading back ---- */

/* Opens and verifies the chain that ends with `last`, printing any error. The caller closes it. */
static bool has_whole_links(struct backup_chain *chain, const struct backup_link *last)
{
    struct backup_pass pass = {0};
    struct error err;
    progress_begin(&pass.progress, "verifying", last->head.last_index);
    if (backup_chain_open(chain, last->path, &err) == STATUS_OK &&
        backup_pass(chain, &pass, &err) == STATUS_OK) {
        return true;
    }
    say("a chain is damaged, so check the disk: %s", err.text);
    return false;
}

static bool is_whole(const struct backup_link *last)
{
    struct backup_chain chain = {0};
    struct backup_files files = {0};
    const bool whole =
        has_whole_links(&chain, last) && backup_files_verify(&files, &chain) == EXIT_OK;
    free(files.list.at);
    backup_chain_close(&chain);
    return whole;
}

static bool has_list(const struct backup_link *link)
{
    struct backup_copies copies;
    struct stored_files files = {0};
    const int status = backup_copies_init(&copies, link->path, &link->head, NULL) == STATUS_OK
        ? backup_copies_read_list(&copies, &files)
        : STATUS_TOO_LARGE;
    free(files.at);
    return status == STATUS_OK || status == STATUS_NOT_FOUND;
}

/* ---- a full backup or an increment ---- */

static int save_files(const struct running *r, const struct backup_chain *chain)
{
    struct backup_files files = {0};
    int code = backup_files_save(&files, chain, r->run->session, r->run->endpoint);
    free(files.list.at);
    if (code == EXIT_OK && files.is_purge_left) {
        say("a file that a head has deleted cannot be removed from %s/" BACKUP_COPIES_NAME,
            r->run->directory);
        code = EXIT_REFUSED;
    }
    return code;
}

/* Whether an incremental backup can follow `last`. If a killed run has left `last` without its list
 * of files, this fetches the list first. */
static bool can_follow(const struct running *r, const struct backup_link *last)
{
    struct backup_chain chain = {0};
    bool can = has_whole_links(&chain, last);
    if (can && !has_list(last)) {
        (void)save_files(r, &chain);
    }
    for (size_t i = 0; can && i < chain.count; i++) {
        can = has_list(chain.links[i]);
        if (!can) {
            say("a chain is damaged, so check the disk: %s lacks its list of files",
                chain.links[i]->path);
        }
    }
    backup_chain_close(&chain);
    return can;
}

/* Whether a full backup is due and fits on the disk. Increments may still fit if it does not. */
static bool is_full_due(const struct running *r, const struct own_chain *chain)
{
    uint64_t bytes = 0;
    if (r->agreed_ms == 0 ||
        llabs(r->agreed_ms - chain->agreed_ms) < COPY_FULL_DAYS * (int64_t)MS_IN_DAY) {
        return false;
    }
    for (size_t i = 0; i < r->chains.catalogue.count; i++) {
        bytes +=
            &r->chains.at[r->chains.of_link[i]] == chain ? r->chains.catalogue.links[i].size : 0;
    }
    bytes += bytes / GROWTH_PARTS + BLOB_LEAVES;
    if (free_space_at_path(r->run->directory) >= bytes) {
        return true;
    }
    say("the disk of %s has no room for the next full backup, so only incremental backups are "
        "saved: it needs %" PRIu64 " MiB free",
        r->run->directory, bytes / MIB + 1);
    (void)copy_run_fail(r->run, EXIT_REFUSED);
    return false;
}

/* Returns the newest chain of this epoch that is not known to differ from the log, or NULL. */
static struct own_chain *find_newest(struct running *r)
{
    for (size_t i = 0; i < r->chains.count; i++) {
        struct own_chain *chain = &r->chains.at[i];
        if (chain->is_ours && backup_is_of_epoch(&last_of(r, chain)->head, &r->cluster)) {
            find_history(r, chain);
            if (chain->history != HISTORY_OTHER) {
                return chain;
            }
        }
    }
    return NULL;
}

/* Sets *after to the backup that the new one follows, or to NULL if a full backup is wanted. */
static int choose_link(struct running *r, const char **after)
{
    const Zhurnal__V1__StatusResponse *node = r->run->node;
    const struct own_chain *chain = find_newest(r);
    const struct backup_link *last = chain != NULL ? last_of(r, chain) : NULL;
    *after = NULL;
    if (last == NULL) {
        return EXIT_OK;
    }
    /* Refuse a lagging node: each run would add a full backup that is shorter than the chain. */
    if (chain->history == HISTORY_UNKNOWN &&
        node->groups[0]->applied_index < last->head.last_index) {
        say("the node has fewer entries than this copy, and no majority confirms it: %s",
            r->silence.text);
        return EXIT_UNREACHABLE;
    }
    /* This node is less scrubbed than the chain, so its backup brings erased texts back. Report
     * that now, because this run may never finish. */
    if (node->erasure == NULL || node->erasure->log_index < chain->scrubbed) {
        r->run->report_now(r->run);
    }
    if (!can_follow(r, last)) {
        (void)copy_run_fail(r->run, EXIT_REFUSED);
    } else if (!is_full_due(r, chain)) {
        *after = last->path;
    }
    return EXIT_OK;
}

/* ---- saving ---- */

/* The file gets its name only now, because the name is made from the header. */
static int install(const struct running *r, struct backup_file *file, struct error *err)
{
    char name[NAME_MAX + 1];
    struct backup backup;
    int status = backup_open(&backup, file->fresh, err);
    if (status != STATUS_OK) {
        return status;
    }
    copy_chains_name(&backup.head, name);
    backup_close(&backup);
    return directory_join(file->path, r->run->directory, name) == STATUS_OK
        ? backup_file_install(file, err)
        : error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", r->run->directory);
}

static int receive(struct running *r, const char *after, char path[DIRECTORY_PATH_SIZE])
{
    static struct backup_file file;
    struct error err;
    (void)snprintf(path, DIRECTORY_PATH_SIZE, "%s/" INCOMING, r->run->directory);
    int code = backup_file_create(&file, path, &err) == STATUS_OK
        ? backup_receive(r->run->session, r->run->endpoint, after, &file)
        : say_error(&err);
    if (code == EXIT_OK && install(r, &file, &err) != STATUS_OK) {
        code = say_error(&err);
    }
    (void)snprintf(path, DIRECTORY_PATH_SIZE, "%s", file.path);
    backup_file_abandon(&file);
    return code;
}

/* Saves a backup, and sets r->present to its chain. */
static int save(struct running *r, const char *after)
{
    char path[DIRECTORY_PATH_SIZE];
    struct backup_chain chain = {0};
    struct error err;
    r->present = NULL;
    int code = receive(r, after, path);
    if (code != EXIT_OK) {
        return code;
    }
    r->run->has_new_link = true;
    code = backup_chain_open(&chain, path, &err) == STATUS_OK ? save_files(r, &chain)
                                                              : say_error(&err);
    backup_chain_close(&chain);
    code = code == EXIT_OK ? read_chains(r) : code;
    for (size_t i = 0; code == EXIT_OK && i < r->chains.count; i++) {
        find_history(r, &r->chains.at[i]);
        if (strcmp(last_of(r, &r->chains.at[i])->path, path) == 0) {
            r->present = &r->chains.at[i];
        }
    }
    if (code == EXIT_OK && r->present == NULL) {
        say("%s is not the end of its chain, or cannot be read again", path);
        return EXIT_REFUSED;
    }
    if (code == EXIT_OK && !r->run->session->context->json) {
        printf("%s is saved, up to index %" PRIu64 "\n", path,
            last_of(r, r->present)->head.last_index);
    }
    return code;
}

/* ---- deleting ---- */

static struct backup_retention retention_of(const struct running *r)
{
    return (struct backup_retention){.keep = COPY_KEEP,
        .makes_chains = true,
        .every_ms = COPY_FULL_DAYS * (int64_t)MS_IN_DAY,
        .chains = r->chains.at,
        .count = r->chains.count,
        .present = r->present,
        .agreed_ms = r->agreed_ms};
}

static void read_back(const struct running *r)
{
    const struct backup_retention retention = retention_of(r);
    for (struct own_chain *chain; (chain = backup_retention_to_read(&retention)) != NULL;) {
        chain->is_read = is_whole(last_of(r, chain));
        chain->is_damaged = !chain->is_read;
    }
}

/* Deletes the newest backups of a chain first. So after a kill, the rest can still be restored. */
static int prune(struct running *r)
{
    const struct backup_retention retention = retention_of(r);
    const struct backup_link *made = last_of(r, r->present);
    struct backup_copies copies;
    struct error err;
    bool has_deleted = false;
    for (size_t i = 0; i < r->chains.catalogue.count && r->agreed_ms != 0; i++) {
        const char *path = r->chains.catalogue.links[i].path;
        const char *why = backup_retention_goes(&retention, &r->chains.at[r->chains.of_link[i]]);
        if (why != NULL && file_remove(path, &err) != STATUS_OK) {
            return say_error(&err);
        }
        if (why != NULL) {
            say("%s is deleted: %s", path, why);
            has_deleted = true;
        }
    }
    if (has_deleted && backup_copies_init(&copies, made->path, &made->head, NULL) == STATUS_OK) {
        (void)backup_copies_clean(&copies);
    }
    return EXIT_OK;
}

/* ---- the report ---- */

static void name_left(struct copy_run *run, const char *name, const char *why)
{
    char text[DIRECTORY_PATH_SIZE];
    if (run->left[0] == '\0') {
        (void)snprintf(text, sizeof text, "%.120s %s", name, why);
        name_text(run->left, sizeof run->left, text);
    }
}

static bool is_kept(const struct running *r, const struct backup_retention *retention,
    const struct own_chain *chain)
{
    return r->agreed_ms == 0 || backup_retention_goes(retention, chain) == NULL;
}

/* Reports a chain with entries that the log lacks. Call it first: the report names one file. */
static void name_lost_entries(const struct running *r, const struct backup_retention *retention)
{
    for (size_t i = 0; i < r->chains.count; i++) {
        const struct own_chain *chain = &r->chains.at[i];
        if (chain->history == HISTORY_OTHER && is_kept(r, retention, chain)) {
            name_left(r->run, strrchr(last_of(r, chain)->path, '/') + 1,
                "has entries that the log lacks. Keep its chain: it may be their only copy. If an "
                "older backup was restored by mistake, restore this one");
        }
    }
}

/* Fills in the report. This run has already emptied its copies of deleted homework files. */
static void conclude(const struct running *r)
{
    struct copy_run *run = r->run;
    const struct backup_retention retention = retention_of(r);
    uint64_t clean = run->node->erasure != NULL ? run->node->erasure->files_index : 0;
    name_lost_entries(r, &retention);
    if (r->chains.unknown[0] != '\0') {
        clean = 0;
        name_left(run, r->chains.unknown, "cannot be read as a backup: move it away");
    }
    for (size_t i = 0; i < r->chains.count; i++) {
        const struct own_chain *chain = &r->chains.at[i];
        const char *name = strrchr(last_of(r, chain)->path, '/') + 1;
        if (!is_kept(r, &retention, chain)) {
            continue;
        }
        const uint64_t mark = chain->history == HISTORY_CONTINUED ? chain->scrubbed : 0;
        clean = mark < clean ? mark : clean;
        if (chain->has_former_key) {
            name_left(run, name,
                "is unusable without the backup.key of the former CA: delete its chain when nobody "
                "needs it");
        } else if (!chain->is_ours) {
            name_left(
                run, name, "was saved or renamed by hand: delete its chain when nobody needs it");
        }
    }
    /* Report the next deletion time only if it is in the future: past ones were just done. */
    const int64_t goes_ms = backup_retention_next_ms(&retention);
    run->report.goes_ms = goes_ms != INT64_MAX && goes_ms > r->agreed_ms ? goes_ms : 0;
    run->report.clean_index = clean;
}

static int save_and_prune(struct running *r)
{
    const char *after = NULL;
    int code = read_chains(r);
    code = code == EXIT_OK ? choose_link(r, &after) : code;
    code = code == EXIT_OK ? save(r, after) : code;
    if (code != EXIT_OK) {
        return code;
    }
    read_back(r);
    /* Start a new chain: a file that only an earlier backup needs cannot be downloaded again. */
    if (r->present->is_damaged && backup_is_increment(&last_of(r, r->present)->head)) {
        say("files of the last chain are missing or damaged, so check the disk");
        (void)copy_run_fail(r->run, EXIT_REFUSED);
        code = save(r, NULL);
        if (code != EXIT_OK) {
            return code;
        }
        read_back(r);
    }
    if (r->present->is_damaged) {
        say("the new backup cannot be read back intact, so check the disk");
        return EXIT_REFUSED;
    }
    r->run->report.saved_ms = last_of(r, r->present)->head.made_at_ms;
    r->run->report.last_index = last_of(r, r->present)->head.last_index;
    if (r->silence.status != STATUS_OK) {
        say("nothing is deleted, because the cluster does not confirm its history: %s",
            r->silence.text);
        return EXIT_UNREACHABLE;
    }
    code = prune(r);
    if (code == EXIT_OK) {
        conclude(r);
    }
    return code;
}

int copy_run(struct copy_run *run)
{
    char path[DIRECTORY_PATH_SIZE];
    struct running r = {
        .run = run, .cluster = {.epoch = run->node->epoch, .group = run->node->groups[0]->group}};
    memcpy(r.cluster.cluster, tls_context_identity(run->session->tls)->cluster, UUID_SIZE);
    run->report.epoch = run->node->epoch;
    /* A run that was killed may have left this file. */
    (void)snprintf(path, sizeof path, "%s/" INCOMING ".new", run->directory);
    (void)file_remove(path, NULL);
    const int code = save_and_prune(&r);
    copy_chains_free(&r.chains);
    return code;
}
