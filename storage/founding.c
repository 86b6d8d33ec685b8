#include "storage/founding.h"

#include "base/directory.h"
#include "base/endpoint.h"
#include "base/hex.h"
#include "storage/log.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

#include <assert.h>
#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* ---- members ---- */

bool founding_address_is_valid(const char *address)
{
    static const char name_characters[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_";
    static const char ipv6_characters[] = "0123456789abcdefABCDEF:.";
    char host[FOUNDING_ADDRESS_SIZE];
    int port;
    return strlen(address) < FOUNDING_ADDRESS_SIZE &&
        endpoint_split(address, host, sizeof host, &port) && port != 0 &&
        host[strspn(host, address[0] == '[' ? ipv6_characters : name_characters)] == '\0';
}

static const struct founding_member *holder_of(const struct founding *founding, const char *address)
{
    for (unsigned i = 0; i < founding->count; i++) {
        if (strcmp(founding->members[i].address, address) == 0) {
            return &founding->members[i];
        }
    }
    return NULL;
}

int founding_add(struct founding *founding, uint64_t node, const char *address, struct error *err)
{
    char id[HEX_ID_SIZE];
    if (node == 0) {
        return error_set(err, STATUS_INVALID, "a node's id cannot be 0");
    }
    if (!founding_address_is_valid(address)) {
        return error_set(err, STATUS_INVALID,
            "member %s: '%s' is not HOST:PORT, of at most %d characters", hex_id(node, id), address,
            FOUNDING_ADDRESS_SIZE - 1);
    }
    unsigned at = founding->count;
    while (at > 0 && founding->members[at - 1].node >= node) {
        at--;
    }
    if (at < founding->count && founding->members[at].node == node) {
        return error_set(err, STATUS_INVALID, "member %s is named twice", hex_id(node, id));
    }
    if (holder_of(founding, address) != NULL) {
        return error_set(err, STATUS_INVALID,
            "member %s: '%s' is another member's address too: give each its own", hex_id(node, id),
            address);
    }
    if (founding->count == FOUNDING_MEMBERS_MAX) {
        return error_set(
            err, STATUS_INVALID, "a cluster begins with at most %d members", FOUNDING_MEMBERS_MAX);
    }
    memmove(&founding->members[at + 1], &founding->members[at],
        (founding->count - at) * sizeof founding->members[0]);
    struct founding_member *member = &founding->members[at];
    *member = (struct founding_member){.node = node};
    memcpy(member->address, address, strlen(address) + 1);
    founding->count++;
    return STATUS_OK;
}

static bool is_member(const struct founding *founding, uint64_t node)
{
    for (unsigned i = 0; i < founding->count; i++) {
        if (founding->members[i].node == node) {
            return true;
        }
    }
    return false;
}

/* ---- index 1 ---- */

int founding_membership(const struct founding *founding, uint8_t **payload, size_t *size)
{
    Zhurnal__Peer__V1__Member members[FOUNDING_MEMBERS_MAX];
    Zhurnal__Peer__V1__Member *pointers[FOUNDING_MEMBERS_MAX];
    for (unsigned i = 0; i < founding->count; i++) {
        assert(i == 0 || founding->members[i - 1].node < founding->members[i].node);
        zhurnal__peer__v1__member__init(&members[i]);
        members[i].node = founding->members[i].node;
        members[i].address = (char *)founding->members[i].address;
        members[i].role = ZHURNAL__PEER__V1__MEMBER_ROLE__MEMBER_ROLE_VOTER;
        pointers[i] = &members[i];
    }
    Zhurnal__Peer__V1__Membership message;
    zhurnal__peer__v1__membership__init(&message);
    message.cluster.data = (uint8_t *)founding->cluster;
    message.cluster.len = UUID_SIZE;
    message.epoch = founding->epoch;
    message.n_members = founding->count;
    message.members = pointers;
    message.who = (char *)"founding";
    message.why = (char *)"";
    message.level = founding->level;

    *size = zhurnal__peer__v1__membership__get_packed_size(&message);
    *payload = malloc(*size);
    if (*payload == NULL) {
        return STATUS_NO_MEMORY;
    }
    size_t packed = zhurnal__peer__v1__membership__pack(&message, *payload);
    assert(packed == *size);
    return STATUS_OK;
}

/* ---- a data directory ---- */

/* Whether dir has this name. A name that cannot be checked counts, so nothing overwrites it. */
static bool has_name(const char *dir, const char *name)
{
    char path[DIRECTORY_PATH_SIZE];
    struct stat st;
    return directory_join(path, dir, name) != STATUS_OK || lstat(path, &st) == 0 ||
        (errno != ENOENT && errno != ENOTDIR);
}

bool founding_stands(const char *dir)
{
    return has_name(dir, "state") || (has_name(dir, "log/data.mdb") && !has_name(dir, "state.new"));
}

static int refuse_founded(const char *dir, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    char node[HEX_ID_SIZE];
    char cluster[2 * UUID_SIZE + 1];
    struct state_identity own;
    int status = directory_join(path, dir, "state");
    if (status == STATUS_OK) {
        status = state_identify(path, &own);
    }
    if (status != STATUS_OK) {
        return error_set(err, STATUS_EXISTS,
            "%s has a state that cannot be read (%s), and may be the data of a node. Give an empty "
            "directory",
            dir, status_text(status));
    }
    return error_set(err, STATUS_EXISTS,
        "%s is the data of node %s of cluster %s, and stays as it is. Give an empty directory, or "
        "start that node, if its data is the newest, with zhurnald --config FILE",
        dir, hex_id(own.node, node), hex_encode(own.cluster, UUID_SIZE, cluster));
}

static int check_vacant(const char *dir, struct error *err)
{
    if (has_name(dir, "state")) {
        return refuse_founded(dir, err);
    }
    if (founding_stands(dir)) {
        return error_set(err, STATUS_EXISTS,
            "%s has a log but no state. The votes that its node gave are lost, so it cannot be "
            "initialized again. Keep the directory, and give an empty one",
            dir);
    }
    return STATUS_OK;
}

static bool is_expected(const char *name, const char *also)
{
    /* What a new data directory may already hold. `files` may be a mounted disk; the node removes
     * the files there that its log lacks. The access log `reads` outlives any log. */
    static const char *const expected[] = {".", "..", "lock", "lost+found", "tls", "state.new",
        "log", "orders", "files", "reads", FOUNDING_READ_ONLY_FILE};
    for (size_t i = 0; i < sizeof expected / sizeof *expected; i++) {
        if (strcmp(name, expected[i]) == 0) {
            return true;
        }
    }
    return also != NULL && strcmp(name, also) == 0;
}

/* Sets stranger to the unexpected name that sorts first. It stays empty if there is none. */
static int find_stranger(
    const char *dir, const char *also, char stranger[NAME_MAX + 1], struct error *err)
{
    DIR *stream = opendir(dir);
    if (stream == NULL) {
        return errno == ENOENT ? STATUS_OK
                               : error_set(err, STATUS_IO, "cannot list the directory %s: %s", dir,
                                     strerrordesc_np(errno));
    }
    struct dirent *entry;
    while ((entry = readdir(stream)) != NULL) { // NOLINT(concurrency-mt-unsafe): it is ours alone
        bool first = stranger[0] == 0 || strcmp(entry->d_name, stranger) < 0;
        if (first && !is_expected(entry->d_name, also)) {
            (void)snprintf(stranger, NAME_MAX + 1, "%s", entry->d_name);
        }
    }
    (void)closedir(stream);
    return STATUS_OK;
}

int founding_check(const char *dir, const char *also, struct error *err)
{
    char stranger[NAME_MAX + 1] = "";
    int status = check_vacant(dir, err);
    if (status == STATUS_OK) {
        status = find_stranger(dir, also, stranger, err);
    }
    if (status != STATUS_OK || stranger[0] == 0) {
        return status;
    }
    return error_set(err, STATUS_EXISTS, "%s is not empty: it contains %s. Give an empty directory",
        dir, stranger);
}

static int clear_log(const char *path, struct error *err)
{
    static const char *const names[] = {"data.mdb", "lock.mdb", FREE_LIST_NOTE};
    char file[DIRECTORY_PATH_SIZE];
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        if (directory_join(file, path, names[i]) != STATUS_OK) {
            return error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", path);
        }
        if (unlink(file) != 0 && errno != ENOENT) {
            return error_set(err, STATUS_IO, "cannot remove %s: %s", file, strerrordesc_np(errno));
        }
    }
    (void)rmdir(path);
    return STATUS_OK;
}

