/* What a refusal carries beside its code: for programs, and for people in their language. */
#include "proto/base/status.h"
#include "rpc/status_details.h"
#include "tests/lib/test.h"

#include <string.h>

static struct buffer details;

static int set_up(void **state)
{
    (void)state;
    buffer_init(&details);
    assert_int_equal(status_details_begin(&details, GRPC_NOT_FOUND, "none"), STATUS_OK);
    assert_int_equal(
        status_details_add(&details, STATUS_DETAILS_VERDICT, bytes_of("v", 1)), STATUS_OK);
    assert_int_equal(status_details_add_text(&details, "en", "no such thing"), STATUS_OK);
    assert_int_equal(status_details_add_text(&details, "ru", "этого нет"), STATUS_OK);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    buffer_deinit(&details);
    return 0;
}

static void a_sentence_is_found_by_its_language(void **state)
{
    struct bytes text;
    (void)state;
    assert_int_equal(status_details_find_text(buffer_bytes(&details), "ru", &text), STATUS_OK);
    assert_true(bytes_equal(text, bytes_of("этого нет", strlen("этого нет"))));
    assert_int_equal(status_details_find_text(buffer_bytes(&details), "en", &text), STATUS_OK);
    assert_true(bytes_equal(text, bytes_of("no such thing", strlen("no such thing"))));
    assert_int_equal(
        status_details_find_text(buffer_bytes(&details), "de", &text), STATUS_NOT_FOUND);
}

/* A node that is cut off, or none of ours. */
static void damaged_details_are_no_text(void **state)
{
    struct bytes text;
    (void)state;
    for (size_t size = 0; size < details.size; size++) {
        assert_int_not_equal(
            status_details_find_text(bytes_of(details.bytes, size), "ru", &text), STATUS_OK);
    }
}

static void a_reason_is_found_with_its_numbers(void **state)
{
    const struct status_number said[] = {{"index", UINT64_MAX}, {"other", 1}, {"zero", 0}};
    struct status_number found[] = {{"zero", 7}, {"missing", 7}, {"index", 7}};
    (void)state;
    assert_false(status_details_find_reason(buffer_bytes(&details), "WHY", found, 3));
    assert_int_equal(status_details_add_reason(&details, "WHY", said, 3), STATUS_OK);
    assert_false(status_details_find_reason(buffer_bytes(&details), "WHY_NOT", found, 3));
    for (size_t size = 0; size < details.size; size++) {
        assert_false(status_details_find_reason(bytes_of(details.bytes, size), "WHY", found, 3));
    }
    assert_true(status_details_find_reason(buffer_bytes(&details), "WHY", found, 3));
    assert_int_equal(found[0].value, 0);
    assert_int_equal(found[1].value, 7);
    assert_int_equal(found[2].value, UINT64_MAX);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(a_sentence_is_found_by_its_language),
        TEST(damaged_details_are_no_text),
        TEST(a_reason_is_found_with_its_numbers),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
