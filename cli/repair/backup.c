/* Reads, validates and prints a backup, for all parts of `zhurnalctl backup`. */
#include "cli/repair/backup.h"

#include "base/hex.h"
#include "base/time_text.h"
#include "cli/client/later_state.h"
#include "cli/common/json_out.h"
#include "cli/common/scratch.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* ---- reading ---- */

/* Sets `path` to the file of the private key. Returns false if there is no such file. */
static bool find_key(const struct context *context, const char *key, char path[CLI_PATH_SIZE])
{
    if (key != NULL) {
        (void)snprintf(path, CLI_PATH_SIZE, "%s", key);
        return true;
    }
    return context->tls != NULL &&
        snprintf(path, CLI_PATH_SIZE, "%s/backup.key", context->tls) < CLI_PATH_SIZE &&
        access(path, R_OK) == 0;
}

static int use_key(
    struct backup_chain *chain, const struct context *context, const char *key, struct error *err)
{
    char key_path[CLI_PATH_SIZE];
    uint8_t private_key[BACKUP_CIPHER_KEY_SIZE];
    if (backup_chain_is_readable(chain) || !find_key(context, key, key_path)) {
        return STATUS_OK;
    }
    say_if_key_is_open(key_path);
    int status = backup_cipher_key_read(key_path, private_key, err);
    if (status == STATUS_OK) {
        status = backup_chain_unseal(chain, private_key, err);
    }
    sodium_memzero(private_key, sizeof private_key);
    return status;
}

int backup_make_readable(
    struct backup_chain *chain, const struct context *context, const char *key, struct error *err)
{
    int status = use_key(chain, context, key, err);
    if (status == STATUS_OK && !backup_chain_is_readable(chain)) {
        return error_set(err, STATUS_DENIED,
            "%s is encrypted: give the private key by --backup-key FILE", chain->last->path);
    }
    return status;
}

int backup_say_failure(struct backup_chain *chain, const struct error *err)
{
    int code = say_error(err);
    backup_find_advise(chain);
    return code;
}

static int take_block(struct backup_chain *chain, const struct backup_pass *pass, struct error *err)
{
    struct backup *backup = &chain->file;
    int status = STATUS_OK;
    size_t count = 0;
    struct record *records = calloc(backup->count + 1, sizeof *records);
    if (records == NULL) {
        return error_no_memory(err);
    }
    while (count < backup->count && backup_record(backup, &records[count], err)) {
        count++;
    }
    chain->broken = count == backup->count ? NULL : chain->links[chain->at];
    status = count == backup->count ? pass->take(pass->arg, records, count, err) : err->status;
    free(records);
    return status;
}

int backup_pass(struct backup_chain *chain, struct backup_pass *pass, struct error *err)
{
    const struct backup *backup = &chain->file;
    int status;
    backup_chain_rewind(chain);
    do {
        status = backup_chain_next(chain, err);
        if (status == STATUS_OK && pass->take != NULL && backup->count > 0) {
            status = take_block(chain, pass, err);
        }
        progress_at(&pass->progress, backup->first + backup->count);
    } while (status == STATUS_OK && backup->count > 0);
    progress_end(&pass->progress);
    return status;
}

/* ---- validating ---- */

struct validating {
    struct backup_chain *chain;
    struct verifier verifier;
    const struct backup_pass *also; /* Gets the records too. May be NULL. */
    uint64_t compare_at;
};

/* Call this when all records of the current backup file are validated. */
static int check_digest(struct validating *validating, struct error *err)
{
    const struct backup *link = &validating->chain->file;
    int status = verifier_end(&validating->verifier, err);
    if (status == STATUS_OK &&
        memcmp(validating->verifier.digest, link->head.digest, SHA256_SIZE) != 0) {
        status = error_set(err, STATUS_CORRUPT,
            "%s was changed: its records have another digest than the one that the node had",
            link->path);
    }
    return status;
}

static int compare_histories(struct validating *validating, struct error *err)
{
    int status = verifier_end(&validating->verifier, err);
    if (status != STATUS_OK) {
        return status;
    }
    status = backup_find_compare(
        validating->chain, &validating->compare_at, validating->verifier.digest, err);
    if (validating->also == NULL || validating->also->others == NULL) {
        return status;
    }
    validating->also->others->has_other_history = status != STATUS_OK;
    return STATUS_OK;
}

