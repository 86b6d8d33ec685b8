/* The log, on a real LMDB database. */
#include "base/directory.h"
#include "tests/lib/random.h"
#include "tests/storage/log_fixture.h"

#include <signal.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

static void a_new_log_is_empty(void **state)
{
    struct fixture *f = *state;
    struct log_bounds bounds = bounds_of(f);
    assert_int_equal(bounds.last_index, 0);
    assert_int_equal(bounds.committed, 0);
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    assert_false(holds(f, 1, 1));
}

static void bounds_follow_what_is_written_and_survive(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 3, 1);
    append_range(f, 4, 5, 2);
    struct log_write write = {.committed = 4, .membership_index = 1, .last_stamp_ms = 1234};
    assert_int_equal(write_log(f, &write), STATUS_OK);
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    struct log_bounds bounds = bounds_of(f);
    assert_int_equal(bounds.last_index, 5);
    assert_int_equal(bounds.last_term, 2);
    assert_int_equal(bounds.committed, 4);
    assert_int_equal(bounds.membership_index, 1);
    assert_int_equal(bounds.last_stamp_ms, 1234);
    assert_true(holds(f, 3, 1));
    assert_true(holds(f, 5, 2));
}

static void what_is_committed_never_goes_back(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 3, 1);
    struct log_write forth = {.committed = 3, .membership_index = 2, .last_stamp_ms = 9};
    struct log_write back = {.committed = 1, .membership_index = 1, .last_stamp_ms = 8};
    assert_int_equal(write_log(f, &forth), STATUS_OK);
    assert_int_equal(write_log(f, &back), STATUS_OK);
    struct log_bounds bounds = bounds_of(f);
    assert_int_equal(bounds.committed, 3);
    assert_int_equal(bounds.membership_index, 2);
    assert_int_equal(bounds.last_stamp_ms, 9);
}

static void a_tail_is_replaced_in_one_change(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 300, 1);
    struct filler filler;
    struct log_write write = {
        .truncate_from = 101, .records = fill(&filler, 101, 2), .count = 1, .committed = 100};
    assert_int_equal(write_log(f, &write), STATUS_OK);
    assert_int_equal(reopen(f, NULL), STATUS_OK);
    struct log_bounds bounds = bounds_of(f);
    assert_int_equal(bounds.last_index, 101);
    assert_int_equal(bounds.last_term, 2);
    assert_true(holds(f, 100, 1));
    assert_true(holds(f, 101, 2));
    assert_false(holds(f, 102, 1));
}

static void a_truncation_alone_takes_the_term_of_what_is_left(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 2, 1);
    append_range(f, 3, 4, 5);
    assert_int_equal(write_log(f, &(struct log_write){.truncate_from = 3}), STATUS_OK);
    assert_int_equal(bounds_of(f).last_term, 1);
    assert_int_equal(write_log(f, &(struct log_write){.truncate_from = 1}), STATUS_OK);
    assert_int_equal(bounds_of(f).last_index, 0);
    assert_int_equal(bounds_of(f).last_term, 0);
    assert_int_equal(write_log(f, &(struct log_write){.truncate_from = 7}), STATUS_OK);
    assert_int_equal(reopen(f, NULL), STATUS_OK);
}

/* Runs in a child process. It opens the database again, because LMDB does not allow to use one
 * after a fork. cmocka's assertions do not work there. */
static void write_and_exit(struct fixture *f, const struct log_write *write)
{
    enum { FAILED_OTHERWISE = 1 };
    struct rlimit none = {0};
    (void)setrlimit(RLIMIT_CORE, &none);
    (void)signal(SIGABRT, SIG_DFL);
    if (freopen("/dev/null", "w", stderr) == NULL) {
        _exit(FAILED_OTHERWISE);
    }
    const struct log_options options = {
        .map_size = MAP_SIZE, .ahead_size = SMALL_AHEAD, .no_flush = true};
    struct log_files files;
    struct log log;
    struct log_batch batch;
    if (log_files_open(&files, f->dir.path, &options, NULL) != STATUS_OK ||
        log_open(&log, &files, GROUP, NULL) != STATUS_OK ||
        log_batch_begin(&batch, &files) != STATUS_OK) {
        _exit(FAILED_OTHERWISE);
    }
    (void)log_batch_add(&batch, &log, write);
    _exit(batch.status == STATUS_OK ? 0 : FAILED_OTHERWISE);
}

