/* The lines of the access log for those answers that test_every_event.c cannot get, because they
 * need a large school, a subscription or a request with two persons. */
#include "journal/reads/read_objects.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/notice.pb-c.h>
#include <zhurnal/v1/report.pb-c.h>

enum {
    FATHER = 32,
    FIRST_PUPIL = 2000,
    FIRST_GUARDIAN = 3000,
    PUPILS = 40,
    GUARDIANS = 2 * PUPILS
};

static const struct reading_call *asked;
static const struct read_objects *lines;

/* A reading_cb. */
static int answer_and_record(struct reading *reading, const void *request, void *reply)
{
    const int status = asked->reading(reading, request, reply);
    lines = read_objects_of_answer(reading->source.reader, request, reply, reading->source.arena);
    return status;
}

static void ask(
    struct rules_fixture *f, uint64_t actor, const struct reading_call *call, void *request)
{
    asked = call;
    (void)views_read_as(
        f, actor, 0, &(struct reading_call){answer_and_record, call->reply}, request);
    asked = NULL;
}

/* reader 0: the actor. */
static bool has_line(enum read_object_kind kind, uint64_t id, uint64_t reader)
{
    bool has = false;
    for (const struct read_objects *some = lines; some != NULL; some = some->next) {
        assert_in_range(some->count, 1, READ_OBJECTS_MAX);
        for (size_t i = 0; i < some->count; i++) {
            has |= some->at[i].kind == kind && some->at[i].id == id && some->at[i].reader == reader;
        }
    }
    return has;
}

static int set_up(void **state)
{
    const int status = rules_set_up(state);
    rules_wait_until(*state, MONDAY, AT(9, 0));
    STORY(*state, HEAD, MONDAY, STORY_PERSON "," STORY_LINK, FATHER, FATHER, ANNA, "false");
    return status;
}

static void each_guardian_of_a_large_class_has_a_line_and_the_school_none(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__ListPersonsRequest request = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    for (int pupil = FIRST_PUPIL; pupil < FIRST_PUPIL + PUPILS; pupil++) {
        STORY(f, HEAD, MONDAY, STORY_PERSON "," STORY_ENROL, pupil, pupil, OTHER_CLASS);
    }
    for (int i = 0; i < GUARDIANS; i++) {
        STORY(f, HEAD, MONDAY, STORY_PERSON "," STORY_LINK, FIRST_GUARDIAN + i, FIRST_GUARDIAN + i,
            FIRST_PUPIL + i / 2, "false");
    }
    request.class_id = OTHER_CLASS;
    request.with_family = true;
    ask(f, SECRETARY, VIEWS_CALL(list_persons, reads_list_persons), &request);
    for (uint64_t i = 0; i < GUARDIANS; i++) {
        assert_true(has_line(READ_OBJECT_PERSON, FIRST_GUARDIAN + i, 0));
    }
    assert_true(has_line(READ_OBJECT_CLASS, OTHER_CLASS, 0));
    assert_false(has_line(READ_OBJECT_PERSON, GUARDIAN, 0));
    assert_false(has_line(READ_OBJECT_SCHOOL, 0, 0));
}

static void a_letter_is_a_text_about_its_addressee(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__ListMessagesRequest list = ZHURNAL__V1__LIST_MESSAGES_REQUEST__INIT;
    Zhurnal__V1__GetHistoryRequest history = ZHURNAL__V1__GET_HISTORY_REQUEST__INIT;
    STORY(f, HEAD, MONDAY, "{'message_sent': {'text_part': 1, 'staff': [%d]}}", DEPUTY);
    const struct rules_event letter =
        STORY(f, HEAD, MONDAY, "{'message_sent': {'text_part': 1, 'guardians': [%d]}}", FATHER);
    ask(f, HEAD, VIEWS_CALL(list_messages, reads_list_messages), &list);
    assert_true(has_line(READ_OBJECT_PERSON, DEPUTY, 0));
    assert_true(has_line(READ_OBJECT_PERSON, FATHER, 0));
    assert_false(has_line(READ_OBJECT_PERSON, GUARDIAN, 0));
    history.ref = rules_ref(f->ledger.draft, &letter);
    ask(f, HEAD, VIEWS_CALL(get_history, reads_get_history), &history);
    assert_true(has_line(READ_OBJECT_PERSON, FATHER, 0));
}

