/* A school that comes in the middle of a year: JournalStarted, and the lessons and marks that the
 * office copies from the former journal. */
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

/* The journal is kept here from MONDAY on, which is in QUARTER. */
enum { FIRST_QUARTER = 102, OLD_DAY = 20261116, OCTOBER = 20261012, OLD = 2000 };

#define IMPORTED ZHURNAL__V1__TIMELINESS__TIMELINESS_IMPORTED
#define START    "{'journal_started': {}}"

static int set_up(void **state)
{
    int status = rules_set_up(state);
    struct rules_fixture *f = *state;
    STORY(f, HEAD, SET_UP_DAY,
        "{'period_defined': {'period': 102, 'year': 100, 'period_kind': 1, 'number': 1, "
        "'first_day': 20260901, 'last_day': 20261025}}, {'policy_adopted': {'refuse_after_days': "
        "1}}");
    report_set_timetable(f, PAGE, SET_UP_DAY, 2);
    rules_wait_until(f, MONDAY, AT(9, 0));
    return status;
}

/* Returns the lesson. Its third event is a mark of ANNA. */
static struct rules_event copy_lesson(struct rules_fixture *f)
{
    STORY(f, DEPUTY, MONDAY, START);
    return STORY(f, SECRETARY, OLD_DAY,
        STORY_LESSON
        ", {'work_set': {'work': 3000, 'lesson': 2000, 'work_kind': 2, 'weight': 3}}," STORY_MARK
        ", {'mark_set': {'pupil': 41, 'work': 3000, 'mark': {'mark_kind': 1, 'number': 3}}},"
        "{'attendance_taken': {'lesson': 2000, 'exceptions': [{'pupil': 42, 'code': 1}]}}",
        OLD, PAGE, 1, ANNA, OLD, 5);
}

static void old_marks_count_like_all_others_and_are_no_teachers(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(story_try(f, HEAD, OLD_DAY, STORY_LESSON, OLD, PAGE, 1), RULE_ROLE_MAY_NOT);
    copy_lesson(f);
    for (size_t i = 0; i < f->verdict.count; i++) {
        assert_int_equal(f->verdict.events[i].timeliness, IMPORTED);
        assert_int_equal(f->verdict.events[i].due_at_ms, 0);
    }
    STORY(f, TEACHER, MONDAY, STORY_LESSON "," STORY_MARK, LESSON, PAGE, 1, ANNA, LESSON, 4);
    assert_string_equal(story_page(f, PAGE, 0), "41: 5 3 4 = 360; 42: Н; 43:;");
    assert_string_equal(story_diary(f, GUARDIAN, ANNA), " 5 3 4 = 360");
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.page = PAGE;
    const Zhurnal__V1__GetPageResponse *page =
        views_read_as(f, HEAD, 0, VIEWS_CALL(get_page, reads_get_page), &request);
    assert_int_equal(page->lessons[0]->marks[0]->author, SECRETARY);
    assert_int_equal(page->lessons[0]->marks[0]->timeliness, IMPORTED);
    STORY(f, HEAD, OLD_DAY,
        "{'absence_excused': {'pupil': 42, 'from_day': 20261116, 'absence_reason': 2}}");
    assert_int_equal(f->verdict.events[0].timeliness, IMPORTED);
    STORY(f, HEAD, MONDAY,
        "{'absence_excused': {'pupil': 42, 'from_day': 20261123, 'absence_reason': 2}}");
    assert_int_not_equal(f->verdict.events[0].timeliness, IMPORTED);
    assert_int_equal(
        story_try(f, CLASS_TEACHER, OLD_DAY, STORY_MARK, VERA, OLD, 5), RULE_ROLE_MAY_NOT);
    assert_int_equal(story_try(f, HEAD, OLD_DAY, STORY_MARK, VERA, OLD, 6), RULE_NOT_ON_SCALE);
}

