/* Facts as rows store them: what is written is read again, and a malformed row is never read. */
#include "journal/facts/packed.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <string.h>

enum { COUNT = 40, ROOM = 8000 };

/* Like those of a lesson: few bytes differ from fact to fact. */
static void draw(struct random_stream *random, struct fact facts[COUNT])
{
    memset(facts, 0, COUNT * sizeof *facts);
    for (size_t i = 0; i < COUNT; i++) {
        facts[i] = facts[i > 0 ? i - 1 : 0];
        for (unsigned changes = random_below(random, 5); changes > 0; changes--) {
            ((uint8_t *)&facts[i])[random_below(random, sizeof *facts)] =
                (uint8_t)random_below(random, 256);
        }
    }
}

static const struct fact_row of = {.school = 1, .kind = ROW_LESSON, .a = 5001};

static struct bytes pack(const struct fact *facts, size_t count, uint8_t *row)
{
    assert_true(packed_room(count) <= ROOM);
    return bytes_of(row, packed_write(&of, facts, count, row));
}

static void what_is_written_is_read(void **state)
{
    (void)state;
    struct random_stream random = {.state = 7};
    struct fact facts[COUNT];
    struct fact read[COUNT];
    uint8_t row[ROOM];
    for (size_t count = 0; count <= COUNT; count++) {
        draw(&random, facts);
        struct bytes packed = pack(facts, count, row);
        assert_int_equal(packed_count(packed), count);
        assert_true(packed_read(&of, packed, read));
        assert_memory_equal(read, facts, count * sizeof *facts);
    }
}

/* A lesson's row is written with each mark, so its size is what a write costs. */
static void what_facts_share_is_stored_once(void **state)
{
    (void)state;
    struct fact facts[COUNT];
    uint8_t row[ROOM];
    memset(facts, 0, sizeof facts);
    for (size_t i = 0; i < COUNT; i++) {
        facts[i].index = 77;
        facts[i].author = 1234567890123;
        facts[i].mark.pupil = i;
    }
    assert_true(pack(facts, COUNT, row).size < (size_t)COUNT * 10);
}

static void a_malformed_row_is_not_read(void **state)
{
    (void)state;
    struct random_stream random = {.state = 8};
    struct fact facts[COUNT];
    struct fact read[COUNT];
    uint8_t row[ROOM];
    draw(&random, facts);
    struct bytes packed = pack(facts, COUNT, row);
    for (size_t size = 0; size < packed.size; size++) {
        assert_false(packed_read(&of, bytes_of(row, size), read));
    }
    assert_false(packed_read(&of, bytes_of(row, packed.size + 1), read));
    row[2] |= 0x0f; /* A fact has no such word. */
    assert_false(packed_read(&of, packed, read));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_is_written_is_read),
        cmocka_unit_test(what_facts_share_is_stored_once),
        cmocka_unit_test(a_malformed_row_is_not_read),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
