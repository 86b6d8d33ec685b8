/* A whole year of a realistic school, from its registration to YearClosed: the journal accepts
 * every entry, and finds as many events on time, in grace and late as the school itself does.
 * No page of such an honest year is said to have changed after its signing. */
#include "base/hex.h"
#include "tests/lib/test.h"
#include "tests/lib/year.h"

#include <stdlib.h>

enum { BATCH = 1000, EVENTS_MIN = 30000 };

static void check_accepted(struct journal *journal, uint64_t refused)
{
    if (refused != 0) {
        struct verdict verdict = ledger_verdict(journal, refused);
        char sentence[VERDICT_SENTENCE_SIZE];
        fail_msg("entry %u, event %u: %s", (unsigned)refused, (unsigned)verdict.event,
            verdict_sentence(&verdict, VERDICT_ENGLISH, sentence));
    }
}

static void check_signatures(struct year *year, struct journal *journal)
{
    struct arena arena;
    const ProtobufCMessage *reply;
    Zhurnal__V1__GetControlRequest request = ZHURNAL__V1__GET_CONTROL_REQUEST__INIT;
    request.school = year->schools[0];
    request.with_changes = true;
    const struct ledger_call call = {&ledger_auditor, reads_get_control, &request.base,
        &zhurnal__v1__get_control_response__descriptor};
    arena_init(&arena, READING_ARENA_LIMIT);
    assert_int_equal(ledger_read(&year->ledger, journal, &call, &arena, &reply, NULL), STATUS_OK);
    const Zhurnal__V1__GetControlResponse *control = (const void *)reply;
    assert_true(control->n_pages > 100);
    for (size_t i = 0; i < control->n_pages; i++) {
        assert_true(control->pages[i]->n_locks >= 3); /* Two half-years and the year, at least. */
        for (size_t k = 0; k < control->pages[i]->n_locks; k++) {
            assert_int_not_equal(control->pages[i]->locks[k]->index, 0);
            assert_false(control->pages[i]->locks[k]->changed);
        }
    }
    arena_reset(&arena);
}

static void a_whole_year_is_accepted_and_validated_as_expected(void **state)
{
    (void)state;
    /* One class of each grade. The fifth learns some subjects in two groups. */
    static const unsigned class_sizes[SCHOOL_GRADE_MAX] = {8, 3, 3, 3, 26, 3, 3, 3, 10, 12, 3};
    const struct school_options options = {
        .seed = 5, .class_sizes = class_sizes, .day = 20260901, .utc_offset_minutes = 180};
    struct journal journal;
    uint64_t counts[YEAR_TIMELINESS] = {0};
    struct year *year = malloc(sizeof *year);
    assert_non_null(year);
    year_write(year, &options, JOURNAL_LEVEL_MAX);
    (void)ledger_open_journal(&year->ledger, &journal, "views");
    assert_int_equal(ledger_apply(&year->ledger, &journal, year->ledger.last, BATCH), STATUS_OK);
    check_accepted(&journal, year_count(year, &journal, counts));
    assert_true(year->events > EVENTS_MIN);
    for (int i = ZHURNAL__V1__TIMELINESS__TIMELINESS_ON_TIME; i < YEAR_TIMELINESS; i++) {
        assert_int_equal(counts[i], year->expected[i]);
    }
    assert_true(counts[ZHURNAL__V1__TIMELINESS__TIMELINESS_GRACE] > 0);
    assert_true(counts[ZHURNAL__V1__TIMELINESS__TIMELINESS_LATE] > 0);
    check_signatures(year, &journal);
    journal_close(&journal, false);
    year_close(year);
    free(year);
}

/* Of all verdicts, without the chain, which has the bytes of the entries. */
static void hash_verdicts(struct year *year, struct journal *journal, uint8_t digest[SHA256_SIZE])
{
    struct arena arena;
    struct txn txn;
    struct sha256 sha;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    sha256_init(&sha);
    txn_begin_read(&txn, &journal->views.env);
    for (uint64_t index = 2; index <= year->ledger.last; index++) {
        struct verdict verdict;
        uint8_t hash[SHA256_SIZE];
        assert_true(journal_verdict(&txn, journal, index, &arena, &verdict));
        memset(verdict.school_chain, 0, SHA256_SIZE);
        verdict_hash(&verdict, hash);
        sha256_update(&sha, hash, SHA256_SIZE);
        arena_reset(&arena);
    }
    txn_abort(&txn);
    sha256_final(&sha, digest);
}

/* The last weeks of a year, with final marks, sign-offs and its closing. Whoever changes the rows
 * of the journal has its tables made anew, and must find the same verdicts in old logs. So this
 * text changes with the school that writes the entries, and with nothing else. */
static void the_verdicts_of_a_log_are_fixed_for_ever(void **state)
{
    (void)state;
    const struct school_options options = {.seed = 5,
        .grade_from = 9,
        .grade_to = 10,
        .fill = 3,
        .day = 20270426,
        .utc_offset_minutes = 180};
    struct year *year = malloc(sizeof *year);
    assert_non_null(year);
    for (uint32_t level = 2; level <= JOURNAL_LEVEL_MAX; level++) {
        struct journal journal;
        uint8_t digest[SHA256_SIZE];
        char text[2 * SHA256_SIZE + 1];
        year_write(year, &options, level);
        (void)ledger_open_journal(&year->ledger, &journal, "views");
        assert_int_equal(
            ledger_apply(&year->ledger, &journal, year->ledger.last, BATCH), STATUS_OK);
        hash_verdicts(year, &journal, digest);
        assert_string_equal(hex_encode(digest, sizeof digest, text),
            "dff8ebb5fc0cc5bfbdb1f3308fa05da8f9cf4130ec0ed983232b3f2d302686f0");
        journal_close(&journal, false);
        year_close(year);
    }
    free(year);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_verdicts_of_a_log_are_fixed_for_ever),
        cmocka_unit_test(a_whole_year_is_accepted_and_validated_as_expected),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
