/* Opening a data directory: one process at a time, complete or refused. */
#include "node/common/store.h"
#include "node/members/known_members.h"
#include "storage/bad_page.h"
#include "storage/founding.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { NODE = 0xa1, MAP = 8 << 20 };

static struct tmpdir dir;
static const struct store_options options = {.log_map = MAP, .views_map = MAP};

static int set_up(void **state)
{
    (void)state;
    tmpdir_make(&dir);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    tmpdir_remove(&dir);
    return 0;
}

/* Makes a data directory as zhurnalctl init does. */
static const char *founded(const char *name, uint8_t cluster)
{
    struct founding founding = {.epoch = 1};
    struct error err = {0};
    memset(founding.cluster, cluster, sizeof founding.cluster);
    assert_int_equal(founding_add(&founding, NODE, "127.0.0.1:7400", &err), STATUS_OK);
    assert_int_equal(
        founding_install(&founding, tmpdir_path(&dir, name), NODE, MAP, &err), STATUS_OK);
    return tmpdir_path(&dir, name);
}

static int open_in(struct store *store, const char *path, struct error *err)
{
    *err = (struct error){0};
    int status = store_lock(store, path, err);
    return status == STATUS_OK ? store_open(store, &options, err) : status;
}

static void the_directory_of_another_user_is_refused(void **state)
{
    enum { NOBODY = 65534 };
    struct store store;
    struct error err;
    (void)state;
    const char *path = founded("node", 1);
    if (geteuid() == NOBODY || chown(path, NOBODY, NOBODY) != 0) {
        skip(); /* Only root can make such a directory. */
    }
    assert_int_equal(open_in(&store, path, &err), STATUS_DENIED);
    assert_non_null(strstr(err.text, "start it as the owner"));
    store_close(&store, false);
    assert_int_equal(access(tmpdir_path(&dir, "node/lock"), F_OK), -1);
}

static void what_was_founded_opens(void **state)
{
    (void)state;
    struct store store;
    struct error err;
    assert_int_equal(open_in(&store, founded("node", 1), &err), STATUS_OK);
    assert_int_equal(store.state.identity.node, NODE);
    assert_int_equal(store.state.term, FOUNDING_TERM);
    assert_int_equal(store.applied, 0);
    assert_int_equal(store.rebuild_to, 1);
    store_close(&store, false);
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_OK);
    store_close(&store, false);
}

static void a_second_process_is_refused_and_the_first_is_named(void **state)
{
    (void)state;
    struct store first;
    struct store second;
    struct error err;
    char process[32];
    assert_int_equal(open_in(&first, founded("node", 1), &err), STATUS_OK);
    assert_int_equal(open_in(&second, tmpdir_path(&dir, "node"), &err), STATUS_LOCKED);
    snprintf(process, sizeof process, "process %ld", (long)getpid());
    assert_non_null(strstr(err.text, process));
    store_close(&second, false);
    store_close(&first, false);
    assert_int_equal(open_in(&second, tmpdir_path(&dir, "node"), &err), STATUS_OK);
    store_close(&second, false);
}

static void an_empty_directory_is_refused_with_the_command_to_use(void **state)
{
    (void)state;
    struct store store;
    struct error err;
    const char *path = tmpdir_path(&dir, "node");
    assert_int_equal(mkdir(path, 0700), 0);
    assert_int_equal(mkdir(tmpdir_path(&dir, "node/tls"), 0700), 0);
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_PRECONDITION);
    const char *warning = strstr(err.text, "its id cannot be used again");
    const char *command = strstr(err.text, "zhurnalctl init --data ");
    assert_true(warning != NULL && command != NULL && warning < command);
    assert_non_null(strstr(err.text, "zhurnalctl member replace"));
    assert_non_null(strstr(err.text, "--founding FILE --node ID"));
    store_close(&store, false);
}

static void a_state_without_its_log_is_refused(void **state)
{
    (void)state;
    struct store store;
    struct error err;
    (void)founded("node", 1);
    assert_int_equal(unlink(tmpdir_path(&dir, "node/log/data.mdb")), 0);
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_PRECONDITION);
    assert_non_null(strstr(err.text, "no log"));
    assert_non_null(strstr(err.text, "stays stopped"));
    store_close(&store, false);
}

