#include "portal/auth/device_token.h"

#include <sodium/utils.h>

#include <string.h>

static struct ticket_signature sign(const struct keys *keys, const struct portal_session *session)
{
    uint8_t hash[SHA256_SIZE];
    struct ticket_signature signature = {.size = KEYS_KEY_SIZE};
    ticket_hash(session, hash);
    keys_device_token(keys, hash, signature.bytes);
    return signature;
}

void device_token_write(
    const struct keys *keys, const struct portal_session *session, char text[TICKET_TEXT_SIZE])
{
    struct portal_session said = {.id = session->id,
        .school = session->school,
        .person = session->person,
        .epoch = session->epoch,
        .card = session->card};
    memcpy(said.login, session->login, sizeof said.login);
    memcpy(said.credential, session->credential, sizeof said.credential);
    const struct ticket_signature signature = sign(keys, &said);
    ticket_write(&said, &signature, text);
}

bool device_token_read(const struct keys *keys, const char *text, struct portal_session *session)
{
    struct ticket_signature found;
    if (!ticket_read(text, session, &found)) {
        return false;
    }
    const struct ticket_signature right = sign(keys, session);
    return found.size == right.size && sodium_memcmp(found.bytes, right.bytes, right.size) == 0;
}
