/* zhurnalctl backup mend: repairs the damaged records of a stopped node from a backup.
 *
 * The backup is read twice. The first pass checks that the backup and the log are the same journal,
 * up to the last record that both have. The second pass rewrites the damaged records up to there.
 *
 * If there are homework files beside the backup, those that the node lacks are restored too. */
#include "cli/common/scratch.h"
#include "cli/repair/backup.h"
#include "cli/repair/stopped.h"
#include "journal/verifier.h"
#include "proto/proof/erased.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

static struct {
    const char *data;
    struct backup_chain chain;
    struct stopped node;
    uint64_t same_upto; /* The newest record that is equal in the log and in the backup. */
} repair;

/* ---- the two passes ---- */

static bool equal(const struct record *a, const struct record *b)
{
    if (a->term != b->term) {
        return false;
    }
    if (a->kind == b->kind && bytes_equal(a->payload, b->payload)) {
        return true;
    }
    /* A scrub may have erased texts in only one of the two records. */
    return record_is_entry(a->kind) && record_is_entry(b->kind) &&
        erased_are_same(a->payload, a->kind == RECORD_ERASED, b->payload, b->kind == RECORD_ERASED);
}

static int compare(void *arg, const struct record *records, size_t count, struct error *err)
{
    (void)arg;
    for (size_t i = 0; i < count; i++) {
        struct log_reader reader;
        struct record own;
        log_reader_open(&reader, &repair.node.log);
        bool found = log_read(&reader, records[i].index, &own);
        bool same = found && equal(&own, &records[i]);
        (void)log_reader_close(&reader);
        if (found && !same) {
            return error_set(err, STATUS_PRECONDITION,
                "%s is from another journal: it differs from the log at index %" PRIu64,
                repair.chain.file.path, records[i].index);
        }
        repair.same_upto = same ? records[i].index : repair.same_upto;
    }
    return STATUS_OK;
}

static int put_back(void *arg, const struct record *records, size_t count, struct error *err)
{
    (void)arg;
    while (count > 0 && records[count - 1].index > repair.same_upto) {
        count--;
    }
    int status = count > 0 ? log_repair(&repair.node.log, records, count) : STATUS_OK;
    return error_set(err, status, "%s cannot be written: %s", repair.data, status_text(status));
}

static int pass(
    int (*take)(void *arg, const struct record *records, size_t count, struct error *err),
    const char *what, struct error *err)
{
    struct backup_pass pass = {.take = take};
    progress_begin(&pass.progress, what, repair.chain.last->head.last_index);
    return backup_pass(&repair.chain, &pass, err);
}

static int repair_log(const struct context *context, const struct backup_options *options)
{
    struct error err;
    int status = backup_make_readable(&repair.chain, context, options->key, &err);
    status = status == STATUS_OK ? pass(compare, "comparing", &err) : status;
    status = status == STATUS_OK ? pass(put_back, "repairing", &err) : status;
    return status == STATUS_OK ? EXIT_OK : backup_say_failure(&repair.chain, &err);
}

/* ---- files ---- */

static int validate_log(struct verifier *verifier, uint64_t last, struct error *err)
{
    struct progress progress;
    int status = STATUS_OK;
    progress_begin(&progress, "validating the log", last);
    for (uint64_t index = 1; index <= last && status == STATUS_OK; index++) {
        struct log_reader reader;
        struct record record;
        log_reader_open(&reader, &repair.node.log);
        status = log_read(&reader, index, &record)
            ? verifier_take(verifier, &record, NULL, err)
            : error_set(err, STATUS_CORRUPT, "the record at index %" PRIu64 " is damaged", index);
        (void)log_reader_close(&reader);
        progress_at(&progress, index);
    }
    progress_end(&progress);
    return status;
}

/* Lists the files of the node's log. False: the log is no newer than the backup, or this failed. */
static bool list_named(struct stored_files *named)
{
    const struct backup_head *head = &repair.chain.last->head;
    char scratch[CLI_PATH_SIZE];
    struct verifier verifier;
    struct log_bounds bounds;
    struct error err;
    if (log_flushed(&repair.node.log, &bounds) != STATUS_OK ||
        bounds.committed <= head->last_index || !scratch_make(scratch)) {
        return false;
    }
    int status = verifier_open(&verifier, scratch, head->group, &err);
    if (status == STATUS_OK) {
        verifier.digest_only = true;
        status = validate_log(&verifier, bounds.committed, &err);
        status = status == STATUS_OK ? verifier_list_files(&verifier, named, &err) : status;
        verifier_close(&verifier);
    }
    scratch_remove(scratch);
    if (status != STATUS_OK) {
        say("files that have expired since the backup are counted too: %s", err.text);
    }
    stored_files_sort_once(named);
    return status == STATUS_OK;
}

/* Restores missing homework files. It validates the backup's log, because only that gives each
 * file's generation, which is part of the name of its copy. */
static int repair_files(const struct context *context, const struct backup_options *options)
{
    struct backup_chain *chain = &repair.chain;
    struct error err;
    if (!backup_files_are_beside(chain)) {
        return EXIT_OK;
    }
    struct stored_files named = {0};
    struct backup_files files = {.until = chain->last->head.last_index};
    int status = backup_make_readable(chain, context, options->key, &err);
    if (status == STATUS_OK) {
        status = backup_validate(chain, &(struct backup_pass){.files = &files}, NULL, &err);
    }
    if (status == STATUS_OK) {
        files.named = list_named(&named) ? &named : NULL;
        backup_files_restore(&files, chain, options->data);
        backup_files_print(&files);
        printf("Files that were put back: %zu\n", files.written);
    }
    if (files.unnamed > 0) {
        printf("Files that have expired or were deleted since, and cannot come back: %zu\n",
            files.unnamed);
    }
    free(named.at);
    free(files.list.at);
    return status != STATUS_OK              ? backup_say_failure(chain, &err)
        : backup_files_lacking(&files) == 0 ? EXIT_OK
                                            : EXIT_REFUSED;
}

/* ---- the command ---- */

static int report(uint64_t before)
{
    uint64_t left = before > 0 ? log_find_damaged(&repair.node.log) : 0;
    if (left > 0) {
        say("%s still has a damaged record at index %" PRIu64
            ", and %s ends before it: take a newer "
            "backup",
            repair.data, left, repair.chain.last->path);
        return EXIT_REFUSED;
    }
    puts(before > 0
            ? "The damaged records are whole again. Start the node, and replace its disk soon"
            : "No record is damaged");
    return EXIT_OK;
}

static int repair_node(
    const struct context *context, const struct backup_options *options, struct backup_paths paths)
{
    const uint64_t damaged = log_find_damaged(&repair.node.log);
    int code = backup_find(&repair.chain, paths);
    if (code != EXIT_OK && damaged == 0 && repair.chain.catalogue.count == 0) {
        return report(0); /* Nothing to do: the log is intact, and there is no backup. */
    }
    code = code == EXIT_OK && damaged > 0 ? repair_log(context, options) : code;
    code = code == EXIT_OK ? report(damaged) : code;
    return code == EXIT_OK ? repair_files(context, options) : code;
}

int backup_repair(
    const struct context *context, const struct backup_options *options, struct backup_paths paths)
{
    struct error err;
    repair.data = options->data;
    if (repair.data == NULL) {
        say("which node? give --data DIR");
        return EXIT_WRONG_USE;
    }
    int code = stopped_open(&repair.node, repair.data, &err) == STATUS_OK
        ? repair_node(context, options, paths)
        : say_error(&err);
    backup_chain_close(&repair.chain);
    stopped_close(&repair.node);
    return code;
}
