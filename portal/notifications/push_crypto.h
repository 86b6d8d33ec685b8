/* Encrypts a push for a browser (RFC 8291), and proves to the push service who sends it (RFC 8292).
 * Keys are of the curve P-256. A function that returns false lacked memory, or got no such key.
 * Threads: any. */
#ifndef PORTAL_NOTIFICATIONS_PUSH_CRYPTO_H
#define PORTAL_NOTIFICATIONS_PUSH_CRYPTO_H

#include "base/bytes.h"

#include <stdbool.h>

enum {
    PUSH_SECRET_SIZE = 32,
    PUSH_PUBLIC_SIZE = 65, /* An uncompressed point. */
    PUSH_PUBLIC_TEXT_SIZE = 89,
    PUSH_AUTH_SIZE = 16,
    PUSH_SALT_SIZE = 16,
    PUSH_TEXT_MAX = 700,
    PUSH_BODY_MAX = PUSH_TEXT_MAX + 103,
    PUSH_TOKEN_SIZE = 1200,
};

/* What PushSubscription.getKey() calls p256dh and auth. */
struct push_browser {
    uint8_t key[PUSH_PUBLIC_SIZE];
    uint8_t auth[PUSH_AUTH_SIZE];
};

/* Random bytes, new for each push. */
struct push_once {
    uint8_t secret[PUSH_SECRET_SIZE];
    uint8_t salt[PUSH_SALT_SIZE];
};

struct push_body {
    uint8_t bytes[PUSH_BODY_MAX];
    size_t size;
};

/* Whether the key is a point of the curve. */
bool push_crypto_is_key(const uint8_t key[PUSH_PUBLIC_SIZE]);

/* Encrypts the text, of at most PUSH_TEXT_MAX bytes, for this browser. */
bool push_crypto_encrypt(const struct push_browser *browser, const struct push_once *once,
    const char *text, struct push_body *body);

/* The applicationServerKey with which a page subscribes, in base64url. */
bool push_crypto_public_key(
    const uint8_t secret[PUSH_SECRET_SIZE], char text[PUSH_PUBLIC_TEXT_SIZE]);

/* Neither text may contain a character that JSON would escape. */
struct push_claims {
    const char *origin, *contact;
    int64_t expires_s; /* When the token expires, in seconds since 1970 UTC. */
};

/* Writes the value of the header Authorization: "vapid t=…, k=…". */
bool push_crypto_token(const uint8_t secret[PUSH_SECRET_SIZE], const struct push_claims *claims,
    char token[PUSH_TOKEN_SIZE]);

#endif
