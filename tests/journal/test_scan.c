/* Faults that no checksum of a row shows: stale and misplaced pages, and wrong keys above the rows.
 * The views are those of a school, and the faults are put into their file.
 *
 *   ZHURNAL_VIEWS_FAULTS=n  how many random faults
 *   ZHURNAL_VIEWS_SEED=n    the seed of the first; each further one has the next */
#include "base/integer.h"
#include "journal/erasure/coverage.h"
#include "journal/hash_check.h"
#include "journal/scan.h"
#include "storage/bad_page.h"
#include "tests/lib/environment.h"
#include "tests/lib/page_fault.h"
#include "tests/lib/test.h"
#include "tests/lib/year.h"
#include <zhurnal/v1/cluster.pb-c.h>

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

enum {
    EARLIER = 1200, /* Indexes. */
    APPLIED = 1400,
    BATCH = 5,
    FAULTS = 600,
    TABLES = JOURNAL_SUMMED + 1,
    ROWS_MAX = 100000,
    KEY_MAX = 40,
    STAMP_MAX = 256,
    HANG_S = 120,
};

struct known_row {
    struct checked_table *table;
    uint8_t key[KEY_MAX];
    size_t size;
    uint32_t checksum;
};

static struct fixture {
    struct year year;
    struct journal journal;
    char data_path[DIRECTORY_PATH_SIZE], kept_path[DIRECTORY_PATH_SIZE];
    char stamp_path[DIRECTORY_PATH_SIZE];
    int fd;
    struct page_image earlier, now;
    uint8_t stamp[STAMP_MAX];
    ssize_t stamp_size;
    struct known_row rows[ROWS_MAX];
    size_t row_count;
} f;

static uint64_t open_journal(void)
{
    return ledger_open_journal(&f.year.ledger, &f.journal, "views/1");
}

static void note_rows(struct checked_table *table)
{
    struct txn txn;
    struct cursor cursor;
    struct bytes key;
    struct bytes row;
    txn_begin_read(&txn, &f.journal.views.env);
    cursor_open(&cursor, &txn, table->table);
    while (cursor_next(&cursor, &key, &row)) {
        struct known_row *known = &f.rows[f.row_count++];
        assert_true(f.row_count < ROWS_MAX && key.size <= sizeof known->key);
        *known = (struct known_row){
            .table = table, .size = key.size, .checksum = get_u32_le(row.data + row.size - 4)};
        memcpy(known->key, key.data, key.size);
    }
    cursor_close(&cursor);
    txn_abort(&txn);
}

static int make_views(void **state)
{
    const struct school_options options = {
        .seed = 1, .parallels = 1, .fill = 12, .day = 20260901, .utc_offset_minutes = 180};
    struct journal *j = &f.journal;
    (void)state;
    tmpdir_use_memory(); /* Each start that drops the views flushes. */
    year_write(&f.year, &options, JOURNAL_LEVEL_MAX);
    (void)open_journal();
    assert_int_equal(ledger_apply(&f.year.ledger, j, EARLIER, BATCH), STATUS_OK);
    page_image_take(&f.earlier, &j->views.env);
    assert_int_equal(ledger_apply(&f.year.ledger, j, APPLIED, BATCH), STATUS_OK);
    page_image_take(&f.now, &j->views.env);
    struct checked_table *tables[TABLES] = {
        &j->facts, &j->entries, &j->verdicts, &j->schools.table, &j->tree, &j->state};
    for (size_t i = 0; i < TABLES; i++) {
        note_rows(tables[i]);
    }
    (void)directory_join(f.data_path, j->views.path, "data.mdb");
    (void)directory_join(f.kept_path, j->views.path, "kept");
    (void)directory_join(f.stamp_path, j->views.path, "stamp");
    journal_close(j, false);
    assert_int_equal(link(f.data_path, f.kept_path), 0); /* The stamp names the inode. */
    int fd = open(f.stamp_path, O_RDONLY | O_CLOEXEC);
    f.stamp_size = read(fd, f.stamp, sizeof f.stamp);
    (void)close(fd);
    f.fd = open(f.kept_path, O_RDWR | O_CLOEXEC);
    return f.fd >= 0 && f.stamp_size > 0 ? 0 : -1;
}

