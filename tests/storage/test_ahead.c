/* The write-ahead file alone, on a disk in memory. */
#include "base/integer.h"
#include "storage/disk/crc32c.h"
#include "tests/lib/test.h"
#include "tests/lib/torn_disk.h"

#include <stdlib.h>

enum {
    RING = 64,
    BLOCKS = WRITE_AHEAD_COPIES * RING,
    SIZE = BLOCKS * WRITE_AHEAD_BLOCK_SIZE,
    PAGE = WRITE_AHEAD_PAGE_BLOCKS * WRITE_AHEAD_BLOCK_SIZE,
    FRAME_MAX = 16 * 500 - 8,
    TWO_BLOCKS = 900, /* Bytes of a frame. */
};

struct fixture {
    struct random_stream random;
    struct fault fault;
    struct torn_disk disk;
    struct file_io io;
    struct write_ahead ahead;
};

static int set_up(void **state)
{
    static struct fixture f;
    f = (struct fixture){.random = {.state = 9}};
    torn_disk_open(&f.disk, SIZE, &f.random, &f.fault);
    f.io = torn_disk_io(&f.disk);
    assert_int_equal(write_ahead_open_io(&f.ahead, &f.io, SIZE), STATUS_OK);
    assert_int_equal(write_ahead_format(&f.ahead), STATUS_OK);
    write_ahead_skip(&f.ahead);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    write_ahead_close(&f->ahead);
    torn_disk_close(&f->disk);
    return 0;
}

static void fill(uint8_t *data, size_t size, uint64_t seed)
{
    struct random_stream random = {.state = seed};
    for (size_t i = 0; i < size; i++) {
        data[i] = (uint8_t)random_next(&random);
    }
}

static int write_frame(struct fixture *f, size_t size, uint64_t seed)
{
    uint8_t data[FRAME_MAX];
    fill(data, size, seed);
    write_ahead_begin(&f->ahead, size);
    write_ahead_put(&f->ahead, data, size / 3);
    write_ahead_put(&f->ahead, data + size / 3, size - size / 3);
    return write_ahead_end(&f->ahead);
}

/* Reads the frame at this number, and compares it with what was written. */
static int read_frame(struct fixture *f, uint64_t number, size_t size, uint64_t seed)
{
    uint8_t expected[FRAME_MAX];
    uint8_t *data;
    struct bytes bytes = {0};
    f->ahead.next = number;
    int status = write_ahead_read(&f->ahead, &data, &bytes);
    if (status == STATUS_OK) {
        fill(expected, size, seed);
        assert_true(bytes_equal(bytes, bytes_of(expected, size)));
        assert_int_equal(f->ahead.next, number + write_ahead_blocks(size));
    }
    free(data);
    return status;
}

static void frames_are_read_as_they_were_written(void **state)
{
    struct fixture *f = *state;
    for (uint64_t i = 1; i < 300; i++) { /* Many times around the file. */
        uint64_t number = f->ahead.next;
        size_t size = 1 + random_below(&f->random, FRAME_MAX);
        assert_int_equal(number % WRITE_AHEAD_PAGE_BLOCKS, 0);
        assert_int_equal(write_frame(f, size, i), STATUS_OK);
        assert_int_equal(read_frame(f, number, size, i), STATUS_OK);
        uint64_t after = f->ahead.next;
        assert_int_equal(read_frame(f, after, 0, 0), STATUS_NOT_FOUND);
        f->ahead.next = after;
    }
}

static uint8_t *block_of(struct fixture *f, uint64_t number, unsigned copy)
{
    return f->disk.written + ((uint64_t)copy * RING + number % RING) * WRITE_AHEAD_BLOCK_SIZE;
}

static void seal(uint8_t *block)
{
    put_u32_le(block, crc32c(0, block + 4, WRITE_AHEAD_BLOCK_SIZE - 4));
}

