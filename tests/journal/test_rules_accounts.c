/* Passwords and one-time codes: who may set them, and which one holds. */
#include "base/civil_day.h"
#include "journal/facts/accounts.h"
#include "proto/short_names.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

struct set {
    uint64_t by;
    Zhurnal__V1__Role role;
    uint64_t person;
    uint8_t login;
    bool one_time;
};

static enum rule record(struct rules_fixture *f, const struct set *set)
{
    struct school_draft *draft = rules_begin(f, set->by, set->role, MONDAY);
    Zhurnal__V1__CredentialSet *event = DRAFT_ADD(draft, credential_set, CREDENTIAL_SET);
    event->person = set->person;
    event->login_hmac.len = ACCOUNTS_HMAC_SIZE;
    event->login_hmac.data = draft_alloc(draft, ACCOUNTS_HMAC_SIZE);
    memset(event->login_hmac.data, set->login, ACCOUNTS_HMAC_SIZE);
    event->secret_part =
        draft_part(draft, set->person, ZHURNAL__V1__BASIS__BASIS_SERVICE, "sealed");
    event->one_time = set->one_time;
    return rules_end(f);
}

/* 0: nobody signs in by this login. */
static uint64_t person_of(struct rules_fixture *f, uint8_t login)
{
    struct txn txn;
    struct facts facts;
    uint64_t key[2];
    memset(key, login, sizeof key);
    txn_begin_read(&txn, &f->journal.views.env);
    facts_init(&facts, &txn, f->journal.facts, &f->arena, LEDGER_SCHOOL);
    const struct fact *fact = accounts_of_login(&facts, key);
    uint64_t person = fact != NULL ? fact->credential.person : 0;
    txn_abort(&txn);
    return person;
}

/* R29 */
static void who_may_do_less_signs_nobody_in_who_may_do_more(void **state)
{
    static const struct {
        struct set set;
        enum rule rule;
    } cases[] = {
        {{HEAD, ROLE(HEAD), DEPUTY, 1, true}, 0},
        {{HEAD, ROLE(HEAD), ANNA, 2, true}, 0},
        {{HEAD, ROLE(HEAD), ANNA, 2, false}, RULE_ROLE_MAY_NOT},
        {{SECRETARY, ROLE(SECRETARY), ANNA, 2, true}, 0},
        {{SECRETARY, ROLE(SECRETARY), TEACHER, 3, true}, 0},
        {{SECRETARY, ROLE(SECRETARY), HEAD, 4, true}, RULE_ROLE_MAY_NOT},
        {{SECRETARY, ROLE(SECRETARY), DEPUTY, 4, true}, RULE_ROLE_MAY_NOT},
        {{DEPUTY, ROLE(DEPUTY), ANNA, 2, true}, RULE_ROLE_MAY_NOT},
        {{TEACHER, ROLE(SUBJECT_TEACHER), ANNA, 2, true}, RULE_ROLE_MAY_NOT},
        {{GUARDIAN, ROLE(GUARDIAN), ANNA, 2, true}, RULE_ROLE_MAY_NOT},
        {{ANNA, ROLE(PUPIL), ANNA, 2, false}, 0},
        {{GUARDIAN, ROLE(GUARDIAN), GUARDIAN, 5, false}, 0},
        {{SECRETARY, ROLE(SECRETARY), 999, 6, true}, RULE_PERSON_UNKNOWN},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_int_equal(record(*state, &cases[i].set), cases[i].rule);
    }
}

static void the_newest_of_a_person_holds(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(record(f, &(struct set){HEAD, ROLE(HEAD), ANNA, 1, true}), 0);
    assert_int_equal(person_of(f, 1), ANNA);
    assert_int_equal(record(f, &(struct set){ANNA, ROLE(PUPIL), ANNA, 2, false}), 0);
    assert_int_equal(person_of(f, 1), 0);
    assert_int_equal(person_of(f, 2), ANNA);
}

