/* A guardian reports an absence: who may, who learns what of it, and when it counts as answered. */
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#define OF(name) ZHURNAL__V1__LIST_ABSENCES_REQUEST__OF_##name
#define LIST     VIEWS_CALL(list_absences, reads_list_absences)
#define ILLNESS  ZHURNAL__V1__ABSENCE_REASON__ABSENCE_REASON_ILLNESS
#define REPORT                                                                              \
    "'absence_reported': {'pupil': 41, 'from_day': %d, 'to_day': %d, 'absence_reason': 2, " \
    "'text_part': 1}"
#define EXCUSE \
    "{'absence_excused': {'pupil': 41, 'from_day': %d, 'to_day': %d, 'absence_reason': %d}}"
#define TAKE_BACK "{'replaces': %s, 'absence_reported': {'pupil': 41}}"

enum { FATHER = 32, FRIDAY = 20261127, NEXT_MONDAY = 20261130 };

typedef Zhurnal__V1__ListAbsencesRequest Request;
typedef Zhurnal__V1__ListAbsencesResponse Response;

/* id: ANNA, CLASS or a page; 0: the school. */
static Request about(uint64_t id)
{
    Request request = ZHURNAL__V1__LIST_ABSENCES_REQUEST__INIT;
    request.from_day = MONDAY;
    request.pupil = id; /* All three share this place. */
    request.of_case = id == 0 ? OF(_NOT_SET)
        : id == CLASS         ? OF(CLASS_ID)
        : id >= PAGE          ? OF(PAGE)
                              : OF(PUPIL);
    return request;
}

static const Response *list(struct rules_fixture *f, uint64_t person, uint64_t id)
{
    Request request = about(id);
    return views_read_as(f, person, 0, LIST, &request);
}

static const Zhurnal__V1__AbsenceReport *only(struct rules_fixture *f, uint64_t person, uint64_t id)
{
    const Response *answer = list(f, person, id);
    assert_int_equal(answer->n_reports, 1);
    return answer->reports[0];
}

static struct rules_event report(struct rules_fixture *f, uint32_t day, int from_day, int to_day)
{
    rules_wait_until(f, day, AT(7, 0));
    return STORY(f, GUARDIAN, day, "{" REPORT "}", from_day, to_day);
}

static void add_father(struct rules_fixture *f, const char *is_restricted)
{
    STORY(
        f, SECRETARY, SET_UP_DAY, STORY_PERSON "," STORY_LINK, FATHER, FATHER, ANNA, is_restricted);
}

static void each_reader_learns_only_what_he_needs(void **state)
{
    struct rules_fixture *f = *state;
    const struct {
        uint64_t person, id;
        bool has_author, has_reason, has_text;
    } readers[] = {{GUARDIAN, ANNA, true, true, true}, {CLASS_TEACHER, CLASS, true, true, true},
        {FATHER, ANNA, true, true, false}, {ANNA, ANNA, true, true, false},
        {DEPUTY, 0, true, false, false}, {HEAD, CLASS, true, false, false},
        {HEAD, ANNA, true, false, false}, {TEACHER, PAGE, false, false, false}};
    const uint64_t refused[][2] = {{TEACHER, ANNA}, {TEACHER, CLASS}, {TEACHER, OTHER_PAGE},
        {TEACHER, 0}, {SECRETARY, ANNA}, {SECRETARY, 0}, {BORIS, ANNA}, {GUARDIAN, BORIS},
        {GUARDIAN, CLASS}, {GUARDIAN, PAGE}, {CLASS_TEACHER, 0}};
    add_father(f, "false");
    const struct rules_event event = report(f, MONDAY, MONDAY, WEDNESDAY);
    for (size_t i = 0; i < sizeof readers / sizeof *readers; i++) {
        const Zhurnal__V1__AbsenceReport *got = only(f, readers[i].person, readers[i].id);
        assert_int_equal(got->pupil, ANNA);
        assert_int_equal(got->to_day, WEDNESDAY);
        assert_int_equal(got->author, readers[i].has_author ? GUARDIAN : 0);
        assert_int_equal(got->absence_reason, readers[i].has_reason ? ILLNESS : 0);
        assert_string_equal(got->text, readers[i].has_text ? "Текст" : "");
    }
    for (size_t i = 0; i < sizeof refused / sizeof *refused; i++) {
        Request request = about(refused[i][1]);
        assert_int_equal(views_try_as(f, refused[i][0], 0, LIST, &request), STATUS_DENIED);
    }
    const uint64_t people[] = {GUARDIAN, FATHER, ANNA, TEACHER, DEPUTY, HEAD, SECRETARY};
    for (size_t i = 0; i < sizeof people / sizeof *people; i++) {
        Zhurnal__V1__GetHistoryRequest request = ZHURNAL__V1__GET_HISTORY_REQUEST__INIT;
        request.ref = rules_ref(rules_begin(f, HEAD, ROLE(HEAD), MONDAY), &event);
        const int status =
            views_try_as(f, people[i], 0, VIEWS_CALL(get_history, reads_get_history), &request);
        assert_int_equal(status == STATUS_OK, people[i] == GUARDIAN);
    }
}

