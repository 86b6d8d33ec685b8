/* zhurnalctl backup save: the node encrypts the backup, and this writes it to a file. */
#include "cli/client/session.h"
#include "cli/repair/backup.h"
#include "proto/codec/field_bytes.h"
#include "storage/backup_file.h"
#include <zhurnal/v1/backup.pb-c.h>

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* How many blocks of a backup have no records: the first and the last. */
enum { EMPTY_BLOCKS = 2 };
/* The longest header that a node writes. */
enum { BEGINNING_MAX = 1024 };

struct saving {
    struct cli_session *session;
    unsigned endpoint;
    struct backup_file *file;
    struct backup_chain chain;        /* The chain of --after, later that of the saved file. */
    uint8_t beginning[BEGINNING_MAX]; /* The header of the last backup of --after. */
    size_t beginning_size;            /* The size of `beginning`. 0: a full backup is wanted. */
    struct progress progress;
    uint64_t end;     /* How many records were received. */
    unsigned empty;   /* How many blocks had no records. */
    struct error err; /* Why the file could not be written, or why a received block is invalid. */
};

/* Says at once if the node sends a full backup instead of an increment: it may take hours. */
static void say_if_full(const struct saving *saving, struct bytes beginning, const char *why)
{
    struct backup_head head;
    struct error err;
    if (saving->beginning_size > 0 && backup_decode_head(beginning, &head, &err) == STATUS_OK &&
        !backup_is_increment(&head)) {
        say("%s. A full backup is saved",
            why[0] != '\0' ? why : "the node does not support incremental backups");
    }
}

static bool take_block(void *arg, const ProtobufCMessage *message, struct bytes encoded)
{
    struct saving *saving = arg;
    const Zhurnal__V1__SaveBackupResponse *response = (const void *)message;
    const struct bytes block = field_bytes(response->block);
    (void)encoded;
    uint64_t end = backup_block_end(block);
    if (saving->end == 0 && end == 0) {
        say_if_full(saving, block, response->why_full);
    }
    saving->empty += end <= saving->end;
    saving->end = end;
    int status = saving->empty <= EMPTY_BLOCKS
        ? backup_file_add(saving->file, block, &saving->err)
        : error_set(&saving->err, STATUS_CORRUPT,
              "the node sends blocks without records: save the backup of another node");
    progress_at(&saving->progress, end);
    return status == STATUS_OK;
}

/* Returns the node that has applied most, and sets *records to that number. Nodes that know a
 * leader are preferred, because a node that has lost a part of its log knows none. */
static unsigned choose_node(struct saving *saving, uint64_t *records)
{
    unsigned chosen = 0;
    bool follows = false;
    uint64_t crashed_index = 0;
    *records = 0;
    for (unsigned i = 0; i < saving->session->context->endpoint_count; i++) {
        struct rpc_answer answer;
        const Zhurnal__V1__StatusResponse *status = session_status(saving->session, i, &answer);
        const Zhurnal__V1__GroupStatus *group =
            status != NULL && status->n_groups > 0 ? status->groups[0] : NULL;
        bool here = group != NULL && group->leader != 0;
        if (group != NULL && here >= follows &&
            (here > follows || group->applied_index > *records)) {
            *records = group->applied_index;
            crashed_index = group->crashed_index;
            chosen = i;
            follows = here;
        }
        rpc_answer_deinit(&answer);
    }
    if (crashed_index != 0) {
        say("the node has stopped applying entries, so the backup ends before index %" PRIu64,
            crashed_index);
    }
    return chosen;
}

static int receive(struct saving *saving, bool clear, uint64_t records)
{
    Zhurnal__V1__SaveBackupRequest request = ZHURNAL__V1__SAVE_BACKUP_REQUEST__INIT;
    struct session_stream stream = {.take = take_block, .arg = saving};
    request.clear = clear;
    request.writes_list = true;
    request.after = (ProtobufCBinaryData){.data = saving->beginning, .len = saving->beginning_size};
    progress_begin(&saving->progress, "saving", records);
    if (!session_stream(saving->session, saving->endpoint, &request.base, &stream)) {
        say("%s", stream.sentence);
        return EXIT_REFUSED;
    }
    progress_end(&saving->progress);
    if (saving->err.status != STATUS_OK) {
        return say_error(&saving->err);
    }
    return stream.code == GRPC_OK ? EXIT_OK : say_failure(stream.code, stream.sentence);
}

/* ---- the previous backup ---- */

static int read_beginning(struct saving *saving, const char *path, struct error *err)
{
    struct backup backup;
    int status = backup_open(&backup, path, err);
    if (status != STATUS_OK) {
        return status;
    }
    const size_t size = backup.at < BEGINNING_MAX ? (size_t)backup.at : BEGINNING_MAX;
    backup_close(&backup);
    FILE *file = fopen(path, "re");
    saving->beginning_size = file != NULL ? fread(saving->beginning, 1, size, file) : 0;
    if (file != NULL) {
        (void)fclose(file);
    }
    return saving->beginning_size == size ? STATUS_OK
                                          : error_set(err, STATUS_IO, "cannot read %s", path);
}