static int remove_views(void **state)
{
    (void)state;
    (void)close(f.fd);
    page_image_free(&f.earlier);
    page_image_free(&f.now);
    year_close(&f.year);
    return 0;
}

static void put_names_back(void)
{
    (void)unlink(f.data_path);
    assert_int_equal(link(f.kept_path, f.data_path), 0);
    int fd = open(f.stamp_path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    assert_int_equal(write(fd, f.stamp, (size_t)f.stamp_size), f.stamp_size);
    (void)close(fd);
}

static int put_views_back(void **state)
{
    (void)state;
    journal_close(&f.journal, false);
    assert_int_equal(pwrite(f.fd, f.now.data, f.now.size, 0), f.now.size);
    put_names_back();
    return 0;
}

/* ---- random faults ---- */

enum end { HARMLESS, CRASH_BLAMED = BAD_PAGE_AGAIN, DROPPED, SCAN_SEES, READ_SEES, WRONG, ENDS };

/* Each in a transaction of its own, so that each search begins at the root. Any of them could be
 * the first read of a node, so a refusal does not end this, unless `stops`. */
static enum end read_all(bool stops)
{
    enum end end = HARMLESS;
    for (const struct known_row *row = f.rows; row < f.rows + f.row_count; row++) {
        struct txn txn;
        struct bytes value;
        txn_begin_read(&txn, &f.journal.views.env);
        bool is_right = checked_get(&txn, *row->table, bytes_of(row->key, row->size), &value) &&
            checked_checksum(value) == row->checksum;
        txn_abort(&txn);
        if (!is_right && (txn.status == STATUS_OK || !journal_is_damaged(&f.journal))) {
            (void)dprintf(STDOUT_FILENO, "row %td of table %u: %s\n", row - f.rows,
                row->table->table.dbi, status_text(txn.status));
            return WRONG;
        }
        end = is_right ? end : READ_SEES;
        if (!is_right && stops) {
            break;
        }
        atomic_store(&f.journal.damaged, false);
    }
    return end;
}

/* In a child. A node that starts with the fault does not wait for a scan. */
static enum end live(const struct page_fault *fault, bool while_running)
{
    (void)dup2(open("/dev/null", O_WRONLY | O_CLOEXEC), STDERR_FILENO);
    (void)alarm(HANG_S);
    bad_page_catch("zhurnald", true);
    if (!while_running) {
        page_fault_put(fault, f.fd);
        return open_journal() == 0 ? DROPPED : read_all(true);
    }
    (void)open_journal();
    page_fault_put(fault, f.fd);
    return scan_all(&f.journal) ? read_all(false) : SCAN_SEES;
}

static int end_of(const struct page_fault *fault, bool while_running)
{
    int status;
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        _exit((int)live(fault, while_running));
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    (void)put_views_back(NULL);
    return WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status);
}

static void no_fault_is_unseen_after_one_scan_or_at_the_first_use(void **state)
{
    (void)state;
    unsigned ends[PAGE_FAULTS][ENDS] = {{0}};
    uint64_t first = from_environment("ZHURNAL_VIEWS_SEED", 1);
    uint64_t count = from_environment("ZHURNAL_VIEWS_FAULTS", FAULTS);
    for (uint64_t seed = first; seed < first + count; seed++) {
        struct random_stream random = {.state = seed};
        struct page_fault fault;
        enum page_fault_kind kind = (enum page_fault_kind)(seed % PAGE_FAULTS);
        page_fault_draw(&fault, kind, &f.now, &f.earlier, &random);
        int end = end_of(&fault, random_below(&random, 2) == 0);
        if (end != HARMLESS && (end < CRASH_BLAMED || end >= WRONG)) {
            fail_msg("ZHURNAL_VIEWS_SEED=%" PRIu64 ": %s in page %" PRIu64 " %s (%d)", seed,
                page_fault_names[kind], fault.page,
                end == WRONG ? "gives a wrong answer" : "ends the node, and is not blamed", end);
        }
        ends[kind][end]++;
    }
    for (size_t k = 0; k < PAGE_FAULTS; k++) {
        print_message("%s: harmless %u, dropped at the start %u, a scan sees it %u, a read sees it "
                      "%u, a crash is blamed on it %u\n",
            page_fault_names[k], ends[k][HARMLESS], ends[k][DROPPED], ends[k][SCAN_SEES],
            ends[k][READ_SEES], ends[k][CRASH_BLAMED]);
    }
}

