/* Subscriptions by push: one for each device, and what ends them. */
#include "tests/lib/person_fixture.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"

#include <stdio.h>

#define PUSH                                                                                \
    "{'subscription_set': {'channel': %d, 'topics': [1], 'address_part': 1, 'device': %d, " \
    "'session': %d}}"
#define SWITCH_OFF "{'subscription_ended': {'channel': 4, 'device': %d}}"
#define GONE       "{'push_ended': {'person': 31, 'device': %d}}"
#define SIGN_OUT   "{'session_ended': {'person': %d, 'session': %d}}"

enum { CHANNEL_OF_PUSH = 4, PHONE = 1, TABLET = 8, PHONES_SESSION = 501, TABLETS_SESSION = 502 };

static int set_up(void **state)
{
    int status = rules_set_up(state);
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 2);
    PERSON_SAYS(f, GUARDIAN, GUARDIAN, "31:https://push.example/phone", PUSH, CHANNEL_OF_PUSH,
        PHONE, PHONES_SESSION);
    PERSON_SAYS(f, GUARDIAN, GUARDIAN, "31:https://push.example/tablet", PUSH, CHANNEL_OF_PUSH,
        TABLET, TABLETS_SESSION);
    return status;
}

static int tear_down(void **state)
{
    return rules_tear_down(state);
}

static struct person_entry by_system(void)
{
    return (struct person_entry){0, ZHURNAL__V1__ROLE__ROLE_SYSTEM, MONDAY, ""};
}

/* The numbers of the guardian's devices: "18". */
static const char *devices(struct rules_fixture *f, bool with_push)
{
    static char text[16];
    Zhurnal__V1__ListSubscriptionsRequest request = ZHURNAL__V1__LIST_SUBSCRIPTIONS_REQUEST__INIT;
    request.person = GUARDIAN;
    request.with_push = with_push;
    const Zhurnal__V1__ListSubscriptionsResponse *reply =
        views_read_as(f, 0, 0, VIEWS_CALL(list_subscriptions, reads_list_subscriptions), &request);
    assert_true(reply->n_subscriptions < sizeof text);
    for (size_t i = 0; i < reply->n_subscriptions; i++) {
        text[i] = (char)('0' + reply->subscriptions[i]->device);
    }
    text[reply->n_subscriptions] = '\0';
    return text;
}

/* How many addresses the head is told to erase. */
static unsigned addresses_due(struct rules_fixture *f)
{
    const struct report_call call = {
        .name = "retention", .person = HEAD, .arguments = {{"day", MONDAY}}};
    return report_count(report_run(f, &call), "Подписка отменена");
}

static void each_device_is_told_but_only_to_a_caller_that_knows_pushes(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, TEACHER, MONDAY, STORY_MARK, ANNA, LESSON, 4);
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    request.after_index = f->ledger.last - 1;
    const Zhurnal__V1__ListNoticesResponse *reply =
        views_read_as(f, 0, 0, VIEWS_CALL(list_notices, reads_list_notices), &request);
    assert_int_equal(reply->n_notices, 0);
    assert_string_equal(devices(f, false), "");

    request.with_push = true;
    reply = views_read_as(f, 0, 0, VIEWS_CALL(list_notices, reads_list_notices), &request);
    assert_int_equal(reply->n_notices, 2);
    assert_int_equal(reply->notices[1]->ref->device, TABLET);
    assert_string_equal(reply->notices[1]->address, "https://push.example/tablet");
    assert_string_equal(devices(f, true), "18");
    assert_int_equal(addresses_due(f), 0);
}

static void a_device_may_have_a_digest(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, GUARDIAN, MONDAY,
        "{'subscription_set': {'channel': 4, 'digest_topics': [1], 'digest_hour': 18, "
        "'address_part': 1, 'device': 3, 'session': 7}}");
    STORY(f, TEACHER, MONDAY, STORY_MARK, ANNA, LESSON, 4);
    rules_wait_until(f, MONDAY, AT(18, 0));
    STORY(f, GUARDIAN, MONDAY, SWITCH_OFF, PHONE);
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    request.with_push = request.with_due_digest = true;
    const Zhurnal__V1__ListNoticesResponse *reply =
        views_read_as(f, 0, 0, VIEWS_CALL(list_notices, reads_list_notices), &request);
    assert_non_null(reply->due_digest);
    Zhurnal__V1__DigestProgress digests = *reply->due_digest;
    request.digest = &digests;
    reply = views_read_as(f, 0, 0, VIEWS_CALL(list_notices, reads_list_notices), &request);
    assert_int_equal(reply->n_notices, 1);
    assert_int_equal(reply->notices[0]->ref->device, 3);
}