/* If --after is unusable, a full backup is saved, because the command may run unattended. But a
 * missing path is refused: that mistake would cost a full backup every day. */
static int find_last(struct saving *saving, const char *after)
{
    struct error err;
    if (access(after, R_OK) != 0) {
        say("cannot open %s: %s", after, strerrordesc_np(errno));
        return EXIT_REFUSED;
    }
    const int code = backup_find(
        &saving->chain, (struct backup_paths){.at = &after, .count = 1, .is_quiet = true});
    if (code != EXIT_OK || saving->chain.last->is_cut) {
        say("%s has no complete chain to continue. A full backup is saved", after);
        return EXIT_OK;
    }
    return read_beginning(saving, saving->chain.last->path, &err) == STATUS_OK ? EXIT_OK
                                                                               : say_error(&err);
}

/* ---- the saved file ---- */

static int verify_fresh(struct saving *saving)
{
    struct backup backup;
    struct error *err = &saving->err;
    int status = backup_file_flush(saving->file, err);
    status = status == STATUS_OK ? backup_open(&backup, saving->file->fresh, err) : status;
    if (status != STATUS_OK) {
        return status;
    }
    progress_begin(&saving->progress, "verifying", backup.head.last_index);
    do {
        status = backup_next(&backup, err);
        progress_at(&saving->progress, backup.first + backup.count);
    } while (status == STATUS_OK && backup.count > 0);
    progress_end(&saving->progress);
    backup_close(&backup);
    return status;
}

/* Gives the file its name, and makes it the last backup of saving->chain. */
static int install(struct saving *saving)
{
    struct backup_chain *chain = &saving->chain;
    struct backup_catalogue *catalogue = &chain->catalogue;
    int status = backup_file_install(saving->file, &saving->err);
    if (status == STATUS_OK) {
        status = backup_catalogue_add_file(catalogue, saving->file->path, &saving->err);
    }
    return status == STATUS_OK
        ? backup_chain_take(chain, &catalogue->links[catalogue->count - 1], &saving->err)
        : status;
}

/* Warns if a restore of the saved file would not find the earlier backups of its chain. */
static void say_if_apart(const struct backup_chain *saved)
{
    struct backup_chain found = {0};
    struct error err;
    if (saved->count > 1 && backup_chain_open(&found, saved->last->path, &err) != STATUS_OK) {
        say("%s is an incremental backup that is not stored with its chain, and cannot be restored "
            "alone: keep it beside %s, or name both to verify and restore",
            saved->last->path, saved->links[saved->count - 2]->path);
    }
    backup_chain_close(&found);
}

/* The journal is already saved at this point, even if its homework files cannot be saved. */
static int add_files(struct saving *saving, const struct context *context)
{
    struct backup_files files = {0};
    say_if_apart(&saving->chain);
    int code = backup_files_save(&files, &saving->chain, saving->session, saving->endpoint);
    int printed = backup_print(context, &saving->chain, &files, NULL);
    free(files.list.at);
    return code != EXIT_OK ? code : printed;
}

int backup_receive(
    struct cli_session *session, unsigned endpoint, const char *after, struct backup_file *file)
{
    struct saving saving = {.session = session, .endpoint = endpoint, .file = file};
    if (after != NULL && read_beginning(&saving, after, &saving.err) != STATUS_OK) {
        return say_error(&saving.err);
    }
    const int code = receive(&saving, false, 0);
    return code != EXIT_OK || verify_fresh(&saving) == STATUS_OK ? code : say_error(&saving.err);
}

int backup_save(
    const struct context *context, const struct backup_options *options, const char *path)
{
    static struct cli_session session;
    static struct backup_file file;
    static struct saving saving = {.session = &session, .file = &file};
    uint64_t records = 0;
    int code = session_open(&session, context);
    if (code != EXIT_OK) {
        return code;
    }
    if (backup_file_create(&file, path, &saving.err) != STATUS_OK) {
        code = say_error(&saving.err);
    } else if (options->after != NULL) {
        code = find_last(&saving, options->after);
    }
    if (code == EXIT_OK) {
        saving.endpoint = choose_node(&saving, &records);
        code = receive(&saving, options->clear, records);
    }
    if (code == EXIT_OK) {
        code = verify_fresh(&saving) == STATUS_OK && install(&saving) == STATUS_OK
            ? add_files(&saving, context)
            : say_error(&saving.err);
    }
    backup_file_abandon(&file);
    backup_chain_close(&saving.chain);
    session_close(&session);
    return code;
}
