/* What the office mends: persons who are removed, names, classes, and bells and holidays for a part
 * of the school. */
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

enum { NEWCOMER = 44, FATHER = 32, NEW_TEACHER = 24, GROUP_PAGE = 133 };

static int set_up(void **state)
{
    int status = rules_set_up(state);
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, SET_UP_DAY,
        STORY_PERSON "," STORY_PERSON "," STORY_ENROL "," STORY_LINK
                     ", {'group_formed': {'group': 140, 'year': 100}}, {'group_joined': {'group': "
                     "140, 'pupil': 44}},"
                     "{'page_opened': {'page': 133, 'group': 140, 'subject': 121, 'year': 100}}",
        NEWCOMER, FATHER, NEWCOMER, CLASS, FATHER, NEWCOMER, "false");
    rules_wait_until(f, MONDAY, AT(9, 0));
    STORY(f, TEACHER, MONDAY, STORY_LESSON, LESSON, PAGE, 1);
    return status;
}

static enum rule remove_person(struct rules_fixture *f, int person)
{
    return story_try(f, SECRETARY, MONDAY, STORY_REMOVE, person);
}

/* NULL: there is no such person. */
static const Zhurnal__V1__GetPersonResponse *card_of(struct rules_fixture *f, uint64_t person)
{
    const struct reading_call *call = VIEWS_CALL(get_person, reads_get_person);
    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    request.person = person;
    return views_try_as(f, SECRETARY, 0, call, &request) == STATUS_NOT_FOUND
        ? NULL
        : views_read_as(f, SECRETARY, 0, call, &request);
}

/* ---- removal ---- */

static void a_removed_person_is_in_no_list_and_the_id_is_free(void **state)
{
    const struct report_call movements = {
        .name = "movements", .arguments = {{"from", SET_UP_DAY}, {"to", MONDAY}}};
    struct rules_fixture *f = *state;
    story_give_code(f, NEWCOMER, 1);
    uint64_t before = f->ledger.last;
    assert_int_equal(report_count(report_run(f, &movements), "зачислен"), 4);
    assert_int_equal(remove_person(f, NEWCOMER), 0);
    const struct rules_event removal = rules_event(f, 1);
    assert_string_equal(story_page(f, PAGE, 0), "41:; 42:; 43:;");
    assert_string_equal(story_page(f, PAGE, before), "41:; 42:; 43:; 44:;");
    assert_string_equal(story_page(f, GROUP_PAGE, 0), "");
    assert_null(card_of(f, NEWCOMER));
    assert_int_equal(card_of(f, FATHER)->n_facts, 0);
    assert_int_equal(story_login(f, 1), 0);
    assert_int_equal(report_count(report_run(f, &movements), "зачислен"), 3);
    report_check_export(f);
    assert_int_equal(remove_person(f, NEWCOMER), RULE_PERSON_UNKNOWN);
    assert_int_equal(
        story_try(f, TEACHER, MONDAY, STORY_MARK, NEWCOMER, LESSON, 5), RULE_PUPIL_NOT_ON_PAGE);
    assert_int_equal(story_void(f, HEAD, MONDAY, removal), RULE_NOT_VOIDED);

    /* Whoever gets the id next has nothing of the removed person. */
    STORY(f, SECRETARY, MONDAY, STORY_PERSON "," STORY_ENROL, NEWCOMER, NEWCOMER, CLASS);
    assert_string_equal(story_diary(f, FATHER, NEWCOMER), "denied");
    assert_int_equal(story_login(f, 1), 0);
}

static void each_kind_of_record_keeps_a_person_until_it_is_voided(void **state)
{
    static const struct {
        uint64_t by;
        const char *event;
    } records[] = {
        {TEACHER,
            "{'mark_set': {'pupil': 44, 'lesson': 1000, 'mark': {'mark_kind': 1, 'number': 5}}}"},
        {TEACHER,
            "{'attendance_taken': {'lesson': 1000, 'exceptions': [{'pupil': 44, 'code': 2}]}}"},
        {TEACHER, "{'comment_added': {'pupil': 44, 'lesson': 1000, 'text_part': 1}}"},
        {TEACHER,
            "{'final_mark_set': {'pupil': 44, 'page': 130, 'period': 101, 'mark': {'mark_kind': "
            "5}}}"},
        {SECRETARY,
            "{'marks_brought': {'pupil': 44, 'subject': 121, 'period': 101, 'marks': "
            "[{'mark_kind': 4}]}}"},
        {SECRETARY,
            "{'absence_excused': {'pupil': 44, 'from_day': 20261123, 'absence_reason': 2}}"},
        {DEPUTY, "{'page_opened': {'page': 134, 'pupil': 44, 'subject': 120, 'year': 100}}"},
    };
    struct rules_fixture *f = *state;
    for (size_t i = 0; i < sizeof records / sizeof *records; i++) {
        const struct rules_event record = STORY(f, records[i].by, MONDAY, "%s", records[i].event);
        assert_int_equal(remove_person(f, NEWCOMER), RULE_HAS_RECORDS);
        assert_int_equal(f->verdict.about, NEWCOMER);
        assert_int_equal(story_void(f, records[i].by, MONDAY, record), 0);
    }
    assert_int_equal(
        story_try(f, SECRETARY, MONDAY, "%s," STORY_REMOVE, records[4].event, NEWCOMER),
        RULE_NOT_MIXED);
    assert_int_equal(remove_person(f, NEWCOMER), 0);
}

