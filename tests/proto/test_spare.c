/* Blocks that a thread keeps for its next calls. */
#include "proto/base/spare.h"
#include "tests/lib/test.h"

#include <malloc.h>
#include <stdlib.h>
#include <string.h>

enum { MANY = 1000, SIZE = 500 };

static int set_up(void **state)
{
    (void)state;
    spare_keep(SPARE_BYTES);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    spare_keep(0);
    return 0;
}

static void a_block_is_as_large_as_it_was_asked_for(void **state)
{
    (void)state;
    for (size_t size = 1; size <= 2 * (size_t)SPARE_SIZE_MAX; size++) {
        spare_free(malloc(size)); /* Any block may be given. */
        void *block = spare_malloc(size + 1);
        assert_true(malloc_usable_size(block) > size);
        free(block);
    }
    spare_free(NULL);
}

static void a_zeroed_block_has_nothing_of_its_last_use(void **state)
{
    (void)state;
    static const char zeros[SIZE];
    spare_free(memset(spare_malloc(SIZE), 0xff, SIZE));
    void *block = spare_zeroed(SIZE);
    assert_memory_equal(block, zeros, SIZE);
    spare_free(block);
}

/* Returns how many bytes stay allocated. */
static size_t use_many(void)
{
    static void *blocks[MANY];
    size_t before = mallinfo2().uordblks;
    for (size_t i = 0; i < MANY; i++) {
        blocks[i] = spare_malloc(SIZE);
    }
    for (size_t i = 0; i < MANY; i++) {
        spare_free(blocks[i]);
    }
    size_t after = mallinfo2().uordblks;
    return after > before ? after - before : 0;
}

static void no_more_is_kept_than_was_allowed(void **state)
{
    (void)state;
    enum { ALLOWED = 100 * SIZE, OF_GLIBC = 20 * SIZE };
    size_t before = mallinfo2().uordblks;
    spare_keep(ALLOWED);
    size_t kept = use_many();
    assert_true(kept <= ALLOWED + OF_GLIBC);
#if !defined(__SANITIZE_ADDRESS__) && \
    !defined(__SANITIZE_THREAD__) /* They have their own malloc. */
    assert_true(kept >= ALLOWED - OF_GLIBC);
#endif
    assert_true(use_many() <= OF_GLIBC);
    spare_keep(0);
    assert_true(mallinfo2().uordblks <= before + OF_GLIBC);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_block_is_as_large_as_it_was_asked_for),
        TEST_WITH_FIXTURE(a_zeroed_block_has_nothing_of_its_last_use),
        TEST_WITH_FIXTURE(no_more_is_kept_than_was_allowed),
    };
    return cmocka_run_group_tests_name("proto/base/spare", tests, NULL, NULL);
}
