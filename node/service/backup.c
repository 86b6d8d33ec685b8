/* SaveBackup sends a backup of the log, block by block. The pool reads the next block when the
 * client has taken the last one. Encrypting is done here, so that an operator never gets clear
 * text. */

#include "node/service/backup.h"

#include "base/version.h"
#include "journal/entry/leaf.h"
#include "journal/files/file_rows.h"
#include "node/service/read.h"
#include "proto/codec/field_bytes.h"
#include "rpc/certs/copy_identity.h"
#include "storage/crash_note.h"
#include <zhurnal/v1/backup.pb-c.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { STEP_RECORDS = 2048 };

struct backup_read {
    struct read read;
    struct backup_recipient recipient;
    int64_t trusted_ms;
    struct backup_head head;
    struct backup_digest digest;
    struct hash_check hashes;
    bool is_comparing; /* It is not known yet whether this increment continues the chain. */
    struct backup_writer writer; /* Its `log` is NULL until the backup has begun. */
    uint8_t *block;              /* NULL: none waits to be sent. */
    size_t size;
    struct error why_full; /* Why the backup is a full one. Sent with the first block. */
};

struct backup_recipient backup_recipient_of(const struct service *service)
{
    struct backup_recipient recipient = {.is_set = service->backup_recipient != NULL};
    if (recipient.is_set) {
        memcpy(recipient.key, service->backup_recipient, sizeof recipient.key);
    }
    return recipient;
}

/* ---- the digest of a chain ---- */

struct backup_digest backup_digest_of(const struct backup_head *last)
{
    struct backup_digest digest = {.index = last->last_index};
    memcpy(digest.value, last->digest, SHA256_SIZE);
    return digest;
}

static bool hash_verdict(struct txn *views, struct journal *journal, const struct record *record,
    struct arena *arena, uint8_t hash[SHA256_SIZE])
{
    struct verdict verdict;
    if (!record_is_entry(record->kind)) {
        sha256_of(bytes_of("", 0), hash);
        return true;
    }
    bool is_found = journal_verdict(views, journal, record->index, arena, &verdict);
    if (is_found) {
        verdict_hash(&verdict, hash);
    }
    arena_reset(arena);
    return is_found;
}

int backup_digest_extend(struct backup_digest *digest, const struct backup_head *head,
    const struct journal_reader *reader, struct error *err)
{
    struct arena arena;
    bool is_read = true;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    for (unsigned i = 0; is_read && i < STEP_RECORDS && digest->index < head->last_index; i++) {
        struct record record;
        uint8_t hash[SHA256_SIZE];
        uint8_t leaf[SHA256_SIZE];
        is_read = log_read(reader->log, ++digest->index, &record) &&
            hash_verdict(reader->views, reader->journal, &record, &arena, hash);
        if (is_read) {
            leaf_hash(reader->journal->group, &record, hash, leaf);
            digest_extend(digest->value, leaf);
        }
    }
    return is_read ? STATUS_OK
                   : error_set(err, STATUS_CORRUPT, "the new records or verdicts cannot be read");
}

int backup_digest_compare(
    const struct backup_digest *digest, const struct backup_head *head, struct error *err)
{
    return memcmp(digest->value, head->digest, SHA256_SIZE) == 0
        ? STATUS_OK
        : error_set(err, STATUS_PRECONDITION,
              "the records of the last backup chain differ from those of the log");
}

/* ---- the hashes of a full backup ---- */

int backup_compare_hashes(struct hash_check *check, const struct backup_writer *writer,
    const struct journal_reader *reader, struct log_differs *differs, struct error *err)
{
    uint64_t index = check->index;
    bool is_same = backup_is_increment(&writer->head) || log_differs_index(differs) == 0;
    while (is_same && !backup_is_increment(&writer->head) && index + 1 < writer->next) {
        struct record record;
        if (!log_read(reader->log, ++index, &record)) {
            return error_set(
                err, STATUS_CORRUPT, "the log cannot be read at index %" PRIu64, index);
        }
        is_same = hash_check_record(check, reader->views, reader->journal, &record);
        if (is_same && index == writer->head.last_index) {
            is_same = hash_check_end(check, reader->views, reader->journal) &&
                memcmp(check->digest, writer->head.digest, SHA256_SIZE) == 0;
        }
    }
    const int status = reader->views->status;
    if (is_same || status != STATUS_OK) {
        return error_set(err, status, "%s", status_text(status));
    }
    if (log_differs_index(differs) == 0) {
        log_differs_note(differs, index);
    }
    return error_set(err, STATUS_CORRUPT,
        "the log differs from its hashes at index %" PRIu64 " or before, so no full backup is made "
        "of it. Keep the older backups, and save one from another member",
        log_differs_index(differs));
}

