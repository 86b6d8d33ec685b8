/* Prepares mbedTLS, and encrypts records in its place.
 *
 * mbedTLS has ChaCha20-Poly1305 in plain C, and libsodium has it with vector instructions. So the
 * last two functions have the names of two functions of mbedTLS. As the program defines them too,
 * the dynamic linker gives them to mbedTLS instead of its own. Where this does not work, TLS is
 * still correct, but slower. */
#include "base/integer.h"
#include "rpc/certs/mbed.h"
#include "rpc/tls/tls.h"

#include <mbedtls/aes.h>
#include <mbedtls/chachapoly.h>
#include <sodium.h>

#include <assert.h>

void tls_library_init(void)
{
    static const unsigned char KEY[16];
    const unsigned char in[16] = {0};
    unsigned char out[16];
    mbedtls_aes_context aes;
    mbedtls_aes_init(&aes);
    int code = mbedtls_aes_setkey_enc(&aes, KEY, 8 * sizeof KEY);
    assert(code == 0);
    code = mbedtls_aes_crypt_ecb(&aes, MBEDTLS_AES_ENCRYPT, in, out);
    assert(code == 0);
    mbedtls_aes_free(&aes);
    code = sodium_init(); /* Finds out which instructions the processor has. */
    assert(code >= 0);
    (void)code;
}

/* mbedTLS keeps the key as words 4 to 11 of ChaCha20's state (RFC 8439 §2.3). */
static void get_key(
    const mbedtls_chachapoly_context *ctx, uint8_t key[crypto_aead_chacha20poly1305_ietf_KEYBYTES])
{
    enum { FIRST = 4, COUNT = 8 };
    const uint32_t *state = ctx->MBEDTLS_PRIVATE(chacha20_ctx).MBEDTLS_PRIVATE(state);
    for (size_t i = 0; i < COUNT; i++) {
        put_u32_le(key + i * sizeof *state, state[FIRST + i]);
    }
}

/* The signatures are those of mbedTLS. */
/* NOLINTNEXTLINE(readability-function-size) */
int mbedtls_chachapoly_encrypt_and_tag(mbedtls_chachapoly_context *ctx, size_t length,
    const unsigned char nonce[12], const unsigned char *aad, size_t aad_len,
    const unsigned char *input, unsigned char *output, unsigned char tag[16])
{
    uint8_t key[crypto_aead_chacha20poly1305_ietf_KEYBYTES];
    get_key(ctx, key);
    (void)crypto_aead_chacha20poly1305_ietf_encrypt_detached(
        output, tag, NULL, input, length, aad, aad_len, NULL, nonce, key);
    sodium_memzero(key, sizeof key);
    return 0;
}

/* NOLINTNEXTLINE(readability-function-size) */
int mbedtls_chachapoly_auth_decrypt(mbedtls_chachapoly_context *ctx, size_t length,
    const unsigned char nonce[12], const unsigned char *aad, size_t aad_len,
    const unsigned char tag[16], const unsigned char *input, unsigned char *output)
{
    uint8_t key[crypto_aead_chacha20poly1305_ietf_KEYBYTES];
    get_key(ctx, key);
    int code = crypto_aead_chacha20poly1305_ietf_decrypt_detached(
        output, NULL, input, length, tag, aad, aad_len, nonce, key);
    sodium_memzero(key, sizeof key);
    return code == 0 ? 0 : MBEDTLS_ERR_CHACHAPOLY_AUTH_FAILED;
}