static void the_office_changes_only_what_it_has_copied(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event lesson = copy_lesson(f);
    struct rules_event mark = rules_event(f, 3);
    assert_int_equal(story_try(f, HEAD, MONDAY, STORY_LESSON, LESSON, PAGE, 1), RULE_KEPT_HERE);
    mark = STORY(f, DEPUTY, OLD_DAY,
        "{'replaces': %s, 'mark_set': {'pupil': 41, 'lesson': 2000, 'mark': {'mark_kind': 1, "
        "'number': 4}}}",
        story_ref(mark));

    /* The teacher of the page may correct an old mark, and then it is the teacher's. */
    STORY(f, DEPUTY, MONDAY,
        "{'deadline_extended': {'from_day': 20261101, 'to_day': 20261122, 'due_day': 20261124, "
        "'reason_part': 1}}");
    mark = STORY(f, TEACHER, OLD_DAY,
        "{'entry_corrected': {'ref': %s, 'reason': 1, 'mark': {'mark_kind': 1, 'number': 2}}}",
        story_ref(mark));
    assert_int_equal(story_void(f, HEAD, OLD_DAY, mark), RULE_KEPT_HERE);
    assert_int_equal(story_try(f, HEAD, OLD_DAY,
                         "{'entry_corrected': {'ref': %s, 'mark': {'mark_kind': 1, 'number': 5}}}",
                         story_ref(mark)),
        RULE_KEPT_HERE);
    assert_int_equal(story_void(f, HEAD, OLD_DAY, lesson), RULE_REFERRED_TO);
    story_unlock(f, PAGE, QUARTER, MONDAY);
    assert_int_equal(story_void(f, HEAD, OLD_DAY, lesson), RULE_REFERRED_TO);

    const struct rules_event own = STORY(f, TEACHER, OLD_DAY, STORY_LESSON, LESSON, PAGE, 2);
    assert_int_equal(story_try(f, HEAD, OLD_DAY, STORY_MARK, VERA, LESSON, 5), RULE_KEPT_HERE);
    assert_int_equal(story_void(f, HEAD, OLD_DAY, own), RULE_KEPT_HERE);
}

static void an_import_is_taken_back_by_voiding_its_lessons(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(story_void(f, DEPUTY, OLD_DAY, copy_lesson(f)), 0);
    assert_string_equal(story_page(f, PAGE, 0), "41:; 42:; 43:;");
    assert_int_equal(story_try(f, SECRETARY, MONDAY, STORY_REMOVE, BORIS), 0);
}

static void the_first_day_never_moves_over_a_teachers_lesson(void **state)
{
    struct rules_fixture *f = *state;
    copy_lesson(f);
    STORY(f, HEAD, OCTOBER, START);
    STORY(f, HEAD, TUESDAY, START);
    STORY(f, HEAD, MONDAY, START);
    STORY(f, TEACHER, MONDAY, STORY_LESSON, LESSON, PAGE, 1);
    assert_int_equal(story_try(f, HEAD, TUESDAY, START), RULE_KEPT_HERE);
    STORY(f, HEAD, OCTOBER, START);
    assert_int_equal(story_try(f, HEAD, WEDNESDAY, START), RULE_KEPT_HERE);
    STORY(f, HEAD, MONDAY, START);
    Zhurnal__V1__GetSchoolRequest request = ZHURNAL__V1__GET_SCHOOL_REQUEST__INIT;
    const Zhurnal__V1__GetSchoolResponse *school =
        views_read_as(f, ANNA, 0, VIEWS_CALL(get_school, reads_get_school), &request);
    assert_int_equal(school->kept_from_day, MONDAY);
}

