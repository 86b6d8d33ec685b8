#include "portal/notifications/unsubscribe_link.h"

#include "base/hex.h"
#include "base/integer.h"

#include <sodium.h>

#include <assert.h>
#include <string.h>

/* A secret has the person, the hash of the address, and their HMAC. */
enum { AT_ADDRESS = 8, AT_MAC = 16, MAC_SIZE = 16, SECRET_BYTES = AT_MAC + MAC_SIZE };
static_assert(UNSUBSCRIBE_SECRET_SIZE == 2 * SECRET_BYTES + 1, "a secret is written in hex");

enum purpose { OF_ADDRESS, OF_LINK };

static void sign(const struct keys *keys, const struct keys_owner *owner, enum purpose purpose,
    const void *data, size_t size, uint8_t mac[crypto_auth_hmacsha256_BYTES])
{
    uint8_t head[2 * sizeof(uint64_t) + 1];
    crypto_auth_hmacsha256_state state;
    put_u64_be(head, owner->school);
    put_u64_be(head + sizeof(uint64_t), owner->person);
    head[sizeof head - 1] = (uint8_t)purpose;
    (void)crypto_auth_hmacsha256_init(&state, keys->unsubscribe_key, KEYS_KEY_SIZE);
    (void)crypto_auth_hmacsha256_update(&state, head, sizeof head);
    (void)crypto_auth_hmacsha256_update(&state, data, size);
    (void)crypto_auth_hmacsha256_final(&state, mac);
}

void unsubscribe_link_secret(const struct keys *keys, const struct keys_owner *owner,
    const char *address, char secret[UNSUBSCRIBE_SECRET_SIZE])
{
    uint8_t bytes[SECRET_BYTES], mac[crypto_auth_hmacsha256_BYTES];
    put_u64_be(bytes, owner->person);
    sign(keys, owner, OF_ADDRESS, address, strlen(address), mac);
    memcpy(bytes + AT_ADDRESS, mac, AT_MAC - AT_ADDRESS);
    sign(keys, owner, OF_LINK, bytes, AT_MAC, mac);
    memcpy(bytes + AT_MAC, mac, MAC_SIZE);
    (void)hex_encode(bytes, sizeof bytes, secret);
}

uint64_t unsubscribe_link_person(const struct keys *keys, uint64_t school, const char *secret)
{
    uint8_t bytes[SECRET_BYTES], mac[crypto_auth_hmacsha256_BYTES];
    if (strlen(secret) != UNSUBSCRIBE_SECRET_SIZE - 1 || !hex_decode(secret, bytes, sizeof bytes)) {
        return 0;
    }
    const struct keys_owner owner = {.school = school, .person = get_u64_be(bytes)};
    sign(keys, &owner, OF_LINK, bytes, AT_MAC, mac);
    return sodium_memcmp(bytes + AT_MAC, mac, MAC_SIZE) == 0 ? owner.person : 0;
}
