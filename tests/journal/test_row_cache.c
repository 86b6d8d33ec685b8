/* Rows that are kept in memory: what is found is the newest that was put, or nothing. */
#include "journal/facts/row_cache.h"
#include "journal/facts/row_prefetch.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

static struct row_cache row_cache;

static int set_up(void **state)
{
    (void)state;
    row_cache_init(&row_cache);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    row_cache_deinit(&row_cache);
    return 0;
}

/* Keys that differ in one of their parts alone. */
static struct fact_row key_of(unsigned number)
{
    return (struct fact_row){
        .school = number % 2, .kind = number / 2 % 2 ? ROW_PUPIL : ROW_PAGE, .a = number / 4};
}

/* 0: it is not kept. */
static uint32_t find(unsigned number)
{
    const struct fact_row key = key_of(number);
    struct bytes value;
    uint32_t content = 0;
    if (row_cache_find(&row_cache, &key, &value)) {
        memcpy(&content, value.data + value.size - sizeof content, sizeof content);
    }
    return content;
}

static void put(unsigned number, uint32_t content, size_t size)
{
    static uint8_t value[4096];
    const struct fact_row key = key_of(number);
    memcpy(value + size - sizeof content, &content, sizeof content);
    row_cache_put(&row_cache, &key, bytes_of(value, size));
}

static void drop(unsigned number)
{
    const struct fact_row key = key_of(number);
    row_cache_drop(&row_cache, &key);
}

static void each_row_is_the_newest_of_its_key(void **state)
{
    (void)state;
    enum { KEYS = 60000, STEPS = 200000 };
    static uint32_t expected[KEYS];
    struct random_stream random = {.state = 3};
    for (uint32_t step = 1; step <= STEPS; step++) {
        unsigned number = random_below(&random, KEYS);
        assert_int_equal(find(number), expected[number]);
        if (expected[number] != 0) {
            drop(number);
            expected[number] = 0;
        } else {
            put(number, step, sizeof step + random_below(&random, 20));
            expected[number] = step;
        }
    }
}

/* Ids are separate for each school. Among so many keys, some have the same slot and tag. */
static void a_school_finds_no_row_of_another(void **state)
{
    (void)state;
    enum { SCHOOLS = 60000 };
    struct random_stream random = {.state = 4};
    for (unsigned i = 0; i < SCHOOLS; i++) {
        const struct fact_row key = {.school = random_next(&random), .kind = ROW_PUPIL, .a = 1};
        struct bytes value = bytes_of("row", 3);
        assert_false(row_cache_find(&row_cache, &key, &value));
        row_cache_put(&row_cache, &key, value);
    }
}

/* Otherwise each search would go through all its older rows. */
static void a_row_that_changes_often_has_one_slot(void **state)
{
    (void)state;
    for (uint32_t step = 1; step <= 1000; step++) {
        drop(7);
        put(7, step, sizeof step);
    }
    assert_int_equal(row_cache.count, 1);
    assert_int_equal(find(7), 1000);
}

/* A client chooses its ids, and can find many whose slots are neighbours. If all were kept, each
 * search that begins among them would go through the rest. */
static void chosen_ids_make_no_long_search(void **state)
{
    (void)state;
    enum { CHOSEN = 2000, CLOSE_BITS = 10 };
    for (unsigned number = 0, chosen = 0; chosen < CHOSEN; number++) {
        const struct fact_row key = key_of(number);
        assert_true(number < (unsigned)CHOSEN << (CLOSE_BITS + 1));
        if (fact_row_hash(&key) >> (64 - CLOSE_BITS) == 0) {
            put(number, ++chosen, sizeof chosen);
            assert_true(find(number) == chosen || find(number) == 0);
        }
    }
    assert_in_range(row_cache.count, 1, CHOSEN / 10);
}

/* The entry still reads rows that it has found. */
static void fill_up(size_t size)
{
    unsigned number = 0;
    do {
        assert_in_range(++number, 1, ROW_CACHE_BYTES);
        put(number, number, size);
    } while (!row_cache.is_full);
    assert_true(row_cache.used <= ROW_CACHE_BYTES);
    assert_int_equal(find(1), 1);
    row_cache_next(&row_cache);
    assert_int_equal(find(1), 0);
    put(number, 5, size);
    row_cache_next(&row_cache);
    assert_int_equal(find(number), 5);
}

static void many_rows_are_forgotten_after_the_entry(void **state)
{
    (void)state;
    fill_up(sizeof(uint32_t));
}

static void large_rows_are_forgotten_after_the_entry(void **state)
{
    (void)state;
    fill_up(4001);
}

/* The draft has no actor, and names the same pupil in each of its marks. */
static struct row_prefetch prefetch_marks(const struct fact_row *pupil, size_t count)
{
    Zhurnal__V1__MarkSet mark = ZHURNAL__V1__MARK_SET__INIT;
    Zhurnal__V1__Event event = ZHURNAL__V1__EVENT__INIT;
    Zhurnal__V1__Draft draft = ZHURNAL__V1__DRAFT__INIT;
    Zhurnal__V1__Event *events[2 * ROW_PREFETCH_MAX];
    struct row_prefetch prefetch;
    mark.pupil = pupil->a;
    event.kind_case = ZHURNAL__V1__EVENT__KIND_MARK_SET;
    event.mark_set = &mark;
    for (size_t i = 0; i < count; i++) {
        events[i] = &event;
    }
    draft.school = pupil->school;
    draft.events = events;
    draft.n_events = count;
    row_prefetch_slots(&prefetch, &row_cache, &draft);
    row_prefetch_rows(&prefetch);
    return prefetch;
}

/* With a wrong key it would only cost time, which no other test sees. */
static void a_prefetch_asks_for_the_pupils_of_marks(void **state)
{
    (void)state;
    enum { PUPIL = 31 };
    const struct fact_row pupil = key_of(PUPIL);
    assert_int_equal(prefetch_marks(&pupil, 1).count, 0); /* The cache has no memory yet. */
    put(PUPIL, 5, sizeof(uint32_t));
    const struct row_prefetch one = prefetch_marks(&pupil, 1);
    assert_int_equal(one.count, 1);
    assert_int_equal(one.hashes[0], fact_row_hash(&pupil));
    assert_int_equal(prefetch_marks(&pupil, ROW_PREFETCH_MAX + 1).count, ROW_PREFETCH_MAX);
    assert_int_equal(find(PUPIL), 5);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(each_row_is_the_newest_of_its_key),
        TEST_WITH_FIXTURE(a_school_finds_no_row_of_another),
        TEST_WITH_FIXTURE(a_row_that_changes_often_has_one_slot),
        TEST_WITH_FIXTURE(chosen_ids_make_no_long_search),
        TEST_WITH_FIXTURE(many_rows_are_forgotten_after_the_entry),
        TEST_WITH_FIXTURE(large_rows_are_forgotten_after_the_entry),
        TEST_WITH_FIXTURE(a_prefetch_asks_for_the_pupils_of_marks),
    };
    return cmocka_run_group_tests_name("journal/row_cache", tests, NULL, NULL);
}
