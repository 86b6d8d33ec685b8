/* Sessions and their end; limits for guessing, and for what one person may use. */
#include "portal/admission/person_limits.h"
#include "portal/auth/login_limits.h"
#include "portal/auth/sessions.h"
#include "tests/lib/test.h"

#include <stdlib.h>
#include <string.h>

enum { ANNA = 41, BORIS = ANNA + PERSON_LISTS }; /* They share a list. */

static struct sessions sessions;

static int set_up(void **state)
{
    (void)state;
    sessions_init(&sessions);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    sessions_deinit(&sessions);
    return 0;
}

static struct portal_session *sign_in(
    uint64_t person, uint64_t now_ms, char token[SESSION_TOKEN_SIZE])
{
    const struct portal_session from = {.school = 77, .person = person};
    struct portal_session *session = sessions_begin(&sessions, &from, now_ms, token);
    assert_non_null(session);
    return session;
}

static void a_session_is_found_by_its_token_alone(void **state)
{
    char token[SESSION_TOKEN_SIZE], other[SESSION_TOKEN_SIZE];
    (void)state;
    const struct portal_session *session = sign_in(ANNA, 0, token);
    (void)sign_in(ANNA, 0, other);
    assert_string_not_equal(token, other);
    assert_ptr_equal(sessions_find(&sessions, token, 1), session);
    token[5] = token[5] == 'a' ? 'b' : 'a';
    assert_null(sessions_find(&sessions, token, 1));
    assert_null(sessions_find(&sessions, "", 1));
    assert_null(sessions_find(&sessions, NULL, 1));
}

static void a_silent_session_ends(void **state)
{
    char token[SESSION_TOKEN_SIZE];
    (void)state;
    (void)sign_in(ANNA, 0, token);
    assert_non_null(sessions_find(&sessions, token, SESSION_IDLE_MS - 1));
    assert_non_null(sessions_find(&sessions, token, 2 * (uint64_t)SESSION_IDLE_MS - 2));
    assert_null(sessions_find(&sessions, token, 3 * (uint64_t)SESSION_IDLE_MS - 2));
}

/* After a new password: somebody else may have known the old one. */
static void the_others_of_a_person_end_together(void **state)
{
    char own[SESSION_TOKEN_SIZE], other[SESSION_TOKEN_SIZE], boris[SESSION_TOKEN_SIZE];
    (void)state;
    const struct portal_session *session = sign_in(ANNA, 0, own);
    uint64_t id = sign_in(ANNA, 0, other)->id;
    uint64_t boris_id = sign_in(BORIS, 0, boris)->id;
    assert_non_null(sessions_of_same(&sessions, session, id));
    assert_null(sessions_of_same(&sessions, session, boris_id));
    sessions_end_others(&sessions, session);
    assert_non_null(sessions_find(&sessions, own, 1));
    assert_null(sessions_find(&sessions, other, 1));
    assert_non_null(sessions_find(&sessions, boris, 1));
}

static void a_person_has_a_limited_number(void **state)
{
    char first[SESSION_TOKEN_SIZE], token[SESSION_TOKEN_SIZE];
    (void)state;
    (void)sign_in(ANNA, 0, first);
    for (int i = 1; i < SESSIONS_OF_PERSON_MAX; i++) {
        (void)sign_in(ANNA, 0, token);
    }
    assert_non_null(sessions_find(&sessions, first, 1)); /* Now it is the newest. */
    (void)sign_in(ANNA, 2, token);
    assert_non_null(sessions_find(&sessions, first, 3));
    assert_int_equal(sessions.count, SESSIONS_OF_PERSON_MAX);
}

/* ---- guessing ---- */

static struct login_limits login_limits;

static unsigned wait_s(const char *login, uint64_t now_ms)
{
    return login_limits_wait_s(&login_limits, login, strlen(login), LOGIN_LIMITS_OF_LOGIN, now_ms);
}

static void guess_wrong(const char *login, unsigned times, uint64_t now_ms)
{
    for (unsigned i = 0; i < times; i++) {
        login_limits_begin(&login_limits, login, strlen(login), LOGIN_LIMITS_OF_LOGIN, now_ms);
    }
}

static void each_failure_doubles_the_wait(void **state)
{
    (void)state;
    login_limits_init(&login_limits);
    guess_wrong("anna", LOGIN_LIMITS_OF_LOGIN - 1, 1000);
    assert_int_equal(wait_s("anna", 1000), 0);
    guess_wrong("anna", 1, 1000);
    assert_int_equal(wait_s("anna", 1000), 1);
    guess_wrong("anna", 3, 1000);
    assert_int_equal(wait_s("anna", 1000), 8);
    assert_int_equal(wait_s("anna", 8999), 1);
    assert_int_equal(wait_s("anna", 9000), 0);
    guess_wrong("anna", 1000, 9000);
    assert_int_equal(wait_s("anna", 9000), LOGIN_LIMITS_WAIT_MAX_S);
    assert_int_equal(wait_s("boris", 9000), 0);
}

