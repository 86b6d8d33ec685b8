/* The proof that a portal has answered a probe, and the names that are not probed. */
#include "portal/probe_fetch.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <string.h>

static void only_the_whole_proof_for_this_key_and_challenge_holds(void **state)
{
    static const uint8_t key[KEYS_KEY_SIZE] = {1}, other[KEYS_KEY_SIZE] = {2};
    struct random_stream stream = {70};
    (void)state;
    for (unsigned round = 0; round < 2000; round++) {
        struct probe_witness own = {0}, read;
        char proof[PROBE_PROOF_SIZE];
        memset(own.name, 'p', 1 + random_below(&stream, sizeof own.name - 1));
        memset(own.sub_name, 's', random_below(&stream, sizeof own.sub_name));
        assert_true(probe_verify(key, "one", probe_prove(key, "one", &own, proof), &read));
        assert_string_equal(read.name, own.name);
        assert_string_equal(read.sub_name, own.sub_name);
        assert_false(probe_verify(other, "one", proof, &read));
        assert_false(probe_verify(key, "two", proof, &read));
        char *at = &proof[random_below(&stream, (unsigned)strlen(proof))];
        *at = (char)((unsigned char)*at ^ (1 + random_below(&stream, 255)));
        assert_false(probe_verify(key, "one", proof, &read));
    }
}

static void the_reserved_domains_are_examples(void **state)
{
    (void)state;
    assert_true(probe_is_example("a.journal.example") && probe_is_example("Journal.TEST.") &&
        probe_is_example("example.org") && probe_is_example("a.example.com"));
    assert_false(probe_is_example("example.ru") || probe_is_example("journal.contest") ||
        probe_is_example("my-example.org") || probe_is_example("") || probe_is_example("."));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_the_whole_proof_for_this_key_and_challenge_holds),
        cmocka_unit_test(the_reserved_domains_are_examples),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
