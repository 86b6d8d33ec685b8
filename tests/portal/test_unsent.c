/* Whether a notice that has waited is still sent, by the answers of new and of older nodes. */
#include "portal/notifications/unsent.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/cluster.pb-c.h>

enum { INDEX = 100, MOTHER = 51, OTHER_MOTHER = 52 };

static char address[] = "mother@example.org";
static Zhurnal__V1__ListNoticesResponse listed;
static const struct keys keys;

/* The answer for an entry that has three parts, each with one notice. */
static const void *list_in_parts(const Zhurnal__V1__ListNoticesRequest *asked, struct arena *arena)
{
    struct answer {
        Zhurnal__V1__ListNoticesResponse reply;
        Zhurnal__V1__Notice notification, *notifications[1];
        Zhurnal__V1__NoticeRef ref;
        char code[KEYS_ADDRESS_CODE_SIZE];
    } *a = arena_alloc(arena, sizeof *a);
    assert_int_equal(asked->after_index, INDEX - 1);
    *a = (struct answer){.reply = {.through_index = INDEX,
                             .n_notices = 1,
                             .notices = a->notifications,
                             .parts = asked->parts == 0 ? 3 : 0},
        .notification = {.ref = &a->ref, .address = address, .code = a->code},
        .notifications = {&a->notification},
        .ref = {.index = INDEX, .person = MOTHER + asked->part, .channel = 1}};
    keys_address_code(
        &keys, &(struct keys_owner){.school = 1, .person = a->ref.person}, 1, address, a->code);
    return &a->reply;
}

/* These three functions take the place of the cluster. */
enum grpc_code nodes_blocking_call(struct nodes_blocking *caller, const ProtobufCMessage *request,
    struct arena *arena, const void **reply)
{
    static Zhurnal__V1__Subscription own = {.address = address}, *all[] = {&own};
    static const Zhurnal__V1__ListSubscriptionsResponse subscribed = {
        .n_subscriptions = 1, .subscriptions = all};
    (void)caller;
    *reply = &subscribed;
    if (request->descriptor == &zhurnal__v1__list_notices_request__descriptor) {
        /* An older node would stop at the digest's end, and look like a new one. */
        const Zhurnal__V1__ListNoticesRequest *asked = (const void *)request;
        assert_null(asked->digest);
        *reply = asked->only != NULL ? &listed : list_in_parts(asked, arena);
    }
    return request->descriptor != &zhurnal__v1__list_schools_request__descriptor
        ? GRPC_OK
        : GRPC_UNIMPLEMENTED;
}

uint64_t nodes_epoch(const struct nodes *cluster)
{
    (void)cluster;
    return 1;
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
    static Zhurnal__V1__Notice notification = {.ref = &found}, *notifications[] = {&notification};
    const struct item item = {
        .notification = &(Zhurnal__V1__Notice){.ref = &waiting, .address = address},
        .batch = &(struct batch){.spool.digest_hour = 18}};
    found = waiting;
    found.person = person;
    listed.through_index = through_index;
    listed.n_notices = person != 0;
    listed.notices = notifications;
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

static void a_large_entry_is_read_in_all_its_parts(void **state)
{
    static const struct portal_config config = {.school = 1};
    struct batch batch = {
        .spool = {.from_index = INDEX - 1, .through_index = INDEX, .directory = -1}};
    (void)state;
    arena_init(&batch.arena, UNSENT_ARENA_LIMIT);
    assert_true(unsent_read(&(struct unsent){.config = &config, .keys = &keys}, &batch));
    assert_int_equal(batch.count, 3);
    for (size_t i = 0; i < batch.count; i++) {
        assert_int_equal(batch.items[i].notification->ref->person, MOTHER + 1 + i);
    }
    arena_reset(&batch.arena);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_notice_that_the_node_lists_no_more_is_dropped),
        cmocka_unit_test(a_node_that_ignores_the_question_drops_nothing),
        cmocka_unit_test(a_large_entry_is_read_in_all_its_parts),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