/* Removes state.new last, because that file proves that no node has run on the log. */
static void clear(const struct founding_site *site)
{
    char fresh[DIRECTORY_PATH_SIZE];
    if (has_name(site->dir, "state")) {
        return;
    }
    (void)clear_log(site->log_path, NULL);
    if (!has_name(site->dir, "log") && directory_sync(site->dir) == STATUS_OK &&
        directory_join(fresh, site->dir, "state.new") == STATUS_OK) {
        (void)unlink(fresh);
    }
}

static int open_site_log(
    struct founding_site *site, uint32_t group, size_t map_size, struct error *err)
{
    const struct log_options options = {.map_size = map_size, .no_ahead = true};
    int status = log_files_open(&site->files, site->log_path, &options, err);
    if (status != STATUS_OK) {
        return status;
    }
    status = log_open(&site->log, &site->files, group, err);
    if (status != STATUS_OK) {
        log_files_close(&site->files);
    }
    return status;
}

/* Writes state.new, and then makes the log. founding.h explains why this order matters. */
static int prepare(struct founding_site *site, const struct state_identity *identity, uint64_t term,
    size_t map_size, struct error *err)
{
    struct state_identity own = *identity;
    random_bytes(own.directory, UUID_SIZE);
    int status = state_prepare(site->state_path, &own, term, err);
    if (status == STATUS_OK) {
        status = clear_log(site->log_path, err);
    }
    if (status == STATUS_OK) {
        status = open_site_log(site, identity->group, map_size, err);
    }
    if (status != STATUS_OK) {
        clear(site);
    }
    return status;
}

