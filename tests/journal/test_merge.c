/* Two ids that are one person: the rule of PersonsMerged, what answers show, and its void. */
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <inttypes.h>

/* TWIN is ANNA once more, with FATHER as her guardian. */
enum { TWIN = 44, THIRD = 45, FATHER = 32, PAGE_OF_B = 132 };

static int set_up(void **state)
{
    int status = rules_set_up(state);
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, SET_UP_DAY, STORY_PERSON "," STORY_PERSON "," STORY_PERSON "," STORY_LINK,
        TWIN, THIRD, FATHER, FATHER, TWIN, "false");
    rules_wait_until(f, MONDAY, AT(9, 0));
    return status;
}

static struct rules_event merge(struct rules_fixture *f)
{
    return STORY(f, SECRETARY, MONDAY, STORY_MERGE, ANNA, TWIN);
}

static void enrol_twin(struct rules_fixture *f)
{
    STORY(f, SECRETARY, SET_UP_DAY, STORY_ENROL, TWIN, CLASS);
    STORY(f, TEACHER, MONDAY, STORY_LESSON "," STORY_LESSON, LESSON, PAGE, 1, LESSON + 1, PAGE, 2);
}

/* ANNA has a 5, and TWIN a 2 at the next lesson. Returns that mark. */
static struct rules_event mark_both(struct rules_fixture *f)
{
    enrol_twin(f);
    return STORY(
        f, TEACHER, MONDAY, STORY_MARK "," STORY_MARK, TWIN, LESSON + 1, 2, ANNA, LESSON, 5);
}

static const Zhurnal__V1__PreviewMergeResponse *preview(
    struct rules_fixture *f, uint64_t person, uint64_t dropped)
{
    Zhurnal__V1__PreviewMergeRequest request = ZHURNAL__V1__PREVIEW_MERGE_REQUEST__INIT;
    request.person = person;
    request.dropped = dropped;
    return views_read_as(f, SECRETARY, 0, VIEWS_CALL(preview_merge, reads_preview_merge), &request);
}

static const char *absences(struct rules_fixture *f)
{
    return report_run(f,
        &(struct report_call){
            .name = "absences", .arguments = {{"class", CLASS}, {"from", MONDAY}, {"to", MONDAY}}});
}

/* ---- marks ---- */

static void pages_and_diaries_have_the_marks_of_both_until_the_head_voids_it(void **state)
{
    static const char apart[] = "41: 5 = 500; 42:; 43:; 44: 2 = 200;";
    static const char one[] = "41: 5 2 = 350; 42:; 43:;";
    struct rules_fixture *f = *state;
    mark_both(f);
    uint64_t before = f->ledger.last;
    assert_string_equal(story_page(f, PAGE, 0), apart);
    assert_string_equal(story_diary(f, GUARDIAN, ANNA), " 5 = 500");
    assert_string_equal(story_diary(f, FATHER, ANNA), "denied");

    const struct rules_event merged = merge(f);
    uint64_t during = f->ledger.last;
    assert_string_equal(story_page(f, PAGE, 0), one);
    assert_string_equal(story_page(f, PAGE, before), apart);
    assert_string_equal(story_diary(f, GUARDIAN, ANNA), " 5 2 = 350");
    assert_string_equal(story_diary(f, FATHER, ANNA), " 5 2 = 350");
    assert_string_equal(story_diary(f, FATHER, TWIN), " 5 2 = 350");

    assert_int_equal(story_void(f, SECRETARY, MONDAY, merged), RULE_ROLE_MAY_NOT);
    assert_int_equal(story_void(f, DEPUTY, MONDAY, merged), RULE_ROLE_MAY_NOT);
    assert_int_equal(story_void(f, HEAD, MONDAY, merged), 0);
    assert_string_equal(story_page(f, PAGE, 0), apart);
    assert_string_equal(story_page(f, PAGE, during), one);
    assert_string_equal(story_diary(f, GUARDIAN, ANNA), " 5 = 500");
    assert_string_equal(story_diary(f, FATHER, ANNA), "denied");

    /* The past does not show a guardian what is another child's again. */
    Zhurnal__V1__GetDiaryRequest past = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    past.pupil = ANNA;
    past.as_of_index = during;
    assert_int_equal(
        views_try_as(f, GUARDIAN, 0, VIEWS_CALL(get_diary, reads_get_diary), &past), STATUS_DENIED);
}