static void a_sign_off_stops_imports_only_where_a_teacher_has_kept_the_page(void **state)
{
    struct rules_fixture *f = *state;
    copy_lesson(f);
    STORY(f, TEACHER, MONDAY, STORY_LESSON, LESSON, PAGE, 1);
    story_sign_off(f, PAGE, FIRST_QUARTER);
    story_sign_off(f, PAGE, QUARTER);
    STORY(f, SECRETARY, OCTOBER, STORY_LESSON "," STORY_MARK, OLD + 1, PAGE, 1, ANNA, OLD + 1, 4);
    STORY(f, SECRETARY, OCTOBER, STORY_FINAL, ANNA, FIRST_QUARTER, 4);
    assert_int_equal(story_try(f, HEAD, OLD_DAY, STORY_MARK, VERA, OLD, 5), RULE_PAGE_LOCKED);
    assert_int_equal(
        story_try(f, TEACHER, OCTOBER, STORY_MARK, VERA, OLD + 1, 5), RULE_PAGE_LOCKED);
    story_unlock(f, PAGE, QUARTER, MONDAY);
    STORY(f, HEAD, OLD_DAY, STORY_MARK, VERA, OLD, 5);
}

static void the_final_mark_of_the_running_period_is_the_teachers_from_the_first_lesson_on(
    void **state)
{
    struct rules_fixture *f = *state;
    copy_lesson(f);
    assert_int_equal(story_try(f, HEAD, MONDAY, STORY_FINAL, ANNA, QUARTER, 4), RULE_KEPT_HERE);
    const struct rules_event final = STORY(f, HEAD, OLD_DAY, STORY_FINAL, ANNA, QUARTER, 4);
    assert_int_equal(f->verdict.events[0].timeliness, IMPORTED);
    assert_int_equal(f->verdict.events[0].warnings, 0);
    assert_string_equal(story_diary(f, GUARDIAN, ANNA), " 5 3 = 350 final 4");
    STORY(f, TEACHER, MONDAY, STORY_LESSON, LESSON, PAGE, 1);
    assert_int_equal(story_try(f, HEAD, OLD_DAY, STORY_FINAL, BORIS, QUARTER, 4), RULE_KEPT_HERE);
    assert_int_equal(story_void(f, HEAD, OLD_DAY, final), RULE_KEPT_HERE);
    STORY(f, HEAD, OLD_DAY, STORY_FINAL, BORIS, FIRST_QUARTER, 4);
}

static unsigned lines_of(struct rules_fixture *f, const char *report, const char *text)
{
    const struct report_call call = {
        .name = report, .arguments = {{"from", SET_UP_DAY}, {"to", MONDAY}}};
    return report_count(report_run(f, &call), text);
}

static void earlier_days_count_against_nobody(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, TEACHER, MONDAY, STORY_LESSON, LESSON, PAGE, 1);
    assert_int_equal(lines_of(f, "gaps", "урок не записан"), 22);
    assert_int_equal(
        lines_of(f, "timeliness", "Магомадов | 1 | 1 | 0 | 0 | 0 | 0 | 0,00 | 22 |"), 1);
    copy_lesson(f);
    STORY(f, SECRETARY, OCTOBER, STORY_LESSON, OLD + 1, PAGE, 7);
    assert_int_equal(lines_of(f, "gaps", "23.11.2026"), lines_of(f, "gaps", "2026"));
    assert_int_equal(
        lines_of(f, "timeliness", "Магомадов | 1 | 1 | 0 | 0 | 0 | 0 | 0,00 | 0 |"), 1);
    assert_int_equal(lines_of(f, "timeliness", "Иванова") + lines_of(f, "hours", "Иванова"), 0);
    assert_int_equal(lines_of(f, "marks", "Математика | Магомадов | 3 | 2 |"), 1);
    report_check_export(f);

    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.from_day = OCTOBER;
    request.to_day = MONDAY - 1;
    const Zhurnal__V1__GetTimetableResponse *reply =
        views_read_as(f, TEACHER, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
    assert_int_equal(reply->n_lessons, 2);
    assert_int_equal(reply->lessons[0]->due_at_ms + reply->lessons[1]->due_at_ms, 0);
}

