/* Whose write goes on, and whose waits. */
#include "node/service/write_queue.h"
#include "tests/lib/test.h"

enum { GREEDY = 1, HONEST = 2, NOW_MS = 100000, ENTRY = 500, MANY = 1000 };

static struct write_queue queue;
static struct queued_write writes[MANY];

static bool take(struct queued_write *write, uint64_t caller, size_t size, uint64_t now_ms)
{
    *write = (struct queued_write){.caller = caller, .size = size};
    return write_queue_take(&queue, write, now_ms);
}

/* Sends them all at once. Returns how many are under way. */
static size_t send_many(uint64_t now_ms)
{
    size_t count = 0;
    for (size_t i = 0; i < MANY; i++) {
        count += take(&writes[i], GREEDY, ENTRY, now_ms);
    }
    return count;
}

static int set_up(void **state)
{
    (void)state;
    queue = (struct write_queue){0};
    return 0;
}

static void a_write_does_not_wait_for_all_that_another_caller_sends(void **state)
{
    struct queued_write honest;
    (void)state;
    assert_true(take(&honest, HONEST, ENTRY, NOW_MS));
    write_queue_end(&honest);
    assert_in_range(send_many(NOW_MS + 1), 8, 32);
    assert_true(take(&honest, HONEST, ENTRY, NOW_MS + 2));
}

static void who_writes_alone_has_many_under_way(void **state)
{
    struct queued_write honest;
    (void)state;
    assert_true(take(&honest, HONEST, ENTRY, NOW_MS));
    write_queue_end(&honest);
    assert_true(take(&honest, GREEDY, ENTRY, NOW_MS));
    write_queue_end(&honest);
    assert_int_equal(send_many(NOW_MS + QUEUE_SHARED_MS), 256);
}

static void what_waits_goes_on_in_its_order(void **state)
{
    (void)state;
    size_t begun = send_many(NOW_MS);
    assert_null(write_queue_next(&queue, NOW_MS));
    for (size_t i = 0; i < MANY; i++) {
        write_queue_end(&writes[i]);
        assert_ptr_equal(
            write_queue_next(&queue, NOW_MS), begun + i < MANY ? &writes[begun + i] : NULL);
    }
    assert_int_equal(queue.waiting, 0);
}

static void a_large_write_goes_on_alone(void **state)
{
    struct queued_write large;
    struct queued_write small;
    (void)state;
    assert_true(take(&large, GREEDY, 2 << 20, NOW_MS));
    assert_false(take(&small, GREEDY, ENTRY, NOW_MS));
    assert_null(write_queue_next(&queue, NOW_MS));
    write_queue_end(&large);
    assert_ptr_equal(write_queue_next(&queue, NOW_MS), &small);
}

static void callers_that_wait_go_on_in_turn(void **state)
{
    struct queued_write large[2];
    struct queued_write waiting[4];
    (void)state;
    for (size_t i = 0; i < 2; i++) {
        assert_true(take(&large[i], HONEST + i, 2 << 20, NOW_MS));
        assert_false(take(&waiting[i], HONEST + i, ENTRY, NOW_MS));
        assert_false(take(&waiting[2 + i], HONEST + i, ENTRY, NOW_MS));
    }
    write_queue_end(&large[0]);
    write_queue_end(&large[1]);
    for (size_t i = 0; i < 4; i++) {
        assert_ptr_equal(write_queue_next(&queue, NOW_MS), &waiting[i]);
    }
}

/* By the hashes of their certificates, some callers would always meet. */
static void no_caller_waits_for_the_writes_of_another(void **state)
{
    struct queued_write others[QUEUE_CALLERS - 1];
    (void)state;
    assert_in_range(send_many(NOW_MS), 1, MANY - 1);
    for (size_t i = 0; i < QUEUE_CALLERS - 1; i++) {
        assert_true(take(&others[i], GREEDY + (i + 1) * QUEUE_CALLERS, ENTRY, NOW_MS));
    }
}

#define TEST(name) cmocka_unit_test_setup(name, set_up)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_write_does_not_wait_for_all_that_another_caller_sends),
        TEST(who_writes_alone_has_many_under_way),
        TEST(what_waits_goes_on_in_its_order),
        TEST(a_large_write_goes_on_alone),
        TEST(callers_that_wait_go_on_in_turn),
        TEST(no_caller_waits_for_the_writes_of_another),
    };
    return cmocka_run_group_tests_name("node/write_queue", tests, NULL, NULL);
}