static void only_a_push_has_a_device_and_a_session(void **state)
{
    static const int wrong[][3] = {
        {4, 0, 0}, {4, 0, 7}, {4, 2, 0}, {4, 9, 7}, {4, 257, 7}, {1, 2, 7}, {1, 0, 7}};
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        assert_int_equal(
            story_try(*state, GUARDIAN, MONDAY, PUSH, wrong[i][0], wrong[i][1], wrong[i][2]),
            RULE_VALUE_MISSING);
    }
}

static void an_older_level_takes_no_push(void **state)
{
    rules_raise_level(*state, 10);
    assert_int_not_equal(story_try(*state, GUARDIAN, MONDAY, PUSH, CHANNEL_OF_PUSH, 1, 7), 0);
    assert_int_not_equal(story_try(*state, GUARDIAN, MONDAY, PUSH, CHANNEL_OF_PUSH, 0, 0), 0);
}

static void the_subscriber_or_the_push_service_ends_one_device(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, GUARDIAN, MONDAY, SWITCH_OFF, PHONE);
    assert_string_equal(devices(f, true), "8");
    assert_int_equal(addresses_due(f), 1);
    assert_int_equal(story_try(f, GUARDIAN, MONDAY, SWITCH_OFF, PHONE), RULE_NOTHING_TO_END);
    assert_int_equal(person_try(f, by_system(), GONE, PHONE), RULE_NOTHING_TO_END);
    assert_int_equal(person_try(f, by_system(), GONE, TABLET), 0);
    assert_string_equal(devices(f, true), "");
    assert_int_equal(addresses_due(f), 2);
}

static void signing_out_ends_the_push_of_that_session_alone(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(person_try(f, by_system(), SIGN_OUT, ANNA, PHONES_SESSION), 0);
    assert_int_equal(person_try(f, by_system(), SIGN_OUT, GUARDIAN, TABLETS_SESSION), 0);
    assert_string_equal(devices(f, true), "1");
    assert_int_equal(addresses_due(f), 1);
    rules_wait_until(f, 20270301, AT(9, 0));
    assert_int_equal(person_try(f, by_system(), SIGN_OUT, GUARDIAN, PHONES_SESSION), 0);
    assert_string_equal(devices(f, true), "");
}

static void a_new_code_or_password_ends_all(void **state)
{
    struct rules_fixture *f = *state;
    story_give_code(f, GUARDIAN, 1);
    assert_string_equal(devices(f, true), "");
    assert_int_equal(addresses_due(f), 2);
    STORY(f, GUARDIAN, MONDAY, PUSH, CHANNEL_OF_PUSH, PHONE, 503);
    assert_string_equal(devices(f, true), "1");
}

static void a_block_of_contacts_ends_all(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, HEAD, MONDAY,
        "{'texts_blocked': {'person': 31, 'categories': ['TEXT_CATEGORY_CONTACT'], "
        "'reason': 'ERASURE_REASON_WITHDRAWN'}}");
    assert_string_equal(devices(f, true), "");
}

static void the_export_names_the_devices_and_not_their_keys(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(person_try(f, by_system(), GONE, TABLET), 0);
    const char *text = person_text(f, (struct person_asked){.actor = HEAD, .person = GUARDIAN});
    PERSON_HAS(text, "Способ: уведомления на устройстве");
    PERSON_HAS(text, "PushEnded: Номер устройства: 8");
    PERSON_LACKS(text, "push.example");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(each_device_is_told_but_only_to_a_caller_that_knows_pushes),
        TEST_WITH_FIXTURE(a_device_may_have_a_digest),
        TEST_WITH_FIXTURE(only_a_push_has_a_device_and_a_session),
        cmocka_unit_test_setup_teardown(
            an_older_level_takes_no_push, rules_set_up_at_level_4, tear_down),
        TEST_WITH_FIXTURE(the_subscriber_or_the_push_service_ends_one_device),
        TEST_WITH_FIXTURE(signing_out_ends_the_push_of_that_session_alone),
        TEST_WITH_FIXTURE(a_new_code_or_password_ends_all),
        TEST_WITH_FIXTURE(a_block_of_contacts_ends_all),
        TEST_WITH_FIXTURE(the_export_names_the_devices_and_not_their_keys),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
