/* The reports of who is absent: by classes, and by names. */
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"

#define CODE(name) ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_##name

/* marks has a sign for each of ANNA, BORIS and VERA: Н is written a, and a late pupil l. */
static void call_roll(struct rules_fixture *f, uint32_t day, uint32_t slot, const char *marks)
{
    uint64_t lesson = (uint64_t)day * 10 + slot;
    rules_hold_lesson(f, lesson, day, slot);
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), day);
    Zhurnal__V1__AttendanceTaken *taken = DRAFT_ADD(draft, attendance_taken, ATTENDANCE_TAKEN);
    taken->lesson = lesson;
    taken->exceptions = draft_alloc(draft, strlen(marks) * sizeof(void *));
    for (size_t i = 0; marks[i] != '\0'; i++) {
        if (marks[i] != ' ') {
            Zhurnal__V1__AttendanceException *one =
                draft_message(draft, &zhurnal__v1__attendance_exception__descriptor);
            one->pupil = ANNA + i;
            one->code = marks[i] == 'a' ? CODE(ABSENT) : CODE(LATE);
            taken->exceptions[taken->n_exceptions++] = one;
        }
    }
    assert_int_equal(rules_end(f), 0);
}

static const char *by_classes(struct rules_fixture *f, uint32_t from, uint32_t to)
{
    const struct report_call call = {
        .name = "attendance", .arguments = {{"from", from}, {"to", to}}};
    return strchr(report_run(f, &call), '\n') + 1;
}

static const char *by_names(struct rules_fixture *f, uint32_t day)
{
    const struct report_call call = {.name = "absent", .arguments = {{"day", day}}};
    return strchr(report_run(f, &call), '\n') + 1;
}

/* The roll call of the first lesson is recorded last, and a later lesson has none. */
static void the_latest_roll_call_of_the_day_decides(void **state)
{
    struct rules_fixture *f = *state;
    call_roll(f, MONDAY, 2, " al");
    call_roll(f, MONDAY, 1, "a a");
    rules_hold_lesson(f, LESSON, MONDAY, 3);
    assert_string_equal(by_classes(f, MONDAY, MONDAY),
        "23.11.2026 | 5А | 3 | 3 | 1 | 33,30 | 0 | 0 | 0 | 1\n"
        "23.11.2026 | Всего | 3 | 3 | 1 | 33,30 | 0 | 0 | 0 | 1\n");
    assert_string_equal(by_names(f, MONDAY), "5А | Бакаев | неизвестна | 1 | 2\n");
}

static void a_class_without_a_roll_call_is_unknown_and_leaves_the_share(void **state)
{
    struct rules_fixture *f = *state;
    rules_open_page(rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY), LESSON, OTHER_CLASS, SUBJECT);
    assert_int_equal(rules_end(f), 0);
    report_set_timetable(f, LESSON, SET_UP_DAY, 1);
    rules_move_pupil(f, VERA, CLASS, OTHER_CLASS, MONDAY);
    call_roll(f, MONDAY, 1, "a");
    call_roll(f, TUESDAY, 1, "");
    assert_string_equal(by_classes(f, MONDAY, WEDNESDAY),
        "23.11.2026 | 5А | 2 | 2 | 1 | 50,00 | 0 | 0 | 0 | 1\n"
        "23.11.2026 | 5Б | 1 |  |  |  |  |  |  | \n"
        "23.11.2026 | Всего | 3 | 2 | 1 | 50,00 | 0 | 0 | 0 | 1\n"
        "24.11.2026 | 5А | 2 | 2 | 0 | 0,00 | 0 | 0 | 0 | 0\n"
        "24.11.2026 | Всего | 2 | 2 | 0 | 0,00 | 0 | 0 | 0 | 0\n");
}

static void days_in_a_row_go_over_a_weekend_and_reasons_are_named(void **state)
{
    enum { THURSDAY = 20261119, FRIDAY };
    struct rules_fixture *f = *state;
    call_roll(f, THURSDAY, 1, " a");
    call_roll(f, FRIDAY, 1, "a");
    call_roll(f, MONDAY, 1, "aa");
    call_roll(f, TUESDAY, 1, "aa");
    rules_excuse(
        rules_begin(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), TUESDAY), BORIS, MONDAY, TUESDAY);
    assert_int_equal(rules_end(f), 0);
    assert_string_equal(by_names(f, TUESDAY),
        "5А | Алиева | неизвестна | 3 | \n"
        "5А | Бакаев | болеет | 2 | \n");
    assert_non_null(
        strstr(by_classes(f, TUESDAY, TUESDAY), "5А | 3 | 3 | 2 | 66,70 | 1 | 0 | 0 | 1\n"));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {TEST(the_latest_roll_call_of_the_day_decides),
        TEST(a_class_without_a_roll_call_is_unknown_and_leaves_the_share),
        TEST(days_in_a_row_go_over_a_weekend_and_reasons_are_named)};
    return cmocka_run_group_tests_name("journal/reports/attendance", tests, NULL, NULL);
}
