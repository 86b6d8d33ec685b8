/* Reports take little disk whatever a school has recorded, and never its last room. */
#include "journal/reports/checked_pages.h"
#include "storage/files/blob.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <glob.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

#define YEAR_UNTIL \
    "'school_year_opened': {'year': 5000, 'first_day': 20270901, 'last_day': %d, 'week_days': 5}"

enum { MIB = 1 << 20, LONG_PAGE = 5002 };

static uint64_t bytes_of_tables(const struct rules_fixture *f)
{
    char pattern[DIRECTORY_PATH_SIZE + sizeof "/reports-*"];
    glob_t found = {0};
    uint64_t bytes = 0;
    (void)snprintf(pattern, sizeof pattern, "%s/reports-*", f->journal.views.path);
    /* The test has one thread. NOLINTNEXTLINE(concurrency-mt-unsafe) */
    (void)glob(pattern, 0, NULL, &found);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        struct stat about;
        bytes += stat(found.gl_pathv[i], &about) == 0 ? (uint64_t)about.st_size : 0;
    }
    globfree(&found);
    return bytes;
}

/* ---- a school year of centuries ---- */

static struct rules_event open_long_year(struct rules_fixture *f)
{
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR - 1);
    return STORY(f, DEPUTY, MONDAY, "{" YEAR_UNTIL "}", 29280531);
}

static void a_correction_can_only_make_a_long_year_fit(void **state)
{
#define CORRECTED "{" YEAR_UNTIL ", 'replaces': %s, 'correction_reason': 1}"
    struct rules_fixture *f = *state;
    struct rules_event year = open_long_year(f);
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    assert_int_equal(
        story_try(f, DEPUTY, MONDAY, CORRECTED, 23280531, story_ref(year)), RULE_YEAR_TOO_LONG);
    year = STORY(f, DEPUTY, MONDAY, CORRECTED, 20280531, story_ref(year));
    assert_int_equal(
        story_try(f, DEPUTY, MONDAY, CORRECTED, 20290531, story_ref(year)), RULE_YEAR_TOO_LONG);
}

static void a_long_year_is_planned_only_as_far_as_the_school_has_come(void **state)
{
    enum { LATE_MONDAY = 20400903, LESSONS = 4 };
    const struct report_call gaps = {
        .name = "gaps", .arguments = {{"from", LATE_MONDAY}, {"to", LATE_MONDAY}}};
    struct rules_fixture *f = *state;
    (void)open_long_year(f);
    STORY(f, DEPUTY, MONDAY,
        "{'class_formed': {'class_id': 5001, 'year': 5000, 'grade': 6, 'letter': 'Я'}},"
        "{'page_opened': {'page': %d, 'class_id': 5001, 'subject': 120, 'year': 5000}},"
        "{'teaching_assigned': {'teacher': 21, 'page': %d, 'from_day': 20270901}}",
        LONG_PAGE, LONG_PAGE);
    report_set_timetable(f, LONG_PAGE, 20270901, LESSONS);
    (void)report_run(f, &gaps);
    assert_in_range(bytes_of_tables(f), 1, 2 * MIB);

    rules_wait_until(f, LATE_MONDAY + 7, AT(9, 0));
    STORY(f, SECRETARY, LATE_MONDAY + 7, STORY_PERSON, 5003);
    STORY(f, SECRETARY, LATE_MONDAY, STORY_ENROL, 5003, 5001);
    assert_int_equal(report_count(report_run(f, &gaps), "6Я"), LESSONS);
    assert_in_range(bytes_of_tables(f), 1, 2 * MIB);
    report_check_export(f);
}

/* ---- a disk that is nearly full ---- */

static struct {
    const struct rules_fixture *f; /* NULL: the disk has plenty of room. */
    uint64_t room;                 /* For tables, above the last GiB. */
    uint64_t most;                 /* So much they were seen to take. */
} disk;

/* The code under test calls this one in place of the C library's. */
int statvfs(const char *restrict file, struct statvfs *restrict buf)
{
    const uint64_t taken = disk.f != NULL ? bytes_of_tables(disk.f) : 0;
    (void)file;
    disk.most = taken > disk.most ? taken : disk.most;
    *buf = (struct statvfs){.f_frsize = 1,
        .f_blocks = UINT32_MAX,
        .f_bavail = disk.f != NULL ? BLOB_LEAVES + disk.room - taken : UINT32_MAX};
    return 0;
}

static const struct report_call hours = {
    .name = "hours", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};

static void a_fill_without_room_gives_back_what_it_took(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    (void)report_run(f, &hours);
    const uint64_t size = bytes_of_tables(f);
    rules_hold_lesson(f, LESSON + 1, MONDAY, 2);
    disk.f = f;
    /* At first the kept tables cannot grow. At last the WAL file would fit, but not its copy. */
    for (disk.room = size; disk.room < 2 * size; disk.room += size / 3 + 1) {
        assert_int_equal(report_refusal(f, &hours), STATUS_UNAVAILABLE);
        assert_in_range(bytes_of_tables(f), 0, CHECKED_PAGE_SIZE);
    }
    assert_in_range(disk.most, size, 2 * size);
    disk.room = 8 * size;
    assert_int_equal(report_count(report_run(f, &hours), "Математика | 2"), 1);
    disk.f = NULL;
}

static void temporary_files_leave_the_last_room_too(void **state)
{
    static const char sort[] =
        "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1000) "
        "SELECT randomblob(8000) FROM n ORDER BY 1";
    struct rules_fixture *f = *state;
    char path[DIRECTORY_PATH_SIZE];
    sqlite3 *db;
    (void)report_run(f, &hours);
    (void)snprintf(path, sizeof path, "%s/reports-%d", f->journal.views.path, LEDGER_SCHOOL);
    assert_int_equal(checked_pages_open(path, SQLITE_OPEN_READONLY, &db), SQLITE_OK);
    assert_int_equal(sqlite3_exec(db, sort, NULL, NULL, NULL), SQLITE_OK);
    const uint64_t size = disk.room = bytes_of_tables(f);
    disk.f = f;
    assert_int_equal(sqlite3_exec(db, sort, NULL, NULL, NULL), SQLITE_FULL);
    disk.f = NULL;
    assert_int_equal(bytes_of_tables(f), size);
    assert_int_equal(sqlite3_close(db), SQLITE_OK);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up_at_level_4, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_correction_can_only_make_a_long_year_fit),
        TEST(a_long_year_is_planned_only_as_far_as_the_school_has_come),
        TEST(a_fill_without_room_gives_back_what_it_took),
        TEST(temporary_files_leave_the_last_room_too),
    };
    return cmocka_run_group_tests_name("journal/reports/room", tests, NULL, NULL);
}