/* ---- single rules ---- */

/* A walk reads its rows, but a search goes on to some other page. */
static void a_leaf_that_is_a_branch_too_is_seen_by_a_scan(void **state)
{
    enum { AT_KIND = 10, STEP = 7 };
    static struct page_fault fault;
    (void)state;
    for (size_t i = f.now.live_count / 8; i < f.now.live_count / 2; i += STEP) {
        fault.page = f.now.live[i];
        fault.size = f.now.page_size;
        memcpy(fault.content, f.now.data + fault.page * fault.size, fault.size);
        fault.content[AT_KIND] |= PAGES_BRANCH;
        int end = page_image_is_leaf(&f.now, fault.page) ? end_of(&fault, true) : SCAN_SEES;
        assert_true(end == SCAN_SEES || end == CRASH_BLAMED);
    }
}

static const struct known_row *row_of_the_school(void)
{
    assert_true(f.rows[0].table == &f.journal.facts && get_u64_be(f.rows[0].key) != 0);
    return &f.rows[0];
}

/* Gives the row another value with a right checksum, behind the back of the sums. */
static void make_stale(const struct known_row *row)
{
    struct txn txn;
    struct checked_table table = *row->table;
    table.sums = NULL;
    journal_begin(&txn, &f.journal);
    checked_put(&txn, table, bytes_of(row->key, row->size), bytes_of("stale", 5));
    assert_int_equal(journal_commit(&txn, &f.journal), STATUS_OK);
}

static int status_of_reading(const struct known_row *row)
{
    struct txn txn;
    struct bytes value;
    txn_begin_read(&txn, &f.journal.views.env);
    (void)checked_get(&txn, *row->table, bytes_of(row->key, row->size), &value);
    txn_abort(&txn);
    return txn.status;
}

static int status_of_writing(const struct known_row *row)
{
    struct txn txn;
    journal_begin(&txn, &f.journal);
    checked_put(&txn, *row->table, bytes_of(row->key, row->size), bytes_of("fresh", 5));
    return journal_commit(&txn, &f.journal);
}

static void a_stale_row_stays_visible_after_it_was_overwritten(void **state)
{
    (void)state;
    (void)open_journal();
    assert_int_equal(status_of_writing(row_of_the_school()), STATUS_OK);
    assert_true(scan_all(&f.journal));
    make_stale(row_of_the_school());
    assert_int_equal(status_of_writing(row_of_the_school()), STATUS_OK);
    assert_false(scan_all(&f.journal));
}

static void a_start_scans_nothing_and_each_part_is_checked_before_its_first_use(void **state)
{
    (void)state;
    (void)open_journal();
    make_stale(row_of_the_school());
    journal_close(&f.journal, false);
    for (int writes = 0; writes < 2; writes++) {
        assert_int_equal(open_journal(), APPLIED);
        const struct known_row of_no_school = {.table = &f.journal.facts, .size = FACTS_KEY_SIZE};
        assert_int_equal(status_of_reading(&of_no_school), STATUS_OK);
        assert_int_equal((writes ? status_of_writing : status_of_reading)(row_of_the_school()),
            STATUS_VIEWS_DAMAGED);
        journal_close(&f.journal, false);
        put_names_back();
    }
}

