/* Chains of backups: they give the records of a full backup, whatever their files are called, and a
 * link that is missing, damaged or of another chain is named. ZHURNAL_SEED=n chooses the chains. */
#include "storage/chain/backup_chain.h"
#include "storage/chain/backup_name.h"
#include "tests/lib/environment.h"
#include "tests/lib/random.h"
#include "tests/storage/log_fixture.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

enum { RECORDS = 40, TERM = 2, LINKS_MAX = 6, ROUNDS = 200, PATH_SIZE = TMPDIR_SIZE + 64 };

static struct random_stream chance;
static uint8_t private_key[BACKUP_CIPHER_KEY_SIZE], public_key[BACKUP_CIPHER_KEY_SIZE];

struct saved {
    char path[PATH_SIZE];
    struct backup_head head;
};

static unsigned below(unsigned bound)
{
    return random_below(&chance, bound);
}

static struct backup_head head_at(uint64_t index, bool sealed)
{
    static int64_t clock_ms;
    struct backup_head head = {.cluster = {0xc1},
        .epoch = 1,
        .group = GROUP,
        .node = 0xa1,
        .version = "test",
        .made_at_ms = ++clock_ms,
        .last_index = index,
        .last_term = TERM,
        .digest = {(uint8_t)index},
        .sealed = sealed};
    if (sealed) {
        memcpy(head.recipient, public_key, sizeof public_key);
    }
    return head;
}

/* Its name says nothing. */
static struct saved save(struct fixture *f, const struct backup_head *head)
{
    struct saved saved;
    struct backup_writer writer;
    struct error err;
    (void)snprintf(saved.path, sizeof saved.path, "%s/%u-%u", f->dir.path, below(1000),
        (unsigned)random_next(&chance));
    FILE *file = fopen(saved.path, "wxe");
    assert_non_null(file);
    backup_begin(&writer, head, &f->log);
    for (size_t size = 1; size > 0;) {
        uint8_t *data;
        assert_int_equal(backup_make(&writer, &data, &size, &err), STATUS_OK);
        assert_true(size == 0 || fwrite(data, size, 1, file) == 1);
        free(data);
    }
    assert_int_equal(fclose(file), 0);
    saved.head = writer.head;
    return saved;
}

/* As a node after a restart, which has nothing but the file. */
static struct backup_head head_after(struct fixture *f, const struct saved *last, uint64_t index)
{
    struct backup backup;
    struct error err;
    struct backup_head head = head_at(index, last->head.sealed);
    assert_int_equal(backup_open(&backup, last->path, &err), STATUS_OK);
    assert_int_equal(backup_follow(&head, &backup.head, &f->log, &err), STATUS_OK);
    backup_close(&backup);
    return head;
}

/* Many increments have no records. */
static void save_chain(struct fixture *f, struct saved *links, size_t count, bool sealed)
{
    struct backup_head head = head_at(1 + below(4), sealed);
    links[0] = save(f, &head);
    for (size_t i = 1; i < count; i++) {
        head = head_after(f, &links[i - 1], links[i - 1].head.last_index + below(4));
        links[i] = save(f, &head);
    }
}

static void remove_chain(const struct saved *links, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        (void)unlink(links[i].path);
    }
}

static int read_records(struct backup_chain *chain, struct error *err)
{
    uint64_t count = 0;
    int status;
    while ((status = backup_chain_next(chain, err)) == STATUS_OK && chain->file.count > 0) {
        struct record record;
        struct filler expected;
        while (backup_chain_is_readable(chain) && backup_record(&chain->file, &record, err)) {
            fill(&expected, ++count, TERM);
            assert_int_equal(record.index, count);
            assert_true(bytes_equal(record.payload, expected.record.payload));
        }
    }
    if (status == STATUS_OK && backup_chain_is_readable(chain)) {
        assert_int_equal(count, chain->last->head.last_index);
    }
    return status;
}

/* Reads the chain twice. */
static int read_chain(const struct saved *last, bool with_key, struct error *err)
{
    struct backup_chain chain = {0};
    int status = backup_chain_open(&chain, last->path, err);
    if (status == STATUS_OK && with_key && last->head.sealed) {
        status = backup_chain_unseal(&chain, private_key, err);
    }
    for (int pass = 0; pass < 2 && status == STATUS_OK; pass++) {
        assert_int_equal(chain.count, last->head.previous.links + 1);
        assert_true(backup_chain_is_readable(&chain) == (with_key || !last->head.sealed));
        backup_chain_rewind(&chain);
        status = read_records(&chain, err);
    }
    backup_chain_close(&chain);
    return status;
}

