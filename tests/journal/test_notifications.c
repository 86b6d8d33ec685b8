/* ListNotices: one notice for each fact and subscriber, and none for anybody else. */
#include "base/civil_day.h"
#include "proto/short_names.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#define CHANNEL(name) ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_##name
#define TOPIC(name)   ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_##name

static void subscribe(struct rules_fixture *f, uint64_t person, Zhurnal__V1__Role role,
    Zhurnal__V1__NoticeChannel channel)
{
    static Zhurnal__V1__NoticeTopic all[] = {
        TOPIC(MARK), TOPIC(ABSENCE), TOPIC(HOMEWORK), TOPIC(MESSAGE)};
    struct school_draft *draft = rules_begin(f, person, role, MONDAY);
    Zhurnal__V1__SubscriptionSet *set = DRAFT_ADD(draft, subscription_set, SUBSCRIPTION_SET);
    set->channel = channel;
    set->n_topics = sizeof all / sizeof *all;
    set->topics = all;
    set->code = draft_text(draft, "4821");
    set->address_part =
        draft_part(draft, person, ZHURNAL__V1__BASIS__BASIS_CONSENT, "parent@example.org");
    assert_int_equal(rules_end(f), 0);
}

static int set_up(void **state)
{
    int status = rules_set_up(state);
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 2);
    subscribe(f, GUARDIAN, ROLE(GUARDIAN), CHANNEL(EMAIL));
    return status;
}

/* Of the newest entry. */
static const Zhurnal__V1__ListNoticesResponse *read_newest(struct rules_fixture *f)
{
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    request.after_index = f->ledger.last - 1;
    const Zhurnal__V1__ListNoticesResponse *reply =
        views_read_as(f, 0, 0, VIEWS_CALL(list_notices, reads_list_notices), &request);
    assert_int_equal(reply->through_index, f->ledger.last);
    return reply;
}

static struct school_draft *begin(struct rules_fixture *f)
{
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
}

/* R24 */
static void a_mark_is_one_notice_without_a_surname(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = begin(f);
    rules_add_mark(draft, ANNA, 4);
    rules_add_mark(draft, BORIS, 2);
    assert_int_equal(rules_end(f), 0);
    const Zhurnal__V1__ListNoticesResponse *reply = read_newest(f);
    assert_int_equal(reply->n_notices, 1);
    const Zhurnal__V1__Notice *notification = reply->notices[0];
    assert_int_equal(notification->ref->index, f->ledger.last);
    assert_int_equal(notification->ref->event, 1);
    assert_int_equal(notification->ref->pupil, ANNA);
    assert_int_equal(notification->ref->person, GUARDIAN);
    assert_int_equal(notification->mark->number, 4);
    assert_string_equal(notification->address, "parent@example.org");
    assert_string_equal(notification->code, "4821");
    assert_string_equal(notification->subject_name, "Математика");
    assert_string_equal(notification->given_name, "");
    assert_false(notification->corrected);
}

static void each_subscriber_and_channel_gets_its_own(void **state)
{
    struct rules_fixture *f = *state;
    subscribe(f, GUARDIAN, ROLE(GUARDIAN), CHANNEL(SMS));
    subscribe(f, ANNA, ROLE(PUPIL), CHANNEL(APP));
    assert_int_equal(read_newest(f)->n_notices, 0);
    rules_add_mark(begin(f), ANNA, 4);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_newest(f)->n_notices, 3);
}

static void nobody_is_told_of_what_was_recorded_before(void **state)
{
    struct rules_fixture *f = *state;
    rules_add_mark(begin(f), ANNA, 4);
    assert_int_equal(rules_end(f), 0);
    uint64_t before = f->ledger.last - 1;
    subscribe(f, ANNA, ROLE(PUPIL), CHANNEL(APP));
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    request.after_index = before;
    const Zhurnal__V1__ListNoticesResponse *reply =
        views_read_as(f, 0, 0, VIEWS_CALL(list_notices, reads_list_notices), &request);
    assert_int_equal(reply->n_notices, 1);
    assert_int_equal(reply->notices[0]->ref->person, GUARDIAN);
}

static void an_ended_subscription_gets_nothing(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, GUARDIAN, ROLE(GUARDIAN), MONDAY);
    Zhurnal__V1__SubscriptionEnded *ended =
        DRAFT_ADD(draft, subscription_ended, SUBSCRIPTION_ENDED);
    ended->channel = CHANNEL(EMAIL);
    assert_int_equal(rules_end(f), 0);
    rules_add_mark(begin(f), ANNA, 4);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_newest(f)->n_notices, 0);
}

static void a_restricted_guardian_gets_nothing(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__GuardianLinked *linked = DRAFT_ADD(draft, guardian_linked, GUARDIAN_LINKED);
    linked->guardian = GUARDIAN;
    linked->pupil = ANNA;
    linked->guardian_kind = ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_PARENT;
    linked->restricted = true;
    assert_int_equal(rules_end(f), 0);
    rules_add_mark(begin(f), ANNA, 4);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_newest(f)->n_notices, 0);
}