/* A node asks for the acts at each start, and a portal for the names before anybody signs in. */
static void a_question_to_all_schools_checks_none_of_them(void **state)
{
    const Zhurnal__V1__ListSchoolsRequest request = ZHURNAL__V1__LIST_SCHOOLS_REQUEST__INIT;
    const struct ledger_call call = {.caller = &ledger_front_end,
        .reading = reads_list_schools,
        .request = &request.base,
        .reply = &zhurnal__v1__list_schools_response__descriptor};
    const uint64_t school = get_u64_be(row_of_the_school()->key);
    const ProtobufCMessage *reply;
    struct arena arena;
    struct txn txn;
    (void)state;
    (void)open_journal();
    scan_school(&f.journal, 0); /* Each read looks at the cluster's own facts. */
    const size_t parts = scan_count_unchecked(&f.journal);
    txn_begin_read(&txn, &f.journal.views.env);
    assert_int_equal(coverage_newest_erasure(&txn, &f.journal), 0);
    assert_int_equal(coverage_erasure_after(&txn, &f.journal, 0).index, 0);
    assert_false(txn.glances);
    txn_abort(&txn);
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    assert_int_equal(
        ledger_read(&f.year.ledger, &f.journal, &call, &arena, &reply, NULL), STATUS_OK);
    assert_int_equal(((const Zhurnal__V1__ListSchoolsResponse *)reply)->n_schools, 1);
    arena_reset(&arena);
    assert_int_equal(scan_count_unchecked(&f.journal), parts);

    assert_false(scan_has_checked_school(&f.journal, school));
    scan_school(&f.journal, school);
    assert_true(scan_has_checked_school(&f.journal, school));
    assert_int_equal(scan_count_unchecked(&f.journal), parts - 3); /* Entries, facts, tree. */
}

static void all_parts_are_checked_once_without_any_use(void **state)
{
    (void)state;
    uint64_t bytes = 0;
    (void)open_journal();
    while (!scan_has_checked_all(&f.journal)) {
        bytes += scan_unchecked(&f.journal);
        assert_false(journal_is_damaged(&f.journal));
    }
    for (struct scan scan = {0}; scan.rounds == 0;) {
        bytes -= scan_next(&scan, &f.journal);
    }
    assert_int_equal(bytes, 0);
}

/* The tables fit their sums, as they do behind a stale page that names them all. */
static void tables_that_have_gone_back_together_fail_every_transaction(void **state)
{
    (void)state;
    for (int writes = 0; writes < 2; writes++) {
        struct txn txn;
        assert_int_equal(open_journal(), APPLIED);
        assert_int_equal(pwrite(f.fd, f.earlier.data + 2 * f.now.page_size,
                             f.earlier.size - 2 * f.now.page_size, (off_t)(2 * f.now.page_size)),
            f.earlier.size - 2 * f.now.page_size);
        assert_int_equal(pwrite(f.fd, f.earlier.data + f.earlier.tables * f.now.page_size,
                             f.now.page_size, (off_t)(f.now.tables * f.now.page_size)),
            f.now.page_size);
        (writes ? txn_begin_write : txn_begin_read)(&txn, &f.journal.views.env);
        txn_abort(&txn);
        assert_int_equal(txn.status, STATUS_VIEWS_DAMAGED);
        (void)put_views_back(NULL);
    }
}

/* Its verdicts would go to clients. */
static void a_transaction_does_not_commit_after_another_thread_has_seen_damage(void **state)
{
    struct txn txn;
    (void)state;
    (void)open_journal();
    journal_begin(&txn, &f.journal);
    atomic_store(&f.journal.damaged, true);
    assert_int_equal(journal_commit(&txn, &f.journal), STATUS_VIEWS_DAMAGED);
    assert_int_equal(status_of_reading(&f.rows[0]), STATUS_VIEWS_DAMAGED);
}

/* More schools than a transaction has slots for, new ones between those of the start, and aborts.
 */