static void two_marks_in_one_cell_both_count_and_each_can_be_voided(void **state)
{
    struct rules_fixture *f = *state;
    mark_both(f);
    const struct rules_event second = STORY(f, TEACHER, MONDAY, STORY_MARK, TWIN, LESSON, 4);
    assert_int_equal(preview(f, ANNA, TWIN)->marks, 2);
    assert_int_equal(preview(f, ANNA, TWIN)->shared_cells, 1);
    merge(f);
    assert_string_equal(story_page(f, PAGE, 0), "41: 5 4 2 = 367; 42:; 43:;");
    assert_int_equal(
        story_try(f, TEACHER, MONDAY, STORY_MARK, ANNA, LESSON + 1, 3), RULE_STANDS_ALREADY);
    assert_int_equal(story_void(f, TEACHER, MONDAY, second), 0);
    assert_string_equal(story_page(f, PAGE, 0), "41: 5 2 = 350; 42:; 43:;");
}

static void a_corrected_mark_keeps_its_history_and_its_id(void **state)
{
    const struct report_call corrections = {
        .name = "corrections", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    struct rules_fixture *f = *state;
    struct rules_event mark = mark_both(f);
    const struct rules_event merged = merge(f);
    mark = STORY(f, TEACHER, MONDAY,
        "{'replaces': %s, 'mark_set': {'pupil': 41, 'lesson': 1001, 'mark': {'mark_kind': 1, "
        "'number': 3}}}",
        story_ref(mark));
    assert_int_equal(report_count(report_run(f, &corrections), "Алиева | 2 | 3"), 1);
    mark = STORY(f, TEACHER, MONDAY,
        "{'entry_corrected': {'ref': %s, 'mark': {'mark_kind': 1, 'number': 4}}}", story_ref(mark));
    assert_string_equal(story_page(f, PAGE, 0), "41: 5 4 = 450; 42:; 43:;");

    Zhurnal__V1__GetHistoryRequest request = ZHURNAL__V1__GET_HISTORY_REQUEST__INIT;
    request.ref = rules_ref(f->ledger.draft, &mark);
    const Zhurnal__V1__GetHistoryResponse *history =
        views_read_as(f, GUARDIAN, 0, VIEWS_CALL(get_history, reads_get_history), &request);
    assert_int_equal(history->n_versions, 3);
    assert_int_equal(history->versions[0]->fact->event->mark_set->pupil, ANNA);

    assert_int_equal(story_void(f, HEAD, MONDAY, merged), 0);
    assert_string_equal(story_page(f, PAGE, 0), "41: 5 = 500; 42:; 43:; 44: 4 = 400;");
    assert_int_equal(report_count(report_run(f, &corrections), "Текст | "), 2);
    STORY(f, TEACHER, MONDAY, "{'entry_voided': {'ref': %s, 'reason': 1}}", story_ref(mark));
    assert_int_equal(report_count(report_run(f, &corrections), "Текст | 4 | снято"), 1);
}

static void an_absence_of_both_ids_counts_once(void **state)
{
    struct rules_fixture *f = *state;
    enrol_twin(f);
    const struct rules_event roll = STORY(f, TEACHER, MONDAY,
        "{'attendance_taken': {'lesson': 1000, 'exceptions': [{'pupil': 44, 'code': 1}, "
        "{'pupil': 42, 'code': 1}, {'pupil': 41, 'code': 1}]}},"
        "{'attendance_taken': {'lesson': 1001, 'exceptions': [{'pupil': 41, 'code': 1}, {'pupil': "
        "44, 'code': 2}]}}");
    STORY(f, SECRETARY, MONDAY,
        "{'absence_excused': {'pupil': 44, 'from_day': 20261123, 'absence_reason': 2}}");
    assert_int_equal(report_count(absences(f), "Текст | 1 | 1 | 1 | 0 | 0 | 0 | 1 |"), 1);
    assert_int_equal(preview(f, ANNA, TWIN)->absences, 1);
    const struct rules_event merged = merge(f);
    assert_string_equal(story_page(f, PAGE, 0), "41: Н ОП; 42: Н; 43:;");
    assert_int_equal(report_count(absences(f), "Алиева | 1 | 1 | 1 | 0 | 0 | 0 | 1 |"), 1);
    assert_int_equal(report_count(absences(f), "Текст"), 0);
    report_check_export(f);

    STORY(f, TEACHER, MONDAY,
        "{'replaces': %s, 'attendance_taken': {'lesson': 1000, 'exceptions': [{'pupil': 41, "
        "'code': 1}]}}",
        story_ref(roll));
    assert_string_equal(story_page(f, PAGE, 0), "41: Н ОП; 42:; 43:;");
    assert_int_equal(story_void(f, HEAD, MONDAY, merged), 0);
    assert_string_equal(story_page(f, PAGE, 0), "41: Н; 42:; 43:; 44: Н ОП;");
    assert_int_equal(report_count(absences(f), "Текст | 1 | 1 | 1 | 0 | 0 | 0 | 1 |"), 1);
}

static void two_final_marks_of_one_period_stand_in_the_way(void **state)
{
    const struct report_call sheet = {
        .name = "sheet", .arguments = {{"class", CLASS}, {"period", QUARTER}}};
    struct rules_fixture *f = *state;
    enrol_twin(f);
    const struct rules_event own =
        STORY(f, TEACHER, MONDAY, STORY_FINAL "," STORY_FINAL, ANNA, QUARTER, 5, TWIN, QUARTER, 3);
    assert_int_equal(preview(f, ANNA, TWIN)->n_two_final_marks, 1);
    assert_int_equal(
        story_try(f, SECRETARY, MONDAY, STORY_MERGE, ANNA, TWIN), RULE_TWO_FINAL_MARKS);
    assert_int_equal(story_void(f, TEACHER, MONDAY, own), 0);
    merge(f);
    assert_string_equal(story_page(f, PAGE, 0), "41: final 3; 42:; 43:;");
    assert_string_equal(story_diary(f, GUARDIAN, ANNA), " final 3");
    assert_int_equal(report_count(report_run(f, &sheet), "Алиева |  | 3"), 1);
    assert_int_equal(
        story_try(f, TEACHER, MONDAY, STORY_FINAL, ANNA, QUARTER, 4), RULE_STANDS_ALREADY);
}

/* ---- classes ---- */

static void marks_from_the_other_class_count_and_the_kept_class_holds(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, SET_UP_DAY,
        STORY_ENROL
        ", {'page_opened': {'page': 132, 'class_id': 111, 'subject': 120, 'year': 100}},"
        "{'teaching_assigned': {'teacher': 21, 'page': 132}}",
        TWIN, OTHER_CLASS);
    STORY(f, TEACHER, MONDAY, STORY_LESSON "," STORY_LESSON "," STORY_MARK "," STORY_MARK, LESSON,
        PAGE, 1, LESSON + 1, PAGE_OF_B, 2, ANNA, LESSON, 5, TWIN, LESSON + 1, 2);
    assert_int_equal(preview(f, ANNA, TWIN)->class_id, CLASS);
    assert_int_equal(preview(f, TWIN, ANNA)->class_id, OTHER_CLASS);
    merge(f);
    assert_string_equal(story_page(f, PAGE, 0), "41: 5 = 350; 42:; 43:;");
    assert_string_equal(story_page(f, PAGE_OF_B, 0), "");
    assert_string_equal(story_diary(f, GUARDIAN, ANNA), " 5 2 = 350");
    STORY(f, TEACHER, MONDAY, STORY_FINAL, ANNA, QUARTER, 5);
    assert_int_equal(f->verdict.events[0].warnings, WARNING_FEW_MARKS | WARNING_FAR_FROM_MEAN);
}

