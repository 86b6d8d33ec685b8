/* Writes the files for an Assignment. Each value in them has passed assignment_read(). */
#include "base/file.h"
#include "cli/common/text_buffer.h"
#include "cli/setup/pairing/join_machine.h"
#include "cli/setup/pairing/pairing_wire.h"
#include "journal/rules/decide.h"
#include "proto/codec/field_bytes.h"
#include "rpc/certs/pem_file.h"
#include "rpc/cluster/signed_settings/settings.h"
#include "rpc/cluster/signed_settings/settings_file.h"
#include "storage/disk/lock.h"
#include "storage/founding.h"

#include <errno.h>
#include <ftw.h>
#include <inttypes.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

enum { OLD_MAX = 1000, OPEN_DIRECTORIES = 16, NAME_SIZE = 64 };

/* The state while files are written. After a failure, functions that take it do nothing. */
struct writing {
    struct join_machine *machine;
    const struct assignment *assignment;
    const struct join_program *program;
    int status;
    struct error *err;
};

/* ---- single files ---- */

/* Keeps an old file under a numbered name: a portal.key may be the only copy, and a configuration
 * has somebody's settings. Returns that number, or 0 if there was nothing to keep. */
static unsigned keep_old(struct writing *w, const char *path, struct bytes contents)
{
    char old[CLI_PATH_SIZE];
    struct buffer there = {0};
    int found = pem_file_read(path, &there, NULL);
    bool is_same = found == STATUS_OK && bytes_equal(buffer_bytes(&there), contents);
    buffer_wipe(&there);
    if (found == STATUS_NOT_FOUND || is_same) {
        return 0;
    }
    for (unsigned number = 1; number < OLD_MAX; number++) {
        (void)snprintf(old, sizeof old, "%s.old%u", path, number);
        if (link(path, old) == 0) {
            return number;
        }
        if (errno != EEXIST) {
            break;
        }
    }
    w->status =
        error_set(w->err, STATUS_IO, "cannot keep a copy of %s: %s", path, strerrordesc_np(errno));
    return 0;
}

static void put_key_file(struct writing *w, const char *name, struct bytes contents)
{
    char path[CLI_PATH_SIZE];
    (void)snprintf(path, sizeof path, "%s/%s", w->program->keys, name);
    if (w->status == STATUS_OK) {
        (void)keep_old(w, path, contents);
    }
    if (w->status == STATUS_OK) {
        w->status = file_replace_if_changed(path, contents, FILE_PRIVATE, w->err);
    }
}

static void put_vault_key(struct writing *w, const char *name, const uint8_t *key)
{
    char line[2 * ASSIGNMENT_KEY_SIZE + 1];
    (void)hex_encode(key, ASSIGNMENT_KEY_SIZE, line);
    line[sizeof line - 1] = '\n';
    put_key_file(w, name, bytes_of(line, sizeof line));
    explicit_bzero(line, sizeof line);
}

/* Replaces a file without widening access: passwords of the old file may be in the new text. */
static int replace_as_private_as_before(const char *path, struct bytes text, struct error *err)
{
    struct stat old;
    if (stat(path, &old) != 0 || (old.st_mode & S_IROTH) != 0) {
        return file_replace_if_changed(path, text, FILE_PUBLIC, err);
    }
    int status = file_replace(path, text, FILE_PRIVATE, err);
    return status != STATUS_OK ||
            (chown(path, old.st_uid, old.st_gid) == 0 &&
                chmod(path, old.st_mode & ACCESSPERMS) == 0)
        ? status
        : file_error(err, "set the owner of", path);
}

static void put_config(struct writing *w, struct buffer *text, bool keeps_keys)
{
    const char *path = w->program->config;
    if (w->program->keeps_config) {
        buffer_deinit(text);
        return;
    }
    if (keeps_keys) {
        join_keep_keys(w->machine, text);
    }
    unsigned old = w->status == STATUS_OK ? keep_old(w, path, buffer_bytes(text)) : 0;
    if (w->status == STATUS_OK) {
        w->status = keeps_keys
            ? replace_as_private_as_before(path, buffer_bytes(text), w->err)
            : file_replace_if_changed(path, buffer_bytes(text), FILE_PUBLIC, w->err);
    }
    if (old > 0) {
        join_remark(w->machine, "The configuration that was there is kept as %s.old%u.", path, old);
    }
    buffer_wipe(text);
}

