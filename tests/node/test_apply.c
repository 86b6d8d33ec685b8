/* One piece of apply: its limits, and where it stops. */
#include "base/integer.h"
#include "node/threads/apply.h"
#include "storage/crash_note.h"
#include "storage/disk/crc32c.h"
#include "tests/lib/fault.h"
#include "tests/lib/ledger.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

enum { MARKS = 200, ENTRIES = 20, AT_KIND = 1, AT_CRC = 16 };

struct fixture {
    struct ledger ledger;
    struct journal journal;
    struct apply_piece piece;
    uint64_t marks; /* Number of marks so far. */
};

static int set_up(void **state)
{
    static struct fixture f;
    memset(&f, 0, sizeof f);
    ledger_open(&f.ledger);
    assert_int_equal(ledger_open_journal(&f.ledger, &f.journal, "views"), 0);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    apply_piece_deinit(&f->piece);
    journal_close(&f->journal, false);
    ledger_close(&f->ledger);
    return 0;
}

/* Records an entry with this many marks, each in a different lesson. */
static uint64_t add_marks(struct fixture *f, unsigned count)
{
    static const uint64_t scatter = 0x9E3779B97F4A7C15;
    struct school_draft *draft = ledger_begin(&f->ledger, 20261123);
    for (unsigned i = 0; i < count; i++) {
        Zhurnal__V1__MarkSet *set = DRAFT_ADD(draft, mark_set, MARK_SET);
        set->pupil = 1;
        set->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_LESSON;
        set->lesson = (++f->marks * scatter >> 12) + 1;
        set->slot = 1;
        set->mark = draft_message(draft, &zhurnal__v1__mark__descriptor);
        set->mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER;
        set->mark->number = 5;
    }
    return ledger_end(&f->ledger);
}

static int run(struct fixture *f)
{
    uint64_t from = ledger_state(&f->journal).index + 1;
    apply_piece_deinit(&f->piece);
    return apply_run(&f->journal, &f->ledger.log, from, f->ledger.last, &f->piece);
}

/* Each event may change pages of its own. On a disk that is nearly full, only a small transaction
 * finds room. */
static void a_piece_ends_before_it_changes_too_much(void **state)
{
    struct fixture *f = *state;
    unsigned pieces = 0;
    for (unsigned i = 0; i < ENTRIES; i++) {
        (void)add_marks(f, MARKS);
    }
    for (uint64_t upto = 0; upto < ENTRIES; upto = f->piece.upto) {
        uint64_t used = env_used(&f->journal.views.env);
        assert_int_equal(run(f), STATUS_OK);
        assert_int_equal(f->piece.count, f->piece.upto - upto);
        assert_int_equal(f->piece.progress.index, f->piece.upto);
        assert_true(env_used(&f->journal.views.env) - used <= VIEWS_AHEAD / 2);
        pieces++;
    }
    assert_in_range(pieces, 3, ENTRIES / 2);
}

/* A flush writes each changed page again, so it must be rare. */
static void flushed_views_take_large_pieces_unless_they_have_little_room(void **state)
{
    struct fixture *f = *state;
    struct views *views = &f->journal.views;
    const size_t map_size = views->env.options.map_size;
    for (unsigned i = 0; i < 4 * APPLY_PIECE_RECORDS; i++) {
        (void)add_marks(f, 1);
    }
    assert_int_equal(run(f), STATUS_OK);
    assert_in_range(f->piece.count, 1, APPLY_PIECE_RECORDS);
    assert_int_equal(views_make_flushed(views), STATUS_OK);
    views->env.options.map_size = VIEWS_LITTLE_ROOM;
    assert_int_equal(run(f), STATUS_OK);
    assert_in_range(f->piece.count, 1, APPLY_PIECE_RECORDS);
    views->env.options.map_size = 2 * (size_t)VIEWS_LITTLE_ROOM;
    const bool is_disk_full = views_have_little_room(views);
    assert_int_equal(run(f), STATUS_OK);
    views->env.options.map_size = map_size;
    assert_true(is_disk_full || f->piece.count > APPLY_PIECE_RECORDS);
    assert_true(views_are_flushed(views));
}

/* A crash has left one of the records from first to last in doubt. Returns the number of commits
 * up to the stop. */
