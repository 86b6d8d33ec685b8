/* How much of a chain is read before an increment is added, and that damage is found in turn. */
#include "node/backup/chain_check.h"
#include "node/backup/own_chains.h"
#include "storage/chain/backup_name.h"
#include "tests/storage/log_fixture.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { BLOCK_RECORDS = 4096, BLOCKS = 5, FULL = BLOCKS * BLOCK_RECORDS, TERM = 2, LINKS = 3 };
enum { BATCH = 512 };

static const struct state_identity node = {.node = 0xa1, .epoch = 1, .group = GROUP};
static struct own_backups own;
static struct chain_check check;
static struct backup_head head;

static void save(struct fixture *f, int64_t at_ms)
{
    char path[DIRECTORY_PATH_SIZE];
    struct backup_writer writer;
    uint8_t *data;
    size_t size = 1;
    char name[BACKUP_NAME_SIZE];
    assert_true((backup_is_increment(&head) ? backup_name_make_increment : backup_name_make)(
        node.node, at_ms, name));
    head.node = node.node;
    head.made_at_ms = at_ms;
    assert_int_equal(own_backups_path(&own, name, path, NULL), STATUS_OK);
    FILE *file = fopen(path, "we");
    assert_non_null(file);
    backup_begin(&writer, &head, &f->log);
    while (size > 0) {
        assert_int_equal(backup_make(&writer, &data, &size, NULL), STATUS_OK);
        assert_true(size == 0 || fwrite(data, 1, size, file) == size);
        free(data);
    }
    assert_int_equal(fclose(file), 0);
    assert_int_equal(backup_follow(&head, &writer.head, &f->log, NULL), STATUS_OK);
}

/* A full backup of five blocks, and two increments without news. */
static void save_chain(struct fixture *f)
{
    own = (struct own_backups){.directory = f->dir.path, .node = &node};
    check = (struct chain_check){0};
    head = (struct backup_head){.epoch = 1, .group = GROUP, .last_index = FULL, .last_term = TERM};
    for (uint64_t first = 1; first <= FULL; first += BATCH) {
        static struct filler fillers[BATCH];
        static struct record records[BATCH];
        for (size_t i = 0; i < BATCH; i++) {
            records[i] = *fill(&fillers[i], first + i, TERM);
        }
        const struct log_write write = {.records = records, .count = BATCH};
        assert_int_equal(write_log(f, &write), STATUS_OK);
    }
    for (int64_t i = 1; i <= LINKS; i++) {
        save(f, i * 1000);
    }
    assert_int_equal(own_backups_read(&own, NULL), STATUS_OK);
    assert_int_equal(own.count, LINKS);
    assert_null(own_backups_break(own.at));
}

static void flip(const struct own_backup *link, uint64_t at)
{
    char path[DIRECTORY_PATH_SIZE];
    uint8_t byte;
    assert_int_equal(own_backups_path(&own, link->name, path, NULL), STATUS_OK);
    int fd = open(path, O_RDWR | O_CLOEXEC);
    assert_int_equal(pread(fd, &byte, 1, (off_t)at), 1);
    byte ^= 1;
    assert_int_equal(pwrite(fd, &byte, 1, (off_t)at), 1);
    assert_int_equal(close(fd), 0);
}

static int run_check(uint64_t bytes_max)
{
    struct error err;
    int status = STATUS_OK;
    chain_check_begin(&check, &own, own.at, &head, bytes_max);
    while (status == STATUS_OK && check.link != NULL) {
        status = chain_check_step(&check, NULL, NULL, &err);
    }
    chain_check_end(&check);
    return status;
}

static void each_check_reads_the_next_piece_of_the_full_backup(void **state)
{
    enum { ONE_BLOCK = 1000 };
    save_chain(*state);
    const struct own_backup *full = &own.at[LINKS - 1];
    flip(full, full->size - ONE_BLOCK);
    for (int i = 1; i < BLOCKS; i++) {
        assert_int_equal(run_check(ONE_BLOCK), STATUS_OK);
    }
    assert_int_equal(run_check(ONE_BLOCK), STATUS_CORRUPT);

    flip(full, full->size - ONE_BLOCK);
    flip(full, ONE_BLOCK);
    assert_int_equal(run_check(UINT64_MAX), STATUS_CORRUPT);
    assert_int_equal(run_check(ONE_BLOCK), STATUS_OK);      /* The last block. */
    assert_int_equal(run_check(ONE_BLOCK), STATUS_OK);      /* The end. */
    assert_int_equal(run_check(ONE_BLOCK), STATUS_CORRUPT); /* The first block again. */
    own_backups_free(&own);
}

static void an_older_increment_is_read_unless_the_limit_is_used_up(void **state)
{
    save_chain(*state);
    flip(&own.at[1], own.at[1].size - 1);
    assert_int_equal(run_check(1), STATUS_OK);
    assert_int_equal(run_check(CHAIN_CHECK_BYTES), STATUS_CORRUPT);
    assert_int_equal(own_backups_read(&own, NULL), STATUS_OK);
    assert_non_null(own_backups_break(own.at));
    own_backups_free(&own);
}

static void an_increment_without_a_head_belongs_to_the_chain_that_names_it(void **state)
{
    save_chain(*state);
    flip(&own.at[1], 0);
    assert_int_equal(own_backups_read(&own, NULL), STATUS_OK);
    struct own_chains chains = {0};
    assert_true(own_chains_begin(&chains, &own, &(struct other_members){0}, NULL));
    assert_true(chains.count == 1 && chains.at[0].is_damaged);
    assert_int_equal(chains.at[0].agreed_ms, 1000); /* Its heads are those of an older release. */
    own_chains_free(&chains);
    own_backups_free(&own);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(each_check_reads_the_next_piece_of_the_full_backup),
        TEST_WITH_FIXTURE(an_older_increment_is_read_unless_the_limit_is_used_up),
        TEST_WITH_FIXTURE(an_increment_without_a_head_belongs_to_the_chain_that_names_it),
    };
    return cmocka_run_group_tests_name("node/backup/chain_check", tests, NULL, NULL);
}