/* True if an assertion ends the child, false if the write succeeds. */
static bool dies(struct fixture *f, const struct log_write *write)
{
    pid_t child = fork();
    assert_true(child >= 0);
    if (child == 0) {
        write_and_exit(f, write);
    }
    int how;
    assert_int_equal(waitpid(child, &how, 0), child);
    if (WIFSIGNALED(how)) {
        assert_int_equal(WTERMSIG(how), SIGABRT);
        return true;
    }
    assert_int_equal(WEXITSTATUS(how), 0);
    return false;
}

static void whoever_breaks_the_order_dies_before_it_is_written(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 5, 2);
    assert_int_equal(write_log(f, &(struct log_write){.committed = 3}), STATUS_OK);
    struct filler filler;
    assert_true(dies(f, &(struct log_write){.truncate_from = 3}));
    assert_true(dies(f, &(struct log_write){.truncate_from = 1}));
    struct filler fillers[2];
    struct record committed_anew[] = {*fill(&fillers[0], 3, 2), *fill(&fillers[1], 4, 2)};
    assert_true(
        dies(f, &(struct log_write){.truncate_from = 3, .records = committed_anew, .count = 2}));
    assert_true(dies(f, &(struct log_write){.committed = 6}));
    assert_true(dies(f, &(struct log_write){.membership_index = 4}));
    assert_true(dies(f, &(struct log_write){.records = fill(&filler, 7, 2), .count = 1}));
    assert_true(dies(f, &(struct log_write){.records = fill(&filler, 5, 2), .count = 1}));
    assert_true(dies(f, &(struct log_write){.records = fill(&filler, 6, 1), .count = 1}));
    assert_false(dies(f, &(struct log_write){.truncate_from = 4}));
    assert_false(dies(f, &(struct log_write){.records = fill(&filler, 6, 2), .count = 1}));
}

/* Fails the first operation of the database, then the second, and so on. After each failure the
 * process would end, and the next one finds the log as it was. */
static void any_single_fault_leaves_the_log_as_it_was(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 6, 1);
    assert_int_equal(write_log(f, &(struct log_write){.committed = 4}), STATUS_OK);
    struct filler fillers[2];
    struct record records[] = {*fill(&fillers[0], 5, 2), *fill(&fillers[1], 6, 2)};
    struct log_write write = {.truncate_from = 5, .records = records, .count = 2, .committed = 6};
    int status = STATUS_IO;
    int delay = 0;
    for (; status != STATUS_OK; delay++) {
        assert_in_range(delay, 0, 20);
        f->fault = (struct fault){.delay = delay, .repeat = 1};
        status = write_log(f, &write);
        bool failed = f->fault.hits > 0;
        f->fault = (struct fault){0};
        assert_int_equal(status, failed ? STATUS_IO : STATUS_OK);
        assert_int_equal(reopen(f, NULL), STATUS_OK);
        assert_int_equal(bounds_of(f).committed, failed ? 4 : 6);
        assert_int_equal(bounds_of(f).last_term, failed ? 1 : 2);
        assert_true(holds(f, 4, 1));
        assert_true(holds(f, 5, failed ? 1 : 2));
        assert_true(holds(f, 6, failed ? 1 : 2));
    }
    /* All steps of the first transaction of a start: begin, six records, bounds, next frame,
     * commit.
     */
    assert_true(delay > 10);
}

static void a_log_that_cannot_be_opened_for_a_fault_opens_later(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 2, 1);
    int status = STATUS_IO;
    for (int delay = 0; status != STATUS_OK; delay++) {
        assert_in_range(delay, 0, 20);
        log_files_close(&f->files);
        open_files(f);
        f->fault = (struct fault){.delay = delay, .repeat = 1};
        status = log_open(&f->log, &f->files, GROUP, NULL);
        f->fault = (struct fault){0};
    }
    assert_true(holds(f, 2, 1));
}

