/* Times as operators type them, and the record with which a restored journal ends. */
#include "base/civil_day.h"
#include "cli/common/moment.h"
#include "cli/repair/backup_until.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <string.h>

static const int64_t NOON_MS = INT64_C(1797508800000); /* 2026-12-17T12:00Z */
static const int64_t MINUTE_MS = 60000;

static void a_moment_is_read_in_all_its_forms(void **state)
{
    (void)state;
    static const struct {
        const char *text;
        int64_t ms; /* After noon. */
    } cases[] = {
        {"2026-12-17T12:00:00.000Z", 0},
        {"2026-12-17T12:00:05.250Z", 5250},
        {"2026-12-17T12:00:05Z", 5999},
        {"2026-12-17 12:00:05 UTC", 5999},
        {"2026-12-17T12:00", MINUTE_MS - 1},
        {"2026-12-17 12:00", MINUTE_MS - 1},
        {"2026-12-17T15:00+03:00", MINUTE_MS - 1},
        {"2026-12-17 08:30 -03:30", MINUTE_MS - 1},
        {"2026-12-17", INT64_C(12) * 60 * MINUTE_MS - 1},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        int64_t ms = 0;
        print_message("%s\n", cases[i].text);
        assert_true(moment_parse(cases[i].text, &ms));
        assert_int_equal(ms - NOON_MS, cases[i].ms);
    }
    static const char *const wrong[] = {"", "noon", "12:00", "2026-13-01", "2026-12-17T12:00+3",
        "2026-12-17T12:00+99:00", "2026-12-17T12:00:05.2Z", "2026-12-17T12:00 or so"};
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        int64_t ms = 0;
        print_message("%s\n", wrong[i]);
        assert_false(moment_parse(wrong[i], &ms));
    }
}

static void a_day_is_read_whole_or_not_at_all(void **state)
{
    static const char *const wrong[] = {"", "27-06-30", "2027-6-30", "2027-0630", "202706-30",
        "2027-02-29", "20271301", "0000-01-01", "2027-06-30 ", "2027-06-30T12:00", "30.06.27",
        "06.30.2027", "30.06-2027", "30.06.2027."};
    char text[CIVIL_DAY_TEXT_SIZE];
    uint32_t day = 0;
    (void)state;
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        assert_false(moment_parse_day(wrong[i], &day));
    }
    for (int64_t n = civil_day_number(20270101); n <= civil_day_number(20281231); n++) {
        assert_true(moment_parse_day(civil_day_text(civil_day_of_number(n), text), &day));
        assert_int_equal(day, civil_day_of_number(n));
    }
    assert_true(moment_parse_day("01.09.2027", &day));
    assert_int_equal(day, 20270901);
    assert_true(moment_parse_day("20270630", &day));
    assert_int_equal(day, 20270630);
}

/* Looks at entries of these minutes after noon, each with a barrier behind it. */
static struct backup_until look(int until, const int *minutes, size_t count)
{
    struct backup_until found = {.time_ms = NOON_MS + (int64_t)until * MINUTE_MS};
    for (size_t i = 0; i < count; i++) {
        Zhurnal__V1__Entry entry = ZHURNAL__V1__ENTRY__INIT;
        uint8_t payload[64];
        entry.recorded_at_ms = NOON_MS + (int64_t)minutes[i] * MINUTE_MS;
        struct record record = {.index = 2 * i + 1, .kind = RECORD_COMMAND};
        record.payload = bytes_of(payload, zhurnal__v1__entry__pack(&entry, payload));
        backup_until_inspect(&found, &record);
        record = (struct record){.index = 2 * i + 2, .kind = RECORD_BARRIER};
        backup_until_inspect(&found, &record);
    }
    backup_until_end(&found);
    return found;
}

static void a_time_names_the_last_record_before_it(void **state)
{
    (void)state;
    static const int minutes[] = {1, 2, 2, 4};
    assert_int_equal(look(0, minutes, 4).count, 0);
    struct backup_until found = look(2, minutes, 4);
    assert_int_equal(found.count, 1);
    assert_int_equal(found.places[0].index, 6);
    assert_int_equal(found.places[0].time_ms, NOON_MS + 2 * MINUTE_MS);
    assert_int_equal(look(3, minutes, 4).places[0].index, 6);
    assert_int_equal(look(9, minutes, 4).places[0].index, 8);
}

/* The clock ran ahead to minute 50, and was then reset to minute 3. */
static void a_time_before_and_after_a_clock_reset_has_two_places(void **state)
{
    (void)state;
    static const int minutes[] = {1, 50, 51, 3, 4, 60};
    struct backup_until found = look(4, minutes, 6);
    assert_int_equal(found.count, 2);
    assert_int_equal(found.places[0].index, 2);
    assert_int_equal(found.places[1].index, 10);
    assert_int_equal(found.places[1].time_ms, NOON_MS + 4 * MINUTE_MS);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_moment_is_read_in_all_its_forms),
        cmocka_unit_test(a_day_is_read_whole_or_not_at_all),
        cmocka_unit_test(a_time_names_the_last_record_before_it),
        cmocka_unit_test(a_time_before_and_after_a_clock_reset_has_two_places),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
