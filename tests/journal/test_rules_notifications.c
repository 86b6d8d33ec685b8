/* Subscriptions, the progress of their delivery, and printed diaries. */
#include "base/grpc_code.h"
#include "journal/facts/people.h"
#include "proto/short_names.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"

#define CHANNEL(name) ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_##name
#define TOPIC(name)   ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_##name

/* ---- subscriptions ---- */

static Zhurnal__V1__NoticeTopic marks[] = {TOPIC(MARK)};

static Zhurnal__V1__SubscriptionSet *begin_subscription(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, GUARDIAN, ROLE(GUARDIAN), MONDAY);
    Zhurnal__V1__SubscriptionSet *set = DRAFT_ADD(draft, subscription_set, SUBSCRIPTION_SET);
    set->channel = CHANNEL(EMAIL);
    set->n_topics = 1;
    set->topics = marks;
    set->address_part =
        draft_part(draft, GUARDIAN, ZHURNAL__V1__BASIS__BASIS_CONSENT, "parent@example.org");
    return set;
}

static enum rule end_subscription(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, GUARDIAN, ROLE(GUARDIAN), MONDAY);
    Zhurnal__V1__SubscriptionEnded *ended =
        DRAFT_ADD(draft, subscription_ended, SUBSCRIPTION_ENDED);
    ended->channel = CHANNEL(EMAIL);
    return rules_end(f);
}

/* The only fact of a row; its kind is 0 where there is none. */
static struct fact read_single(
    struct rules_fixture *f, enum fact_row_kind kind, uint64_t a, uint64_t b)
{
    struct txn txn;
    struct facts facts;
    struct fact fact = {0};
    txn_begin_read(&txn, &f->journal.views.env);
    facts_init(&facts, &txn, f->journal.facts, &f->arena, LEDGER_SCHOOL);
    const struct fact_list list = facts_with_history(&facts, kind, a, b);
    assert_true(list.count <= 1);
    if (list.count == 1) {
        fact = list.at[0];
    }
    txn_abort(&txn);
    return fact;
}

/* R24 */
static void a_subscription_holds_from_its_first_entry_until_it_ends(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(end_subscription(f), RULE_NOTHING_TO_END);
    (void)begin_subscription(f);
    assert_int_equal(rules_end(f), 0);
    uint64_t since = f->ledger.last;
    (void)begin_subscription(f);
    assert_int_equal(rules_end(f), 0);
    struct fact fact = read_single(f, ROW_SUBSCRIPTION, GUARDIAN, CHANNEL(EMAIL));
    assert_int_equal(fact.subscription.since_index, since);
    assert_int_equal(fact.subscription.topics, 1 << TOPIC(MARK));

    assert_int_equal(end_subscription(f), 0);
    assert_int_equal(end_subscription(f), RULE_NOTHING_TO_END);
    (void)begin_subscription(f);
    assert_int_equal(rules_end(f), 0);
    fact = read_single(f, ROW_SUBSCRIPTION, GUARDIAN, CHANNEL(EMAIL));
    assert_int_equal(fact.subscription.since_index, f->ledger.last);
}

static void a_subscription_says_where_and_what(void **state)
{
    struct rules_fixture *f = *state;
    begin_subscription(f)->n_topics = 0;
    assert_int_equal(rules_end(f), RULE_VALUE_MISSING);
    begin_subscription(f)->channel = CHANNEL(UNSPECIFIED);
    assert_int_equal(rules_end(f), RULE_VALUE_MISSING);
    begin_subscription(f)->address_part = 0;
    assert_int_equal(rules_end(f), RULE_VALUE_MISSING);
    static Zhurnal__V1__NoticeTopic unknown[] = {(Zhurnal__V1__NoticeTopic)9};
    begin_subscription(f)->topics = unknown;
    assert_int_equal(rules_end(f), RULE_VALUE_MISSING);
}

/* ---- delivery ---- */

static enum rule take_over(struct rules_fixture *f, uint64_t from, uint64_t through)
{
    struct school_draft *draft = rules_begin(f, 0, ROLE(SYSTEM), MONDAY);
    Zhurnal__V1__NoticeProgress *progress = DRAFT_ADD(draft, notice_progress, NOTICE_PROGRESS);
    progress->deliverer = 7;
    progress->from_index = from;
    progress->through_index = through;
    return rules_end(f);
}

