/* backup save also downloads the homework files. The node encrypts them, and this stores them. */
#include "base/buffer.h"
#include "base/directory.h"
#include "cli/common/progress.h"
#include "cli/repair/backup_files.h"
#include <zhurnal/v1/backup.pb-c.h>

#include <stdlib.h>

struct pulling {
    struct backup_files *files;
    const struct backup_chain *chain;
    const struct backup_head *head; /* The header of the chain's last backup. */
    struct backup_copies copies;
    struct cli_session *session;
    unsigned endpoint;
    struct progress progress;
    /* The state of the running call. */
    size_t most; /* The size limit of the copy, in bytes. */
    struct buffer copy;
    bool is_lost;
    struct session_stream stream;
};

/* Makes one call. `take` returns false for an invalid message, or if memory runs out. */
static void call(struct pulling *p, const ProtobufCMessage *request,
    bool (*take)(void *arg, const ProtobufCMessage *message, struct bytes encoded))
{
    p->stream = (struct session_stream){.take = take, .arg = p};
    if (!session_stream(p->session, p->endpoint, request, &p->stream)) {
        p->stream.code = GRPC_INTERNAL;
    }
    p->is_lost = !p->stream.is_cancelled && !p->stream.is_answered;
    if (p->stream.is_cancelled) {
        p->stream.code = GRPC_INTERNAL;
        (void)snprintf(
            p->stream.sentence, sizeof p->stream.sentence, "the answer of the node cannot be used");
    }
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

static bool on_listed(void *p, const ProtobufCMessage *message, struct bytes encoded)
{
    const Zhurnal__V1__ListBackupFilesResponse *response = (const void *)message;
    (void)encoded;
    for (size_t i = 0; i < response->n_files; i++) {
        if (!take_listed(p, response->files[i])) {
            return false;
        }
    }
    return true;
}

/* Returns the files listed by earlier backups of the chain in this directory. Backups in other
 * directories do not count, because they keep no copies here. */
static struct stored_files listed_before(const struct pulling *p)
{
    struct stored_files listed = {0};
    for (size_t i = 0; i + 1 < p->chain->count; i++) {
        const struct backup_link *link = p->chain->links[i];
        struct backup_copies copies;
        if (backup_copies_init(&copies, link->path, &link->head, NULL) == STATUS_OK &&
            directory_is_same(copies.directory, p->copies.directory)) {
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
            status = error_no_memory(err);
        }
    }
    if (status == STATUS_OK && (fresh.count > 0 || p->head->has_list)) {
        status = backup_copies_write_list(&p->copies, &fresh, err);
    }
    free(before.at);
    free(fresh.at);
    return status;
}

/* Downloads the list of files. A node that does not know this call has no files. */
static int pull_list(struct pulling *p)
{
    Zhurnal__V1__ListBackupFilesRequest request = ZHURNAL__V1__LIST_BACKUP_FILES_REQUEST__INIT;
    struct error err;
    request.min_index = p->head->last_index;
    call(p, &request.base, on_listed);
    if (p->stream.code != GRPC_OK && p->stream.code != GRPC_UNIMPLEMENTED) {
        say("the journal is saved, but its homework files are not");
        return say_failure(p->stream.code, p->stream.sentence);
    }
    return write_list(p, &err) == STATUS_OK ? EXIT_OK : say_error(&err);
}

/* ---- the copies ---- */

static bool on_piece(void *arg, const ProtobufCMessage *message, struct bytes encoded)
{
    struct pulling *p = arg;
    const ProtobufCBinaryData data = ((const Zhurnal__V1__SaveBackupFileResponse *)message)->data;
    (void)encoded;
    return data.len > 0 && data.len <= p->most - p->copy.size &&
        buffer_append(&p->copy, data.data, data.len) == STATUS_OK;
}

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
        call(p, &request.base, on_piece);
    }
    if (p->stream.code == GRPC_NOT_FOUND) {
        bool is_noted =
            backup_copies_write(&p->copies, file, bytes_of(NULL, 0), 0, why) == STATUS_OK;
        return is_noted ? COPY_DELETED : COPY_MISSING;
    }
    if (p->stream.code != GRPC_OK ||
        !backup_copy_is_whole(p->head->sealed, file, buffer_bytes(&p->copy))) {
        error_set(why, STATUS_UNAVAILABLE, "%s",
            p->stream.code != GRPC_OK ? p->stream.sentence : "the node has sent a damaged copy");
        return COPY_MISSING;
    }
    if (backup_copies_write(&p->copies, file, buffer_bytes(&p->copy), BLOB_LEAVES, why) !=
        STATUS_OK) {
        return COPY_MISSING;
    }
    p->files->written++;
    return COPY_GOOD;
}

/* Downloads each file that has no good copy yet. Existing copies are read to verify them. */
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