static unsigned count_commits_after_crash(struct fixture *f, uint64_t first, uint64_t last)
{
    struct tmpdir data;
    struct record *record;
    size_t found;
    unsigned commits = 0;
    tmpdir_make(&data);
    assert_int_equal(mkdir(tmpdir_path(&data, "log"), 0700), 0);
    (void)crash_note_open(data.path);
    assert_int_equal(log_read_from(&f->ledger.log, last, 1, 0, &record, &found), STATUS_OK);
    crash_note_applying(last, record->term);
    free(record);
    if (first < last) {
        crash_note_committing(first);
    }
    assert_true(crash_note_write());
    crash_note_applying(0, 0);
    (void)crash_note_open(data.path);
    while (run(f) == STATUS_OK && f->piece.upto < last) {
        commits++;
    }
    assert_int_equal(f->piece.status, APPLY_CRASHED);
    assert_int_equal(f->piece.upto, last - 1);
    tmpdir_remove(&data);
    crash_note_review(0);
    return commits;
}

/* On a slow disk, a flush for each of thousands of records would take an hour. */
static void only_the_records_that_may_have_crashed_get_a_commit_each(void **state)
{
    struct fixture *f = *state;
    for (unsigned i = 0; i < ENTRIES; i++) {
        (void)add_marks(f, 1);
    }
    assert_int_equal(count_commits_after_crash(f, 8, 8), 1);
    assert_int_equal(count_commits_after_crash(f, 15, 18), 1 + 3);
}

static size_t stored(struct fixture *f, uint64_t index, uint8_t *bytes, size_t room)
{
    struct txn txn;
    struct bytes value;
    uint8_t key[8];
    fault_settle(&f->ledger.log);
    put_u64_be(key, index);
    txn_begin_read(&txn, &f->ledger.files.log_env);
    assert_true(txn_get(&txn, f->ledger.log.records, bytes_of(key, sizeof key), &value));
    assert_true(value.size <= room);
    memcpy(bytes, value.data, value.size);
    txn_abort(&txn);
    return value.size;
}

static void a_damaged_record_is_named_and_the_views_are_kept(void **state)
{
    struct fixture *f = *state;
    uint8_t bytes[4096];
    for (unsigned i = 0; i < 9; i++) {
        (void)add_marks(f, 1);
    }
    size_t size = stored(f, 5, bytes, sizeof bytes);
    bytes[size - 1] ^= 1;
    fault_in_log(&f->ledger.log, 5, bytes_of(bytes, size));
    for (uint64_t upto = 1; upto < 5; upto++) {
        assert_int_equal(run(f), STATUS_OK);
        assert_false(f->piece.log_failed);
        assert_int_equal(f->piece.upto, upto);
    }
    assert_int_equal(run(f), STATUS_CORRUPT);
    assert_true(f->piece.log_failed);
    assert_int_equal(f->piece.upto, 4);
    bytes[size - 1] ^= 1;
    fault_in_log(&f->ledger.log, 5, bytes_of(bytes, size));
    assert_int_equal(run(f), STATUS_OK);
    assert_int_equal(f->piece.upto, 9);
}

static void damaged_views_are_not_reported_as_a_damaged_log(void **state)
{
    struct fixture *f = *state;
    struct txn txn;
    (void)add_marks(f, 1);
    txn_begin_write(&txn, &f->journal.views.env);
    txn_put(&txn, f->journal.state.table, bytes_of("", 1), bytes_of("damaged", 7));
    assert_int_equal(txn_commit(&txn), STATUS_OK);
    assert_int_equal(
        apply_run(&f->journal, &f->ledger.log, 1, f->ledger.last, &f->piece), STATUS_VIEWS_DAMAGED);
    assert_false(f->piece.log_failed);
}

/* Only a newer version knows this kind. */
static void an_unknown_kind_of_record_stops_apply(void **state)
{
    struct fixture *f = *state;
    uint8_t bytes[4096];
    uint8_t place[12];
    (void)add_marks(f, 1);
    uint64_t index = add_marks(f, 1);
    size_t size = stored(f, index, bytes, sizeof bytes);
    bytes[AT_KIND] = RECORD_ERASED + 1;
    put_u32_le(place, LEDGER_GROUP);
    put_u64_le(place + 4, index);
    uint32_t crc = crc32c(crc32c(0, place, sizeof place), bytes, AT_CRC);
    put_u32_le(bytes + AT_CRC, crc32c(crc, bytes + RECORD_HEADER_SIZE, size - RECORD_HEADER_SIZE));
    fault_in_log(&f->ledger.log, index, bytes_of(bytes, size));
    assert_int_equal(run(f), STATUS_OK);
    assert_int_equal(f->piece.upto, index - 1);
    assert_int_equal(run(f), STATUS_UNIMPLEMENTED);
    assert_int_equal(f->piece.upto, index - 1);
}

static void an_erased_record_is_validated_as_a_command(void **state)
{
    struct fixture *f = *state;
    (void)add_marks(f, 1);
    uint64_t index = ledger_append_record(&f->ledger, RECORD_ERASED, bytes_of("", 0));
    assert_int_equal(run(f), STATUS_OK);
    assert_int_equal(f->piece.upto, index);
    assert_int_equal(ledger_verdict(&f->journal, index).rule, RULE_UNDECODABLE);
}

