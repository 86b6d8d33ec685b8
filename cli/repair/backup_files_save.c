/* backup save gets the files of homework too. The node encrypts them, and this writes what comes.
 */
#include "base/buffer.h"
#include "cli/common/progress.h"
#include "cli/repair/backup_files.h"
#include <zhurnal/v1/backup.pb-c.h>

#include <stdlib.h>
#include <sys/stat.h>

struct pulling {
    struct backup_files *files;
    const struct backup_chain *chain;
    const struct backup_head *head; /* Of its last link. */
    struct backup_copies copies;
    struct cli_session *session;
    unsigned endpoint;
    struct progress progress;
    /* Of the call that runs. */
    size_t most; /* Bytes that the copy may have. */
    struct buffer copy;
    bool is_bad; /* The node has sent what it should not, or there was no memory for it. */
    bool is_lost;
    enum grpc_code code;
    char sentence[RPC_SENTENCE_MAX];
};

static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct pulling *p = rpc_stream_user(stream);
    p->code = p->is_bad ? GRPC_INTERNAL : result->code;
    p->is_lost = !p->is_bad && !result->answered;
    (void)snprintf(p->sentence, sizeof p->sentence, "%s",
        p->is_bad ? "the answer of the node cannot be used" : result->sentence);
    uv_stop(&p->session->loop);
}

static void call(
    struct pulling *p, struct rpc_stream_options options, const ProtobufCMessage *request)
{
    struct rpc_channel *channel = session_channel(p->session, p->endpoint);
    options.on_status = on_status;
    options.user = p;
    p->is_bad = false;
    if (channel != NULL && rpc_unary_start(channel, &options, request) != NULL) {
        (void)uv_run(&p->session->loop, UV_RUN_DEFAULT); /* on_status() stops it. */
        return;
    }
    p->code = GRPC_INTERNAL;
    p->is_lost = true;
    (void)snprintf(p->sentence, sizeof p->sentence, "the call cannot be made");
}

/* ---- the list ---- */

static bool take_listed(struct pulling *p, const Zhurnal__V1__BackupFile *listed)
{
    struct stored_file file = {.school = listed->school, .size = listed->size};
    if (listed->sha256.len != SHA256_SIZE || file.size == 0 || file.size > STORED_FILE_MAX) {
        return false;
    }
    memcpy(file.sha256, listed->sha256.data, SHA256_SIZE);
    if (listed->deleted_by_head) {
        p->files->is_purge_left |= !backup_copies_purge(p->copies.directory, &file);
    }
    return listed->deleted_by_head || stored_files_add(&p->files->list, &file);
}

static void on_listed(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    struct pulling *p = rpc_stream_user(stream);
    const Zhurnal__V1__ListBackupFilesResponse *response = (const void *)message;
    (void)encoded;
    for (size_t i = 0; i < response->n_files && !p->is_bad; i++) {
        p->is_bad = !take_listed(p, response->files[i]);
    }
    if (p->is_bad) {
        rpc_stream_cancel(stream);
    }
}

static bool is_same_directory(const char *one, const char *other)
{
    struct stat a;
    struct stat b;
    return stat(one, &a) == 0 && stat(other, &b) == 0 && a.st_dev == b.st_dev &&
        a.st_ino == b.st_ino;
}

/* What the earlier links in this directory have listed. Links elsewhere keep no copy here. */
static struct stored_files listed_before(const struct pulling *p)
{
    struct stored_files listed = {0};
    for (size_t i = 0; i + 1 < p->chain->count; i++) {
        const struct backup_link *link = p->chain->links[i];
        struct backup_copies copies;
        if (backup_copies_init(&copies, link->path, &link->head, NULL) == STATUS_OK &&
            is_same_directory(copies.directory, p->copies.directory)) {
            (void)backup_copies_read_list(&copies, &listed);
        }
    }
    if (listed.count > 1) {
        qsort(listed.at, listed.count, sizeof *listed.at, stored_file_compare);
    }
    return listed;
}

static int write_list(const struct pulling *p, struct error *err)
{
    const struct stored_files *all = &p->files->list;
    struct stored_files before = listed_before(p);
    struct stored_files fresh = {0};
    int status = STATUS_OK;
    for (size_t i = 0; i < all->count && status == STATUS_OK; i++) {
        const bool is_listed = before.count > 0 &&
            bsearch(&all->at[i], before.at, before.count, sizeof *before.at, stored_file_compare) !=
                NULL;
        if (!is_listed && !stored_files_add(&fresh, &all->at[i])) {
            status = error_set(err, STATUS_NO_MEMORY, "%s", status_text(STATUS_NO_MEMORY));
        }
    }
    if (status == STATUS_OK && (fresh.count > 0 || p->head->has_list)) {
        status = backup_copies_write_list(&p->copies, &fresh, err);
    }
    free(before.at);
    free(fresh.at);
    return status;
}