static void put_signed_settings(struct writing *w, const char *directory)
{
    char path[CLI_PATH_SIZE];
    (void)snprintf(path, sizeof path, "%s/" SIGNED_SETTINGS_FILE, directory);
    if (w->status == STATUS_OK) {
        w->status = signed_settings_save(w->assignment->settings, path, w->err);
    }
}

/* ---- directories ---- */

static void make_directory(struct writing *w, const char *path)
{
    if (w->status == STATUS_OK) {
        w->status = directory_make(path, w->err);
    }
}

static void put_log_signer(struct writing *w)
{
    char line[NOTE_KEY_TEXT_SIZE];
    if (w->assignment->has_log_signer) {
        size_t size = strlen(note_signer_text(&w->assignment->log_keys.signer, line));
        line[size] = '\n';
        put_key_file(w, LOG_KEY_FILE, bytes_of(line, size + 1));
        explicit_bzero(line, sizeof line);
    }
}

static void put_log_public_keys(struct writing *w)
{
    const struct note_keys *keys = &w->assignment->log_keys.keys;
    if (w->status == STATUS_OK && keys->count > 0) {
        w->status = log_key_save_public(w->program->keys, keys, w->err);
    }
}

static void put_credentials(struct writing *w, const char *kind, ProtobufCBinaryData certificate)
{
    char name[NAME_SIZE];
    struct buffer pem = {0};
    make_directory(w, w->program->keys);
    make_directory(w, w->program->state);
    if (w->status == STATUS_OK) {
        w->status = certificate_to_pem(field_bytes(certificate), &pem, w->err);
    }
    put_key_file(w, "ca.pem", signed_settings_authority_pem(w->assignment->settings));
    (void)snprintf(name, sizeof name, "%s.key", kind);
    put_key_file(w, name, buffer_bytes(&w->program->key.key));
    (void)snprintf(name, sizeof name, "%s.pem", kind);
    put_key_file(w, name, buffer_bytes(&pem));
    put_log_public_keys(w);
    buffer_deinit(&pem);
}

static const struct join_program *owner; /* A global, because nftw() passes no argument. */

static int give_one(const char *path, const struct stat *stat, int kind, struct FTW *where)
{
    (void)stat, (void)kind, (void)where;
    return lchown(path, owner->uid, owner->gid);
}

/* Gives the files to the program's user, also restored data that root has copied here. The
 * directory itself may be a symbolic link to another disk. */
static void give_away(struct writing *w, const char *directory)
{
    char inside[CLI_PATH_SIZE];
    owner = w->program;
    (void)snprintf(inside, sizeof inside, "%s/.", directory);
    if (w->status == STATUS_OK && w->machine->is_system &&
        // NOLINTNEXTLINE(concurrency-mt-unsafe): it does not change the working directory
        nftw(inside, give_one, OPEN_DIRECTORIES, FTW_PHYS) != 0) {
        w->status = error_set(w->err, STATUS_IO, "cannot give %s to the user %s: %s", directory,
            owner->user, strerrordesc_np(errno));
    }
}

/* ---- the node ---- */

static void add_node_config(const struct writing *w, struct buffer *text)
{
    const struct join_machine *machine = w->machine;
    const Zhurnal__Pairing__V1__Assignment *message = w->assignment->message;
    const char *keys = machine->node.keys;
    text_buffer_add(text,
        "# Written by zhurnalctl join, and yours to change. `man zhurnald` describes each key.\n\n"
        "[node]\ndata = %s\n",
        machine->node.state);
    if (machine->listen != NULL) {
        text_buffer_add(text, "listen = %s\n", machine->listen);
    } else {
        text_buffer_add(text, "listen = 0.0.0.0:%d\n", PAIRING_PORT);
        text_buffer_add(text, "%slisten = [::]:%d\n", machine->has_ipv6 ? "" : "#", PAIRING_PORT);
    }
    /* Only if the cluster has no such setting, because this line would override it for ever. */
    if (message->node->slow_links &&
        signed_settings_value(w->assignment->settings, setting_table[SETTING_LINKS].key) == NULL) {
        text_buffer_add(text, "links = slow\n");
    }
    bool is_new = !message->node->founds && !founding_stands(machine->node.state);
    for (size_t i = 0; is_new && i < message->n_members; i++) {
        if (strcmp(message->members[i], message->node->address) != 0) {
            text_buffer_add(text, "join = %s\n", message->members[i]);
        }
    }
    text_buffer_add(text,
        "\n[tls]\nauthority = %s/ca.pem\ncertificate = %s/node.pem\nkey = %s/node.key\n\n"
        "[backup]\n# Copy this whole directory to another building too.\ndirectory = %s\n"
        "full_every = 30 d\nkeep = 2\n",
        keys, keys, keys, machine->backups);
    if (machine->listen == NULL && machine->is_system) {
        text_buffer_add(text, "\n[metrics]\nlisten = 127.0.0.1:%d\n", PAIRING_PORT + 1);
    }
}

