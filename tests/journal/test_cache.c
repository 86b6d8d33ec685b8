/* Parts of answers are found until a row changes that they were made from. */
#include "journal/facts/cache.h"
#include "tests/lib/test.h"

#include <stdlib.h>

enum { ARENA_LIMIT = 64 << 20 };

/* Keys as the facts have them: one byte for their kind, then two ids. */
static const uint8_t lesson[] = {1, 0, 0, 0, 0, 0, 0, 0, 5, 0, 0, 0, 0, 0, 0, 0, 7};
static const uint8_t other[] = {1, 0, 0, 0, 0, 0, 0, 0, 5, 0, 0, 0, 0, 0, 0, 0, 8};
static const uint8_t stranger[] = {1, 0, 0, 0, 0, 0, 0, 0, 6, 0, 0, 0, 0, 0, 0, 0, 8};
static const struct cache_key key = {.kind = CACHE_SHEET, .school = 1, .id = 2};

#define KEY(row) bytes_of((row), sizeof(row))

struct fixture {
    struct cache *cache;
    struct arena arena;
    struct cache_rows rows;
};

static int set_up(void **state)
{
    struct fixture *f = calloc(1, sizeof *f);
    if (f == NULL) {
        return -1;
    }
    f->cache = cache_create(1);
    arena_init(&f->arena, ARENA_LIMIT);
    *state = f;
    return f->cache != NULL ? 0 : -1;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    cache_destroy(f->cache);
    arena_reset(&f->arena);
    free(f);
    return 0;
}

static bool finds(struct fixture *f, uint64_t txn)
{
    const struct cache_reader reader = {.arena = &f->arena, .txn = txn};
    struct bytes part;
    return cache_find(f->cache, &key, &reader, &part) && part.size == 4 &&
        memcmp(part.data, "part", 4) == 0;
}

static void put(struct fixture *f, uint64_t txn)
{
    cache_put(f->cache, &key, txn, &f->rows, bytes_of("part", 4));
}

static void a_change_drops_what_was_made_from_the_row(void **state)
{
    struct fixture *f = *state;
    assert_false(finds(f, 10));
    cache_note_row(&f->rows, KEY(lesson));
    put(f, 10);
    assert_true(finds(f, 10));
    cache_note_change(f->cache, KEY(other), 11);
    assert_true(finds(f, 11));
    cache_note_change(f->cache, KEY(lesson), 12);
    assert_false(finds(f, 12));
    assert_false(finds(f, 11)); /* Nobody knows any more what stood there then. */
    put(f, 12);
    assert_true(finds(f, 12));
    assert_false(finds(f, 11)); /* It is of the future. */
    put(f, 11);                 /* Made late, by a reader that sees the row as it was. */
    assert_false(finds(f, 12));
}

static void a_new_row_drops_what_was_searched_for(void **state)
{
    struct fixture *f = *state;
    cache_note_search(&f->rows, KEY(lesson), sizeof lesson - CACHE_LAST_ID);
    put(f, 10);
    cache_note_change(f->cache, KEY(stranger), 11);
    assert_true(finds(f, 11));
    cache_note_change(f->cache, KEY(other), 12);
    assert_false(finds(f, 12));
    cache_note_search(&f->rows, KEY(lesson), 1); /* Changes are not noted so widely. */
    put(f, 12);
    assert_false(finds(f, 12));
}

static void what_is_made_from_too_many_rows_is_not_kept(void **state)
{
    struct fixture *f = *state;
    cache_note_row(&f->rows, KEY(lesson));
    for (uint32_t i = 1; i < CACHE_ROWS_MAX; i++) {
        struct bytes row = bytes_of(&i, sizeof i);
        cache_note_row(&f->rows, row);
        cache_note_row(&f->rows, row); /* It counts once. */
    }
    put(f, 10);
    assert_true(finds(f, 10));
    cache_note_row(&f->rows, KEY(other));
    cache_note_change(f->cache, KEY(lesson), 11);
    put(f, 11);
    assert_false(finds(f, 11));
}

/* After four thousand million transactions they are no longer told apart. */
static void what_might_be_old_is_not_found(void **state)
{
    struct fixture *f = *state;
    cache_note_row(&f->rows, KEY(lesson));
    put(f, UINT32_MAX);
    assert_true(finds(f, UINT32_MAX));
    put(f, (uint64_t)UINT32_MAX + 1);
    assert_false(finds(f, (uint64_t)UINT32_MAX + 1));
}

/* Newer parts take the place of older ones. */
static void memory_is_bounded(void **state)
{
    struct fixture *f = *state;
    enum { SIZE = 100 << 10, PARTS = 3 * CACHE_BYTES / SIZE };
    static const uint8_t data[SIZE];
    unsigned found = 0;
    for (uint64_t i = 0; i < PARTS; i++) {
        const struct cache_key one = {.id = i};
        cache_put(f->cache, &one, 1, &f->rows, bytes_of(data, SIZE));
    }
    for (uint64_t i = 0; i < PARTS; i++) {
        const struct cache_key one = {.id = i};
        const struct cache_reader reader = {.arena = &f->arena, .txn = 1};
        struct bytes part;
        found += cache_find(f->cache, &one, &reader, &part);
        arena_reset(&f->arena);
    }
    assert_in_range(found, CACHE_BYTES / SIZE / 2, CACHE_BYTES / SIZE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_change_drops_what_was_made_from_the_row),
        TEST_WITH_FIXTURE(a_new_row_drops_what_was_searched_for),
        TEST_WITH_FIXTURE(what_is_made_from_too_many_rows_is_not_kept),
        TEST_WITH_FIXTURE(what_might_be_old_is_not_found),
        TEST_WITH_FIXTURE(memory_is_bounded),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
