#include "portal/auth/card_proof.h"

#include "base/base64.h"
#include "base/integer.h"

#include <sodium/utils.h>

#include <assert.h>
#include <string.h>

enum { SAID_SIZE = 2 * sizeof(uint64_t), DEVICE_SIZE = SAID_SIZE + KEYS_KEY_SIZE };

static_assert(BASE64_SIZE(DEVICE_SIZE) <= CARD_DEVICE_TEXT_SIZE, "the cookie fits");

/* ---- sessions ---- */

bool card_proof_is_shown(const struct session_card *card)
{
    return card->proof == CARD_PROOF_CODE || card->proof == CARD_PROOF_RESERVE;
}

/* Parents and pupils are limited too: if one later gets a staff role, open sessions lack it. */
void card_proof_limit_session(
    struct portal_session *session, const struct card_holder *holder, int64_t now_ms)
{
    const uint8_t proof = session->card.proof;
    session->only_reads = holder->is_protected && proof == CARD_PROOF_RESERVE &&
        now_ms - session->began_ms < CARD_RESERVE_MS;
    const bool is_open = !holder->is_protected || proof == CARD_PROOF_CODE || session->only_reads;
    session->lacks_code = !is_open && holder->is_staff;
    if (!session->stays) {
        assert(is_open || holder->family_role != 0);
        session->family_role = is_open ? 0 : holder->family_role;
    }
}

bool card_proof_is_awaited(const struct portal_session *session)
{
    return session->lacks_code && !session->stays && session->card.proof != CARD_PROOF_DECLINED;
}

bool card_proof_may_change_account(const struct portal_session *session)
{
    return !session->lacks_code && !session->only_reads;
}

/* ---- personal devices ---- */

void card_proof_write_device(const struct keys *keys, const struct portal_session *session,
    const struct card_device *device, char text[CARD_DEVICE_TEXT_SIZE])
{
    const uint64_t numbers[] = {device->id, (uint64_t)device->ends_ms, session->school,
        session->person, session->epoch, session->card.nonce};
    uint8_t said[sizeof numbers + SHA256_SIZE], hash[SHA256_SIZE], cookie[DEVICE_SIZE];
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        put_u64_be(said + i * sizeof *numbers, numbers[i]);
    }
    memcpy(said + sizeof numbers, session->credential, SHA256_SIZE);
    sha256_of(bytes_of(said, sizeof said), hash);
    memcpy(cookie, said, SAID_SIZE);
    keys_card_sign(keys, hash, cookie + SAID_SIZE);
    text[base64_encode(bytes_of(cookie, sizeof cookie), text)] = '\0';
}

bool card_proof_read_device(const char *text, struct card_device *device)
{
    uint8_t cookie[CARD_DEVICE_TEXT_SIZE];
    size_t size;
    if (text == NULL || strnlen(text, CARD_DEVICE_TEXT_SIZE) != CARD_DEVICE_TEXT_SIZE - 1 ||
        !base64_decode(bytes_of(text, CARD_DEVICE_TEXT_SIZE - 1), cookie, &size) ||
        size != DEVICE_SIZE) {
        return false;
    }
    device->id = get_u64_be(cookie);
    device->ends_ms = (int64_t)get_u64_be(cookie + sizeof device->id);
    return true;
}

bool card_proof_is_device(
    const struct keys *keys, const struct portal_session *session, const char *text, int64_t now_ms)
{
    char right[CARD_DEVICE_TEXT_SIZE];
    struct card_device device;
    if (!card_proof_read_device(text, &device)) {
        return false;
    }
    card_proof_write_device(keys, session, &device, right);
    return sodium_memcmp(right, text, sizeof right) == 0 && now_ms < device.ends_ms;
}