static void a_flipped_bit_in_one_copy_loses_nothing(void **state)
{
    struct fixture *f = *state;
    enum { BYTES = 4600, USED = 10 };
    f->ahead.next =
        4 * BLOCKS - WRITE_AHEAD_PAGE_BLOCKS; /* It runs on from the end to the start. */
    uint64_t number = f->ahead.next;
    assert_int_equal(write_frame(f, BYTES, 1), STATUS_OK);
    for (unsigned bit = 0; bit < WRITE_AHEAD_BLOCK_SIZE * 8; bit++) {
        uint8_t *block =
            block_of(f, number + bit % USED, random_below(&f->random, WRITE_AHEAD_COPIES));
        block[bit / 8] ^= (uint8_t)(1U << (bit % 8));
        assert_int_equal(read_frame(f, number, BYTES, 1), STATUS_OK);
        assert_int_equal(f->ahead.bad_copies_last, 1);
        block[bit / 8] ^= (uint8_t)(1U << (bit % 8));
    }
}

/* ---- every file of three frames with two blocks each ---- */

enum { FRAMES = 3, FRAME_SECTORS = 2 * WRITE_AHEAD_COPIES };
enum sector { NEW, OLD, GARBAGE, SECTOR_KINDS };
enum end { END, UNCERTAINTY, DAMAGE };

struct verdict {
    unsigned whole; /* Frames. */
    enum end end;
    uint64_t bad_copies;
};

static enum sector better(const enum sector copies[WRITE_AHEAD_COPIES])
{
    return copies[0] < copies[1] ? copies[0] : copies[1];
}

/* The rules as the manual tells them. */
static struct verdict expect_of(enum sector sectors[FRAMES][2][WRITE_AHEAD_COPIES])
{
    struct verdict verdict = {0};
    unsigned k = 0;
    while (k < FRAMES && better(sectors[k][0]) == NEW && better(sectors[k][1]) == NEW) {
        for (unsigned i = 0; k > 0 && i < FRAME_SECTORS; i++) {
            verdict.bad_copies +=
                sectors[k - 1][i / WRITE_AHEAD_COPIES][i % WRITE_AHEAD_COPIES] != NEW;
        }
        k++;
    }
    verdict.whole = k;
    if (k < FRAMES) {
        enum sector missing = better(sectors[k][better(sectors[k][0]) == NEW]);
        verdict.end = missing == OLD ? END : UNCERTAINTY;
    }
    for (k++; k < FRAMES; k++) {
        verdict.end = better(sectors[k][0]) == NEW ? DAMAGE : verdict.end;
    }
    return verdict;
}

static struct verdict read_all(struct fixture *f, uint64_t first)
{
    struct verdict verdict = {0};
    int status = STATUS_OK;
    f->ahead.next = first;
    f->ahead.bad_copies = f->ahead.bad_copies_last = 0;
    while ((status = read_frame(f, f->ahead.next, TWO_BLOCKS, verdict.whole)) == STATUS_OK) {
        verdict.whole++;
    }
    assert_true(status == STATUS_NOT_FOUND || status == STATUS_CORRUPT);
    verdict.end = status == STATUS_CORRUPT ? DAMAGE : f->ahead.is_uncertain ? UNCERTAINTY : END;
    verdict.bad_copies = f->ahead.bad_copies;
    return verdict;
}

