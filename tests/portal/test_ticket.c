/* The text of a session's cookie: what was written is read, and nothing else is. */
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

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_was_written_is_read),
        cmocka_unit_test(another_text_has_another_hash_or_signature),
        cmocka_unit_test(a_token_is_read_only_whole_and_under_its_keys),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