static void a_corrected_mark_and_a_voided_one_are_told(void **state)
{
    struct rules_fixture *f = *state;
    rules_add_mark(begin(f), ANNA, 2);
    assert_int_equal(rules_end(f), 0);
    const struct rules_event first = rules_event(f, 1);
    uint64_t before = f->ledger.last - 1;

    struct school_draft *draft = begin(f);
    rules_add_mark(draft, ANNA, 5);
    rules_replace(draft, &first, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
    const struct rules_event second = rules_event(f, 1);
    /* Who reads late does not tell the mark that no longer stands. */
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    request.after_index = before;
    const Zhurnal__V1__ListNoticesResponse *reply =
        views_read_as(f, 0, 0, VIEWS_CALL(list_notices, reads_list_notices), &request);
    assert_int_equal(reply->n_notices, 1);
    assert_true(reply->notices[0]->corrected);
    assert_int_equal(reply->notices[0]->mark->number, 5);

    rules_void(begin(f), &second, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
    reply = read_newest(f);
    assert_int_equal(reply->n_notices, 1);
    assert_true(reply->notices[0]->taken_back);
    assert_int_equal(reply->notices[0]->mark->number, 5);
}

static void void_event(struct rules_fixture *f, const struct rules_event *event)
{
    rules_void(begin(f), event, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
}

static void a_mark_that_goes_with_its_work_is_taken_back(void **state)
{
    enum { WORK = LESSON + 1 };
    struct rules_fixture *f = *state;
    struct school_draft *draft = begin(f);
    Zhurnal__V1__WorkSet *set = DRAFT_ADD(draft, work_set, WORK_SET);
    set->work = WORK;
    set->lesson = LESSON;
    set->work_kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST;
    set->weight = 1;
    assert_int_equal(rules_end(f), 0);
    const struct rules_event work = rules_event(f, 1);
    draft = begin(f);
    rules_add_mark(draft, ANNA, 5);
    Zhurnal__V1__MarkSet *mark = rules_add_mark(draft, ANNA, 2);
    mark->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK;
    mark->work = WORK;
    assert_int_equal(rules_end(f), 0);
    void_event(f, &work);
    const Zhurnal__V1__ListNoticesResponse *reply = read_newest(f);
    assert_int_equal(reply->n_notices, 1);
    assert_true(reply->notices[0]->taken_back);
    assert_int_equal(reply->notices[0]->mark->number, 2);
}

/* One notice for each pupil: of the mark, if there was one. */
static void what_goes_with_its_lesson_is_taken_back(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(begin(f), lesson_held, LESSON_HELD);
    held->lesson = LESSON + 1;
    held->page = PAGE;
    held->slot = 3;
    assert_int_equal(rules_end(f), 0);
    const struct rules_event lesson = rules_event(f, 1);
    struct school_draft *draft = begin(f);
    Zhurnal__V1__HomeworkSet *homework = DRAFT_ADD(draft, homework_set, HOMEWORK_SET);
    homework->lesson = LESSON + 1;
    homework->text = draft_text(draft, "§ 14");
    rules_add_mark(draft, ANNA, 2)->lesson = LESSON + 1;
    rules_add_mark(draft, BORIS, 3)->lesson = LESSON + 1;
    assert_int_equal(rules_end(f), 0);
    void_event(f, &lesson);
    const Zhurnal__V1__ListNoticesResponse *reply = read_newest(f);
    assert_int_equal(reply->n_notices, 1);
    assert_true(reply->notices[0]->taken_back);
    assert_int_equal(reply->notices[0]->topic, TOPIC(MARK));
    assert_int_equal(reply->notices[0]->mark->number, 2);
}

/* A corrected roll call says all absences again. */
static void an_absence_is_told_once_and_taken_back(void **state)
{
    struct rules_fixture *f = *state;
    views_call_roll(begin(f), ANNA);
    assert_int_equal(rules_end(f), 0);
    const Zhurnal__V1__ListNoticesResponse *reply = read_newest(f);
    assert_int_equal(reply->n_notices, 1);
    assert_int_equal(
        reply->notices[0]->absence, ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT);
    const struct rules_event first = rules_event(f, 1);

    struct school_draft *draft = begin(f);
    views_call_roll(draft, ANNA);
    rules_replace(draft, &first, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_newest(f)->n_notices, 0);
    const struct rules_event second = rules_event(f, 1);

    draft = begin(f);
    views_call_roll(draft, BORIS);
    rules_replace(draft, &second, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
    reply = read_newest(f);
    assert_int_equal(reply->n_notices, 1);
    assert_true(reply->notices[0]->taken_back);
}

static void homework_is_for_all_or_for_those_named(void **state)
{
    struct rules_fixture *f = *state;
    static uint64_t boris[] = {BORIS};
    struct school_draft *draft = begin(f);
    for (size_t i = 0; i < 2; i++) {
        Zhurnal__V1__HomeworkSet *set = DRAFT_ADD(draft, homework_set, HOMEWORK_SET);
        set->lesson = LESSON;
        set->text = draft_text(draft, "§ 14");
        set->due_day = WEDNESDAY;
        set->n_pupils = i;
        set->pupils = boris;
    }
    assert_int_equal(rules_end(f), 0);
    const Zhurnal__V1__ListNoticesResponse *reply = read_newest(f);
    assert_int_equal(reply->n_notices, 1);
    assert_int_equal(reply->notices[0]->ref->event, 1);
    assert_string_equal(reply->notices[0]->homework, "§ 14");
}

/* It is in the pupil's row and in that of the class. */
static void a_message_comes_once(void **state)
{
    struct rules_fixture *f = *state;
    static uint64_t pupils[] = {ANNA};
    struct school_draft *draft = rules_begin(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), MONDAY);
    Zhurnal__V1__MessageSent *sent = DRAFT_ADD(draft, message_sent, MESSAGE_SENT);
    sent->class_id = CLASS;
    sent->n_pupils = 1;
    sent->pupils = pupils;
    sent->text_part =
        draft_part(draft, CLASS_TEACHER, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Собрание");
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_newest(f)->n_notices, 1);
}

/* The guardian is a teacher too. */
static void a_dismissed_teacher_is_told_of_no_letter_of_work(void **state)
{
    struct rules_fixture *f = *state;
    static uint64_t staff[] = {GUARDIAN};
    rules_assign(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), GUARDIAN, PAGE, SET_UP_DAY);
    assert_int_equal(rules_end(f), 0);
    for (unsigned is_gone = 0; is_gone < 2; is_gone++) {
        struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
        Zhurnal__V1__MessageSent *sent = DRAFT_ADD(draft, message_sent, MESSAGE_SENT);
        sent->n_staff = 1;
        sent->staff = staff;
        sent->text_part = draft_part(draft, DEPUTY, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Педсовет");
        if (is_gone) {
            Zhurnal__V1__StaffDismissed *gone = DRAFT_ADD(draft, staff_dismissed, STAFF_DISMISSED);
            gone->person = GUARDIAN;
            gone->last_day = SET_UP_DAY;
        }
        assert_int_equal(rules_end(f), 0);
        assert_int_equal(read_newest(f)->n_notices, !is_gone);
    }
}

static enum rule rest_address(struct rules_fixture *f, uint64_t subscription_index)
{
    struct school_draft *draft = rules_begin(f, 0, ROLE(SYSTEM), MONDAY);
    Zhurnal__V1__AddressRested *rest = DRAFT_ADD(draft, address_rested, ADDRESS_RESTED);
    rest->person = GUARDIAN;
    rest->channel = CHANNEL(EMAIL);
    rest->subscription_index = subscription_index;
    rest->code = 550;
    return rules_end(f);
}

static const Zhurnal__V1__Subscription *read_subscription(struct rules_fixture *f)
{
    Zhurnal__V1__ListSubscriptionsRequest request = ZHURNAL__V1__LIST_SUBSCRIPTIONS_REQUEST__INIT;
    request.person = GUARDIAN;
    const Zhurnal__V1__ListSubscriptionsResponse *reply =
        views_read_as(f, 0, 0, VIEWS_CALL(list_subscriptions, reads_list_subscriptions), &request);
    assert_int_equal(reply->n_subscriptions, 1);
    return reply->subscriptions[0];
}

static void an_address_rests_for_a_week_or_until_it_is_subscribed_anew(void **state)
{
    struct rules_fixture *f = *state;
    const uint32_t week_later = civil_day_add(MONDAY, 7);
    const uint64_t first = read_subscription(f)->index;
    assert_int_equal(read_subscription(f)->rests_until_day, 0);
    assert_int_equal(rest_address(f, first), 0);
    assert_int_equal(read_subscription(f)->rests_until_day, week_later);
    assert_int_equal(read_subscription(f)->refusal_code, 550);

    subscribe(f, GUARDIAN, ROLE(GUARDIAN), CHANNEL(EMAIL));
    assert_int_equal(read_subscription(f)->rests_until_day, 0);
    assert_int_equal(rest_address(f, first), RULE_NOTHING_TO_END);
    assert_int_equal(rest_address(f, read_subscription(f)->index), 0);
    rules_wait_until(f, week_later, AT(9, 0));
    assert_int_equal(read_subscription(f)->rests_until_day, 0);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(a_mark_is_one_notice_without_a_surname),
        TEST(each_subscriber_and_channel_gets_its_own),
        TEST(nobody_is_told_of_what_was_recorded_before),
        TEST(an_ended_subscription_gets_nothing),
        TEST(an_address_rests_for_a_week_or_until_it_is_subscribed_anew),
        TEST(a_restricted_guardian_gets_nothing),
        TEST(a_corrected_mark_and_a_voided_one_are_told),
        TEST(a_mark_that_goes_with_its_work_is_taken_back),
        TEST(what_goes_with_its_lesson_is_taken_back),
        TEST(an_absence_is_told_once_and_taken_back),
        TEST(homework_is_for_all_or_for_those_named),
        TEST(a_message_comes_once),
        TEST(a_dismissed_teacher_is_told_of_no_letter_of_work),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