/* All states of two frames, and some of the third. */
static void the_end_is_told_from_damage_and_from_uncertainty(void **state)
{
    struct fixture *f = *state;
    enum { FILES = 6561 };
    static uint8_t files[SECTOR_KINDS][SIZE];
    for (unsigned i = 0; i < RING / WRITE_AHEAD_PAGE_BLOCKS + 6;
         i++) { /* Old blocks have marks too. */
        assert_int_equal(write_frame(f, TWO_BLOCKS, 99), STATUS_OK);
    }
    uint64_t first = f->ahead.next;
    memcpy(files[OLD], f->disk.written, SIZE);
    for (unsigned k = 0; k < FRAMES; k++) {
        assert_int_equal(write_frame(f, TWO_BLOCKS, k), STATUS_OK);
    }
    memcpy(files[NEW], f->disk.written, SIZE);
    fill(files[GARBAGE], SIZE, 7);
    for (unsigned file = 0; file < 2 * FILES; file++) {
        enum sector sectors[FRAMES][2][WRITE_AHEAD_COPIES];
        unsigned some = random_below(&f->random, 81);
        unsigned digits = file < FILES ? some * FILES + file : (file - FILES) * 81 + some % 2;
        for (unsigned i = 0; i < FRAMES * FRAME_SECTORS; i++, digits /= SECTOR_KINDS) {
            unsigned k = i / FRAME_SECTORS;
            unsigned block = i / WRITE_AHEAD_COPIES % 2;
            uint8_t *at = block_of(
                f, first + (uint64_t)k * WRITE_AHEAD_PAGE_BLOCKS + block, i % WRITE_AHEAD_COPIES);
            sectors[k][block][i % WRITE_AHEAD_COPIES] = digits % SECTOR_KINDS;
            memcpy(
                at, files[digits % SECTOR_KINDS] + (at - f->disk.written), WRITE_AHEAD_BLOCK_SIZE);
        }
        const struct verdict expected = expect_of(sectors);
        const struct verdict found = read_all(f, first);
        assert_int_equal(found.whole, expected.whole);
        assert_int_equal(found.end, expected.end);
        assert_int_equal(found.bad_copies, expected.bad_copies);
    }
}

/* ---- single cases ---- */

/* Only a mark tells the later pages of a torn frame from a later frame. */
static void the_rest_of_a_torn_frame_is_no_later_frame(void **state)
{
    struct fixture *f = *state;
    uint64_t number = f->ahead.next;
    uint8_t old[WRITE_AHEAD_BLOCK_SIZE];
    memcpy(old, block_of(f, number, 0), sizeof old);
    assert_int_equal(write_frame(f, FRAME_MAX, 1), STATUS_OK);
    memcpy(block_of(f, number, 0), old, sizeof old);
    memcpy(block_of(f, number, 1), old, sizeof old);
    assert_int_equal(read_frame(f, number, FRAME_MAX, 1), STATUS_NOT_FOUND);
    assert_false(f->ahead.is_uncertain);
}

/* Each of two torn writes leaves another block. If both had the same numbers, the frame would look
 * whole. */
static void after_a_skip_a_torn_frame_is_not_mixed_with_a_new_one(void **state)
{
    struct fixture *f = *state;
    uint64_t number = f->ahead.next;
    uint8_t old[WRITE_AHEAD_BLOCK_SIZE];
    for (unsigned lost = 0; lost < 2; lost++) {
        f->ahead.next = number;
        if (lost > 0) {
            write_ahead_skip(&f->ahead);
        }
        memcpy(old, block_of(f, number + lost, 0), sizeof old);
        assert_int_equal(write_frame(f, TWO_BLOCKS, lost), STATUS_OK);
        memcpy(block_of(f, number + lost, 0), old, sizeof old);
        memcpy(block_of(f, number + lost, 1), old, sizeof old);
    }
    assert_int_equal(read_frame(f, number + BLOCKS, TWO_BLOCKS, 1), STATUS_NOT_FOUND);
}

static void a_frame_of_a_newer_version_is_not_called_damage(void **state)
{
    struct fixture *f = *state;
    uint64_t number = f->ahead.next;
    assert_int_equal(write_frame(f, 10, 1), STATUS_OK);
    for (unsigned copy = 0; copy < WRITE_AHEAD_COPIES; copy++) {
        block_of(f, number, copy)[12 + 4] = 2;
        seal(block_of(f, number, copy));
    }
    assert_int_equal(read_frame(f, number, 10, 1), STATUS_UNIMPLEMENTED);
}

