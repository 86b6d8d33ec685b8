/* The shares of heavy work. A job holds its thread until the test lets it go, so no clock is
 * needed. */
#include "portal/admission/heavy_work.h"
#include "tests/lib/test.h"

#include <stdatomic.h>
#include <string.h>

enum { PROCESSORS = 8, JOBS = 100, MOST = 32 };

struct held_job {
    struct heavy_job job;
    uv_sem_t may_end;
    atomic_bool has_begun;
    bool is_done;
};

static uv_loop_t loop;
static struct heavy_work heavy;
static struct held_job jobs[JOBS];
static size_t used;
static uv_sem_t begun;

static void hold(void *arg)
{
    struct held_job *held = arg;
    held->has_begun = true;
    uv_sem_post(&begun);
    uv_sem_wait(&held->may_end);
}

static void note_done(void *arg)
{
    ((struct held_job *)arg)->is_done = true;
}

static struct bytes origin_of(const char *address)
{
    return bytes_of(address, strlen(address));
}

static void add(enum heavy_kind kind, const char *address)
{
    assert_true(used < JOBS);
    struct held_job *held = &jobs[used++];
    *held = (struct held_job){
        .job = {.run = hold, .done = note_done, .arg = held, .origin = origin_of(address)}};
    assert_int_equal(uv_sem_init(&held->may_end, 0), 0);
    heavy_work_add(&heavy, kind, &held->job);
}

static void finish(struct held_job *held)
{
    uv_sem_post(&held->may_end);
    while (!held->is_done) {
        (void)uv_run(&loop, UV_RUN_ONCE);
    }
}

static int set_up(void **state)
{
    (void)state;
    used = 0;
    heavy_work_init(&heavy, &loop, PROCESSORS);
    return uv_loop_init(&loop) != 0 || uv_sem_init(&begun, 0) != 0;
}

static int tear_down(void **state)
{
    (void)state;
    for (size_t i = 0; i < used; i++) {
        uv_sem_post(&jobs[i].may_end);
    }
    (void)uv_run(&loop, UV_RUN_DEFAULT);
    return uv_loop_close(&loop);
}

static void the_shares_follow_the_processors(void **state)
{
    static const struct {
        unsigned processors, hashes, printouts;
    } machines[] = {{1, 1, 1}, {2, 1, 1}, {4, 2, 1}, {64, 4, 4}, {PROCESSORS, 4, 2}};
    (void)state;
    for (size_t i = 0; i < sizeof machines / sizeof *machines; i++) {
        heavy_work_init(&heavy, &loop, machines[i].processors);
        assert_int_equal(heavy.shares[HEAVY_HASH].threads, machines[i].hashes);
        assert_int_equal(heavy.shares[HEAVY_PRINTOUT].threads, machines[i].printouts);
    }
}

/* With too few threads in the pool this would hang. */
static void each_kind_gets_its_share_and_no_more(void **state)
{
    enum { OF_KIND = 10 };
    (void)state;
    for (enum heavy_kind kind = 0; kind < HEAVY_KINDS; kind++) {
        const unsigned share = kind == HEAVY_HASH ? PROCESSORS / 2 : PROCESSORS / 4;
        const struct held_job *first = &jobs[used];
        for (unsigned i = 0; i < OF_KIND; i++) {
            add(kind, "");
        }
        for (unsigned i = 0; i < share; i++) {
            uv_sem_wait(&begun);
        }
        assert_int_equal(heavy.shares[kind].running, share);
        for (unsigned i = 0; i < OF_KIND; i++) {
            assert_int_equal(first[i].has_begun, i < share);
        }
    }
}

static void jobs_begin_in_the_order_of_their_arrival(void **state)
{
    (void)state;
    for (unsigned i = 0; i < 4; i++) {
        add(HEAVY_PRINTOUT, "");
    }
    uv_sem_wait(&begun);
    uv_sem_wait(&begun);
    finish(&jobs[1]);
    uv_sem_wait(&begun);
    assert_true(jobs[2].has_begun && !jobs[3].has_begun);
}

static bool add_if_room(const char *address)
{
    const bool has_room = heavy_work_has_room(&heavy, HEAVY_HASH, origin_of(address), MOST);
    if (has_room) {
        add(HEAVY_HASH, address);
    }
    return has_room;
}

static void one_address_takes_half_of_the_places(void **state)
{
    (void)state;
    while (add_if_room("school")) {
    }
    assert_int_equal(used, MOST / 2);
    while (add_if_room("home")) {
    }
    assert_int_equal(used, MOST);
    assert_false(add_if_room("third"));
    assert_true(heavy_work_has_room(&heavy, HEAVY_HASH, origin_of("school"), 2 * MOST));
    finish(&jobs[0]);
    assert_true(add_if_room("school"));
}

int main(void)
{
#define CASE(function) cmocka_unit_test_setup_teardown(function, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        CASE(the_shares_follow_the_processors),
        CASE(each_kind_gets_its_share_and_no_more),
        CASE(jobs_begin_in_the_order_of_their_arrival),
        CASE(one_address_takes_half_of_the_places),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
