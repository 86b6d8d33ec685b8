/* Whether a notice that has waited is still sent, by the answers of new and of older nodes. */
#include "portal/notices/unsent.h"
#include "tests/lib/test.h"

enum { INDEX = 100, MOTHER = 51, OTHER_MOTHER = 52 };

static char address[] = "mother@example.org";
static Zhurnal__V1__ListNoticesResponse listed;

/* These two functions take the place of the cluster. */
enum grpc_code nodes_blocking_call(struct nodes_blocking *caller, const ProtobufCMessage *request,
    struct arena *arena, const void **reply)
{
    static Zhurnal__V1__Subscription own = {.address = address}, *all[] = {&own};
    static const Zhurnal__V1__ListSubscriptionsResponse subscribed = {
        .n_subscriptions = 1, .subscriptions = all};
    (void)caller;
    (void)arena;
    *reply = &subscribed;
    if (request->descriptor == &zhurnal__v1__list_notices_request__descriptor) {
        /* An older node would stop at the digest's end, and look like a new one. */
        assert_null(((const Zhurnal__V1__ListNoticesRequest *)request)->digest);
        *reply = &listed;
    }
    return GRPC_OK;
}

bool nodes_blocking_wait(struct nodes_blocking *caller, uint64_t ms)
{
    (void)caller;
    (void)ms;
    return false;
}

/* A message waits in the mother's digest. The node lists it for this person, or (0) for nobody. */
static enum grpc_code check(uint64_t through_index, uint64_t person)
{
    static const struct portal_config config = {.school = 1};
    static Zhurnal__V1__NoticeRef waiting = {.index = INDEX, .event = 1, .person = MOTHER}, found;
    static Zhurnal__V1__Notice notice = {.ref = &found}, *notices[] = {&notice};
    const struct item item = {.notice = &(Zhurnal__V1__Notice){.ref = &waiting, .address = address},
        .batch = &(struct batch){.spool.digest_hour = 18}};
    found = waiting;
    found.person = person;
    listed.through_index = through_index;
    listed.n_notices = person != 0;
    listed.notices = notices;
    return unsent_check(&(struct unsent){.config = &config}, &item);
}

static void a_notice_that_the_node_lists_no_more_is_dropped(void **state)
{
    (void)state;
    assert_int_equal(check(INDEX, MOTHER), GRPC_OK);
    assert_int_equal(check(INDEX, 0), GRPC_NOT_FOUND);
}

/* It reads further entries, unless the notices of others have filled its answer. */
static void a_node_that_ignores_the_question_drops_nothing(void **state)
{
    (void)state;
    assert_int_equal(check(INDEX + 1, 0), GRPC_OK);
    assert_int_equal(check(INDEX, OTHER_MOTHER), GRPC_OK);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_notice_that_the_node_lists_no_more_is_dropped),
        cmocka_unit_test(a_node_that_ignores_the_question_drops_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