static void an_export_has_a_line_for_the_guardian_who_gets_it(void **state)
{
    Zhurnal__V1__ExportPersonRequest request = ZHURNAL__V1__EXPORT_PERSON_REQUEST__INIT;
    request.person = ANNA;
    request.guardian = FATHER;
    ask(*state, HEAD, VIEWS_CALL(export_person, reads_export_person), &request);
    assert_true(has_line(READ_OBJECT_PERSON, FATHER, 0));
    assert_false(has_line(READ_OBJECT_PERSON, GUARDIAN, 0));
}

static void a_notice_has_a_line_for_the_parent_whom_it_names(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    STORY(f, HEAD, MONDAY, "{'person_updated': {'person': %d, 'given_name_part': 1}}", GUARDIAN);
    STORY(f, FATHER, MONDAY,
        "{'subscription_set': {'channel': 2, 'address_part': 1, 'topics': [2]}}");
    STORY(f, GUARDIAN, MONDAY,
        "{'absence_reported': {'pupil': %d, 'from_day': %d, 'to_day': %d, 'absence_reason': 1}}",
        ANNA, MONDAY, MONDAY);
    request.after_index = f->ledger.last;
    STORY(f, TEACHER, MONDAY,
        STORY_LESSON
        ",{'attendance_taken': {'lesson': %d, 'exceptions': [{'pupil': %d, 'code': 1}]}}",
        LESSON, PAGE, 1, LESSON, ANNA);
    request.with_all_topics = true;
    ask(f, 0, VIEWS_CALL(list_notices, reads_list_notices), &request);
    assert_true(has_line(READ_OBJECT_PERSON, ANNA, FATHER));
    assert_true(has_line(READ_OBJECT_PERSON, GUARDIAN, FATHER));
}

static void a_note_about_a_new_parent_has_a_line_for_him(void **state)
{
    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    request.person = GUARDIAN;
    ask(*state, GUARDIAN, VIEWS_CALL(get_person, reads_get_person), &request);
    assert_true(has_line(READ_OBJECT_PERSON, FATHER, 0));
}

static uint32_t key_roles;

/* A reading_cb. */
static int record_with_key(struct reading *reading, const void *request, void *reply)
{
    struct journal_reader reader = *reading->source.reader;
    reader.caller_roles = key_roles;
    lines = read_objects_of_answer(&reader, request, reply, reading->source.arena);
    return STATUS_OK;
}

static void a_limited_key_reads_in_a_role_that_both_it_and_the_person_have(void **state)
{
    Zhurnal__V1__ListMessagesRequest request = ZHURNAL__V1__LIST_MESSAGES_REQUEST__INIT;
    STORY(*state, HEAD, MONDAY,
        "{'teaching_assigned': {'teacher': %d, 'page': %d, 'from_day': 20260901}}", HEAD, PAGE);
    key_roles =
        1U << ZHURNAL__V1__ROLE__ROLE_DEPUTY | 1U << ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER;
    (void)views_read_as(*state, HEAD, 0, VIEWS_CALL(list_messages, record_with_key), &request);
    assert_int_equal(lines->at[0].role, ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(each_guardian_of_a_large_class_has_a_line_and_the_school_none),
        TEST(a_letter_is_a_text_about_its_addressee),
        TEST(an_export_has_a_line_for_the_guardian_who_gets_it),
        TEST(a_notice_has_a_line_for_the_parent_whom_it_names),
        TEST(a_note_about_a_new_parent_has_a_line_for_him),
        TEST(a_limited_key_reads_in_a_role_that_both_it_and_the_person_have),
    };
    return cmocka_run_group_tests_name("journal/read_objects", tests, NULL, NULL);
}
