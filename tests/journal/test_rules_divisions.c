/* Divisions, clubs, and groups of several classes. refusals.txt has the values of a GroupFormed. */
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

/* A group, its page and its subject have the same id. */
enum { ENGLISH = 2000, GERMAN, NO_LANGUAGE, CHESS };

#define LANGUAGES "'division': 1, 'division_name': 'Языки', 'class_ids': [110]"
#define GROUP     "{'group_formed': {'group': %d, 'year': 100, 'name': 'Группа', %s}}"
#define JOIN      "{'group_joined': {'group': %d, 'pupil': %d}}"

static void open_group(struct rules_fixture *f, int id, const char *fields, int pupil)
{
    STORY(f, DEPUTY, SET_UP_DAY,
        GROUP "," JOIN ","
              "{'subject_defined': {'subject': %d, 'name': 'Курс %d', 'scale': 1, 'marked': %s}},"
              "{'page_opened': {'page': %d, 'group': %d, 'subject': %d, 'year': 100}},"
              "{'teaching_assigned': {'teacher': 21, 'page': %d, 'from_day': %d}}",
        id, fields, id, pupil, id, id, id == CHESS ? "false" : "true", id, id, id, id, SET_UP_DAY);
}

static unsigned without_group(struct rules_fixture *f)
{
    const struct report_call gaps = {
        .name = "gaps", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    return report_count(report_run(f, &gaps), "не в группе");
}

static void a_pupil_needs_any_one_group_of_a_division(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    open_group(f, ENGLISH, LANGUAGES, ANNA);
    assert_int_equal(without_group(f), 2);
    open_group(f, GERMAN, LANGUAGES, BORIS);
    assert_int_equal(without_group(f), 1);
    STORY(f, DEPUTY, SET_UP_DAY, GROUP "," JOIN, NO_LANGUAGE,
        LANGUAGES ", 'is_without_lessons': true", NO_LANGUAGE, VERA);
    assert_int_equal(without_group(f), 0);
}

static void nobody_has_to_join_a_club_and_its_roll_call_makes_nobody_absent(void **state)
{
    const struct report_call absent = {.name = "absent", .arguments = {{"day", MONDAY}}};
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    open_group(f, CHESS, LANGUAGES ", 'is_optional': true", ANNA);
    assert_int_equal(without_group(f), 0);
    for (int i = 0; i < 2; i++) {
        STORY(f, TEACHER, MONDAY,
            STORY_LESSON
            ", {'attendance_taken': {'lesson': %d, 'exceptions': [{'pupil': 41, 'code': 1}]}}",
            LESSON + i, i == 0 ? CHESS : PAGE, i + 1, LESSON + i);
        assert_int_equal(report_count(report_run(f, &absent), "Алиева"), i);
    }
}

/* Both groups have only pupils of her old class. */
static void a_pupil_who_moves_stays_in_a_group_of_several_classes(void **state)
{
    struct rules_fixture *f = *state;
    open_group(f, ENGLISH, "'class_ids': [110, 111]", ANNA);
    open_group(f, GERMAN, "'class_ids': [110]", ANNA);
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, MONDAY);
    STORY(f, TEACHER, MONDAY, STORY_LESSON "," STORY_MARK, LESSON, ENGLISH, 1, ANNA, LESSON, 5);
    assert_int_equal(story_try(f, TEACHER, MONDAY, STORY_LESSON "," STORY_MARK, LESSON + 1, GERMAN,
                         2, ANNA, LESSON + 1, 5),
        RULE_PUPIL_NOT_ON_PAGE);
}

static void a_plan_keeps_no_page_from_level_11_on(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR - 1);
    const struct rules_event page = STORY(f, DEPUTY, SET_UP_DAY,
        "{'page_opened': {'page': %d, 'class_id': 111, 'subject': 120, 'year': 100}}", ENGLISH);
    const struct rules_event assignment = STORY(f, DEPUTY, SET_UP_DAY,
        "{'teaching_assigned': {'teacher': 21, 'page': %d, 'from_day': %d}}", ENGLISH, SET_UP_DAY);
    STORY(f, TEACHER, SET_UP_DAY,
        "{'plan_set': {'page': %d, 'topics': [{'number': 1, 'topic': 'Доли'}]}}", ENGLISH);
    assert_int_equal(story_void(f, DEPUTY, SET_UP_DAY, assignment), 0);
    assert_int_equal(story_void(f, DEPUTY, SET_UP_DAY, page), RULE_REFERRED_TO);
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    assert_int_equal(story_void(f, DEPUTY, SET_UP_DAY, page), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_pupil_needs_any_one_group_of_a_division),
        TEST(nobody_has_to_join_a_club_and_its_roll_call_makes_nobody_absent),
        TEST(a_pupil_who_moves_stays_in_a_group_of_several_classes),
        cmocka_unit_test_setup_teardown(
            a_plan_keeps_no_page_from_level_11_on, rules_set_up_at_level_4, rules_tear_down),
    };
    return cmocka_run_group_tests_name("journal/rules/divisions", tests, NULL, NULL);
}
