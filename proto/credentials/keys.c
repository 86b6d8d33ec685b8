#include "proto/credentials/keys.h"

#include "base/base64.h"
#include "base/file.h"
#include "base/hex.h"
#include "base/integer.h"
#include "base/uuid.h"

#include <sodium.h>

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    LINE_SIZE = 2 * KEYS_KEY_SIZE + 1,
    NONCE_SIZE = crypto_aead_xchacha20poly1305_ietf_NPUBBYTES,
    TAG_SIZE = crypto_aead_xchacha20poly1305_ietf_ABYTES,
    BOX_SIZE = NONCE_SIZE + KEYS_HASH_SIZE + TAG_SIZE,
    OWNER_SIZE = 2 * sizeof(uint64_t),
    PASSES = 3,
    MEMORY = 32 << 20,
};

static_assert(KEYS_HASH_SIZE == crypto_pwhash_STRBYTES, "an argon2id string fits");
static_assert(KEYS_LOGIN_SIZE == crypto_auth_hmacsha256_BYTES, "an HMAC fits");
static_assert(BASE64_SIZE(BOX_SIZE) < KEYS_SEALED_SIZE, "a sealed hash fits");

/* ---- the key ---- */

int keys_write(const char *path, const uint8_t key[KEYS_KEY_SIZE], struct error *err)
{
    char line[LINE_SIZE];
    (void)hex_encode(key, KEYS_KEY_SIZE, line);
    line[sizeof line - 1] = '\n';
    int status = file_create(path, bytes_of(line, sizeof line), FILE_PRIVATE, err);
    sodium_memzero(line, sizeof line);
    return status;
}

int keys_create(const char *path, struct error *err)
{
    uint8_t key[KEYS_KEY_SIZE];
    if (sodium_init() < 0) {
        return error_set(err, STATUS_INTERNAL, "the cryptographic library cannot be initialized");
    }
    randombytes_buf(key, sizeof key);
    int status = keys_write(path, key, err);
    sodium_memzero(key, sizeof key);
    return status;
}

static bool read_key(int file, uint8_t key[KEYS_KEY_SIZE])
{
    char line[LINE_SIZE];
    if (read(file, line, sizeof line) != (ssize_t)sizeof line || line[sizeof line - 1] != '\n') {
        return false;
    }
    line[sizeof line - 1] = '\0';
    bool good = hex_decode(line, key, KEYS_KEY_SIZE);
    sodium_memzero(line, sizeof line);
    return good;
}

int keys_read_any_mode(const char *path, uint8_t key[KEYS_KEY_SIZE], struct error *err)
{
    if (sodium_init() < 0) {
        return error_set(err, STATUS_INTERNAL, "the cryptographic library cannot be initialized");
    }
    int file = open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0) {
        return error_set(err, STATUS_INVALID,
            "cannot open the portals' key %s: %s. zhurnal-portal init makes one for a new school; "
            "all portals of a school need the same one",
            path, strerrordesc_np(errno));
    }
    bool read = read_key(file, key);
    (void)close(file);
    return read ? STATUS_OK : error_set(err, STATUS_INVALID, "%s: this is not a portal key", path);
}

