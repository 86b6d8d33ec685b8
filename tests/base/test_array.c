/* Arrays that grow on the heap. */
#include "base/array.h"
#include "tests/lib/test.h"

#include <stdlib.h>

static void it_keeps_its_items_and_grows_seldom(void **state)
{
    (void)state;
    enum { COUNT = 100000 };
    size_t *items = NULL;
    size_t room = 0;
    unsigned growths = 0;
    for (size_t i = 0; i < COUNT; i++) {
        const size_t before = room;
        items = array_grow(items, i + 1, sizeof *items, &room);
        assert_true(room > i);
        items[i] = i;
        growths += room != before;
    }
    for (size_t i = 0; i < COUNT; i++) {
        assert_int_equal(items[i], i);
    }
    assert_in_range(growths, 1, 20);
    free(items);
}

static void a_size_that_overflows_changes_nothing(void **state)
{
    (void)state;
    size_t room = 0;
    void *items = array_grow(NULL, 1, 16, &room);
    const size_t before = room;
    assert_null(array_grow(items, SIZE_MAX / 16 + 2, 16, &room));
    assert_null(array_grow(items, SIZE_MAX, 16, &room));
    assert_int_equal(room, before);
    free(items);
}

static void a_freed_array_begins_again_even_with_no_items(void **state)
{
    (void)state;
    size_t room = 100;
    void *items = array_grow(NULL, 0, 1 << 20, &room);
    assert_non_null(items);
    assert_int_equal(room, 1);
    free(items);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_keeps_its_items_and_grows_seldom),
        cmocka_unit_test(a_size_that_overflows_changes_nothing),
        cmocka_unit_test(a_freed_array_begins_again_even_with_no_items),
    };
    return cmocka_run_group_tests_name("base/array", tests, NULL, NULL);
}
