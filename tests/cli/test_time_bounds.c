/* Which entries the times of evidence accuse. A story is a log of one school, in hours:
 *
 *     e5      an entry that is dated 5
 *     c7/2    confirmed evidence: at 7 the school had 2 entries. `u` is unconfirmed evidence. It is
 *             of the first epoch, or of the second if a ' follows
 *     r2      a recovery, which has kept 2 entries for certain
 *
 * Its result has a letter for each entry: F is a finding, w a warning, and a dot is neither. */
#include "base/time_units.h"
#include "cli/audit/backdated.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/entry.pb-c.h>

#include <stdlib.h>

enum { NOW = 100, ENTRIES_MAX = 16, PAYLOAD_SIZE = 32 };

static void add_evidence(struct backdated *found, struct time_bounds *bounds, const char *story)
{
    struct evidence piece = {.file = "evidence"};
    for (char *at = strpbrk(story, "cu"); at != NULL; at = strpbrk(at, "cu")) {
        struct witness_time seen = {.is_confirmed = *at == 'c'};
        seen.time = strtol(at + 1, &at, 10) * S_IN_HOUR;
        seen.size = strtoul(at + 1, &at, 10);
        seen.epoch = *at == '\'' ? 2 : 1;
        assert_int_equal(buffer_append(&piece.times, &seen, sizeof seen), STATUS_OK);
    }
    assert_int_equal(backdated_add_bounds(found, bounds, &piece), STATUS_OK);
    buffer_deinit(&piece.times);
}

static void add_entry(struct backdated *found, uint64_t index, long hour)
{
    uint8_t payload[PAYLOAD_SIZE];
    Zhurnal__V1__Entry entry = ZHURNAL__V1__ENTRY__INIT;
    entry.recorded_at_ms = hour * (int64_t)MS_IN_HOUR;
    const struct record record = {
        .index = index, .payload = bytes_of(payload, zhurnal__v1__entry__pack(&entry, payload))};
    assert_int_equal(
        backdated_take(found, &record, &(struct verdict){.outcome = VERDICT_ACCEPTED}), STATUS_OK);
}

static void expect(const char *story, const char *expected)
{
    struct backdated found = {.now_s = (int64_t)NOW * S_IN_HOUR};
    struct time_bounds bounds = {0};
    char result[ENTRIES_MAX] = "";
    uint64_t size = 0;
    add_evidence(&found, &bounds, story);
    found.epoch = 1;
    for (const char *at = strpbrk(story, "er"); at != NULL; at = strpbrk(at + 1, "er")) {
        const long number = strtol(at + 1, NULL, 10);
        if (*at == 'r') {
            backdated_uncertain_after(&found, (uint64_t)number);
            assert_int_equal(backdated_begin_epoch(&found, found.epoch + 1, (struct bytes){0}), 0);
            backdated_pass_epoch(&found, &bounds);
        } else {
            backdated_pass_size(&found, &bounds, size);
            result[size++] = '.';
            add_entry(&found, size, number);
        }
    }
    for (size_t i = 0; i < found.count; i++) {
        result[found.entries[i].index - 1] = found.entries[i].bound.seen.is_confirmed ? 'F' : 'w';
    }
    backdated_free(&found);
    buffer_deinit(&bounds.all);
    if (strcmp(result, expected) != 0) {
        fail_msg("%s gives %s, and not %s", story, result, expected);
    }
}

static void only_an_entry_beyond_the_size_and_the_tolerance_is_found(void **state)
{
    (void)state;
    expect("e1 e2 c10/2 e8 e9 e10", "..F..");
    expect("c10/0 e1", "F");
    expect("e1 c20/3 e12 e13 c10/1 e14 e21", "...F.");
    expect("e1 c10/1 e11 e5 e12", "..F.");
}

static void unconfirmed_evidence_and_a_future_time_accuse_nobody(void **state)
{
    (void)state;
    expect("e1 u10/1 e5", ".w");
    expect("e1 c6/1 u10/1 e2 e7", ".Fw");
    expect("e1 c102/1 e5", "..");
    expect("e1 c102/1 c10/1 e5", ".F");
}

static void honest_recoveries_give_at_most_a_warning(void **state)
{
    (void)state;
    expect("e1 r1 e5 e6 c20/1", ".ww");       /* The witness still calls the old cluster. */
    expect("e1 e2 e3 c10/1' r3 e11", ".ww."); /* A second restore brings entries back. */
    expect("e1 e2 c10/1 r1 e11", ".w.");      /* The tail of a leader that was cut off. */
}

static void a_recovery_gives_no_cover(void **state)
{
    (void)state;
    expect("e1 e9 c10/2 r2 e3", "..F");
    expect("e1 e9 c10/5 r2 e3", "..F");
    expect("e1 c10/1 e11 r2 e3", "..F");
    expect("e1 r1 c10/1' e3", ".F");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_an_entry_beyond_the_size_and_the_tolerance_is_found),
        cmocka_unit_test(unconfirmed_evidence_and_a_future_time_accuse_nobody),
        cmocka_unit_test(honest_recoveries_give_at_most_a_warning),
        cmocka_unit_test(a_recovery_gives_no_cover),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