int keys_read(const char *path, uint8_t key[KEYS_KEY_SIZE], struct error *err)
{
    struct stat st;
    const int status = keys_read_any_mode(path, key, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (stat(path, &st) != 0 || (st.st_mode & (S_IRWXG | S_IRWXO)) != 0) {
        return error_set(
            err, STATUS_INVALID, "%s: others than its owner may read this key: chmod 600", path);
    }
    return STATUS_OK;
}

void keys_of_school(
    const uint8_t district[KEYS_KEY_SIZE], uint64_t school, uint8_t key[KEYS_KEY_SIZE])
{
    (void)crypto_kdf_derive_from_key(key, KEYS_KEY_SIZE, school, "zhschool", district);
}

void keys_derive(struct keys *keys, const uint8_t key[KEYS_KEY_SIZE])
{
    enum { KIB = 1024, MAIL_KEY = 5 };
    int started = sodium_init();
    assert(started >= 0); /* sodium_init() fails only if a mutex cannot be locked. */
    *keys = (struct keys){0};
    (void)crypto_kdf_derive_from_key(keys->login_key, KEYS_KEY_SIZE, 1, "zhportal", key);
    (void)crypto_kdf_derive_from_key(keys->seal_key, KEYS_KEY_SIZE, 2, "zhportal", key);
    (void)crypto_kdf_derive_from_key(keys->browser_key, KEYS_KEY_SIZE, 3, "zhportal", key);
    (void)crypto_kdf_derive_from_key(keys->address_key, KEYS_KEY_SIZE, 4, "zhportal", key);
    (void)crypto_kdf_derive_from_key(keys->mail_key, KEYS_KEY_SIZE, MAIL_KEY, "zhportal", key);
    (void)crypto_kdf_derive_from_key(keys->calendar_key, KEYS_KEY_SIZE, 1, "zhcalend", key);
    (void)crypto_kdf_derive_from_key(keys->unsubscribe_key, KEYS_KEY_SIZE, 1, "zhunsubs", key);
    (void)crypto_kdf_derive_from_key(keys->card_key, KEYS_KEY_SIZE, 1, "zhcardcd", key);
    (void)crypto_kdf_derive_from_key(keys->push_key, KEYS_KEY_SIZE, 1, "zhpushes", key);
    /* Salt and hash are zeros. No password matches this hash, but a check takes the usual time. */
    (void)snprintf(keys->nobodys_hash, KEYS_HASH_SIZE, "$argon2id$v=19$m=%d,t=%d,p=1$%s$%s",
        MEMORY / KIB, PASSES, "AAAAAAAAAAAAAAAAAAAAAA",
        "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA");
}

int keys_open(struct keys *keys, const char *path, struct error *err)
{
    uint8_t key[KEYS_KEY_SIZE];
    int status = keys_read(path, key, err);
    if (status == STATUS_OK) {
        keys_derive(keys, key);
    }
    sodium_memzero(key, sizeof key);
    return status;
}

/* ---- logins ---- */

/* Converts one Latin or Russian letter in UTF-8 to lower case. Returns its size in bytes. */
static size_t fold(const uint8_t *text, uint8_t out[2])
{
    out[0] = text[0];
    if (text[0] < 0x80) {
        out[0] = text[0] >= 'A' && text[0] <= 'Z' ? (uint8_t)(text[0] + ('a' - 'A')) : text[0];
        return 1;
    }
    out[1] = text[1];
    if (text[0] == 0xd0 && text[1] >= 0x90 && text[1] <= 0x9f) { /* А–П */
        out[1] = (uint8_t)(text[1] + 0x20);
    } else if (text[0] == 0xd0 && text[1] >= 0xa0 && text[1] <= 0xaf) { /* Р–Я */
        out[0] = 0xd1;
        out[1] = (uint8_t)(text[1] - 0x20);
    } else if ((text[0] == 0xd0 && text[1] == 0x81) || (text[0] == 0xd1 && text[1] == 0x91)) {
        out[0] = 0xd0; /* Ё and ё become е. */
        out[1] = 0xb5;
    }
    return text[1] != 0 ? 2 : 1;
}

bool keys_is_bound(const char *login)
{
    return login[0] == KEYS_BOUND[0];
}

const char *keys_login_name(const char *login)
{
    return keys_is_bound(login) ? login + 1 : login;
}

void keys_login(
    const struct keys *keys, uint64_t school, const char *login, uint8_t out[KEYS_LOGIN_SIZE])
{
    crypto_auth_hmacsha256_state state;
    uint8_t prefix[sizeof school];
    put_u64_be(prefix, school);
    (void)crypto_auth_hmacsha256_init(&state, keys->login_key, KEYS_KEY_SIZE);
    (void)crypto_auth_hmacsha256_update(&state, prefix, sizeof prefix);
    if (keys_is_bound(login)) {
        (void)crypto_auth_hmacsha256_update(&state, (const uint8_t *)login, strlen(login));
        (void)crypto_auth_hmacsha256_final(&state, out);
        return;
    }
    bool begun = false;
    bool space = false;
    for (const uint8_t *at = (const uint8_t *)login; *at != 0;) {
        uint8_t letter[2];
        size_t size = fold(at, letter);
        at += size;
        if (letter[0] == ' ') {
            space = begun;
            continue;
        }
        if (space) {
            (void)crypto_auth_hmacsha256_update(&state, (const uint8_t *)" ", 1);
        }
        (void)crypto_auth_hmacsha256_update(&state, letter, size);
        begun = true;
        space = false;
    }
    (void)crypto_auth_hmacsha256_final(&state, out);
}

/* ---- secrets ---- */

void keys_make_code(char code[KEYS_CODE_SIZE])
{
    enum { GROUP = 5 };
    static const char digits[] = "0123456789";
    for (size_t i = 0; i < KEYS_CODE_SIZE - 1; i++) {
        code[i] = '-';
        if (i % GROUP != GROUP - 1) {
            code[i] = digits[randombytes_uniform(sizeof digits - 1)];
        }
    }
    code[KEYS_CODE_SIZE - 1] = '\0';
}

void keys_clean_code(char *code)
{
    char *out = code;
    for (const char *at = code; *at != '\0'; at++) {
        if (*at != ' ' && *at != '-') {
            *out++ = *at;
        }
    }
    *out = '\0';
}

bool keys_hash(const char *secret, char hash[KEYS_HASH_SIZE])
{
    memset(hash, 0, KEYS_HASH_SIZE);
    return crypto_pwhash_str_alg(
               hash, secret, strlen(secret), PASSES, MEMORY, crypto_pwhash_ALG_ARGON2ID13) == 0;
}

bool keys_verify(const char *hash, const char *secret)
{
    return crypto_pwhash_str_verify(hash, secret, strlen(secret)) == 0;
}

static void put_owner(const struct keys_owner *owner, uint8_t out[OWNER_SIZE])
{
    put_u64_be(out, owner->school);
    put_u64_be(out + sizeof owner->school, owner->person);
}

void keys_seal(const struct keys *keys, const struct keys_owner *owner,
    const char hash[KEYS_HASH_SIZE], char sealed[KEYS_SEALED_SIZE])
{
    uint8_t box[BOX_SIZE];
    uint8_t bound[OWNER_SIZE];
    put_owner(owner, bound);
    randombytes_buf(box, NONCE_SIZE);
    (void)crypto_aead_xchacha20poly1305_ietf_encrypt(box + NONCE_SIZE, NULL, (const uint8_t *)hash,
        KEYS_HASH_SIZE, bound, sizeof bound, NULL, box, keys->seal_key);
    sealed[base64_encode(bytes_of(box, sizeof box), sealed)] = '\0';
}

bool keys_unseal(const struct keys *keys, const struct keys_owner *owner, const char *sealed,
    char hash[KEYS_HASH_SIZE])
{
    uint8_t box[KEYS_SEALED_SIZE];
    size_t size;
    uint8_t bound[OWNER_SIZE];
    size_t length = strlen(sealed);
    put_owner(owner, bound);
    return length < KEYS_SEALED_SIZE && base64_decode(bytes_of(sealed, length), box, &size) &&
        size == BOX_SIZE &&
        crypto_aead_xchacha20poly1305_ietf_decrypt((uint8_t *)hash, NULL, NULL, box + NONCE_SIZE,
            size - NONCE_SIZE, bound, sizeof bound, box, keys->seal_key) == 0 &&
        hash[KEYS_HASH_SIZE - 1] == '\0';
}

void keys_browser_key(
    const struct keys *keys, const struct keys_owner *owner, char key[KEYS_BROWSER_KEY_SIZE])
{
    uint8_t bound[OWNER_SIZE];
    uint8_t mac[crypto_auth_hmacsha256_BYTES];
    put_owner(owner, bound);
    (void)crypto_auth_hmacsha256(mac, bound, sizeof bound, keys->browser_key);
    key[base64_encode(bytes_of(mac, sizeof mac), key)] = '\0';
}

/* Each use of keys->browser_key hashes an input of another size, so results cannot be swapped. */
void keys_device_token(
    const struct keys *keys, const uint8_t hash[KEYS_KEY_SIZE], uint8_t mac[KEYS_KEY_SIZE])
{
    (void)crypto_auth_hmacsha256(mac, hash, KEYS_KEY_SIZE, keys->browser_key);
}

void keys_calendar(const struct keys *keys, const struct keys_owner *owner, uint64_t pupil,
    int64_t made_at_ms, uint8_t secret[KEYS_CALENDAR_SIZE])
{
    uint8_t bound[OWNER_SIZE + sizeof pupil + sizeof made_at_ms];
    uint8_t mac[crypto_auth_hmacsha256_BYTES];
    put_owner(owner, bound);
    put_u64_be(bound + OWNER_SIZE, pupil);
    put_u64_be(bound + OWNER_SIZE + sizeof pupil, (uint64_t)made_at_ms);
    (void)crypto_auth_hmacsha256(mac, bound, sizeof bound, keys->calendar_key);
    memcpy(secret, mac, KEYS_CALENDAR_SIZE);
}

enum { BROWSER_DIGITS = 16 };

void keys_mark(const struct keys *keys, const uint8_t login[KEYS_LOGIN_SIZE], uint64_t browser,
    char mark[KEYS_MARK_SIZE])
{
    uint8_t bound[KEYS_LOGIN_SIZE + BROWSER_DIGITS];
    uint8_t mac[crypto_auth_hmacsha256_BYTES];
    (void)snprintf(mark, KEYS_MARK_SIZE, "%0*" PRIx64, BROWSER_DIGITS, browser);
    memcpy(bound, login, KEYS_LOGIN_SIZE);
    memcpy(bound + KEYS_LOGIN_SIZE, mark, BROWSER_DIGITS);
    (void)crypto_auth_hmacsha256(mac, bound, sizeof bound, keys->browser_key);
    char *rest = mark + BROWSER_DIGITS;
    rest[base64_encode(bytes_of(mac, sizeof mac), rest)] = '\0';
}

static uint64_t number_of_mark(const char *mark)
{
    enum { HEX = 16 };
    char browser[BROWSER_DIGITS + 1] = "";
    memcpy(browser, mark, BROWSER_DIGITS);
    return strtoull(browser, NULL, HEX);
}

bool keys_is_mark(const struct keys *keys, const uint8_t login[KEYS_LOGIN_SIZE], const char *mark)
{
    char right[KEYS_MARK_SIZE];
    if (strlen(mark) != KEYS_MARK_SIZE - 1) {
        return false;
    }
    keys_mark(keys, login, number_of_mark(mark), right);
    return sodium_memcmp(right, mark, sizeof right) == 0;
}

uint64_t keys_browser_of(
    const struct keys *keys, const uint8_t login[KEYS_LOGIN_SIZE], const char *mark)
{
    static const uint64_t id_max = (UINT64_C(1) << 53) - 1; /* The journal's largest id. */
    uint64_t known = mark != NULL && keys_is_mark(keys, login, mark) ? number_of_mark(mark) : 0;
    return known != 0 && known <= id_max ? known : random_id() % id_max + 1;
}

void keys_address_code(const struct keys *keys, const struct keys_owner *owner, unsigned channel,
    const char *address, char code[KEYS_ADDRESS_CODE_SIZE])
{
    enum { CODES = 1000000 };
    crypto_auth_hmacsha256_state state;
    uint8_t bound[OWNER_SIZE + 1];
    uint8_t mac[crypto_auth_hmacsha256_BYTES];
    put_owner(owner, bound);
    bound[OWNER_SIZE] = (uint8_t)channel;
    (void)crypto_auth_hmacsha256_init(&state, keys->address_key, KEYS_KEY_SIZE);
    (void)crypto_auth_hmacsha256_update(&state, bound, sizeof bound);
    (void)crypto_auth_hmacsha256_update(&state, (const uint8_t *)address, strlen(address));
    (void)crypto_auth_hmacsha256_final(&state, mac);
    (void)snprintf(code, KEYS_ADDRESS_CODE_SIZE, "%06u", (unsigned)(get_u32_le(mac) % CODES));
}

void keys_mail_code(const struct keys *keys, const struct keys_owner *owner,
    const uint8_t credential[KEYS_KEY_SIZE], int64_t now_ms, char code[KEYS_CODE_SIZE])
{
    enum { GROUP = 10000 };
    uint8_t bound[OWNER_SIZE + KEYS_KEY_SIZE + sizeof now_ms];
    uint8_t mac[crypto_auth_hmacsha256_BYTES];
    put_owner(owner, bound);
    memcpy(bound + OWNER_SIZE, credential, KEYS_KEY_SIZE);
    put_u64_be(bound + OWNER_SIZE + KEYS_KEY_SIZE, (uint64_t)(now_ms / KEYS_MAIL_PERIOD_MS));
    (void)crypto_auth_hmacsha256(mac, bound, sizeof bound, keys->mail_key);
    uint64_t number = get_u64_be(mac);
    (void)snprintf(code, KEYS_CODE_SIZE, "%04u-%04u-%04u", (unsigned)(number % GROUP),
        (unsigned)(number / GROUP % GROUP), (unsigned)(number / GROUP / GROUP % GROUP));
}

bool keys_is_mail_code(const struct keys *keys, const struct keys_owner *owner,
    const uint8_t credential[KEYS_KEY_SIZE], int64_t now_ms, const char *typed)
{
    char digits[KEYS_SECRET_MAX + 1], right[KEYS_CODE_SIZE];
    bool is_right = false;
    (void)snprintf(digits, sizeof digits, "%s", typed);
    keys_clean_code(digits);
    for (int64_t ago = 0; ago < 2; ago++) {
        keys_mail_code(keys, owner, credential, now_ms - ago * KEYS_MAIL_PERIOD_MS, right);
        keys_clean_code(right);
        is_right |=
            strlen(digits) == strlen(right) && sodium_memcmp(digits, right, strlen(right)) == 0;
    }
    sodium_memzero(digits, sizeof digits);
    return is_right;
}

/* ---- cards ---- */

void keys_card_code(const struct keys *keys, const struct keys_card *card, unsigned number,
    char code[KEYS_CARD_CODE_SIZE])
{
    enum { CODES = 100000000 };
    uint8_t bound[OWNER_SIZE + sizeof card->nonce + sizeof(uint32_t)];
    uint8_t mac[crypto_auth_hmacsha256_BYTES];
    static_assert(sizeof bound != KEYS_KEY_SIZE, "no code is a part of a signature");
    put_owner(&card->owner, bound);
    put_u64_be(bound + OWNER_SIZE, card->nonce);
    put_u32_be(bound + OWNER_SIZE + sizeof card->nonce, number);
    (void)crypto_auth_hmacsha256(mac, bound, sizeof bound, keys->card_key);
    (void)snprintf(code, KEYS_CARD_CODE_SIZE, "%08u", (unsigned)(get_u64_be(mac) % CODES));
}

bool keys_is_card_code(
    const struct keys *keys, const struct keys_card *card, unsigned number, const char *typed)
{
    char digits[KEYS_SECRET_MAX + 1], right[KEYS_CARD_CODE_SIZE];
    (void)snprintf(digits, sizeof digits, "%s", typed);
    keys_clean_code(digits);
    keys_card_code(keys, card, number, right);
    return strlen(digits) == strlen(right) && sodium_memcmp(digits, right, sizeof right) == 0;
}

void keys_card_sign(
    const struct keys *keys, const uint8_t hash[KEYS_KEY_SIZE], uint8_t mac[KEYS_KEY_SIZE])
{
    (void)crypto_auth_hmacsha256(mac, hash, KEYS_KEY_SIZE, keys->card_key);
}
