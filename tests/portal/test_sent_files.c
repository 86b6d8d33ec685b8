/* The copies of files that are being sent, and the parts of them that a browser may ask for. */
#include "portal/http/byte_range.h"
#include "portal/http/sent_files.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <unistd.h>

static void without_room_on_the_disk_a_copy_is_in_memory(void **state)
{
    struct sent_files files = {.disk_bytes = SENT_FILES_DISK_MAX};
    const uint8_t sha256[SHA256_SIZE] = {1};
    char text[4] = "";
    (void)state;
    struct sent_file *first = sent_files_hold(&files, sha256, bytes_of("abc", 3));
    struct sent_file *second = sent_files_hold(&files, sha256, bytes_of("abc", 3));
    assert_int_equal(files.memory_bytes, 3);
    sent_file_release(first);
    assert_int_equal(pread(second->fd, text, sizeof text, 0), 3);
    assert_string_equal(text, "abc");
    sent_file_release(second);
    assert_int_equal(files.memory_bytes, 0);
    assert_int_equal(files.disk_bytes, SENT_FILES_DISK_MAX);
}

static void no_range_leaves_its_file(void **state)
{
    static const char signs[] = "0123999--, +";
    struct random_stream random = {9};
    (void)state;
    for (unsigned round = 0; round < 100000; round++) {
        char header[64] = "bytes=";
        struct byte_range range;
        for (unsigned i = 0; i < round % 30; i++) {
            header[6 + i] = signs[random_below(&random, sizeof signs - 1)];
        }
        const uint64_t size = random_below(&random, 200);
        assert_true(byte_range_parse(header, size, &range) || range.count == size);
        assert_true(range.first <= size && range.count <= size - range.first);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(without_room_on_the_disk_a_copy_is_in_memory),
        cmocka_unit_test(no_range_leaves_its_file),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
