/* What the office needs about one pupil: the search, his family, the reason of an absence, and
 * marks that were taken back. */
#include "tests/lib/person_fixture.h"
#include "tests/lib/test.h"

#define EXCUSE "{'absence_excused': {'pupil': 41, 'from_day': 20261123, 'absence_reason': 2}}"

enum { FATHER = 32 };

/* An empty name asks for those who are in no class. */
static const Zhurnal__V1__ListPersonsResponse *search(
    struct rules_fixture *f, uint64_t actor, const char *name)
{
    Zhurnal__V1__ListPersonsRequest request = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    request.surname = (char *)(uintptr_t)name;
    request.with_family = true;
    request.not_enrolled = name[0] == '\0';
    return views_read_as(f, actor, 0, VIEWS_CALL(list_persons, reads_list_persons), &request);
}

static const Zhurnal__V1__Person *anna_for(struct rules_fixture *f, uint64_t actor)
{
    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    request.person = ANNA;
    request.with_family = true;
    const Zhurnal__V1__GetPersonResponse *answer =
        views_read_as(f, actor, 0, VIEWS_CALL(get_person, reads_get_person), &request);
    return answer->person;
}

static void a_child_is_found_by_a_parent_whom_the_actor_may_know(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    PERSON_SAYS(f, SECRETARY, SECRETARY, "32:Мельник|32:2-34-56",
        "{'person_registered': {'person': 32, 'surname_part': 1, 'phone_part': 2}}," STORY_LINK,
        FATHER, ANNA, "true");
    const Zhurnal__V1__ListPersonsResponse *found = search(f, CLASS_TEACHER, "мельн");
    assert_int_equal(found->n_persons, 2);
    const Zhurnal__V1__Person *anna = found->persons[0];
    assert_int_equal(anna->stay->class_id, CLASS);
    assert_int_equal(anna->n_guardians, 2);
    assert_string_equal(anna->guardians[1]->name, "Мельник");
    assert_string_equal(anna->guardians[1]->phone, "2-34-56");
    assert_true(anna->guardians[1]->restricted);
    assert_int_equal(search(f, TEACHER, "мельн")->n_persons, 0);
    assert_int_equal(search(f, GUARDIAN, "мельн")->n_persons, 0);
    assert_int_equal(anna_for(f, DEPUTY)->n_guardians, 2);
    assert_int_equal(anna_for(f, GUARDIAN)->n_guardians, 1);
    assert_int_equal(anna_for(f, TEACHER)->n_guardians, 0);
    STORY(f, SECRETARY, MONDAY, "{'guardian_unlinked': {'guardian': 32, 'pupil': 41}}");
    assert_int_equal(search(f, DEPUTY, "мельн")->n_persons, 1);
}

static void one_call_lists_those_who_have_left_with_their_last_class(void **state)
{
    struct rules_fixture *f = *state;
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, MONDAY);
    STORY(f, SECRETARY, TUESDAY, "{'pupil_left': {'pupil': 41, 'class_id': 111}}");
    assert_int_equal(search(f, SECRETARY, "")->n_persons, 0);
    rules_hold_lesson(f, LESSON, WEDNESDAY, 1);
    const Zhurnal__V1__ListPersonsResponse *found = search(f, SECRETARY, "");
    assert_int_equal(found->n_persons, 1);
    assert_int_equal(found->persons[0]->stay->class_id, OTHER_CLASS);
    assert_int_equal(found->persons[0]->stay->to_day, TUESDAY);
    assert_int_equal(found->persons[0]->n_guardians, 1);
}

static void the_heads_record_a_reason_from_level_12_on(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, 11);
    const struct rules_event excuse = STORY(f, SECRETARY, MONDAY, EXCUSE);
    assert_int_equal(story_try(f, DEPUTY, MONDAY, EXCUSE), RULE_ROLE_MAY_NOT);
    assert_int_equal(story_void(f, HEAD, MONDAY, excuse), RULE_ROLE_MAY_NOT);
    STORY(f, DEPUTY, SET_UP_DAY, "{'journal_started': {}}");
    assert_int_equal(story_try(f, DEPUTY, MONDAY, EXCUSE), RULE_KEPT_HERE);
    rules_raise_level(f, 12);
    STORY(f, DEPUTY, MONDAY, EXCUSE);
    assert_int_equal(story_void(f, HEAD, MONDAY, excuse), 0);
}