/* Who gives codes to a whole class must not end the passwords of those who sign in already. */
static void the_office_sees_who_has_a_password(void **state)
{
    const struct reading_call *call = VIEWS_CALL(get_person, reads_get_person);
    struct rules_fixture *f = *state;
    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    const Zhurnal__V1__GetPersonResponse *anna;
    request.person = ANNA;
    for (unsigned i = 0; i < 2; i++) {
        bool is_code = i == 0;
        assert_int_equal(record(f, &(struct set){ANNA, ROLE(PUPIL), ANNA, 1, is_code}), 0);
        anna = views_read_as(f, SECRETARY, 0, call, &request);
        assert_int_equal(anna->person->has_password, !is_code);
        anna = views_read_as(f, TEACHER, 0, call, &request);
        assert_false(anna->person->has_password);
    }
}

static void a_login_is_one_persons(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(record(f, &(struct set){HEAD, ROLE(HEAD), ANNA, 1, true}), 0);
    assert_int_equal(
        record(f, &(struct set){HEAD, ROLE(HEAD), BORIS, 1, true}), RULE_STANDS_ALREADY);
    assert_int_equal(record(f, &(struct set){HEAD, ROLE(HEAD), ANNA, 2, true}), 0);
    assert_int_equal(record(f, &(struct set){HEAD, ROLE(HEAD), BORIS, 1, true}), 0);
    assert_int_equal(person_of(f, 1), BORIS);
}

/* The founder names a head before anybody can register persons. */
static void the_secretary_gives_no_code_to_a_dismissed_deputy(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    Zhurnal__V1__StaffDismissed *dismissed =
        DRAFT_ADD(rules_begin(f, HEAD, ROLE(HEAD), MONDAY), staff_dismissed, STAFF_DISMISSED);
    dismissed->person = DEPUTY;
    dismissed->last_day = MONDAY - 1;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(
        record(f, &(struct set){SECRETARY, ROLE(SECRETARY), DEPUTY, 1, true}), RULE_ROLE_MAY_NOT);
    assert_int_equal(record(f, &(struct set){HEAD, ROLE(HEAD), DEPUTY, 1, true}), 0);
}

static void a_new_schools_head_begins_with_a_code(void **state)
{
    struct rules_fixture *f = *state;
    enum { NEW_HEAD = 777 };
    Zhurnal__V1__RoleGranted *granted =
        DRAFT_ADD(ledger_begin(&f->ledger, MONDAY), role_granted, ROLE_GRANTED);
    granted->person = NEW_HEAD;
    granted->role = ROLE(HEAD);
    assert_int_equal(rules_end_as(f, &ledger_founder), 0);
    assert_int_equal(record(f, &(struct set){NEW_HEAD, ROLE(HEAD), NEW_HEAD, 1, true}), 0);
}

static void what_is_incomplete_is_refused(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, ANNA, ROLE(PUPIL), MONDAY);
    Zhurnal__V1__CredentialSet *set = DRAFT_ADD(draft, credential_set, CREDENTIAL_SET);
    set->person = ANNA;
    assert_int_equal(rules_end(f), RULE_VALUE_MISSING);
}

/* ---- ended sessions ---- */

static enum rule end_session(struct rules_fixture *f, uint64_t person, uint64_t id, uint32_t day)
{
    Zhurnal__V1__SessionEnded *ended =
        DRAFT_ADD(rules_begin(f, 0, ROLE(SYSTEM), day), session_ended, SESSION_ENDED);
    ended->person = person;
    ended->session = id;
    return day == MONDAY ? rules_end(f) : rules_end_at(f, day, 0);
}

static const Zhurnal__V1__GetCredentialResponse *credential_of(
    struct rules_fixture *f, uint8_t login)
{
    uint8_t hmac[ACCOUNTS_HMAC_SIZE];
    Zhurnal__V1__GetCredentialRequest request = ZHURNAL__V1__GET_CREDENTIAL_REQUEST__INIT;
    memset(hmac, login, sizeof hmac);
    request.login_hmac = (ProtobufCBinaryData){sizeof hmac, hmac};
    return views_read_as(f, 0, 0, VIEWS_CALL(get_credential, reads_get_credential), &request);
}

