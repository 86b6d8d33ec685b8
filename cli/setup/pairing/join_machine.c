#include "cli/setup/pairing/join_machine.h"

#include "base/file.h"
#include "cli/setup/pairing/pairing_wire.h"
#include "storage/disk/lock.h"
#include "storage/founding.h"
#include "storage/members_file.h"

#include <errno.h>
#include <pwd.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

enum { NAME_ROOM = 32, READABLE = 0755 };

void join_remark(struct join_machine *machine, const char *format, ...)
{
    if (machine->remark_count < JOIN_REMARKS_MAX) {
        va_list arguments;
        va_start(arguments, format);
        (void)vsnprintf(
            machine->remarks[machine->remark_count++], JOIN_REMARK_SIZE, format, arguments);
        va_end(arguments);
    }
}

static void place(char path[JOIN_PATH_SIZE], const char *directory, const char *name)
{
    (void)snprintf(path, JOIN_PATH_SIZE, "%s/%s", directory, name);
}

static int find_user(struct join_program *program, struct error *err)
{
    const struct passwd *user = getpwnam(program->user); // NOLINT(concurrency-mt-unsafe)
    if (user == NULL) {
        return error_set(err, STATUS_PRECONDITION,
            "there is no user %s: install the package, or run systemd-sysusers after make install",
            program->user);
    }
    program->uid = user->pw_uid;
    program->gid = user->pw_gid;
    return STATUS_OK;
}

static int find_system(struct join_machine *machine, struct error *err)
{
    if (geteuid() != 0) {
        return error_set(err, STATUS_DENIED,
            "join writes to /etc/zhurnal and starts services: run it as root. To try it without "
            "root, give --dir DIR");
    }
    machine->is_system = true;
    machine->has_systemd = access("/run/systemd/system", F_OK) == 0;
    place(machine->home, "/etc", "zhurnal");
    place(machine->logs, "/var", "log");
    place(machine->node.state, "/var/lib", "zhurnal");
    place(machine->portal.state, "/var/lib", "zhurnal-portal");
    int status = find_user(&machine->node, err);
    if (status == STATUS_OK) {
        status = find_user(&machine->portal, err);
    }
    /* Both programs' users read their configurations here, whatever root's umask is. */
    if (status == STATUS_OK && mkdir(machine->home, READABLE) == 0) {
        (void)chmod(machine->home, READABLE);
    }
    return status;
}