static void the_notices_of_an_entry_are_taken_over_once(void **state)
{
    struct rules_fixture *f = *state;
    uint64_t last = f->ledger.last;
    assert_int_equal(take_over(f, 0, last - 1), 0);
    assert_int_equal(take_over(f, 0, last), RULE_TAKEN_OVER);
    assert_int_equal(verdict_grpc_code(&f->verdict), GRPC_ABORTED);
    assert_int_equal(take_over(f, last - 1, last), 0);
    assert_int_equal(take_over(f, last - 1, last), RULE_TAKEN_OVER);
    assert_int_equal(read_single(f, ROW_NOTIFICATIONS, 0, 0).notifications.through_index, last);
}

static void nobody_takes_over_what_is_not_recorded_yet(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(take_over(f, 0, f->ledger.last + 1), RULE_VALUE_MISSING);
    assert_int_equal(take_over(f, 0, 0), RULE_VALUE_MISSING);
}

static void no_person_acts_as_the_system(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(SYSTEM), MONDAY);
    Zhurnal__V1__NoticeProgress *progress = DRAFT_ADD(draft, notice_progress, NOTICE_PROGRESS);
    progress->through_index = 1;
    assert_int_equal(rules_end(f), RULE_ROLE_NOT_HELD);
    /* And no other role acts without a person. */
    draft = rules_begin(f, 0, ROLE(HEAD), MONDAY);
    Zhurnal__V1__CalendarDaySet *day = DRAFT_ADD(draft, calendar_day_set, CALENDAR_DAY_SET);
    day->no_lessons = true;
    assert_int_equal(rules_end(f), RULE_ACTOR_MISSING);
}

/* ---- printed diaries ---- */

static enum rule ask(struct rules_fixture *f, uint64_t pupil, bool weekly)
{
    struct school_draft *draft = rules_begin(f, GUARDIAN, ROLE(GUARDIAN), MONDAY);
    Zhurnal__V1__PrintoutRequested *asked =
        DRAFT_ADD(draft, printout_requested, PRINTOUT_REQUESTED);
    asked->pupil = pupil;
    asked->weekly = weekly;
    return rules_end(f);
}

static enum rule issue(struct rules_fixture *f, size_t hash_size)
{
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__PrintoutIssued *issued = DRAFT_ADD(draft, printout_issued, PRINTOUT_ISSUED);
    issued->of_case = ZHURNAL__V1__PRINTOUT_ISSUED__OF_PUPIL;
    issued->pupil = ANNA;
    issued->printout_kind = ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_DIARY;
    issued->from_day = issued->to_day = MONDAY;
    issued->sha256.data = draft_alloc(draft, SHA256_SIZE);
    issued->sha256.len = hash_size;
    return rules_end(f);
}

static bool is_asked_for(struct rules_fixture *f)
{
    return read_single(f, ROW_PRINTOUT, ANNA, 0).kind == KIND(PRINTOUT_REQUESTED);
}

/* R27 */
static void a_diary_is_asked_for_once_or_each_week(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(ask(f, BORIS, true), RULE_NOT_OWN_PUPIL);
    assert_int_equal(ask(f, ANNA, false), 0);
    assert_true(is_asked_for(f));
    assert_int_equal(issue(f, 3), RULE_VALUE_MISSING);
    assert_int_equal(issue(f, SHA256_SIZE), 0);
    assert_false(is_asked_for(f));

    assert_int_equal(ask(f, ANNA, true), 0);
    assert_int_equal(issue(f, SHA256_SIZE), 0);
    assert_true(is_asked_for(f));
    struct school_draft *draft = rules_begin(f, GUARDIAN, ROLE(GUARDIAN), MONDAY);
    Zhurnal__V1__PrintoutEnded *ended = DRAFT_ADD(draft, printout_ended, PRINTOUT_ENDED);
    ended->pupil = ANNA;
    assert_int_equal(rules_end(f), 0);
    assert_false(is_asked_for(f));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(a_subscription_holds_from_its_first_entry_until_it_ends),
        TEST(a_subscription_says_where_and_what),
        TEST(the_notices_of_an_entry_are_taken_over_once),
        /* The first level that knows the role SYSTEM. */
        cmocka_unit_test_setup_teardown(
            the_notices_of_an_entry_are_taken_over_once, rules_set_up_at_level_4, rules_tear_down),
        TEST(nobody_takes_over_what_is_not_recorded_yet),
        TEST(no_person_acts_as_the_system),
        TEST(a_diary_is_asked_for_once_or_each_week),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
