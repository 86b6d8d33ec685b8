/* The calendar of a cluster whose level is not yet raised. test_calendar.py has the other cases. */
#include "portal/calendar/ical.h"
#include "tests/lib/test.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

enum { MONDAY = 20261123, TUESDAY };

/* The test was announced for Monday's lesson, and that is cancelled. */
static void a_test_of_a_cancelled_lesson_stays_at_level_11(void **state)
{
    char name[] = "Диктант";
    Zhurnal__V1__GetDiaryResponse diary = ZHURNAL__V1__GET_DIARY_RESPONSE__INIT;
    Zhurnal__V1__PageHomework *homework =
        &(Zhurnal__V1__PageHomework)ZHURNAL__V1__PAGE_HOMEWORK__INIT;
    Zhurnal__V1__DiaryHour *hour = &(Zhurnal__V1__DiaryHour)ZHURNAL__V1__DIARY_HOUR__INIT;
    Zhurnal__V1__PlannedWork *work = &(Zhurnal__V1__PlannedWork)ZHURNAL__V1__PLANNED_WORK__INIT;
    (void)state;
    homework->text = name;
    homework->is_announcement = true;
    work->day = MONDAY;
    work->work_kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_DICTATION;
    hour->day = TUESDAY;
    hour->slot = 1;
    hour->carried = &homework;
    hour->n_carried = 1;
    diary.level = 11;
    diary.hours = &hour;
    diary.n_hours = 1;
    diary.planned_works = &work;
    diary.n_planned_works = 1;
    char *text = ical_write(&diary, &(struct ical_of){0});
    assert_non_null(text);
    assert_non_null(strstr(text, name));
    free(text);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_test_of_a_cancelled_lesson_stays_at_level_11),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