static void a_credential_lists_the_sessions_that_have_ended_under_it(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(end_session(f, ANNA, 4, MONDAY), 0);
    assert_int_equal(record(f, &(struct set){ANNA, ROLE(PUPIL), ANNA, 1, false}), 0);
    assert_int_equal(end_session(f, ANNA, 5, MONDAY), 0);
    assert_int_equal(end_session(f, BORIS, 6, MONDAY), 0);
    assert_int_equal(end_session(f, ANNA, 0, MONDAY), RULE_VALUE_MISSING);
    assert_int_equal(end_session(f, 0, 5, MONDAY), RULE_VALUE_MISSING);
    const Zhurnal__V1__GetCredentialResponse *anna = credential_of(f, 1);
    assert_int_equal(anna->n_ended_sessions, 1);
    assert_int_equal(anna->ended_sessions[0], 5);
    assert_int_equal(anna->level, JOURNAL_LEVEL_MAX);
}

static uint32_t days_after_monday(int days)
{
    return civil_day_add(MONDAY, days);
}

static void an_ending_is_listed_for_as_long_as_a_cookie_lasts(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(record(f, &(struct set){ANNA, ROLE(PUPIL), ANNA, 1, false}), 0);
    assert_int_equal(end_session(f, ANNA, 5, days_after_monday(1)), 0);
    assert_int_equal(end_session(f, ANNA, 6, days_after_monday(182)), 0);
    assert_int_equal(credential_of(f, 1)->n_ended_sessions, 2);
    assert_int_equal(end_session(f, BORIS, 7, days_after_monday(214)), 0);
    assert_int_equal(credential_of(f, 1)->n_ended_sessions, 1);
    assert_int_equal(credential_of(f, 1)->ended_sessions[0], 6);
}

/* ---- a code opens no more than its giver may give ---- */

static void appoint_acting_head(struct rules_fixture *f, uint64_t person, uint32_t day)
{
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), day);
    Zhurnal__V1__ActingHeadAppointed *appointed =
        DRAFT_ADD(draft, acting_head_appointed, ACTING_HEAD_APPOINTED);
    appointed->person = person;
    appointed->from_day = appointed->to_day = day;
    assert_int_equal(rules_end(f), 0);
}

static void grant_from(
    struct rules_fixture *f, uint64_t person, Zhurnal__V1__Role role, uint32_t day)
{
    bool is_head = role == ROLE(HEAD);
    struct school_draft *draft =
        is_head ? ledger_begin(&f->ledger, day) : rules_begin(f, HEAD, ROLE(HEAD), day);
    Zhurnal__V1__RoleGranted *granted = DRAFT_ADD(draft, role_granted, ROLE_GRANTED);
    granted->person = person;
    granted->role = role;
    granted->from_day = day;
    assert_int_equal(is_head ? rules_end_as(f, &ledger_founder) : rules_end(f), 0);
}

/* The codes of these tests have no end of their own. */
static bool has_expired(struct rules_fixture *f, uint8_t login)
{
    return credential_of(f, login)->expires_ms != 0;
}

static void the_secretary_gives_no_code_to_the_office_of_tomorrow(void **state)
{
    struct rules_fixture *f = *state;
    const struct set code = {SECRETARY, ROLE(SECRETARY), TEACHER, 1, true};
    rules_raise_level(f, LEVEL_OF_PROMISES);
    appoint_acting_head(f, TEACHER, TUESDAY);
    assert_int_equal(record(f, &code), 0);
    assert_true(has_expired(f, 1));
    rules_raise_level(f, LEVEL_OF_SECOND_YEAR);
    assert_int_equal(record(f, &code), RULE_ROLE_MAY_NOT);
    rules_wait_until(f, WEDNESDAY, 0);
    assert_int_equal(record(f, &code), 0);
    assert_false(has_expired(f, 1));
}

