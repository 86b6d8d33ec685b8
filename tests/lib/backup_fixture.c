#include "tests/lib/backup_fixture.h"

#include "base/hex.h"
#include "node/backup/backup_lists.h"
#include "storage/files/backup_copies.h"
#include "storage/files/file_store.h"
#include "tests/lib/test.h"

#include <fcntl.h>
#include <inttypes.h>
#include <spawn.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

static const uint8_t CONTENT[BACKUP_FIXTURE_FILES] = {0};

static struct stored_file file_of(size_t size)
{
    struct stored_file file = {.school = LEDGER_SCHOOL, .size = size};
    sha256_of(bytes_of(CONTENT, size), file.sha256);
    return file;
}

void backup_fixture_draft_file(struct rules_fixture *f, size_t size)
{
    struct school_draft *draft = ledger_begin(&f->ledger, SET_UP_DAY);
    Zhurnal__V1__FileStored *stored = DRAFT_ADD(draft, file_stored, FILE_STORED);
    stored->sha256 = (ProtobufCBinaryData){SHA256_SIZE, draft_alloc(draft, SHA256_SIZE)};
    sha256_of(bytes_of(CONTENT, size), stored->sha256.data);
    stored->size = size;
    stored->quota_bytes = UINT32_MAX;
    stored->uploader = TEACHER;
}

static void write_copy(
    const struct backup_copies *copies, const struct stored_file *file, const uint8_t *recipient)
{
    uint8_t copy[2 * BACKUP_FIXTURE_FILES] = {0};
    const size_t size = backup_copy_size(copies->sealed, file->size);
    if (copies->sealed) {
        assert_int_equal(
            backup_copy_seal(file, bytes_of(CONTENT, file->size), recipient, copy, NULL),
            STATUS_OK);
    }
    assert_int_equal(backup_copies_write(copies, file, bytes_of(copy, size), 0, NULL), STATUS_OK);
}

void backup_fixture_copy_files(const struct backup_round *round)
{
    const struct own_backup *last = own_backups_last(&round->own, round->moment.clock_ms);
    struct backup_copies copies;
    struct chain_files files = {0};
    if (!last->has_head) {
        return;
    }
    assert_int_equal(backup_copies_init(&copies, round->file.path, &last->head, NULL), STATUS_OK);
    assert_int_equal(
        backup_lists_complete(&round->own, last, round->place.journal, &files, NULL), STATUS_OK);
    (void)backup_copies_clean(&copies);
    for (size_t i = 0; i < files.listed.count; i++) {
        if (backup_copies_inspect(&copies, &files.listed.at[i]) != COPY_GOOD) {
            write_copy(&copies, &files.listed.at[i], last->head.recipient);
        }
    }
    free(files.listed.at);
    free(files.deleted.at);
}

bool backup_fixture_has_copy(const struct backup_link *link, size_t size, const uint8_t *key)
{
    const struct stored_file file = file_of(size);
    struct backup_copies copies;
    assert_int_equal(backup_copies_init(&copies, link->path, &link->head, NULL), STATUS_OK);
    return backup_copies_read(&copies, &file, key, NULL) == COPY_GOOD;
}

bool backup_fixture_has_file(const char *data, size_t size)
{
    const struct stored_file file = file_of(size);
    struct file_store store;
    assert_int_equal(file_store_init(&store, data, NULL), STATUS_OK);
    return file_store_check(&store, &file, false) == STATUS_OK;
}

bool backup_fixture_lose_list(const struct backup_link *link, bool deletes)
{
    struct backup_copies copies;
    assert_int_equal(backup_copies_init(&copies, link->path, &link->head, NULL), STATUS_OK);
    if (deletes) {
        (void)unlink(copies.list);
    }
    return copies.has_list && access(copies.list, F_OK) != 0;
}

/* False: it has refused. */
static bool run_quietly(const char *const *words)
{
    posix_spawn_file_actions_t quiet;
    pid_t child;
    int ended;
    (void)posix_spawn_file_actions_init(&quiet);
    (void)posix_spawn_file_actions_addopen(&quiet, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
    (void)posix_spawn_file_actions_adddup2(&quiet, STDOUT_FILENO, STDERR_FILENO);
    assert_int_equal(
        posix_spawnp(&child, words[0], &quiet, NULL, (char *const *)words, environ), 0);
    (void)posix_spawn_file_actions_destroy(&quiet);
    assert_int_equal(waitpid(child, &ended, 0), child);
    assert_true(WIFEXITED(ended) && WEXITSTATUS(ended) <= 1);
    return WEXITSTATUS(ended) == 0;
}

struct rules_fixture *backup_fixture_restore(
    const char *from, uint64_t until, const char *key, struct state_identity *node)
{
    const struct log_options options = {.map_size = 256 << 20, .no_flush = true};
    char id[HEX_ID_SIZE], index[24];
    struct tmpdir data;
    struct error err;
    tmpdir_make(&data);
    (void)snprintf(index, sizeof index, "%" PRIu64, until);
    const char *const words[] = {"zhurnalctl", "backup", "restore", from, "--data", data.path,
        "--node", hex_id(node->node, id), "--address", "127.0.0.1:1", "--backup-key", key,
        until != 0 ? "--until" : NULL, index, NULL};
    if (!run_quietly(words)) {
        tmpdir_remove(&data);
        return NULL;
    }
    struct rules_fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    struct ledger *ledger = &f->ledger;
    struct log_bounds bounds;
    *ledger = (struct ledger){
        .dir = data, .level = JOURNAL_LEVEL_MAX, .draft = calloc(1, sizeof *ledger->draft)};
    assert_int_equal(state_identify(tmpdir_path(&data, "state"), node), STATUS_OK);
    assert_int_equal(
        log_files_open(&ledger->files, tmpdir_path(&data, "log"), &options, &err), STATUS_OK);
    assert_int_equal(log_open(&ledger->log, &ledger->files, LEDGER_GROUP, &err), STATUS_OK);
    assert_int_equal(log_flushed(&ledger->log, &bounds), STATUS_OK);
    ledger->last = bounds.last_index;
    arena_init(&f->arena, JOURNAL_ARENA_LIMIT);
    (void)ledger_open_journal(ledger, &f->journal, "rebuilt");
    return f;
}
