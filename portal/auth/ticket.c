#include "portal/auth/ticket.h"

#include "base/base64.h"
#include "base/integer.h"

#include <assert.h>
#include <string.h>

enum {
    VERSION = 1,
    VERSION_WITH_FORMER = 2, /* Adds earlier signers. Only if needed: 0.2.0 cannot read it. */
    VERSION_WITH_CARD = 3,   /* Adds the card's fields to version 2. Written only if needed. */
    NUMBERS = 6,
    CARD_SIZE = 2 * sizeof(uint64_t) + sizeof(uint16_t) + 1,
    /* Version, flags, family role, the login's length, numbers, credential, issuer. */
    HEAD_SIZE = 4 + NUMBERS * sizeof(uint64_t) + SHA256_SIZE + SESSION_ISSUER_SIZE,
    BODY_MAX = HEAD_SIZE + SESSION_LOGIN_SIZE - 1 + 1 +
        SESSION_FORMER_ISSUERS_MAX * SESSION_ISSUER_SIZE + CARD_SIZE,
    NEEDS_PASSWORD = 1,
    BY_PROXY = 2,
    BY_MAIL = 4,
};

static_assert(BASE64_SIZE(BODY_MAX + TICKET_SIGNATURE_MAX) < TICKET_TEXT_SIZE, "a ticket fits");

static uint8_t *put(uint8_t *at, const void *bytes, size_t size)
{
    memcpy(at, bytes, size);
    return at + size;
}

static void write_card(const struct session_card *card, uint8_t out[CARD_SIZE])
{
    put_u64_be(out, card->nonce);
    put_u64_be(out + sizeof card->nonce, card->device);
    out[CARD_SIZE - 3] = (uint8_t)(card->number >> 8);
    out[CARD_SIZE - 2] = (uint8_t)card->number;
    out[CARD_SIZE - 1] = card->proof;
}

static struct session_card read_card(const uint8_t in[CARD_SIZE])
{
    return (struct session_card){.nonce = get_u64_be(in),
        .device = get_u64_be(in + sizeof(uint64_t)),
        .number = (uint16_t)(in[CARD_SIZE - 3] << 8 | in[CARD_SIZE - 2]),
        .proof = in[CARD_SIZE - 1]};
}

static uint8_t version_of(const struct portal_session *session)
{
    if (session->card.nonce != 0 || session->card.proof != CARD_PROOF_NONE) {
        return VERSION_WITH_CARD;
    }
    return session->former_count > 0 ? VERSION_WITH_FORMER : VERSION;
}

static size_t write_body(const struct portal_session *session, uint8_t body[BODY_MAX])
{
    const uint64_t numbers[NUMBERS] = {session->id, session->school, session->person,
        session->epoch, (uint64_t)session->began_ms, (uint64_t)session->ends_ms};
    size_t length = strnlen(session->login, SESSION_LOGIN_SIZE - 1);
    uint8_t *at = body;
    *at++ = version_of(session);
    *at++ = (uint8_t)((session->needs_password ? NEEDS_PASSWORD : 0) |
        (session->by_proxy ? BY_PROXY : 0) | (session->by_mail ? BY_MAIL : 0));
    *at++ = session->stays ? session->family_role : 0;
    *at++ = (uint8_t)length;
    for (size_t i = 0; i < NUMBERS; i++, at += sizeof *numbers) {
        put_u64_be(at, numbers[i]);
    }
    at = put(at, session->credential, SHA256_SIZE);
    at = put(at, session->issuer, SESSION_ISSUER_SIZE);
    at = put(at, session->login, length);
    if (body[0] != VERSION) {
        *at++ = session->former_count;
        at = put(at, session->former_issuers, (size_t)session->former_count * SESSION_ISSUER_SIZE);
    }
    if (body[0] == VERSION_WITH_CARD) {
        write_card(&session->card, at);
        at += CARD_SIZE;
    }
    return (size_t)(at - body);
}

/* The prefix keeps these signatures apart from all others by the same key, such as TLS makes. */
void ticket_hash(const struct portal_session *session, uint8_t hash[SHA256_SIZE])
{
    static const char prefix[] = "zhurnal session";
    uint8_t body[BODY_MAX];
    struct sha256 sha;
    sha256_init(&sha);
    sha256_update(&sha, prefix, sizeof prefix);
    sha256_update(&sha, body, write_body(session, body));
    sha256_final(&sha, hash);
}

void ticket_write(const struct portal_session *session, const struct ticket_signature *signature,
    char text[TICKET_TEXT_SIZE])
{
    uint8_t all[BODY_MAX + TICKET_SIGNATURE_MAX];
    assert(signature->size <= TICKET_SIGNATURE_MAX);

    const uint8_t *end = put(all + write_body(session, all), signature->bytes, signature->size);
    text[base64_encode(bytes_of(all, (size_t)(end - all)), text)] = '\0';
}

static void read_head(const uint8_t head[HEAD_SIZE], struct portal_session *session)
{
    uint64_t numbers[NUMBERS];
    const uint8_t *at = head + 4;
    for (size_t i = 0; i < NUMBERS; i++, at += sizeof *numbers) {
        numbers[i] = get_u64_be(at);
    }
    *session = (struct portal_session){.needs_password = (head[1] & NEEDS_PASSWORD) != 0,
        .by_proxy = (head[1] & BY_PROXY) != 0,
        .by_mail = (head[1] & BY_MAIL) != 0,
        .stays = head[2] != 0,
        .family_role = head[2],
        .id = numbers[0],
        .school = numbers[1],
        .person = numbers[2],
        .epoch = numbers[3],
        .began_ms = (int64_t)numbers[4],
        .ends_ms = (int64_t)numbers[NUMBERS - 1]};
    memcpy(session->credential, at, SHA256_SIZE);
    memcpy(session->issuer, at + SHA256_SIZE, SESSION_ISSUER_SIZE);
}

bool ticket_read(
    const char *text, struct portal_session *session, struct ticket_signature *signature)
{
    uint8_t all[TICKET_TEXT_SIZE];
    char again[TICKET_TEXT_SIZE];
    size_t size;
    size_t text_size = strnlen(text, TICKET_TEXT_SIZE);
    if (text_size == TICKET_TEXT_SIZE || !base64_decode(bytes_of(text, text_size), all, &size) ||
        size < HEAD_SIZE) {
        return false;
    }
    size_t length = all[3];
    size_t at = HEAD_SIZE + length;
    if (length >= SESSION_LOGIN_SIZE || size <= at) {
        return false;
    }
    const uint8_t former_count = all[0] != VERSION ? all[at++] : 0;
    const size_t card_at = at + (size_t)former_count * SESSION_ISSUER_SIZE;
    const size_t body_size = card_at + (all[0] == VERSION_WITH_CARD ? CARD_SIZE : 0);
    if (former_count > SESSION_FORMER_ISSUERS_MAX || size <= body_size ||
        size - body_size > TICKET_SIGNATURE_MAX) {
        return false;
    }
    read_head(all, session);
    memcpy(session->login, all + HEAD_SIZE, length);
    session->former_count = former_count;
    memcpy(session->former_issuers, all + at, card_at - at);
    if (body_size > card_at) {
        session->card = read_card(all + card_at);
    }
    signature->size = size - body_size;
    memcpy(signature->bytes, all + body_size, signature->size);
    /* Writing the ticket again refuses other versions, unknown flags, and other spellings. */
    ticket_write(session, signature, again);
    return strcmp(again, text) == 0;
}