static void a_double_that_has_left_does_not_take_the_pupil_along(void **state)
{
    struct rules_fixture *f = *state;
    enrol_twin(f);
    STORY(f, SECRETARY, MONDAY - 7, "{'pupil_left': {'pupil': 41, 'class_id': 110}}");
    merge(f);
    STORY(f, TEACHER, MONDAY, STORY_MARK, ANNA, LESSON, 5);
    /* What is recorded after the merge is about the whole person. */
    STORY(f, SECRETARY, MONDAY - 1, "{'pupil_left': {'pupil': 41, 'class_id': 110}}");
    assert_int_equal(
        story_try(f, TEACHER, MONDAY, STORY_MARK, ANNA, LESSON + 1, 5), RULE_PUPIL_NOT_ON_PAGE);
}

static void a_pupil_who_came_back_under_a_new_id_has_both_stays(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, TEACHER, MONDAY - 14, STORY_LESSON "," STORY_MARK, LESSON, PAGE, 1, ANNA, LESSON, 3);
    STORY(f, SECRETARY, MONDAY - 14, "{'pupil_left': {'pupil': 41, 'class_id': 110}}");
    STORY(f, SECRETARY, MONDAY, STORY_ENROL "," STORY_MERGE, TWIN, CLASS, TWIN, ANNA);
    STORY(
        f, TEACHER, MONDAY, STORY_LESSON "," STORY_MARK, LESSON + 1, PAGE, 1, TWIN, LESSON + 1, 5);
    assert_string_equal(story_page(f, PAGE, 0), "42:; 43:; 44: 3 5 = 400;");
    assert_int_equal(story_try(f, TEACHER, MONDAY - 7, STORY_LESSON "," STORY_MARK, LESSON + 2,
                         PAGE, 1, TWIN, LESSON + 2, 5),
        RULE_PUPIL_NOT_ON_PAGE);
}