static void a_log_without_its_state_is_refused(void **state)
{
    (void)state;
    struct store store;
    struct error err;
    (void)founded("node", 1);
    assert_int_equal(unlink(tmpdir_path(&dir, "node/state")), 0);
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_PRECONDITION);
    assert_non_null(strstr(err.text, "no state"));
    assert_non_null(strstr(err.text, "stays stopped"));
    store_close(&store, false);
}

static void a_log_of_another_cluster_is_refused(void **state)
{
    (void)state;
    struct store store;
    struct error err;
    char other[512];
    (void)founded("node", 1);
    snprintf(other, sizeof other, "%s/log/data.mdb", founded("other", 2));
    assert_int_equal(rename(other, tmpdir_path(&dir, "node/log/data.mdb")), 0);
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_CORRUPT);
    assert_non_null(strstr(err.text, "different clusters"));
    store_close(&store, false);
}

static void spoil_log(void)
{
    char junk[8192];
    memset(junk, 0x5a, sizeof junk);
    int fd = open(tmpdir_path(&dir, "node/log/data.mdb"), O_WRONLY);
    assert_int_equal(write(fd, junk, sizeof junk), sizeof junk);
    assert_int_equal(close(fd), 0);
}

static void a_log_that_is_no_database_is_refused(void **state)
{
    (void)state;
    struct store store;
    struct error err;
    (void)founded("node", 1);
    spoil_log();
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_CORRUPT);
    assert_non_null(strstr(err.text, "cannot open the database"));
    assert_non_null(strstr(err.text, "stays stopped"));
    store_close(&store, false);
}

static void note_another_voter(struct store *store)
{
    Zhurnal__Peer__V1__Membership membership = ZHURNAL__PEER__V1__MEMBERSHIP__INIT;
    Zhurnal__Peer__V1__Member other = ZHURNAL__PEER__V1__MEMBER__INIT;
    Zhurnal__Peer__V1__Member *members[] = {&other};
    other.node = NODE + 1;
    other.address = (char *)"127.0.0.1:7401";
    other.role = ZHURNAL__PEER__V1__MEMBER_ROLE__MEMBER_ROLE_VOTER;
    membership.epoch = 1;
    membership.n_members = 1;
    membership.members = members;
    store_note_members(store, &membership);
}

/* The first damaged log is kept, and the newest one. */
static void with_other_members_a_damaged_log_is_set_aside(void **state)
{
    (void)state;
    struct store store;
    struct error err;
    (void)founded("node", 1);
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_OK);
    note_another_voter(&store);
    store_close(&store, false);
    for (int i = 0; i < 3; i++) {
        struct log_bounds bounds;
        spoil_log();
        assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_OK);
        assert_int_equal(store.state.loss, STATE_LOG_LOST);
        assert_int_equal(log_flushed(&store.log, &bounds), STATUS_OK);
        assert_int_equal(bounds.last_index, 0);
        store_close(&store, false);
        assert_int_equal(access(tmpdir_path(&dir, "node/log.damaged-1"), F_OK), 0);
        assert_int_equal(access(tmpdir_path(&dir, "node/log.damaged-2"), F_OK) == 0, i > 0);
        assert_int_not_equal(access(tmpdir_path(&dir, "node/log.damaged-3"), F_OK), 0);
    }
}

static void make_file(const char *name)
{
    int fd = open(tmpdir_path(&dir, name), O_WRONLY | O_CREAT, 0600);
    assert_true(fd >= 0);
    assert_int_equal(close(fd), 0);
}

/* After a page that could not be read, the log is given up only if the disk still does not read it.
 * A directory in place of the file cannot be read either. */
static void a_log_that_the_disk_does_not_read_is_set_aside(void **state)
{
    (void)state;
    struct store store;
    struct error err;
    (void)founded("node", 1);
    make_file("node/log/" BAD_PAGE_FILE);
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_OK);
    assert_int_equal(store.state.loss, STATE_WHOLE);
    assert_int_not_equal(access(tmpdir_path(&dir, "node/log/" BAD_PAGE_FILE), F_OK), 0);
    store_close(&store, false);

    make_file("node/log/" BAD_PAGE_FILE);
    assert_int_equal(unlink(tmpdir_path(&dir, "node/log/data.mdb")), 0);
    assert_int_equal(mkdir(tmpdir_path(&dir, "node/log/data.mdb"), 0700), 0);
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_CORRUPT);
    assert_non_null(strstr(err.text, "can no longer be read from the disk"));
    assert_non_null(strstr(err.text, "stays stopped"));
    note_another_voter(&store);
    store_close(&store, false);
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_OK);
    assert_int_equal(store.state.loss, STATE_LOG_LOST);
    store_close(&store, false);
    assert_int_equal(access(tmpdir_path(&dir, "node/log.damaged-1/" BAD_PAGE_FILE), F_OK), 0);
}

