/* What the door lets through, and in whose name. */
#include "portal/api/calls.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/account.pb-c.h>
#include <zhurnal/v1/act.pb-c.h>
#include <zhurnal/v1/cluster.pb-c.h>
#include <zhurnal/v1/journal.pb-c.h>
#include <zhurnal/v1/log.pb-c.h>
#include <zhurnal/v1/report.pb-c.h>

#include <stdio.h>
#include <string.h>

static const struct portal_session anna = {.school = 77, .person = 41};
static struct arena arena;

static int set_up(void **state)
{
    (void)state;
    arena_init(&arena, 1 << 20);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    arena_reset(&arena);
    return 0;
}

static int translate(const char *name, const char *json, void *request)
{
    struct api_method method;
    struct error err = {0};
    assert_true(calls_find(name, &method));
    return calls_translate(&method, bytes_of(json, strlen(json)), &anna, &arena, request, &err);
}

static void a_read_is_made_for_who_has_signed_in(void **state)
{
    Zhurnal__V1__GetPageRequest *request;
    (void)state;
    assert_int_equal(
        translate("JournalService/GetPage", "{\"page\": \"130\"}", &request), STATUS_OK);
    assert_int_equal(request->page, 130);
    assert_int_equal(request->school, 77);
    assert_int_equal(request->actor->person, 41);
    assert_int_equal(request->actor->role, 0);
    assert_string_equal(request->actor->session, "");
}

/* A retry is equal byte for byte, also in another session: so nothing of the session is in it. */
static void an_entry_keeps_its_role_and_gets_its_author(void **state)
{
    Zhurnal__V1__AppendRequest *request;
    (void)state;
    assert_int_equal(translate("JournalService/Append",
                         "{\"draft\": {\"actor\": {\"role\": \"ROLE_GUARDIAN\"}}}", &request),
        STATUS_OK);
    assert_int_equal(request->draft->school, 77);
    assert_int_equal(request->draft->actor->person, 41);
    assert_int_equal(request->draft->actor->role, ZHURNAL__V1__ROLE__ROLE_GUARDIAN);
    assert_string_equal(request->draft->actor->session, "");
}

/* Whoever finds an open session could end the password without knowing it. */
static void a_browser_records_no_credential(void **state)
{
    void *request;
    (void)state;
    assert_int_equal(translate("JournalService/Append",
                         "{\"draft\": {\"events\": [{}, {\"credentialSet\": {}}]}}", &request),
        STATUS_DENIED);
}

static void a_forged_actor_is_refused(void **state)
{
    static const char *const reads[] = {
        "{\"actor\": {\"person\": \"42\"}}",
        "{\"actor\": {\"person\": \"41\"}}",
        "{\"actor\": {\"session\": \"x\"}}",
        "{\"school\": \"78\"}",
    };
    void *request;
    (void)state;
    for (size_t i = 0; i < sizeof reads / sizeof *reads; i++) {
        char entry[100];
        assert_int_equal(translate("JournalService/GetDiary", reads[i], &request), STATUS_INVALID);
        (void)snprintf(entry, sizeof entry, "{\"draft\": %s}", reads[i]);
        assert_int_equal(translate("JournalService/Append", entry, &request), STATUS_INVALID);
    }
    assert_int_equal(translate("JournalService/Append", "{}", &request), STATUS_INVALID);
    assert_int_equal(translate("JournalService/GetDiary", "[", &request), STATUS_INVALID);
}

/* The door relies on it, also for calls that a service gets later. */
static void every_open_call_is_made_for_somebody(void **state)
{
    static const ProtobufCServiceDescriptor *const open[] = {
        &zhurnal__v1__journal_service__descriptor, &zhurnal__v1__report_service__descriptor,
        &zhurnal__v1__act_service__descriptor};
    (void)state;
    for (size_t i = 0; i < sizeof open / sizeof *open; i++) {
        for (unsigned k = 0; k < open[i]->n_methods; k++) {
            char name[API_PATH_SIZE];
            void *request;
            struct api_method method;
            (void)snprintf(
                name, sizeof name, "%s/%s", open[i]->short_name, open[i]->methods[k].name);
            if (calls_find(name, &method)) {
                const char *json =
                    strcmp(open[i]->methods[k].name, "Append") == 0 ? "{\"draft\": {}}" : "{}";
                assert_int_equal(translate(name, json, &request), STATUS_OK);
            }
        }
    }
}

/* Replay would give any parent the whole school, and GetCredential all passwords. */
static void all_other_services_are_closed(void **state)
{
    static const ProtobufCServiceDescriptor *const closed[] = {
        &zhurnal__v1__log_service__descriptor, &zhurnal__v1__account_service__descriptor,
        &zhurnal__v1__cluster_service__descriptor};
    static const char *const others[] = {
        "", "/", "JournalService", "JournalService/", "JournalService/GetPage/", "/GetPage"};
    struct api_method method;
    (void)state;
    for (size_t i = 0; i < sizeof closed / sizeof *closed; i++) {
        for (unsigned k = 0; k < closed[i]->n_methods; k++) {
            char name[API_PATH_SIZE];
            (void)snprintf(
                name, sizeof name, "%s/%s", closed[i]->short_name, closed[i]->methods[k].name);
            assert_false(calls_find(name, &method));
        }
    }
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        assert_false(calls_find(others[i], &method));
    }
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(a_read_is_made_for_who_has_signed_in),
        TEST(an_entry_keeps_its_role_and_gets_its_author),
        TEST(a_forged_actor_is_refused),
        TEST(a_browser_records_no_credential),
        TEST(every_open_call_is_made_for_somebody),
        TEST(all_other_services_are_closed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