static void after_a_void_nothing_is_missing_that_the_merge_had_hidden(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event formed = STORY(
        f, DEPUTY, SET_UP_DAY, "{'class_formed': {'class_id': 112, 'year': 100, 'grade': 5}}");
    STORY(f, DEPUTY, SET_UP_DAY, STORY_ENROL, TWIN, 112);
    merge(f);
    assert_int_equal(story_void(f, DEPUTY, SET_UP_DAY, formed), RULE_REFERRED_TO);

    const struct rules_event merged = STORY(f, SECRETARY, MONDAY, STORY_MERGE, THIRD, BORIS);
    STORY(f, TEACHER, MONDAY, STORY_LESSON "," STORY_MARK, LESSON, PAGE, 1, THIRD, LESSON, 5);
    assert_int_equal(story_void(f, HEAD, MONDAY, merged), 0);
    assert_int_equal(story_try(f, SECRETARY, MONDAY, STORY_REMOVE, THIRD), RULE_HAS_RECORDS);
    STORY(f, SECRETARY, MONDAY, STORY_ENROL, THIRD, CLASS);
    assert_string_equal(story_page(f, PAGE, 0), "41:; 42:; 43:; 45: 5 = 500;");
}

/* ---- ids ---- */

static void a_waiting_entry_may_name_the_dropped_id_and_the_office_may_not(void **state)
{
    struct rules_fixture *f = *state;
    enrol_twin(f);
    const struct rules_event merged = merge(f);
    STORY(f, TEACHER, MONDAY,
        STORY_MARK
        ", {'attendance_taken': {'lesson': 1001, 'exceptions': [{'pupil': 41, 'code': 1}, "
        "{'pupil': 44, 'code': 1}]}}, {'homework_set': {'lesson': 1000, 'pupils': [44], "
        "'text_part': 1}}",
        TWIN, LESSON, 4);
    assert_string_equal(story_page(f, PAGE, 0), "41: 4 Н = 400; 42:; 43:;");
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = ANNA;
    const Zhurnal__V1__GetDiaryResponse *diary =
        views_read_as(f, GUARDIAN, 0, VIEWS_CALL(get_diary, reads_get_diary), &request);
    assert_int_equal(diary->lessons[0]->lesson->n_homework, 1);

    assert_int_equal(story_try(f, SECRETARY, MONDAY, STORY_PERSON, TWIN), RULE_PERSON_MERGED);
    assert_int_equal(story_try(f, SECRETARY, MONDAY, STORY_REMOVE, TWIN), RULE_PERSON_MERGED);
    assert_int_equal(
        story_try(f, SECRETARY, MONDAY, STORY_ENROL, TWIN, OTHER_CLASS), RULE_PERSON_MERGED);
    assert_int_equal(f->verdict.about, ANNA);
    assert_int_equal(story_try(f, SECRETARY, MONDAY, STORY_REMOVE, ANNA), RULE_HAS_RECORDS);

    assert_int_equal(story_void(f, HEAD, MONDAY, merged), 0);
    assert_string_equal(story_page(f, PAGE, 0), "41: Н; 42:; 43:; 44: 4 Н = 400;");
}

