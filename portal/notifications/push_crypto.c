#include "portal/notifications/push_crypto.h"

#include "base/base64.h"
#include "base/integer.h"
#include "base/sha256.h"
#include "rpc/certs/mbed.h"

#include <mbedtls/ecdh.h>
#include <mbedtls/ecdsa.h>
#include <mbedtls/gcm.h>
#include <mbedtls/hkdf.h>

#include <assert.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

enum {
    /* The header of RFC 8188: the salt, the size of a record, and our key with its length. */
    RECORD_SIZE = 4096,
    KEY_AT = PUSH_SALT_SIZE + sizeof(uint32_t) + 1,
    HEADER_SIZE = KEY_AT + PUSH_PUBLIC_SIZE,
    LAST_RECORD = 2,
    AES_SIZE = 16,
    NONCE_SIZE = 12,
    TAG_SIZE = 16,
    CLAIMS_SIZE = 640,
};
static_assert(PUSH_BODY_MAX == HEADER_SIZE + PUSH_TEXT_MAX + 1 + TAG_SIZE, "the longest text fits");
static_assert(PUSH_PUBLIC_TEXT_SIZE > BASE64_SIZE(PUSH_PUBLIC_SIZE), "a key fits");

/* ---- keys ---- */

struct pair {
    mbedtls_ecp_group curve;
    mbedtls_mpi secret;
    uint8_t key[PUSH_PUBLIC_SIZE];
};

/* Close the pair also after a failure. One secret in four billion is above the order of the curve,
 * so the secret is reduced modulo that order. */
static bool open_pair(struct pair *pair, const uint8_t secret[PUSH_SECRET_SIZE])
{
    mbedtls_ecp_point point;
    size_t size;
    mbedtls_ecp_group_init(&pair->curve);
    mbedtls_mpi_init(&pair->secret);
    mbedtls_ecp_point_init(&point);
    const bool ok = mbedtls_ecp_group_load(&pair->curve, MBEDTLS_ECP_DP_SECP256R1) == 0 &&
        mbedtls_mpi_read_binary(&pair->secret, secret, PUSH_SECRET_SIZE) == 0 &&
        mbedtls_mpi_mod_mpi(&pair->secret, &pair->secret, &pair->curve.N) == 0 &&
        mbedtls_ecp_mul(&pair->curve, &point, &pair->secret, &pair->curve.G, mbed_random, NULL) ==
            0 &&
        mbedtls_ecp_point_write_binary(&pair->curve, &point, MBEDTLS_ECP_PF_UNCOMPRESSED, &size,
            pair->key, sizeof pair->key) == 0;
    mbedtls_ecp_point_free(&point);
    return ok;
}

static void close_pair(struct pair *pair)
{
    mbedtls_mpi_free(&pair->secret);
    mbedtls_ecp_group_free(&pair->curve);
}

static bool read_point(
    const mbedtls_ecp_group *curve, const uint8_t key[PUSH_PUBLIC_SIZE], mbedtls_ecp_point *point)
{
    return mbedtls_ecp_point_read_binary(curve, point, key, PUSH_PUBLIC_SIZE) == 0 &&
        mbedtls_ecp_check_pubkey(curve, point) == 0;
}

bool push_crypto_is_key(const uint8_t key[PUSH_PUBLIC_SIZE])
{
    mbedtls_ecp_group curve;
    mbedtls_ecp_point point;
    mbedtls_ecp_group_init(&curve);
    mbedtls_ecp_point_init(&point);
    const bool ok = mbedtls_ecp_group_load(&curve, MBEDTLS_ECP_DP_SECP256R1) == 0 &&
        read_point(&curve, key, &point);
    mbedtls_ecp_point_free(&point);
    mbedtls_ecp_group_free(&curve);
    return ok;
}

/* Writes base64url without padding, and a NUL. Returns a pointer to the NUL. */
static char *put_base64url(char *out, const void *data, size_t size)
{
    const size_t length = base64_encode(bytes_of(data, size), out);
    for (size_t i = 0; i < length; i++) {
        if (out[i] == '+' || out[i] == '/') {
            out[i] = out[i] == '+' ? '-' : '_';
        }
    }
    out[length] = '\0';
    return out + length;
}

bool push_crypto_public_key(
    const uint8_t secret[PUSH_SECRET_SIZE], char text[PUSH_PUBLIC_TEXT_SIZE])
{
    struct pair pair;
    const bool ok = open_pair(&pair, secret);
    (void)put_base64url(text, pair.key, ok ? sizeof pair.key : 0);
    close_pair(&pair);
    return ok;
}

/* ---- RFC 8291 ---- */

static bool derive(const uint8_t salt[PUSH_SALT_SIZE], const uint8_t secret[SHA256_SIZE],
    struct bytes info, uint8_t *out, size_t size)
{
    return mbedtls_hkdf(mbedtls_md_info_from_type(MBEDTLS_MD_SHA256), salt, PUSH_SALT_SIZE, secret,
               SHA256_SIZE, info.data, info.size, out, size) == 0;
}

