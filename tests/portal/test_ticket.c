/* The text of a session's cookie: what was written is read, and nothing else is. */
#include "portal/auth/card_proof.h"
#include "portal/auth/device_token.h"
#include "portal/auth/ticket.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <string.h>

enum { RUNS = 2000 };

static void fill(struct random_stream *random, void *bytes, size_t size)
{
    for (size_t i = 0; i < size; i++) {
        ((uint8_t *)bytes)[i] = (uint8_t)(1 + random_below(random, UINT8_MAX));
    }
}

static void make(struct random_stream *random, struct portal_session *session,
    struct ticket_signature *signature)
{
    memset(session, 0, sizeof *session);
    session->id = random_next(random);
    session->school = random_next(random);
    session->person = random_next(random);
    session->epoch = random_next(random);
    session->began_ms = (int64_t)random_next(random);
    session->ends_ms = (int64_t)random_next(random);
    session->needs_password = random_below(random, 2) != 0;
    session->by_proxy = random_below(random, 2) != 0;
    session->by_mail = random_below(random, 2) != 0;
    session->family_role = (uint8_t)random_next(random);
    session->stays = session->family_role != 0;
    if (random_below(random, 2) != 0) {
        session->card = (struct session_card){.nonce = random_next(random),
            .device = random_next(random),
            .number = (uint16_t)random_next(random),
            .proof = (uint8_t)random_next(random)};
    }
    fill(random, session->credential, sizeof session->credential);
    fill(random, session->issuer, sizeof session->issuer);
    session->former_count = (uint8_t)random_below(random, SESSION_FORMER_ISSUERS_MAX + 1);
    fill(random, session->former_issuers, (size_t)session->former_count * SESSION_ISSUER_SIZE);
    fill(random, session->login, random_below(random, SESSION_LOGIN_SIZE));
    signature->size = 1 + random_below(random, TICKET_SIGNATURE_MAX);
    fill(random, signature->bytes, signature->size);
}

static void what_was_written_is_read(void **state)
{
    struct random_stream random = {1};
    (void)state;
    for (unsigned run = 0; run < RUNS; run++) {
        struct portal_session written, read;
        struct ticket_signature signature, found;
        char text[TICKET_TEXT_SIZE];
        make(&random, &written, &signature);
        ticket_write(&written, &signature, text);
        assert_true(ticket_read(text, &read, &found));
        assert_true(read.id == written.id && read.school == written.school &&
            read.person == written.person && read.epoch == written.epoch &&
            read.began_ms == written.began_ms && read.ends_ms == written.ends_ms &&
            read.needs_password == written.needs_password && read.by_proxy == written.by_proxy &&
            read.by_mail == written.by_mail && read.family_role == written.family_role);
        assert_true(read.stays == written.stays && read.card.nonce == written.card.nonce &&
            read.card.device == written.card.device && read.card.number == written.card.number &&
            read.card.proof == written.card.proof);
        assert_false(read.is_confirmed);
        assert_string_equal(read.login, written.login);
        assert_memory_equal(read.credential, written.credential, sizeof read.credential);
        assert_memory_equal(read.issuer, written.issuer, sizeof read.issuer);
        assert_int_equal(read.former_count, written.former_count);
        assert_memory_equal(
            read.former_issuers, written.former_issuers, sizeof read.former_issuers);
        assert_int_equal(found.size, signature.size);
        assert_memory_equal(found.bytes, signature.bytes, found.size);
    }
}