static int find_directory(struct join_machine *machine, const char *dir, struct error *err)
{
    char whole[PATH_MAX];
    int status = directory_make(dir, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (realpath(dir, whole) == NULL || strlen(whole) + NAME_ROOM >= JOIN_PATH_SIZE ||
        strpbrk(whole, "\r\n#;") != NULL) {
        return error_set(err, STATUS_INVALID,
            "the path of --dir is too long, or has #, ; or a line break: name another one");
    }
    (void)snprintf(machine->home, JOIN_PATH_SIZE, "%s", whole);
    (void)snprintf(machine->logs, JOIN_PATH_SIZE, "%s", whole);
    place(machine->node.state, whole, "data");
    place(machine->portal.state, whole, "portal-data");
    return STATUS_OK;
}

const char *join_backups_beside(const char *data, char path[JOIN_PATH_SIZE])
{
    const char *last = strrchr(data, '/');
    if (last != NULL && strcmp(last, "/data") == 0) {
        (void)snprintf(path, JOIN_PATH_SIZE, "%.*s/backup", (int)(last - data), data);
    } else {
        (void)snprintf(path, JOIN_PATH_SIZE, "/var/lib/zhurnal-backup");
    }
    return path;
}

int join_machine_find(struct join_machine *machine, const char *dir, struct error *err)
{
    machine->node.name = "zhurnald";
    machine->node.user = "zhurnal";
    machine->portal.name = machine->portal.user = "zhurnal-portal";
    int status = dir != NULL ? find_directory(machine, dir, err) : find_system(machine, err);
    if (status != STATUS_OK) {
        return status;
    }
    (void)join_backups_beside(machine->node.state, machine->backups);
    place(machine->node.config, machine->home, "zhurnald.conf");
    place(machine->node.keys, machine->home, "tls");
    place(machine->portal.config, machine->home, "portal.conf");
    place(machine->portal.keys, machine->home, "portal");
    return access(machine->home, W_OK) == 0 ? STATUS_OK
                                            : error_set(err, STATUS_IO, "cannot write to %s: %s",
                                                  machine->home, strerrordesc_np(errno));
}

/* Whether `data` is locked. A missing lock file is not created, as it would belong to root. */
static bool is_locked(const char *data)
{
    char path[DIRECTORY_PATH_SIZE];
    struct file_lock lock = {0};
    if (directory_join(path, data, "lock") != STATUS_OK || access(path, F_OK) != 0) {
        return false;
    }
    int status = lock_take(&lock, data, NULL);
    if (status == STATUS_OK) {
        lock_release(&lock);
    }
    return status == STATUS_LOCKED;
}

/* Puts the node's known address into the offer. The file of members is ignored if it is of another
 * epoch, as it is after a recovery until the node starts. */
static void offer_address(struct join_machine *machine, Zhurnal__Pairing__V1__Offer *offer)
{
    size_t size = 0;
    uint8_t *payload = members_file_read(machine->node.state, &size);
    Zhurnal__Peer__V1__Membership *known =
        payload != NULL ? zhurnal__peer__v1__membership__unpack(NULL, size, payload) : NULL;
    for (size_t i = 0; known != NULL && known->epoch == offer->epoch && i < known->n_members; i++) {
        if (known->members[i]->node == offer->node) {
            (void)snprintf(machine->old_address, sizeof machine->old_address, "%s",
                known->members[i]->address);
            offer->address = machine->old_address;
            offer->has_fellows = known->n_members > 1;
        }
    }
    zhurnal__peer__v1__membership__free_unpacked(known, NULL);
    free(payload);
}

/* Puts the Restored message of restored data into the offer. It is not freed until join ends. */
static void offer_restored(const char *data, Zhurnal__Pairing__V1__Offer *offer)
{
    char path[DIRECTORY_PATH_SIZE];
    struct buffer file = {0};
    if (directory_join(path, data, ASSIGNMENT_RESTORED_FILE) == STATUS_OK &&
        file_read(path, PAIRING_MESSAGE_MAX / 2, &file, NULL) == STATUS_OK) {
        offer->restored = zhurnal__pairing__v1__restored__unpack(NULL, file.size, file.bytes);
    }
    buffer_deinit(&file);
}

int join_machine_offer(
    struct join_machine *machine, Zhurnal__Pairing__V1__Offer *offer, struct error *err)
{
    const char *data = machine->node.state;
    char path[DIRECTORY_PATH_SIZE];
    struct state_identity own;
    if (directory_join(path, machine->portal.keys, "frontend.pem") == STATUS_OK &&
        certificate_describe(path, &machine->old_portal, NULL) == STATUS_OK) {
        offer->portal = machine->old_portal.identity.name;
        (void)join_portal_has(
            machine, "portal", "own_sub_name", machine->old_sub_name, sizeof machine->old_sub_name);
        offer->own_sub_name = machine->old_sub_name;
    }
    offer->knows_sub_names = true;
    offer->knows_epoch_revocations = true;
    if (!founding_stands(data)) {
        /* Allow the file members.told: a node that has waited to be added may have left it. */
        return founding_check(data, "members.told", err) == STATUS_OK
            ? STATUS_OK
            : error_wrap(err, STATUS_EXISTS,
                  "the data directory must be empty, or be itself a copy of what backup restore "
                  "has made");
    }
    if (directory_join(path, data, "state") != STATUS_OK ||
        state_identify(path, &own) != STATUS_OK) {
        return error_set(err, STATUS_CORRUPT,
            "%s holds the data of a node, but its file state cannot be read. Move that directory "
            "away, and run join again",
            data);
    }
    memcpy(machine->cluster, own.cluster, UUID_SIZE);
    offer->cluster = (ProtobufCBinaryData){.data = machine->cluster, .len = UUID_SIZE};
    offer->node = own.node;
    offer->epoch = own.epoch;
    offer->node_runs = is_locked(data);
    offer_address(machine, offer);
    offer_restored(data, offer);
    return STATUS_OK;
}
