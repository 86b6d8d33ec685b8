/* The cookies of a session and of a device, as a stranger may send them to the portal. */
#include "base/base64.h"
#include "portal/auth/card_proof.h"
#include "portal/auth/ticket.h"
#include "tests/fuzz/input.h"

static void read_text(const char *text)
{
    struct portal_session session;
    struct ticket_signature signature;
    uint8_t hash[SHA256_SIZE];
    expect(!card_proof_is_device(&(struct keys){0}, &(struct portal_session){0}, text, 0));
    if (ticket_read(text, &session, &signature)) {
        expect(!session.is_confirmed && session.login[SESSION_LOGIN_SIZE - 1] == '\0');
        expect(signature.size > 0 && signature.size <= TICKET_SIGNATURE_MAX);
        expect(session.former_count <= SESSION_FORMER_ISSUERS_MAX);
        ticket_hash(&session, hash);
    }
}

/* The input is tried as the text, and as the bytes inside its base64. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char text[BASE64_SIZE(TICKET_TEXT_SIZE) + 1] = "";
    size = size < TICKET_TEXT_SIZE ? size : TICKET_TEXT_SIZE;
    memcpy(text, data, size);
    read_text(text);
    text[base64_encode(bytes_of(data, size), text)] = '\0';
    read_text(text);
    return 0;
}