/* A node that does not know the call has no files. */
static int pull_list(struct pulling *p)
{
    Zhurnal__V1__ListBackupFilesRequest request = ZHURNAL__V1__LIST_BACKUP_FILES_REQUEST__INIT;
    struct error err;
    request.min_index = p->head->last_index;
    call(p,
        (struct rpc_stream_options){.path = "/zhurnal.v1.BackupService/ListBackupFiles",
            .response = &zhurnal__v1__list_backup_files_response__descriptor,
            .on_message = on_listed},
        &request.base);
    if (p->code != GRPC_OK && p->code != GRPC_UNIMPLEMENTED) {
        say("the journal is saved, but its files of homework are not");
        return say_failure(p->code, p->sentence);
    }
    return write_list(p, &err) == STATUS_OK ? EXIT_OK : say_error(&err);
}

/* ---- the copies ---- */

static void on_piece(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    struct pulling *p = rpc_stream_user(stream);
    const ProtobufCBinaryData data = ((const Zhurnal__V1__SaveBackupFileResponse *)message)->data;
    (void)encoded;
    p->is_bad = p->is_bad || data.len == 0 || data.len > p->most - p->copy.size ||
        buffer_append(&p->copy, data.data, data.len) != STATUS_OK;
    if (p->is_bad) {
        rpc_stream_cancel(stream);
    }
}

/* *why: the reason, if the copy is missing. */
static enum backup_copy_state pull_copy(
    struct pulling *p, const struct stored_file *file, struct error *why)
{
    Zhurnal__V1__SaveBackupFileRequest request = ZHURNAL__V1__SAVE_BACKUP_FILE_REQUEST__INIT;
    request.school = file->school;
    request.sha256 = (ProtobufCBinaryData){.data = (uint8_t *)file->sha256, .len = SHA256_SIZE};
    request.recipient = (ProtobufCBinaryData){
        .data = (uint8_t *)p->head->recipient, .len = p->head->sealed ? BACKUP_CIPHER_KEY_SIZE : 0};
    p->most = backup_copy_size(p->head->sealed, file->size);
    p->copy.size = 0;
    if (!p->is_lost) {
        call(p,
            (struct rpc_stream_options){.path = "/zhurnal.v1.BackupService/SaveBackupFile",
                .response = &zhurnal__v1__save_backup_file_response__descriptor,
                .on_message = on_piece},
            &request.base);
    }
    if (p->code == GRPC_NOT_FOUND) {
        bool is_noted =
            backup_copies_write(&p->copies, file, bytes_of(NULL, 0), 0, why) == STATUS_OK;
        return is_noted ? COPY_DELETED : COPY_MISSING;
    }
    if (p->code != GRPC_OK ||
        !backup_copy_is_whole(p->head->sealed, file, buffer_bytes(&p->copy))) {
        error_set(why, STATUS_UNAVAILABLE, "%s",
            p->code != GRPC_OK ? p->sentence : "the node has sent a damaged copy");
        return COPY_MISSING;
    }
    if (backup_copies_write(&p->copies, file, buffer_bytes(&p->copy), BLOB_LEAVES, why) !=
        STATUS_OK) {
        return COPY_MISSING;
    }
    p->files->written++;
    return COPY_GOOD;
}

/* A copy that is there is read again, as the backup itself is. */
static void pull_copies(struct pulling *p)
{
    progress_begin(&p->progress, "saving", p->files->list.count);
    p->progress.unit = "files";
    for (size_t i = 0; i < p->files->list.count; i++) {
        const struct stored_file *file = &p->files->list.at[i];
        struct error why = {0};
        enum backup_copy_state state = backup_copies_read(&p->copies, file, NULL, NULL);
        state = state == COPY_GOOD ? state : pull_copy(p, file, &why);
        if (state == COPY_MISSING) {
            progress_end(&p->progress);
        }
        backup_files_count(p->files, file, state, why.text);
        progress_at(&p->progress, i);
    }
    progress_end(&p->progress);
}

int backup_files_save(struct backup_files *files, const struct backup_chain *chain,
    struct cli_session *session, unsigned endpoint)
{
    struct pulling p = {.files = files,
        .chain = chain,
        .head = &chain->last->head,
        .session = session,
        .endpoint = endpoint};
    struct error err;
    int code = backup_copies_init(&p.copies, chain->last->path, p.head, &err) == STATUS_OK
        ? pull_list(&p)
        : say_error(&err);
    if (code != EXIT_OK) {
        return code;
    }
    (void)backup_copies_clean(&p.copies);
    pull_copies(&p);
    buffer_deinit(&p.copy);
    if (backup_files_lacking(files) > 0) {
        say("the journal is saved, but not all of its files. The next backup into this directory "
            "gets only what is missing");
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}