static void many_schools_raise_no_false_alarm(void **state)
{
    enum { STARTS = 6, TRANSACTIONS = 20, WRITES = 150, SCHOOLS = 1000 };
    struct random_stream random = {.state = 1};
    (void)state;
    for (int i = 0; i < STARTS * TRANSACTIONS; i++) {
        struct txn txn;
        if (i % TRANSACTIONS == 0) {
            journal_close(&f.journal, false);
            assert_int_equal(open_journal(), APPLIED);
        }
        journal_begin(&txn, &f.journal);
        for (int k = 0; k < WRITES; k++) {
            uint8_t key[9] = {[8] = (uint8_t)random_below(&random, 3)};
            uint64_t school = random_below(&random, SCHOOLS);
            uint64_t value = random_next(&random);
            put_u64_be(key, school % 2 == 0 ? school : 0 - school);
            checked_put(&txn, f.journal.facts, bytes_of(key, sizeof key), bytes_of(&value, 8));
        }
        if (random_below(&random, 4) == 0) {
            txn_abort(&txn);
        } else {
            assert_int_equal(journal_commit(&txn, &f.journal), STATUS_OK);
        }
    }
    assert_true(scan_all(&f.journal));
}

/* ---- changes with right checksums and sums ---- */

/* Writes the sums, and aborts txn. */
static bool agrees_with_log(struct txn *txn)
{
    struct hash_check check = {0};
    struct log_reader reader;
    struct record record;
    bool agrees = true;
    sums_write(txn, f.journal.schools.table.sums);
    log_reader_open(&reader, &f.year.ledger.log);
    for (uint64_t index = 1; agrees && index <= APPLIED; index++) {
        assert_true(log_read(&reader, index, &record));
        agrees = hash_check_record(&check, txn, &f.journal, &record);
    }
    agrees = agrees && hash_check_end(&check, txn, &f.journal);
    assert_int_equal(log_reader_close(&reader), STATUS_OK);
    assert_int_equal(txn->status, STATUS_OK);
    txn_abort(txn);
    return agrees;
}

static void a_hash_that_is_changed_with_right_sums_differs_from_the_log(void **state)
{
    enum { ROW_WITH_THREE_ROOTS = 3, STRANGE_SCHOOL = 999 };
    const struct known_row *row = f.rows;
    uint8_t changed[2 * TREE_TAIL_MAX] = {0};
    struct txn txn;
    struct bytes value;
    (void)state;
    (void)open_journal();
    journal_begin(&txn, &f.journal);
    assert_true(agrees_with_log(&txn));
    while (row->table != &f.journal.tree || get_u64_be(row->key + 8) != ROW_WITH_THREE_ROOTS) {
        row++;
    }
    /* Each leaf, each root, and the first index. */
    for (size_t hash = 0; hash <= TREE_ROW_LEAVES + 3; hash++) {
        journal_begin(&txn, &f.journal);
        assert_true(checked_get(&txn, f.journal.tree, bytes_of(row->key, row->size), &value));
        memcpy(changed, value.data, value.size);
        changed[hash * SHA256_SIZE] ^= 1;
        checked_put(
            &txn, f.journal.tree, bytes_of(row->key, row->size), bytes_of(changed, value.size));
        assert_false(agrees_with_log(&txn));
    }
    /* A leaf without an entry. */
    journal_begin(&txn, &f.journal);
    struct school_row *school = schools_get(&txn, &f.journal.schools, STRANGE_SCHOOL);
    school->tree.size = 1;
    school->is_changed = true;
    schools_write(&txn, &f.journal.schools);
    assert_false(agrees_with_log(&txn));
}

#define TEST(name) cmocka_unit_test_teardown(name, put_views_back)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(no_fault_is_unseen_after_one_scan_or_at_the_first_use),
        TEST(a_leaf_that_is_a_branch_too_is_seen_by_a_scan),
        TEST(a_stale_row_stays_visible_after_it_was_overwritten),
        TEST(a_start_scans_nothing_and_each_part_is_checked_before_its_first_use),
        TEST(a_question_to_all_schools_checks_none_of_them),
        TEST(all_parts_are_checked_once_without_any_use),
        TEST(tables_that_have_gone_back_together_fail_every_transaction),
        TEST(a_transaction_does_not_commit_after_another_thread_has_seen_damage),
        TEST(a_hash_that_is_changed_with_right_sums_differs_from_the_log),
        TEST(many_schools_raise_no_false_alarm),
    };
    return cmocka_run_group_tests(tests, make_views, remove_views);
}