static void expect_failure(const struct saved *last, int status, const struct saved *named)
{
    struct error err;
    assert_int_equal(read_chain(last, below(2), &err), status);
    if (strstr(err.text, named->path) == NULL) {
        fail_msg("%s is not named: %s", named->path, err.text);
    }
}

static void each_link_ends_a_whole_backup_among_other_chains(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, RECORDS, TERM);
    for (unsigned round = 0; round < ROUNDS / 4; round++) {
        struct saved links[2][LINKS_MAX];
        struct error err;
        save_chain(f, links[0], LINKS_MAX, below(2));
        save_chain(f, links[1], LINKS_MAX, below(2));
        for (size_t i = 0; i < LINKS_MAX; i++) {
            assert_int_equal(read_chain(&links[below(2)][i], below(2), &err), STATUS_OK);
        }
        remove_chain(links[0], LINKS_MAX);
        remove_chain(links[1], LINKS_MAX);
    }
}

/* Another chain of the same log has links with the same indexes. */
static void nothing_stands_in_for_a_missing_link(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, RECORDS, TERM);
    for (unsigned round = 0; round < ROUNDS; round++) {
        struct saved links[LINKS_MAX];
        struct error err;
        const size_t gone = below(LINKS_MAX - 1);
        save_chain(f, links, LINKS_MAX, below(2));
        struct backup_head twin = links[gone].head;
        twin.made_at_ms++;
        const struct saved other = save(f, &twin);
        assert_int_equal(rename(other.path, links[gone].path), 0);
        expect_failure(&links[LINKS_MAX - 1], STATUS_NOT_FOUND, &links[gone + 1]);
        assert_true(gone == 0 || read_chain(&links[gone - 1], true, &err) == STATUS_OK);
        remove_chain(links, LINKS_MAX);
    }
}

static void a_flipped_bit_or_a_cut_in_any_link_is_found(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, RECORDS, TERM);
    for (unsigned round = 0; round < 2 * ROUNDS; round++) {
        struct saved links[3];
        struct backup backup;
        struct error err;
        uint8_t byte;
        const size_t chosen = below(3);
        save_chain(f, links, 3, below(2));
        assert_int_equal(backup_open(&backup, links[chosen].path, &err), STATUS_OK);
        const off_t at = below((unsigned)backup.size);
        const bool is_lost = (uint64_t)at < backup.at && chosen < 2; /* Its head is gone. */
        backup_close(&backup);
        int file = open(links[chosen].path, O_RDWR | O_CLOEXEC);
        assert_int_equal(pread(file, &byte, 1, at), 1);
        byte ^= (uint8_t)(1 << below(8));
        assert_true(below(2) ? pwrite(file, &byte, 1, at) == 1 : ftruncate(file, at) == 0);
        assert_int_equal(close(file), 0);
        expect_failure(
            &links[2], is_lost ? STATUS_NOT_FOUND : STATUS_CORRUPT, &links[chosen + is_lost]);
        remove_chain(links, 3);
    }
}

static void of_two_copies_of_a_link_the_whole_one_is_taken(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, RECORDS, TERM);
    for (unsigned round = 0; round < ROUNDS / 10; round++) {
        struct saved links[4];
        struct error err;
        struct stat st;
        save_chain(f, links, 3, false);
        links[3] = save(f, &links[below(2)].head);
        assert_int_equal(stat(links[3].path, &st), 0);
        assert_int_equal(truncate(links[3].path, st.st_size - 1), 0);
        assert_int_equal(read_chain(&links[2], true, &err), STATUS_OK);
        remove_chain(links, 4);
    }
}

enum { DIFFERENCES = 5 };

static const char *make_different(struct backup_head *head, unsigned how)
{
    static const char *const why[DIFFERENCES] = {
        "another cluster", "another cluster", "another epoch", "encrypted", "scrubbed"};
    head->cluster[1] ^= (uint8_t)(how == 0);
    head->group += how == 1;
    head->epoch += how == 2;
    head->recipient[0] ^= (uint8_t)(how == 3);
    head->scrubbed_index += how == 4;
    return why[how];
}

static void expect_no_increment(
    struct fixture *f, struct backup_head head, const struct backup_head *last, const char *why)
{
    struct error err;
    assert_int_equal(backup_follow(&head, last, &f->log, &err), STATUS_PRECONDITION);
    assert_non_null(strstr(err.text, why));
    assert_false(backup_is_increment(&head));
}