/* ---- reading ---- */

static void a_range_ends_at_its_count_its_bytes_or_the_log(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 9, 1); /* Each payload has six bytes: "1 of 1". */
    static const struct {
        uint64_t first;
        size_t count, bytes_max, expected;
    } cases[] = {
        {1, 9, 1000, 9},
        {1, 3, 1000, 3},
        {8, 9, 1000, 2},
        {10, 9, 1000, 0},
        {1, 0, 1000, 0},
        {1, 9, 0, 1},
        {1, 9, 11, 1},
        {1, 9, 12, 2},
        {1, 9, 17, 2},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct log_reader reader;
        struct record *records;
        log_reader_open(&reader, &f->log);
        size_t n =
            log_read_range(&reader, cases[i].first, cases[i].count, cases[i].bytes_max, &records);
        assert_int_equal(log_reader_close(&reader), STATUS_OK);
        assert_int_equal(n, cases[i].expected);
        for (size_t k = 0; k < n; k++) {
            struct filler expected;
            fill(&expected, cases[i].first + k, 1);
            assert_int_equal(records[k].index, expected.record.index);
            assert_true(bytes_equal(records[k].payload, expected.record.payload));
        }
        free(records);
    }
}

static void the_term_of_what_is_not_there_is_zero(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 1, 4);
    struct log_reader reader;
    log_reader_open(&reader, &f->log);
    assert_int_equal(log_term(&reader, 0), 0);
    assert_int_equal(log_term(&reader, 1), 4);
    assert_int_equal(log_term(&reader, 2), 0);
    assert_int_equal(log_reader_close(&reader), STATUS_OK);
}

static bool log_has(struct fixture *f, uint64_t to, uint64_t to_term)
{
    struct log_reader reader;
    log_reader_open(&reader, &f->log);
    bool has = log_holds(&reader, to, to_term);
    assert_int_equal(log_reader_close(&reader), STATUS_OK);
    return has;
}

static void what_is_committed_is_held_and_what_has_the_term_that_is_asked_for(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 3, 1);
    append_range(f, 4, 5, 2);
    struct log_write write = {.committed = 3};
    assert_int_equal(write_log(f, &write), STATUS_OK);
    assert_true(log_has(f, 3, 0));
    assert_false(log_has(f, 4, 0));
    assert_false(log_has(f, 4, 1));
    assert_true(log_has(f, 4, 2));
    assert_true(log_has(f, 5, 2));
    assert_false(log_has(f, 6, 2));
}

static void groups_do_not_see_each_other(void **state)
{
    struct fixture *f = *state;
    append_range(f, 1, 3, 1);
    struct log other;
    assert_int_equal(log_open(&other, &f->files, UINT32_MAX, NULL), STATUS_OK);
    struct log_bounds bounds;
    assert_int_equal(log_flushed(&other, &bounds), STATUS_OK);
    assert_int_equal(bounds.last_index, 0);
    assert_int_equal(bounds_of(f).last_index, 3);
}

/* ---- setting aside ---- */

static void a_log_that_is_set_aside_makes_room_for_a_new_one_and_is_kept(void **state)
{
    struct fixture *f = *state;
    char path[DIRECTORY_PATH_SIZE];
    const char *const kept[] = {"log.damaged-1", "log.damaged-2"};
    const struct log_options options = {
        .map_size = MAP_SIZE, .ahead_size = SMALL_AHEAD, .no_flush = true};
    log_files_close(&f->files);
    (void)snprintf(path, sizeof path, "%s", tmpdir_path(&f->dir, "log"));
    for (uint64_t i = 0; i < 2; i++) {
        assert_int_equal(log_files_open(&f->files, path, &options, NULL), STATUS_OK);
        assert_int_equal(log_open(&f->log, &f->files, GROUP, NULL), STATUS_OK);
        assert_int_equal(bounds_of(f).last_index, 0);
        append_range(f, 1, i + 1, 1);
        log_files_close(&f->files);
        assert_int_equal(log_set_aside(path, NULL), STATUS_OK);
    }
    for (uint64_t i = 0; i < 2; i++) {
        const char *aside = tmpdir_path(&f->dir, kept[i]);
        assert_int_equal(log_files_open(&f->files, aside, &options, NULL), STATUS_OK);
        assert_int_equal(log_open(&f->log, &f->files, GROUP, NULL), STATUS_OK);
        assert_int_equal(bounds_of(f).last_index, i + 1);
        log_files_close(&f->files);
    }
    struct error err = {0};
    assert_int_equal(log_set_aside(path, &err), STATUS_IO);
    assert_non_null(strstr(err.text, path));
}

