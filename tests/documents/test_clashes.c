/* Which two lessons of one weekday and slot are a clash. */
#include "documents/import/timetable/timetable.h"
#include "tests/lib/test.h"

enum { EVERY_WEEK, ODD_WEEKS, EVEN_WEEKS };

static const Zhurnal__V1__TimetableHour hours[] = {
    {.week = EVERY_WEEK}, {.week = ODD_WEEKS}, {.week = EVEN_WEEKS}};
static const struct place in_file;
static const struct timetable_page algebra[1], music[1];

static struct timetable_booking lesson_of(const struct timetable_page *page, int weeks)
{
    return (struct timetable_booking){.page = page, .place = &in_file, .hour = &hours[weeks]};
}

static bool is_clash(struct timetable_booking a, struct timetable_booking b)
{
    bool is_found = timetable_find_clash(&(struct lookup_item){.thing = &a}, &b) != NULL;
    assert_true(is_found == (timetable_find_clash(&(struct lookup_item){.thing = &b}, &a) != NULL));
    return is_found;
}

static void lessons_of_two_pages_clash_in_a_common_week(void **state)
{
    (void)state;
    assert_true(is_clash(lesson_of(algebra, ODD_WEEKS), lesson_of(music, EVERY_WEEK)));
    assert_true(is_clash(lesson_of(algebra, ODD_WEEKS), lesson_of(music, ODD_WEEKS)));
    assert_false(is_clash(lesson_of(algebra, ODD_WEEKS), lesson_of(music, EVEN_WEEKS)));
    assert_false(is_clash(lesson_of(algebra, ODD_WEEKS), lesson_of(algebra, ODD_WEEKS)));
}

static void a_lesson_is_compared_with_256_others(void **state)
{
    enum { LIMIT = 256 };
    struct timetable_booking apart = lesson_of(algebra, EVEN_WEEKS);
    struct timetable_booking clashing = lesson_of(algebra, ODD_WEEKS);
    const struct timetable_booking wanted = lesson_of(music, ODD_WEEKS);
    struct lookup_item booked[LIMIT + 1] = {[LIMIT] = {.thing = &clashing}};
    (void)state;
    for (size_t i = 0; i < LIMIT; i++) {
        booked[i] = (struct lookup_item){.thing = &apart, .next = &booked[i + 1]};
    }
    assert_ptr_equal(timetable_find_clash(&booked[1], &wanted), &clashing);
    assert_null(timetable_find_clash(&booked[0], &wanted));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(lessons_of_two_pages_clash_in_a_common_week),
        cmocka_unit_test(a_lesson_is_compared_with_256_others),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
