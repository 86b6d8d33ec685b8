/* Who gets what a machine hands back, and the fingerprint that names him. */
#include "cli/setup/pairing/holdings.h"
#include "tests/lib/pairing_fixture.h"
#include "tests/lib/test.h"

#include <ctype.h>

static struct pairing_fixture f, other;
static struct certificate named;

static int set_up(void **state)
{
    (void)state;
    pairing_fixture_init(&f);
    pairing_fixture_init(&other);
    f.offer.new_authority =
        (ProtobufCBinaryData){.data = named.key_sha256, .len = FINGERPRINT_SIZE};
    return certificate_parse(authority_certificate(f.authority), &named, NULL);
}

static int tear_down(void **state)
{
    (void)state;
    pairing_fixture_deinit(&f);
    pairing_fixture_deinit(&other);
    return 0;
}

static void ask(struct holdings_asking *asking, const struct pairing_fixture *signer,
    const struct pairing_fixture *machine)
{
    assert_int_equal(
        holdings_ask(asking, signer->authority, buffer_bytes(&machine->node_key.public_key), NULL),
        STATUS_OK);
}

static int check(const struct holdings_asking *asking)
{
    return holdings_check_request(
        &asking->message, &f.offer, buffer_bytes(&f.node_key.public_key), NULL);
}

static void only_the_named_authority_is_answered(void **state)
{
    struct holdings_asking asking;
    (void)state;
    ask(&asking, &other, &f);
    assert_int_equal(check(&asking), STATUS_DENIED);
    /* The right certificate is public. */
    asking.message.authority = f.message.authority;
    assert_int_equal(check(&asking), STATUS_DENIED);
    holdings_asking_deinit(&asking);

    ask(&asking, &f, &other);
    assert_int_equal(check(&asking), STATUS_DENIED);
    holdings_asking_deinit(&asking);

    ask(&asking, &f, &f);
    assert_int_equal(check(&asking), STATUS_OK);
    asking.box.public_key[0] ^= 1;
    assert_int_equal(check(&asking), STATUS_DENIED);
    asking.box.public_key[0] ^= 1;
    f.offer.new_authority.len = 0;
    assert_int_equal(check(&asking), STATUS_DENIED);
    holdings_asking_deinit(&asking);
}

static int hand_over(const struct holdings_asking *from, const struct holdings_asking *reader)
{
    Zhurnal__Pairing__V1__Holdings holdings = ZHURNAL__PAIRING__V1__HOLDINGS__INIT;
    const Zhurnal__Pairing__V1__Holdings *opened;
    struct buffer sealed = {0};
    struct arena arena;
    arena_init(&arena, 1 << 20);
    holdings.portal = &f.portal;
    assert_int_equal(holdings_seal(&holdings, &from->request, &sealed, NULL), STATUS_OK);
    int status = holdings_open(reader, buffer_bytes(&sealed), &arena, &opened, NULL);
    if (status == STATUS_OK) {
        assert_memory_equal(opened->portal->key.data, f.key, sizeof f.key);
    }
    buffer_deinit(&sealed);
    arena_reset(&arena);
    return status;
}

static void only_who_has_asked_reads_the_answer(void **state)
{
    struct holdings_asking asking;
    struct holdings_asking second;
    (void)state;
    random_bytes(f.key, sizeof f.key);
    ask(&asking, &f, &f);
    ask(&second, &f, &f);
    assert_int_equal(hand_over(&asking, &asking), STATUS_OK);
    assert_int_equal(hand_over(&asking, &second), STATUS_MALFORMED);
    f.portal.key.len--;
    assert_int_equal(hand_over(&asking, &asking), STATUS_MALFORMED);
    f.portal.key.len++;
    f.portal.name = (char *)"journal.example\nnode = 1";
    assert_int_equal(hand_over(&asking, &asking), STATUS_MALFORMED);
    holdings_asking_deinit(&asking);
    holdings_asking_deinit(&second);
}

static void any_fingerprint_survives_retyping(void **state)
{
    (void)state;
    for (uint32_t seed = 0; seed < 1000; seed++) {
        uint8_t hash[SHA256_SIZE];
        uint8_t read[FINGERPRINT_SIZE];
        char text[FINGERPRINT_TEXT_SIZE + 1] = "";
        sha256_of(bytes_of(&seed, sizeof seed), hash);
        (void)fingerprint_text(hash, text);
        for (size_t i = 0; text[i] != '\0'; i++) {
            if (hash[i % sizeof hash] & 1) {
                text[i] = (char)(text[i] == '-' ? ' ' : toupper(text[i]));
            }
        }
        assert_true(fingerprint_parse(text, read));
        assert_memory_equal(read, hash, sizeof read);
        text[FINGERPRINT_TEXT_SIZE - 1] = '0';
        assert_false(fingerprint_parse(text, read));
        text[seed % (FINGERPRINT_TEXT_SIZE - 1)] = '\0';
        assert_false(fingerprint_parse(text, read));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(only_the_named_authority_is_answered),
        TEST_WITH_FIXTURE(only_who_has_asked_reads_the_answer),
        cmocka_unit_test(any_fingerprint_survives_retyping),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