static size_t voided_on_page(struct rules_fixture *f, bool is_asked, uint64_t as_of)
{
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.page = PAGE;
    request.with_voided_marks = is_asked;
    request.as_of_index = as_of;
    const Zhurnal__V1__GetPageResponse *page =
        views_read_as(f, TEACHER, 0, VIEWS_CALL(get_page, reads_get_page), &request);
    return page->n_voided_marks;
}

static void a_voided_mark_is_told_to_those_who_ask(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    const struct rules_event his = STORY(f, TEACHER, MONDAY, STORY_MARK, BORIS, LESSON, 5);
    struct rules_event hers = STORY(f, TEACHER, MONDAY, STORY_MARK, ANNA, LESSON, 2);
    hers = STORY(f, TEACHER, MONDAY,
        "{'entry_corrected': {'ref': %s, 'reason': 1, 'mark': {'mark_kind': 1, 'number': 3}}}",
        story_ref(hers));
    const uint64_t before = f->ledger.last;
    assert_int_equal(story_void(f, TEACHER, MONDAY, hers), 0);
    assert_int_equal(story_void(f, TEACHER, MONDAY, his), 0);
    assert_int_equal(voided_on_page(f, true, 0), 2);
    assert_int_equal(voided_on_page(f, true, before), 0);
    assert_int_equal(voided_on_page(f, false, 0), 0);

    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = ANNA;
    request.from_day = MONDAY;
    request.to_day = MONDAY + 6;
    request.with_voided_marks = true;
    const Zhurnal__V1__GetDiaryResponse *diary =
        views_read_as(f, GUARDIAN, 0, VIEWS_CALL(get_diary, reads_get_diary), &request);
    assert_int_equal(diary->n_voided_marks, 1);
    assert_int_equal(diary->voided_marks[0]->lesson, LESSON);
    assert_int_equal(diary->voided_marks[0]->mark->mark->number, 3);
    assert_true(
        diary->voided_marks[0]->voided_at_ms > diary->voided_marks[0]->mark->recorded_at_ms);
}

static const Zhurnal__V1__GetDiaryResponse *week_of_anna(struct rules_fixture *f, uint64_t as_of)
{
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = ANNA;
    request.from_day = MONDAY;
    request.to_day = MONDAY + 6;
    request.with_hours = true;
    request.as_of_index = as_of;
    return views_read_as(f, GUARDIAN, 0, VIEWS_CALL(get_diary, reads_get_diary), &request);
}

static void a_diary_lists_only_its_own_marks_that_were_taken_back(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    const struct rules_event lesson = STORY(f, TEACHER, MONDAY,
        "{'lesson_held': {'lesson': %d, 'page': %d, 'slot': 1, 'topic': 'Дроби'}}", LESSON, PAGE);
    STORY(f, TEACHER, MONDAY, STORY_MARK, BORIS, LESSON, 5);
    const struct rules_event hers = STORY(f, TEACHER, MONDAY, STORY_MARK, ANNA, LESSON, 2);
    STORY(f, TEACHER, MONDAY,
        "{'entry_corrected': {'ref': %s, 'reason': 1, 'mark': {'mark_kind': 1, 'number': 3}}}",
        story_ref(hers));
    const uint64_t before = f->ledger.last;
    assert_int_equal(week_of_anna(f, 0)->n_changes, 0);
    assert_int_equal(story_void(f, TEACHER, MONDAY, lesson), 0);
    assert_int_equal(week_of_anna(f, before)->n_changes, 0);
    const Zhurnal__V1__GetDiaryResponse *diary = week_of_anna(f, 0);
    assert_int_equal(diary->n_changes, 1);
    assert_int_equal(diary->changes[0]->day, MONDAY);
    assert_int_equal(diary->changes[0]->mark->number, 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            a_child_is_found_by_a_parent_whom_the_actor_may_know, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(one_call_lists_those_who_have_left_with_their_last_class,
            rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            the_heads_record_a_reason_from_level_12_on, rules_set_up_at_level_4, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_voided_mark_is_told_to_those_who_ask, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_diary_lists_only_its_own_marks_that_were_taken_back, rules_set_up, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
