/* The memory of one call. */
#include "base/arena.h"
#include "tests/lib/test.h"

#include <stdalign.h>
#include <string.h>

enum { LIMIT = 100000, BIG = 40000 };

static void memory_is_zeroed_aligned_and_separate(void **state)
{
    struct arena arena;
    uint8_t *before = NULL;
    (void)state;
    arena_init(&arena, LIMIT);
    for (size_t size = 1; size < 200; size++) {
        uint8_t *p = arena_alloc(&arena, size);
        assert_non_null(p);
        assert_int_equal((uintptr_t)p % alignof(max_align_t), 0);
        for (size_t i = 0; i < size; i++) {
            assert_int_equal(p[i], 0);
        }
        memset(p, 0xff, size);
        assert_true(before == NULL || before[0] == 0xff);
        before = p;
    }
    arena_reset(&arena);
}

static void the_limit_holds_for_all_sizes(void **state)
{
    struct arena arena;
    (void)state;
    arena_init(&arena, LIMIT);
    assert_null(arena_alloc(&arena, LIMIT + 1));
    assert_null(arena_alloc(&arena, SIZE_MAX));
    assert_non_null(arena_alloc(&arena, LIMIT));
    assert_null(arena_alloc(&arena, 1));
    arena_reset(&arena);
    size_t taken = 0;
    while (arena_alloc(&arena, 1000) != NULL) {
        taken += 1000;
    }
    assert_true(taken <= LIMIT && taken > LIMIT - 2000);
    arena_reset(&arena);
}

static void memory_elsewhere_counts_against_the_limit(void **state)
{
    struct arena arena;
    (void)state;
    arena_init(&arena, LIMIT);
    assert_true(arena_charge(&arena, LIMIT - 16));
    assert_false(arena_charge(&arena, 17));
    assert_int_equal(arena.status, STATUS_TOO_LARGE);
    assert_non_null(arena_alloc(&arena, 16));
    assert_null(arena_alloc(&arena, 1));
    arena_reset(&arena);
}

static void a_large_piece_gets_its_own_block(void **state)
{
    struct arena arena;
    (void)state;
    arena_init(&arena, LIMIT);
    uint8_t *small = arena_alloc(&arena, 10);
    uint8_t *large = arena_alloc(&arena, BIG);
    assert_non_null(small);
    assert_non_null(large);
    memset(large, 1, BIG);
    assert_int_equal(small[0], 0);
    arena_reset(&arena);
}

static void a_reset_frees_everything(void **state)
{
    struct arena arena;
    (void)state;
    arena_init(&arena, LIMIT);
    for (int i = 0; i < 3; i++) {
        uint8_t *p = arena_alloc(&arena, LIMIT);
        assert_non_null(p);
        assert_int_equal(p[LIMIT - 1], 0);
        memset(p, 0xff, LIMIT);
        assert_int_equal(arena.used, LIMIT);
        arena_reset(&arena);
        assert_int_equal(arena.used, 0);
    }
}

static void a_copy_ends_with_a_nul(void **state)
{
    struct arena arena;
    (void)state;
    arena_init(&arena, LIMIT);
    assert_string_equal(arena_copy(&arena, "journal", 4), "jour");
    assert_string_equal(arena_copy(&arena, NULL, 0), "");
    arena_reset(&arena);
}

static void protobuf_allocates_from_the_arena_and_frees_nothing(void **state)
{
    struct arena arena;
    (void)state;
    arena_init(&arena, LIMIT);
    void *p = arena.allocator.alloc(arena.allocator.allocator_data, 64);
    assert_non_null(p);
    arena.allocator.free(arena.allocator.allocator_data, p);
    assert_int_equal(arena.used, 64);
    arena_reset(&arena);
}

static void memory_that_is_used_again_is_zeroed_and_bounded(void **state)
{
    enum { LARGE = 8 << 20 };
    struct arena arena;
    (void)state;
    arena_init(&arena, LARGE);
    for (int turn = 0; turn < 20; turn++) {
        for (int i = 0; i < 10; i++) {
            uint8_t *p = arena_alloc(&arena, 9000);
            assert_non_null(p);
            assert_true(p[0] == 0 && p[8999] == 0);
            memset(p, 0xff, 9000);
        }
        assert_true(arena.held < 200 << 10);
        arena_reuse(&arena);
        assert_int_equal(arena.used, 0);
    }
    assert_non_null(arena_alloc(&arena, LARGE));
    arena_reuse(&arena);
    assert_int_equal(arena.held, 0);
    arena_reset(&arena);
}

static void the_callers_memory_is_used_first_and_counts_against_the_limit(void **state)
{
    (void)state;
    struct arena arena;
    struct arena_start start;
    arena_init_in(&arena, 2 * sizeof start, &start);
    const struct arena_mark mark = arena_mark(&arena);
    assert_ptr_equal(arena_alloc(&arena, 1), start.bytes);
    assert_int_equal(arena.held, 0);
    assert_non_null(arena_alloc(&arena, sizeof start));
    assert_true(arena.held > sizeof start);
    assert_null(arena_alloc(&arena, sizeof start));
    arena_return(&arena, &mark);
    assert_int_equal(arena.held, 0);
    assert_ptr_equal(arena_alloc(&arena, 1), start.bytes);
    arena_reset(&arena);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(memory_is_zeroed_aligned_and_separate),
        cmocka_unit_test(the_limit_holds_for_all_sizes),
        cmocka_unit_test(memory_elsewhere_counts_against_the_limit),
        cmocka_unit_test(a_large_piece_gets_its_own_block),
        cmocka_unit_test(a_reset_frees_everything),
        cmocka_unit_test(a_copy_ends_with_a_nul),
        cmocka_unit_test(protobuf_allocates_from_the_arena_and_frees_nothing),
        cmocka_unit_test(memory_that_is_used_again_is_zeroed_and_bounded),
        cmocka_unit_test(the_callers_memory_is_used_first_and_counts_against_the_limit),
    };
    return cmocka_run_group_tests_name("base/arena", tests, NULL, NULL);
}