/* ---- reading, on the pool ---- */

static bool stop_walk(void *arg, uint64_t index, const struct stored_file *file)
{
    (void)arg, (void)index, (void)file;
    return false;
}

/* Whether a file was ever uploaded. Until then, a backup needs no files beside it. */
static bool has_had_files(const struct journal_reader *reader)
{
    struct facts facts;
    struct arena arena;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    facts_init(&facts, reader->views, reader->journal->facts, &arena, 0);
    const bool is_found = !file_rows_each_change(&facts, 0, stop_walk, NULL);
    arena_reset(&arena);
    return is_found;
}

int backup_describe(const struct state_identity *own, const struct log *log,
    const struct journal_reader *reader, const struct backup_recipient *recipient,
    struct backup_head *head)
{
    const struct journal_progress state = journal_progress(reader->views, reader->journal);
    *head = (struct backup_head){.has_list = has_had_files(reader)};
    int status = reader->views->status;
    memcpy(head->digest, state.digest, SHA256_SIZE);
    head->last_index = state.index;
    head->last_term = log_term(reader->log, state.index);
    head->newest_ms = state.last_stamp_ms;
    head->scrubbed_index = log_scrubbed(log);
    head->made_at_ms = reader->now_ms;
    head->epoch = own->epoch;
    head->group = own->group;
    head->node = own->node;
    (void)snprintf(head->version, sizeof head->version, "%s", zhurnal_version);
    memcpy(head->cluster, own->cluster, UUID_SIZE);
    head->sealed = recipient->is_set;
    memcpy(head->recipient, recipient->key, BACKUP_CIPHER_KEY_SIZE);
    return status == STATUS_OK ? log_reader_status(reader->log) : status;
}

static int make_head(struct backup_read *backup, const struct journal_reader *reader)
{
    struct read *read = &backup->read;
    const Zhurnal__V1__SaveBackupRequest *request = (const void *)read->request;
    struct backup_head last;
    int status = backup_describe(&read->service->store->state.identity,
        group_log(read->service->group), reader, &backup->recipient, &backup->head);
    backup->head.agreed_ms = backup->trusted_ms;
    backup->head.sealed = !request->clear;
    backup->head.has_list &= request->writes_list != 0;
    if (status != STATUS_OK || request->after.len == 0) {
        return status;
    }
    const struct bytes after = field_bytes(request->after);
    status = backup_decode_head(after, &last, &read->err);
    if (status != STATUS_OK) {
        return error_wrap(&read->err, status == STATUS_CORRUPT ? STATUS_INVALID : status, "after");
    }
    backup->digest = backup_digest_of(&last);
    backup->is_comparing = backup_follow(&backup->head, &last, group_log(read->service->group),
                               &backup->why_full) == STATUS_OK;
    return STATUS_OK;
}

/* Goes on checking that the increment continues the chain. If not, a full backup is sent. */
static void compare_some(struct backup_read *backup, const struct journal_reader *reader)
{
    struct backup_head *head = &backup->head;
    int status = backup_digest_extend(&backup->digest, head, reader, &backup->why_full);
    backup->is_comparing = status == STATUS_OK && backup->digest.index < head->last_index;
    if (status == STATUS_OK && !backup->is_comparing) {
        status = backup_digest_compare(&backup->digest, head, &backup->why_full);
    }
    if (status != STATUS_OK) {
        head->previous = (struct backup_previous){0};
    }
}

static int run_block(struct read *read, const struct journal_reader *reader)
{
    struct backup_read *backup = (struct backup_read *)read;
    if (backup->writer.log == NULL) {
        int status = backup->is_comparing ? STATUS_OK : make_head(backup, reader);
        if (backup->is_comparing) {
            compare_some(backup, reader);
        }
        if (status != STATUS_OK || backup->is_comparing) {
            return status;
        }
        backup_begin(&backup->writer, &backup->head, group_log(read->service->group));
    }
    const int status = backup_make(&backup->writer, &backup->block, &backup->size, &read->err);
    return status == STATUS_OK ? backup_compare_hashes(&backup->hashes, &backup->writer, reader,
                                     read->service->log_differs, &read->err)
                               : status;
}

/* ---- sending, on the loop ---- */

static void drop_block(struct backup_read *backup)
{
    free(backup->block);
    backup->block = NULL;
    (void)rpc_call_use(backup->read.call, 0);
}

