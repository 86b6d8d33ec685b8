/* Base64, for bytes in JSON and in the headers of gRPC. */
#include "base/base64.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <string.h>

static struct bytes text_of(const char *text)
{
    return bytes_of(text, strlen(text));
}

/* RFC 4648 §10, without padding. */
static void bytes_are_written_without_padding(void **state)
{
    static const char *const cases[][2] = {{"", ""}, {"f", "Zg"}, {"fo", "Zm8"}, {"foo", "Zm9v"},
        {"foob", "Zm9vYg"}, {"fooba", "Zm9vYmE"}, {"foobar", "Zm9vYmFy"}, {"\xfb\xff", "+/8"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char out[BASE64_SIZE(8)];
        uint8_t decoded[16];
        size_t size = base64_encode(text_of(cases[i][0]), out);
        assert_true(bytes_equal(bytes_of(out, size), text_of(cases[i][1])));
        assert_true(base64_decode(text_of(cases[i][1]), decoded, &size));
        assert_true(bytes_equal(bytes_of(decoded, size), text_of(cases[i][0])));
    }
}

static void other_forms_of_base64_are_read(void **state)
{
    static const struct {
        const char *text;
        bool good;
        const char *plain;
    } cases[] = {
        {"Zg==", true, "f"},
        {"Zm8=", true, "fo"},
        {"-_8", true, "\xfb\xff"}, /* RFC 4648 §5 */
        {"Z", false, NULL},
        {"Zm9vY", false, NULL},
        {"Zm 8", false, NULL},
        {"Zg=x", false, NULL},
        {"Z===", false, NULL},
        {"Zm8\n", false, NULL},
        {"=", true, ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        uint8_t decoded[16];
        size_t size = 0;
        bool good = base64_decode(text_of(cases[i].text), decoded, &size);
        if (good != cases[i].good) {
            fail_msg("\"%s\" is %s", cases[i].text, good ? "taken" : "refused");
        }
        assert_true(!good || bytes_equal(bytes_of(decoded, size), text_of(cases[i].plain)));
    }
}

static void all_bytes_survive_encoding_and_decoding(void **state)
{
    enum { SIZE_MAX_HERE = 300 };
    struct random_stream random = {.state = 3};
    (void)state;
    for (size_t size = 0; size <= SIZE_MAX_HERE; size++) {
        uint8_t data[SIZE_MAX_HERE];
        uint8_t decoded[BASE64_SIZE(SIZE_MAX_HERE)];
        char out[BASE64_SIZE(SIZE_MAX_HERE)];
        size_t back = 0;
        for (size_t i = 0; i < size; i++) {
            data[i] = (uint8_t)random_next(&random);
        }
        size_t encoded = base64_encode(bytes_of(data, size), out);
        assert_true(encoded <= BASE64_SIZE(size));
        assert_true(base64_decode(bytes_of(out, encoded), decoded, &back));
        assert_true(bytes_equal(bytes_of(decoded, back), bytes_of(data, size)));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(bytes_are_written_without_padding),
        cmocka_unit_test(other_forms_of_base64_are_read),
        cmocka_unit_test(all_bytes_survive_encoding_and_decoding),
    };
    return cmocka_run_group_tests_name("base/base64", tests, NULL, NULL);
}