/* It knows who it is, and no term or vote. The log stays as it is. */
static void with_other_members_a_lost_state_is_made_again(void **state)
{
    (void)state;
    enum { DAMAGED = 1, KINDS };
    struct store store;
    struct error err;
    (void)founded("node", 1);
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_OK);
    const struct state_identity before = store.state.identity;
    note_another_voter(&store);
    store_close(&store, false);
    for (int i = 0; i < KINDS; i++) {
        struct log_bounds bounds;
        const char *path = tmpdir_path(&dir, "node/state");
        assert_int_equal(i == DAMAGED ? truncate(path, STATE_SLOT_SIZE) : unlink(path), 0);
        assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_OK);
        assert_int_equal(store.state.loss, STATE_PROMISES_LOST);
        assert_int_equal(store.state.identity.node, before.node);
        assert_memory_equal(store.state.identity.cluster, before.cluster, UUID_SIZE);
        assert_memory_equal(store.state.identity.directory, before.directory, UUID_SIZE);
        assert_int_equal(log_flushed(&store.log, &bounds), STATUS_OK);
        assert_int_equal(bounds.last_index, 1);
        store_close(&store, false);
    }
    assert_int_equal(access(tmpdir_path(&dir, "node/state.damaged"), F_OK), 0);
}

/* Closes the store, and leaves garbage in both copies of the block behind its last frame. */
static void close_uncertain(struct store *store)
{
    static const uint8_t garbage[WRITE_AHEAD_BLOCK_SIZE] = {1};
    const struct write_ahead ahead = store->log_files.ahead;
    store_close(store, false);
    int fd = open(tmpdir_path(&dir, "node/log/ahead"), O_WRONLY | O_CLOEXEC);
    for (uint64_t copy = 0; copy < WRITE_AHEAD_COPIES; copy++) {
        uint64_t place = copy * write_ahead_ring(&ahead) + ahead.next % write_ahead_ring(&ahead);
        assert_int_equal(
            pwrite(fd, garbage, sizeof garbage, (off_t)(place * sizeof garbage)), sizeof garbage);
    }
    assert_int_equal(close(fd), 0);
}

/* The file `members` does not help: the node would wait only for the voters that its log names. */
static void an_uncertainty_is_refused_if_the_log_names_no_other_voter(void **state)
{
    (void)state;
    struct store store;
    struct error err;
    for (int noted = 0; noted < 2; noted++) {
        const char *name = noted ? "noted" : "node";
        assert_int_equal(open_in(&store, founded(name, 1), &err), STATUS_OK);
        note_another_voter(&store);
        if (noted) {
            assert_int_equal(state_begin_uncertainty(&store.state), STATUS_OK);
            store_close(&store, false);
        } else {
            close_uncertain(&store);
        }
        assert_int_equal(open_in(&store, tmpdir_path(&dir, name), &err), STATUS_DENIED);
        assert_non_null(strstr(err.text, "zhurnalctl recover --data"));
        store_close(&store, false);
    }
}

static void a_node_without_its_state_counts_an_uncertain_end_as_lost(void **state)
{
    (void)state;
    struct store store;
    struct error err;
    assert_int_equal(open_in(&store, founded("node", 1), &err), STATUS_OK);
    note_another_voter(&store);
    close_uncertain(&store);
    assert_int_equal(unlink(tmpdir_path(&dir, "node/state")), 0);
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_OK);
    assert_int_equal(store.state.loss, STATE_PROMISES_LOST | STATE_LOG_LOST);
    assert_false(log_is_uncertain(&store.log)); /* So it can be filled. */
    store_close(&store, false);
}

/* A node that has caught up forgets what the others told it, and still knows whom to ask if its log
 * is lost. */