static int validate_records(
    void *arg, const struct record *records, size_t count, struct error *err)
{
    struct validating *validating = arg;
    struct backup_chain *chain = validating->chain;
    struct backup_files *files = validating->also != NULL ? validating->also->files : NULL;
    int status = STATUS_OK;
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        status = verifier_take(&validating->verifier, &records[i], NULL, err);
        if (status == STATUS_OK && files != NULL && records[i].index == files->until) {
            status = verifier_list_files(&validating->verifier, &files->list, err);
        }
        if (status == STATUS_OK && records[i].index == validating->compare_at) {
            status = compare_histories(validating, err);
        }
    }
    if (status == STATUS_OK && records[count - 1].index == chain->file.head.last_index) {
        status = check_digest(validating, err);
    }
    chain->broken = status == STATUS_CORRUPT ? chain->links[chain->at] : NULL;
    return status == STATUS_OK && validating->also != NULL && validating->also->take != NULL
        ? validating->also->take(validating->also->arg, records, count, err)
        : status;
}

static int validate_all(struct validating *validating, struct error *err)
{
    struct backup_pass pass = {.take = validate_records, .arg = validating};
    progress_begin(&pass.progress, "validating", validating->chain->last->head.last_index);
    int status = backup_pass(validating->chain, &pass, err);
    /* Check the last digest here, because the last backup of the chain may have no records. */
    return status == STATUS_OK ? check_digest(validating, err) : status;
}

static int validate_in(struct backup_chain *chain, const struct backup_pass *also,
    const char *views, bool keep, struct error *err)
{
    struct validating validating = {
        .chain = chain, .also = also, .compare_at = also != NULL ? also->compare_at : 0};
    int status = verifier_open(&validating.verifier, views, chain->last->head.group, err);
    if (status == STATUS_OK) {
        validating.verifier.digest_only = true;
        status = validate_all(&validating, err);
        validating.verifier.keep = keep && status == STATUS_OK;
        verifier_close(&validating.verifier);
    }
    return status;
}

int backup_validate(struct backup_chain *chain, const struct backup_pass *also, const char *views,
    struct error *err)
{
    char scratch[CLI_PATH_SIZE];
    if (views != NULL) {
        return validate_in(chain, also, views, true, err);
    }
    if (!scratch_make(scratch)) {
        return error_set(
            err, STATUS_IO, "cannot create a temporary directory for validating the entries");
    }
    int status = validate_in(chain, also, scratch, false, err);
    scratch_remove(scratch);
    return status;
}

/* ---- printing ---- */

static int print_json(const struct backup_chain *chain, const struct backup_files *files,
    const struct backup_others *others)
{
    const struct backup_head *head = &chain->last->head;
    json_t *links = json_array();
    uint64_t bytes = 0;
    char cluster[2 * UUID_SIZE + 1];
    char digest[2 * SHA256_SIZE + 1];
    for (size_t i = 0; i < chain->count; i++) {
        const struct backup_link *link = chain->links[i];
        bytes += link->size;
        /* A file name that is not UTF-8 becomes null. */
        (void)json_array_append_new(links,
            json_pack("{so? sI sI sI}", "file", json_string(link->path), "made_at_ms",
                (json_int_t)link->head.made_at_ms, "last_index", (json_int_t)link->head.last_index,
                "bytes", (json_int_t)link->size));
    }
    json_t *object = json_pack("{so ss so sI sI sI sI ss sb so so}", "file",
        json_out_text(chain->last->path), "cluster", hex_encode(head->cluster, UUID_SIZE, cluster),
        "node", json_out_node(head->node), "made_at_ms", (json_int_t)head->made_at_ms, "records",
        (json_int_t)head->last_index, "newest_ms", (json_int_t)head->newest_ms, "bytes",
        (json_int_t)bytes, "digest", hex_encode(head->digest, SHA256_SIZE, digest), "encrypted",
        (int)head->sealed, "files", backup_files_json(files), "links", links);
    if (others != NULL) {
        (void)json_object_set_new(object, "others",
            json_pack("{sI sI sb}", "count", (json_int_t)others->count, "damaged",
                (json_int_t)others->damaged, "other_history", (int)others->has_other_history));
    }
    return json_out_print(object);
}

void backup_print_links(const struct backup_chain *chain)
{
    if (chain->count > 1) {
        printf("a chain of %zu backups, from %s to %s\n", chain->count, chain->links[0]->path,
            chain->last->path);
    }
}