static int found(const struct assignment *assignment, const char *data, struct error *err)
{
    struct founding founding = {.epoch = 1, .level = JOURNAL_LEVEL_MAX};
    struct file_lock lock;
    memcpy(founding.cluster, assignment->cluster, UUID_SIZE);
    int status = founding_add(&founding, assignment->node, assignment->message->node->address, err);
    if (status == STATUS_OK) {
        status = lock_take(&lock, data, err);
    }
    if (status == STATUS_OK) {
        status = founding_install(&founding, data, assignment->node, 0, err);
        lock_release(&lock);
    }
    return status;
}

int join_write_node(
    struct join_machine *machine, const struct assignment *assignment, struct error *err)
{
    const struct join_program *node = &machine->node;
    struct writing w = {.machine = machine, .assignment = assignment, .program = node, .err = err};
    struct buffer config = {0};
    put_credentials(&w, "node", assignment->message->node->certificate);
    put_log_signer(&w);
    put_signed_settings(&w, node->keys);
    make_directory(&w, machine->backups);
    add_node_config(&w, &config);
    put_config(&w, &config, false);
    if (w.status == STATUS_OK && assignment->message->node->founds) {
        w.status = found(assignment, node->state, err);
    }
    give_away(&w, node->keys);
    give_away(&w, node->state);
    give_away(&w, machine->backups);
    return w.status;
}

/* ---- the portal ---- */

static void add_portal_config(const struct writing *w, struct buffer *text)
{
    const struct join_machine *machine = w->machine;
    const Zhurnal__Pairing__V1__Assignment *message = w->assignment->message;
    const char *keys = machine->portal.keys;
    text_buffer_add(text,
        "# Written by zhurnalctl join, and yours to change. `man zhurnal-portal` describes each "
        "key.\n\n[portal]\n");
    if (w->assignment->school != 0) {
        text_buffer_add(text, "school = %" PRIu64 "\n", w->assignment->school);
    }
    text_buffer_add(text, "listen = %s\naddress = https://%s\nkey = %s/portal.key\n",
        machine->portal_listen, message->portal->name, keys);
    for (size_t i = 0; i < message->portal->n_sub_names; i++) {
        text_buffer_add(text, "sub_name = %s\n", message->portal->sub_names[i]);
    }
    if (message->portal->n_sub_names > 0) {
        text_buffer_add(text, "own_sub_name = %s\n", message->portal->own_sub_name);
    }
    text_buffer_add(text, "\n[cluster]\n");
    for (size_t i = 0; i < message->n_members; i++) {
        text_buffer_add(text, "node = %s\n", message->members[i]);
    }
    text_buffer_add(text,
        "authority = %s/ca.pem\ncertificate = %s/frontend.pem\nkey = %s/frontend.key\n"
        "orders = %s/" SIGNED_SETTINGS_FILE "\n\n[proxy]\naddress_header = X-Forwarded-For\n",
        keys, keys, keys, machine->portal.state);
}

int join_write_portal(
    struct join_machine *machine, const struct assignment *assignment, struct error *err)
{
    const Zhurnal__Pairing__V1__PortalAssignment *given = assignment->message->portal;
    const struct join_program *portal = &machine->portal;
    struct writing w = {
        .machine = machine, .assignment = assignment, .program = portal, .err = err};
    struct buffer config = {0};
    put_credentials(&w, "frontend", given->certificate);
    put_vault_key(&w, "portal.key", given->key.data);
    put_signed_settings(&w, portal->state);
    add_portal_config(&w, &config);
    for (size_t i = 0; i < given->n_school_keys; i++) {
        char name[NAME_SIZE];
        uint64_t school = given->school_keys[i]->school;
        (void)snprintf(name, sizeof name, "portal-%" PRIu64 ".key", school);
        put_vault_key(&w, name, given->school_keys[i]->key.data);
        text_buffer_add(
            &config, "\n[school %" PRIu64 "]\nkey = %s/%s\n", school, portal->keys, name);
    }
    put_config(&w, &config, given->n_sub_names > 0 && machine->old_portal.identity.name[0] != '\0');
    give_away(&w, portal->keys);
    give_away(&w, portal->state);
    return w.status;
}