/* So no sign of a cookie can change without the signature failing. */
static void another_text_has_another_hash_or_signature(void **state)
{
    struct random_stream random = {2};
    (void)state;
    for (unsigned run = 0; run < RUNS; run++) {
        struct portal_session written, read;
        struct ticket_signature signature, found;
        uint8_t before[SHA256_SIZE], after[SHA256_SIZE];
        char text[TICKET_TEXT_SIZE];
        make(&random, &written, &signature);
        ticket_write(&written, &signature, text);
        size_t at = random_below(&random, (unsigned)strlen(text));
        text[at] = (char)(text[at] + 1 + (int)random_below(&random, UINT8_MAX)); /* Or its end. */
        if (ticket_read(text, &read, &found)) {
            ticket_hash(&written, before);
            ticket_hash(&read, after);
            assert_true(memcmp(before, after, sizeof before) != 0 ||
                !bytes_equal(
                    bytes_of(found.bytes, found.size), bytes_of(signature.bytes, signature.size)));
        }
    }
}

static void a_token_is_read_only_whole_and_under_its_keys(void **state)
{
    struct random_stream random = {3};
    (void)state;
    for (unsigned run = 0; run < RUNS; run++) {
        struct portal_session written, read;
        struct ticket_signature signature;
        struct keys keys, others;
        char text[TICKET_TEXT_SIZE];
        make(&random, &written, &signature);
        fill(&random, &keys, sizeof keys);
        fill(&random, &others, sizeof others);
        ticket_write(&written, &signature, text);
        assert_false(device_token_read(&keys, text, &read));

        device_token_write(&keys, &written, text);
        assert_false(device_token_read(&others, text, &read));
        assert_true(device_token_read(&keys, text, &read));
        assert_true(read.id == written.id && read.school == written.school &&
            read.person == written.person && read.epoch == written.epoch && read.ends_ms == 0);
        assert_string_equal(read.login, written.login);
        assert_memory_equal(read.credential, written.credential, sizeof read.credential);
        size_t at = random_below(&random, (unsigned)strlen(text));
        text[at] = (char)(text[at] + 1 + (int)random_below(&random, UINT8_MAX));
        assert_false(device_token_read(&keys, text, &read));
    }
}

static void a_device_cookie_holds_only_for_its_person_password_card_and_epoch(void **state)
{
    struct random_stream random = {4};
    (void)state;
    for (unsigned run = 0; run < RUNS; run++) {
        struct portal_session session;
        struct ticket_signature signature;
        struct keys keys;
        char text[CARD_DEVICE_TEXT_SIZE];
        const struct card_device device = {random_next(&random), 1 + random_below(&random, RUNS)};
        make(&random, &session, &signature);
        fill(&random, &keys, sizeof keys);
        card_proof_write_device(&keys, &session, &device, text);
        assert_true(card_proof_is_device(&keys, &session, text, device.ends_ms - 1));
        assert_false(card_proof_is_device(&keys, &session, text, device.ends_ms));

        uint8_t *const parts[] = {(uint8_t *)&session.school, (uint8_t *)&session.person,
            (uint8_t *)&session.epoch, (uint8_t *)&session.card.nonce, session.credential,
            keys.card_key, (uint8_t *)&text[random_below(&random, sizeof text - 1)]};
        *parts[run % (sizeof parts / sizeof *parts)] ^=
            (uint8_t)(1 + random_below(&random, UINT8_MAX));
        assert_false(card_proof_is_device(&keys, &session, text, 0));
    }
}

/* Cards are printed, so no release may compute other codes. Python's hmac gives this one too. */
static void the_code_of_a_card_never_changes(void **state)
{
    const uint8_t key[KEYS_KEY_SIZE] = {0};
    const struct keys_card card = {{.school = 77, .person = 7}, .nonce = 5};
    struct keys keys;
    char code[KEYS_CARD_CODE_SIZE];
    (void)state;
    keys_derive(&keys, key);
    keys_card_code(&keys, &card, KEYS_CARD_CODES, code);
    assert_string_equal(code, "43350078");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_was_written_is_read),
        cmocka_unit_test(another_text_has_another_hash_or_signature),
        cmocka_unit_test(a_token_is_read_only_whole_and_under_its_keys),
        cmocka_unit_test(a_device_cookie_holds_only_for_its_person_password_card_and_epoch),
        cmocka_unit_test(the_code_of_a_card_never_changes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