static void marks_keep_a_pupil_whose_enrolment_was_voided(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, MONDAY, STORY_PERSON, 45);
    const struct rules_event enrolled = STORY(f, SECRETARY, MONDAY, STORY_ENROL, 45, CLASS);
    STORY(f, TEACHER, MONDAY, STORY_MARK, 45, LESSON, 5);
    assert_int_equal(story_void(f, SECRETARY, MONDAY, enrolled), 0);
    assert_int_equal(remove_person(f, 45), RULE_HAS_RECORDS);
}

static void a_message_or_a_password_keeps_a_guardian(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, CLASS_TEACHER, MONDAY, "{'message_sent': {'guardians': [32], 'text_part': 1}}");
    assert_int_equal(remove_person(f, FATHER), RULE_HAS_RECORDS);
    STORY(f, GUARDIAN, MONDAY,
        "{'credential_set': {'person': 31, 'secret_part': 1, "
        "'login_hmac': 'bG9naW5sb2dpbmxvZ2lubG9naW5sb2dpbmxvZ2lubG8='}}");
    assert_int_equal(remove_person(f, GUARDIAN), RULE_HAS_RECORDS);
}

static void a_teacher_goes_only_without_assignments_and_without_a_lesson(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(remove_person(f, DEPUTY), RULE_HAS_POSTS);
    STORY(f, DEPUTY, MONDAY, STORY_PERSON, NEW_TEACHER);
    struct rules_event assignment =
        STORY(f, DEPUTY, MONDAY, "{'teaching_assigned': {'teacher': 24, 'page': 130}}");
    assert_int_equal(remove_person(f, NEW_TEACHER), RULE_HAS_POSTS);
    assert_int_equal(story_void(f, DEPUTY, MONDAY, assignment), 0);
    assert_int_equal(remove_person(f, NEW_TEACHER), 0);

    STORY(f, DEPUTY, MONDAY, STORY_PERSON, NEW_TEACHER);
    assignment = STORY(f, DEPUTY, MONDAY, "{'teaching_assigned': {'teacher': 24, 'page': 130}}");
    rules_add_mark(
        rules_begin(f, NEW_TEACHER, ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER, MONDAY), ANNA, 4);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(story_void(f, DEPUTY, MONDAY, assignment), 0);
    assert_int_equal(remove_person(f, NEW_TEACHER), RULE_HAS_POSTS);
}

/* ---- names ---- */

static void an_empty_part_clears_the_patronymic_and_the_date_of_birth(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, MONDAY,
        "{'person_updated': {'person': 41, 'patronymic_part': 1, 'birth_date_part': 1}}");
    assert_string_equal(card_of(f, ANNA)->person->patronymic, "Текст");
    STORY(f, SECRETARY, MONDAY, "{'person_updated': {'person': 41, 'patronymic_part': 2}}");
    assert_string_equal(card_of(f, ANNA)->person->patronymic, "");
    assert_string_equal(card_of(f, ANNA)->person->birth_date, "Текст");
    assert_string_equal(card_of(f, ANNA)->person->surname, "Алиева");
}

/* ---- bells and holidays ---- */

/* When the page's lesson on that day begins; 0: there is none. */
static uint32_t begin_of(struct rules_fixture *f, uint64_t class_id, uint64_t page, uint32_t day)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_CLASS_ID;
    request.class_id = class_id;
    request.from_day = request.to_day = day;
    const Zhurnal__V1__GetTimetableResponse *reply =
        views_read_as(f, HEAD, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
    for (size_t i = 0; i < reply->n_lessons; i++) {
        if (reply->lessons[i]->page->page == page) {
            return reply->lessons[i]->from_minute;
        }
    }
    return 0;
}

#define BELLS(who)                \
    "{'bell_schedule_set': {" who \
    " 'weekdays': [2], 'bells': [{'slot': 1, 'from_minute': %d, 'to_minute': 1000}]}}"
#define TUESDAYS "{'timetable_set': {'page': %d, 'hours': [{'weekday': 2, 'slot': 1}]}}"