/* Each of many attempts at the same time counts from its beginning. */
static void an_attempt_counts_until_it_has_succeeded(void **state)
{
    (void)state;
    login_limits_init(&login_limits);
    guess_wrong("anna", LOGIN_LIMITS_OF_LOGIN, 1000);
    assert_int_equal(wait_s("anna", 1000), 1);
    login_limits_undo(&login_limits, "anna", strlen("anna"), LOGIN_LIMITS_OF_LOGIN);
    assert_int_equal(wait_s("anna", 1000), 0);
}

static void a_success_and_time_forgive(void **state)
{
    (void)state;
    login_limits_init(&login_limits);
    guess_wrong("anna", LOGIN_LIMITS_OF_LOGIN + 5, 1000);
    login_limits_forget(&login_limits, "anna", strlen("anna"));
    assert_int_equal(wait_s("anna", 1000), 0);
    guess_wrong("anna", LOGIN_LIMITS_OF_LOGIN + 5, 1000);
    assert_int_equal(wait_s("anna", 1000 + LOGIN_LIMITS_FORGIVEN_MS), 0);
    guess_wrong("anna", 1, 1000 + 2 * LOGIN_LIMITS_FORGIVEN_MS);
    assert_int_equal(wait_s("anna", 1000 + 2 * LOGIN_LIMITS_FORGIVEN_MS), 0);
}

/* A hundred people sign in by their codes each hour, and every fourth of them mistypes. */
static void a_busy_school_never_waits(void **state)
{
    static const char SCHOOL[] = "198.51.100.1";
    const uint64_t pause_ms = LOGIN_LIMITS_FORGIVEN_MS / 100;
    (void)state;
    login_limits_init(&login_limits);
    for (uint64_t i = 0; i < 800; i++) {
        uint64_t now_ms = 1000 + i * pause_ms;
        assert_int_equal(login_limits_wait_s(
                             &login_limits, SCHOOL, sizeof SCHOOL, LOGIN_LIMITS_OF_ADDRESS, now_ms),
            0);
        login_limits_begin(&login_limits, SCHOOL, sizeof SCHOOL, LOGIN_LIMITS_OF_ADDRESS, now_ms);
        if (i % 4 != 0) {
            login_limits_undo(&login_limits, SCHOOL, sizeof SCHOOL, LOGIN_LIMITS_OF_ADDRESS);
        }
    }
}

static const char ADDRESS[] = "198.51.100.2";

/* An attempt with a login that is new at the address. False: it must wait. */
static bool try_at_address(unsigned login, bool is_right, uint64_t now_ms)
{
    const struct bytes address = bytes_of(ADDRESS, sizeof ADDRESS);
    if (login_limits_wait_s(
            &login_limits, ADDRESS, sizeof ADDRESS, LOGIN_LIMITS_OF_ADDRESS, now_ms) > 0) {
        return false;
    }
    login_limits_begin(&login_limits, ADDRESS, sizeof ADDRESS, LOGIN_LIMITS_OF_ADDRESS, now_ms);
    if (is_right) {
        login_limits_note_success(&login_limits, address, bytes_of(&login, sizeof login), now_ms);
        login_limits_undo(&login_limits, ADDRESS, sizeof ADDRESS, LOGIN_LIMITS_OF_ADDRESS);
    } else {
        login_limits_note_failure(&login_limits, address, bytes_of(&login, sizeof login), now_ms);
    }
    return true;
}

/* Eight people a second begin. Each mistypes twice, and needs five seconds for an attempt. */
static void a_whole_school_mistypes_at_one_address(void **state)
{
    enum { PEOPLE = 1000, STEP_MS = 125, STEPS_OF_ATTEMPT = 40, ATTEMPTS = 3 };
    (void)state;
    login_limits_init(&login_limits);
    for (unsigned step = 0; step < PEOPLE + ATTEMPTS * STEPS_OF_ATTEMPT; step++) {
        for (unsigned attempt = 0; attempt < ATTEMPTS; attempt++) {
            const unsigned person = step - attempt * STEPS_OF_ATTEMPT;
            assert_true(person >= PEOPLE ||
                try_at_address(person, attempt == ATTEMPTS - 1, 1000 + (uint64_t)step * STEP_MS));
        }
    }
}

/* He tries other logins at one moment until he must wait, and signs in with his own now and then.
 */
static unsigned count_guesses(unsigned own_failures, uint64_t pause_ms, bool signs_in)
{
    enum { OWN = 0, FIRST = 10 };
    unsigned guesses = 0;
    login_limits_init(&login_limits);
    while (guesses < FIRST) {
        assert_true(try_at_address(++guesses, false, 1000));
    }
    for (unsigned i = 0; i < own_failures; i++) {
        assert_true(try_at_address(OWN, false, 1000));
    }
    while (guesses < 2 * LOGIN_LIMITS_OF_ADDRESS &&
        try_at_address(guesses + 1, false, 1000 + pause_ms)) {
        if (++guesses % (2 * FIRST) == 0 && signs_in) {
            (void)try_at_address(OWN, true, 1000 + pause_ms);
        }
    }
    return guesses;
}