static void a_merged_person_is_merged_again(void **state)
{
    struct rules_fixture *f = *state;
    mark_both(f);
    const struct rules_event first = merge(f);
    assert_int_equal(story_try(f, SECRETARY, MONDAY, STORY_MERGE, TWIN, ANNA), RULE_PERSON_MERGED);
    assert_int_equal(story_try(f, SECRETARY, MONDAY, STORY_MERGE, THIRD, TWIN), RULE_PERSON_MERGED);
    STORY(f, SECRETARY, MONDAY, STORY_MERGE, THIRD, ANNA);
    assert_string_equal(story_page(f, PAGE, 0), "42:; 43:; 45: 5 2 = 350;");
    assert_string_equal(story_diary(f, FATHER, THIRD), " 5 2 = 350");

    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    request.person = TWIN;
    const Zhurnal__V1__GetPersonResponse *reply =
        views_read_as(f, SECRETARY, 0, VIEWS_CALL(get_person, reads_get_person), &request);
    assert_int_equal(reply->person->person, THIRD);
    assert_int_equal(reply->person->n_merged, 2);
    assert_string_equal(reply->person->merged[0]->surname, "Алиева");
    assert_int_equal(reply->person->merged[1]->merge->event->persons_merged->dropped, TWIN);

    Zhurnal__V1__ListPersonsRequest search = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    search.surname = (char[]){"Алиева"};
    const Zhurnal__V1__ListPersonsResponse *found =
        views_read_as(f, SECRETARY, 0, VIEWS_CALL(list_persons, reads_list_persons), &search);
    assert_int_equal(found->n_persons, 1);
    assert_int_equal(found->persons[0]->person, GUARDIAN);

    assert_int_equal(story_void(f, HEAD, MONDAY, first), 0);
    assert_string_equal(story_page(f, PAGE, 0), "42:; 43:; 44: 2 = 200; 45: 5 = 500;");
}

static void the_roster_has_each_id_once_and_the_records_under_the_kept_one(void **state)
{
    struct rules_fixture *f = *state;
    enrol_twin(f);
    STORY(f, TEACHER, MONDAY, STORY_FINAL, TWIN, QUARTER, 3);
    uint64_t marked = f->ledger.last;
    merge(f);
    Zhurnal__V1__GetRosterRequest request = ZHURNAL__V1__GET_ROSTER_REQUEST__INIT;
    request.with_records = true;
    const Zhurnal__V1__GetRosterResponse *roster =
        views_read_as(f, SECRETARY, 0, VIEWS_CALL(get_roster, reads_get_roster), &request);
    size_t registered = 0;
    size_t merges = 0;
    for (size_t i = 0; i < roster->n_facts; i++) {
        int kind = (int)roster->facts[i]->fact->event->kind_case;
        registered += kind == ZHURNAL__V1__EVENT__KIND_PERSON_REGISTERED;
        merges += kind == ZHURNAL__V1__EVENT__KIND_PERSONS_MERGED;
    }
    assert_int_equal(registered, roster->n_persons);
    assert_int_equal(merges, 1);
    for (size_t i = 0; i < roster->n_records; i++) {
        assert_int_equal(
            roster->records[i]->last_index, roster->records[i]->person == ANNA ? marked : 0);
    }
}

