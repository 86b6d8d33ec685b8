/* What a new listener costs while many are idle. This file stands in for the nodes. */
#include "portal/api/listeners.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/watch.pb-c.h>

#include <sys/mman.h>

enum {
    IDLE = 300,
    NEIGHBOURS = 2, /* Whoever joins a list, or steps back in it, touches its last two members. */
    NEWEST = 10,
    SCHOOL = 77,
};

static struct nodes_watch_events of_watch;
static struct {
    nodes_cb done;
    void *arg;
    size_t listener_count;
} call;
static unsigned caught_up;

struct nodes_watch *nodes_watch(
    struct nodes *cluster, const ProtobufCMessage *request, const struct nodes_watch_events *events)
{
    (void)cluster;
    (void)request;
    of_watch = *events;
    return (void *)&of_watch;
}

void nodes_watch_cancel(struct nodes_watch *watch)
{
    (void)watch;
}

void nodes_call(struct nodes *cluster, const ProtobufCMessage *request, nodes_cb done, void *arg)
{
    const Zhurnal__V1__ListChangesRequest *asked = (const void *)request;
    (void)cluster;
    assert_null(call.arg);
    call.done = done;
    call.arg = arg;
    call.listener_count = asked->n_listeners;
}

static void on_caught_up(struct listener *listener)
{
    (void)listener;
    caught_up++;
}

static void on_end(struct listener *listener, enum listener_end why)
{
    (void)listener;
    (void)why;
}

static void join(struct listeners *school, struct listener *listener)
{
    static const struct listener_events events = {.on_caught_up = on_caught_up, .on_end = on_end};
    *listener = (struct listener){.events = &events, .after = NEWEST};
    assert_true(listener_join(school, listener));
}

static void tell_newest(uv_loop_t *loop, uint64_t index)
{
    Zhurnal__V1__WatchChangesResponse news = ZHURNAL__V1__WATCH_CHANGES_RESPONSE__INIT;
    news.index = index;
    of_watch.on_message(of_watch.arg, &news.base);
    (void)uv_run(loop, UV_RUN_DEFAULT);
}

/* The idle listeners lie in memory that cannot be read meanwhile, so a walk over them crashes. */
static void a_newcomer_touches_no_idle_listener(void **state)
{
    (void)state;
    const size_t size = IDLE * sizeof(struct listener);
    struct listener *idle =
        mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    struct listener neighbours[NEIGHBOURS], newcomer;
    uv_loop_t loop;
    assert_true(idle != MAP_FAILED);
    assert_int_equal(uv_loop_init(&loop), 0);
    struct listeners *school = listeners_open(&loop, NULL, SCHOOL);
    assert_non_null(school);
    for (size_t i = 0; i < IDLE + NEIGHBOURS; i++) {
        join(school, i < IDLE ? &idle[i] : &neighbours[i - IDLE]);
    }
    (void)uv_run(&loop, UV_RUN_DEFAULT);
    tell_newest(&loop, NEWEST);
    assert_int_equal(caught_up, IDLE + NEIGHBOURS);

    assert_int_equal(mprotect(idle, size, PROT_NONE), 0);
    join(school, &newcomer);
    (void)uv_run(&loop, UV_RUN_DEFAULT);
    assert_int_equal(mprotect(idle, size, PROT_READ | PROT_WRITE), 0);
    assert_int_equal(caught_up, IDLE + NEIGHBOURS + 1);
    assert_null(call.arg);

    /* A new entry is still asked about for all of them. */
    tell_newest(&loop, NEWEST + 1);
    assert_int_equal(call.listener_count, IDLE + NEIGHBOURS + 1);

    listeners_close(school);
    call.done(call.arg, &(struct nodes_answer){.code = GRPC_CANCELLED});
    (void)uv_run(&loop, UV_RUN_DEFAULT);
    listeners_free(school);
    assert_int_equal(uv_loop_close(&loop), 0);
    assert_int_equal(munmap(idle, size), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_newcomer_touches_no_idle_listener),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