static void a_node_that_has_caught_up_can_still_lose_its_log(void **state)
{
    (void)state;
    struct store store;
    struct known_members known;
    struct error err;
    struct founding founding = {.epoch = 1};
    uint8_t *payload;
    size_t size;
    assert_int_equal(founding_add(&founding, NODE + 2, "127.0.0.1:7402", &err), STATUS_OK);
    assert_int_equal(founding_membership(&founding, &payload, &size), STATUS_OK);
    assert_int_equal(open_in(&store, founded("node", 1), &err), STATUS_OK);
    known_members_open(&known, store.path);
    assert_true(known_members_take(&known, 2, bytes_of(payload, size)));
    note_another_voter(&store);
    known_members_forget(&known);
    assert_true(store_lose(&store, STATE_LOG_LOST));
    store_close(&store, false);
    free(payload);
}

static void append_barrier(struct store *store, uint64_t index, uint64_t term)
{
    const struct record record = {
        .index = index, .term = term, .kind = RECORD_BARRIER, .payload = bytes_of("", 0)};
    const struct log_write write = {.records = &record, .count = 1};
    assert_int_equal(log_write(&store->log, &write), STATUS_OK);
}

struct content {
    uint8_t bytes[1 << 20];
    ssize_t size;
};

static void read_file(const char *name, struct content *content)
{
    int fd = open(tmpdir_path(&dir, name), O_RDONLY | O_CLOEXEC);
    *content = (struct content){0};
    content->size = read(fd, content->bytes, sizeof content->bytes);
    assert_in_range(content->size, 1, sizeof content->bytes - 1);
    assert_int_equal(close(fd), 0);
}

/* A node flushes term and vote before it writes any entry of that term, so `state` cannot be older
 * than the log. */
static void a_state_that_is_older_than_its_log_is_refused(void **state)
{
    (void)state;
    struct store store;
    struct error err;
    assert_int_equal(open_in(&store, founded("node", 1), &err), STATUS_OK);
    append_barrier(&store, 2, FOUNDING_TERM);
    store_close(&store, false);
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_OK);
    append_barrier(&store, 3, FOUNDING_TERM + 1);
    store_close(&store, false);
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_PRECONDITION);
    assert_non_null(strstr(err.text, "copied or restored"));
    assert_non_null(strstr(err.text, "stays stopped"));
    store_close(&store, false);
}

/* As if the journal had applied the log up to there. */
static void set_applied(struct journal *journal, uint64_t index)
{
    const struct journal_progress state = {.index = index, .level = 1};
    struct txn txn;
    txn_begin_write(&txn, &journal->views.env);
    progress_put(&txn, journal->state, &state);
    assert_int_equal(views_commit(&txn, &journal->views, index), STATUS_OK);
}

/* The reason may be a read error that does not come again. The next start must then find everything
 * as it was. */
static void a_refused_start_has_written_to_neither_state_nor_log(void **state)
{
    (void)state;
    static const char *const names[] = {"node/state", "node/log/data.mdb"};
    static struct content before[2];
    static struct content after;
    struct store store;
    struct error err;
    assert_int_equal(open_in(&store, founded("node", 1), &err), STATUS_OK);
    append_barrier(&store, 2, FOUNDING_TERM + 1);
    store_close(&store, false);
    for (int i = 0; i < 2; i++) {
        read_file(names[i], &before[i]);
    }
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_PRECONDITION);
    store_close(&store, false);
    for (int i = 0; i < 2; i++) {
        read_file(names[i], &after);
        assert_memory_equal(&after, &before[i], sizeof after);
    }
}

/* LMDB stores the numbers of its last two transactions and continues from the greater one. A
 * flipped bit that makes the newest number smaller undoes that transaction. */
static void flip_a_bit_in_the_newest_transaction_number(const char *name)
{
    enum { PAGE = 4096, AT_NUMBER = 144, HIGHEST = 63 };
    uint64_t numbers[2];
    int fd = open(tmpdir_path(&dir, name), O_RDWR | O_CLOEXEC);
    for (int i = 0; i < 2; i++) {
        assert_int_equal(pread(fd, &numbers[i], sizeof numbers[i], i * PAGE + AT_NUMBER), 8);
    }
    int newest = numbers[1] > numbers[0];
    assert_int_equal(numbers[newest], numbers[!newest] + 1);
    numbers[newest] ^= (uint64_t)1 << (HIGHEST - __builtin_clzll(numbers[newest]));
    assert_int_equal(
        pwrite(fd, &numbers[newest], sizeof numbers[newest], newest * PAGE + AT_NUMBER), 8);
    assert_int_equal(close(fd), 0);
}