/* The same log as a plain array. Both get the same changes. */
struct model {
    uint64_t terms[400];
    uint64_t last, committed, term;
};

static void change_both(struct fixture *f, struct model *model, struct random_stream *random)
{
    enum { BATCH = 20 };
    struct filler fillers[BATCH];
    struct record records[BATCH];
    struct log_write write = {.records = records};
    if (model->last > model->committed && random_below(random, 3) == 0) {
        unsigned open = (unsigned)(model->last - model->committed);
        write.truncate_from = model->committed + 1 + random_below(random, open);
        model->last = write.truncate_from - 1;
    }
    model->term += random_below(random, 2);
    write.count = random_below(random, BATCH + 1);
    for (size_t i = 0; i < write.count; i++) {
        model->terms[++model->last] = model->term;
        records[i] = *fill(&fillers[i], model->last, model->term);
    }
    model->committed += random_below(random, (unsigned)(model->last - model->committed) + 1) / 2;
    write.committed = model->committed;
    assert_int_equal(write_log(f, &write), STATUS_OK);
}

static void any_sequence_of_changes_leaves_what_it_should(void **state)
{
    struct fixture *f = *state;
    struct random_stream random = {.state = 20};
    struct model model = {.term = 1};
    for (int step = 0; step < 200 && model.last < 370; step++) {
        change_both(f, &model, &random);
        if (random_below(&random, 10) == 0) {
            assert_int_equal(reopen(f, NULL), STATUS_OK);
        }
        struct log_bounds bounds = bounds_of(f);
        assert_int_equal(bounds.last_index, model.last);
        assert_int_equal(bounds.committed, model.committed);
        assert_int_equal(bounds.last_term, model.terms[model.last]);
        for (uint64_t i = 1; i <= model.last; i++) {
            assert_true(holds(f, i, model.terms[i]));
        }
        assert_false(holds(f, model.last + 1, model.term));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_new_log_is_empty),
        TEST_WITH_FIXTURE(bounds_follow_what_is_written_and_survive),
        TEST_WITH_FIXTURE(what_is_committed_never_goes_back),
        TEST_WITH_FIXTURE(a_tail_is_replaced_in_one_change),
        TEST_WITH_FIXTURE(a_truncation_alone_takes_the_term_of_what_is_left),
        TEST_WITH_FIXTURE(whoever_breaks_the_order_dies_before_it_is_written),
        TEST_WITH_FIXTURE(any_single_fault_leaves_the_log_as_it_was),
        TEST_WITH_FIXTURE(a_log_that_cannot_be_opened_for_a_fault_opens_later),
        TEST_WITH_FIXTURE(a_range_ends_at_its_count_its_bytes_or_the_log),
        TEST_WITH_FIXTURE(the_term_of_what_is_not_there_is_zero),
        TEST_WITH_FIXTURE(what_is_committed_is_held_and_what_has_the_term_that_is_asked_for),
        TEST_WITH_FIXTURE(groups_do_not_see_each_other),
        TEST_WITH_FIXTURE(a_log_that_is_set_aside_makes_room_for_a_new_one_and_is_kept),
        TEST_WITH_FIXTURE(any_sequence_of_changes_leaves_what_it_should),
    };
    return cmocka_run_group_tests_name("storage/log", tests, NULL, NULL);
}