static void a_code_ends_when_its_holder_gets_a_higher_role(void **state)
{
    struct rules_fixture *f = *state;
    appoint_acting_head(f, DEPUTY, SET_UP_DAY);
    assert_int_equal(record(f, &(struct set){SECRETARY, ROLE(SECRETARY), TEACHER, 1, true}), 0);
    assert_int_equal(record(f, &(struct set){DEPUTY, ROLE(HEAD), OTHER_TEACHER, 2, true}), 0);
    assert_int_equal(record(f, &(struct set){HEAD, ROLE(HEAD), CLASS_TEACHER, 3, true}), 0);
    assert_int_equal(record(f, &(struct set){GUARDIAN, ROLE(GUARDIAN), GUARDIAN, 4, true}), 0);
    rules_wait_until(f, MONDAY, 0);
    static const uint64_t holders[] = {TEACHER, OTHER_TEACHER, CLASS_TEACHER, GUARDIAN};
    for (uint8_t login = 1; login <= 4; login++) {
        assert_false(has_expired(f, login));
        grant_from(f, holders[login - 1], ROLE(DEPUTY), TUESDAY);
        assert_int_equal(has_expired(f, login), login == 1);
        grant_from(f, holders[login - 1], ROLE(HEAD), WEDNESDAY);
        assert_int_equal(has_expired(f, login), login <= 2);
    }
}

static void an_acting_head_gives_no_code_to_the_next_head(void **state)
{
    struct rules_fixture *f = *state;
    appoint_acting_head(f, DEPUTY, SET_UP_DAY);
    grant_from(f, TEACHER, ROLE(HEAD), MONDAY);
    assert_int_equal(
        record(f, &(struct set){DEPUTY, ROLE(HEAD), TEACHER, 1, true}), RULE_ROLE_MAY_NOT);
}

static void a_merge_brings_no_code_into_the_office(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(record(f, &(struct set){SECRETARY, ROLE(SECRETARY), GUARDIAN, 1, true}), 0);
    Zhurnal__V1__PersonsMerged *merged =
        DRAFT_ADD(rules_begin(f, HEAD, ROLE(HEAD), SET_UP_DAY), persons_merged, PERSONS_MERGED);
    merged->person = DEPUTY;
    merged->dropped = GUARDIAN;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(person_of(f, 1), 0);
}

/* ---- what a portal asks before anybody signs in ---- */

static void the_sample_has_the_newest_credential_of_each_person(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__SampleCredentialsRequest request = ZHURNAL__V1__SAMPLE_CREDENTIALS_REQUEST__INIT;
    assert_int_equal(record(f, &(struct set){HEAD, ROLE(HEAD), BORIS, 2, true}), 0);
    assert_int_equal(record(f, &(struct set){HEAD, ROLE(HEAD), ANNA, 1, true}), 0);
    assert_int_equal(record(f, &(struct set){HEAD, ROLE(HEAD), BORIS, 2, true}), 0);
    const Zhurnal__V1__SampleCredentialsResponse *reply =
        views_read_as(f, 0, 0, VIEWS_CALL(sample_credentials, reads_sample_credentials), &request);
    assert_int_equal(reply->n_samples, 2);
    assert_int_equal(reply->samples[0]->person, BORIS);
    assert_int_equal(reply->samples[1]->person, ANNA);
    assert_string_equal(reply->samples[1]->secret, "sealed");
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(who_may_do_less_signs_nobody_in_who_may_do_more),
        TEST(the_newest_of_a_person_holds),
        TEST(the_office_sees_who_has_a_password),
        TEST(a_login_is_one_persons),
        TEST(the_secretary_gives_no_code_to_a_dismissed_deputy),
        TEST(a_new_schools_head_begins_with_a_code),
        TEST(what_is_incomplete_is_refused),
        TEST(a_credential_lists_the_sessions_that_have_ended_under_it),
        TEST(an_ending_is_listed_for_as_long_as_a_cookie_lasts),
        cmocka_unit_test_setup_teardown(the_secretary_gives_no_code_to_the_office_of_tomorrow,
            rules_set_up_at_level_4, rules_tear_down),
        TEST(a_code_ends_when_its_holder_gets_a_higher_role),
        TEST(an_acting_head_gives_no_code_to_the_next_head),
        TEST(a_merge_brings_no_code_into_the_office),
        TEST(the_sample_has_the_newest_credential_of_each_person),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