static void only_its_author_changes_it_or_takes_it_back(void **state)
{
    struct rules_fixture *f = *state;
    add_father(f, "false");
    const struct rules_event first = report(f, MONDAY, MONDAY, MONDAY);
    assert_int_equal(story_try(f, FATHER, MONDAY, TAKE_BACK, story_ref(first)), RULE_NOT_AUTHOR);
    assert_int_equal(story_void(f, CLASS_TEACHER, MONDAY, first), RULE_NOT_VOIDED);
    assert_int_equal(story_try(f, FATHER, MONDAY, "{'replaces': %s," REPORT "}", story_ref(first),
                         MONDAY, FRIDAY),
        RULE_NOT_AUTHOR);
    const struct rules_event longer =
        STORY(f, GUARDIAN, MONDAY, "{'replaces': %s," REPORT "}", story_ref(first), MONDAY, FRIDAY);
    assert_int_equal(only(f, CLASS_TEACHER, CLASS)->to_day, FRIDAY);
    STORY(f, GUARDIAN, MONDAY, TAKE_BACK, story_ref(longer));
    assert_int_equal(list(f, CLASS_TEACHER, CLASS)->n_reports, 0);
}

static void a_restricted_guardian_reports_nothing(void **state)
{
    struct rules_fixture *f = *state;
    add_father(f, "true");
    rules_wait_until(f, MONDAY, AT(7, 0));
    assert_int_equal(
        story_try(f, FATHER, MONDAY, "{" REPORT "}", MONDAY, MONDAY), RULE_NOT_OWN_PUPIL);
}

static void a_reason_answers_it_until_it_is_prolonged(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, CLASS_TEACHER, SET_UP_DAY, EXCUSE, MONDAY, MONDAY, 2);
    struct rules_event event = report(f, MONDAY, MONDAY, WEDNESDAY);
    STORY(f, CLASS_TEACHER, MONDAY, EXCUSE, FRIDAY, FRIDAY, 2);
    assert_null(only(f, GUARDIAN, ANNA)->answer);
    STORY(f, CLASS_TEACHER, MONDAY, EXCUSE, MONDAY, TUESDAY, 2);
    assert_int_equal(only(f, GUARDIAN, ANNA)->answer->to_day, TUESDAY);
    event =
        STORY(f, GUARDIAN, MONDAY, "{'replaces': %s," REPORT "}", story_ref(event), MONDAY, FRIDAY);
    assert_null(only(f, GUARDIAN, ANNA)->answer);
    STORY(f, GUARDIAN, MONDAY, "{'replaces': %s," REPORT "}", story_ref(event), TUESDAY, TUESDAY);
    assert_non_null(only(f, GUARDIAN, ANNA)->answer);
}

static void it_is_overdue_after_a_whole_school_day(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 1);
    report(f, FRIDAY + 1, NEXT_MONDAY, NEXT_MONDAY);
    rules_hold_lesson(f, LESSON, NEXT_MONDAY, 1);
    assert_false(only(f, DEPUTY, 0)->overdue);
    rules_hold_lesson(f, LESSON + 1, 20261201, 1);
    assert_true(only(f, DEPUTY, 0)->overdue);
    STORY(f, CLASS_TEACHER, NEXT_MONDAY, EXCUSE, NEXT_MONDAY, NEXT_MONDAY, 2);
    assert_false(only(f, DEPUTY, 0)->overdue);
}

static void the_longest_one_is_found_on_its_last_day_and_no_later(void **state)
{
    struct rules_fixture *f = *state;
    Request request = about(ANNA);
    report(f, MONDAY, MONDAY, 20270223);
    for (uint32_t later = 0; later < 2; later++) {
        request.from_day = 20270223 + later;
        const Response *answer = views_read_as(f, GUARDIAN, 0, LIST, &request);
        assert_int_equal(answer->n_reports, !later);
    }
    request.from_day = 20270230;
    assert_int_equal(views_try_as(f, GUARDIAN, 0, LIST, &request), STATUS_INVALID);
}