int founding_begin(struct founding_site *site, const char *dir,
    const struct state_identity *identity, uint64_t term, size_t map_size, struct error *err)
{
    site->dir = dir;
    if (directory_join(site->log_path, dir, "log") != STATUS_OK ||
        directory_join(site->state_path, dir, "state") != STATUS_OK) {
        return error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", dir);
    }
    int status = check_vacant(dir, err);
    if (status == STATUS_OK) {
        status = directory_make(dir, err);
    }
    return status == STATUS_OK ? prepare(site, identity, term, map_size, err) : status;
}

int founding_end(struct founding_site *site, struct error *err)
{
    log_files_close(&site->files);
    int status = state_install(site->state_path, err);
    if (status != STATUS_OK) {
        clear(site);
    }
    return status;
}

void founding_abandon(struct founding_site *site)
{
    log_files_close(&site->files);
    clear(site);
}

/* ---- with the first record alone ---- */

int founding_join(const struct state_identity *identity, struct bytes payload, const char *dir,
    size_t map_size, struct error *err)
{
    struct founding_site site;
    int status = founding_begin(&site, dir, identity, FOUNDING_TERM, map_size, err);
    if (status != STATUS_OK) {
        return status;
    }
    const struct record record = {
        .index = 1, .term = FOUNDING_TERM, .kind = RECORD_MEMBERSHIP, .payload = payload};
    const struct log_write write = {
        .records = &record, .count = 1, .committed = 1, .membership_index = 1};
    status = log_write(&site.log, &write);
    if (status != STATUS_OK) {
        founding_abandon(&site);
        return error_set(err, status, "cannot write the first record: %s", status_text(status));
    }
    return founding_end(&site, err);
}

int founding_install(const struct founding *founding, const char *dir, uint64_t node,
    size_t map_size, struct error *err)
{
    char id[HEX_ID_SIZE];
    uint8_t *payload;
    size_t size;
    if (!is_member(founding, node)) {
        return error_set(err, STATUS_INVALID,
            "node %s is not among the first members of the cluster", hex_id(node, id));
    }
    int status = founding_membership(founding, &payload, &size);
    if (status != STATUS_OK) {
        return error_set(err, status, "%s", status_text(status));
    }
    struct state_identity identity = {
        .epoch = founding->epoch, .node = node, .group = FOUNDING_GROUP};
    memcpy(identity.cluster, founding->cluster, UUID_SIZE);
    status = founding_join(&identity, bytes_of(payload, size), dir, map_size, err);
    free(payload);
    return status;
}