/* Sends the block and then reads the next one. If the client is slow, on_writable goes on. */
static void go_on(struct backup_read *backup)
{
    struct rpc_call *call = backup->read.call;
    Zhurnal__V1__SaveBackupResponse response = ZHURNAL__V1__SAVE_BACKUP_RESPONSE__INIT;
    if (backup->block == NULL) {
        rpc_call_finish(call, GRPC_OK, NULL, bytes_of(NULL, 0));
        return;
    }
    if (!rpc_call_writable(call)) {
        return;
    }
    response.block.data = backup->block;
    response.block.len = backup->size;
    response.why_full = backup->why_full.text;
    response.age_ms = read_age_ms(&backup->read);
    response.age_case = response.age_ms != RPC_AGE_UNKNOWN
        ? ZHURNAL__V1__SAVE_BACKUP_RESPONSE__AGE_AGE_MS
        : ZHURNAL__V1__SAVE_BACKUP_RESPONSE__AGE__NOT_SET;
    read_use(&backup->read);
    int status = rpc_call_send(call, &response.base);
    backup->why_full.text[0] = '\0';
    drop_block(backup);
    if (status == STATUS_OK && rpc_call_is_open(call)) {
        read_at(&backup->read, 0);
    }
    read_release(&backup->read);
}

static void block_done(struct read *read)
{
    struct backup_read *backup = (struct backup_read *)read;
    if (backup->is_comparing) {
        read_at(read, 0);
    } else if (read_keep(read, backup->size)) {
        go_on(backup);
    }
}

static void on_end(struct read *read)
{
    drop_block((struct backup_read *)read);
}

static const struct read_hooks hooks = {.run = run_block, .done = block_done, .end = on_end};

/* ---- the call ---- */

int backup_check_caller(
    const struct service *service, const struct identity *identity, bool clear, struct error *err)
{
    if (identity == NULL) {
        return error_set(err, STATUS_UNAUTHENTICATED, "the call has no certificate");
    }
    if (identity_audits_some(identity)) {
        return error_set(err, STATUS_DENIED,
            "a backup holds all schools, and this auditor reads only some: use zhurnalctl archive");
    }
    const bool gets_encrypted = identity->kind == IDENTITY_OPERATOR || identity_is_copy(identity);
    if (identity->kind != IDENTITY_AUDITOR && (clear || !gets_encrypted)) {
        return error_set(err, STATUS_DENIED, "%s",
            clear ? "only an auditor gets a backup that is not encrypted"
                  : "backups are for operators and auditors");
    }
    return clear || service->backup_recipient != NULL
        ? STATUS_OK
        : error_set(err, STATUS_PRECONDITION,
              "this node does not know for whom to encrypt a backup. Make a key with zhurnalctl "
              "backup key, and name it by zhurnalctl backup recipient, or set recipient under "
              "[backup] in the configuration of the nodes");
}

static void start(struct read *read)
{
    read->has_end = true; /* The first block chooses the last index. */
    read_use(read);
    /* Send the headers now: a rebuild of the views may delay the first block. */
    rpc_call_take_up(read->call);
    if (rpc_call_is_open(read->call)) { /* Otherwise memory ran out, and the call has ended. */
        const uint64_t committed = group_status(read->service->group).driver.commit_index;
        const uint64_t stop = crash_note_stop();
        read_at(read, stop != 0 && stop <= committed ? stop - 1 : committed);
    }
    read_release(read);
}

static void on_save(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    const struct service *service = rpc_call_context(call);
    const Zhurnal__V1__SaveBackupRequest *request = (const void *)message;
    struct error err;
    (void)encoded;
    if (backup_check_caller(service, rpc_call_identity(call), request->clear, &err) != STATUS_OK) {
        read_fail(call, message, &err);
        return;
    }
    struct backup_read *backup = read_begin(call, message, &hooks, sizeof *backup);
    if (backup != NULL) {
        backup->recipient = backup_recipient_of(service);
        backup->trusted_ms = group_trusted_ms(service->group);
        read_start(&backup->read, start);
    }
}

static void on_writable(struct rpc_call *call)
{
    struct backup_read *backup = rpc_call_user(call);
    if (backup != NULL && !read_is_busy(&backup->read)) {
        go_on(backup);
    }
}

static const struct rpc_method methods[] = {
    {.path = "/zhurnal.v1.BackupService/SaveBackup",
        .kind = RPC_SERVER_STREAM,
        .request_max = SERVICE_QUERY_MAX,
        .request = &zhurnal__v1__save_backup_request__descriptor,
        .on_message = on_save,
        .on_writable = on_writable,
        .on_done = read_on_done},
};

int service_backup_register(struct service *service, struct rpc_server *server)
{
    const int status =
        rpc_server_register(server, methods, sizeof methods / sizeof *methods, service);
    return status == STATUS_OK ? backup_copy_register(service, server) : status;
}