static void who_cannot_be_one_person_is_not_merged(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(story_try(f, HEAD, MONDAY, STORY_MERGE, ANNA, ANNA), RULE_NOT_ONE_PERSON);
    assert_int_equal(story_try(f, HEAD, MONDAY, STORY_MERGE, ANNA, GUARDIAN), RULE_NOT_ONE_PERSON);
    assert_int_equal(story_try(f, HEAD, MONDAY, STORY_MERGE, GUARDIAN, ANNA), RULE_NOT_ONE_PERSON);
    assert_int_equal(story_try(f, HEAD, MONDAY, STORY_MERGE, ANNA, 999), RULE_PERSON_UNKNOWN);
    assert_int_equal(story_try(f, HEAD, MONDAY, STORY_MERGE, FATHER, TEACHER), RULE_HAS_POSTS);
    assert_int_equal(story_try(f, HEAD, MONDAY, STORY_MERGE, FATHER, SECRETARY), RULE_HAS_POSTS);
    STORY(f, HEAD, MONDAY, STORY_MERGE, TEACHER, FATHER);
    for (int id = 2000; id < 2015; id++) {
        STORY(f, HEAD, MONDAY, STORY_PERSON "," STORY_MERGE, id, ANNA, id);
    }
    assert_int_equal(story_try(f, HEAD, MONDAY, STORY_MERGE, ANNA, THIRD), RULE_ROW_FULL);
}

/* ---- access ---- */

static void the_preview_names_who_gains_and_a_restriction_wins(void **state)
{
    struct rules_fixture *f = *state;
    mark_both(f);
    const Zhurnal__V1__PreviewMergeResponse *seen = preview(f, ANNA, TWIN);
    assert_int_equal(seen->n_gains, 2);
    assert_int_equal(seen->n_losses, 0);
    assert_true(seen->gains[0]->reader == FATHER && seen->gains[0]->pupil == ANNA);
    assert_true(seen->gains[1]->reader == GUARDIAN && seen->gains[1]->pupil == TWIN);

    /* The restriction is the older link. */
    STORY(f, SECRETARY, SET_UP_DAY, STORY_LINK, GUARDIAN, TWIN, "true");
    STORY(f, SECRETARY, MONDAY, STORY_LINK, GUARDIAN, ANNA, "false");
    seen = preview(f, ANNA, TWIN);
    assert_int_equal(seen->n_gains, 1);
    assert_int_equal(seen->n_losses, 1);
    assert_true(seen->losses[0]->reader == GUARDIAN && seen->losses[0]->pupil == ANNA);
    merge(f);
    assert_string_equal(story_diary(f, GUARDIAN, ANNA), "denied");
    assert_int_equal(story_try(f, GUARDIAN, MONDAY, "{'diary_acknowledged': {'pupil': 41}}"),
        RULE_NOT_OWN_PUPIL);

    /* What the office says afterwards holds, also through a further merge. */
    STORY(f, SECRETARY, MONDAY, STORY_LINK ", {'guardian_unlinked': {'guardian': 32, 'pupil': 41}}",
        GUARDIAN, ANNA, "false");
    STORY(f, SECRETARY, MONDAY, STORY_MERGE, ANNA, THIRD);
    assert_string_equal(story_diary(f, GUARDIAN, ANNA), " 5 2 = 350");
    assert_string_equal(story_diary(f, FATHER, ANNA), "denied");
}

