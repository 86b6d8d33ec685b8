/* What a refusal carries beside its code: for programs, and for people in their language. */
#include "base/status.h"
#include "rpc/status_details.h"
#include "tests/lib/test.h"

#include <string.h>

static struct buffer details;
static struct arena arena;

static int set_up(void **state)
{
    (void)state;
    buffer_init(&details);
    arena_init(&arena, STATUS_DETAILS_ARENA);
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
    arena_reset(&arena);
    return 0;
}

static void a_sentence_is_found_by_its_language(void **state)
{
    struct bytes all = buffer_bytes(&details);
    (void)state;
    assert_string_equal(status_details_find_text(all, "ru", &arena), "этого нет");
    assert_string_equal(status_details_find_text(all, "en", &arena), "no such thing");
    assert_null(status_details_find_text(all, "de", &arena));
}

/* A node that is cut off, or none of ours. */
static void damaged_details_are_no_text(void **state)
{
    (void)state;
    for (size_t size = 0; size < details.size; size++) {
        assert_null(status_details_find_text(bytes_of(details.bytes, size), "ru", &arena));
    }
}

/* Without its verdict, a refused write would count as one whose outcome is unknown. */
static void a_sentence_that_is_cut_inside_a_letter_hides_no_verdict(void **state)
{
    struct bytes value;
    (void)state;
    buffer_clear(&details);
    assert_int_equal(status_details_begin(&details, GRPC_NOT_FOUND, "\xd0"), STATUS_OK);
    assert_false(status_details_has(buffer_bytes(&details), STATUS_DETAILS_VERDICT));
    assert_int_equal(
        status_details_add(&details, STATUS_DETAILS_VERDICT, bytes_of(NULL, 0)), STATUS_OK);
    assert_true(
        status_details_find(buffer_bytes(&details), STATUS_DETAILS_VERDICT, &arena, &value));
    assert_int_equal(value.size, 0);
}

static void the_bytes_are_those_that_the_releases_send(void **state)
{
    static const char sent[] = "\x08\x0e\x12\x02no"
                               "\x1a\x3c\x0a\x2ftype.googleapis.com/google.rpc.LocalizedMessage"
                               "\x12\x09\x0a\x02ru\x12\x03not"
                               "\x1a\x35\x0a\x29type.googleapis.com/google.rpc.BadRequest"
                               "\x12\x08\x0a\x06\x0a\x01p\x12\x01q"
                               "\x1a\x40\x0a\x28type.googleapis.com/google.rpc.ErrorInfo"
                               "\x12\x14\x0a\x01R\x12\x07zhurnal\x1a\x06\x0a\x01n\x12\x01"
                               "7";
    (void)state;
    buffer_clear(&details);
    assert_int_equal(status_details_begin(&details, GRPC_UNAVAILABLE, "no"), STATUS_OK);
    assert_int_equal(status_details_add_text(&details, "ru", "not"), STATUS_OK);
    assert_int_equal(status_details_add_violation(&details, "p", "q"), STATUS_OK);
    assert_int_equal(
        status_details_add_reason(&details, "R", &(struct status_number){"n", 7}, 1), STATUS_OK);
    assert_true(bytes_equal(buffer_bytes(&details), bytes_of(sent, sizeof sent - 1)));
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
        TEST(a_sentence_that_is_cut_inside_a_letter_hides_no_verdict),
        TEST(the_bytes_are_those_that_the_releases_send),
        TEST(a_reason_is_found_with_its_numbers),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