/* Class 112 is 1В, in the second shift, with page 135 and with NEWCOMER's own group 141. */
static struct rules_event form_first_grade(struct rules_fixture *f)
{
    return STORY(f, DEPUTY, MONDAY,
        "{'class_formed': {'class_id': 112, 'year': 100, 'grade': 1, 'letter': 'В', 'shift': 2}},"
        "{'pupil_moved': {'pupil': 44, 'from_class': 110, 'to_class': 112}},"
        "{'group_formed': {'group': 141, 'year': 100}}, {'group_joined': {'group': 141, 'pupil': "
        "44}},"
        "{'page_opened': {'page': 135, 'class_id': 112, 'subject': 120, 'year': 100}},"
        "{'page_opened': {'page': 136, 'group': 141, 'subject': 121, 'year': 100}}," TUESDAYS
        "," TUESDAYS "," TUESDAYS,
        PAGE, 135, 136);
}

static void a_shift_has_its_own_bells_also_in_its_groups(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event formed = form_first_grade(f);
    STORY(f, DEPUTY, MONDAY, BELLS("'shift': 2,") "," BELLS(""), 840, 510);
    assert_int_equal(begin_of(f, CLASS, PAGE, TUESDAY), 510);
    assert_int_equal(begin_of(f, 112, 135, TUESDAY), 840);
    assert_int_equal(begin_of(f, 112, 136, TUESDAY), 840);
    const struct rules_event own =
        STORY(f, DEPUTY, MONDAY, BELLS("'class_ids': [112],") "," BELLS("'shift': 2,"), 850, 860);
    assert_int_equal(begin_of(f, 112, 135, TUESDAY), 850);
    assert_int_equal(story_void(f, DEPUTY, MONDAY, own), 0);

    /* The class is renamed, and comes in the morning. */
    STORY(f, DEPUTY, MONDAY,
        "{'replaces': %s, 'class_formed': {'class_id': 112, 'year': 100, 'grade': 1, 'letter': "
        "'Г'}}",
        story_ref(formed));
    assert_int_equal(begin_of(f, 112, 136, TUESDAY), 510);
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.page = 135;
    const Zhurnal__V1__GetPageResponse *page =
        views_read_as(f, HEAD, 0, VIEWS_CALL(get_page, reads_get_page), &request);
    assert_string_equal(page->class_name, "1Г");
}

static void a_holiday_of_one_grade_leaves_the_others_at_school(void **state)
{
    struct rules_fixture *f = *state;
    form_first_grade(f);
    STORY(f, DEPUTY, MONDAY, BELLS(""), 510);
    STORY(f, DEPUTY, TUESDAY, "{'calendar_day_set': {'no_lessons': true, 'grades': [1]}}");
    assert_int_equal(begin_of(f, CLASS, PAGE, TUESDAY), 510);
    assert_int_equal(begin_of(f, 112, 135, TUESDAY), 0);
    assert_int_equal(begin_of(f, 112, 136, TUESDAY), 0);
    report_check_export(f);
    /* A group across grades goes by the whole school's days. */
    STORY(f, DEPUTY, MONDAY, "{'group_joined': {'group': 141, 'pupil': 41}}");
    assert_int_equal(begin_of(f, 112, 136, TUESDAY), 510);
}

static void level_9_knows_none_of_the_new_events(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, 9);
    assert_int_equal(remove_person(f, VERA), RULE_KIND_UNKNOWN);
    assert_int_equal(story_try(f, HEAD, MONDAY, STORY_MERGE, ANNA, VERA), RULE_KIND_UNKNOWN);
    assert_int_equal(story_try(f, HEAD, MONDAY, "{'journal_started': {}}"), RULE_KIND_UNKNOWN);
    assert_int_equal(
        story_try(f, HEAD, SET_UP_DAY, STORY_LESSON, LESSON, PAGE, 1), RULE_ROLE_MAY_NOT);
    STORY(f, HEAD, MONDAY, "{'calendar_day_set': {'no_lessons': true, 'grades': [99]}}");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_removed_person_is_in_no_list_and_the_id_is_free),
        TEST(each_kind_of_record_keeps_a_person_until_it_is_voided),
        TEST(marks_keep_a_pupil_whose_enrolment_was_voided),
        TEST(a_message_or_a_password_keeps_a_guardian),
        TEST(a_teacher_goes_only_without_assignments_and_without_a_lesson),
        TEST(an_empty_part_clears_the_patronymic_and_the_date_of_birth),
        TEST(a_shift_has_its_own_bells_also_in_its_groups),
        TEST(a_holiday_of_one_grade_leaves_the_others_at_school),
        cmocka_unit_test_setup_teardown(
            level_9_knows_none_of_the_new_events, rules_set_up_at_level_4, rules_tear_down),
    };
    return cmocka_run_group_tests_name("journal/rules/repairs", tests, NULL, NULL);
}
