/* A guardian's telephone: who reads it, what keeps it, and what ends it. */
#include "tests/lib/every_request.h"
#include "tests/lib/person_fixture.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"

#include <string.h>

#define PHONE     "+7 900 123-45-67"
#define SET_PHONE "{'person_updated': {'person': %d, 'phone_part': 1}}"
#define BLOCK     "{'texts_blocked': {'person': 31, 'categories': ['TEXT_CATEGORY_%s'], 'reason': 2}}"

enum { FATHER = 32, TWIN };

static struct rules_event give_phone(struct rules_fixture *f)
{
    rules_wait_until(f, MONDAY, AT(9, 0));
    return PERSON_SAYS(f, SECRETARY, SECRETARY, "31:" PHONE, SET_PHONE, GUARDIAN);
}

static const Zhurnal__V1__Person *card(struct rules_fixture *f, uint64_t as_of)
{
    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    request.person = GUARDIAN;
    request.as_of_index = as_of;
    const Zhurnal__V1__GetPersonResponse *answer =
        views_read_as(f, SECRETARY, 0, VIEWS_CALL(get_person, reads_get_person), &request);
    return answer->person;
}

static void note_value(
    void *found, ProtobufCMessage *message, const ProtobufCFieldDescriptor *field, void *place)
{
    (void)message;
    *(bool *)found |=
        field->type == PROTOBUF_C_TYPE_STRING && strstr(*(char **)place, PHONE) != NULL;
}

static void note_answer(void *found, const struct answered *answered)
{
    every_value(answered->reply, note_value, found);
}

static bool any_call_shows_it(struct rules_fixture *f, uint64_t actor, struct rules_event event)
{
    bool found = false;
    every_request_ask(&(struct every_request){.f = f,
        .actor = actor,
        .persons = {GUARDIAN, ANNA},
        .pages = {PAGE},
        .classes = {CLASS},
        .refs = {event},
        .with_reports = true,
        .check = note_answer,
        .arg = &found});
    return found;
}

static void only_the_office_the_class_teacher_and_its_owner_read_it(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event event = give_phone(f);
    STORY(f, SECRETARY, MONDAY, STORY_PERSON "," STORY_LINK, FATHER, FATHER, ANNA, "false");
    /* She works here too, so all teachers may open her card. */
    STORY(f, DEPUTY, MONDAY,
        "{'teaching_assigned': {'teacher': 31, 'page': 131, 'from_day': 20260901}},"
        "{'class_teacher_assigned': {'teacher': 22, 'class_id': 111, 'from_day': 20260901}}");
    assert_true(any_call_shows_it(f, SECRETARY, event));
    assert_true(any_call_shows_it(f, CLASS_TEACHER, event));
    assert_true(any_call_shows_it(f, GUARDIAN, event));
    assert_false(any_call_shows_it(f, TEACHER, event));
    assert_false(any_call_shows_it(f, OTHER_TEACHER, event));
    assert_false(any_call_shows_it(f, FATHER, event));
    assert_false(any_call_shows_it(f, ANNA, event));
    STORY(f, SECRETARY, MONDAY, "{'guardian_unlinked': {'guardian': 31, 'pupil': 41}}");
    assert_false(any_call_shows_it(f, CLASS_TEACHER, event));
}

static void an_update_or_a_correction_without_it_keeps_it(void **state)
{
    struct rules_fixture *f = *state;
    const uint64_t before = f->ledger.last;
    struct rules_event event = give_phone(f);
    STORY(f, SECRETARY, MONDAY, "{'person_updated': {'person': 31, 'surname_part': 1}}");
    assert_string_equal(card(f, 0)->phone, PHONE);
    event = STORY(f, SECRETARY, MONDAY,
        "{'replaces': %s, 'person_updated': {'person': 31, 'surname_part': 1}}", story_ref(event));
    assert_string_equal(card(f, 0)->phone, PHONE);
    assert_string_equal(card(f, before)->phone, "");
    const struct rules_event cleared =
        STORY(f, SECRETARY, MONDAY, "{'person_updated': {'person': 31, 'phone_part': 2}}");
    assert_string_equal(card(f, 0)->phone, "");
    assert_int_equal(story_void(f, SECRETARY, MONDAY, cleared), 0);
    assert_string_equal(card(f, 0)->phone, PHONE);
    assert_int_equal(story_void(f, SECRETARY, MONDAY, event), 0);
    assert_string_equal(card(f, 0)->phone, "");
}

static void a_merge_fills_in_only_a_missing_one(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event own = give_phone(f);
    PERSON_SAYS(f, SECRETARY, SECRETARY, "33:Алиева|33:2-34-56",
        "{'person_registered': {'person': 33, 'surname_part': 1, 'phone_part': 2}}");
    const struct rules_event merge = STORY(f, HEAD, MONDAY, STORY_MERGE, GUARDIAN, TWIN);
    assert_string_equal(card(f, 0)->phone, PHONE);
    assert_int_equal(story_void(f, SECRETARY, MONDAY, own), 0);
    assert_string_equal(card(f, 0)->phone, "2-34-56");
    assert_int_equal(story_void(f, HEAD, MONDAY, merge), 0);
    assert_string_equal(card(f, 0)->phone, "");
}

static void it_is_due_and_blocked_as_a_contact(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event event = give_phone(f);
    struct report_call call = {
        .name = "retention", .person = HEAD, .arguments = {{"day", 20261225}}};
    STORY(f, SECRETARY, TUESDAY, "{'pupil_left': {'pupil': 41, 'class_id': 110}}");
    PERSON_HAS(report_run(f, &call), "30 дней после ухода из школы | 31 | CONTACT");
    PERSON_HAS(report_run(f, &call), "родитель | телефон, адреса и пароли | 1 |");
    STORY(f, HEAD, MONDAY, BLOCK, "NOTE");
    assert_string_equal(card(f, 0)->phone, PHONE);
    STORY(f, HEAD, MONDAY, BLOCK, "CONTACT");
    assert_int_equal(card(f, 0)->phone_state, ZHURNAL__V1__TEXT_STATE__TEXT_STATE_BLOCKED);
    assert_string_equal(card(f, 0)->surname, "Алиева");
    assert_false(any_call_shows_it(f, HEAD, event));
}

static void it_is_in_her_own_export_alone(void **state)
{
    struct rules_fixture *f = *state;
    give_phone(f);
    STORY(f, SECRETARY, MONDAY, STORY_PERSON "," STORY_LINK, FATHER, FATHER, ANNA, "false");
    PERSON_HAS(person_text(f, (struct person_asked){.actor = HEAD, .person = GUARDIAN}),
        "Телефон: " PHONE);
    PERSON_LACKS(
        person_text(f, (struct person_asked){.actor = HEAD, .person = ANNA, .guardian = FATHER}),
        PHONE);
}

static void it_is_ignored_below_level_12(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, 11);
    give_phone(f);
    rules_raise_level(f, 12);
    assert_string_equal(card(f, 0)->phone, "");
    /* For the nodes of the last release it is a part that no event names. */
    struct report_call call = {
        .name = "retention", .person = HEAD, .arguments = {{"day", 20361225}}};
    PERSON_HAS(report_run(f, &call), "| 31 | NOTE");
    PERSON_LACKS(report_run(f, &call), "| 31 | CONTACT");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            only_the_office_the_class_teacher_and_its_owner_read_it, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            an_update_or_a_correction_without_it_keeps_it, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_merge_fills_in_only_a_missing_one, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            it_is_due_and_blocked_as_a_contact, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            it_is_in_her_own_export_alone, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            it_is_ignored_below_level_12, rules_set_up_at_level_4, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