static void families_get_no_notice_of_old_marks(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, GUARDIAN, MONDAY,
        "{'subscription_set': {'channel': 1, 'topics': [1], 'address_part': 1}}");
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    request.after_index = f->ledger.last;
    copy_lesson(f);
    STORY(f, TEACHER, MONDAY, STORY_LESSON "," STORY_MARK, LESSON, PAGE, 1, ANNA, LESSON, 4);
    const Zhurnal__V1__ListNoticesResponse *reply =
        views_read_as(f, 0, 0, VIEWS_CALL(list_notices, reads_list_notices), &request);
    assert_int_equal(reply->n_notices, 1);
    assert_int_equal(reply->notices[0]->day, MONDAY);
}

/* The head or the teacher records something, in an entry that names the last one of a load. */
static enum rule import_after(struct rules_fixture *f, uint64_t person, struct rules_event last)
{
    struct school_draft *draft = rules_begin(f, person,
        person == HEAD ? ZHURNAL__V1__ROLE__ROLE_HEAD : ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER,
        MONDAY);
    if (person == HEAD) {
        Zhurnal__V1__PersonRegistered *added =
            DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
        added->person = OLD + f->ledger.last;
    } else {
        rules_set_homework(draft, "№ 1", 0);
    }
    draft->draft.last_load = (ProtobufCBinaryData){.data = last.entry_id, .len = ENTRY_ID_SIZE};
    return rules_end(f);
}

static ProtobufCBinaryData last_load(struct rules_fixture *f)
{
    Zhurnal__V1__GetRosterRequest request = ZHURNAL__V1__GET_ROSTER_REQUEST__INIT;
    const Zhurnal__V1__GetRosterResponse *roster =
        views_read_as(f, HEAD, 0, VIEWS_CALL(get_roster, reads_get_roster), &request);
    return roster->last_load;
}

static void imports_take_turns_from_level_11_on(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event none = {0};
    rules_raise_level(f, 10);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    assert_int_equal(last_load(f).len, 0);
    assert_int_equal(import_after(f, HEAD, none), 0);
    assert_int_equal(import_after(f, HEAD, none), 0);
    rules_raise_level(f, 11);
    assert_int_equal(last_load(f).len, ENTRY_ID_SIZE);
    assert_int_equal(import_after(f, TEACHER, none), RULE_ROLE_MAY_NOT);
    assert_int_equal(import_after(f, HEAD, none), 0);
    const struct rules_event first = rules_event(f, 1);
    assert_int_equal(import_after(f, HEAD, none), RULE_LOAD_OUTDATED);
    /* Neither a refused entry nor one of no load takes a turn. */
    STORY(f, HEAD, MONDAY, "{'person_registered': {'person': 900}}");
    assert_memory_equal(last_load(f).data, first.entry_id, ENTRY_ID_SIZE);
    assert_int_equal(import_after(f, HEAD, first), 0);
    assert_int_equal(import_after(f, HEAD, first), RULE_LOAD_OUTDATED);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(old_marks_count_like_all_others_and_are_no_teachers),
        TEST(the_office_changes_only_what_it_has_copied),
        TEST(an_import_is_taken_back_by_voiding_its_lessons),
        TEST(the_first_day_never_moves_over_a_teachers_lesson),
        TEST(a_sign_off_stops_imports_only_where_a_teacher_has_kept_the_page),
        TEST(the_final_mark_of_the_running_period_is_the_teachers_from_the_first_lesson_on),
        TEST(earlier_days_count_against_nobody),
        TEST(families_get_no_notice_of_old_marks),
        cmocka_unit_test_setup_teardown(
            imports_take_turns_from_level_11_on, rules_set_up_at_level_4, rules_tear_down),
    };
    return cmocka_run_group_tests_name("journal/rules/imports", tests, NULL, NULL);
}