static void a_teacher_learns_who_has_missed_a_lesson_of_today(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    STORY(f, TEACHER, MONDAY,
        "{'attendance_taken': {'lesson': 1000, 'exceptions': [{'pupil': 42, 'code': "
        "'ATTENDANCE_CODE_ABSENT'}, {'pupil': 43, 'code': 'ATTENDANCE_CODE_LATE'}]}}");
    rules_hold_lesson(f, LESSON + 1, MONDAY, 2);
    STORY(f, TEACHER, MONDAY, "{'attendance_taken': {'lesson': 1001}}");
    rules_hold_lesson(f, LESSON + 2, MONDAY, 3);
    const Response *answer = list(f, OTHER_TEACHER, OTHER_PAGE);
    assert_int_equal(answer->n_roll_calls, 2);
    for (uint32_t i = 0; i < 2; i++) {
        assert_int_equal(answer->roll_calls[i]->pupil, BORIS);
        assert_int_equal(answer->roll_calls[i]->slot, i + 1);
        assert_int_equal(answer->roll_calls[i]->absent, i == 0);
    }
    rules_hold_lesson(f, LESSON + 3, TUESDAY, 1);
    assert_int_equal(list(f, OTHER_TEACHER, OTHER_PAGE)->n_roll_calls, 0);
}

static void a_missed_club_is_no_missed_lesson(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, SET_UP_DAY,
        "{'subject_defined': {'subject': 122, 'name': 'Хор', 'subject_kind': 2}},"
        "{'page_opened': {'page': 132, 'class_id': 110, 'subject': 122, 'year': 100}},"
        "{'teaching_assigned': {'teacher': 21, 'page': 132, 'from_day': 20260901}}");
    rules_wait_until(f, MONDAY, AT(9, 0));
    STORY(f, TEACHER, MONDAY,
        STORY_LESSON
        ", {'attendance_taken': {'lesson': 1000, 'exceptions': [{'pupil': 42, 'code': 1}]}}",
        LESSON, 132, 1);
    assert_int_equal(list(f, OTHER_TEACHER, OTHER_PAGE)->n_roll_calls, 0);
}

static void a_block_hides_the_text_and_its_act_leaves_the_days(void **state)
{
    struct rules_fixture *f = *state;
    report(f, MONDAY, MONDAY, MONDAY);
    const struct rules_event block =
        STORY(f, HEAD, MONDAY, "{'texts_blocked': {'person': 41, 'categories': [3], 'reason': 2}}");
    const Zhurnal__V1__AbsenceReport *got = only(f, CLASS_TEACHER, CLASS);
    assert_int_equal(got->text_state, ZHURNAL__V1__TEXT_STATE__TEXT_STATE_BLOCKED);
    assert_string_not_equal(got->text, "Текст");
    rules_wait_until(f, NEXT_MONDAY, AT(9, 0));
    STORY(f, HEAD, NEXT_MONDAY, "{'texts_erased': {'blocked': %s, 'act_number': '1'}}",
        story_ref(block));
    got = only(f, GUARDIAN, ANNA);
    assert_int_equal(got->text_state, ZHURNAL__V1__TEXT_STATE__TEXT_STATE_ERASED);
    assert_string_not_equal(got->text, "Текст");
    assert_int_equal(got->to_day, MONDAY);
}

static void it_is_a_change_for_those_who_may_list_it(void **state)
{
    struct rules_fixture *f = *state;
    const uint64_t told[][2] = {
        {GUARDIAN, 1}, {CLASS_TEACHER, 1}, {DEPUTY, 1}, {TEACHER, 0}, {SECRETARY, 0}, {BORIS, 0}};
    report(f, MONDAY, MONDAY, MONDAY);
    for (size_t i = 0; i < sizeof told / sizeof *told; i++) {
        Zhurnal__V1__GetAccessRequest request = ZHURNAL__V1__GET_ACCESS_REQUEST__INIT;
        request.changes_after = f->ledger.last - 1;
        const Zhurnal__V1__GetAccessResponse *access =
            views_read_as(f, told[i][0], 0, VIEWS_CALL(get_access, reads_get_access), &request);
        assert_int_equal(access->n_changes, told[i][1]);
    }
}

static void it_follows_a_pupil_who_is_merged(void **state)
{
    enum { TWIN = 44 };
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, SET_UP_DAY, STORY_PERSON "," STORY_ENROL, TWIN, TWIN, CLASS);
    report(f, MONDAY, MONDAY, MONDAY);
    STORY(f, DEPUTY, MONDAY, STORY_MERGE, TWIN, ANNA);
    assert_int_equal(only(f, CLASS_TEACHER, CLASS)->pupil, TWIN);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(each_reader_learns_only_what_he_needs),
        TEST(only_its_author_changes_it_or_takes_it_back),
        TEST(a_restricted_guardian_reports_nothing),
        TEST(a_reason_answers_it_until_it_is_prolonged),
        TEST(it_is_overdue_after_a_whole_school_day),
        TEST(the_longest_one_is_found_on_its_last_day_and_no_later),
        TEST(a_teacher_learns_who_has_missed_a_lesson_of_today),
        TEST(a_missed_club_is_no_missed_lesson),
        TEST(a_block_hides_the_text_and_its_act_leaves_the_days),
        TEST(it_is_a_change_for_those_who_may_list_it),
        TEST(it_follows_a_pupil_who_is_merged),
    };
    return cmocka_run_group_tests_name("journal/absences", tests, NULL, NULL);
}