int backup_print(const struct context *context, const struct backup_chain *chain,
    const struct backup_files *files, const struct backup_others *others)
{
    const struct backup_head *head = &chain->last->head;
    char newest[TIME_TEXT_SIZE];
    char digest[2 * SHA256_SIZE + 1];
    if (context->json) {
        return print_json(chain, files, others);
    }
    printf("%s: %" PRIu64 " records, %s\n"
           "the newest entry is from %s\n"
           "digest %s\n",
        chain->last->path, head->last_index, head->sealed ? "encrypted" : "not encrypted",
        head->newest_ms != 0 ? time_text(head->newest_ms, TIME_AS_SECOND_UTC, newest)
                             : "an unknown time, because there are no entries",
        hex_encode(head->digest, SHA256_SIZE, digest));
    backup_print_links(chain);
    backup_files_print(files);
    return EXIT_OK;
}

/* ---- backup verify ---- */

static void print_others(const struct backup_others *others, bool is_compared)
{
    printf("This result does not cover the other backups in the directory.\n"
           "Other backups: %zu. Unusable among them (damaged, or an earlier file is missing): %zu\n"
           "Only their checksums were verified. %s\n",
        others->count, others->damaged,
        others->has_other_history ? "They contain a different history"
            : is_compared         ? "To verify one in full, name its file"
                          : "Without the private key, a different history may go undetected");
}

/* Verifies the homework files of an intact backup. Other backups do not affect the exit code. */
static int verify_files(const struct context *context, const struct backup_chain *chain,
    struct backup_files *files, struct backup_others *others)
{
    bool readable = backup_chain_is_readable(chain);
    int code = backup_files_verify(files, chain);
    backup_find_read_others(chain, others);
    int printed = backup_print(context, chain, files, others);
    if (!context->json) {
        puts(code != EXIT_OK ? "The journal in it is intact, but the homework files are not"
                : readable   ? "It is intact, and every entry was validated again"
                             : "It is intact. To validate its entries too, give the private key");
        if (others->count > 0) {
            print_others(others, readable);
        }
    }
    return code != EXIT_OK ? code : printed;
}

static int verify_chain(const struct context *context, const char *key, struct backup_chain *chain)
{
    struct error err;
    struct backup_files files = {.until = chain->last->head.last_index};
    struct backup_others others = {0};
    struct backup_pass pass = {.files = &files, .others = &others};
    others.has_other_history =
        backup_find_compare(chain, &pass.compare_at, NULL, &err) != STATUS_OK;
    int status = use_key(chain, context, key, &err);
    if (status == STATUS_OK) {
        progress_begin(&pass.progress, "verifying", files.until);
        status = backup_chain_is_readable(chain) ? backup_validate(chain, &pass, NULL, &err)
                                                 : backup_pass(chain, &pass, &err);
    }
    int code = status == STATUS_OK ? verify_files(context, chain, &files, &others)
                                   : backup_say_failure(chain, &err);
    free(files.list.at);
    return code;
}

/* Warns of a newer backup in a subdirectory. A directory argument means its newest backup, but a
 * careless copy may have put that backup one level down. */
static void warn_of_newer(const struct backup_head *head, struct backup_paths paths)
{
    struct later_state later = {
        .epoch = head->epoch, .last_index = head->last_index, .newest_ms = head->newest_ms};
    memcpy(later.cluster, head->cluster, UUID_SIZE);
    for (size_t i = 0; i < paths.count; i++) {
        struct stat st;
        if (stat(paths.at[i], &st) == 0 && S_ISDIR(st.st_mode)) {
            later_state_search(&later, paths.at[i]);
        }
    }
    const char *newer = later_state_newest(&later);
    if (newer != NULL) {
        (void)fflush(stdout);
        say("warning: %s has later entries than the backup that was verified. Verify that file too",
            newer);
    }
    later_state_close(&later);
}

int backup_verify(
    const struct context *context, const struct backup_options *options, struct backup_paths paths)
{
    struct backup_chain chain = {0};
    int code = backup_find(&chain, paths);
    code = code == EXIT_OK ? verify_chain(context, options->key, &chain) : code;
    if (code == EXIT_OK) {
        warn_of_newer(&chain.last->head, paths);
    }
    backup_chain_close(&chain);
    return code;
}

/* ---- backup key ---- */

int backup_make_key(const char *path)
{
    uint8_t public_key[BACKUP_CIPHER_KEY_SIZE];
    char text[2 * BACKUP_CIPHER_KEY_SIZE + 1];
    struct error err;
    if (backup_cipher_key_create(path, public_key, &err) != STATUS_OK) {
        return say_error(&err);
    }
    printf("%s is the private key. Keep it offline, in two places:\n"
           "without it nobody can read a backup. To use it:\n"
           "    zhurnalctl --tls DIR backup recipient %s\n"
           "Or set in the configuration of every node:\n"
           "\n"
           "[backup]\n"
           "recipient = %s\n",
        path, path, hex_encode(public_key, sizeof public_key, text));
    return EXIT_OK;
}
