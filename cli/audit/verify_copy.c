#include "cli/audit/verify_copy.h"

#include "cli/repair/backup.h"
#include "storage/disk/lock.h"
#include "storage/log.h"
#include "storage/state.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- a node that runs ---- */

static void add_digest(struct verify_copy *copy, uint64_t index, const ProtobufCBinaryData *digest)
{
    size_t room = sizeof copy->digests / sizeof *copy->digests;
    if (index > 0 && digest->len == SHA256_SIZE && copy->digest_count < room) {
        copy->digests[copy->digest_count].index = index;
        memcpy(copy->digests[copy->digest_count++].digest, digest->data, SHA256_SIZE);
    }
}

static int describe_node(struct verify_copy *copy, struct cli_session *session)
{
    struct rpc_answer answer;
    const Zhurnal__V1__StatusResponse *status = session_status(session, copy->endpoint, &answer);
    int code = EXIT_OK;
    if (status == NULL || status->n_groups == 0 || status->cluster.len != UUID_SIZE) {
        say("%s cannot be verified: %s", copy->name, answer.sentence);
        say("to verify the other nodes without it, name them with --endpoint");
        code = EXIT_UNREACHABLE;
    } else {
        const Zhurnal__V1__GroupStatus *group = status->groups[0];
        copy->node = status->node;
        (void)session_name_node(session, copy->endpoint, status->node, copy->host);
        copy->group = group->group;
        copy->last = group->applied_index;
        memcpy(copy->cluster, status->cluster.data, UUID_SIZE);
        add_digest(copy, group->applied_index, &group->digest);
        for (size_t i = 0; i < group->n_digests; i++) {
            add_digest(copy, group->digests[i]->index, &group->digests[i]->digest);
        }
        comparison_add_node(copy->comparison, session, copy->endpoint, status);
        session_warn_of_crash(session, copy->endpoint);
    }
    rpc_answer_deinit(&answer);
    return code;
}

static int read_node(const struct verify_copy *copy, struct cli_session *session,
    const struct records_taker *taker, struct error *err)
{
    const Zhurnal__V1__ReplayRequest request = records_request_all(copy->last);
    return records_read(session, copy->endpoint, &request, taker, err);
}

/* ---- a data directory ---- */

struct opened {
    struct file_lock lock;
    struct log_files files;
    struct log log;
};

/* Takes the lock, which fails if the node is running. Nothing in the directory is changed. */
static int open_directory(struct opened *opened, const struct verify_copy *copy, struct error *err)
{
    char path[CLI_PATH_SIZE];
    const struct log_options options = {.must_exist = true};
    snprintf(path, sizeof path, "%s/log", copy->directory);
    int status = lock_take(&opened->lock, copy->directory, err);
    if (status == STATUS_OK) {
        status = log_files_open(&opened->files, path, &options, err);
    }
    if (status == STATUS_OK) {
        status = log_open(&opened->log, &opened->files, copy->group, err);
    }
    return status == STATUS_OK ? log_check_end(&opened->log, err) : status;
}

static void close_directory(struct opened *opened)
{
    log_files_close(&opened->files);
    lock_release(&opened->lock);
}

static int describe_directory(struct verify_copy *copy)
{
    char path[CLI_PATH_SIZE];
    struct state_identity identity;
    struct opened opened = {0};
    struct error err;
    snprintf(path, sizeof path, "%s/state", copy->directory);
    int status = state_identify(path, &identity);
    if (status == STATUS_CORRUPT) {
        say("%s is damaged, so it does not say whose log this is", path);
        return EXIT_REFUSED;
    }
    if (status != STATUS_OK) {
        say("%s is not the data directory of a node: %s", copy->directory, status_text(status));
        return EXIT_WRONG_USE;
    }
    copy->node = identity.node;
    copy->group = identity.group;
    memcpy(copy->cluster, identity.cluster, UUID_SIZE);
    status = open_directory(&opened, copy, &err);
    if (status == STATUS_OK) {
        struct log_reader reader;
        log_reader_open(&reader, &opened.log);
        const struct log_bounds bounds = log_bounds(&reader);
        /* A scrub proves that its erasure record is committed, even if the log's commit marker is
         * still before it. So read at least up to that record. */
        const uint64_t erasure_record = log_scrubbed(&opened.log);
        copy->last = erasure_record > bounds.committed && erasure_record <= bounds.last_index
            ? erasure_record
            : bounds.committed;
        status = log_reader_close(&reader);
        (void)error_set(&err, status, "%s: %s", copy->directory, status_text(status));
    }
    close_directory(&opened);
    return status == STATUS_OK ? EXIT_OK : say_error(&err);
}