/* The write-ahead file still has what LMDB forgot. */
static void a_flipped_bit_that_undoes_a_transaction_loses_nothing(void **state)
{
    (void)state;
    struct store store;
    struct error err;
    struct log_bounds bounds;
    assert_int_equal(open_in(&store, founded("node", 1), &err), STATUS_OK);
    for (uint64_t index = 2; index <= 9; index++) {
        append_barrier(&store, index, FOUNDING_TERM);
    }
    set_applied(&store.journal, 9);
    store_close(&store, false);
    flip_a_bit_in_the_newest_transaction_number("node/log/data.mdb");
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_OK);
    assert_int_equal(log_flushed(&store.log, &bounds), STATUS_OK);
    assert_int_equal(bounds.last_index, 9);
    store_close(&store, false);
}

static void a_log_that_lacks_applied_entries_is_refused_at_every_start(void **state)
{
    (void)state;
    struct store store;
    struct error err;
    assert_int_equal(open_in(&store, founded("node", 1), &err), STATUS_OK);
    for (uint64_t index = 2; index <= 8; index++) {
        append_barrier(&store, index, FOUNDING_TERM);
    }
    set_applied(&store.journal, 9);
    store_close(&store, false);
    for (int start = 0; start < 3; start++) {
        assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_CORRUPT);
        assert_non_null(strstr(err.text, "ends at index 8"));
        assert_non_null(strstr(err.text, "applied index 9"));
        assert_non_null(strstr(err.text, "stays stopped"));
        store_close(&store, false);
    }
}

/* Views that are not trusted prove nothing about the log. */
static void untrusted_views_ahead_of_the_log_are_rebuilt(void **state)
{
    (void)state;
    struct store store;
    struct error err;
    assert_int_equal(open_in(&store, founded("node", 1), &err), STATUS_OK);
    set_applied(&store.journal, 7);
    store_close(&store, true);
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_OK);
    assert_int_equal(store.applied, 0);
    store_close(&store, false);
}

/* The log stores the commit index with the next write. After kill -9, the views may therefore be
 * ahead of it. */
static void views_ahead_of_the_stored_commit_index_are_kept(void **state)
{
    (void)state;
    struct store store;
    struct error err;
    assert_int_equal(open_in(&store, founded("node", 1), &err), STATUS_OK);
    append_barrier(&store, 2, FOUNDING_TERM);
    set_applied(&store.journal, 2);
    store_close(&store, false);
    assert_int_equal(open_in(&store, tmpdir_path(&dir, "node"), &err), STATUS_OK);
    assert_int_equal(store.rebuild_to, 1);
    assert_int_equal(store.applied, 2);
    store_close(&store, false);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(the_directory_of_another_user_is_refused),
        TEST_WITH_FIXTURE(what_was_founded_opens),
        TEST_WITH_FIXTURE(a_second_process_is_refused_and_the_first_is_named),
        TEST_WITH_FIXTURE(an_empty_directory_is_refused_with_the_command_to_use),
        TEST_WITH_FIXTURE(a_state_without_its_log_is_refused),
        TEST_WITH_FIXTURE(a_log_without_its_state_is_refused),
        TEST_WITH_FIXTURE(a_log_of_another_cluster_is_refused),
        TEST_WITH_FIXTURE(a_log_that_is_no_database_is_refused),
        TEST_WITH_FIXTURE(with_other_members_a_damaged_log_is_set_aside),
        TEST_WITH_FIXTURE(a_log_that_the_disk_does_not_read_is_set_aside),
        TEST_WITH_FIXTURE(with_other_members_a_lost_state_is_made_again),
        TEST_WITH_FIXTURE(an_uncertainty_is_refused_if_the_log_names_no_other_voter),
        TEST_WITH_FIXTURE(a_node_without_its_state_counts_an_uncertain_end_as_lost),
        TEST_WITH_FIXTURE(a_node_that_has_caught_up_can_still_lose_its_log),
        TEST_WITH_FIXTURE(a_state_that_is_older_than_its_log_is_refused),
        TEST_WITH_FIXTURE(a_refused_start_has_written_to_neither_state_nor_log),
        TEST_WITH_FIXTURE(a_flipped_bit_that_undoes_a_transaction_loses_nothing),
        TEST_WITH_FIXTURE(a_log_that_lacks_applied_entries_is_refused_at_every_start),
        TEST_WITH_FIXTURE(untrusted_views_ahead_of_the_log_are_rebuilt),
        TEST_WITH_FIXTURE(views_ahead_of_the_stored_commit_index_are_kept),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
