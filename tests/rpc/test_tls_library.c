/* The functions that encrypt records in place of those of mbedTLS. */
#include "rpc/tls/tls.h"
#include "tests/lib/test.h"

#include <mbedtls/chachapoly.h>

#include <dlfcn.h>

enum { SIZE_MAX_TRIED = 16 * 1024, EXTRA_SIZE = 13, TAG_SIZE = 16 };

struct record {
    uint8_t text[SIZE_MAX_TRIED], tag[TAG_SIZE];
};

static const uint8_t NONCE[12] = "twelve bytes", EXTRA[EXTRA_SIZE] = "number, size";

static void prepare(mbedtls_chachapoly_context *context)
{
    static const uint8_t KEY[32] = "thirty-two bytes that are a key.";
    tls_library_init();
    mbedtls_chachapoly_init(context);
    assert_int_equal(mbedtls_chachapoly_setkey(context, KEY), 0);
}

/* mbedTLS encrypts in steps with code of its own. */
static void encrypt_in_steps(
    mbedtls_chachapoly_context *context, const uint8_t *plain, size_t size, struct record *record)
{
    assert_int_equal(mbedtls_chachapoly_starts(context, NONCE, MBEDTLS_CHACHAPOLY_ENCRYPT), 0);
    assert_int_equal(mbedtls_chachapoly_update_aad(context, EXTRA, EXTRA_SIZE), 0);
    assert_int_equal(mbedtls_chachapoly_update(context, size, plain, record->text), 0);
    assert_int_equal(mbedtls_chachapoly_finish(context, record->tag), 0);
}

static int decrypt(
    mbedtls_chachapoly_context *context, const struct record *record, size_t size, uint8_t *plain)
{
    return mbedtls_chachapoly_auth_decrypt(
        context, size, NONCE, EXTRA, EXTRA_SIZE, record->tag, record->text, plain);
}

static void mbedtls_uses_our_functions(void **state)
{
    static const char *const names[] = {
        "mbedtls_chachapoly_encrypt_and_tag", "mbedtls_chachapoly_auth_decrypt"};
    (void)state;
    tls_library_init();
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        void *theirs = dlsym(RTLD_NEXT, names[i]);
        assert_non_null(theirs);
        assert_ptr_not_equal(dlsym(RTLD_DEFAULT, names[i]), theirs);
    }
}

static void records_are_encrypted_as_mbedtls_does(void **state)
{
    static uint8_t plain[SIZE_MAX_TRIED], back[SIZE_MAX_TRIED];
    static struct record expected, record;
    mbedtls_chachapoly_context context;
    (void)state;
    prepare(&context);
    for (size_t i = 0; i < sizeof plain; i++) {
        plain[i] = (uint8_t)(i * 7 + i / 256);
    }
    for (size_t size = 0; size <= sizeof plain; size += size < 1100 ? 1 : 1019) {
        encrypt_in_steps(&context, plain, size, &expected);
        assert_int_equal(mbedtls_chachapoly_encrypt_and_tag(&context, size, NONCE, EXTRA,
                             EXTRA_SIZE, plain, record.text, record.tag),
            0);
        assert_memory_equal(record.text, expected.text, size);
        assert_memory_equal(record.tag, expected.tag, TAG_SIZE);
        assert_int_equal(decrypt(&context, &record, size, back), 0);
        assert_memory_equal(back, plain, size);
    }
    mbedtls_chachapoly_free(&context);
}

static void a_changed_record_is_refused(void **state)
{
    enum { SIZE = 100 };
    static struct record record;
    uint8_t plain[SIZE] = "give her a five";
    mbedtls_chachapoly_context context;
    (void)state;
    prepare(&context);
    encrypt_in_steps(&context, plain, SIZE, &record);
    record.text[SIZE - 1] ^= 1;
    assert_int_equal(decrypt(&context, &record, SIZE, plain), MBEDTLS_ERR_CHACHAPOLY_AUTH_FAILED);
    record.text[SIZE - 1] ^= 1;
    record.tag[0] ^= 1;
    assert_int_equal(decrypt(&context, &record, SIZE, plain), MBEDTLS_ERR_CHACHAPOLY_AUTH_FAILED);
    mbedtls_chachapoly_free(&context);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(mbedtls_uses_our_functions),
        cmocka_unit_test(records_are_encrypted_as_mbedtls_does),
        cmocka_unit_test(a_changed_record_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