static int read_directory(
    const struct verify_copy *copy, const struct records_taker *taker, struct error *err)
{
    struct opened opened = {0};
    struct record record;
    struct log_reader reader;
    int status = open_directory(&opened, copy, err);
    if (status == STATUS_OK) {
        log_reader_open(&reader, &opened.log);
        for (uint64_t i = 1; i <= copy->last && status == STATUS_OK; i++) {
            status = log_read(&reader, i, &record)
                ? taker->take(taker->arg, &record, NULL, err)
                : error_set(err, STATUS_CORRUPT, "index %" PRIu64 ": %s", i,
                      log_reader_status(&reader) != STATUS_OK
                          ? status_text(log_reader_status(&reader))
                          : "the log has a gap here");
        }
        (void)log_reader_close(&reader);
    }
    close_directory(&opened);
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

/* ---- a backup ---- */

static int describe_backup(struct verify_copy *copy)
{
    copy->chain = calloc(1, sizeof *copy->chain);
    if (copy->chain == NULL) {
        say("out of memory");
        return EXIT_REFUSED;
    }
    int code = backup_find(copy->chain,
        copy->paths.count > 0 ? copy->paths
                              : (struct backup_paths){.at = &copy->backup, .count = 1});
    if (code != EXIT_OK) {
        return code;
    }
    const struct backup_head *head = &copy->chain->last->head;
    copy->name = copy->chain->last->path;
    copy->node = head->node;
    copy->group = head->group;
    copy->last = copy->digests[0].index = head->last_index;
    copy->digest_count = 1;
    memcpy(copy->digests[0].digest, head->digest, SHA256_SIZE);
    memcpy(copy->cluster, head->cluster, UUID_SIZE);
    return EXIT_OK;
}

static int take_records(void *arg, const struct record *records, size_t count, struct error *err)
{
    const struct records_taker *taker = arg;
    int status = STATUS_OK;
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        status = taker->take(taker->arg, &records[i], NULL, err);
    }
    return status;
}

static int read_backup(
    const struct verify_copy *copy, const struct records_taker *taker, struct error *err)
{
    struct backup_pass pass = {.take = take_records, .arg = (void *)taker};
    int status = backup_make_readable(copy->chain, copy->context, copy->backup_key, err);
    if (status == STATUS_OK) {
        progress_begin(&pass.progress, "verifying", copy->last);
        status = backup_pass(copy->chain, &pass, err);
    }
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

/* ---- any ---- */

int verify_copy_describe(struct verify_copy *copy, struct cli_session *session)
{
    return copy->directory != NULL ? describe_directory(copy)
        : copy->backup != NULL     ? describe_backup(copy)
                                   : describe_node(copy, session);
}

void verify_copy_close(struct verify_copy *copy)
{
    if (copy->chain != NULL) {
        backup_chain_close(copy->chain);
        free(copy->chain);
        copy->chain = NULL;
    }
}

int verify_copy_read(const struct verify_copy *copy, struct cli_session *session,
    const struct records_taker *taker, struct error *err)
{
    err->status = STATUS_OK;
    return copy->directory != NULL ? read_directory(copy, taker, err)
        : copy->backup != NULL     ? read_backup(copy, taker, err)
                                   : read_node(copy, session, taker, err);
}