static void a_link_that_was_ended_for_the_double_does_not_end_the_other(void **state)
{
    struct rules_fixture *f = *state;
    mark_both(f);
    STORY(f, SECRETARY, MONDAY, STORY_LINK ", {'guardian_unlinked': {'guardian': 31, 'pupil': 44}}",
        GUARDIAN, TWIN, "false");
    merge(f);
    assert_string_equal(story_diary(f, GUARDIAN, ANNA), " 5 2 = 350");
}

static void a_guardian_who_was_registered_twice_has_one_login_and_both_children(void **state)
{
    struct rules_fixture *f = *state;
    mark_both(f);
    story_give_code(f, GUARDIAN, 1);
    story_give_code(f, FATHER, 2);
    const Zhurnal__V1__PreviewMergeResponse *seen = preview(f, GUARDIAN, FATHER);
    assert_true(seen->password_ends);
    assert_int_equal(seen->n_gains, 1);
    assert_true(seen->gains[0]->reader == GUARDIAN && seen->gains[0]->pupil == TWIN);
    STORY(f, SECRETARY, MONDAY, STORY_MERGE, GUARDIAN, FATHER);
    assert_int_equal(story_login(f, 1), GUARDIAN);
    assert_int_equal(story_login(f, 2), 0);
    assert_string_equal(story_diary(f, GUARDIAN, TWIN), " 2 = 200");
    assert_string_equal(story_diary(f, FATHER, TWIN), "denied");
    assert_int_equal(
        story_try(f, FATHER, MONDAY, "{'diary_acknowledged': {'pupil': 44}}"), RULE_PERSON_MERGED);
}

static void messages_and_printouts_come_along(void **state)
{
    struct rules_fixture *f = *state;
    enrol_twin(f);
    const struct rules_event sent =
        STORY(f, CLASS_TEACHER, MONDAY, "{'message_sent': {'pupils': [44], 'text_part': 1}}");
    STORY(f, FATHER, MONDAY, "{'printout_requested': {'pupil': 44, 'weekly': true}}");
    merge(f);
    Zhurnal__V1__ListMessagesRequest ask = ZHURNAL__V1__LIST_MESSAGES_REQUEST__INIT;
    const Zhurnal__V1__ListMessagesResponse *messages =
        views_read_as(f, GUARDIAN, 0, VIEWS_CALL(list_messages, reads_list_messages), &ask);
    assert_int_equal(messages->n_messages, 1);
    assert_int_equal(messages->messages[0]->pupils[0], ANNA);
    STORY(f, GUARDIAN, MONDAY, "{'message_read': {'ref': %s}}", story_ref(sent));

    const struct reading_call *call = VIEWS_CALL(list_printouts, reads_list_printouts);
    Zhurnal__V1__ListPrintoutsRequest request = ZHURNAL__V1__LIST_PRINTOUTS_REQUEST__INIT;
    const Zhurnal__V1__ListPrintoutsResponse *wanted =
        views_read_as(f, SECRETARY, 0, call, &request);
    assert_int_equal(wanted->n_printouts, 1);
    assert_int_equal(wanted->printouts[0]->pupil, ANNA);
    STORY(f, GUARDIAN, MONDAY, "{'printout_ended': {'pupil': 41}}");
    wanted = views_read_as(f, SECRETARY, 0, call, &request);
    assert_int_equal(wanted->n_printouts, 0);
}

/* ---- locks ---- */