static void an_increment_follows_only_a_backup_of_the_same_log(void **state)
{
    struct fixture *f = *state;
    struct backup_head last = head_at(3, true);
    append_range(f, 1, RECORDS, TERM);
    for (unsigned how = 0; how < DIFFERENCES; how++) {
        struct backup_head head = head_at(RECORDS, true);
        const char *why = make_different(&head, how);
        expect_no_increment(f, head, &last, why);
    }
    expect_no_increment(f, head_at(RECORDS, false), &last, "encrypted");
    expect_no_increment(f, head_at(2, true), &last, "lacks");
    last.last_term++;
    expect_no_increment(f, head_at(RECORDS, true), &last, "not found in the log");
}

static void a_head_that_only_names_the_right_id_follows_nothing(void **state)
{
    struct fixture *f = *state;
    struct saved links[2];
    append_range(f, 1, RECORDS, TERM);
    save_chain(f, links, 2, true);
    f->log.files->scrubbed = 1;
    for (unsigned how = 0; how < DIFFERENCES + 5; how++) {
        struct backup_head head = head_after(f, &links[1], links[1].head.last_index + 1);
        if (how < DIFFERENCES) {
            (void)make_different(&head, how);
        }
        head.previous.links += how == DIFFERENCES;
        head.previous.last_index += how == DIFFERENCES + 1;
        head.previous.digest[1] ^= (uint8_t)(how == DIFFERENCES + 2);
        head.previous.full_id[0] ^= (uint8_t)(how == DIFFERENCES + 3);
        head.last_index -= how == DIFFERENCES + 4; /* No records, and yet another digest. */
        const struct saved forged = save(f, &head);
        expect_failure(&forged, STATUS_NOT_FOUND, &forged);
    }
}

static void a_link_that_is_replaced_while_it_is_read_is_refused(void **state)
{
    struct fixture *f = *state;
    struct saved links[2];
    struct backup_chain chain = {0};
    struct error err;
    append_range(f, 1, RECORDS, TERM);
    save_chain(f, links, 2, false);
    assert_int_equal(backup_chain_open(&chain, links[1].path, &err), STATUS_OK);
    links[0].head.node++;
    assert_int_equal(rename(save(f, &links[0].head).path, links[0].path), 0);
    assert_int_equal(read_records(&chain, &err), STATUS_CORRUPT);
    backup_chain_close(&chain);
}

/* Older releases know only the first line of a full backup, and the name of one. */
static void an_increment_cannot_pass_for_a_full_backup(void **state)
{
    struct fixture *f = *state;
    struct saved links[2];
    char line[17] = "";
    char name[BACKUP_NAME_SIZE];
    append_range(f, 1, RECORDS, TERM);
    save_chain(f, links, 2, false);
    int file = open(links[1].path, O_RDWR | O_CLOEXEC);
    assert_int_equal(pread(file, line, 16, 0), 16);
    assert_string_equal(line, "zhurnal follow 1");
    assert_int_equal(pwrite(file, "zhurnal backup 1", 16, 0), 16);
    assert_int_equal(close(file), 0);
    expect_failure(&links[1], STATUS_CORRUPT, &links[1]);

    assert_true(backup_name_make_increment(UINT64_MAX, 1797602591000, name));
    assert_string_equal(name, "zhurnal-ffffffffffffffff-20261218T140311Z.increment.backup");
    assert_int_equal(backup_name_time(backup_name_node(name), name), 1797602591000);
    assert_true(backup_name_is_increment(name));
    assert_true(backup_name_make(UINT64_MAX, 1797602591000, name));
    assert_false(backup_name_is_increment(name));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(each_link_ends_a_whole_backup_among_other_chains),
        TEST_WITH_FIXTURE(nothing_stands_in_for_a_missing_link),
        TEST_WITH_FIXTURE(a_flipped_bit_or_a_cut_in_any_link_is_found),
        TEST_WITH_FIXTURE(of_two_copies_of_a_link_the_whole_one_is_taken),
        TEST_WITH_FIXTURE(an_increment_follows_only_a_backup_of_the_same_log),
        TEST_WITH_FIXTURE(a_head_that_only_names_the_right_id_follows_nothing),
        TEST_WITH_FIXTURE(a_link_that_is_replaced_while_it_is_read_is_refused),
        TEST_WITH_FIXTURE(an_increment_cannot_pass_for_a_full_backup),
    };
    chance.state = from_environment("ZHURNAL_SEED", 1);
    if (sodium_init() < 0 || crypto_box_keypair(public_key, private_key) != 0) {
        return 1;
    }
    return cmocka_run_group_tests(tests, NULL, NULL);
}