/* ---- early, on a thread ---- */

struct early {
    struct fixture *f;
    uv_loop_t loop;
    struct applier *applier;
    struct record *records;
    uint64_t upto; /* Of the last piece. */
};

static void on_done(void *arg, const struct apply_piece *piece, int status)
{
    struct early *early = arg;
    assert_int_equal(status, STATUS_OK);
    early->upto = piece->upto;
    uv_stop(&early->loop);
}

static void begin_early(struct early *early, struct fixture *f, uint64_t index)
{
    size_t count;
    *early = (struct early){.f = f};
    const struct applier_options options = {
        .journal = &f->journal, .log = &f->ledger.log, .done = on_done, .arg = early};
    assert_int_equal(uv_loop_init(&early->loop), 0);
    assert_int_equal(applier_start(&early->applier, &early->loop, &options), STATUS_OK);
    assert_int_equal(
        log_read_from(&f->ledger.log, index, 1, APPLY_PIECE_BYTES, &early->records, &count), 0);
    applier_give_early(early->applier, early->records, count);
    applier_wake(early->applier);
}

static void end_early(struct early *early)
{
    applier_stop(early->applier, NULL, NULL);
    uv_run(&early->loop, UV_RUN_DEFAULT);
    assert_int_equal(uv_loop_close(&early->loop), 0);
    free(early->records);
}

static void what_is_validated_early_is_kept_only_if_it_is_committed(void **state)
{
    struct fixture *f = *state;
    static struct early early;
    uint64_t index = add_marks(f, 1);
    begin_early(&early, f, index);
    applier_settle(early.applier, false);
    uv_run(&early.loop, UV_RUN_DEFAULT);
    assert_int_equal(early.upto, index - 1);
    assert_int_equal(ledger_state(&f->journal).index, index - 1);

    applier_give_early(early.applier, early.records, 1);
    applier_settle(early.applier, true);
    uv_run(&early.loop, UV_RUN_DEFAULT);
    assert_int_equal(early.upto, index);
    assert_int_equal(ledger_state(&f->journal).index, index);
    end_early(&early);
}

/* The thread has begun a transaction, and another one goes on with the views. */
static void a_thread_that_ends_leaves_nothing_of_what_it_has_validated(void **state)
{
    enum { VALIDATED_MS = 50 };
    struct fixture *f = *state;
    static struct early early;
    uint64_t index = add_marks(f, 1);
    begin_early(&early, f, index);
    uv_sleep(VALIDATED_MS);
    end_early(&early);
    assert_int_equal(ledger_state(&f->journal).index, index - 1);
    assert_int_equal(run(f), STATUS_OK);
    assert_int_equal(f->piece.upto, index);
}

/* The next leader has put a record there that only a newer version applies. */
static void what_was_called_off_is_not_counted_when_apply_parks(void **state)
{
    struct fixture *f = *state;
    static struct early early;
    struct apply_validated validated;
    uint64_t index = add_marks(f, 1);
    const struct record unknown = {.index = index, .kind = (enum record_kind)(RECORD_ERASED + 1)};
    begin_early(&early, f, index);
    applier_settle(early.applier, false);
    uv_run(&early.loop, UV_RUN_DEFAULT);
    end_early(&early);
    apply_validate(&validated, &f->journal, &unknown, 1, &f->piece);
    assert_int_equal(apply_settle(&validated, true), STATUS_UNIMPLEMENTED);

    assert_int_equal(run(f), STATUS_OK);
    assert_int_equal(f->piece.results[0].verdict.school_index, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_piece_ends_before_it_changes_too_much),
        TEST_WITH_FIXTURE(flushed_views_take_large_pieces_unless_they_have_little_room),
        TEST_WITH_FIXTURE(only_the_records_that_may_have_crashed_get_a_commit_each),
        TEST_WITH_FIXTURE(a_damaged_record_is_named_and_the_views_are_kept),
        TEST_WITH_FIXTURE(damaged_views_are_not_reported_as_a_damaged_log),
        TEST_WITH_FIXTURE(an_unknown_kind_of_record_stops_apply),
        TEST_WITH_FIXTURE(an_erased_record_is_validated_as_a_command),
        TEST_WITH_FIXTURE(what_is_validated_early_is_kept_only_if_it_is_committed),
        TEST_WITH_FIXTURE(a_thread_that_ends_leaves_nothing_of_what_it_has_validated),
        TEST_WITH_FIXTURE(what_was_called_off_is_not_counted_when_apply_parks),
    };
    return cmocka_run_group_tests_name("node/apply", tests, NULL, NULL);
}