static void a_signed_page_needs_an_unlock_for_the_merge_and_for_its_void(void **state)
{
    struct rules_fixture *f = *state;
    mark_both(f);
    story_sign_off(f, PAGE, QUARTER);
    const Zhurnal__V1__PreviewMergeResponse *seen = preview(f, ANNA, TWIN);
    assert_int_equal(seen->n_locked, 1);
    assert_true(seen->locked[0]->page->page == PAGE && seen->locked[0]->period == QUARTER);
    assert_int_equal(story_try(f, HEAD, MONDAY, STORY_MERGE, ANNA, TWIN), RULE_PAGE_LOCKED);
    assert_int_equal(f->verdict.about, PAGE);
    STORY(f, HEAD, MONDAY, STORY_MERGE, ANNA, THIRD); /* That id was on no page. */

    story_unlock(f, PAGE, QUARTER, MONDAY);
    uint64_t read_at = f->ledger.last;
    const struct rules_event merged = merge(f);
    assert_int_equal(
        story_try(f, DEPUTY, MONDAY,
            "{'page_signed_off': {'page': 130, 'period': 101, 'seen_index': %" PRIu64 "}}",
            read_at),
        RULE_PAGE_CHANGED);
    story_sign_off(f, PAGE, QUARTER);
    assert_int_equal(preview(f, ANNA, TWIN)->n_locked, 1);
    assert_int_equal(story_void(f, HEAD, MONDAY, merged), RULE_PAGE_LOCKED);
    story_unlock(f, PAGE, QUARTER, MONDAY);
    assert_int_equal(story_void(f, HEAD, MONDAY, merged), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)

static void a_read_of_the_past_leaves_the_merged_pages_of_today(void **state)
{
    struct rules_fixture *f = *state;
    enrol_twin(f);
    STORY(f, DEPUTY, MONDAY,
        "{'page_opened': {'page': %d, 'pupil': %d, 'subject': 120, 'year': 100}}", PAGE_OF_B, TWIN);
    Zhurnal__V1__GetDiaryRequest past = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    past.pupil = ANNA;
    past.from_day = past.to_day = MONDAY;
    past.as_of_index = f->ledger.last;
    (void)merge(f);
    (void)views_read_as(f, HEAD, 0, VIEWS_CALL(get_diary, reads_get_diary), &past);
    report_check_export(f);
}

/* Pages and messages are found by the id alone, so those of the class would go to the person. */
static void a_person_with_the_id_of_a_class_is_not_merged(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, SET_UP_DAY, STORY_PERSON, CLASS);
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    assert_int_equal(story_try(f, SECRETARY, SET_UP_DAY, STORY_MERGE, ANNA, CLASS), RULE_ID_TAKEN);
    assert_int_equal(story_try(f, SECRETARY, SET_UP_DAY, STORY_MERGE, CLASS, ANNA), RULE_ID_TAKEN);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(pages_and_diaries_have_the_marks_of_both_until_the_head_voids_it),
        TEST(two_marks_in_one_cell_both_count_and_each_can_be_voided),
        TEST(a_corrected_mark_keeps_its_history_and_its_id),
        TEST(an_absence_of_both_ids_counts_once),
        TEST(two_final_marks_of_one_period_stand_in_the_way),
        TEST(marks_from_the_other_class_count_and_the_kept_class_holds),
        TEST(a_double_that_has_left_does_not_take_the_pupil_along),
        TEST(a_pupil_who_came_back_under_a_new_id_has_both_stays),
        TEST(after_a_void_nothing_is_missing_that_the_merge_had_hidden),
        TEST(a_waiting_entry_may_name_the_dropped_id_and_the_office_may_not),
        TEST(a_merged_person_is_merged_again),
        TEST(the_roster_has_each_id_once_and_the_records_under_the_kept_one),
        TEST(who_cannot_be_one_person_is_not_merged),
        TEST(the_preview_names_who_gains_and_a_restriction_wins),
        TEST(a_link_that_was_ended_for_the_double_does_not_end_the_other),
        TEST(a_guardian_who_was_registered_twice_has_one_login_and_both_children),
        TEST(a_read_of_the_past_leaves_the_merged_pages_of_today),
        cmocka_unit_test_setup_teardown(a_person_with_the_id_of_a_class_is_not_merged,
            rules_set_up_at_level_4, rules_tear_down),
        TEST(messages_and_printouts_come_along),
        TEST(a_signed_page_needs_an_unlock_for_the_merge_and_for_its_void),
    };
    return cmocka_run_group_tests_name("journal/merge", tests, NULL, NULL);
}
