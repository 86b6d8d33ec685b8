/* R05: whoever changes a recorded entry is found, and the first changed index is named. */
#include "journal/verifier.h"
#include "proto/short_names.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

#include <stdio.h>
#include <stdlib.h>

struct verified {
    struct verifier verifier;
    struct error err;
    uint64_t
        flipped; /* A bit of this entry's text was flipped, and its checksum made anew. 0: none. */
};

/* The copy of the entry at index, with one bit of the last event changed where it is flipped. */
static struct bytes copy_payload(const struct verified *v, const struct record *record)
{
    uint8_t *copy = malloc(record->payload.size + 1);
    assert_non_null(copy);
    memcpy(copy, record->payload.data, record->payload.size);
    if (record->index == v->flipped) {
        uint8_t *topic = memmem(copy, record->payload.size, "Проценты", strlen("Проценты"));
        assert_non_null(topic);
        topic[1] ^= 1;
    }
    return bytes_of(copy, record->payload.size);
}

typedef int (*take_cb)(struct verifier *verifier, const struct record *record,
    const struct verdict *said, struct error *err);

/* Gives the log to take, with the verdicts that the journal has. Returns the first failure. */
static int read_log(struct rules_fixture *f, struct verified *v, take_cb take)
{
    struct log_reader log;
    struct record record;
    int status = STATUS_OK;
    log_reader_open(&log, &f->ledger.log);
    for (uint64_t i = 1; i <= f->ledger.last && status == STATUS_OK; i++) {
        struct txn txn;
        struct verdict said = {0};
        arena_reset(&f->arena);
        txn_begin_read(&txn, &f->journal.views.env);
        assert_true(log_read(&log, i, &record));
        bool is_command = record.kind == RECORD_COMMAND;
        assert_true(!is_command || journal_verdict(&txn, &f->journal, i, &f->arena, &said));
        record.payload = copy_payload(v, &record);
        status = take(&v->verifier, &record, is_command ? &said : NULL, &v->err);
        free((void *)(uintptr_t)record.payload.data);
        txn_abort(&txn);
    }
    assert_int_equal(log_reader_close(&log), STATUS_OK);
    return status;
}

static void open_verifier(struct rules_fixture *f, struct verified *v, const char *name)
{
    const char *path = tmpdir_path(&f->ledger.dir, name);
    assert_int_equal(verifier_open(&v->verifier, path, LEDGER_GROUP, &v->err), STATUS_OK);
}

static void expect_index(const struct verified *v, uint64_t index)
{
    char begin[32];
    snprintf(begin, sizeof begin, "index %d: ", (int)index);
    assert_int_equal(v->err.status, STATUS_CORRUPT);
    assert_memory_equal(v->err.text, begin, strlen(begin));
}

/* Returns the index of the first lesson. */
static uint64_t record_lessons(struct rules_fixture *f)
{
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    uint64_t index = f->ledger.last;
    rules_add_mark(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), ANNA, 5);
    assert_int_equal(rules_end_at(f, TUESDAY, AT(12, 0)), 0);
    rules_hold_lesson(f, LESSON + 1, MONDAY, 2);
    return index;
}

static void an_unchanged_log_has_no_difference(void **state)
{
    struct rules_fixture *f = *state;
    struct verified v = {0};
    (void)record_lessons(f);
    open_verifier(f, &v, "verifier");
    assert_int_equal(read_log(f, &v, verifier_take), STATUS_OK);
    assert_int_equal(verifier_end(&v.verifier, &v.err), STATUS_OK);
    assert_int_equal(read_log(f, &v, verifier_compare), STATUS_OK);
    const struct journal_progress state_now = ledger_state(&f->journal);
    assert_memory_equal(v.verifier.digest, state_now.digest, SHA256_SIZE);
    assert_int_equal(
        verifier_check_digest(&v.verifier, state_now.index, state_now.digest, &v.err), STATUS_OK);
    assert_int_equal(v.verifier.counts.records, f->ledger.last);
    assert_int_equal(v.verifier.counts.late, 2); /* The mark, and the lesson after it. */
    verifier_close(&v.verifier);
}