static void a_guesser_gains_nothing_by_a_good_password(void **state)
{
    (void)state;
    assert_int_equal(count_guesses(0, 0, false), LOGIN_LIMITS_OF_ADDRESS);
    for (uint64_t pause_ms = 0; pause_ms < LOGIN_LIMITS_FORGIVEN_MS / 10; pause_ms += 9000) {
        const unsigned without = count_guesses(0, pause_ms, false);
        assert_int_equal(count_guesses(0, pause_ms, true), without);
        assert_true(count_guesses(LOGIN_LIMITS_OF_LOGIN, pause_ms, true) <= without);
    }
}

/* ---- what one person may use ---- */

static void nobody_takes_more_than_his_places(void **state)
{
    struct person_limits person_limits = {0};
    const struct portal_session anna = {.school = 77, .person = ANNA};
    const struct portal_session boris = {.school = 77, .person = BORIS};
    const struct portal_session namesake = {.school = 78, .person = ANNA};
    struct places *taken[SHARE_PLACES / 2 + 1];
    (void)state;
    taken[0] = person_limits_take(&person_limits, &anna, SHARE_PLACES / 2, 0, 1);
    assert_non_null(taken[0]);
    assert_null(person_limits_take(&person_limits, &anna, SHARE_OF_WATCH, 0, 1));
    for (size_t i = 1; i <= SHARE_PLACES / 2; i++) {
        taken[i] = person_limits_take(&person_limits, &anna, 1, 0, 1);
        assert_non_null(taken[i]);
    }
    assert_null(person_limits_take(&person_limits, &anna, 1, 0, 1));
    places_give_back(taken[1]);
    taken[1] = person_limits_take(&person_limits, &anna, 1, 0, 2);
    assert_non_null(taken[1]);
    places_give_back(person_limits_take(&person_limits, &boris, 1, 0, 2));
    places_give_back(person_limits_take(&person_limits, &namesake, 1, 0, 2));
    for (size_t i = 0; i <= SHARE_PLACES / 2; i++) {
        places_give_back(taken[i]);
    }
    person_limits_deinit(&person_limits);
}

static void who_has_sent_too_much_waits(void **state)
{
    struct person_limits person_limits = {0};
    const struct portal_session anna = {.school = 77, .person = ANNA};
    const struct portal_session boris = {.school = 77, .person = BORIS};
    (void)state;
    places_give_back(person_limits_take(&person_limits, &anna, 1, SHARE_BYTES, 5));
    assert_null(person_limits_take(&person_limits, &anna, 1, SHARE_BYTES_PER_S, 5));
    /* Others come and go, and who asks again and again gets nothing sooner. */
    places_give_back(person_limits_take(&person_limits, &boris, 1, 0, 504));
    assert_null(person_limits_take(&person_limits, &anna, 1, SHARE_BYTES_PER_S, 1004));
    places_give_back(person_limits_take(&person_limits, &anna, 1, SHARE_BYTES_PER_S, 1010));
    /* All is regained in the end, and nobody is remembered. */
    places_give_back(person_limits_take(&person_limits, &boris, 1, 0, UINT32_MAX));
    assert_null(LIST_NEXT(LIST_FIRST(&person_limits.lists[person_list_of(ANNA)]), link));
    person_limits_deinit(&person_limits);
}

static void a_request_meets_few_other_persons(void **state)
{
    enum { PERSONS = 10000 };
    struct person_limits person_limits = {0};
    char token[SESSION_TOKEN_SIZE];
    (void)state;
    for (uint64_t person = 1; person <= PERSONS; person++) {
        const struct portal_session *session = sign_in(1000 * person, 0, token);
        places_give_back(person_limits_take(&person_limits, session, 1, 1, 0));
    }
    for (size_t i = 0; i < PERSON_LISTS; i++) {
        size_t met = 0;
        const struct share *share;
        const struct portal_session *session;
        LIST_FOREACH(share, &person_limits.lists[i], link)
        {
            met++;
        }
        TAILQ_FOREACH (session, &sessions.by_person[i], of_person) {
            met++;
        }
        assert_in_range(met, 1, 2 * (PERSONS / PERSON_LISTS + 1));
    }
    person_limits_deinit(&person_limits);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(a_session_is_found_by_its_token_alone),
        TEST(a_silent_session_ends),
        TEST(the_others_of_a_person_end_together),
        TEST(a_person_has_a_limited_number),
        cmocka_unit_test(each_failure_doubles_the_wait),
        cmocka_unit_test(an_attempt_counts_until_it_has_succeeded),
        cmocka_unit_test(a_success_and_time_forgive),
        cmocka_unit_test(a_busy_school_never_waits),
        cmocka_unit_test(a_whole_school_mistypes_at_one_address),
        cmocka_unit_test(a_guesser_gains_nothing_by_a_good_password),
        cmocka_unit_test(nobody_takes_more_than_his_places),
        cmocka_unit_test(who_has_sent_too_much_waits),
        TEST(a_request_meets_few_other_persons),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