/* Computes the shared secret, which only this browser and the portal can know. */
static bool agree(
    struct pair *ours, const struct push_browser *browser, uint8_t secret[SHA256_SIZE])
{
    static const char label[] = "WebPush: info";
    uint8_t info[sizeof label + sizeof browser->key + sizeof ours->key];
    uint8_t x[PUSH_SECRET_SIZE];
    mbedtls_ecp_point theirs;
    mbedtls_mpi shared;
    memcpy(info, label, sizeof label);
    memcpy(info + sizeof label, browser->key, sizeof browser->key);
    memcpy(info + sizeof label + sizeof browser->key, ours->key, sizeof ours->key);
    mbedtls_ecp_point_init(&theirs);
    mbedtls_mpi_init(&shared);
    const bool ok = read_point(&ours->curve, browser->key, &theirs) &&
        mbedtls_ecdh_compute_shared(
            &ours->curve, &shared, &theirs, &ours->secret, mbed_random, NULL) == 0 &&
        mbedtls_mpi_write_binary(&shared, x, sizeof x) == 0 &&
        derive(browser->auth, x, bytes_of(info, sizeof info), secret, SHA256_SIZE);
    explicit_bzero(x, sizeof x);
    mbedtls_mpi_free(&shared);
    mbedtls_ecp_point_free(&theirs);
    return ok;
}

/* Encrypts the text, and puts it after the header, which the body must already have. */
static bool add_record(struct push_body *body, const uint8_t secret[SHA256_SIZE], const char *text)
{
    static const char of_key[] = "Content-Encoding: aes128gcm",
                      of_nonce[] = "Content-Encoding: nonce";
    uint8_t key[AES_SIZE], nonce[NONCE_SIZE], plain[PUSH_TEXT_MAX + 1];
    uint8_t *record = body->bytes + HEADER_SIZE;
    const size_t size = strlen(text) + 1;
    mbedtls_gcm_context gcm;
    assert(size <= sizeof plain);

    memcpy(plain, text, size);
    plain[size - 1] = LAST_RECORD;
    body->size = HEADER_SIZE + size + TAG_SIZE;
    mbedtls_gcm_init(&gcm);
    const bool ok = derive(body->bytes, secret, bytes_of(of_key, sizeof of_key), key, sizeof key) &&
        derive(body->bytes, secret, bytes_of(of_nonce, sizeof of_nonce), nonce, sizeof nonce) &&
        mbedtls_gcm_setkey(&gcm, MBEDTLS_CIPHER_ID_AES, key, sizeof key * CHAR_BIT) == 0 &&
        mbedtls_gcm_crypt_and_tag(&gcm, MBEDTLS_GCM_ENCRYPT, size, nonce, sizeof nonce, NULL, 0,
            plain, record, TAG_SIZE, record + size) == 0;
    mbedtls_gcm_free(&gcm);
    explicit_bzero(key, sizeof key);
    return ok;
}

bool push_crypto_encrypt(const struct push_browser *browser, const struct push_once *once,
    const char *text, struct push_body *body)
{
    struct pair ours;
    uint8_t secret[SHA256_SIZE];
    bool ok = open_pair(&ours, once->secret) && agree(&ours, browser, secret);
    if (ok) {
        memcpy(body->bytes, once->salt, sizeof once->salt);
        put_u32_be(body->bytes + PUSH_SALT_SIZE, RECORD_SIZE);
        body->bytes[KEY_AT - 1] = PUSH_PUBLIC_SIZE;
        memcpy(body->bytes + KEY_AT, ours.key, sizeof ours.key);
        ok = add_record(body, secret, text);
    }
    explicit_bzero(secret, sizeof secret);
    close_pair(&ours);
    return ok;
}

/* ---- RFC 8292 ---- */

/* JWS requires the signature as r followed by s, and not in DER. */
static bool sign(struct pair *pair, const char *text, uint8_t signature[2 * PUSH_SECRET_SIZE])
{
    uint8_t hash[SHA256_SIZE];
    struct sha256 sha;
    mbedtls_mpi r, s;
    sha256_init(&sha);
    sha256_update(&sha, text, strlen(text));
    sha256_final(&sha, hash);
    mbedtls_mpi_init(&r);
    mbedtls_mpi_init(&s);
    const bool ok = mbedtls_ecdsa_sign(&pair->curve, &r, &s, &pair->secret, hash, sizeof hash,
                        mbed_random, NULL) == 0 &&
        mbedtls_mpi_write_binary(&r, signature, PUSH_SECRET_SIZE) == 0 &&
        mbedtls_mpi_write_binary(&s, signature + PUSH_SECRET_SIZE, PUSH_SECRET_SIZE) == 0;
    mbedtls_mpi_free(&r);
    mbedtls_mpi_free(&s);
    return ok;
}

bool push_crypto_token(const uint8_t secret[PUSH_SECRET_SIZE], const struct push_claims *claims,
    char token[PUSH_TOKEN_SIZE])
{
    static const char start[] = "vapid t=", head[] = "{\"typ\":\"JWT\",\"alg\":\"ES256\"}";
    char json[CLAIMS_SIZE];
    uint8_t signature[2 * PUSH_SECRET_SIZE];
    struct pair pair;
    static_assert(sizeof start + BASE64_SIZE(sizeof head) + BASE64_SIZE(sizeof json) +
                BASE64_SIZE(sizeof signature) + sizeof "..., k=" + PUSH_PUBLIC_TEXT_SIZE <=
            PUSH_TOKEN_SIZE,
        "the longest token fits");
    const int size =
        snprintf(json, sizeof json, "{\"aud\":\"%s\",\"exp\":%" PRId64 ",\"sub\":\"%s\"}",
            claims->origin, claims->expires_s, claims->contact);
    if (size >= CLAIMS_SIZE) {
        return false;
    }
    char *end = put_base64url(stpcpy(token, start), head, strlen(head));
    end = put_base64url(stpcpy(end, "."), json, (size_t)size);
    const bool ok = open_pair(&pair, secret) && sign(&pair, token + strlen(start), signature);
    if (ok) {
        end = put_base64url(stpcpy(end, "."), signature, sizeof signature);
        (void)put_base64url(stpcpy(end, ", k="), pair.key, sizeof pair.key);
    }
    close_pair(&pair);
    return ok;
}