/* Then the newest entries may be missing, which no hash shows. */
static void a_recovery_is_counted(void **state)
{
    struct rules_fixture *f = *state;
    struct verified v = {0};
    Zhurnal__Peer__V1__Membership alone = ZHURNAL__PEER__V1__MEMBERSHIP__INIT;
    uint8_t payload[16];
    alone.epoch = 7;
    size_t size = zhurnal__peer__v1__membership__pack(&alone, payload);
    for (unsigned i = 0; i < 2; i++) { /* The second one changes the members. */
        (void)ledger_append_record(&f->ledger, RECORD_MEMBERSHIP, bytes_of(payload, size));
    }
    open_verifier(f, &v, "verifier");
    assert_int_equal(read_log(f, &v, verifier_take), STATUS_OK);
    assert_int_equal(v.verifier.counts.recoveries, 1);
    verifier_close(&v.verifier);
}

/* R05 */
static void one_flipped_bit_is_named_by_its_index(void **state)
{
    struct rules_fixture *f = *state;
    struct verified v = {.flipped = record_lessons(f)};
    open_verifier(f, &v, "verifier");
    assert_int_not_equal(read_log(f, &v, verifier_take), STATUS_OK);
    expect_index(&v, v.flipped);
    verifier_close(&v.verifier);
}

/* No entry follows it, so no verdict names its leaf. */
static void a_flipped_bit_in_the_last_entry_changes_the_digest(void **state)
{
    struct rules_fixture *f = *state;
    struct verified v = {0};
    (void)record_lessons(f);
    v.flipped = f->ledger.last;
    open_verifier(f, &v, "verifier");
    assert_int_equal(read_log(f, &v, verifier_take), STATUS_OK);
    assert_int_equal(verifier_end(&v.verifier, &v.err), STATUS_OK);
    const struct journal_progress state_now = ledger_state(&f->journal);
    assert_int_not_equal(
        verifier_check_digest(&v.verifier, state_now.index, state_now.digest, &v.err), STATUS_OK);
    expect_index(&v, v.flipped);
    verifier_close(&v.verifier);
}

static void copies_are_compared_entry_by_entry(void **state)
{
    struct rules_fixture *f = *state;
    struct verified v = {0};
    uint64_t lesson = record_lessons(f);
    open_verifier(f, &v, "verifier");
    assert_int_equal(read_log(f, &v, verifier_take), STATUS_OK);
    assert_int_equal(verifier_end(&v.verifier, &v.err), STATUS_OK);
    v.flipped = lesson;
    assert_int_not_equal(read_log(f, &v, verifier_compare), STATUS_OK);
    expect_index(&v, lesson);
    verifier_close(&v.verifier);
}

static void a_gap_is_named(void **state)
{
    struct rules_fixture *f = *state;
    struct verified v = {0};
    struct record record = {.index = 2, .kind = RECORD_BARRIER, .payload = bytes_of("", 0)};
    open_verifier(f, &v, "verifier");
    assert_int_not_equal(verifier_take(&v.verifier, &record, NULL, &v.err), STATUS_OK);
    expect_index(&v, 1);
    verifier_close(&v.verifier);
}

static void a_newer_level_asks_for_a_newer_zhurnalctl(void **state)
{
    struct rules_fixture *f = *state;
    struct verified v = {0};
    const struct record next = {
        .index = f->ledger.last + 2, .kind = RECORD_BARRIER, .payload = bytes_of("", 0)};
    rules_raise_level(f, JOURNAL_LEVEL_MAX + 1);
    open_verifier(f, &v, "verifier");
    assert_int_equal(read_log(f, &v, verifier_take), STATUS_OK);
    assert_int_equal(verifier_take(&v.verifier, &next, NULL, &v.err), STATUS_UNIMPLEMENTED);
    assert_non_null(strstr(v.err.text, "needs a newer zhurnalctl"));
    verifier_close(&v.verifier);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(an_unchanged_log_has_no_difference),
        TEST(a_recovery_is_counted),
        TEST(one_flipped_bit_is_named_by_its_index),
        TEST(a_flipped_bit_in_the_last_entry_changes_the_digest),
        TEST(copies_are_compared_entry_by_entry),
        TEST(a_gap_is_named),
        TEST(a_newer_level_asks_for_a_newer_zhurnalctl),
    };
    return cmocka_run_group_tests_name("journal/verifier", tests, NULL, NULL);
}