/* A torn write leaves garbage on pages behind its first one. The log will end there one day. */
static void blanked_garbage_causes_no_later_uncertainty(void **state)
{
    struct fixture *f = *state;
    uint64_t end = f->ahead.next;
    uint64_t later = end + 3 * (uint64_t)WRITE_AHEAD_PAGE_BLOCKS;
    for (unsigned copy = 0; copy < WRITE_AHEAD_COPIES; copy++) {
        fill(block_of(f, end, copy), WRITE_AHEAD_BLOCK_SIZE, copy);
        fill(block_of(f, later, copy), WRITE_AHEAD_BLOCK_SIZE, copy);
    }
    memcpy(f->disk.flushed, f->disk.written, SIZE);
    assert_int_equal(read_frame(f, end, 0, 0), STATUS_NOT_FOUND);
    assert_true(f->ahead.is_uncertain);
    assert_int_equal(write_ahead_blank(&f->ahead), STATUS_OK);
    assert_memory_equal(f->disk.flushed, f->disk.written, SIZE);
    for (uint64_t number = end; number < end + RING; number += WRITE_AHEAD_PAGE_BLOCKS) {
        assert_int_equal(read_frame(f, number, 0, 0), STATUS_NOT_FOUND);
        assert_false(f->ahead.is_uncertain);
    }
}

/* ---- pages that the disk does not read ---- */

enum { LARGE_RING = 512, LARGE_SIZE = WRITE_AHEAD_COPIES * LARGE_RING * WRITE_AHEAD_BLOCK_SIZE };

static bool unreadable[LARGE_SIZE / PAGE];

static int read_or_fail(void *arg, uint64_t offset, void *data, size_t size)
{
    for (uint64_t at = offset; at < offset + size; at += PAGE) {
        if (unreadable[at / PAGE]) {
            return STATUS_IO;
        }
    }
    return torn_disk_io(arg).read(arg, offset, data, size);
}

static void an_unreadable_page_is_garbage_but_an_unreadable_disk_is_not(void **state)
{
    struct fixture *f = *state;
    enum { TWIN = LARGE_RING / WRITE_AHEAD_PAGE_BLOCKS };
    (void)tear_down(state);
    torn_disk_open(&f->disk, LARGE_SIZE, &f->random, &f->fault);
    f->io.read = read_or_fail;
    assert_int_equal(write_ahead_open_io(&f->ahead, &f->io, LARGE_SIZE), STATUS_OK);
    assert_int_equal(write_ahead_format(&f->ahead), STATUS_OK);
    write_ahead_skip(&f->ahead);
    uint64_t first = f->ahead.next;
    for (unsigned k = 0; k < FRAMES; k++) {
        assert_int_equal(write_frame(f, TWO_BLOCKS, k), STATUS_OK);
    }
    memset(unreadable, true, TWIN); /* All of the first copy. */
    struct verdict found = read_all(f, first);
    assert_true(found.whole == FRAMES && found.end == END && found.bad_copies == 4);
    unreadable[TWIN + FRAMES - 1] = true;
    found = read_all(f, first);
    assert_true(found.whole == FRAMES - 1 && found.end == UNCERTAINTY);
    unreadable[TWIN] = true;
    assert_int_equal(read_all(f, first).end, DAMAGE);
    memset(unreadable, true, sizeof unreadable);
    assert_int_equal(read_frame(f, first, TWO_BLOCKS, 0), STATUS_IO);
    assert_false(f->ahead.is_uncertain);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(frames_are_read_as_they_were_written),
        TEST_WITH_FIXTURE(a_flipped_bit_in_one_copy_loses_nothing),
        TEST_WITH_FIXTURE(the_end_is_told_from_damage_and_from_uncertainty),
        TEST_WITH_FIXTURE(the_rest_of_a_torn_frame_is_no_later_frame),
        TEST_WITH_FIXTURE(after_a_skip_a_torn_frame_is_not_mixed_with_a_new_one),
        TEST_WITH_FIXTURE(a_frame_of_a_newer_version_is_not_called_damage),
        TEST_WITH_FIXTURE(blanked_garbage_causes_no_later_uncertainty),
        TEST_WITH_FIXTURE(an_unreadable_page_is_garbage_but_an_unreadable_disk_is_not),
    };
    return cmocka_run_group_tests_name("storage/write_ahead", tests, NULL, NULL);
}
